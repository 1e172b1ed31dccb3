/** Helpers that import manifests and run them with the clients that `check` uses. */
import { baselineScenario } from '../../../scenarios/check/caseScenario.ts';
import { importDeployment, noOtherFiles } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { type PlanEntry, type RunReport, type Topology, runScenario } from '../../../sim/index.ts';
import { SAFETY_ONLY } from '../../../sim/run/judge.ts';

export const load = (text: string): Topology => importDeployment([{ file: 'a.yaml', text }], noOtherFiles);

export const failover = (spec: string): string =>
  `apiVersion: databases.spotahome.com/v1\nkind: RedisFailover\nmetadata: { name: a }\nspec: { ${spec} }\n`;

export const opstree = (kind: string, name: string, spec: string): string =>
  `apiVersion: redis.redis.opstreelabs.in/v1beta2\nkind: ${kind}\nmetadata: { name: ${name} }\nspec: { kubernetesConfig: { image: "redis:7.0.15" }, ${spec} }\n`;

export const step = (seconds: number, what: string, target: string, more: Partial<PlanEntry> = {}): PlanEntry => ({
  when: { atMs: seconds * 1000 },
  do: what,
  target,
  ...more,
});

/**
 * Runs the manifests with `plan` and one low-rate client, since these runs are long. Throws if a safety invariant is
 * violated.
 */
export const run = (text: string, plan: readonly PlanEntry[], seconds: number, settlingMs: number = 0): RunReport => {
  const scenario = baselineScenario(load(text));
  const clients = scenario.workload.clients.slice(0, 1).map((client) => ({ ...client, operationsPerSecond: 2 }));
  const workload = { clients, probes: scenario.workload.probes.slice(0, 1) };
  const expects = { ...SAFETY_ONLY, failovers: { min: 0 } };
  const report = runScenario({ ...scenario, workload, plan, durationMs: seconds * 1000, settlingMs, expects }, 1);
  if (!report.ok) throw new Error(report.failures.join('\n'));
  return report;
};

/** Returns the descriptions of the Kubernetes operator's actions of the given kinds. */
export const operatorActions = ({ operator }: RunReport, ...kinds: readonly string[]): readonly string[] =>
  (operator?.actions ?? []).filter(({ kind }) => kinds.includes(kind)).map(({ text }) => text);

/** Maps each data node to the name of its primary at the end of the run, or to its role if it has no primary. */
export const roles = ({ nodes, addresses = {} }: RunReport): Readonly<Record<string, string | null>> =>
  Object.fromEntries(
    nodes.map(({ name, role, primary }) => [name, primary === null ? role : (addresses[primary] ?? primary)]),
  );
