/** Runs SQL on a connection of its own, without a network. PGlite converts the parameters and the rows. */
import { serialize } from 'pg-protocol';
import type { ParameterDescriptionMessage } from 'pg-protocol/dist/messages.js';
import type { Bytes } from '../../../engine/index.ts';
import type { Backend } from './backend.ts';
import type { DatabaseServer } from './databaseServer.ts';
import { ANSWER, type Answer, answersIn, errorIn, readAnswer } from './wire.ts';

const PARAMETER_TYPES = 't';

export const queryOnce = async <Row>(
  { pglite, source }: Backend,
  server: DatabaseServer,
  text: string,
  parameters: readonly unknown[] = [],
): Promise<{ readonly rows: Row[] }> => {
  let received: ((answers: readonly Answer[]) => void) | null = null;
  const write = (data: Buffer): void => {
    const answers = answersIn(data);
    if (answers.at(-1)?.type === ANSWER.ready) received?.(answers);
  };
  const connection = server.accept({ name: null, write, close: () => {}, probe: () => {} });
  const send = async (...messages: readonly Buffer[]): Promise<readonly Answer[]> => {
    const answers = await new Promise<readonly Answer[]>((resolve) => {
      received = resolve;
      connection.receive(Buffer.concat(messages).toString('latin1') as Bytes);
    });
    const error = errorIn(answers);
    if (error !== undefined) throw error;
    return answers;
  };
  const sendWithParameters = async (): Promise<readonly Answer[]> => {
    const described = await send(serialize.parse({ text }), serialize.describe({ type: 'S' }), serialize.sync());
    const { dataTypeIDs } = readAnswer<ParameterDescriptionMessage>(
      described.find(({ type }) => type === PARAMETER_TYPES) as Answer,
    );
    const values = parameters.map((value, index) =>
      value === null || value === undefined ? null : (pglite.serializers[dataTypeIDs[index] ?? 0] ?? String)(value),
    );
    return send(serialize.bind({ values }), serialize.describe({ type: 'P' }), serialize.execute(), serialize.sync());
  };
  try {
    await send(serialize.startup({ user: 'postgres' }));
    const answers = await (parameters.length === 0 ? send(serialize.query(text)) : sendWithParameters());
    const results = source.library.parse.parseResults(answers.map(readAnswer) as never, pglite.parsers);
    // Under Jest, PGlite's objects belong to another realm.
    return { rows: Array.from(results.at(-1)?.rows ?? [], (row) => ({ ...row }) as Row) };
  } finally {
    connection.end();
  }
};
