/** Generates `docs/reference/scenarios.md` from the scenario schema. The same schema always gives the same text. */
import { CHECKS } from '../../../sim/verify/checkRows.ts';
import { EVENTS } from '../../../sim/fault/eventPatterns.ts';
import { CHAOS_KINDS } from '../../../sim/fault/generate/chaosKinds.ts';
import { KINDS, type KindRow } from '../../../sim/fault/kinds.ts';
import { describeParameter } from '../../../sim/base/schema/parameters.ts';
import { TARGETS } from '../../../sim/fault/targetRows.ts';
import type { Field, ObjectField } from '../../../sim/base/schema/field.ts';
import { describeField } from '../../../sim/base/schema/readField.ts';
import { SCENARIO } from '../../../sim/run/validate/scenarioFields.ts';
import { EXAMPLES } from '../../../scenarios/cli/catalog/scenarioExamples.ts';
import { entryText, scenarioText } from '../../../scenarios/cli/catalog/scenarioText.ts';

const INTRODUCTION =
  'A scenario is a JSON file with a deployment, a plan of faults, and the outcome that you expect. `npx faultline new NAME` creates one, and `npx faultline run NAME.json` runs it. This page is generated from the schema, and CI runs its examples.';

const example = ({ says, scenario }: (typeof EXAMPLES)[number]): readonly string[] => [
  says,
  `\`\`\`json\n${scenarioText(scenario)}\n\`\`\``,
];

export const scenarioPage = (): string =>
  [
    '# Scenarios',
    INTRODUCTION,
    ...EXAMPLES.slice(0, 1).flatMap(example),
    'Each step of the `plan` says when it happens, which [fault](#faults) or [action](#actions) to `do`, and to which [target](#targets). With `$schema`, an editor completes and checks the [fields](#fields). In TypeScript, `defineScenario` and `definePlan` take the same format.',
    '## Faults',
    'Faults are caused by the environment. Each is cleared after `forMs`, or when the plan ends.',
    'Faults that overlap on one target each last for their own duration. While they overlap, the strongest `slow`, `drift`, `slowDisk`, `fullDisk` and `bandwidth` applies, and the latest `wrongName` and `newAddress`. Network and DNS delays, packet loss and failing syncs add up. A process restarts when its last `kill`, `terminate` or `recreate` has ended, and a machine boots when its last `power` or `newAddress` has; `start` and `boot` override them. A `pause` ends when its process dies. Runs that Faultline 0.11 or earlier saved replay with `"overlaps": "linked"`, where the first fault to end can clear the others.',
    ...KINDS.filter(({ isFault }) => isFault).map(kindText),
    '## Targets',
    'A target is a process name, a machine name or a role. A role is resolved when the step runs. `replica`, `sentinel` and the like need no article. `primary` is short for `the current primary`, except in the `inject` and `heal` of `up`, where it is `the primary`. In a partition, one group can be `["the others"]`.',
    rowsOf(
      ['target', 'selects', 'in'],
      TARGETS.map(({ name, says, of }) => [code(name), says, of]),
    ),
    '## Actions',
    'Actions are performed by an operator and are not undone.',
    ...KINDS.filter(({ isFault }) => !isFault).map(kindText),
    '## Events',
    '`when.after` can wait for `{ "kind": "failover" }`: a sentinel has completed a failover, or a cluster replica has won an election. It can also wait for these events, whose fields are compared as text.',
    rowsOf(
      ['event', 'what occurred', 'fields'],
      Object.entries(EVENTS).map(([name, { says, fields }]) => [
        code(`note.${name}`),
        says,
        Object.keys(fields).map(code).join(' '),
      ]),
    ),
    '## More examples',
    ...EXAMPLES.slice(1).flatMap(example),
    '## Fields',
    'Fields in bold are required. `npx faultline schema` prints the JSON Schema.',
    ...objectsIn(SCENARIO).map(objectText),
    '## Generated chaos plans',
    `With \`{ "generate": "chaos" }\` as the plan, each seed generates a different plan from these kinds: ${CHAOS_KINDS.map(code).join(' ')}. Only kinds that apply to the deployment are used. Pauses, partitions and faults of links and clocks also hit the instances of applications, unless the plan has \`"apps": []\`.`,
    '## Invariants',
    'Use these names in `expects.verdicts`. An invariant that a scenario lists must have the given verdict. Safety invariants that it does not list must not be violated.',
    rowsOf(
      ['invariant', 'guarantee', 'applies to'],
      CHECKS.map(({ name, says, of }) => [code(name), says, of === 'named alone' ? 'runs that list it' : of]),
    ),
  ]
    .join('\n\n')
    .concat('\n');

const code = (text: string): string => `\`${text}\``;

const rowsOf = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows]
    .map((row) => `| ${row.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');

/** Returns an object's schema and all object schemas nested in its fields, each once. */
const objectsIn = (first: ObjectField): readonly ObjectField[] => {
  const found = new Map<string, ObjectField>();
  const add = (field: Field): void => {
    if (field.type === 'list' || field.type === 'map') add(field.of);
    if (field.type === 'either') field.forms.forEach(add);
    if (field.type !== 'object' || found.has(field.name)) return;
    found.set(field.name, field);
    Object.values(field.fields).forEach(add);
  };
  add(first);
  return [...found.values()];
};

const objectText = ({ name, is, fields, variants }: ObjectField): string =>
  [
    `### ${name}`,
    `${is[0]?.toUpperCase() ?? ''}${is.slice(1)}.`,
    rowsOf(
      ['field', 'allowed values', 'description'],
      Object.entries(fields)
        .filter(([, { type }]) => type !== 'made')
        .map(([field, one]) => [
          one.isNeeded === true ? `**${code(field)}**` : code(field),
          typeText(one),
          meaning(one),
        ]),
    ),
    ...(variants === undefined || variants.by === 'do'
      ? []
      : [
          rowsOf(
            [variants.by, 'what it does', 'specific fields'],
            variants.rows.map((row) => [
              code(row.name),
              row.says,
              ownFields(
                row.refuses,
                variants.rows.flatMap(({ refuses }) => refuses),
              ),
            ]),
          ),
        ]),
  ].join('\n\n');

/** Lists the fields that this variant accepts but some other variant rejects. */
const ownFields = (refuses: readonly string[], all: readonly string[]): string =>
  [...new Set(all)]
    .filter((field) => !refuses.includes(field))
    .map(code)
    .join(' ');

const typeText = (field: Field): string => {
  switch (field.type) {
    case 'list':
      return `a list: ${typeText(field.of)}`;
    case 'map':
      return field.of.type === 'made'
        ? 'an object: see the fault or action'
        : `an object keyed by name: ${typeText(field.of)}`;
    case 'object':
      return `[${field.name}](#${field.name.toLowerCase()})`;
    case 'either':
      return [...new Set(field.forms.map(typeText))].join(', or ');
    case 'made':
      return 'see its section';
    case 'fileName':
      return 'a file name';
    case 'name':
      return 'a name';
    // The names of faults and events are listed in their own sections.
    default:
      return 'isLookedUp' in field
        ? 'a name (see below)'
        : String(describeField(field)).replace(`from 0 to ${Number.MAX_SAFE_INTEGER}`, 'from 0');
  }
};

/** The maximum number of a map's known keys to list in its description. Longer lists have their own section. */
const KNOWN_MAX = 10;

const meaning = (field: Field): string => {
  const { says, otherwise } = field;
  const known = field.type === 'map' && Object.keys(field.known).length <= KNOWN_MAX ? Object.entries(field.known) : [];
  const names =
    known.length === 0
      ? ''
      : `: ${known.map(([name, means]) => `${code(name)} (${means})`).join(', ')}, or any other error prefix`;
  return `${says}${names}${otherwise === undefined || otherwise === '' || typeof otherwise === 'object' ? '' : `; default: ${code(String(otherwise))}`}`;
};

const kindText = ({ name, says, parameters, takes, example }: KindRow): string =>
  [
    `### ${code(name)}`,
    says,
    code(entryText({ when: { atMs: 20_000 }, ...example })),
    ...(Object.keys(takes).length === 0
      ? []
      : [
          Object.entries(takes)
            .map(
              ([parameter, row]) =>
                `- ${parameters.includes(parameter) ? `**${code(parameter)}**` : code(parameter)}, ${String(describeParameter(row))}: ${row.says}`,
            )
            .join('\n'),
        ]),
  ].join('\n\n');
