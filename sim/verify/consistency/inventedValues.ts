/**
 * Checks the final values of keys against the clients' calls: every value and element was written by some client, and
 * no counter exceeds the sum of all increments.
 */
import type { Bytes } from '../../../engine/index.ts';
import type { Call } from '../../world/client/call.ts';
import type { History } from '../../world/client/history.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { FINAL_READER } from './keyHistories.ts';
import { grouped } from './model.ts';
import { elementOf, itemsOf, valueWritten } from './models.ts';
import { bytesText } from '../../base/text/bytesText.ts';

/**
 * Returns the first value that no client wrote (`problem`) and the number of keys checked (`compared`). Skips the keys
 * whose writes the write ledger tracks one by one, and the keys that a plan step changed (`isChanged`).
 */
export const inventedValues = (
  history: History,
  isChanged: (key: Bytes) => boolean = () => false,
): { readonly problem: Phrase | null; readonly compared: number } => {
  const followed = new Set(history.operations.filter(({ kind }) => kind !== 'command').map(({ key }) => key));
  let compared = 0;
  for (const [key, calls] of grouped(history.calls, (call) => call.key)) {
    const found = calls.find(({ client, what }) => client === FINAL_READER && what === 'read');
    if (found === undefined || followed.has(key) || isChanged(key)) continue;
    compared++;
    const problem = problemOf(
      found,
      calls.filter(({ outcome }) => outcome !== 'failed'),
    );
    if (problem !== null) return { problem, compared };
  }
  return { problem: null, compared };
};

const problemOf = ({ key: bytes, model, result }: Call, calls: readonly Call[]): Phrase | null => {
  const key = bytesText(bytes);
  switch (model) {
    case 'register':
      return result === null || calls.some((call) => valueWritten(call) === result)
        ? null
        : phrase('values.nobodyWrote', { key, value: bytesText(String(result)) });
    case 'queue': {
      const pushed = new Set(calls.filter(({ what }) => what === 'push').map(elementOf));
      const unknownElement = itemsOf(result).find((item) => !pushed.has(item));
      return unknownElement === undefined
        ? null
        : phrase('values.nobodyPushed', { key, element: bytesText(unknownElement) });
    }
    case 'counter': {
      const most = calls.reduce((sum, { what, argument }) => sum + (what === 'increment' ? Number(argument) : 0), 0);
      return Number(result ?? 0) <= most
        ? null
        : phrase('values.tooMuch', { key, value: bytesText(String(result)), most });
    }
    default:
      return null;
  }
};
