/** Decides which logged failures of primaries a scenario can reproduce. */
import type { Phrase } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { isFailedStart, isKind } from '../history/logEvent.ts';
import type { PrimaryIncident } from '../incidents/primaryIncident.ts';

/** Whether the logs show enough of a primary's failure to infer a scenario: its data loss must have been assessed. */
export const hasScenario = ({ incident }: PrimaryIncident): boolean => incident.loss !== undefined;

/** Describes the incident's fault if no plan step can simulate it. Returns null otherwise. */
export const unsupportedFault = ({ incident, episode: { events }, fault }: PrimaryIncident): Phrase | null => {
  const { text = '' } = (fault === 'diskError' && events.find(isKind('MISCONF'))) || {};
  if (/: |by signal/.test(text) && !text.includes('No space left')) return said`the error "${text}"`;
  if (incident.statements.some(({ kind, basis }) => kind === 'wrongRole' && basis === 'advice'))
    return said`a primary that restarts as a replica`;
  if (incident.statements.some(({ kind }) => kind === 'ownReplica')) return said`a primary that replicates from itself`;
  return events.some(isFailedStart) && incident.successor === undefined ? said`a start that fails` : null;
};

/** Returns whether the logs show enough to suggest a scenario: the kind or the time of the fault, and its outcome. */
export const isWorthTrying = (found: PrimaryIncident, servers: number): boolean => {
  const { fault, incident } = found;
  const isKnown = fault !== 'unreachable' || (incident.outage?.began.earliestMs ?? null) !== null;
  return (
    hasScenario(found) &&
    unsupportedFault(found) === null &&
    isKnown &&
    (incident.outage?.ended !== null || servers > 1)
  );
};
