/**
 * Checks lines of a configuration against the directives that the engine knows. Messages are those of redis-server,
 * with file and line.
 *
 * Always holds: some version accepts every line that is left. Directives of Redis that this engine does not model are
 * left out with a warning.
 * Source: config.c, loadServerConfigFromString.
 */
import {
  type Directive,
  Config,
  ConfigError,
  ScenarioError,
  VERSION_NAMES,
  bytes,
  directiveProblem,
  versionOf,
} from '../../../engine/index.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { type Placed, placeOf, placedError } from '../placed.ts';
import { mapDirective } from '../../secrets/passwordPlaces.ts';
import { REDACTED } from '../../secrets/secretNames.ts';
import { withKnownPassword } from './confPasswords.ts';
import type { ConfLine } from './redisConf.ts';
import { trySentinel } from './trialSentinel.ts';
import { ignoredDirective } from './knownDirectives.ts';
import { omitted } from '../omitted.ts';

/** Longest word, and most words in a line: the limits of saved runs. */
const WORD_MAX = 400;
const WORDS_MAX = 64;

/** Settings of the modules that come with Redis 8, and `module.setting` of any other. */
const OF_MODULES = /^(?:(?:bf|cf|search|ts)-|[a-z]\w*\.[a-z][\w.-]*$)/i;
/** Directives that name the user's scripts, which are not available here. */
const SCRIPTS: readonly string[] = ['notification-script', 'client-reconfig-script'];

/**
 * The lines that the engine accepts. For the others it calls `warn`, or throws. `mainFile` is the file of places that
 * name none.
 */
export const checkLines = (
  lines: readonly ConfLine[],
  kind: 'redis' | 'sentinel',
  mainFile: string,
  warn: (message: Sentence) => void,
): readonly ConfLine[] => {
  for (const { words, at } of lines) checkWords(words, at, mainFile);
  const config = new Config();
  const kept = withKnownPassword(lines, mainFile, warn).filter((line) => isKept(line, config, kind, mainFile, warn));
  if (kind === 'sentinel') checkSentinel(kept, mainFile);
  return kept;
};

const checkWords = (words: readonly string[], at: Placed, mainFile: string): void => {
  if (words.length > WORDS_MAX) throw placedError(at, mainFile, said`has more than ${WORDS_MAX} words`);
  const wrong = words.find((word) => word.length > WORD_MAX || /[\u0000-\u001f\u007f]/.test(word));
  if (wrong === undefined) return;
  const isPassword = mapDirective(words, () => REDACTED)[words.indexOf(wrong)] !== wrong;
  throw placedError(
    at,
    mainFile,
    said`'${isPassword ? REDACTED : wrong}' is longer than ${WORD_MAX} characters or contains control characters`,
  );
};

const isKept = (
  { words: [name = '', ...values], at }: ConfLine,
  config: Config,
  kind: 'redis' | 'sentinel',
  mainFile: string,
  warn: (message: Sentence) => void,
): boolean => {
  if (name === 'aclfile' && (values[0] ?? '') !== '') {
    warn(
      said`${placeOf(at, mainFile)}: the users in '${values.join(' ')}' are not loaded; the default user is assumed to be the same as without that file`,
    );
    return false;
  }
  if (name === 'sentinel') {
    if (kind === 'redis')
      throw placedError(
        at,
        mainFile,
        said`'sentinel' directive in the configuration of a server that is not started as a sentinel`,
      );
    const script = SCRIPTS.find((word) => word === values[0]?.toLowerCase());
    if (script !== undefined)
      warn(
        omitted('script', said`${placeOf(at, mainFile)}: ${script} is ignored: the simulation does not run scripts`),
      );
    return script === undefined;
  }
  if (name === 'loadmodule') {
    warn(
      said`${placeOf(at, mainFile)}: the module ${values[0] ?? ''} is not loaded: the results are those of the server without it, and its commands and data types are unavailable`,
    );
    return false;
  }
  const problem = directiveProblem(config, [name, ...values]);
  if (problem === null) return true;
  const place = placeOf(at, mainFile);
  if (OF_MODULES.test(name)) {
    warn(said`${place}: ${name} is ignored: ${said`modules are not modelled`}`);
    return false;
  }
  const problems = VERSION_NAMES.map((one) =>
    directiveProblem(new Config(undefined, versionOf(one)), [name, ...values]),
  );
  if (!problems.includes(null)) {
    const known = [problem, ...problems].find((one) => one?.startsWith('Bad directive') === false);
    throw placedError(at, mainFile, `'${[name, ...values].join(' ')}': ${known ?? problem}`);
  }
  // The version is not known yet. `withKnownDirectives` removes either the line or this warning.
  warn(ignoredDirective(place, name));
  return true;
};

/** A directive for the engine; `number` comes back in errors about it. */
const directiveOf = (name: string, values: readonly string[], number: number): Directive => ({
  name: bytes(name),
  values: values.map((value) => bytes(value)),
  place: '',
  written: { number, text: bytes(name) },
});

const reasonOf = (error: ConfigError): string => error.line?.reason ?? error.message;

/** The `sentinel` lines depend on each other, so all are tried together. */
const checkSentinel = (lines: readonly ConfLine[], mainFile: string): void => {
  try {
    const config = new Config();
    trySentinel(
      lines.flatMap(({ words: [name = '', ...values] }, index) =>
        // The trial runs as Redis 7.0; lines of other versions have been checked.
        name === 'sentinel' || directiveProblem(config, [name, ...values]) === null
          ? [directiveOf(name, values, index)]
          : [],
      ),
    );
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const line = lines[error.line?.number ?? -1];
    const reason = reasonOf(error);
    if (line === undefined) throw new ScenarioError(`${mainFile}: ${reason}`);
    const refusal = `'${line.words.join(' ')}': ${reason}`;
    throw placedError(
      line.at,
      mainFile,
      reason.includes('resolve instance hostname')
        ? said`${refusal} To use a hostname, add this before that line: sentinel resolve-hostnames yes`
        : refusal,
    );
  }
};
