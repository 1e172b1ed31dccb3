/**
 * Builds the observations (such as "node voted") that invariants record as evidence of a violation. Reports replace the
 * IDs and addresses in them with names.
 */
import type { HistoryNote, LeaderNote, VoteNote, WriteNote } from '../../../engine/index.ts';
import { microsAsSeconds } from '../../../engine/core/units.ts';
import { type Call, SHOWN_MAX, describeCall, describeResult, unpadded } from '../../world/client/call.ts';
import { describeOperation } from '../../world/client/history.ts';
import { operationText } from '../../world/client/operationText.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { commandText } from '../../world/trace/commandText.ts';
import { MessageDecoder } from '../../world/trace/messageDecoder.ts';
import type { Observation } from '../check.ts';
import type { WriteRecord } from '../ledger/ledger.ts';

interface Server {
  readonly name: string;
  readonly process: SimProcess;
}

export const shortId = (id: string): string => id.slice(0, 8);

export const positionPhrase = (id: string, offset: number): Phrase => phrase('seen.place', { id: shortId(id), offset });

/** Creates an observation at a server, at the current time. */
export const observe = ({ name, process }: Server, what: Phrase, event: number = 0): Observation => ({
  at: process.kernel.now,
  node: name,
  event,
  what,
});

export const observeVote = (server: Server, { candidate, epoch }: VoteNote, event: number): Observation =>
  observe(server, phrase('seen.votes', { node: server.name, candidate, epoch }), event);

export const observeWin = (server: Server, { epoch, votes, known, quorum }: LeaderNote, event: number): Observation => {
  const needed = Math.max(Math.floor(known / 2) + 1, quorum);
  return observe(server, phrase('seen.wins', { node: server.name, epoch, votes, known, needed }), event);
};

export const observeStart = (server: Server, { parent, parentOffset }: HistoryNote, event: number): Observation => {
  const node = server.name;
  if (parent === null) return observe(server, phrase('seen.startsEmpty', { node }), event);
  return observe(server, phrase('seen.loads', { node, place: positionPhrase(parent, parentOffset) }), event);
};

const WORDS_MAX = 3;

export const observeExecution = (server: Server, { argv, id, offset }: WriteNote, event: number): Observation => {
  const command = commandText(argv.slice(0, WORDS_MAX).map(unpadded), SHOWN_MAX);
  return observe(
    server,
    phrase('seen.executes', { node: server.name, command, place: positionPhrase(id, offset) }),
    event,
  );
};

/** Returns two pieces of evidence for a write: its execution on the server, and its acknowledgement to the client. */
export const observeWrite = (write: WriteRecord): readonly Observation[] => {
  const { operation, executedAt, executedIn, id, offset } = write;
  const [server, command] = [write.executedBy.name, operationText(describeOperation(operation))];
  const executes = phrase('seen.executes', { node: server, command, place: positionPhrase(id, offset) });
  return [
    { at: executedAt, node: server, event: executedIn, what: executes },
    {
      at: operation.completedAt ?? executedAt,
      node: operation.client,
      event: operation.completedBy,
      what: phrase('seen.acknowledged', { node: operation.client, server, command }),
    },
  ];
};

/** The kinds of call whose reply carries a value, not just OK. */
const WITH_RESULT: ReadonlySet<string> = new Set(['read', 'cas', 'pop', 'redeliver', 'increment', 'acquire']);

export const resultText = ({ outcome, what, result }: Call): string | null =>
  outcome === 'ok' && WITH_RESULT.has(what) ? describeResult(result) : null;

export const observeCall = (made: Call): Observation => {
  const { client: node, outcome, invokedAt, completedAt, completedBy } = made;
  const call = operationText(describeCall(made));
  if (outcome !== 'ok' || completedAt === null)
    return { at: invokedAt, node, what: phrase('seen.unanswered', { node, call }) };
  const values = { node, call, result: resultText(made) ?? 'OK', seconds: microsAsSeconds(invokedAt, 3) };
  return { at: completedAt, node, event: completedBy, what: phrase('seen.call', values) };
};

/** The commands in a part of a replication stream. */
export const streamText = (chunk: string): Phrase | string =>
  chunk.startsWith('*') ? new MessageDecoder([]).decode({}, chunk) : phrase('seen.fragment');
