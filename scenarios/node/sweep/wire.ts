/**
 * What the clients' traffic shows about their recovery: which machines get replies, which errors remain, and who listens.
 * That also exposes code which swallows its errors.
 */
import { type Bytes, ErrorReply } from '../../../engine/index.ts';
import { type Passage, passageLabel, patternFor } from '../../../sim/applications/traps/passage.ts';
import type { AppConnectionTraffic } from '../../../sim/applications/appConnection.ts';
import type { World } from '../../../sim/run/world.ts';

/** The replies to the commands of one call. */
export interface Replies {
  /** For each machine, the patterns of its commands that have succeeded. */
  readonly served: ReadonlyMap<string, ReadonlySet<string>>;
  /** The error codes after which no command like theirs has succeeded, each with its command. */
  readonly errors: ReadonlyMap<string, string>;
  readonly keys: ReadonlySet<Bytes>;
}

/** Sums up the replies to the commands that were sent among these passages. Blocking commands count as listeners. */
export const repliesIn = (passages: readonly Passage[]): Replies => {
  const [served, keys, sent] = [new Map<string, Set<string>>(), new Set<Bytes>(), new Set<object>()];
  const errors = new Map<string, readonly [code: string, command: string]>();
  for (const passage of passages) {
    const { command, side, machine, subjects, reply } = passage;
    if (command === null || command.isBlocking) continue;
    if (side === 'request') sent.add(command);
    if (side === 'request' || !sent.has(command)) continue;
    const pattern = patternFor(subjects[0]);
    if (reply instanceof ErrorReply) {
      errors.set(`${machine} ${pattern}`, [reply.code, passageLabel(passage)]);
      continue;
    }
    errors.delete(`${machine} ${pattern}`);
    served.set(machine, (served.get(machine) ?? new Set<string>()).add(pattern));
    for (const key of subjects.flatMap((subject) => subject.keys)) keys.add(key);
  }
  return { served, errors: new Map(errors.values()), keys };
};

/** What every call without a fault has shown, and a call after a fault must show too. */
export interface UsualReplies {
  readonly served: Replies['served'];
  readonly errors: ReadonlySet<string>;
}

export const usualReplies = ([first, ...others]: readonly Replies[]): UsualReplies => ({
  served: new Map(
    [...(first?.served ?? [])].flatMap(([machine, patterns]) => {
      if (others.some(({ served }) => !served.has(machine))) return [];
      const always = [...patterns].filter((pattern) => others.every(({ served }) => served.get(machine)?.has(pattern)));
      return [[machine, new Set(always)] as const];
    }),
  ),
  errors: new Set([first, ...others].flatMap((replies) => [...(replies?.errors.keys() ?? [])])),
});

/** What a call after a fault lacks on the wire. */
export type WireProblem =
  | { readonly kind: 'refused'; readonly code: string; readonly command: string }
  | { readonly kind: 'unserved'; readonly machine: string };

/** `isExcused` says whether a machine need not get a reply. */
export const wireProblem = (
  usual: UsualReplies,
  { served, errors }: Replies,
  isExcused: (machine: string) => boolean,
): WireProblem | null => {
  const [code, command = ''] = [...errors].find(([one]) => !usual.errors.has(one)) ?? [];
  if (code !== undefined) return { kind: 'refused', code, command };
  const machine = [...usual.served.keys()].find((one) => !served.has(one) && !isExcused(one));
  return machine === undefined ? null : { kind: 'unserved', machine };
};

/** Whether the process that has accepted the connection still runs. */
export const isLive = (world: World, { server, openedAt }: AppConnectionTraffic): boolean => {
  const process = world.process(server ?? '');
  return process?.state === 'running' && process.startedAt <= openedAt;
};

/** A machine's subscriptions, or its connections that wait in a blocking command. */
export interface Listeners {
  readonly machine: string;
  readonly kind: 'subscription' | 'blocking consumer';
  readonly count: number;
}

/** Says how many of the listeners have stayed away. `whose` is empty, or names their machine. */
export const lostListenersText = ({ kind, count }: Listeners, found: number, whose: string): string =>
  `${count === 1 ? `the ${kind}` : `${count - found} of ${count} ${kind}s`}${whose} did not return`;

/** The most listeners of each machine and kind that have been seen at one time. */
export class ListenerCounts {
  private readonly world: World;
  private readonly most: Map<string, Listeners> = new Map();

  /** Begins with those of this moment. */
  constructor(world: World) {
    this.world = world;
    this.look();
  }

  get all(): readonly Listeners[] {
    return [...this.most.values()];
  }

  countOf({ machine, kind }: Listeners): number {
    return this.most.get(`${kind} ${machine}`)?.count ?? 0;
  }

  /** Counts the listeners now. A connection to a process that has since been replaced is not one. */
  look(): void {
    const { world } = this;
    for (const { name: machine, traffic } of world.applications.runs) {
      const live = traffic.openConnections().filter((one) => isLive(world, one));
      const blocked = live.filter((one) =>
        one.pending().some(({ isBlocking, name }) => isBlocking && !name.startsWith('wait')),
      );
      this.note({ machine, kind: 'subscription', count: live.reduce((sum, one) => sum + one.subscriptions.size, 0) });
      this.note({ machine, kind: 'blocking consumer', count: blocked.length });
    }
  }

  private note(listeners: Listeners): void {
    if (listeners.count > this.countOf(listeners)) this.most.set(`${listeners.kind} ${listeners.machine}`, listeners);
  }
}
