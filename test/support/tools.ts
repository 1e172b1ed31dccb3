/** External programs that tests use or compare Faultline with. */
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

/** Finds a tool on the PATH or in /usr/sbin, where Debian installs daemons. */
export const pathOf = (tool: Tool): string | undefined =>
  [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin']
    .map((directory) => join(directory, tool))
    .find(existsSync);

const isInstalled = (tool: Tool): boolean => pathOf(tool) !== undefined;

export const missingTools: readonly Tool[] = TOOLS.filter((tool) => !isInstalled(tool));

/** Returns the apt-get command that installs the tools. All but two packages are named after their program. */
export const toInstall = (tools: readonly Tool[]): string =>
  `sudo apt-get install ${tools.join(' ').replace('envsubst', 'gettext-base').replace('unshare', 'util-linux')}`;
