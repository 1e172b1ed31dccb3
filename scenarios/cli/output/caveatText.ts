/** Reports how many runs have incomplete metrics, because something was not measured or clients never recovered. */
import type { Caveat } from '../../../sim/analysis/outcome/caveats.ts';
import { translate } from '../../node/io/language.ts';
import { plural } from '../../node/io/tables.ts';

export const caveatLines = ({
  lossUnmeasured = 0,
  downtimeUnmeasured = 0,
  neverRecovered = 0,
}: Partial<Record<Caveat, number>>): readonly string[] => [
  ...(lossUnmeasured === 0 ? [] : [translate`data loss was not fully measured in ${plural(lossUnmeasured, 'run')}`]),
  ...(neverRecovered === 0 ? [] : [translate`some clients never recovered in ${plural(neverRecovered, 'run')}`]),
  ...(downtimeUnmeasured === 0
    ? []
    : [translate`downtime was not fully measured in ${plural(downtimeUnmeasured, 'run')}`]),
];
