/**
 * Exports a run's story as an animated GIF for slides: the whiteboard with its captions, drawn by the web UI's own
 * renderer. It runs in the browser, without a network.
 */
import type { BoardSource } from '../model/story/boardState.ts';
import { storyWords } from '../ui/storyWords.ts';
import { number, text } from '../texts/text.ts';
import { BoardView } from '../board/board.ts';
import { COLOURS_MAX, type GifFrame, gifOf } from './gif.ts';
import { paceOf } from '../timeline/pace.ts';
import { svg } from '../ui/svg.ts';

const WIDTH = 960;
const HEIGHT = 540;
const MARGIN = 24;
const CAPTION = 92;
/** The GIF's speed relative to normal playback, which allows extra time for reading and clicking. */
const SPEED_FACTOR = 1.5;
const FRAMES_PER_SECOND = 6;
const PART_OF_BOARD = /\.(?:board|side|tear|server|eye|timer|links|dots|client|proxy|holding|data)\b/;

/** Renders the GIF and reports progress from 0 to 1 to `onProgress`. Rejects if the browser has no canvas support. */
export const renderStoryGif = async (
  source: BoardSource,
  title: string,
  onProgress: (share: number) => void,
): Promise<Blob> => {
  const { story } = source.board;
  const pace = paceOf(story, source.endAt);
  const begin = pace.seconds(story[0]?.at ?? 0);
  const frames = Math.ceil(((pace.length - begin) / SPEED_FACTOR) * FRAMES_PER_SECOND);
  const timeOf = (frame: number): number => pace.at(begin + (frame / FRAMES_PER_SECOND) * SPEED_FACTOR);
  const room = document.createElement('div');
  room.style.cssText = `position: fixed; left: -9999px; width: ${WIDTH - 2 * MARGIN}px; height: ${HEIGHT - CAPTION - MARGIN}px; color-scheme: light`;
  document.body.append(room);
  try {
    const board = new BoardView(room, { chosen: () => undefined, menu: () => undefined, pause: () => undefined });
    board.show(source);
    // Wait for the board to measure its container, which happens after the next frame.
    await new Promise((resolve) => {
      setTimeout(resolve, 100);
    });
    const style = styleOf(room);
    const canvas = document.createElement('canvas');
    canvas.width = WIDTH;
    canvas.height = HEIGHT;
    const context = canvas.getContext('2d', { willReadFrequently: true });
    if (context === null) throw new Error('this browser does not support canvas rendering');
    const drawn = async (at: number): Promise<Uint8ClampedArray> => {
      board.draw(at, SPEED_FACTOR);
      const image = new Image();
      image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(pictureAt(source, title, at, room, style))}`;
      await image.decode();
      context.drawImage(image, 0, 0);
      return context.getImageData(0, 0, WIDTH, HEIGHT).data;
    };
    const counts = new Map<number, number>();
    for (const { at } of story) count(await drawn(at + 100_000), counts);
    const palette = [...counts]
      .sort((left, right) => right[1] - left[1])
      .slice(0, COLOURS_MAX)
      .map(([colour]) => rgbOf(colour));
    const nearest = new Map<number, number>();
    const made: GifFrame[] = [];
    for (let frame = 0; frame < frames; frame++) {
      made.push({
        pixels: paletteIndexesOf(await drawn(timeOf(frame)), palette, nearest),
        delayMs: 1000 / FRAMES_PER_SECOND,
      });
      onProgress(frame / frames);
    }
    return new Blob([gifOf(WIDTH, HEIGHT, palette, made)], { type: 'image/gif' });
  } finally {
    room.remove();
  }
};

const pictureAt = (
  { board: { story } }: BoardSource,
  title: string,
  at: number,
  room: HTMLElement,
  style: string,
): string => {
  const moment = story.findLast((candidate) => candidate.at <= at + 1);
  const words = moment === undefined ? { title, why: '' } : storyWords(moment);
  const colour =
    moment?.tone === 'loss'
      ? '--bad'
      : moment?.tone === 'outage'
        ? '--warn'
        : moment?.tone === 'good'
          ? '--good'
          : '--text';
  const inner = (room.firstElementChild as SVGSVGElement).cloneNode(true) as SVGSVGElement;
  inner.setAttribute('x', String(MARGIN));
  inner.setAttribute('y', String(CAPTION));
  const line = (y: number, size: number, weight: number, fill: string, said: string): SVGElement =>
    svg(
      'text',
      {
        x: MARGIN,
        y,
        'font-size': Math.min(size, ((WIDTH - 2 * MARGIN) / Math.max(1, said.length)) * 1.75),
        'font-weight': weight,
        style: `fill: var(${fill})`,
        'font-family': 'system-ui, sans-serif',
      },
      said,
    );
  const sheet = document.createElementNS('http://www.w3.org/2000/svg', 'style');
  sheet.textContent = style;
  const whole = svg(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', width: WIDTH, height: HEIGHT, viewBox: `0 0 ${WIDTH} ${HEIGHT}` },
    sheet,
    svg('rect', { width: WIDTH, height: HEIGHT, fill: '#ffffff' }),
    line(44, 30, 700, colour, `${text('report.seconds', { seconds: number(at / 1e6, 1) })}  ${words.title}`),
    line(74, 19, 400, '--quiet', words.why),
    inner,
  );
  return new XMLSerializer().serializeToString(whole);
};

/** Returns the whiteboard's CSS rules, with every colour resolved for the light theme. */
const styleOf = (room: HTMLElement): string => {
  const rules = [...document.styleSheets]
    .flatMap((sheet) => [...sheet.cssRules])
    .filter((rule) => rule instanceof CSSStyleRule);
  const names = new Set(
    rules
      .filter(({ selectorText }) => selectorText === ':root')
      .flatMap(({ style }) => [...style].filter((name) => name.startsWith('--'))),
  );
  const probe = room.appendChild(document.createElement('span'));
  const colours = [...names].map((name) => {
    probe.style.color = `var(${name})`;
    return `${name}: ${getComputedStyle(probe).color};`;
  });
  probe.remove();
  return `svg { ${colours.join(' ')} }\n${rules
    .filter(({ selectorText }) => PART_OF_BOARD.test(selectorText))
    .map(({ cssText }) => cssText)
    .join('\n')}`;
};

/** Reduces a pixel's colour to five bits per channel. Smaller differences are not visible on a slide. */
const coarse = (data: Uint8ClampedArray, index: number): number =>
  (((data[index] as number) >> 3) << 10) |
  (((data[index + 1] as number) >> 3) << 5) |
  ((data[index + 2] as number) >> 3);

const rgbOf = (colour: number): readonly [number, number, number] => {
  const whole = (five: number): number => (five << 3) | (five >> 2);
  return [whole(colour >> 10), whole((colour >> 5) & 31), whole(colour & 31)];
};

const count = (data: Uint8ClampedArray, counts: Map<number, number>): void => {
  for (let index = 0; index < data.length; index += 4) {
    const colour = coarse(data, index);
    counts.set(colour, (counts.get(colour) ?? 0) + 1);
  }
};

const paletteIndexesOf = (
  data: Uint8ClampedArray,
  palette: readonly (readonly [number, number, number])[],
  nearest: Map<number, number>,
): Uint8Array => {
  const places = new Uint8Array(data.length / 4);
  for (let pixel = 0; pixel < places.length; pixel++) {
    const colour = coarse(data, pixel * 4);
    let index = nearest.get(colour);
    if (index === undefined) nearest.set(colour, (index = nearestIn(palette, rgbOf(colour))));
    places[pixel] = index;
  }
  return places;
};

const nearestIn = (
  palette: readonly (readonly [number, number, number])[],
  [red, green, blue]: readonly [number, number, number],
): number => {
  let [best, bestDistance] = [0, Infinity];
  palette.forEach(([r, g, b], index) => {
    const away = (r - red) ** 2 + (g - green) ** 2 + (b - blue) ** 2;
    if (away < bestDistance) [best, bestDistance] = [index, away];
  });
  return best;
};
