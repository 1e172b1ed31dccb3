/**
 * Checks that some client was served before the first fault. Otherwise the run has not tested failures, even if all
 * other invariants hold. The check also fails if clients send a command that the server does not know.
 */
import type { Micros } from '../../../engine/index.ts';
import type { History, OperationOutcome } from '../../world/client/history.ts';
import { type Wording, phrase } from '../../base/text/phrase.ts';
import { type CheckResult, resultOf } from '../check.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../engine/core/units.ts';

type Requests = Pick<History, 'operations' | 'reads' | 'calls' | 'finalReads' | 'clients'> &
  Partial<Pick<History, 'unknownCommands'>>;

interface ClientRequestOutcome {
  readonly client: string;
  readonly outcome: OperationOutcome;
  readonly completedAt: Micros | null;
}

const requestsOf = ({
  operations,
  reads,
  calls,
  finalReads,
}: Requests): readonly (readonly ClientRequestOutcome[])[] => [
  operations,
  calls.filter((call) => !finalReads.has(call)),
  reads,
];

/**
 * Evaluates `clients-served`. `firstFaultMs` is Infinity if there was no fault. `probed` is whether an availability
 * probe was served, which is enough only if no other client recorded a request. `why` returns the reason for the lack
 * of service, if known.
 */
export const clientsServed = (
  history: Requests,
  firstFaultMs: number,
  probed: boolean,
  why: () => Wording | null,
): CheckResult => {
  const [command] = history.unknownCommands ?? [];
  if (command !== undefined) return resultOf('violated', phrase('service.unknownCommand', { command }));
  const kinds = requestsOf(history);
  const asked = kinds.reduce((sum, each) => sum + each.length, 0);
  if (asked === 0) {
    // Clients of the kind `commands` record no requests.
    const answers = [...history.clients.values()].reduce((sum, record) => sum + record.answers, 0);
    if (answers > 0 && !probed) return resultOf('holds', phrase('service.served'), answers);
    return probed
      ? resultOf('holds', phrase('service.probesAlone'), 1)
      : resultOf('violated', why() ?? phrase('service.nobodyAsked'));
  }
  const served = (beforeMs: number): boolean =>
    kinds.some((each) =>
      each.some(
        ({ outcome, completedAt }) =>
          outcome === 'ok' && completedAt !== null && completedAt < beforeMs * MICROS_PER_MS,
      ),
    );
  if (served(firstFaultMs)) return resultOf('holds', phrase('service.served'), asked);
  if (firstFaultMs !== Infinity && served(Infinity)) {
    return resultOf('violated', phrase('service.tooEarly', { seconds: Math.floor(firstFaultMs) / MS_PER_SECOND }));
  }
  const reason = why();
  return resultOf(
    'violated',
    reason === null
      ? phrase('service.noneServed', { count: asked })
      : phrase('service.noneServedWhy', { count: asked, why: reason }),
  );
};

/** Returns a warning for each client whose requests were never served, provided that some other client was served. */
export const neverServed = (history: Requests): readonly string[] => {
  const served = new Map<string, boolean>();
  for (const each of requestsOf(history)) {
    for (const { client, outcome } of each)
      if (outcome === 'ok' || !served.has(client)) served.set(client, outcome === 'ok');
  }
  const names = [...served].filter(([, wasServed]) => !wasServed).map(([name]) => name);
  return names.length === served.size ? [] : names.map((name) => `${name} was never served`);
};
