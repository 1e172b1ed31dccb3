/** Programs that the project is compared with, and that are not its own. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export type Tool =
  | 'redis-server'
  | 'chromium'
  | 'firefox-esr'
  | 'openssl'
  | 'haproxy'
  | 'gcc'
  | 'busybox'
  | 'envsubst'
  | 'unshare';

const TOOLS: readonly Tool[] = [
  'redis-server',
  'chromium',
  'firefox-esr',
  'openssl',
  'haproxy',
  'gcc',
  'busybox',
  'envsubst',
  'unshare',
];

/** Debian installs daemons outside the PATH of ordinary users. */
export const pathOf = (tool: Tool): string | undefined =>
  [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin']
    .map((directory) => join(directory, tool))
    .find(existsSync);

const isInstalled = (tool: Tool): boolean => pathOf(tool) !== undefined;

export const missingTools: readonly Tool[] = TOOLS.filter((tool) => !isInstalled(tool));

/** Debian's packages are called like the programs, except for two. */
export const toInstall = (tools: readonly Tool[]): string =>
  `sudo apt-get install ${tools.join(' ').replace('envsubst', 'gettext-base').replace('unshare', 'util-linux')}`;
