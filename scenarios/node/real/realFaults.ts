/**
 * Executes plan steps on real processes, machines and links, or reports why a step is unsupported. Faults are injected
 * on time by the wall clock. Slow work, such as reverting a disk or creating a namespace, continues in the background.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { bytes } from '../../../engine/core/bytes.ts';
import type { AdminTask } from '../../../sim/world/client/cluster/clusterAdmin.ts';
import { adminScript } from '../../../sim/fault/clusterKinds.ts';
import { GRACE_MS } from '../../../sim/fault/containerKinds.ts';
import { type CommandWord, isNodeIdOf, resolveArgv } from '../../../sim/base/schema/commandWords.ts';
import type { Hold, Holds } from '../../../sim/fault/holds.ts';
import { findKind } from '../../../sim/fault/kinds.ts';
import { THE_OTHERS } from '../../../sim/fault/linkKinds.ts';
import { type OutcomeReporter, isUnauthenticated, numberOf } from '../../../sim/fault/injection.ts';
import type { PlanEntry } from '../../../sim/model/scenario.ts';
import { passwordOf } from '../../../sim/model/topology/topology.ts';
import type { LinkEffect } from './net/linkRules.ts';
import type { RealMachineState } from './realMachines.ts';
import type { SupervisedProcess } from './supervisedProcess.ts';
import type { RealProcess } from './realProcess.ts';
import type { WorldNetwork } from './net/worldNetwork.ts';
import type { StepKindName } from '../../../sim/base/text/stepKindName.ts';

/** The result of an executed plan step. */
export interface RealInjection {
  readonly resolved: string;
  readonly outcome: string;
  readonly undo?: () => void;
}

/** The reason why a plan step cannot be executed in a real run. */
export interface NotDone {
  readonly notDone: string;
}

/** The result of trying a plan step. `nobody` means that its target matched nothing. */
export type InjectionResult = RealInjection | NotDone | 'nobody';

/** The processes, machines and network that faults act on. */
export interface RealFaultDependencies {
  processes(target: string): readonly RealProcess[] | null;
  /** Resolves a target to processes, including applications as well as servers. */
  everyProcess(target: string): readonly SupervisedProcess[] | null;
  /** Resolves a target to machine names. These can include clients, for which `machine(name)` returns undefined. */
  machineNames(target: string): readonly string[] | null;
  machine(name: string): RealMachineState | undefined;
  /** All machines and clients. */
  readonly everyone: readonly string[];
  addEffect(from: readonly string[], to: readonly string[], effect: LinkEffect): () => void;
  readonly network: Pick<WorldNetwork, 'names' | 'reset' | 'hasOwnDisks'>;
  /** Sends a command from the operator's client, which authenticates first. `done` receives the outcome. */
  operate(process: RealProcess, words: readonly string[], password: string | null, done: OutcomeReporter): void;
  /** Returns the process's cluster node ID, or null if it has none or has not reported it yet. */
  nodeIdOf(process: RealProcess): string | null;
  /** Starts a redis-cli for a plan step and returns its name. */
  startTool(task: AdminTask): string;
  /** Kills the redis-cli with this name, if it exists. */
  killTool(name: string): boolean;
  readonly clusterPassword: string | undefined;
  /** The faults that currently share an effect. */
  readonly holds: Holds;
}

type RealFaultHandler = (deps: RealFaultDependencies, entry: PlanEntry, report: OutcomeReporter) => InjectionResult;

/** Returns a handler that skips a fault that cannot be injected in a real run, with the given reason. */
const unsupported =
  (notDone: string): RealFaultHandler =>
  () => ({ notDone });

const simulatedOnly: RealFaultHandler = (_parts, entry) => ({
  notDone: `'${entry.do}' is supported only in the simulation`,
});

/**
 * Returns whether the step is a fault rather than an operator's action. Faults are ended before the run's final phase,
 * in which the deployment recovers.
 */
export const endsWithSettling = (entry: PlanEntry): boolean => findKind(entry.do)?.isFault === true;

export const isHealed = (entry: PlanEntry): boolean => findKind(entry.do)?.isHealed === true;

const UNKNOWN_ROLE = (target: string): NotDone => ({
  notDone: `target '${target}' can be resolved only in the simulation`,
});

const onProcesses =
  (
    act: (
      process: SupervisedProcess,
      entry: PlanEntry,
      holds: Holds,
      report: OutcomeReporter,
    ) => Omit<RealInjection, 'resolved'>,
  ): RealFaultHandler =>
  (deps, entry, report) => {
    const found = deps.everyProcess(entry.target ?? '');
    if (found === null) return UNKNOWN_ROLE(entry.target ?? '');
    return combineInjections(
      found.map((process) => ({ resolved: process.name, ...act(process, entry, deps.holds, report) })),
    );
  };

const onMachines =
  (
    act: (machine: RealMachineState, entry: PlanEntry, holds: Holds) => Omit<RealInjection, 'resolved'>,
  ): RealFaultHandler =>
  (deps, entry) => {
    const names = deps.machineNames(entry.target ?? '');
    if (names === null) return UNKNOWN_ROLE(entry.target ?? '');
    const machines = names.map((name) => deps.machine(name));
    if (machines.some((machine) => machine === undefined))
      return { notDone: "a client's machine cannot be powered on or off in a real run" };
    return combineInjections(
      (machines as RealMachineState[]).map((machine) => ({
        resolved: machine.real.name,
        ...act(machine, entry, deps.holds),
      })),
    );
  };

const combineInjections = (strikes: readonly RealInjection[]): InjectionResult => {
  if (strikes.length === 0) return 'nobody';
  const undos = strikes.flatMap(({ undo }) => undo ?? []);
  return {
    resolved: strikes.map(({ resolved }) => resolved).join(' '),
    outcome: [...new Set(strikes.map(({ outcome }) => outcome))].join('; '),
    ...(undos.length === 0 ? {} : { undo: (): void => undos.forEach((undo) => undo()) }),
  };
};

const namesOf = (deps: RealFaultDependencies, words: readonly string[]): readonly string[] | NotDone => {
  const names: string[] = [];
  for (const word of words) {
    const found = deps.machineNames(word);
    if (found === null) return UNKNOWN_ROLE(word);
    names.push(...found.filter((name) => !names.includes(name)));
  }
  return names;
};

const isNotDone = (value: object): value is NotDone => 'notDone' in value;

/**
 * Resolves the groups of a partition to machine names. A machine that matches several groups joins the first. A group
 * with `THE_OTHERS` gets all remaining machines.
 */
const groupsOf = (
  deps: RealFaultDependencies,
  words: readonly (readonly string[])[],
): readonly (readonly string[])[] | NotDone => {
  const taken = new Set<string>();
  const groups: (readonly string[])[] = [];
  for (const group of words) {
    const names = group.includes(THE_OTHERS) ? [] : namesOf(deps, group);
    if (isNotDone(names)) return names;
    const own = names.filter((name) => !taken.has(name));
    for (const name of own) taken.add(name);
    groups.push(own);
  }
  const left = deps.everyone.filter((name) => !taken.has(name));
  return groups.map((group, index) => (words[index]?.includes(THE_OTHERS) === true ? left : group));
};

const partition: RealFaultHandler = (deps, entry) => {
  const words = entry.with?.['groups'];
  if (!Array.isArray(words)) throw new ScenarioError(said`plan: 'partition' requires with.groups, as lists of names`);
  const groups = groupsOf(deps, words as readonly (readonly string[])[]);
  if (isNotDone(groups)) return groups;
  if (groups.some((group) => group.length === 0)) return 'nobody';
  const resolved = groups.map((group) => group.join(' ')).join(' | ');
  const cut: LinkEffect = { isCut: true };
  const others = (index: number): readonly string[] => groups.filter((_, other) => other !== index).flat();
  const directed = entry.with?.['oneWay'] === true ? groups.slice(0, 1) : groups;
  const undos = directed.map((from, index) => deps.addEffect(from, others(index), cut));
  return { resolved, outcome: 'links cut', undo: () => undos.forEach((undo) => undo()) };
};

interface Sides {
  readonly from: readonly string[];
  readonly to: readonly string[];
}

const sidesOf = (deps: RealFaultDependencies, entry: PlanEntry): Sides | NotDone | 'nobody' => {
  const from = namesOf(deps, [entry.target ?? String(entry.with?.['from'] ?? '')]);
  const to = entry.with?.['to'] === undefined ? deps.everyone : namesOf(deps, [String(entry.with['to'])]);
  if (isNotDone(from)) return from;
  if (isNotDone(to)) return to;
  return from.length === 0 || to.length === 0 ? 'nobody' : { from, to };
};

const linkChange =
  (effectOf: (entry: PlanEntry) => LinkEffect): RealFaultHandler =>
  (deps, entry) => {
    const sides = sidesOf(deps, entry);
    if (sides === 'nobody' || isNotDone(sides)) return sides;
    const { from, to } = sides;
    const effect = effectOf(entry);
    const undos = [
      deps.addEffect(from, to, effect),
      ...(entry.target === undefined ? [] : [deps.addEffect(to, from, effect)]),
    ];
    return { resolved: from.join(' '), outcome: 'links changed', undo: () => undos.forEach((undo) => undo()) };
  };

const reset: RealFaultHandler = (deps, entry) => {
  const sides = sidesOf(deps, entry);
  if (sides === 'nobody' || isNotDone(sides)) return sides;
  return { resolved: sides.from.join(' '), outcome: deps.network.reset(sides.from, sides.to) };
};

/** Makes a DNS name resolve to the machine `with.to`, or to nothing if `with.to` is absent. */
const wrongName: RealFaultHandler = (deps, entry) => {
  const name = String(entry.with?.['name'] ?? '');
  const target = entry.with?.['to'];
  if (target === undefined)
    return { resolved: name, outcome: `${name} does not resolve`, undo: deps.network.names.overrideName(name, []) };
  const found = deps.machineNames(String(target));
  if (found === null) return UNKNOWN_ROLE(String(target));
  const machine = found[0] === undefined ? undefined : deps.machine(found[0]);
  if (machine === undefined) return 'nobody';
  const { address } = machine.real;
  return {
    resolved: machine.real.name,
    outcome: `${name} resolves to ${machine.real.name} (${address})`,
    undo: deps.network.names.overrideName(name, [address]),
  };
};

const operatorCommand =
  (
    wordsOf: (deps: RealFaultDependencies, entry: PlanEntry) => readonly string[] | NotDone | 'nobody',
  ): RealFaultHandler =>
  (deps, entry, report) => {
    const found = deps.processes(entry.target ?? '');
    if (found === null) return UNKNOWN_ROLE(entry.target ?? '');
    const [process] = found;
    const words = wordsOf(deps, entry);
    if (words === 'nobody' || process === undefined) return 'nobody';
    if (isNotDone(words)) return words;
    deps.operate(process, words, isUnauthenticated(entry) ? null : passwordOf(process.spec), report);
    return { resolved: process.name, outcome: `${words.join(' ')}: no reply yet` };
  };

const replicaOfArgv = (deps: RealFaultDependencies, entry: PlanEntry): readonly string[] | NotDone | 'nobody' => {
  const target = String(entry.with?.['primary'] ?? '');
  const found = deps.processes(target);
  if (found === null) return UNKNOWN_ROLE(target);
  const [primary] = found;
  return primary === undefined ? 'nobody' : ['REPLICAOF', primary.machine.address, String(primary.spec.port)];
};

const point: RealFaultHandler = (deps, entry) => {
  const name = String(entry.with?.['name'] ?? '');
  const target = String(entry.with?.['to'] ?? '');
  const found = deps.machineNames(target);
  if (found === null) return UNKNOWN_ROLE(target);
  const machine = found[0] === undefined ? undefined : deps.machine(found[0]);
  if (machine === undefined) return 'nobody';
  deps.network.names.set(name, [machine.real.address]);
  return {
    resolved: machine.real.name,
    outcome: `${name} now points to ${machine.real.name} (${machine.real.address})`,
  };
};

const placeOf = ({ machine, spec }: RealProcess): string => `${machine.address}:${spec.port}`;

const clusterAction: RealFaultHandler = (deps, entry, report) => {
  const found = deps.processes(entry.target ?? '');
  if (found === null) return UNKNOWN_ROLE(entry.target ?? '');
  const [process] = found;
  if (process === undefined) return 'nobody';
  const placeCalled = (name: string): ReturnType<typeof bytes> | null => {
    const called = deps.processes(name)?.[0];
    return called === undefined ? null : bytes(placeOf(called));
  };
  const script = adminScript(
    { resolveEndpoint: placeCalled, clusterPassword: deps.clusterPassword },
    entry,
    bytes(placeOf(process)),
  );
  if (script === null) return 'nobody';
  const tool = deps.startTool({ name: entry.do, password: deps.clusterPassword, script, ended: report });
  return { resolved: process.name, outcome: `${tool} started` };
};

const kill: RealFaultHandler = (deps, entry, report) => {
  const target = entry.target ?? '';
  return deps.killTool(target) ? { resolved: target, outcome: 'killed' } : killProcess(deps, entry, report);
};

/** Returns the function that ends a fault. It calls `undo` only if no other fault has the same effect. */
const ifLast =
  (hold: Hold<null>, undo: () => void): (() => void) =>
  () => {
    if (hold.release().length === 0) undo();
  };

const holdDown = (holds: Holds, process: SupervisedProcess): Hold<null> => {
  const { starts } = process;
  return holds.take(process, 'down', null, () => process.starts === starts);
};

/** Cuts the power, and returns the function that ends this fault. */
const keepOff = (holds: Holds, machine: RealMachineState, address: string | null = null): (() => void) => {
  machine.losePower(address);
  const { powerLosses } = machine;
  const hold = holds.take(machine, 'off', null, () => !machine.isUp && machine.powerLosses === powerLosses);
  return ifLast(hold, () => machine.powerOn('by itself'));
};

const killProcess: RealFaultHandler = onProcesses((process, { forMs, mayMiss }, holds) => {
  if (forMs === undefined || mayMiss === true) {
    process.kill();
    return { outcome: 'killed' };
  }
  process.stop();
  return { outcome: 'killed', undo: ifLast(holdDown(holds, process), () => process.start()) };
});

const number = (entry: PlanEntry, name: string): number => {
  const value = entry.with?.[name];
  if (typeof value !== 'number') throw new ScenarioError(said`plan: '${entry.do}' requires with.${name}, as a number`);
  return value;
};

const fullDisk: RealFaultHandler = onMachines((machine, entry, holds) => {
  const roomBytes = numberOf(entry, 'roomBytes', 0);
  const hold = holds.take(machine, 'capacity', roomBytes);
  const isStrictest = (others: readonly number[]): boolean => others.every((room) => room > roomBytes);
  const earlier = hold.values.slice(0, -1);
  if (isStrictest(earlier)) {
    if (earlier.length > 0) machine.emptyDisk();
    machine.fillDisk(roomBytes);
  }
  const undo = (): void => {
    const left = hold.release();
    if (!isStrictest(left)) return;
    machine.emptyDisk();
    if (left.length > 0) machine.fillDisk(Math.min(...left));
  };
  return { outcome: 'disk full', undo };
});

const IPV4 = /^[0-9]{1,3}(?:\.[0-9]{1,3}){3}$/;

const FAULTS: Readonly<Record<StepKindName, RealFaultHandler>> = {
  power: onMachines((machine, _entry, holds) => ({ outcome: 'power lost', undo: keepOff(holds, machine) })),
  kill,
  pause: onProcesses((process, _entry, holds) => {
    process.pause();
    const { starts } = process;
    const hold = holds.take(process, 'pause', null, () => process.state === 'paused' && process.starts === starts);
    return { outcome: 'stopped', undo: ifLast(hold, () => process.resume()) };
  }),
  stop: onProcesses((process) => {
    process.stop();
    return { outcome: 'stopped permanently' };
  }),
  terminate: onProcesses((process, entry, holds, report) => ({
    outcome: 'SIGTERM sent',
    undo: ifLast(
      holdDown(holds, process),
      process.terminate(numberOf(entry, 'graceMs', process.graceMs ?? GRACE_MS), report),
    ),
  })),
  recreate: onProcesses((process, _entry, holds) => {
    const undo = ifLast(holdDown(holds, process), process.recreate());
    return {
      outcome: process.keepsData ? 'container replaced; data kept on a volume' : 'container replaced; data lost',
      undo,
    };
  }),
  newAddress: onMachines((machine, entry, holds) => {
    const address = String(entry.with?.['address'] ?? '');
    if (!IPV4.test(address))
      throw new ScenarioError(
        said`plan: 'newAddress' requires an IPv4 address in with.address on real Redis, got '${address}'`,
      );
    return { outcome: `goes down and returns as ${address}`, undo: keepOff(holds, machine, address) };
  }),
  fullDisk: (deps, entry, report) =>
    deps.network.hasOwnDisks
      ? fullDisk(deps, entry, report)
      : { notDone: "without root, a machine's disk is a directory with no size limit" },
  silentNames: (deps) => ({ resolved: 'the name server', outcome: 'silent', undo: deps.network.names.silence() }),
  wrongName,
  reset,
  bandwidth: linkChange((entry) => ({ bytesPerSecond: Math.max(1, number(entry, 'bytesPerSecond')) })),
  partition,
  clog: linkChange((entry) => ({ delayMs: number(entry, 'delayMs') })),
  lossy: linkChange((entry) => ({ lossPercent: number(entry, 'percent') })),
  boot: onMachines((machine) => {
    machine.powerOn('by hand');
    return { outcome: 'powered on; processes started' };
  }),
  start: onProcesses((process) => {
    if (!process.isIdle) return { outcome: 'already running' };
    process.start();
    return { outcome: 'started' };
  }),
  command: operatorCommand((deps, entry) => {
    const words = entry.with?.['argv'];
    if (!Array.isArray(words)) return { notDone: "'command' requires with.argv, as a list of strings" };
    const unknown = (words as readonly CommandWord[]).find(
      (word) => isNodeIdOf(word) && deps.processes(word.idOf) === null,
    );
    if (isNodeIdOf(unknown)) return UNKNOWN_ROLE(unknown.idOf);
    return (
      resolveArgv(words as readonly CommandWord[], (target) => {
        const process = deps.processes(target)?.[0];
        return process === undefined ? null : deps.nodeIdOf(process);
      }) ?? 'nobody'
    );
  }),
  promote: operatorCommand(() => ['REPLICAOF', 'NO', 'ONE']),
  follow: operatorCommand(replicaOfArgv),
  point,
  heal: () => ({ resolved: 'world', outcome: 'partitions and link faults cleared' }),
  moveSlots: clusterAction,
  fixSlots: clusterAction,
  addNode: clusterAction,
  moveReplica: clusterAction,
  removeNode: clusterAction,
  clockJump: unsupported("all processes share the kernel's clock"),
  drift: unsupported("all processes share the kernel's clock"),
  slowNames: unsupported('lookups in a hosts file cannot be delayed'),
  slow: unsupported('a real process cannot be slowed by a fixed factor'),
  lyingFsync: unsupported('the disk cannot be made to ignore fsync'),
  slowDisk: unsupported('the disk cannot be slowed down'),
  stuckDisk: unsupported('the disk cannot be made to hang'),
  ioError: unsupported('I/O errors cannot be injected'),
  tornWrites: unsupported('disk writes cannot be reordered'),
  bitRot: unsupported('disk corruption cannot be injected'),
  undoneRename: unsupported('renames cannot be undone'),
  jitter: simulatedOnly,
  atCommand: simulatedOnly,
  upgrade: simulatedOnly,
  deletePod: simulatedOnly,
  rollingUpdate: simulatedOnly,
  drain: simulatedOnly,
  scale: simulatedOnly,
  repair: simulatedOnly,
};

/** Executes a plan step immediately. */
export const inject = (deps: RealFaultDependencies, entry: PlanEntry, report: OutcomeReporter): InjectionResult => {
  const kind = findKind(entry.do);
  return (kind === undefined ? simulatedOnly : FAULTS[kind.name])(deps, entry, report);
};
