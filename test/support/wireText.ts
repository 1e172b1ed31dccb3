/** What a server answers, byte for byte: for answers that no client of ours would read. */
import type { Bytes } from '../../engine/core/bytes.ts';
import { encodeCommand } from '../../engine/protocol/encode.ts';
import { machine } from './machine/testMachine.ts';

const MARKER = 'the answer ends here';
const END = `$${MARKER.length}\r\n${MARKER}\r\n`;

/** Runs commands over one connection of its own. Throws when the server closes it. */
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
