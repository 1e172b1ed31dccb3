/** Analyses the logs of real outages, and compares the report with the known faults and the writers' own counts. */
import { describe, expect, test } from 'vitest';
import type { LogIncident, TimeBounds } from '../../../../../sim/inputs/logs/incidents/finding.ts';
import { bySeverity } from '../../../../../sim/inputs/logs/incidentLines.ts';
import { COLLECTORS, type CollectedFiles, analysed } from '../../../../gate/logs/collectors.ts';
import { outageFiles, outageLines, timeOf } from '../../../../support/outageLogs.ts';

const first = (files: CollectedFiles): LogIncident =>
  bySeverity(analysed(files).report.incidents)[0] ?? expect.fail('no incident');
const textsOf = ({ statements }: LogIncident) => statements.map(({ text }) => text);
const kindsOf = ({ statements }: LogIncident, topic: string) =>
  statements.filter((one) => one.topic === topic).map(({ kind, basis }) => `${basis} ${kind}`);
const only = (files: CollectedFiles, names: RegExp): CollectedFiles =>
  Object.fromEntries(Object.entries(files).filter(([name]) => names.test(name)));

const expectWithin = (bounds: TimeBounds | null | undefined, clock: string, widthMs: number) => {
  const { earliestMs, latestMs } = bounds ?? expect.fail('no bounds');
  expect(earliestMs).toBeLessThanOrEqual(timeOf(clock));
  expect(latestMs).toBeGreaterThanOrEqual(timeOf(clock));
  expect(Number(latestMs) - Number(earliestMs)).toBeLessThanOrEqual(widthMs);
};

describe('log analysis with the logs of all nodes', () => {
  test('the logs of a killed primary show its replacement and a loss of unknown size', () => {
    const incident = first(outageFiles('killed'));
    expect(incident).toMatchObject({ node: 'redis-a', successor: 'redis-c', loss: { extent: 'unknown' } });
    expectWithin(incident.outage?.began, '10:08:31.731', 500);
    expectWithin(incident.outage?.ended, '10:08:38.251', 2500);
    expect(kindsOf(incident, 'cause')).toEqual(['inferred killed']);
  });

  test('a paused primary is not mistaken for a killed one, and its loss has an upper bound', () => {
    const incident = first(outageFiles('paused'));
    expectWithin(incident.outage?.began, '10:09:49.126', 3000);
    expectWithin(incident.outage?.ended, '10:09:56.945', 2500);
    expect(kindsOf(incident, 'cause')).toEqual(['inferred notRestarted', 'unknown silent']);
    // The writer lost 205,520 bytes.
    expect(incident.loss).toEqual({ extent: 'bytes', bytesMax: 256_348 });
  });

  test("a replica's output buffer overflow is reported as a replication incident, not an outage", () => {
    const { incidents } = analysed(outageFiles('buffer')).report;
    expect(incidents).toMatchObject([{ kind: 'replication', node: 'redis-b' }]);
    expect(incidents[0]).not.toHaveProperty('outage');
    expect(textsOf(first(outageFiles('buffer'))).join(' ')).toMatch(
      /dropped a replica .* at 4 MB.* 8 full syncs.* at (?:3\.\d|4\.[0-3]) MB\/s/,
    );
  });

  test('the analysis finds that removed sentinels prevented a failover, and that all data was lost', () => {
    const incident = first(outageFiles('forgotten'));
    expectWithin(incident.outage?.began, '10:12:32.621', 500);
    expectWithin(incident.outage?.ended, '10:13:32.702', 500);
    expect(incident).toMatchObject({ loss: { extent: 'everything' } });
    expect(incident).not.toHaveProperty('successor');
    expect(textsOf(incident).join(' ')).toMatch(
      /3 of the 4 or more votes .* at least 6 sentinels.* sentinel-1, sentinel-2 and sentinel-3/,
    );
  });
});

describe.each(['killed', 'paused', 'buffer', 'forgotten'])('the logs of the outage "%s"', (name) => {
  const files = outageFiles(name);
  const expected = first(files);

  test('every statement of the analysis quotes its log lines accurately', () => {
    for (const { lines } of expected.statements) {
      expect(lines.length).toBeGreaterThan(0);
      for (const { file, line, text } of lines) expect(files[file]?.split('\n')[line - 1]).toContain(text);
    }
  });

  test.each(Object.keys(COLLECTORS))('the analysis is the same for logs in the format of %s', (collector) =>
    expect(textsOf(first(COLLECTORS[collector]?.(outageLines(name)) ?? {}))).toEqual(textsOf(expected)),
  );

  test('the analysis is the same for rotated log files that overlap', () => {
    const rotated = Object.entries(files).flatMap(([file, text]) => {
      const lines = text.split('\n');
      return [
        [file, lines.slice(12).join('\n')],
        [`${file}.1`, lines.slice(0, 15).join('\n')],
      ];
    });
    expect(textsOf(first(Object.fromEntries(rotated) as CollectedFiles))).toEqual(textsOf(expected));
  });

  test('the outage and loss are the same if all logs are pasted into one text', () => {
    const { outage, loss } = first({
      '<stdin>': Object.entries(files)
        .map(([file, text]) => `From ${file}:\n\n${text}`)
        .join('\n'),
    });
    expect({ outage, loss }).toEqual({ outage: expected.outage, loss: expected.loss });
  });
});

test('a log in another time zone is aligned with the other logs', () => {
  const files = outageFiles('paused');
  const { report } = analysed({
    ...files,
    'redis-c.log': files['redis-c.log']?.replaceAll(' 2026 10:', ' 2026 19:') ?? '',
  });
  expect(report.nodes.filter(({ clockAheadMs }) => clockAheadMs !== 0)).toMatchObject([
    { name: 'redis-c', clockAheadMs: 9 * 3_600_000 },
  ]);
  expect(report.incidents.map(textsOf)).toEqual(analysed(files).report.incidents.map(textsOf));
});

test('with only sentinel logs the cause is unknown, and the report names the log that is needed', () => {
  const incident = first(only(outageFiles('killed'), /sentinel/));
  expect(kindsOf(incident, 'cause')).toEqual(['unknown unreachable']);
  expect(textsOf(incident).join(' ')).toContain('The log of 127.0.0.1:21900');
  expectWithin(incident.outage?.began, '10:08:31.731', 3000);
  expectWithin(incident.outage?.ended, '10:08:37.148', 3000);
});

test('the logs before the fault have no incident', () => {
  const healthy = outageLines('killed').filter(({ ms }) => ms < timeOf('10:08:31'));
  expect(analysed(COLLECTORS['compose']?.(healthy) ?? {}).report.incidents).toEqual([]);
});
