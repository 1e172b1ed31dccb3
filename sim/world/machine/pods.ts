/**
 * Deletes, recreates and scales pods. The kubelet terminates a pod's containers, and a new pod with the same name and
 * volumes starts at a new address. A machine that is not a pod is treated as a pod outside any set, with the default
 * grace period.
 *
 * Invariant: a pod has at most one replacement in progress, and its processes restart only in the new pod.
 *
 * Source: Kubernetes, "Pod Lifecycle", "StatefulSets: rolling updates", "Safely Drain a Node", "Disruptions" and
 * "Nodes: heartbeats".
 */
import { type Bytes, bytes, micros } from '../../../engine/index.ts';
import { parseServerName } from '../client/redisClient.ts';
import type { Network } from '../net/network.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';
import { ClosureEvent } from '../../base/time/simEvent.ts';
import { addressAt } from '../../model/topology/addresses.ts';
import { evictedAfterMs, leavesLostNode } from '../../model/topology/platform.ts';
import type { MachineSpec, ProcessSpec, Topology } from '../../model/topology/topology.ts';
import { Heartbeats } from './heartbeats.ts';
import { Kubelet, SHUTDOWN_MS_MIN } from './kubelet.ts';
import type { Machine } from './machine.ts';
import { type Controller, Rollout } from './rollout.ts';
import type { SimProcess } from './simProcess.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

const GRACE_MS_DEFAULT = 30_000;
/** The interval at which a controller checks whether a pod is ready. */
const POLL_INTERVAL_MS = 1000;
/** The time to set up a pod's sandbox, volumes and containers, with the images already pulled. */
export const POD_START_MS = 2000;
/** The retry interval for an eviction that the disruption budget forbids. */
const EVICT_EVERY_MS = 5000;

interface PodRecord {
  readonly machine: Machine;
  readonly spec: MachineSpec;
  /** The machine's kubelet, or null if the machine has no probes, hooks, sidecars or init containers. */
  readonly kubelet: Kubelet | null;
  /** The DNS names of the pod's processes. */
  readonly names: readonly string[];
  isAway: boolean;
  /**
   * Whether the pod is currently not part of its StatefulSet or Deployment: it is reserved for a scale-up or an
   * update's extra pod (`maxSurge`), was removed by a scale-down, or was replaced by a pod of another name.
   */
  isSpare: boolean;
  /** When the current pod was created, in simulated microseconds. */
  createdAt: number;
  readonly addresses: Bytes[];
}

interface Service {
  members: readonly PodRecord[];
  /** The addresses that the Service routes to, joined by commas. */
  listed: string;
  readonly isByLabel?: true;
}

/** A pod as the API server shows it. */
export interface PodStatus {
  /** The pod's phase. On a lost node, it is `running` until eviction, then `terminating` until the node is back. */
  readonly phase: 'pending' | 'running' | 'terminating';
  readonly isReady: boolean;
  /** Whether an update has yet to replace the pod. */
  readonly isOutdated: boolean;
  /** When the pod was created, in simulated microseconds. */
  readonly createdAt: number;
  /** The addresses that the pods of this name have had. */
  readonly addresses: readonly Bytes[];
}

export class Pods {
  readonly heartbeats: Heartbeats = new Heartbeats();
  private readonly kernel: Kernel;
  private readonly network: Network;
  /** The pods, in topology order. */
  private readonly members: readonly PodRecord[];
  private readonly services: Map<string, Service> = new Map();
  /** The pods that an update has yet to replace, with the update's start time and the time a new pod takes to start. */
  private readonly outdated: Map<Machine, { readonly since: number; readonly startMs: number }> = new Map();
  /** The number of pods that each StatefulSet was scaled to, by its name. */
  private readonly sizes: Map<string, number> = new Map();
  private readonly refusesOldAddresses: boolean;
  private addresses = 0;

  constructor(
    kernel: Kernel,
    network: Network,
    { machines, processes, refusesOldAddresses = false }: Topology,
    machineOf: (name: string) => Machine | undefined,
  ) {
    this.kernel = kernel;
    this.network = network;
    this.refusesOldAddresses = refusesOldAddresses;
    this.members = machines.flatMap((spec) => {
      const machine = machineOf(spec.name);
      const hasAgent = processes.some(
        ({ machine: name, probes, preStop, sidecar, entrypoint }) =>
          name === spec.name && (probes ?? preStop ?? sidecar ?? entrypoint?.script?.init?.[0]) !== undefined,
      );
      if (machine === undefined) return [];
      const isAway = spec.pod?.isSpare === true;
      if (isAway) machine.leave();
      return [
        {
          machine,
          spec,
          isAway,
          isSpare: isAway,
          createdAt: 0,
          addresses: [machine.address],
          names: processes.flatMap((process) =>
            process.machine === spec.name ? [process.name, ...process.aliases] : [],
          ),
          kubelet: hasAgent
            ? new Kubelet(machine, spec.pod?.graceMs ?? GRACE_MS_DEFAULT, (places) => this.readyEndpoints(places))
            : null,
        },
      ];
    });
    for (const { machine, spec } of this.members)
      if (spec.pod !== undefined) kernel.offer({ kind: 'pod', name: spec.name, read: () => this.stateName(machine) });
  }

  private stateName(machine: Machine): string {
    const status = this.statusOf(machine);
    if (status === null) return 'absent';
    return status.phase === 'running' ? (status.isReady ? 'ready' : 'notReady') : status.phase;
  }

  /** Called when the deployment starts. From then on, services track their pods. */
  begin(): void {
    if (this.services.size > 0) this.trackServices();
  }

  private trackServices(): void {
    this.route();
    this.after(POLL_INTERVAL_MS, () => this.trackServices());
  }

  private route(): void {
    for (const [name, service] of this.services) {
      const addresses = service.members
        .filter((member) => this.seemsReady(member))
        .map(({ machine }) => machine.address);
      if (addresses.join() === service.listed) continue;
      service.listed = addresses.join();
      this.network.names.list(bytes(name), addresses);
    }
  }

  /** Returns a pod's readiness as the control plane sees it, which notices a lost node only after a delay. */
  private seemsReady({ machine }: PodRecord): boolean {
    return this.heartbeats.assumedReady(machine) ?? this.isReady(machine);
  }

  /** Updates the nodes' heartbeat state. Call it whenever a machine may have lost or regained its power or links. */
  noticeNodes(): void {
    const { heartbeats } = this;
    for (const member of this.members) {
      const { machine, spec, isAway } = member;
      const isSilent = !isAway && (!machine.isUp || (spec.pod !== undefined && heartbeats.isCutOff(machine)));
      if (isSilent === heartbeats.isSilent(machine)) continue;
      if (isSilent) {
        heartbeats.fallSilent(machine, !machine.isUp || this.isReady(machine));
        if (leavesLostNode(spec.pod) && this.inSet(spec.pod.set).some(({ isSpare }) => isSpare))
          this.after(evictedAfterMs(spec.pod), () => this.replaceElsewhere(member));
        continue;
      }
      const wasEvicted = heartbeats.isEvicted(machine, spec.pod);
      heartbeats.hear(machine);
      // The node is reachable again, so its kubelet now learns that the pod was evicted, and removes it.
      if (wasEvicted && member.isSpare) this.remove(machine, () => {});
      else if (wasEvicted) this.replace(machine, POD_START_MS, () => {});
    }
  }

  /** Starts a Deployment's new pod on another node. The evicted pod keeps running if it has power. */
  private replaceElsewhere(old: PodRecord): void {
    const { heartbeats } = this;
    if (old.isSpare || !heartbeats.isEvicted(old.machine, old.spec.pod)) return;
    const set = this.inSet(old.spec.pod?.set ?? '');
    const free = set.filter(({ isSpare, isAway, machine }) => isSpare && isAway && !heartbeats.isCutOff(machine));
    const fresh = free.find(({ machine }) => machine.name.startsWith(old.machine.name)) ?? free[0];
    if (fresh === undefined) return;
    old.isSpare = true;
    fresh.isSpare = false;
    const controller = this.controller(set, POD_START_MS);
    controller.add(fresh.machine, old.machine, () =>
      controller.when(
        () => this.isReady(fresh.machine),
        () => this.publish(set, fresh),
      ),
    );
  }

  /** Returns the pod's status as the API server shows it, or null if the pod does not currently exist. */
  statusOf(machine: Machine): PodStatus | null {
    const member = this.memberOf(machine);
    if (member === null) return null;
    const { isAway, isSpare, spec, createdAt, addresses } = member;
    const isEnding = isAway
      ? machine.processes.some(({ state }) => state !== 'dead')
      : this.heartbeats.isEvicted(machine, spec.pod);
    if (isAway && isSpare && !isEnding) return null;
    return {
      phase: isEnding ? 'terminating' : isAway ? 'pending' : 'running',
      isReady: this.seemsReady(member),
      isOutdated: this.isOutdated(member),
      createdAt,
      addresses,
    };
  }

  private isOutdated({ machine, createdAt }: PodRecord): boolean {
    return createdAt <= (this.outdated.get(machine)?.since ?? -1);
  }

  /** Returns the desired number of pods in this pod's StatefulSet or Deployment. */
  sizeOf(machine: Machine): number {
    const set = this.memberOf(machine)?.spec.pod?.set ?? '';
    return this.sizes.get(set) ?? this.inSet(set).filter(({ spec }) => spec.pod?.isSpare !== true).length;
  }

  /** Makes Service `name` select these pods, as a label does. A recreated pod loses the label and is deselected. */
  select(name: string, machines: readonly Machine[]): void {
    const members = machines.flatMap((machine) => this.memberOf(machine) ?? []);
    const { names } = this.network;
    const addresses = machines.map(({ address }) => address);
    this.services.set(name, { members, listed: this.services.get(name)?.listed ?? '', isByLabel: true });
    const record = names.find(bytes(name));
    if (record !== null && addresses.length > 0 && addresses.join() !== record.addresses.join())
      names.set(bytes(name), addresses, record.ttlMicros);
    this.route();
  }

  /** The pods that a service selects, ready or not. */
  selected(name: string): readonly Machine[] {
    return (this.services.get(name)?.members ?? []).map(({ machine }) => machine);
  }

  /** Registers a process of the deployment. Its Kubernetes probes and hooks apply from its first start. */
  watch(process: SimProcess, spec: ProcessSpec): void {
    const member = this.memberOf(process.machine);
    member?.kubelet?.watch(process, spec);
    if (member?.isAway === true) process.isStoppedByHand = true;
    if (member === null) return;
    for (const name of spec.services ?? []) {
      const known = this.services.get(name)?.members ?? [];
      this.services.set(name, {
        members: [...known, member],
        listed: [...known, member].map(({ machine }) => machine.address).join(),
      });
    }
  }

  /**
   * Returns `spec` as its pod's start script would configure it now: the original address of each pod that has moved is
   * replaced by that pod's current address.
   */
  withCurrentAddresses(spec: ProcessSpec): ProcessSpec {
    const moved = new Map(
      this.members
        .filter(({ machine, spec: { address, pod } }) => pod !== undefined && machine.address !== address)
        .map(({ machine, spec: { address } }) => [address, machine.address] as const),
    );
    if (moved.size === 0 || this.members.find(({ spec: { name } }) => name === spec.machine)?.spec.pod === undefined)
      return spec;
    const now = (word: string): string => moved.get(word) ?? word;
    const { entrypoint, directives } = spec;
    const ask = entrypoint?.ask;
    return {
      ...spec,
      directives: directives.map((words) => words.map(now)),
      ...(entrypoint === undefined || ask === undefined || ask === null
        ? {}
        : {
            entrypoint: {
              ...entrypoint,
              ask: { ...ask, sentinels: ask.sentinels.map((place) => place.replace(/^[^:]+/, now)) },
            },
          }),
    };
  }

  /** Filters `host:port` addresses to those whose pods a service considers ready. */
  readyEndpoints(places: readonly string[]): readonly string[] {
    return places.filter((place) => {
      const { host } = parseServerName(place);
      const addresses = this.network.names.find(host)?.addresses ?? [host];
      return this.members.some((member) => addresses.includes(member.machine.address) && this.seemsReady(member));
    });
  }

  /**
   * Returns all pods of the StatefulSets that these machines belong to, grouped by set. A machine that is in no set
   * forms its own group.
   */
  setsOf(machines: readonly Machine[]): readonly (readonly Machine[])[] {
    const asked = machines.flatMap((machine) => this.memberOf(machine) ?? []);
    const sets = [...new Set(asked.map(({ spec }) => spec.pod?.set))];
    return sets.flatMap((set): readonly (readonly Machine[])[] =>
      set === undefined
        ? asked.filter(({ spec }) => spec.pod === undefined).map(({ machine }) => [machine])
        : [this.inSet(set).map(({ machine }) => machine)],
    );
  }

  /** Returns the pods on the same hosts as these machines. */
  podsOnSameHosts(machines: readonly Machine[]): readonly Machine[] {
    const hosts = machines.map((machine) => this.hostOf(machine));
    return this.members
      .filter(({ machine, isSpare }) => !isSpare && hosts.includes(this.hostOf(machine)))
      .map(({ machine }) => machine);
  }

  isSpare(machine: Machine): boolean {
    return this.memberOf(machine)?.isSpare === true;
  }

  isPod(machine: Machine): boolean {
    return this.memberOf(machine)?.spec.pod !== undefined;
  }

  isReady(machine: Machine): boolean {
    const member = this.memberOf(machine);
    if (member === null || member.isAway || !machine.isUp) return false;
    return machine.processes.every((process) =>
      member.kubelet === null ? process.state !== 'dead' : member.kubelet.isReady(process),
    );
  }

  /**
   * Replaces a pod. Returns `false` if it has no power or is already being replaced. Calls `replaced` when the new
   * pod's containers start.
   */
  replace(machine: Machine, startMs: number, replaced: () => void): boolean {
    return this.removeForNow(machine, startMs, (create) => create(replaced));
  }

  /** Replaces a pod to apply its pending update, as an operator does. */
  replaceOutdated(machine: Machine): boolean {
    return this.replace(machine, this.outdated.get(machine)?.startMs ?? POD_START_MS, () => {});
  }

  /** Removes a pod, and then calls `gone` with a function that recreates the pod. */
  private removeForNow(machine: Machine, startMs: number, gone: Parameters<Controller['remove']>[1]): boolean {
    const starting = machine.processes.filter(({ isStoppedByHand }) => !isStoppedByHand);
    return this.remove(machine, (member) =>
      gone((started) =>
        this.when(
          () => this.mayCreate(member),
          POLL_INTERVAL_MS,
          () =>
            this.after(startMs, () => {
              this.create(member, starting);
              started();
            }),
        ),
      ),
    );
  }

  /** Returns whether a missing pod may be created. With `OrderedReady`, all pods before it must be ready. */
  private mayCreate(member: PodRecord): boolean {
    const set = member.spec.pod?.isOrdered === true ? this.inSet(member.spec.pod.set) : [];
    return set.slice(0, set.indexOf(member)).every((pod) => pod.isSpare || this.seemsReady(pod));
  }

  /**
   * Scales a StatefulSet to `count` pods. Pods are added in order, each once the previous one is ready, and removed in
   * reverse order. Calls `changed` for each pod once it is ready or removed.
   */
  scale(
    set: readonly Machine[],
    count: number,
    startMs: number,
    changed: (machine: Machine) => void,
  ): readonly Machine[] {
    const all = set.flatMap((machine) => this.memberOf(machine) ?? []);
    this.sizes.set(all[0]?.spec.pod?.set ?? '', Math.min(count, all.length));
    // List the existing pods first. After a rolling update with `maxSurge`, they may not be the first in the set.
    const members = [...all.filter(({ isSpare }) => !isSpare), ...all.filter(({ isSpare }) => isSpare)];
    const coming = members.slice(0, count).filter(({ isAway }) => isAway);
    const going = members
      .slice(count)
      .filter(({ isAway }) => !isAway)
      .reverse();
    const add = ([member, ...others]: readonly PodRecord[]): void => {
      if (member === undefined) return;
      this.after(startMs, () => {
        this.create(member, member.machine.processes);
        this.when(
          () => this.isReady(member.machine),
          POLL_INTERVAL_MS,
          () => {
            changed(member.machine);
            add(others);
          },
        );
      });
    };
    const take = ([member, ...others]: readonly PodRecord[]): void => {
      if (member === undefined) return;
      this.remove(member.machine, () => {
        member.isSpare = true;
        changed(member.machine);
        take(others);
      });
    };
    add(coming);
    take(going);
    return [...coming, ...going].map(({ machine }) => machine);
  }

  /**
   * Terminates the pod's containers and calls `gone` once the pod is removed. Returns `false` if it has no power or is
   * already removed.
   */
  private remove(machine: Machine, gone: (member: PodRecord) => void): boolean {
    const member = this.memberOf(machine);
    if (member === null || member.isAway || !machine.isUp) return false;
    member.isAway = true;
    this.heartbeats.hear(machine);
    const { processes } = machine;
    const living = new Set(processes.filter(({ state }) => state !== 'dead'));
    const leave = (): void => {
      machine.leave();
      if (this.refusesOldAddresses) this.network.refusing.add(machine.address);
      for (const process of processes) process.replace();
      gone(member);
    };
    for (const process of processes) process.isStoppedByHand = true;
    if (living.size === 0) leave();
    for (const process of [...living]) {
      const ended = (): void => {
        living.delete(process);
        if (living.size === 0) leave();
      };
      const graceMs = process.graceMs ?? member.spec.pod?.graceMs ?? GRACE_MS_DEFAULT;
      if (member.kubelet === null) process.terminateWithin(Math.max(SHUTDOWN_MS_MIN, graceMs), ended);
      else member.kubelet.end(process, ended);
    }
    return true;
  }

  /** Whether an update would replace no pod of this set: its strategy is `onDelete`, or `partition` exempts all. */
  isHeldBack(set: readonly Machine[]): boolean {
    const members = set.flatMap((machine) => this.memberOf(machine) ?? []).filter(({ isSpare }) => !isSpare);
    const { strategy, partition = 0 } = members[0]?.spec.pod?.update ?? {};
    return strategy === 'onDelete' || (partition > 0 && partition >= members.length);
  }

  /**
   * Updates a StatefulSet or Deployment by its update strategy. Returns the pods that will be replaced: none while an
   * earlier update is running. Calls `replaced` for each of them once its replacement is available.
   */
  update(set: readonly Machine[], startMs: number, replaced: (machine: Machine) => void): readonly Machine[] {
    if (set.some((machine) => this.outdated.has(machine))) return [];
    const members = set.flatMap((machine) => this.memberOf(machine) ?? []);
    const present = members.filter(({ isSpare }) => !isSpare).map(({ machine }) => machine);
    const update = members[0]?.spec.pod?.update ?? { strategy: 'rolling' };
    for (const machine of present) this.outdated.set(machine, { since: this.kernel.now, startMs });
    const outdated = new Rollout(this.controller(members, startMs), present, update, (machine) => {
      this.outdated.delete(machine);
      replaced(machine);
    }).start(set.filter((machine) => !present.includes(machine)));
    for (const machine of present) if (!outdated.includes(machine)) this.outdated.delete(machine);
    return outdated;
  }

  private controller(set: readonly PodRecord[], startMs: number): Controller {
    const memberOf = (pod: Machine): PodRecord => set.find(({ machine }) => machine === pod) as PodRecord;
    return {
      isReady: (pod) => this.isReady(pod) && this.seemsReady(memberOf(pod)),
      isOutdated: (pod) => this.isOutdated(memberOf(pod)),
      isRemovable: (pod) => pod.isUp && !memberOf(pod).isAway,
      remove: (pod, gone) => this.removeForNow(pod, startMs, gone),
      add: (fresh, old, started) =>
        this.after(startMs, () =>
          // An earlier update may still be terminating this pod.
          this.when(
            () => fresh.processes.every(({ state }) => state === 'dead'),
            POLL_INTERVAL_MS,
            () => {
              fresh.leave();
              for (const [index, process] of old.processes.entries()) fresh.processes[index]?.succeed(process);
              this.create(memberOf(fresh), fresh.processes);
              started();
            },
          ),
        ),
      publish: (pod) => this.publish(set, memberOf(pod)),
      retire: (pod) => {
        const member = memberOf(pod);
        if (member.isAway) return false;
        this.remove(pod, () => {});
        // Prevent the processes from restarting, even if the node has no power now and boots later.
        for (const process of pod.processes) process.isStoppedByHand = true;
        this.heartbeats.hear(pod);
        member.isAway = true;
        member.isSpare = true;
        this.publish(set, member);
        return true;
      },
      when: (holds, then) => this.when(holds, POLL_INTERVAL_MS, then),
    };
  }

  /**
   * Updates the DNS records of a pod's names: adds its address, and drops those of pods that have left the set. Never
   * empties a record.
   */
  private publish(set: readonly PodRecord[], member: PodRecord): void {
    const { names } = this.network;
    const gone = set.filter(({ isSpare }) => isSpare).map(({ machine }) => machine.address);
    for (const name of member.names) {
      const record = names.find(bytes(name));
      if (record === null) continue;
      const addresses = [...new Set([...record.addresses, member.machine.address])].filter(
        (one) => !gone.includes(one),
      );
      if (addresses.length > 0 && addresses.join() !== record.addresses.join())
        names.set(bytes(name), addresses, record.ttlMicros);
    }
    this.route();
  }

  /** Returns whether the pod's disruption budget allows no eviction even when all pods are ready. */
  isPinned(machine: Machine): boolean {
    return this.memberOf(machine)?.spec.pod?.awayMax === 0;
  }

  /** Replaces a pod as soon as the disruption budget of its set allows. */
  evict(machine: Machine, startMs: number, replaced: () => void): void {
    const { set, awayMax } = this.memberOf(machine)?.spec.pod ?? {};
    const isAllowed = (): boolean =>
      set === undefined ||
      awayMax === undefined ||
      this.inSet(set).filter((pod) => !pod.isSpare && !this.isReady(pod.machine)).length < awayMax;
    this.when(isAllowed, EVICT_EVERY_MS, () => this.replace(machine, startMs, replaced));
  }

  private create(member: PodRecord, starting: readonly SimProcess[]): void {
    const { machine, spec } = member;
    const address = spec.pod?.keepsAddress === true ? machine.address : this.freeAddress(machine);
    this.network.names.move(machine.address, address);
    this.network.refusing.delete(address);
    machine.boot(address);
    for (const process of starting) {
      process.isStoppedByHand = false;
      if (process.state === 'dead') process.start();
    }
    member.isAway = false;
    member.isSpare = false;
    member.createdAt = this.kernel.now;
    member.addresses.push(machine.address);
    for (const service of this.services.values())
      if (service.isByLabel === true) service.members = service.members.filter((pod) => pod !== member);
    this.noticeNodes();
  }

  /** Returns an address for a new pod. An address is not reused while unused addresses remain. */
  private freeAddress(machine: Machine): Machine['address'] {
    for (;;) {
      const address = bytes(addressAt(this.members.length + this.addresses++));
      if (this.network.stackAt(machine.stack, address) === null) return address;
    }
  }

  private memberOf(machine: Machine): PodRecord | null {
    return this.members.find((member) => member.machine === machine) ?? null;
  }

  private hostOf(machine: Machine): string {
    return this.memberOf(machine)?.spec.host ?? machine.name;
  }

  private inSet(set: string): readonly PodRecord[] {
    return this.members.filter(({ spec }) => spec.pod?.set === set);
  }

  private when(holds: () => boolean, everyMs: number, then: () => void): void {
    if (holds()) then();
    else this.after(everyMs, () => this.when(holds, everyMs, then));
  }

  private after(delayMs: number, then: () => void): void {
    this.kernel.schedule(
      new ClosureEvent(KIND.plan, 0, 0, 0, then),
      micros(this.kernel.now + Math.floor(delayMs * MICROS_PER_MS)),
    );
  }
}
