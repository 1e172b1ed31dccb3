/**
 * Edits the server settings of a Compose or Kubernetes container. The settings may be in its command, its start
 * scripts, its variables, or configuration files that are embedded in the deployment files.
 */
import type { KnownImage } from '../images/images.ts';
import { TOOL_PROGRAM, withServerProgram } from '../../../world/shell/programs.ts';
import {
  type CommandLineToken,
  hasOption,
  isServerProgram,
  serverCommands,
  startsSentinel,
  tokenizeCommandLine,
  withArguments,
  withOption,
} from './commandLine.ts';
import { sentinelNames, withSentinelLine, withSentinelValues } from './editConf.ts';
import { type Fix, sentinelOptionOf } from './fix.ts';
import type { YamlEdit } from './yamlEdit.ts';
import { withExec } from './withExec.ts';

export interface EditableContainer {
  readonly name: string;
  /** The container's image, or null if it is unrecognised or built from a Dockerfile. */
  readonly image: KnownImage | null;
  /** The container's entrypoint. Like `command`, it is a list or a command line, and may be missing. */
  readonly entrypoint: YamlEdit;
  readonly command: YamlEdit;
  /** Editors for the contents of the container's configuration files and scripts. */
  readonly files: readonly YamlEdit[];
  variable(name: string): string | null;
  setVariable(name: string, value: string): boolean;
}

export type Role = 'data' | 'sentinel';

const argumentsOf = (part: YamlEdit): readonly string[] =>
  part.isList() ? (part.texts() ?? []) : tokenizeCommandLine(part.scalar() ?? '').map(({ text }) => text);

const commandOf = ({ entrypoint, command }: EditableContainer): readonly string[] => [
  ...argumentsOf(entrypoint),
  ...argumentsOf(command),
];

/** Whether the container starts the server directly, without a script. */
const startsDirectly = (container: EditableContainer): boolean => {
  const words = commandOf(container);
  const isPrefixed = container.image?.kind === 'official' && !container.entrypoint.has();
  const first = (isPrefixed ? withServerProgram(words, 'redis-server') : words).findIndex(isServerProgram);
  // Allow a wrapper before the server, but not a client: in `redis-cli -h redis-server`, the word is a host name.
  return first === 0 || (first > 0 && container.image !== null && !words.some((word) => TOOL_PROGRAM.test(word)));
};

/** A text that may be a script, and the commands in it that start a server. */
interface Script {
  readonly text: YamlEdit;
  readonly commands: readonly (readonly CommandLineToken[])[];
}

const scriptsOf = ({ entrypoint, command }: EditableContainer): readonly Script[] =>
  [entrypoint, command].flatMap((part) =>
    part.isList()
      ? part.items().map(scriptIn)
      : [{ text: part, commands: tokenizeCommandLine(part.scalar() ?? '').flatMap(quotedCommands) }],
  );

const scriptIn = (text: YamlEdit): Script => ({ text, commands: serverCommands(text.scalar() ?? '') });

/** Finds the server commands inside a quoted argument, as in `sh -c "redis-server"`. */
const quotedCommands = ({ text, start }: CommandLineToken): Script['commands'] =>
  /^["']/.test(text)
    ? serverCommands(text.slice(1, -1)).map((words) =>
        words.map((word) => ({ ...word, start: word.start + start + 1, end: word.end + start + 1 })),
      )
    : [];

const textsOf = (words: readonly CommandLineToken[]): readonly string[] => words.map(({ text }) => text);

const roleOf = (words: readonly string[]): Role => (startsSentinel(words) ? 'sentinel' : 'data');

/**
 * Returns the roles of the servers that a container starts, judged by its command or else its name. A container that
 * only runs redis-cli has no role.
 */
export const rolesOf = (container: EditableContainer): readonly Role[] => {
  const { name, image } = container;
  const words = commandOf(container);
  if (startsDirectly(container)) return [roleOf(words)];
  const started = scriptsOf(container).flatMap(({ commands }) => commands.map((command) => roleOf(textsOf(command))));
  if (started.length > 0 || image === null) return started;
  if (image.kind === 'bitnamiSentinel') return ['sentinel'];
  if (/\b(?:redis|valkey)-cli\b/.test(words.join(' ')) && !words.join(' ').includes('run.sh')) return [];
  return [image.kind === 'official' && /sentinel/i.test([name, ...words].join(' ')) ? 'sentinel' : 'data'];
};

/** Returns the full name of a Bitnami variable, with the `REDIS_` or `VALKEY_` prefix that the container uses. */
export const variableName = (container: EditableContainer, name: string): string => {
  const [own, other] = container.image?.product === 'valkey' ? ['VALKEY', 'REDIS'] : ['REDIS', 'VALKEY'];
  return `${container.variable(`${other}_${name}`) === null ? own : other}_${name}`;
};

/** Whether Bitnami's setup configures the server. */
export const usesBitnamiSetup = (container: EditableContainer): boolean => {
  const words = commandOf(container);
  return (
    container.image !== null &&
    container.image.kind !== 'official' &&
    (words.length === 0 || words.join(' ').includes('run.sh'))
  );
};

/**
 * Returns the name of the variable whose value the image appends to the server's arguments, or null if there is none.
 */
const flagsVariable = (container: EditableContainer): string | null => {
  if (usesBitnamiSetup(container)) return variableName(container, 'EXTRA_FLAGS');
  if (container.image?.isStack === true && commandOf(container).length === 0) return 'REDIS_ARGS';
  return container.image?.product === 'valkey' && container.variable('VALKEY_EXTRA_FLAGS') !== null
    ? 'VALKEY_EXTRA_FLAGS'
    : null;
};

/** An editable list of server arguments, in a command, a script or a variable. */
interface Arguments {
  readonly words: readonly string[];
  set(option: readonly string[]): boolean;
}

const inPart = (part: YamlEdit): Arguments => ({
  words: argumentsOf(part),
  set: (option) =>
    part.rewrite(
      [],
      part.isList() ? withArguments(argumentsOf(part), option) : withOption(part.scalar() ?? '', option),
    ),
});

/**
 * Returns the server arguments in the container's scripts, last command first, so that an edit does not shift the
 * remaining offsets.
 */
const inScripts = (container: EditableContainer, role: Role): readonly Arguments[] => {
  const own = scriptsOf(container);
  const scripts = own.some(({ commands }) => commands.length > 0) ? own : container.files.map(scriptIn);
  return scripts.flatMap(({ text, commands }) =>
    commands
      .filter((words) => roleOf(textsOf(words)) === role)
      .toReversed()
      .map((words) => ({
        words: textsOf(words),
        set: (option) => text.rewrite([], withOption(text.scalar() ?? '', option, words)),
      })),
  );
};

const inVariable = (container: EditableContainer, name: string): Arguments => {
  const text = container.variable(name) ?? '';
  return {
    words: textsOf(tokenizeCommandLine(text)),
    set: (option) => container.setVariable(name, withOption(text, option)),
  };
};

const inCommand = (container: EditableContainer, role: Role): readonly Arguments[] => {
  const { entrypoint, command, image } = container;
  if (commandOf(container).length === 0 && image !== null)
    return [{ words: [], set: (option) => command.set([], withArguments([`${image.product}-server`], option)) }];
  const isDirect = startsDirectly(container) || commandOf(container).some((word) => /^\S*\/run\.sh$/.test(word));
  return isDirect ? [inPart(argumentsOf(command).length > 0 ? command : entrypoint)] : inScripts(container, role);
};

/** Whether the server's arguments have the option, with any value. */
export const hasServerOption = (container: EditableContainer, option: readonly string[]): boolean =>
  hasOption(commandOf(container), option) ||
  hasOption(inVariable(container, flagsVariable(container) ?? '').words, option);

/**
 * Sets an option wherever the server's arguments contain it, and adds it if it is missing and `isAdded` is true.
 * Returns false if that is impossible.
 */
export const setServerOption = (
  container: EditableContainer,
  role: Role,
  option: readonly string[],
  isAdded: boolean = true,
): boolean => {
  const name = flagsVariable(container);
  const flags = name === null ? [] : [inVariable(container, name)];
  const commands = inCommand(container, role);
  const known = [...commands, ...flags].filter(({ words }) => hasOption(words, option));
  if (!isAdded) return known.every((place) => place.set(option));
  const isInVariable =
    flags.length > 0 && (known.some((place) => flags.includes(place)) || name !== 'VALKEY_EXTRA_FLAGS');
  const places = !isInVariable ? commands : known.length > 0 ? known : flags;
  return places.length > 0 && places.every((place) => place.set(option));
};

/** Adds `exec` to the container's start scripts, so that the server replaces the shell. */
export const setExec = (container: EditableContainer): boolean => {
  const { entrypoint, command, files } = container;
  const inScript = (script: string): string => withExec(script) ?? script;
  const inLine = (line: string): string =>
    tokenizeCommandLine(line)
      .filter(({ text }) => /^["']/.test(text))
      .reduceRight(
        (all, { text, start, end }) => all.slice(0, start + 1) + inScript(text.slice(1, -1)) + all.slice(end - 1),
        line,
      );
  const change = (text: YamlEdit, changed: typeof inLine): boolean =>
    text.scalar() === null || text.rewrite([], changed(text.scalar() ?? ''));
  return (
    startsDirectly(container) ||
    ([...entrypoint.items(), ...command.items(), ...files].every((text) => change(text, inScript)) &&
      [entrypoint, command].every((line) => change(line, inLine)))
  );
};

/**
 * Sets `--requirepass` and `--masterauth`. Fails if a script starts the server, since the shell would interpret the
 * password.
 */
export const setPasswordOptions = (container: EditableContainer, password: string): boolean =>
  startsDirectly(container) &&
  ['requirepass', 'masterauth'].every((name) => setServerOption(container, 'data', [name, password]));

const SENTINEL_VARIABLES: Readonly<Partial<Record<Fix['kind'], string>>> = {
  quorum: 'SENTINEL_QUORUM',
  downAfter: 'SENTINEL_DOWN_AFTER_MILLISECONDS',
  failoverTimeout: 'SENTINEL_FAILOVER_TIMEOUT',
};

/**
 * Changes a sentinel's quorum or one of its options. `primaries` lists the names of the monitored primaries, which are
 * needed if the sentinel's configuration file is unavailable.
 */
export const editSentinel = (container: EditableContainer, fix: Fix, primaries: readonly string[]): boolean => {
  const option = sentinelOptionOf(fix);
  if (usesBitnamiSetup(container)) {
    const name = SENTINEL_VARIABLES[fix.kind];
    return (
      name !== undefined &&
      container.setVariable(
        variableName(container, name),
        fix.kind === 'quorum' ? String(fix.quorum) : (option?.value ?? ''),
      )
    );
  }
  const texts = [...scriptsOf(container).map(({ text }) => text), ...container.files].filter((text) => text.has());
  const change = (changed: (text: string) => string): boolean =>
    texts.every((text) => text.rewrite([], changed(text.scalar() ?? '')));
  const namesWith = (word: string): readonly string[] => [
    ...new Set(texts.flatMap((text) => sentinelNames(text.scalar() ?? '', word))),
  ];
  if (!change((text) => withSentinelValues(text, fix))) return false;
  const monitored = namesWith('monitor');
  if (option === null) return monitored.length > 0;
  const lacking = (names: readonly string[]): readonly string[] =>
    names.filter((name) => !namesWith(option.name).includes(name));
  if (!lacking(monitored).every((name) => change((text) => withSentinelLine(text, name, fix)))) return false;
  if (monitored.length > 0 && lacking(monitored).length === 0) return true;
  const names = primaries.length > 0 ? primaries : monitored.filter((name) => /^[\w.-]+$/.test(name));
  return (
    (names.length > 0 || namesWith(option.name).length > 0) &&
    lacking(names).every((name) =>
      setServerOption(container, 'sentinel', ['sentinel', option.name, name, option.value]),
    )
  );
};
