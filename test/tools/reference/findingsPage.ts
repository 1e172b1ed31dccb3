/** Generates `docs/reference/findings.md` from the finding rules of `check`. */
import {
  FINDING_SEVERITIES,
  type FindingRule,
  type FindingSeverity,
} from '../../../scenarios/check/findings/finding.ts';
import { FINDING_RULES } from '../../../scenarios/check/findings/findingRules.ts';
import { code, page, pageHead, table } from './markdown.ts';

const SEVERITIES: Readonly<Record<FindingSeverity, string>> = {
  critical: 'A crash, a restart, an update or a power loss of one machine loses a minute of writes or more.',
  high: 'Such a fault loses over 5 s of writes, or another loses a minute; or writes do not recover while a fault lasts.',
  medium: 'Writes fail for over 30 s; failover is absent by design or needless; or the server is unprotected.',
  low: 'Writes fail for over 15 s, or over 5 s of them are lost; or the harm needs two faults or a rare sequence.',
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
    '`--fail-on SEVERITY` fails the check if an unaccepted finding has at least that severity. A finding has the severity of the worst harm that it [covers](fixes.md#from-harm-to-finding), so the lists below give only the usual one.',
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
