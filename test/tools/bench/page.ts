/**
 * Benchmarks the web UI in Chromium: frame times with a million events, repeated node inspection, and a sandbox fault.
 */
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { launchChromium } from '../../support/inChromium.ts';
import { openLongRun } from '../../support/longRun.ts';
import { servePage } from '../../support/pageServer.ts';
import type { BenchRow } from './server.ts';
import { buildRelease } from './buildRelease.ts';

const FRAMES = 60;
const BASELINE = '07b7139e';
/** The ratio that counts as equally fast. It is below 1 because the browser rounds frame times to 0.1 ms. */
const SAME_SPEED = 0.99;

/** A user interaction to measure: zoom in by `zoom` wheel steps, then perform `gesture` before each frame. */
interface Gesture {
  readonly name: string;
  readonly zoom: number;
  readonly mode: string;
  readonly gesture: 'pan' | 'zoom' | 'drag';
}

const GESTURES: readonly Gesture[] = [
  { name: 'the whole run, panned', zoom: 3, mode: 'real', gesture: 'pan' },
  { name: 'a tenth of it, panned', zoom: 10, mode: 'real', gesture: 'pan' },
  { name: 'ten seconds, panned', zoom: 15, mode: 'real', gesture: 'pan' },
  { name: 'a second, dragged', zoom: 25, mode: 'real', gesture: 'drag' },
  { name: 'as many arrows as there may be, dragged', zoom: 37, mode: 'real', gesture: 'drag' },
  { name: 'labelled arrows, panned', zoom: 44, mode: 'real', gesture: 'pan' },
  { name: 'milliseconds, panned', zoom: 40, mode: 'real', gesture: 'pan' },
  { name: 'from the whole run in and out again', zoom: 0, mode: 'real', gesture: 'zoom' },
  { name: 'in the order of steps, panned', zoom: 3, mode: 'steps', gesture: 'pan' },
];

/** Runs in the browser. Performs a gesture, and returns the sorted frame times in milliseconds. */
const frameTimes = async ({
  zoom,
  gesture,
  frames,
}: {
  zoom: number;
  gesture: Gesture['gesture'];
  frames: number;
}): Promise<number[]> => {
  const stage = document.querySelector('.stage') as HTMLElement;
  const box = stage.getBoundingClientRect();
  const wheel = (deltaX: number, deltaY: number): void =>
    void stage.dispatchEvent(
      new WheelEvent('wheel', {
        deltaX,
        deltaY,
        clientX: box.left + box.width / 2,
        clientY: box.top + 60,
        bubbles: true,
        cancelable: true,
      }),
    );
  const pointer = (type: string, x: number): void =>
    void stage.dispatchEvent(
      new PointerEvent(type, {
        pointerId: 1,
        button: 0,
        clientX: box.left + box.width / 2 + x,
        clientY: box.top + 60,
        bubbles: true,
      }),
    );
  const nextFrame = (): Promise<number> =>
    new Promise((resolve) => {
      requestAnimationFrame(resolve);
    });
  // A synthetic pointer cannot be captured.
  stage.setPointerCapture = () => undefined;
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '0', bubbles: true }));
  for (let step = 0; step < zoom; step++) wheel(0, -100);
  await new Promise((resolve) => {
    setTimeout(resolve, 300);
  });
  const times: number[] = [];
  if (gesture === 'drag') pointer('pointerdown', 0);
  let before = await nextFrame();
  for (let frame = 0; frame < frames; frame++) {
    const there = frame < frames / 2;
    if (gesture === 'pan') wheel(there ? 15 : -15, 0);
    else if (gesture === 'zoom') wheel(0, there ? -40 : 40);
    else pointer('pointermove', (there ? frame : frames - frame) * -10);
    const now = await nextFrame();
    times.push(now - before);
    before = now;
  }
  if (gesture === 'drag') pointer('pointerup', 0);
  return times.sort((left, right) => left - right);
};

/** Runs in the browser. Returns the time from a click on a node's name until its details are shown. */
const lookMs = async (name: string): Promise<number> => {
  document.querySelector('#node')?.replaceChildren();
  const began = performance.now();
  ([...document.querySelectorAll('.names button')] as HTMLElement[]).find(({ title }) => title === name)?.click();
  while (document.querySelector('#node pre') === null) {
    await new Promise((resolve) => {
      setTimeout(resolve, 1);
    });
  }
  return performance.now() - began;
};

const median = (times: readonly number[]): number =>
  [...times].sort((left, right) => left - right)[times.length >> 1] as number;

/** Builds the result row for a duration. Less is better, so the ratio is `against / value`. */
const row = (name: string, value: number, against: number, target: number): BenchRow => ({
  name,
  unit: 'ms',
  value,
  against,
  ratio: against / value,
  target,
});

/** Runs in the browser. Returns the mean frame time of an idle page. */
const idleFrameMs = async (frames: number): Promise<number> => {
  const began = await new Promise<number>(requestAnimationFrame);
  for (let frame = 1; frame < frames; frame++) await new Promise(requestAnimationFrame);
  return ((await new Promise<number>(requestAnimationFrame)) - began) / frames;
};

/**
 * Returns the median frame time of each gesture. `enlarge` is the selector of the button that maximises the timeline.
 */
const gestureMs = async (page: Page, address: string, enlarge: string): Promise<readonly number[]> => {
  await page.goto(address);
  await openLongRun(page);
  await page.click(enlarge);
  const medians: number[] = [];
  for (const { zoom, mode, gesture } of GESTURES) {
    await page.selectOption('#mode', mode);
    medians.push(median(await page.evaluate(frameTimes, { zoom, gesture, frames: FRAMES })));
  }
  return medians;
};

const timelineRows = async (page: Page, address: string): Promise<readonly BenchRow[]> => {
  const released = await servePage(undefined, undefined, join(buildRelease(BASELINE), 'dist/page'));
  const before = await gestureMs(page, released.address, '#every').finally(() => released.close());
  const rows = (await gestureMs(page, address, '#full')).map((ms, index) =>
    row(
      `a frame of a million events, against ${BASELINE}: ${GESTURES[index]?.name}`,
      ms,
      before[index] as number,
      SAME_SPEED,
    ),
  );
  await page.selectOption('#mode', 'real');
  const strip = await page.locator('#overview').boundingBox();
  if (strip === null) throw new Error('the page has no overview');
  await page.mouse.click(strip.x + strip.width * 0.4, strip.y + strip.height / 2);
  const first = await page.evaluate(lookMs, 'redis-replica-1');
  // Give the worker time to prepare for the next inspection, which it does after replying.
  await page.waitForTimeout(first);
  return [
    ...rows,
    row('a second look at a node, against the first', await page.evaluate(lookMs, 'redis-replica-2'), first, 2),
  ];
};

const sandboxRow = async (browser: Browser, address: string, idleMs: number): Promise<BenchRow> => {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(`${address}sandbox.html`);
  const times: number[] = [];
  for (const name of ['n1', 'n2', 'n3', 's1', 's2', 's3']) {
    await page.locator(`#whiteboard [data-name=${name}]`).locator('.body, .lid').first().click({ force: true });
    times.push(
      await page.evaluate<number>(`new Promise((done) => {
        const from = performance.now();
        const node = document.querySelector('[data-name=${name}]');
        new MutationObserver(() => node.matches('.dead') && done(performance.now() - from)).observe(node, { attributes: true });
        document.querySelector('[role=menuitem]').click();
      })`),
    );
  }
  return row('the sandbox shows a kill, against six frames', median(times), 6 * idleMs, 1);
};

export const pageBench = async (progress: (line: string) => void): Promise<readonly BenchRow[]> => {
  progress('web UI: a million events, and the sandbox');
  const [server, browser] = [await servePage(), await launchChromium()];
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, locale: 'en-GB' });
    const idleMs = await page.evaluate(idleFrameMs, FRAMES);
    return [...(await timelineRows(page, server.address)), await sandboxRow(browser, server.address, idleMs)];
  } finally {
    await browser.close();
    server.close();
  }
};
