import { pathToFileURL } from 'node:url';
import { expectHolds, explore } from 'faultline';
import { ScenarioError } from 'faultline/engine';
import { matchers } from 'faultline/matchers';
import { runScenario } from 'faultline/sim';
import { SurvivalService } from './survival.service';

expect.extend(matchers);

describe('SurvivalService', () => {
  it('runs on worker threads', async () => {
    const found = await new SurvivalService(120_000).check(2);
    expectHolds(found);
    expect(found.runs).toBe(2);
  }, 60_000);

  it('finds what breaks a promise', async () => {
    const { failed } = await new SurvivalService(-1).check(1);
    expect(failed[0]?.failures).toEqual([expect.stringMatching(/^property: no writes for \d+ ms$/)]);
  }, 60_000);

  it('has the matchers', async () => {
    const found = await explore({ scenario: 'replication/primary-power-loss', seeds: 1 });
    expect(found).toHold();
    expect(found).not.toLoseNoWrites();
    expect(() => expect(found).toLoseNoWrites()).toThrow('reproduce: npx --no -- faultline run replication/primary-power-loss --seed 1');
    expect(() => expect({ ...found, runs: 0, outcomes: [] }).not.toRecoverWithin('10s')).toThrow('there were no runs');
    // @ts-expect-error: a time has a unit
    expect(() => expect(found).toLoseAtMost(1)).toThrow('with its unit');
  }, 60_000);

  it('saves a failed assertion in a property, and keeps its message', async () => {
    const property = async ({ seed }: { seed: number }) => expect(seed).toBe(0);
    const { failed } = await explore({ scenario: 'replication/link-cut', seeds: 1, property });
    expect(failed[0]?.failures).toEqual([expect.stringMatching(/^property: expect\(received\).* Expected: 0 Received: 1$/)]);
  }, 60_000);

  it('shares classes between the entries', async () => {
    expect(typeof runScenario).toBe('function');
    await expect(new SurvivalService(0).check(0)).rejects.toThrow(ScenarioError);
  });

  it('is told what Jest needs for modules of its own', async () => {
    const checks = [pathToFileURL(__filename)];
    await expect(explore({ scenario: 'replication/link-cut', seeds: 1, checks })).rejects.toThrow('start Node.js with --experimental-vm-modules');
  });
});
