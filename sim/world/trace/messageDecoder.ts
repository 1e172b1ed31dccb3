/**
 * Describes each network segment of a run in one line: commands, replies, the replication stream, Sentinel's hellos and
 * votes, or cluster bus messages. The lines quote the protocol, so they are not translated.
 *
 * Invariant: a value is shown only once its whole frame has arrived, and is redacted before it is shortened. So no
 * part of a password appears, wherever the network splits the stream.
 */
import { ballastBytes } from '../../../engine/core/ballast.ts';
import type { Bytes } from '../../../engine/core/bytes.ts';
import { SENTINEL_COMMAND, busText, splitBusMessages } from '../../../engine/index.ts';
import { beginsOpaque, labelsIn } from '../net/opaqueData.ts';
import { mapCommand } from '../../model/secrets/mapPasswords.ts';
import { isPasswordParameter } from '../../model/secrets/passwordArguments.ts';
import { Redactor } from '../../model/secrets/redactor.ts';
import { bytesText } from '../../base/text/bytesText.ts';
import { commandText } from './commandText.ts';
import { type Frame, FrameReader, NIL } from './frameReader.ts';
import type { TraceDetail } from '../../base/time/traceEvent.ts';

export const SNAPSHOT_TEXT = 'RDB';

const FRAMES_MAX = 8;
const WORDS_MAX = 12;
const WORD_LENGTH_MAX = 60;
const LINE_LENGTH_MAX = 160;
const SECRETS_MAX = 64;
const BUS_SIGNATURE = 'RCmb';
const TLS_SIGNATURE = 'TLS ';
const HELLO_CHANNEL = '__sentinel__:hello';
const INFO_FIELDS = /^(?:role|cluster_state|cluster_slots_ok|\w+_link_status|[a-z]+_repl_offset|\w+_priority):\w+/gm;

interface Direction {
  readonly frames: FrameReader;
  /** The start of a bus message that has not arrived completely. */
  bus: string;
}

interface Connection {
  /** The side of the connection that sent the first bytes. */
  readonly client: unknown;
  readonly isBus: boolean;
  readonly requests: Direction;
  readonly replies: Direction;
  /** The connection's use, which determines how an array from the server is interpreted. */
  purpose: 'commands' | 'replication' | 'votes';
}

const newDirection = (): Direction => ({ frames: new FrameReader(), bus: '' });

export class MessageDecoder {
  private readonly connections: Map<unknown, Connection> = new Map();
  /** The connections between users' machines. */
  private readonly opaque: Set<unknown> = new Set();
  private readonly redactor: Redactor;
  private readonly learned: Set<string> = new Set();

  /** Creates a decoder that redacts `secrets`, and any passwords that clients send, even inside values. */
  constructor(secrets: Iterable<string>) {
    this.redactor = new Redactor(secrets);
  }

  /** Returns a one-line description of a segment. Must be called for every segment of the trace, in order. */
  decode({ connection: id, from, dropped, fin }: TraceDetail, payload: string): string {
    if (payload === '') return fin === true ? 'FIN' : '';
    const isNew = !this.connections.has(id) && !this.opaque.has(id);
    if (isNew && payload.startsWith(TLS_SIGNATURE)) return 'TLS handshake';
    if (isNew && beginsOpaque(payload)) this.opaque.add(id);
    if (this.opaque.has(id)) return labelsIn(payload).slice(0, FRAMES_MAX).join('; ') || `<${payload.length}B>`;
    const connection = this.connections.get(id) ?? {
      client: from,
      isBus: payload.startsWith(BUS_SIGNATURE),
      requests: newDirection(),
      replies: newDirection(),
      purpose: 'commands',
    };
    this.connections.set(id, connection);
    const isRequest = connection.client === from;
    const own = isRequest ? connection.requests : connection.replies;
    // A dropped segment will be retransmitted, so decode it on a copy of the reader's state.
    const direction = dropped === 'cut' || dropped === 'down' ? { frames: own.frames.copy(), bus: own.bus } : own;
    const texts = connection.isBus
      ? this.readBus(direction, payload)
      : direction.frames.read(payload).map((frame) => this.frameText(frame, connection, isRequest));
    if (texts.length > FRAMES_MAX) texts.splice(FRAMES_MAX, Infinity, `… +${texts.length - FRAMES_MAX}`);
    const { unfinished } = direction.frames;
    if (unfinished?.type === 'snapshot') texts.push(`${SNAPSHOT_TEXT} …`);
    else if (unfinished !== null || direction.bus !== '')
      texts.push(`${this.wordsText(unfinished?.words.slice(0, 1) ?? [])} …`.trim());
    return texts.length === 0 ? '(newline)' : texts.join('; ');
  }

  private readBus(direction: Direction, payload: string): string[] {
    const { messages, rest } = splitBusMessages(direction.bus + payload);
    direction.bus = rest;
    return messages.map((message) => busText(message, (words) => this.wordsText(words)));
  }

  private frameText({ type, words }: Frame, connection: Connection, isRequest: boolean): string {
    const [first = '', second, third = ''] = words;
    if (type === 'snapshot') return SNAPSHOT_TEXT;
    if (type === ':') return `(integer) ${first}`;
    if (type === '+' || type === '-')
      return (type === '-' ? '-' : '') + bytesText(this.redacted(first), LINE_LENGTH_MAX);
    if (second === HELLO_CHANNEL && third.includes(',')) return bytesText(helloText(third));
    if (isRequest) return this.requestText(words, connection);
    const fields = /^(?:txt:)?(?:# |cluster_state:)/.test(first) ? first.match(INFO_FIELDS) : null;
    if (fields !== null) return `${fields.join(' ')} …`;
    if (!'*~>%'.includes(type) || connection.purpose === 'replication' || (first === NIL && second === undefined))
      return this.wordsText(words);
    if (connection.purpose !== 'votes' || words.length !== 3) return `[${this.wordsText(words)}]`;
    return `${second === '*' ? '' : `vote=${second} epoch=${third} `}down=${first === '1' ? 'yes' : 'no'}`;
  }

  private requestText(words: readonly string[], connection: Connection): string {
    const [name = '', subcommand, host, port, epoch, candidate] = words;
    if (/^p?sync$/i.test(name)) connection.purpose = 'replication';
    if (subcommand !== SENTINEL_COMMAND.isPrimaryDown || candidate === undefined) return this.wordsText(words);
    connection.purpose = 'votes';
    const question = `${subcommand} ${host}:${port}`;
    return candidate === '*' ? question : `vote-request candidate=${candidate} epoch=${epoch} (${question})`;
  }

  private wordsText(words: readonly string[]): string {
    const shown = mapCommand(words, (password) => this.learn(password))
      .slice(0, WORDS_MAX)
      .map((word, index) => {
        if (word !== '' && isPasswordParameter(words[index - 1] ?? '')) return 'redacted';
        const size = word.length === 1 ? ballastBytes(word as Bytes) : 0;
        return size > 0 ? `<${size}B>` : this.redacted(word);
      });
    return commandText(words.length > WORDS_MAX ? [...shown, '…'] : shown, WORD_LENGTH_MAX);
  }

  private learn(password: string): string {
    if (this.learned.size < SECRETS_MAX) {
      this.learned.add(password);
      this.redactor.add(password);
    }
    return 'redacted';
  }

  /**
   * Redacts secrets. Only text with an `@` is searched for URLs, since that search would dominate the decoding time.
   */
  private redacted(text: string): string {
    return text.includes('@') ? this.redactor.text(text) : this.redactor.known(text, 'redacted');
  }
}

const helloText = (message: string): string => {
  const [host, port, , epoch, name, primaryHost, primaryPort, configEpoch] = message.split(',');
  return `hello from=${host}:${port} epoch=${epoch} ${name}=${primaryHost}:${primaryPort} config-epoch=${configEpoch}`;
};
