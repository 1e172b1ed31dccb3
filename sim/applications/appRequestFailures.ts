/**
 * Records an application's failed commands and lost servers, at most one per second, to show how each outage began.
 * Also records the periods after such a loss in which the application neither reconnected nor sent anything.
 */
import { LATE_MICROS } from '../world/client/commands/appCommands.ts';
import type { ObservedCommand } from './observedCommand.ts';
import { bytesText } from '../base/text/bytesText.ts';

export interface AppRequestFailure {
  readonly atMicros: number;
  /** The failed command's name and first key, or null if the application lost a server while idle. */
  readonly command: string | null;
  readonly server: string;
  /** The error with which the server rejected the command. */
  readonly error?: string;
}

const KEY_LENGTH_MAX = 60;
const ERROR_LENGTH_MAX = 120;

/** Formats a command as its name and key, without its values. */
export const commandText = (name: string, key: string = ''): string =>
  `${name.toUpperCase()} ${bytesText(key, KEY_LENGTH_MAX)}`.trim();

/** Returns whether a failed command was WAIT or WAITAOF, which depend on the replicas of their server. */
export const isReplicaWait = ({ command }: Pick<AppRequestFailure, 'command'>): boolean =>
  command === 'WAIT' || command === 'WAITAOF';

/** Matches commands whose first argument is a script, an option or a count rather than a key. */
const KEYLESS = /^(?:eval|fcall|xread|wait|config|debug|acl|migrate)|mpop$/;

export class AppRequestFailures {
  /** The recorded failures, at most one per second. */
  readonly all: AppRequestFailure[] = [];
  readonly silences: [from: number, to: number][] = [];
  private silentSince: number | null = null;

  add(atMicros: number, command: ObservedCommand | null, server: string | null, error: string | null = null): void {
    // A command in flight proves that the application was not idle, even if its failure is observed only later.
    this.silentSince = command === null ? (this.silentSince ?? atMicros) : null;
    const last = this.all.at(-1);
    const isRepeated = last !== undefined && Math.abs(atMicros - last.atMicros) < LATE_MICROS;
    if (server === null || (isRepeated && (last.command !== null || command === null))) return;
    const text = command && commandText(command.name, KEYLESS.test(command.name) ? '' : command.argv[1]);
    if (isRepeated) this.all.pop();
    this.all.push({
      atMicros,
      command: text,
      server,
      ...(error !== null && { error: bytesText(error, ERROR_LENGTH_MAX) }),
    });
  }

  /**
   * Called when the application connects or sends anything, which ends its silence since it lost a server while idle. A
   * silence of over a second is added to `silences`.
   */
  attempted(nowMicros: number): void {
    if (this.silentSince !== null && nowMicros - this.silentSince > LATE_MICROS)
      this.silences.push([this.silentSince, nowMicros]);
    this.silentSince = null;
  }
}
