/** Simulates the system calls that reveal details of the machine, so that results are the same on every real host. */
import { CALL, ERROR } from './linux.ts';
import { DESCRIPTORS_MAX, type Handler, type Handlers, type System } from './task.ts';
import { TRANSFER_MAX, int32s, int64s } from './wire.ts';

const MEMORY_BYTES = 8 * 2 ** 30;
const STACK_BYTES = 8 * 2 ** 20;
const LIMITS: Readonly<Record<number, number>> = { 3: STACK_BYTES, 7: DESCRIPTORS_MAX };
const NO_LIMIT = '\xff'.repeat(8);
const NAMES = ['Linux', 'simulated', '6.1.0', '1', 'x86_64', ''];
const GET_NAME = 16;

/** The system calls that always succeed and have no effect in the simulation. */
const WITHOUT_EFFECT = [
  CALL.start,
  CALL.setitimer,
  CALL.flock,
  CALL.chmod,
  CALL.fchmod,
  CALL.umask,
  CALL.setAffinity,
  CALL.fadvise,
  CALL.syncFileRange,
  CALL.getuid,
  CALL.geteuid,
  CALL.getgid,
  CALL.getegid,
];

const always =
  (output: string, value: number = 0): Handler =>
  () => ({ value, output });

/** Returns the handlers for calls about the machine. `modules` lists the libraries that the server may load. */
export const machineCalls = ({ host }: System, modules: readonly string[]): Handlers => ({
  ...Object.fromEntries(WITHOUT_EFFECT.map((number) => [number, () => 0])),
  [CALL.prctl]: (call) => (call.int(0) === GET_NAME ? ERROR.invalid : 0),
  [CALL.uname]: always(NAMES.map((name) => name.padEnd(65, '\0')).join('')),
  [CALL.getAffinity]: always(int64s(1), 8),
  [CALL.sysinfo]: always(int64s(0, 0, 0, 0, MEMORY_BYTES, MEMORY_BYTES, 0, 0, 0, 0, 1, 0, 0) + int32s(1)),
  [CALL.prlimit]: (call) => {
    const limit = LIMITS[call.int(1)];
    return { value: 0, output: (limit === undefined ? NO_LIMIT : int64s(limit)).repeat(2) };
  },
  [CALL.getrandom]: (call) => {
    const output = host.entropy(Math.min(call.long(1), TRANSFER_MAX));
    return { value: output.length, output };
  },
  [CALL.load]: ({ input }) => (modules.includes(Buffer.from(input, 'latin1').toString()) ? 0 : ERROR.permission),
});
