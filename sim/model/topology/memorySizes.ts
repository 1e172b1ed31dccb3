/**
 * Parses the memory sizes of deployment files into bytes.
 *
 * Source: Docker, "Resource constraints" (units of 1024, the minimum limit); Kubernetes, "Quantity" (`m` is a
 * thousandth).
 */
import { type ScenarioError, bytes, parseMemory } from '../../../engine/index.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { type ProcessSpec, directiveOf } from './topology.ts';

const KIBI = 1024;
const MEBI: number = 1024 * KIBI;
const GIBI: number = 1024 * MEBI;
const TEBI: number = 1024 * GIBI;
/** The smallest memory limit with which Docker starts a container. */
const LIMIT_BYTES_MIN: number = 6 * MEBI;
/** The cap on memory limits, which is more than any machine has. */
export const LIMIT_BYTES_MAX: number = 1024 * TEBI;

const DOCKER = /^(\d{1,15}(?:\.\d{1,9})?) ?([kmgt]?)(?:i?b)?$/i;
const DOCKER_UNITS: Readonly<Record<string, number>> = { '': 1, k: KIBI, m: MEBI, g: GIBI, t: TEBI };

const QUANTITY = /^(\d{1,18}(?:\.\d{0,9})?)(?:e([+-]?\d{1,2})|(m|[kMGTPE]|[KMGTPE]i))?$/;
const QUANTITY_UNITS: Readonly<Record<string, number>> = {
  m: 0.001,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  P: 1e15,
  E: 1e18,
  Ki: KIBI,
  Mi: MEBI,
  Gi: GIBI,
  Ti: TEBI,
  Pi: 1024 * TEBI,
  Ei: 1024 * 1024 * TEBI,
};

/** Parses a Docker size such as `512m`, `1.5g` or `64MB`. Returns null if it is invalid. */
export const dockerBytes = (text: string): number | null => {
  const [, number, unit = ''] = DOCKER.exec(text.trim()) ?? [];
  return number === undefined ? null : Math.floor(Number(number) * (DOCKER_UNITS[unit.toLowerCase()] ?? 1));
};

/** Parses a Kubernetes quantity such as `512Mi`, `1G` or `128e6`. Returns null if it is invalid. */
export const quantityBytes = (text: string): number | null => {
  const [, number, exponent, unit] = QUANTITY.exec(text.trim()) ?? [];
  if (number === undefined) return null;
  return (
    Number(number) *
    (exponent === undefined ? (unit === undefined ? 1 : (QUANTITY_UNITS[unit] ?? 1)) : Number(`1e${exponent}`))
  );
};

/** Validates and caps a memory limit parsed from `text`. `createError` creates an error with the source location. */
export const checkMemory = (
  text: string,
  size: number | null,
  createError: (message: Sentence) => ScenarioError,
): number => {
  if (size === null) throw createError(said`'${text}' is not a valid memory size`);
  if (size < LIMIT_BYTES_MIN)
    throw createError(said`'${text}' is ${size} {1|byte|bytes}, but a container needs at least 6 MB to start`);
  return Math.min(size, LIMIT_BYTES_MAX);
};

/** Parses a size in redis.conf syntax. Returns null if it is invalid. */
export const directiveBytes = (text: string = ''): number | null => parseMemory(bytes(text));

/** Returns a server's `maxmemory` in bytes, or 0 if it has no limit. */
export const maxmemoryOf = (process: Pick<ProcessSpec, 'directives'>): number =>
  directiveBytes(directiveOf(process, 'maxmemory')?.[0]) ?? 0;

const REPLICA_OUTPUT_BYTES_DEFAULT: number = 256 * MEBI;

/** Returns a server's hard `client-output-buffer-limit` for replicas in bytes, or Infinity if it has none. */
export const replicaOutputLimitOf = ({ directives }: Pick<ProcessSpec, 'directives'>): number => {
  const words = directives.findLast(([name, kind]) => name === 'client-output-buffer-limit' && kind === 'replica');
  return (directiveBytes(words?.[2]) ?? REPLICA_OUTPUT_BYTES_DEFAULT) || Infinity;
};
