/** The states of a replica's link to its primary. `replicaSide.ts` has their diagram, and moves between them. */
import type { Connection } from '../host.ts';
import type { SyncState } from '../core/notes.ts';
import type { Transitions } from '../core/transitions.ts';
import type { Client } from '../commands/client.ts';
import type { HandshakeSession } from './handshakeSession.ts';
import type { PrimaryAddress } from './primaryConnection.ts';
import type { SnapshotChannel } from './snapshotChannel.ts';
import type { SnapshotIntake } from './snapshotIntake.ts';

export type LinkState =
  | { readonly state: 'none' | 'connect' }
  | { readonly state: 'connecting'; readonly cancel: () => void }
  | {
      readonly state: 'handshake';
      readonly connection: Connection;
      readonly handshake: HandshakeSession;
      readonly channel: SnapshotChannel | null;
    }
  | {
      readonly state: 'transfer';
      readonly connection: Connection;
      readonly intake: SnapshotIntake;
      /** The snapshot's separate connection, or null if it arrives on the same connection as the stream. */
      readonly channel: SnapshotChannel | null;
      /** Whether the connection closed after the whole snapshot had arrived. The close is handled after loading. */
      isClosed: boolean;
      /** The primary that sent the snapshot. The configured primary may change while the snapshot loads. */
      readonly primary: PrimaryAddress | null;
    }
  | { readonly state: 'connected'; readonly client: Client };

/** The allowed transitions of the link's state. In addition, `cutLink` returns to `none` from any state. */
export const NEXT_LINK_STATE: Transitions<SyncState> = {
  none: ['none', 'connect'],
  connect: ['connecting'],
  connecting: ['connect', 'handshake'],
  handshake: ['handshake', 'transfer', 'connected'],
  transfer: ['connected'],
  connected: [],
};
