/**
 * Starts a server on the simulated machine: the engine, or a real binary as with `--binary`. Both take the same
 * arguments.
 */
import {
  type Directive,
  type Host,
  type ServerHandle,
  bytes,
  createLuaEngine,
  ms,
  parseConfigText,
  startSentinel,
  startServer,
} from '../../../engine/index.ts';
import { type StartCommand, parseCommandLine } from '../../../engine/node/commandLine.ts';
import { readBinaries } from '../../../scenarios/node/binary/binaries.ts';
import { Guest } from '../../../scenarios/node/binary/kernel/guest.ts';
import { sharedLauncher } from '../../../scenarios/node/binary/launcher.ts';
import { BUNDLED_MODULES } from '../../../scenarios/node/binary/realServers.ts';
import type { SimProcess } from '../../../sim/world/machine/simProcess.ts';
import { parseKind, serverOf } from '../versionPrograms.ts';
import type { VersionName } from '../../../engine/versions.ts';
import type { SimulatedFiles } from './simulatedFiles.ts';
import type { ServerLaunch } from './testMachine.ts';

interface Start {
  readonly host: Host;
  readonly process: SimProcess;
  readonly version: VersionName;
  /** The server's arguments. The path of its configuration file is relative to the data directory. */
  readonly words: readonly string[];
  log(line: string): void;
}

const paths = new Map<VersionName, string>();

const pathOf = (version: VersionName): string => {
  const path = paths.get(version) ?? (readBinaries([serverOf(version)], []).servers[0]?.path as string);
  paths.set(version, path);
  return path;
};

const startBinary = ({ host, process, version, words, log }: Start): void => {
  const channel = sharedLauncher().start(pathOf(version), words);
  process.whenEnded(() => channel.close());
  const guest = new Guest(host, {
    channel,
    pid: host.pid,
    witness: { printed: log },
    directory: process.directory,
    disk: process.machine.disk,
    cuts: process.kernel.streams.named(`cuts/${process.name}`),
    address: process.machine.address,
    input: bytes(''),
    modules: BUNDLED_MODULES,
    paths: { dir: undefined, logFile: undefined },
    work: (nanos) => host.block(ms(nanos / 1e6)),
    lost: () => {
      throw new Error(`${process.name} died`);
    },
    hung: () => {
      throw new Error(`${process.name} hung`);
    },
  });
  host.onTurnEnd(() => guest.run());
  process.onTerminate(() => guest.terminate());
};

const startEngine = ({ host, process, version, words, log }: Start): void => {
  const { configFile, options, sentinel } = parseCommandLine(words) as StartCommand;
  const file = bytes(configFile ?? '');
  const directives: readonly Directive[] = parseConfigText(
    bytes(`${configFile === null ? '' : process.directory.open(file, false).content.read()}\n${options}`),
    process.name,
  );
  const running: { server?: ServerHandle } = {};
  process.readsInRounds = true;
  process.onLog = (_, line) => log(line(running.server?.roleLetter() ?? (sentinel ? 'X' : 'M')));
  const server = sentinel
    ? startSentinel(host, directives, { configFile: file, version })
    : startServer(host, directives, { configFile: file, version, scripting: createLuaEngine });
  running.server = server;
  process.onTerminate(() => server.shutdown('SIGTERM'));
};

/** Returns the entry point that starts a server in `process`. The server logs to `logFile`. */
export const serverProgram =
  ({ kind, directory, logFile, words }: ServerLaunch, files: SimulatedFiles, process: () => SimProcess) =>
  (host: Host): void => {
    const { isReal, version } = parseKind(kind);
    (isReal ? startBinary : startEngine)({
      host,
      process: process(),
      version,
      words: words.map((word, index) => (index === 0 ? word.replace(`${directory}/`, '') : word)),
      log: (line) => files.append(logFile, `${line}\n`),
    });
  };
