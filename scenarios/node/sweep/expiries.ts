/**
 * Reads and changes the expiries of all keys, as the operator. A test's set-up does not expect minutes to pass before its
 * function begins, so its keys must not age during an outage.
 */
import type { OutageSteps } from './outageSteps.ts';

/** No real key lives for 300 years, so a longer life marks a key that has been frozen. */
const FROZEN_MS = 1e13;

/** Runs `action` with `key` and its `ttl` for each key, in each database that has one with an expiry. */
const forEachKey = (action: string): string =>
  [
    'local found = {}',
    `for db in string.gmatch(redis.call('INFO', 'keyspace'), 'db(%d+):keys=%d+,expires=[1-9]') do`,
    `if db ~= '0' then redis.call('SELECT', db) end`,
    `for _, key in ipairs(redis.call('KEYS', '*')) do local ttl = redis.call('PTTL', key) ${action} end end`,
    'return found',
  ].join(' ');

const EXTEND = forEachKey(
  `if ttl > tonumber(ARGV[1]) then redis.call('PEXPIRE', key, string.format('%.0f', math.max(1, ttl + ARGV[2]))) found = {1} end`,
);
const LIST = forEachKey('if ttl > 0 then found[#found + 1] = key end');

const onPrimaries = async (
  steps: OutageSteps,
  script: string,
  ...args: readonly number[]
): Promise<readonly unknown[]> => {
  const found: unknown[][] = [];
  for (const { name, role, process } of steps.world.views) {
    if (role !== 'primary' || process.state !== 'running') continue;
    const reply = await steps.ask(name, 'EVAL', script, '0', ...args.map(String));
    if (Array.isArray(reply)) found.push(reply);
  }
  return found.flat();
};

/** Lets each key with an expiry live longer. Returns whether there was any. */
export const extendExpiries = async (steps: OutageSteps, byMs: number): Promise<boolean> =>
  (await onPrimaries(steps, EXTEND, 0, byMs)).length > 0;

/** Keeps the keys from ageing. Returns a function that gives each the life that it had left. */
export const freezeExpiries = async (steps: OutageSteps): Promise<() => Promise<unknown>> => {
  const [fromMs, hasAny] = [steps.nowMs, await extendExpiries(steps, FROZEN_MS)];
  return async () => hasAny && onPrimaries(steps, EXTEND, FROZEN_MS / 2, Math.ceil(steps.nowMs - fromMs) - FROZEN_MS);
};

/** Returns the keys that have an expiry, as byte strings. */
export const expiringKeys = async (steps: OutageSteps): Promise<ReadonlySet<string>> =>
  new Set((await onPrimaries(steps, LIST)).map(String));
