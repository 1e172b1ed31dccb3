/**
 * A reader client: sends GETs for the keys that `register` clients write, at a fixed rate, to its servers in turn, with
 * one connection each. A read that times out closes its connection. If there is no connection, the read fails without
 * being sent, and the client tries to reconnect. With `readsFrom: 'replicas'`, the servers are the replicas that
 * sentinels list, and a read fails in this way only if no replica is connected.
 *
 * The reader stays connected to a server that rejects a read, because it is meant to read from that particular server.
 */
import { type Bytes, ErrorReply, type Host, type Reply, bytes, micros, ms } from '../../../engine/index.ts';
import type { ClientSpec } from '../../model/scenario.ts';
import type { Locator } from '../../model/topology/serviceLocator.ts';
import { DISCONNECTED } from './clientRecord.ts';
import { OperationClient } from './operationClient.ts';
import { type Read, recordOf } from './history.ts';
import { locatedClient } from './locate.ts';
import { longestPeriodMs, periodMs } from './rates.ts';
import { ReplicaClients } from './replicaClients.ts';
import type { ServerClient } from './serverClient.ts';
import type { Recorder } from './workload.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

const GET: Bytes = bytes('GET');

/** The connections to the servers from which one reader client reads. */
interface Sources {
  start(): void;
  /** The clients among which reads are distributed, in order. */
  readonly clients: readonly ServerClient[];
  end(reason: string): void;
}

/**
 * Returns a Host program that reads `keys` in turn, or does nothing if there are none. `phaseMs` delays its first read.
 */
export const readerClient =
  (spec: ClientSpec, keys: readonly Bytes[], recorder: Recorder, phaseMs: number) =>
  (host: Host): void => {
    if (keys.length > 0) new Reader(spec, keys, recorder, host).start(phaseMs);
  };

/** Returns a locator for each server that a reader reads from. */
export const readerLocators = (spec: ClientSpec): readonly Locator[] => {
  const { servers, password } = spec;
  if (servers === undefined || servers.length === 0) return [spec];
  return servers.map((server) => (password === undefined ? { server } : { server, password }));
};

const fixedSources = (host: Host, spec: ClientSpec): Sources => {
  const clients = readerLocators(spec).map((locator) => locatedClient(host, locator, spec.timeoutMs, {}));
  return {
    clients,
    start: () => {
      for (const client of clients) client.open();
    },
    end: (reason) => {
      for (const client of clients) client.end(reason);
    },
  };
};

const replicaSources = (replicas: ReplicaClients): Sources => ({
  get clients() {
    return replicas.open;
  },
  start: () => replicas.start(),
  end: (reason) => replicas.end(reason),
});

const sourcesOf = (host: Host, spec: ClientSpec): Sources =>
  spec.readsFrom === 'replicas' && spec.sentinel !== undefined
    ? replicaSources(new ReplicaClients(host, spec.sentinel, spec.password, spec.timeoutMs))
    : fixedSources(host, spec);

class Reader {
  private readonly spec: ClientSpec;
  private readonly keys: readonly Bytes[];
  private readonly recorder: Recorder;
  private readonly host: Host;
  private readonly sources: Sources;
  private sent = 0;

  constructor(spec: ClientSpec, keys: readonly Bytes[], recorder: Recorder, host: Host) {
    this.spec = spec;
    this.keys = keys;
    this.recorder = recorder;
    this.host = host;
    this.sources = sourcesOf(host, spec);
  }

  start(phaseMs: number): void {
    this.sources.start();
    this.host.setTimer(ms(phaseMs), () => this.tick());
  }

  private tick(): void {
    const { recorder, host, sources, keys } = this;
    if (recorder.now() >= recorder.stopAtMicros) {
      sources.end('workload over');
      return;
    }
    host.setTimer(ms(periodMs(this.spec, recorder.now() / MICROS_PER_MS)), () => this.tick());
    const { clients } = sources;
    const client = clients[this.sent % clients.length];
    // Move to the next key only after all servers, so that every key is read from every server.
    const key = keys[Math.floor(this.sent / Math.max(1, clients.length)) % keys.length] as Bytes;
    this.sent++;
    const read = recorder.history.invokeRead(this.spec.name, key, micros(recorder.now()), host.cause());
    const record = recordOf(recorder.history, this.spec.name, recorder.now(), longestPeriodMs(this.spec));
    if (client === undefined || !client.isOpen) {
      record.failed(DISCONNECTED);
      this.end(read, 'failed', null);
      client?.open();
      return;
    }
    const operationClient = new OperationClient(host, client, key, this.spec.timeoutMs);
    operationClient.send([GET, key], (reply) => {
      operationClient.finish(record, recorder.now());
      this.answered(read, reply);
    });
  }

  private answered(read: Read, reply: Reply | undefined): void {
    if (reply === undefined) this.end(read, 'unknown', null);
    else if (reply instanceof ErrorReply) this.end(read, 'failed', null);
    else this.end(read, 'ok', typeof reply === 'string' ? reply : null);
  }

  private end(read: Read, outcome: 'ok' | 'failed' | 'unknown', value: Bytes | null): void {
    this.recorder.history.completeRead(read, outcome, value, micros(this.recorder.now()), this.host.cause());
  }
}
