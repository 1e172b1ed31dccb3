/**
 * The progress display of `check` on standard error. A terminal shows the faults measured so far above a progress bar;
 * both are erased before the report. If standard error is not a terminal, it gets one line for each completed fault.
 */
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { CheckProgress } from '../../check/faultTable.ts';
import { escapeControls, translate } from '../../node/io/language.ts';
import { plural, styleFor } from '../../node/io/tables.ts';
import type { RunsProgress } from '../../node/runner/checkRuns.ts';
import type { CheckOptions } from '../options/checkOptions.ts';
import { LiveText, type Terminal } from '../output/liveText.ts';
import { type Progress, progressBar } from '../output/progress.ts';
import { rowLine } from './faultsText.ts';
import { harmTable } from './shortTable.ts';

const BAR_WIDTH = 30;
/** The minimum interval between redraws, since cached results arrive faster than anyone can read. */
const REDRAW_MS_MIN = 100;
/**
 * The largest fraction of time spent on drawing. A table of thousands of pairs is slow, so it is redrawn less often.
 */
const DRAWING_SHARE_MAX = 0.03;
/** The number of unplanned runs that the progress bar leaves room for, since a result can call for further runs. */
const RUNS_UNPLANNED = 20;
/** The number of initial runs that always trigger a redraw, so that the first rows appear promptly. */
const FIRST_RUNS = 5;

export class CheckDisplay implements RunsProgress {
  private readonly topology: Topology;
  private readonly stream: Terminal;
  private readonly live: LiveText | null;
  private readonly log: Progress;
  private readonly logsRows: boolean;
  private latest: CheckProgress | null = null;
  private isOnFindings = false;
  private table = '';
  private share = 0;
  private drawsAt = 0;

  constructor(
    topology: Topology,
    { quiet, json }: Pick<CheckOptions, 'quiet' | 'json'>,
    stream: Terminal = process.stderr,
  ) {
    const isLive = !quiet && stream.isTTY && process.env['TERM'] !== 'dumb';
    this.topology = topology;
    this.stream = stream;
    this.live = isLive ? new LiveText(stream) : null;
    this.log = progressBar(null, quiet || stream.isTTY === true, 'runs');
    this.logsRows = !quiet && !json && !isLive;
  }

  readonly onProgress = (progress: CheckProgress): void => {
    const { row, phase, topology } = progress;
    // Show only the results for the user's own deployment. With `--fix`, the faults also run on the fixed deployment.
    if (topology === this.topology) this.latest = progress;
    this.isOnFindings ||= phase === 'findings';
    if (this.logsRows && row !== undefined)
      this.stream.write(`${escapeControls(rowLine(styleFor(this.stream).colours, row))}\n`);
  };

  update(done: number, planned: number): void {
    const { live, latest, stream } = this;
    const startedAt = performance.now();
    this.log.update(done);
    // The number of planned runs can grow, so `done / planned` could move the bar backwards. Instead, each run fills a
    // fraction of the bar's empty part. Skip the first run, which has no fault: no total is known at that point.
    if (done > 1) this.share += (1 - this.share) / (planned - done + RUNS_UNPLANNED);
    if (live === null || (done > FIRST_RUNS && startedAt < this.drawsAt)) return;
    if (latest !== null) this.table = harmTable(styleFor(stream), latest.report(), this.topology);
    this.latest = null;
    const bar = '█'.repeat(Math.floor(this.share * BAR_WIDTH)).padEnd(BAR_WIDTH, '░');
    const runs = plural(done, 'run');
    const status = this.isOnFindings ? translate`${runs}; trying fixes` : translate`${runs}; injecting faults`;
    live.show(
      [...(this.table === '' ? [] : [translate`Measured so far:`, this.table, '']), `${bar} ${status}`].join('\n'),
    );
    this.drawsAt = startedAt + Math.max(REDRAW_MS_MIN, (performance.now() - startedAt) / DRAWING_SHARE_MAX);
  }

  stop(): void {
    this.live?.erase();
  }
}
