/** The schema of a whole scenario. */
import { fileName, flag, text, whole } from '../schema/parameters.ts';
import type { Expectations, Plan, Scenario } from '../scenario.ts';
import { DNS } from '../topology/dns.ts';
import { SIZE } from '../topology/sizeFields.ts';
import { TOPOLOGY } from '../topology/topologyFields.ts';
import type { Topology } from '../topology/topology.ts';
import { EXPECTS } from './expectFields.ts';
import { type EitherField, type ObjectField, either, hasField, needed, object, or } from '../schema/field.ts';
import { DURATION_MS_MAX, PLAN } from './planFields.ts';
import { WORKLOAD, type WrittenWorkload } from './workloadFields.ts';

const FILE: ObjectField = object<Exclude<Scenario['topology'], Topology>>(
  'File',
  'a deployment file next to the scenario',
  {
    file: needed(fileName('a Compose file, Kubernetes manifests, Helm values, redis.conf or nodes.conf')),
    dns: DNS,
    size: SIZE,
  },
);

const DEPLOYMENT: EitherField = either('the deployment to simulate', [TOPOLOGY, FILE], (value) =>
  hasField(value, 'file') ? FILE : TOPOLOGY,
);

/** A scenario as a user writes it, before the workload's defaults are filled in. */
export interface WrittenScenario extends Omit<Scenario, 'workload'> {
  readonly $schema?: string;
  readonly workload?: WrittenWorkload;
  readonly plan: Plan;
  readonly expects: Expectations;
}

export const SCENARIO: ObjectField = object<WrittenScenario>('Scenario', 'a scenario', {
  $schema: text('the location of the JSON Schema, for editors'),
  name: needed(text('the name shown in reports')),
  teaches: or('', text('a one-line description of what it demonstrates')),
  topology: needed(DEPLOYMENT),
  workload: WORKLOAD,
  plan: PLAN,
  durationMs: or(60_000, whole('ms', 'how long the workload and the plan run', { min: 1, max: DURATION_MS_MAX })),
  settlingMs: or(
    60_000,
    whole('ms', 'the length of the fault-free recovery phase that follows', { max: DURATION_MS_MAX }),
  ),
  restartsIfDown: flag('if some data cannot be read back at the end, start the servers that are down first'),
  startUnixSeconds: whole('s', "the Unix time on the servers' clocks at the start (default: 1700000000)", {
    max: 0xffff_ffff,
  }),
  drawnByVersion: whole('', 'in a saved run, the version of `random` that drew it; it has no effect', {
    min: 1,
    max: 1000,
  }),
  timers: text(
    "'spread' (default) gives each cluster node's timer a random phase; 'aligned' repeats runs that were saved without this field",
    ['spread', 'aligned'],
  ),
  excuses: flag("false makes the known defects of the servers' versions fail the run (default: true)"),
  expects: EXPECTS,
});
