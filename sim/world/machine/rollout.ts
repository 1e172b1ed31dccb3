/**
 * The update of one set of pods, by the strategy of its controller.
 *
 * | strategy               | order                                                                                  |
 * |------------------------|----------------------------------------------------------------------------------------|
 * | `rolling`              | from last to first, each pod is terminated and then created again                      |
 * | `rolling` with a surge | a new pod starts first; the old one is terminated once enough other pods are available |
 * | `recreate`             | all pods are terminated, and then all are created again                                |
 * | `operator`             | a pod is updated when it is deleted, and a Kubernetes operator decides when that is    |
 *
 * Invariant: a rolling update never terminates an available pod if more than `unavailableMax` pods would then be
 * unavailable.
 *
 * Source: Kubernetes, "StatefulSets" (update strategies, minimum ready seconds) and "Deployments" (strategy).
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { PodUpdate } from '../../model/topology/platform.ts';
import type { Machine } from './machine.ts';

/** The operations with which a controller observes and changes pods. */
export interface Controller {
  isReady(pod: Machine): boolean;
  /** Whether the pod still awaits replacement by the current update. */
  isOutdated(pod: Machine): boolean;
  /** Whether the pod has power and is not being replaced. */
  isRemovable(pod: Machine): boolean;
  /** Terminates the pod. Once it is gone, `gone` gets a function that creates it again. */
  remove(pod: Machine, gone: (create: (started: () => void) => void) => void): void;
  /** Creates `fresh` as the successor of `old`. */
  add(fresh: Machine, old: Machine, started: () => void): void;
  /** Points a ready pod's DNS names to its address. */
  publish(pod: Machine): void;
  /** Terminates the pod permanently. Returns `false` if it is being replaced. */
  retire(pod: Machine): boolean;
  /** Calls `then` as soon as the controller sees that the condition holds. */
  when(holds: () => boolean, then: () => void): void;
}

export class Rollout {
  private readonly controller: Controller;
  private readonly pods: readonly Machine[];
  private readonly update: PodUpdate;
  private readonly replaced: (pod: Machine) => void;
  /** When each pod was first seen ready, in simulated microseconds. */
  private readonly readySince: Map<Machine, number>;

  /** `replaced` is called for each old pod once its replacement is available. */
  constructor(controller: Controller, pods: readonly Machine[], update: PodUpdate, replaced: (pod: Machine) => void) {
    this.controller = controller;
    this.pods = pods;
    this.update = update;
    this.replaced = replaced;
    this.readySince = new Map(pods.map((pod) => [pod, -Infinity]));
  }

  /**
   * Starts the update, and returns the pods that it will replace. `spares` are the unused pods available for a surge.
   */
  start(spares: readonly Machine[]): readonly Machine[] {
    const { strategy, partition = 0, surgeMax = 0 } = this.update;
    if (strategy === 'onDelete') return [];
    const outdated = this.pods.slice(partition);
    if (strategy === 'operator') for (const pod of outdated) this.awaitDeletion(pod);
    else if (strategy === 'recreate') this.recreate(outdated);
    else if (surgeMax > 0 && spares.length >= outdated.length) this.surge(outdated, spares, surgeMax);
    else this.inPlace(outdated);
    return outdated;
  }

  /** Whether the pod has been ready for `minReadyMs`. */
  private isAvailable(pod: Machine): boolean {
    if (!this.controller.isReady(pod)) {
      this.readySince.delete(pod);
      return false;
    }
    const { now } = pod.kernel;
    const seen = this.readySince.get(pod) ?? now;
    this.readySince.set(pod, seen);
    const restarts = pod.processes.filter(({ starts }) => starts > 1).map(({ startedAt }) => startedAt);
    return now - Math.max(seen, ...restarts) >= (this.update.minReadyMs ?? 0) * MICROS_PER_MS;
  }

  private awaitDeletion(pod: Machine): void {
    const { controller } = this;
    controller.when(
      () => !controller.isOutdated(pod) && controller.isReady(pod),
      () => this.replaced(pod),
    );
  }

  private inPlace(outdated: readonly Machine[]): void {
    const { controller, pods } = this;
    const unavailableMax = Math.max(1, this.update.unavailableMax ?? 1);
    const waiting = [...outdated];
    const mayContinue = (before: Machine | undefined): boolean => {
      const missing = pods.filter((pod) => !this.isAvailable(pod));
      const pod = waiting.at(-1);
      return (
        missing.length < unavailableMax &&
        missing.every((machine) => machine !== before) &&
        (pod === undefined || controller.isRemovable(pod))
      );
    };
    const next = (before?: Machine): void =>
      controller.when(
        () => mayContinue(before),
        () => {
          if (before !== undefined) this.replaced(before);
          const pod = waiting.pop();
          if (pod === undefined) return;
          this.readySince.delete(pod);
          controller.remove(pod, (create) => create(() => next(pod)));
        },
      );
    for (const _ of outdated.slice(0, unavailableMax)) next();
  }

  private recreate(outdated: readonly Machine[]): void {
    const { controller } = this;
    const creations = new Map<Machine, (started: () => void) => void>();
    const createAll = (): void => {
      this.readySince.clear();
      for (const pod of outdated)
        creations.get(pod)?.(() =>
          controller.when(
            () => this.isAvailable(pod),
            () => this.replaced(pod),
          ),
        );
    };
    controller.when(
      () => outdated.every((pod) => controller.isRemovable(pod)),
      () => {
        for (const pod of outdated)
          controller.remove(pod, (create) => {
            if (creations.set(pod, create).size === outdated.length) createAll();
          });
      },
    );
  }

  /** Replaces pods by starting their successors first. Terminating pods do not count against `surgeMax`. */
  private surge(outdated: readonly Machine[], spares: readonly Machine[], surgeMax: number): void {
    const { controller } = this;
    const availableMin = outdated.length - (this.update.unavailableMax ?? 0);
    const pairs = outdated.map((old, index): Succession => ({ old, fresh: spares[index] as Machine })).reverse();
    const uncreated = [...pairs];
    const remaining = new Set(pairs.map(({ old }) => old));
    const unreported = new Set(pairs);
    const advance = (): boolean => {
      for (const { fresh } of pairs) if (controller.isReady(fresh)) controller.publish(fresh);
      const available = new Set(
        [...remaining, ...pairs.map(({ fresh }) => fresh)].filter((pod) => this.isAvailable(pod)),
      );
      for (const old of [...remaining]) {
        const isDispensable = available.size - (available.has(old) ? 1 : 0) >= availableMin;
        if (!isDispensable || !controller.retire(old)) continue;
        remaining.delete(old);
        available.delete(old);
      }
      for (const { old, fresh } of uncreated.splice(0, surgeMax + uncreated.length - remaining.size))
        controller.add(fresh, old, advance);
      for (const pair of [...unreported]) {
        if (remaining.has(pair.old) || !available.has(pair.fresh)) continue;
        unreported.delete(pair);
        this.replaced(pair.old);
      }
      return unreported.size === 0;
    };
    controller.when(
      () => unreported.size === 0 || advance(),
      () => {},
    );
  }
}

interface Succession {
  readonly old: Machine;
  readonly fresh: Machine;
}
