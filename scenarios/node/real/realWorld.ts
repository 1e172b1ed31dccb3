/**
 * The environment of a real run: the machines, the simulator's clients on real sockets, and what has been observed
 * about them. It runs in the run's main network namespace, which also holds the switch that connects the machines.
 *
 * Invariant: the times of clients, faults and logs are monotonic microseconds since all servers first responded.
 * Earlier log lines have time 0. Server start-up is not part of a scenario, because it varies from ten milliseconds to
 * a second.
 */
import { ConfigError, InvariantError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type Bytes, bytes } from '../../../engine/core/bytes.ts';
import { type Host, type Note, SENTINEL_EVENT, type StepNote } from '../../../engine/index.ts';
import { History } from '../../../sim/world/client/history.ts';
import { Operator } from '../../../sim/world/client/operator.ts';
import { type ProbeRecord, newProbeRecord } from '../../../sim/world/client/probe.ts';
import { type AdminTask, adminProgram } from '../../../sim/world/client/cluster/clusterAdmin.ts';
import { clientProgramsOf, creatorOf } from '../../../sim/world/client/clientPrograms.ts';
import { isAdminKind } from '../../../sim/fault/clusterKinds.ts';
import { Holds, overlapsOf } from '../../../sim/fault/holds.ts';
import type { ExpandedScenario } from '../../../sim/model/scenario.ts';
import { clusterPassword } from '../../../sim/model/topology/clusterSetup.ts';
import { type ProcessSpec, passwordOf } from '../../../sim/model/topology/topology.ts';
import { type SlotClaim, slotOwners } from './clusterRoles.ts';
import { type LoggedLine, messageOf } from './eventLog.ts';
import type { LinkRules } from './net/linkRules.ts';
import type { RunNames } from './names.ts';
import { Observer, type ReportedNodeState, type ServerEndpoint } from './observer.ts';
import type { Programs } from './programs.ts';
import type { AppSpec } from '../runtime/spec.ts';
import { instanceNames } from '../runtime/spec.ts';
import { RealApp, envOf } from './realApp.ts';
import { RealDisk } from './realDisk.ts';
import type { RealFaultDependencies } from './realFaults.ts';
import { RealHost } from './realHost.ts';
import { RealMachineState } from './realMachines.ts';
import { RealProcess } from './realProcess.ts';
import { ServerLogFiles } from './serverLogFiles.ts';
import type { WorldNetwork } from './net/worldNetwork.ts';
import { type Roster, machineNames, processNames } from '../../../sim/fault/roles.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../engine/core/units.ts';

const START_MS_MAX = 30_000;
const START_STEP_MS = 5;

export interface RealWorldOptions {
  readonly scenario: ExpandedScenario;
  /** The applications to run. `scenario` already includes their machines. */
  readonly apps: readonly AppSpec[];
  readonly programs: Programs;
  readonly names: RunNames;
  readonly network: WorldNetwork;
  readonly rules: LinkRules;
  /** Called when an unplanned event invalidates the run. */
  failed(error: unknown): void;
}

export class RealWorld {
  readonly scenario: ExpandedScenario;
  readonly history: History = new History();
  readonly probes: readonly ProbeRecord[];
  readonly lines: LoggedLine[] = [];
  readonly processes: Map<string, RealProcess> = new Map();
  readonly apps: Map<string, RealApp> = new Map();
  readonly machines: Map<string, RealMachineState> = new Map();
  readonly rules: LinkRules;
  readonly network: WorldNetwork;
  /** Called each time that a redis-cli cluster operation started by the plan reports its progress. */
  onToolStep: (tool: string, note: StepNote) => void = () => undefined;
  /** Called with each line that a server logs. */
  heard: (line: LoggedLine) => void = () => undefined;
  private readonly options: RealWorldOptions;
  private readonly logs: ServerLogFiles;
  private readonly holds: Holds;
  private readonly primaryViews: Map<string, string> = new Map();
  private readonly clients: Map<string, RealHost> = new Map();
  private readonly answers: Map<string, ReportedNodeState> = new Map();
  private readonly claims: Map<string, SlotClaim> = new Map();
  /** Cluster node IDs by process name. As in nodes.conf, an ID is kept when its node dies. */
  private readonly nodeIds: Map<string, string> = new Map();
  private readonly operator: Operator = new Operator();
  private observer: Observer | null = null;
  private programs: (readonly [string, (host: Host) => void])[] = [];
  /** The program that creates the cluster before the clients start, or null if there is no cluster to create. */
  private creator: ((host: Host) => void) | null = null;
  /** The start time of the run, or null until all servers respond. */
  private startedAt: number | null = null;
  private toolsStarted = 0;
  private leader: string | null = null;

  constructor(options: RealWorldOptions) {
    this.options = options;
    this.logs = new ServerLogFiles(options.names.directory);
    this.scenario = options.scenario;
    this.holds = new Holds(overlapsOf(this.scenario));
    this.rules = options.rules;
    this.network = options.network;
    this.probes = this.scenario.workload.probes.map((spec) => newProbeRecord(spec));
  }

  /** Aborts the run as invalid. */
  fail(error: unknown): void {
    this.options.failed(error);
  }

  now(): number {
    return this.startedAt === null ? 0 : Math.floor((performance.now() - this.startedAt) * MICROS_PER_MS);
  }

  /** Sets up the machines, disks, DNS names and client addresses, without starting any process. */
  async prepare(): Promise<void> {
    const { topology, plan } = this.scenario;
    await this.network.open();
    const machineOf = new Map(topology.machines.map((machine) => [machine.name, machine]));
    for (const { name, aliases, machine } of topology.processes) {
      for (const alias of [name, ...aliases]) this.network.names.add(alias, machineOf.get(machine)?.address ?? '');
    }
    const hasOwnDisks = this.network.hasOwnDisks && plan.some((entry) => DISK_FAULTS.includes(entry.do));
    for (const real of await this.network.addMachines(topology.machines)) {
      const disk = new RealDisk(this.options.names.directory, real.name, hasOwnDisks);
      await disk.open();
      this.machines.set(
        real.name,
        new RealMachineState(real, {
          rules: this.rules,
          network: this.network,
          disk,
          isFree: (address) => [...this.machines.values()].every((other) => other.real.address !== address),
          failed: (error) => this.options.failed(error),
        }),
      );
    }
    for (const spec of topology.processes) await this.addProcess(spec);
    for (const spec of this.options.apps) for (const name of instanceNames(spec)) this.addApp(name, spec);
    this.observer = new Observer(await this.addHost('observer', true));
    await this.addUsers();
    this.setDistances();
  }

  /** Starts all servers. Rejects if a server does not respond. */
  async startServers(): Promise<void> {
    for (const process of this.processes.values()) process.start();
    const until = performance.now() + START_MS_MAX;
    for (const process of this.processes.values()) {
      while ((await this.observing.ask(this.endpointOf(process), [['PING']])) === null) {
        if (performance.now() > until)
          throw new ConfigError(
            said`${process.name} did not respond within ${START_MS_MAX / MS_PER_SECOND} s of starting`,
          );
        await new Promise((resolve) => {
          setTimeout(resolve, START_STEP_MS);
        });
      }
    }
  }

  /** Starts the run's clock and the clients. */
  begin(): void {
    this.startedAt = performance.now();
    this.startProgram('operator', this.operator.program);
    if (this.creator === null) this.startPrograms();
    else this.startProgram('cluster-creator', this.creator);
  }

  /** Closes the network and the logs. The processes are killed later, when the run is cleaned up. */
  close(): void {
    this.network.close();
    this.logs.close();
  }

  /** Starts an additional client with its own address. */
  async run(name: string, program: (host: Host) => void): Promise<void> {
    await this.addHost(name);
    this.startProgram(name, program);
  }

  get observing(): Observer {
    if (this.observer === null) throw new InvariantError('the observer was used before the environment was ready');
    return this.observer;
  }

  endpointOf(process: RealProcess): ServerEndpoint {
    return { address: process.machine.address, port: process.spec.port, password: passwordOf(process.spec) };
  }

  /** Queries each running data node for its state, and each running sentinel for its primary. */
  async refreshNodeStates(): Promise<void> {
    await Promise.all(
      [...this.processes.values()].map(async (process) => {
        if (process.state === 'dead') this.answers.delete(process.name);
        if (process.state !== 'running') return;
        if (process.spec.kind === 'sentinel') {
          const name = process.spec.directives.find(([, word]) => word === 'monitor')?.[2];
          const belief =
            name === undefined ? null : await this.observing.reportedPrimary(this.endpointOf(process), name);
          if (belief !== null) this.primaryViews.set(process.name, belief);
          return;
        }
        const answer = await this.observing.node(this.endpointOf(process));
        if (answer !== null) this.answers.set(process.name, answer);
        if (this.scenario.topology.cluster !== undefined) await this.refreshSlots(process);
      }),
    );
  }

  /** Records a cluster node's ID and slots. The slots of a dead node stay recorded. */
  private async refreshSlots(process: RealProcess): Promise<void> {
    const member = await this.observing.member(this.endpointOf(process));
    const claim = member?.claim ?? null;
    if (member !== null && member.id !== null) this.nodeIds.set(process.name, member.id);
    if (claim !== null) this.claims.set(process.name, claim);
    else if (this.answerOf(process)?.role === 'replica') this.claims.delete(process.name);
  }

  answerOf(process: RealProcess): ReportedNodeState | null {
    return this.answers.get(process.name) ?? null;
  }

  /**
   * Returns the processes, machines and network that faults act on. Targets such as `the primary` are resolved from the
   * node states that `refreshNodeStates` last fetched.
   */
  faultDependencies(): RealFaultDependencies {
    const known = this.roster();
    return {
      processes: (target) => {
        const names = processNames(known, target);
        if (names === null) return null;
        return names.flatMap((name) => this.processes.get(name) ?? []);
      },
      everyProcess: (target) =>
        processNames(known, target)?.flatMap((name) => this.processes.get(name) ?? this.apps.get(name) ?? []) ?? null,
      machineNames: (target) => machineNames(known, target),
      machine: (name) => this.machines.get(name),
      everyone: [...this.machines.keys(), ...this.clients.keys()],
      addEffect: (from, to, effect) => this.rules.add(from, to, effect),
      network: this.network,
      holds: this.holds,
      operate: ({ machine, spec }, words, password, done) =>
        this.operator.run(
          { address: bytes(machine.address), port: spec.port, password },
          words.map((word) => bytes(word)),
          done,
        ),
      nodeIdOf: ({ name }) => this.nodeIds.get(name) ?? null,
      startTool: (task) => this.startTool(task),
      killTool: (name) => this.killTool(name),
      clusterPassword: clusterPassword(this.scenario.topology),
    };
  }

  private roster(): Roster {
    const sorted = [...this.processes.values()].sort((left, right) => (left.name < right.name ? -1 : 1));
    return {
      nodes: sorted
        .filter(({ spec }) => spec.kind === 'redis')
        .map((process) => {
          const answer = this.answers.get(process.name);
          return {
            name: process.name,
            machine: process.machine.name,
            isAlive: process.state !== 'dead',
            role: answer?.role ?? null,
            offset: answer?.offset ?? 0,
            place: `${process.machine.address}:${process.spec.port}`,
            primary: answer?.primary ?? null,
          };
        }),
      sentinels: sorted
        .filter(({ spec }) => spec.kind === 'sentinel')
        .map((process) => ({ name: process.name, machine: process.machine.name, isAlive: process.state !== 'dead' })),
      leader: this.leader,
      beliefs: this.primaryViews,
      slots: slotOwners(this.claims),
      processes: new Map([
        ...[...this.processes.values(), ...this.apps.values()].map(
          (process) => [process.name, process.machine.name] as const,
        ),
        ...[...this.clients.keys()].map((name) => [name, name] as const),
      ]),
      machines: new Map(
        [...this.machines].map(([name, { processes }]) => [name, processes.map((process) => process.name)]),
      ),
      zones: new Map(
        [...this.machines].flatMap(([name, { real }]) => (this.apps.has(name) ? [] : [[name, real.zone] as const])),
      ),
      clients: new Map(
        [...this.scenario.workload.clients, ...this.scenario.workload.probes].map(({ name, zone }) => [name, zone]),
      ),
    };
  }

  private async addProcess(spec: ProcessSpec): Promise<void> {
    const machine = this.machines.get(spec.machine);
    if (machine === undefined) throw new ConfigError(said`${spec.origin}: unknown machine '${spec.machine}'`);
    const entrypointAddress = await this.network.addClient(spec.machine);
    const process: RealProcess = new RealProcess(spec, {
      machine: machine.real,
      network: this.network,
      directory: machine.disk.directory,
      programs: this.options.programs,
      entrypointAddress,
      scripts: machine.scripts,
      isOfRun: (address) => [...this.machines.values()].some(({ real }) => real.address === address),
      lookUp: (name) => this.network.names.lookUp(name),
      addressOf: (name, whileRunning) => this.addressOf(name, whileRunning),
      isUp: () => machine.isUp,
      logged: (line) => this.logged(spec.name, line),
      endedByItself: (status, signal) => this.ended(process, status, signal),
    });
    machine.processes.push(process);
    this.processes.set(spec.name, process);
  }

  /** Resolves a name as the container runtime's DNS server would for an entrypoint. */
  private addressOf(name: string, whileRunning: boolean): Bytes | null {
    const { names } = this.network;
    const isRunning = (address: string): boolean =>
      [...this.machines.values()].some(
        ({ real, processes }) => real.address === address && processes.some(({ isIdle }) => !isIdle),
      );
    const address = names.isSilent ? undefined : names.addressesOf(name).find((one) => !whileRunning || isRunning(one));
    return address === undefined ? null : bytes(address);
  }

  private addApp(name: string, spec: AppSpec): void {
    const machine = this.machines.get(name);
    if (machine === undefined) throw new InvariantError(`the application ${name} has no machine`);
    const app = new RealApp(name, spec, {
      machine: machine.real,
      network: this.network,
      directory: machine.disk.directory,
      env: envOf(spec, this.scenario),
      isUp: () => machine.isUp,
      nowMs: () => this.now() / MICROS_PER_MS,
    });
    machine.processes.push(app);
    this.apps.set(name, app);
  }

  private ended(process: RealProcess, status: number | null, signal: string | null): void {
    this.answers.delete(process.name);
    if (process.isStoppedManually) return;
    if (signal !== null && !this.mayCrash) {
      this.options.failed(
        new ConfigError(said`${process.name} was terminated by ${signal}, which is not part of the plan`),
      );
      return;
    }
    if (!process.failedAtStartup && this.startedAt !== null) return;
    const why = process.lastLines.findLast((line) => line.trim() !== '') ?? 'no output';
    this.options.failed(
      new ConfigError(
        said`${process.name} exited immediately after starting (${signal ?? `status ${status ?? 'none'}`}): ${messageOf(why) ?? why}`,
      ),
    );
  }

  /** Whether the plan sends a DEBUG command, which may crash a server on purpose. */
  private get mayCrash(): boolean {
    return this.scenario.plan.some((entry) => entry.do === 'command' && /debug/i.test(String(entry.with?.['argv'])));
  }

  private logged(node: string, line: string): void {
    this.logs.line(node, line);
    const message = messageOf(line);
    if (message === null) return;
    const logged: LoggedLine = { node, atMs: this.now() / MICROS_PER_MS, message };
    if (message.startsWith(`${SENTINEL_EVENT.electedLeader} `)) this.leader = node;
    this.lines.push(logged);
    this.heard(logged);
  }

  private setDistances(): void {
    const {
      topology: { machines, distances = [], size },
      workload: { clients, probes },
    } = this.scenario;
    if (size !== undefined) throw new ConfigError(said`a declared size is supported only in the simulation`);
    const inZone = (zone: string | undefined): readonly string[] =>
      [...machines, ...clients, ...probes].flatMap((one) => (one.zone === zone ? [one.name] : []));
    for (const {
      zones: [left, right],
      ms,
      jitterMs,
    } of distances) {
      if (jitterMs !== undefined)
        throw new ConfigError(said`topology.distances: jitterMs is supported only in the simulation`);
      this.rules.add(inZone(left), inZone(right), { delayMs: ms });
      this.rules.add(inZone(right), inZone(left), { delayMs: ms });
    }
  }

  private async addUsers(): Promise<void> {
    const { scenario, history, probes } = this;
    const users = clientProgramsOf(scenario, {
      history,
      probes,
      now: () => this.now(),
      phaseMs: ({ operationsPerSecond }) => Math.floor(Math.random() * (Math.floor(1000 / operationsPerSecond) + 1)),
    });
    for (const { name, program } of users) await this.addProgram(name, program);
    await this.addHost('operator');
    if (scenario.topology.cluster !== undefined) await this.addCreator();
  }

  private async addCreator(): Promise<void> {
    const { name, program } = creatorOf(this.scenario, { created: () => this.startPrograms() });
    await this.addHost(name);
    this.creator = program;
    const tools = this.scenario.plan.filter((entry) => isAdminKind(entry.do)).length;
    for (let ordinal = 1; ordinal <= tools; ordinal++) await this.addHost(toolName(ordinal));
  }

  private startTool(task: AdminTask): string {
    const name = toolName(++this.toolsStarted);
    this.startProgram(name, adminProgram(task));
    return name;
  }

  private killTool(name: string): boolean {
    const ordinal = Array.from({ length: this.toolsStarted }, (_, index) => toolName(index + 1)).indexOf(name);
    if (ordinal < 0) return false;
    this.clients.get(name)?.kill();
    return true;
  }

  private async addProgram(name: string, program: (host: Host) => void): Promise<void> {
    await this.addHost(name);
    this.programs.push([name, program]);
  }

  private async addHost(name: string, isObserver: boolean = false): Promise<RealHost> {
    const host = new RealHost({
      address: await this.network.addClient(name, isObserver),
      lookUp: (alias) => this.network.names.lookUp(alias),
      noted: (note) => this.noted(name, note),
    });
    if (!isObserver) this.clients.set(name, host);
    return host;
  }

  private noted(client: string, note: Note): void {
    if (note.kind === 'belief') this.primaryViews.set(client, note.primary ?? '');
    else if (note.kind === 'step') this.onToolStep(client, note);
  }

  private startPrograms(): void {
    const { programs } = this;
    this.programs = [];
    for (const [name, program] of programs) this.startProgram(name, program);
    for (const app of this.apps.values()) app.start();
  }

  private startProgram(name: string, program: (host: Host) => void): void {
    const host = this.clients.get(name);
    if (host === undefined) throw new InvariantError(`unknown client ${name}`);
    host.inTurn(() => program(host));
  }
}

/** The faults that need a disk that can lose unsynced data or fill up. */
const DISK_FAULTS: readonly string[] = ['power', 'newAddress', 'fullDisk'];

/** Returns the name of the nth redis-cli that the plan starts. The names match those in the simulation. */
const toolName = (ordinal: number): string => (ordinal === 1 ? 'redis-cli' : `redis-cli-${ordinal}`);
