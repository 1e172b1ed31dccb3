/**
 * Compares every statement of `explain` about a run's logs with the simulator's record of that run. Every kind of
 * statement needs its own check.
 */
import type {
  InferredKind,
  LogIncident,
  LogStatement,
  ShownKind,
  UnknownKind,
} from '../../../sim/inputs/logs/incidents/finding.ts';
import { headlineOf } from '../../../sim/inputs/logs/incidentLines.ts';
import type { LogReport } from '../../../sim/inputs/logs/logReport.ts';
import {
  COLLECTORS,
  type CollectedFiles,
  type Damage,
  type ServerLogLine,
  analysed,
  configurationOf,
  linesOf,
} from './collectors.ts';
import { ASSUMED, CERTAIN, INFERRED, UNKNOWN, isHiddenReboot } from './inferredChecks.ts';
import type { Recording } from './recording.ts';
import { SHOWN } from './shownChecks.ts';
import { type Claim, LogGroundTruth, TOLERANCE_MS, type TrueLine } from './truth.ts';

/** The verdict on a statement. `conditional` means that the conclusion is wrong, but so is a stated assumption. */
export type StatementVerdict = 'true' | 'false' | 'conditional';

/** Matches the log lines that a report must cite or list. It is independent of the patterns in `explain`. */
const NOTABLE =
  / MODE enabled|election won|REPLICAOF \S+ enabled|Reconfiguring myself|\+sdown|\+switch-master|-failover-abort|\+tilt |as failing|Error |Failed |Timeout |is now ready to exit|Truncating|Guru|timedout|overcoming/;

/** Matches the faults that can be identified from the logs when they hit a primary. */
const TRACED =
  /^(?:kill|stop|recreate|terminate|deletePod|upgrade|fullDisk|slowDisk|stuckDisk|command|promote|partition)$/;

/** The kinds of recovery statement, which a report includes only if they end a problem. */
const RECOVERIES = ['inSync', 'cleared', 'replicaBack', 'clusterUp', 'diskRecovered'];

const OWN_FAULTS = ['shutdown', 'stopped', 'crashed', 'diskError', 'demoted', 'ownReplica'];

const shapeOf = (text: string): string =>
  text
    .replace(/^\S+ (?:\S+ ){4}/, '')
    .replace(/\w*\d\w*/g, '')
    .slice(0, 40);

export class Judge {
  readonly truth: LogGroundTruth;
  readonly report: LogReport;

  constructor(
    run: Recording,
    damage: Damage,
    seed: string,
    collect: (lines: readonly ServerLogLine[]) => CollectedFiles = COLLECTORS['files'] ?? (() => ({})),
  ) {
    const { lines } = linesOf(run, damage, seed);
    const files = { ...collect(lines), ...(damage.lacksConfiguration === true ? {} : configurationOf(run)) };
    this.truth = new LogGroundTruth(run, lines, files, damage);
    this.report = analysed(files).report;
  }

  claims(): Claim[] {
    return this.report.incidents.flatMap((incident) =>
      incident.statements.map((one) => this.truth.claim(this.report, incident, one)),
    );
  }

  verdictOf(claim: Claim): StatementVerdict {
    const { incident, statement, lines, truth } = claim;
    const { kind, basis, event, assumes = [] } = statement;
    const isCited =
      statement.lines.length > 0 &&
      statement.lines.every(
        (one) =>
          truth.lineAt(one)?.text.replace(/ +/g, ' ').includes(one.text.replace('temp-*', 'temp-').slice(0, 25)) !==
          false,
      );
    const errorMs =
      event === undefined || lines[0] === undefined ? 0 : event.atMs - truth.reportMs(lines[0], this.report);
    if (
      !isCited ||
      (Math.abs(errorMs) > TOLERANCE_MS &&
        !truth.hasWrongClock &&
        !/signal-handler|Write error|Failed opening/.test(lines[0]?.text ?? ''))
    )
      return 'false';
    if (basis === 'advice')
      return incident.statements.some((one) => one.kind === kind && one.basis !== 'advice') ? 'true' : 'false';
    if (basis === 'shown') return SHOWN[kind as ShownKind](claim) ? 'true' : 'false';
    // Every report states the assumption that no clock jumped, so a wrong clock makes the verdict conditional.
    if (basis === 'unknown')
      return UNKNOWN[kind as UnknownKind](claim) ? 'true' : truth.hasWrongClock ? 'conditional' : 'false';
    if (ASSUMED.complete(claim) && CERTAIN[kind as InferredKind]?.(claim) === false) return 'false';
    if (INFERRED[kind as InferredKind](claim)) return 'true';
    return assumes.every((name) => ASSUMED[name](claim)) ? 'false' : 'conditional';
  }

  /** Returns the false statements. For damaged logs, only the statements with the basis `shown` are checked. */
  falseClaims(): Claim[] {
    return this.claims().filter(
      (one) => (this.truth.isUnbroken || one.statement.basis === 'shown') && this.verdictOf(one) === 'false',
    );
  }

  /** Returns whether the report names a cause, for each incident in which an identifiable fault hit a primary. */
  causes(): boolean[] {
    return this.report.incidents.flatMap((incident) => {
      const { truth, latest, primary } = this.truth.claim(
        this.report,
        incident,
        incident.statements[0] as LogStatement,
      );
      const last = truth.steps(/./, primary, -Infinity, latest(incident.fromMs)).at(-1);
      const isNamed = incident.statements.some(
        ({ topic, basis, kind }) => topic === 'cause' && basis !== 'unknown' && kind !== 'notRestarted',
      );
      const isOrdered = incident.statements.some(({ text }) => text.includes('by a client'));
      return incident.kind === 'primary' && incident.loss !== undefined && TRACED.test(last?.entry.do ?? '')
        ? isNamed || isOrdered
        : [];
    });
  }

  /** Returns the report's errors: false statements, wrong names, overlapping outages and ignored notable lines. */
  faults(): string[] {
    const { truth, report } = this;
    // In a container, a log whose clock jumps back looks the same as the logs of two servers.
    const isSteady =
      truth.isWhole && !(truth.hasWrongClock && report.nodes.length > Object.keys(truth.run.logs).length);
    return [
      ...this.falseClaims().map(({ statement: { basis, kind, text } }) => `${basis} ${kind}: ${text}`),
      ...(isSteady ? report.nodes : [])
        .filter(({ name }) => !(name in truth.run.logs))
        .map(({ name }) => `name: no server is called ${name}`),
      ...(truth.isWhole ? report.nodes : []).flatMap(({ name, addresses }) =>
        addresses
          .filter(
            (address) =>
              truth.ownersOf(address).length > 0 && !truth.ownersOf(address).includes(truth.ownersOf(name)[0] ?? ''),
          )
          .map((address) => `address: ${address} is not ${name}`),
      ),
      ...(isSteady ? this.overlaps() : []),
      ...(truth.isUnbroken && !truth.hasWrongClock ? [...this.falseSummaries(), ...this.falseHeadlines()] : []),
      ...this.unaccounted().map(({ server, text }) => `unaccounted: ${server} ${text}`),
    ];
  }

  /** Returns the incident summaries that are false. Their durations are covered by the check of the outage. */
  private falseSummaries(): string[] {
    return this.report.incidents.flatMap((incident) => {
      const claim = this.truth.claim(this.report, incident, incident.statements[0] as LogStatement);
      const { truth, primary, successor, earliest, latest } = claim;
      const { text } = incident.summary;
      const [fromMs, toMs] = [earliest(incident.outage?.began.earliestMs ?? 0), latest(incident.toMs)];
      const isDown =
        primary.length === 0 || isHiddenReboot(claim) || truth.events(['ended'], primary, fromMs, toMs).length > 0;
      const isReplaced = successor.length === 0 || truth.wasPrimaryUnderName(successor, toMs);
      const isTold = (words: RegExp, ...kinds: string[]) =>
        !words.test(text) || incident.statements.some(({ kind }) => kinds.includes(kind));
      // The primary logs these faults itself, so one of its events must support the time in the summary.
      const [, time] = /(?:shut down|fatal error|its data|a replica) (?:at|by) ([\d:]{8})/.exec(text) ?? [];
      const statedMs = Date.parse(`${new Date(incident.fromMs).toISOString().slice(0, 11)}${time}Z`);
      const isTimely =
        time === undefined ||
        incident.statements.some(
          ({ kind, event }) => OWN_FAULTS.includes(kind) && (event?.atMs ?? Infinity) < statedMs + 2000,
        );
      const isTrue =
        isTimely &&
        (!text.includes('went down') || isDown) &&
        incident.summary.lines.length > 0 &&
        isReplaced &&
        isTold(/to shut down at/, 'shutdown', 'stopped') &&
        isTold(/had a fatal/, 'crashed') &&
        isTold(/unreachable/, 'suspected', 'failed', 'unlinked', 'agreed', 'attempted') &&
        isTold(/save its data/, 'diskError') &&
        isTold(/made a replica/, 'demoted', 'ownReplica') &&
        isTold(/lost election/, 'electionWait') &&
        isTold(/Writes/, 'outage');
      return isTrue ? [] : `summary: ${text}`;
    });
  }

  /**
   * Checks the headline's sentence about data loss, by applying the matching statement's check to its text and lines.
   */
  private falseHeadlines(): string[] {
    const [summary, loss] = headlineOf(this.report).filter(({ text }) => !text.startsWith('The primary changed'));
    const incident = this.report.incidents.find((one) => one.summary === summary);
    if (loss === undefined || incident === undefined) return [];
    const kinds = loss.text.startsWith('All')
      ? ['everything']
      : loss.text.includes('before its shutdown')
        ? ['inSync']
        : ['nothing', 'saved', 'rolledBack'];
    const proof = incident.statements.find(({ kind, topic }) => topic === 'loss' && kinds.includes(kind));
    const verdict =
      proof &&
      this.verdictOf(
        this.truth.claim(this.report, incident, proof.kind === 'rolledBack' ? proof : { ...proof, ...loss }),
      );
    // A headline lists no assumptions, so it may rely on a failed assumption only if it contains "likely".
    const isTrue = verdict === 'true' || (verdict === 'conditional' && loss.text.includes('likely'));
    const isDenial =
      loss.text.startsWith('No') && this.report.incidents.some((one) => (one.loss?.extent ?? 'none') !== 'none');
    return isTrue && !isDenial ? [] : [`headline: ${loss.text}`];
  }

  private overlaps(): string[] {
    const outages = this.report.incidents
      .filter(({ outage }) => outage !== undefined)
      .sort((a, b) => (a.outage?.began.latestMs ?? 0) - (b.outage?.began.latestMs ?? 0));
    const serversOf = ({ node, successor = '' }: LogIncident) =>
      [node, successor].flatMap((name) => this.truth.ownersOf(name));
    return outages.flatMap((one, index) =>
      outages
        .slice(index + 1)
        .filter(
          (other) =>
            this.truth.run.scenario.topology.cluster === undefined ||
            serversOf(one).includes(serversOf(other)[0] ?? ''),
        )
        .filter(
          ({ outage }) =>
            (one.outage?.ended?.latestMs ?? one.outage?.ended?.earliestMs ?? Infinity) >
            (outage?.began.earliestMs ?? outage?.began.latestMs ?? 0),
        )
        .map((other) => `overlap: the outages of ${one.node} and ${other.node}`),
    );
  }

  /**
   * Returns the event lines that this report shows, but that the report on more complete logs neither cites nor lists.
   */
  droppedBy(fuller: Judge): string[] {
    const keyOf = ({ server, text }: TrueLine) => `${server} ${shapeOf(text)}`;
    const kept = new Set(fuller.accounted().map(keyOf));
    return this.claims()
      .filter(
        ({ statement: { basis, event, kind } }) =>
          basis === 'shown' && event !== undefined && !RECOVERIES.includes(kind),
      )
      .flatMap(({ lines }) => lines.map(keyOf))
      .filter((key) => !kept.has(key));
  }

  /** Returns the log lines that the report cites in a statement or lists as unexplained. */
  accounted(): TrueLine[] {
    const { incidents, unexplained } = this.report;
    const places = incidents.flatMap(({ statements }) => statements.flatMap(({ lines }) => lines));
    return [...places, ...unexplained].flatMap((place) => this.truth.lineAt(place) ?? []);
  }

  /**
   * Returns the notable lines that the report ignores. A cited line also covers its repeats and the lines logged at the
   * same time. Errors during a first sync are treated as harmless.
   */
  private unaccounted(): TrueLine[] {
    const cited = this.accounted();
    const shapes = new Set(cited.map(({ server, text }) => `${server} ${shapeOf(text)}`));
    const firstStepMs = Math.min(...this.truth.run.report.strikes.map(({ atMs }) => atMs ?? Infinity));
    const starts = new Map(this.truth.lines.toReversed().map((line) => [line.server, line]));
    return this.truth.lines.filter((line) => {
      const { server, text, atMs } = line;
      const isFirstSync =
        text.includes('Flushing') &&
        line === this.truth.lines.find((one) => one.server === server && one.text.includes('Flushing old data')) &&
        /config|just started/.test(starts.get(server)?.text ?? '');
      const isLater =
        atMs > (starts.get(server)?.atMs ?? 0) + 30_000 || (this.truth.isWhole && atMs > firstStepMs + 5000);
      const isRestart =
        text.includes('is starting') &&
        this.truth.lines.some(
          (one) => one.server === server && one.atMs < atMs - 2500 && /^\d+:[MSX] |is starting/.test(one.text),
        );
      const isNotable =
        atMs > firstStepMs &&
        !isFirstSync &&
        (isRestart ||
          (/Error (?:cond|reply)|Timeout conn|Flushing old data/.test(text) ? isLater : NOTABLE.test(text)));
      return (
        isNotable &&
        !shapes.has(`${server} ${shapeOf(text)}`) &&
        !cited.some((one) => one.server === server && Math.abs(one.atMs - atMs) < TOLERANCE_MS)
      );
    });
  }
}
