/**
 * Tracks the acknowledged writes of each key in the soak test, and verifies a server's data against them.
 *
 * Each write advances a key by one step: a string is set to the next number, a counter is incremented, and a collection
 * gets one more element. The data is correct if each key is between its last acknowledged step and its last sent step.
 */
import type { Bytes } from '../../../engine/core/bytes.ts';
import { ErrorReply, type Reply } from '../../../engine/protocol/reply.ts';
import type { RawClient } from '../../support/rawClient.ts';

export const KINDS = ['string', 'counter', 'list', 'stream', 'hash'] as const;
export type StepKind = (typeof KINDS)[number];

export interface StepKey {
  readonly name: string;
  readonly kind: StepKind;
  acknowledged: number;
  sent: number;
}

/** Returns the command that advances a key to `step`. */
export const requestOf = ({ name, kind }: StepKey, step: number): readonly string[] => {
  switch (kind) {
    case 'string':
      return ['SET', name, `${step}:${'x'.repeat(step % 200)}`];
    case 'counter':
      return ['INCR', name];
    case 'list':
      return ['RPUSH', name, String(step)];
    case 'stream':
      return ['XADD', name, `${step}-1`, 'step', String(step)];
    case 'hash':
      return ['HSET', name, String(step), 'value'];
  }
};

const asNumber = (reply: Reply): number => {
  if (reply instanceof ErrorReply) throw new Error(reply.text);
  return Number(reply ?? 0);
};

/** Returns the step that a key has reached on the server. Throws if no sequence of steps gives its value. */
const stepAt = async (client: RawClient, { name, kind }: StepKey): Promise<number> => {
  switch (kind) {
    case 'string': {
      const text = (await client.run('GET', name)) as Bytes | null;
      const step = text === null ? 0 : Number(text.slice(0, text.indexOf(':')));
      if (text !== null && text !== `${step}:${'x'.repeat(step % 200)}`) throw new Error(`${name} holds ${text}`);
      return step;
    }
    case 'counter':
      return asNumber(await client.run('GET', name));
    case 'list': {
      const length = asNumber(await client.run('LLEN', name));
      const items = (await client.run('LRANGE', name, '0', '-1')) as readonly Bytes[];
      const wrong = items.findIndex((item, index) => item !== String(index + 1));
      if (wrong >= 0) throw new Error(`${name} has ${items[wrong]} in place ${wrong}`);
      return length;
    }
    case 'stream':
      return asNumber(await client.run('XLEN', name));
    case 'hash':
      return asNumber(await client.run('HLEN', name));
  }
};

/** Returns how a key contradicts its sent and acknowledged writes, or null. Resets its counters to the step found. */
export const verify = async (client: RawClient, key: StepKey): Promise<string | null> => {
  const found = await stepAt(client, key);
  const { name, acknowledged, sent } = key;
  key.acknowledged = found;
  key.sent = found;
  if (found < acknowledged) return `${name}: step ${acknowledged} was acknowledged, and the server stands at ${found}`;
  if (found > sent) return `${name}: step ${sent} was the last that was sent, and the server stands at ${found}`;
  return null;
};
