/**
 * Tests the bundle of the web UI. The initial load, without the worker, must stay under 300 kB gzipped. Code that the
 * first render does not need, such as importers and exports, must be in separate chunks. Needs `dist/page` (npm run
 * build).
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';

const ASSETS = join(import.meta.dirname, '../../dist/page/assets/');
const PAGE_BYTES_MAX = 300_000;
/** The chunks that are loaded on demand, each with a string that identifies its code. */
const ON_DEMAND: readonly (readonly [string, string])[] = [
  ['seedFiles', 'MULTILINE_IMPLICIT_KEY'],
  ['luaEngine', 'attempt to yield'],
  ['exports', 'displayTimeUnit'],
  ['exportSvg', 'http://www.w3.org/2000/svg"'],
  ['sandbox', 'Lose a write without killing anything'],
  ['remote', 'The upper card is a Redis server'],
  ['claimsPage', 'claims-score'],
  ['measureClaim', 'One node: no redundancy'],
  ['exportPng', 'image/png'],
  ['browserCheck', 'MULTILINE_IMPLICIT_KEY'],
  ['exportGif', 'NETSCAPE2.0'],
];

describe('the bundle', () => {
  const files = readdirSync(ASSETS);
  const contentOf = (name: string): string =>
    files
      .filter((file) => file.startsWith(`${name}-`) && file.endsWith('.js'))
      .map((file) => readFileSync(`${ASSETS}${file}`, 'utf8'))
      .join('');

  test('the scripts and styles of the initial page load are under 300 kB gzipped', () => {
    const page = [...readFileSync(`${ASSETS}../index.html`, 'utf8').matchAll(/assets\/([\w.-]+\.(?:js|css))"/g)].map(
      ([, file = '']) => file,
    );
    expect(new Set(page.map((file) => file.split('.').at(-1)))).toEqual(new Set(['css', 'js']));
    const bytes = page
      .map((file) => gzipSync(readFileSync(`${ASSETS}${file}`), { level: 9 }).length)
      .reduce((sum, each) => sum + each);
    expect(bytes).toBeLessThan(PAGE_BYTES_MAX);
  });

  test.each(ON_DEMAND)('%s is loaded on demand', (name, text) => {
    expect(contentOf(name)).toContain(text);
    for (const first of ['index', 'worker']) expect(contentOf(first).includes(text), `${first} has it too`).toBe(false);
  });
});
