/** Generates `docs/reference/incidents.md`. The same incidents always give the same text. */
import type { Incident } from '../../../scenarios/catalog/incidents/incident.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';

const HEAD = `# Public reports as scenarios

Each of these incidents was reported publicly. Its scenario reproduces it as Redis 7.0.15 behaves, or shows that it has been fixed. CI checks
the scenario's expectations. This page is generated from \`scenarios/catalog/incidents\`. The [bugs that Faultline has found](found-bugs.md) have their own page.
`;

const TODAY: Readonly<Record<Incident['today'], string>> = {
  shown: 'Redis 7.0.15 behaves the same way.',
  mended: 'This has since been fixed; the scenario shows the current behaviour.',
  remedy: 'Redis 7.0.15 has no such option.',
};

export const incidentsPage = (incidents: readonly Incident[]): string => [HEAD, ...incidents.map(section)].join('\n');

const section = ({ scenario, reports, says, today, notes = [] }: Incident): string =>
  [
    `## \`${scenario.name}\``,
    `${says} ${TODAY[today]}`,
    `**${scenario.teaches}**`,
    ...notes,
    `${reports.map((report) => `<${report}>`).join(', ')}. To reproduce: \`${FAULTLINE} run ${scenario.name}\`.`,
  ]
    .map((paragraph) => `${paragraph}\n`)
    .join('\n');
