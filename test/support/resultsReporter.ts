/**
 * A Vitest reporter that appends each finished test file's results to the file `FAULTLINE_RESULTS`. A line has a kind,
 * a tab and a subject. The kinds are `passed`, `failed`, `skipped` or `nightly` (left to the nightly run) for a test,
 * `took` for a file's duration, `slow` for a slow test's duration, and `done` for a file without a failure. At the end,
 * it prints the missing tools that caused skips.
 */
import { appendFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';
import { IS_NIGHTLY, NIGHTLY_TAG } from './tiers.ts';

const ERROR_LENGTH_MAX = 600;

const line = (kind: string, name: string, errors: readonly { readonly message?: string }[] = []): string =>
  `${kind}\t${[name, ...errors.slice(0, 1).map(({ message = '' }) => message.slice(0, ERROR_LENGTH_MAX))].join(': ').replace(/\s+/g, ' ')}\n`;

const seconds = (durationMs: number): string => `${(durationMs / 1000).toFixed(1)} s`;

const linesOf = (module: TestModule): readonly string[] => {
  const file = module.relativeModuleId;
  const { duration, collectDuration } = module.diagnostic();
  return [
    ...[module, ...module.children.allSuites()]
      .filter((suite) => suite.errors().length > 0)
      .map((suite) => line('failed', file, suite.errors())),
    ...[...module.children.allTests()].flatMap((test) => {
      const result = test.result();
      const { state, errors } = result;
      const reason = result.state === 'skipped' && result.note !== undefined ? ` (${result.note})` : '';
      const name = `${file}: ${test.fullName}${reason}`;
      if (!IS_NIGHTLY && test.tags.includes(NIGHTLY_TAG.name)) return [line('nightly', name)];
      const timing = test.diagnostic();
      return [
        line(state === 'pending' ? 'failed' : state, name, errors),
        ...(timing?.slow === true ? [line('slow', `${seconds(timing.duration)} ${name}`)] : []),
      ];
    }),
    line('took', `${seconds(duration + collectDuration)} ${file}`),
    // An unhandled error fails no file, and a resumed run would not see it again.
    ...(module.ok() && module.project.vitest.state.getUnhandledErrors().length === 0 ? [line('done', file)] : []),
  ];
};

export const resultsReporter: Reporter = {
  onTestModuleEnd: (module) => {
    const file = process.env['FAULTLINE_RESULTS'];
    if (file !== undefined) appendFileSync(file, linesOf(module).join(''));
  },
  onTestRunEnd: (modules) => {
    const skipped = modules.flatMap((module) => [...module.children.allTests('skipped')].map(({ name }) => name));
    for (const name of new Set(skipped)) if (name.startsWith('needs ')) process.stdout.write(`Skipped: what ${name}\n`);
  },
};
