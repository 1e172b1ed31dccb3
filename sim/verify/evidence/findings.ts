/**
 * Splits and joins the problems (findings) in a violated invariant's message, and derives keys by which the same
 * problem is recognised across runs and server builds.
 */
import { type Phrase, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';
import { type CheckResult, resultOf } from '../check.ts';

/** The maximum number of different kinds of problem that one invariant's result lists. */
const KINDS_MAX = 16;
const DIRECTIVE = /^>>> '((?:sentinel )?[^\s']*)/;
const ASSERTION = /^(\S+):\d+ (.* is not true)$/;

/** Returns the value of a message's placeholder `name`, converting a number to a string. */
export const partOf = ({ values }: Phrase, name: string): Wording => {
  const value = values[name] ?? '';
  return typeof value === 'number' ? String(value) : value;
};

/** Splits a message that `severalFindings` joined into its findings. Any other message is a single finding. */
export const findingsIn = (message: Wording): readonly Wording[] =>
  typeof message !== 'string' && message.code === 'found.several'
    ? [...findingsIn(partOf(message, 'first')), partOf(message, 'second')]
    : [message];

/**
 * Returns the part of a server's log line that is the same in every run. For a failed assertion, it keeps the file and
 * the expression, and removes the line number, which changes between builds. From other lines, it removes quoted text,
 * numbers and the advice to run a repair tool.
 */
const patternOf = (line: string): string => {
  if (ASSERTION.test(line)) return line.replace(ASSERTION, '$1 $2');
  if (line.startsWith('crashed by signal')) return line;
  return line
    .replace(/: make a backup.*/, '')
    .replace(/(?<!\w)(?:'[^']*'|"[^"]*"?)|[\w.+-]*\d[\w.+-]*/g, '')
    .replace(/[\s.]+/g, ' ')
    .trim();
};

/**
 * Returns a grouping key for a message about a Redis key or a server's exit, or null for other messages. It ignores
 * node names, key names and data, but includes the Redis type if the message has one.
 */
export const kindOf = (finding: Wording): string | null => {
  if (typeof finding === 'string') return null;
  const { code, values } = finding;
  const by = (name: string): string => {
    const part = partOf(finding, name);
    return `${code}(${typeof part === 'string' ? patternOf(part) : kindOf(part)})`;
  };
  switch (code) {
    case 'found.more':
    case 'both':
      return kindOf(partOf(finding, 'first'));
    case 'stall.unproven':
      return kindOf(partOf(finding, 'detail'));
    case 'exit.crashed':
    case 'exit.rejected':
      return by('reason');
    case 'exit.inFunction':
      return `${by('line')} ${String(values['name'])}`;
    case 'exit.rejects':
      return by('line');
    case 'exit.rejectsBecause':
      return `${by('why')} ${DIRECTIVE.exec(String(values['line']))?.[1] ?? ''}`;
    default:
      return 'key' in values ? `${code}(${String(values['type'] ?? '')})` : null;
  }
};

/**
 * Returns a fallback key for grouping similar messages, built from their nested message codes and `type` values. Of two
 * joined messages, only the first is used.
 */
const shapeOf = (finding: Wording): string => {
  if (typeof finding === 'string') return finding;
  if (finding.code === 'both') return shapeOf(partOf(finding, 'first'));
  const parts = Object.entries(finding.values).filter(([name, value]) => name === 'type' || typeof value === 'object');
  return `${finding.code}(${parts.map(([name]) => shapeOf(partOf(finding, name))).join()})`;
};

/** Returns a `violated` result that lists the first problem of each kind, so that one bug does not hide another. */
export const severalFindings = (findings: readonly Wording[], comparisons: number): CheckResult => {
  const kinds = new Map<string, { readonly first: Wording; readonly count: number }>();
  for (const finding of findings) {
    const kind = kindOf(finding) ?? shapeOf(finding);
    const known = kinds.get(kind);
    kinds.set(kind, known === undefined ? { first: finding, count: 0 } : { ...known, count: known.count + 1 });
  }
  const detail = [...kinds.values()]
    .slice(0, KINDS_MAX)
    .map((one) => (one.count === 0 ? one.first : phrase('found.more', one)))
    .reduce((first, second) => phrase('found.several', { first, second }));
  return resultOf('violated', detail, comparisons);
};

/** Simplifies a finding for display, removing invariant names and the count of a server's start attempts. */
export const plainFinding = (finding: Wording): Wording => {
  if (typeof finding === 'string') return finding;
  const first = partOf(finding, 'first');
  if (finding.code === 'found.more' && typeof first !== 'string' && first.code === 'exit.rejected') return first;
  const stalls = stallsIn(finding);
  return stalls.length === 0 ? finding : phrase('stall.noRecovery', { detail: joinMessages(stalls) });
};

const stallsIn = (message: Wording): readonly Wording[] => {
  if (typeof message === 'string') return [];
  if (message.code === 'both') return ['first', 'second'].flatMap((name) => stallsIn(partOf(message, name)));
  return message.code === 'stall.unproven' ? [partOf(message, 'detail')] : [];
};
