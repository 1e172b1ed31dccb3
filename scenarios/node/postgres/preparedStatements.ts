/**
 * The statements that one connection has prepared with the extended protocol. The session forgets them whenever another
 * connection takes it, and each is parsed again when it is next needed.
 */
import { serialize } from 'pg-protocol';
import type { ClientMessage } from './clientConnection.ts';
import { ANSWER, type Answer, REQUEST, fieldsOf } from './wire.ts';

const UNNAMED = '';
/** Matches SQL that may refer to a prepared statement. */
const REFERENCE = /^\s*(?:execute|deallocate|prepare)\b|\bpg_prepared_statements\b/im;

/** Returns the name of the statement that a message creates, uses or closes. */
const nameIn = ({ type, bytes }: ClientMessage): string | null => {
  const fields = fieldsOf(bytes);
  if (type === REQUEST.parse) return fields.cstring();
  if (type === REQUEST.bind) return [fields.cstring(), fields.cstring()][1] as string;
  return (type === REQUEST.describe || type === REQUEST.close) && fields.string(1) === 'S' ? fields.cstring() : null;
};

export class PreparedStatements {
  /** The message that has created each statement. */
  private readonly messages: Map<string, Buffer> = new Map();
  /** Those that the session has. */
  private readonly present: Set<string> = new Set();

  /** Parses the statements that a request needs. Returns the answers if that fails. */
  provide(request: ClientMessage, send: (message: Buffer) => readonly Answer[]): readonly Answer[] | null {
    const { messages, present } = this;
    const [named, text] = [nameIn(request), request.sql?.text ?? ''];
    const name = request.type === REQUEST.close || (request.type === REQUEST.parse && named === UNNAMED) ? null : named;
    const isMentioned = (other: string): boolean =>
      other !== UNNAMED && (text.includes(other) || /pg_prepared_statements/i.test(text));
    for (const needed of [...(REFERENCE.test(text) ? [...messages.keys()].filter(isMentioned) : []), name]) {
      if (needed === null || present.has(needed) || !messages.has(needed)) continue;
      send(serialize.close({ type: 'S', name: needed }));
      // `Parse` fails if its name is taken, even by a statement that is no longer valid.
      if (request.type === REQUEST.parse && needed === name) {
        send(serialize.parse({ name, text: '' }));
        continue;
      }
      const answers = send(messages.get(needed) as Buffer);
      if (answers.some(({ type }) => type === ANSWER.error)) return answers;
      if (answers.some(({ type }) => type === ANSWER.parsed)) present.add(needed);
    }
    return null;
  }

  /** Notes the answers to a request, and returns the name of the statement that it has created. */
  note(request: ClientMessage, answers: readonly Answer[]): string | null {
    const { type } = request;
    // A request without an answer was skipped after an error.
    const name = answers.length === 0 ? null : type === REQUEST.query ? UNNAMED : nameIn(request);
    if (name === null || type === REQUEST.bind || type === REQUEST.describe) return null;
    if (type === REQUEST.close || name === UNNAMED) this.forget(name);
    if (!answers.some((answer) => answer.type === ANSWER.parsed)) return null;
    this.messages.set(name, request.bytes);
    this.present.add(name);
    return name;
  }

  forget(name: string): void {
    this.messages.delete(name);
    this.present.delete(name);
  }

  /** Notes that a query of Faultline's own has removed the unnamed statement from the session. */
  loseUnnamed(): void {
    this.present.delete(UNNAMED);
  }

  /** Follows `DEALLOCATE ALL`, which leaves the unnamed statement. */
  forgetNamed(): void {
    for (const name of this.messages.keys()) if (name !== UNNAMED) this.forget(name);
  }

  /** Notes that the session is about to forget all. `remaining` are those that SQL has not deallocated. */
  leave(remaining: ReadonlySet<string>): void {
    for (const name of this.present) if (name !== UNNAMED && !remaining.has(name)) this.messages.delete(name);
    this.present.clear();
  }
}
