/**
 * Rewrites the simulated server addresses in replies to the matching real ports on 127.0.0.1. The deployment itself
 * keeps its addresses and names, so it behaves as it would in production.
 */
import { INSTANCE_WORD } from '../../../engine/index.ts';
import type { RespFrame } from './frames.ts';
import { LOOPBACK } from './realPort.ts';

/** Returns the real port for a simulated address. An empty host means the server that sent the reply. */
export type PortOf = (host: string, port: number) => number;

const { primary: PRIMARY, replica: REPLICA } = INSTANCE_WORD;
const HOST = String.raw`[^\s,@]*`;
const REDIRECTION = new RegExp(String.raw`^((?:MOVED|ASK) \d+ |REDIRECT )(${HOST}):(\d+)$`);
const NODE_LINE = new RegExp(String.raw`^((?:txt:)?[0-9a-f]{40} )(${HOST}):([1-9]\d*)(@\d+)\S*`, 'gm');
const INFO_REPLICA = new RegExp(String.raw`^(${REPLICA}\d+:ip=)(${HOST})(,port=)(\d+)`, 'gm');
const INFO_PRIMARY = new RegExp(String.raw`^(${PRIMARY}_host:)(${HOST})(\r\n${PRIMARY}_port:)(\d+)`, 'gm');
const INFO_WATCHED = new RegExp(String.raw`^(${PRIMARY}\d+:.*?,address=)(${HOST})(:)(\d+)`, 'gm');
/** Matches `host port` in a Sentinel event. It always follows a name or, in `+switch-master`, the previous address. */
const EVENT_ADDRESS = /(?<=\S )([^\s@]+) (\d+)(?= |$)/g;

const isPort = (frame: RespFrame | undefined): frame is RespFrame => /^[1-9]\d*$/.test(frame?.text ?? '');

/** Translates, in place, a host and a port that are separate elements of a reply. */
const translatePair = (host: RespFrame | undefined, port: RespFrame | undefined, portOf: PortOf): void => {
  if (host === undefined || host.items !== undefined || !isPort(port)) return;
  port.text = String(portOf(host.text, Number(port.text)));
  // Leave a null host unchanged: it means the host that the client is already connected to.
  if (host.type === '$') host.text = LOOPBACK;
};

export const translateRedirection = (frame: RespFrame, portOf: PortOf): void => {
  frame.text = frame.text.replace(
    REDIRECTION,
    (_, before: string, host: string, port: string) => `${before}${LOOPBACK}:${portOf(host, Number(port))}`,
  );
};

const translateInfo = (frame: RespFrame, portOf: PortOf): void => {
  const place = (_: string, before: string, host: string, between: string, port: string): string =>
    `${before}${LOOPBACK}${between}${portOf(host, Number(port))}`;
  frame.text = [INFO_REPLICA, INFO_PRIMARY, INFO_WATCHED]
    .reduce((text, pattern) => text.replace(pattern, place), frame.text)
    .replace(/^(tcp_port:)([1-9]\d*)/m, (_, before: string, port: string) => `${before}${portOf('', Number(port))}`);
};

/** Translates CLUSTER NODES lines. Drops announced host names, which client libraries would prefer to the address. */
const translateNodes = (frame: RespFrame, portOf: PortOf): void => {
  for (const item of frame.items ?? []) translateNodes(item, portOf);
  frame.text = frame.text.replace(
    NODE_LINE,
    (line, id: string, host: string, port: string, bus: string) =>
      `${id}${LOOPBACK}:${portOf(host, Number(port))}${bus}${line.includes(',') ? ',' : ''}`,
  );
};

const translateRole = ({ items = [] }: RespFrame, portOf: PortOf): void => {
  const [role, second, third] = items;
  if (role?.text === REPLICA) translatePair(second, third, portOf);
  for (const { items: [host, port] = [] } of role?.text === PRIMARY ? (third?.items ?? []) : [])
    translatePair(host, port, portOf);
};

/** The names and values of a map, in RESP2 or RESP3. */
const fieldsOf = ({ items = [] }: RespFrame): ReadonlyMap<string, RespFrame> =>
  new Map(items.flatMap((name, index) => (index % 2 === 1 ? [] : [[name.text, items[index + 1] ?? name] as const])));

const renameHosts = (fields: ReadonlyMap<string, RespFrame>): void => {
  for (const name of ['ip', 'endpoint', 'hostname']) {
    const field = fields.get(name);
    if (field?.type === '$' && field.text !== '') field.text = LOOPBACK;
  }
};

const translateSlots = ({ items: ranges = [] }: RespFrame, portOf: PortOf): void => {
  for (const { items: [host, port, , extra] = [] } of ranges.flatMap(({ items = [] }) => items.slice(2))) {
    const fields = extra === undefined ? new Map<string, RespFrame>() : fieldsOf(extra);
    if (isPort(port)) port.text = String(portOf(fields.get('ip')?.text ?? host?.text ?? '', Number(port.text)));
    if (host?.type === '$') host.text = LOOPBACK;
    renameHosts(fields);
  }
};

/** Translates the server descriptions, at any depth, in replies to CLUSTER SHARDS and SENTINEL commands. */
const translateDescriptions = (frame: RespFrame, portOf: PortOf): void => {
  for (const item of frame.items ?? []) if (item.items !== undefined) translateDescriptions(item, portOf);
  const fields = fieldsOf(frame);
  const [host, name] = [fields.get('ip')?.text, fields.get('name')];
  if (host === undefined) return;
  for (const port of [fields.get('port'), fields.get('tls-port')].filter(isPort)) {
    const real = portOf(host, Number(port.text));
    if (name?.text === `${host}:${port.text}`) name.text = `${LOOPBACK}:${real}`;
    port.text = String(real);
  }
  renameHosts(fields);
  translatePair(fields.get(`${PRIMARY}-host`), fields.get(`${PRIMARY}-port`), portOf);
};

/** Translates the addresses in a Pub/Sub event from a sentinel. */
export const translateEvent = ({ items = [] }: RespFrame, portOf: PortOf): void => {
  const [payload, channel] = [items.at(-1), items.at(-2)];
  if (payload === undefined || /^[+-](?:vote-for-leader|new-epoch|set|tilt|script)/.test(channel?.text ?? '')) return;
  const [event = '', quorum] = payload.text.split(/(?= #?quorum )/);
  const names = new Map<string, string>();
  const translated = event.replace(EVENT_ADDRESS, (_, host: string, port: string) => {
    const real = portOf(host, Number(port));
    names.set(`${host}:${port}`, `${LOOPBACK}:${real}`);
    return `${LOOPBACK} ${real}`;
  });
  payload.text = translated.replace(/\S+/g, (word) => names.get(word) ?? word) + (quorum ?? '');
};

export type Translation = (frame: RespFrame, portOf: PortOf) => void;

const translateAddress: Translation = ({ items: [host, port] = [] }, portOf) => translatePair(host, port, portOf);

const CLUSTER_TRANSLATIONS: ReadonlyMap<string, Translation> = new Map([
  ...['nodes', 'replicas', `${REPLICA}s`].map((name) => [name, translateNodes] as const),
  ['slots', translateSlots],
  ['shards', translateDescriptions],
]);

/** Returns the translation for a command's reply, or null if the reply has no addresses. `name` must be lower case. */
export const translationOf = (name: string, subcommand: string): Translation | null => {
  if (name === 'info') return translateInfo;
  if (name === 'role') return translateRole;
  if (name === 'cluster') return CLUSTER_TRANSLATIONS.get(subcommand.toLowerCase()) ?? null;
  if (name !== 'sentinel') return null;
  return /-addr-by-name$/i.test(subcommand) ? translateAddress : translateDescriptions;
};
