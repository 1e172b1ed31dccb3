/**
 * Faults and actions of container runtimes and operators: terminate a process, replace a container, reboot a machine
 * with a new address, or stop a process so that no restart policy restarts it.
 */
import { VERSION_NAMES, type VersionName, bytes, micros } from '../../engine/index.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import { type Wording, joinMessages, phrase } from '../base/text/phrase.ts';
import { milliseconds, text } from '../base/schema/parameters.ts';
import { ClosureEvent } from '../base/time/simEvent.ts';
import { KIND } from '../base/time/kinds.ts';
import { POD_START_MS } from '../world/machine/pods.ts';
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
import { keepDown, keepOff } from './outages.ts';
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
    resolveProcesses(deps, entry.target as string).map((process) => {
      process.nextLoadMs = numberOf(entry, 'loadMs', 0);
      return {
        targets: [process.name],
        ...terminateOne(deps, process, numberOf(entry, 'graceMs', process.graceMs ?? GRACE_MS), (end) => {
          ends.push(end);
          report(joinMessages(ends));
        }),
      };
    }),
  );
};

const terminateOne = (
  deps: FaultDependencies,
  process: SimProcess,
  graceMs: number,
  ended: (outcome: Wording) => void,
): Omit<ExecutedStep, 'targets'> => {
  const { kernel } = process;
  const since = kernel.now;
  const isRunning = process.state !== 'dead';
  let isOver = false;
  const outage = keepDown(deps, process);
  process.terminateWithin(graceMs, (end, isOutOfTime) => {
    if (isOutOfTime) ended(phrase('strike.outOfTime', { ms: graceMs }));
    else if (end.reason === 'grace') ended(phrase('strike.killed'));
    else if (end.kind === 'exit')
      ended(phrase('strike.endedInTime', { ms: Math.floor((kernel.now - since) / MICROS_PER_MS), status: end.status }));
    if (isOver) outage.undo();
  });
  return {
    ...outage,
    outcome: phrase(isRunning ? 'strike.terminating' : 'strike.notRunning'),
    undo: () => {
      isOver = true;
      if (process.state === 'dead') outage.undo();
    },
  };
};

/**
 * Replaces the container. The new container starts once the old one has exited and the fault has ended, and keeps the
 * data only if it is on a volume.
 */
const recreate = onProcess((process, entry, deps) => {
  const { kernel, proxies = [] } = deps;
  const outage = keepDown(deps, process);
  const graceMs = numberOf(entry, 'graceMs', process.graceMs ?? 0);
  // A proxy, or a container that ignores SIGTERM, keeps serving until it is killed. It is down only while its
  // replacement starts, so `forMs` is counted from its removal if the fault has already ended by then.
  const servesUntilKilled = proxies.includes(process) || process.wrapper?.onStop === 'ignores';
  let awaited = 2;
  const step = (): void => {
    if (--awaited === 0) outage.undo();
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
  if (graceMs > 0 && process.state !== 'dead') process.terminateWithin(graceMs, removed);
  else {
    process.killWithChildren();
    removed();
  }
  return {
    ...outage,
    outcome: phrase(
      proxies.includes(process)
        ? 'strike.replaced'
        : process.keepsData
          ? 'strike.replacedOnVolume'
          : 'strike.replacedWithout',
    ),
    undo: step,
  };
});

/** Terminates the container as in a rolling update, and replaces it with another version. */
const upgrade: KindRow['strike'] = (deps, entry, report) => {
  const to = textOf(entry, 'to') as VersionName;
  return combineStrikes(
    resolveProcesses(deps, entry.target as string).map((process) => {
      const { starts } = process;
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
      const outage = keepDown(deps, process);
      const next = (): void => {
        process.replace();
        outage.undo();
        upgraded();
      };
      if (isRunning) process.terminateWithin(numberOf(entry, 'graceMs', process.graceMs ?? GRACE_MS), next);
      else next();
      return {
        targets: [process.name],
        outcome: phrase(isRunning ? 'strike.terminating' : 'strike.notRunning'),
        reach: outage.reach,
      };
    }),
  );
};

/** Powers the machine off and reboots it with a new address. DNS is updated, but configured addresses become stale. */
const newAddress: KindRow['strike'] = (deps, entry, report) => {
  const machine = resolveMachine(deps, entry.target as string);
  if (machine === null) return null;
  const address = bytes(textOf(entry, 'address'));
  const onTaken = (): void => report(phrase('strike.sameAddress', { address }));
  return {
    targets: [machine.name],
    outcome: phrase('strike.newAddress', { address }),
    ...keepOff(deps, machine, { address, onTaken }),
  };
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
    may: {
      graceMs: milliseconds('grace period before SIGKILL (default: its own, or 10000)', GRACE_MS),
      loadMs: milliseconds(
        'extra time for which the new process loads its data and replies LOADING; a real binary ignores it',
        0,
      ),
    },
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
