/** A run that its caller advances, and in which external clients open connections, trap signals and exit. */
import { type Connection, type ConnectionHandlers, ScenarioError, bytes, said } from '../../../engine/index.ts';
import type { AppConnectionTraffic } from '../../applications/appConnection.ts';
import type { OutsideClient } from '../../applications/outside/outsideClient.ts';
import { unknownName } from '../../base/text/nearest.ts';
import type { World } from '../world.ts';
import { isDataDue } from './dueData.ts';
import { connectOutside } from './outsideConnection.ts';
import { PeerNetwork } from './peerNetwork.ts';

/** The estimated memory overhead of a recorded socket operation, on 64-bit V8. */
export const ARRIVAL_BYTES = 200;
/** How many times each written byte is stored: in the recording, and in the ledger's description of the command. */
const TEXT_COPIES = 2;

export abstract class DrivenRun {
  readonly world: World;
  /** Connections between the external clients. */
  readonly peers: PeerNetwork;
  /** When the state of the servers is next sampled. */
  abstract readonly nextSampleMicros: number;
  /** The ID of the latest event that a client can wait for, such as a failover. */
  abstract readonly lastEventId: number;
  /** The estimated memory of the clients' recordings. */
  protected arrivalBytes = 0;

  constructor(world: World) {
    this.world = world;
    this.peers = new PeerNetwork({
      client: (name) => this.client(name),
      advance: (toMicros) => void this.advance(toMicros),
      redact: (text) => this.world.applications.secrets.redactor.text(text),
      arrived: (length) => void (this.arrivalBytes += ARRIVAL_BYTES + length),
    });
  }

  /** The current simulated time. All events up to and including this time have been processed. */
  get nowMicros(): number {
    return this.world.kernel.now;
  }

  /** Runs until everything at `untilMicros` has happened. An earlier time has no effect. */
  abstract advance(untilMicros: number): void;

  /** Makes the process of an external client handle SIGTERM itself, until it ends. `onTerminate` runs during `advance`. */
  trap(name: string, onTerminate: () => void): void {
    const client = Object.assign(this.client(name), { onTerminate });
    const atMicros = client.nextMicros;
    client.arrive([atMicros, 'trap', 0]);
    this.advance(atMicros);
  }

  /** Makes the process of an external client exit, after its earlier socket operations. */
  exit(name: string, status: number): void {
    const client = this.client(name);
    client.arrive([client.nextMicros, 'exit', 0, status]);
  }

  /**
   * Connects an external client to a host of the deployment. On success, `opened` receives the connection. On failure,
   * `handlers.onClose` receives the reason. Callbacks run during `advance`, and must not call it. Passwords are
   * replaced with placeholders before they enter the run. Without `isTls`, the connection uses TLS exactly if the
   * server's port does. `isMoreDue` returns whether more data is about to arrive on the connection.
   */
  connect(
    client: string,
    { host, port, isTls }: { readonly host: string; readonly port: number; readonly isTls?: boolean | undefined },
    handlers: ConnectionHandlers,
    opened: (connection: Connection) => void,
  ): { cancel(): void; isMoreDue(): boolean } {
    const { applications } = this.world;
    let traffic: AppConnectionTraffic | undefined;
    const { cancel, isWriting } = connectOutside(
      this.client(client),
      applications.secrets,
      isTls === undefined ? [bytes(host), port] : [bytes(host), port, isTls],
      handlers,
      (connection) => {
        traffic = applications.runs.find(({ name }) => name === client)?.traffic.connectionAt(connection.localPort);
        opened(connection);
      },
      (length) => {
        this.arrivalBytes += ARRIVAL_BYTES + TEXT_COPIES * length;
      },
    );
    return { cancel, isMoreDue: () => traffic !== undefined && isDataDue(applications, client, traffic, isWriting()) };
  }

  protected client(name: string): OutsideClient {
    const { clients } = this.world.applications;
    const client = clients.find((candidate) => candidate.name === name);
    if (client !== undefined) return client;
    const names = clients.map((one) => one.name);
    throw new ScenarioError(unknownName(said`client`, name, names));
  }
}
