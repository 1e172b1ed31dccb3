/**
 * Runs the handshake of `handshake.ts` on a connection. It sends each step's commands and reads their replies, until
 * PSYNC gets its reply or an error ends the attempt.
 * Source: replication.c of Redis 7.0 (syncWithMaster).
 */
import type { Connection, Host } from '../host.ts';
import { type Bytes, bytes } from '../core/bytes.ts';
import type { Settings } from '../commands/settings.ts';
import { encodeCommand } from '../protocol/encode.ts';
import { ErrorReply } from '../protocol/reply.ts';
import { ReplyDecoder } from '../protocol/replyDecoder.ts';
import {
  type HandshakeCommand,
  type HandshakeStep,
  type PsyncReply,
  handshakeProblem,
  introductionCommands,
  parsePsyncReply,
  pingCommands,
} from './handshake.ts';

export interface HandshakeDependencies {
  readonly host: Host;
  readonly settings: Settings;
  readonly connection: Connection;
  /** The commands to send before PSYNC, in place of the default steps. */
  readonly introduction?: readonly HandshakeCommand[];
  /** Our cluster node ID, if we have one. */
  readonly nodeId?: Bytes | null;
  /** Returns the PSYNC command. Called just before it is sent. */
  psync(): readonly Bytes[];
  /** Called when a step begins. */
  entered(step: HandshakeStep): void;
}

/**
 * The handshake's progress: it needs `more` input, failed with a `problem`, or got the `psync` reply and later bytes.
 */
export type HandshakeResult =
  | { readonly kind: 'more' }
  | { readonly kind: 'problem'; readonly reason: string }
  | { readonly kind: 'psync'; readonly answer: PsyncReply; readonly rest: Bytes };

export class HandshakeSession {
  private readonly deps: HandshakeDependencies;
  private readonly decoder: ReplyDecoder = new ReplyDecoder();
  private step: HandshakeStep = 'ping';
  private commands: readonly HandshakeCommand[] = [];
  private answered = 0;

  constructor(deps: HandshakeDependencies) {
    this.deps = deps;
  }

  begin(): void {
    this.sendStep(this.deps.introduction === undefined ? 'ping' : 'introduce');
  }

  receive(chunk: Bytes): HandshakeResult {
    const { decoder } = this;
    // A primary sends newlines while it prepares a snapshot, to keep the connection alive. Valkey's `$ENDOFF` is a
    // plain line despite its first character.
    const isFirst = this.step === 'psync' && decoder.buffered === 0;
    decoder.push(isFirst ? (chunk.replace(/^\n+/, '').replace(/^\$/, '+') as Bytes) : chunk);
    for (;;) {
      const answer = decoder.next();
      if (answer === undefined) return { kind: 'more' };
      if (this.step === 'psync') return { kind: 'psync', answer: parsePsyncReply(answer), rest: decoder.takeRest() };
      const command = this.commands[this.answered] as HandshakeCommand;
      const reason = handshakeProblem(command, answer);
      if (reason !== null) {
        this.deps.host.log('warning', reason);
        return { kind: 'problem', reason };
      }
      if (command.onError === 'ignored' && answer instanceof ErrorReply) {
        this.deps.host.log(
          'notice',
          '(Non critical) Master does not understand ' +
            `${command.argv[0] as Bytes} ${command.argv[1] as Bytes}: -${answer.text}`,
        );
      }
      this.answered++;
      if (this.answered < this.commands.length) continue;
      if (this.step === 'ping') this.deps.host.log('notice', 'Master replied to PING, replication can continue...');
      this.sendStep(this.step === 'ping' ? 'introduce' : 'psync');
    }
  }

  private sendStep(step: HandshakeStep): void {
    const { introduction, connection, settings, nodeId = null } = this.deps;
    this.step = step;
    this.answered = 0;
    if (step === 'ping') this.commands = pingCommands();
    else if (step === 'introduce') this.commands = introduction ?? introductionCommands(settings, nodeId);
    else this.commands = [{ argv: this.deps.psync(), onError: 'fatal' }];
    this.deps.entered(step);
    connection.write(bytes(this.commands.map((command) => encodeCommand(command.argv)).join('')));
  }
}
