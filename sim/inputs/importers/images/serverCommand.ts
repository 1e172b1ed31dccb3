/**
 * Parses the command of an official image's container into the program, the configuration file and the options.
 *
 * Invariant: a command that cannot be understood is an error; it is never replaced by the image's default.
 * Source: docker-library/redis and valkey-io/valkey-container, `docker-entrypoint.sh`, read for their behaviour.
 */
import { Config, bytes } from '../../../../engine/index.ts';
import { said } from '../../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService, LocatedArgv } from '../compose/composeService.ts';
import type { ConfLine } from '../conf/redisConf.ts';
import type { LocatedText, WrittenBy } from '../sourceLocation.ts';
import type { StartFile } from '../../../world/shell/shellFiles.ts';
import type { ShellRunResult } from '../../../world/shell/shellRun.ts';
import { ShellProblem } from '../../../world/shell/shellSyntax.ts';
import { TOOL_PROGRAM } from '../../../world/shell/programs.ts';
import { type ServerArguments, serverArguments } from '../../../world/startup/serverLines.ts';
import { type ImageFiles, commandOf, interpretContainer, warnOfSkipped, writerOf } from './interpretContainer.ts';
import { knownImage } from './images.ts';
import { scriptExit, scriptMistakes, syntaxExit } from '../shell/brokenScript.ts';
import { omitted } from '../omitted.ts';
import { ClientOnlyScript } from '../shell/firstStart.ts';
import { wrapperOf } from '../shell/wrapperOf.ts';
import type { Wrapper } from '../../../model/topology/platform.ts';

export type ContainerCommand =
  | {
      readonly kind: 'server';
      readonly at: LocatedText;
      readonly isSentinel: boolean;
      /** The path of the configuration file in the container, or null if there is none. */
      readonly configPath: string | null;
      readonly options: readonly ConfLine[];
      /** Files that a start script has made, by path. */
      readonly written: ReadonlyMap<string, StartFile>;
      readonly writtenBy: WrittenBy;
      /**
       * Whether the start script resolves host names to IP addresses. The imported configuration has the names instead.
       */
      readonly looksUp: boolean;
      /** The server's command, and the variables that a start script has set. */
      readonly words: readonly string[];
      readonly variables: ShellRunResult['variables'];
      readonly scripts: ShellRunResult['scripts'];
      readonly wrapper: Wrapper | null;
    }
  /** A one-off `redis-cli` command. */
  | { readonly kind: 'tool'; readonly at: LocatedText; readonly words: readonly string[] };

/** A script that only calls redis-cli, and starts no server. */
const CLIENT_ONLY = /^(?!.*(?:redis|valkey)-(?:server|sentinel)).*(?:redis|valkey)-cli/s;

/**
 * Interprets a container's command, and returns the server or tool that it starts. Throws `ScenarioError` if it is
 * invalid.
 */
export const readServerCommand = (
  reader: ComposeReader,
  service: ComposeService,
  image: ImageFiles,
): ContainerCommand => {
  const { entrypoint, command } = service;
  const at = (command ?? entrypoint)?.at ?? { line: service.line, key: `${service.path}.command`, text: '' };
  const words = commandOf(service, image.program);
  try {
    const followed = interpretContainer(reader, service, image, at, false);
    const { server, order, files, looksUp, variables, scripts, status, line } = followed;
    const isTool = order !== null || words.some((word) => TOOL_PROGRAM.test(word) || CLIENT_ONLY.test(word));
    const exit = server === null && (order !== null || !isTool) ? scriptExit(followed) : null;
    if (exit !== null) throw reader.cannotStart(at, exit);
    if (server !== null || order !== null) warnOfSkipped(reader, at, followed);
    for (const mistake of scriptMistakes(followed)) reader.warnAt(at, mistake);
    const wrapper = followed.isWrapped ? wrapperOf(reader, service, { at, words }, followed.again) : null;
    if (server !== null)
      return parseServerArgv(
        reader,
        {
          at,
          words: server,
          written: files,
          writtenBy: writerOf(reader, at, followed),
          looksUp,
          variables,
          scripts,
          wrapper,
        },
        service,
      );
    if (isTool) return { kind: 'tool', at, words: order ?? [] };
    const last = followed.skipped.at(-1);
    if (last !== undefined)
      throw new ShellProblem(
        said`the importer cannot interpret '${last.construct}'; specify the server command directly`,
        last.line,
      );
    if (status !== 0) throw new ShellProblem(said`exits with status ${status}, and starts no server`, line);
    throw reader.errorAt(at, said`'${words.join(' ')}' does not start a server that the importer recognises`);
  } catch (error) {
    if (!(error instanceof ShellProblem || error instanceof ClientOnlyScript)) throw error;
    const exit = error instanceof ShellProblem ? syntaxExit(error) : null;
    if (exit !== null) throw reader.cannotStart(at, exit);
    if (words.some((word) => CLIENT_ONLY.test(word))) return { kind: 'tool', at, words: [] };
    if (error instanceof ClientOnlyScript) {
      reader.warnAt(at, omitted('script', said`runs a script with redis-cli and no server, which is not simulated`));
      return { kind: 'tool', at, words: [] };
    }
    const isLong = words.some((word) => word.trim().includes('\n'));
    throw reader.errorAt(at, isLong ? said`line ${error.line} of the script: ${error.said}` : error.said);
  }
};

interface StartedServer extends LocatedArgv {
  readonly written: ReadonlyMap<string, StartFile>;
  readonly writtenBy: WrittenBy;
  readonly looksUp: boolean;
  readonly variables: ShellRunResult['variables'];
  readonly scripts: ShellRunResult['scripts'];
  readonly wrapper: Wrapper | null;
}

const parseServerArgv = (reader: ComposeReader, started: StartedServer, service: ComposeService): ContainerCommand => {
  const { at, words } = started;
  if (words[1] === '-')
    throw reader.errorAt(at, said`reads its configuration from standard input, which is not available`);
  const { isSentinel, configPath, options } = readArguments(reader, service, started);
  return { ...started, kind: 'server', isSentinel, configPath, options: options.map((line) => ({ words: line, at })) };
};

/** Matches images up to Redis 7.0.0, in which every argument that starts with `--` begins a new option. */
const WITH_OLD_ARGUMENTS = /^redis:(?:[2-6]|7\.0\.0)(?:\.|$|-)/;

const readArguments = (reader: ComposeReader, service: ComposeService, { at, words }: LocatedArgv): ServerArguments => {
  const image = knownImage(service.image.text);
  const isOld = WITH_OLD_ARGUMENTS.test(`${image?.product}:${image?.tag}`);
  const given = serverArguments(words, service.environment.get('VALKEY_EXTRA_FLAGS')?.text, isOld);
  if (given.stray !== null) throw reader.errorAt(at, said`'${given.stray}' is not preceded by an --option`);
  checkArguments(reader, at, given);
  return given;
};

/**
 * Rejects arguments that the server cannot parse, and warns if the server would take an option as another option's
 * value.
 */
export const checkArguments = (reader: ComposeReader, at: LocatedText, given: ServerArguments): void => {
  if (given.hasOpenQuote)
    throw reader.cannotStart(at, {
      why: said`the server rejects an argument that has both an option and its value`,
      output: 'Unbalanced quotes in configuration line',
      fix: said`pass the option and its value as separate arguments`,
    });
  const config = new Config();
  const isSetting = (name: string): boolean => config.presentText(bytes(name)) !== null;
  // In `--requirepass --appendonly`, the second option becomes the password, so the warning must not quote it.
  for (const [name = '', value = ''] of given.options)
    if (isSetting(name) && value.startsWith('--') && isSetting(value.slice(2).replace(/ .*/s, '')))
      reader.warnAt(
        at,
        said`the option '${name}' has no value, so the server takes the next option for its value; if a variable is empty there, set it or put it in quotes`,
      );
};
