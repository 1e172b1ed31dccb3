/** What the numbers of a run do not show, for reports of many runs. */
import type { RunOutcome } from './outcome.ts';

/** Data loss was not measured; the downtime of some clients was not measured; some clients never recovered. */
export type Caveat = 'lossUnmeasured' | 'downtimeUnmeasured' | 'neverRecovered';

export const caveatsOf = ({ data, availability: { groups } }: RunOutcome): readonly Caveat[] => [
  ...(data.measured ? [] : ['lossUnmeasured' as const]),
  ...(groups.length > 0 && groups.every(({ downtime }) => downtime.measured) ? [] : ['downtimeUnmeasured' as const]),
  ...(groups.some(({ downtime }) => downtime.measured && downtime.value.recovery === 'never')
    ? ['neverRecovered' as const]
    : []),
];
