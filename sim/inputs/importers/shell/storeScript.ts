/**
 * Builds a topology's `StartScript` from the containers of a first start, replacing passwords with placeholder tokens.
 *
 * Invariant: a script is stored only if it gives the same configuration with the tokens as with the real passwords. A
 * script that computes a password fails that test.
 */
import { utf8 } from '../../../../engine/core/bytes.ts';
import { ShellProblem } from '../../../world/shell/shellSyntax.ts';
import { runSync } from '../../../world/shell/scriptEnvironment.ts';
import { ScriptState } from '../../../world/startup/scriptState.ts';
import { type Lines, absolute, serverArguments, serverLines } from '../../../world/startup/serverLines.ts';
import { StoredContainer } from '../../../world/startup/storedScript.ts';
import {
  SCRIPT_LIST_MAX,
  type ScriptContainer,
  type ScriptHost,
  type StartScript,
  secretToken,
} from '../../../model/topology/startScript.ts';
import { secretsInFiles, secretsInVariable } from '../secrets/findSecrets.ts';
import { mapDirective, passwordsOf } from '../../../model/secrets/mapPasswords.ts';
import { isPasswordHash } from '../../../model/secrets/passwordArguments.ts';
import { Redactor } from '../../../model/secrets/redactor.ts';
import type { RecordedContainer } from './recordedContainer.ts';
import { type Rehearsal, Stalled } from './rehearsal.ts';

/** The first start of a server, as the importer interpreted it with the real passwords. */
export interface Original {
  readonly init: readonly RecordedContainer[];
  readonly main: RecordedContainer;
  readonly lines: Lines;
  /** The passwords that the script sent with AUTH. */
  readonly passwords: readonly string[];
  readonly hosts: readonly ScriptHost[];
  readonly address: string;
  rehearsal(isInit: boolean, textAt: (path: string) => string | null): Rehearsal;
  /** Whether `lines` equal the original configuration, treating an address and its host name as equal. */
  isSame(lines: Lines): boolean;
  /** Replaces the temporary IP addresses used during the import with placeholders in `text`. */
  withTokens(text: string): string;
}

/** A password, and one form in which it appears in a script or file, such as with backslash escapes. */
type Secret = readonly [password: string, spelling: string];

const GUESSES_MAX = 32;
/** A white space character that no command contains, used to join arguments and split them again. */
const GAP = '\u2028';
const NO_DATA = { list: () => [], read: () => null, write: () => {}, remove: () => {} };

/**
 * Returns the start script with its passwords replaced by placeholder tokens. Returns null if the passwords cannot be
 * replaced without changing the script's result, or if the script is too large.
 */
export const storeScript = (original: Original): StartScript | null => {
  const { init, main, lines } = original;
  const containers = [...init, main].map((container) => container.stored());
  const texts = containers.flatMap(({ command, files }) => [command.join(' '), ...files.map(({ text = '' }) => text)]);
  const variables = containers.flatMap(({ environment }) =>
    environment.map((pair) => pair.split(/=(.*)/s) as [string, string]),
  );
  const values = [...variables.map(([, value]) => value), ...texts.map((text) => text.trim())];
  const used = new Set([...passwordsOf({ directives: lines }), ...original.passwords.map(utf8)]);
  const possible = [
    ...variables.flatMap(([name, value]) => secretsInVariable(name, value)),
    ...main.source.secrets().filter((secret) => values.includes(secret)),
    ...containers.flatMap(({ files }) =>
      files.filter(({ path }) => /secret|pass/i.test(path)).map(({ text = '' }) => text.trim()),
    ),
    ...secretsInFiles(texts, Object.fromEntries(variables)).filter(
      (text) => values.includes(text) || !/(?<!\\)[$`]/.test(text),
    ),
  ].filter((text) => !/^(?:true|false|yes|no|on|off|[01]?)$|\n/i.test(text));
  // Map each spelling to its password: directives hold UTF-8 bytes, and a script may add backslash escapes.
  const meant = (text: string): string =>
    [utf8(text), utf8(text.replace(/\\(.)/g, '$1'))].find((one) => used.has(one)) ?? utf8(text);
  const all = [...new Set([...used, ...values.filter((value) => used.has(utf8(value))), ...possible])].map(
    (text): Secret => [used.has(text) ? text : meant(text), text],
  );
  const words = lines.flatMap((line) => mapDirective(line, () => ''));
  const tried = (secrets: readonly Secret[], hidesValues: boolean): StartScript | null => {
    const passwords = [...new Set(secrets.map(([password]) => password))];
    const hide = passwordRedactor(secrets, passwords, words, hidesValues);
    return verified(original, containers.map(hide), passwords);
  };
  // Some values equal a password by coincidence, as in `HOST=redis`. So first try leaving such values, then try
  // redacting them too.
  for (const hidesValues of [false, true]) {
    const whole = tried(all, hidesValues);
    if (whole !== null) return whole;
  }
  // Redacting every suspected password broke the script. Redact the passwords that are known to be used, then add each
  // suspected one if the script still works.
  const certain = all.filter(([password]) => used.has(password));
  for (const hidesValues of [false, true]) {
    if (tried(certain, hidesValues) === null || all.length > GUESSES_MAX) continue;
    const kept = all.reduce<readonly Secret[]>(
      (known, secret) =>
        known.includes(secret) || tried([...known, secret], hidesValues) === null ? known : [...known, secret],
      certain,
    );
    return tried(kept, hidesValues);
  }
  return null;
};

/**
 * Returns a function that replaces a container's passwords with tokens. With `hidesValues`, any variable or file whose
 * whole value equals a password is replaced, whatever its name.
 */
const passwordRedactor = (
  secrets: readonly Secret[],
  passwords: readonly string[],
  words: readonly string[],
  hidesValues: boolean,
): ((container: ScriptContainer) => ScriptContainer) => {
  const redactors = secrets
    .toSorted(([, left], [, right]) => right.length - left.length || (left < right ? -1 : 1))
    .map(([password, spelling]) => ({
      spelling,
      token: `${isPasswordHash(password) ? '>' : ''}${secretToken(passwords.indexOf(password))}`,
      redactor: new Redactor([spelling], words),
    }));
  const hidden = (text: string): string =>
    redactors.reduce((rest, { redactor, token }) => redactor.known(rest, token), text);
  const value = (name: string, text: string): string => {
    const whole =
      hidesValues || /secret|pass|auth/i.test(name)
        ? redactors.find(({ spelling }) => spelling === text.trim())
        : undefined;
    return whole === undefined ? hidden(text) : text.replace(whole.spelling, whole.token);
  };
  return (container) => ({
    ...container,
    command: hidden(container.command.join(GAP)).split(GAP),
    environment: container.environment.map((pair) =>
      pair.replace(/^([^=]*)=(.*)$/s, (_pair, name: string, text: string) => `${name}=${value(name, text)}`),
    ),
    files: container.files.map((file) =>
      file.text === undefined ? file : { ...file, text: value(file.path, file.text) },
    ),
  });
};

/**
 * Runs the redacted start script to verify it. Returns the script with the results of its first start, or null if those
 * differ from the results with the real passwords.
 */
const verified = (
  original: Original,
  containers: readonly ScriptContainer[],
  passwords: readonly string[],
): StartScript | null => {
  const { main, lines, hosts, address } = original;
  const { pod } = main.source;
  const { ownName, fullName } = main.source.template();
  const scriptOf = (all: readonly ScriptContainer[], server: readonly string[]): StartScript => ({
    ...(pod === null ? {} : { init: all.slice(0, -1) }),
    container: all.at(-1) as ScriptContainer,
    ownName,
    fullName,
    program: main.container.program,
    dataPath: absolute(lines.findLast(([name]) => name === 'dir')?.[1] ?? '.').replace(/(?:\/\.?)+$/, ''),
    hosts: [...hosts],
    secrets: passwords.map((password) => ({ password })),
    server,
    directives: lines,
  });
  const script = scriptOf(containers, []);
  const place = {
    script,
    state: new ScriptState(),
    data: NO_DATA,
    address,
    process: '',
    machine: pod ?? '',
    unknown: () => {},
  };
  const done: ScriptContainer[] = [];
  for (const container of containers) {
    const stored = new StoredContainer(container, place);
    const rehearsal = original.rehearsal(container !== script.container, (path) => stored.files.textAt(path));
    const followed = attempted(() => runSync(stored.run(rehearsal)));
    if (followed === null || !rehearsal.passwords.every((sent) => isHidden(sent, script))) return null;
    done.push({
      ...container,
      written: [...followed.files].map(([path, { text }]) => ({ path, text: original.withTokens(text) })),
    });
    if (container !== script.container || followed.server === null) continue;
    const server = [...followed.server, ...rehearsal.options];
    const given = serverLines(serverArguments(server), (path) => stored.files.textAt(path)) ?? [];
    const isSafe = passwordsOf({ directives: given }).every((word) => isHidden(word, script));
    const isSmall = [hosts, server, ...done.flatMap((one) => Object.values(one) as unknown[])].every(
      (list) => !Array.isArray(list) || list.length <= SCRIPT_LIST_MAX,
    );
    return isSafe && isSmall && original.isSame(stored.configuration(server).lines ?? [])
      ? scriptOf(done, server.map(original.withTokens))
      : null;
  }
  return null;
};

/**
 * Whether a password argument is fully redacted: it is empty, or is exactly one of the script's secret placeholders.
 */
const isHidden = (word: string, { secrets }: StartScript): boolean =>
  word === '' || secrets.some((_secret, index) => word === secretToken(index));

const attempted = <Result>(follow: () => Result): Result | null => {
  try {
    return follow();
  } catch (error) {
    if (error instanceof ShellProblem || error instanceof Stalled) return null;
    throw error;
  }
};
