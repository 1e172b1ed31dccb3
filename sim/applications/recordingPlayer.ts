/**
 * Replays one process start of an application from its recording. It repeats the recorded calls while its input matches
 * the recorded input. After a mismatch, such as from a changed plan, the application's reaction is unknown, so the
 * player stops.
 *
 * It plays only the recordings of release 1. Later ones are arrivals, like those of any outside client.
 */
import type { KeepAliveTiming } from '../../engine/host.ts';
import { type Connection, type Timer, ms } from '../../engine/index.ts';
import { type AppHost, type WatchedCall } from './appHost.ts';
import { type AppCallbackKind, hashCallbackInput, problemText } from './appRecording.ts';
import type { RecordedHostCall, RecordedTurn } from '../model/results/recordings.ts';

export class RecordingPlayer {
  private readonly host: AppHost;
  private readonly turns: readonly RecordedTurn[];
  private readonly onDiverged: () => void;
  private readonly timers: Timer[] = [];
  private readonly attempts: { cancel(): void }[] = [];
  private readonly connections: (Connection | null)[] = [];
  private readonly calls: WatchedCall[] = [];
  private next = 0;
  private lookupCount = 0;
  private isSilent = false;

  /** `onDiverged` is called once, when the input first differs from the recording. */
  constructor(host: AppHost, turns: readonly RecordedTurn[], onDiverged: () => void) {
    this.host = host;
    this.turns = turns;
    this.onDiverged = onDiverged;
  }

  start(): void {
    this.host.onTerminate(() => this.turn('terminate', 0, ''));
    this.turn('start', 0, '');
  }

  private turn(callbackKind: AppCallbackKind, number: number, text: string): void {
    if (this.isSilent) return;
    const turn = this.turns[this.next++];
    if (turn === undefined || turn[0] !== hashCallbackInput(this.host, callbackKind, number, text)) {
      this.isSilent = true;
      this.onDiverged();
      return;
    }
    for (let index = 1; index < turn.length; index++) this.replayCall(turn[index] as RecordedHostCall);
  }

  private replayCall(call: RecordedHostCall): void {
    const { host } = this;
    switch (call[0]) {
      case 'timer': {
        const number = this.timers.length;
        this.timers.push(host.setTimer(ms(call[1]), () => this.turn('timer', number, '')));
        break;
      }
      case 'clear': {
        const timer = this.timers[call[1]];
        if (timer !== undefined) host.clearTimer(timer);
        break;
      }
      case 'resolve': {
        const number = this.lookupCount++;
        host.resolve(call[1], (addresses) => this.turn('resolved', number, addresses.join()));
        break;
      }
      case 'connect': {
        this.connect(call);
        break;
      }
      case 'write': {
        this.connections[call[1]]?.write(call[2]);
        break;
      }
      case 'keepAlive': {
        const [, number, ...timing] = call;
        this.connections[number]?.keepAlive?.(...(timing as KeepAliveTiming));
        break;
      }
      case 'cancel': {
        this.attempts[call[1]]?.cancel();
        break;
      }
      case 'call':
      case 'whole':
      case 'part': {
        this.calls.push(host.call(call[1], call[0] === 'call' ? undefined : call[0]));
        break;
      }
      case 'retried': {
        this.calls[call[1]]?.retried(call[2]);
        break;
      }
      case 'written':
      case 'dropped': {
        this.calls[call[1]]?.[call[0]]();
        break;
      }
      case 'subscribes':
      case 'unsubscribes': {
        host.subscribes(call[1], call[0] === 'subscribes');
        break;
      }
      case 'settled': {
        this.calls[call[1]]?.(call[2] === '' ? null : call[2]);
        break;
      }
      case 'say': {
        host.say(call[1]);
        break;
      }
      case 'exit': {
        host.exit(call[1]);
        break;
      }
      default:
        this.connections[call[1]]?.[call[0]]?.();
    }
  }

  private connect([, address, port, keepAliveMs, isTls]: Extract<
    RecordedHostCall,
    readonly ['connect', ...unknown[]]
  >): void {
    const number = this.connections.length;
    this.connections.push(null);
    this.attempts.push(
      this.host.connect(
        address,
        port,
        ms(keepAliveMs),
        {
          onData: (chunk) => this.turn('data', number, chunk),
          onWritable: () => this.turn('writable', number, ''),
          onClose: (problem) => this.turn('closed', number, problemText(problem)),
        },
        (result) => {
          if (typeof result !== 'string') this.connections[number] = result;
          this.turn('opened', number, typeof result === 'string' ? result : '');
        },
        isTls,
      ),
    );
  }
}
