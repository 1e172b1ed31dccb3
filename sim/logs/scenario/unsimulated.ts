/** Which failures of primaries a scenario can repeat. */
import type { Phrase } from '../../../engine/core/message.ts';
import { said } from '../../../engine/core/said.ts';
import { isKind } from '../history/logEvent.ts';
import type { PrimaryIncident } from '../incidents/primaryIncident.ts';

/** Whether the logs show a failure with its consequences. */
export const hasScenario = ({ incident }: PrimaryIncident): boolean => incident.loss !== undefined;

/** Its fault, if no step of a plan has that effect. */
export const unsimulated = ({ incident, episode: { events }, fault }: PrimaryIncident): Phrase | null => {
  const { text = '' } = (fault === 'diskError' && events.find(isKind('MISCONF'))) || {};
  if (text.includes(': ') && !text.includes('No space left')) return said`the error "${text}"`;
  if (incident.statements.some(({ kind, basis }) => kind === 'wrongRole' && basis === 'advice'))
    return said`a primary that restarts as a replica`;
  const hasFailedStart = events.some(({ kind }, index) => kind === 'crashed' && events[index - 1]?.kind === 'starting');
  return hasFailedStart && incident.successor === undefined ? said`a start that fails` : null;
};
