/** The oracle on the bundled Compose files. */
import { testBundled } from './bundled.ts';

testBundled((name) => name.endsWith('.compose.yaml'));
