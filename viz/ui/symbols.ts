/**
 * The table of all symbols in the web UI: how each is drawn and what it is called. The legend, tooltips, panels and
 * screen reader labels take their names from here. A symbol without a row is neither drawn nor clickable.
 */
import type { FlightKind } from '../model/story/flights.ts';
import type { LaneState } from '../model/lanes.ts';
import type { MomentKind } from '../model/moments.ts';
import type { OperationResult } from '../model/operations.ts';
import type { TextKey } from '../texts/text.ts';
import type { MessageFamily } from '../model/window/filter.ts';
import type { FillPattern } from './palette.ts';

export type SymbolGroup = 'stage' | 'dots' | 'lanes' | 'writes' | 'messages' | 'marks' | 'spans';

export interface LegendSymbol {
  readonly group: SymbolGroup;
  readonly name: string;
  /** How the symbol is drawn: a character, a fill pattern, or the CSS class of a whiteboard element. */
  readonly drawn: string;
  readonly says: TextKey;
}

type Table<Name extends string, Drawn extends string = string> = Readonly<Record<Name, readonly [Drawn, TextKey]>>;

/** The whiteboard's symbols for data nodes, sentinels and links. */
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

const LANES: Table<LaneState, FillPattern> = {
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

const WRITES: Table<OperationResult> = {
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

/**
 * The timeline's markers. An event and its reversal have different glyphs. Coverage points (`mark`) appear only in the
 * event list.
 */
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

/** The symbols for faults, partitions, timeouts and the playhead, which are drawn over the lanes. */
const SPANS: Table<'fault' | 'cut' | 'timer' | 'now'> = {
  fault: ['line', 'span.fault'],
  cut: ['cut', 'span.cut'],
  timer: ['dotted', 'span.timer'],
  now: ['line', 'span.now'],
};

const rows = (group: SymbolGroup, table: Table<string>): readonly LegendSymbol[] =>
  Object.entries(table).map(([name, [drawn, says]]) => ({ group, name, drawn, says }));

export const SYMBOLS: readonly LegendSymbol[] = [
  ...rows('stage', STAGE),
  ...rows('dots', DOTS),
  ...rows('lanes', LANES),
  ...rows('writes', WRITES),
  ...rows('messages', MESSAGES),
  ...rows('marks', MARKS),
  ...rows('spans', SPANS),
];

export const patternOf = (state: LaneState): FillPattern => LANES[state][0];

/** Returns the marker for a kind of moment, or null if it is not drawn. */
export const markOf = (kind: MomentKind): LegendSymbol | null => {
  if (kind === 'mark') return null;
  const [drawn, says] = MARKS[kind];
  return { group: 'marks', name: kind, drawn, says };
};

export const flightText = (kind: FlightKind): TextKey => DOTS[kind][1];

/** The important markers, which take priority where markers overlap. */
export const PRIORITY_MARKS: ReadonlySet<MomentKind> = new Set<MomentKind>([
  'odown',
  'fail',
  'leader',
  'switch',
  'promotion',
  'violation',
  'exit',
]);
