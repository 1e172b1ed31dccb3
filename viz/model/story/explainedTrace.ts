/**
 * Explains a run for which only the trace is available. Node addresses are unknown, so the explanation is less
 * detailed.
 */
import { withExplanation } from '../../../sim/analysis/story/explanation.ts';
import { MilestoneLog } from '../../../sim/analysis/story/milestones.ts';
import { domainEventsOf } from '../mechanism/domainEvents.ts';
import type { PlayedRun } from '../play.ts';

/** The data node events that can be explained without knowing another node's name. */
const SELF_CONTAINED: readonly string[] = ['role', 'synced', 'ended'];

export const explainedTrace = (played: PlayedRun): PlayedRun => {
  const { scenario, recording, report } = played;
  const sentinels = new Set(scenario.topology.processes.flatMap(({ name, kind }) => (kind === 'sentinel' ? name : [])));
  const milestones = new MilestoneLog();
  for (const event of domainEventsOf(recording))
    if (sentinels.has(event.node) || SELF_CONTAINED.includes(event.kind)) milestones.add(event);
  return { ...played, report: withExplanation(scenario, { milestones }, report) };
};
