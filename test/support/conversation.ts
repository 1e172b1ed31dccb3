/**
 * Sends a scripted sequence of commands to one server over several connections, and records the bytes that each
 * receives. Used to compare servers where one client's commands affect other clients.
 *
 * Each step is processed before the next is sent. A PING on a separate connection follows the step, and the server
 * cannot reply to it before the event loop iteration that handles the step.
 */
import type { Bytes } from '../../engine/core/bytes.ts';
import { encodeCommand } from '../../engine/protocol/encode.ts';
import { type Wire, machine } from './machine/testMachine.ts';

/** A connection's name and the command that it sends. The connection is opened at its first step. */
export type Step = readonly [who: string, ...words: readonly string[]];

/** The argument of each connection's final PING. Its echo shows that all earlier replies have arrived. */
const END = 'the end of the conversation';
const CLOSED = '<closed>';

class RecordingConnection {
  text = '';
  private readonly socket: Wire;
  private arrived: () => void = () => {};

  private constructor(socket: Wire) {
    this.socket = socket;
    socket.setEncoding('latin1');
    socket.on('data', (chunk: string) => this.take(chunk));
    socket.on('close', () => this.take(CLOSED));
    // A killed connection may be reset. Ignore the error, since only the close matters.
    socket.on('error', () => {});
  }

  static open(port: number): Promise<RecordingConnection> {
    return new Promise((resolve, reject) => {
      // The server first reads a connection one loop iteration after accepting it. A PONG shows that it has done both.
      const socket = machine().connect(port);
      socket.write('PING\r\n');
      socket.once('error', reject);
      socket.once('data', () => resolve(new RecordingConnection(socket)));
    });
  }

  get localPort(): number {
    return this.socket.localPort ?? 0;
  }

  say(words: readonly string[]): void {
    this.socket.write(encodeCommand(words as readonly Bytes[]), 'latin1');
  }

  async until(isThere: (text: string) => boolean): Promise<void> {
    while (!isThere(this.text)) {
      await new Promise<void>((resolve) => {
        this.arrived = resolve;
      });
    }
  }

  close(): void {
    this.socket.destroy();
  }

  private take(chunk: string): void {
    this.text += chunk;
    this.arrived();
  }
}

/**
 * Runs the steps, and returns the bytes that each named connection received, followed by `<closed>` if the server
 * closed it. `@name` in an argument is replaced with that connection's address.
 */
export const converse = async (port: number, steps: readonly Step[]): Promise<Record<string, string>> => {
  const speakers = new Map<string, RecordingConnection>();
  const clock = await RecordingConnection.open(port);
  const expandAddress = (word: string): string =>
    word.replace(/@(\w+)/, (all, name: string) => {
      const other = speakers.get(name);
      return other === undefined ? all : `127.0.0.1:${other.localPort}`;
    });
  try {
    for (const [index, [who, ...words]] of steps.entries()) {
      const speaker = speakers.get(who) ?? (await RecordingConnection.open(port));
      speakers.set(who, speaker);
      speaker.say(words.map(expandAddress));
      clock.say(['PING', `step ${index}`]);
      await clock.until((text) => text.endsWith(`step ${index}\r\n`));
    }
    const said: Record<string, string> = {};
    for (const [name, speaker] of speakers) {
      speaker.say(['PING', END]);
      await speaker.until((text) => text.endsWith(`${END}\r\n`) || text.endsWith(CLOSED));
      said[name] = speaker.text;
    }
    return said;
  } finally {
    clock.close();
    for (const speaker of speakers.values()) speaker.close();
  }
};
