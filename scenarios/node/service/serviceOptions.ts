/** What a sweep of a service is told, and the names of its machines in the simulation. */
import type { ResolvedScenario } from '../../../sim/index.ts';
import type { TlsFiles } from '../live/serverTls.ts';
import type { AcceptedFailure } from '../sweep/sweepPlan.ts';

/** The outside client that stands for the service. */
export const SERVICE_MACHINE = 'service';
/** The one for the set-up, the call and the restoration of the data. No fault is aimed at its commands. */
export const CALLER_MACHINE = 'caller';
export const PORT_MARK = '{port}';

/** A GET request, or a line for the shell. */
export type ServiceRequest = { readonly url: string } | { readonly call: string };

export interface ServiceOptions {
  readonly scenario: ResolvedScenario;
  readonly tls?: TlsFiles;
  readonly command: readonly string[];
  readonly request: ServiceRequest;
  /** The port of a URL without `{port}`, or null if the sweep chooses one. */
  readonly fixedPort: number | null;
  readonly setUp: string | null;
  readonly setsUpEachRound: boolean;
  readonly isOptional: boolean;
  readonly withinMs: number | undefined;
  readonly recoverMs: number;
  /** The kinds or names of the faults to try. With none, all are tried. */
  readonly only: readonly string[];
  readonly accept: readonly AcceptedFailure[];
  readonly jobs: number;
  /** Whether the user has asked for that many. */
  readonly areJobsGiven: boolean;
}

/** Whether the request goes to the port that the service gets. */
export const usesPort = (request: ServiceRequest): boolean =>
  'url' in request || /\{port\}|\$\{?PORT\b|%PORT%/.test(request.call);
