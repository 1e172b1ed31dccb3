/**
 * Tests log explanations in the web UI, for pasted text, selected files and the report of `explain --html`. Needs
 * `dist/` (npm run build) and Chromium.
 */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { accessibilityViolations } from '../support/axe.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { labelProblemsAtAllSizes } from '../support/labelProblems.ts';
import { outageFiles } from '../support/outageLogs.ts';
import { servePage } from '../support/pageServer.ts';
import { faultline } from '../support/programs.ts';

const MARKUP = '</script><img src=x onerror="document.title=1">';

const newPage = async () => {
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  return (await browser.newContext({ locale: 'en-GB' })).newPage();
};

describeInChromium('logs', () => {
  test('pasted logs and log files are explained without being sent to any server', async () => {
    const [server, page] = [await servePage(), await newPage()];
    onTestFinished(() => server.close());
    const requests: string[] = [];
    page.on('request', (request) => requests.push(`${request.method()} ${request.url()}`));
    await page.goto(server.address);
    await page.click('.way[data-way=logs]');
    await page.fill('#pasted-logs', 'It was down.');
    await page.click('#explain-logs');
    await page.waitForSelector('#logs [role=alert]:has-text("no log line")');

    await page.fill('#pasted-logs', '# Background saving terminated by signal 9');
    await page.click('#explain-logs');
    await page.waitForSelector('.log-message[open]:has-text("The OOM killer")');
    expect(await accessibilityViolations(page)).toEqual([]);

    await page.click('#logs-again');
    await page.fill('#pasted-logs', outageFiles('killed')['sentinel-2.log'] ?? '');
    await page.click('#explain-logs');
    await page.waitForSelector('.incident:has-text("failover from 127.0.0.1:21900 to 127.0.0.1:21902")');

    const files = Object.entries(outageFiles('paused')).map(([name, text]) => ({
      name: `${name}.gz`,
      mimeType: 'application/gzip',
      buffer: gzipSync(text),
    }));
    await page.click('#logs-again');
    await page.setInputFiles('#log-files', files);
    await page.waitForSelector('.log-answer:focus');
    expect(await page.locator('.log-lanes div .failed').count()).toBe(1);
    expect(await page.textContent('.log-lanes div .rivals')).toBe('two primaries for 24 s');
    expect(await page.textContent('.incident summary')).toContain('redis-a was likely paused or cut off');
    expect(await labelProblemsAtAllSizes(page)).toEqual([]);
    await page.click('.incident summary:has-text("At most 256,348 bytes")');
    expect(await page.textContent('.incident details[open] pre')).toMatch(
      /redis-a\.log\.gz:34  \d\d:\d\d:\d\d\.\d  Trying a partial/,
    );
    expect(await page.locator('#log-report > .log-timeline thead th').count()).toBe(7);
    expect(await accessibilityViolations(page)).toEqual([]);
    expect(requests.filter((one) => !one.startsWith(`GET ${server.address}`) || one.includes('mymaster'))).toEqual([]);
  });

  test('logs with the same name are cited separately, and each quoted line has its time', async () => {
    const [server, page] = [await servePage(), await newPage()];
    onTestFinished(() => server.close());
    const logs = Object.entries(outageFiles('paused')).flatMap(([name, text]) =>
      /^redis.*log$/.test(name) ? text : [],
    );
    await page.goto(server.address);
    await page.click('.way[data-way=logs]');
    await page.setInputFiles(
      '#log-files',
      logs.map((text) => ({ name: 'redis.log', mimeType: 'text/plain', buffer: Buffer.from(text) })),
    );
    await page.waitForSelector('.incident');
    const quoted = (await page.locator('.incident pre').allTextContents()).flatMap((text) => text.match(/.+/g) ?? []);
    expect(new Set(quoted.map((line) => line.split(':')[0])).size).toBeGreaterThan(1);
    for (const line of quoted) {
      const [, file, number, time = ''] = /^(\d)\/redis\.log:(\d+)  (\d\d:\d\d:\d\d\.\d)  /.exec(line) ?? [];
      expect(logs[Number(file) - 1]?.split('\n')[Number(number) - 1], line).toContain(time);
    }
    expect(await page.textContent('#log-report')).toContain('Several files are named redis.log');
  });

  test('the report of explain --html escapes HTML in log lines', async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-test-'));
    const [log, html] = [join(directory.path, 'a.log'), join(directory.path, 'a.html')];
    writeFileSync(log, `1:M 23 Dec 2026 10:00:00.000 # Error writing to the AOF file: ${MARKUP}\n`);
    expect(faultline('explain', log, '--html', html).status).toBe(0);
    const page = await newPage();
    await page.goto(pathToFileURL(html).href);
    await page.waitForSelector('.incident');
    expect(await page.textContent('.incident')).toContain(MARKUP);
    expect(await page.locator('#logs img').count()).toBe(0);
  });
});
