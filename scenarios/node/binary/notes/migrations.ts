/** Tracks the keys that a real server moves with MIGRATE, by observing the RESTORE requests that it sends. */
import {
  type Bytes,
  type Connection,
  ErrorReply,
  type Host,
  type MovedNote,
  bytes,
  replOffset,
} from '../../../../engine/index.ts';
import type { ConnectionObserver } from '../kernel/kernelObserver.ts';
import type { History, ReplicationPosition } from './history.ts';
import { Requests } from './requests.ts';

const CHECKSUM_BYTES = 8;
/** Matches the first bytes that MIGRATE sends on a connection: SELECT or AUTH, then RESTORE. */
const OPENING = /^\*\d\r\n\$\d\r\n(?:SELECT|AUTH)\r\n[^]*?\r\nRESTORE/;

export class Migrations {
  /** Whether the MIGRATE in progress has the COPY option, and so keeps the keys on this server. */
  isCopying = false;
  private readonly host: Host;
  private readonly history: History;
  /** The keys that the target has restored, but that this server has not yet deleted. */
  private accepted: { readonly key: Bytes; readonly target: Bytes }[] = [];

  constructor(host: Host, history: History) {
    this.host = host;
    this.history = history;
  }

  /** Returns an observer for an outgoing connection, or null if its `first` write does not come from MIGRATE. */
  observerFor({ remoteAddress, remotePort }: Connection, first: Bytes): ConnectionObserver | null {
    if (!OPENING.test(first)) return null;
    const target = bytes(`${remoteAddress}:${remotePort}`);
    return Requests.sent({
      received: ({ name, argv: [, key, , payload] }) => {
        if (name.startsWith('restore') && key !== undefined && payload !== undefined)
          this.note('sent', this.history.place, [key], [bytes(payload.slice(-CHECKSUM_BYTES))], target);
      },
      answered: ({ name, argv: [, key] }, reply) => {
        if (name.startsWith('restore') && key !== undefined && !(reply instanceof ErrorReply) && !this.isCopying)
          this.accepted.push({ key, target });
      },
    });
  }

  /**
   * Reports the migrated keys as deleted from this server. Called when MIGRATE replies, when the replication offset
   * advances, and when the server goes idle.
   */
  finished(): void {
    const { accepted } = this;
    if (accepted[0] === undefined) return;
    this.accepted = [];
    this.note(
      'deleted',
      this.history.wrote(),
      accepted.map(({ key }) => key),
      [],
      accepted[0].target,
    );
  }

  /** Reports keys that the server deletes because another node has claimed their slots. */
  dropped(keys: readonly Bytes[]): void {
    if (keys.length > 0) this.note('dropped', this.history.place, keys, [], null);
  }

  private note(
    stage: MovedNote['stage'],
    position: ReplicationPosition | null,
    keys: readonly Bytes[],
    checksums: readonly Bytes[],
    target: Bytes | null,
  ): void {
    if (position !== null)
      this.host.note({
        kind: 'moved',
        stage,
        id: position.id,
        offset: replOffset(position.offset),
        keys,
        checksums,
        target,
      });
  }
}
