/**
 * Reports the directives of an inline topology that no Redis or Valkey version accepts, with their path in the
 * scenario. A directive that only some versions accept is checked when its server starts, since the option `--as` may
 * choose another version.
 */
import {
  Config,
  ConfigError,
  VERSION_NAMES,
  type VersionName,
  bytes,
  directiveProblem,
  versionOf,
} from '../../../engine/index.ts';
import { trySentinel } from './trialSentinel.ts';
import { mapDirective } from '../../model/secrets/mapPasswords.ts';
import { REDACTED } from '../../model/secrets/secretNames.ts';
import type { Problems } from '../../base/schema/problems.ts';
import { type ProcessKind, VERSION_DEFAULT } from '../../model/topology/topology.ts';

type Lines = readonly (readonly string[])[];

/** The directives of a process as the user wrote them, after schema validation. */
export interface WrittenLines {
  readonly kind?: ProcessKind;
  readonly version?: VersionName;
  readonly directives?: Lines;
  readonly next?: { readonly directives: Lines };
}

/** Returns the reason for each directive that `version` rejects, by line index. */
export const refusedDirectives = (
  kind: ProcessKind | undefined,
  lines: Lines,
  version: VersionName,
): ReadonlyMap<number, string> => (kind === 'sentinel' ? sentinelRefusals : serverRefusals)(lines, version);

export const checkDirectives = (processes: readonly WrittenLines[], problems: Problems): void => {
  for (const [ordinal, { kind, version = VERSION_DEFAULT, directives = [], next }] of processes.entries()) {
    for (const [field, written] of [
      ['directives', directives],
      ['next.directives', next?.directives ?? []],
    ] as const) {
      if (written.length === 0) continue;
      const lines = written.map((words) => words.map(String));
      for (const [index, reason] of refusedDirectives(kind, lines, version)) {
        if (!VERSION_NAMES.every((other) => refusedDirectives(kind, lines, other).has(index))) continue;
        const line = mapDirective(lines[index] ?? [], () => REDACTED).join(' ');
        problems.add(`topology.processes[${ordinal}].${field}[${index}]`, `'${line}': ${reason}`);
      }
    }
  }
};

/** A function that returns the reason for each rejected directive, by line index. */
type Refusals = (lines: Lines, version: VersionName) => ReadonlyMap<number, string>;

/** The maximum number of rejected directives reported for one list of directives. */
const REFUSALS_MAX = 8;

const serverRefusals: Refusals = (lines, version) => {
  const config = new Config(undefined, versionOf(version));
  const found = new Map<number, string>();
  for (const [index, [name = '', ...values]] of lines.entries()) {
    const reason = directiveProblem(config, [name.toLowerCase(), ...values]);
    if (reason !== null && found.set(index, reason).size === REFUSALS_MAX) break;
  }
  return found;
};

/** Returns only the first rejected directive of a sentinel, because later directives depend on earlier ones. */
const sentinelRefusals: Refusals = (lines, version) => {
  try {
    trySentinel(
      lines.map(([name = '', ...values], number) => ({
        name: bytes(name.toLowerCase()),
        values: values.map((value) => bytes(value)),
        place: '',
        written: { number, text: bytes(name) },
      })),
      version,
    );
    return new Map();
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return new Map(error.line === null ? [] : [[error.line.number, error.line.reason]]);
  }
};
