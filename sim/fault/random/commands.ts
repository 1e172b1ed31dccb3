/**
 * The command families from which the `random` generator builds workloads, in the format of a client's `commands`. All
 * commands are valid, but some get an error because a key or a group does not exist yet. PFCOUNT changes the value even
 * on a replica, so it is sent together with a write.
 */
import { type Versioned, since } from './choices.ts';

export interface CommandFamily extends Versioned {
  readonly commands: readonly string[];
}

const family = (commands: string, versioned: Versioned = {}): CommandFamily => ({
  commands: commands.trim().split(/\s*\n\s*/),
  ...versioned,
});

const GROUP = 'XGROUP CREATE <stream> g 0 MKSTREAM';

export const FAMILIES: readonly CommandFamily[] = [
  family(`
    SET <string> <value>
    SET <string> <value> GET
    SETNX <string> <value>
    APPEND <string> <member>
    SETRANGE <string> <number> <member>
    GETDEL <string>
    MSET <string> <value> <string> <value>
    INCR <counter>
    INCRBYFLOAT <float> 0.1
    GET <string>`),
  family(`
    SET <expiring> <value> PX <ms>
    SET <expiring> <value> EX <seconds>
    SET <expiring> <value> KEEPTTL
    PSETEX <expiring> <ms> <value>
    GETEX <expiring> PX <ms>
    GETEX <expiring> PERSIST
    GET <expiring>
    EXISTS <expiring> <expiring>`),
  family(`
    PEXPIRE <string> <ms>
    PEXPIRE <list> <ms>
    EXPIRE <set> <seconds>
    PEXPIRE <hash> <ms>
    PEXPIRE <zset> <ms>
    PERSIST <hash>
    SET <string> <value>
    HSET <hash> <member> <value>
    DEL <string> <list>
    UNLINK <set> <zset>
    RENAME <string> <string>
    COPY <hash> <hash> REPLACE`),
  family(`
    RPUSH <list> <value> <value>
    LPUSH <list> <member>
    LPOP <list>
    RPOP <list> 2
    LMOVE <list> <list> LEFT RIGHT
    LREM <list> 0 <member>
    LSET <list> 0 <value>
    LTRIM <list> 0 20
    SORT <list> ALPHA STORE <sorted>`),
  family(`
    SADD <set> <member> <number>
    SADD <set> <number>
    SREM <set> <member>
    SPOP <set>
    SPOP <set> 2
    SMOVE <set> <set> <member>
    SUNIONSTORE <set> <set> <set>
    SINTERSTORE <set> <set> <set>`),
  family(`
    ZADD <zset> <number> <member>
    ZINCRBY <zset> 0.1 <member>
    ZPOPMIN <zset>
    ZREMRANGEBYSCORE <zset> 0 <number>
    ZUNIONSTORE <zset> 2 <zset> <zset> AGGREGATE MAX
    ZRANGESTORE <zset> <zset> 0 <number>
    GEOADD <geo> <number> <number> <member>`),
  family(`
    HSET <hash> <member> <value>
    HSETNX <hash> <member> <value>
    HDEL <hash> <member>
    HINCRBY <hash> count <number>
    HINCRBYFLOAT <hash> sum 0.1`),
  family(
    `
    HSET <hash> <member> <value>
    HPEXPIRE <hash> <ms> FIELDS 2 <member> <member>
    HEXPIRE <hash> <seconds> GT FIELDS 1 <member>
    HPERSIST <hash> FIELDS 1 <member>
    HINCRBYFLOAT <hash> m0 0.1
    HGETALL <hash>`,
    { versions: ['redis-7.4', 'redis-8.2', 'redis-8.8', 'valkey-9'] },
  ),
  family(`
    SETBIT <bits> <number> 1
    BITFIELD <bits> INCRBY u8 8 <number>
    BITOP XOR <bits> <bits> <bits>
    PFADD <hll> <value>
    MULTI ; PFADD <hll> <member> ; PFCOUNT <hll> ; EXEC
    PFMERGE <hll> <hll>`),
  family(`
    ${GROUP}
    XADD <stream> * field <value>
    XADD <stream> MAXLEN ~ 10 * field <value>
    XTRIM <stream> MAXLEN 5
    XREADGROUP GROUP g <member> COUNT 2 STREAMS <stream> >
    XREADGROUP GROUP g <member> NOACK STREAMS <stream> >
    XAUTOCLAIM <stream> g <member> 0 0 COUNT 2
    XGROUP DELCONSUMER <stream> g <member>
    XGROUP SETID <stream> g $`),
  family(`
    MULTI ; INCR <counter> ; RPUSH <list> <value> ; EXEC
    MULTI ; SET <expiring> <value> PX <ms> ; SPOP <set> ; HSET <hash> <member> <value> ; EXEC
    WATCH <counter> ; MULTI ; DEL <list> ; INCR <counter> ; EXEC
    MULTI ; SET <string> <value> ; DISCARD`),
  family(`
    EVAL return(redis.call('incr',KEYS[1])) 1 <counter>
    EVAL redis.call('set',KEYS[1],ARGV[1],'px',ARGV[2]);return(redis.call('rpush',KEYS[2],ARGV[1])) 2 <expiring> <list> <value> <ms>
    EVAL redis.call('sadd',KEYS[1],ARGV[1],ARGV[2]);return(redis.call('spop',KEYS[1])) 1 <set> <member> <member>
    EVAL return(redis.call('set',KEYS[1],redis.call('time')[2])) 1 <string>`),
  family(
    `
    LMPOP 2 <list> <list> LEFT COUNT 2
    ZMPOP 1 <zset> MIN
    RPUSH <list> <value>
    ZADD <zset> <number> <member>
    EXPIRE <list> <seconds> NX
    SPUBLISH <channel> <value>`,
    since('redis-7.0'),
  ),
];

/** Commands for non-cluster deployments only: they use other databases, or have no key to route by. */
export const STANDALONE: CommandFamily = family(`
  SELECT 1 ; SET <string> <value> PX <ms> ; SELECT 0
  SELECT 2 ; RPUSH <list> <value> ; SELECT 0
  SELECT 1 ; FLUSHDB ASYNC ; SELECT 0
  SWAPDB 1 2
  MOVE <string> 1
  SET <string> <value>
  PUBLISH channel <value>`);

/** Families of blocking commands, each paired with the commands that other clients send to unblock them. */
export const BLOCKING: readonly { readonly waits: CommandFamily; readonly wakes: CommandFamily }[] = [
  {
    waits: family(`
      BLPOP <queue> <queue> 2
      BLMOVE <queue> <list> LEFT RIGHT 2`),
    wakes: family('RPUSH <queue> <value>'),
  },
  { waits: family('BZPOPMIN <ranked> 2'), wakes: family('ZADD <ranked> <number> <member>') },
  {
    waits: family(`
      ${GROUP}
      XREADGROUP GROUP g <member> BLOCK 2000 STREAMS <stream> >
      XREAD BLOCK 2000 STREAMS <stream> $`),
    wakes: family('XADD <stream> MAXLEN 20 * field <value>'),
  },
];
