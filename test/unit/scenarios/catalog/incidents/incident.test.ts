/** Tests the incident catalogue's names, links and descriptions, and the manual page generated from it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { incidentsPage } from '../../../../tools/reference/incidentsPage.ts';
import { incidents, scenarios } from '../../../../../scenarios/index.ts';

const PAGE = new URL('../../../../../docs/reference/incidents.md', import.meta.url);

describe('incidents', () => {
  const named = incidents.map((incident) => [incident.scenario.name, incident] as const);

  test.each(named)('%s is in the catalogue, and links to its public report', (name, incident) => {
    expect(name).toMatch(/^incidents\/[a-z0-9-]+$/);
    expect(scenarios).toContain(incident.scenario);
    expect(incident.reports.length).toBeGreaterThan(0);
    for (const report of incident.reports) {
      expect(report).toMatch(
        /^https:\/\/(?:github\.com\/[\w.-]+\/[\w.-]+\/(?:issues|pull)\/\d+|aphyr\.com\/posts\/[\w-]+)$/,
      );
    }
    expect(incident.says).toMatch(/\.$/);
    expect(incident.says).not.toBe(incident.scenario.teaches);
    // A scenario without expectations would not show that it reproduces the incident.
    const { verdicts, ...bounds } = incident.scenario.expects;
    expect(Object.keys(verdicts).length + Object.keys(bounds).length).toBeGreaterThan(1);
  });

  test('the incidents cover the ten required reports, and at least four more', () => {
    const links = incidents.flatMap(({ reports }) => reports).join(' ');
    const asked = [
      '283-jepsen-redis',
      'redis/issues/6062',
      'redis/issues/2989',
      'redis/issues/3697',
      'redis/issues/6424',
      'redis/issues/6434',
      'redis/issues/2087',
      'charts/issues/5418',
      'redis-operator/issues/97',
      'redis/issues/6771',
    ];
    expect(asked.filter((one) => !links.includes(one))).toEqual([]);
    expect(new Set(links.split(' ')).size).toBeGreaterThanOrEqual(asked.length + 4);
  });

  test('docs/reference/incidents.md is up to date (FAULTLINE_GOLDEN=write regenerates it)', () => {
    const page = incidentsPage(incidents);
    if (process.env['FAULTLINE_GOLDEN'] === 'write') writeFileSync(PAGE, page);
    expect(readFileSync(PAGE, 'utf8')).toBe(page);
  });
});
