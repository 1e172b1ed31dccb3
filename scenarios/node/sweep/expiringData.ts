/**
 * Saves the keys and hash fields that expire, and puts them back in another run. If a function works again after that,
 * its failures were those of a lease that was still held, or of a session that had ended.
 *
 * Invariant: only what expires or has expired in the run is touched. A key that has lost its expiry is a bug.
 */
import { TEXT_MAX, WORDS_MAX } from '../../../sim/base/schema/parameters.ts';
import type { Bytes } from '../../../engine/index.ts';
import { forEachField, forEachKey, hasExpiringFields, ownerOf, primariesOf } from './expiries.ts';
import type { OutageSteps } from './outageSteps.ts';

/** A key or a field with an expiry. */
interface Expiring {
  readonly group: string;
  readonly database: string;
  readonly key: Bytes;
  readonly field: string | null;
  readonly ttlMs: number;
  /** The result of DUMP, or the value of the field. */
  readonly value: string;
}

export interface ExpiringData {
  readonly atMs: number;
  readonly items: ReadonlyMap<string, Expiring>;
}

/** Each takes a step of the run's plan. */
const CHANGES_MAX = 100;
/** The words of a step that are left for a value, which is sent in hexadecimal. */
const VALUE_WORDS_MAX = WORDS_MAX - 7;
const VALUE_BYTES_MAX = (VALUE_WORDS_MAX * TEXT_MAX) / 2;

const LIST_KEYS = forEachKey(`if t>0 then local v=r('DUMP',k) o[#o+1]={d,k,t,v:sub(1,${VALUE_BYTES_MAX + 1})} end`);
const LIST_FIELDS = forEachField(`if t>0 then o[#o+1]={d,k,t,r('HGET',k,f):sub(1,${VALUE_BYTES_MAX + 1}),f} end`);

/** Its arguments are the database, the key, the field, the time to live, and the parts of the value. */
const changing = (action: string): string =>
  [
    `local r,a=redis.call,ARGV`,
    `local function x(h) return (h:gsub('..',function(c) return string.char(tonumber(c,16)) end)) end`,
    `local k,f,t,v=x(a[2]),x(a[3]),a[4],x(table.concat(a,'',5)) if a[1]~='0' then r('SELECT',a[1]) end ${action} return 1`,
  ].join(' ');

const CHANGES = {
  key: { remove: `r('DEL',k)`, restore: `r('RESTORE',k,t,v,'REPLACE')`, add: `r('RESTORE',k,t,v)` },
  field: {
    remove: `r('HDEL',k,f)`,
    restore: `r('HSET',k,f,v) r('HPEXPIRE',k,t,'FIELDS',1,f)`,
    add: `if r('HSETNX',k,f,v)==0 then return 0 end r('HPEXPIRE',k,t,'FIELDS',1,f)`,
  },
} as const;

const hex = (text: string): string => Buffer.from(text, 'latin1').toString('hex');

export const saveExpiring = async (steps: OutageSteps): Promise<ExpiringData> => {
  const items = new Map<string, Expiring>();
  for (const name of primariesOf(steps.world))
    for (const script of hasExpiringFields(steps.world) ? [LIST_KEYS, LIST_FIELDS] : [LIST_KEYS]) {
      const reply = await steps.ask(name, 'EVAL', script, '0');
      const rows = (Array.isArray(reply) ? reply : []) as readonly [string, Bytes, number, string, string?][];
      const group = steps.world.groups.of(name).name;
      for (const [database, key, ttlMs, value, field = null] of rows)
        items.set(JSON.stringify([group, database, key, field]), { group, database, key, field, ttlMs, value });
    }
  return { atMs: steps.nowMs, items };
};

/** Makes what expires equal to `usual`, beginning with the keys that are `used`. Returns the keys that it has changed. */
export const putBack = async (
  steps: OutageSteps,
  usual: ExpiringData,
  used: ReadonlySet<Bytes>,
): Promise<readonly Bytes[]> => {
  const [{ world }, { items }] = [steps, await saveExpiring(steps)];
  const hasExpired = ({ database, key, field, ttlMs }: Expiring): boolean =>
    field === null
      ? world.observers.ledger.expiries.hasExpired(Number(database), key, world.kernel.now)
      : usual.atMs + ttlMs <= steps.nowMs;
  const changes = [
    ...[...items].flatMap(([id, item]) => (usual.items.has(id) ? [] : [{ item, how: 'remove' } as const])),
    ...[...usual.items].flatMap(([id, item]) =>
      item.value.length > VALUE_BYTES_MAX || !(items.has(id) || hasExpired(item))
        ? []
        : [{ item, how: items.has(id) ? 'restore' : 'add' } as const],
    ),
  ].sort((left, right) => Number(used.has(right.item.key)) - Number(used.has(left.item.key)));
  const changed: Bytes[] = [];
  for (const { item, how } of changes.slice(0, CHANGES_MAX)) {
    const { database, key, field, ttlMs, value } = item;
    const parts = how === 'remove' ? [] : (hex(value).match(new RegExp(`.{1,${TEXT_MAX}}`, 'g')) ?? []);
    const [owner, words] = [ownerOf(world, item), [database, hex(key), hex(field ?? ''), String(ttlMs), ...parts]];
    if (owner === undefined || words.some(({ length }) => length > TEXT_MAX)) continue;
    const script = changing(CHANGES[field === null ? 'key' : 'field'][how]);
    if ((await steps.ask(owner, 'EVAL', script, '0', ...words)) === 1) changed.push(key);
  }
  return changed;
};
