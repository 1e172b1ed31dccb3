/**
 * Changes the expiries of all keys and hash fields, as the operator. A test's set-up does not expect minutes to pass
 * before its function begins, so its data must not age during an outage.
 *
 * A word of a step has at most 400 characters, so the scripts have short names: `r` is `redis.call`, and `o` the reply.
 */
import { type Bytes, keySlot } from '../../../engine/index.ts';
import type { World } from '../../../sim/run/world.ts';
import type { OutageSteps } from './outageSteps.ts';

/** No real key lives for 300 years, so a longer life marks a key that has been frozen. */
const FROZEN_MS = 1e13;

/** Runs `action` with each key `k` of each database `d` whose line of INFO continues with `line`. */
const inDatabases = (line: string, action: string): string =>
  [
    `local r,o=redis.call,{} for d in r('INFO','keyspace'):gmatch('db(%d+):${line}') do`,
    `if d~='0' then r('SELECT',d) end for _,k in ipairs(r('KEYS','*')) do ${action} end end return o`,
  ].join(' ');

/** Returns a script that runs `action` with each key `k` and its time to live `t`, in the databases with an expiry. */
export const forEachKey = (action: string): string =>
  inDatabases('keys=%d+,expires=[1-9]', `local t=r('PTTL',k) ${action}`);

/** Returns a script that runs `action` with each key `k`. */
export const forEveryKey = (action: string): string => inDatabases('', action);

/** The same for each field `f` of each hash, and its time to live `t`. */
export const forEachField = (action: string): string =>
  forEveryKey(
    `if r('TYPE',k).ok=='hash' then for _,f in ipairs(r('HKEYS',k)) do local t=r('HPTTL',k,'FIELDS',1,f)[1] ${action} end end`,
  );

export const hasExpiringFields = ({ observers }: World): boolean => observers.ledger.expiries.hasTimedFields;

export const primariesOf = ({ views }: World): readonly string[] =>
  views.flatMap(({ name, role, process }) => (role === 'primary' && process.state === 'running' ? name : []));

/** Returns the primary that serves a key of a group. */
export const ownerOf = (
  world: World,
  { group, key }: { readonly group: string; readonly key: Bytes },
): string | undefined =>
  world.groups.of(group).topology.cluster === undefined
    ? primariesOf(world).find((name) => world.groups.of(name).name === group)
    : world.observers.clusterWatch.owner(keySlot(key))?.name;

const extending = (command: string, ...rest: readonly string[]): string =>
  `if t>ARGV[1]+0 then o={r(${[`'${command}'`, 'k', `('%.0f'):format(math.max(1,t+ARGV[2]))`, ...rest].join()})} end`;

const EXTEND_KEYS = forEachKey(extending('PEXPIRE'));
const EXTEND_FIELDS = forEachField(extending('HPEXPIRE', `'FIELDS',1,f`));

/** Adds `byMs` to each life that is longer than `fromMs`. Returns whether there was any. */
const extend = async (steps: OutageSteps, fromMs: number, byMs: number): Promise<boolean> => {
  let hasAny = false;
  for (const name of primariesOf(steps.world))
    for (const script of hasExpiringFields(steps.world) ? [EXTEND_KEYS, EXTEND_FIELDS] : [EXTEND_KEYS]) {
      const reply = await steps.ask(name, 'EVAL', script, '0', String(fromMs), String(byMs));
      hasAny ||= Array.isArray(reply) && reply.length > 0;
    }
  return hasAny;
};

/** Lets all that has an expiry live longer. */
export const extendExpiries = (steps: OutageSteps, byMs: number): Promise<boolean> => extend(steps, 0, byMs);

/** Keeps the data from ageing. Returns a function that gives each key and field the life that it had left. */
export const freezeExpiries = async (steps: OutageSteps): Promise<() => Promise<unknown>> => {
  const [fromMs, hasAny] = [steps.nowMs, await extendExpiries(steps, FROZEN_MS)];
  return async () => hasAny && extend(steps, FROZEN_MS / 2, Math.ceil(steps.nowMs - fromMs) - FROZEN_MS);
};
