/**
 * The steps for applying a fix to a running deployment. Both the printed instructions and the simulated plan are
 * derived from these steps, so the user is shown exactly what was tested.
 */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { GRACE_MS } from '../../../sim/fault/containerKinds.ts';
import { SERVICE_CHECK } from '../../../sim/run/judge.ts';
import type { ClientSpec, PlanEntry, ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { ProcessSpec, Topology } from '../../../sim/model/topology/topology.ts';
import { SENTINEL_EVENT } from '../../../sim/base/protocolNames.ts';
import { at } from '../../authoring/plan.ts';
import {
  FAULT_MS,
  settlingMsOf,
  WAITING_CLIENT,
  baselineScenario,
  recoveryWindowMs,
  replacedWithinMs,
} from '../caseScenario.ts';
import { RESTART_MS } from '../failures.ts';
import { sizedOf } from '../sizeScenarios.ts';
import { type DeploymentChange, isHeldBack } from './deploymentChange.ts';
import { type Platform, namesOf } from './platform.ts';
import { isPod } from '../../../sim/inputs/importers/roles.ts';

/** The servers that a command is sent to, and how the printed instruction refers to them. */
export interface Recipients {
  readonly called: Sentence;
  /** The process names, or a role that is resolved when the step runs. */
  readonly targets: readonly string[];
}

export type Step =
  /** A check or a remark, which changes no server. */
  | { readonly kind: 'note'; readonly text: Sentence }
  | { readonly kind: 'send'; readonly argv: readonly string[]; readonly to: Recipients; readonly wait?: Sentence }
  /** Deploys the files to all affected servers, or just to those in `only`. */
  | { readonly kind: 'deploy'; readonly only?: readonly ProcessSpec[]; readonly wait?: Sentence }
  /** Pauses the writes of the primary, and orders a failover of the service `name`. */
  | { readonly kind: 'failOver'; readonly from: Recipients; readonly sentinel: ProcessSpec; readonly name: string }
  /**
   * Demotes the old primary after `failOver`, and ends its `CLIENT PAUSE`. Otherwise the pause would keep blocking its
   * clients and the sentinels' commands.
   */
  | { readonly kind: 'demote'; readonly old: Recipients; readonly sentinel: ProcessSpec; readonly name: string }
  | { readonly kind: 'stopWriters' };

export type Procedure = readonly Step[];

/**
 * The wait after a step: enough for a rewrite, full sync or failover of a tiny dataset, and for sentinels to notice.
 */
const WAIT_MS = 20_000;
/** The interval between the commands of one step. */
const COMMAND_GAP_MS = 200;
/** The time that the person who follows the steps takes to notice a promotion. */
const REACTION_MS = 500;
/** The command that pauses writes for long enough that an operator can demote the old primary. */
const PAUSE = ['CLIENT', 'PAUSE', '60000', 'WRITE'] as const;
const RELEASE = [
  ['CLIENT', 'KILL', 'TYPE', 'normal'],
  ['CLIENT', 'UNPAUSE'],
] as const;

const formatCommand = (argv: readonly string[]): string =>
  argv.map((word) => (/\s/.test(word) ? `"${word}"` : word)).join(' ');

const deployed = (
  { changed, added, removed }: DeploymentChange,
  only?: readonly ProcessSpec[],
): readonly ProcessSpec[] => only ?? [...changed, ...added, ...removed];

/** Whether deploying the change replaces, adds or removes a server. */
export const touchesServers = (change: DeploymentChange): boolean => deployEntries(change, deployed(change)).length > 0;

export const instructionOf = (step: Step, change: DeploymentChange, platform: Platform): Sentence => {
  const followed = (text: Sentence, wait: Sentence | undefined): Sentence =>
    wait === undefined ? text : said`${text} ${wait}`;
  switch (step.kind) {
    case 'note':
      return step.text;
    case 'send':
      return followed(said`Run ${formatCommand(step.argv)} on ${step.to.called}.`, step.wait);
    case 'deploy':
      return followed(deployText(change, platform, step.only), step.wait);
    case 'failOver':
      return said`Run ${formatCommand(PAUSE)} on ${step.from.called}. Writes now wait until the end of the next step, so use a script. Wait until its INFO replication shows master_repl_offset as the offset of every replica. Run SENTINEL FAILOVER ${step.name} on ${step.sentinel.name}.`;
    case 'demote':
      return said`As soon as SENTINEL GET-MASTER-ADDR-BY-NAME ${step.name} on ${step.sentinel.name} returns another address, run REPLICAOF with that address, ${RELEASE.map(formatCommand).join(', ')} on ${step.old.called}. Repeat a command if a sentinel disconnects you. Wait until every replica shows master_link_status:up.`;
    case 'stopWriters':
      return said`Stop all clients that write.`;
  }
};

const deployText = (
  change: DeploymentChange,
  platform: Platform,
  only: readonly ProcessSpec[] | undefined,
): Sentence => {
  const processes = deployed(change, only);
  const moving = processes.filter((process) => change.moved.includes(process));
  const command = platform.deploy(processes, only !== undefined);
  const text = moving.length === 0 ? command : said`Move ${namesOf(moving)} as the new placement specifies. ${command}`;
  return change.changed.length > 0 && change.before.machines.some(isHeldBack)
    ? said`${text} Delete the pods that the update strategy holds back, one at a time, last first.`
    : text;
};

type Entry = Omit<PlanEntry, 'when'>;

const command = (target: string, argv: readonly string[]): Entry => ({ do: 'command', target, with: { argv } });

/** Converts a rollout step to plan steps. `failovers` is the number of failovers requested so far. */
const planStepsOf = (
  step: Step,
  change: DeploymentChange,
  beginMs: number,
  failovers: number,
): readonly PlanEntry[] => {
  const waits = change.before.size === undefined ? {} : { afterSyncs: true };
  const inTurn = (entries: readonly Entry[], gapMs: number = COMMAND_GAP_MS): readonly PlanEntry[] =>
    entries.map((entry, ordinal) => ({ when: { atMs: beginMs + ordinal * gapMs, ...waits }, ...entry }));
  switch (step.kind) {
    case 'send':
      return inTurn(step.to.targets.map((target) => command(target, step.argv)));
    case 'deploy':
      return inTurn(deployEntries(change, deployed(change, step.only)), 0);
    case 'failOver':
      return inTurn([
        ...step.from.targets.map((target) => command(target, PAUSE)),
        command(step.sentinel.name, ['SENTINEL', 'FAILOVER', step.name]),
      ]);
    case 'demote': {
      const { name: node } = step.sentinel;
      const after = { kind: 'note.sentinel', node, fields: { event: SENTINEL_EVENT.promotedReplica } };
      return step.old.targets.flatMap((target) =>
        [
          { do: 'follow', target, with: { primary: `the primary as ${node} believes` } },
          ...RELEASE.map((argv) => command(target, argv)),
        ].map((entry, ordinal) => ({
          when: { after, nth: failovers, delayMs: REACTION_MS + ordinal * COMMAND_GAP_MS },
          ...entry,
        })),
      );
    }
    default:
      return [];
  }
};

const deployEntries = (change: DeploymentChange, processes: readonly ProcessSpec[]): readonly Entry[] =>
  processes.some((process) => isPod(change.both, process))
    ? updatePods(change)
    : processes.map((process) => {
        const { name: target, graceMs = GRACE_MS } = process;
        if (change.added.includes(process)) return { do: 'start', target };
        return change.removed.includes(process)
          ? { do: 'stop', target }
          : { do: 'recreate', target, with: { graceMs }, forMs: RESTART_MS };
      });

/** Returns the plan steps that update and scale all sets of pods simultaneously, as their controllers do. */
const updatePods = ({ before, after, both, changed, added, removed }: DeploymentChange): readonly Entry[] => {
  const setOf = ({ machine }: ProcessSpec): string | undefined =>
    both.machines.find(({ name }) => name === machine)?.pod?.set;
  const podsIn = ({ machines }: Topology, set: string | undefined): number =>
    machines.filter(({ pod }) => pod?.set === set).length;
  const oneOfEachSet = (processes: readonly ProcessSpec[]): readonly ProcessSpec[] =>
    processes.filter((process, index) => processes.findIndex((other) => setOf(other) === setOf(process)) === index);
  const resized = oneOfEachSet([...added, ...removed]).filter(
    (process) => podsIn(before, setOf(process)) !== podsIn(after, setOf(process)),
  );
  return [
    ...oneOfEachSet(changed).map(({ machine }) => ({ do: 'rollingUpdate', target: machine })),
    ...resized.map((process) => ({
      do: 'scale',
      target: process.machine,
      with: { pods: podsIn(after, setOf(process)) },
    })),
  ];
};

/**
 * Returns what a declared size adds to a step, beside the loading and syncing that the next step waits for anyway: the
 * rewrite of an AOF, or the save of a server that stops, and the time until the sync that follows begins.
 */
const addedAtSizeMs = (step: Step, change: DeploymentChange): number => {
  const times = sizedOf(change.before)?.timesOfAll;
  if (times === undefined) return 0;
  // The rewrite may have to wait for a save that is in progress.
  if (step.kind === 'send') return step.argv.includes('appendonly') ? Math.ceil(2 * times.saveMs) : 0;
  if (step.kind !== 'deploy') return step.kind === 'demote' ? WAIT_MS : 0;
  const graces = deployed(change, step.only).map(({ kind, graceMs = GRACE_MS }) => (kind === 'redis' ? graceMs : 0));
  return WAIT_MS + Math.ceil(Math.min(times.saveMs, Math.max(0, ...graces)));
};

/** Returns the time until the next step, without the time in which servers load or sync a declared dataset. */
const lengthOf = (step: Step, change: DeploymentChange, isLast: boolean): number => {
  if (step.kind === 'note' || step.kind === 'failOver') return 0;
  const { both } = change;
  const pods = step.kind === 'deploy' ? both.machines.filter(({ pod }) => pod !== undefined) : [];
  const ownMs =
    pods.length === 0
      ? WAIT_MS
      : pods.reduce((sum, { name, pod }) => sum + replacedWithinMs(both, name) + (pod?.update?.minReadyMs ?? 0), 0);
  return ownMs + (isLast ? 0 : addedAtSizeMs(step, change));
};

/** A timeout longer than any rollout, which in effect disables the client's timeout. */
const NO_TIMEOUT_MS = 3_600_000;

/**
 * Returns an extra client that waits indefinitely for replies, like ioredis and most libraries. The other simulated
 * clients time out after a second.
 */
const waitingClients = (clients: readonly ClientSpec[]): readonly ClientSpec[] =>
  clients
    .slice(0, 1)
    .map((client) => ({
      ...client,
      name: WAITING_CLIENT,
      kind: 'setAdd',
      timeoutMs: NO_TIMEOUT_MS,
      ...(client.cluster === undefined ? { like: 'ioredis' } : {}),
    }));

/** Builds the scenario in which a procedure is applied to the old deployment while its clients write. */
export const rolloutScenario = (change: DeploymentChange, procedure: Procedure): ResolvedScenario => {
  const { before, after, both, added } = change;
  const scenario = baselineScenario(before);
  const earlier = (index: number): Procedure => procedure.slice(0, index);
  const beginOf = (index: number): number =>
    earlier(index).reduce((sum, step) => sum + lengthOf(step, change, step === procedure.at(-1)), FAULT_MS);
  const stop = procedure.findIndex(({ kind }) => kind === 'stopWriters');
  const clients = [...scenario.workload.clients, ...waitingClients(scenario.workload.clients)];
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
      ...procedure.flatMap((step, index) =>
        planStepsOf(step, change, beginOf(index), earlier(index).filter(({ kind }) => kind === 'failOver').length),
      ),
    ],
    durationMs: beginOf(procedure.length) + Math.max(recoveryWindowMs(before), recoveryWindowMs(after)),
    settlingMs: Math.max(settlingMsOf(before), settlingMsOf(after)),
    expects: { verdicts: { [SERVICE_CHECK]: 'any' }, failovers: { min: 0 } },
  };
};
