/** The lines of a check's summary about the declared dataset size. */
import { groupBy } from '../../../sim/base/groupBy.ts';
import type { Measurement, SizeCause, SizeOutcome } from '../../../sim/model/results/outcome.ts';
import { type Phrase, type Wording, phrase } from '../../../sim/base/text/phrase.ts';
import { listPhrase } from '../../../sim/base/text/formatValues.ts';
import { type Headroom, headroomPhrases } from '../headroom.ts';
import type { CheckRow } from '../table.ts';

type Message = readonly [tone: 'neutral' | 'warning' | 'bad', Phrase];

const namesOf = (rows: readonly CheckRow[]): Wording => listPhrase(rows.map(({ cell }) => cell));

/** Returns summary messages about sync loops, killed servers, marginal results and headroom, if there are any. */
export const sizeMessages = (rows: readonly CheckRow[], headroom?: Measurement<Headroom>): readonly Message[] => {
  const byCause = (
    code: 'gate.loops' | 'gate.killed',
    causeOf: (size: SizeOutcome) => SizeCause | undefined,
  ): readonly Message[] =>
    groupBy(
      rows.flatMap((row) => {
        const cause = row.outcome.size && causeOf(row.outcome.size);
        return cause === undefined ? [] : [{ row, cause }];
      }),
      ({ cause }) => cause,
    ).map((same) => [
      'bad',
      phrase(code, { faults: namesOf(same.map(({ row }) => row)), cause: phrase(`size.${same[0].cause}`) }),
    ]);
  const warning = (code: 'gate.unfinishedSyncs' | 'gate.marginal', some: readonly CheckRow[]): readonly Message[] =>
    some.length === 0 ? [] : [['warning', phrase(code, { faults: namesOf(some) })]];
  return [
    ...byCause('gate.loops', ({ loops }) => loops[0]?.cause),
    ...byCause('gate.killed', ({ interruptions, loops }) =>
      interruptions
        .map(({ cause }) => cause)
        .find((cause) => cause !== 'outputBuffer' && cause !== 'timeout' && cause !== loops[0]?.cause),
    ),
    ...warning(
      'gate.unfinishedSyncs',
      rows.filter(({ outcome }) => (outcome.size?.unfinished.length ?? 0) > 0),
    ),
    ...warning(
      'gate.marginal',
      rows.filter(({ isMarginal }) => isMarginal === true),
    ),
    ...(headroom === undefined ? [] : headroomPhrases(headroom).map((message): Message => ['neutral', message])),
  ];
};
