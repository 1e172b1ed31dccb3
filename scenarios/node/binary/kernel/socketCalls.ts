/** Simulates the system calls that create and configure sockets, and DNS resolution. */
import { bytes } from '../../../../engine/index.ts';
import { addFile } from './descriptors.ts';
import { CALL, ERROR } from './linux.ts';
import { Socket, type SocketAddress } from './socket.ts';
import { type Handler, type Handlers, OpenFile, type System, type Thread, Wait, onFile } from './task.ts';
import { type Syscall, type SyscallResult, int32s } from './wire.ts';
import type { KernelObserver } from './kernelObserver.ts';

const FAMILY = { unix: 1, ipv4: 2 } as const;
const STREAM = 1;
const TYPE_BITS = 0xf;
/** Socket options, encoded as `100 * level + optname`. */
const OPTION = { error: 104, readTimeout: 120, writeTimeout: 121, keepAliveIdle: 604 } as const;

/** A stub Unix socket. A server may listen on one, but no simulated client connects to it. */
class UnixSocket extends OpenFile {}

const addressBytes = (address: string): string => String.fromCharCode(...address.split('.').map(Number));

const socketAddressOf = (call: Syscall): SocketAddress => {
  const given = call.buffer();
  return { address: given.subarray(4, 8).join('.'), port: given.readUInt16BE(2) };
};

const withSocketAddress = (value: number, { address, port }: SocketAddress): SyscallResult => ({
  value,
  output: (String.fromCharCode(FAMILY.ipv4, 0, port >> 8, port & 255) + addressBytes(address)).padEnd(16, '\0'),
});

const onSocket = (handle: (socket: Socket, call: Syscall, thread: Thread) => SyscallResult | Wait): Handler =>
  onFile(OpenFile, (file, call, thread) =>
    file instanceof Socket ? handle(file, call, thread) : file instanceof UnixSocket ? 0 : ERROR.notSocket,
  );

/** Returns an uninterruptible `Wait` that ends when `begin` calls `done`. */
export const waitForCallback = (begin: (done: (result: SyscallResult) => void) => void): Wait => {
  let result: SyscallResult | null = null;
  begin((given) => (result = given));
  return new Wait(() => result, Infinity, 0, false);
};

/** Implements `connect`. A repeated call returns the outcome of the first attempt, which hiredis relies on. */
const connect = (socket: Socket, call: Syscall, ownAddress: string): SyscallResult | Wait => {
  const outcome = (): number | null =>
    socket.state === 'connecting' ? null : socket.takeError() || (socket.peer === null ? ERROR.aborted : 0);
  if (socket.state !== 'new') return outcome() ?? ERROR.already;
  socket.connect(socketAddressOf(call), ownAddress);
  return socket.isBlocking ? new Wait(outcome) : ERROR.inProgress;
};

const accept = (socket: Socket, { task }: Thread, flags: number): SyscallResult => {
  const accepted = socket.backlog.shift();
  return accepted?.peer ? withSocketAddress(addFile(task, accepted, flags), accepted.peer) : ERROR.again;
};

const optionOf = (call: Syscall): number => 100 * call.int(1) + call.int(2);

const setOption = (socket: Socket, call: Syscall): SyscallResult => {
  const option = optionOf(call);
  if (option === OPTION.readTimeout) socket.readTimeout = call.micros(1) || Infinity;
  if (option === OPTION.writeTimeout) socket.writeTimeout = call.micros(1) || Infinity;
  if (option === OPTION.keepAliveIdle) socket.keepAlive(call.buffer().readInt32LE() * 1000);
  return 0;
};

export const socketCalls = (system: System, observer: KernelObserver): Handlers => ({
  [CALL.socket]: (call, { task }) => {
    const [family, type] = [call.int(0), call.int(1)];
    if ((type & TYPE_BITS) !== STREAM || (family !== FAMILY.ipv4 && family !== FAMILY.unix)) return ERROR.noSuchFamily;
    return addFile(task, family === FAMILY.unix ? new UnixSocket() : new Socket(system, observer), type);
  },
  [CALL.bind]: onSocket((socket, call) => {
    socket.local = socketAddressOf(call);
    return 0;
  }),
  [CALL.listen]: onSocket((socket) => waitForCallback((done) => socket.listen(done))),
  [CALL.connect]: onSocket((socket, call) => connect(socket, call, system.address)),
  [CALL.accept]: onSocket((socket, _, thread) => accept(socket, thread, 0)),
  [CALL.accept4]: onSocket((socket, call, thread) => accept(socket, thread, call.int(3))),
  [CALL.getsockname]: onSocket(({ local }) => withSocketAddress(0, local)),
  [CALL.getpeername]: onSocket(({ peer }) => (peer === null ? ERROR.notConnected : withSocketAddress(0, peer))),
  [CALL.setsockopt]: onSocket(setOption),
  [CALL.getsockopt]: onSocket((socket, call) => ({
    value: 0,
    output: int32s(optionOf(call) === OPTION.error ? -socket.takeError() : 0),
  })),
  [CALL.shutdown]: onSocket((socket) => {
    socket.close();
    return 0;
  }),
  [CALL.resolve]: ({ input }) =>
    waitForCallback((done) =>
      system.host.resolve(bytes(input), (addresses) => {
        const found = addresses.find((address) => !address.includes(':'));
        done(found === undefined ? ERROR.notFound : { value: 0, output: addressBytes(found) });
      }),
    ),
});
