/**
 * Wraps a connection that a script has opened, which a client may still hold after the run. Commands sent
 * after the run get an error reply. Not replying would hang the caller, and closing the connection would make the client
 * reconnect.
 */
import { ProtocolError, ScenarioError } from '../../../engine/core/errors.ts';
import { type Bytes, type Connection, type ConnectionHandlers, ReplyDecoder, bytes } from '../../../engine/index.ts';
import { OF_ANOTHER_RUN } from './borrowing.ts';
import { currentProcess } from './context.ts';
import type { ScriptProcess } from './scriptProcess.ts';

/** A client that retries each error at once would never let the event loop continue, so it gets no further replies. */
const REJECTIONS_MAX = 1000;

export const outlivingConnection = (
  { loop, realm }: ScriptProcess,
  connection: Connection,
  handlers: ConnectionHandlers,
): Connection => {
  const commands = new ReplyDecoder();
  const reply = (line: string): void => realm.tick(() => handlers.onData(bytes(`${line}\r\n`)));
  const close = (): void => realm.tick(() => handlers.onClose(null));
  let rejections = 0;
  /** The process of a later run that has used the connection. */
  let user: ScriptProcess | undefined;
  const reject = (chunk: Bytes): void => {
    if (currentProcess()?.loop.hooks.isRunning() === true) user = currentProcess();
    if (++rejections > REJECTIONS_MAX) return void user?.loop.fail(new ScenarioError(OF_ANOTHER_RUN));
    commands.push(chunk);
    try {
      // A test's cleanup hook may still send QUIT.
      for (let argv = commands.next(); argv !== undefined; argv = commands.next())
        reply(/^quit$/i.test(String(argv)) ? '+OK' : `-ERR ${OF_ANOTHER_RUN}`);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      close();
    }
  };
  return {
    ...connection,
    shutdown: () => (loop.state === 'ended' ? close() : connection.shutdown?.()),
    write: (chunk) => {
      if (loop.state !== 'ended') return connection.write(chunk);
      reject(chunk);
      return true;
    },
  };
};
