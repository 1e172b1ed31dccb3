/**
 * Builds the evidence for a lost write: where it was executed, when it was acknowledged, which nodes had it, and how
 * each of them lost it.
 */
import { operationText } from '../../world/client/operationText.ts';
import type { CauseStep, EvidenceEvent, LostWrite, ViolationReport } from '../../model/report.ts';
import { type Phrase, phrase, renderMessage } from '../../base/text/phrase.ts';

const eventOf = (atMs: number, node: string, event: number, what: Phrase): EvidenceEvent => ({
  atMs,
  node,
  event,
  text: renderMessage(what),
  phrase: what,
});

const eventsOfLostCopy = ({
  atMs,
  node,
  event,
  what,
  phrase: wording,
  aof,
  restartedMs,
}: CauseStep): readonly EvidenceEvent[] => [
  ...(aof === undefined
    ? []
    : [
        eventOf(
          atMs,
          node,
          0,
          phrase(aof.isSynced ? 'seen.reportsSynced' : 'seen.reportsUnsynced', { node, policy: aof.policy }),
        ),
      ]),
  eventOf(atMs, node, event, phrase('seen.fate', { node, what: wording ?? what })),
  ...(restartedMs === undefined ? [] : [eventOf(restartedMs, node, 0, phrase('seen.restartsWithout', { node }))]),
];

export const lossEvidence = (write: LostWrite): ViolationReport => {
  const { client, node: server, execution, acknowledgedMs, acknowledgedEvent = 0, chain } = write;
  const command = operationText(write.operation);
  const copies = execution?.copies ?? [];
  const reply =
    server === undefined
      ? phrase('seen.neverExecuted', { node: client, command })
      : phrase('seen.acknowledged', { node: client, server, command });
  const events = [eventOf(acknowledgedMs, client, acknowledgedEvent, reply), ...chain.flatMap(eventsOfLostCopy)];
  if (server !== undefined && execution !== undefined) {
    const executes =
      copies.length === 0
        ? phrase('seen.executesAlone', { node: server, command })
        : phrase('seen.executesCopied', { node: server, command, copies: copies.join(', ') });
    events.unshift(eventOf(execution.atMs, server, execution.event, executes));
  }
  return {
    atMs: Math.max(...events.map(({ atMs }) => atMs)),
    nodes: [...new Set([...events.map(({ node }) => node), ...copies])],
    events: events.sort((left, right) => left.atMs - right.atMs),
  };
};
