/** Runs the scripts of `docs/reference/found-bugs.md` on ordinary processes, and compares the results with its table. */
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempDisposableSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { freeNodePort } from '../support/clusterNodes.ts';
import { readPage } from '../support/manualPages.ts';
import { isFree } from '../support/redisServer.ts';
import { reportMissing } from '../support/requireTool.ts';
import { REAL_VERSIONS, requireVersions, serverOf } from '../support/versionPrograms.ts';

/** The page up to the libraries' bugs, which `test/installed/libraries.test.ts` covers. */
const [PAGE = ''] = readPage('docs/reference/found-bugs.md').split(/^## Bugs in libraries$/m);
const SHELLCHECK = 'build/tools/bin/shellcheck';
const NODES_MAX = 5;
const SCRIPT_MS_MAX = 300_000;

const [[, ...RELEASES] = [], ...ROWS] = [...PAGE.matchAll(/^\| (.*) \|$/gm)].map(([, row = '']) => row.split(' | '));
const NOT_INSTALLED = /It leaves out (\w+ [\d.]+),/.exec(PAGE)?.[1];

const BUGS = ROWS.map(([link = '', ...cells]) => {
  const title = link.slice(1, link.indexOf(']'));
  const section = PAGE.split(/^## /m).find((text) => text.startsWith(`${title}\n`)) ?? '';
  return {
    title,
    cells,
    script: /^```bash\n([^]*?)^```$/m.exec(section)?.[1] ?? '',
    symptom: /`actual: (.+?)`/.exec(section)?.[1],
  };
});

/** Returns the release of a server binary, as the table in found-bugs.md names it. */
const releaseOf = (server: string): string =>
  execFileSync(server, ['--version'], { encoding: 'utf8' }).replace(/ server v=(\S+).*/s, ' $1');

const consecutivePorts = async (): Promise<readonly number[]> => {
  let ports: readonly number[] = [];
  while (ports.length < NODES_MAX) {
    const port = await freeNodePort();
    ports = ports.at(-1) === port - 1 ? [...ports, port] : [port];
  }
  return ports;
};

/** Runs the script and returns its output. Asserts that the script leaves no server or file behind. */
const runScript = async (script: string, server: string): Promise<string> => {
  const ports = await consecutivePorts();
  using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-bug-'));
  const { stdout } = await promisify(execFile)('bash', ['-c', script], {
    cwd: directory.path,
    env: { ...process.env, SERVER: server, CLI: 'redis-cli', PORT: String(ports[0]), TMPDIR: directory.path },
    timeout: SCRIPT_MS_MAX,
  });
  expect(readdirSync(directory.path)).toEqual([]);
  expect(await Promise.all(ports.map(isFree))).not.toContain(false);
  return stdout;
};

test('each bug in found-bugs.md documents its symptom and which releases it affects', () => {
  expect(PAGE.match(/^```bash$/gm)).toHaveLength(BUGS.length);
  for (const { title, cells, script, symptom } of BUGS) {
    expect(cells, title).toEqual(RELEASES.map(() => expect.stringMatching(/^(?:yes|no|–)$/)));
    expect(cells, title).toContain('yes');
    expect(script, title).toMatch(/echo 'expected: .*\necho "actual: .*\n$/);
    expect(symptom, title).toBeDefined();
  }
});

test('the saved runs that found-bugs.md refers to exist', () => {
  const files = PAGE.match(/(?<=node_modules\/faultline\/)\S+\.json/g);
  expect(files?.filter((file) => !existsSync(file))).toEqual([]);
});

if (existsSync(SHELLCHECK))
  test.for(BUGS)('ShellCheck accepts the script of $title', ({ script }) => {
    const { status, stdout } = spawnSync(SHELLCHECK, ['-'], { input: script, encoding: 'utf8' });
    expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  });
else reportMissing('shellcheck: .ci/install gets it');

requireVersions(() => {
  const servers = new Map(REAL_VERSIONS.map(serverOf).map((server) => [releaseOf(server), server]));

  for (const { title, cells, script, symptom } of BUGS)
    describe(title, { tags: 'nightly' }, () => {
      const cases = RELEASES.map((release, index) => [release, cells[index]] as const).filter(
        ([release, cell]) => cell !== '–' && release !== NOT_INSTALLED,
      );
      test.for(cases)("the bug's script gives the documented result on %s (affected: %s)", async ([release, cell]) => {
        const output = await runScript(script, servers.get(release) ?? expect.fail(`${release} is not installed`));
        const [, expected, actual] = /expected: (.*)\nactual: (.*)\n$/.exec(output) ?? expect.fail(output);
        expect(expected).not.toBe(symptom);
        expect(actual, output).toBe(cell === 'yes' ? symptom : expected);
      });
    });
});
