/**
 * Fits the directives of each process to its version. Importers check lines before they know the version, so
 * `checkLines` keeps every line that some version accepts, with a provisional warning if Redis 7.0 does not.
 *
 * Invariant: a directive is either kept, and its provisional warning withdrawn, or removed with a warning.
 */
import { type Said, type Sentence, said } from '../../../../engine/core/said.ts';
import {
  Config,
  HARMLESS_SETTINGS,
  SENTINEL_DIRECTIVE,
  VERSION_NAMES,
  type VersionName,
  directiveProblem,
  unmodelledSettings,
  versionOf,
} from '../../../../engine/index.ts';
import type { ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import { omitted } from '../omitted.ts';
import { withWarnings } from '../warnings.ts';

type Words = readonly string[];

const marked = (name: string, warning: Said): Said =>
  Object.values(HARMLESS_SETTINGS).some((names) => names.includes(name)) ? warning : omitted('setting', warning);

/**
 * Returns the provisional warning that a directive is ignored. It is withdrawn if the process's version accepts the
 * directive.
 */
export const ignoredDirective = (place: Sentence, name: string): Said =>
  marked(name, said`${place}: ${name} is ignored: the version being simulated lacks this setting or this value`);

const nameIn = (warning: string): string | undefined =>
  /: (\S+) is ignored: the version being simulated lacks/.exec(warning)?.[1];

/** Directives that are not checked against the version, because they are not parameters or depend on other lines. */
const UNCHECKED: readonly string[] = ['sentinel', 'user', 'rename-command', 'replicaof'];

/** Whether a version would start with these directives. */
export const acceptsAll = (version: VersionName, lines: readonly Words[]): boolean => {
  const config = new Config(undefined, versionOf(version));
  return lines.every((words) => UNCHECKED.includes(words[0] ?? '') || directiveProblem(config, words) === null);
};

/** Whether a warning is one that `ignoredDirective` gave before the version was known. */
export const isProvisional = (warning: Sentence): boolean => nameIn(String(warning)) !== undefined;

const withoutWarnings = (topology: Topology, texts: Words): Topology => {
  if (texts.length === 0) return topology;
  const { warnings, phrases = {}, omissions = [], ...rest } = topology;
  const left = omissions.filter(({ text }) => !texts.includes(text));
  return {
    ...rest,
    warnings: warnings.filter((text) => !texts.includes(text)),
    phrases: Object.fromEntries(Object.entries(phrases).filter(([text]) => !texts.includes(text))),
    ...(left.length === 0 ? {} : { omissions: left }),
  };
};

/** Removes the directives that each process's version rejects. */
export const withKnownDirectives = (topology: Topology): Topology => {
  const configs = new Map<VersionName | undefined, Config>();
  const configOf = (version: VersionName | undefined): Config => {
    const config = configs.get(version) ?? new Config(undefined, versionOf(version));
    configs.set(version, config);
    return config;
  };
  const isAccepted = (version: VersionName | undefined, words: Words): boolean =>
    directiveProblem(configOf(version), words) === null;
  const kept = new Set<string>();
  const removed = new Set<string>();
  const fitted = (version: VersionName | undefined, words: Words): readonly Words[] => {
    const [name = '', ...values] = words;
    const isRebootPeriod = name === 'sentinel' && values[0]?.toLowerCase() === SENTINEL_DIRECTIVE.rebootPeriod;
    if (isRebootPeriod && !versionOf(version).behaviour.noticesReboots) {
      removed.add(SENTINEL_DIRECTIVE.rebootPeriod);
      return [];
    }
    if (UNCHECKED.includes(name)) return [words];
    const spellings = [words, [configOf(version).writtenName(name) ?? name, ...values]];
    const accepted = spellings.find((spelling) => isAccepted(version, spelling));
    if (accepted !== undefined) kept.add(name);
    // Keep a directive that no version accepts, so that it causes an error when the process starts.
    else if (!VERSION_NAMES.some((candidate) => isAccepted(candidate, words))) return [words];
    else removed.add(name);
    return accepted === undefined ? [] : [accepted];
  };
  const processes = topology.processes.map((process): ProcessSpec => ({
    ...process,
    directives: process.directives.flatMap((words) => fitted(process.version, words)),
  }));
  const named = topology.warnings.map(nameIn);
  const outdated = topology.warnings.filter(
    (_, index) => kept.has(named[index] ?? '') && !removed.has(named[index] ?? ''),
  );
  return withWarnings(
    withoutWarnings({ ...topology, processes }, outdated),
    [...removed]
      .filter((name) => !named.includes(name))
      .map((name) =>
        marked(name, said`${topology.name}: ${name} is ignored: the version being simulated does not accept it`),
      ),
  );
};

/** Adds a warning for each setting that is not modelled and does not have its default value. */
export const withUnmodelledSettings = (topology: Topology): Topology =>
  withWarnings(
    topology,
    [...new Set(topology.processes.flatMap(({ version, directives }) => unmodelledSettings(version, directives)))].map(
      (name) =>
        omitted('setting', said`${topology.name}: ${name} is not modelled: the results are those of its default value`),
    ),
  );
