/** Merges the advice of all the failures of a sweep into one block for each client. */
import { groupBy } from '../../../../sim/base/groupBy.ts';
import { counted, listText } from '../../sweep/sweepText.ts';
import { BODY_MACHINE } from '../body/tasks.ts';
import { ADVISED, optionCode } from '../everyFault/advisedOptions.ts';
import type { ClientAdvice, PlacedOption } from '../everyFault/clientAdvice.ts';

const LABEL = 'Advice: ';
const CLIENTS_MAX = 10;

const SYMPTOM_TEXTS: Readonly<Record<ClientAdvice['symptom'], string>> = {
  gaveUp: 'has stopped reconnecting',
  readOnly: 'stays connected to the former primary',
  unsubscribed: 'has reconnected without its subscriptions',
  waiting: 'waits on a dead connection',
  listening: 'listens on a dead connection',
};

/** Names a client. The name is the same in each run of a sweep. */
const clientText = ({ library, connectionName, machine, opener, line }: ClientAdvice): string => {
  const origin = [opener === undefined ? [] : `opened by ${opener}`, line ?? []].flat().join(', ');
  return [
    `The ${library} client`,
    connectionName === undefined ? '' : ` '${connectionName}'`,
    machine === BODY_MACHINE ? '' : ` of '${machine}'`,
    origin === '' ? '' : ` (${origin})`,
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

const blockOf = (advice: readonly [ClientAdvice, ...ClientAdvice[]]): readonly string[] => {
  const symptoms = groupBy(advice, ({ symptom }) => symptom).map(
    (same) => `${SYMPTOM_TEXTS[same[0].symptom]} (${[...new Set(same.map(({ fault }) => fault))].join(', ')})`,
  );
  const options = merged(advice.flatMap((one) => one.options));
  return [
    `${clientText(advice[0])} ${listText(symptoms, 'and')}. Set in its options:`,
    `  ${propertiesCode(options, 0)},`,
    ...new Set(options.flatMap(({ price }) => price)),
  ].map((line, index) => (index === 0 ? LABEL : ' '.repeat(LABEL.length)) + line);
};

export const adviceParagraphs = (advice: readonly ClientAdvice[]): readonly (readonly string[])[] => {
  const clients = groupBy(advice, clientText);
  const rest = clients.length - CLIENTS_MAX;
  return [
    ...clients.slice(0, CLIENTS_MAX).map(blockOf),
    rest > 0 ? [`The advice for ${counted(rest, 'more client')} is not shown.`] : [],
  ];
};
