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
  type HandshakeStep,
  type PsyncAnswer,
  type Question,
  handshakeProblem,
  introduceQuestions,
  pingQuestions,
  readPsyncAnswer,
} from './handshake.ts';

export interface HandshakeDependencies {
  readonly host: Host;
  readonly settings: Settings;
  readonly connection: Connection;
  /** The commands to send before PSYNC, in place of the default steps. */
  readonly introduction?: readonly Question[];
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
  | { readonly kind: 'psync'; readonly answer: PsyncAnswer; readonly rest: Bytes };

export class HandshakeTalk {
  private readonly parts: HandshakeDependencies;
  private readonly decoder: ReplyDecoder = new ReplyDecoder();
  private step: HandshakeStep = 'ping';
  private questions: readonly Question[] = [];
  private answered = 0;

  constructor(parts: HandshakeDependencies) {
    this.parts = parts;
  }

  begin(): void {
    this.ask(this.parts.introduction === undefined ? 'ping' : 'introduce');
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
      if (this.step === 'psync') return { kind: 'psync', answer: readPsyncAnswer(answer), rest: decoder.takeRest() };
      const question = this.questions[this.answered] as Question;
      const reason = handshakeProblem(question, answer);
      if (reason !== null) {
        this.parts.host.log('warning', reason);
        return { kind: 'problem', reason };
      }
      if (question.onError === 'ignored' && answer instanceof ErrorReply) {
        this.parts.host.log(
          'notice',
          '(Non critical) Master does not understand ' +
            `${question.argv[0] as Bytes} ${question.argv[1] as Bytes}: -${answer.text}`,
        );
      }
      this.answered++;
      if (this.answered < this.questions.length) continue;
      if (this.step === 'ping') this.parts.host.log('notice', 'Master replied to PING, replication can continue...');
      this.ask(this.step === 'ping' ? 'introduce' : 'psync');
    }
  }

  private ask(step: HandshakeStep): void {
    const { introduction, connection, settings, nodeId = null } = this.parts;
    this.step = step;
    this.answered = 0;
    if (step === 'ping') this.questions = pingQuestions();
    else if (step === 'introduce') this.questions = introduction ?? introduceQuestions(settings, nodeId);
    else this.questions = [{ argv: this.parts.psync(), onError: 'fatal' }];
    this.parts.entered(step);
    connection.write(bytes(this.questions.map((question) => encodeCommand(question.argv)).join('')));
  }
}
