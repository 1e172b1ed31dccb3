/** Merges the advice of all the failures of a sweep into one block for each client. */
import { groupBy } from '../../../../sim/base/groupBy.ts';
import { counted, listText } from '../../sweep/sweepText.ts';
import { BODY_MACHINE } from '../body/tasks.ts';
import { ADVISED, optionCode } from '../everyFault/advisedOptions.ts';
import type { ClientAdvice, PlacedOption } from '../everyFault/clientAdvice.ts';

const LABEL = 'Advice: ';
const CLIENTS_MAX = 10;
const UNNAMED = 'one without a name';

const SYMPTOM_TEXTS: Readonly<Record<ClientAdvice['symptom'], string>> = {
  gaveUp: 'has stopped reconnecting',
  readOnly: 'stays connected to the former primary',
  unsubscribed: 'has reconnected without its subscriptions',
  slow: 'lets its callers wait',
  waiting: 'waits on a dead connection',
  listening: 'listens on a dead connection',
};

type SameClient = readonly [ClientAdvice, ...ClientAdvice[]];

/** The connections that a package opens for one line of the user share their options, as those of a worker do. */
const clientKey = ({ library, machine, opener, line, connectionName }: ClientAdvice): string =>
  JSON.stringify([library, machine, opener, line, opener !== undefined && line !== undefined ? null : connectionName]);

const clientText = (advice: SameClient): string => {
  const [{ library, machine, opener, line }] = advice;
  const names = [...new Set(advice.map(({ connectionName: name }) => (name === undefined ? UNNAMED : `'${name}'`)))];
  const origin = [opener === undefined ? [] : `opened by ${opener}`, line ?? []].flat().join(', ');
  return [
    `The ${library} client`,
    names.length === 1 && names[0] !== UNNAMED ? ` ${names[0]}` : '',
    machine === BODY_MACHINE ? '' : ` of '${machine}'`,
    origin === '' ? '' : ` (${origin})`,
    names.length > 1 ? `, with the connections ${listText(names.toSorted(), 'and')},` : '',
  ].join('');
};

/** Returns each option once, in the order of `ADVISED`. Of two timeouts, the longer one suits both runs. */
const merged = (options: readonly PlacedOption[]): readonly PlacedOption[] =>
  Object.keys(ADVISED).flatMap((name) =>
    groupBy(
      options.filter((option) => option.name === name),
      ({ path }) => path.join(),
    ).map((same) => same.reduce((kept, option) => (option.value > kept.value ? option : kept))),
  );

/** Returns the properties at one depth of the client's options, as code. */
const propertiesCode = (options: readonly PlacedOption[], depth: number): string =>
  groupBy(options, ({ path, name }) => path[depth] ?? name)
    .map((same) => {
      const outer = same[0].path[depth];
      return outer === undefined ? optionCode(same[0]) : `${outer}: { ${propertiesCode(same, depth + 1)} }`;
    })
    .join(', ');

const blockOf = (advice: SameClient): readonly string[] => {
  const symptoms = groupBy(advice, ({ symptom }) => symptom).map(
    (same) => `${SYMPTOM_TEXTS[same[0].symptom]} (${[...new Set(same.map(({ fault }) => fault))].join(', ')})`,
  );
  const options = merged(advice.flatMap((one) => one.options));
  return [
    `${clientText(advice)} ${listText(symptoms, 'and')}. Set in its options:`,
    `  ${propertiesCode(options, 0)},`,
    ...new Set(options.flatMap(({ name, price }) => (options.some(({ covers }) => covers === name) ? [] : price))),
  ].map((line, index) => (index === 0 ? LABEL : ' '.repeat(LABEL.length)) + line);
};

export const adviceParagraphs = (advice: readonly ClientAdvice[]): readonly (readonly string[])[] => {
  const clients = groupBy(advice, clientKey);
  const rest = clients.length - CLIENTS_MAX;
  return [
    ...clients.slice(0, CLIENTS_MAX).map(blockOf),
    rest > 0 ? [`The advice for ${counted(rest, 'more client')} is not shown.`] : [],
  ];
};
