/** Checks the evidence of violations and the decoded messages against the trace records, as an independent source. */
import { expect, test } from 'vitest';
import type { Note } from '../../engine/index.ts';
import { operationText } from '../../sim/world/client/operationText.ts';
import { type ResolvedScenario, type RunOptions, runScenario } from '../../sim/index.ts';
import { MessageDecoder } from '../../sim/world/trace/messageDecoder.ts';
import type { TraceRecord } from '../../sim/base/time/traceEvent.ts';
import { fewerInCi } from '../support/tiers.ts';
import { MUTANTS } from '../tools/mutants/table.ts';
import { resolvedScenario } from './resolvedScenario.ts';
import { shrunkFailure } from '../tools/mutants/shrunkFailure.ts';

const traced = (scenario: ResolvedScenario, seed: number, options: RunOptions = {}) => {
  const decoder = new MessageDecoder([]);
  const records: (TraceRecord & { text: string; note: Note | undefined })[] = [];
  const record = ({ payload = '', ...one }: TraceRecord) => {
    const text = one.kind === 'segment' ? decoder.decode(one.detail ?? {}, payload) : '';
    records.push({ ...one, text, note: one.detail?.['note'] as Note | undefined });
  };
  return { records, report: runScenario(scenario, seed, { ...options, sink: { record } }) };
};

/** For each evidence message code: the kind of instrumentation event that confirms it, then the fields to compare. */
const NOTES: Readonly<Record<string, readonly string[]>> = {
  'seen.votes': ['vote', 'epoch'],
  'seen.wins': ['leader', 'epoch', 'votes', 'known'],
  'seen.stands': ['cluster', 'epoch'],
  'seen.standsStale': ['cluster'],
  'seen.epochs': ['epoch', 'current', 'config'],
  'seen.selectsPriority': ['selected', 'priority'],
  'seen.executes': ['write'],
  'seen.executesAlone': ['write'],
  'seen.executesCopied': ['write'],
  'seen.applies': ['stream'],
  'seen.digestAfter': ['stream'],
  'seen.forks': ['history'],
  'seen.continues': ['history'],
  'seen.restartsWithout': ['history'],
  'seen.loads': ['history'],
  'seen.claims': ['slots'],
};

test.each(fewerInCi(MUTANTS, { every: 19 }))(
  'each violation that $bug causes has evidence that is in the trace',
  (mutant) => {
    const [{ scenario, seed }, { own, bug }] = [shrunkFailure(mutant, 1), mutant];
    const { records, report } = traced(scenario, seed, { ...own, bugs: [bug] });
    const violated = report.verdicts.filter(({ verdict }) => verdict === 'violated');
    expect(violated.filter(({ violation }) => violation === undefined)).toEqual([]);
    const events = violated.flatMap(({ violation }) => violation?.events ?? []);
    expect(events.length).toBeGreaterThan(0);
    for (const { atMs, node, event, text, phrase: { code = '', values = {} } = {} } of events) {
      const at = Math.round(atMs * 1000);
      expect(records[event - 1]?.at ?? 0, text).toBeLessThanOrEqual(at);
      if (code === 'seen.counts') {
        const read = records.filter(
          (one) => one.id >= event && one.at <= at && one.node === node && one.detail?.['from'] === values['voter'],
        );
        expect(read.map((one) => one.text).join(), text).toContain(
          `FAILOVER_AUTH_ACK epoch=${String(values['epoch'])}`,
        );
      }
      const [kind, ...names] = NOTES[code] ?? [];
      if (kind === undefined) continue;
      const notes = records.filter((one) => one.at === at && one.node === node).map(({ note }) => note);
      expect(notes, text).toContainEqual(
        expect.objectContaining({ kind, ...Object.fromEntries(names.map((name) => [name, values[name]])) }),
      );
    }
  },
);

test.each([
  [
    'incrementNotLoaded',
    /acknowledges.*appendfsync \w+, and has (not )?reported.*(killed|power|exited).*starts again, without the write/,
  ],
  ['syncLost', /acknowledges.*lost power.*starts/],
])('the evidence for the bug %s shows the process ending and restarting without the write', (bug, sentences) => {
  const { scenario, seed, caughtBy } = MUTANTS.find((one) => one.bug === bug) ?? expect.fail();
  const { violation } =
    runScenario(scenario, seed, { bugs: [bug] }).verdicts.find(({ name }) => name === caughtBy) ?? {};
  expect(violation?.events.map(({ text }) => text).join(' ')).toMatch(sentences);
});

test.each(fewerInCi(['sentinel/minority-primary', 'cluster/minority-partition', 'lessons/split-brain'], 1))(
  'each lost write of %s lists exactly the servers that received its command',
  (name) => {
    const { records, report } = traced(resolvedScenario(name), 1);
    const receivers = new Map<string, Set<string>>();
    for (const { text, node, detail } of records)
      for (const command of detail?.['dropped'] !== undefined ? [] : text.split('; '))
        receivers.set(command, (receivers.get(command) ?? new Set<string>()).add(node));
    expect(report.ledger.lostWrites.length).toBeGreaterThan(10);
    for (const { operation, node, execution, client, acknowledgedEvent = 0 } of report.ledger.lostWrites) {
      const command = operationText(operation);
      expect(records[(execution?.event ?? 0) - 1]).toMatchObject({ node, text: command });
      expect(records[acknowledgedEvent - 1]).toMatchObject({ node: client, detail: { from: node } });
      expect(receivers.get(command), command).toEqual(new Set([node, ...(execution?.copies ?? [])]));
    }
  },
);

test.each([
  ['sentinel/chaos', /^hello from=\S+ epoch=\d/, /^vote=\w{40} epoch=\d/],
  ['cluster/chaos', /^PONG epoch=\d/, /^FAIL epoch=\d+ node=\w{40}/],
])('every message of %s is decoded, and each vote follows a request of its epoch', (name, ...kinds) => {
  const { records } = traced({ ...resolvedScenario(name), durationMs: 30_000, settlingMs: 10_000 }, 1);
  const texts = records.filter(({ kind, b }) => kind === 'segment' && b > 0).map(({ text }) => text);
  expect(texts.filter((text) => /^$|\\u0000|\\r|bus type|undefined|\uFFFD/.test(text)).slice(0, 3)).toEqual([]);
  for (const kind of [...kinds, /RDB/, /^PSYNC /])
    expect(
      texts.some((text) => kind.test(text)),
      String(kind),
    ).toBe(true);
  const votes = records.flatMap(({ note, node, id }) =>
    note?.kind === 'vote' && note.voter !== note.candidate ? [{ ...note, node, id }] : [],
  );
  expect(votes.length).toBeGreaterThan(0);
  for (const { epoch, node, id, candidate } of votes) {
    const request = new RegExp(`(FAILOVER_AUTH_REQUEST|candidate=${candidate}|vote=${candidate}) epoch=${epoch}\\b`);
    expect(records.slice(0, id).some((one) => one.node === node && request.test(one.text))).toBe(true);
  }
});
