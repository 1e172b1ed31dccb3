/** The options of a live deployment. */
import type { OmissionName } from '../../../sim/index.ts';
import type { TlsFiles } from './serverTls.ts';

/** Options for `up`. */
export interface UpOptions {
  /** The seed of the simulation. Default: 1. Runs still differ, because the timing of real clients varies. */
  readonly seed?: number;
  /**
   * The outside clients, each as `NAME` or `NAME@ZONE`. Each gets its own ports and can be named in a partition.
   * Default: one, named `outside`.
   */
  readonly clients?: readonly string[];
  /** The first of the consecutive ports to use. Default: any free ports. */
  readonly port?: number;
  /** The TLS certificate and key. Required if the deployment uses TLS. */
  readonly tls?: TlsFiles;
  /**
   * The commands whose successes measure the clients' downtime: a command and a key pattern, such as `SET order:*`, or
   * a list of them. Default: only commands that were seen to fail or wait count as downtime.
   */
  readonly progress?: string | readonly string[];
  /** Requirements that `stop` evaluates, such as `lost<=0%,rto<=10s`. They also apply to the runs before each reset. */
  readonly require?: string;
  /** Unmodelled parts of the deployment to accept, so that they do not cause `require` to fail. */
  readonly accept?: readonly OmissionName[];
  /**
   * The memory limit for the recording and the write ledger. Once it is reached, both stop, but clients are still
   * served. Default: 256 MiB.
   */
  readonly recordingBytesMax?: number;
  /** Whether to start a scenario's plan with the first connection or control request, instead of immediately. */
  readonly holdsPlan?: boolean;
}
