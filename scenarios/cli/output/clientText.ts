/** Reports the impact on the scenario's built-in clients: each client's time without a success, and its errors. */
import type { RunReport } from '../../../sim/model/report.ts';
import { localize, translate } from '../../node/io/language.ts';
import { type Style, grouped, seconds, table } from '../../node/io/tables.ts';

/** Formats the table of clients that had an outage or errors. Returns '' if there are none. */
export const clientsText = (style: Style, { clients = [] }: RunReport): string => {
  const rows = clients.filter(({ outageMs, errors }) => outageMs > 0 || Object.keys(errors).length > 0);
  return rows.length === 0
    ? ''
    : [
        style.colours.bold(translate`Client impact`),
        table(
          style,
          ['client', 'time without any success', 'errors'],
          rows.map(({ name, outageMs, errors }) => [
            name,
            seconds(outageMs),
            Object.entries(errors)
              .map(([error, count]) => `${localize(undefined, error)}: ${grouped(count)}`)
              .join(', '),
          ]),
        ),
      ].join('\n');
};
