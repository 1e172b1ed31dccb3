/** Helpers for running tests in Debian's Chromium. */
import { type Browser, chromium } from 'playwright-core';
import { describe } from 'vitest';
import { requireTool } from './requireTool.ts';

export const CHROMIUM = '/usr/bin/chromium';
export const CHROMIUM_FLAGS: readonly string[] = [
  '--headless',
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

export const launchChromium = (): Promise<Browser> =>
  chromium.launch({ executablePath: CHROMIUM, args: [...CHROMIUM_FLAGS] });

export const describeInChromium = (name: string, body: () => void): void => {
  describe(name, () => requireTool('chromium', body));
};
