/**
 * Applies directives to the keyspace: limits of encodings, names of deletion commands, keyspace notifications.
 */
import type { Bytes } from '../../core/bytes.ts';
import type { PubSub } from '../../commands/pubsub/pubsub.ts';
import { formatEventClasses, keyEventListener } from '../../keyspace/keyEvents.ts';
import { DEL, type Keyspace, UNLINK } from '../../keyspace/keyspace.ts';
import type { EncodingLimits } from '../../keyspace/value.ts';
import type { Config } from './config.ts';

/** The directive that sets each encoding limit. */
const LIMITS: Readonly<Record<keyof EncodingLimits, string>> = {
  setMaxIntsetEntries: 'set-max-intset-entries',
  hashMaxListpackEntries: 'hash-max-listpack-entries',
  hashMaxListpackValue: 'hash-max-listpack-value',
  zsetMaxListpackEntries: 'zset-max-listpack-entries',
  zsetMaxListpackValue: 'zset-max-listpack-value',
  listMaxListpackSize: 'list-max-listpack-size',
  streamNodeMaxBytes: 'stream-node-max-bytes',
  streamNodeMaxEntries: 'stream-node-max-entries',
  hllSparseMaxBytes: 'hll-sparse-max-bytes',
};

const LAZYFREE_DIRECTIVES: readonly string[] = [
  'lazyfree-lazy-expire',
  'lazyfree-lazy-user-del',
  'lazyfree-lazy-server-del',
  'lazyfree-lazy-eviction',
  'lazyfree-lazy-user-flush',
];

const DURATION = 'stream-idmp-duration';
const SIZE = 'stream-idmp-maxsize';

/** Applies the encoding limits and lazyfree settings to the keyspace, now and whenever CONFIG SET changes them. */
export const bindKeyspaceSettings = (config: Config, keyspace: Keyspace): void => {
  const { knowsProducers, unlinksForServer } = config.version.behaviour;
  const apply = (): void => {
    for (const limit of Object.keys(LIMITS) as (keyof EncodingLimits)[])
      keyspace.limits[limit] = config.number(LIMITS[limit]);
    const nameOf = (directive: string): Bytes => (config.flag(directive) ? UNLINK : DEL);
    keyspace.deletionNames.expire = nameOf('lazyfree-lazy-expire');
    keyspace.deletionNames.eviction = nameOf('lazyfree-lazy-eviction');
    keyspace.deletionNames.userDel = unlinksForServer ? DEL : nameOf('lazyfree-lazy-user-del');
    keyspace.deletionNames.serverDel = unlinksForServer ? nameOf('lazyfree-lazy-server-del') : DEL;
    if (knowsProducers)
      keyspace.producerLimits = { durationSeconds: config.number(DURATION), idsMax: config.number(SIZE) };
    keyspace.flushesLazily = config.flag('lazyfree-lazy-user-flush');
  };
  keyspace.version = config.version;
  for (const name of [...Object.values(LIMITS), ...LAZYFREE_DIRECTIVES, ...(knowsProducers ? [DURATION, SIZE] : [])])
    config.onChange(name, apply);
  apply();
};

/** Applies `notify-keyspace-events`, now and whenever CONFIG SET changes it. */
export const bindKeyEventSetting = (config: Config, keyspace: Keyspace, pubsub: PubSub): void => {
  const apply = (): void => {
    keyspace.keyEvents = keyEventListener(
      config.text(KEY_EVENTS),
      (channel, message) => void pubsub.publish(channel, message),
    );
  };
  config.onChange(KEY_EVENTS, apply);
  apply();
  config.compute(KEY_EVENTS, () => formatEventClasses(config.text(KEY_EVENTS)));
};

const KEY_EVENTS = 'notify-keyspace-events';
