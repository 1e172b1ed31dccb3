import { pathToFileURL } from 'node:url';
import { expectHolds, explore } from 'faultline';
import { ScenarioError } from 'faultline/engine';
import { runScenario } from 'faultline/sim';
import { SurvivalService } from './survival.service';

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

  it('shares classes between the entries', async () => {
    expect(typeof runScenario).toBe('function');
    await expect(new SurvivalService(0).check(0)).rejects.toThrow(ScenarioError);
  });

  it('is told what Jest needs for modules of its own', async () => {
    const checks = [pathToFileURL(__filename)];
    await expect(explore({ scenario: 'replication/link-cut', seeds: 1, checks })).rejects.toThrow('start Node.js with --experimental-vm-modules');
  });
});
