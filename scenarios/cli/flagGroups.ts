/**
 * The headings under which `--help` lists the flags of the commands that have many. A flag's name decides its heading,
 * so it has the same one in every command, wherever it is declared.
 */
import type { Command, Option } from 'commander';
import { translate } from '../node/io/language.ts';

/** A command with fewer flags lists them under one heading. */
const GROUPED_FLAGS_MIN = 20;

/** The groups in the order in which they are listed, each with its everyday flags first. */
const groupsOf = (): readonly (readonly [heading: string, flags: string])[] => [
  [translate`Request:`, 'url call set-up set-up-each-round optional'],
  [
    translate`Runs:`,
    'seed seeds only budget pairs pair-seeds within recover upgrade-to vary workers jobs fresh verify shard',
  ],
  [translate`Search:`, 'objective stop-at-first check runs keep mutate shrink resume inject-bug queue machines'],
  [translate`Connections:`, 'port client tls-cert tls-key tls-ca max-recording stop-on-eof'],
  [translate`Requirements:`, 'require fail-on baseline accept cache module property excuses'],
  [translate`Findings and causes:`, 'finding fix migrate show why change findings'],
  [
    translate`Output:`,
    'verbose quiet json html view save out junit sarif markdown github csv trace inspect server-logs',
  ],
  [
    translate`Deployment:`,
    'file env profile chart as group config spread place supervised slow-dns dns-ttl failover-delay',
  ],
  [translate`Application:`, 'app progress instances mocks add-on app-log watchdog watchdog-memory'],
  [translate`Production size (docs/guides/sizing.md):`, 'data write-rate keys info speeds headroom'],
  [translate`Real servers:`, 'binary binary-module against against-module world network server sentinel-server'],
];

/** Gives the flags of a command their headings, and sorts them. `--no-x` follows `--x`. */
export const groupFlags = (command: Command): void => {
  if (command.options.length < GROUPED_FLAGS_MIN) return;
  const rows = groupsOf().flatMap(([heading, flags]) => flags.split(' ').map((name) => ({ heading, name })));
  const rankOf = (option: Option): number => rows.findIndex(({ name }) => name === option.name().replace(/^no-/, ''));
  for (const option of command.options) {
    const row = rows[rankOf(option)];
    if (row !== undefined) option.helpGroup(row.heading);
  }
  (command.options as Option[]).sort((left, right) => rankOf(left) - rankOf(right));
};
