/**
 * The members of a simulated application's `process` that describe resource usage, the OS user and the Node.js build.
 * They are the same in every run. CPU usage is always 0, because running code takes no simulated time.
 */
import { constants } from 'node:os';

/** The base exit status of a process terminated by a signal. The signal's number is added to it. */
export const SIGNAL_STATUS_BASE = 128;

export const signalNumber = (name: string): number => constants.signals[name as NodeJS.Signals] ?? 0;

const RESOURCES = [
  'userCPUTime',
  'systemCPUTime',
  'maxRSS',
  'sharedMemorySize',
  'unsharedDataSize',
  'unsharedStackSize',
  'minorPageFault',
  'majorPageFault',
  'swappedOut',
  'fsRead',
  'fsWrite',
  'ipcSent',
  'ipcReceived',
  'signalsCount',
  'voluntaryContextSwitches',
  'involuntaryContextSwitches',
] as const;

/** The result of `process.availableMemory()`, which matches the simulated `os.freemem()`. */
const AVAILABLE_BYTES = 2 ** 29;

export const processFacts = (): Readonly<Record<string, unknown>> => {
  const cpuUsage = (): object => ({ user: 0, system: 0 });
  const root = (): number => 0;
  let mask = 0o022;
  return {
    cpuUsage,
    threadCpuUsage: cpuUsage,
    resourceUsage: () => Object.fromEntries(RESOURCES.map((name) => [name, 0])),
    memoryUsage: Object.assign(() => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0, arrayBuffers: 0 }), {
      rss: () => 0,
    }),
    availableMemory: () => AVAILABLE_BYTES,
    constrainedMemory: () => 0,
    getActiveResourcesInfo: () => [],
    getuid: root,
    geteuid: root,
    getgid: root,
    getegid: root,
    getgroups: () => [0],
    umask: (next?: number | string) => {
      const previous = mask;
      mask = typeof next === 'string' ? Number.parseInt(next, 8) : (next ?? mask);
      return previous;
    },
    argv0: 'node',
    config: { target_defaults: {}, variables: {} },
    features: { inspector: false, debug: false, ipv6: true, tls: true },
    allowedNodeEnvironmentFlags: new Set(),
    hasUncaughtExceptionCaptureCallback: () => false,
    setSourceMapsEnabled: () => {},
  };
};

/** Builds the `os` module, which describes the same small machine on every real host. */
export const osOf = (hostname: string): Readonly<Record<string, unknown>> => ({
  EOL: '\n',
  constants: constants,
  hostname: () => hostname,
  platform: () => 'linux',
  type: () => 'Linux',
  release: () => '',
  version: () => '',
  arch: () => 'x64',
  machine: () => 'x86_64',
  endianness: () => 'LE',
  cpus: () => [{ model: '', speed: 0, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } }],
  availableParallelism: () => 1,
  loadavg: () => [0, 0, 0],
  totalmem: () => 2 ** 30,
  freemem: () => 2 ** 29,
  uptime: () => 0,
  tmpdir: () => '/tmp',
  homedir: () => '/root',
  userInfo: () => ({ username: 'root', uid: 0, gid: 0, shell: null, homedir: '/root' }),
  networkInterfaces: () => ({}),
});
