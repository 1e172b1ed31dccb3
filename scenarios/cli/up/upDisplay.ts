/** What `faultline up` prints: the addresses, then roles and events as they change, and the report. */
import type { LiveEvent, ServerState, Step } from '../../../sim/index.ts';
import { locatorProblem } from '../../../sim/model/topology/serviceLocator.ts';
import { passwordOf } from '../../../sim/model/topology/topology.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { escapeControls, localize, localizeLine, translate } from '../../node/io/language.ts';
import type { LiveDeployment } from '../../node/live/liveDeployment.ts';
import type { LiveResult } from '../../node/live/liveResults.ts';
import { runReportText, reportStyle } from '../output/runReport.ts';
import { type Style, grouped, indent, seconds, styleFor, table, wrap } from '../../node/io/tables.ts';
import type { UpFlags } from './upFlags.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';
import { LiveText } from '../output/liveText.ts';

export interface Display {
  /** Whether stdout is reserved for JSON, so that the command's output must go to stderr. */
  readonly ownsStdout: boolean;
  readonly begin: () => void;
  end(): void;
  /** Prints the final report. `status` is the exit status of the user's command, or 0 if there was none. */
  result(result: LiveResult, status: number): void;
}

const REDRAW_MS = 250;
/** The event types that are printed while the user's command is running. */
const MAIN_EVENTS: readonly LiveEvent['type'][] = ['fault', 'failover', 'aborted', 'untracked'];

const print = (text: string): void => void process.stdout.write(`${text}\n`);
const tell = (text: string): void => void process.stderr.write(`faultline: ${text}\n`);
const printJson = (line: JsonDocuments['up']): void => print(JSON.stringify(line));

export const displayFor = (live: LiveDeployment, flags: UpFlags, hasCommand: boolean): Display =>
  flags.json === true ? jsonDisplay(live, flags) : textDisplay(live, flags, hasCommand);

/** Creates the display for `--json`, which prints one JSON document per line. */
const jsonDisplay = (live: LiveDeployment, { view }: UpFlags): Display => ({
  ownsStdout: true,
  begin: () => {
    printJson({
      ready: { url: live.url, ...(view === true ? { view: live.view() } : {}), env: live.env, ...live.state() },
    });
    live.onEvent = (event) => printJson({ event });
  },
  end: () => undefined,
  result: ({ ok, usedRuns, reportedRun, requirement, report, unfired = [] }, status) => {
    for (const step of unfired) tell(unfiredText(step));
    printJson({ result: { ok, commandStatus: status, usedRuns, reportedRun, requirement, report } });
  },
});

const textDisplay = (live: LiveDeployment, flags: UpFlags, hasCommand: boolean): Display => {
  const style = styleFor(process.stdout);
  const board = new ServerTable(live, style);
  return {
    ownsStdout: false,
    begin: () => {
      for (const warning of warningsOf(live)) tell(warning);
      if (!hasCommand) print(bannerText(live, flags, style));
      if (flags.view === true) (hasCommand ? tell : print)(translate`Web UI: ${escapeControls(live.view())}`);
      if (flags.quiet === true) return;
      if (hasCommand) live.onEvent = (event) => void (MAIN_EVENTS.includes(event.type) && tell(eventText(event)));
      else board.start();
    },
    end: () => board.stop(),
    result: (result, status) => print(resultText(style, result, { ...flags, hasCommand, status })),
  };
};

const eventText = ({ atMs, phrase }: LiveEvent): string => `${seconds(atMs)}  ${localize(phrase)}`;

const warningsOf = (live: LiveDeployment): readonly string[] => {
  const { scenario, plan } = live.run.world;
  const { omissions = [], phrases = {} } = scenario.topology;
  const wrong = scenario.workload.probes
    .map((probe) => locatorProblem(scenario.topology, probe))
    .find((why) => why !== null);
  const { isHealthy, nowMs } = live.state();
  const unready =
    wrong === undefined
      ? translate`the deployment is not healthy after ${seconds(nowMs)}; run '${FAULTLINE} check' on it to see why`
      : translate`the deployment is not healthy: ${wrong}`;
  return [
    ...omissions.map(({ text }) => localizeLine(text, phrases)),
    ...(isHealthy || plan.length > 0 ? [] : [unready]),
  ];
};

/** Returns a redis-cli command line with which the user can connect to the deployment that `up` serves. */
const cliLine = (live: LiveDeployment, { tlsCert = '', tlsKey = '', tlsCa }: UpFlags): string => {
  const { servers, clients } = live.state();
  const { env = {}, addresses = {} } = clients[0] ?? {};
  const primary = servers.find(({ role }) => role === 'primary')?.name ?? servers[0]?.name ?? '';
  const spec = live.run.world.scenario.topology.processes.find(({ name }) => name === primary);
  const password = spec === undefined ? null : passwordOf(spec);
  const own = tlsCa === undefined ? [] : ['--cert', tlsCert, '--key', tlsKey];
  return [
    'redis-cli',
    ...('REDIS_NODES' in env ? ['-c'] : []),
    '-p',
    env['REDIS_PORT'] ?? addresses[primary]?.split(':')[1] ?? '',
    ...(password === null ? [] : ['-a', password]),
    ...(live.isTls ? ['--tls', '--cacert', tlsCa ?? tlsCert, ...own] : []),
  ]
    .map(quoteArgument)
    .join(' ');
};

const bannerText = (live: LiveDeployment, flags: UpFlags, { colours }: Style): string => {
  const variables = (env: Readonly<Record<string, string>>): string =>
    indent(
      Object.entries(env)
        .map(([name, value]) => `export ${name}=${escapeControls(quoteArgument(value))}`)
        .join('\n'),
    );
  return [
    colours.bold(
      translate`${escapeControls(live.run.world.scenario.name)} is up on 127.0.0.1. Press Ctrl-C to stop it and get the report.`,
    ),
    variables(live.env),
    ...live.clients.slice(1).map(({ name, env }) => `${translate`For the client ${name}:`}\n${variables(env)}`),
    indent(`${escapeControls(cliLine(live, flags))}\n${FAULTLINE} inject kill primary`),
    '',
  ].join('\n\n');
};

const roleText = ({ kind, state, role, primary, isInSync }: ServerState): string => {
  if (state === 'down') return translate`down`;
  if (state === 'off') return translate`no power`;
  const replica =
    isInSync === true ? translate`replica of ${primary ?? ''}` : translate`replica of ${primary ?? ''}, out of sync`;
  const ofNode = role === null ? translate`starting` : role === 'primary' ? translate`primary` : replica;
  const text =
    kind === 'redis' ? ofNode : kind === 'proxy' ? translate`proxy` : translate`sentinel, reports ${primary ?? '?'}`;
  return escapeControls(state === 'paused' ? translate`${text} (paused)` : text);
};

/**
 * The table of servers that `up` shows below the events. In a terminal, the table is redrawn in place. In a file or
 * pipe, it is printed again whenever a server's role changes.
 */
class ServerTable {
  private readonly live: LiveDeployment;
  private readonly style: Style;
  private timer: NodeJS.Timeout | undefined;
  private readonly drawn: LiveText = new LiveText(process.stdout);
  private roles = '';

  constructor(live: LiveDeployment, style: Style) {
    this.live = live;
    this.style = style;
  }

  start(): void {
    this.live.onEvent = (event) => {
      this.drawn.erase();
      print(eventText(event));
    };
    this.timer = setInterval(() => this.draw(), REDRAW_MS);
    this.draw();
  }

  stop(): void {
    clearInterval(this.timer);
    this.live.onEvent = null;
  }

  private draw(): void {
    const { live, style } = this;
    const { servers } = live.run.state();
    const roles = servers.map(roleText);
    const { isTTY, rows } = process.stdout;
    const isRedrawn = isTTY && servers.length + 3 < rows;
    const signature = [...roles, ...(isRedrawn ? servers.map(({ offset }) => offset) : [])].join();
    if (signature === this.roles && (!isRedrawn || this.drawn.isShown)) return;
    this.roles = signature;
    const addresses = live.clients[0]?.addresses ?? {};
    const cells = servers.map(({ name, offset }, index) => [
      escapeControls(name),
      addresses[name] ?? '',
      offset === null ? '' : grouped(offset),
      roles[index] ?? '',
    ]);
    const text = `\n${table(style, ['server', 'address', 'offset', 'role'], cells)}\n`;
    this.drawn.erase();
    if (isRedrawn) this.drawn.show(text);
    else print(text);
  }
}

const unfiredText = ({ with: { fault, command } = {} }: Step): string =>
  translate`the fault ${String(fault)} at '${escapeControls(String(command))}' never began, because its command did not come`;

const resultText = (
  style: Style,
  { report, scenario, usedRuns, reportedRun, requirement, unfired = [] }: LiveResult,
  { quiet, verbose = false, hasCommand, status }: UpFlags & { readonly hasCommand: boolean; readonly status: number },
): string => {
  const { colours } = style;
  const unused = hasCommand
    ? colours.red(
        translate`FAILED: the command never connected to the deployment; it must use REDIS_URL, REDIS_SENTINELS or REDIS_NODES`,
      )
    : colours.yellow(translate`No client connected.`);
  const which =
    reportedRun === usedRuns
      ? translate`This report is about the last of ${usedRuns} runs between resets.`
      : translate`This report is about run ${reportedRun} of ${usedRuns}, the first that fails the requirement.`;
  const verdict = requirement?.ok === true ? colours.green : colours.red;
  return [
    ...(quiet === true || (usedRuns === 0 && hasCommand)
      ? []
      : ['', runReportText(reportStyle(process.stdout), scenario, report, { verbose })]),
    ...(usedRuns > 1 && quiet !== true ? [which] : []),
    ...(usedRuns === 0 ? [unused] : []),
    ...unfired.map((step) =>
      hasCommand ? colours.red(translate`FAILED: ${unfiredText(step)}`) : colours.yellow(unfiredText(step)),
    ),
    ...(requirement === null ? [] : [verdict(localize(requirement.phrase))]),
    ...(requirement?.reasons ?? []).map(({ phrase }) => indent(wrap(style, localize(phrase), 2))),
    ...(status === 0 ? [] : [colours.red(translate`FAILED: the command exited with status ${status}`)]),
  ].join('\n');
};
