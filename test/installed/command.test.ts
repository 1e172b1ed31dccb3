/** Tests `npx faultline` in a project that has installed the package, including the commands that it prints. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, inject, test } from 'vitest';

const PROJECT = inject('fromTarball');

const type = (line: string): { readonly status: number | null; readonly out: string; readonly errors: string } => {
  const { status, stdout, stderr } = spawnSync(line, { cwd: PROJECT, encoding: 'utf8', shell: true });
  return { status, out: stdout, errors: stderr };
};

const lineAfter = (text: string, start: string): string => {
  const line = text.split('\n').find((candidate) => candidate.startsWith(start));
  if (line === undefined) throw new Error(`no line begins with '${start}':\n${text}`);
  return line.slice(start.length);
};

describe('npx faultline', () => {
  test('the installed command runs a scenario, and its printed command reproduces the run', () => {
    const first = type('npx faultline run replication/primary-power-loss --verbose');
    expect(first).toMatchObject({ status: 0, errors: '' });
    const hash = lineAfter(first.out, 'trace hash ').split(',')[0] ?? '';
    const second = type(`${lineAfter(first.out, 'reproduce: ')} --verbose`);
    expect(second.out).toContain(`trace hash ${hash},`);
  });

  test('the installed command checks a Compose file and writes an HTML report of a run', () => {
    writeFileSync(
      join(PROJECT, 'compose.yaml'),
      readFileSync(join(PROJECT, 'node_modules/faultline/scenarios/seeds/replication.compose.yaml')),
    );
    expect(type('npx faultline check compose.yaml --only redis-main/kill --seeds 1 --no-findings')).toMatchObject({
      status: 0,
      out: expect.stringMatching(/^If redis-main crashes/) as string,
    });
    expect(type('npx faultline run compose.yaml --html run.html')).toMatchObject({ status: 0 });
    expect(readFileSync(join(PROJECT, 'run.html'), 'utf8')).toContain(
      '<script type="application/json" id="given">{"faultline',
    );
  });
});
