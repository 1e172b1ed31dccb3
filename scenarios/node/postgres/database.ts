/** Prepares a database once, and restores it for each run. */
import { on } from 'node:events';
import { Worker } from 'node:worker_threads';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { builtProgram } from '../../../engine/node/packageRoot.ts';
import { Backend } from './backend.ts';
import { DatabaseServer, type ServerHost } from './databaseServer.ts';
import { findPGlite, loadPGlite } from './pglite.ts';
import type { PreparedFiles, SetUpMessage } from './setUpWorker.ts';

const setUpFiles = async (pglite: string, setUp: (port: number) => unknown): Promise<PreparedFiles> => {
  const worker = new Worker(builtProgram('setUpWorker'), { workerData: pglite, execArgv: [] });
  const messages = on(worker, 'message');
  const next = async <Message extends SetUpMessage>(): Promise<Message> => {
    const [message] = (await messages.next()).value as [SetUpMessage];
    if ('problem' in message) throw new ScenarioError(`postgres: ${message.problem}`);
    return message as Message;
  };
  try {
    const { port } = await next<{ port: number }>();
    const files = next<PreparedFiles>();
    await Promise.race([files, (async () => await setUp(port))()]);
    worker.postMessage(true);
    return await files;
  } finally {
    // The thread ends with its last connection.
    worker.postMessage(false);
    await messages.return?.();
    worker.on('error', () => {}).unref();
  }
};

export class Database {
  readonly backend: Backend;
  private readonly customNames: readonly string[];

  private constructor(backend: Backend, customNames: readonly string[]) {
    this.backend = backend;
    this.customNames = customNames;
  }

  /** `setUp` gets the port of the empty database on 127.0.0.1. */
  static async prepare(setUp: (port: number) => unknown): Promise<Database> {
    const pglite = findPGlite();
    const { dump, customNames } = await setUpFiles(pglite, setUp);
    const backend = await Backend.start(loadPGlite(pglite), dump);
    backend.freeze();
    return new Database(backend, customNames);
  }

  /** Returns a server of the prepared state. Any earlier one must no longer be used. */
  serve(host: ServerHost, random: Backend['random']): DatabaseServer {
    const { backend } = this;
    backend.restore();
    backend.random = random;
    return new DatabaseServer(backend, host, new Set(this.customNames));
  }
}
