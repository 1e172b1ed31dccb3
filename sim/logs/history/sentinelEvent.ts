/** The parts of a sentinel's event: `kind name address port`, and `@ name address port` unless it is about the primary. */
import { INSTANCE_WORD, SENTINEL_EVENT } from '../../../engine/index.ts';
import type { Entry } from '../read/logCollector.ts';

export type Instance = keyof typeof INSTANCE_WORD;

export interface SentinelEvent {
  /** Such as `+sdown`. */
  readonly event: string;
  readonly words: readonly string[];
  /** Null if it is about none. */
  readonly instance: Instance | null;
  /** Of the instance, as `host:port`. After a switch, of the new primary. */
  readonly address: string;
  /** The name of the primary that it concerns. */
  readonly monitored: string;
  /** The address of that primary. After a switch, of the former one. */
  readonly primary: string;
}

const INSTANCES = Object.keys(INSTANCE_WORD) as readonly Instance[];

/** Null for other entries. */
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
  const instance = INSTANCES.find((one) => INSTANCE_WORD[one] === words[0]) ?? null;
  // A pasted line may be cut short.
  if (instance !== null && at(2) === '') return null;
  return instance === null
    ? { event, words, instance, address: '', monitored: '', primary: '' }
    : instance === 'primary'
      ? { event, words, instance, address: at(2), monitored: words[1] ?? '', primary: at(2) }
      : { event, words, instance, address: at(2), monitored: words[5] ?? '', primary: at(6) };
};

/** The start of the ID of the sentinel that sent a command, from the client that the server logs. Empty if it names none. */
export const senderOf = (client: string): string => / name=sentinel-(\w{8})-cmd/.exec(client)?.[1] ?? '';

/** A sentinel sends its orders in a transaction. Its name is no proof: Valkey hides it, and naming can be forbidden. */
export const isOfOtherClient = (client: string): boolean => client.includes(' multi=-1');
