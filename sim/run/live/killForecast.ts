/**
 * Predicts whether an external client has written a command at which it will be killed. Its writes enter the run some
 * microseconds later, and it must run no callback meanwhile. The prediction does not affect the run.
 *
 * A false alarm only delays the client by those microseconds.
 */
import { type Bytes, ProtocolError, RequestDecoder } from '../../../engine/index.ts';
import { nameOf } from '../../applications/observedCommand.ts';
import type { CommandTraps } from '../../applications/traps/commandTraps.ts';
import { type Subject, matchesPassage } from '../../applications/traps/passage.ts';
import type { Arrival } from '../../model/results/recordings.ts';
import type { Applications } from '../applications.ts';

/** How many of a client's waiting socket operations are looked at. */
const ARRIVALS_AHEAD_MAX = 256;

/** Client libraries write whole commands, so each chunk is decoded by itself. */
const decode = (traps: CommandTraps, chunk: Bytes): readonly Subject[] => {
  const requests = Object.assign(new RequestDecoder(), { isAuthenticated: true });
  const subjects: Subject[] = [];
  try {
    requests.push(chunk);
    for (let argv = requests.next(); argv !== null; argv = requests.next())
      subjects.push(traps.subjectOf({ name: nameOf(argv), argv }));
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
  }
  return subjects;
};

export class KillForecast {
  private readonly applications: Applications;
  private readonly decoded: WeakMap<Arrival, readonly Subject[]> = new WeakMap();

  constructor(applications: Applications) {
    this.applications = applications;
  }

  isDue(client: string): boolean {
    const { traps } = this.applications;
    return traps.killersOf(client).some(({ pattern, machine, left }) => {
      const matches = (name: string): number =>
        this.waitingCommands(name).filter((subjects) => matchesPassage(pattern, { subjects })).length;
      const senders = machine === undefined ? traps.senders : [machine];
      return matches(client) > 0 && senders.reduce((sum, name) => sum + matches(name), 0) >= left;
    });
  }

  /** Returns the commands that a client has yet to send. EXEC also stands for the commands that are already queued. */
  private waitingCommands(client: string): readonly (readonly Subject[])[] {
    const { clients, runs, traps } = this.applications;
    const arrivals = clients.find(({ name }) => name === client)?.waitingArrivals(ARRIVALS_AHEAD_MAX) ?? [];
    const queued = (): readonly Subject[] =>
      (runs.find(({ name }) => name === client)?.traffic.queued() ?? []).map((sent) => traps.subjectOf(sent));
    return arrivals.flatMap((arrival) => {
      if (arrival[1] !== 'write') return [];
      const subjects = this.decoded.get(arrival) ?? decode(traps, arrival[3]);
      this.decoded.set(arrival, subjects);
      return subjects.map((subject) => (subject.name === 'exec' ? [subject, ...queued()] : [subject]));
    });
  }
}
