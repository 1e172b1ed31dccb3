/** The requests of the control API. The server and the OpenAPI description are both made from this table. */
import { WORK_NAME } from '../../../sim/applications/outside/arrivals.ts';
import { WORK_RESULTS, type WorkResult } from '../../../sim/model/results/recordings.ts';
import type { Step } from '../../../sim/index.ts';
import { type SchemaFields, needed } from '../../../sim/base/schema/field.ts';
import { name, target, text, whole } from '../../../sim/base/schema/parameters.ts';
import { quotedAccount } from '../io/accountText.ts';
import type { LiveDeployment } from './liveDeployment.ts';
import { ROUND_END_FIELDS, ROUND_FIELDS, type RoundEndRequest, type RoundRequest } from './roundRequests.ts';
import { AFTER, AWAITED, HOUR_MS, WAIT_OPTIONS, type WaitOptions, type WaitedFor } from '../session/waits.ts';

export interface ControlRoute {
  readonly method: 'GET' | 'POST';
  readonly path: string;
  readonly summary: string;
  /** The fields of a POST's JSON body or a GET's query, or `'step'` for a plan step, which the run validates. */
  readonly takes: SchemaFields | 'step';
  /** The name of the reply's schema. */
  readonly returns:
    | 'State'
    | 'Events'
    | 'Injection'
    | 'Waited'
    | 'Report'
    | 'Saved'
    | 'Recording'
    | 'Judgement'
    | 'RoundBegun'
    | 'RoundEnded'
    | 'RoundChecked'
    | 'MissingCommands'
    | 'Nothing';
  /** Handles the request. `given` holds its parameters, as described by `takes`. */
  handle(live: LiveDeployment, given: never): unknown;
}

export const SKIPPED: SchemaFields[string] = whole('ms', 'the simulated time to skip', { max: HOUR_MS });

export const PROGRESS_FIELDS: SchemaFields = {
  work: needed(WORK_NAME),
  result: needed(text('how the attempt has ended, or `finished` if there will be no further one', WORK_RESULTS)),
};

export const ROUTES: readonly ControlRoute[] = [
  {
    method: 'GET',
    path: '/state',
    summary: 'Get the servers, their roles and addresses, and the active faults',
    takes: {},
    returns: 'State',
    handle: (live) => live.state(),
  },
  {
    method: 'GET',
    path: '/events',
    summary: 'Get the latest thousand events',
    takes: { after: AFTER },
    returns: 'Events',
    handle: (live, { after }: { after?: number }) => ({ events: live.events(after) }),
  },
  {
    method: 'POST',
    path: '/inject',
    summary: 'Inject a fault or an action now',
    takes: 'step',
    returns: 'Injection',
    handle: (live, step: Step) => live.inject(step),
  },
  {
    method: 'POST',
    path: '/heal',
    summary: 'End all faults, and start the servers that are down',
    takes: { target: target('do so only for this server, and leave partitions') },
    returns: 'Injection',
    handle: (live, given: { target?: string }) => live.heal(given.target),
  },
  {
    method: 'POST',
    path: '/wait',
    summary: 'Wait for an event since the last injected step, or for the deployment to be healthy',
    takes: { event: needed({ ...text('what to wait for', AWAITED), isLookedUp: true }), ...WAIT_OPTIONS },
    returns: 'Waited',
    handle: async (live, { event, ...options }: WaitOptions & { event: WaitedFor }) => ({
      event: await live.wait(event, options),
    }),
  },
  {
    method: 'POST',
    path: '/skip',
    summary: 'Run simulated time at full speed',
    takes: { ms: needed(SKIPPED) },
    returns: 'State',
    handle: (live, { ms }: { ms: number }) => live.skip(ms).then(() => live.state()),
  },
  {
    method: 'POST',
    path: '/reset',
    summary: 'Close all connections, and start again with an empty deployment on the same ports',
    takes: {},
    returns: 'State',
    handle: (live) => live.reset().then(() => live.state()),
  },
  {
    method: 'POST',
    path: '/sweep/begin',
    summary: 'Begin a round of a sweep: the first records the commands, and each later one has one fault',
    takes: ROUND_FIELDS,
    returns: 'RoundBegun',
    handle: async (live, request: RoundRequest) => ({ fault: await live.sweep.begin(request) }),
  },
  {
    method: 'POST',
    path: '/sweep/end',
    summary: 'End the round, and wait until the deployment and the clients have recovered',
    takes: ROUND_END_FIELDS,
    returns: 'RoundEnded',
    handle: (live, request: RoundEndRequest) => live.sweep.end(request),
  },
  {
    method: 'POST',
    path: '/sweep/check',
    summary: "After the round's assertions, find out whether a client was too slow, has hung or has not recovered",
    takes: {},
    returns: 'RoundChecked',
    handle: (live) => live.sweep.check(),
  },
  {
    method: 'POST',
    path: '/missing-commands',
    summary: 'Take the commands that clients have sent since the previous request, although the servers lack them',
    takes: {},
    returns: 'MissingCommands',
    handle: (live) => ({ commands: live.missingCommands.take() }),
  },
  {
    method: 'GET',
    path: '/report',
    summary: 'Get the report that the run would have if it ended now; the deployment continues',
    takes: {},
    returns: 'Report',
    handle: async (live) => {
      const report = await live.report();
      return { ...report, ...live.judgements.add(report), text: quotedAccount(report.explanation?.account) };
    },
  },
  {
    method: 'POST',
    path: '/judge',
    summary: 'Judge a report as `--require` does',
    takes: {
      require: needed(text('requirements, such as `lost<=0%,rto<=10s`')),
      report: whole('', 'the `number` of a report (default: a new one)', { max: Number.MAX_SAFE_INTEGER }),
    },
    returns: 'Judgement',
    handle: async (live, { require, report }: { require: string; report?: number }) =>
      live.judgements.judge(require, report ?? live.judgements.add(await live.report()).number),
  },
  {
    method: 'POST',
    path: '/progress',
    summary: "Report the result of an attempt at a piece of work, whose successes then decide the client's downtime",
    takes: { ...PROGRESS_FIELDS, client: name('the outside client (default: the first)') },
    returns: 'Nothing',
    handle: (live, { work, result, client }: { work: string; result: WorkResult[2]; client?: string }) => {
      live.progress(work, result, client);
      return {};
    },
  },
  {
    method: 'GET',
    path: '/saved',
    summary: 'Get the run so far as a file for `replay`; the deployment continues',
    takes: {},
    returns: 'Saved',
    handle: (live) => live.saved(),
  },
  {
    method: 'GET',
    path: '/recording',
    summary: 'Get the steps and client input since a time, from which the web UI mirrors the run',
    takes: {
      run: whole('', 'the `run` of the previous reply', { max: Number.MAX_SAFE_INTEGER }),
      after: whole('', 'the `untilMicros` of the previous reply', { max: Number.MAX_SAFE_INTEGER }),
    },
    returns: 'Recording',
    handle: (live, { run, after }: { run?: number; after?: number }) => live.recordingAfter(run, after),
  },
];
