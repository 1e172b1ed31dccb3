/**
 * The server's listening sockets: one for each address in `bind`, reopened when CONFIG SET changes `port` or `bind`,
 * and the unix socket, which never changes.
 *
 * Invariant: only one change at a time; after a failed change no socket is open, so the caller must restore the old
 * values and open the sockets again. Source: server.c and config.c of Redis 7.0 (listenToPort, changeListenPort,
 * changeBindAddr).
 */
import type { Connection, ConnectionHandlers, Host, Listener, NetError } from '../../host.ts';
import { type Bytes, EMPTY, bytes } from '../../core/bytes.ts';
import { assert } from '../../core/errors.ts';
import type { Settings } from '../../commands/settings.ts';
import { netErrorText } from '../../replication/netErrorText.ts';

/** A CONFIG SET directive that requires reopening the listening sockets. */
export type ListeningDirective = 'port' | 'tls-port' | 'bind';

/** The addresses that an empty `bind` means in Redis 6.2. In later versions, it means no address. */
const ALL_ADDRESSES = bytes('* -::*');

/** An address in the `bind` directive. A leading `-` makes it optional: it need not exist on this machine. */
interface BindAddress {
  readonly name: Bytes;
  readonly isOptional: boolean;
}

/** A port, and whether it is for TLS connections. */
export interface ListeningPort {
  readonly port: number;
  readonly isTls: boolean;
}

interface ListeningSocket extends ListeningPort {
  readonly address: BindAddress;
}

export class ListeningSockets {
  private readonly host: Host;
  private readonly settings: Settings;
  private readonly accept: (connection: Connection) => ConnectionHandlers;
  private readonly ports: () => readonly ListeningPort[];
  private listeners: Listener[] = [];
  private unixListener: Listener | null = null;
  private isChanging = false;
  private isClosed = false;
  private waiting: (() => void)[] = [];

  /** Called when the sockets are open again after a change. */
  reopened: () => void = () => {};

  /** If `ports` is given, it replaces the `port` and `tls-port` settings. Port 0 is skipped. */
  constructor(
    host: Host,
    settings: Settings,
    accept: (connection: Connection) => ConnectionHandlers,
    ports?: () => readonly ListeningPort[],
  ) {
    this.host = host;
    this.settings = settings;
    this.accept = accept;
    this.ports =
      ports ??
      ((): readonly ListeningPort[] => [
        { port: settings.number('port'), isTls: false },
        { port: settings.number('tls-port'), isTls: true },
      ]);
  }

  /**
   * Opens the sockets, then calls `ready`. If that fails or there is nothing to open, the process exits with status 1.
   */
  open(ready: () => void): void {
    this.openAll((failed) => {
      if (failed !== null)
        this.fail(`Failed listening on port ${failed.port} (${failed.isTls ? 'TLS' : 'TCP'}), aborting.`);
      else this.openUnix(ready);
    });
  }

  /** Logs that clients are accepted: one line for TCP, one for the unix socket. */
  logReady(): void {
    if (this.listeners.length > 0) this.host.log('notice', 'Ready to accept connections');
    if (this.unixListener !== null) {
      this.host.log('notice', `The server is now ready to accept connections at ${this.settings.text('unixsocket')}`);
    }
  }

  private openUnix(ready: () => void): void {
    const path = this.settings.text('unixsocket');
    if (path === EMPTY) {
      if (this.listeners.length === 0) this.fail('Configured to not listen anywhere, exiting.');
      else ready();
      return;
    }
    this.host.listenUnix(path, fileMode(this.settings.text('unixsocketperm')), this.accept, (result) => {
      if ('problem' in result) {
        this.fail(`Failed opening Unix socket: ${result.problem}`);
        return;
      }
      this.unixListener = result;
      ready();
    });
  }

  /** Runs `work` now, or queues it behind earlier requests if the sockets are being reopened. */
  whenIdle(work: () => void): void {
    if (this.isChanging) this.waiting.push(work);
    else work();
  }

  /**
   * Reopens the sockets with the current `port` and `bind`. On failure, calls `undo` to restore the old values and
   * reopens the sockets again. `done` receives whether the change succeeded. Call this only from `whenIdle`.
   */
  change(directive: ListeningDirective, undo: () => void, done: (hasWorked: boolean) => void): void {
    const finish = (hasWorked: boolean): void => {
      this.isChanging = false;
      done(hasWorked);
      while (!this.isChanging && this.waiting.length > 0) this.waiting.shift()?.();
    };
    assert(!this.isChanging, 'the sockets must be changed only once at a time');
    this.isChanging = true;
    this.reopen((hasWorked) => {
      if (hasWorked) {
        finish(true);
        return;
      }
      if (directive === 'bind') this.host.log('warning', 'Failed to bind');
      this.host.log(
        'warning',
        `Failed applying new configuration. Possibly related to new ${directive} setting. Restoring previous settings.`,
      );
      undo();
      this.reopen((isRestored) => {
        if (!isRestored)
          this.host.log('warning', 'Failed restoring failed CONFIG SET command. No socket is listened on.');
        finish(false);
      });
    });
  }

  close(): void {
    this.isClosed = true;
    this.closeAll();
    if (this.unixListener === null) return;
    this.host.log('notice', 'Removing the unix socket file.');
    this.unixListener.close();
    this.unixListener = null;
  }

  private reopen(done: (hasWorked: boolean) => void): void {
    this.closeAll();
    this.openAll((failed) => {
      if (failed === null) this.reopened();
      done(failed === null);
    });
  }

  private closeAll(): void {
    for (const listener of this.listeners) listener.close();
    this.listeners = [];
  }

  /** Opens all sockets. If one fails, all are closed, and `done` gets the first that failed. */
  private openAll(done: (failed: ListeningSocket | null) => void): void {
    assert(this.listeners.length === 0, 'the old sockets must be closed before new ones are opened');
    const bind = this.settings.text('bind');
    const isDefault = bind === EMPTY && !this.settings.version.behaviour.protectsWhenBound;
    const addresses = bindAddresses(isDefault ? ALL_ADDRESSES : bind);
    const sockets: readonly ListeningSocket[] = this.ports()
      .filter(({ port }) => port !== 0)
      .flatMap((at) => addresses.map((address) => ({ ...at, address })));
    let waiting = sockets.length;
    let failed: ListeningSocket | null = null;
    if (waiting === 0) done(null);
    const settle = (socket: ListeningSocket, isOptional: boolean, result: Listener | NetError): void => {
      if (typeof result !== 'string') this.listeners.push(result);
      else if (failed === null) {
        this.host.log(
          'warning',
          `Warning: Could not create server TCP listening socket ${socket.address.name}:${socket.port}: ` +
            `bind: ${netErrorText(result)}`,
        );
        if (result !== 'badAddress' || !isOptional) failed ??= socket;
      }
      waiting--;
      if (waiting > 0) return;
      // The server may have been closed while the sockets were opening.
      if (failed !== null || this.isClosed) this.closeAll();
      done(failed);
    };
    for (const socket of sockets) {
      const {
        address: { name, isOptional },
        port,
        isTls,
      } = socket;
      const opened = (result: Listener | NetError): void => settle(socket, isOptional, result);
      // An empty name is invalid here, although the system would bind to all addresses.
      if (name === EMPTY) settle(socket, false, 'badAddress');
      else if (!isTls) this.host.listen(name, port, this.accept, opened);
      else this.host.tls?.listen(name, port, this.accept, opened);
    }
  }

  private fail(reason: string): void {
    this.host.log('warning', reason);
    this.host.exit(1);
  }
}

const bindAddresses = (text: Bytes): readonly BindAddress[] =>
  text === EMPTY
    ? []
    : text.split(' ').map((word) => {
        const isOptional = word.startsWith('-');
        return { name: bytes(isOptional ? word.slice(1) : word), isOptional };
      });

/** Parses the octal file mode in `unixsocketperm`. 0 keeps the system's default. */
const fileMode = (octal: Bytes): number => [...octal].reduce((mode, digit) => mode * 8 + Number(digit), 0);
