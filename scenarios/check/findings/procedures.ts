/** Ways to apply a change to a running deployment, as lists of steps. */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { type Fix, isSetAtRuntime } from '../../../sim/inputs/importers/fix/fix.ts';
import { type ProcessSpec, type Topology, configFileOf, directiveOf } from '../../../sim/model/topology/topology.ts';
import type { DeploymentChange } from './deploymentChange.ts';
import type { Procedure, Recipients, Step } from './steps.ts';
import {
  dataNodesOf,
  hasAof,
  isPod,
  primaryOf,
  runningNodesOf,
  sentinelsOf,
} from '../../../sim/inputs/importers/roles.ts';

/** The step that deploys everything with the platform's usual single command. */
export const DIRECTLY: Step = { kind: 'deploy' };

const note = (text: Sentence): Step => ({ kind: 'note', text });

const recipients = (called: Sentence, processes: readonly ProcessSpec[]): Recipients => ({
  called,
  targets: processes.map(({ name }) => name),
});

const everyNode = (topology: Topology): Recipients => recipients(said`every data node`, runningNodesOf(topology));

type DirectiveFix = Fix & { readonly kind: 'directive' };

const setOn = (topology: Topology, { words: [name = '', ...values] }: DirectiveFix): Step => ({
  kind: 'send',
  argv: ['CONFIG', 'SET', name, values.join(' ')],
  to: everyNode(topology),
});

/**
 * Whether a fix sets a `min-replicas-*` directive. If no safe way to restart the servers is found, such a directive can
 * still be applied with CONFIG SET.
 */
const isFence = (fix: Fix): fix is DirectiveFix =>
  fix.kind === 'directive' && fix.words[0]?.startsWith('min-') === true;

/**
 * Whether the rollout must run SAVE first. That is so if a changed server has no AOF and runs under a shell, because
 * stopping its container may kill it without a final save.
 */
export const savesFirst = ({ changed }: DeploymentChange): boolean =>
  changed.some((process) => process.kind === 'redis' && process.wrapper && !hasAof(process));

/**
 * Returns the procedures to try if a direct deployment is not enough, the simplest first. `hazard` is the damage that a
 * direct deployment of `fixes` does, or null if it is harmless.
 */
export const proceduresOf = (
  change: DeploymentChange,
  fixes: readonly Fix[],
  hazard: Sentence | null,
): readonly Procedure[] => {
  const first = preparations(change, fixes);
  const later =
    hazard === null
      ? said`Deploy the changed files at the next planned restart, so that the setting lasts.`
      : said`The setting lasts until a server restarts. Save it in your files, but restart no server for it: that is not known to be safe, since ${hazard}.`;
  const staged = inStages(change);
  const save: Procedure = savesFirst(change) ? [{ kind: 'send', argv: ['SAVE'], to: everyNode(change.before) }] : [];
  return [
    ...(fixes.every(isSetAtRuntime) ? [[...first, note(later)]] : []),
    ...(first.length === 0 ? [] : [[...first, DIRECTLY]]),
    ...staged.map((steps) => [...first, ...steps]),
    [
      ...first,
      { kind: 'stopWriters' },
      ...save,
      DIRECTLY,
      note(said`Start the clients again once all servers are ready.`),
    ],
    ...(fixes.every(isFence) ? [[...fixes.map((fix) => setOn(change.before, fix)), note(later)]] : []),
  ];
};

/** Returns the preparatory steps that a change needs however it is deployed. */
export const preparations = ({ before, changed }: DeploymentChange, fixes: readonly Fix[]): Procedure => {
  const has = (kind: Fix['kind']): boolean => fixes.some((fix) => fix.kind === kind);
  const enableAof: Step = {
    kind: 'send',
    argv: ['CONFIG', 'SET', 'appendonly', 'yes'],
    to: everyNode(before),
    wait: said`Wait until INFO persistence shows aof_enabled:1, aof_rewrite_in_progress:0, aof_rewrite_scheduled:0 and aof_last_bgrewrite_status:ok.`,
  };
  const releasePods = note(
    said`Run kubectl delete statefulset --cascade=orphan on the StatefulSets of the data nodes: their volume claims cannot be changed in place.`,
  );
  const keeping = changed.filter(
    (process) => process.kind === 'sentinel' && process.persistentData && configFileOf(process) === 'kept',
  );
  const settings = fixes.flatMap(sentinelSetting);
  const setSentinels = (settings.length === 0 ? [] : monitoredBy(keeping)).map((name): Step => ({
    kind: 'send',
    argv: ['SENTINEL', 'SET', name, ...settings],
    to: recipients(said`every sentinel`, keeping),
    wait: said`Each keeps its own copy of the configuration.`,
  }));
  const checkMemory = fixes.flatMap((fix) =>
    fix.kind === 'directive' && fix.words[0] === 'maxmemory'
      ? note(
          said`Check that used_memory in INFO memory is below ${fix.words[1] ?? ''} on every data node. If it is not, raise both limits instead: the server would evict keys or reject writes at once.`,
        )
      : [],
  );
  return [
    ...checkMemory,
    ...fixes.filter(isSetAtRuntime).map((fix) => setOn(before, fix)),
    ...setSentinels,
    ...(has('appendOnly') ? [enableAof] : []),
    ...(has('volume') && changed.some((process) => isPod(before, process)) ? [releasePods] : []),
  ];
};

const sentinelSetting = (fix: Fix): readonly string[] => {
  if (fix.kind === 'quorum' || fix.kind === 'sentinels') return ['quorum', String(fix.quorum)];
  if (fix.kind === 'downAfter') return ['down-after-milliseconds', String(fix.ms)];
  return fix.kind === 'failoverTimeout' ? ['failover-timeout', String(fix.ms)] : [];
};

/** The names under which the first of these sentinels monitors primaries. */
const monitoredBy = ([sentinel]: readonly ProcessSpec[]): readonly string[] =>
  sentinel?.directives.flatMap(([, option, name = '']) => (option === 'monitor' ? [name] : [])) ?? [];

const PRIORITY = 'replica-priority';
const PRIORITY_DEFAULT = '100';

/**
 * Returns two procedures that update the replicas, fail over, and then update the old primary. The first procedure also
 * fails back afterwards. Returns none if there are no sentinels to redirect the clients.
 */
const inStages = ({ before, after, changed, added }: DeploymentChange): readonly Procedure[] => {
  const primary = primaryOf(before);
  const [sentinel] = sentinelsOf(before);
  const [name] = monitoredBy(sentinelsOf(before));
  if (primary === null || sentinel === undefined || name === undefined) return [];
  if (!changed.includes(primary) || isPod(before, primary)) return [];
  const update = (only: readonly ProcessSpec[], wait: Sentence): Procedure =>
    only.length === 0 ? [] : [{ kind: 'deploy', only, wait }];
  const handOver = (from: Recipients, old: Recipients): Procedure => [
    { kind: 'failOver', from, sentinel, name },
    { kind: 'demote', old, sentinel, name },
  ];
  const own = recipients(primary.name, [primary]);
  const others = [...changed, ...added].filter((process) => process !== primary);
  const forth: Procedure = [
    note(said`Check with ROLE that ${primary.name} is the primary.`),
    ...update(
      others.filter(({ kind }) => kind === 'sentinel'),
      said`Wait until SENTINEL CKQUORUM ${name} succeeds, and then 10 s more.`,
    ),
    ...update(
      others.filter(({ kind }) => kind === 'redis'),
      said`Wait until each replica shows master_link_status:up, and then 10 s more.`,
    ),
    ...handOver(own, own),
    ...update([primary], said`Wait until it has rejoined as a replica and shows master_link_status:up.`),
  ];
  const prefer = (priority: string): Step & { readonly kind: 'send' } => ({
    kind: 'send',
    argv: ['CONFIG', 'SET', PRIORITY, priority],
    to: own,
  });
  const replicas = dataNodesOf(after).filter((node) => node.name !== primary.name);
  const rewrite: Step = {
    kind: 'send',
    argv: ['CONFIG', 'REWRITE'],
    to: recipients(said`every data node`, dataNodesOf(after)),
  };
  const back: Procedure = [
    { ...prefer('1'), wait: said`Wait 20 s, so that the sentinels prefer it.` },
    ...handOver(
      { called: said`the current primary`, targets: ['the primary'] },
      recipients(said`every data node except ${primary.name}`, replicas),
    ),
    prefer(directiveOf(primary, PRIORITY)?.[0] ?? PRIORITY_DEFAULT),
    // During the failovers the servers saved their temporary roles and priority, so rewrite their configuration files.
    ...(dataNodesOf(after).every((node) => configFileOf(node) === 'kept') ? [rewrite] : []),
  ];
  return [[...forth, ...back], forth];
};
