/**
 * Every fault and action that a plan can name. Faults end when settling begins; actions are what a human does, and
 * stay.
 */
import { bytes } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import type { NodeView } from '../check/views/nodeView.ts';
import type { SimProcess } from '../machine/simProcess.ts';
import { phrase } from '../text/phrase.ts';
import type { CommandWord, PlanEntry } from '../scenario.ts';
import { isNodeIdOf, wordsToSend } from '../schema/commandWords.ts';
import { CLUSTER_KINDS } from './clusterKinds.ts';
import { CONTAINER_KINDS, startAgain } from './containerKinds.ts';
import { DISK_KINDS } from './diskKinds.ts';
import { LINK_KINDS } from './linkKinds.ts';
import { NAME_KINDS } from './nameKinds.ts';
import { command, flag, number, target } from '../schema/parameters.ts';
import { POD_KINDS } from './podKinds.ts';
import { PlanError } from './planError.ts';
import {
  type KindRow,
  type Report,
  action,
  fault,
  isStranger,
  numberOf,
  onMachine,
  onProcess,
  textOf,
} from './strikes.ts';
import { resolveProcess } from './target.ts';
import type { WorldParts } from './worldParts.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

export type { KindRow } from './strikes.ts';

/** Ten years: enough for a certificate to expire. */
const CLOCK_MS_MAX = 315_360_000_000;
const PPM_MAX = 500_000;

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
 * A connection that closes after SHUTDOWN counts as success only if the server exited: a kill or a reset closes it too.
 */
const confirmingExit = (process: SimProcess, report: Report): Report => {
  const before = process.lastEnd;
  return (outcome, isRefused) => {
    const end = process.lastEnd;
    if (typeof outcome === 'string' || outcome.code !== 'strike.closed') report(outcome, isRefused);
    else if (end !== before && end?.kind === 'exit') report(phrase('strike.exited', { status: end.status }));
    else report(phrase('strike.noAnswer'), true);
  };
};

/** Sends one command to the target as the operator, who knows its password. */
const sent =
  (argv: (parts: WorldParts, entry: PlanEntry) => readonly string[] | null): KindRow['strike'] =>
  (parts, entry, report) => {
    const process = resolveProcess(parts, entry.target as string);
    const words = argv(parts, entry);
    const view = [...parts.views, ...parts.sentinels].find((one) => one.process === process);
    if (process === null || words === null || view === undefined) return null;
    const { operator, operatorProcess } = parts;
    const server = {
      address: process.machine.address,
      port: view.port,
      password: isStranger(entry) ? null : parts.passwordOf(process),
    };
    operatorProcess.submit(() =>
      operator.run(
        server,
        words.map((word) => bytes(word)),
        confirmingExit(process, report),
      ),
    );
    return {
      resolved: process.name,
      outcome: phrase('strike.unanswered', { command: words.join(' ') }),
      reach: { processes: [process] },
    };
  };

/**
 * Redis takes REPLICAOF with a server's own address, and then nobody is a primary: no plan that nobody wrote asks for
 * that.
 */
const followWords = (parts: WorldParts, entry: PlanEntry): readonly string[] | null => {
  const primary = resolveProcess(parts, textOf(entry, 'primary'));
  if (entry.mayMiss === true && primary === resolveProcess(parts, entry.target as string)) return null;
  const view = parts.views.find((one: NodeView) => one.process === primary);
  return view === undefined ? null : ['REPLICAOF', view.process.machine.address, String(view.port)];
};

/** The function `strike` of `heal` does nothing: the plan's runner ends the faults. */
export const HEAL = 'heal';

export const KINDS: readonly KindRow[] = [
  fault(
    'power',
    onMachine((machine, _entry, parts) => {
      machine.power();
      return {
        outcome: phrase('strike.power'),
        reach: { machines: [machine], stands: () => !machine.isUp },
        undo: () => {
          if (machine.isUp) return;
          machine.boot();
          parts.bootedByItself(machine);
        },
      };
    }),
    {
      says: 'The machine loses its power; what was not on its disk is gone. With forMs it boots again by itself.',
      label: 'Cut the power',
    },
  ),
  fault(
    'kill',
    onProcess((process, { forMs, mayMiss }) => {
      const { starts, isStoppedByHand: wasStopped } = process;
      // Chaos once drew kills with a duration that meant nothing, and saved runs have them still.
      const isLasting = forMs !== undefined && mayMiss !== true;
      if (isLasting) process.isStoppedByHand = true;
      process.kill();
      return {
        outcome: phrase('strike.killed'),
        reach: { processes: [process], stands: () => process.starts === starts },
        ...(isLasting ? { undo: () => startAgain(process, wasStopped) } : {}),
      };
    }),
    {
      says: 'The process ends as by kill -9; a restart policy may start it again at once. With forMs it stays dead for so long, and then starts.',
      label: 'Kill the process',
    },
  ),
  fault(
    'pause',
    onProcess((process) => {
      process.pause();
      return { outcome: phrase('strike.stopped'), undo: () => process.resume(), reach: { processes: [process] } };
    }),
    {
      says: 'The process stands still, as by SIGSTOP: its kernel goes on accepting connections and input.',
      label: 'Pause the process',
    },
  ),
  fault(
    'slow',
    onProcess((process, entry) => {
      process.slow(numberOf(entry, 'times'));
      const outcome = phrase('strike.slower', { times: numberOf(entry, 'times') });
      return { outcome, undo: () => process.slow(1), reach: { processes: [process] } };
    }),
    {
      says: 'All that the process does takes longer.',
      label: 'Make it slow',
      needs: { times: number('times', 'as long as usual', { min: 1, max: 1_000_000, initial: 10 }) },
    },
  ),
  fault(
    'clockJump',
    onMachine((machine, entry) => {
      machine.jumpClock(numberOf(entry, 'byMs') * MICROS_PER_MS);
      return { outcome: phrase('strike.clock', { ms: numberOf(entry, 'byMs') }), reach: { machines: [machine] } };
    }),
    {
      says: 'The wall clock of the machine jumps, forward or back, and goes on from there.',
      label: 'Let the clock jump',
      needs: {
        byMs: number('ms', 'forward, or with a minus back', { min: -CLOCK_MS_MAX, max: CLOCK_MS_MAX, initial: 60_000 }),
      },
      isOver: 'a clock that has jumped goes on from there; another jump takes it back',
    },
  ),
  fault(
    'drift',
    onMachine((machine, entry) => {
      machine.driftClock(numberOf(entry, 'ppm'));
      const outcome = phrase('strike.drift', { ppm: numberOf(entry, 'ppm') });
      return { outcome, undo: () => machine.driftClock(0), reach: { machines: [machine] } };
    }),
    {
      says: 'The clocks of the machine run fast, or slow, and so do its timers.',
      needs: {
        ppm: number('ppm', 'too fast, or with a minus too slow', { min: -PPM_MAX, max: PPM_MAX, initial: 50_000 }),
      },
    },
  ),
  ...LINK_KINDS,
  ...NAME_KINDS,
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
      says: 'Somebody turns the machine on and starts its processes.',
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
      says: 'Somebody starts the process, on a machine that is on.',
      label: 'Start the process',
      example: { target: 'the dead nodes' },
    },
  ),
  action(
    'command',
    sent((parts, entry) => {
      const argv = entry.with?.['argv'];
      if (
        !Array.isArray(argv) ||
        argv.length === 0 ||
        argv.some((word) => typeof word !== 'string' && !isNodeIdOf(word))
      ) {
        throw new PlanError(said`'command' needs with.argv as a list of words`);
      }
      return wordsToSend(argv as readonly CommandWord[], (target) => {
        const process = resolveProcess(parts, target);
        return process === null ? null : parts.cluster.nameOf(process);
      });
    }),
    {
      says: 'An operator sends the server a command.',
      needs: {
        argv: command(
          'the command and its arguments; `{"idOf": "n3"}` stands for the node ID that n3 has in its cluster by then',
        ),
      },
      may: { stranger: flag('it comes from somebody who does not know the password') },
      example: { with: { argv: ['CONFIG', 'SET', 'min-replicas-to-write', '1'] } },
    },
  ),
  action(
    'promote',
    sent(() => ['REPLICAOF', 'NO', 'ONE']),
    {
      says: 'An operator makes the server a primary, by REPLICAOF NO ONE.',
      label: 'Promote by hand (REPLICAOF NO ONE)',
      example: { target: 'a replica' },
    },
  ),
  action('follow', sent(followWords), {
    says: 'An operator makes the server follow another one, by REPLICAOF.',
    needs: { primary: target('its new primary') },
    example: { target: 'replica 2', with: { primary: 'a replica' } },
  }),
  action(HEAL, () => ({ resolved: 'world', outcome: phrase('strike.healed') }), {
    says: 'Ends every fault of links that stands.',
    label: 'Heal partitions and links',
    needsTarget: false,
  }),
];

export const findKind = (name: string): KindRow | undefined => KINDS.find((row) => row.name === name);
