/** Time, DNS and connections for a start script, on a Host. */
import {
  type Bytes,
  type Connection,
  type Host,
  type NetError,
  ProtocolError,
  type Reply,
  ReplyDecoder,
  bytes,
  encodeCommand,
  ms,
  utf8,
} from '../../../engine/index.ts';
import type { Cancel, ScriptConnection, ScriptEnvironment } from '../shell/scriptEnvironment.ts';
import { type StartScript, withSecrets } from '../../model/topology/startScript.ts';

export type ScriptNetwork = Pick<ScriptEnvironment, 'nowMs' | 'random' | 'sleep' | 'lookUp' | 'open'>;

export interface ScriptNetworkHooks {
  /** Translates an address to the address that the Host connects to. Returns null if connecting is not allowed. */
  reach(address: Bytes): Bytes | null;
  /** Called when a name does not resolve. */
  unresolved(name: string): void;
  /** Called when the script sends a command to a host that is not simulated. */
  askedOutside(name: string): void;
}

/** The TCP keepalive interval that redis-cli sets. */
const KEEP_ALIVE_MS = 15_000;

const nothing: Cancel = () => {};

/** A connection to a host that is not simulated: it opens, and gives no reply. */
export const outsideLink = (asked: () => void): ScriptConnection => ({
  send: (_argv, done) => {
    asked();
    done(undefined);
    return nothing;
  },
  close: nothing,
});

export const hostNetwork = (
  host: Host,
  { hosts, secrets }: Pick<StartScript, 'hosts' | 'secrets'>,
  hooks: ScriptNetworkHooks,
): ScriptNetwork => {
  const random = (): number => (host.entropy(1).charCodeAt(0) % 128) * 256 + host.entropy(1).charCodeAt(0);
  // Name servers rotate the addresses of a name, and a Service chooses one of its pods.
  const resolve: ScriptNetwork['lookUp'] = (name, done) => {
    let isWanted = true;
    host.resolve(utf8(name), (addresses) => {
      if (!isWanted) return;
      const first = addresses.length < 2 ? 0 : random() % addresses.length;
      if (addresses.length === 0) hooks.unresolved(name);
      done([...addresses.slice(first), ...addresses.slice(0, first)]);
    });
    return () => void (isWanted = false);
  };
  const connect = (
    address: string | undefined,
    port: number,
    done: (link: ScriptConnection | NetError) => void,
  ): Cancel => {
    const reached = address === undefined ? null : hooks.reach(bytes(address));
    if (reached !== null && port > 0 && port < 65_536)
      return openLink(host, reached, port, (word) => withSecrets(utf8(word), secrets), done);
    done('refused');
    return nothing;
  };
  return {
    random,
    nowMs: () => host.wallMs(),
    sleep: (durationMs, done) => {
      const timer = host.setTimer(ms(durationMs), done);
      return () => host.clearTimer(timer);
    },
    lookUp: (name, done) => {
      const known = hosts.find((candidate) => candidate.name === name);
      if (known === undefined) return resolve(name, done);
      done(known.kind === 'absent' ? [] : [known.address]);
      return nothing;
    },
    open: (address, port, done) => {
      const known = hosts.find((candidate) => candidate.address === address);
      if (known?.kind === 'outside') {
        done(outsideLink(() => hooks.askedOutside(known.name)));
        return nothing;
      }
      if (known?.kind !== 'service') return connect(address, port, done);
      let cancel = nothing;
      const cancelLookUp = resolve(known.name, ([pod]) => {
        cancel = connect(pod, known.ports?.find((candidate) => candidate.port === port)?.target ?? port, done);
      });
      return () => {
        cancelLookUp();
        cancel();
      };
    },
  };
};

const openLink = (
  host: Host,
  address: Bytes,
  port: number,
  encoded: (word: string) => string,
  done: (link: ScriptConnection | NetError) => void,
): Cancel => {
  const decoder = new ReplyDecoder();
  let waiting: ((reply: Reply | undefined) => void) | null = null;
  let isClosed = false;
  // Pass a buffered reply to the waiting command. The reply may have arrived before the command was sent: a server in
  // protected mode sends its error unprompted.
  const deliver = (): void => {
    const answer = waiting;
    if (answer === null) return;
    let reply: Reply | undefined;
    try {
      reply = decoder.next();
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      isClosed = true;
    }
    if (reply === undefined && !isClosed) return;
    waiting = null;
    answer(reply);
  };
  const linkOf = (connection: Connection): ScriptConnection => ({
    send: (argv, answer) => {
      waiting = answer;
      connection.write(encodeCommand(argv.map((word) => bytes(encoded(word)))));
      deliver();
      return () => void (waiting = null);
    },
    close: () => connection.close(),
  });
  const handlers = {
    onData: (chunk: Bytes): void => {
      decoder.push(chunk);
      deliver();
    },
    onWritable: nothing,
    onClose: (): void => {
      isClosed = true;
      deliver();
    },
  };
  const attempt = host.connect(address, port, { keepAliveMs: ms(KEEP_ALIVE_MS), bind: null }, handlers, (result) =>
    done(typeof result === 'string' ? result : linkOf(result)),
  );
  return () => attempt.cancel();
};
