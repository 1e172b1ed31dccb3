/** Helpers that run a `simulate` test on a standalone server, with the client machines `a` and `b`. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { beforeEach, expect, vi } from 'vitest';
import {
  type AcceptedFailure,
  type SimulateError,
  type SimulateOptions,
  type Simulation,
  simulate,
} from '../../scenarios/api/test.ts';
import { COMMAND_FAULT_NAMES } from '../../sim/fault/commandKind.ts';

/** The kinds of fault for a test that is not about outages. */
export const AT_COMMANDS = { kinds: COMMAND_FAULT_NAMES } as const;

export type Body = (sim: Simulation) => unknown;

export const run = (body: Body, options: SimulateOptions = {}): Promise<void> =>
  simulate({ deployment: 'standalone', machines: ['a', 'b'], saveTo: null, ...options }, body);

export const failureOf = (body: Body, options?: SimulateOptions): Promise<Error> =>
  run(body, options).then(
    () => expect.fail('the test passed'),
    (error: Error) => error,
  );

/** Evaluates the entries of `accept` that a report prints. */
export const printedEntries = (message: string): AcceptedFailure[] =>
  new Function(`return [${[...message.matchAll(/^ +To accept: +(\{.*)$/gm)].map(([, entry]) => entry).join('')}]`)();

/** Returns the path of the recording of a test's first failure. */
export const recordingOf = (error: Error): string =>
  resolve((error as SimulateError).failures[0]?.recording ?? expect.fail(`no recording: ${error.message}`));

/** Returns the message of a sweep's error, or the saved report if the message leaves failures out. */
export const wholeReportOf = ({ message }: Error): string => {
  const [, file] = /^The whole report is in (.*)$/m.exec(message) ?? [];
  return file === undefined ? message : readFileSync(file, 'utf8');
};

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
  return () => printed;
};
