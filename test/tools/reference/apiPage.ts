/** Generates `docs/reference/api.md` from the exports of the entry points in `package.json`. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { type Declaration, type Export, Module } from './declarations.ts';
import { block, code, link, page, pageHead, prose, table } from './markdown.ts';
import { type Field, definitionOf, fieldsOf, shapeOf, typeOfConstant } from './typeShapes.ts';

const MAIN = 'faultline';
/** The entry point whose exports are listed by name only. */
const ENGINE = 'faultline/engine';

/** The exports that the page opens with, and what each is for. */
const ESSENTIALS: readonly (readonly [name: string, purpose: string])[] = [
  ['simulate', 'run a test with your own Redis client in simulated time'],
  ['Simulation', 'wait, spawn tasks and state invariants in such a test'],
  ['Faults', 'kill, pause or partition servers in such a test'],
  ['FaultlineMatchers', 'bound data loss and downtime with `expect`'],
  ['defineScenario', 'describe a deployment and a plan of faults'],
  ['sentinelTopology', 'build a Sentinel deployment'],
  ['runScenario', 'run a scenario once'],
  ['explore', 'run a scenario with many seeds'],
  ['expectHolds', 'fail a test if one of those runs failed'],
  ['app', 'add a whole Node.js application to a scenario'],
  ['checkDeployment', 'check a Compose file, Helm values or manifests'],
  ['up', 'serve a deployment on real ports'],
];

/** The sections of the main entry point. An export is in the first one that matches the path of its source. */
const PURPOSES: readonly (readonly [heading: string, source: RegExp])[] = [
  ['Tests', /^scenarios\/api\/(?:explore|runScenario|app|up|libraryCheck)\.ts/],
  [
    'Deployments and topologies',
    /^scenarios\/(?:api|authoring\/topologies)|^sim\/\w+\/(?:topology|secrets|importers)\//,
  ],
  ['Plans, faults and clients', /^scenarios\/authoring\/(?:plan|chaos)|^sim\/fault/],
  ['Scenarios and saved runs', /^scenarios\/|^sim\/(?:model\/scenario|run\/validate)/],
  ['Custom invariants and workloads', /^sim\/(?:run\/(?:customCode|property)|verify\/check|world\/client)/],
  ['Failures and coverage', /^sim\/(?:search\/explore|verify|model\/report|world\/trace|base\/time\/traceEvent)/],
  ['Interactive runs', /^sim\/run\/live/],
  ['Other exports', /^/],
];

/** The exports of each entry point that has a TypeScript source, by the name that users import. */
export const entryPoints = (): ReadonlyMap<string, readonly Export[]> => {
  const main = new Module('scenarios/api/library.ts');
  const manifest = JSON.parse(readFileSync(join(packageRoot(), 'package.json'), 'utf8')) as {
    readonly exports: object;
  };
  const others = Object.keys(manifest.exports).flatMap((key) => {
    const name = key.slice('./'.length);
    const path = [`scenarios/api/${name}.ts`, `${name}/index.ts`].find((one) => existsSync(join(packageRoot(), one)));
    return path === undefined ? [] : [[`${MAIN}/${name}`, main.module(path).exports()] as const];
  });
  return new Map([[MAIN, main.exports()], ...others]);
};

const isClass = ({ node }: Declaration): boolean => node.type === 'ClassDeclaration';

/** Returns whether a declaration is a constant with an object literal type. */
const isTable = ({ node }: Declaration): boolean =>
  node.type === 'VariableDeclarator' && typeOfConstant(node)?.type === 'TSTypeLiteral';

/** The types of a function's parameters that are declared in this package. */
const parameterTypes = ({ node, module }: Declaration): readonly Declaration[] => {
  const type = node.type === 'VariableDeclarator' ? typeOfConstant(node) : node;
  if (type === undefined || !('params' in type)) return [];
  return type.params.flatMap((parameter) => {
    const written = 'typeAnnotation' in parameter ? parameter.typeAnnotation?.typeAnnotation : undefined;
    const shape = written === undefined ? undefined : shapeOf(written, module);
    const item = shape?.kind === 'list' ? shape.of : shape;
    return item?.kind === 'named' ? [item.declaration] : [];
  });
};

/** Types named `…Options`, `…Plan` or `…Extras` that are exported, or that an exported function takes. */
export const optionTypes = (exports: readonly Export[]): readonly Declaration[] => {
  const exported = exports.map(({ declaration }) => declaration);
  return [...new Set([...exported, ...exported.flatMap(parameterTypes)])].filter(
    (one) => /.(?:Options|Plan|Extras)$/.test(one.name) && fieldsOf(definitionOf(one)).length > 0,
  );
};

const kindOf = ({ node }: Declaration): string => {
  if (node.type !== 'VariableDeclarator') return node.type === 'ClassDeclaration' ? 'class' : 'function';
  return typeOfConstant(node)?.type === 'TSFunctionType' ? 'function' : 'const';
};

/** Replaces each destructured parameter in a signature with a name derived from its type. */
const withoutPatterns = (signature: string): string =>
  signature.replace(/(?<=\(|, )\{[^{}]*\}(?=\??: (?:Pick<)?(\w*))/g, (_pattern, type: string) =>
    /^$|Options$/.test(type) ? 'options' : type.charAt(0).toLowerCase() + type.slice(1),
  );

const signatureOf = (name: string, declaration: Declaration): string => {
  const { node, module } = declaration;
  const kind = kindOf(declaration);
  if (node.type === 'ClassDeclaration')
    return `class ${name}${node.superClass === null ? '' : ` extends ${module.textOf(node.superClass)}`}`;
  const type = node.type === 'VariableDeclarator' ? typeOfConstant(node) : undefined;
  if (type?.type === 'TSFunctionType') {
    const parameters = module.textOf({ start: type.start, end: type.returnType.start }).trim();
    return `function ${name}${withoutPatterns(parameters)}: ${module.textOf(type.returnType.typeAnnotation)}`;
  }
  const text = module.textOf(node);
  const rest = text.slice(text.indexOf(declaration.name) + declaration.name.length);
  return `${kind} ${name}${isTable(declaration) ? ': { … }' : rest}`;
};

const memberRow = ({ name, isOptional, isMethod, written, comment }: Field): readonly [string, string] => [
  code(`${name}${isOptional ? '?' : ''}${isMethod ? '' : ': '}${withoutPatterns(written)}`),
  comment,
];

/**
 * Returns a filter for a type's documented members. Fault methods are listed only under `Faults`, and constructors that
 * users never call are hidden.
 */
const isListedIn =
  ({ name: owner }: Declaration) =>
  ({ name, written }: Field): boolean =>
    !['Faults', 'Simulation', 'LiveDeployment'].includes(owner) ||
    (name !== 'constructor' && (owner === 'Faults' || !/^(?:Dns)?Fault</.test(written)));

const members = (declaration: Declaration): string =>
  table(
    ['member', 'description'],
    [...new Map(fieldsOf(definitionOf(declaration)).filter(isListedIn(declaration)).map(memberRow))],
  );

const valueSection = ({ name, declaration }: Export): readonly string[] => {
  const all = [declaration, ...declaration.overloads];
  return [
    `#### ${code(name)}`,
    block('ts', all.map((one) => signatureOf(name, one)).join('\n')),
    ...all.map(({ comment }) => prose(comment)),
    isClass(declaration) || isTable(declaration) ? members(declaration) : '',
  ];
};

const typeSection = (declaration: Declaration): readonly string[] => [
  `#### ${code(declaration.name)}`,
  prose(declaration.comment),
  members(declaration),
];

const hasMethods = (declaration: Declaration): boolean =>
  fieldsOf(definitionOf(declaration)).some(({ isMethod, written }) => isMethod || written.startsWith('Fault<')) &&
  definitionOf(declaration).kind === 'object' &&
  declaration.node.type !== 'TSTypeAliasDeclaration';

const titled = (heading: string, parts: readonly string[]): readonly string[] =>
  parts.every((part) => part === '') ? [] : [`### ${heading}`, ...parts];

const byPurpose = (values: readonly Export[]): readonly string[] =>
  PURPOSES.flatMap((purpose) =>
    titled(
      purpose[0],
      values
        .filter(({ declaration }) => PURPOSES.find(([, source]) => source.test(declaration.module.path)) === purpose)
        .flatMap(valueSection),
    ),
  );

const names = (exports: readonly Export[]): string => exports.map(({ name }) => code(name)).join(', ');

const entrySection = (entry: string, exports: readonly Export[], main: readonly Export[]): readonly string[] => {
  const isShared = ({ declaration }: Export): boolean =>
    entry !== MAIN && main.some((one) => one.declaration === declaration);
  const own = exports.filter((one) => !isShared(one));
  const values = own.filter(({ isValue }) => isValue);
  const types = own.filter(({ isValue }) => !isValue);
  if (entry === ENGINE)
    return [
      'The Redis engine, for running it on a custom host.',
      `Values: ${names(values)}.`,
      `Types: ${names(types)}.`,
    ];
  const documented = entry === MAIN ? [] : [...main.map(({ declaration }) => declaration), ...optionTypes(main)];
  const options = optionTypes(own).filter((one) => !documented.includes(one));
  const objects = types
    .map(({ declaration }) => declaration)
    .filter((one) => !options.includes(one) && hasMethods(one));
  const others = types.filter(({ declaration }) => ![...options, ...objects].includes(declaration));
  const shared = exports.filter((one) => one.isValue && isShared(one));
  return [
    shared.length === 0 ? '' : `The same as in ${code(MAIN)}, with their types: ${names(shared)}.`,
    ...(entry === MAIN ? byPurpose(values) : values.flatMap(valueSection)),
    ...titled('Options', options.flatMap(typeSection)),
    ...titled('Objects with methods', objects.flatMap(typeSection)),
    ...titled('Other types', [
      table(
        ['type', 'description'],
        others.map(({ name, declaration }) => [code(name), declaration.comment]),
      ),
    ]),
  ];
};

const essentials = (entries: ReadonlyMap<string, readonly Export[]>): string =>
  table(
    ['name', 'from', 'use it to'],
    ESSENTIALS.map(([name, purpose]) => {
      const [entry] = [...entries].find(([, exports]) => exports.some((one) => one.name === name)) ?? [];
      if (entry === undefined) throw new Error(`no entry point exports ${name}`);
      return [link(code(name), name), code(entry), purpose];
    }),
  );

export const apiPage = (): string => {
  const entries = entryPoints();
  return page([
    ...pageHead('Library reference', 'the declarations in the source'),
    'Most tests need only these names:',
    essentials(entries),
    `Entry points: ${[...entries.keys()].map((entry) => link(code(entry), entry)).join(', ')}. ` +
      "`import 'faultline/vitest'` adds the matchers to Vitest's `expect`, and that module exports the plugin [`shardSweeps`](simulate.md#among-cores). " +
      '[library.md](library.md) is the guide, and [json.md](json.md) lists the fields of reports.',
    "The library's `explore` runs exactly the seeds that you give it. The `explore` command also mutates the plans of interesting runs.",
    `In a browser, ${code(MAIN)} exports only ${names(new Module('scenarios/index.ts').exports().filter(({ isValue }) => isValue))} and types; import the simulator from \`faultline/sim\`.`,
    ...[...entries].flatMap(([entry, exports]) => [
      `## ${code(entry)}`,
      ...entrySection(entry, exports, entries.get(MAIN) ?? []),
    ]),
  ]);
};
