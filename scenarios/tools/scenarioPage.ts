/**
 * The reference of scenarios, `docs/scenarios.md`: made of their description alone, so the same description gives the
 * same bytes.
 */
import { CHECKS } from '../../sim/check/checkRows.ts';
import { EVENTS } from '../../sim/fault/eventPatterns.ts';
import { CHAOS_KINDS } from '../../sim/fault/generate/chaosKinds.ts';
import { KINDS, type KindRow } from '../../sim/fault/kinds.ts';
import { describeParameter } from '../../sim/schema/parameters.ts';
import { TARGETS } from '../../sim/fault/targetRows.ts';
import type { Field, ObjectField } from '../../sim/schema/field.ts';
import { describeField } from '../../sim/schema/readField.ts';
import { SCENARIO } from '../../sim/validate/scenarioFields.ts';
import { EXAMPLES } from '../cli/catalog/scenarioExamples.ts';
import { entryText, scenarioText } from '../cli/catalog/scenarioText.ts';

const HEAD = `# Scenarios

A scenario is a JSON file that says what is deployed, who works with it, what happens to it, and what must come out.
\`npx faultline new NAME\` writes one, \`npx faultline run NAME.json\` runs it. What goes without saying may be missing. All that is wrong with a
file is told at once, each problem with its place, what was found there, and what may stand there.

With \`$schema\`, editors complete fields and names, explain them, and mark what is wrong. \`npx faultline schema\` prints that description.
In TypeScript \`defineScenario\` and \`definePlan\` of the package take the same, and what is wrong does not compile.

This page is made of the description that files are checked by; CI runs every example on it.`;

export const scenarioPage = (): string =>
  [
    HEAD,
    ...EXAMPLES.flatMap(({ says, scenario }) => [says, `\`\`\`json\n${scenarioText(scenario)}\n\`\`\``]),
    '## Fields',
    `Those in bold must be there.`,
    ...objectsIn(SCENARIO).map(objectText),
    '## Targets',
    'A target is the name of a process or a machine, or a role. Who has the role is looked up when the entry strikes. In a partition one group may be `["the others"]`.',
    rowsOf(
      ['target', 'whom it means', 'in'],
      TARGETS.map(({ name, says, of }) => [code(name), says, of]),
    ),
    '## Events',
    'What `when.after` can wait for. The fields are compared as text.',
    rowsOf(
      ['event', 'what has happened', 'fields'],
      Object.entries(EVENTS).map(([name, { says, fields }]) => [
        code(`note.${name}`),
        says,
        Object.keys(fields).map(code).join(' '),
      ]),
    ),
    '## Faults',
    'The environment does them. Each ends after `forMs`, or when the plan is over.',
    ...KINDS.filter(({ isFault }) => isFault).map(kindText),
    '## Actions',
    'A human does them, and they stay.',
    ...KINDS.filter(({ isFault }) => !isFault).map(kindText),
    '## What chaos draws',
    `With \`{ "generate": "chaos" }\` as its plan, each seed draws another one, of these: ${CHAOS_KINDS.map(code).join(' ')}. A deployment draws what it can show.`,
    '## Checks',
    'Names for `expects.verdicts`. A check that a scenario names must have that verdict. Of the others, those of safety must not be violated.',
    rowsOf(
      ['check', 'what it promises', 'judged in'],
      CHECKS.map(({ name, says, of }) => [code(name), says, of === 'named alone' ? 'runs that name it' : of]),
    ),
  ]
    .join('\n\n')
    .concat('\n');

const code = (text: string): string => `\`${text}\``;

const rowsOf = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows]
    .map((row) => `| ${row.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');

/** The object and those that its fields hold, each once. */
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
      ['field', 'what it can be', 'what it means'],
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
            [variants.by, 'what it does', 'fields of its own'],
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

/** Fields that some kinds refuse, and this one does not. */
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
        : `an object of names: ${typeText(field.of)}`;
    case 'object':
      return `[${field.name}](#${field.name.toLowerCase()})`;
    case 'either':
      return [...new Set(field.forms.map(typeText))].join(', or ');
    case 'made':
      return 'see there';
    case 'name':
      return 'a name';
    // Faults and events have parts of their own.
    default:
      return 'isLookedUp' in field
        ? 'a name, see below'
        : String(describeField(field)).replace(`from 0 to ${Number.MAX_SAFE_INTEGER}`, 'from 0');
  }
};

/** Names that a map knows stand with it, unless they have a part of their own. */
const KNOWN_MAX = 10;

const meaning = (field: Field): string => {
  const { says, otherwise } = field;
  const known = field.type === 'map' && Object.keys(field.known).length <= KNOWN_MAX ? Object.entries(field.known) : [];
  const names =
    known.length === 0
      ? ''
      : `: ${known.map(([name, means]) => `${code(name)} (${means})`).join(', ')}, or another word that an error begins with`;
  return `${says}${names}${otherwise === undefined || otherwise === '' || typeof otherwise === 'object' ? '' : `; without it ${code(String(otherwise))}`}`;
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
