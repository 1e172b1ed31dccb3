/** Measures whether `explain` mentions every total data loss and every outage longer than the detection timeout. */
import type { Judge } from './judgement.ts';
import type { LogGroundTruth } from './truth.ts';

export type Mention = 'reported' | 'listed' | 'missed';

/** Returns the failure detection timeout. Without sentinels or a cluster, that is the replicas' `repl-timeout`. */
const detectionMsOf = ({ run }: LogGroundTruth): number => {
  const text = JSON.stringify(run.scenario.topology);
  const [, ms] = /(?:down-after-milliseconds","[^"]+|cluster-node-timeout)","(\d+)/.exec(text) ?? [];
  return ms === undefined ? 1000 * Number(/repl-timeout","(\d+)/.exec(text)?.[1] ?? 60) : Number(ms);
};

/**
 * Returns the periods in which a probe's writes failed because its shard had no serving primary: it was down, paused, a
 * replica, refusing writes or partitioned. A client that is slow to find the new primary does not count.
 */
const outagesOf = (truth: LogGroundTruth): { fromMs: number; toMs: number }[] => {
  const { failing, served, states } = truth.run;
  const all = failing.flatMap(({ probe, fromMs, toMs }) => {
    const own = served.filter((one) => one.probe === probe);
    const nodes = [own.findLast((one) => one.toMs <= fromMs), own.find((one) => one.toMs >= toMs)].flatMap(
      (one) => one?.node ?? [],
    );
    const shard = truth.run.scenario.topology.cluster === undefined ? states.map(({ name }) => name) : nodes;
    const serves = (node: string, ms: number) =>
      truth.wasPrimary([node], ms, ms) &&
      truth.steps(/^(?:pause|partition|fullDisk|stuckDisk)$/, [node], ms, ms).length === 0;
    let lengthMs = 0;
    for (let ms = fromMs; ms < toMs; ms += 100) if (!shard.some((node) => serves(node, ms))) lengthMs += 100;
    return shard.length > 0 && lengthMs > detectionMsOf(truth) ? { fromMs, toMs } : [];
  });
  // Remove overlapping periods, because several probes of a cluster can see the same outage.
  return all.filter(
    (one, index) => !all.slice(0, index).some((other) => other.fromMs < one.toMs && one.fromMs < other.toMs),
  );
};

const isListed = ({ report, truth }: Judge, fromMs: number, toMs: number): boolean =>
  report.unexplained.some((place) => {
    const atMs = truth.lineAt(place)?.atMs ?? NaN;
    return atMs >= fromMs && atMs <= toMs;
  });

/**
 * Classifies each true outage: `reported` if it overlaps an outage in the report, `listed` if it overlaps a primary's
 * incident, a timeout or an unexplained line, and otherwise `missed`.
 */
export const outageMentions = (judge: Judge): Mention[] =>
  outagesOf(judge.truth).map(({ fromMs, toMs }) => {
    const isReported = judge
      .claims()
      .some(({ statement: { kind }, incident: { outage, ...span }, earliest, latest }) => {
        const [beginMs, endMs] = [
          outage?.began.earliestMs ?? span.fromMs,
          outage?.ended === null ? Infinity : (outage?.ended.latestMs ?? span.toMs),
        ];
        return kind === 'outage' && earliest(beginMs) <= toMs && latest(endMs) >= fromMs;
      });
    const isDoubted = judge
      .claims()
      .some(
        ({ statement: { topic, text }, incident, earliest, latest }) =>
          (topic === 'writes' || incident.kind === 'primary' || text.includes('timeout')) &&
          earliest(incident.fromMs) <= toMs &&
          latest(incident.toMs) >= fromMs,
      );
    return isReported ? 'reported' : isDoubted || isListed(judge, fromMs, toMs) ? 'listed' : 'missed';
  });

export const totalLossMentions = (judge: Judge): Mention[] => {
  const data = judge.truth.run.report.outcome?.data;
  if (data?.measured !== true || !['dataset', 'shard'].includes(data.value.extent)) return [];
  const extents = judge.report.incidents.map(({ loss }) => loss?.extent);
  // A loss "since the last snapshot" counts as reported, because the snapshot may be older than all the data.
  const isSinceSnapshot = judge.claims().some(({ statement }) => statement.kind === 'snapshot');
  if (extents.includes('everything') || isSinceSnapshot) return ['reported'];
  return [
    extents.some((one) => one !== undefined && one !== 'none') || isListed(judge, 0, Infinity) ? 'listed' : 'missed',
  ];
};
