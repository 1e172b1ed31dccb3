/** The schema of a whole scenario. */
import { fileName, flag, text, whole } from '../../base/schema/parameters.ts';
import { DURATION_MS_MAX, type Expectations, type Plan, type Scenario } from '../../model/scenario.ts';
import { DNS } from '../../model/topology/dns.ts';
import { SIZE } from '../../model/topology/sizeFields.ts';
import { TOPOLOGY } from '../../model/topology/topologyFields.ts';
import type { Topology } from '../../model/topology/topology.ts';
import { EXPECTS } from './expectFields.ts';
import { type EitherField, type ObjectField, either, hasField, needed, object, or } from '../../base/schema/field.ts';
import { PLAN } from './planFields.ts';
import { WORKLOAD, type WrittenWorkload } from './workloadFields.ts';

const FILE: ObjectField = object<Exclude<Scenario['topology'], Topology>>(
  'File',
  'a deployment file next to the scenario',
  {
    file: needed(
      fileName(
        "the name of the deployment file, in the scenario's directory: a Compose file, Kubernetes manifests, Helm values, redis.conf or nodes.conf",
      ),
    ),
    dns: DNS,
    size: SIZE,
  },
);

const DEPLOYMENT: EitherField = either(
  'the deployment to simulate, defined inline or imported from a file',
  [TOPOLOGY, FILE],
  (value) => (hasField(value, 'file') ? FILE : TOPOLOGY),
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
  name: needed(text("the scenario's name in reports")),
  teaches: or('', text('a one-line description of what the scenario demonstrates')),
  topology: needed(DEPLOYMENT),
  workload: WORKLOAD,
  plan: PLAN,
  durationMs: or(60_000, whole('ms', 'how long the workload and the plan run', { min: 1, max: DURATION_MS_MAX })),
  settlingMs: or(
    60_000,
    whole(
      'ms',
      'the length of the recovery phase: the time without faults after `durationMs`, before the data is read back',
      { max: DURATION_MS_MAX },
    ),
  ),
  restartsIfDown: flag(
    'whether to restart the servers that are down if some data cannot be read back at the end; the run then waits another `settlingMs` and reads the data again',
  ),
  startUnixSeconds: whole('s', "the Unix time on the servers' clocks at the start (default: 1700000000)", {
    max: 0xffff_ffff,
  }),
  drawnByVersion: whole(
    '',
    'the version of the `random` generator that generated this saved scenario; does not affect the run',
    { min: 1, max: 1000 },
  ),
  timers: text(
    'whether the cron timers of cluster nodes start at random offsets (`spread`) or all in phase (`aligned`); `aligned` reproduces runs that were saved without this field (default: `spread`)',
    ['spread', 'aligned'],
  ),
  overlaps: text(
    'whether overlapping faults with the same effect each last for their own duration (`independent`), or the first to end clears the effect (`linked`); `linked` reproduces runs that were saved without this field (default: `independent`)',
    ['independent', 'linked'],
  ),
  excuses: flag(
    "whether a violation that is caused by a known bug of the server's Redis or Valkey version is tolerated; if false, such a violation fails the run (default: true)",
  ),
  expects: EXPECTS,
});
