/**
 * Sets a directive in the values of a chart.
 *
 * Invariant: the directive is changed wherever the user's values contain it. Otherwise it is added to a key that the
 * user has set or that the chart leaves empty, so that no chart default is lost.
 * Source: the order in which each chart's templates put these keys into the configuration.
 */
import { COMMON_CONFIGURATION } from '../helm/helmValues.ts';
import { hasOption, withArguments } from './commandLine.ts';
import { hasDirective, withDirective } from './editConf.ts';
import { replaces, withLine } from './fix.ts';
import type { ValuesEdit } from './valuesEdit.ts';

/** A Helm values key that holds Redis settings: as multi-line text, a list of lines, or a list of arguments. */
interface Key {
  has(words: readonly string[]): boolean;
  set(words: readonly string[]): boolean;
}

const textKey = (values: ValuesEdit, path: string): Key => {
  const text = values.reader.text(path, '');
  return {
    has: (words) => hasDirective(text, words),
    set: (words) => values.rewrite(path, withDirective(text, words)),
  };
};

const linesKey = (values: ValuesEdit, path: string): Key => {
  const lines = values.reader.texts(path);
  return {
    has: (words) => lines.some((line) => replaces(words, line)),
    set: (words) => values.rewrite(path, withLine(lines, words)),
  };
};

const flagsKey = (values: ValuesEdit, path: string): Key => {
  const flags = values.reader.texts(path);
  return { has: (words) => hasOption(flags, words), set: (words) => values.rewrite(path, withArguments(flags, words)) };
};

/** The Helm values keys from which one kind of pod, such as the replicas, gets its Redis settings. */
interface PodKeys {
  /** The Helm values key to which a directive is added if no key contains it yet. */
  readonly added: Key;
  /** The other Helm values keys that may already contain the directive, in which case it is changed there. */
  readonly others: readonly Key[];
}

const setIn = (pods: readonly PodKeys[], words: readonly string[]): boolean => {
  const keys = pods.flatMap(({ added, others }) => {
    const known = [added, ...others].filter((key) => key.has(words));
    return known.length > 0 ? known : [added];
  });
  return [...new Set(keys)].every((key) => key.set(words));
};

/**
 * Sets a directive in a Bitnami chart. `sections` has one pair per kind of pod: the values section with that pod's
 * configuration text, and the section with its `extraFlags`.
 */
const setBitnamiDirective = (
  values: ValuesEdit,
  words: readonly string[],
  common: string,
  own: string,
  sections: readonly (readonly [string, string])[],
): boolean => {
  const shared = textKey(values, common);
  const isOwnCommon = values.reader.has(common);
  // With Sentinel, the chart's default `commonConfiguration` overrides `replica.configuration`, so a directive in that
  // default must be set as a flag.
  const isInDefault = hasDirective(COMMON_CONFIGURATION, words);
  const flags = new Map(sections.map(([, section]) => [section, flagsKey(values, `${section}.extraFlags`)]));
  return setIn(
    sections.map(([section, ofFlags]) => {
      const [text, flag = text] = [textKey(values, `${section}.${own}`), flags.get(ofFlags)];
      if (!isOwnCommon && isInDefault) return { added: flag, others: [] };
      return isOwnCommon ? { added: shared, others: [text, flag] } : { added: text, others: [flag] };
    }),
    words,
  );
};

/** Sets a directive in the redis-ha chart, which has one key per directive. The key's value may be a list. */
const setRedisHaDirective = (values: ValuesEdit, words: readonly string[]): boolean => {
  const [name = '', ...rest] = words;
  const config = values.reader.find('redis.config')?.value;
  const keys =
    config?.kind === 'map' ? [...config.entries.keys()].filter((key) => replaces(words, [key, ...rest].join(' '))) : [];
  return (keys.length === 0 ? [name] : keys).every((key) => {
    const path = `redis.config.${key}`;
    const isList = values.reader.find(path)?.value.kind === 'list';
    const known = isList ? values.reader.texts(path) : [values.reader.text(path, '')].filter((text) => text !== '');
    const lines = withLine(
      known.map((value) => `${name} ${value}`),
      words,
    ).map((line) => line.slice(name.length + 1));
    return isList ? values.rewrite(path, lines) : values.set(path, lines.join(' '));
  });
};

/** The sections of Bitnami's values that describe data pods. */
export const dataSections = ({ chart, reader }: ValuesEdit): readonly string[] => {
  const isOlder = chart.kind === 'older';
  const replica = isOlder ? 'slave' : 'replica';
  const isAlone = isOlder ? !reader.boolean('cluster.enabled', true) : reader.text('architecture', '') === 'standalone';
  return isAlone ? ['master'] : reader.boolean('sentinel.enabled', false) ? [replica] : ['master', replica];
};

export const setChartDirective = (values: ValuesEdit, words: readonly string[]): boolean => {
  const inOne = (added: Key, ...others: readonly Key[]): boolean => setIn([{ added, others }], words);
  switch (values.chart.kind) {
    case 'redis':
      return setBitnamiDirective(
        values,
        words,
        'commonConfiguration',
        'configuration',
        dataSections(values).map((section) => [section, section]),
      );
    case 'older': {
      // With sentinels, a pod reads the configuration of the role in which it starts, so both sections need the
      // directive.
      const sections = dataSections(values);
      const pods =
        sections[0] === 'slave'
          ? [['master', 'slave'] as const, ['slave', 'slave'] as const]
          : sections.map((section) => [section, section] as const);
      return setBitnamiDirective(values, words, 'configmap', 'configmap', pods);
    }
    // The cluster image sets `appendonly` from an environment variable.
    case 'cluster':
      return words[0] === 'appendonly'
        ? values.set('redis.useAOFPersistence', words[1])
        : inOne(textKey(values, 'redis.configmap'));
    case 'ha':
      return setRedisHaDirective(values, words);
    case 'valkey':
    case 'valkey1':
      return inOne(textKey(values, 'valkeyConfig'));
    case 'cloudPirates':
      return inOne(
        values.chart.product === 'redis' ? textKey(values, 'extraConfig') : linesKey(values, 'config.extraConfig'),
        flagsKey(values, 'extraFlags'),
      );
  }
};
