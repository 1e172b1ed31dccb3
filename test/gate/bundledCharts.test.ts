/** The oracle on the bundled Helm values. */
import { testBundled } from './bundled.ts';

testBundled((name) => !name.endsWith('.compose.yaml'));
