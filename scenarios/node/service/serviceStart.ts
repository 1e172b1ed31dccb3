/**
 * Brings a testbed to the state in which its rounds begin: a started service, the data of the set-up, and a first request.
 *
 * Invariant: a service whose first request does not reach the simulated deployment gets no further request.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { OutageSteps } from '../sweep/outageSteps.ts';
import { Activity, type Exchange, errorKindsIn } from './activity.ts';
import { DataCopy } from './dataCopy.ts';
import type { RealClock } from './realClock.ts';
import type { ServiceAnswer } from './serviceCall.ts';
import { PORT_MARK, usesPort } from './serviceOptions.ts';
import { isListening } from './servicePorts.ts';
import type { Testbed } from './testbed.ts';
import { FOLLOWING_MS, type UsualRequest } from './usualRequest.ts';

/** What the first start has shown, so that the later ones need not wait blindly. */
export interface UsualStart {
  readonly listens: boolean;
  /** The connections that the service has opened by itself. */
  readonly connections: number;
  /** The time until its first request had succeeded. */
  readonly tookMs: number;
  /** The kinds of error reply that remained after that request. */
  readonly errors: ReadonlySet<string>;
  /** Whether the first request creates data that later ones need, such as a consumer group. The copy then has it. */
  readonly keepsFirstRequest: boolean;
}

export const START_MS_MAX = 120_000;
/** A service that need not have a port gets this long before the first call. */
const PORTLESS_MS = 2000;
const CALM_MS_MAX = 5000;
const SETTLING_MS = 100;
/** How long a failing request is repeated: after the port has opened, and without one. */
const RETRY_MS = { listening: 10_000, portless: 30_000 } as const;
const PAUSE_MS_MAX = 2000;

/** Resolves to whether the service has opened its port. It does not wait for one that has exited. */
export const awaitPort = async (testbed: Testbed, clock: RealClock, limitMs: number): Promise<boolean> => {
  const hasExited = (): boolean => testbed.service?.ending !== null;
  return (await clock.until(async () => hasExited() || isListening(testbed.port), limitMs)) && !hasExited();
};

const checkRunning = async (testbed: Testbed): Promise<void> => {
  const { service } = testbed;
  if (service === null || service.ending === null) return;
  throw testbed.problem(
    (await service.ended) === 0
      ? said`the service ended with ${service.ending} before the first fault; it must stay in the foreground`
      : said`the service ended with ${service.ending} before the first fault`,
  );
};

/** Waits for the port, and for the connections that the service opens by itself. */
const awaitStart = async (testbed: Testbed, clock: RealClock, usual: UsualStart | null): Promise<boolean> => {
  const needsPort = usual?.listens ?? usesPort(testbed.options.request);
  const listens = await awaitPort(testbed, clock, needsPort ? START_MS_MAX : usual === null ? PORTLESS_MS : 0);
  await checkRunning(testbed);
  if (needsPort && !listens)
    throw testbed.problem(
      said`the service did not listen on port ${testbed.port} within ${START_MS_MAX / MS_PER_SECOND} s; it gets that port as PORT, and in place of ${PORT_MARK} in its command`,
    );
  if (usual !== null) await clock.until(() => testbed.connections >= usual.connections, 2 * usual.tookMs);
  const endMs = clock.nowMs() + CALM_MS_MAX;
  for (let before = -1; before < testbed.connections && clock.nowMs() < endMs;) {
    before = testbed.connections;
    await clock.sleep(usual === null ? FOLLOWING_MS / 2 : SETTLING_MS);
  }
  return listens;
};

/** Repeats a call while the service may still be starting. Resolves to the last answer. */
const persist = async (
  testbed: Testbed,
  clock: RealClock,
  attempt: () => Promise<ServiceAnswer>,
): Promise<ServiceAnswer> => {
  const fromMs = clock.nowMs();
  for (let pauseMs = SETTLING_MS; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX)) {
    const answer = await attempt();
    testbed.checkCommands();
    await checkRunning(testbed);
    // The caller's own mistake does not pass with time.
    if (answer.got === 'result' || answer.status.startsWith('HTTP 4')) return answer;
    if (clock.nowMs() - fromMs > RETRY_MS[(await isListening(testbed.port)) ? 'listening' : 'portless']) return answer;
    await clock.sleep(pauseMs);
  }
};

/** Runs the set-up, if there is one. Resolves to its answer if it has failed, and otherwise to null. */
export const setUpOnce = async (testbed: Testbed, clock: RealClock): Promise<ServiceAnswer | null> => {
  const { setUp } = testbed.options;
  const answer = setUp === null ? null : await testbed.call({ call: setUp }, clock, START_MS_MAX);
  return answer?.got === 'result' ? null : answer;
};

const setUp = async (testbed: Testbed, clock: RealClock): Promise<void> => {
  const { setUp: call } = testbed.options;
  if (call === null) return;
  const answer = await persist(testbed, clock, () => testbed.call({ call }, clock, START_MS_MAX));
  if (answer.got !== 'result')
    throw testbed.problem(
      said`--set-up failed with ${answer.status}; it must succeed after each start of the service`,
      answer,
    );
};

/** Makes the first request, and waits for what follows it. */
const warmUp = async (
  testbed: Testbed,
  clock: RealClock,
  usual: UsualRequest | null,
): Promise<{ readonly errors: ReadonlySet<string>; readonly answeredMs: number }> => {
  const last = { exchanges: [] as readonly Exchange[], answeredMs: 0, isUnsent: false };
  const attempt = async (): Promise<ServiceAnswer> => {
    const [activity, { connections }] = [new Activity(testbed.world), testbed];
    const answer = await testbed.call(testbed.options.request, clock, START_MS_MAX);
    last.answeredMs = clock.nowMs();
    if (answer.got === 'result')
      await clock.until(() => usual?.isDone(activity) === true, usual?.followingMs ?? FOLLOWING_MS);
    activity.stop();
    last.exchanges = activity.exchanges;
    last.isUnsent = answer.got === 'result' && last.exchanges.length === 0;
    // A client that is still connecting to the simulated deployment may skip its commands.
    const mayBeConnecting = usual !== null || (connections === 0 && testbed.connections > 0);
    return last.isUnsent && mayBeConnecting ? { ...answer, got: 'error' } : answer;
  };
  const answer = await persist(testbed, clock, attempt);
  if (last.isUnsent) throw testbed.problem(unsentText(testbed));
  if (answer.got !== 'result')
    throw testbed.problem(
      testbed.connections > 0
        ? said`the request failed with ${answer.status}, even without a fault`
        : said`the request failed with ${answer.status}, and the service has not connected to the simulated deployment; it gets the address as ${variableNames(testbed)}`,
      answer,
    );
  return { errors: errorKindsIn(last.exchanges), answeredMs: last.answeredMs };
};

const variableNames = ({ live }: Testbed): string => Object.keys(live.clients[0]?.env ?? {}).join(', ');

export const unsentText = (testbed: Testbed): Said =>
  said`the request sent no command to the simulated deployment, so the service may be using a real Redis; make it read the address from ${variableNames(testbed)}, and choose a request that uses Redis`;

/** Restores the data with which a round begins. */
export const prepareRound = async (testbed: Testbed, clock: RealClock): Promise<void> => {
  await testbed.data?.restore(testbed.live);
  if (testbed.options.setsUpEachRound) await setUp(testbed, clock);
};

/** Starts the service on an empty deployment. Rejects with `ConfigError` if it does not work without a fault. */
export const startTestbed = async (
  testbed: Testbed,
  usual: { readonly start: UsualStart; readonly request: UsualRequest } | null,
  keepsFirstRequest: boolean = usual?.start.keepsFirstRequest ?? false,
): Promise<UsualStart> => {
  await testbed.empty();
  const start = await testbed.during(Infinity, async (clock) => {
    const [fromMs, { setsUpEachRound }] = [clock.nowMs(), testbed.options];
    const copy = (): Promise<DataCopy> => DataCopy.take(new OutageSteps(testbed.live.run, clock));
    await testbed.startService();
    const listens = await awaitStart(testbed, clock, usual?.start ?? null);
    const { connections } = testbed;
    if (!setsUpEachRound) await setUp(testbed, clock);
    const data = keepsFirstRequest ? null : await copy();
    if (setsUpEachRound) await setUp(testbed, clock);
    const { errors, answeredMs } = await warmUp(testbed, clock, usual?.request ?? null);
    const tookMs = answeredMs - fromMs;
    testbed.data = data ?? (await copy());
    await checkRunning(testbed);
    testbed.isWatched = true;
    return { listens: listens || (await isListening(testbed.port)), connections, tookMs, errors, keepsFirstRequest };
  });
  await checkRunning(testbed);
  return start as UsualStart;
};
