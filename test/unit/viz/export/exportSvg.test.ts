import { describe, expect, test } from 'vitest';
import { sceneSvg } from '../../../../viz/export/exportSvg.ts';
import { runOf, sceneOf } from '../timeline/scenes.ts';

describe('sceneSvg', () => {
  const run = runOf('sentinel/primary-killed', { durationMs: 27_000, settlingMs: 0, expects: { verdicts: {} } });
  const scene = { ...sceneOf(run, 19.8, 20.2), hiddenFamilies: new Set(['sentinel'] as const) };
  const names = scene.layout.rows.map(({ name }) => name);
  const svg = sceneSvg(
    {
      ...scene,
      layout: {
        ...scene.layout,
        rows: [...scene.layout.rows, { kind: 'heading', name: 'Clients & <co>', nodes: [], top: 0, height: 0 }],
      },
    },
    'a "title" <b>',
  );

  test('the exported SVG is well-formed, with balanced tags and escaped text', () => {
    const open: string[] = [];
    for (const [, slash, name = '', rest = ''] of svg.matchAll(/<(\/?)([\w]+)((?:\s[\w-]+="[^"<]*")*\s*\/?)>/g)) {
      if (slash === '/') expect(open.pop()).toBe(name);
      else if (!rest.endsWith('/')) open.push(name);
    }
    expect(open).toEqual([]);
    expect(svg.replace(/<\/?[\w]+(?:\s[\w-]+="[^"<]*")*\s*\/?>/g, '')).not.toMatch(/[<>]/);
    expect(svg).toContain('<title>a &quot;title&quot; &lt;b&gt;</title>');
    expect(svg).toContain('Clients &amp; &lt;co&gt;');
    expect(svg).not.toMatch(/NaN|undefined|Infinity/);
  });

  test('the exported SVG shows node names, states, the fault and the messages that are not hidden', () => {
    const wanted = [
      ...names.map((name) => `>${name}</text>`),
      'fill="states-primary"',
      'fill="url(#crosses-states-dead)"',
      '>kill</text>',
      'stroke="families-replication"',
    ];
    expect(wanted.filter((part) => !svg.includes(part))).toEqual([]);
    expect(svg.includes('stroke="families-sentinel"')).toBe(false);
  });

  test('the exported SVG omits the part of the timeline that a lesson has not yet revealed', () => {
    const covered = sceneSvg({ ...scene, coveredFrom: 20_000_000 }, '');
    expect(svg.includes('url(#crosses-states-dead)')).toBe(true);
    expect(covered.includes('url(#crosses-states-dead)')).toBe(false);
    expect(covered.includes('>kill</text>')).toBe(false);
  });
});
