/** Reads a server's replies as raw bytes, for replies that the project's clients cannot parse. */
import type { Bytes } from '../../engine/core/bytes.ts';
import { encodeCommand } from '../../engine/protocol/encode.ts';
import { machine } from './machine/testMachine.ts';

const MARKER = 'the answer ends here';
const END = `$${MARKER.length}\r\n${MARKER}\r\n`;

/** Sends the commands on a new connection, and returns the raw replies. Throws if the server closes the connection. */
export const wireText = (port: number, ...commands: readonly (readonly string[])[]): Promise<string> =>
  new Promise((resolve, reject) => {
    const socket = machine().connect(port);
    const chunks: string[] = [];
    let last = '';
    socket.setEncoding('latin1');
    socket.on('error', reject);
    socket.on('close', () => reject(new Error(`closed after: ${JSON.stringify(commands).slice(0, 1000)}`)));
    socket.on('data', (chunk: string) => {
      chunks.push(chunk);
      last = (last + chunk).slice(-END.length);
      if (last !== END) return;
      socket.removeAllListeners('close');
      socket.destroy();
      resolve(chunks.join('').slice(0, -END.length));
    });
    for (const words of [...commands, ['ECHO', MARKER]])
      socket.write(encodeCommand(words as readonly Bytes[]), 'latin1');
  });
