/**
 * Follows the calls of clients in one run of a `simulate()` test body. An HTTP request is followed from its call to the
 * socket that sends it, so that its row gets a source line. A request that never gets a connection has no row.
 */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { ClientRequest } from 'node:http';
import type { ActionLog } from '../../../../sim/applications/outside/actionLog.ts';
import type { InteractiveRun } from '../../../../sim/index.ts';
import { currentProcess } from '../../loop/context.ts';
import type { EventLoop } from '../../loop/eventLoop.ts';
import type { ClientEvents, TrafficHooks } from '../../loop/loopHooks.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import { type ClientCall, CommandOrigins, commandsIn } from './commandOrigins.ts';

/** Receives the promise of a command, with the first argument of the client's method. */
type CallListener = (promise: unknown, command: unknown, client?: object) => void;

export class Traffic implements TrafficHooks {
  readonly origins: CommandOrigins;
  /** How many connection attempts of the test's machines have succeeded, and how many have failed. */
  readonly connections: { opened: number; failed: number } = { opened: 0, failed: 0 };
  /** The promises of the commands that Redis clients have been given since the current turn began. */
  readonly latestCalls: unknown[] = [];
  readonly callListeners: Set<CallListener> = new Set();
  #clients: ClientEvents | null = null;
  /** The call of each request of undici, and of the request that each socket is about to send. */
  readonly #requests = new WeakMap<object, ClientCall>();

  constructor(run: InteractiveRun) {
    this.origins = new CommandOrigins(run.world.applications.log as ActionLog);
  }

  get clients(): ClientEvents | null {
    return this.#clients;
  }

  followClients(clients: ClientEvents): void {
    this.#clients = clients;
  }

  /** Follows the requests of `fetch` and of undici, until the run ends. */
  followFetches(loop: EventLoop): void {
    const listeners: Record<string, (message: { readonly request: object; readonly socket: object }) => void> = {
      'undici:request:create': ({ request }) => {
        const process = currentProcess();
        if (process?.loop === loop) this.#requests.set(request, this.#callIn(process));
      },
      'undici:client:sendHeaders': ({ request, socket }) => {
        const call = this.#requests.get(request);
        if (call !== undefined) this.#requests.set(socket, call);
      },
    };
    for (const [channel, listener] of Object.entries(listeners) as [string, (message: unknown) => void][]) {
      subscribe(channel, listener);
      loop.atEnd(() => unsubscribe(channel, listener));
    }
  }

  beginTurn(): void {
    this.latestCalls.length = 0;
  }

  queued(...call: Parameters<TrafficHooks['queued']>): void {
    this.origins.add(...call);
  }

  called(promise: unknown, command: unknown, client: object): void {
    this.latestCalls.push(promise);
    this.origins.scriptNames.add(client, commandsIn(Object(command) as object, false)[0] ?? []);
    this.announce(promise, command, client);
  }

  /** Tells the listeners of a command that the end of the body does not wait for. */
  announce(promise: unknown, command: unknown, client?: object): void {
    for (const listener of this.callListeners) listener(promise, command, client);
  }

  attempted(isOpen: boolean): void {
    this.connections[isOpen ? 'opened' : 'failed']++;
  }

  requested(process: ScriptProcess, request: ClientRequest): void {
    const call = this.#callIn(process);
    request.once('socket', (socket) => this.#requests.set(socket, call));
  }

  /** Notes the request that begins with this write, if one does. */
  writing({ loop, simulated: { name } }: ScriptProcess, socket: object): void {
    const call = this.#requests.get(socket);
    if (call === undefined) return;
    this.#requests.delete(socket);
    const client = loop.run.world.applications.outside.find((one) => one.name === name);
    if (client !== undefined) this.origins.addRequest(name, client.nextMicros, call);
  }

  #callIn({ simulated, program }: ScriptProcess): ClientCall {
    return this.origins.capture(simulated.name, program?.Error);
  }
}
