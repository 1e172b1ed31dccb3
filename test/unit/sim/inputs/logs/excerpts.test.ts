/** Tests short pasted log excerpts. The report must claim no more and no less than the lines show. */
import { expect, test } from 'vitest';
import { readScenario } from '../../../../../scenarios/index.ts';
import { failureScenario } from '../../../../../sim/inputs/logs/scenario/inferredScenario.ts';
import { reproduce } from '../../../../../sim/inputs/logs/scenario/reproduction.ts';
import { analysed } from '../../../../gate/logs/collectors.ts';
import { A, B, C, PRIMARY, reportOf } from './excerpt.ts';

test('a +odown line logged 40 s after +sdown is still reported as the sentinels reaching a quorum', () => {
  const { incidents, text } = reportOf('1 X +sdown master shop 10.0.0.1  6379', `41 X +odown ${PRIMARY} #quorum 2/2`);
  expect(incidents).toMatchObject([{ node: '10.0.0.1:6379' }]);
  expect(text).toContain('had a quorum');
  expect(text).not.toContain('fewer sentinels');
});

test('a requested failover is one incident, although its first line names no address', () => {
  const { incidents } = reportOf("1 X Executing user requested FAILOVER of 'shop'", `1 X +try-failover ${PRIMARY}`);
  expect(incidents).toMatchObject([{ node: '10.0.0.1:6379' }]);
  expect(incidents[0]).not.toHaveProperty('outage');
});

test('an aborted failover at the end of a log is reported with its reason and no invented epoch', () => {
  const { text, rows } = reportOf(`1 X +try-failover ${PRIMARY}`, `1 X -failover-abort-no-good-slave ${PRIMARY}`);
  expect(text).toMatch(/found no replica/);
  expect(rows).toContain('candidate');
});

test('a cluster failover is dated by "Failover auth granted", not by the later "A failover occurred" line', () => {
  const { incidents } = reportOf(
    `1 M Marking node ${A} as failing (quorum reached).`,
    '1 M Cluster state changed: fail',
    `2 M Failover auth granted to ${B} for epoch 7`,
    '2 M Cluster state changed: ok',
    `10 M Marking node ${B} as failing (quorum reached).`,
    `16 M A failover occurred in shard ${C}; node ${A} () failed over to node ${B} () with a config epoch of 7`,
    `24 M Clear FAIL state for node ${B}: is reachable again and nobody is serving its slots after some time.`,
    `40 M Marking node ${B} as failing (quorum reached).`,
  );
  expect(incidents.map(({ kind, node }) => `${kind} ${node}`)).toEqual([
    'primary aaaaaaaa',
    'primary bbbbbbbb',
    'primary bbbbbbbb',
  ]);
  expect(incidents[0]?.outage?.ended?.latestMs).toBe(Date.parse('2025-03-03T02:11:02Z'));
  expect(incidents[1]?.outage?.ended).not.toBeNull();
});

test("a replica's full resync does not prove that its cluster primary is serving clients again", () => {
  const { incidents } = reportOf(
    '0 S Cluster state changed: ok',
    '1 S Connecting to MASTER 10.0.0.1:6379',
    '1 S Error condition on socket for SYNC: Connection refused',
    `9 S Full resync from master: ${A}:0`,
  );
  expect(incidents[0]?.outage?.ended?.latestMs).toBeGreaterThan(Date.parse('2025-03-03T02:11:11Z'));
});

test("without the sentinels' logs, an outage may last until they have all learned of the promotion", () => {
  const { incidents } = reportOf(
    '1 S Connection with master lost.',
    '1 S Connecting to MASTER 10.0.0.1:6379',
    '1 S Error condition on socket for SYNC: Connection refused',
    "9 M MASTER MODE enabled (user request from 'id=6 addr=10.0.0.2:3 name=sentinel-1a2b3c4d-cmd age=44 flags=x multi=4')",
  );
  expect(incidents[0]?.outage?.ended?.latestMs).toBeGreaterThanOrEqual(Date.parse('2025-03-03T02:11:12Z'));
});

test('"Connection with master lost" is read as a replica\'s event, even if the line has the role letter M', () =>
  expect(reportOf('1 M Connection with master lost.', '1 M Caching the disconnected master state.').rows).toEqual([
    'loses its primary',
  ]));

test("a promotion from a client with a redacted name may be a sentinel's only if it was sent inside MULTI", () => {
  const promoted = (multi: number) =>
    reportOf(
      `1 M PRIMARY MODE enabled (user request from 'id=6 addr=10.0.0.2:3 name=*redacted* age=44 flags=x multi=${multi} watch=0')`,
    ).text;
  expect(promoted(4)).not.toMatch(/not a sentinel/);
  expect(promoted(-1)).toMatch(/not a sentinel/);
});

test('log files that one container prints with tail are read as different servers', () => {
  const lines = [
    '==> /var/log/redis-6.log <==',
    '262:M 06 Sep 2020 11:18:28.548 # Cluster state changed: fail',
    '==> /var/log/redis-1.log <==',
    '280:S 06 Sep 2020 11:18:30.363 # Cluster state changed: fail',
  ];
  const { timeline } = analysed({ 'x.log': lines.map((line) => `all_1  | ${line}`).join('\n') }).report;
  expect(new Set(timeline.map(({ node }) => node)).size).toBe(2);
});

test('a primary without replicas is reported to reject writes only if min-replicas-to-write is set', () => {
  const log = [
    '01.000 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    '01.100 * Ready to accept connections',
    '02.000 * Synchronization with replica 10.0.0.2:6379 succeeded',
    '10.000 # Connection with replica 10.0.0.2:6379 lost.',
    '14.000 * Partial resynchronization request from 10.0.0.2:6379 accepted. Sending 9 bytes of backlog starting from offset 1.',
  ].map((line) => `7:M 03 Mar 2025 02:11:${line}`);
  const told = (conf: string) =>
    analysed({ 'x.log': log.join('\n'), 'x.conf': conf }).report.incidents.flatMap(({ statements }) =>
      statements.map((one) => one.text),
    );
  expect(told('min-replicas-to-write 1')).toContain(
    'x rejected writes with NOREPLICAS from 02:11:10.0 until 02:11:14.0.',
  );
  expect(told('min-replicas-to-write 0').join()).not.toContain('NOREPLICAS');
});

test('with min-replicas-to-write, an outage lasts until enough replicas have synced with the restarted primary', () => {
  const log = [
    '01.000 * Received SIGTERM scheduling shutdown...',
    '01.100 # Redis is now ready to exit, bye bye...',
    '03.000 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    '03.100 * Ready to accept connections',
    '09.000 * Synchronization with replica 10.0.0.2:6379 succeeded',
  ].map((line) => `7:M 03 Mar 2025 02:11:${line}`);
  const endOf = (needed: number) =>
    analysed({ 'x.log': log.join('\n'), 'x.conf': `min-replicas-to-write ${needed}` }).report.incidents[0]?.outage
      ?.ended;
  const at = (second: string) => Date.parse(`2025-03-03T02:11:${second}Z`);
  expect(endOf(0)).toEqual({ earliestMs: at('03.100'), latestMs: at('03.400') });
  expect(endOf(1)).toEqual({ earliestMs: at('08.700'), latestMs: at('09.300') });
  expect(endOf(2)?.latestMs).toBeNull();
});

test('a second pasted log block that starts with "Ready to accept connections" is read as another server', () => {
  const lines = [
    'redis-0:',
    '1:S 18 Jun 2024 15:23:36.849 * Connecting to MASTER 10.0.0.2:6379',
    '1:S 18 Jun 2024 15:23:36.850 # Error condition on socket for SYNC: Connection refused',
    'and the other:',
    '1:S 18 Jun 2024 15:26:55.109 * Ready to accept connections tcp',
    '1:S 18 Jun 2024 15:26:55.109 * Connecting to MASTER 10.0.0.1:6379',
  ];
  const { timeline, incidents } = analysed({ 'x.log': lines.join('\n') }).report;
  expect(new Set(timeline.map(({ node }) => node)).size).toBe(2);
  expect(incidents.map(({ kind }) => kind)).not.toContain('failover');
});

test('promoting a replica that has never synced is reported as the loss of all data', () => {
  const lossWith = (...lines: readonly string[]) =>
    reportOf(
      '1 S oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
      '1 S Server initialized',
      '1 S Ready to accept connections',
      '2 S Connecting to MASTER 10.0.0.1:6379',
      ...lines,
      '5 S Error condition on socket for SYNC: Connection refused',
      "9 M MASTER MODE enabled (user request from 'id=6 addr=10.0.0.2:3 name= age=4 flags=N multi=-1')",
    ).incidents.at(-1)?.loss?.extent;
  expect(lossWith()).toBe('everything');
  expect(lossWith(`3 S Full resync from master: ${A}:0`, '3 S MASTER <-> REPLICA sync: Finished with success')).toBe(
    'unknown',
  );
});

test('under min-replicas-to-write, a requested failover blocks writes until a replica has synced', () => {
  const files = {
    's.log': [
      "7:X 03 Mar 2025 02:11:07.200 * Executing user requested FAILOVER of 'shop'",
      `7:X 03 Mar 2025 02:11:07.200 # +try-failover ${PRIMARY}`,
      '7:X 03 Mar 2025 02:11:08.400 # +switch-master shop 10.0.0.1 6379 10.0.0.2 6379',
    ].join('\n'),
    'b.log': [
      '8:S 03 Mar 2025 02:11:01.000 * Connecting to MASTER 10.0.0.1:6379',
      "8:M 03 Mar 2025 02:11:07.400 * MASTER MODE enabled (user request from 'id=6 addr=10.0.0.9:3 laddr=10.0.0.2:6379 name=sentinel-aaaaaaaa-cmd multi=4')",
      '8:M 03 Mar 2025 02:11:18.500 * Synchronization with replica 10.0.0.1:6379 succeeded',
    ].join('\n'),
    'x.conf': 'min-replicas-to-write 1',
  };
  const told = analysed(files).report.incidents.flatMap(({ statements }) => statements.map((one) => one.text));
  expect(told).toContain('b rejected writes with NOREPLICAS from 02:11:07.4 until 02:11:18.5.');
});

test('a lone +reboot event is reported as a past restart, not as an ongoing outage', () => {
  const { incidents, text } = reportOf(`1 X +reboot ${PRIMARY}`);
  expect(incidents[0]).not.toHaveProperty('outage');
  expect(text).toMatch(/noticed that 10.0.0.1:6379 had restarted/);
  expect(text).not.toMatch(/no promotion/);
});

test('a server that fails to start is reported as an incident', () => {
  const { incidents, text } = reportOf(
    '1 C oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    '1 M Failed listening on port 6379 (tcp), aborting.',
  );
  expect(incidents).toHaveLength(1);
  expect(text).toMatch(/could not start: Failed listening on port 6379/);
});

const stamped = (...lines: readonly string[]): string =>
  lines.map((line) => line.replace(/^(\S+) (\w) /, '7:$2 03 Mar 2025 02:11:$1.000 * ')).join('\n');

test('an election is not an outage if a voter denies it because the primary is up', () => {
  const { incidents } = analysed({
    'replica.log': stamped(
      `10 S Node configuration loaded, I'm ${B}`,
      '10 S Connecting to MASTER 10.0.0.1:6379',
      '11 S Starting a failover election for epoch 9.',
    ),
    'voter.log': stamped(`11 M Failover auth denied to ${B}: its master is up`, '40 M Background saving started'),
  }).report;
  expect(incidents.flatMap(({ statements }) => statements.map(({ kind }) => kind))).toContain('voteDenied');
  expect(incidents.filter(({ outage }) => outage !== undefined)).toEqual([]);
});

test.each([
  ['35', null],
  ['01', expect.any(Number)],
])(
  "an outage's start is bounded only if the logging node ran long before FAIL (started at second %s: %s)",
  (second, earliestMs) => {
    const { incidents } = analysed({
      'redis.conf': 'cluster-enabled yes\ncluster-node-timeout 5000\n',
      'n1.log': stamped(
        `${second} C oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo`,
        `${second} M Cluster state changed: ok`,
        `41 M Marking node ${A} as failing (quorum reached).`,
        '41 M Cluster state changed: fail',
      ),
    }).report;
    expect(incidents[0]?.outage?.began).toMatchObject({ earliestMs });
  },
);

test('a requested failover that times out after three minutes is one incident', () => {
  const line = (time: string, text: string) => `7:X 03 Mar 2025 02:${time}.000 # ${text}`;
  const log = [
    line('11:10', "Executing user requested FAILOVER of 'shop'"),
    line('11:10', `+try-failover ${PRIMARY}`),
    line('11:10', `+elected-leader ${PRIMARY}`),
    line('14:10', `-failover-abort-slave-timeout ${PRIMARY}`),
  ];
  const { incidents } = analysed({ 'x.log': log.join('\n') }).report;
  expect(incidents).toHaveLength(1);
  expect(incidents[0]?.statements.map(({ text }) => text).join()).toContain('x gave up');
});

test('a second +switch-master does not inflate the inferred down-after-milliseconds', () => {
  const { text } = reportOf(
    `10 X +sdown ${PRIMARY}`,
    '11 X +switch-master shop 10.0.0.1 6379 10.0.0.2 6379',
    '17 X +switch-master shop 10.0.0.2 6379 10.0.0.3 6379',
    '25 X +sdown slave 10.0.0.1:6379 10.0.0.1 6379 @ shop 10.0.0.3 6379',
  );
  expect(text).not.toContain('14000');
});

test('a stale replica that is then forced to fail over is reported as winning its election', () => {
  const { incidents, text } = reportOf(
    '1 C oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    '2 S Connecting to MASTER 10.0.0.1:6379',
    `8 S Marking node ${A} as failing (quorum reached).`,
    '16 S Currently unable to failover: Disconnected from master for longer than allowed.',
    '19 S Forced failover user request accepted.',
    '19 S Starting a failover election for epoch 6.',
    "19 S Failover election won: I'm the new master.",
  );
  expect(incidents.filter(({ kind }) => kind === 'primary')).toHaveLength(1);
  expect(text).toContain('cluster-replica-validity-factor');
  expect(text).not.toContain('did not win');
});

test('a failed node that returns as a replica after a failover is identified as the old primary', () => {
  const { incidents, text } = reportOf(
    `10 M Marking node ${A} () as failing (quorum reached).`,
    `35 M A failover occurred in shard ${C}; node ${A} () lost 0 slot(s) to node ${B} () with a config epoch of 7`,
    `35 M Clear FAIL state for node ${A} ():replica is reachable again.`,
  );
  expect(incidents).toHaveLength(1);
  expect(text).not.toContain('no failure');
});

test('promoting a replica whose first sync never finished is reported as the loss of all data', () => {
  const { incidents, text } = reportOf(
    '1 C oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    '1 S Ready to accept connections tcp',
    '2 S Connecting to MASTER 10.0.0.1:6379',
    `3 S Full resync from master: ${B}:0`,
    '5 S Error condition on socket for SYNC: Connection refused',
    `8 S Marking node ${A} as failing (quorum reached).`,
    '8 S Start of election delayed for 751 milliseconds (rank #0, offset 0).',
    "9 S Failover election won: I'm the new master.",
    `9 S Setting secondary replication ID to ${B}, valid up to offset: 1. New replication ID is ${C}`,
  );
  expect(incidents.map(({ loss }) => loss?.extent)).toContain('everything');
  expect(text).toContain('its port refused connections');
});

test("a manual failover that timed out is reported from the primary's log alone", () => {
  const { text } = reportOf(`4 M Manual failover requested by replica ${B} ().`, '9 M Manual failover timed out.');
  expect(text).toMatch(/bbbbbbbb received CLUSTER FAILOVER .* x gave up/);
  expect(text).not.toMatch(/crash|before its result/);
});

test('a slow script is reported as part of a failover incident, even if it was logged after +switch-master', () => {
  const at = (second: number, role: string, text: string) => `7:${role} 03 Mar 2025 02:11:${second}.000 * ${text}`;
  const { incidents } = analysed({
    'a.log': [
      at(10, 'M', 'Ready to accept connections tcp'),
      at(25, 'M', 'Slow script detected: still in execution after 5008 milliseconds.'),
    ].join('\n'),
    's.log': [at(23, 'X', '+sdown master shop a 6379'), at(24, 'X', '+switch-master shop a 6379 b 6379')].join('\n'),
  }).report;
  expect(incidents[0]?.statements.map(({ kind }) => kind)).toContain('slowScript');
});

test('the stages of a logged cluster takeover are extracted for comparison with a simulated run', () => {
  const line = (second: number, role: string, text: string) => `7:${role} 03 Mar 2025 02:11:${second}.000 * ${text}`;
  const analysis = analysed({
    'x.log': [
      line(10, 'S', `FAIL message received from ${C} about ${A}`),
      line(10, 'S', 'Start of election delayed for 600 milliseconds (rank #0, offset 7).'),
      line(25, 'S', 'Taking over the master (user request).'),
    ].join('\n'),
  });
  const [found] = analysis.primaries;
  expect(found && failureScenario(analysis, found, 'x')?.comparison.logged).toEqual([
    'agreed',
    'requested',
    'promoted',
  ]);
});

const processesFrom = (files: Record<string, string>) => {
  const analysis = analysed(files);
  const file = analysis.primaries[0] && failureScenario(analysis, analysis.primaries[0], 'x')?.file;
  return (file as { topology: { processes: { name: string; kind?: string; directives?: string[][] }[] } }).topology
    .processes;
};

test.each([
  ['c.conf', ['c']],
  ['redis.conf', ['a', 'c']],
])(
  'in a scenario generated from logs, replica-priority 0 from %s is not applied to the promoted replica',
  (file, names) => {
    const following = ['01 S Connecting to MASTER a:6379', '02 S MASTER <-> REPLICA sync: Finished with success'];
    const refused = '20 S Error condition on socket for SYNC: Connection refused';
    const processes = processesFrom({
      'b.log': stamped(...following, refused, '25 M MASTER MODE enabled (user request from id=5)'),
      'c.log': stamped(...following, refused),
      [file]: 'replica-priority 0\n',
    });
    const ruledOut = processes.filter(({ directives }) => directives?.some(([name]) => name === 'replica-priority'));
    expect(ruledOut.map(({ name }) => name[0])).toEqual(names);
  },
);

test('a scenario generated from logs includes a sentinel that appears only in a "voted for" line', () => {
  const processes = processesFrom({
    's.log': stamped(
      ...[2, 3, 4].map(
        (host) => `01 X +sdown sentinel ${String(host).repeat(40)} 10.0.0.${host} 26379 @ shop 10.0.0.1 6379`,
      ),
      `20 X +sdown ${PRIMARY}`,
      `20 X +odown ${PRIMARY} #quorum 2/2`,
      `20 X +try-failover ${PRIMARY}`,
      `20 X +vote-for-leader ${A} 1`,
      `21 X ${B} voted for ${A} 1`,
    ),
  });
  expect(processes.filter(({ kind }) => kind === 'sentinel')).toHaveLength(5);
});

test('a -sdown without a preceding +sdown does not end a coordinated failover', () => {
  const { incidents } = analysed({
    's.log': stamped(
      "01 X Executing user requested FAILOVER of 'shop'",
      `01 X +try-failover ${PRIMARY}`,
      `01 X -sdown ${PRIMARY}`,
      `02 X +elected-leader ${PRIMARY}`,
      '04 X +switch-master shop 10.0.0.1 6379 10.0.0.2 6379',
    ),
    'a.log': stamped('00 M Running mode=standalone, port=6379.', '03 M FAILOVER requested to 10.0.0.2:6379.'),
  }).report;
  expect(incidents.flatMap(({ statements }) => statements.map(({ kind }) => kind))).not.toContain('unnoticed');
  expect(incidents[0]).toMatchObject({ successor: '10.0.0.2:6379' });
});

test.each([
  [PRIMARY, true],
  ['master shop 10.0.0.9 6379', false],
])('resets of %s are given as the reason that the failed primary had no failover: %s', (reset, isTold) => {
  const { incidents } = reportOf(`1 X +sdown ${PRIMARY}`, `10 X +reset-master ${reset}`, `20 X +reset-master ${reset}`);
  expect(incidents[0]?.statements.some(({ kind, event }) => kind === 'resets' && event?.count === 2)).toBe(isTold);
});

test.each([':', ' :'])(
  "a denied vote is reported even if the election's result is not logged (separator %j)",
  (colon) => {
    const { text, rows } = reportOf(
      `1 M FAIL message received from ${B} about ${A}`,
      '1 M Cluster state changed: fail',
      `2 M Failover auth denied to ${B}${colon} can't vote about this master before 9897 milliseconds`,
      `30 M Clear FAIL state for node ${A}: master without slots is reachable again.`,
    );
    expect(text).toContain('x denied bbbbbbbb its vote');
    expect(rows).toContain('denies bbbbbbbb its vote');
  },
);

const FULL_DISK = ['1 C Write error saving DB on disk: No space left on device', '1 M Background saving error'];
const REFUSED_SHUTDOWN = ['10 M User requested shutdown...', "10 M Error trying to save the DB, can't exit."];

test('a refused shutdown does not end an outage caused by failed saves', () => {
  const { incidents, text, rows } = reportOf(...FULL_DISK, ...REFUSED_SHUTDOWN, '20 M Background saving error');
  expect(incidents).toMatchObject([{ outage: { ended: null } }]);
  expect(text).toContain('No space left on device');
  expect(rows).toContain('cannot shut down, and keeps running');
});

test.each(['Background saving terminated with success', 'DB saved on disk'])(
  'the log line "%s" ends an outage caused by failed saves',
  (line) => {
    const { text } = reportOf(...FULL_DISK, ...REFUSED_SHUTDOWN, `30 M ${line}`);
    expect(text).toMatch(/to 02:11:30\.3 at the latest/);
  },
);

test('a dropped replica is reported as resuming replication after a partial resync', () => {
  const { text } = reportOf(
    '1 M Disconnecting timedout replica (streaming sync): 10.0.0.2:6379',
    '2 M Partial resynchronization request from 10.0.0.2:6379 accepted. Sending 0 bytes of backlog.',
  );
  expect(text).toContain('x let 10.0.0.2:6379 resume replication');
});

test('a primary that is shutting down does not count as recovered when it replies to a sentinel', () => {
  const at = (second: number, role: string, message: string) =>
    `7:${role} 03 Mar 2025 02:11:${second}.000 * ${message}`;
  const { incidents } = analysed({
    'a.log': [
      at(10, 'M', 'Running mode=standalone, port=7001.'),
      at(10, 'M', 'Ready to accept connections'),
      at(20, 'M', 'User requested shutdown...'),
      at(30, 'M', 'Redis is now ready to exit, bye bye...'),
    ].join('\n'),
    's.log': [
      at(23, 'X', '+sdown master shop 127.0.0.1 7001'),
      at(26, 'X', '-sdown master shop 127.0.0.1 7001'),
      at(29, 'X', '+sdown master shop 127.0.0.1 7001'),
      at(40, 'X', '+switch-master shop 127.0.0.1 7001 127.0.0.1 7002'),
    ].join('\n'),
  }).report;
  expect(incidents).toMatchObject([{ node: 'a', successor: '127.0.0.1:7002' }]);
  expect(incidents[0]?.statements.map(({ text }) => text).join(' ')).toMatch(
    /from 02:11:19\.7 at the earliest to 02:11:40/,
  );
});

test.each(['kim@box:/srv/7005$ ', '[root@box 7005]# '])(
  "the shell prompt %j before a log line is not read as a server's name",
  (prompt) => {
    const line = '7:S 03 Mar 2025 02:11:01.000 * Connecting to MASTER 10.0.0.1:6379';
    const { nodes } = analysed({ 'x.log': `${line}\n${prompt}${line.replace(':01.', ':02.')}` }).report;
    expect(nodes).toHaveLength(1);
  },
);

test('a scenario from logs has one shard for each primary that owns slots', () => {
  const analysis = analysed({
    'x.log': `7:M 03 Mar 2025 02:11:01.000 * Marking node ${A} as failing (quorum reached).\n7:M 03 Mar 2025 02:11:01.000 # Cluster state changed: fail`,
    'nodes.txt': [
      `${A} 10.0.0.1:6379@16379 master,fail - 0 0 1 disconnected`,
      ...[B, C, 'd'.repeat(40)].map((id, n) => `${id} 10.0.0.${n + 2}:6379@16379 master - 0 0 2 connected ${n}`),
    ].join('\n'),
  });
  const made = failureScenario(analysis, analysis.primaries[0] ?? expect.fail('no incident'), 'x');
  expect(made?.file).toHaveProperty('topology.processes.length', 6);
});

test("a promotion ends an outage, even if the node's log ends before the cluster is up", () => {
  const { incidents } = reportOf(
    '1 S Connecting to MASTER 10.0.0.1:6379',
    '1 S Error condition on socket for SYNC: Connection refused',
    '6 S Cluster state changed: fail',
    '7 S Starting a failover election for epoch 7.',
    '8 S Failover election won: I am the new master.',
  );
  expect(incidents[0]?.outage?.ended).toMatchObject({ earliestMs: expect.any(Number), latestMs: null });
});

test('the clock offset between two logs is derived from a partial resync attempt that both recorded', () => {
  const { report } = analysed({
    'a.log': `7:S 03 Mar 2025 14:11:01.000 * Trying a partial resynchronization (request ${A}:1).`,
    'b.log': `8:M 03 Mar 2025 02:11:01.004 * Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '${A}')`,
  });
  expect(report.nodes.map(({ clockAheadMs }) => Math.abs(clockAheadMs))).toContain(12 * 3600 * 1000);
});

test('a single full sync that times out is reported as an incident', () => {
  const { text } = reportOf(
    `1 S Full resync from master: ${A}:5`,
    "59 S Timeout receiving bulk data from MASTER... 'repl-timeout'",
  );
  expect(text).toMatch(/could not sync: .*repl-timeout/);
});

test('a replica that has not synced since its start is not reported as long disconnected', () => {
  const { text } = reportOf(
    '1 C oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    '1 S Ready to accept connections',
    '1 S Connecting to MASTER 10.0.0.1:6379',
    '6 S Cluster state changed: fail',
    '9 S Currently unable to failover: Disconnected from master for longer than allowed.',
  );
  expect(text).toContain('had not synced since its start');
});

test('a cluster node is identified by the IP address that it logs', () => {
  const { report } = analysed({
    'a.log': ['Running mode=cluster, port=6379.', 'IP address for this node updated to 10.0.0.1']
      .map((message) => `7:M 03 Mar 2025 02:11:01.000 * ${message}`)
      .join('\n'),
  });
  expect(report.nodes).toMatchObject([{ addresses: ['10.0.0.1:6379'] }]);
});

test("a sentinel's earlier +sdown of a replica counts as proof that it had once reached the primary", () => {
  const lines = [`1 X +monitor ${PRIMARY} quorum 2`, `17 X +sdown ${PRIMARY}`, `17 X +odown ${PRIMARY} #quorum 3/2`];
  const replicaDown = '6 X +sdown slave 10.0.0.2:6379 10.0.0.2 6379 @ shop 10.0.0.1 6379';
  const { text } = reportOf(...lines.toSpliced(1, 0, replicaDown));
  expect(text).not.toContain('never have reached');
  expect(text).toContain('Writes stopped by');
  expect(reportOf(...lines.slice(0, 2)).text).toContain('never have reached');
});

test("an incident's summary gives how long the primary was unreachable according to a single log", () => {
  const { incidents } = reportOf(
    `1 X +sdown ${PRIMARY}`,
    `1 X +odown ${PRIMARY} #quorum 1/1`,
    `2 X -failover-abort-no-good-slave ${PRIMARY}`,
    `58 X -sdown ${PRIMARY}`,
  );
  expect(incidents[0]?.summary.text).toContain('x considered 10.0.0.1:6379 down for at least 57.0 s');
});

test('if a log begins with a failed save, the report says only that writes had stopped by then', () => {
  expect(reportOf('1 M Background saving error').text).toContain('Writes stopped by');
});

test('a simulated run that keeps its data does not count as reproducing a logged total loss', () => {
  const lines = [
    '01 M Server started, Redis version 3.2.1',
    '01 M The server is now ready to accept connections on port 6379',
    '02 M Cluster state changed: ok',
    '10 S Connecting to MASTER 10.0.0.1:6379',
    `12 S Full resync from master: ${C}:500`,
    `40 S FAIL message received from ${B} about ${A}`,
    '40 S Start of election delayed for 749 milliseconds (rank #0, offset 0).',
    '41 S Starting a failover election for epoch 5.',
    "41 S Failover election won: I'm the new master.",
  ].map((line) => line.replace(/^(\d+) (\w) /, '7:$2 03 Mar 2025 02:11:$1.000 # '));
  const analysis = analysed({ 'x.log': lines.join('\n') });
  const found = analysis.primaries[0] ?? expect.fail('no incident');
  expect(found.incident.loss).toEqual({ extent: 'everything' });
  const { file, comparison } = failureScenario(analysis, found, 'outage') ?? expect.fail('no scenario');
  const { reproduction } = reproduce(
    readScenario(file, 'outage.json', () => ''),
    comparison,
  );
  expect(reproduction).toMatchObject({ isReproduced: false, result: { text: expect.stringContaining('all data') } });
});

test('waiting for the next BGSAVE is a routine log message, whether it says replica or slave', () => {
  for (const word of ['replica', 'slave']) {
    const line = `7:M 03 Mar 2025 02:11:01.000 * Can't attach the ${word} to the current BGSAVE. Waiting for next BGSAVE for SYNC`;
    expect(analysed({ 'x.log': line }).report.unexplained).toEqual([]);
  }
});
