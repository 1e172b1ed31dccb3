/**
 * Appends the results of each test file to the file `FAULTLINE_RESULTS`, as soon as it has ended. A line is a kind, a tab
 * and a subject: `passed`, `failed` or `skipped` for a test, `took` with the seconds of a file, and `done` for a file
 * without a failure. At the end, it prints what the skipped tests need.
 */
import { appendFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';

const ERROR_LENGTH_MAX = 600;

const line = (kind: string, name: string, errors: readonly { readonly message?: string }[] = []): string =>
  `${kind}\t${[name, ...errors.slice(0, 1).map(({ message = '' }) => message.slice(0, ERROR_LENGTH_MAX))].join(': ').replace(/\s+/g, ' ')}\n`;

const linesOf = (module: TestModule): readonly string[] => {
  const file = module.relativeModuleId;
  const { duration, collectDuration } = module.diagnostic();
  return [
    ...[module, ...module.children.allSuites()]
      .filter((suite) => suite.errors().length > 0)
      .map((suite) => line('failed', file, suite.errors())),
    ...[...module.children.allTests()].map((test) => {
      const result = test.result();
      const { state, errors } = result;
      const reason = result.state === 'skipped' && result.note !== undefined ? ` (${result.note})` : '';
      return line(state === 'pending' ? 'failed' : state, `${file}: ${test.fullName}${reason}`, errors);
    }),
    line('took', `${((duration + collectDuration) / 1000).toFixed(1)} s ${file}`),
    ...(module.ok() ? [line('done', file)] : []),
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
