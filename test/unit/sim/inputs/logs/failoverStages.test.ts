/** Tests how the stages of a failover are reported when a log shows only some of them. */
import { expect, test } from 'vitest';
import { failureScenario } from '../../../../../sim/inputs/logs/scenario/inferredScenario.ts';
import { analysed } from '../../../../gate/logs/collectors.ts';
import { A, B, C, PRIMARY, reportOf } from './excerpt.ts';

const replica = (host: number): string => `slave 10.0.0.${host}:6379 10.0.0.${host} 6379 @ shop 10.0.0.1 6379`;
const SWITCH = '+switch-master shop 10.0.0.1 6379 10.0.0.2 6379';
const ODOWN = `+odown ${PRIMARY} #quorum 2/2`;

test('a second failure of a primary is a new incident, even if the switch back to it is not logged', () => {
  const { incidents } = reportOf(
    `1 X ${ODOWN}`,
    `2 X ${SWITCH}`,
    `40 X +try-failover ${PRIMARY}`,
    `50 X -failover-abort-not-elected ${PRIMARY}`,
  );
  expect(incidents.map(({ successor }) => successor)).toEqual(['10.0.0.2:6379', undefined]);
});

test('a +sdown of the old primary while Sentinel is reconfiguring replicas is not reported as an outage', () => {
  const { incidents, text } = reportOf(
    `1 X +slave-reconf-inprog ${replica(3)}`,
    `30 X +sdown ${PRIMARY}`,
    `50 X +failover-end-for-timeout ${PRIMARY}`,
    `50 X ${SWITCH}`,
  );
  expect(incidents).toMatchObject([{ successor: '10.0.0.2:6379' }]);
  expect(incidents[0]).not.toHaveProperty('outage');
  expect(text).not.toMatch(/too few/);
});

test('a failover that ends by timeout is one incident', () => {
  const { incidents, text } = reportOf(
    `1 X +promoted-slave ${replica(2)}`,
    `1 X +slave-reconf-sent ${replica(3)}`,
    `2 X +slave-reconf-done ${replica(3)}`,
    `2 X +slave-reconf-sent ${replica(4)}`,
    `50 X +failover-end-for-timeout ${PRIMARY}`,
    `50 X ${SWITCH}`,
  );
  expect(incidents).toHaveLength(1);
  expect(text).toContain('waited until failover-timeout');
});

test.each([[[]], [[`12 X -failover-abort-not-elected ${PRIMARY}`]]])(
  'an outage lasts until the successful failover attempt, with the earlier attempts %j',
  (between) => {
    const { text } = reportOf(
      `1 X ${ODOWN}`,
      ...between,
      `30 X +try-failover ${PRIMARY}`,
      `31 X +elected-leader ${PRIMARY}`,
      `32 X +promoted-slave ${replica(2)}`,
    );
    expect(text).toContain('Writes failed for at least 30.0 s');
  },
);

const PEER = `sentinel ${B} 10.0.0.3 26379 @ shop 10.0.0.1 6379`;

/** Returns the report on a lost election and a successful one, with `before` and `between` around the lost one. */
const retried = (before: readonly string[], between: readonly string[]): string =>
  reportOf(
    ...before,
    `1 X ${ODOWN}`,
    `1 X +try-failover ${PRIMARY}`,
    `11 X -failover-abort-not-elected ${PRIMARY}`,
    ...between,
    `51 X +try-failover ${PRIMARY}`,
    `51 X +elected-leader ${PRIMARY}`,
    `52 X +promoted-slave ${replica(2)}`,
  ).text;

test('the wait after a lost election counts only from the return of a majority', () => {
  expect(retried([], [])).toContain('spent 40.0 s of the outage waiting after a lost election');
  expect(retried([`0 X +sdown ${PEER}`], [`21 X -sdown ${PEER}`])).toContain('spent 30.0 s of the outage');
});

test.each([
  ['the quorum was lost', [`12 X -odown ${PRIMARY}`, `51 X ${ODOWN}`]],
  ['the sentinel was in TILT mode', ['20 X +tilt #tilt mode entered']],
  ['a client requested the next attempt', ["51 X Executing user requested FAILOVER of 'shop'"]],
])('a lost election is not blamed for the length of an outage if %s', (_, between) => {
  expect(retried([], between)).not.toContain('waiting after');
});

test('the report explains that an election was late because the replica had been disconnected too long', () => {
  const { text } = reportOf(
    '1 S Connecting to MASTER 10.0.0.1:6379',
    '1 S Error condition on socket for SYNC: Connection refused',
    '6 S Cluster state changed: fail',
    '7 S Currently unable to failover: Disconnected from master for longer than allowed.',
    '20 S Starting a failover election for epoch 7.',
    '20 S Failover election won: I am the new master.',
  );
  expect(text).toContain('x did not stand for election');
});

test('a manual failover pauses writes until the promotion', () => {
  const { text } = reportOf(
    `1 S Connecting to MASTER 10.0.0.1:6379`,
    '5 S Manual failover user request accepted.',
    '6 S Starting a failover election for epoch 7.',
    '7 S Failover election won: I am the new master.',
    `7 M Setting secondary replication ID to ${A}, valid up to offset: 9. New replication ID is ${B}`,
  );
  expect(text).toContain('paused from about 02:11:05.0 until the promotion at 02:11:07.0');
});

test.each([
  ['ERR AUTH <password> called without any password configured for the default user.', 'empty masterauth'],
  ['ERR Client sent AUTH, but no password is set', 'empty masterauth'],
  ['WRONGPASS invalid username-password pair or user is disabled.', 'Set masterauth'],
])('the advice on masterauth matches the authentication error: %s', (error, cure) => {
  const attempts = [1, 2, 3].flatMap((second) => [
    `${second} S Connecting to MASTER 10.0.0.1:6379`,
    `${second} S Unable to AUTH to MASTER: -${error}`,
  ]);
  expect(reportOf(...attempts).text).toContain(cure);
});

test.each([
  [
    ['Lagging replica 10.0.0.2:6379 reported offset 100 behind master, lag=9, state=online.'],
    'At most 100 bytes from before',
  ],
  [['1 of 1 replicas are in sync when shutting down.'], 'No write from before its shutdown'],
  [
    ['Connection with replica 10.0.0.2:6379 lost.', '1 of 1 replicas are in sync when shutting down.'],
    'If old had writes',
  ],
])('data loss at a shutdown is derived from what the primary logged about its replicas: %j', (lines, loss) => {
  const line = (second: number, role: string, text: string) => `7:${role} 03 Mar 2025 02:11:${second}.000 * ${text}`;
  const { report } = analysed({
    'old.log': ['User requested shutdown...', ...lines, 'Redis is now ready to exit, bye bye...']
      .map((text, index) => line(10 + index, 'M', text))
      .join('\n'),
    '10.0.0.2.log': [
      line(20, 'S', 'Connection with master lost.'),
      line(21, 'S', 'Connecting to MASTER old:6379'),
      line(21, 'S', 'Error condition on socket for SYNC: Connection refused'),
      line(30, 'M', "MASTER MODE enabled (user request from 'id=5 addr=10.0.0.9:4000 laddr=10.0.0.2:6379 multi=4')"),
    ].join('\n'),
  });
  expect(report.incidents[0]?.statements.find(({ topic }) => topic === 'loss')?.text).toContain(loss);
});

test('a lost election is reported even if it is the last line of the log', () => {
  const { text } = reportOf(
    `1 X ${ODOWN}`,
    `1 X +try-failover ${PRIMARY}`,
    `11 X -failover-abort-not-elected ${PRIMARY}`,
  );
  expect(text).toContain('did not get enough votes');
  expect(text).not.toContain('before its result');
});

test("a manual failover at the very start of several nodes' logs is reported as one incident", () => {
  const at = (role: string, ms: number, text: string) => `7:${role} 03 Mar 2025 02:11:01.${ms} * ${text}`;
  const { incidents } = analysed({
    'old.log': [
      at('M', 100, `Manual failover requested by replica ${B} ().`),
      at('M', 210, `Failover auth granted to ${B} () for epoch 4`),
      at('M', 230, `Configuration change detected. Reconfiguring myself as a replica of ${B} ()`),
    ].join('\n'),
    'new.log': [
      at('S', 100, 'Manual failover user request accepted.'),
      at('S', 200, 'Starting a failover election for epoch 4.'),
      at('S', 220, "Failover election won: I'm the new master."),
      at(
        'M',
        400,
        `A failover occurred in shard ${C}; node ${A} () lost 0 slot(s) to node ${B} () with a config epoch of 4`,
      ),
    ].join('\n'),
  }).report;
  expect(incidents).toMatchObject([{ node: 'old', successor: 'new' }]);
  expect(incidents[0]?.statements.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['requested', 'paused']));
});

test('a lost connection gives the start of an outage, even as the first line of the log', () => {
  const { incidents } = reportOf(
    '1 S Connection with master lost.',
    '1 S Reconnecting to MASTER 10.0.0.1:6379',
    '1 S Error condition on socket for SYNC: Connection refused',
    '9 S Error condition on socket for SYNC: Connection refused',
  );
  expect(incidents[0]?.outage?.began.earliestMs).toEqual(expect.any(Number));
});

test('pasted logs with different sentinel IDs are read as different servers', () => {
  const text = [A, B].map(
    (id, index) => `Another one:\n${index + 7}:X 03 Mar 2025 02:11:0${index}.000 # Sentinel ID is ${id}`,
  );
  expect(analysed({ 'x.log': text.join('\n') }).report.nodes).toHaveLength(2);
});

test.each([
  [
    [
      `1 M Manual failover requested by replica ${B}.`,
      `2 M Configuration change detected. Reconfiguring myself as a replica of ${B}`,
    ],
  ],
  [
    [
      '1 S Received replication offset for paused master manual failover: 50',
      '1 S Starting a failover election for epoch 4.',
      '2 S Failover election won',
    ],
  ],
])('a manual failover is not an outage, whichever of its log lines comes first: %j', (lines) => {
  const { incidents, text } = reportOf(...lines);
  expect(incidents).toHaveLength(1);
  expect(incidents[0]).not.toHaveProperty('outage');
  expect(text).toContain('received CLUSTER FAILOVER from a client');
});

test.each([
  ['At least one hash slot is not served by any available node.', false],
  ['I am part of a minority partition.', true],
])("Valkey's logged reason for a cluster outage decides whether a minority is reported: %s", (reason, isMinority) => {
  const { text } = reportOf(
    '1 M Cluster state changed: fail',
    `1 M Cluster is currently down: ${reason}`,
    '9 M Cluster state changed: ok',
  );
  expect(text.includes('could not reach a majority')).toBe(isMinority);
});

test('a sentinel that started after an outage is not evidence that the outage went undetected', () => {
  const { text } = reportOf(
    '1 S Connecting to MASTER 10.0.0.1:6379',
    '1 S Error condition on socket for SYNC: Connection refused',
    `30 S Full resync from master: ${A}:5`,
    `40 X Sentinel ID is ${B}`,
  );
  expect(text).toContain('Writes failed');
  expect(text).not.toContain('marked');
});

test('if a log starts while the cluster is down, the outage ends when its state returns to ok', () => {
  const { incidents } = reportOf(
    '1 S Starting a failover election for epoch 4.',
    '2 S Failover election won',
    '9 M Cluster state changed: ok',
  );
  expect(new Date(incidents[0]?.outage?.ended?.earliestMs ?? 0).getUTCSeconds()).toBe(9);
});

test('"A failover occurred" and "Failover election won" with the same epoch are reported as one incident', () => {
  const { incidents } = reportOf(
    '1 S Starting a failover election for epoch 4.',
    '1 S Failover election won',
    `2 M A failover occurred in shard ${C}; node ${A} () lost 0 slot(s) to node ${B} () with a config epoch of 4`,
  );
  expect(incidents).toMatchObject([{ node: 'aaaaaaaa', successor: 'x' }]);
});

test('a restart that only a sentinel logs is still reported, with unknown data loss', () => {
  const line = (role: string, second: number, text: string) => `7:${role} 03 Mar 2025 02:11:${second}.000 * ${text}`;
  const { incidents } = analysed({
    'main.log': [line('M', 10, 'DB saved on disk'), line('M', 50, 'DB saved on disk')].join('\n'),
    's.log': ['+sdown', '+reboot', '-sdown']
      .map((event, index) => line('X', 20 + index, `${event} master shop main 6379`))
      .join('\n'),
  }).report;
  expect(incidents).toMatchObject([{ node: 'main', loss: { extent: 'unknown' } }]);
});

test('a "..." line between a server\'s replica and primary log lines does not make it count as two servers', () => {
  const lines = [
    '1:S 03 Mar 2025 02:11:01.000 * Failover election won',
    '...',
    '1:M 03 Mar 2025 02:11:01.000 * Cluster state changed: ok',
  ];
  expect(analysed({ 'x.log': lines.join('\n') }).report.nodes).toHaveLength(1);
});

test("a scenario from logs repeats a replica's outage, and takes appendonly from a given redis.conf", () => {
  const events = [`+slave ${replica(2)}`, `+sdown ${replica(2)}`, `+sdown ${PRIMARY}`, ODOWN, `-sdown ${replica(2)}`];
  const analysis = analysed({
    's.log': events.map((event, index) => `7:X 03 Mar 2025 02:11:${index}0.000 * ${event}`).join('\n'),
    'redis.conf': 'appendonly yes\n',
  });
  const { file } = failureScenario(analysis, analysis.primaries[0] ?? expect.fail('no incident'), 'x') ?? {};
  expect(file).toHaveProperty('plan.0', { when: { atMs: 15_000 }, do: 'kill', target: 'server-2', forMs: 25_000 });
  expect(file).toHaveProperty('topology.processes.0.directives', [['appendonly', 'yes']]);
});

test.each(['Failover election won', 'configEpoch set to 7 after successful failover'])(
  'a promotion is recognised from the line "%s", even if the node\'s earlier demotion is not logged',
  (line) => {
    const { incidents } = reportOf(
      '1 M Cluster state changed: ok',
      '30 S Starting a failover election for epoch 7.',
      `30 S ${line}`,
    );
    expect(incidents).toMatchObject([{ node: '(unnamed)', successor: 'x' }]);
  },
);

test('the log line "FAILOVER requested to any replica" is reported as the primary receiving FAILOVER', () => {
  expect(reportOf('1 M FAILOVER requested to any replica.').text).toContain('x received FAILOVER');
});

test('a missing failover is explained by the retry delay of an earlier attempt', () => {
  const { incidents } = reportOf(
    `1 X +try-failover ${PRIMARY}`,
    `1 X -failover-abort-no-good-slave ${PRIMARY}`,
    '1 X Next failover delay: I will not start a failover before Mon Mar  3 02:17:01 2025',
    `2 X -sdown ${PRIMARY}`,
    `40 X +sdown ${PRIMARY}`,
    `40 X ${ODOWN}`,
    `59 X +sdown ${replica(2)}`,
  );
  expect(incidents[1]?.statements.map(({ text }) => text).join(' ')).toContain('would not try before 02:17:01');
});

test('a scenario generated from sentinel logs has the logged quorum, all replicas and no duplicate sentinels', () => {
  const log = (...events: readonly string[]) =>
    events.map((event) => `7:X 03 Mar 2025 02:11:10.000 * ${event}`).join('\n');
  const listed = '+slave slave 10.0.0.3:6379 10.0.0.3 6379 @ shop 10.0.0.2 6379';
  const analysis = analysed({
    's1.log': log(ODOWN, `${A} voted for ${C} 1`, `${B} voted for ${C} 1`, SWITCH, listed),
    's2.log': log(`+sdown ${PRIMARY}`),
    's3.log': log(`+sdown ${PRIMARY}`),
  });
  const { file } = failureScenario(analysis, analysis.primaries[0] ?? expect.fail('no incident'), 'x') ?? {};
  expect(file).toHaveProperty('topology.processes.length', 6);
  expect(file).toHaveProperty('topology.processes.2.follows');
  expect(file).toHaveProperty('topology.watch.quorum', 2);
});

test('if a sentinel logs only +sdown after +monitor, the report warns that it may never have reached the primary', () => {
  const { incidents, text } = reportOf(
    `1 X +monitor ${PRIMARY} quorum 1`,
    `31 X +sdown ${PRIMARY}`,
    `31 X +odown ${PRIMARY} #quorum 1/1`,
    `31 X -failover-abort-no-good-slave ${PRIMARY}`,
  );
  expect(text).toContain('may never have reached');
  expect(incidents[0]).not.toHaveProperty('outage');
});
