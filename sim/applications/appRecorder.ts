/**
 * Records an application's Host calls. Given an earlier recording, it also finds the first call that differs, which
 * shows where the application depends on something outside the simulation.
 */
import type { Connection, Timer } from '../../engine/index.ts';
import { type AppHost, type AppWorkload, connectionEndpointsOf } from './appHost.ts';
import { type AppCallbackKind, hashCallbackInput, problemText } from './appRecording.ts';
import type { AppRecording, RecordedHostCall, RecordedTurn } from '../model/results/recordings.ts';

/**
 * The first Host call, such as a socket write, in which an application differed from its recording of an earlier run.
 */
export interface TapeDifference {
  readonly app: string;
  /** The time on the clock of the application's machine, in simulated ms. */
  readonly atMs: number;
  readonly first: RecordedHostCall | null;
  readonly second: RecordedHostCall;
  /** An error whose stack trace shows where the application made the call. */
  readonly made: Error;
}

/** The application recordings of one run. Pass an instance to the run, which fills it in. */
export class Tapes {
  readonly all: AppRecording[] = [];
  difference: TapeDifference | null = null;
  private readonly earlier: readonly AppRecording[];

  /** `earlier` holds the recordings of the run to compare with. */
  constructor(earlier: readonly AppRecording[] = []) {
    this.earlier = earlier;
  }

  recorder({
    name,
    zone,
    restart = 'no',
    progress,
  }: Pick<AppWorkload, 'name' | 'zone' | 'restart' | 'progress'>): AppRecorder {
    const starts: RecordedTurn[][] = [];
    this.all.push({ name, zone, restart, ...(progress && { progress }), starts });
    return new AppRecorder(starts, this.earlier.find((tape) => tape.name === name) ?? null, (difference) => {
      this.difference ??= difference;
    });
  }
}

export class AppRecorder {
  private readonly starts: RecordedTurn[][];
  private readonly earlier: AppRecording | null;
  private readonly differs: (difference: TapeDifference) => void;

  constructor(starts: RecordedTurn[][], earlier: AppRecording | null, differs: (difference: TapeDifference) => void) {
    this.starts = starts;
    this.earlier = earlier;
    this.differs = differs;
  }

  start(host: AppHost, begin: (host: AppHost) => void): void {
    const turns: RecordedTurn[] = [];
    const { earlier } = this;
    const before = earlier?.starts[this.starts.length];
    this.starts.push(turns);
    const recorded = new RecordedStart(
      host,
      turns,
      earlier === null
        ? null
        : (turn, call, made) => {
            const first = before?.[turn]?.[call] as RecordedHostCall | undefined;
            if (first !== undefined && JSON.stringify(first) === JSON.stringify(made)) return;
            this.differs({
              app: earlier.name,
              atMs: host.monotonicMicros() / 1000,
              first: first ?? null,
              second: made,
              made: captureCallSite(),
            });
          },
    );
    recorded.turn('start', 0, '', () => begin(recorded.host()));
  }
}

/** Captures a deep stack trace, because client library frames lie between the application and its connection. */
const captureCallSite = (): Error => {
  const errors = Error as { stackTraceLimit?: number };
  const { stackTraceLimit = 10 } = errors;
  errors.stackTraceLimit = FRAMES_MAX;
  const made = new Error('made here');
  errors.stackTraceLimit = stackTraceLimit;
  return made;
};

const FRAMES_MAX = 200;

type Compare = (turn: number, call: number, made: RecordedHostCall) => void;

class RecordedStart {
  private readonly real: AppHost;
  private readonly turns: RecordedTurn[];
  private readonly compare: Compare | null;
  /**
   * The record of the running application callback: a hash of its input, then its Host calls. Null between callbacks,
   * because calls made then originate outside the simulation and are not recorded.
   */
  private calls: [number, ...RecordedHostCall[]] | null = null;
  private readonly timers = new Map<Timer, number>();
  private timerCount = 0;
  private lookupCount = 0;
  private callCount = 0;
  private connections = 0;

  constructor(real: AppHost, turns: RecordedTurn[], compare: Compare | null) {
    this.real = real;
    this.turns = turns;
    this.compare = compare;
  }

  turn(callbackKind: AppCallbackKind, number: number, text: string, call: () => void): void {
    const calls: [number, ...RecordedHostCall[]] = [hashCallbackInput(this.real, callbackKind, number, text)];
    this.turns.push(calls);
    this.calls = calls;
    try {
      call();
    } finally {
      this.calls = null;
    }
  }

  add(call: RecordedHostCall): void {
    if (this.calls === null) return;
    this.calls.push(call);
    this.compare?.(this.turns.length - 1, this.calls.length - 1, call);
  }

  host(): AppHost {
    const { real } = this;
    return {
      pid: real.pid,
      wallMs: () => real.wallMs(),
      monotonicMicros: () => real.monotonicMicros(),
      entropy: (count) => real.entropy(count),
      onTerminate: (handler) => real.onTerminate(() => this.turn('terminate', 0, '', handler)),
      setTimer: (delayMs, callback) => {
        const number = this.timerCount++;
        this.add(['timer', delayMs]);
        const timer = real.setTimer(delayMs, () => {
          this.timers.delete(timer);
          this.turn('timer', number, '', callback);
        });
        this.timers.set(timer, number);
        return timer;
      },
      clearTimer: (timer) => {
        const number = this.timers.get(timer);
        if (number !== undefined) this.add(['clear', number]);
        this.timers.delete(timer);
        real.clearTimer(timer);
      },
      resolve: (name, done) => {
        const number = this.lookupCount++;
        this.add(['resolve', name]);
        real.resolve(name, (addresses) => this.turn('resolved', number, addresses.join(), () => done(addresses)));
      },
      connect: (...args) => this.connect(...args),
      call: (command, role) => {
        const number = this.callCount++;
        this.add([role ?? 'call', command]);
        const call = real.call(command, role);
        const settled = (error: string | null): void => {
          this.add(['settled', number, error ?? '']);
          call(error);
        };
        const retried = (again: string): void => {
          this.add(['retried', number, again]);
          call.retried(again);
        };
        const announced = (what: 'written' | 'dropped') => (): void => {
          this.add([what, number]);
          call[what]();
        };
        return Object.assign(settled, { retried, written: announced('written'), dropped: announced('dropped') });
      },
      subscribes: (channel, isWanted) => {
        this.add([isWanted ? 'subscribes' : 'unsubscribes', channel]);
        real.subscribes(channel, isWanted);
      },
      say: (line) => {
        this.add(['say', line]);
        real.say(line);
      },
      exit: (status) => {
        this.add(['exit', status]);
        real.exit(status);
      },
    };
  }

  private connect(...[address, port, keepAliveMs, handlers, opened, isTls]: Parameters<AppHost['connect']>): {
    cancel(): void;
  } {
    const number = this.connections++;
    const call = ['connect', address, port, keepAliveMs] as const;
    this.add(isTls === undefined ? call : [...call, isTls]);
    const attempt = this.real.connect(
      address,
      port,
      keepAliveMs,
      {
        onData: (chunk) => this.turn('data', number, chunk, () => handlers.onData(chunk)),
        onWritable: () => this.turn('writable', number, '', () => handlers.onWritable()),
        onClose: (problem) => this.turn('closed', number, problemText(problem), () => handlers.onClose(problem)),
      },
      (result) =>
        this.turn('opened', number, typeof result === 'string' ? result : '', () =>
          opened(typeof result === 'string' ? result : recordedConnection(result, number, this)),
        ),
      isTls,
    );
    return {
      cancel: (): void => {
        this.add(['cancel', number]);
        attempt.cancel();
      },
    };
  }
}

const recordedConnection = (connection: Connection, number: number, start: RecordedStart): Connection => {
  const recorded = (what: 'close' | 'shutdown' | 'reset' | 'pause' | 'resume') => (): void => {
    start.add([what, number]);
    connection[what]?.();
  };
  return {
    ...connectionEndpointsOf(connection),
    close: recorded('close'),
    shutdown: recorded('shutdown'),
    reset: recorded('reset'),
    pause: recorded('pause'),
    resume: recorded('resume'),
    keepAlive: (...timing) => {
      start.add(['keepAlive', number, ...timing]);
      connection.keepAlive?.(...timing);
    },
    write: (chunk) => {
      start.add(['write', number, chunk]);
      return connection.write(chunk);
    },
  };
};
