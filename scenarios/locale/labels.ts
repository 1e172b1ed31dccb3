/**
 * Display labels for values that reports store. The values themselves are part of JSON formats, traces or digests, so
 * they cannot be reworded.
 */
export const LABELS: Readonly<Record<string, string>> = {
  'its sentinel ended': 'leader sentinel exited',
  'its node ended': 'node exited',
  serves: 'serving',
  'at once': 'simultaneously',
  'one by one': 'one at a time',
  'leading sentinel': 'leader sentinel',
  'every world': 'any deployment',
  'named alone': 'when listed',
  'why.detail.byHand': 'manual',
  'why.detail.doubted': 'it was never marked FAIL',
  '{0} apart': '{0} on separate machines',
  '{0} beside': '{0} on the same machines',
  'a lone node': 'a single node',
  'no answer': 'no reply',
  'no answer in time': 'timed out',
  'no connection in time': 'connection timed out',
  'given up': 'abandoned',
};
