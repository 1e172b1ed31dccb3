/**
 * The problems of a check in SARIF, for code scanning.
 *
 * Source: OASIS, "Static Analysis Results Interchange Format (SARIF) Version 2.1.0"; GitHub, "SARIF support for code
 * scanning".
 */
import { createHash } from 'node:crypto';
import { escapeControls } from '../../node/io/language.ts';
import { type Diagnostic, OTHER_RULES, findingTextInEnglish } from './diagnostics.ts';
import type { Location } from './locations.ts';
import { STDIN_NAME } from './standardInput.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';

const SCHEMA = 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json';

/**
 * Returns the SARIF level. Only problems that fail the check get `error`, because code scanning fails a pull request on
 * any error, even a suppressed one.
 */
const levelOf = ({ fails, severity, judged }: Diagnostic): string =>
  fails ? 'error' : severity === 'low' || (judged?.accepted ?? null) !== null ? 'note' : 'warning';

/**
 * Returns stable fingerprints for an alert. GitHub code scanning reads only `primaryLocationLineHash`. If that is
 * missing, GitHub's upload action hashes the text at the alert's location, so editing that text would reopen a
 * dismissed alert.
 */
const fingerprintsOf = ({ rule, subject, locations: [{ file }] }: Diagnostic): object => {
  const hash = createHash('sha256')
    .update(JSON.stringify([rule, subject, file]))
    .digest('hex');
  return { 'faultline/v1': hash, primaryLocationLineHash: hash };
};

/** Builds a SARIF message. Escapes brackets and braces, since `[text](target)` is a link and `{0}` a placeholder. */
const message = (text: string): { readonly text: string } => ({
  text: escapeControls(text)
    .replace(/[[\]]/g, '\\$&')
    .replace(/\{\d+\}/g, '{$&}'),
});

/** Returns the URI of a file. Standard input becomes `stdin`, because code scanning requires a path. */
const uriOf = (file: string): string =>
  file === STDIN_NAME ? 'stdin' : file.split('/').map(encodeURIComponent).join('/');

const locationOf = ({ file, line }: Location): object => ({
  physicalLocation: { artifactLocation: { uri: uriOf(file), uriBaseId: '%SRCROOT%' }, region: { startLine: line } },
});

const ruleOf = (diagnostic: Diagnostic): object => {
  const { rule: id, judged } = diagnostic;
  const description =
    judged === undefined
      ? OTHER_RULES[id as keyof typeof OTHER_RULES]
      : findingTextInEnglish(judged.finding, judged.finding.says);
  const help =
    judged === undefined
      ? `Run \`${FAULTLINE} check\` for the full report.`
      : `Run \`${FAULTLINE} check\` for the evidence and the fix. To accept the finding, list ${id} with a reason under accept.findings in faultline.yaml.`;
  const title = id.replaceAll('-', ' ').replace(/^./, (first) => first.toUpperCase());
  return {
    id,
    name: title.replace(/ (.)/g, (_, first: string) => first.toUpperCase()),
    shortDescription: { text: judged === undefined ? description : title },
    fullDescription: message(description),
    help: { text: help },
    defaultConfiguration: { level: levelOf(diagnostic) },
    properties: { tags: ['reliability', 'redis'] },
  };
};

const resultOf = (diagnostic: Diagnostic, ruleIndex: number): object => {
  const { rule, severity, locations, fails, judged } = diagnostic;
  const [first, ...others] = locations;
  const accepted = judged?.accepted ?? null;
  return {
    ruleId: rule,
    ruleIndex,
    level: levelOf(diagnostic),
    message: message(diagnostic.message),
    locations: [locationOf(first)],
    ...(others.length === 0 ? {} : { relatedLocations: others.map((place, id) => ({ id, ...locationOf(place) })) }),
    partialFingerprints: fingerprintsOf(diagnostic),
    ...(accepted === null
      ? {}
      : { suppressions: [{ kind: 'external', status: 'accepted', justification: escapeControls(accepted) }] }),
    properties: { severity, failsCheck: fails },
  };
};

/** Renders the diagnostics as a SARIF log. `version` is Faultline's version. */
export const sarifText = (diagnostics: readonly Diagnostic[], version: string): string => {
  const firsts = diagnostics.filter(
    ({ rule }, index) => diagnostics.findIndex((diagnostic) => diagnostic.rule === rule) === index,
  );
  const results = diagnostics.map((diagnostic) =>
    resultOf(
      diagnostic,
      firsts.findIndex(({ rule }) => rule === diagnostic.rule),
    ),
  );
  const tool = { driver: { name: 'Faultline', version, rules: firsts.map(ruleOf) } };
  return JSON.stringify({ $schema: SCHEMA, version: '2.1.0', runs: [{ tool, results }] }, null, 2);
};
