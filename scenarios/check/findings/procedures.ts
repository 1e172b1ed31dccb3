/**
 * Ways to apply a change to a running deployment. Each step has both its instruction and the plan that simulates it, so
 * what is printed is what was run.
 */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { GRACE_MS } from '../../../sim/fault/containerKinds.ts';
import { type Mend, isSetAtRuntime } from '../../../sim/importers/fix/mend.ts';
import { SERVICE_CHECK } from '../../../sim/run/judge.ts';
import type { PlanEntry, ResolvedScenario } from '../../../sim/scenario.ts';
import { type ProcessSpec, type Topology, configFileOf } from '../../../sim/topology/topology.ts';
import { at } from '../../authoring/plan.ts';
import { SETTLING_MS, STRIKE_MS, replacedWithinMs, wholeScenario, withinOf } from '../cellScenario.ts';
import { RESTART_MS } from '../failures.ts';
import { sizedOf } from '../sizeScenarios.ts';
import { type Change, isHeldBack, isPod } from './change.ts';
import { dataNodesOf, primaryOf, sentinelsOf } from './proofs.ts';

/** What applies changed files. `manual`: an operator, for plain configuration files. */
export type Platform = 'compose' | 'helm' | 'kubectl' | 'manual';

export interface Step {
  readonly text: Sentence;
  readonly entries: readonly Omit<PlanEntry, 'when'>[];
  /** Until the next step begins. */
  readonly lastsMs: number;
  readonly stopsWriters?: true;
}

export type Procedure = readonly Step[];

/** For a rewrite, a full sync or a failover of a tiny dataset. */
const WAIT_MS = 20_000;
/** Longer than the failover and the replacement of the old primary. */
const PAUSE_MS = 60_000;

/** The platform's own way: everything in one command. */
export const directly = (change: Change, platform: Platform): Step => {
  const { changed, added, removed, both } = change;
  const all = [...changed, ...added, ...removed];
  const step = all.some((process) => isPod(both, process)) ? updatePods(change) : replace(all, change);
  const action = {
    compose: said`Run docker compose up -d.`,
    helm: said`Run helm upgrade.`,
    kubectl:
      both.operator !== undefined && changed.length === 0
        ? said`Run kubectl apply.`
        : said`Run kubectl apply, then kubectl rollout restart for the pods that it did not replace.`,
    manual: said`Restart ${namesOf(all)}.`,
  }[platform];
  const text = withMoves(action, all, change);
  const isManual = changed.length > 0 && change.before.machines.some(isHeldBack);
  return {
    ...step,
    text: isManual
      ? said`${text} Delete the pods that the update strategy holds back, one at a time, last first.`
      : text,
  };
};

/** The procedures to try instead, the simplest first. `mends`: what the change consists of. */
export const proceduresOf = (change: Change, platform: Platform, mends: readonly Mend[]): readonly Procedure[] => {
  const first = preparations(change, mends);
  const direct = directly(change, platform);
  const staged = inStages(change, platform);
  const later = said`Deploy the changed files at the next planned restart, so that the setting lasts.`;
  return [
    ...(mends.every(isSetAtRuntime) ? [[...first, { text: later, entries: [], lastsMs: 0 }]] : []),
    ...(first.length === 0 ? [] : [[...first, direct]]),
    ...(staged === null ? [] : [[...first, ...staged]]),
    [
      ...first,
      { text: said`Stop all clients that write.`, entries: [], lastsMs: WAIT_MS, stopsWriters: true },
      direct,
      { text: said`Start the clients again once all servers are ready.`, entries: [], lastsMs: 0 },
    ],
  ];
};

/** Steps that the change needs however it is applied. */
export const preparations = ({ before, changed }: Change, mends: readonly Mend[]): Procedure => {
  const has = (kind: Mend['kind']): boolean => mends.some((mend) => mend.kind === kind);
  const enableAof: Step = {
    text: said`Run CONFIG SET appendonly yes on every data node. Wait until INFO persistence shows aof_enabled:1, aof_rewrite_in_progress:0, aof_rewrite_scheduled:0 and aof_last_bgrewrite_status:ok.`,
    entries: dataNodesOf(before).map((node) => command(node, 'CONFIG', 'SET', 'appendonly', 'yes')),
    lastsMs: WAIT_MS,
  };
  const releasePods: Step = {
    text: said`Run kubectl delete statefulset --cascade=orphan on the StatefulSets of the data nodes: their volume claims cannot be changed in place.`,
    entries: [],
    lastsMs: 0,
  };
  const keeping = changed.filter(
    (one) => one.kind === 'sentinel' && one.persistentData && configFileOf(one) === 'kept',
  );
  const settings = mends.flatMap(sentinelSetting);
  const setSentinels = (keeping.length === 0 || settings.length === 0 ? [] : monitoredBy(keeping)).map(
    (name): Step => ({
      text: said`Run SENTINEL SET ${name} ${settings.join(' ')} on every sentinel: each keeps its own copy of the configuration.`,
      entries: keeping.map((sentinel) => command(sentinel, 'SENTINEL', 'SET', name, ...settings)),
      lastsMs: WAIT_MS,
    }),
  );
  const checkMemory = mends.flatMap((mend): Procedure => {
    if (mend.kind !== 'directive' || mend.words[0] !== 'maxmemory') return [];
    const text = said`Check that used_memory in INFO memory is below ${mend.words[1] ?? ''} on every data node. If it is not, raise both limits instead: the server would evict keys or reject writes at once.`;
    return [{ text, entries: [], lastsMs: 0 }];
  });
  const setServers = mends.filter(isSetAtRuntime).map(({ words: [name = '', ...values] }): Step => {
    const value = values.join(' ');
    return {
      text: said`Run CONFIG SET ${name} ${values.length > 1 ? `"${value}"` : value} on every data node.`,
      entries: dataNodesOf(before).map((node) => command(node, 'CONFIG', 'SET', name, value)),
      lastsMs: WAIT_MS,
    };
  });
  return [
    ...checkMemory,
    ...setServers,
    ...setSentinels,
    ...(has('appendOnly') ? [enableAof] : []),
    ...(has('volume') && changed.some((process) => isPod(before, process)) ? [releasePods] : []),
  ];
};

const sentinelSetting = (mend: Mend): readonly string[] => {
  if (mend.kind === 'quorum' || mend.kind === 'sentinels') return ['quorum', String(mend.quorum)];
  if (mend.kind === 'downAfter') return ['down-after-milliseconds', String(mend.ms)];
  return mend.kind === 'failoverTimeout' ? ['failover-timeout', String(mend.ms)] : [];
};

/** The names under which the first of these sentinels monitors primaries. */
const monitoredBy = ([sentinel]: readonly ProcessSpec[]): readonly string[] =>
  sentinel?.directives.flatMap(([, option, name = '']) => (option === 'monitor' ? [name] : [])) ?? [];

/** Replicas first, then a failover, then the old primary. Null if no sentinels lead clients to another primary. */
const inStages = (change: Change, platform: Platform): Procedure | null => {
  const { before, changed, added } = change;
  const primary = primaryOf(before);
  const [sentinel] = sentinelsOf(before);
  const [name] = monitoredBy(sentinelsOf(before));
  if (primary === null || sentinel === undefined || name === undefined) return null;
  if (!changed.includes(primary) || isPod(before, primary)) return null;
  const update = (processes: readonly ProcessSpec[], wait: Sentence): Procedure => {
    const services = [...new Set(processes.map(serviceOf))].join(' ');
    const action =
      platform === 'compose'
        ? said`Run docker compose up -d --no-deps ${services}.`
        : said`Restart ${namesOf(processes)}.`;
    return processes.length === 0
      ? []
      : [{ ...replace(processes, change), text: said`${withMoves(action, processes, change)} ${wait}` }];
  };
  const others = [...changed, ...added].filter((process) => process !== primary);
  return [
    { text: said`Check with ROLE that ${primary.name} is the primary.`, entries: [], lastsMs: 0 },
    ...update(
      others.filter(({ kind }) => kind === 'sentinel'),
      said`Wait until SENTINEL CKQUORUM ${name} succeeds.`,
    ),
    ...update(
      others.filter(({ kind }) => kind === 'redis'),
      said`Wait until each replica shows master_link_status:up, and then 10 s more.`,
    ),
    {
      text: said`Run CLIENT PAUSE ${PAUSE_MS} WRITE on ${primary.name}, then SENTINEL FAILOVER ${name} on a sentinel. Wait until the other replicas follow the new primary.`,
      entries: [
        command(primary, 'CLIENT', 'PAUSE', String(PAUSE_MS), 'WRITE'),
        command(sentinel, 'SENTINEL', 'FAILOVER', name),
      ],
      lastsMs: WAIT_MS,
    },
    ...update([primary], said`It rejoins as a replica.`),
  ];
};

const withMoves = (action: Sentence, processes: readonly ProcessSpec[], { moved }: Change): Sentence => {
  const moving = processes.filter((process) => moved.includes(process));
  return moving.length === 0 ? action : said`Move ${namesOf(moving)} as the new placement specifies. ${action}`;
};

const replace = (processes: readonly ProcessSpec[], { added, removed }: Change): Omit<Step, 'text'> => ({
  entries: processes.map((process) => {
    const { name: target, graceMs = GRACE_MS } = process;
    if (added.includes(process)) return { do: 'start', target };
    return removed.includes(process)
      ? { do: 'stop', target }
      : { do: 'recreate', target, with: { graceMs }, forMs: RESTART_MS };
  }),
  lastsMs: WAIT_MS,
});

/** All sets are updated at the same time, as their controllers do. */
const updatePods = ({ before, after, both, changed, added, removed }: Change): Omit<Step, 'text'> => {
  const setOf = ({ machine }: ProcessSpec): string | undefined =>
    both.machines.find(({ name }) => name === machine)?.pod?.set;
  const podsIn = ({ machines }: Topology, set: string | undefined): number =>
    machines.filter(({ pod }) => pod?.set === set).length;
  const oneOfEachSet = (processes: readonly ProcessSpec[]): readonly ProcessSpec[] =>
    processes.filter((process, index) => processes.findIndex((other) => setOf(other) === setOf(process)) === index);
  const resized = oneOfEachSet([...added, ...removed]).filter(
    (process) => podsIn(before, setOf(process)) !== podsIn(after, setOf(process)),
  );
  return {
    entries: [
      ...oneOfEachSet(changed).map(({ machine }) => ({ do: 'rollingUpdate', target: machine })),
      ...resized.map((process) => ({
        do: 'scale',
        target: process.machine,
        with: { pods: podsIn(after, setOf(process)) },
      })),
    ],
    lastsMs: both.machines.reduce(
      (sum, { name, pod }) => sum + replacedWithinMs(both, name) + (pod?.update?.minReadyMs ?? 0),
      0,
    ),
  };
};

const command = ({ name }: ProcessSpec, ...argv: readonly string[]): Omit<PlanEntry, 'when'> => ({
  do: 'command',
  target: name,
  with: { argv },
});

/** Commands of one step are typed one after another. */
const COMMAND_GAP_MS = 200;

/** At a declared size, the next step must wait for the restarts, syncs or rewrites that this one causes. */
const waitAtSizeMs = (topology: Topology, { entries }: Step): number => {
  const times = sizedOf(topology)?.timesOfAll;
  const isSlow = entries.some(
    (entry) => entry.do !== 'command' || /appendonly|FAILOVER/.test(JSON.stringify(entry.with)),
  );
  return times === undefined || !isSlow ? 0 : Math.ceil(times.loadMs + times.saveMs + times.inSyncMs);
};

/** The old deployment and its clients, with data, while the procedure is followed. */
export const rolloutScenario = ({ before, after, both, added }: Change, procedure: Procedure): ResolvedScenario => {
  const scenario = wholeScenario(before);
  const beginOf = (index: number): number =>
    procedure
      .slice(0, index)
      .reduce(
        (sum, step, at) => sum + step.lastsMs + (at + 1 < procedure.length ? waitAtSizeMs(before, step) : 0),
        STRIKE_MS,
      );
  const stop = procedure.findIndex(({ stopsWriters }) => stopsWriters === true);
  const { clients } = scenario.workload;
  return {
    ...scenario,
    name: `${before.name}: rollout`,
    topology: both,
    workload: {
      ...scenario.workload,
      clients: stop < 0 ? clients : clients.map((client) => ({ ...client, untilMs: beginOf(stop) })),
    },
    plan: [
      ...added.flatMap((process) => (isPod(both, process) ? [] : [{ when: at(0), do: 'stop', target: process.name }])),
      ...procedure.flatMap(({ entries }, index) =>
        entries.map((entry, ordinal) => ({
          when: at(beginOf(index) + (entry.do === 'command' ? ordinal * COMMAND_GAP_MS : 0)),
          ...entry,
        })),
      ),
    ],
    durationMs: beginOf(procedure.length) + Math.max(withinOf(before), withinOf(after)),
    settlingMs: SETTLING_MS,
    expects: { verdicts: { [SERVICE_CHECK]: 'any' }, failovers: { min: 0 } },
  };
};

export const namesOf = (processes: readonly ProcessSpec[]): string => processes.map(({ name }) => name).join(', ');

export const serviceOf = ({ origin, name }: ProcessSpec): string => /\bservices\.(\S+)$/.exec(origin)?.[1] ?? name;
