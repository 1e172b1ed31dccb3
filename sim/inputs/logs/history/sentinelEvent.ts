/**
 * Parses a sentinel's event lines. An event describes its instance as `kind name address port`. For a replica or a
 * sentinel, `@ name address port` follows, which describes the monitored primary.
 */
import { INSTANCE_WORD, SENTINEL_EVENT } from '../../../../engine/index.ts';
import type { Entry } from '../read/logCollector.ts';

export type Instance = keyof typeof INSTANCE_WORD;

export interface SentinelEvent {
  /** The event's name, such as `+sdown`. */
  readonly event: string;
  readonly words: readonly string[];
  /** The kind of instance that the event concerns, or null if it concerns none. */
  readonly instance: Instance | null;
  /** The instance's address as `host:port`. For `+switch-master`, this is the new primary. */
  readonly address: string;
  /** The monitored name of the primary that the event concerns. */
  readonly monitored: string;
  /** The address of the monitored primary. For `+switch-master`, this is the former primary. */
  readonly primary: string;
}

const INSTANCES = Object.keys(INSTANCE_WORD) as readonly Instance[];

/** Parses a log entry as a sentinel event. Returns null for other entries. */
export const sentinelEventOf = ({ name, groups: [event = '', detail = ''] }: Entry): SentinelEvent | null => {
  if (name !== 'event') return null;
  const words = detail.trim().split(/\s+/);
  // An instance whose name did not resolve has no host.
  if (words[3] === '@') words.splice(2, 0, '');
  const at = (index: number): string => (words[index + 1] === undefined ? '' : `${words[index]}:${words[index + 1]}`);
  if (event === SENTINEL_EVENT.switchPrimary)
    return at(3) === ''
      ? null
      : { event, words, instance: 'primary', address: at(3), monitored: words[0] ?? '', primary: at(1) };
  const instance = INSTANCES.find((candidate) => INSTANCE_WORD[candidate] === words[0]) ?? null;
  // A pasted line may be cut short.
  if (instance !== null && at(2) === '') return null;
  return instance === null
    ? { event, words, instance, address: '', monitored: '', primary: '' }
    : instance === 'primary'
      ? { event, words, instance, address: at(2), monitored: words[1] ?? '', primary: at(2) }
      : { event, words, instance, address: at(2), monitored: words[5] ?? '', primary: at(6) };
};

/**
 * Extracts the sending sentinel's ID prefix from a logged client description. Returns '' if the client has no sentinel
 * name.
 */
export const senderOf = (client: string): string => / name=sentinel-(\w{8})-cmd/.exec(client)?.[1] ?? '';

/**
 * Whether a logged client is not a sentinel. A sentinel always sends its commands in MULTI, so a client outside MULTI
 * is not one. The client name is unreliable: Valkey hides it, and setting it can be forbidden.
 */
export const isNonSentinelClient = (client: string): boolean => client.includes(' multi=-1');
