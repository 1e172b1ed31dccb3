/** Checks that the decoded domain events agree with the servers' logs, which are the only source on real servers. */
import { describe, expect, test } from 'vitest';
import type { DomainEvent } from '../../../../../sim/world/events/domainEvent.ts';
import { NoteDecoder } from '../../../../../sim/world/events/noteDecoder.ts';
import { runScenario } from '../../../../../sim/index.ts';
import { domainEventsOf } from '../../../../../viz/model/mechanism/domainEvents.ts';
import { Recording } from '../../../../../viz/model/recording.ts';
import { resolvedScenario } from '../../../resolvedScenario.ts';

const isOfSentinel = (kind: string) => (event: DomainEvent) => event.kind === kind && event.monitored !== undefined;
const isOfNode = (kind: string) => (event: DomainEvent) => event.kind === kind && event.monitored === undefined;
const isPromotion = (event: DomainEvent) => event.kind === 'role' && event.change === 'promoted';

type Rows = readonly (readonly [line: RegExp, isEvent: (event: DomainEvent) => boolean])[];

const OF_REPLICATION: Rows = [
  [/^Full resync from /, isOfNode('syncBegan')],
  [/sync: Flushing old data/, isOfNode('discarded')],
  [/sync: Finished with success/, (event) => event.kind === 'synced' && event.isFull],
];

const OF_SENTINEL: Rows = [
  [/^\+sdown /, isOfSentinel('suspected')],
  [/^-sdown /, isOfSentinel('cleared')],
  [/^\+odown /, isOfSentinel('agreed')],
  [/^\+try-failover /, isOfSentinel('candidate')],
  [/^\+vote-for-leader /, isOfSentinel('voted')],
  [/^\+elected-leader /, isOfSentinel('elected')],
  [/^\+selected-slave /, isOfSentinel('selected')],
  [/^\+switch-master /, isOfSentinel('switched')],
  [/^MASTER MODE enabled/, isPromotion],
  [/^Before turning into a replica/, (event) => event.kind === 'role' && event.change === 'demoted'],
];

const OF_CLUSTER: Rows = [
  [/^Marking node .* as failing/, isOfNode('failed')],
  [/^Starting a failover election/, isOfNode('candidate')],
  [/^Failover auth granted/, isOfNode('voted')],
  [/^Failover election won/, isOfNode('elected')],
  [/^Failover election won/, isPromotion],
];

const observe = (name: string) => {
  const recording = new Recording();
  runScenario(resolvedScenario(name), 1, { sink: recording });
  const lines = [...recording.detailed()]
    .filter(([row]) => recording.kindName(row) === 'log')
    .map(([row, { message }]) => ({ node: recording.nodeName(row), message: String(message) }));
  return { lines, events: domainEventsOf(recording) };
};

describe('domain events compared with server logs', () => {
  test.each([
    ['sentinel/primary-isolated', OF_SENTINEL],
    ['cluster/minority-partition', OF_CLUSTER],
  ])("in %s, each decoded failover or replication event matches a line in the same server's log", (name, rows) => {
    const { lines, events } = observe(name);
    for (const [line, isEvent] of [...rows, ...OF_REPLICATION]) {
      const logged = lines.filter(({ message }) => line.test(message)).map(({ node }) => node);
      expect(logged.length, String(line)).toBeGreaterThan(0);
      expect(
        events.filter(isEvent).map(({ node }) => node),
        String(line),
      ).toEqual(logged);
    }
  });
});

test('a broken replication link is decoded as syncFailed during a full sync, and as linkLost afterwards', () => {
  const decoder = new NoteDecoder(() => null);
  const kinds: string[] = [];
  decoder.subscribe(({ kind }) => kinds.push(kind));
  for (const state of ['handshake', 'transfer', 'connect', 'transfer', 'connected', 'connect'] as const)
    decoder.dataNote({ node: 'n1', atMs: 0, event: 1 }, { kind: 'sync', state, detail: '', because: [] });
  expect(kinds).toEqual(['connecting', 'syncBegan', 'syncFailed', 'syncBegan', 'linked', 'linkLost']);
});
