/** Helpers that run a `simulate` test on a standalone server, with the client machines `a` and `b`. */
import { mkdtempDisposableSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { beforeEach, expect, onTestFinished, vi } from 'vitest';
import {
  type AcceptedFailure,
  type SimulateError,
  type SimulateOptions,
  type Simulation,
  simulate,
} from '../../scenarios/api/test.ts';
import { RunnerState } from '../../scenarios/node/script/testRunner/runnerState.ts';
import { COMMAND_FAULT_NAMES } from '../../sim/fault/commandKind.ts';
import { type TestAction, runScenario } from '../../sim/index.ts';

/** The kinds of fault for a test that is about neither outages nor a full server. */
export const AT_COMMANDS = { kinds: COMMAND_FAULT_NAMES.filter((name) => name !== 'full') } as const;

/** Those and the outages that a client with its default options can sit out, for a test that is not about waiting. */
export const BRIEF = {
  kinds: [...AT_COMMANDS.kinds, 'restarted', 'resetTwice', 'demoted', 'silent', 'resharded'],
} as const;

export type Body = (sim: Simulation) => unknown;

export const run = (body: Body, options: SimulateOptions = {}): Promise<void> =>
  simulate({ deployment: 'standalone', machines: ['a', 'b'], saveTo: null, ...options }, body);

export const failureOf = (body: Body, options?: SimulateOptions): Promise<Error> =>
  run(body, options).then(
    () => expect.fail('the test passed'),
    (error: Error) => error,
  );

/** Returns a failure's message, its rows, and the actions that a replay of its recording lists. */
export const listedFailureOf = async (
  body: Body,
  options: SimulateOptions = {},
): Promise<{ message: string; actions: readonly TestAction[]; rows: readonly string[] }> => {
  const saveTo = mkdtempSync(join(tmpdir(), 'faultline-actions-'));
  onTestFinished(() => rmSync(saveTo, { recursive: true }));
  const { message } = await failureOf(body, { ...options, saveTo });
  const saved = JSON.parse(readFileSync(join(saveTo, readdirSync(saveTo)[0] ?? ''), 'utf8'));
  const { actions = [] } = runScenario(saved.scenario, saved.seed, { test: saved.test });
  return {
    message,
    actions,
    rows: message.split('\n').filter((line) => /^[! ] +\d+\.\d{3} s {2}(?:\S+ → |fa|test )/.test(line)),
  };
};

/** Evaluates the entries of `accept` that a report prints. */
export const printedEntries = (message: string): AcceptedFailure[] =>
  new Function(
    `return [${[...message.matchAll(/^ +(?:To accept:)? +(\{.* reason: 'TODO' \},)$/gm)].map(([, entry]) => entry).join('')}]`,
  )();

/** Returns the path of the recording of a test's first failure. */
export const recordingOf = (error: Error): string =>
  resolve((error as SimulateError).failures[0]?.recording ?? expect.fail(`no recording: ${error.message}`));

/** Returns the message of a sweep's error, or the saved report if the message leaves failures out. */
export const wholeReportOf = ({ message }: Error): string => {
  const [, file] = /^The whole report is in (.*)$/m.exec(message) ?? [];
  return file === undefined ? message : readFileSync(file, 'utf8');
};

/** A sweep prints these lines only on a slow machine. */
const PROGRESS = /^sim\.everyFault: seed \d+, \d+ of .* tried.*\n/gm;

/** Captures standard error during each test of the file. Returns a function that returns what was printed. */
export const capturePrinted = (): (() => string) => {
  let printed = '';
  beforeEach(() => {
    printed = '';
    const write = vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((printed += String(text))));
    return () => {
      write.mockRestore();
      vi.unstubAllEnvs();
    };
  });
  return () => printed.replace(PROGRESS, '');
};

/** Each call of `simulate` has its own name, but those here stand for one call in successive runs of its test. */
export const useCache = (): string => {
  const { during } = RunnerState.prototype;
  const name = { file: 'orders.test.ts', titles: ['orders'], variant: '' };
  RunnerState.prototype.during = function (runs) {
    return during.call(Object.assign(this, { name }), runs);
  };
  onTestFinished(() => void (RunnerState.prototype.during = during));
  const folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-history-'));
  onTestFinished(() => folder.remove());
  vi.stubEnv('XDG_CACHE_HOME', folder.path);
  return join(folder.path, 'faultline', 'failed-faults');
};
