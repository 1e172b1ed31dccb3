/** Small projects with the plugin `shardSweeps`, which real Vitest runs with the built package. Their tests keep a log. */
import { mkdirSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { outsideProject } from '../support/outsideProject.ts';
import { ROOT } from '../support/sources.ts';

/**
 * `sweep` sends each command to a key of its own, and loses its request or its reply. So the faults of command `n`, from 0,
 * have the numbers `2n + 1` and `2n + 2`. Each run with a fault logs `fault NAME SEED NUMBER`, and then calls `then`.
 */
const SWEEPS = `
import { simulate } from 'faultline/test';
import { appendFileSync } from 'node:fs';
import { Redis } from 'ioredis';
import { inject } from 'vitest';

export const isPart = inject('faultline:job') !== undefined;
export const log = (line) => appendFileSync(process.env.LOG, process.pid + ' ' + line + '\\n');

export const sweep = (name, { commands = 2, seeds = 1, options, then, ...others } = {}) =>
  simulate({ deployment: 'standalone', seeds, ...others }, async (sim) => {
    const redis = new Redis(sim.url).on('error', () => {});
    const keys = [...'ghijklmn'.slice(0, commands)].map((letter) => 'key:' + letter);
    await redis.ping();
    await sim.everyFault(async () => {
      for (const key of keys) await redis.get(key);
    }, { kinds: ['requestLost', 'replyLost'], recovery: false, ...options });
    const step = sim.report().strikes[0]?.entry.with;
    const at = keys.findIndex((key) => step?.command?.includes(key));
    const number = at < 0 ? 0 : 2 * at + (step.fault === 'requestLost' ? 1 : 2);
    if (number > 0) log(['fault', name, sim.seed, number].join(' '));
    then?.(number, sim);
  });
`;

/** The first lines of a test file. */
export const IMPORTS = `
import { isPart, log, sweep } from '/sweeps.js';
import { afterAll, describe, expect, inject, test, vi } from 'vitest';
`;

/** Vitest would transform the linked package, unlike an installed one. */
export const configText = (options: object, test: object = {}): string => `
import { shardSweeps } from 'faultline/vitest';
export default {
  plugins: [shardSweeps(${JSON.stringify(options)})],
  test: { server: { deps: { external: [/dist.lib/] } }, testTimeout: 200_000, fileParallelism: false, ...${JSON.stringify(test)} },
};`;

export interface VitestRun {
  readonly status: number | null;
  /** All that Vitest and its workers have printed. */
  readonly printed: string;
  /** The status and the errors of each test that the report has. */
  readonly tests: readonly { readonly title: string; readonly status: string; readonly message: string }[];
  /** Returns the rest of the lines of the log that begin with these words, sorted. */
  logged(start: string): readonly string[];
  /** Returns the number of processes that have logged such a line. */
  processes(start: string): number;
  /** The files of recordings and reports, from their seeds on. */
  readonly saved: readonly string[];
}

export interface VitestProject {
  readonly directory: string;
  run(flags?: string, variables?: string): VitestRun;
}

interface JsonReport {
  readonly testResults: readonly {
    readonly assertionResults: readonly { title: string; status: string; failureMessages: readonly string[] }[];
  }[];
}

export const vitestProject = (files: Readonly<Record<string, string>>): VitestProject => {
  const { directory, type } = outsideProject();
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const name of ['ioredis', '@vitest'])
    symlinkSync(join(ROOT, 'node_modules', name), join(directory, 'node_modules', name), 'dir');
  const [logFile, reportFile, saveTo] = [
    join(directory, 'log'),
    join(directory, 'report'),
    join(directory, 'faultline-failures'),
  ];
  mkdirSync(saveTo);
  for (const [name, text] of Object.entries({ 'sweeps.js': SWEEPS, ...files })) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text.replace("'/sweeps.js'", JSON.stringify(join(directory, 'sweeps.js'))));
  }
  const run = (flags = '', variables = ''): VitestRun => {
    writeFileSync(logFile, '');
    writeFileSync(reportFile, '{ "testResults": [] }');
    const { status, out, errors } = type(
      `unset VITEST_WORKER_ID; LOG='${logFile}' XDG_CACHE_HOME="$PWD/cache" ${variables} '${process.execPath}' ` +
        `node_modules/vitest/vitest.mjs run --reporter=default --reporter=json --outputFile=report ${flags}`,
    );
    const lines = [...readFileSync(logFile, 'utf8').matchAll(/^(\d+) (.*)$/gm)];
    const linesOf = (start: string) => lines.filter(([, , text]) => text?.startsWith(`${start} `));
    return {
      status,
      printed: out + errors,
      tests: (JSON.parse(readFileSync(reportFile, 'utf8')) as JsonReport).testResults
        .flatMap(({ assertionResults }) => assertionResults)
        .map((one) => ({ title: one.title, status: one.status, message: one.failureMessages.join('\n') })),
      logged: (start) =>
        linesOf(start)
          .map(([, , text = '']) => text.slice(start.length + 1))
          .sort(),
      processes: (start) => new Set(linesOf(start).map(([, pid]) => pid)).size,
      saved: readdirSync(saveTo)
        .map((name) => name.replace(/-[\da-f]{8}-seed/, ''))
        .sort(),
    };
  };
  return { directory, run };
};
