/**
 * The current selection: a trace record, a step of the story, or evidence. The timeline zooms to it, and its details
 * take the place of the story until they are closed.
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { MarkName, TestAction } from '../../sim/model/results/testActions.ts';
import { type Evidence, itemOfAction, lanesOfAction } from '../model/story/evidence.ts';
import type { RecordView, RunView } from '../model/runStore.ts';
import { chainOf } from '../model/story/chains.ts';
import type { StoryMoment } from '../model/story/storyMoment.ts';
import { actionsPanel } from '../panels/actionsPanel.ts';
import { evidencePanel, findingLinks } from '../panels/evidencePanel.ts';
import { recordPanel } from '../panels/inspector.ts';
import { WhyPanel } from '../panels/whyPanel.ts';
import { text } from '../texts/text.ts';
import { DECISIONS_MICROS } from '../timeline/scene.ts';
import { element, linkButton } from '../ui/dom.ts';
import { markOf } from '../ui/symbols.ts';
import type { Stage } from './stage.ts';

/**
 * How the view moves when a record is opened: `fit` zooms to it, `seek` only moves the clock, and `stay` does nothing.
 */
export type Movement = 'fit' | 'seek' | 'stay';

/** The margin shown on each side of a selected message, as a multiple of its transit time. */
const FLIGHTS_BESIDE = 5;

/** Returns the action of a failed test that tells the lost write with this index, so that the loss has one explanation. */
const actionOfLoss = ({ report, test }: RunView, index: number): TestAction | undefined => {
  const write = report.ledger.lostWrites[index];
  if (write === undefined || test?.failure === undefined) return undefined;
  const acknowledgedAt = write.acknowledgedMs * MICROS_PER_MS;
  return report.actions?.findLast(
    ({ machine, at, until, marks }) =>
      machine === write.client &&
      at <= acknowledgedAt &&
      acknowledgedAt <= until + 1 &&
      marks.some(({ name }) => name === 'lost'),
  );
};

export class Selection {
  private readonly stage: Stage;
  private readonly inspector = element('section', {
    id: 'inspector',
    'aria-live': 'polite',
    'aria-label': text('inspector.title'),
  });
  private readonly evidence = element('div', { id: 'evidence' });
  private readonly findings = element('div', { id: 'findings' });
  readonly why: WhyPanel = new WhyPanel(this.inspector, (at) => this.stage.pauseAt(at));
  /** The selected trace record. */
  record: RecordView | null = null;

  constructor(stage: Stage) {
    this.stage = stage;
    const back = linkButton(text('why.back'), () => {
      this.showDetails(false);
      stage.dock.panel('story').focus();
    });
    back.id = 'close-details';
    stage.dock
      .panel('story')
      .append(element('div', { id: 'details' }, back, this.evidence, this.why.root, this.findings));
  }

  /** Clears the selection when another run is shown. */
  reset(run: RunView): void {
    this.record = null;
    this.showDetails(false);
    this.inspector.replaceChildren();
    this.why.show(run);
    this.fill(run, null);
  }

  /**
   * Shows the evidence for the invariant violation or lost write named by `key`, such as `loss-0`. Does nothing if the
   * run has none.
   */
  async openEvidence(key: string): Promise<void> {
    const { stage } = this;
    const run = stage.current();
    if (run === null || stage.timeline.coveredFrom !== null) return;
    const index = Number(/^loss-(\d+)$/.exec(key)?.[1]);
    const action = actionOfLoss(run, index);
    if (action !== undefined) {
      await this.openEvidence('test');
      return this.openRow(`[data-index="${action.index}"][data-marks~=lost]`);
    }
    const evidence =
      run.evidence.find((candidate) => candidate.key === key) ??
      (await stage.client.ask('loss', { run: run.id, index }));
    if (evidence === null || stage.current()?.id !== run.id) return;
    this.reset(run);
    this.fill(run, evidence);
    const loss = run.operations.losses[index];
    if (loss !== undefined) {
      stage.followWrite(loss.row);
      this.why.explainRecord(loss.row);
    }
    stage.dock.show('story');
    this.showDetails(true);
    if (evidence.at === null) return;
    stage.pauseAt(evidence.at);
    stage.isFull = true;
    stage.timeline.focus(evidence);
  }

  /**
   * Opens the details of a record. For the acknowledgement of a lost write, or for a violation, opens the evidence
   * instead.
   */
  async explain(row: number): Promise<void> {
    const run = this.stage.timeline.coveredFrom === null ? this.stage.current() : null;
    const loss = run?.operations.losses.findIndex((candidate) => candidate.row === row) ?? -1;
    const key = loss >= 0 ? `loss-${loss}` : run?.report.verdicts.find(({ event }) => event === row + 1)?.name;
    this.stage.dock.show('story');
    await (key === undefined || key === this.stage.timeline.evidence?.key
      ? this.openRecord(row)
      : this.openEvidence(key));
  }

  /** Opens the details of a key event of the run, and zooms the timeline to the chain of events that caused it. */
  async explainMoment({ row, step, code, values, at }: StoryMoment): Promise<void> {
    const { stage } = this;
    const run = stage.current();
    if (run === null) return;
    const evidence = run.evidence.find(({ key }) => code === 'violated' && key === values['check']);
    if (evidence !== undefined) return this.openEvidence(evidence.key);
    this.reset(run);
    this.showDetails(true);
    this.why.explain(step);
    if (row >= 0) await this.openRecord(row, 'seek').then(() => this.why.explain(step));
    const chain = chainOf(run, step);
    const times = [at, ...chain.map((moment) => moment.at)];
    const [from, to] = [Math.min(...times), Math.max(...times)];
    const margin = Math.max(500_000, (to - from) / 8);
    stage.timeline.fitNodes(
      [...new Set(chain.flatMap(({ about }) => about))].filter((name) => run.nodes.includes(name)),
    );
    stage.timeline.lookAt(from - margin, to + margin);
  }

  async openRecord(row: number, movement: Movement = 'fit'): Promise<void> {
    const { stage } = this;
    const run = stage.current();
    if (run === null) return;
    const record = await stage.client.ask('record', { run: run.id, row });
    // A lesson hides the records that come after its question.
    if (stage.current()?.id !== run.id || record.at >= (stage.timeline.coveredFrom ?? Infinity)) return;
    this.record = record;
    stage.followWrite(row);
    stage.timeline.select(record);
    if (movement === 'fit') this.fit(record);
    if (movement !== 'stay') stage.pauseAt(record.at);
    this.fill(run, null);
    if (movement !== 'stay') this.showDetails(true);
    this.why.explainRecord(row);
    const sign = markOf(run.moments.find((moment) => moment.row === row)?.kind ?? 'mark');
    this.inspector.replaceChildren(
      ...recordPanel(record, sign && text(sign.says), (other) => void this.openRecord(other)),
    );
  }

  private showDetails(isShown: boolean): void {
    const panel = this.stage.dock.panel('story');
    panel.toggleAttribute('data-details', isShown);
    if (isShown) panel.parentElement?.scrollTo(0, 0);
    else this.stage.storyPanel.fit();
  }

  private fit({ at, node, arrow }: RecordView): void {
    const { timeline } = this.stage;
    timeline.fitNodes(arrow === null ? [node] : []);
    if (arrow !== null) timeline.showRows([arrow.from, arrow.to]);
    const { from, to } = timeline.range;
    const margin =
      arrow === null
        ? Math.min((to - from) / 2, DECISIONS_MICROS / 3)
        : FLIGHTS_BESIDE * Math.max(100, at - arrow.sentAt);
    timeline.lookAt(at - margin, at + margin);
  }

  private goTo(evidence: Evidence, at: number): void {
    this.stage.pauseAt(at);
    this.stage.timeline.focus(evidence);
  }

  private panelOf(run: RunView, evidence: Evidence): HTMLElement {
    return evidence.kind === 'test'
      ? actionsPanel(run, evidence, (action) => this.showAction(evidence, action))
      : evidencePanel(evidence, (at) => this.goTo(evidence, at));
  }

  private showAction(evidence: Evidence, action: TestAction): void {
    const { items, nodes } = evidence;
    const added = action.isShown
      ? {}
      : { items: [...items, itemOfAction(action)], nodes: [...new Set([...nodes, ...lanesOfAction(action)])] };
    this.goTo({ ...evidence, ...added, selected: action }, action.at);
  }

  /** Opens the actions of a failed test, and selects the first that has this mark, or else the failure. */
  async openMark(name: MarkName | undefined): Promise<void> {
    await this.openEvidence('test');
    this.openRow(name === undefined ? '.failure button' : `[data-marks~=${name}]`);
  }

  /** Selects an action in the list of a failed test, revealing it if it is hidden. */
  openAction(index: number): void {
    const selector = `[data-index="${index}"]`;
    while (this.evidence.querySelector(selector) === null) {
      const rows = [...this.evidence.querySelectorAll<HTMLElement>('[data-index]')];
      const next = rows.find(({ dataset }) => Number(dataset['index']) > index);
      const gap = next?.parentElement?.previousElementSibling?.querySelector<HTMLElement>('button:not([data-index])');
      if (!gap) return;
      gap.click();
    }
    this.openRow(selector);
  }

  private openRow(selector: string): void {
    const row = this.evidence.querySelector<HTMLElement>(selector);
    row?.click();
    row?.focus();
  }

  private fill(run: RunView, evidence: Evidence | null): void {
    // The chain of causes explains only lost writes and downtime. Hide it for an invariant violation, which it would
    // seem to explain.
    this.why.root.hidden = evidence !== null && evidence.kind !== 'loss';
    this.evidence.replaceChildren(...(evidence === null ? [] : [this.panelOf(run, evidence)]));
    this.findings.replaceChildren(...findingLinks(run, evidence, (key) => void this.openEvidence(key)));
  }
}
