/**
 * A fake primary that replies to a replica's handshake, then handles each PSYNC as the next step of a script specifies.
 * After the last step it ignores PSYNC, so that a test can inspect the state that an attempt left.
 */
import type { Bytes } from '../../engine/core/bytes.ts';
import { RequestDecoder } from '../../engine/protocol/requestDecoder.ts';
import { type Wire, machine, sleep } from './machine/testMachine.ts';

/**
 * How the primary handles one sync request:
 * - `whole`: sends a valid snapshot.
 * - `half`: sends half of the snapshot, then closes the connection.
 * - `damaged`: changes a byte in the middle of the snapshot.
 * - `wrongMark`: ends the snapshot with a wrong EOF marker.
 * - `stands`: sends half of the snapshot, then stalls.
 * - `refuses`: rejects PSYNC as an unknown command. The next step handles SYNC.
 */
export type ScriptedStep = 'whole' | 'half' | 'stands' | 'refuses' | 'damaged' | 'wrongMark';

export interface ScriptedPrimary {
  readonly port: number;
  /** The sync requests received, in order: the arguments of a PSYNC, or `SYNC`. */
  readonly requests: readonly string[];
  /** The number of steps whose bytes have been sent. */
  readonly stepsDone: number;
  close(): void;
}

const MARK = 'f0e1'.repeat(10);
/** The command that a replica falls back to if its primary does not support PSYNC. */
const LEGACY_SYNC = 'SYNC';

/** Starts the fake primary. `id` supplies its replication ID at each PSYNC. Its replication offset is 1000. */
export const startScriptedPrimary = async (
  snapshot: Buffer,
  id: () => string,
  script: readonly ScriptedStep[],
): Promise<ScriptedPrimary> => {
  const requests: string[] = [];
  const sockets = new Set<Wire>();
  let stepsDone = 0;
  const done = (): void => {
    stepsDone++;
  };
  const synchronise = (socket: Wire, request: string): void => {
    const step = script[requests.length];
    requests.push(request);
    if (step === undefined) return;
    if (step === 'refuses') {
      socket.write("-ERR unknown command 'PSYNC'\r\n", done);
      return;
    }
    socket.write(`${request === LEGACY_SYNC ? '' : `+FULLRESYNC ${id()} 1000\r\n`}$EOF:${MARK}\r\n`);
    if (step === 'half') {
      socket.write(snapshot.subarray(0, snapshot.length >> 1), () =>
        sleep(100).then(() => {
          socket.destroy();
          done();
        }),
      );
      return;
    }
    if (step === 'stands') {
      socket.write(snapshot.subarray(0, snapshot.length >> 1), done);
      return;
    }
    const bytes = Buffer.from(snapshot);
    const middle = bytes.length >> 1;
    if (step === 'damaged') bytes[middle] = (bytes[middle] as number) ^ 0xff;
    socket.write(bytes);
    socket.write(step === 'wrongMark' ? 'x'.repeat(MARK.length) : MARK, done);
  };
  const server = await machine().listen((socket) => {
    sockets.add(socket);
    const decoder = new RequestDecoder();
    socket.setEncoding('latin1');
    socket.on('error', () => {});
    socket.on('close', () => sockets.delete(socket));
    socket.on('data', (chunk: string) => {
      decoder.push(chunk as Bytes);
      for (let argv = decoder.next(); argv !== null; argv = decoder.next()) {
        const name = (argv[0] as string).toUpperCase();
        if (name === 'PSYNC') synchronise(socket, argv.slice(1).join(' '));
        else if (name === LEGACY_SYNC) synchronise(socket, LEGACY_SYNC);
        else if (name === 'PING') socket.write('+PONG\r\n');
        else if ((argv[1] as string).toUpperCase() !== 'ACK') socket.write('+OK\r\n');
      }
    });
  });
  return {
    port: server.port,
    requests,
    get stepsDone() {
      return stepsDone;
    },
    close: () => {
      for (const socket of sockets) socket.destroy();
      server.close();
    },
  };
};
