/** Parses the replication section of INFO, for simulated preStop hooks and Kubernetes operators. */
import { type Bytes, INFO_REPLICATION, type Reply, bytes, roleOfWord } from '../../../engine/index.ts';

/** A data node's role and replication links, as reported by INFO. */
export interface ReplicationInfo {
  readonly isPrimary: boolean;
  /** The host that a replica replicates from; null for a primary. */
  readonly primaryHost: string | null;
  readonly isLinkUp: boolean;
  readonly offset: number;
  /** The node's connected replicas. `place` is the replica's `address:port`. */
  readonly replicas: readonly { readonly place: Bytes; readonly offset: number }[];
}

const REPLICA = /^\w+:ip=([^,]+),port=(\d+),.*offset=(\d+)/gm;

/** Reads the reply to INFO replication. */
export const replicationInfo = (reply: Reply): ReplicationInfo => {
  const text = typeof reply === 'string' ? reply : '';
  const field = (name: string): string | null => new RegExp(`^${name}:(\\S*)`, 'm').exec(text)?.[1] ?? null;
  return {
    isPrimary: roleOfWord(field('role') ?? '') === 'primary',
    primaryHost: field(INFO_REPLICATION.primaryHost),
    isLinkUp: field(INFO_REPLICATION.primaryLinkStatus) === 'up',
    offset: Number(field(INFO_REPLICATION.replicationOffset)),
    replicas: [...text.matchAll(REPLICA)].map(([, host, port, offset]) => ({
      place: bytes(`${host}:${port}`),
      offset: Number(offset),
    })),
  };
};
