/**
 * The recorded run that the start screen plays without the engine. The build inserts it here (`openingBuild.ts`). It
 * stays null in the single-file HTML report, which has its own run.
 */
import type { BoardSource } from '../model/story/boardState.ts';

export const openingRun: BoardSource | null = null;
