/**
 * Manages the clients of a process: connections, input, output and limits. A `ClientOwner` executes their requests.
 *
 * Invariant: after a client is closed, its input is ignored and nothing refers to it. Output is sent at the end of each
 * event-loop turn.
 * Source: networking.c of Redis 7.0 (acceptCommonHandler, readQueryFromClient, handleClientsWithPendingWrites),
 * server.c (clientsCron), timeout.c (clientsCronHandleTimeout).
 */
import { sizeOf } from '../../core/ballast.ts';
import type { Connection, ConnectionHandlers, Host } from '../../host.ts';
import { type Bytes, bytes } from '../../core/bytes.ts';
import { ProtocolError, assert } from '../../core/errors.ts';
import { mark } from '../../core/marks.ts';
import { Client } from '../../commands/client.ts';
import { FRAME_LENGTH_MAX } from '../../protocol/requestDecoder.ts';
import { ErrorReply } from '../../protocol/reply.ts';
import { describeClient } from '../state/clientDescription.ts';
import { countClient } from '../state/clientMemory.ts';
import type { Config } from '../config/config.ts';
import { parseMemory } from '../config/configValues.ts';
import { type OutputLimits, parseOutputLimits } from '../config/outputLimitValues.ts';
import { overOutputLimit } from './outputLimits.ts';
import type { ProcessState } from '../state/processState.ts';
import { refusalByProtectedMode } from '../access/protectedMode.ts';
import { WebRequestLog, isWebRequest } from '../access/webRequests.ts';
import { MS_PER_SECOND } from '../../core/units.ts';

/** The minimum number of clients checked on each cron tick. */
const CLIENTS_PER_TICK_MIN = 5;
/** The initial capacity of a client's query buffer. */
const USUAL_INPUT_BYTES = 16 * 1024;
/** Smallest possible `client-query-buffer-limit`. */
const UNPARSED_BYTES_ALWAYS_ALLOWED = 1024 * 1024;
const MAX_CLIENTS_ERROR = bytes('-ERR max number of clients reached\r\n');

/** The callbacks through which `Networking` passes client events to the server or sentinel. */
export interface ClientOwner {
  /** Called when a replica sends any data, even a keep-alive newline. */
  onReplicaActivity(replica: Client): void;
  /** Executes one request of the client. */
  handle(client: Client, argv: readonly Bytes[]): void;
  /** Called after each request. Returns false if no more input may be processed. */
  handled(client: Client): boolean;
  /** Called when the client's connection can accept more output. */
  writable(client: Client): void;
  /** Called when the client has disconnected. Must remove every reference to the client. */
  removed(client: Client): void;
}

export class Networking {
  private readonly host: Host;
  private readonly config: Config;
  private readonly state: ProcessState;
  private readonly owner: ClientOwner;
  private outputLimits: OutputLimits;
  /** The head of the list of clients with output to send, linked through `nextPending`. */
  private firstPending: Client | null = null;
  private lastPending: Client | null = null;
  private nextClientId = 1;
  private readonly webRequests: WebRequestLog = new WebRequestLog();
  private round: Iterator<Client>;
  private readonly addPending = (client: Client): void => {
    if (this.lastPending === null) this.firstPending = client;
    else this.lastPending.nextPending = client;
    this.lastPending = client;
  };

  constructor(host: Host, config: Config, state: ProcessState, user: ClientOwner) {
    this.host = host;
    this.config = config;
    this.state = state;
    this.owner = user;
    this.round = state.clients.values();
    this.outputLimits = this.readOutputLimits();
    config.onChange('client-output-buffer-limit', () => {
      this.outputLimits = this.readOutputLimits();
    });
    config.onChange('proto-max-bulk-len', () => {
      for (const { decoder } of state.clients.values()) decoder.bulkLengthMax = config.number('proto-max-bulk-len');
    });
  }

  /** The hard output buffer limit for replicas; `Infinity` if there is none. */
  get replicaBytesMax(): number {
    const { hardBytes } = this.outputLimits.replica;
    return hardBytes === 0 ? Infinity : hardBytes;
  }

  accept(connection: Connection): ConnectionHandlers {
    const refusal =
      this.state.clients.size >= this.config.number('maxclients')
        ? MAX_CLIENTS_ERROR
        : refusalByProtectedMode(this.config, connection);
    if (refusal !== null) {
      this.state.stats.rejectedConnections++;
      connection.write(refusal);
      connection.close();
      return REJECTED;
    }
    return new ClientHandlers(this, this.adopt(connection));
  }

  /** Creates a client for a connection. */
  adopt(connection: Connection): Client {
    const client = new Client(
      this.nextClientId++,
      connection,
      this.host.wallMs(),
      this.addPending,
      this.config.version.behaviour.knowsLibraries,
    );
    this.config.acl.begin(client);
    client.decoder.bulkLengthMax = this.config.number('proto-max-bulk-len');
    client.hasBallast = this.host.ballast !== undefined;
    client.outputGrown = this.checkGrown;
    this.state.clients.set(client.id, client);
    this.state.stats.connections++;
    return client;
  }

  receive(client: Client, chunk: Bytes): void {
    if (client.closed || client.closing) return;
    const { stats } = this.state;
    stats.bytesIn += sizeOf(chunk, client.hasBallast);
    stats.readsProcessed++;
    this.host.cost('byte', chunk.length);
    client.lastInteractionMs = this.host.wallMs();
    if (client.kind === 'replica') this.owner.onReplicaActivity(client);
    const hadMuch = client.decoder.unparsed > USUAL_INPUT_BYTES;
    client.decoder.push(chunk);
    this.processInput(client);
    if (this.state.limitsClients) this.recount(client);
    else if (hadMuch || client.decoder.unparsed > USUAL_INPUT_BYTES) this.state.clientsBytes = null;
    if (client.decoder.unparsed > UNPARSED_BYTES_ALWAYS_ALLOWED) this.checkQueryBuffer(client);
  }

  private recount(client: Client): void {
    const { host, state } = this;
    if (state.clientsBytes !== null && !client.closed) state.clientsBytes += countClient(client, host.wallMs());
  }

  /** Disconnects a client whose unparsed input exceeds `client-query-buffer-limit`. The primary link is exempt. */
  private checkQueryBuffer(client: Client): void {
    const bytesMax = Math.min(this.config.number('client-query-buffer-limit'), FRAME_LENGTH_MAX);
    if (client.decoder.unparsed <= bytesMax || client.kind === 'primary' || client.closed) return;
    this.host.log(
      'warning',
      `Closing client that reached max query buffer length: ${describeClient(client, this.host.wallMs())}`,
    );
    client.connection.close();
    this.forget(client);
  }

  /** Executes the client's buffered requests until none is left, or the client blocks or closes. */
  processInput(client: Client): void {
    const { decoder } = client;
    try {
      while (client.blocked === null && !client.closed && !client.closing) {
        decoder.isAuthenticated = !this.config.acl.mustAuthenticate(client);
        const argv = decoder.next();
        if (argv === null) return;
        if (!this.handle(client, argv)) return;
      }
    } catch (failure) {
      if (!(failure instanceof ProtocolError)) throw failure;
      if (client.kind === 'primary') this.host.log('warning', `Protocol error from master: ${failure.message}`);
      const reply = new ErrorReply(`ERR ${failure.message}`);
      this.state.countError(reply);
      client.reply(reply);
      client.closing = true;
    }
  }

  /** Handles one request. Returns false if the client's remaining input must not be processed. */
  handle(client: Client, argv: readonly Bytes[]): boolean {
    if (isWebRequest(argv[0] as Bytes)) {
      this.webRequests.add(this.host);
      this.drop(client, 'sends HTTP');
      return false;
    }
    client.request = argv;
    this.owner.handle(client, argv);
    client.request = null;
    if (this.state.limitsClients) this.recount(client);
    return this.owner.handled(client);
  }

  writable(client: Client): void {
    const waitingBytes = client.outputBytes;
    client.onWritable();
    this.state.stats.bytesOut += waitingBytes - client.outputBytes;
    if (this.state.limitsClients) this.recount(client);
    this.owner.writable(client);
    if (client.closing && client.output.length === 0) this.drop(client, 'closed after its last reply');
  }

  /** Disconnects a client. Does nothing if it is already closed. */
  drop(client: Client, reason: string): void {
    if (client.closed) return;
    this.host.log('verbose', `Client closed connection ${client.address}: ${reason}`);
    client.connection.close();
    this.forget(client);
  }

  /** Removes a client whose connection has closed. */
  forget(client: Client): void {
    if (client.closed) return;
    client.closed = true;
    this.state.clients.delete(client.id);
    this.state.clientsBytes = null;
    this.owner.removed(client);
  }

  /** Sends the pending output of all clients. Called at the end of each event-loop turn. */
  flushOutput(): void {
    const { stats } = this.state;
    let next = this.firstPending;
    this.firstPending = null;
    this.lastPending = null;
    while (next !== null) {
      const client = next;
      next = client.nextPending;
      client.nextPending = null;
      stats.writesProcessed++;
      if (client.outputMemory.nodes > 0) this.state.clientsBytes = null;
      const waitingBytes = client.outputBytes;
      if (client.isOverLimit) this.closeOverLimit(client);
      else if (client.flush() && client.closing) this.drop(client, 'closed after its last reply');
      stats.bytesOut += waitingBytes - client.outputBytes;
    }
  }

  /**
   * Disconnects clients that are idle for too long or exceed their output buffer limit. Called `hz` times a second, and
   * checks enough clients per call to visit each one every second.
   */
  cron(hz: number): void {
    const { clients } = this.state;
    const count = Math.max(Math.floor(clients.size / hz), Math.min(clients.size, CLIENTS_PER_TICK_MIN));
    const idleSeconds = this.config.number('timeout');
    const nowMs = this.host.wallMs();
    for (let index = 0; index < count; index++) {
      const client = this.nextClient();
      if (client === null) return;
      client.outputMemory.resizeBuffer(nowMs, this.state.bufferResizing);
      if (idleSeconds > 0 && isIdle(client, nowMs, idleSeconds)) {
        this.host.log('verbose', 'Closing idle client');
        this.drop(client, 'idle');
      } else if (client.outputBytes > 0 && this.isOverLimit(client)) {
        this.closeOverLimit(client);
        this.host.log(
          'warning',
          `Client ${describeClient(client, nowMs)} closed for overcoming of output buffer limits.`,
        );
      }
    }
  }

  /** Returns the next client in round-robin order, or null if there are no clients. */
  private nextClient(): Client | null {
    const next = this.round.next();
    if (next.done !== true) return next.value;
    this.round = this.state.clients.values();
    return this.round.next().value ?? null;
  }

  private isOverLimit(client: Client): boolean {
    const { config } = this;
    const backlogBytes = config.version.behaviour.keepsLimitAboveBacklog ? config.number('repl-backlog-size') : 0;
    if (this.host.ballast?.isFilling === true && client.type === 'replica') return false;
    return overOutputLimit(client, this.outputLimits, backlogBytes, this.host.wallMs());
  }

  /**
   * Marks a client for closing if its output has grown past the limit. Its current command finishes, but the reply is
   * not sent and no further command runs.
   */
  private readonly checkGrown = (client: Client): void => {
    this.state.clientsBytes = null;
    if (client.isOverLimit || !this.isOverLimit(client)) return;
    this.host.log(
      'warning',
      `Client ${describeClient(client, this.host.wallMs())} scheduled to be closed ASAP for overcoming of output buffer limits.`,
    );
    if (client.type === 'replica') {
      const { hardBytes, softBytes } = this.outputLimits.replica;
      const { bytes: held } = client.outputMemory;
      const limitBytes = hardBytes > 0 && held >= hardBytes ? hardBytes : softBytes;
      this.host.obstacle?.({ kind: 'overflowed', bytes: held, limitBytes });
    }
    client.isOverLimit = true;
    client.closing = true;
  };

  private closeOverLimit(client: Client): void {
    if (client.closed) return;
    if (client.type === 'replica') mark(this.host, 'replicaDroppedForOutput');
    client.connection.close();
    this.forget(client);
  }

  private readOutputLimits(): OutputLimits {
    const limits = parseOutputLimits(this.config.text('client-output-buffer-limit'), parseMemory);
    assert(limits !== null, 'the configuration must contain only valid output limits');
    return limits;
  }
}

/**
 * Returns whether a client has exceeded `timeout`, counted in whole seconds. Replicas, subscribers, monitors and
 * blocked clients are exempt.
 */
const isIdle = (client: Client, nowMs: number, seconds: number): boolean =>
  client.type === 'normal' &&
  !client.isMonitor &&
  client.blocked === null &&
  Math.floor(nowMs / MS_PER_SECOND) - Math.floor(client.lastInteractionMs / MS_PER_SECOND) > seconds;

/** The callbacks of one accepted connection. */
class ClientHandlers implements ConnectionHandlers {
  private readonly networking: Networking;
  private readonly client: Client;

  constructor(networking: Networking, client: Client) {
    this.networking = networking;
    this.client = client;
  }

  onData(chunk: Bytes): void {
    this.networking.receive(this.client, chunk);
  }

  onWritable(): void {
    this.networking.writable(this.client);
  }

  onClose(): void {
    this.networking.forget(this.client);
  }
}

const REJECTED: ConnectionHandlers = { onData: () => {}, onWritable: () => {}, onClose: () => {} };
