/** `docs/reference/findings.md`: the rules of `check`. */
import {
  FINDING_SEVERITIES,
  type FindingRule,
  type FindingSeverity,
} from '../../../scenarios/check/findings/finding.ts';
import { FINDING_RULES } from '../../../scenarios/check/findings/findingRules.ts';
import { code, page, pageHead, table } from './markdown.ts';

const SEVERITIES: Readonly<Record<FindingSeverity, string>> = {
  critical: 'A routine event, such as a restart, loses the dataset.',
  high: 'One fault causes a lasting outage or an unbounded loss.',
  medium: 'Failover is absent by design, slow or needless, or the server is unprotected.',
  low: 'The harm needs a rare sequence of events.',
};

const rulesTable = (rules: readonly FindingRule[]): string =>
  table(
    ['id', 'severity', 'meaning', 'fix'],
    FINDING_SEVERITIES.flatMap((level) => rules.filter(({ severity }) => severity === level)).map(
      ({ id, severity, meaning, fix }) => [code(id), severity, meaning, fix],
    ),
  );

export const findingsPage = (): string =>
  page([
    ...pageHead('Findings', 'the rules of `check`'),
    '`check` reports a finding only if a simulated run demonstrates it. [fixes.md](fixes.md) explains how fixes are verified and rolled out, ' +
      'and [ci.md](ci.md) how to accept a finding.',
    '## Severity',
    '`--fail-on SEVERITY` fails the check if an unaccepted finding has at least that severity.',
    table(
      ['severity', 'meaning'],
      FINDING_SEVERITIES.map((severity) => [code(severity), SEVERITIES[severity]]),
    ),
    '## Configuration',
    rulesTable(FINDING_RULES.filter(({ dependsOnSpeeds }) => dependsOnSpeeds !== true)),
    '## Production size',
    'These need a declared size ([sizing.md](../guides/sizing.md)). A finding that appears only at half the assumed speeds has low severity.',
    rulesTable(FINDING_RULES.filter(({ dependsOnSpeeds }) => dependsOnSpeeds === true)),
  ]);
