/**
 * Every sign of the page, one row each: how it is drawn and what it is called. Legend, hints, panels and what is read
 * aloud all take the name from here, and what has no row is neither drawn nor found under the pointer.
 */
import type { FlightKind } from '../model/story/flights.ts';
import type { LaneState } from '../model/lanes.ts';
import type { MomentKind } from '../model/moments.ts';
import type { Fate } from '../model/operations.ts';
import type { TextKey } from '../texts/text.ts';
import type { MessageFamily, Pattern } from './palette.ts';

export type SignGroup = 'stage' | 'dots' | 'lanes' | 'writes' | 'messages' | 'marks' | 'spans';

export interface Sign {
  readonly group: SignGroup;
  readonly name: string;
  /** A letter, a pattern, or the class that gives a part of the whiteboard its look. */
  readonly drawn: string;
  readonly says: TextKey;
}

type Table<Name extends string, Drawn extends string = string> = Readonly<Record<Name, readonly [Drawn, TextKey]>>;

/** On the whiteboard: how nodes and sentinels look. */
const STAGE: Table<string> = {
  primary: ['server primary', 'state.primary'],
  replica: ['server replica', 'state.replica'],
  waiting: ['waits', 'sign.linkDown'],
  syncing: ['server syncing', 'state.syncing'],
  loading: ['server loading', 'sign.loading'],
  blocked: ['server blocked', 'sign.blocked'],
  empty: ['server empty', 'sign.empty'],
  paused: ['server paused', 'state.paused'],
  dead: ['server dead', 'state.dead'],
  writes: ['strip', 'sign.writes'],
  disk: ['strip disk', 'sign.disk'],
  diverged: ['strip diverged', 'sign.diverged'],
  ready: ['pod ready', 'sign.ready'],
  notReady: ['pod', 'sign.notReady'],
  sentinel: ['eye sentinel', 'sign.eye'],
  suspects: ['eye suspects', 'sign.sdown'],
  odown: ['eye odown', 'sign.odown'],
  leader: ['eye leader', 'state.leader'],
  timer: ['timer', 'sign.timer'],
  tear: ['tear', 'sign.tear'],
  break: ['tear break', 'sign.break'],
};

const DOTS: Table<FlightKind> = {
  ask: ['ask', 'flight.ask'],
  reply: ['reply', 'flight.reply'],
  copy: ['copy', 'flight.copy'],
  vote: ['vote', 'flight.vote'],
  order: ['order', 'flight.order'],
  protocol: ['protocol', 'flight.protocol'],
};

const LANES: Table<LaneState, Pattern> = {
  primary: ['solid', 'state.primary'],
  replica: ['solid', 'state.replica'],
  waiting: ['bars', 'state.waiting'],
  syncing: ['stripes', 'state.syncing'],
  candidate: ['dots', 'state.candidate'],
  sentinel: ['line', 'state.sentinel'],
  proxy: ['line', 'state.proxy'],
  leader: ['solid', 'state.leader'],
  paused: ['bars', 'state.paused'],
  tilt: ['bars', 'state.tilt'],
  starting: ['dots', 'state.starting'],
  dead: ['crosses', 'state.dead'],
  idle: ['none', 'state.idle'],
  served: ['none', 'state.served'],
  outage: ['none', 'state.outage'],
};

const WRITES: Table<Fate> = {
  acknowledged: ['solid', 'fate.acknowledged'],
  failed: ['solid', 'fate.failed'],
  unknown: ['solid', 'fate.unknown'],
  lost: ['solid', 'fate.lost'],
};

const MESSAGES: Table<MessageFamily> = {
  client: ['line', 'family.client'],
  reply: ['line', 'family.reply'],
  replication: ['line', 'family.replication'],
  sentinel: ['line', 'family.sentinel'],
  bus: ['line', 'family.bus'],
  connection: ['line', 'family.connection'],
};

/** Opposites have signs of their own. What a test has named (`mark`) is in the list of events alone. */
const MARKS: Table<Exclude<MomentKind, 'mark'>> = {
  sdown: ['▽', 'sign.sdown'],
  answers: ['○', 'sign.answers'],
  odown: ['▼', 'sign.odown'],
  notDown: ['●', 'sign.notDown'],
  vote: ['V', 'sign.vote'],
  leader: ['★', 'sign.leader'],
  epoch: ['E', 'sign.epoch'],
  promotion: ['▲', 'sign.promotion'],
  demotion: ['△', 'sign.demotion'],
  switch: ['⇄', 'sign.switch'],
  sync: ['⇣', 'sign.sync'],
  election: ['?', 'sign.election'],
  fail: ['◆', 'sign.fail'],
  slots: ['#', 'sign.slots'],
  unserved: ['∅', 'sign.unserved'],
  tilt: ['~', 'sign.tilt'],
  noTilt: ['=', 'sign.noTilt'],
  exit: ['✕', 'sign.exit'],
  violation: ['!', 'sign.violation'],
};

/** What stands over several lanes. */
const SPANS: Table<'fault' | 'cut' | 'timer' | 'now'> = {
  fault: ['line', 'span.fault'],
  cut: ['cut', 'span.cut'],
  timer: ['dotted', 'span.timer'],
  now: ['line', 'span.now'],
};

const rows = (group: SignGroup, table: Table<string>): readonly Sign[] =>
  Object.entries(table).map(([name, [drawn, says]]) => ({ group, name, drawn, says }));

export const SIGNS: readonly Sign[] = [
  ...rows('stage', STAGE),
  ...rows('dots', DOTS),
  ...rows('lanes', LANES),
  ...rows('writes', WRITES),
  ...rows('messages', MESSAGES),
  ...rows('marks', MARKS),
  ...rows('spans', SPANS),
];

export const patternOf = (state: LaneState): Pattern => LANES[state][0];

/** Null: it is not drawn. */
export const markOf = (kind: MomentKind): Sign | null => {
  if (kind === 'mark') return null;
  const [drawn, says] = MARKS[kind];
  return { group: 'marks', name: kind, drawn, says };
};

export const flightText = (kind: FlightKind): TextKey => DOTS[kind][1];

/** Marks that are drawn large, and never give way. */
export const LOUD_MARKS: ReadonlySet<MomentKind> = new Set<MomentKind>([
  'odown',
  'fail',
  'leader',
  'switch',
  'promotion',
  'violation',
  'exit',
]);
