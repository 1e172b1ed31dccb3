/** The messages between the sandbox page and its worker. */
import type { RunReport } from '../../sim/model/report.ts';
import type { Wording } from '../../sim/base/text/phrase.ts';
import type { Challenge } from '../model/sandbox/challenges.ts';
import type { Forecast } from '../model/sandbox/forecast.ts';
import type { MessageFault } from '../model/sandbox/sandbox.ts';
import type { Flight } from '../model/story/flights.ts';
import type { Frame } from '../model/sandbox/frame.ts';
import type { Condition } from '../model/sandbox/grade.ts';
import type { MirrorState } from '../model/sandbox/mirror.ts';
import type { SandboxOutcome } from '../model/sandbox/outcome.ts';
import type { SandboxAction, Script } from '../model/sandbox/script.ts';

export interface SandboxSnapshot {
  readonly frame: Frame;
  readonly script: Script;
}

/** The requests that the sandbox worker handles. Times are in simulated microseconds. */
export interface SandboxRequests {
  /** Validates a script, and starts a session with it. */
  open(script: unknown): SandboxSnapshot;
  pass(micros: number): SandboxSnapshot;
  goTo(micros: number): SandboxSnapshot;
  act(deed: SandboxAction): SandboxSnapshot;
  hinder(what: { readonly flight: Flight; readonly how: MessageFault }): SandboxSnapshot;
  /**
   * Simulates the given session ahead, to predict what happens if the user does nothing more. No session needs to be
   * open.
   */
  forecast(script: Script): Forecast;
  /** Ends a copy of the given session. No session needs to be open. */
  outcome(script: Script): SandboxOutcome;
  grade(challenge: Challenge): readonly Condition[];
  /** Catches up with the live deployment whose control API is at this address. */
  follow(url: string): { readonly frame: Frame; readonly state: MirrorState };
  /** The report that the live deployment's run would have if it ended now. */
  report(nothing: null): RunReport;
  /** The run with all its actions as a scenario file, and its seed. `reached` is the latest time that was shown. */
  scenario(reached: number): { readonly text: string; readonly seed: number };
}

export interface SandboxRequest {
  readonly id: number;
  readonly name: keyof SandboxRequests;
  readonly ask: unknown;
}

export type SandboxResponse = { readonly id: number } & ({ readonly answer: unknown } | { readonly failure: Wording });
