/**
 * What became of the writes: the first that is doomed, when they were thrown away, and when clients were served again.
 */
import type { Loss } from '../operations.ts';
import { NONE } from '../recording.ts';
import { type Candidate, type StorySource, seconds } from './storyMoment.ts';

const DOOMED = 86;
const DISCARDED = 98;
const SERVED = 78;
const OUTAGE = 50;
/** Losses within this are one. */
const TOGETHER_MICROS = 2_000_000;
/** Shorter than that nobody calls it an outage. */
const OUTAGE_MIN_MICROS = 1_000_000;
/** Clients that fail now and then are in one outage as long as they do so. */
const GAP_MICROS = 1_500_000;

export const writeCandidates = (source: StorySource): readonly Candidate[] => [
  ...doomed(source),
  ...discards(source),
  ...outages(source),
];

const doomed = ({ operations: { losses } }: StorySource): readonly Candidate[] => {
  const first = [...losses].sort((left, right) => left.write.acknowledgedMs - right.write.acknowledgedMs)[0];
  if (first === undefined) return [];
  const { write, row } = first;
  return [
    {
      at: write.acknowledgedMs * 1000,
      row,
      about: [write.client],
      tone: 'loss',
      weight: DOOMED,
      code: 'doomed',
      values: { client: write.client, operation: write.operation, cause: write.phrase ?? write.cause },
    },
  ];
};

/** A node gives up its data for those of its primary: what it alone had is gone then. */
const DISCARDS: readonly string[] = ['step.historyReplaced', 'step.laterDiscarded'];

const discards = ({ operations: { losses } }: StorySource): readonly Candidate[] => {
  const groups: { at: number; row: number; readonly nodes: Set<string>; lost: number }[] = [];
  for (const { at, row, nodes } of losses
    .map(discardOf)
    .filter((one) => one !== null)
    .sort((left, right) => left.at - right.at)) {
    let group = groups.at(-1);
    if (group === undefined || at - group.at > TOGETHER_MICROS)
      groups.push((group = { at, row, nodes: new Set(), lost: 0 }));
    for (const node of nodes) group.nodes.add(node);
    group.lost++;
  }
  return groups.map(({ at, row, nodes, lost }): Candidate => ({
    at,
    row,
    about: [...nodes],
    tone: 'loss',
    weight: DISCARDED,
    code: lost === 1 ? 'discarded.one' : 'discarded',
    values: { nodes: [...nodes], lost },
  }));
};

const discardOf = ({
  write: { chain },
}: Loss): { readonly at: number; readonly row: number; readonly nodes: readonly string[] } | null => {
  const steps = chain
    .filter(({ phrase }) => DISCARDS.includes(phrase?.code ?? ''))
    .sort((left, right) => left.atMs - right.atMs);
  const [first] = steps;
  return first === undefined
    ? null
    : { at: first.atMs * 1000, row: first.event - 1, nodes: steps.map(({ node }) => node) };
};

/** Times in which clients had no OK, over all of them. */
const outages = ({ lanes, endAt, faults }: StorySource): readonly Candidate[] => {
  const spans = lanes
    .filter(({ kind }) => kind === 'client')
    .flatMap(({ name, spans }) =>
      spans.filter(({ state }) => state === 'outage').map(({ from, to }) => ({ name, from, to })),
    )
    .sort((left, right) => left.from - right.from);
  const groups: { from: number; to: number; readonly clients: Set<string> }[] = [];
  for (const { name, from, to } of spans) {
    let group = groups.at(-1);
    if (group === undefined || from - group.to > GAP_MICROS) groups.push((group = { from, to, clients: new Set() }));
    group.to = Math.max(group.to, to);
    group.clients.add(name);
  }
  return groups
    .filter(({ from, to }) => to - from >= OUTAGE_MIN_MICROS)
    .flatMap(({ from, to, clients }): readonly Candidate[] => {
      const values = { clients: [...clients], seconds: seconds(to - from) };
      const isForeseen = faults.some(
        (fault) => !fault.isAction && from - fault.from >= 0 && from - fault.from < TOGETHER_MICROS,
      );
      return [
        {
          at: from,
          row: NONE,
          about: [...clients],
          tone: 'outage',
          weight: isForeseen ? OUTAGE - 22 : OUTAGE,
          code: 'outage',
          values,
        },
        ...(to >= endAt
          ? []
          : [
              { at: to, row: NONE, about: [...clients], tone: 'good', weight: SERVED, code: 'served', values } as const,
            ]),
      ];
    });
};
