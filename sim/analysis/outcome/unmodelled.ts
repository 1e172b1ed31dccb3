/**
 * Lists the Redis behaviour that the simulator does not model, but that could have affected a finished run. It covers
 * differences between versions (`engine/changes/unmodelled.ts`) and the effects of settings
 * (`engine/server/config/settingEffects.ts`).
 */
import { type Circumstance, UNMODELLED, type VersionName, unmodelledSettings } from '../../../engine/index.ts';
import type { FinishedWorld } from './finishedWorld.ts';
import { commandText } from '../../base/schema/commandWords.ts';
import { VERSION_DEFAULT, isClusterNode } from '../../model/topology/topology.ts';
import type { SummarySource } from './runSummary.ts';

type Words = readonly string[];

/**
 * Maps a kind of plan step to the situation that it creates, such as a slot move. A run warns about an unmodelled
 * difference between Redis versions only if the situations in which that difference matters have occurred.
 */
const STEP_CIRCUMSTANCES: Readonly<Record<string, Circumstance>> = {
  moveSlots: 'slot move',
  fixSlots: 'slot move',
  addNode: 'membership change',
  removeNode: 'membership change',
  moveReplica: 'membership change',
  power: 'power loss',
};

/** Like `STEP_CIRCUMSTANCES`, but for the Redis commands that a plan sends. */
const COMMAND_CIRCUMSTANCES: Readonly<Record<string, Circumstance>> = {
  failover: 'manual failover',
  'cluster failover': 'manual failover',
  'cluster setslot': 'slot move',
  'cluster meet': 'membership change',
  'cluster forget': 'membership change',
  'cluster replicate': 'membership change',
  'cluster reset': 'membership change',
};

const LARGE_CLUSTER_NODES = 100;

const pairsOf = (words: Words): readonly Words[] =>
  words.flatMap((_, index) => (index % 2 === 0 ? [words.slice(index, index + 2)] : []));

/** Returns the names of the unmodelled behaviours that affect a run. `firstStepMs` is Infinity if no plan step ran. */
export const unmodelledIn = (
  world: FinishedWorld,
  { strikes, failovers = [] }: SummarySource,
  firstStepMs: number,
): Words => {
  const { scenario, views, sentinels, observers, applications } = world;
  const { apps } = applications;
  const { processes } = scenario.topology;
  const steps = strikes.filter(({ resolved }) => resolved !== null).map(({ entry }) => entry);
  const commands = steps
    .filter((entry) => entry.do === 'command')
    .map((entry) => commandText(entry.with?.['argv']).toLowerCase().split(' '));
  const running = [...views, ...sentinels].map(({ process }) => process);
  const versions = new Set<VersionName>([
    ...processes.map(({ version = VERSION_DEFAULT }) => version),
    ...running.flatMap(({ version }) => version ?? []),
  ]);
  const settings = [
    ...processes.flatMap(({ directives }) => directives),
    ...running.flatMap(({ revision }) => revision?.directives ?? []),
    ...commands.flatMap(([name, sub, ...rest]) => (name === 'config' && sub === 'set' ? pairsOf(rest) : [])),
  ].map((words) => words.map((word) => word.toLowerCase()));
  const sent = commands.flatMap(([name = '', sub = '']) => [name, `${name} ${sub}`]);
  const marks = Object.keys(observers.marks());
  const facts: readonly (readonly [Circumstance, boolean])[] = [
    ['cluster', processes.some(isClusterNode)],
    ['sentinel', sentinels.length > 0],
    ['AOF', settings.some(([name, value]) => name === 'appendonly' && value === 'yes')],
    ['mixed versions', versions.size > 1],
    ['full sync', observers.syncs.lastFullAtMs >= firstStepMs],
    ['failover', failovers.length > 0],
    ['restart', views.some(({ process }) => process.starts > 1)],
    ['SIGTERM', views.some(({ process }) => process.wasTerminated)],
    ['replicas', observers.syncs.lastFullAtMs >= 0],
    ['memory limit', !observers.ledger.evictions.isEmpty || marks.includes('memoryFull')],
    ['rejected writes', marks.includes('memoryFull') || marks.includes('minReplicasRefused')],
    ['large cluster', processes.filter(isClusterNode).length >= LARGE_CLUSTER_NODES],
    ['application', apps.length > 0],
    ['blocking clients', apps.length > 0 || scenario.workload.clients.some(({ kind }) => kind === 'queue')],
  ];
  const occurred = new Set<string>([
    ...facts.flatMap(([name, isSo]) => (isSo ? [name] : [])),
    ...steps.flatMap((entry) => STEP_CIRCUMSTANCES[entry.do] ?? []),
    ...sent.map((words) => `command ${words}`),
    ...Object.entries(COMMAND_CIRCUMSTANCES).flatMap(([words, name]) => (sent.includes(words) ? [name] : [])),
    ...settings.flatMap((words) => [`setting ${words[0]}`, `setting ${words.join(' ')}`]),
    ...steps.map((entry) => `step ${entry.do}`),
    ...marks.map((name) => `mark ${name}`),
  ]);
  const rows = Object.entries(UNMODELLED)
    .filter(
      ([, row]) =>
        row.versions.some((version) => versions.has(version)) &&
        row.when?.every((circumstance) => occurred.has(circumstance)),
    )
    .map(([name]) => name);
  const changed = [...versions].flatMap((version) => unmodelledSettings(version, settings));
  return [...new Set([...rows, ...changed])].sort();
};

/** Merges the `unmodelled` lists of several results. The field is absent if all lists are empty. */
export const unmodelledOf = (results: readonly { readonly unmodelled?: Words }[]): { readonly unmodelled?: Words } => {
  const names = [...new Set(results.flatMap(({ unmodelled = [] }) => unmodelled))].sort();
  return names.length === 0 ? {} : { unmodelled: names };
};
