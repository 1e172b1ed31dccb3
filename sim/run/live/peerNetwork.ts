/**
 * Connections between the external clients of an interactive run, such as HTTP between the machines of a test.
 *
 * Invariant: their data never enters the run. The simulated connection carries opaque data of the same length, and as
 * much of the real data is handed over as has arrived of that. So faults act on it, and a replay does not need it.
 */
import { type Bytes, type Connection, type ConnectionHandlers, bytes } from '../../../engine/index.ts';
import { ChunkList } from '../../../engine/core/chunkList.ts';
import type { OutsideClient } from '../../applications/outside/outsideClient.ts';
import { LABEL_LENGTH_MAX, OPAQUE_BYTES_MAX } from '../../world/net/opaqueData.ts';
import type { Arrival } from '../../model/results/recordings.ts';
import { isLoopback } from '../../model/topology/addresses.ts';
import { type OutsideEnd, attachOutside } from './outsideConnection.ts';

export interface PeerPlace {
  readonly address: string;
  readonly port: number;
  readonly isTls: boolean;
}

/** The callbacks of one end of a connection. They run during `advance`, and must not call it. */
export interface PeerHandlers extends ConnectionHandlers {
  onOpened(connection: Connection): void;
}

/** The services of the run. */
export interface PeerRun extends Pick<OutsideEnd, 'arrived'> {
  client(name: string): OutsideClient;
  redact(text: string): string;
  advance(toMicros: number): void;
}

type Role = 'caller' | 'acceptor';

/** The real data that each end has written, and that the other has not received yet. */
type Streams = Readonly<Record<Role, ChunkList>>;

const HTTP_START = /^(?:HTTP\/1\.[01] (\d{3}) |([A-Z]{3,10} \/[^\s?#;]*)\S* HTTP\/1\.[01]\r\n)/;

export class PeerNetwork {
  private readonly run: PeerRun;
  /** The connections of which only one end has opened so far, by their addresses and ports. */
  private readonly halfOpened: Map<string, { readonly by: Role; readonly streams: Streams }> = new Map();

  constructor(run: PeerRun) {
    this.run = run;
  }

  /**
   * Makes a client listen. `accept` returns the callbacks for each connection. Returns a function that closes the port.
   * Both advance the run by the microseconds that they take, so that no fault can come first.
   */
  listen(name: string, { address, port, isTls }: PeerPlace, accept: () => PeerHandlers): () => void {
    const client = this.run.client(name);
    const number = client.ports.newNumber();
    client.ports.acceptors.set(number, (accepted) => void this.attach(client, accepted, 'acceptor', accept()));
    const perform = (arrival: Arrival): void => {
      client.arrive(arrival);
      this.run.arrived(0);
      this.run.advance(arrival[0]);
    };
    perform([client.nextMicros, 'listen', number, bytes(address), port, isTls]);
    return () => perform([client.nextMicros, 'unlisten', number]);
  }

  /** Connects a client to a port of another, or of itself. If that fails, `onClose` receives the reason. */
  dial(name: string, { address, port, isTls }: PeerPlace, handlers: PeerHandlers): { cancel(): void } {
    const client = this.run.client(name);
    const number = client.ports.newNumber();
    const attempt = this.attach(client, number, 'caller', handlers);
    client.arrive([client.nextMicros, 'dial', number, bytes(address), port, isTls]);
    this.run.arrived(0);
    return attempt;
  }

  private attach(client: OutsideClient, number: number, role: Role, handlers: PeerHandlers): { cancel(): void } {
    let incoming = new ChunkList();
    const onData = (arrived: Bytes): void => {
      const [{ start }, { length }] = [incoming, arrived];
      // The simulation itself has sent a TLS handshake to a port without TLS.
      if (incoming.length < length) return handlers.onData(arrived);
      const chunk = incoming.read(start, start + length);
      incoming.dropBefore(start + length);
      handlers.onData(chunk);
    };
    const writing: OutsideEnd['writing'] = (atMicros, chunk) => [
      atMicros,
      'send',
      number,
      chunk.length,
      this.labelOf(chunk),
    ];
    return attachOutside({ client, number, arrived: this.run.arrived, writing }, { ...handlers, onData }, (inner) => {
      const streams = this.streamsOf(client, inner, role);
      incoming = streams[role === 'caller' ? 'acceptor' : 'caller'];
      const write = (chunk: Bytes): boolean => {
        let hasRoom = true;
        streams[role].append(chunk);
        for (let at = 0; at < chunk.length; at += OPAQUE_BYTES_MAX)
          hasRoom = inner.write(bytes(chunk.slice(at, at + OPAQUE_BYTES_MAX)));
        return hasRoom;
      };
      handlers.onOpened({ ...inner, write });
    });
  }

  private streamsOf({ name }: OutsideClient, connection: Connection, role: Role): Streams {
    const { localAddress, localPort, remoteAddress, remotePort } = connection;
    const ends = [`${localAddress}:${localPort}`, `${remoteAddress}:${remotePort}`];
    const key = [isLoopback(localAddress) ? name : '', ...(role === 'caller' ? ends : ends.toReversed())].join(' ');
    const other = this.halfOpened.get(key);
    if (other !== undefined && other.by !== role && this.halfOpened.delete(key)) return other.streams;
    const streams = { caller: new ChunkList(), acceptor: new ChunkList() };
    this.halfOpened.set(key, { by: role, streams });
    return streams;
  }

  /** Returns the method and path of an HTTP request, the status of a response, or else ''. */
  private labelOf(chunk: Bytes): string {
    const [, status, request = ''] = HTTP_START.exec(chunk) ?? [];
    return (
      status ??
      this.run
        .redact(request)
        .replace(/[^ -~]/g, '.')
        .slice(0, LABEL_LENGTH_MAX)
    );
  }
}
