/** Compares all that `explain` says of a run's logs with what the simulator knows of that run. There is no default. */
import type {
  Incident,
  InferredKind,
  LogStatement,
  ShownKind,
  UnknownKind,
} from '../../../sim/logs/incidents/finding.ts';
import { headlineOf } from '../../../sim/logs/incidentLines.ts';
import type { LogReport } from '../../../sim/logs/logReport.ts';
import { COLLECTORS, type Damage, type Files, type Line, analysed, configurationOf, linesOf } from './collectors.ts';
import { ASSUMED, CERTAIN, INFERRED, UNKNOWN, isHiddenReboot } from './inferredChecks.ts';
import type { Recording } from './recording.ts';
import { SHOWN } from './shownChecks.ts';
import { type Claim, TOLERANCE_MS, type TrueLine, Truth } from './truth.ts';

/** `conditional`: its conclusion is wrong, and so is an assumption that it names. */
export type Verdict = 'true' | 'false' | 'conditional';

/** Lines that a report must cite or list, in this test's own words. */
const NOTABLE =
  / MODE enabled|election won|REPLICAOF \S+ enabled|Reconfiguring myself|\+sdown|\+switch-master|-failover-abort|\+tilt |as failing|Error |Failed |Timeout |is now ready to exit|Truncating|Guru|timedout|overcoming/;

/** Faults that leave a trace of their kind, if they hit a primary. */
const TRACED =
  /^(?:kill|stop|recreate|terminate|deletePod|upgrade|fullDisk|slowDisk|stuckDisk|command|promote|partition)$/;

/** These are told only where they end something. */
const RECOVERIES = ['inSync', 'cleared', 'replicaBack', 'clusterUp', 'diskRecovered'];

const OWN_FAULTS = ['shutdown', 'stopped', 'crashed', 'diskError', 'demoted', 'ownReplica'];

const shapeOf = (text: string): string =>
  text
    .replace(/^\S+ (?:\S+ ){4}/, '')
    .replace(/\w*\d\w*/g, '')
    .slice(0, 40);

export class Judge {
  readonly truth: Truth;
  readonly report: LogReport;

  constructor(
    run: Recording,
    damage: Damage,
    seed: string,
    collect: (lines: readonly Line[]) => Files = COLLECTORS['files'] ?? (() => ({})),
  ) {
    const { lines } = linesOf(run, damage, seed);
    const files = { ...collect(lines), ...(damage.lacksConfiguration === true ? {} : configurationOf(run)) };
    this.truth = new Truth(run, lines, files, damage);
    this.report = analysed(files).report;
  }

  claims(): Claim[] {
    return this.report.incidents.flatMap((incident) =>
      incident.statements.map((one) => this.truth.claim(this.report, incident, one)),
    );
  }

  verdictOf(claim: Claim): Verdict {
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
    // Every report says that it assumes that no clock jumped.
    if (basis === 'unknown')
      return UNKNOWN[kind as UnknownKind](claim) ? 'true' : truth.hasWrongClock ? 'conditional' : 'false';
    if (ASSUMED.complete(claim) && CERTAIN[kind as InferredKind]?.(claim) === false) return 'false';
    if (INFERRED[kind as InferredKind](claim)) return 'true';
    return assumes.every((name) => ASSUMED[name](claim)) ? 'false' : 'conditional';
  }

  /** Of all statements if the logs are unbroken, and else of the shown ones. */
  falseClaims(): Claim[] {
    return this.claims().filter(
      (one) => (this.truth.isUnbroken || one.statement.basis === 'shown') && this.verdictOf(one) === 'false',
    );
  }

  /** For each incident of a primary that a fault with a trace caused: whether its cause is named. */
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

  /** False statements, wrong names, overlapping outages, and lines that are neither told nor listed. */
  faults(): string[] {
    const { truth, report } = this;
    // In a container, a log whose clock goes back cannot be told from those of two servers.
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

  /** Its lengths are those of the outage, which has a check of its own. */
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
      // The primary logs these faults itself, so one of its events must be at that time.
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
        isTold(/Writes/, 'outage');
      return isTrue ? [] : `summary: ${text}`;
    });
  }

  /** The sentence about the loss is judged by its own words and lines, as the statement of that kind is. */
  private falseHeadlines(): string[] {
    const [summary, loss] = headlineOf(this.report);
    const incident = this.report.incidents.find((one) => one.summary === summary);
    if (loss === undefined || incident === undefined) return [];
    const kinds = loss.text.startsWith('All')
      ? ['everything']
      : loss.text.includes('before its shutdown')
        ? ['inSync']
        : ['nothing', 'saved'];
    const proof = incident.statements.find(({ kind, topic }) => topic === 'loss' && kinds.includes(kind));
    const verdict = proof && this.verdictOf(this.truth.claim(this.report, incident, { ...proof, ...loss }));
    // It names no assumption, so only "likely" excuses one that failed.
    const isTrue = verdict === 'true' || (verdict === 'conditional' && loss.text.includes('likely'));
    const isDenial =
      loss.text.startsWith('No') && this.report.incidents.some((one) => (one.loss?.extent ?? 'none') !== 'none');
    return isTrue && !isDenial ? [] : [`headline: ${loss.text}`];
  }

  private overlaps(): string[] {
    const outages = this.report.incidents
      .filter(({ outage }) => outage !== undefined)
      .sort((a, b) => (a.outage?.began.latestMs ?? 0) - (b.outage?.began.latestMs ?? 0));
    const serversOf = ({ node, successor = '' }: Incident) =>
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

  /** The lines of the events that a report shows, and that one of more logs neither cites nor lists. */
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

  /** The lines that statements cite, and those that are listed as not explained. */
  accounted(): TrueLine[] {
    const { incidents, unexplained } = this.report;
    const places = incidents.flatMap(({ statements }) => statements.flatMap(({ lines }) => lines));
    return [...places, ...unexplained].flatMap((place) => this.truth.lineAt(place) ?? []);
  }

  /** A line is accounted for with its repeats, and with the lines of the same moment. A first sync may fail harmlessly. */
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
