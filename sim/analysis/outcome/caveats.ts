/** Caveats that qualify a run's metrics, for reports that summarise many runs. */
import type { RunOutcome } from '../../model/results/outcome.ts';

/** A caveat to a run's metrics: unmeasured data loss, unmeasured downtime, or clients that never recovered. */
export type Caveat = 'lossUnmeasured' | 'downtimeUnmeasured' | 'neverRecovered';

export const caveatsOf = ({ data, availability: { groups } }: RunOutcome): readonly Caveat[] => [
  ...(data.measured ? [] : ['lossUnmeasured' as const]),
  ...(groups.length > 0 && groups.every(({ downtime }) => downtime.measured) ? [] : ['downtimeUnmeasured' as const]),
  ...(groups.some(({ downtime }) => downtime.measured && downtime.value.recovery === 'never')
    ? ['neverRecovered' as const]
    : []),
];
