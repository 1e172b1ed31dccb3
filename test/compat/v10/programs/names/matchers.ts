/** All that faultline/matchers exports. */
import {
  type Duration, type FaultlineMatchers, type Matcher, matchers,
} from 'faultline/matchers';

export type Fields = [
];

export type Others = [
  Duration, FaultlineMatchers<never>, Matcher,
];

export const values: readonly unknown[] = [
  matchers,
];
if (values.includes(undefined)) throw new Error('a value is not there');
