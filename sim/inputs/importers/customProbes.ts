/**
 * Reads custom probes and hooks. Only commands that contain `redis-cli ping`, and `sleep`, are modelled.
 *
 * Invariant: a TCP probe never fails, since a hung server still accepts connections; it only delays readiness.
 * Unsupported probes and hooks produce a warning.
 * Source: Kubernetes, "Configure Liveness, Readiness and Startup Probes" (field defaults) and "Container Lifecycle
 * Hooks"; redis-cli of Redis 7.0, which exits with status 0 whatever the reply is.
 */
import { said } from '../../../engine/core/said.ts';
import type { ComposeReader } from './compose/composeReader.ts';
import type { HealthProbe, HealthQuestion, PreStop } from '../../model/topology/platform.ts';
import { type YamlEntry, type YamlValue, entryAt, itemsAt, textAt, markRead } from './yamlTree.ts';
import { omitted } from './omitted.ts';

export const SECONDS_MAX = 3600;
const FAILURES_MAX = 10_000;

/** The prefixes of all replies to PING, including errors. */
export const ANY_PING_REPLY: readonly string[] = [
  'PONG',
  'NOAUTH',
  'LOADING',
  'MASTERDOWN',
  'WRONGPASS',
  'ERR',
  'DENIED',
];

/** Converts a command that runs `redis-cli ping` to a probe check. Returns null for any other command. */
export const pingIn = (command: string): HealthQuestion | null =>
  !/(?:redis|valkey)-cli\b[^|&;]*\bping\b/i.test(command)
    ? null
    : { command: ['PING'], wants: /\bPONG\b/.test(command) ? ['PONG'] : ANY_PING_REPLY };

/** The reader methods needed to parse probes and hooks: warning at a source location, and validating an integer. */
export type ProbeReader = Pick<ComposeReader, 'warn' | 'integer'>;

/** Reads a Kubernetes probe. Returns undefined if it is unsupported or can have no effect. */
export const readProbe = (reader: ProbeReader, entry: YamlEntry, path: string): HealthProbe | undefined => {
  if (entryAt(entry.value, 'tcpSocket') !== null) {
    const timing = probeTiming(reader, entry, path);
    return /liveness/i.test(path) ? undefined : { asks: [], ...timing };
  }
  if (entryAt(entry.value, 'exec') === null) return undefined;
  const ping = pingIn(commandIn(entry.value));
  if (ping === null) {
    markRead(entry.value);
    reader.warn(
      entry.line,
      path,
      omitted('script', said`is not supported and is not run: only redis-cli ping is supported`),
    );
    return undefined;
  }
  return { asks: [ping], ...probeTiming(reader, entry, path) };
};

/** The times and thresholds of a probe of any kind. */
export const probeTiming = (reader: ProbeReader, entry: YamlEntry, path: string): Omit<HealthProbe, 'asks'> => {
  const seconds = (field: string, otherwise: number, min: number, max: number = SECONDS_MAX): number =>
    reader.integer(
      {
        line: entryAt(entry.value, field)?.line ?? entry.line,
        key: `${path}.${field}`,
        text: textAt(entry.value, field) || String(otherwise),
      },
      min,
      max,
    );
  return {
    delayMs: seconds('initialDelaySeconds', 0, 0) * 1000,
    everyMs: seconds('periodSeconds', 10, 1) * 1000,
    timeoutMs: seconds('timeoutSeconds', 1, 1) * 1000,
    failures: seconds('failureThreshold', 3, 1, FAILURES_MAX),
    successes: seconds('successThreshold', 1, 1, FAILURES_MAX),
  };
};

/** Reads a preStop hook. Returns null if it has no effect in the simulation. */
export const readPreStop = (reader: ProbeReader, hook: YamlEntry, path: string): PreStop | null => {
  const command = commandIn(hook.value);
  const slept =
    textAt(hook.value, 'sleep', 'seconds') ||
    (/^(?:(?:\/bin\/)?(?:ba)?sh -c )?(?:\/bin\/)?sleep (\d{1,4})s?\s*$/.exec(command)?.[1] ?? '');
  // Ignore a hook that runs SHUTDOWN or SAVE, because the server also saves and exits on SIGTERM.
  if (/^(?:.* )?(?:redis|valkey)-cli\b[^|&;]*\b(?:shutdown|save)\b[^|&;]*$/i.test(command)) return null;
  if (/^\d{1,4}$/.test(slept))
    return Number(slept) === 0 ? null : { sleepMs: Math.min(Number(slept), SECONDS_MAX) * 1000 };
  markRead(hook.value);
  reader.warn(hook.line, path, omitted('script', said`is not supported and has no effect in the simulation`));
  return null;
};

const commandIn = (handler: YamlValue): string =>
  itemsAt(handler, 'exec', 'command')
    .map((word) => (word.kind === 'scalar' ? String(word.value) : ''))
    .join(' ');
