/**
 * Keeps a process down or paused, or a machine off, on behalf of a step. Steps of different kinds share these effects: a process
 * restarts, and a machine boots, only when the last step that keeps it down has ended. A manual start or boot overrides
 * the steps that came before it.
 */
import type { Bytes } from '../../engine/index.ts';
import type { Machine } from '../world/machine/machine.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import type { FaultDependencies } from './faultDependencies.ts';
import type { ExecutedStep } from './injection.ts';

/** What an outage contributes to the result of its step. */
type Outage = Required<Pick<ExecutedStep, 'reach' | 'isActive' | 'undo'>>;

/**
 * Suspends the restart policy of a process that is about to be ended. `undo` restarts the process if it is dead, unless
 * another step keeps it down, it had been stopped manually before, or its machine is off.
 */
export const keepDown = ({ holds }: FaultDependencies, process: SimProcess): Outage => {
  const { starts } = process;
  const stands = (): boolean => process.starts === starts;
  const hold = holds.take(process, 'down', process.isStoppedByHand, stands);
  process.isStoppedByHand = true;
  return {
    reach: { processes: [process], stands },
    isActive: () => stands() && !hold.isSuperseded(),
    undo: () => {
      if (hold.release().length > 0) return;
      const wasStopped = hold.first;
      process.isStoppedByHand = wasStopped;
      if (!wasStopped && process.state === 'dead' && process.machine.isUp) process.start();
    },
  };
};

/** Pauses a process. `undo` resumes it, unless another step keeps it paused. */
export const keepPaused = ({ holds }: FaultDependencies, process: SimProcess): Outage => {
  process.pause();
  const { starts } = process;
  // A pause ends with its process, and does not apply to the next start.
  const isPaused = (): boolean => process.state === 'paused' && process.starts === starts;
  const hold = holds.take(process, 'pause', null, isPaused);
  return {
    reach: { processes: [process] },
    isActive: () => isPaused() && !hold.isSuperseded(),
    undo: () => {
      if (hold.release().length === 0) process.resume();
    },
  };
};

/** A machine's change of address at its next boot. `onTaken` is called instead if another machine has that address. */
interface AddressChange {
  readonly address: Bytes;
  onTaken(): void;
}

/**
 * Cuts a machine's power. `undo` boots the machine, unless another step keeps it off. The latest change of address
 * during the outage applies.
 */
export const keepOff = (deps: FaultDependencies, machine: Machine, change?: AddressChange): Outage => {
  machine.power();
  const losses = machine.powerLosses.length;
  const stands = (): boolean => !machine.isUp;
  const isSameOutage = (): boolean => stands() && machine.powerLosses.length === losses;
  const hold = deps.holds.take<{ change?: AddressChange }>(machine, 'off', {}, isSameOutage);
  if (change !== undefined) hold.first.change = change;
  return {
    reach: { machines: [machine], stands },
    isActive: () => stands() && !hold.isSuperseded(),
    undo: () => {
      if (hold.release().length === 0 && !machine.isUp) boot(deps, machine, hold.first.change);
    },
  };
};

const boot = (deps: FaultDependencies, machine: Machine, change: AddressChange | undefined): void => {
  const { network } = deps;
  const isMoved = change !== undefined && network.stackAt(machine.stack, change.address) === null;
  if (isMoved) network.names.move(machine.address, change.address);
  machine.boot(isMoved ? change.address : machine.address);
  deps.bootedByItself(machine);
  if (!isMoved) change?.onTaken();
};
