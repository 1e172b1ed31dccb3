/** The files that lessons show: the deployment files of the built-in scenarios, and one example test. */
// oxlint-disable-next-line import/default -- With ?raw, the bundler exports the text of the file.
import countedTwice from '../../scenarios/examples/scripts/counted-twice.test.ts?raw';
import { readSeedFile } from '../worker/seedFiles.ts';

export const readExhibitFile = (file: string): string =>
  file === 'counted-twice.test.ts' ? countedTwice : readSeedFile(file);
