/** The messages of PostgreSQL's protocol, as a server sees them. Source: "Frontend/Backend Protocol" in its manual. */
import { BufferReader } from 'pg-protocol/dist/buffer-reader.js';
import { Writer } from 'pg-protocol/dist/buffer-writer.js';
import type {
  BackendMessage,
  CommandCompleteMessage,
  DataRowMessage,
  DatabaseError,
} from 'pg-protocol/dist/messages.js';
import { Parser } from 'pg-protocol/dist/parser.js';

/** The bytes of a message's type and length. */
export const HEADER_BYTES = 5;

/** The types of the messages that clients send. */
export const REQUEST = {
  query: 'Q',
  parse: 'P',
  bind: 'B',
  describe: 'D',
  execute: 'E',
  close: 'C',
  sync: 'S',
  flush: 'H',
  copyData: 'd',
  copyDone: 'c',
  copyFail: 'f',
  call: 'F',
  terminate: 'X',
} as const;

/** The types of the messages that a server sends, as far as they are read here. */
export const ANSWER = {
  parsed: '1',
  row: 'D',
  completed: 'C',
  suspended: 's',
  error: 'E',
  notification: 'A',
  copyIn: 'G',
  ready: 'Z',
} as const;

/** A message of a server. Most are passed on without being read. */
export interface Answer {
  readonly type: string;
  readonly bytes: Buffer;
}

export const answersIn = (data: Buffer): readonly Answer[] => {
  const answers: Answer[] = [];
  for (let start = 0, end = 0; start + HEADER_BYTES <= data.length; start = end) {
    end = start + 1 + data.readUInt32BE(start + 1);
    answers.push({ type: String.fromCharCode(data[start] as number), bytes: data.subarray(start, end) });
  }
  return answers;
};

const parser = new Parser();

export const readAnswer = <Message extends BackendMessage>({ bytes }: Answer): Message => {
  let message: BackendMessage | undefined;
  parser.parse(bytes, (parsed) => (message = parsed));
  return message as Message;
};

const readAll = <Message extends BackendMessage>(answers: readonly Answer[], wanted: string): readonly Message[] =>
  answers.filter(({ type }) => type === wanted).map(readAnswer<Message>);

export const errorIn = (answers: readonly Answer[]): DatabaseError | undefined =>
  readAll<DatabaseError>(answers, ANSWER.error)[0];

/** Returns the tags of the completed commands, such as `INSERT 0 1`. */
export const tagsIn = (answers: readonly Answer[]): readonly string[] =>
  readAll<CommandCompleteMessage>(answers, ANSWER.completed).map(({ text }) => text);

export const rowsIn = (answers: readonly Answer[]): readonly (readonly string[])[] =>
  readAll<DataRowMessage>(answers, ANSWER.row).map(({ fields }) => fields as string[]);

/** Returns a reader of a message's fields from `offset` on. */
export const fieldsOf = (bytes: Buffer, offset: number = HEADER_BYTES): BufferReader => {
  const reader = new BufferReader();
  reader.setBuffer(offset, bytes);
  return reader;
};

const message = (type: string, writer: Writer): Buffer => writer.flush(type.charCodeAt(0));

/** Returns an error after which the server closes the connection. */
export const fatalError = (code: string, text: string): Buffer =>
  message(
    ANSWER.error,
    ['SFATAL', 'VFATAL', `C${code}`, `M${text}`, ''].reduce((writer, field) => writer.addCString(field), new Writer()),
  );

/** Returns the messages with which a server accepts a connection without a password. */
export const greeting = (parameters: Readonly<Record<string, string>>, processId: number): Buffer =>
  Buffer.concat([
    message('R', new Writer().addInt32(0)),
    ...Object.entries(parameters).map(([name, value]) => message('S', new Writer().addCString(name).addCString(value))),
    message('K', new Writer().addInt32(processId).addInt32(0)),
    message(ANSWER.ready, new Writer().addString('I')),
  ]);

/** Returns the request for the data of a `COPY`. It lists no columns, since the statement has not run yet. */
export const copyInvitation = (isBinary: boolean): Buffer =>
  message(ANSWER.copyIn, new Writer().add(Buffer.of(Number(isBinary))).addInt16(0));
