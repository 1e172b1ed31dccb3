/** Runs the built-in scenarios about version upgrades. */
import { cachedRuns, testEveryScenario } from './everyScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

testEveryScenario(/^upgrade\//, fewerInCi([1, 2, 3]), cachedRuns());
