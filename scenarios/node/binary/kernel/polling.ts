/** Simulates `poll` and the `epoll` system calls. */
import { CALL, ERROR, POLL } from './linux.ts';
import { Socket } from './socket.ts';
import { type Handler, type Handlers, OpenFile, type System, type Task, Wait, onFile } from './task.ts';
import { PROMISE, type Syscall, type SyscallResult, type Unread, int32 } from './wire.ts';
import type { KernelObserver } from './kernelObserver.ts';

/** The minimum duration of a poll that finds nothing, so that simulated time advances during a busy polling loop. */
const POLL_MICROS_MIN = 20;
const ALWAYS_REPORTED = POLL.error | POLL.hangUp;
const DELETE = 2;
const POLL_ENTRY = 8;

interface Interest {
  readonly fd: number;
  readonly file: OpenFile;
  readonly events: number;
  readonly data: string;
}

class Epoll extends OpenFile {
  readonly interests: Map<number, Interest> = new Map();

  override promises(): number {
    return super.promises() | PROMISE.isEpoll;
  }

  ready(room: number): SyscallResult | null {
    let output = '';
    let value = 0;
    const ahead: Unread[] = [];
    for (const { fd, file, events, data } of this.interests.values()) {
      if (file.referenceCount === 0) this.interests.delete(fd);
      const ready = file.referenceCount === 0 ? 0 : file.readiness() & (events | ALWAYS_REPORTED);
      if (ready === 0 || value === room) continue;
      value++;
      output += int32(ready) + data;
      if (file instanceof Socket && file.unread !== '') ahead.push({ fd, unread: file.unread });
    }
    return value === 0 ? null : { value, output, ahead };
  }
}

const polled = (call: Syscall, { files }: Task): SyscallResult & object => {
  const set = call.buffer();
  let value = 0;
  for (let at = 0; at < set.length; at += POLL_ENTRY) {
    const ready = (files[set.readInt32LE(at)]?.readiness() ?? 0) & (set.readInt16LE(at + 4) | ALWAYS_REPORTED);
    set.writeInt16LE(ready, at + 6);
    if (ready !== 0) value++;
  }
  return { value, output: set.toString('latin1') };
};

export const pollingCalls = ({ host }: System, observer: KernelObserver): Handlers => {
  const after = (timeoutMs: number): number =>
    timeoutMs < 0 ? Infinity : host.monotonicMicros() + Math.max(POLL_MICROS_MIN, timeoutMs * 1000);
  const create: Handler = (_, { task }) => task.add(new Epoll());
  const wait = onFile(Epoll, (epoll, call, { slot }) => {
    if (slot === 0) observer.idle?.();
    return new Wait(() => epoll.ready(call.int(2)), after(call.int(3)));
  });
  return {
    [CALL.epollCreate]: create,
    [CALL.epollCreate1]: create,
    [CALL.epollWait]: wait,
    [CALL.epollPwait]: wait,
    [CALL.epollCtl]: onFile(Epoll, ({ interests }, call, { task }) => {
      const fd = call.int(2);
      const file = task.files[fd];
      if (file === undefined) return ERROR.badDescriptor;
      if (call.int(1) === DELETE) interests.delete(fd);
      else interests.set(fd, { fd, file, events: call.input.charCodeAt(0), data: call.input.slice(4) });
      return 0;
    }),
    [CALL.poll]: (call, { task }) => {
      const now = polled(call, task);
      const later = (): SyscallResult | null => {
        const found = polled(call, task);
        return found.value === 0 ? null : found;
      };
      return now.value > 0 ? now : new Wait(later, after(call.int(2)), now);
    },
  };
};
