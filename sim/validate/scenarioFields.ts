/** The description of a whole scenario. */
import { flag, name, text, whole } from '../schema/parameters.ts';
import type { Expectations, Plan, Scenario } from '../scenario.ts';
import { TOPOLOGY } from '../topology/topologyFields.ts';
import { EXPECTS } from './expectFields.ts';
import { type EitherField, type ObjectField, either, hasField, needed, object, or } from '../schema/field.ts';
import { DURATION_MS_MAX, PLAN } from './planFields.ts';
import { WORKLOAD, type WrittenWorkload } from './workFields.ts';

const FILE: ObjectField = object<{ readonly file: string }>('File', 'a deployment file beside the scenario', {
  file: needed(name('a Compose file, Kubernetes manifests, Helm values, redis.conf or nodes.conf')),
});

const DEPLOYMENT: EitherField = either('what is deployed', [TOPOLOGY, FILE], (value) =>
  hasField(value, 'file') ? FILE : TOPOLOGY,
);

/** As somebody writes it. */
export interface WrittenScenario extends Omit<Scenario, 'workload'> {
  readonly $schema?: string;
  readonly workload?: WrittenWorkload;
  readonly plan: Plan;
  readonly expects: Expectations;
}

export const SCENARIO: ObjectField = object<WrittenScenario>('Scenario', 'a scenario', {
  $schema: text('where editors find this description'),
  name: needed(text('what reports call it')),
  teaches: or('', text('what it shows, in one line')),
  topology: needed(DEPLOYMENT),
  workload: WORKLOAD,
  plan: PLAN,
  durationMs: or(60_000, whole('ms', 'how long clients work and the plan goes on', { min: 1, max: DURATION_MS_MAX })),
  settlingMs: or(
    60_000,
    whole('ms', 'that the deployment then has to recover, without faults', { max: DURATION_MS_MAX }),
  ),
  restartsIfDown: flag('if some data cannot be read back at the end, the servers that are down are started first'),
  expects: EXPECTS,
});
