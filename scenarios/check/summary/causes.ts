/**
 * The cause of a run's worst loss and of its downtime, in a few words each.
 *
 * Always holds: a cause restates what the run recorded: the ledger's chain for a lost write, the times of a failover,
 * the replies that clients got. Where these do not account for the harm, there is no cause.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { lossClass } from '../../../sim/verify/ledger/lossExplanation.ts';
import { groupBy } from '../../../sim/groupBy.ts';
import { worstGroup } from '../../../sim/outcome/availability.ts';
import {
  type ClientGroup,
  type RunOutcome,
  type Span,
  type Statement,
  statement,
} from '../../../sim/outcome/outcome.ts';
import { worstOf } from '../../../sim/outcome/severity.ts';
import { LATE_MS, covers, endOf, lengthWithin } from '../../../sim/outcome/spans.ts';
import type { LostWrite, RunReport } from '../../../sim/report.ts';
import { SERVICE_CHECK } from '../../../sim/run/judge.ts';
import { type Phrase, phrase } from '../../../sim/text/phrase.ts';
import { duration, loopPhrase } from '../../../sim/text/wording.ts';
import { type ProcessSpec, type Topology, downAfterMsOf } from '../../../sim/topology/topology.ts';
import { nodeTimeoutMsOf } from '../caseScenario.ts';
import { clusterPrimariesOf, primaryOf, runningNodesOf } from '../findings/proofs.ts';

/** What caused the harm of a run. Each is absent if there was no such harm, or if the run does not show its cause. */
export interface Causes {
  readonly lossCause?: Statement;
  readonly downtimeCause?: Statement;
}

export const causesOf = (topology: Topology, report: RunReport, outcome: RunOutcome): Causes => {
  const [loss, downtime] = [lossCauseOf(report, outcome), downtimeCauseOf(topology, report, outcome)];
  return {
    ...(loss === null ? {} : { lossCause: statement(loss) }),
    ...(downtime === null ? {} : { downtimeCause: statement(downtime) }),
  };
};

const lossCauseOf = ({ ledger }: RunReport, { data }: RunOutcome): Phrase | null => {
  if (!data.measured) return null;
  const { node, extent } = data.value;
  const ruleOn = ({ chain }: LostWrite): string => chain.find((step) => step.node === node)?.rulePhrase?.code ?? '';
  const classes = groupBy(
    ledger.lostWrites.filter((write) => ruleOn(write) !== ''),
    (write) => `${write.cause} ${ruleOn(write)}`,
  );
  const [write] = worstOf(classes, ({ length }) => [0, length]) ?? [];
  if (write?.phrase === undefined) return null;
  const { code } = lossClass(write.phrase);
  const rules = write.chain.map(({ rulePhrase }) => rulePhrase?.code);
  const isRolledBack = ['snapshot', 'shard', 'dataset'].includes(extent);
  const wasReplaced = rules.some((rule) => PROMOTIONS.includes(rule ?? ''));
  const own = isRolledBack || !wasReplaced ? onDisk(ruleOn(write)) : null;
  if (own !== null) return code === 'cause.discarded' ? said`${own}, and the replicas resynced from it` : own;
  if (extent === 'isolated' && wasReplaced) return said`it kept accepting writes, and was replaced`;
  if (extent === 'recent' && wasReplaced)
    return rules.includes('rule.asynchronous')
      ? said`a replica that lacked them was promoted`
      : said`it had already been replaced`;
  const isKept = rules.includes('rule.notServing') || rules.includes('rule.notResynchronised');
  return code === 'cause.notChosen' && !isKept ? said`every server that had the writes went down` : write.phrase;
};

/** The rules of the ledger under which a replica took the place of the primary. */
const PROMOTIONS: readonly string[] = ['rule.asynchronous', 'rule.notTold', 'rule.minority'];

/** Why the disk of the server that acknowledged a write did not keep it. */
const onDisk = (rule: string): Said | null => {
  if (rule === 'rule.containerReplaced') return said`the primary has no volume`;
  if (rule === 'rule.removedByScript') return said`the primary's start script removes its data files`;
  if (rule === 'rule.memoryOnly') return said`the primary has no AOF`;
  return rule === 'rule.everysecPower' ? said`appendfsync everysec had not yet synced them` : null;
};

const downtimeCauseOf = (topology: Topology, report: RunReport, outcome: RunOutcome): Phrase | null => {
  const { groups, endMs } = outcome.availability;
  const group = worstGroup(groups);
  const lengthOf = (spans: readonly Span[]): number => lengthWithin(spans, 0, endMs);
  const outage = worstOf(group?.outages ?? [], (span) => [span.toMs === null ? 1 : 0, lengthOf([span])]);
  if (group === undefined || outage === undefined || group.kind === 'application') return null;
  const [loop] = outcome.size?.loops ?? [];
  if (loop !== undefined && outage.toMs === null) return loopPhrase(loop);
  const isMost = (ms: number): boolean => 2 * ms >= lengthOf(group.outages);
  const switched = (report.failovers ?? []).filter(({ switchedMs }) => switchedMs !== null);
  const failover = switched.find(({ atMs }) => covers(outage, atMs));
  if (failover !== undefined && isMost(failover.atMs - outage.fromMs))
    return waited(topology, failover.atMs - outage.fromMs);
  if (isMost(lengthOf(group.discarded))) return said`writes were acknowledged, but later discarded`;
  const error = usualError(report, group);
  const replies = error === null ? null : said`writes were rejected with ${error}`;
  const state = switched.length > 0 ? null : withoutFailover(topology, report, outcome);
  if (state !== null) return replies === null ? state : said`${state}; ${replies}`;
  const excuse = report.verdicts.find(({ name }) => name === SERVICE_CHECK)?.excusePhrase;
  if (outage.toMs === null && excuse !== undefined) return excuse;
  const isEndedByIt = (failover?.switchedMs ?? -Infinity) + CLIENTS_LEARN_MS >= endOf(outage);
  return replies ?? (isEndedByIt && isMost(lengthOf([outage])) ? said`writes waited for a failover` : null);
};

/** Sentinels tell each other of a switch every two seconds. */
const CLIENTS_LEARN_MS = 2000;

/** The setting is named only if it accounts for most of the wait. */
const waited = (topology: Topology, waitMs: number): Said => {
  const [name, ms] =
    topology.cluster === undefined
      ? ['down-after-milliseconds', downAfterMsOf(topology)]
      : ['cluster-node-timeout', nodeTimeoutMsOf(topology)];
  const wait = said`the failover began only after ${duration(waitMs)}`;
  return waitMs >= ms - LATE_MS && waitMs <= 2 * ms ? said`${wait} (${name} ${ms})` : wait;
};

/** What the fault hit, if nothing took its place. */
const withoutFailover = (topology: Topology, { strikes }: RunReport, { restarted }: RunOutcome): Phrase | null => {
  const { processes, proxies = [], cluster, operator } = topology;
  // Of a partition, the side that it isolates.
  const hit = strikes.flatMap(({ entry, resolved }) =>
    entry.do === 'lossy' ? [] : (resolved?.split(' | ')[0]?.split(' ') ?? []),
  );
  const isHit = ({ name, machine }: ProcessSpec): boolean => hit.includes(name) || hit.includes(machine);
  const nodes = runningNodesOf(topology);
  const primaries = [primaryOf(topology) ?? [], clusterPrimariesOf(topology)].flat();
  const proxy = proxies.find(isHit);
  if (!primaries.some(isHit)) return proxy === undefined ? null : phrase('why.proxy', { proxies: proxy.name });
  if (nodes.length === 1) return said`there is no replica to take over`;
  if (nodes.every(isHit) && strikes.every(({ entry }) => entry.do === 'power'))
    return restarted.length > 0
      ? said`all servers lost power, and no restart policy started them`
      : said`all servers lost power`;
  const hasFailover =
    cluster !== undefined || operator !== undefined || processes.some(({ kind }) => kind === 'sentinel');
  return hasFailover ? said`no failover took place` : said`there are no sentinels to promote a replica`;
};

/** The error reply behind most of the group's failed requests, if any. Each also costs a request while reconnecting. */
export const usualError = ({ clients = [] }: RunReport, { members }: Pick<ClientGroup, 'members'>): string | null => {
  const errors = clients.flatMap(({ name, errors: own }) => (members.includes(name) ? Object.entries(own) : []));
  const total = (some: Readonly<typeof errors>): number => some.reduce((sum, [, count]) => sum + count, 0);
  const replies = errors.filter(([error]) => /^[A-Z]{3}/.test(error));
  const usual = groupBy(replies, ([error]) => error).find((same) => 3 * total(same) > total(errors));
  return usual?.[0][0].split(' ')[0] ?? null;
};
