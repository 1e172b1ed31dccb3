/** Tests the output of `check` in every format for typical files, including deployments that cannot start. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { faultlineAt } from '../support/inProcess.ts';

const directory = mkdtempSync(join(tmpdir(), 'faultline-answers-'));
afterAll(() => rmSync(directory, { recursive: true }));

const check = (name: string, ...flags: readonly string[]) =>
  faultlineAt({ cwd: `test/gate/ordinary/${name}` }, 'check', 'compose.yaml', ...flags);
const QUICK = ['--only', 'kill', '--seeds', '1', '--no-findings'];
const unwrapped = (text: string): string => text.replace(/\n +/g, ' ');

describe('a deployment that cannot start', () => {
  const FIX = 'sentinel resolve-hostnames yes';

  test.each(['--no-config', '--quiet', '--verbose', '--fix', '--require=rpo<=1s', '--only=kill'])(
    'check %s explains why a deployment cannot start, and exits with status 1',
    async (flag) => {
      const { status, out } = await check('cannot-start', flag);
      expect(unwrapped(out).split('\n').slice(0, 3)).toEqual([
        expect.stringMatching(/^NOT CHECKED: this deployment cannot start: compose\.yaml:13: .*'sentinel monitor shop/),
        "It exits with this error: Can't resolve instance hostname.",
        `To make it start, add this line to use a hostname: ${FIX}`,
      ]);
      expect(status).toBe(1);
    },
  );

  test('the CI formats give the location and the fix of a start-up error', async () => {
    const formats = ['junit', 'sarif', 'markdown'];
    const flags = formats.flatMap((name) => [`--${name}`, join(directory, name)]);
    const { out, errors } = await check('cannot-start', '--json', '--github', ...flags);
    expect(JSON.parse(out)).toMatchObject({
      ok: false,
      faults: [],
      cannotStart: { file: 'compose.yaml', line: 13, error: "Can't resolve instance hostname." },
    });
    expect(errors).toMatch(/::error file=\S*compose\.yaml,line=13,.*cannot start/);
    for (const name of formats) expect(readFileSync(join(directory, name), 'utf8')).toContain(FIX);
  });

  test('check fails for a deployment that cannot start, even if the --baseline report has the same error', async () => {
    const baseline = join(directory, 'baseline.json');
    writeFileSync(baseline, (await check('cannot-start', '--json')).out);
    expect((await check('cannot-start', '--baseline', baseline)).status).toBe(1);
    const repaired = await check('web-server', '--baseline', baseline, '--json', ...QUICK);
    expect(repaired.status).toBe(0);
    writeFileSync(baseline, repaired.out);
    expect((await check('cannot-start', '--baseline', baseline)).out).toContain('stops the deployment from serving');
  });
});

test('a deployment that includes a web server passes a requirement given in hours', async () => {
  const { status, out } = await check('web-server', '--require', 'rpo<=1h', ...QUICK);
  expect(out).toMatch(/^PASSED/);
  expect(status).toBe(0);
});

test('check assumes a value for an unset password variable, and reports a missing env_file', async () => {
  const { status, out } = await check('missing-secret', ...QUICK);
  expect(unwrapped(out)).toContain('variable STORE_PASSWORD is not set; assuming that it holds a password');
  expect(unwrapped(out)).toContain('production.env cannot be read, so its variables are not set');
  expect(status).toBe(0);
});

test('check lists services other than Redis only with --verbose', async () => {
  expect((await check('other-services', ...QUICK)).out).not.toMatch(/services\.(?:site|api)/);
  expect((await check('other-services', ...QUICK, '--verbose')).out).toMatch(/services\.site/);
});
