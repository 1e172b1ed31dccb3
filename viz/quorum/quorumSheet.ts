/**
 * The page of the quorum grid, which is loaded on demand, and the button that returns to it from a run. While it is
 * open, the URL records its settings: `?page=quorum&mode=sentinel&sentinels=5&quorum=3`.
 */
import { text } from '../texts/text.ts';
import { showAlert } from '../ui/alert.ts';
import { element } from '../ui/dom.ts';
import { currentPage, pageAddress, watchPage } from '../ui/pages.ts';
import { openSheet, sheet } from '../ui/sheet.ts';
import type { RunStoreClient } from '../worker/runStoreClient.ts';
import { GRID_SEED, type GridCell } from '../worker/gridCell.ts';
import type { QuorumGrid } from './quorumGrid.ts';

export class QuorumSheet {
  /** The button that returns to the grid. It is shown with the run of a cell. */
  readonly back: HTMLButtonElement = element(
    'button',
    { type: 'button', class: 'back', hidden: '' },
    text('quorum.back'),
  );
  private grid: QuorumGrid | null = null;
  private readonly watch: (cell: GridCell) => Promise<void>;

  /** `openRun` shows a scenario, given as JSON. */
  constructor(client: RunStoreClient, openRun: (name: string, scenario: string, seed: number) => Promise<void>) {
    this.back.addEventListener('click', () => openSheet('quorum'));
    watchPage('quorum', (isOpen) => isOpen && this.fill());
    this.watch = async (cell) => {
      const scenario = await client.ask('quorumScenario', cell);
      await openRun(`${scenario.name}.json`, JSON.stringify(scenario), GRID_SEED);
    };
  }

  private fill(): void {
    const fail = (error: unknown): void => showAlert(String(error));
    import('./quorumGrid.ts').then(({ QuorumGrid: Grid }) => {
      this.grid ??= new Grid(sheet('quorum'), (cell) => void this.watch(cell).catch(fail));
      if (currentPage() !== 'quorum') return;
      this.grid.choose(new URLSearchParams(location.search));
      this.grid.onChosen = (choices) => {
        const address = new URL(pageAddress(location.pathname));
        for (const [name, value] of [['page', 'quorum'] as const, ...choices]) address.searchParams.set(name, value);
        if (currentPage() === 'quorum') history.replaceState(null, '', address);
      };
      this.grid.draw();
    }, fail);
  }
}
