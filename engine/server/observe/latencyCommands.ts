/**
 * LATENCY: spikes as lists, as a graph and as advice, and histograms of commands. Source: latency.c and sparkline.c of
 * Redis 7.0, for behaviour; the texts of DOCTOR are taken from its output.
 */
import { type Bytes, bytes, lower } from '../../core/bytes.ts';
import { type Call, type CommandRow, NO_KEYS } from '../../commands/command.ts';
import type { Settings } from '../../commands/settings.ts';
import { MapReply, type Reply, VerbatimReply, error } from '../../protocol/reply.ts';
import type { Command } from '../catalogue/commandTable.ts';
import type { LatencyMonitor, LatencySample } from './latencyMonitor.ts';
import { helpRow } from '../../commands/help.ts';

export interface LatencyDependencies {
  readonly monitor: LatencyMonitor;
  readonly settings: Settings;
  /** Returns all commands. This is a function, because the command table is still incomplete at construction. */
  commands(): ReadonlyMap<string, Command>;
}

const latest = ({ monitor }: LatencyDependencies): Reply =>
  monitor.events.map((event): Reply => {
    const last = monitor.samples(event).at(-1) as LatencySample;
    return [bytes(event), last.unixSeconds, last.ms, monitor.highestMs(event)];
  });

const reset = ({ monitor }: LatencyDependencies, names: readonly Bytes[]): Reply =>
  (names.length === 0 ? monitor.events : names).filter((name) => monitor.reset(name)).length;

/** Handles LATENCY HISTOGRAM. Skips unknown and unused commands, and expands a container into its subcommands. */
const histogram = ({ commands }: LatencyDependencies, names: readonly Bytes[]): Reply => {
  const shown: (readonly [Reply, Reply])[] = [];
  const show = (command: Command): void => {
    for (const one of command.subcommands?.values() ?? []) show(one);
    if (command.latency === null) return;
    shown.push([
      bytes(command.name),
      new MapReply([
        [bytes('calls'), command.latency.calls],
        [bytes('histogram_usec'), new MapReply(command.latency.steps())],
      ]),
    ]);
  };
  const table = commands();
  for (const command of names.length === 0 ? table.values() : named(table, names)) show(command);
  return new MapReply(shown);
};

const named = (table: ReadonlyMap<string, Command>, names: readonly Bytes[]): readonly Command[] =>
  names.flatMap((name) => {
    const [container = '', subcommand] = lower(name).split('|');
    const found = table.get(container);
    return (subcommand === undefined ? found : found?.subcommands?.get(subcommand)) ?? [];
  });

const GRAPH_COLUMNS = 80;
const GRAPH_ROWS = 4;
/** The characters for the top of a LATENCY GRAPH bar, by how much of its row the bar fills. */
const LEVELS = '_o#';

/** An age in its largest unit: `5s`, `3m`. */
const ageText = (seconds: number): string => {
  if (seconds < 60) return `${seconds}s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)}m`;
  return seconds < 86_400 ? `${Math.floor(seconds / 3600)}h` : `${Math.floor(seconds / 86_400)}d`;
};

/** Draws the bars of LATENCY GRAPH, with each sample's age written vertically below its bar. */
const bars = (samples: readonly LatencySample[], nowSeconds: number): string => {
  const values = samples.map(({ ms }) => ms);
  const least = Math.min(...values);
  const span = Math.max(1, Math.max(...values) - least);
  const labels = samples.map(({ unixSeconds }) => ageText(nowSeconds - unixSeconds));
  const steps = LEVELS.length * GRAPH_ROWS;
  const heights = values.map((value) => Math.min(steps - 1, Math.floor(((value - least) * steps) / span)));
  const lines: string[] = [];
  for (let row = GRAPH_ROWS - 1; row >= 0; row--) {
    lines.push(
      heights
        .map((height) => {
          const inRow = height - row * LEVELS.length;
          if (inRow < 0) return ' ';
          return inRow < LEVELS.length ? LEVELS.charAt(inRow) : '|';
        })
        .join(''),
    );
  }
  const longest = Math.max(...labels.map((label) => label.length));
  const ages = Array.from({ length: longest }, (_, at) => labels.map((label) => label.charAt(at) || ' ').join(''));
  return [...lines, ' '.repeat(samples.length), ...ages].map((line) => `${line}\n`).join('');
};

const graph = ({ monitor }: LatencyDependencies, call: Call, event: Bytes): Reply => {
  const samples = monitor.samples(event);
  if (samples.length === 0) return error(`ERR No samples available for event '${event}'`);
  const values = samples.map(({ ms }) => ms);
  const title = `${event} - high ${Math.max(...values)} ms, low ${Math.min(...values)} ms (all time high ${monitor.highestMs(event)} ms)`;
  const shown = bars(samples, Math.floor(call.nowMs / 1000));
  return new VerbatimReply('txt', bytes(`${title}\n${'-'.repeat(GRAPH_COLUMNS)}\n${shown}`));
};

const DISABLED = 'Spikes are not recorded. To record them, set latency-monitor-threshold.\n';
const NO_SPIKES = 'No spike has been recorded.\n';

/** Returns LATENCY DOCTOR's advice about slow commands. Other events get no advice. */
const advice = ({ monitor, settings }: LatencyDependencies): string => {
  if (!monitor.events.includes('command')) return '';
  const slowerThan = settings.number('slowlog-log-slower-than');
  const limitMicros = monitor.thresholdMs * 1000;
  return slowerThan < 0 || slowerThan > limitMicros || settings.number('slowlog-max-len') === 0
    ? `The slow log may miss these commands: it needs slowlog-log-slower-than ${limitMicros}, and slowlog-max-len above 0.\n`
    : 'SLOWLOG GET shows the slow commands.\n';
};

const doctor = (deps: LatencyDependencies, call: Call): string => {
  const { monitor } = deps;
  if (monitor.events.length === 0) return monitor.thresholdMs === 0 ? DISABLED : NO_SPIKES;
  const lines = monitor.events.map((event) => {
    const { samples, averageMs, deviationMs, periodSeconds, highestMs } = monitor.analyse(event, call.nowMs);
    return `${event}: spikes ${samples}, average ${averageMs} ms, mean deviation ${deviationMs} ms, period ${periodSeconds.toFixed(2)} s, longest ${highestMs} ms.\n`;
  });
  return `${lines.join('')}${advice(deps)}`;
};

export const latencyCommands = (deps: LatencyDependencies): readonly CommandRow[] => {
  const row = (name: string, arity: number, handler: CommandRow['handler'], since = '2.8.13'): CommandRow => ({
    name: `latency|${name}`,
    arity,
    flags: ['admin', 'noscript', 'loading', 'stale'],
    keys: NO_KEYS,
    since,
    handler,
  });
  return [
    row('latest', 2, () => latest(deps)),
    row('history', 3, (_call, argv) =>
      deps.monitor.samples(argv[2] as Bytes).map(({ unixSeconds, ms }): Reply => [unixSeconds, ms]),
    ),
    row('reset', -2, (_call, argv) => reset(deps, argv.slice(2))),
    row('graph', 3, (call, argv) => graph(deps, call, argv[2] as Bytes)),
    row('doctor', 2, (call) => new VerbatimReply('txt', bytes(doctor(deps, call)))),
    row('histogram', -2, (_call, argv) => histogram(deps, argv.slice(2)), '7.0.0'),
    helpRow('latency', '2.8.13'),
  ];
};
