/**
 * A primary that does as it is told: it answers the handshake of a replica, then treats the snapshot as the script
 * says, one step for each PSYNC. Behind the last step PSYNC is not answered any more, so that what an attempt has left
 * can be looked at.
 */
import type { Bytes } from '../../engine/core/bytes.ts';
import { RequestDecoder } from '../../engine/protocol/requestDecoder.ts';
import { type Wire, machine, sleep } from './machine/testMachine.ts';

/**
 * `whole`: the snapshot, as it should be. `half`: half of it, then the connection goes. `damaged`: a byte in its middle
 * is another one. `wrongMark`: other bytes than the mark stand behind it. `stands`: nothing follows its first half.
 * `refuses`: PSYNC is a command that it does not know; SYNC is the next step.
 */
export type ScriptedStep = 'whole' | 'half' | 'stands' | 'refuses' | 'damaged' | 'wrongMark';

export interface ScriptedPrimary {
  readonly port: number;
  /** What was asked by PSYNC, or just SYNC, in order. */
  readonly requests: readonly string[];
  /** Steps whose bytes are out. */
  readonly stepsDone: number;
  close(): void;
}

const MARK = 'f0e1'.repeat(10);
/** How replicas ask a primary that does not know PSYNC. */
const OLD = 'SYNC';

/** `id`: its replication ID, asked for at each PSYNC; its stream stands at 1000. */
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
    socket.write(`${request === OLD ? '' : `+FULLRESYNC ${id()} 1000\r\n`}$EOF:${MARK}\r\n`);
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
        else if (name === OLD) synchronise(socket, OLD);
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
