/**
 * A world is the simulation of one scenario with one seed. It holds the machines, data nodes, clients, operator and
 * plan. `observers.ts` has everything that observes them. `runScenario` (in `run.ts`) runs the world and builds the
 * report.
 *
 * The constructor builds it in five steps, and starts nothing. The fields and the methods that build them follow the
 * order of those steps.
 */
import { type Bytes, type Note, ScenarioError, bytes } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import { EventOrder } from '../verify/evidence/eventOrder.ts';
import type { WaitingClient } from '../verify/inspection/waitingClients.ts';
import { AssertionRecorder } from '../verify/assertionRecorder.ts';
import { GroupViews } from '../verify/views/groupViews.ts';
import { NodeView } from '../verify/views/nodeView.ts';
import { SentinelView } from '../verify/views/sentinelView.ts';
import { checkExpected } from './checkExpected.ts';
import { type AdminTask, adminProgram } from '../world/client/cluster/clusterAdmin.ts';
import { History } from '../world/client/history.ts';
import { Operator } from '../world/client/operator.ts';
import { type ProbeRecord, newProbeRecord } from '../world/client/probe.ts';
import { type ClientProgram, clientProgramsOf, creatorOf } from '../world/client/clientPrograms.ts';
import { matchesEventPattern } from '../fault/eventPatterns.ts';
import { expandScenario } from '../fault/expandPlan.ts';
import { DisruptionLog } from '../verify/causes/disruptionLog.ts';
import { Holds, overlapsOf } from '../fault/holds.ts';
import { PlanRunner } from '../fault/planRunner.ts';
import type { FaultDependencies } from '../fault/faultDependencies.ts';
import { Network } from '../world/net/network.ts';
import { Machine } from '../world/machine/machine.ts';
import { Pods } from '../world/machine/pods.ts';
import { RestartPolicies } from '../world/machine/restartPolicy.ts';
import { type BinaryRun, type Bugs, serverProgram } from '../world/machine/serverProgram.ts';
import { writeNodesFiles } from './formedCluster.ts';
import { hasExactExpiry } from './exactExpiry.ts';
import { type NoteSink, type ProcessEnd, SimProcess } from '../world/machine/simProcess.ts';
import { ManagedService } from '../world/operators/managedService.ts';
import { MANAGED_NAME } from '../model/topology/managed.ts';
import { Reconciler } from '../world/operators/reconciler.ts';
import { withoutOperatorSettings } from '../world/operators/withoutOperatorSettings.ts';
import { KUBERNETES_DELAYS } from '../model/topology/platform.ts';
import { Observers } from './observers.ts';
import { NodeLog } from '../analysis/outcome/nodeLog.ts';
import { ProbeWrites } from '../analysis/outcome/probeWrites.ts';
import type { OwnParts } from './customCode.ts';
import { Applications } from './applications.ts';
import type { Phrase } from '../base/text/phrase.ts';
import { SizedRun, runSizeOf } from './sizedRun.ts';
import type { RunOptions } from './run.ts';
import { nameServer } from './serverNames.ts';
import type { ExpandedScenario, LogExpectation, ResolvedScenario } from '../model/scenario.ts';
import { timersOf } from '../world/machine/timers.ts';
import { Kernel } from '../base/time/kernel.ts';
import { isAddress } from '../model/topology/addresses.ts';
import { clusterPassword } from '../model/topology/clusterSetup.ts';
import { type ProcessSpec, type RestartPolicy, passwordOf } from '../model/topology/topology.ts';
import { traceCompletions } from './traceCompletions.ts';
import type { TraceSink } from '../base/time/traceEvent.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { allProcesses } from '../model/topology/proxies.ts';
import { Proxies } from './proxies.ts';
import { Thinning } from './thinning.ts';

/** The address prefix of the machines of clients, probes and the operator. */
const CLIENT_NETWORK = '10.1.0.';
/** The process name of the admin tools that plan actions start. */
const TOOL = 'redis-cli';
/** The exclusive upper bound of the seed for the clients' random choices. */
const WORKLOAD_SEEDS = 0x7fff_ffff;

export class World {
  readonly scenario: ExpandedScenario;
  readonly kernel: Kernel;
  readonly bugs: Bugs;
  /** The real server binaries of this run, or null if the engine runs all servers. */
  readonly binaries: BinaryRun | null;
  readonly network: Network;
  readonly restarts: RestartPolicies;

  private readonly machines: Map<string, Machine> = new Map();
  private readonly pods: Pods;
  private readonly processes: Map<string, SimProcess> = new Map();
  private readonly viewOf: Map<SimProcess, NodeView | SentinelView> = new Map();
  readonly proxies: Proxies = new Proxies(this);
  /** The data nodes, sorted by name, as are `sentinels`. */
  readonly views: readonly NodeView[];
  readonly sentinels: readonly SentinelView[];
  /** Maps each `address:port` to the name of the server that started there, or to null if several did. */
  readonly places: Map<string, string | null> = new Map();

  readonly history: History = new History();
  readonly probes: readonly ProbeRecord[];
  readonly groups: GroupViews;
  readonly probeWrites: ProbeWrites = new ProbeWrites();
  /** The `always` and `sometimes` assertions of custom invariants and workloads. */
  readonly assertions: AssertionRecorder;
  /** Checks the order of events, or null if the scenario expects no order. */
  readonly order: EventOrder | null;
  readonly observers: Observers;
  readonly nodeLog: NodeLog;
  /** The number of log lines that have matched each of the scenario's log expectations. */
  readonly logged: Map<LogExpectation, number> = new Map();

  /** Clients that start when the cluster is up. */
  private waiting: SimProcess[] = [];
  /** What cluster creation is waiting for, or null if the cluster exists or none is needed. */
  clusterWaitsFor: Phrase | null = null;
  private clientMachines = 0;
  /** The number of redis-cli processes that actions of the plan have started. */
  toolsStarted = 0;
  /** Skips client requests during quiet periods, or null if the clients send all their requests. */
  readonly thinning: Thinning | null;
  /** The state for simulating a declared dataset size, or null if no size is declared. */
  readonly sized: SizedRun | null;
  readonly applications: Applications;

  /** The Kubernetes operator, or null if the deployment has none. */
  readonly reconciler: Reconciler | null;
  /** The controller of the managed service, or null if the deployment is not managed. */
  readonly managed: ManagedService<NodeView> | null;
  readonly plan: PlanRunner;
  /**
   * Whether the simulator ends the remaining faults for the recovery phase. False in an interactive run with no fault
   * still active.
   */
  repairs = true;

  /** `sink` receives the whole trace. `own` holds the custom invariants and workloads, and the store of recordings. */
  constructor(
    resolved: ResolvedScenario,
    seed: number,
    bugs: Bugs,
    sink: TraceSink | null,
    own: Pick<RunOptions, keyof OwnParts | 'tapes' | 'onAppLine' | 'onServerLine'> & {
      readonly isThinned?: boolean;
      /** Whether to log what the outside clients do. */
      readonly isTest?: boolean;
    } = {},
  ) {
    // 1. The clock and the network. The trace is attached first, so that it misses no event. The scenario is a copy,
    // because a run with a declared size extends its phases.
    const scenario = { ...expandScenario(resolved, seed) };
    const size = runSizeOf(scenario);
    checkExpected(scenario);
    const kernel = new Kernel(seed, scenario.startUnixSeconds);
    kernel.attach(sink);
    this.scenario = scenario;
    this.kernel = kernel;
    this.bugs = bugs;
    this.binaries = own.realServers?.(scenario) ?? null;
    this.network = new Network(kernel, scenario.topology, size);
    this.restarts = new RestartPolicies(kernel);

    // 2. The deployment. Pods come between machines and servers, because a server asks whether its machine is a pod.
    for (const spec of scenario.topology.machines)
      this.addMachine(spec.name, spec.zone, bytes(spec.address), spec.clockOffsetMs);
    const processes = allProcesses(scenario.topology);
    this.pods = new Pods(kernel, this.network, { ...scenario.topology, processes }, (name) => this.machines.get(name));
    for (const spec of processes) this.addServer(spec, bugs);
    const views = [...this.viewOf.values()].sort((left, right) => (left.name < right.name ? -1 : 1));
    this.views = views.filter((view) => view instanceof NodeView);
    this.sentinels = views.filter((view) => view instanceof SentinelView);

    // 3. The observers, which need the view of every server.
    const disruptions = new DisruptionLog();
    this.probes = scenario.workload.probes.map((spec) => newProbeRecord(spec));
    this.groups = new GroupViews(scenario.topology, this);
    this.assertions = new AssertionRecorder(kernel);
    this.order = scenario.expects.order === undefined ? null : new EventOrder(scenario.expects.order);
    const { history, sentinels, groups, probes, assertions } = this;
    const { names } = this.network;
    this.observers = new Observers(
      { scenario, kernel, history, views: this.views, sentinels, groups, names, disruptions, probes, assertions },
      own,
    );
    if (sink?.acknowledge !== undefined) this.observers.ledger.onAcknowledged(sink.acknowledge.bind(sink));
    this.nodeLog = new NodeLog(scenario.topology, this.views, ({ process }, { process: other }) =>
      process.machine.stack.isCutFrom(other.machine.stack),
    );
    traceCompletions({
      kernel,
      history,
      processes: this.processes,
      faultsSince: (client, invokedAt) => this.observers.silenced(client, invokedAt),
    });
    for (const process of this.servers) this.watchLog(process, own);

    // 4. The clients. Each takes the next free address and starts in this order, so another order changes every trace.
    if (scenario.topology.cluster !== undefined) this.addCreator();
    this.thinning = own.isThinned === true ? new Thinning(this) : null;
    this.addUsers();
    this.sized = size === undefined ? null : new SizedRun(this, size, scenario);
    if (this.sized !== null) this.addUser(this.sized.client);
    this.applications = new Applications(this, own);

    // 5. What acts on the deployment. The plan comes last, because its steps can target everything above.
    this.reconciler = this.addReconciler();
    this.managed = this.addManagedService();
    this.plan = new PlanRunner(this.faultDependencies(disruptions), scenario.plan);
  }

  /**
   * Starts all processes: those of the topology first, then the others in the order of the scenario. If a cluster must
   * be created, clients start when it is up.
   */
  start(): void {
    this.pods.begin();
    for (const { agent, isUp } of this.machines.values()) if (isUp) agent?.start();
    for (const process of this.processes.values())
      if (!this.waiting.includes(process) && process.machine.isUp) process.start();
  }

  /** Records the states of the servers. To be called every `SAMPLE_MS`. */
  sample(): void {
    this.nodeLog.sample(this.kernel.now / MICROS_PER_MS);
    this.proxies.sample(this.kernel.now / MICROS_PER_MS);
    this.applications.sample();
  }

  /** Begins the recovery phase: faults end, and in an interactive run the plan and the outside clients stop. */
  settle(): void {
    const { outside } = this.applications;
    this.repairs = outside.length === 0 || this.plan.active().includes(true);
    if (outside.length > 0) this.plan.cancel();
    for (const client of outside) client.leave();
    this.plan.settle();
  }

  /** Stops the built-in clients and availability probes early. The clients in `waiting` stay connected. */
  stopClients(waiting: readonly WaitingClient[]): void {
    const { clients, probes } = this.scenario.workload;
    for (const { open } of waiting) open.isLast = true;
    for (const { name } of [...clients, ...probes])
      if (!waiting.some(({ process }) => process.name === name)) this.processes.get(name)?.kill();
  }

  /**
   * Starts the servers that are down, as an operator would, and returns their names. Pods that were removed by scaling
   * down are not started.
   */
  restartServers(servers: readonly SimProcess[] = [...this.viewOf.keys()]): readonly string[] {
    const down = servers.filter(
      (process) => process.state === 'dead' && (process.machine.isUp || !this.pods.isPod(process.machine)),
    );
    for (const process of down) {
      if (!process.machine.isUp) process.machine.boot();
      process.isStoppedByHand = false;
      process.start();
    }
    return down.map(({ name }) => name);
  }

  /** The processes of the deployment: data nodes, sentinels and proxies. */
  get servers(): readonly SimProcess[] {
    return [...this.viewOf.keys(), ...this.proxies.processes];
  }

  /** The server, proxy or client with this name. */
  process(name: string): SimProcess | undefined {
    return this.processes.get(name);
  }

  /**
   * Whether the platform (such as Docker or Kubernetes) has nothing left to do for a server. Either the server is
   * running and ready, or it is down and nothing will restart it.
   */
  isSettled(process: SimProcess): boolean {
    const { state, machine, isStoppedByHand } = process;
    if (state === 'dead')
      return machine.isUp && !isStoppedByHand && (process.isStranded || this.restarts.stateOf(process).policy === 'no');
    if (process.script?.isOver === false) return false;
    return state === 'running' && !process.isSuspected && (!this.pods.isPod(machine) || this.pods.isReady(machine));
  }

  /** Whether the machine is a pod that its StatefulSet or Deployment does not currently need. */
  isSpare(machine: Machine): boolean {
    return this.pods.isSpare(machine);
  }

  private addMachine(name: string, zone: string, address: Bytes, clockOffsetMs: number = 0): Machine {
    if (this.machines.has(name)) throw new ScenarioError(said`duplicate machine or client name '${name}'`);
    const machine = new Machine(this.kernel, this.network, {
      name,
      zone,
      address,
      clockOffsetMicros: clockOffsetMs * MICROS_PER_MS,
    });
    this.machines.set(name, machine);
    return machine;
  }

  private addServer(spec: ProcessSpec, bugs: Bugs): void {
    const machine = this.machines.get(spec.machine);
    if (machine === undefined) throw new ScenarioError(said`${spec.origin}: unknown machine '${spec.machine}'`);
    const isSpare = !machine.isUp;
    const process: SimProcess = new SimProcess(machine, {
      name: spec.name,
      program:
        spec.kind === 'proxy'
          ? this.proxies.program(spec, () => process)
          : serverProgram(spec, bugs, () => process, {
              isAdded: isSpare,
              binaries: this.binaries,
              timers: timersOf(this.scenario),
              hasExactExpiry: hasExactExpiry(this.scenario),
              configured: () => {
                const { operator } = this.scenario.topology;
                const given = this.pods.withCurrentAddresses({ ...spec, ...process.revision });
                if (process.starts === 1 && !isSpare) return given;
                return operator === undefined
                  ? (this.managed?.configured(given) ?? given)
                  : withoutOperatorSettings(operator, given);
              },
              routedEndpoints: (places) => this.pods.readyEndpoints(places),
              addressOf: (name, whileRunning) => this.addressOf(name, whileRunning),
            }),
      onExit: (ended, end) => this.ended(ended, end),
    });
    nameServer(this.network.names, this.scenario.topology, spec, process);
    process.spec = spec;
    process.keepsData = spec.persistentData;
    process.next = spec.next ?? null;
    process.isContainer = spec.isContainer ?? false;
    process.graceMs = spec.graceMs ?? null;
    process.wrapper = spec.wrapper ?? null;
    process.hasOomGroup = this.pods.isPod(machine);
    this.restarts.set(process, spec.restart, spec.restartsMax, spec.restartDelays);
    this.pods.watch(process, spec);
    this.processes.set(spec.name, process);
    if (spec.kind === 'proxy') return this.proxies.add(process, spec);
    process.notes = {
      ...this.causes(),
      obstacle: (from, obstacle) => this.observers.obstacle(from, obstacle),
      voteCounted: (from, voter, epoch) => this.observers.clusterWatch.majority.count(from, voter, epoch),
      ...(spec.kind === 'sentinel' ? this.watchSentinel(process, spec.port) : this.watchDataNode(process, spec.port)),
    };
  }

  /** Resolves a name as the container runtime's DNS server would for an entrypoint script. */
  private addressOf(name: string, whileRunning: boolean): Bytes | null {
    const { names } = this.network;
    if (names.silences > 0) return null;
    const addresses = isAddress(name) ? [bytes(name)] : (names.answer(bytes(name))?.addresses ?? []);
    const isRunning = (address: Bytes): boolean =>
      [...this.machines.values()].some(
        (machine) =>
          machine.address === address && machine.isUp && machine.processes.some(({ state }) => state !== 'dead'),
      );
    return addresses.find((address) => !whileRunning || isRunning(address)) ?? null;
  }

  private watchDataNode(process: SimProcess, port: number): NoteSink {
    const view = new NodeView(process, port);
    this.viewOf.set(process, view);
    return {
      note: (_, seen, event) => {
        const note = this.proxies.fromClient(view, seen);
        if (note.kind === 'write') this.probeWrites.executed(view, note);
        else if (note.kind === 'role') this.recordEndpoint(view);
        this.observers.dataNote(view, note, event);
        this.sized?.note(view, note);
        this.thinning?.note(view, note);
        this.notifyTriggers(process, note);
      },
    };
  }

  private watchSentinel(process: SimProcess, port: number): NoteSink {
    const view = new SentinelView(process, port);
    this.viewOf.set(process, view);
    return {
      note: (_, note, event) => {
        if (note.kind === 'belief') this.recordEndpoint(view);
        this.observers.sentinelNote(view, note, event);
        this.notifyTriggers(process, note);
      },
    };
  }

  private recordEndpoint({ process: { name, machine }, port }: NodeView | SentinelView): void {
    const endpoint = `${machine.address}:${port}`;
    this.places.set(endpoint, this.places.has(endpoint) && this.places.get(endpoint) !== name ? null : name);
  }

  /**
   * Returns the hook that finds the causes of an event. Only traces show causes, so it is omitted if no trace is
   * written.
   */
  private causes(): Pick<NoteSink, 'because'> {
    return this.kernel.tracing ? { because: (process, note) => this.observers.chronicle.because(process, note) } : {};
  }

  private watchLog(process: SimProcess, { onServerLine }: Pick<RunOptions, 'onServerLine'>): void {
    const own = (this.scenario.expects.logs ?? []).filter(({ node }) => node === undefined || node === process.name);
    const view = this.viewOf.get(process);
    process.onLog = (message, line) => {
      for (const expectation of own)
        if (message.includes(expectation.text)) this.logged.set(expectation, (this.logged.get(expectation) ?? 0) + 1);
      if (view === undefined) return;
      this.observers.logged(process, message);
      onServerLine?.(process.name, line('role' in view ? (view.role === 'replica' ? 'S' : 'M') : 'X'));
    };
  }

  /** Passes an instrumentation event to the plan's triggers and to the check of event order. */
  private notifyTriggers(process: SimProcess, note: Note): void {
    this.plan.note(process, note);
    this.order?.happened(this.kernel.now / MICROS_PER_MS, (pattern) =>
      matchesEventPattern(pattern, process.name, note),
    );
  }

  private clientNote(process: SimProcess, note: Note): void {
    if (note.kind === 'step') this.notifyTriggers(process, note);
    this.observers.clientNote(process, note);
  }

  private ended(process: SimProcess, end: ProcessEnd): void {
    const view = this.viewOf.get(process);
    if (view instanceof NodeView) this.nodeLog.ended(view, this.kernel.now / MICROS_PER_MS);
    if (view instanceof NodeView) this.sized?.ended(view, end);
    this.observers.ended(process, end, view);
    this.restarts.ended(process, end);
  }

  /** Creates a cluster from the nodes, or waits for a formed one to come up, and then starts the clients. */
  private addCreator(): void {
    const isFormed = this.scenario.topology.cluster?.isFormed === true;
    if (isFormed) writeNodesFiles(this);
    const { name, zone, program } = creatorOf(this.scenario, {
      isFormed,
      waits: (what) => {
        this.clusterWaitsFor = what;
      },
      created: () => {
        this.clusterWaitsFor = null;
        const { waiting } = this;
        this.waiting = [];
        for (const process of waiting) process.start();
      },
    });
    this.addClientProcess(name, zone, program);
  }

  private addUsers(): void {
    const { kernel, history, probes } = this;
    const seed = kernel.streams.named('workloads').below(WORKLOAD_SEEDS);
    const users = clientProgramsOf(this.scenario, {
      history,
      probes,
      seed,
      paces: this.thinning?.paces,
      now: () => kernel.now,
      phaseMs: ({ name, operationsPerSecond }) =>
        kernel.streams.named(`phase/${name}`).below(Math.floor(1000 / operationsPerSecond) + 1),
    });
    for (const user of users) {
      const { machine } = this.addUser(user);
      const probe = probes.find(({ spec }) => spec.name === user.name);
      if (probe !== undefined) this.probeWrites.follow(probe, machine.address);
    }
  }

  private addUser({ name, zone, program }: ClientProgram): SimProcess {
    const process = this.addClientProcess(name, zone, program);
    if (this.scenario.topology.cluster !== undefined) this.waiting.push(process);
    return process;
  }

  /** Adds a client whose process has a restart policy. */
  addRestarted(user: ClientProgram, restart: RestartPolicy = 'no'): SimProcess {
    const process = this.addUser(user);
    process.onExit = (ended, end) => this.restarts.ended(ended, end);
    this.restarts.set(process, restart);
    return process;
  }

  /** Adds a client process on a machine of its own. Names are unique in the world. */
  addClientProcess(name: string, zone: string, program: SimProcess['program']): SimProcess {
    // Skip addresses in the client network that the deployment already uses.
    const taken = new Set<string>(this.scenario.topology.machines.map((machine) => machine.address));
    do this.clientMachines++;
    while (taken.has(`${CLIENT_NETWORK}${this.clientMachines}`));
    const address = bytes(`${CLIENT_NETWORK}${this.clientMachines}`);
    const machine = this.addMachine(name, zone, address);
    const process = new SimProcess(machine, {
      name,
      program,
      notes: { note: (from, note) => this.clientNote(from, note) },
    });
    this.processes.set(name, process);
    return process;
  }

  /** Returns an unused name for an internal client, adding a suffix if the scenario already uses `name`. */
  freeName(name: string): string {
    let free = name;
    for (let ordinal = 2; this.machines.has(free); ordinal++) free = `${name}-${ordinal}`;
    return free;
  }

  private addReconciler(): Reconciler | null {
    const { operator, ...topology } = this.scenario.topology;
    if (operator === undefined) return null;
    const reconciler = new Reconciler({ ...topology, operator }, this.pods, this.processes, (program) =>
      this.addRestarted({ name: operator.name, zone: 'operator', program }),
    );
    this.restarts.set(reconciler.process, 'always', null, KUBERNETES_DELAYS);
    return reconciler;
  }

  private addManagedService(): ManagedService<NodeView> | null {
    const { managed, ...topology } = this.scenario.topology;
    if (managed === undefined) return null;
    return new ManagedService({
      topology: { ...topology, managed },
      names: this.network.names,
      views: this.views,
      primaryOf: ({ primary }) => (primary === null ? null : this.observers.places.node(primary)),
      changedAt: () => this.plan.changedAt,
      addProcess: (program) => this.addRestarted({ name: MANAGED_NAME, zone: 'operator', program }, 'always'),
    });
  }

  /** Returns the parts of the simulation that plan steps can act on. */
  private faultDependencies(disruptions: DisruptionLog): FaultDependencies {
    const {
      scenario: { topology, workload },
      observers,
    } = this;
    const operator = new Operator();
    const operatorProcess = this.addClientProcess(this.freeName('operator'), 'operator', operator.program);
    observers.ledger.commands.sender = operatorProcess.machine.address;
    this.pods.heartbeats.controlPlane = operatorProcess.machine;
    const passwords = new Map(topology.processes.map((spec) => [spec.name, passwordOf(spec)]));
    return {
      kernel: this.kernel,
      network: this.network,
      machines: this.machines,
      processes: this.processes,
      views: this.views,
      sentinels: this.sentinels,
      groups: this.groups,
      proxies: this.proxies.processes,
      operator,
      operatorProcess,
      beliefs: observers.beliefs,
      disruptions,
      holds: new Holds(overlapsOf(this.scenario)),
      sentinelLeader: () => observers.watch.leader,
      cluster: observers.clusterWatch,
      clients: new Set([...workload.clients, ...workload.probes, ...this.applications.outside].map(({ name }) => name)),
      bootedByItself: (machine) => this.restarts.booted(machine),
      restart: (processes) =>
        this.restartServers(
          [...this.servers, ...this.applications.outside.map(({ running }) => running)].filter((process) =>
            processes.includes(process),
          ),
        ),
      commands: this.applications.traps,
      pods: this.pods,
      passwordOf: ({ name }) => passwords.get(name) ?? null,
      startTool: (task) => this.startTool(task),
      clusterPassword: clusterPassword(topology),
      syncingMs: () => this.sized?.extendedMs ?? 0,
    };
  }

  private startTool(task: AdminTask): SimProcess {
    this.toolsStarted++;
    const process = this.addClientProcess(
      this.toolsStarted === 1 ? TOOL : `${TOOL}-${this.toolsStarted}`,
      'operator',
      adminProgram(task),
    );
    process.start();
    return process;
  }
}
