/** Computes the metrics that lessons refer to, from the web UI's view of a run. */
import type { LessonFigure } from '../../../scenarios/catalog/lessons/lesson.ts';
import { refusedMsOf } from '../../../sim/analysis/outcome/releasedMetrics.ts';
import type { StoredFile } from '../mechanism/cards.ts';
import type { RunView } from '../runStore.ts';
import { Board, type BoardState } from '../story/boardState.ts';

/** The outcomes of a completed failover: see `FailoverReport` and `ClusterFailoverReport`. */
const SUCCEEDED: readonly string[] = ['switched', 'serves'];

/** Returns the state of all servers and clients just before the run's recovery phase repairs the remaining faults. */
export const lastState = (run: RunView): BoardState => new Board(run).stateAt(run.recoveryAt - 1);

/** Returns the error replies to clients that have one of these error codes. */
export const errorsOf = ({ board }: RunView, codes: readonly string[]): RunView['board']['flights'] =>
  board.flights.filter(({ kind, text }) => kind === 'reply' && codes.some((code) => text.startsWith(`${code} `)));

const loadedFile = (run: RunView): StoredFile | null =>
  lastState(run)
    .servers.flatMap(({ files }) => Object.values(files ?? {}))
    .find((file) => file !== null && file.loadMs !== null) ?? null;

/** Returns the reply to the last GET or HGET of the client `app`. Of an error, it returns only the code. */
const lastRead = ({ board: { flights } }: RunView): string | null => {
  const asked = flights.findLastIndex(({ from, text }) => from === 'app' && /^H?GET /.test(text));
  const reply = asked < 0 ? undefined : flights.slice(asked).find(({ to }) => to === 'app');
  return reply?.text.split(' ')[0] ?? null;
};

/**
 * Returns the value of a metric that a lesson refers to: a count, a size, or a time in simulated ms. The metric
 * `chosen` is the name of the last promoted replica. Returns null if the metric has no value in this run.
 */
export const lessonMetricOf = (run: RunView, figure: LessonFigure): number | string | null => {
  const { report, moments, names } = run;
  const succeeded = (report.failovers ?? []).filter(({ outcome }) => SUCCEEDED.includes(outcome));
  switch (figure) {
    case 'acknowledged':
      return report.ledger.acknowledged;
    case 'lost':
      return report.ledger.lost;
    case 'waitedLost':
      return report.ledger.waited.lost;
    case 'unavailable':
      return refusedMsOf(report);
    case 'odown':
      return moments.filter(({ phrase }) => phrase?.code === 'moment.odown').length;
    case 'leaders':
      return moments.filter(({ kind }) => kind === 'leader').length;
    case 'failovers':
      return succeeded.length;
    case 'fullSyncs':
      return report.syncs.full;
    case 'partialSyncs':
      return report.syncs.partialOk;
    case 'fileBytes':
      return loadedFile(run)?.bytes ?? null;
    case 'loadMs':
      return loadedFile(run)?.loadMs ?? null;
    case 'knownSentinels':
      return Math.max(...lastState(run).servers.map(({ peers = [] }) => peers.length));
    case 'redirects':
      return errorsOf(run, ['MOVED', 'ASK']).length;
    case 'lastRead':
      return lastRead(run);
    case 'chosen': {
      const last = succeeded.at(-1);
      if (last === undefined) return null;
      const place = 'sentinel' in last ? last.chosen : last.replica;
      return names.find(([known]) => known === place)?.[1] ?? place;
    }
  }
};
