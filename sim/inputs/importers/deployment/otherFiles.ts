/**
 * Recognises files that users pass although they describe no deployment: logs, output of INFO, and texts in no
 * supported format. The error says what to pass instead.
 *
 * Source: serverLogRaw in Redis 2.8 to 8 and in Valkey, read for its formats; the documentation of INFO.
 */
import { Config, directiveProblem } from '../../../../engine/index.ts';
import type { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Said, said } from '../../../../engine/core/said.ts';
import { withoutPrompts } from '../pastedText.ts';
import { locatedError } from '../sourceLocation.ts';
import { type DeploymentFile, deploymentKind } from './deploymentFile.ts';
import { FORMATS, UNSUPPORTED_FORMAT } from '../formats.ts';

/** The maximum number of lines per file, and of characters per line, that are inspected. */
const LINES_MAX = 5000;
const COLUMNS_MAX = 400;

/** Patterns of server log lines. Each may follow a prefix from Compose, kubectl, journald or a log driver. */
const LOG_LINES: readonly RegExp[] = [
  /(?:\d:[XCSM]|\[\d+\]) (?:\d\d? \w{3} (?:\d{4} )?\d\d:\d\d:\d\d(?:\.\d{3})?|\d{4}-\d\d-\d\dT\S+|\d{13}) [.*#-] /,
  /\d:signal-handler \(\d+\) /,
  // Valkey's logfmt and JSON
  /\bpid=\d+ role=\S+ timestamp=|\\?"pid\\?": ?\d+, ?\\?"role\\?":/,
  // Syslog lines contain only the message, without the server's usual prefix.
  /\b(?:redis|valkey|sentinel)[\w.@-]*\[\d+\]: /,
  /(?:^|\s)[+-](?:[so]down|tilt|new-epoch|try-failover|switch-\w+|vote-for-leader) /,
  // Output of the setup scripts in Bitnami's images.
  /\b(?:redis|valkey)(?:-\w+)? \d\d:\d\d:\d\d\.\d\d /,
];

const INFO_LINES: readonly RegExp[] = [
  /(?:^|[\s"]|\\n)(?:redis_version|used_memory|connected_\w+|rdb_changes_since_last_save|total_commands_processed|sentinel_tilt|cluster_slots_assigned):\d/,
  /^\s*(?:role:[a-z]+\s*$|db\d+:keys=)/,
];

/**
 * Returns a specific error for a log, INFO output or plain text that failed to import, or null if the format may be
 * supported.
 */
export const refusalOfOtherFile = ({ file, text }: DeploymentFile): ScenarioError | null => {
  if (text.slice(0, COLUMNS_MAX).includes('\0'))
    return locatedError(
      { line: 1, key: 'file' },
      file,
      said`is binary, or UTF-16 without a byte-order mark; save it as UTF-8`,
    );
  const lines = withoutPrompts(text)
    .split(/\r\n?|\n/, LINES_MAX)
    .map((line) => line.slice(0, COLUMNS_MAX).replace(/\u001b\[[\d;]*m/g, ''));
  const refusal = (patterns: readonly RegExp[], message: Said): ScenarioError | null => {
    const index = lines.findIndex(
      (line) => !/^\s*#(?! [+-])/.test(line) && patterns.some((pattern) => pattern.test(line)),
    );
    return index < 0 ? null : locatedError({ line: index + 1, key: 'file' }, file, message);
  };
  // Skip Compose files and manifests, which may quote log or INFO lines, for example in a script.
  if (/^["']?(?:services|apiVersion)["']?:/m.test(text)) return null;
  return (
    refusal(LOG_LINES, said`is a log of Redis or Sentinel, which does not describe the deployment; pass ${FORMATS}`) ??
    refusal(
      INFO_LINES,
      said`is output of INFO, which does not describe the deployment; pass ${FORMATS}, and add a data node's INFO with --info to use its size and write rate`,
    ) ??
    (isPlainText({ file, text }, lines) ? locatedError({ line: 1, key: 'file' }, file, UNSUPPORTED_FORMAT) : null)
  );
};

/** Whether a file was treated as redis.conf only because no other format matched, and does not look like one. */
const isPlainText = (given: DeploymentFile, lines: readonly string[]): boolean => {
  if (deploymentKind(given) !== 'conf') return false;
  // Other programs have .conf files too, with blocks or sections.
  if (/\.conf\b/i.test(given.file)) return lines.some((line) => /^\s*(?:\}|\[[\w:. -]+\]|<\/\w+>)\s*$/.test(line));
  const config = new Config();
  const directives = lines.filter((line) => /^\s*[^\s#]/.test(line)).map((line) => line.trim().split(/\s+/));
  return (
    directives.length > 0 &&
    directives.every(
      (words) =>
        !/^(?:sentinel|include)$/i.test(words[0] ?? '') &&
        directiveProblem(config, words)?.startsWith('Bad directive') === true,
    )
  );
};
