/**
 * Takes a container's command in the official image apart: the program, the configuration file, and the options.
 *
 * Always holds: a command that cannot be understood is an error; it is never replaced by the image's default.
 * Source: docker-library/redis and valkey-io/valkey-container, `docker-entrypoint.sh`, read for their behaviour;
 * server.c of Redis 7.0 (main), for how options are distinguished from the file.
 */
import { said } from '../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService, PlacedWords } from '../compose/composeService.ts';
import { type ConfLine, lineOfWords } from '../conf/redisConf.ts';
import type { Placed } from '../placed.ts';
import type { Container, Followed } from '../shell/shellRun.ts';
import { ShellProblem } from '../shell/shellSyntax.ts';
import { splitShellWords } from '../shell/shellWords.ts';
import { type StartFile, followStart } from '../shell/startScript.ts';
import { SENTINEL_PROGRAM, TOOL_PROGRAM, prefixed } from '../shell/programs.ts';

export type ServerCommand =
  | {
      readonly kind: 'server';
      readonly at: Placed;
      readonly isSentinel: boolean;
      /** Its path in the container; null: there is none. */
      readonly configPath: string | null;
      readonly options: readonly ConfLine[];
      /** Files that a start script has made, by path. */
      readonly written: ReadonlyMap<string, StartFile>;
      /** Names stand in it for addresses that a start script looks up. */
      readonly looksUp: boolean;
      /** The server's command, and the variables that a start script has set. */
      readonly words: readonly string[];
      readonly variables: Followed['variables'];
    }
  /** `redis-cli`, which does something once and ends. */
  | { readonly kind: 'tool'; readonly at: Placed; readonly words: readonly string[] };

/** A script that only calls redis-cli, and starts no server. */
const CLIENT_ONLY = /^(?!.*(?:redis|valkey)-(?:server|sentinel)).*(?:redis|valkey)-cli/s;

/** What is in the container besides its image, and the server that this starts by default. */
export type ContainerOfImage = Omit<Container, 'variables' | 'ownName' | 'fullName' | 'answer' | 'file' | 'key'>;

/** Throws `ScenarioError` if the input is invalid. */
export const readServerCommand = (
  reader: ComposeReader,
  service: ComposeService,
  container: ContainerOfImage,
): ServerCommand => {
  const { entrypoint, command, environment } = service;
  const at = (command ?? entrypoint)?.at ?? { line: service.line, key: `${service.path}.command`, text: '' };
  const given = command?.words ?? [];
  // If a service has its own entrypoint, the image's default command is not used.
  const words = entrypoint === null ? prefixed(given, container.program) : [...entrypoint.words, ...given];
  try {
    const ownName = (service.hostname ?? service.containerName)?.text ?? service.name;
    const { server, order, files, looksUp, variables } = followStart(words, {
      ...container,
      variables: new Map([...environment].map(([name, placed]) => [name, placed.text])),
      ownName,
      ...(service.fullName === undefined ? {} : { fullName: service.fullName }),
      ...(service.answer === undefined ? {} : { answer: service.answer }),
      file: reader.placed(at).file ?? reader.file,
      key: at.key,
    });
    if (server !== null) return ofWords(reader, { at, words: server, written: files, looksUp, variables }, environment);
    if (order !== null || words.some((word) => TOOL_PROGRAM.test(word) || CLIENT_ONLY.test(word)))
      return { kind: 'tool', at, words: order ?? [] };
    throw reader.errorAt(at, said`'${words.join(' ')}' does not start a server that the importer recognises`);
  } catch (error) {
    if (!(error instanceof ShellProblem)) throw error;
    if (words.some((word) => CLIENT_ONLY.test(word))) return { kind: 'tool', at, words: [] };
    const isLong = words.some((word) => word.trim().includes('\n'));
    throw reader.errorAt(at, isLong ? said`line ${error.line} of the script: ${error.said}` : error.said);
  }
};

interface StartedServer extends PlacedWords {
  readonly written: ReadonlyMap<string, StartFile>;
  readonly looksUp: boolean;
  readonly variables: Followed['variables'];
}

const ofWords = (
  reader: ComposeReader,
  { at, words, written, looksUp, variables }: StartedServer,
  environment: ReadonlyMap<string, Placed>,
): ServerCommand => {
  const [program = '', ...rest] = words;
  const extra = environment.get('VALKEY_EXTRA_FLAGS');
  const flags = program.includes('valkey') ? (extra?.text.split(/\s+/).filter((word) => word !== '') ?? []) : [];
  const args = [...rest, ...flags];
  const hasFile = args[0] !== undefined && !args[0].startsWith('-');
  if (args[0] === '-')
    throw reader.errorAt(at, said`reads its configuration from standard input, which is not available`);
  const configPath = hasFile ? absolute(args[0] ?? '') : null;
  const options = optionLines(reader, at, hasFile ? args.slice(1) : args);
  const isSentinel = SENTINEL_PROGRAM.test(program) || options.some(({ words: [name] }) => name === 'sentinel');
  return {
    kind: 'server',
    at,
    isSentinel,
    configPath,
    // `--sentinel` alone chooses the mode; with a value it is a directive.
    options: options.filter(({ words: line }) => line[0] !== 'sentinel' || line.length > 1),
    written,
    looksUp,
    words,
    variables,
  };
};

/** The image's working directory is the data directory. */
const absolute = (path: string): string => (path.startsWith('/') ? path : `/data/${path.replace(/^\.\//, '')}`);

/** `--name value …`; several words may be in one argument. */
const optionLines = (reader: ComposeReader, at: Placed, args: readonly string[]): readonly ConfLine[] => {
  const lines: string[][] = [];
  for (const word of args) {
    const last = lines.at(-1);
    if (word.startsWith('--')) lines.push([...(splitShellWords(word.slice(2)) ?? [word.slice(2)])]);
    else if (last === undefined) throw reader.errorAt(at, said`'${word}' is not preceded by an --option`);
    else last.push(word);
  }
  // An empty `--save` turns snapshots off.
  return lines.map((words) => lineOfWords(words.length === 1 && words[0] === 'save' ? ['save', ''] : words, at));
};
