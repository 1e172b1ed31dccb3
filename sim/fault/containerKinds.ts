/**
 * Faults and actions of container runtimes and operators: terminate a process, replace a container, reboot a machine
 * with a new address, or stop a process so that no restart policy restarts it.
 */
import { type Bytes, VERSION_NAMES, type VersionName, bytes, micros } from '../../engine/index.ts';
import type { Machine } from '../machine/machine.ts';
import type { SimProcess } from '../machine/simProcess.ts';
import { type Wording, joinMessages, phrase } from '../text/phrase.ts';
import { milliseconds, text } from '../schema/parameters.ts';
import { ClosureEvent } from '../time/simEvent.ts';
import { KIND } from '../time/kinds.ts';
import { POD_START_MS } from '../machine/pods.ts';
import {
  type ExecutedStep,
  type KindRow,
  action,
  combineStrikes,
  fault,
  numberOf,
  onProcess,
  textOf,
} from './injection.ts';
import { resolveMachine, resolveProcesses } from './target.ts';
import type { FaultDependencies } from './faultDependencies.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

/** Kills the process like `docker kill`. It stays down until it is started manually. */
const stop = onProcess((process) => {
  const { starts } = process;
  process.isStoppedByHand = true;
  process.killWithChildren();
  return {
    outcome: phrase('strike.stoppedForGood'),
    reach: { processes: [process], stands: () => process.starts === starts },
  };
});

/** The default grace period between SIGTERM and SIGKILL, as in `docker stop`. */
export const GRACE_MS = 10_000;

/** Terminates the process like `docker stop` or a rolling update. It restarts once it has exited and the fault ends. */
const terminate: KindRow['strike'] = (deps, entry, report) => {
  const ends: Wording[] = [];
  return combineStrikes(
    resolveProcesses(deps, entry.target as string).map((process) => ({
      targets: [process.name],
      ...terminateOne(process, numberOf(entry, 'graceMs', process.graceMs ?? GRACE_MS), (end) => {
        ends.push(end);
        report(joinMessages(ends));
      }),
    })),
  );
};

const terminateOne = (
  process: SimProcess,
  graceMs: number,
  ended: (outcome: Wording) => void,
): Omit<ExecutedStep, 'targets'> => {
  const { kernel, starts, isStoppedByHand: wasStopped } = process;
  const since = kernel.now;
  const isRunning = process.state !== 'dead';
  let isOver = false;
  process.isStoppedByHand = true;
  process.terminateWithin(graceMs, (end, isOutOfTime) => {
    if (isOutOfTime) ended(phrase('strike.outOfTime', { ms: graceMs }));
    else if (end.reason === 'grace') ended(phrase('strike.killed'));
    else if (end.kind === 'exit')
      ended(phrase('strike.endedInTime', { ms: Math.floor((kernel.now - since) / MICROS_PER_MS), status: end.status }));
    if (isOver) restartUnlessStopped(process, wasStopped);
  });
  return {
    outcome: phrase(isRunning ? 'strike.terminating' : 'strike.notRunning'),
    reach: { processes: [process], stands: () => process.starts === starts },
    undo: () => {
      isOver = true;
      if (process.state === 'dead') restartUnlessStopped(process, wasStopped);
    },
  };
};

/**
 * Replaces the container. The new container starts once the old one has exited and the fault has ended, and keeps the
 * data only if it is on a volume.
 */
const recreate = onProcess((process, entry, { kernel, proxies = [] }) => {
  const { starts } = process;
  const wasStopped = process.isStoppedByHand;
  const graceMs = numberOf(entry, 'graceMs', process.graceMs ?? 0);
  // A proxy, or a container that ignores SIGTERM, keeps serving until it is killed. It is down only while its
  // replacement starts, so `forMs` is counted from its removal if the fault has already ended by then.
  const servesUntilKilled = proxies.includes(process) || process.wrapper?.onStop === 'ignores';
  let awaited = 2;
  const step = (): void => {
    if (--awaited === 0) restartUnlessStopped(process, wasStopped);
  };
  const removed = (): void => {
    process.replace();
    const startMs = awaited === 1 && servesUntilKilled ? (entry.forMs ?? 0) : 0;
    if (startMs === 0) step();
    else
      kernel.schedule(
        new ClosureEvent(KIND.plan, 0, 0, 0, step),
        micros(kernel.now + Math.floor(startMs * MICROS_PER_MS)),
      );
  };
  process.isStoppedByHand = true;
  if (graceMs > 0 && process.state !== 'dead') process.terminateWithin(graceMs, removed);
  else {
    process.killWithChildren();
    removed();
  }
  return {
    outcome: phrase(
      proxies.includes(process)
        ? 'strike.replaced'
        : process.keepsData
          ? 'strike.replacedOnVolume'
          : 'strike.replacedWithout',
    ),
    reach: { processes: [process], stands: () => process.starts === starts },
    undo: step,
  };
});

/** Restarts a dead process, unless it had been stopped manually before the fault or its machine is off. */
export const restartUnlessStopped = (process: SimProcess, wasStopped: boolean): void => {
  process.isStoppedByHand = wasStopped;
  if (!wasStopped && process.state === 'dead' && process.machine.isUp) process.start();
};

/** Terminates the container as in a rolling update, and replaces it with another version. */
const upgrade: KindRow['strike'] = (deps, entry, report) => {
  const to = textOf(entry, 'to') as VersionName;
  return combineStrikes(
    resolveProcesses(deps, entry.target as string).map((process) => {
      const { starts, isStoppedByHand: wasStopped } = process;
      const isRunning = process.state !== 'dead';
      // The new version applies from the next start. The running process is unaffected.
      process.version = to;
      const upgraded = (): void => report(phrase('strike.upgraded', { version: to }));
      if (deps.pods.isPod(process.machine)) {
        const isReplaced = deps.pods.replace(process.machine, POD_START_MS, upgraded);
        return {
          targets: [process.name],
          outcome: phrase(isReplaced ? 'strike.terminating' : 'strike.notRunning'),
          reach: { machines: [process.machine], stands: () => process.starts === starts },
        };
      }
      const next = (): void => {
        process.replace();
        restartUnlessStopped(process, wasStopped);
        upgraded();
      };
      process.isStoppedByHand = true;
      if (isRunning) process.terminateWithin(numberOf(entry, 'graceMs', process.graceMs ?? GRACE_MS), next);
      else next();
      return {
        targets: [process.name],
        outcome: phrase(isRunning ? 'strike.terminating' : 'strike.notRunning'),
        reach: { processes: [process], stands: () => process.starts === starts },
      };
    }),
  );
};

/** Powers the machine off and reboots it with a new address. DNS is updated, but configured addresses become stale. */
const newAddress: KindRow['strike'] = (deps, entry, report) => {
  const machine = resolveMachine(deps, entry.target as string);
  if (machine === null) return null;
  const address = bytes(textOf(entry, 'address'));
  machine.power();
  return {
    targets: [machine.name],
    outcome: phrase('strike.newAddress', { address }),
    reach: { machines: [machine], stands: () => !machine.isUp },
    undo: () => {
      if (!bootAtAddress(deps, machine, address)) report(phrase('strike.sameAddress', { address }));
    },
  };
};

/** Boots the machine with a new address. Returns false, keeping the old address, if the new one is taken. */
const bootAtAddress = (deps: FaultDependencies, machine: Machine, address: Bytes): boolean => {
  if (machine.isUp) return true;
  const { network } = deps;
  const isFree = network.stackAt(machine.stack, address) === null;
  if (isFree) network.names.move(machine.address, address);
  machine.boot(isFree ? address : machine.address);
  deps.bootedByItself(machine);
  return isFree;
};

export const CONTAINER_KINDS: readonly KindRow[] = [
  fault('recreate', recreate, {
    says: 'Replaces the container. The new one starts after forMs and keeps the data only if it is on a volume.',
    may: {
      graceMs: milliseconds(
        'grace period for the old container after SIGTERM (default: its own, or killed immediately)',
        GRACE_MS,
      ),
    },
  }),
  fault('newAddress', newAddress, {
    says: 'Powers the machine off and brings it back with a different address.',
    needs: { address: text('the new address') },
    example: { with: { address: '10.0.9.9' } },
  }),
  fault('terminate', terminate, {
    says: 'Sends SIGTERM, then SIGKILL after graceMs, like docker stop or a rolling update. A new process starts after forMs.',
    label: 'Terminate the process (SIGTERM)',
    may: { graceMs: milliseconds('grace period before SIGKILL (default: its own, or 10000)', GRACE_MS) },
  }),
  action('upgrade', upgrade, {
    says: 'Upgrades or downgrades the container to another version of Redis or Valkey. The data is kept only if it is on a volume.',
    needs: { to: text('the new version', VERSION_NAMES) },
    may: { graceMs: milliseconds('grace period for the old container (default: its own, or 10000)', GRACE_MS) },
    example: { with: { to: 'redis-8.2' } },
  }),
  action('stop', stop, {
    says: 'Kills the process with SIGKILL, like docker kill, so that no restart policy restarts it. Use terminate for SIGTERM, which lets it save first.',
  }),
];
