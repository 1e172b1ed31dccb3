/**
 * `import 'faultline/vitest'` adds the matchers, and a configuration file gets the plugin here. This is not built with the
 * library, because Vitest cannot be required.
 */
// It comes first, so that it can refuse a version of Vitest that fails when a configuration file imports it.
import { shardSweeps } from './vitestPlugin.mjs';
import { matchers } from 'faultline/matchers';
import { expect } from 'vitest';

expect.extend(matchers);

export { shardSweeps };
