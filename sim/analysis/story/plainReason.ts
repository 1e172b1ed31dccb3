/**
 * Replaces the detail text of an explanation step with a plainer sentence. This is done where the normal text would
 * quote a terse message, or a key or value that a built-in client generated. The step still keeps the exact values, for
 * programs that read the report and as evidence.
 */
import { ENGLISH, type Phrase, type PhraseTable, phrase } from '../../base/text/phrase.ts';
import { duration } from '../../base/text/formatValues.ts';

type Value = Phrase['values'][string] | undefined;

const TEMPLATES: PhraseTable = ENGLISH;
/** The plan steps whose outcome, if it is a plain string, is a server's reply. */
const COMMANDS: readonly string[] = ['command', 'promote', 'follow'];
/** Matches the keys of built-in clients (`sim/world/client/work/keys.ts`) and probes. Only other keys are worth naming. */
const BUILT_IN_KEY = /^(?:set|register|shared|queue|counter|lock|multi):(?:\{.*\})?(?:[A-Z]\d*)?[\d:]*$|^probe:/;

/** Returns a plain sentence for a step's detail, or undefined if the step's normal detail should be used. */
export const plainReason = (code: string, values: Phrase['values']): Phrase | undefined => {
  const { outcome, nodes = 1, client = '', command, detail, began } = values;
  if (code === 'violated') return findingOf(detail);
  if (code === 'doomed' || code === 'doomed.only')
    return String(command).includes(` ${String(client)}:`) ? phrase('plain.wrote', { client }) : undefined;
  if (code === 'over' && typeof began === 'object') {
    const clause = ifKnown(`${began.code}.past`, began.values);
    return clause && phrase('plain.began', { clause });
  }
  return TEMPLATES[`story.${code}.why`]?.includes('{outcome}') ? outcomeOf(code, outcome, nodes) : undefined;
};

const ifKnown = (code: string, values: Phrase['values']): Phrase | undefined =>
  Object.hasOwn(TEMPLATES, code) ? { code, values } : undefined;

const outcomeOf = (code: string, outcome: Value, nodes: NonNullable<Value>): Phrase | undefined => {
  if (typeof outcome === 'string' && COMMANDS.includes(code))
    return outcome === 'OK'
      ? phrase('plain.accepted', { nodes })
      : phrase('plain.reply', { reply: outcome.replace(/\.$/, '') });
  if (typeof outcome !== 'object') return undefined;
  // A step whose targets had different outcomes gets no plain sentence, because its message does not say which target
  // had which.
  return ifKnown(`plain.${outcome.code}`, { ...outcome.values, nodes });
};

const findingOf = (finding: Value): Phrase | undefined => {
  if (typeof finding !== 'object') return undefined;
  const { code, values } = finding;
  const { key, staleMs, count = 0 } = values;
  if (code === 'slots.inARow') return findingOf(values['found']);
  if (code === 'found.more') {
    const first = findingOf(values['first']);
    return first && phrase('plain.more', { first, count });
  }
  if (key !== undefined && !BUILT_IN_KEY.test(String(key))) return undefined;
  return ifKnown(`plain.${code}`, { ...values, ...(staleMs !== undefined && { staleMs: duration(Number(staleMs)) }) });
};
