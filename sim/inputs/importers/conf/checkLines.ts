/**
 * Checks lines of a configuration against the directives that the engine knows. Messages are those of redis-server,
 * with file and line.
 *
 * Invariant: every remaining line is accepted by some server version. Directives that the engine does not model are
 * dropped with a warning.
 * Source: config.c, loadServerConfigFromString.
 */
import {
  type Directive,
  type VersionName,
  Config,
  ConfigError,
  ScenarioError,
  VERSION_NAMES,
  bytes,
  configName,
  directiveProblem,
  versionOf,
} from '../../../../engine/index.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { type LocatedText, formatLocation, locatedError } from '../sourceLocation.ts';
import { mapDirective } from '../../../model/secrets/mapPasswords.ts';
import { REDACTED } from '../../../model/secrets/secretNames.ts';
import { withKnownPassword } from './confPasswords.ts';
import type { ConfLine } from './redisConf.ts';
import { trySentinel } from '../../../run/validate/trialSentinel.ts';
import { ignoredDirective } from './knownDirectives.ts';
import { omitted } from '../omitted.ts';
import { asPlainImportError, cannotStart } from '../cannotStart.ts';
import { type TaggedImage, isFloating, isNewer, nearestVersion } from '../imageVersions.ts';
import { BAD_DIRECTIVE, NOT_A_SENTINEL, PLACEHOLDER, isLeftToModules, rejectedLine } from './serverExits.ts';

/** The maximum length of an argument, and the maximum number of arguments per line. A saved run cannot hold more. */
const WORD_MAX = 400;
const WORDS_MAX = 64;

/** Matches the settings of the modules bundled with Redis 8, and `module.setting` for other modules. */
const MODULE_SETTING = /^(?:(?:bf|cf|search|ts)-|[a-z]\w*\.[a-z][\w.-]*$)/i;
/** Directives that name the user's scripts, which are not available here. */
const SCRIPTS: readonly string[] = ['notification-script', 'client-reconfig-script'];

/**
 * Returns the lines that the engine accepts, and warns or throws for the others. `mainFile` is used for locations
 * without a file name. `image` is the image of the container that gets exactly these lines, if known.
 */
export const checkLines = (
  lines: readonly ConfLine[],
  kind: 'redis' | 'sentinel',
  mainFile: string,
  warn: (message: Sentence) => void,
  image: TaggedImage | null = null,
): readonly ConfLine[] => {
  for (const { words, at } of lines) checkWords(words, at, mainFile);
  const config = new Config();
  const kept = withKnownPassword(lines, mainFile, warn).filter((line) =>
    isKept(line, config, kind, mainFile, warn, image),
  );
  if (kind === 'sentinel') checkSentinel(kept, mainFile, image);
  return kept;
};

const checkWords = (words: readonly string[], at: LocatedText, mainFile: string): void => {
  if (words.length > WORDS_MAX) throw locatedError(at, mainFile, said`has more than ${WORDS_MAX} words`);
  const wrong = words.find((word) => word.length > WORD_MAX || /[\u0000-\u001f\u007f]/.test(word));
  if (wrong === undefined) return;
  const isPassword = mapDirective(words, () => REDACTED)[words.indexOf(wrong)] !== wrong;
  throw locatedError(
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
  image: TaggedImage | null,
): boolean => {
  if (name === 'aclfile' && (values[0] ?? '') !== '') {
    warn(
      said`${formatLocation(at, mainFile)}: the users in '${values.join(' ')}' are not loaded; the default user is assumed to be the same as without that file`,
    );
    return false;
  }
  if (name === 'sentinel') {
    if (kind === 'redis') throw cannotStart(at, mainFile, NOT_A_SENTINEL);
    const script = SCRIPTS.find((word) => word === values[0]?.toLowerCase());
    if (script !== undefined)
      warn(
        omitted(
          'script',
          said`${formatLocation(at, mainFile)}: ${script} is ignored: the simulation does not run scripts`,
        ),
      );
    return script === undefined;
  }
  if (name === 'loadmodule') {
    warn(
      said`${formatLocation(at, mainFile)}: the module ${values[0] ?? ''} is not loaded: the results are those of the server without it, and its commands and data types are unavailable`,
    );
    return false;
  }
  const problem = directiveProblem(config, [name, ...values]);
  if (problem === null) return true;
  const place = formatLocation(at, mainFile);
  if (MODULE_SETTING.test(name)) {
    warn(said`${place}: ${name} is ignored: ${said`modules are not modelled`}`);
    return false;
  }
  const problems = VERSION_NAMES.map((one) =>
    directiveProblem(new Config(undefined, versionOf(one)), [name, ...values]),
  );
  const version = image === null ? undefined : nearestVersion(image);
  const own = new Config(undefined, versionOf(version));
  const words = spelledFor(own, { words: [name, ...values], at });
  const ownProblem = version === undefined ? null : directiveProblem(own, words);
  if (kind === 'sentinel' && isLeftToModules(words, ownProblem, version)) {
    warn(said`${place}: is unknown, and a sentinel of Redis 8 ignores this line`);
    return false;
  }
  if (!problems.includes(null)) {
    const known = [problem, ...problems].find((one) => one !== BAD_DIRECTIVE);
    const mayBeAccepted =
      (known === undefined && image !== null && isNewer(image)) ||
      // Redis 6.2 accepts any text as the change count of `save`.
      (version === 'redis-6.2' && /^save [1-9]\S* [^\s-]+$/.test(words.join(' ')));
    if (!mayBeAccepted) throw refusalOf({ words, at }, ownProblem ?? known ?? problem, mainFile, image);
    warn(ignoredDirective(place, name));
    return false;
  }
  // Only some server versions accept this line, so keep it and warn provisionally. Once the version is known,
  // `withKnownDirectives` removes either the line or the warning.
  warn(ignoredDirective(place, name));
  return true;
};

/** Builds an engine directive. `number` is reported as the line number in errors about the directive. */
const directiveOf = (name: string, values: readonly string[], number: number): Directive => ({
  name: bytes(name),
  values: values.map((value) => bytes(value)),
  place: '',
  written: { number, text: bytes(name) },
});

const reasonOf = (error: ConfigError): string => error.line?.reason ?? error.message;

/** Validates a sentinel's configuration as a whole, because its `sentinel` lines depend on each other. */
const checkSentinel = (lines: readonly ConfLine[], mainFile: string, image: TaggedImage | null): void => {
  try {
    const config = new Config();
    trySentinel(
      lines.flatMap(({ words: [name = '', ...values] }, index) =>
        // The sentinel started for validation is Redis 7.0, so omit directives of other versions. They were checked
        // earlier.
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
    throw refusalOf(line, reason, mainFile, image);
  }
};

const refusalOf = (
  { words, at }: ConfLine,
  reason: string,
  mainFile: string,
  image: TaggedImage | null,
): ScenarioError => {
  const exit = rejectedLine(words, reason, image === null ? undefined : nearestVersion(image));
  const mayBeNew = reason === BAD_DIRECTIVE && image !== null && isFloating(image) && /^[\w-]+$/.test(words[0] ?? '');
  const fix = mayBeNew
    ? said`${exit.fix}; if a newer release has added it, name that release in the image's tag`
    : exit.fix;
  const error = cannotStart(at, mainFile, { ...exit, fix });
  // A placeholder such as `${PORT}` may be filled in before the server starts, so do not claim that it cannot start.
  return image === null && words.some((word) => PLACEHOLDER.test(word)) ? asPlainImportError(error) : error;
};

/**
 * Returns a configuration line with its original directive name, such as `slaveof`, which parsing had normalised. If
 * that is unknown, uses the name that the server version writes.
 */
const spelledFor = (config: Config, { words: [name = '', ...values], at }: ConfLine): readonly string[] => [
  configName(at.key) === name ? at.key : (config.writtenName(name) ?? name),
  ...values,
];

/** Directives that are not configuration parameters, and are not checked against the version. */
const UNVERSIONED: readonly string[] = ['sentinel', 'user', 'rename-command'];

/** Throws `CannotStartError` if this version rejects one of the lines that `checkLines` has kept. */
export const checkVersion = (lines: readonly ConfLine[], version: VersionName, mainFile: string): void => {
  const config = new Config(undefined, versionOf(version));
  for (const line of lines) {
    const words = spelledFor(config, line);
    const problem = UNVERSIONED.includes(line.words[0] ?? '') ? null : directiveProblem(config, words);
    if (problem === null) continue;
    const exit = rejectedLine(words, problem, version);
    const isOfVersion = directiveProblem(new Config(undefined, versionOf(version)), words) !== null;
    const fix = isOfVersion
      ? said`remove this directive, or replace ${version} with a version that accepts it`
      : exit.fix;
    throw cannotStart(line.at, mainFile, { ...exit, fix });
  }
};
