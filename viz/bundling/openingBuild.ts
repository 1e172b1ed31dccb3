/** Embeds a recording of the start screen's run in the web UI. Each build regenerates it with the current engine. */
import type { Plugin } from 'vite';
import { openingRun } from './openingRun.ts';

const MODULE = /\/viz\/app\/opening\.ts$/;

export const recordedOpening = (): Plugin => ({
  name: 'recorded-opening',
  enforce: 'pre',
  load: (id) =>
    MODULE.test(id) ? `export const openingRun = JSON.parse(${JSON.stringify(JSON.stringify(openingRun()))});\n` : null,
});
