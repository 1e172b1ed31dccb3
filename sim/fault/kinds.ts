/** Every fault and action that a plan can use. Faults end at the recovery phase. Actions are manual and permanent. */
import { bytes } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import { phrase } from '../base/text/phrase.ts';
import type { PlanEntry } from '../model/scenario.ts';
import { type CommandWord, isNodeIdOf, resolveArgv } from '../base/schema/commandWords.ts';
import { CLUSTER_KINDS } from './clusterKinds.ts';
import { COMMAND_KIND } from './commandKind.ts';
import { CONTAINER_KINDS } from './containerKinds.ts';
import { DISK_KINDS } from './diskKinds.ts';
import { LINK_KINDS } from './linkKinds.ts';
import { DNS_KINDS } from './dnsKinds.ts';
import { command, flag, number, target } from '../base/schema/parameters.ts';
import { keepDown, keepOff, keepPaused } from './outages.ts';
import { POD_KINDS } from './podKinds.ts';
import { PlanError } from './planError.ts';
import {
  type KindRow,
  type OutcomeReporter,
  action,
  fault,
  isUnauthenticated,
  numberOf,
  onMachine,
  onProcess,
  textOf,
} from './injection.ts';
import { resolveProcess, resolveProcesses } from './target.ts';
import type { FaultDependencies } from './faultDependencies.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

export type { KindRow } from './injection.ts';

/** The largest clock jump: ten years, enough for a certificate to expire. */
const CLOCK_MS_MAX = 315_360_000_000;
const PPM_MAX = 500_000;

/** Returns the drift that is furthest from 0. Of two that are equally far, the later one applies. */
const strongestDrift = (ppms: readonly number[]): number =>
  ppms.reduce((strongest, ppm) => (Math.abs(ppm) >= Math.abs(strongest) ? ppm : strongest), 0);

const silenceClients = ({ commands, proxies = [] }: FaultDependencies, { machine, node }: SimProcess): void => {
  for (const socket of machine.stack.sockets) {
    const peer = socket.node === node ? socket.out?.receiver : undefined;
    if (peer === undefined) continue;
    if (commands.senders.includes(peer.nodeName) || proxies.some((proxy) => proxy.node === peer.node)) peer.silence();
  }
};

const startAll = (machine: SimProcess['machine']): number => {
  let started = 0;
  for (const process of machine.processes) {
    if (process.state !== 'dead') continue;
    process.isStoppedByHand = false;
    process.start();
    started++;
  }
  return started;
};

/**
 * Wraps `report` so that a connection closed after a command such as SHUTDOWN counts as success only if the server
 * exited. A kill or a connection reset would close it too.
 */
const confirmingExit = (process: SimProcess, report: OutcomeReporter): OutcomeReporter => {
  const before = process.lastEnd;
  return (outcome, isRefused, reply) => {
    const end = process.lastEnd;
    if (typeof outcome === 'string' || outcome.code !== 'strike.closed') report(outcome, isRefused, reply);
    else if (end !== before && end?.kind === 'exit') report(phrase('strike.exited', { status: end.status }));
    else report(phrase('strike.noAnswer'), true);
  };
};

/** Sends one command to the target as the operator, who knows its password. */
const sendingCommand =
  (argv: (deps: FaultDependencies, entry: PlanEntry) => readonly string[] | null): KindRow['strike'] =>
  (deps, entry, report) => {
    const process = resolveProcess(deps, entry.target as string);
    const words = argv(deps, entry);
    const view = [...deps.views, ...deps.sentinels].find((one) => one.process === process);
    if (process === null || words === null || view === undefined) return null;
    const { operator, operatorProcess } = deps;
    const server = {
      address: process.machine.address,
      port: view.port,
      password: isUnauthenticated(entry) ? null : deps.passwordOf(process),
    };
    operatorProcess.submit(() =>
      operator.run(
        server,
        words.map((word) => bytes(word)),
        confirmingExit(process, report),
      ),
    );
    return {
      targets: [process.name],
      outcome: phrase('strike.unanswered', { command: words.join(' ') }),
      reach: { processes: [process] },
    };
  };

/**
 * Returns the REPLICAOF command of a `follow` step. Returns null if a generated step would point a server at itself:
 * Redis would accept that command, and no primary would be left.
 */
const replicaofArgv = (deps: FaultDependencies, entry: PlanEntry): readonly string[] | null => {
  const primary = resolveProcess(deps, textOf(entry, 'primary'));
  if (entry.mayMiss === true && primary === resolveProcess(deps, entry.target as string)) return null;
  const view = deps.views.find((candidate: NodeView) => candidate.process === primary);
  return view === undefined ? null : ['REPLICAOF', view.process.machine.address, String(view.port)];
};

/** The name of the `heal` action. Its `strike` function does nothing, because the plan runner ends the faults. */
export const HEAL = 'heal';
/**
 * The name of the `repair` action. The plan runner performs it: it ends the faults and starts the servers that are
 * down.
 */
export const REPAIR = 'repair';

/** Every fault and action that a plan can use, with its parameters. */
export const KINDS: readonly KindRow[] = [
  fault(
    'power',
    onMachine((machine, _entry, deps) => ({ outcome: phrase('strike.power'), ...keepOff(deps, machine) })),
    {
      says: "Cuts the machine's power. Data that is not on disk is lost. With forMs, the machine reboots automatically, and starts only the processes that have a restart policy.",
      label: 'Cut the power',
    },
  ),
  fault(
    'kill',
    onProcess((process, { forMs, mayMiss, with: options }, deps) => {
      const { starts, state } = process;
      if (options?.['silently'] === true) silenceClients(deps, process);
      // Ignore `forMs` on generated kills: old saved runs contain durations that had no effect.
      const outage =
        forMs !== undefined && mayMiss !== true
          ? keepDown(deps, process)
          : { reach: { processes: [process], stands: () => process.starts === starts } };
      process.kill();
      return { outcome: phrase(state === 'dead' ? 'strike.wasDown' : 'strike.killed'), ...outage };
    }),
    {
      says: 'Kills the process, like kill -9. A restart policy may restart it immediately. With forMs, it stays down for that long and then restarts.',
      label: 'Kill the process',
      may: {
        silently: flag(
          'leave the connections of applications and proxies open and unacknowledged, as if the machine were gone',
        ),
      },
    },
  ),
  fault(
    'pause',
    onProcess((process, _entry, deps) => ({
      outcome: phrase(process.state === 'dead' ? 'strike.wasDown' : 'strike.stopped'),
      ...keepPaused(deps, process),
    })),
    {
      says: 'Pauses the process, like SIGSTOP. The kernel still accepts connections and input.',
      label: 'Pause the process',
    },
  ),
  fault(
    'slow',
    onProcess((process, entry, { holds }) => {
      const hold = holds.take(process, 'slow', numberOf(entry, 'times'));
      process.slow(Math.max(...hold.values));
      const outcome = phrase('strike.slower', { times: numberOf(entry, 'times') });
      return { outcome, undo: () => process.slow(Math.max(1, ...hold.release())), reach: { processes: [process] } };
    }),
    {
      says: 'Slows down everything the process does.',
      label: 'Slow down the process',
      needs: { times: number('times', 'slowdown factor', { min: 1, max: 1_000_000, initial: 10 }) },
    },
  ),
  fault(
    'clockJump',
    onMachine((machine, entry) => {
      machine.jumpClock(numberOf(entry, 'byMs') * MICROS_PER_MS);
      return { outcome: phrase('strike.clock', { ms: numberOf(entry, 'byMs') }), reach: { machines: [machine] } };
    }),
    {
      says: "Steps the machine's wall clock forward or back. The clock keeps running from the new time.",
      label: 'Step the clock',
      needs: {
        byMs: number('ms', 'size of the jump; negative goes back', {
          min: -CLOCK_MS_MAX,
          max: CLOCK_MS_MAX,
          initial: 60_000,
        }),
      },
      isOver: 'a clock jump is permanent; use another jump to undo it',
    },
  ),
  fault(
    'drift',
    onMachine((machine, entry, { holds }) => {
      const hold = holds.take(machine, 'drift', numberOf(entry, 'ppm'));
      machine.driftClock(strongestDrift(hold.values));
      const outcome = phrase('strike.drift', { ppm: numberOf(entry, 'ppm') });
      return {
        outcome,
        undo: () => machine.driftClock(strongestDrift(hold.release())),
        reach: { machines: [machine] },
      };
    }),
    {
      says: "Makes the machine's clocks and timers run fast or slow.",
      needs: {
        ppm: number('ppm', 'drift rate; positive is fast, negative is slow', {
          min: -PPM_MAX,
          max: PPM_MAX,
          initial: 50_000,
        }),
      },
    },
  ),
  ...LINK_KINDS,
  COMMAND_KIND,
  ...DNS_KINDS,
  ...DISK_KINDS,
  ...CONTAINER_KINDS,
  ...POD_KINDS,
  ...CLUSTER_KINDS,
  action(
    'boot',
    onMachine((machine) => {
      machine.boot();
      return { outcome: phrase('strike.booted', { count: startAll(machine) }) };
    }),
    {
      says: 'Powers the machine on and starts its processes.',
      label: 'Boot the machine',
      example: { target: 'the dead nodes' },
    },
  ),
  action(
    'start',
    onProcess((process) => {
      if (!process.machine.isUp) return { outcome: phrase('strike.noPower') };
      if (process.state !== 'dead') return { outcome: phrase('strike.runsAlready') };
      process.isStoppedByHand = false;
      process.start();
      return { outcome: phrase('strike.started') };
    }),
    {
      says: 'Starts the process. Its machine must be powered on.',
      label: 'Start the process',
      example: { target: 'the dead nodes' },
    },
  ),
  action(
    'command',
    sendingCommand((deps, entry) => {
      const argv = entry.with?.['argv'];
      if (
        !Array.isArray(argv) ||
        argv.length === 0 ||
        argv.some((word) => typeof word !== 'string' && !isNodeIdOf(word))
      ) {
        throw new PlanError(said`'command' requires with.argv, as a list of strings`);
      }
      return resolveArgv(argv as readonly CommandWord[], (target) => {
        const process = resolveProcess(deps, target);
        return process === null ? null : deps.cluster.nameOf(process);
      });
    }),
    {
      says: 'Sends a command to the server as an operator.',
      needs: {
        argv: command(
          'the command and its arguments; `{"idOf": "n3"}` is replaced with n3\'s cluster node ID at that time',
        ),
      },
      may: { stranger: flag('send it as an unauthenticated client') },
      example: { with: { argv: ['CONFIG', 'SET', 'min-replicas-to-write', '1'] } },
    },
  ),
  action(
    'promote',
    sendingCommand(() => ['REPLICAOF', 'NO', 'ONE']),
    {
      says: 'Promotes the server to primary with REPLICAOF NO ONE.',
      label: 'Promote manually (REPLICAOF NO ONE)',
      example: { target: 'a replica' },
    },
  ),
  action('follow', sendingCommand(replicaofArgv), {
    says: 'Makes the server a replica of another one with REPLICAOF.',
    needs: { primary: target('the new primary') },
    example: { target: 'replica 2', with: { primary: 'a replica' } },
  }),
  action(HEAL, () => ({ targets: [], resolved: 'world', outcome: phrase('strike.healed') }), {
    says: 'Ends all active partitions and link faults.',
    label: 'Heal partitions and links',
    needsTarget: false,
  }),
  action(
    REPAIR,
    (deps, { target: whom }) => {
      const outcome = phrase('strike.repaired');
      if (whom === undefined) return { targets: [], resolved: 'world', outcome };
      const targets = resolveProcesses(deps, whom).map(({ name }) => name);
      return targets.length === 0 ? null : { targets, outcome };
    },
    {
      says: "Ends all active faults and starts the servers that are down. With a target, it does so only for the target's processes and machines, and leaves partitions and link faults.",
      label: 'End faults and restart',
      needsTarget: false,
    },
  ),
];

export const findKind = (name: string): KindRow | undefined => KINDS.find((row) => row.name === name);
