/** Makes real servers write logs in which a message needs its context, and compares the report with what happened. */
import { describe, expect, test } from 'vitest';
import type { VersionName } from '../../../engine/versions.ts';
import { reportText } from '../../../scenarios/cli/explain/explainText.ts';
import { styleFor } from '../../../scenarios/node/io/tables.ts';
import { simulatedTest } from '../../support/machine/simulatedTest.ts';
import { machine, sleep } from '../../support/machine/testMachine.ts';
import { eventually, freePort, startServerProcess } from '../../support/redisServer.ts';
import { requireTool } from '../../support/requireTool.ts';
import { fewerInCi } from '../../support/tiers.ts';
import { BINARY_VERSIONS, requireVersions } from '../../support/versionPrograms.ts';
import { type CollectedFiles, analysed } from './collectors.ts';
import { monitor } from './messages/deployments.ts';
import { ServerUnderTest } from './messages/processCases.ts';
import { untilReply } from './messages/rowCases.ts';

const VERSIONS = fewerInCi<VersionName>([...new Set(['redis-7.4' as const, ...BINARY_VERSIONS])]);

const printed = (files: CollectedFiles, isVerbose = false): string =>
  reportText(styleFor({}), analysed(files).report, isVerbose).replaceAll(/\s+/g, ' ');

/** Ways to end a start, each with the arguments, a command prefix, and the reason if the report knows it. */
const FATAL: readonly { words?: string; wrapper?: string; reason?: RegExp }[] = [
  { words: '--aclfile missing.acl', reason: /could not start: Aborting \w+ startup because of ACL errors/ },
  { wrapper: 'prlimit --stack=8000000000 --as=4000000000', reason: /could not start: Fatal: Can't initialize Back/ },
  { wrapper: 'env LC_ALL=xx_XX.UTF-8', reason: /could not start: Failed to configure LOCALE/ },
  { words: '--loadmodule ./missing.so' },
  { words: '--unixsocket missing/socket' },
  { words: '--tls-replication yes' },
  { words: '--port 0' },
  { words: '--cluster-enabled yes --cluster-config-file missing/nodes.conf' },
];

/** Returns the log of one start, and whether the server became ready. */
const startOf = async (version: VersionName, words: string, wrapper = '') => {
  const server = new ServerUnderTest(version, await freePort());
  try {
    server.launch(server.words(words), wrapper === '' ? [] : wrapper.split(' '));
    const isReady = await server.isReady();
    await server.kill();
    // In a container, every start has the pid 1.
    return { isReady, log: server.log().replaceAll(/^\d+:(?=[A-Z] )/gm, '1:') };
  } finally {
    machine().files.remove(server.directory);
  }
};

const failedStarts = (version: VersionName): void => {
  test.each(FATAL)('the start %o is reported as failed exactly if it is', async (start) => {
    const { words = '', wrapper = '', reason = /could not start/ } = start;
    const { isReady, log } = await startOf(version, words, wrapper);
    await sleep(5);
    const again = await startOf(version, words, wrapper);
    if (isReady) return expect(printed({ 'a.log': log })).not.toContain('could not start');
    // A rejected directive is reported before the log begins.
    if (log.includes('FATAL CONFIG')) return expect(printed({ 'a.log': log })).toContain('did not start');
    for (const text of [log, log + again.log])
      for (const report of [printed({ 'a.log': text }), printed({ 'a.log': text }, true)]) {
        expect(report, text).toMatch(reason);
        expect(report).not.toMatch(/^[^]*This is advice at startup[^]*(?:Not explained|^a started\.)/);
      }
    expect(analysed({ 'a.log': log + again.log }).report.incidents.at(-1)?.summary.text).toMatch(/not start.*2 times/);
  });

  test('a healthy start is not reported as failed, wherever its log is cut', async () => {
    const lines = (await startOf(version, '--appendonly yes --tcp-backlog 1000000')).log.split('\n');
    for (let count = 3; count <= lines.length; count++)
      expect(printed({ 'a.log': lines.slice(0, count).join('\n') })).not.toContain('could not start');
  });
};

const returningPrimaries = (version: VersionName): void => {
  const kind = `real ${version}` as const;
  const QUICK = ['--repl-diskless-sync', 'no'];
  const pair = async (directives: readonly string[] = []) => {
    const directory = machine().files.temporary('primary');
    const start = (port: number | null) => startServerProcess(kind, [...QUICK, ...directives], [], [], port, directory);
    const primary = await start(null);
    const replica = await startServerProcess(kind, ['--replicaof', '127.0.0.1', String(primary.port)]);
    await untilReply(replica, 'INFO replication', 'link_status:up');
    await sleep(40_000);
    return { primary, replica, restart: () => start(primary.port) };
  };

  for (const persistence of ['snapshot', 'AOF'])
    simulatedTest(`a primary that returns with an older ${persistence} overwrites its replica`, async () => {
      const { primary, replica, restart } = await pair(persistence === 'AOF' ? ['--appendonly', 'yes'] : []);
      primary.cli('SET', 'saved', 'value');
      primary.cli(...(persistence === 'AOF' ? ['CONFIG', 'SET', 'appendonly', 'no'] : ['SAVE']));
      primary.cli('SET', 'unsaved', 'value');
      await untilReply(replica, 'DBSIZE', '2');
      await primary.stop();
      await sleep(3000);
      const returned = await restart();
      await untilReply(replica, 'DBSIZE', '1');
      await sleep(1000);
      const logs = { 'primary.log': returned.log(), 'replica.log': replica.log() };
      const isMeasured = logs['primary.log'].includes('I can reply up to');
      expect(isMeasured).toBe(persistence === 'snapshot' && version !== 'redis-6.2');
      const overwritten = /replica replaced its data with that\. Any write that only replica still had is lost/;
      expect(printed(logs)).toMatch(isMeasured ? /It returned with older data.*less data than replica/ : overwritten);
      expect(printed({ 'replica.log': replica.log() })).toMatch(overwritten);
    });

  simulatedTest('a primary that returns with all its data is not said to have overwritten any', async () => {
    const { primary, replica, restart } = await pair(['--appendonly', 'yes']);
    primary.cli('SET', 'saved', 'value');
    await primary.stop('SIGTERM');
    const returned = await restart();
    await sleep(3000);
    expect(printed({ 'primary.log': returned.log(), 'replica.log': replica.log() })).not.toMatch(/returned with/);
  });

  simulatedTest('the reply NOMASTERLINK tells why a sentinel found the primary down', async () => {
    const { primary, replica } = await pair();
    replica.cli('CONFIG', 'SET', 'replica-priority', '0');
    const sentinel = await monitor(kind, primary);
    await sleep(15_000);
    primary.cli('REPLICAOF', '127.0.0.1', String(await freePort()));
    primary.cli('CLIENT', 'KILL', 'TYPE', 'replica');
    await eventually(sentinel.log, (log) => log.includes('no-good-slave'), 120_000);
    const report = printed({ 'replica.log': replica.log(), 'sentinel.log': sentinel.log() }, true);
    expect(report).toContain('ran, and told replica that it was itself a replica');
    expect(report).not.toMatch(/cannot tell|became unreachable/);
  });
};

requireTool('gcc', () =>
  requireVersions(() => {
    describe.each(VERSIONS)('the starts of %s', failedStarts);
    describe.each(VERSIONS)('the primaries of %s', returningPrimaries);
  }),
);
