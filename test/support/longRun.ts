/** A run of a million events, for the web UI. */
import type { Page } from 'playwright-core';
import { findScenario, resolve } from '../../scenarios/index.ts';
import { readerIn } from '../../scenarios/node/io/files.ts';
import type { Scenario } from '../../sim/index.ts';
import type { RunView } from '../../viz/model/runStore.ts';

/** The globals that the web UI exposes to tests. `viz/main.ts` has its own declaration of them. */
export interface PageGlobals {
  readonly faultline: { readonly current: RunView | null };
}

const OPENING_MS_MAX = 240_000;
const CLIENTS = 12;
const SECONDS = 260;

/**
 * Returns a scenario file with three nodes and three sentinels, whose primary hangs repeatedly while 12 clients write.
 */
const longScenario = (): string => {
  const base = resolve(findScenario('sentinel/primary-killed') as Scenario, readerIn(null));
  const { clients } = base.workload;
  return JSON.stringify({
    ...base,
    name: 'a-million-events',
    durationMs: SECONDS * 1000,
    settlingMs: 5000,
    expects: { verdicts: {} },
    plan: Array.from({ length: 6 }, (_, index) => ({
      when: { atMs: 20_000 + index * 40_000 },
      do: 'pause',
      target: 'the primary',
      forMs: 12_000,
    })),
    workload: {
      ...base.workload,
      clients: Array.from({ length: CLIENTS }, (_, index) => ({
        ...clients[index % clients.length],
        name: `C${index + 1}`,
        operationsPerSecond: 50,
      })),
    },
  });
};

/** Uploads the long scenario to the web UI, which starts running it. */
export const uploadLongRun = (page: Page): Promise<void> =>
  page.setInputFiles('input[type=file]', {
    name: 'long.json',
    mimeType: 'application/json',
    buffer: Buffer.from(longScenario()),
  });

/** Opens the long run, and resolves with its number of events once the web UI shows it. */
export const openLongRun = async (page: Page): Promise<number> => {
  await uploadLongRun(page);
  await page.waitForFunction(() => (globalThis as unknown as PageGlobals).faultline.current !== null, null, {
    timeout: OPENING_MS_MAX,
  });
  return page.evaluate(() => (globalThis as unknown as PageGlobals).faultline.current?.records ?? 0);
};
