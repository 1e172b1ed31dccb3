/**
 * A TCP proxy that injects one fault at a command. It is the reference for `sim.atCommand`, so it shares no code with
 * the simulator.
 *
 * | Fault         | Earlier commands      | The command, and later ones on its connection              |
 * | ------------- | --------------------- | ---------------------------------------------------------- |
 * | `requestLost` | executed and answered | never reach the server; the connection is reset            |
 * | `replyLost`   | executed and answered | their replies never arrive; the connection is reset        |
 * | `delayed`     | executed and answered | are held until `release`, even if the client closes before |
 *
 * A pattern that names a command inside MULTI means its EXEC. A Pub/Sub message is a reply to `SUBSCRIBE channel`.
 * A reset does not wait for an earlier BLPOP, which may never be answered.
 */
import { once } from 'node:events';
import net from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';

/** Turns of the event loop in which a client of this process reads what the proxy has written. */
const READING_TURNS = 4;

/** Returns the RESP2 or RESP3 value that begins at `from`, and its end. Returns null if it is incomplete. */
const parse = (text, from = 0) => {
  const lineEnd = text.indexOf('\r\n', from);
  if (lineEnd < 0) return null;
  const [type, line] = [text[from], text.slice(from + 1, lineEnd)];
  let end = lineEnd + 2;
  if ('$=!'.includes(type) && line !== '-1') {
    const last = end + Number(line);
    return last + 2 > text.length ? null : { value: text.slice(end, last), end: last + 2 };
  }
  if (!'*>~%'.includes(type)) return { value: line, end };
  const value = [];
  while (value.length < Number(line) * (type === '%' ? 2 : 1)) {
    const item = parse(text, end);
    if (item === null) return null;
    value.push(item.value);
    end = item.end;
  }
  return { value, end };
};

/** Calls `take` with the complete values that each chunk adds, and their bytes. */
const readValues = (socket, take) => {
  let text = '';
  socket.setEncoding('latin1').on('data', (chunk) => {
    const values = [];
    text += chunk;
    for (let next = parse(text); next !== null; next = parse(text)) {
      values.push({ value: next.value, bytes: text.slice(0, next.end) });
      text = text.slice(next.end);
    }
    take(values);
  });
};

/** The patterns that name a command. */
const patternsOf = ([word, ...rest]) => {
  const name = word.toUpperCase().replace('EVALSHA', 'EVAL');
  return [name, `${name} ${name === 'EVAL' ? rest[2] : rest[0]}`];
};

/** Node.js reports a reset that it reads together with data as an orderly end, so the client reads first. */
const clientHasRead = async () => {
  for (let turn = 0; turn < READING_TURNS; turn++) await nextTurn();
};

/** One client's connection, and the proxy's connection to the server for it. */
class Link {
  /** The patterns of each forwarded command that has no reply yet. */
  unanswered = [];
  /** The patterns of the commands since MULTI, or null outside a transaction. */
  queued = null;
  /** The commands that are held, or null while commands are forwarded. */
  held = null;
  isDeaf = false;
  hasClientLeft = false;
  onAnswered = () => {};

  constructor(proxy, near, far) {
    Object.assign(this, { proxy, near, far });
    this.closed = new Promise((resolve) => far.on('error', () => {}).once('close', resolve));
    near.on('error', () => {});
    for (const event of ['end', 'close']) near.on(event, () => this.clientLeft());
    far.on('end', () => near.end());
    readValues(near, (commands) => this.request(commands));
    readValues(far, (replies) => this.reply(replies));
  }

  clientLeft() {
    this.hasClientLeft = true;
    if (this.held === null) this.far.end();
  }

  patternsFor(argv) {
    const own = patternsOf(argv);
    const { queued } = this;
    if (own[0] === 'MULTI') this.queued = [];
    if (queued === null) return own;
    if (own[0] !== 'EXEC') return (queued.push(...own), []);
    this.queued = null;
    return [...own, ...queued];
  }

  request(commands) {
    let [forwarded, fault] = ['', null];
    for (const { value, bytes } of commands) {
      const patterns = this.patternsFor(value);
      if (this.held === null) fault = this.proxy.hit(['requestLost', 'delayed'], patterns);
      if (fault !== null) this.held ??= [];
      if (this.held === null) {
        this.unanswered.push(patterns);
        forwarded += bytes;
      } else this.held.push({ patterns, bytes });
    }
    if (forwarded !== '') this.far.write(forwarded, 'latin1');
    const isBlocked = this.unanswered[0]?.[0] === 'BLPOP';
    if (fault === 'requestLost') void (isBlocked ? clientHasRead() : this.answered()).then(() => this.reset());
    if (fault === 'delayed') void this.answered().then(() => this.proxy.onHeld(this));
  }

  reply(replies) {
    let forwarded = '';
    for (const { value, bytes } of this.isDeaf ? [] : replies) {
      const isMessage = Array.isArray(value) && value[0] === 'message';
      const patterns = isMessage ? patternsOf(['SUBSCRIBE', value[1]]) : this.unanswered.shift();
      this.isDeaf = this.proxy.hit(['replyLost'], patterns) !== null;
      if (this.isDeaf) {
        this.held = [];
        void clientHasRead().then(() => this.reset());
        break;
      }
      forwarded += bytes;
    }
    if (forwarded !== '' && this.near.writable) this.near.write(forwarded, 'latin1');
    if (this.unanswered.length === 0) this.onAnswered();
  }

  /** Resolves when the client has read the replies to all forwarded commands. */
  async answered() {
    if (this.unanswered.length > 0) await new Promise((resolve) => (this.onAnswered = resolve));
    await clientHasRead();
  }

  reset() {
    for (const socket of [this.far, this.near]) socket.resetAndDestroy();
  }

  /** Forwards the held commands. If the client has left, resolves when the server has closed the connection too. */
  async release() {
    const { held } = this;
    this.held = null;
    this.unanswered.push(...held.map(({ patterns }) => patterns));
    this.far.write(held.map(({ bytes }) => bytes).join(''), 'latin1');
    if (!this.hasClientLeft) return;
    this.far.end();
    await this.closed;
  }
}

export class FaultProxy {
  /** The fault that waits for its command, or null. */
  armed = null;
  links = [];

  /** Listens on a free port of 127.0.0.1, in front of the server on `serverPort`. */
  static async open(serverPort) {
    const proxy = new FaultProxy();
    const options = { allowHalfOpen: true, noDelay: true };
    proxy.server = net.createServer(options, (near) =>
      proxy.links.push(new Link(proxy, near, net.connect({ host: '127.0.0.1', port: serverPort, noDelay: true }))),
    );
    await once(proxy.server.listen(0, '127.0.0.1'), 'listening');
    return Object.assign(proxy, { port: proxy.server.address().port });
  }

  /** Arms a fault for the `nth` match of `NAME` or `NAME key`. For a delay, `holding` then resolves to its link. */
  arm(pattern, fault, nth) {
    this.armed = { pattern, fault, left: nth };
    this.holding = new Promise((resolve) => (this.onHeld = resolve));
  }

  /** Counts a match, and returns the armed fault if it is one of `faults` and begins now. */
  hit(faults, patterns) {
    const { armed } = this;
    if (armed === null || !faults.includes(armed.fault) || !patterns.includes(armed.pattern) || --armed.left > 0)
      return null;
    this.armed = null;
    return armed.fault;
  }

  close() {
    this.server.close();
    for (const { near, far } of this.links) for (const socket of [near, far]) socket.destroy();
  }
}
