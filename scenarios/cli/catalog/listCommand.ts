/** `faultline list`: lists the built-in scenarios and what each demonstrates. */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { incidents, scenarios } from '../../index.ts';
import { faultList } from './faultList.ts';
import { teachesText } from '../../node/io/language.ts';
import { checkList, targetList } from './languageLists.ts';
import { styleFor, table } from '../../node/io/tables.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';

/**
 * If the scenario called `name` reproduces a real incident, returns the URLs of the public reports of that incident.
 */
const reportsOf = (name: string): { readonly reports?: readonly string[] } => {
  const incident = incidents.find(({ scenario }) => scenario.name === name);
  return incident === undefined ? {} : { reports: incident.reports };
};

export interface ListFlags {
  readonly json?: boolean;
  readonly faults?: boolean;
  readonly targets?: boolean;
  readonly checks?: boolean;
}

/** The lists that `list` can print instead of the scenarios, keyed by the flag that selects each. */
const LISTS = { faults: faultList, targets: targetList, checks: checkList } as const;

/** Prints the selected list. Throws `ConfigError` if several lists are requested. */
export const listCommand = ({ json = false, ...flags }: ListFlags): number => {
  const [part, second] = (Object.keys(LISTS) as readonly (keyof typeof LISTS)[]).filter((one) => flags[one] === true);
  if (second !== undefined) throw new ConfigError(said`--${second}: only one list can be shown at a time`);
  if (part !== undefined) {
    process.stdout.write(`${LISTS[part](json)}\n`);
    return 0;
  }
  const rows: JsonDocuments['list'] = scenarios.map(({ name, teaches, durationMs, settlingMs }) => ({
    name,
    teaches,
    durationMs,
    settlingMs,
    ...reportsOf(name),
  }));
  const text = json
    ? JSON.stringify(rows, null, 2)
    : table(
        styleFor(process.stdout),
        ['scenario', 'what it shows'],
        rows.map((row) => [row.name, teachesText(row)]),
      );
  process.stdout.write(`${text}\n`);
  return 0;
};
