/**
 * The run that the first screen plays while the engine is still loaded. A build puts the recording of one here
 * (`openingBuild.ts`); the one-file page, which has a run of its own, has none.
 */
import type { Recorded } from './stage.ts';

export const OPENING = { scenario: 'sentinel/minority-primary', seed: 1 } as const;

export const opening: Recorded | null = null;
