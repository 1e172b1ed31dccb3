/**
 * Records the event trace of a run for the web UI. This is for runs that a browser cannot replay, because they need
 * real servers or custom modules. Network messages in the trace are decoded, and its header holds the scenario and the
 * report. `viz/model/files/traceFile.ts` reads the trace.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { passwordsOf } from '../../../sim/model/secrets/mapPasswords.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { MessageDecoder } from '../../../sim/world/trace/messageDecoder.ts';
import type { TraceRecord, TraceSink } from '../../../sim/base/time/traceEvent.ts';
import { TraceWriter } from '../../../sim/world/trace/traceWriter.ts';
import type { SavedRun } from '../../index.ts';

/** The maximum number of trace records, chosen so that the trace fits in one string. */
const RECORDS_MAX = 1_000_000;

export const tooManyEvents = (name: string, eventsMax: number, events: number): ScenarioError =>
  new ScenarioError(
    said`${name}: an HTML report can show up to ${eventsMax} events, but this run has ${events}; shorten the run, or use fewer or slower clients`,
  );

export class PageTrace implements TraceSink {
  private readonly lines: string[] = [];
  private readonly writer: TraceWriter;
  private readonly decoder: MessageDecoder;
  private count = 0;

  constructor(scenario: ResolvedScenario, seed: number) {
    this.decoder = new MessageDecoder(passwordsOf(scenario));
    this.writer = new TraceWriter((line) => this.lines.push(line), seed, { scenario: scenario.name });
  }

  get isComplete(): boolean {
    return this.count <= RECORDS_MAX;
  }

  record(record: TraceRecord): void {
    if (++this.count > RECORDS_MAX) return;
    const { kind, detail, payload = '' } = record;
    if (kind !== 'segment' || detail === null) this.writer.record(record);
    else this.writer.record({ ...record, detail: { ...detail, text: this.decoder.decode(detail, payload) } });
  }

  /** Returns the trace as JSON lines. Throws a `ScenarioError` prefixed with `name` if the run has too many events. */
  text(name: string, { scenario, own, planted, test }: SavedRun, report: RunReport): string {
    if (!this.isComplete) throw tooManyEvents(name, RECORDS_MAX, this.count);
    const [header = '', ...records] = this.lines;
    const about = { hasBinaries: (own?.binaries ?? []).length > 0, run: { scenario, report, planted, test } };
    return [JSON.stringify({ ...(JSON.parse(header) as object), ...about }), ...records].join('\n');
  }
}
