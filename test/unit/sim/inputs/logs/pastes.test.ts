/** Tests reports for a few log lines, such as users paste when asking what they mean. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { MESSAGE_SECTIONS } from '../../../../../sim/inputs/logs/messages/messageTable.ts';
import { isWorthTrying, unsupportedFault } from '../../../../../sim/inputs/logs/scenario/unsupportedFault.ts';
import { type CollectedFiles, analysed, printed } from '../../../../gate/logs/collectors.ts';
import { filesIn, outageFiles } from '../../../../support/outageLogs.ts';

const pasteOf = (name: string): CollectedFiles => filesIn(join(import.meta.dirname, 'pastes', name));
/** Returns the report as one line, without its evidence column. */
const textOf = (files: CollectedFiles): string =>
  printed(analysed(files).report)
    .replaceAll(/ +\S+\.log:\d+$/gm, '')
    .replaceAll(/\s+/g, ' ');

test.each<[string, RegExp, RegExp]>([
  ['upper-limit-as-loss', /possibly none.*If clients wrote to cache-1 from 10:00:03\.9 to 10:00:18\.1/, /likely lost/],
  ['headline-against-body', /10\.7\.0\.12:6379 likely replaced the primary 10\.7\.0\.11:6379/, /No line shows/],
  ['proven-yet-unknown', /shutdown was lost\. \[cache-1\.log:4\].*Data loss No write from before its/, /cannot show/],
  ['voter-only', /primary a1a1a1a1 .* b2b2b2b2 likely replaced it.*node-2 voted for b2b2b2b2/, /No line shows/],
  ['own-replica-by-sentinel', /Remove the known-replica.*replica of itself at 10:00:10\. Writes stopped/, /Other inc/],
  ['slow-load', /started with existing data, and could not serve .* 107\.0 s/, /No incident/],
  ['newer-file-at-start', /cannot start.*another product.*Return to.*without the data/, /sync|that replica/],
  ['child-signal', /child process .* crashed \(SIGSEGV\)/, /disk space/],
  ['votes-without-majority', /SENTINEL RESET.*got 3 of the 4 .* at least 6 sentinels/, /Data loss/],
  ['long-election', /at least 21 s.*2 of the 4 votes that it needed in its first election/, /unnamed/],
  ['cut-transfer', /output buffer limits, a timeout.*sync of 1\.4 GB to cache-2 broke after 170\.0 s/, /Untested/],
  ['primary-not-named', /rejects writes.*203\.0\.113\.9:27000.*open to outsiders/, /Untested/],
  ['healthy-valkey', /^No incident found.*This is not an error/, /ruled out/],
  ['harmless-line-withdraws', /The log of 10\.7\.0\.11:6379 would narrow.*logs of the replicas/, /not explained/i],
  ['subscriber-dropped', /dropped the subscriber .* 105 MB.*client-output-buffer-limit pubsub/, /not know|incident/],
  ['old-blip-first', /^sentinel\.log:5 \+sdown master shop .*Other incidents 11:10:05\.2/, /SENTINEL RESET/],
  ['vote-by-address', /192\.0\.2\.21:26379 and sentinel voted for sentinel/, /not know|not understood/],
  [
    'lost-election',
    /at least 4 minutes\. The sentinels spent 229\.9 s .* lost election.* twice failover-timeout/,
    /Writes failed from/,
  ],
])(
  'the report on the pasted log %s states the correct diagnosis, and not a known wrong diagnosis',
  (name, right, wrong) => {
    const text = textOf(pasteOf(name));
    expect(text).toMatch(right);
    expect(text).not.toMatch(wrong);
    expect(text).not.toMatch(/No line tells|not determined/);
  },
);

test('reproducing an incident in the simulator is suggested for full outage logs, but not for short excerpts', () => {
  const isSuggested = (files: CollectedFiles) => {
    const { primaries, report } = analysed(files);
    return primaries.some((one) => isWorthTrying(one, report.nodes.length));
  };
  const pastes = ['child-signal', 'long-election', 'harmless-line-withdraws', 'votes-without-majority', 'voter-only'];
  expect(pastes.filter((name) => isSuggested(pasteOf(name)))).toEqual([]);
  expect(['killed', 'paused', 'forgotten'].filter((name) => !isSuggested(outageFiles(name)))).toEqual([]);
  expect(analysed(pasteOf('child-signal')).primaries.map(unsupportedFault)).toEqual([expect.anything()]);
});

test('a newly started primary that is told to replicate from itself is reported as a write outage', () => {
  const own = [
    '7:M 12 Mar 2026 09:59:58.000 * Running mode=standalone, port=6379.',
    '7:M 12 Mar 2026 09:59:58.000 * Ready to accept connections',
    '7:S 12 Mar 2026 10:00:10.001 * Before turning into a replica, using my own master parameters',
    '7:S 12 Mar 2026 10:00:10.001 * Connecting to MASTER 10.7.0.11:6379',
    "7:S 12 Mar 2026 10:00:10.001 * REPLICAOF 10.7.0.11:6379 enabled (user request from 'id=9 addr=10.7.0.21:40112 laddr=10.7.0.11:6379 fd=12 name=sentinel-a1a1a1a1-cmd age=10')",
  ].join('\n');
  for (const others of [{}, pasteOf('own-replica-by-sentinel')])
    expect(textOf({ ...others, 'cache-1.log': own })).toMatch(
      /Writes stopped at some time between 10:00:09\.7 and 10:00:10/,
    );
});

test("alongside a primary outage, a replica's AUTH failure gets advice only if the replica never synced", () => {
  const log = [
    '9:S 23 Dec 2026 10:09:30.000 * Connecting to MASTER 10.9.9.9:6379',
    '9:S 23 Dec 2026 10:09:30.010 # Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair',
    '9:S 23 Dec 2026 10:09:35.000 * MASTER <-> REPLICA sync: Finished with success',
  ];
  const [lasting, over] = [2, 3].map((count) =>
    textOf({ ...outageFiles('killed'), 'redis-d.log': log.slice(0, count).join('\n') }),
  );
  expect(lasting).toMatch(/^The primary redis-a went down.*Next step Set masterauth/);
  expect(over).not.toContain('Next step');
});

test('the report states its min-replicas-to-write assumption if the new primary has no replica', () => {
  expect(textOf(pasteOf('proven-yet-unknown'))).toContain('assumes that min-replicas-to-write was 0');
  expect(textOf(outageFiles('killed'))).not.toContain('min-replicas-to-write was 0');
});

test('an RDB file that arrived but could not be loaded is not reported as a broken transfer', () => {
  const log = pasteOf('cut-transfer')['cache-2.log']?.replace(/I\/O error.*/, "Can't handle RDB format version 12");
  expect(textOf({ 'a.log': log ?? '' })).toMatch(/^(?!.*of transfer).*Upgrade that replica/);
});

test("a replica's handshake error during its primary's shutdown is reported as an event, not as a cause", () => {
  const files = pasteOf('proven-yet-unknown');
  const reset = '72:S 12 Mar 2026 10:00:00.215 # Failed to read response from the server: Connection reset by peer\n';
  const log = files['cache-2.log']?.replace(/.*refused/, `${reset}$&`) ?? '';
  const [incident] = analysed({ ...files, 'cache-2.log': log }).report.incidents;
  expect(incident?.statements.filter(({ kind }) => kind === 'syncFailed')).toMatchObject([{ topic: 'what' }]);
});

test('a password is removed from a log message that has no timestamp', () => {
  const line = "Unable to AUTH to MASTER: -ERR unknown command 'AUTH', with args beginning with: 'hunter22'";
  const { report } = analysed({ 'a.log': line });
  expect(report.messages).toHaveLength(1);
  expect(JSON.stringify(report)).not.toContain('hunter22');
});

describe.each(Object.entries(MESSAGE_SECTIONS))('single log lines in the section %s', (section, rows) => {
  test.each(rows)(
    'the log message $id is explained, with or without a timestamp',
    ({ id, example, states, weight }) => {
      const role = section === 'Sentinel' ? 'X' : states?.[0] === 'replica' || section === 'Replication' ? 'S' : 'M';
      // Skip full log lines for `rdb-version`: another row matches that message when the server's state is known.
      const dated =
        id === 'rdb-version' ? [] : ['#', '*'].map((level) => `7:${role} 12 Mar 2026 10:00:00.000 ${level} ${example}`);
      for (const line of [...dated, ...(states === undefined ? [example, `redis-1  | # ${example}`] : [])]) {
        const { report } = analysed({ 'a.log': line });
        expect(
          report.messages?.map((one) => one.id),
          line,
        ).toEqual([id]);
        expect(printed(report), line).toContain('Next step');
        expect(printed(report), line).not.toMatch(
          weight === 'notice' ? /not explained/i : /No incident|not explained/i,
        );
      }
    },
  );
});

test('an open outage comes before an earlier loss of all data, which the report still names', () => {
  const own = [
    '7:M 12 Mar 2026 09:00:00.000 * DB saved on disk',
    '8:C 12 Mar 2026 09:10:00.000 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    '8:M 12 Mar 2026 09:10:00.001 * Running mode=standalone, port=6379.',
    '8:M 12 Mar 2026 09:10:00.002 * Server initialized',
    '8:M 12 Mar 2026 09:10:00.003 * Ready to accept connections',
    '8:M 12 Mar 2026 10:00:00.000 * User requested shutdown...',
    '8:M 12 Mar 2026 10:00:09.000 # Redis is now ready to exit, bye bye...',
  ].join('\n');
  expect(textOf({ 'cache.log': own })).toMatch(
    /began to shut down at 10:00:00\. Writes stopped.*Other incidents.*All its data was likely lost/,
  );
});
