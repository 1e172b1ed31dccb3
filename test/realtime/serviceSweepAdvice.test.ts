/** A sweep of a service whose client waits too long prints advice, and the service passes with the code of that advice. */
import { describe, it } from 'vitest';
import { libraryAdvice } from '../../scenarios/node/service/libraryAdvice.ts';
import { COUNTING_SERVICES, isInstalled, sourceOf, sweepService, withClient } from '../support/countingServices.ts';
import { readPage } from '../support/manualPages.ts';
import { reportMissing } from '../support/requireTool.ts';
import { IS_NIGHTLY } from '../support/tiers.ts';

const IN_CI: ReadonlySet<string> = new Set(['redis-py', 'redis-rb', 'phpredis']);
const NIGHTLY = { tags: 'nightly' };
const OUTAGES = ['down', 'frozen', 'silent'];

describe.concurrent.each(COUNTING_SERVICES)('the advice for $library', (service) => {
  const { library } = service;
  const [, ...advice] = libraryAdvice([library], []);
  const code = advice.filter((line) => line.startsWith('  ')).map((line) => line.slice(2));
  const source = withClient(service, code);
  const options = IN_CI.has(library) ? {} : NIGHTLY;

  it('has the same code as the manual', ({ expect }) => {
    expect(readPage('docs/reference/timeouts.md')).toContain(`\n${code.join('\n')}\n\`\`\``);
  });

  if ((IN_CI.has(library) || IS_NIGHTLY) && !isInstalled(service)) {
    reportMissing(`${library}: see .ci/install`);
    return;
  }

  it('is printed for a service that waits too long', options, async ({ expect }) => {
    const flags = ['--only', 'frozen', ...(IS_NIGHTLY ? [] : ['--within', '2s'])];
    const report = await sweepService(service, { source: sourceOf(service), subscriber: 'none' }, flags);
    expect(report.failures).toContainEqual(expect.objectContaining({ verdict: 'slow', isSteady: true }));
    expect(report.advice[0]).toContain(library);
    expect(report.advice.join('\n')).toContain(advice.join('\n'));
  });

  it('bounds the waits while Redis is down, frozen or silent', options, async ({ expect }) => {
    const flags = OUTAGES.flatMap((outage) => ['--only', outage]);
    const { faults, failures } = await sweepService(service, { source, subscriber: 'none' }, flags);
    expect(failures.filter(({ isSteady }) => isSteady)).toEqual([]);
    const tried = faults.filter(({ result }) => result !== 'untried');
    expect(tried.map(({ fault }) => fault).toSorted()).toEqual(OUTAGES);
  });

  it('passes the whole sweep, so that no write runs twice', NIGHTLY, async ({ expect }) => {
    const { faults, failures } = await sweepService(service, { source, subscriber: 'none' }, []);
    expect(failures).toEqual([]);
    expect(faults).toContainEqual(expect.objectContaining({ fault: 'replyLost', result: 'passed' }));
  });

  it('is printed for a subscriber that stays on a silent connection, and cures it', NIGHTLY, async ({ expect }) => {
    const call = /^A subscriber must use (.+?)(?:…\))?, and /m.exec(advice.join('\n'))?.[1];
    if (call !== undefined) expect(source).toContain(call);
    const stuck = await sweepService(service, { source, subscriber: 'waits' }, ['--only', 'silent']);
    expect(stuck.failures).toMatchObject([
      { verdict: 'unrecovered', message: expect.stringContaining('subscription') },
    ]);
    expect(stuck.advice.join('\n')).toContain(advice.join('\n'));
    const cured = await sweepService(service, { source, subscriber: 'advised' }, ['--only', 'silent']);
    expect(cured).toMatchObject({ failures: [], faults: [{ result: 'passed' }] });
  });
});
