/** The real servers of one run: which process runs which binary, and how it is started and observed. */
import { type Bytes, ConfigError, ScenarioError, bytes, ms, said } from '../../../engine/index.ts';
import { productName } from '../../../engine/versions.ts';
import { type Software } from '../../../sim/world/machine/simProcess.ts';
import type { BinaryRun, ServerStart } from '../../../sim/world/machine/serverProgram.ts';
import type { ExpandedScenario } from '../../../sim/model/scenario.ts';
import { VERSION_DEFAULT } from '../../../sim/model/topology/topology.ts';
import { ApplicationError } from '../../../sim/applications/applicationError.ts';
import { Guest } from './kernel/guest.ts';
import type { Channel } from './kernel/wire.ts';
import type { KernelObserver } from './kernel/kernelObserver.ts';
import { sharedLauncher } from './launcher.ts';
import { DataNode, settingIn } from './notes/dataNode.ts';
import { type LogLine, parseLogLine } from '../../../engine/core/logLine.ts';
import type { Binaries } from './binaries.ts';
import type { BinaryFactory } from '../../../sim/run/customCode.ts';
import { unsupportedIn } from './unsupported.ts';
import { Sentinel } from './notes/sentinel.ts';
import type { Contents } from './notes/storage.ts';
import { hidesWrites } from './notes/writes.ts';

/** The modules that a server may always load. Valkey can load its Lua engine as a module. */
export const BUNDLED_MODULES: readonly string[] = ['libvalkeylua.so'];
const VERSION_LINE = /^(Redis|Valkey) version=([\d.]+)/;
const STARTUP_LINES_KEPT = 2;

/** Parses the product and version from a server's start-up log line. Returns null for other lines. */
export const softwareIn = (message: string): Software | null => {
  const [, product, number] = VERSION_LINE.exec(message) ?? [];
  return number === undefined ? null : { product: product === 'Valkey' ? 'valkey' : 'redis', number };
};

/** Returns the directives that the simulation requires, which are applied after the server's own configuration. */
const overrides = (
  { spec }: ServerStart,
  setting: (name: string) => string | undefined,
  modules: readonly string[],
): string =>
  [
    'daemonize no',
    'supervised no',
    'logfile ""',
    // With a process title, `ps` would show a server that seems to listen on a real port.
    'set-proc-title no',
    ...(['warning', 'nothing'].includes(setting('loglevel') ?? '') ? ['loglevel notice'] : []),
    ...['log-format', 'log-timestamp-format'].flatMap((name) => (setting(name) === undefined ? [] : `${name} legacy`)),
    ...(spec.kind === 'sentinel' || setting('protected-mode') !== undefined ? [] : ['protected-mode no']),
    ...(spec.kind === 'sentinel' ? [] : modules.map((path) => `loadmodule ${JSON.stringify(path)}`)),
    '',
  ].join('\n');

/** The last lines that a server has printed, and whether it has started a crash report. */
interface Output {
  readonly last: string[];
  hasCrashReport: boolean;
}

class RealServers implements BinaryRun {
  readonly versions: Set<string> = new Set();
  isMixed = false;
  readonly hidesWrites = hidesWrites;
  private readonly binaries: Binaries;
  private readonly channels: Set<Channel> = new Set();
  private readonly contents: Contents = new WeakMap();
  private readonly keys: Set<Bytes> = new Set();

  /** Throws `ScenarioError` for a scenario that real servers cannot run. */
  constructor(binaries: Binaries, scenario: ExpandedScenario) {
    const what = unsupportedIn(scenario);
    if (what !== null) throw new ScenarioError(said`${scenario.name}: --binary does not support ${what}`);
    this.binaries = binaries;
  }

  start(start: ServerStart): boolean {
    const { host, spec, process, path, text } = start;
    const program = this.pathFor(start);
    if (program === undefined) {
      this.isMixed = true;
      this.versions.add(spec.version ?? VERSION_DEFAULT);
      return false;
    }
    process.hasRunBinary = true;
    const modules = this.binaries.modules.map((file) => file.path);
    const setting = settingIn(start.directives);
    if (Number(setting('tls-port') ?? 0) !== 0)
      throw new ScenarioError(said`${spec.origin}: --binary does not support ${said`TLS`}`);
    const channel = sharedLauncher().start(program, [
      ...(path === null ? [] : [path]),
      ...(spec.kind === 'sentinel' ? ['--sentinel'] : []),
      '-',
    ]);
    this.channels.add(channel);
    const output: Output = { last: [], hasCrashReport: false };
    const { last } = output;
    const valueOf = (name: string): string | undefined =>
      start.directives.findLast((directive) => directive.name === name)?.values[0];
    const guest = new Guest(host, {
      channel,
      // Use PID 1 in every container, as in production. The PID matters because old Redis versions seed their random
      // numbers with it.
      pid: process.isContainer ? 1 : host.pid,
      witness: this.observerFor(start, output),
      isCrashing: () => output.hasCrashReport,
      directory: process.directory,
      disk: process.machine.disk,
      cuts: process.kernel.streams.named(`cuts/${process.name}`),
      address: process.machine.address,
      input: bytes(`${path === null ? text : ''}${Buffer.from(overrides(start, setting, modules)).toString('latin1')}`),
      modules: [...BUNDLED_MODULES, ...modules],
      paths: { dir: valueOf('dir'), logFile: valueOf('logfile') },
      work: (nanos) => host.block(ms((nanos * process.slowness) / 1e6)),
      lost: () => {
        throw new ConfigError(said`${spec.name}: ${program} was ended from outside the simulation`);
      },
      hung: () => {
        const threads = valueOf('io-threads') ?? '1';
        if (threads !== '1')
          throw new ConfigError(
            said`${spec.name}: ${program} computed for 5 s without a system call, and was ended. It has io-threads ${threads}, and such threads can spin; set io-threads 1 for --binary`,
          );
        process.hungStart = process.starts;
      },
    });
    // A real server runs `serverCron` as soon as it starts, so delay the start until its first tick is due.
    if (start.firstTickMs !== undefined) host.block(ms(start.firstTickMs));
    host.onTurnEnd(() => guest.run());
    process.onTerminate(() => guest.terminate());
    process.whenEnded((end) => {
      channel.close();
      this.channels.delete(channel);
      if (end.kind === 'exit' && start.isChecked && last.some((line) => line.startsWith('>>>')))
        throw new ConfigError(said`${spec.origin}: directives: ${program} rejects ${last.join(': ').slice(4)}`);
    });
    return true;
  }

  close(): void {
    for (const channel of this.channels) channel.close();
    this.channels.clear();
  }

  /** Returns the path of the binary for a process, or undefined if the built-in engine runs it. */
  private pathFor({ spec: { name, version = VERSION_DEFAULT }, process }: ServerStart): string | undefined {
    const { servers } = this.binaries;
    const named = (key: string): string | undefined => servers.find((file) => file.name === key)?.path;
    if (process.version === null) return named(name) ?? named(version) ?? named('');
    if (named(version) === undefined && (named(name) ?? named('')) !== undefined)
      throw new ApplicationError(said`${name} is upgraded to ${version}; add --binary ${version}=PATH`);
    return named(version);
  }

  private observerFor({ host, spec, process, path, directives }: ServerStart, output: Output): KernelObserver {
    const { last } = output;
    const { directory } = process;
    const data =
      spec.kind === 'sentinel'
        ? null
        : new DataNode(host, { directory, contents: this.contents, keys: this.keys, directives });
    const node: KernelObserver & { logged(line: LogLine): void } =
      data ?? new Sentinel(host, directory, path ?? bytes(''));
    process.server = data;
    node.printed = (text) => {
      const line = parseLogLine(text);
      const software = softwareIn(line.message);
      if (software !== null) {
        this.versions.add(`${productName(software)} ${software.number}`);
        process.software = software;
      }
      output.hasCrashReport ||= text.includes('BUG REPORT START');
      if (last.push(line.message) > STARTUP_LINES_KEPT) last.shift();
      host.log(line.level, line.message, text);
      node.logged(line);
    };
    return node;
  }
}

export const realServers =
  (binaries: Binaries): BinaryFactory =>
  (scenario) =>
    new RealServers(binaries, scenario);
