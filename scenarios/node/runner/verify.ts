/** Describes how two runs with the same seed differed. */
import { type Said, said } from '../../../engine/core/said.ts';
import type { Verification } from '../../../sim/index.ts';
import type { Arrival } from '../../../sim/model/results/recordings.ts';
import type { AppSpec } from '../runtime/spec.ts';
import { SourceMaps, modulesOf } from '../runtime/sourceMaps.ts';
import { userFrames } from '../runtime/userFrames.ts';
import { msAsSeconds } from '../../../engine/core/units.ts';

type Difference = Extract<Verification, { readonly equal: false }>;

const CALL_SHOWN_MAX = 200;

/** Returns the message for a non-deterministic run. `apps` are the applications that ran in it. */
export const describeDifference = (
  { firstDifference: { event, atMs, first, second }, appDifference = null }: Difference,
  apps: readonly AppSpec[] = [],
): Said => {
  if (appDifference === null)
    return said`not deterministic: event ${event} at ${seconds(atMs)} differs: first ${first}, then ${second}`;
  const { app, made } = appDifference;
  const sources = new SourceMaps(modulesOf(apps));
  const place = userFrames(made, (position) => sources.original(position))
    .map((frame) => `\n    at ${frame}`)
    .join('');
  const calls = said`not deterministic: ${app} behaved differently in two runs. At ${seconds(appDifference.atMs)}: first ${callText(appDifference.first)}, then ${callText(appDifference.second)}`;
  const hint = said`The application depends on something other than clocks, timers, seeded randomness and connections. Key pairs, signatures, native add-ons and garbage collection are the usual causes.`;
  return said`${calls}${place}\n  ${hint}`;
};

const seconds = (ms: number): Said => said`${msAsSeconds(ms, 3)} s`;

const callText = (call: Arrival | null): Said | string =>
  call === null ? said`nothing` : JSON.stringify(call.slice(1)).slice(0, CALL_SHOWN_MAX);
