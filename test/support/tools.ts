/** External programs that tests use or compare Faultline with. */
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export type Tool =
  | 'redis-server'
  | 'chromium'
  | 'firefox-esr'
  | 'openssl'
  | 'haproxy'
  | 'postgres'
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
  'postgres',
  'gcc',
  'busybox',
  'envsubst',
  'unshare',
];

const POSTGRES = '/usr/lib/postgresql';
/** The folders in which Debian installs daemons. */
const DAEMONS = [
  '/usr/sbin',
  ...(existsSync(POSTGRES) ? readdirSync(POSTGRES) : []).map((version) => join(POSTGRES, version, 'bin')),
];

/** Finds a tool on the PATH or among the daemons. */
export const pathOf = (tool: Tool): string | undefined =>
  [...(process.env['PATH'] ?? '').split(delimiter), ...DAEMONS]
    .map((directory) => join(directory, tool))
    .find(existsSync);

const isInstalled = (tool: Tool): boolean => pathOf(tool) !== undefined;

export const missingTools: readonly Tool[] = TOOLS.filter((tool) => !isInstalled(tool));

/** Returns the apt-get command that installs the tools. All but three packages are named after their program. */
export const toInstall = (tools: readonly Tool[]): string =>
  `sudo apt-get install ${tools.join(' ').replace('envsubst', 'gettext-base').replace('postgres', 'postgresql').replace('unshare', 'util-linux')}`;
