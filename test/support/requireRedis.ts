/** Registers tests that need a real redis-server, or reports that it is missing. */
import { requireTool } from './requireTool.ts';

export const requireRedis = (tests: () => void): void => requireTool('redis-server', tests);
