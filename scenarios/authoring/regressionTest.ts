/**
 * Generates a readable Vitest regression test from a failure. The test contains the deployment, workload and plan as
 * plain data, the seed, the user's custom modules and the assertion. The test passes once the failure is fixed. It
 * imports the custom modules, so it cannot pass without them.
 */
import type { FailureClass } from '../../sim/search/explore/failureClass.ts';
import type { ExpandedScenario } from '../../sim/model/scenario.ts';
import type { OwnNames } from './savedRun.ts';

/** An application that ran in the failed simulation. */
export interface TestedApp {
  /** The application's path, relative to the test file. */
  readonly file: string;
  readonly instances: number;
  readonly progress?: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

export interface RegressionTest extends FailureClass {
  readonly scenario: ExpandedScenario;
  readonly seed: number;
  /** The failure message from the run's report. */
  readonly detail: string;
  /** The command that replays the run. */
  readonly replay: string;
  readonly planted: readonly string[];
  /** The custom modules that the run used, as paths relative to the test file. */
  readonly own: OwnNames;
  readonly apps: readonly TestedApp[];
  /** The real Redis or Valkey binaries that the run used, in the form that the `binary` option takes. */
  readonly binary?: readonly string[];
  readonly binaryModules?: readonly string[];
}

const LINE_MAX = 100;
const INDENT = 2;

/** Returns the source code of the regression test. */
export const regressionTestText = ({
  scenario,
  seed,
  check,
  detail,
  replay,
  planted,
  own,
  apps,
  binary = [],
  binaryModules = [],
}: RegressionTest): string => {
  const modules = [...new Set([...(own.checks ?? []), ...(own.workloads ?? []), own.property ?? null])].filter(
    (path) => path !== null,
  );
  const exported = (path: string | null, name: string): string => `${nameOf(modules.indexOf(path ?? ''))}.${name}`;
  const options = [
    ...(own.checks === undefined ? [] : [`checks: [${own.checks.map((path) => exported(path, 'check')).join(', ')}]`]),
    ...((own.workloads ?? []).length + apps.length === 0
      ? []
      : [
          `workloads: [${[...(own.workloads ?? []).map((path) => exported(path, 'workload')), ...apps.map(appCall)].join(', ')}]`,
        ]),
    ...Object.entries({ bugs: planted, binary, binaryModules }).flatMap(([name, list]) =>
      list.length === 0 ? [] : [`${name}: ${flatLiteral(list)}`],
    ),
  ];
  const property = own.property === undefined ? null : exported(own.property, 'property');
  return [
    '/**',
    ` * A failure of ${commentSafe(scenario.name)}:`,
    ` * ${commentSafe(detail)}`,
    ` * Reproduce: ${commentSafe(replay)}`,
    ' */',
    `import { type ResolvedScenario, ${apps.length > 0 ? 'app, expectHolds, explore' : property === null ? 'runScenario' : 'runScenario, withProperty'} } from ${quoted('faultline')};`,
    `import { ${apps.length === 0 ? 'expect, ' : ''}test } from ${quoted('vitest')};`,
    ...modules.flatMap(importLines),
    '',
    `const scenario: ResolvedScenario = ${literal(scenario, 0)};`,
    '',
    ...(apps.length === 0
      ? [
          `test(${quoted(`${scenario.name}, seed ${seed}: ${check}`)}, ${property === null ? '' : 'async '}() => {`,
          `  const report = runScenario(scenario, ${seed}${options.length === 0 ? '' : `, { ${options.join(', ')} }`});`,
          `  expect(${property === null ? 'report' : `(await withProperty(${property}, report))`}.failures, ${quoted(`reproduce: ${replay}`)}).toEqual([]);`,
        ]
      : [
          `test(${quoted(`${scenario.name}, seed ${seed}: ${check}`)}, async () => {`,
          `  expectHolds(await explore({ scenario, seeds: [${seed}], ${[...options, ...(property === null ? [] : [`property: ${property}`])].join(', ')} }));`,
        ]),
    '}, 60_000);',
  ].join('\n');
};

const appCall = ({ file, instances, env, progress }: TestedApp): string => {
  const address = `new URL(${quoted(file.startsWith('.') ? file : `./${file}`)}, import.meta.url)`;
  return `app(${address}, ${flatLiteral({ instances, env, ...(progress && { progress }) })})`;
};

const nameOf = (index: number): string => (index === 0 ? 'own' : `own${index + 1}`);

const importLines = (path: string, index: number): readonly string[] => [
  // A strict compiler would reject the import of a JavaScript module, which has no types.
  ...(/\.[cm]?js$/.test(path) ? ['// @ts-ignore'] : []),
  `import * as ${nameOf(index)} from ${quoted(path.startsWith('.') ? path : `./${path}`)};`,
];

/** Sanitises text for a block comment, so that it can neither close the comment nor start a new line. */
const commentSafe = (text: string): string => text.replaceAll('*/', '* /').replace(/\s+/g, ' ');

const quoted = (text: string): string =>
  `'${text
    .replaceAll('\\', '\\\\')
    .replaceAll("'", "\\'")
    .replaceAll('\n', '\\n')
    .replaceAll('\r', '\\r')
    .replaceAll('\u2028', '\\u2028')
    .replaceAll('\u2029', '\\u2029')}'`;

/** Formats a JSON value as source code, on one line if it fits. */
const literal = (value: unknown, depth: number): string => {
  const flat = flatLiteral(value);
  const room = LINE_MAX - depth * INDENT;
  if (flat.length <= room || typeof value !== 'object' || value === null) return flat;
  const inner = ' '.repeat((depth + 1) * INDENT);
  const outer = ' '.repeat(depth * INDENT);
  if (Array.isArray(value))
    return `[\n${value.map((item) => `${inner}${literal(item, depth + 1)},\n`).join('')}${outer}]`;
  const fields = Object.entries(value).filter(([, item]) => item !== undefined);
  return `{\n${fields.map(([name, item]) => `${inner}${property(name)}: ${literal(item, depth + 1)},\n`).join('')}${outer}}`;
};

const flatLiteral = (value: unknown): string => {
  if (typeof value === 'string') return quoted(value);
  if (Array.isArray(value)) return `[${value.map(flatLiteral).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).filter(([, item]) => item !== undefined);
  return fields.length === 0
    ? '{}'
    : `{ ${fields.map(([name, item]) => `${property(name)}: ${flatLiteral(item)}`).join(', ')} }`;
};

/** Formats a property key. `__proto__` must be a computed key, or it would set the object's prototype. */
const property = (name: string): string => {
  if (name === '__proto__') return `[${quoted(name)}]`;
  return /^[A-Za-z_$][\w$]*$/.test(name) ? name : quoted(name);
};
