/** Who found whom to be down, who was elected, who is the primary now, and who came back: the turns of a story. */
import type { Phrase } from '../../../sim/text/phrase.ts';
import type { Moment } from '../moments.ts';
import { type Candidate, type StorySource, heldBy, nodeCalled, seconds, stateOf } from './storyMoment.ts';

const AGREED = 74;
const ELECTED = 46;
const PROMOTED = 92;
const TWO_PRIMARIES = 99;
const BACK = 62;
const DEMOTED = 38;
const RESYNCED = 36;
const CONTINUED = 24;
/** Moments of one failover lie within this. */
const SAME_FAILOVER_MICROS = 5_000_000;
const BY_HAND_MICROS = 100_000;
/** Right behind the beginning nodes find their places: no story yet. */
const BEGINNING_MICROS = 6_000_000;
const AWAY_MIN_MICROS = 300_000;

const valueOf = (phrase: Phrase | undefined, name: string): string | number => {
  const value = phrase?.values[name];
  return typeof value === 'string' || typeof value === 'number' ? value : '';
};

export const turnCandidates = (source: StorySource): readonly Candidate[] => {
  const late = source.moments.filter(
    ({ at }) => at > BEGINNING_MICROS || source.faults.some(({ from, isAction }) => !isAction && from <= at),
  );
  return [
    ...firstOfEach(late, (moment) => moment.kind === 'odown' && moment.phrase !== undefined).map((moment) =>
      agreed(source, moment),
    ),
    ...firstOfEach(late, ({ kind }) => kind === 'fail').map((moment) => failed(source, moment)),
    ...firstOfEach(late, ({ kind }) => kind === 'leader').map((moment) => elected(source, moment)),
    ...late.filter(({ kind }) => kind === 'promotion').map((moment) => promoted(source, moment)),
    ...late
      .filter(({ kind }) => kind === 'demotion')
      .map((moment): Candidate => ({
        at: moment.at,
        row: moment.row,
        about: [moment.node],
        tone: 'plain',
        weight: DEMOTED,
        code: 'demoted',
        values: { node: moment.node, primary: heldBy(source, moment.node, moment.at) ?? '' },
      })),
    ...late.filter(({ kind }) => kind === 'sync').map(resynced),
    ...returns(source),
  ];
};

/** From a snapshot, or from where it stopped: told only where little else happens. */
const resynced = ({ at, row, node, phrase }: Moment): Candidate => ({
  at,
  row,
  about: [node],
  tone: 'plain',
  weight: phrase?.code === 'moment.full-sync' ? RESYNCED : CONTINUED,
  code: phrase?.code === 'moment.full-sync' ? 'resynced' : 'continued',
  values: { node },
});

const firstOfEach = (moments: readonly Moment[], isMeant: (moment: Moment) => boolean): readonly Moment[] => {
  let last = -Infinity;
  return moments.filter((moment) => {
    if (!isMeant(moment)) return false;
    const isFirst = moment.at - last > SAME_FAILOVER_MICROS;
    last = moment.at;
    return isFirst;
  });
};

const agreed = (source: StorySource, { at, row, node, phrase }: Moment): Candidate => {
  const down = heldBy(source, node, at - 1) ?? String(valueOf(phrase, 'name'));
  const waited = source.timers.findLast(
    (timer) =>
      timer.kind === 'down-after' &&
      timer.node === node &&
      timer.to <= at &&
      nodeCalled(source, timer.label.split(' ').at(-1) ?? '') === down,
  );
  const agreeing = Number(valueOf(phrase, 'agreeing'));
  return {
    at,
    row,
    about: [node, down],
    tone: 'plain',
    weight: AGREED,
    code: agreeing === 1 ? 'agreed.alone' : 'agreed',
    values: {
      node,
      down,
      agreeing,
      quorum: valueOf(phrase, 'quorum'),
      seconds: waited === undefined ? 0 : seconds(waited.to - waited.from),
    },
  };
};

const failed = (source: StorySource, { at, row, phrase }: Moment): Candidate => {
  const down = nodeCalled(source, String(valueOf(phrase, 'node')));
  return {
    at,
    row,
    about: [down],
    tone: 'plain',
    weight: AGREED,
    code: 'failed',
    values: { down, votes: phrase?.values['detail'] ?? '' },
  };
};

const elected = (source: StorySource, { at, row, node, phrase }: Moment): Candidate => ({
  at,
  row,
  about: [node],
  tone: 'plain',
  weight: ELECTED,
  code: source.lanes.find(({ name }) => name === node)?.kind === 'sentinel' ? 'elected' : 'elected.cluster',
  values: { node, votes: valueOf(phrase, 'votes'), known: valueOf(phrase, 'known') },
});

/** The one before it may be alive, standing still, or dead. */
const promoted = (source: StorySource, { at, row, node }: Moment): Candidate => {
  const old = heldBy(source, node, at - 1);
  const state = old === null ? null : stateOf(source, old, at);
  const values = { node, old: old ?? '', lost: lostAt(source, row, node), known: 0 };
  const isByHand = source.faults.some(
    ({ kind, names, from }) =>
      (kind === 'promote' || kind === 'command') &&
      names.includes(node) &&
      at - from >= 0 &&
      at - from < BY_HAND_MICROS,
  );
  const base = { at, row, about: [node, ...(old === null ? [] : [old])], values };
  if (state === 'primary' && !isByHand) {
    const isTrusted = source.operations.losses.some(({ write }) => write.acknowledgedMs * 1000 > at);
    return { ...base, tone: 'outage', weight: TWO_PRIMARIES, code: isTrusted ? 'twoPrimaries' : 'twoPrimaries.idle' };
  }
  if (state === 'paused') return { ...base, tone: 'plain', weight: PROMOTED, code: 'promoted.paused' };
  const code = isByHand ? 'promoted.byHand' : 'promoted';
  return {
    ...base,
    tone: values.lost > 0 ? 'loss' : 'plain',
    weight: PROMOTED,
    code: values.lost > 0 ? `${code}.lacking` : code,
  };
};

/** Acknowledged writes that were doomed by this promotion: the new primary had not got them. */
const lostAt = ({ operations: { losses } }: StorySource, row: number, node: string): number =>
  losses.filter(({ write }) =>
    write.chain.some((step) => step.node === node && Math.abs(step.event - 1 - row) <= SAME_TURN_ROWS),
  ).length;

/** What a node notes of its promotion stands in a few records one behind the other. */
const SAME_TURN_ROWS = 12;

/** Servers that were dead for a while and run again. */
const returns = (source: StorySource): readonly Candidate[] =>
  source.lanes
    .filter(({ kind }) => kind === 'data')
    .flatMap(({ name, spans }) =>
      spans.flatMap((span, index): readonly Candidate[] => {
        const dead = spans[index - 1];
        if (
          span.state === 'dead' ||
          dead?.state !== 'dead' ||
          dead.from === 0 ||
          span.from - dead.from < AWAY_MIN_MICROS
        )
          return [];
        const next = span.state === 'starting' ? spans[index + 1]?.state : span.state;
        const isSecond =
          next === 'primary' &&
          source.lanes.some(
            (lane) =>
              lane.name !== name &&
              lane.kind === 'data' &&
              heldBy(source, lane.name, span.from) === lane.name &&
              stateOf(source, lane.name, span.from) === 'primary',
          ) &&
          !isCluster(source);
        return [
          {
            at: span.from,
            row: span.row,
            about: [name],
            tone: 'plain',
            weight: isSecond ? BACK + 8 : BACK,
            code: isSecond ? 'back.primary' : 'back',
            values: { node: name, seconds: seconds(span.from - dead.from) },
          },
        ];
      }),
    );

const isCluster = ({ names }: StorySource): boolean =>
  names.some(([place]) => place.length === CLUSTER_ID_LENGTH && !place.includes(':'));
const CLUSTER_ID_LENGTH = 40;
