/**
 * Repeats some determinism tests in Firefox, whose JavaScript engine is not the V8 of Node.js and Chromium. Playwright
 * cannot drive Debian's firefox-esr, so an injected script runs the scenarios and posts the trace hashes back. A second
 * tab opens the report of `run --html` from `file://` and posts its content. Needs `dist/` (npm run build).
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FIREFOX, FIREFOX_PREFERENCES } from '../support/firefox.ts';
import { hashOnNode } from '../support/hashOnNode.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';
import { COMMAND } from '../support/programs.ts';
import { requireTool } from '../support/requireTool.ts';

const DEADLINE_MS = 150_000;
const SINGLE = { name: 'lessons/two-sentinels', seed: 3 } as const;

const RUNS: readonly { readonly name: string; readonly seed: number }[] = [
  { name: 'replication/primary-power-loss', seed: 1 },
  { name: 'persistence/power-loss-everysec', seed: 3 },
  ...['replication/chaos', 'persistence/chaos', 'sentinel/chaos', 'cluster/chaos'].map((name) => ({ name, seed: 1 })),
];

/** The script injected into the web UI. It simulates `RUNS` and posts their trace hashes, or an error. */
const SCRIPT = `<script type="module">
const tell = (body) => fetch('/hashes', { method: 'POST', body: JSON.stringify(body) });
try {
  while (!('faultline' in window)) await new Promise((resolve) => setTimeout(resolve, 20));
  const hashes = [];
  for (const { name, seed } of ${JSON.stringify(RUNS)}) hashes.push((await window.faultline.run(name, seed)).traceHash);
  await tell({ agent: navigator.userAgent, hashes });
} catch (failure) {
  await tell({ agent: navigator.userAgent, error: String(failure) });
}
</script>`;

/** Returns the script injected into the HTML report. From `file://` it can post results, but not read responses. */
const scriptFromDisk = (address: string): string => `<script type="module">
const tell = (body) => fetch('${address}single', { method: 'POST', mode: 'no-cors', body: JSON.stringify(body) });
try {
  while ((window.faultline?.current ?? null) === null) await new Promise((resolve) => setTimeout(resolve, 20));
  const { report: { traceHash } } = window.faultline.current;
  await tell({ agent: navigator.userAgent, hashes: [location.protocol, traceHash, document.querySelector('#report')?.textContent ?? ''] });
} catch (failure) {
  await tell({ agent: navigator.userAgent, error: String(failure) });
}
</script>`;

interface Told {
  readonly agent: string;
  readonly hashes?: readonly string[];
  readonly error?: string;
}

describe('determinism in Firefox', () =>
  requireTool('firefox-esr', () => {
    let server: PageServer;
    let browser: ChildProcess;
    let told: Told;
    let toldFromDisk: Told;
    const profile = mkdtempSync(join(tmpdir(), 'faultline-firefox-'));

    beforeAll(async () => {
      writeFileSync(
        join(profile, 'user.js'),
        Object.entries(FIREFOX_PREFERENCES)
          .map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`)
          .join(''),
      );
      const heard = new Map<string, (body: Told) => void>();
      const answerAt = (path: string): Promise<Told> =>
        new Promise((resolve) => {
          heard.set(path, resolve);
        });
      const answers = Promise.all([answerAt('/hashes'), answerAt('/single')]);
      server = await servePage(
        (request: IncomingMessage, response: ServerResponse) => {
          const hear = heard.get(request.url ?? '');
          if (hear === undefined) return false;
          let body = '';
          request.on('data', (chunk: Buffer) => {
            body += chunk.toString('utf8');
          });
          request.on('end', () => {
            response.writeHead(204).end();
            hear(JSON.parse(body) as Told);
          });
          return true;
        },
        (html) => html.replace('</body>', `${SCRIPT}</body>`),
      );
      const single = join(profile, 'run.html');
      expect(
        spawnSync(process.execPath, [
          COMMAND,
          'run',
          SINGLE.name,
          '--seed',
          String(SINGLE.seed),
          '--html',
          single,
          '--json',
        ]).status,
      ).toBe(0);
      writeFileSync(
        single,
        readFileSync(single, 'utf8').replace('</body>', `${scriptFromDisk(server.address)}</body>`),
      );
      // Use a separate process group, so that Firefox can be killed together with its child processes.
      browser = spawn(
        FIREFOX,
        ['--headless', '--no-remote', '--profile', profile, server.address, pathToFileURL(single).href],
        { stdio: 'ignore', detached: true, env: { ...process.env, HOME: profile } },
      );
      const gone = new Promise<readonly [Told, Told]>((resolve) => {
        const told = (status: number | null): Told => ({
          agent: '',
          error: `firefox-esr exited with status ${status}`,
        });
        browser.on('exit', (status) => resolve([told(status), told(status)]));
      });
      [told, toldFromDisk] = await Promise.race([answers, gone]);
    }, DEADLINE_MS);

    afterAll(() => {
      if (browser?.pid !== undefined && browser.exitCode === null) process.kill(-browser.pid, 'SIGKILL');
      server?.close();
      rmSync(profile, { recursive: true, force: true, maxRetries: 10 });
    });

    test('the scenarios run without error in a browser that identifies itself as Firefox', () => {
      expect(told.error).toBeUndefined();
      expect(told.agent).toContain('Firefox/');
    });

    test('the HTML report opens from disk in Firefox and has the same trace hash as on Node', () => {
      expect(toldFromDisk.error).toBeUndefined();
      const hash = hashOnNode(SINGLE.name, SINGLE.seed);
      expect(toldFromDisk.hashes?.slice(0, 2)).toEqual(['file:', hash]);
      expect(toldFromDisk.hashes?.[2]).toContain(hash);
    });

    test.each(RUNS.map((run, index) => ({ ...run, index })))(
      '$name with seed $seed has the same trace hash as on Node',
      ({ name, seed, index }) => {
        expect(told.hashes?.[index]).toBe(hashOnNode(name, seed));
      },
    );
  }));
