/** The options of a live deployment. */
import type { OmissionName } from '../../../sim/index.ts';
import type { TlsFiles } from './serverTls.ts';

export interface UpOptions {
  /** Default: 1. Runs still differ, because real clients never send at the same microseconds. */
  readonly seed?: number;
  /**
   * The outside clients, each as `NAME` or `NAME@ZONE`. Each gets its own ports and can be named in a partition.
   * Default: one, named `outside`.
   */
  readonly clients?: readonly string[];
  /** Use consecutive ports from this one. Default: free ports. */
  readonly port?: number;
  /** Required if the deployment uses TLS. */
  readonly tls?: TlsFiles;
  /** Limits that `stop` judges, such as `lost<=0%,rto<=10s`. They apply to the runs before each reset too. */
  readonly require?: string;
  /** Parts that are not modelled, and that do not keep `require` from being met. */
  readonly accept?: readonly OmissionName[];
  /** The memory for the recording and the write ledger. Beyond it, clients are served without them. Default: 256 MiB. */
  readonly recordingBytesMax?: number;
  /** Start a scenario's plan with the first connection or control request, instead of immediately. */
  readonly holdsPlan?: boolean;
}
