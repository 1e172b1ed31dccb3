/** Programs that the project is compared with, and that are not its own. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export type Tool = 'redis-server' | 'chromium' | 'firefox-esr' | 'openssl';

const TOOLS: readonly Tool[] = ['redis-server', 'chromium', 'firefox-esr', 'openssl'];

const isInstalled = (tool: Tool): boolean =>
  (process.env['PATH'] ?? '').split(delimiter).some((directory) => existsSync(join(directory, tool)));

export const missingTools: readonly Tool[] = TOOLS.filter((tool) => !isInstalled(tool));

/** Debian's packages are called like the programs. */
export const toInstall = (tools: readonly Tool[]): string => `sudo apt-get install ${tools.join(' ')}`;
