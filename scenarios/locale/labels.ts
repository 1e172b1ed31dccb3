/** How the command shows values that reports store. The values are part of the JSON formats, so they cannot be reworded. */
export const LABELS: Readonly<Record<string, string>> = {
  'its sentinel ended': 'leader sentinel exited',
  'its node ended': 'node exited',
  serves: 'serving',
  'at once': 'simultaneously',
  'one by one': 'one at a time',
  'leading sentinel': 'leader sentinel',
  'every world': 'any deployment',
  'named alone': 'when listed',
  cells: 'cases',
  'no answer': 'no reply',
  'no answer in time': 'timed out',
  'no connection in time': 'connection timed out',
  'given up': 'abandoned',
};
