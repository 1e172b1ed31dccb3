/** Prepares scenarios and deployments for interactive runs. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { OUTSIDE_CLIENTS_MAX } from '../../applications/outside/arrivals.ts';
import { checkedPatterns } from '../../applications/progress.ts';
import { probesFor, zonesOf } from '../../world/client/defaultClients.ts';
import { SERVED_CHECK, SERVICE_CHECK } from '../judge.ts';
import type { ResolvedScenario } from '../../model/scenario.ts';
import { PATTERNS } from '../../base/schema/parameters.ts';
import { unknownName } from '../../base/text/nearest.ts';
import type { Topology } from '../../model/topology/topology.ts';

/** The name of the outside client if none is given. */
const OUTSIDE_DEFAULT = 'outside';

/** Options for `openScenario`. */
export interface OpenOptions {
  /** The outside clients, each as `NAME` or `NAME@ZONE`. Default: `outside`, in the first zone. */
  readonly clients?: readonly string[];
  /** Whether the clients send the same commands whatever the replies are, as a user at a console does. */
  readonly isScripted?: boolean;
  /** Patterns of the operations, such as `SET order:*`, whose successes are used to measure the clients' downtime. */
  readonly progress?: readonly string[];
}

const SETTLING_MS = 60_000;

/**
 * A scenario without a plan or built-in clients. Its availability probes leave no keys, so the databases are empty.
 * Throws `ScenarioError` if it is unclear which server clients should use.
 */
export const idleScenario = (topology: Topology): ResolvedScenario => ({
  name: topology.name,
  teaches: '',
  topology,
  workload: {
    clients: [],
    probes: probesFor(topology, zonesOf(topology)).map((probe) => ({ ...probe, leavesNoKey: true })),
  },
  plan: [],
  durationMs: SETTLING_MS,
  settlingMs: SETTLING_MS,
  expects: { verdicts: {} },
});

/**
 * Prepares a scenario for an interactive run by adding clients that connect from outside the simulation. They replace
 * any recorded applications or clients. The scenario's expectations are dropped, because the user's actions change what
 * happens. Throws `ScenarioError` for an invalid client.
 */
export const openScenario = (
  scenario: ResolvedScenario,
  { clients = [OUTSIDE_DEFAULT], isScripted = false, progress = [] }: OpenOptions = {},
): ResolvedScenario => {
  const { topology, workload, durationMs, expects } = scenario;
  if (clients.length === 0 || clients.length > OUTSIDE_CLIENTS_MAX)
    throw new ScenarioError(said`expected 1 to ${OUTSIDE_CLIENTS_MAX} outside clients, got ${clients.length}`);
  const zones = [...new Set([...zonesOf(topology), ...workload.clients.map(({ zone }) => zone)])];
  const declared = progress.length === 0 ? {} : { progress: checkedPatterns(progress, 'progress') };
  const outside = clients.map((client) => {
    const [name = '', zone = zones[0] ?? '', ...rest] = client.split('@');
    if (!PATTERNS.name.test(name) || rest.length > 0)
      throw new ScenarioError(said`outside client '${client}': expected NAME or NAME@ZONE`);
    if (!zones.includes(zone)) throw new ScenarioError(unknownName(said`zone`, zone, zones));
    return { name, zone, arrivals: [], ...(isScripted ? {} : { heard: [] }), ...declared };
  });
  const tolerated = Object.entries(expects.verdicts).flatMap(([name, verdict]) => (verdict === 'holds' ? [] : [name]));
  return {
    ...scenario,
    workload: {
      clients: workload.clients.map((client) => ({ ...client, untilMs: client.untilMs ?? durationMs })),
      probes: workload.probes,
      outside,
    },
    restartsIfDown: true,
    expects: {
      verdicts: Object.fromEntries([...tolerated, SERVED_CHECK, SERVICE_CHECK].map((name) => [name, 'any'])),
      failovers: { min: 0 },
      refused: { min: 0 },
    },
  };
};
