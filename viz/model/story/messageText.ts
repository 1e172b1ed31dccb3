/** The short label that the diagram gives a message, from its first bytes. Passwords are redacted. */
import { maskCommand } from '../../../sim/model/secrets/passwordArguments.ts';
import { BUS_TEXTS, busType } from '../../../engine/cluster/busText.ts';
import { commandText } from '../../../sim/world/trace/commandText.ts';
import { FrameReader } from '../../../sim/world/trace/frameReader.ts';
import { bytesText } from '../../../sim/base/text/bytesText.ts';

const ELECTION_MESSAGES: readonly string[] = Object.values(BUS_TEXTS);

/** Returns the label of a cluster bus message, or an empty string if it is not part of an election. */
export const electionText = (payload: string): string => {
  const type = busType(payload);
  return ELECTION_MESSAGES.includes(type) ? type : '';
};

export const isSnapshot = (payload: string): boolean => /(?:^|\n)\$(?:EOF:|\d+\r\n(?:REDIS|VALKEY))/.test(payload);

/** Matches the housekeeping commands that surround the commands worth showing. */
const FRAMING = /^(?:select|ping|multi|exec|replconf)$/i;

/** Returns the commands in a payload, without housekeeping such as SELECT and MULTI. Empty if none remain. */
export const requestText = (payload: string): string => {
  if (!payload.startsWith('*')) return '';
  const reader = new FrameReader();
  const text = [...reader.read(payload), reader.unfinished]
    .map((frame) => frame?.words ?? [])
    .filter(([name, channel]) => name !== undefined && !FRAMING.test(name) && channel !== '__sentinel__:hello')
    .map((argv) => commandText(maskCommand(argv)))
    .join('; ');
  return text === '' || payload.endsWith('\r\n') ? text : `${text}…`;
};

/** Returns the first reply in a payload, or an empty string if it is an array or a map. */
export const replyLine = (payload: string): string => {
  const [first = '', second = ''] = payload.split('\r\n', 2);
  if (first === '$-1' || first === '*-1' || first === '_') return '(nil)';
  if (first.startsWith('$')) return commandText([second]);
  return /^[-+:]/.test(first) ? bytesText(first.slice(1)) : '';
};

/** Returns a message's sender and receiver. A cross replaces the arrow if the message missed its receiver. */
export const routeText = ({ from, to, miss }: Record<'from' | 'to', string> & { readonly miss?: string }): string =>
  `${from} ${miss === undefined ? '→' : '✕'} ${to}`;
