/**
 * Classifies what each kind of plan step does, such as stopping a process or delaying a link. The explanation of a run
 * blames a symptom on a step only if the step's effect can produce that symptom.
 */
import { MS_PER_SECOND } from '../../engine/core/units.ts';
import type { PlanEntry } from '../model/scenario.ts';
import { commandText } from '../base/schema/commandWords.ts';
import type { StepKindName } from '../base/text/stepKindName.ts';
import { commandFaultOf, effectiveKindOf } from './commandKind.ts';

/**
 * The kind of effect that a step has. `stalls` and `slows` affect a running process; `cuts`, `delays` and `resets`
 * affect links; `lies` and `damages` affect the data on a disk.
 */
export type EffectKind =
  | ('stops' | 'stalls' | 'slows' | 'cuts' | 'delays' | 'resets' | 'failsNames' | 'movesClock')
  | ('failsDisk' | 'lies' | 'damages' | 'setsPersistence' | 'limitsWrites' | 'limitsSync' | 'locksOut')
  | ('failsOver' | 'orders' | 'movesSlots' | 'writes' | 'repairs' | 'nothing');

export interface Effect {
  readonly does: EffectKind;
  /** Roughly the longest delay that the step can add to one message. Default: the step's duration. */
  readonly delayMs?: number;
  /** How long the effect lasts, for a step that takes no duration (`forMs`), such as a clock jump or CLIENT PAUSE. */
  readonly lastsMs?: number;
}

/** TCP's first retransmission timeout, which doubles each time. */
const RETRANSMIT_MS = 200;
/**
 * When estimating the delay from packet loss, streaks of lost packets that are less likely than this are ignored. A run
 * sends too few packets for them to occur.
 */
const RAREST = 1e-4;
/** The number of bytes assumed to be queued ahead of a message on a bandwidth-limited link. */
const QUEUED_BYTES = 100_000;
/**
 * A typical timeout. The delay caused by clock drift is estimated as the amount by which the drift changes this
 * timeout.
 */
const TIMEOUT_MS = 10_000;
/** How long a sentinel stays in TILT mode after its clock jumps. */
export const TILT_MS = 30_000;

const amount = ({ with: values }: PlanEntry, name: string): number => Number(values?.[name] ?? Infinity);

const retransmissionsMs = (share: number): number => {
  let delayMs = 0;
  for (let chance = share; chance >= RAREST && delayMs < TILT_MS; chance *= share)
    delayMs = 2 * delayMs + RETRANSMIT_MS;
  return delayMs;
};

/** The effects of commands, by pattern. The first match applies, and unmatched commands count as writes. */
const COMMANDS: readonly (readonly [RegExp, EffectKind])[] = [
  [/^(?:(?:SENTINEL|CLUSTER) )?FAILOVER\b/, 'failsOver'],
  [/^(?:SHUTDOWN|DEBUG (?:SEGFAULT|PANIC|RESTART|CRASH-AND-RECOVER))\b/, 'stops'],
  [/^(?:DEBUG SLEEP|CLIENT PAUSE|EVAL|EVALSHA|FCALL|SAVE)\b/, 'stalls'],
  [/^CLIENT KILL\b/, 'resets'],
  [
    /^(?:ACL (?:SETUSER|DELUSER|LOAD)|CONFIG SET .*\b(?:REQUIREPASS|\w+AUTH|\w+USER|PROTECTED-MODE|BIND|MAXCLIENTS))\b/,
    'locksOut',
  ],
  [/^CONFIG SET .*\b(?:APPEND\w+|SAVE|DIR)\b/, 'setsPersistence'],
  [/^CONFIG SET .*\b(?:MIN-\w+|MAXMEMORY)\b/, 'limitsWrites'],
  [/^CONFIG SET .*\b(?:REPL|CLIENT-OUTPUT-BUFFER-LIMIT)\b/, 'limitsSync'],
  [/^CLUSTER (?:SETSLOT|DELSLOTS\w*|FLUSHSLOTS|MIGRATESLOTS)\b|^MIGRATE\b/, 'movesSlots'],
  [
    /^(?:CLUSTER (?:RESET|FORGET|REPLICATE|BUMPEPOCH)|SENTINEL (?:RESET|REMOVE|MONITOR|SET)|REPLICAOF|SLAVEOF)\b/,
    'orders',
  ],
  [
    /^(?:INFO|ROLE|PING|ECHO|TIME|GET|DBSIZE|BG\w+|CONFIG|CLIENT|CLUSTER|SENTINEL|ACL|SLOWLOG|LATENCY|MEMORY)\b/,
    'nothing',
  ],
];

const SETTINGS: readonly EffectKind[] = ['locksOut', 'setsPersistence', 'limitsWrites', 'limitsSync'];

/**
 * Classifies the effect of a plan step that sends a Redis command. DEBUG SLEEP and CLIENT PAUSE block the server for
 * the time in their arguments, and other slow commands block it until they reply.
 */
const commandEffect = (entry: PlanEntry): Effect => {
  const command = commandText(entry.with?.['argv']).toUpperCase();
  const does = COMMANDS.find(([pattern]) => pattern.test(command))?.[1] ?? 'writes';
  const [, seconds, ms] = /^(?:DEBUG SLEEP ([\d.]+)|CLIENT PAUSE (\d+))/.exec(command) ?? [];
  if ((seconds ?? ms) !== undefined) return { does, lastsMs: Number(ms ?? Number(seconds) * MS_PER_SECOND) };
  return SETTINGS.includes(does) ? { does, lastsMs: Infinity } : { does };
};

const EFFECTS: Readonly<Record<StepKindName, EffectKind | ((entry: PlanEntry) => Effect)>> = {
  power: 'stops',
  kill: 'stops',
  recreate: 'stops',
  newAddress: 'stops',
  terminate: 'stops',
  stop: 'stops',
  upgrade: 'stops',
  deletePod: 'stops',
  rollingUpdate: 'stops',
  drain: 'stops',
  scale: 'stops',
  pause: 'stalls',
  slow: (entry) => ({ does: 'slows', delayMs: amount(entry, 'times') - 1 }),
  slowDisk: (entry) => ({ does: 'slows', delayMs: amount(entry, 'byMs') }),
  stuckDisk: 'slows',
  partition: 'cuts',
  clog: (entry) => ({ does: 'delays', delayMs: amount(entry, 'delayMs') }),
  jitter: (entry) => ({ does: 'delays', delayMs: amount(entry, 'upToMs') }),
  lossy: (entry) => ({ does: 'delays', delayMs: retransmissionsMs(amount(entry, 'percent') / 100) }),
  bandwidth: (entry) => ({ does: 'delays', delayMs: (QUEUED_BYTES * MS_PER_SECOND) / amount(entry, 'bytesPerSecond') }),
  reset: 'resets',
  atCommand: (entry) => {
    const kind = commandFaultOf(entry) === null ? 'reset' : effectiveKindOf(entry);
    if (kind === 'command') return { does: 'orders' };
    return kind === 'clog' ? { does: 'delays' } : effectOf({ ...entry, do: kind });
  },
  silentNames: 'failsNames',
  slowNames: (entry) => ({ does: 'failsNames', delayMs: amount(entry, 'delayMs') }),
  wrongName: 'failsNames',
  point: 'orders',
  drift: (entry) => ({ does: 'movesClock', delayMs: (Math.abs(amount(entry, 'ppm')) * TIMEOUT_MS) / 1e6 }),
  clockJump: (entry) => {
    const byMs = amount(entry, 'byMs');
    return { does: 'movesClock', lastsMs: byMs < 0 ? -byMs : Math.min(byMs, TILT_MS) };
  },
  fullDisk: 'failsDisk',
  ioError: 'failsDisk',
  lyingFsync: 'lies',
  tornWrites: 'damages',
  undoneRename: 'damages',
  bitRot: () => ({ does: 'damages', lastsMs: Infinity }),
  command: commandEffect,
  promote: 'orders',
  follow: 'orders',
  addNode: 'orders',
  moveReplica: 'orders',
  moveSlots: 'movesSlots',
  fixSlots: 'movesSlots',
  removeNode: 'movesSlots',
  boot: 'repairs',
  start: 'repairs',
  heal: 'repairs',
  repair: 'repairs',
};

export const effectOf = (entry: PlanEntry): Effect => {
  const row = Object.hasOwn(EFFECTS, entry.do) ? EFFECTS[entry.do as StepKindName] : 'nothing';
  return typeof row === 'string' ? { does: row } : row(entry);
};
