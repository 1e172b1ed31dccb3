/**
 * Liveness invariants with a deadline. They are evaluated only if the scenario lists them:
 *
 *   recovers-in-time   no outage ends after the deadline (`service-restored` reports an outage that never ends)
 *   syncs-end          after the deadline, no replica synchronises more than once
 *
 * The deadline is the end of the faults plus `recoveryMsOf`.
 */
import type { Note } from '../../../engine/index.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { ProbeRecord } from '../../world/client/probe.ts';
import { phrase } from '../../base/text/phrase.ts';
import { nodeTimeouts } from '../../model/topology/clusterSetup.ts';
import { sentinelServices } from '../../model/topology/sentinelService.ts';
import { type Topology, sentinelTimeoutOf, directiveOf } from '../../model/topology/topology.ts';
import { type Check, type CheckResult, type FinalState, resultOf } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';

export const IN_TIME_CHECK = 'recovers-in-time';
export const SYNCS_CHECK = 'syncs-end';

/** The recovery time allowed for restart delays and retransmissions. It is also the length of Sentinel's TILT mode. */
const REPAIR_MS = 30_000;
const SYNC_MS = 15_000;
const REPL_TIMEOUT_SECONDS_DEFAULT = 60;
/** Sentinels ask for INFO at this interval. */
const INFO_MS = 10_000;
/** The number of elections that the recovery deadline allows for, since the first may fail. */
const ELECTIONS = 2;

/**
 * Returns how long a deployment may take to recover. A replica drops a dead link after `repl-timeout`. A sentinel
 * retries after twice `failover-timeout`. A cluster detects a failure within two node timeouts, and retries an election
 * after four node timeouts (at least 4 s).
 */
export const recoveryMsOf = (topology: Topology): number => {
  const sentinelsMs = sentinelServices(topology).map(
    ({ name }) =>
      INFO_MS +
      sentinelTimeoutOf(topology, 'down-after-milliseconds', name) +
      ELECTIONS * 2 * sentinelTimeoutOf(topology, 'failover-timeout', name),
  );
  const clusterMs = [...nodeTimeouts(topology).values()].map(
    (ms) => 2 * ms + ELECTIONS * 4 * Math.max(ms, MS_PER_SECOND),
  );
  const linksMs = topology.processes
    .filter(({ kind }) => kind === 'redis')
    .map(
      (spec) =>
        SYNC_MS + MS_PER_SECOND * Number(directiveOf(spec, 'repl-timeout')?.[0] ?? REPL_TIMEOUT_SECONDS_DEFAULT),
    );
  return Math.max(REPAIR_MS, ...linksMs) + Math.max(0, ...sentinelsMs, ...clusterMs);
};

const secondsOf = (micros: number): number => Math.floor(micros / MICROS_PER_MS) / MS_PER_SECOND;

const tooShort = (boundMs: number): CheckResult =>
  resultOf('not exercised', phrase('recovery.tooShort', { bound: boundMs / MS_PER_SECOND }), 0);

export const recoversInTime = (boundMs: number, probes: readonly ProbeRecord[]): Check => ({
  name: IN_TIME_CHECK,
  isSafety: false,
  finish: ({ settledFrom }) => {
    const last = Math.max(settledFrom, ...probes.map(({ write }) => write.spans.at(-1)?.[1] ?? 0));
    const values = { after: secondsOf(last - settledFrom), bound: boundMs / MS_PER_SECOND };
    if (last - settledFrom > boundMs * MICROS_PER_MS) {
      const node = probes.find(({ write }) => write.spans.at(-1)?.[1] === last)?.spec.name ?? '';
      const observations = [
        { at: settledFrom, node, what: phrase('seen.faultsEnd') },
        { at: last, node, what: phrase('seen.served', { node }) },
      ];
      return { ...resultOf('violated', phrase('recovery.slow', values)), observations };
    }
    const served = probes.filter(({ write }) => !write.isOpen).length;
    return served === 0 || served < probes.length
      ? resultOf('not exercised', phrase('recovery.never'), 0)
      : resultOf('holds', phrase('recovery.inTime', values), served);
  },
});

export class SyncsEnd implements Check {
  readonly name: string = SYNCS_CHECK;
  readonly isSafety = false;
  readonly hears: readonly Note['kind'][] = ['sync'];
  private readonly boundMs: number;
  /** When each replica began a full sync or completed a partial resync, in microseconds. */
  private readonly syncs: Map<NodeView, number[]> = new Map();
  private readonly transferring: Set<NodeView> = new Set();

  constructor(boundMs: number) {
    this.boundMs = boundMs;
  }

  note(view: NodeView, note: Note): void {
    if (note.kind !== 'sync') return;
    const wasTransferring = this.transferring.delete(view);
    if (note.state === 'transfer') this.transferring.add(view);
    else if (note.state !== 'connected' || wasTransferring) return;
    const times = this.syncs.get(view) ?? [];
    times.push(view.process.kernel.now);
    this.syncs.set(view, times);
  }

  finish({ settledFrom, now }: FinalState): CheckResult {
    const { boundMs } = this;
    const deadline = settledFrom + boundMs * MICROS_PER_MS;
    if (now <= deadline) return tooShort(boundMs);
    const bound = boundMs / MS_PER_SECOND;
    for (const [{ name: node }, times] of this.syncs) {
      const late = times.filter((at) => at > deadline);
      if (late.length < 2) continue;
      const observations = late.slice(0, 2).map((at) => ({ at, node, what: phrase('seen.syncs', { node }) }));
      return {
        ...resultOf('violated', phrase('recovery.syncsRepeat', { node, count: late.length, bound })),
        observations,
      };
    }
    return resultOf('holds', phrase('recovery.syncsEnded', { bound }), this.syncs.size);
  }
}
