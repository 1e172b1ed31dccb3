/** The oracle of `explain`: real binaries write logs in the simulation, which knows what happened. */
import { expect, test } from 'vitest';
import type { VersionName } from '../../../engine/versions.ts';
import { withVersions } from '../../../scenarios/authoring/topologies.ts';
import { scenarios } from '../../../scenarios/index.ts';
import { unsupportedIn } from '../../../scenarios/node/binary/unsupported.ts';
import { type ResolvedScenario, expandScenario } from '../../../sim/index.ts';
import { resolvedScenario } from '../../simulation/resolved.ts';
import { requireTool } from '../../support/requireTool.ts';
import { countOf, sampleOf, skipUnlessDue, skipUnlessNightly } from '../../support/shares.ts';
import { requireVersions } from '../../support/versionPrograms.ts';
import { DEFECTS } from '../causes/defects.ts';
import { withDefect } from '../causes/healthy.ts';
import { LATER_DEFECTS } from '../causes/laterDefects.ts';
import { loaded } from '../causes/search.ts';
import { COLLECTORS, type Damage, analysed, configurationOf, linesOf } from './collectors.ts';
import { Judge } from './judgement.ts';
import { recorded } from './recording.ts';

const VERSIONS: readonly VersionName[] = [
  'redis-7.0',
  'valkey-9',
  'redis-6.2',
  'redis-8.8',
  'redis-7.4',
  'valkey-8',
  'redis-7.2',
];
const DAMAGES: Readonly<Record<string, Damage>> = {
  skew: { isSkewed: true },
  nodes: { lacksNodes: true },
  cut: { isCut: true },
  noconf: { lacksConfiguration: true },
  worst: { isSkewed: true, lacksNodes: true, isCut: true, lacksConfiguration: true },
};

/**
 * One binary cannot run an upgrade, nor a directive that only the engine has. The judge knows one fixed deployment, so
 * scenarios that draw theirs are left out.
 */
const isRunnable = (scenario: ResolvedScenario): boolean =>
  !scenario.name.endsWith('/random') &&
  unsupportedIn(expandScenario(scenario, 1)) === null &&
  !/"upgrade"|end-overtaken-failovers/.test(JSON.stringify(scenario));

/** In turn, but Redis 6.2 rejects the directives about listpacks. */
const versionFor = (scenario: ResolvedScenario, index: number): VersionName => {
  const version = VERSIONS[index % VERSIONS.length] as VersionName;
  return version === 'redis-6.2' && JSON.stringify(scenario).includes('listpack') ? 'redis-7.0' : version;
};

/** Outside the nightly run, every thirteenth. */
const CASES = sampleOf(
  [
    ...scenarios.map(({ name }) => [name, resolvedScenario(name)] as const),
    ...[...DEFECTS, ...LATER_DEFECTS].map((defect) => [defect.name, loaded(withDefect(defect, 1))] as const),
  ].map(([name, scenario], index) => [name, versionFor(scenario, index), scenario] as const),
  13,
).filter(([, , scenario]) => isRunnable(scenario));

/** Its replica is refused hundreds of times a second. */
const SLOW = 'the old primary has no masterauth';

const oracle = (): void => {
  const causes: boolean[] = [];

  test.for(CASES)('%s on %s', { timeout: 900_000 }, ([name, version, scenario], context) => {
    if (name === SLOW) skipUnlessDue(context);
    if (name === 'cluster/hundred-nodes') skipUnlessNightly(context);
    const run = recorded({ ...scenario, topology: withVersions(scenario.topology, version) }, 1, version);
    const judged = (damage: Damage, seed: string, collect: (typeof COLLECTORS)[string]): Judge | null => {
      const { lines, skews } = linesOf(run, damage, seed);
      const configuration = damage.lacksConfiguration === true ? {} : configurationOf(run);
      // A quiet server has no line after its start.
      return lines.length === 0
        ? null
        : new Judge(run, analysed({ ...collect(lines), ...configuration }).report, skews);
    };
    // Replicas that are refused log thousands of lines.
    const collectors = Object.entries(COLLECTORS).filter(
      (_, index) => Object.values(run.logs).flat().length < 20_000 || index % 9 === 0,
    );
    for (const [index, [collector, collect]] of collectors.entries()) {
      const whole = judged({}, name, collect) ?? expect.fail('no log');
      expect([...whole.falseStatements(), ...whole.wrongInferences(), ...whole.missing()], collector).toEqual([]);
      if (index === 0) causes.push(...whole.causes());
      const [kind, damage] = Object.entries(DAMAGES)[index % Object.keys(DAMAGES).length] ?? expect.fail('no damage');
      expect(judged(damage, `${name} ${collector}`, collect)?.falseStatements() ?? [], `${collector}, ${kind}`).toEqual(
        [],
      );
    }
  });

  test('the cause is named for at least 80 % of the faults that leave a trace', () => {
    expect(causes.length).toBeGreaterThan(5);
    // A share is a sample of about ten faults, so it may fall short of the whole by two standard deviations.
    const allowance = countOf(0, 2 * Math.sqrt(0.8 * 0.2 * causes.length));
    expect(causes.filter(Boolean).length).toBeGreaterThanOrEqual(0.8 * causes.length - allowance);
  });
};

requireTool('gcc', () => requireVersions(oracle));
