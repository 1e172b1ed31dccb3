/**
 * Converts a run's logs to the forms in which users supply them: in a log collector's format, with skewed clocks, or
 * with nodes or lines missing.
 */
import seedrandom from 'seedrandom';
import { limitsText, reportText } from '../../../scenarios/cli/explain/explainText.ts';
import { styleFor } from '../../../scenarios/node/io/tables.ts';
import { LogCollector } from '../../../sim/inputs/logs/read/logCollector.ts';
import { type LogReport, analyseLogs } from '../../../sim/inputs/logs/logReport.ts';
import type { Recording } from './recording.ts';

export interface ServerLogLine {
  readonly server: string;
  readonly text: string;
  /** The time of the line on its server's clock, in Unix milliseconds. */
  readonly ms: number;
  /** The simulated time at which the line was written. */
  readonly atMs?: number;
}

export type CollectedFiles = Record<string, string>;

const CORE = /^(\d+):([MSCX]) (\d+ \w+ \d+ [\d:.]+) (.) (.*)$/s;
const iso = (ms: number) => new Date(ms).toISOString();
const syslogTime = (ms: number) => new Date(ms).toUTCString().replace(/^\w+, (\d+) (\w+) \d+ (\S+) GMT$/, '$2 $1 $3');
const ownDate = (ms: number) => `${new Date(ms).toUTCString().slice(5, 25)}.${iso(ms).slice(20, 23)}`;
const rewritten = (line: ServerLogLine, write: (pid: string, role: string, level: string, message: string) => string) =>
  line.text.replace(CORE, (_, pid, role, __, level, message) => write(pid, role, level, message));
const ROLES: Record<string, string> = { M: 'primary', S: 'replica', X: 'sentinel', C: 'RDB/AOF' };

const separate =
  (write: (line: ServerLogLine) => string) =>
  (lines: readonly ServerLogLine[]): CollectedFiles => {
    const files: CollectedFiles = {};
    for (const line of lines)
      files[`logs/${line.server}.log`] = `${files[`logs/${line.server}.log`] ?? ''}${write(line)}\n`;
    return files;
  };
const merged =
  (write: (line: ServerLogLine) => string, order: 1 | -1 = 1) =>
  (lines: readonly ServerLogLine[]): CollectedFiles => ({
    'all.log': (order > 0 ? lines : lines.toReversed()).map(write).join('\n'),
  });
const inContainer = ({ text }: ServerLogLine) =>
  text.replace(/^\d+:([MSX]|signal-handler) /, '1:$1 ').replace(/^\d+:C (.*(?:is starting|just started))/, '1:C $1');

/** Functions that format lines as each log collector does. `lines` must be sorted by their true time. */
export const COLLECTORS: Record<string, (lines: readonly ServerLogLine[]) => CollectedFiles> = {
  files: separate(({ text }) => text),
  compose: merged((line) => `\x1b[36m${line.server.padEnd(20)} | \x1b[0m${inContainer(line)}`),
  'compose -t': merged((line) => `${line.server}  | ${iso(line.ms)} ${inContainer(line)}`),
  kubectl: merged((line) => `[pod/${line.server}] ${iso(line.ms)} ${inContainer(line)}`),
  containerd: separate((line) => `${iso(line.ms)} stdout F ${inContainer(line)}`),
  docker: separate((line) => JSON.stringify({ log: `${inContainer(line)}\n`, stream: 'stdout', time: iso(line.ms) })),
  journald: merged(({ server, text, ms }) => `${syslogTime(ms)} ${server} [712]: ${text}`),
  'journalctl -o json': merged(({ server, text, ms }) =>
    JSON.stringify({ _HOSTNAME: server, __REALTIME_TIMESTAMP: `${ms}000`, MESSAGE: text }),
  ),
  klog: separate((line) =>
    rewritten(
      line,
      (pid, role, _, message) =>
        `I${iso(line.ms).slice(5, 23).replace('-', '').replace('T', ' ')}000       1 log.go:16] ${pid}:${role} ${message}`,
    ),
  ),
  loki: merged(
    ({ server, text, ms }) => JSON.stringify({ labels: { pod: server }, line: text, timestamp: iso(ms) }),
    -1,
  ),
  logcli: merged(({ server, text, ms }) => `${iso(ms)} {pod="${server}"} ${text}`, -1),
  cloudwatch: merged(({ server, text, ms }) => JSON.stringify({ timestamp: ms, message: text, logStreamName: server })),
  table: separate(({ text, ms }) => `|  | ${iso(ms).slice(0, 23).replace('T', ' ')} | ${text} |`),
  logfmt: separate((line) =>
    rewritten(
      line,
      (pid, role, _, message) =>
        `pid=${pid} role=${ROLES[role]} timestamp="${iso(line.ms).slice(0, 23)}+00:00" level=notice message="${message}"`,
    ),
  ),
  pasted: separate(({ text }) => `> ${text.replace(' * ', ' \\* ')}\r`),
};

export interface Damage {
  readonly isSkewed?: boolean;
  readonly lacksNodes?: boolean;
  /** Whether each log is cut to a random range of lines. */
  readonly isCut?: boolean;
  /** Whether up to three random ranges of lines are removed from each log. */
  readonly hasGaps?: boolean;
  readonly lacksConfiguration?: boolean;
  /** Restricts the input to this range of lines from one server's log. */
  readonly window?: { readonly server: string; readonly from: number; readonly to: number };
}

export const START_MS = 1_700_000_000_500;

export const linesOf = ({ logs }: Recording, damage: Damage, seed: string) => {
  const random = seedrandom(seed);
  const { window } = damage;
  const servers = (window === undefined ? Object.keys(logs) : [window.server]).filter(
    (_, index) => damage.lacksNodes !== true || random() < 0.6 || index === seed.length % 3,
  );
  const skews = new Map(
    servers.map((server) => [
      server,
      damage.isSkewed === true && random() < 0.3
        ? ([2700, -8400, 3_600_000, 41_300][Math.floor(random() * 4)] ?? 0)
        : 0,
    ]),
  );
  const lines = servers.flatMap((server) => {
    const [skewMs, all] = [skews.get(server) ?? 0, logs[server] ?? []];
    const anyLine = () => Math.floor(random() * all.length);
    const [from = 0, to = Infinity] =
      damage.isCut === true ? [anyLine(), anyLine() + anyLine()].sort((a, b) => a - b) : [window?.from, window?.to];
    const gaps = (damage.hasGaps === true ? [1, 4, 30] : []).map(
      (length) => [anyLine(), random() * length + 1] as const,
    );
    return all
      .filter(
        (_, index) => index >= from && index <= to && !gaps.some(([at, length]) => index >= at && index < at + length),
      )
      .map(({ text: whole, atMs }) => {
        // Remove the `monotonic:` notice that Valkey writes to standard error, which a collector would keep separate.
        const text = whole.replace(/^monotonic: .*?present|[\r\n]/g, '');
        const ms = (Date.parse(`${CORE.exec(text)?.[3]} UTC`) || Math.floor(START_MS + atMs)) + skewMs;
        const shifted = text
          .replace(CORE, `$1:$2 ${ownDate(ms)} $4 $5`)
          .replace(/(?<=signal-handler \()\d+/, (seconds) =>
            String(Number(seconds) + Math.round((skewMs % 900_000) / 1000)),
          );
        return { server, text: shifted, ms, atMs };
      });
  });
  return { lines: lines.sort((left, right) => left.atMs - right.atMs), skews };
};

export const configurationOf = ({ scenario }: Recording): CollectedFiles =>
  Object.fromEntries(
    scenario.topology.processes.map(({ name, directives }) => [
      `conf/${name}.conf`,
      directives.map((words) => words.join(' ')).join('\n'),
    ]),
  );

export const analysed = (files: CollectedFiles) => {
  const collector = new LogCollector();
  for (const [file, text] of Object.entries(files)) {
    collector.begin(file);
    collector.write(text);
  }
  return analyseLogs(collector);
};

/** Returns the non-verbose report as plain text, as it is printed to a pipe. */
export const printed = (report: LogReport): string =>
  `${reportText(styleFor({}), report, false)}\n\n${limitsText(styleFor({}), report, [])}`;
