/**
 * Executes a command that the user typed into the console of a finished run. The run is repeated (forked) with an extra
 * client in the node's zone, which sends the command. A write is then checked for loss like any other.
 */
import { type Reply, ReplyDecoder, ScenarioError, bytes, encodeCommand } from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { Arrival } from '../../../sim/model/results/recordings.ts';
import { THE_OTHERS } from '../../../sim/fault/linkKinds.ts';
import type { SteppedRun } from '../../../sim/run/steppedRun.ts';
import type { StrikeReport } from '../../../sim/model/report.ts';
import type { ExpandedScenario, PlanEntry } from '../../../sim/model/scenario.ts';
import { unknownName } from '../../../sim/base/text/nearest.ts';
import { passwordOf } from '../../../sim/model/topology/topology.ts';
import type { Commands } from './connectionState.ts';
import type { PlayedRun } from '../play.ts';
import { replyText } from '../replyText.ts';

export interface ConsoleChange {
  readonly kind: 'console';
  readonly node: string;
  /** The time of the command, in simulated microseconds. */
  readonly at: number;
  readonly argv: readonly string[];
  /** The commands that are sent first to restore the state of the connection. */
  readonly earlier?: Commands;
}

/** The result of a console command. */
export interface ConsoleResult {
  /** The formatted reply, or null if none arrived within `REPLY_MICROS`. */
  readonly reply: string | null;
  /**
   * Whether the command's write survived the run. `none` means that the command was not an acknowledged write. A number
   * means that the write was lost, and is its index in the run's list of lost writes.
   */
  readonly fate: 'none' | 'kept' | 'unknown' | number;
}

/** The delay between connecting and sending the command. */
const CONNECT_MICROS = 1000;
const REPLY_MICROS = 10_000_000;

const consoleOf = (node: string): string => `cli-${node}`;

/**
 * Returns the scenario with a console command added. Throws `ScenarioError` if the node does not exist or clients have
 * stopped by then.
 */
export const withCommand = (
  { scenario, report }: PlayedRun,
  { node, at, argv, earlier = [] }: ConsoleChange,
): ExpandedScenario => {
  const { topology, workload, durationMs } = scenario;
  const spec = topology.processes.find(({ name }) => name === node);
  const machine = topology.machines.find(({ name }) => name === spec?.machine);
  if (spec === undefined || machine === undefined)
    throw new ScenarioError(
      unknownName(
        said`server`,
        node,
        topology.processes.map(({ name }) => name),
      ),
    );
  if (at + CONNECT_MICROS >= durationMs * MICROS_PER_MS)
    throw new ScenarioError(said`clients stop at ${durationMs / 1000} s: choose an earlier time for this command`);
  const name = consoleOf(node);
  const others = workload.outside?.filter((client) => client.name !== name) ?? [];
  const known = workload.outside?.find((client) => client.name === name);
  const connection = known?.arrivals.filter(([, what]) => what === 'connect').length ?? 0;
  const password = passwordOf(spec);
  const commands = [...(password === null ? [] : [['AUTH', password]]), ...earlier, argv];
  const chunk = commands.map((words) => encodeCommand(words.map((word) => bytes(word)))).join('');
  const added: readonly Arrival[] = [
    [at + 1, 'connect', connection, bytes(machine.address), spec.port],
    [at + CONNECT_MICROS, 'write', connection, bytes(chunk)],
  ];
  const arrivals = [...(known?.arrivals ?? []), ...added].toSorted(([left], [right]) => left - right);
  return {
    ...scenario,
    plan: scenario.plan.map((entry, index) => withConsoleOnSide(entry, report.strikes[index], machine.name, name)),
    workload: { ...workload, outside: [...others, { name, zone: machine.zone, arrivals }] },
  };
};

/** Adds the console to the same side of a partition as its node's machine. */
const withConsoleOnSide = (
  entry: PlanEntry,
  step: StrikeReport | undefined,
  machine: string,
  name: string,
): PlanEntry => {
  const groups = entry.with?.['groups'] as readonly (readonly string[])[] | undefined;
  const side = step?.sides?.findIndex((names) => names.includes(machine)) ?? -1;
  const own = groups?.[side];
  if (groups === undefined || own === undefined || own.includes(THE_OTHERS) || own.includes(name)) return entry;
  return { ...entry, with: { ...entry.with, groups: groups.with(side, [...own, name]) } };
};

/** Executes the command and returns its result. `visit` is the forked run, stopped just before the command. */
export const resultOf = (
  { scenario, report }: PlayedRun,
  visit: SteppedRun,
  { node, at, earlier = [] }: ConsoleChange,
): ConsoleResult => {
  const { applications, history } = visit.world;
  const name = consoleOf(node);
  const arrivals = scenario.workload.outside?.find((client) => client.name === name)?.arrivals ?? [];
  const connection = arrivals.findLast(([time, what]) => time === at + 1 && what === 'connect')?.[2] ?? 0;
  const hasPassword = scenario.topology.processes.some((spec) => spec.name === node && passwordOf(spec) !== null);
  const decoder = new ReplyDecoder();
  const replies: Reply[] = [];
  const nothing = (): void => undefined;
  applications.outside
    .find((client) => client.name === name)
    ?.listeners.set(connection, {
      onData: (chunk) => {
        decoder.push(chunk);
        for (let reply = decoder.next(); reply !== undefined; reply = decoder.next()) replies.push(reply);
      },
      onOpened: nothing,
      onWritten: nothing,
      onWritable: nothing,
      onClose: nothing,
    });
  const wanted = Number(hasPassword) + earlier.length;
  for (let time = at; replies.length <= wanted && time < at + REPLY_MICROS; time += CONNECT_MICROS) visit.advance(time);
  const reply = replies[wanted];
  const sentAt = at + CONNECT_MICROS;
  const operation = history.operations.find(
    ({ client, invokedAt }) => client === name && invokedAt >= sentAt && invokedAt < sentAt + CONNECT_MICROS,
  );
  const { lostWrites, unknown } = report.ledger;
  const lost = lostWrites.findIndex(
    ({ client, invokedMs }) => client === name && invokedMs === (operation?.invokedAt ?? 0) / MICROS_PER_MS,
  );
  return {
    reply: reply === undefined ? null : replyText(reply),
    fate: operation?.outcome !== 'ok' ? 'none' : lost >= 0 ? lost : unknown > 0 ? 'unknown' : 'kept',
  };
};
