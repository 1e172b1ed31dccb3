/** `--data`, `--write-rate`, `--keys`, `--speeds` and `--info`: the size of a deployment. */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { SizeChoice } from '../../../sim/inputs/importers/deployment/applySize.ts';
import { unknownName } from '../../../sim/base/text/nearest.ts';
import { SPEED_NAMES } from '../../../sim/model/topology/size.ts';
import { readTextFile } from '../../node/io/files.ts';
import { quoteArgument } from '../../../sim/base/text/command.ts';

/** The raw dataset size flags, as parsed by commander. */
export interface SizeFlags {
  readonly data?: string;
  readonly writeRate?: string;
  readonly keys?: string;
  readonly speeds?: string;
  readonly info?: readonly string[];
}

const FLAGS = { data: '--data', writeRate: '--write-rate', keys: '--keys', speeds: '--speeds' } as const;

/**
 * Returns the flag that sets a field of the size, for error messages. For example, `speeds.disk` gives `--speeds disk`.
 */
const sizeFlagOf = (field: string): string => {
  const [name = '', ...rest] = field.split('.');
  return [Object.entries(FLAGS).find(([known]) => known === name)?.[1] ?? name, ...rest].join(' ');
};

const parseSpeeds = (text: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    text.split(',').map((part) => {
      const [name = '', speed] = part.split('=').map((word) => word.trim());
      if (speed === undefined)
        throw new ConfigError(said`--speeds: expected NAME=RATE, such as network=1Gbit/s,disk=125MB/s, got '${part}'`);
      if (SPEED_NAMES.every((known) => known !== name))
        throw new ConfigError(said`--speeds: ${unknownName(said`speed`, name, SPEED_NAMES)}`);
      return [name, speed];
    }),
  );

/** Converts the size flags to a `SizeChoice`, reading the `--info` files. Throws `ConfigError` or `ScenarioError`. */
export const sizeChoiceOf = ({ data, writeRate, keys, speeds, info }: SizeFlags): SizeChoice => ({
  size: {
    ...(data === undefined ? {} : { data }),
    ...(writeRate === undefined ? {} : { writeRate }),
    ...(keys === undefined ? {} : { keys }),
    ...(speeds === undefined ? {} : { speeds: parseSpeeds(speeds) }),
  },
  sizeNames: sizeFlagOf,
  info: (info ?? []).map((file) => ({ file, text: readTextFile(file) })),
});

/** Picks the size flags out of all of a command's flags. */
export const sizeFlagsIn = (flags: SizeFlags): SizeFlags =>
  Object.fromEntries(Object.entries(flags).filter(([name]) => name === 'info' || Object.hasOwn(FLAGS, name)));

/** Formats the size flags as arguments for a replay command. */
export const sizeArguments = (flags: SizeFlags): readonly string[] => [
  ...Object.entries(FLAGS).flatMap(([name, flag]) => {
    const value = flags[name as keyof typeof FLAGS];
    return value === undefined ? [] : [`${flag} ${quoteArgument(value)}`];
  }),
  ...(flags.info === undefined ? [] : [`--info ${flags.info.map(quoteArgument).join(' ')}`]),
];
