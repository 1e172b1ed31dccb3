/**
 * Experiments that remove a directive from all servers or sentinels on which it has the same value.
 *
 * Invariant: a label never contains a password or the secret name of a renamed command.
 */
import {
  Config,
  HARMLESS_SETTINGS,
  configName,
  directiveProblem,
  sentinelConfig,
  versionOf,
} from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import { groupBy } from '../../base/groupBy.ts';
import { mapDirective } from '../../model/secrets/mapPasswords.ts';
import { DOWN_AFTER_MS_DEFAULT, FAILOVER_TIMEOUT_MS_DEFAULT } from '../../model/topology/sentinelDirectives.ts';
import type { ProcessSpec, Topology } from '../../model/topology/topology.ts';
import { type Change, editProcesses, namesOf } from './change.ts';
import { dataNodesOf, sentinelsOf } from '../../inputs/importers/roles.ts';
import { type DirectiveArgs, editLines } from '../../model/topology/editProcess.ts';

/** Directives that are not removed, because they define the deployment's structure. */
const DEFINING: readonly string[] = [
  ...['port', 'tls-port', 'dir', 'replicaof', 'cluster-enabled', 'sentinel monitor', 'sentinel myid'],
  'sentinel resolve-hostnames',
];
/** Directives that have no effect in a simulation. */
const INERT: ReadonlySet<string> = new Set([
  ...Object.values(HARMLESS_SETTINGS).flat(),
  ...['loglevel', 'logfile', 'pidfile', 'daemonize', 'always-show-logo', 'set-proc-title', 'proc-title-template'],
]);
const PROTECTIVE =
  /^(?:appendonly|appendfsync|masterauth|masteruser|requirepass|protected-mode|cluster-node-timeout|sentinel (?:auth-|down-after|failover-timeout))/;
const SENTINEL_DEFAULTS: Readonly<Record<string, string>> = {
  'sentinel down-after-milliseconds': String(DOWN_AFTER_MS_DEFAULT),
  'sentinel failover-timeout': String(FAILOVER_TIMEOUT_MS_DEFAULT),
  'sentinel parallel-syncs': '1',
};
/** Directives that are identified by their name together with their first argument. */
const QUALIFIED: readonly string[] = ['sentinel', 'rename-command', 'client-output-buffer-limit', 'user'];
/**
 * If a directive has more distinct values than this across the processes, one experiment removes it everywhere, instead
 * of one experiment per value.
 */
const VARIANTS_MAX = 2;

const keyOf = ([first = '', second = '']: DirectiveArgs): string => {
  const name = configName(first.toLowerCase());
  return QUALIFIED.includes(name) ? `${name} ${name === 'rename-command' ? second.toUpperCase() : second}` : name;
};

/** Returns the part of a directive that precedes its first secret. */
const withoutSecrets = (words: DirectiveArgs): DirectiveArgs => {
  const mapped = mapDirective(words, (password) => `${password}?`);
  const secrets = [
    mapped.findIndex((word, index) => word !== words[index]),
    ...words.flatMap((word, index) => (word.toLowerCase() !== 'rename-command' ? [] : [index + (index === 0 ? 2 : 3)])),
  ].filter((index) => index >= 0);
  return words.slice(0, Math.min(words.length, ...secrets));
};

export const quoteDirectives = (lines: readonly DirectiveArgs[]): string =>
  [...new Set(lines.map((words) => `\`${words.map((word) => (word === '' ? '""' : word)).join(' ')}\``))].join(', ');

interface ProcessLines {
  readonly process: ProcessSpec;
  readonly lines: readonly DirectiveArgs[];
}

export const directiveChanges = (topology: Topology): readonly Change[] => [
  ...revisionChanges(topology.processes),
  ...[dataNodesOf(topology), sentinelsOf(topology)].flatMap((processes) =>
    keysIn(processes.flatMap(({ directives }) => directives))
      .filter((key) => (!DEFINING.includes(key) || isSharedId(key, processes)) && !INERT.has(key))
      .flatMap((key) => removals(key, processes)),
  ),
];

/** Returns the downside of removing a directive, which a run without a crash or an intruder would not show. */
const costOf = (key: string, lines: readonly (readonly string[])[]): Pick<Change, 'cost'> => {
  if (key === 'appendonly') return { cost: said`A server that crashes loses all writes since its last snapshot.` };
  if (/^(?:user |requirepass$|protected-mode$|aclfile$)/.test(key))
    return { cost: said`It changes who may connect, and what they may do.` };
  const isDurable = lines.some(
    ([name, value = '']) => (name === 'appendfsync' && value === 'always') || (name === 'save' && value !== ''),
  );
  return isDurable ? { cost: said`A crash or power loss can then lose more writes.` } : {};
};

/** Whether `key` is `sentinel myid` and several sentinels share an ID, in which case it may be removed. */
const isSharedId = (key: string, processes: readonly ProcessSpec[]): boolean => {
  if (key !== 'sentinel myid') return false;
  const ids = processes.flatMap(({ directives }) => directives.findLast((words) => keyOf(words) === key)?.[2] ?? []);
  return new Set(ids).size < ids.length;
};

const keysIn = (lines: readonly DirectiveArgs[]): readonly string[] => [...new Set(lines.map(keyOf))];

const linesWith = (key: string, { directives }: Pick<ProcessSpec, 'directives'>): readonly DirectiveArgs[] =>
  directives.filter((words) => keyOf(words) === key);

const idOf = (prefix: string, key: string): string => `${prefix}-${key.toLowerCase().replace(/[^\w.-]+/g, '-')}`;

const removals = (key: string, processes: readonly ProcessSpec[]): readonly Change[] => {
  const holders = processes
    .map((process): ProcessLines => ({ process, lines: linesWith(key, process) }))
    .filter((holder) => holder.lines.length > 0 && !isDefault(key, holder));
  const variants = groupBy(holders, ({ lines }) => JSON.stringify(lines));
  const isMixed = variants.length > VARIANTS_MAX;
  return (isMixed ? [holders] : variants).map((same) => {
    const targets = same.map(({ process }) => process);
    const lines = isMixed ? [key.split(' ')] : (same[0]?.lines ?? []).map(withoutSecrets);
    const isSecret = JSON.stringify(lines) !== JSON.stringify(same[0]?.lines);
    const defaultValue = same[0] === undefined || isSecret ? '' : (defaultOf(key, same[0].process) ?? '');
    const [word, option] = key.split(' ');
    const name = word === 'sentinel' ? option : key;
    const short =
      defaultValue === '' ? said`without ${quoteDirectives(lines)}` : said`${name ?? key} ${defaultValue} (default)`;
    return {
      id: idOf('no', key),
      kind: 'setting',
      label: said`without ${quoteDirectives(lines)} on ${namesOf(targets)}`,
      short:
        same.length === processes.filter(({ kind }) => kind === targets[0]?.kind).length
          ? short
          : said`${short} on ${namesOf(targets)}`,
      ...(defaultValue === '' ? {} : { fallback: quoteDirectives([defaultValue.split(' ')]) }),
      // If two values differ only in a password, they look the same once it is hidden. A search of the files could not
      // tell them apart, so give no file location.
      lines: isSecret && variants.length === VARIANTS_MAX ? [] : lines,
      isProtective: PROTECTIVE.test(key),
      ...costOf(key, lines),
      apply: editProcesses(targets, (process) =>
        editLines(process, (all) => all.filter((words) => keyOf(words) !== key)),
      ),
    };
  });
};

const valueIn = (config: Config, name: string | undefined): string | undefined =>
  [...config.present()].find(({ parameter }) => configName(parameter.name) === name)?.value;

/** Returns a directive's default, or undefined if it has no single default value. */
const defaultOf = (key: string, process: ProcessSpec): string | undefined =>
  SENTINEL_DEFAULTS[key] ?? valueIn(defaultsOf(process), key);

const defaultsOf = ({ kind, version }: ProcessSpec): Config =>
  kind === 'sentinel' ? sentinelConfig([], version) : new Config(undefined, versionOf(version));

/** Whether the lines only repeat the default of the process's version. */
const isDefault = (key: string, { process, lines }: ProcessLines): boolean => {
  if (key.startsWith('sentinel ')) return lines.every((words) => words.at(-1) === SENTINEL_DEFAULTS[key]);
  const config = defaultsOf(process);
  const [name] = key.split(' ');
  const before = valueIn(config, name);
  return (
    before !== undefined &&
    lines.every((words) => directiveProblem(config, words) === null) &&
    valueIn(config, name) === before
  );
};

/**
 * Returns one change for each directive that an update of the deployment modifies. The change makes the process's
 * updated definition (`next`) keep the old value.
 */
const revisionChanges = (processes: readonly ProcessSpec[]): readonly Change[] => {
  const differences = processes.flatMap((process) => {
    const { next } = process;
    return next === undefined
      ? []
      : keysIn([...next.directives, ...process.directives])
          .map((key) => ({ process, key, old: linesWith(key, process), lines: linesWith(key, next) }))
          .filter(({ old, lines }) => JSON.stringify(old) !== JSON.stringify(lines));
  });
  return groupBy(differences, ({ key, lines }) => JSON.stringify([key, lines])).map((same) => {
    const [{ key, old, lines }] = same;
    const targets = same.map(({ process }) => process);
    return {
      id: idOf('no-new', key),
      kind: 'setting',
      label:
        lines.length > 0
          ? said`without the new ${quoteDirectives(lines.map(withoutSecrets))} on ${namesOf(targets)}`
          : said`with ${quoteDirectives(old.map(withoutSecrets))} kept on ${namesOf(targets)}`,
      lines: lines.map(withoutSecrets),
      apply: editProcesses(targets, (process) => {
        if (process.next === undefined) return process;
        const others = process.next.directives.filter((words) => keyOf(words) !== key);
        return { ...process, next: { ...process.next, directives: [...others, ...linesWith(key, process)] } };
      }),
    };
  });
};
