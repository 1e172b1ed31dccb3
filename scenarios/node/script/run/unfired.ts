/** Fails a test whose `sim.atCommand` never met its command. Such a test would pass without having had its fault. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { InteractiveRun } from '../../../../sim/index.ts';
import { armedSteps } from '../../../../sim/run/live/steps.ts';

/** Returns the error for the first step that is still waiting for its command, or null if there is none. */
export const unfiredError = ({ world }: InteractiveRun): Error | null => {
  const [step] = armedSteps(world);
  if (step === undefined) return null;
  const { target, with: { command, fault, nth = 1 } = {} } = step.entry;
  const sent = world.applications.apps
    .filter(({ name }) => name === (target ?? name))
    .flatMap(({ works }) => works.shapes.map(({ title }) => title));
  const which = `${nth === 1 ? 'no command' : `fewer than ${String(nth)} commands`}${target === undefined ? '' : ` of '${target}'`}`;
  const others = [...new Set(sent)].slice(0, 8);
  return new ScenarioError(
    `sim.atCommand: the fault ${String(fault)} never began, because ${which} matched '${String(command)}' after the call.${others.length === 0 ? '' : ` The test's commands include ${others.join(', ')}.`}`,
  );
};
