/**
 * Connects to the primary: resolves its name and connects to the first address. Every attempt resolves the name again,
 * since its address may have changed. Source: replication.c of Redis 7.0 (connectWithMaster).
 */
import type { ConnectOptions, Connection, ConnectionHandlers, Host, NetError } from '../host.ts';
import { type Bytes, EMPTY } from '../core/bytes.ts';
import { ms } from '../core/units.ts';
import type { Settings } from '../commands/settings.ts';

export interface PrimaryAddress {
  readonly host: Bytes;
  readonly port: number;
  /** The local address to connect from, or null to let the system choose. */
  readonly bind?: Bytes | null;
  readonly isTls?: boolean;
}

/** Returns the primary's address with the configured `bind-source-addr` and `tls-replication` options. */
export const addressFor = (settings: Settings, primary: PrimaryAddress): PrimaryAddress => {
  const bind = settings.text('bind-source-addr');
  return { ...primary, bind: bind === EMPTY ? null : bind, isTls: settings.flag('tls-replication') };
};

export interface PrimaryAttempt {
  begin(): void;
  /** Cancels the connection attempt. `done` is not called afterwards. */
  readonly cancel: () => void;
}

const connectOptions = ({ bind = null, isTls = false }: PrimaryAddress): ConnectOptions => ({
  keepAliveMs: ms(0),
  bind,
  isTls,
});

/** Creates one connection attempt. `done` is called once, with the connection or the error. */
export const connectToPrimary = (
  host: Host,
  primary: PrimaryAddress,
  handlers: ConnectionHandlers,
  done: (result: Connection | NetError | 'unknownName') => void,
): PrimaryAttempt => {
  let calling = { cancel: (): void => {} };
  let isCancelled = false;
  return {
    begin: () =>
      host.resolve(primary.host, (addresses) => {
        if (isCancelled) return;
        const address = addresses[0];
        if (address === undefined) {
          done('unknownName');
          return;
        }
        calling = host.connect(address, primary.port, connectOptions(primary), handlers, (result) => {
          if (!isCancelled) done(result);
        });
      }),
    cancel: () => {
      isCancelled = true;
      calling.cancel();
    },
  };
};
