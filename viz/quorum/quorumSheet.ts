/** The way into the quorum grid, which is loaded on demand, and the way back from one of its runs. */
import { text } from '../texts/text.ts';
import { showAlert } from '../ui/alert.ts';
import { element } from '../ui/dom.ts';
import { openSheet, sheet } from '../ui/sheet.ts';
import type { RunStoreClient } from '../worker/runStoreClient.ts';
import { GRID_SEED, type GridCell } from '../worker/gridCell.ts';
import type { QuorumGrid } from './quorumGrid.ts';

export class QuorumSheet {
  /** Shown once a cell has been opened. */
  readonly back: HTMLButtonElement = element(
    'button',
    { type: 'button', class: 'back', hidden: '' },
    text('quorum.back'),
  );
  private grid: QuorumGrid | null = null;
  private readonly watch: (cell: GridCell) => Promise<void>;

  /** `openRun` shows a scenario, given as JSON. */
  constructor(client: RunStoreClient, openRun: (name: string, scenario: string, seed: number) => Promise<void>) {
    this.back.addEventListener('click', () => this.open());
    this.watch = async (cell) => {
      sheet('quorum').close();
      this.back.hidden = false;
      const scenario = await client.ask('quorumScenario', cell);
      await openRun(`${scenario.name}.json`, JSON.stringify(scenario), GRID_SEED);
    };
  }

  open(): void {
    const fail = (error: unknown): void => showAlert(String(error));
    import('./quorumGrid.ts').then(({ QuorumGrid: Grid }) => {
      this.grid ??= new Grid(sheet('quorum'), (cell) => void this.watch(cell).catch(fail));
      openSheet('quorum');
      this.grid.draw();
    }, fail);
  }
}
