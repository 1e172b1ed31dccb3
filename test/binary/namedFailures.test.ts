/** Replays saved runs of random searches. The expected reports are based on the servers' logs and source code. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runScenario } from '../../scenarios/api/runScenario.ts';
import { readSavedRun } from '../../scenarios/authoring/savedRun.ts';
import { detailOf, failureClasses, followsFromAnother, sameFailure } from '../../sim/search/explore/failureClass.ts';
import { faultline } from '../support/inProcess.ts';
import { releasePath } from '../support/releasePath.ts';
import { reportMissing } from '../support/requireTool.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';

const OLD = 'build/servers/redis-7.0.0/bin/redis-server';

const fileOf = (name: string): string => `test/binary/cases/${name}.json`;

const run = (name: string, binary: string | string[], excuses = true, edit = (text: string): string => text) => {
  const { scenario, seed, failure } = readSavedRun(JSON.parse(edit(readFileSync(fileOf(name), 'utf8'))), name);
  const lines: string[] = [];
  const onServerLine = (node: string, line: string): void => void lines.push(`${node} ${line}`);
  const report = runScenario({ ...scenario, excuses }, seed, { binary, onServerLine });
  const classes = failureClasses(report);
  return {
    report,
    log: lines.join('\n'),
    groups: classes.filter((one) => !followsFromAnother(report, one)).map((one) => detailOf(report, one)?.detail),
    defects: report.defects?.map(({ issue }) => issue) ?? [],
    failsAsSaved: classes.some((one) => failure !== undefined && sameFailure(one, failure)),
    excuseOf: (check: string) => report.verdicts.find((one) => one.name === check)?.excuse,
  };
};

const upgradingTo = (path: string): string[] => [`redis-7.0=${serverOf('redis-7.0')}`, `redis-7.2=${path}`];

requireVersions(() => {
  test('an upgraded node that rejects its nodes.conf is reported as a single failure', { tags: 'nightly' }, () => {
    const { groups, excuseOf } = run('nodes-conf-after-upgrade', upgradingTo(releasePath('redis-7.2.4')));
    expect(groups).toEqual([
      expect.stringMatching(/^n2 does not start: it rejects its nodes.conf .*corrupted cluster/),
    ]);
    expect(excuseOf('service-restored')).toContain('n2 does not start');
    expect(run('nodes-conf-after-upgrade', upgradingTo(serverOf('redis-7.2'))).groups).toEqual([]);
  });

  test(
    'a nodes.conf truncated by a full disk is a single failure if known defects are not tolerated',
    { tags: 'nightly' },
    () => {
      const binaries = upgradingTo(serverOf('redis-7.2'));
      const { groups, excuseOf } = run('nodes-conf-on-full-disk', binaries, false);
      expect(groups).toEqual([
        expect.stringMatching(/^n5 does not start: it rejects its nodes.conf .*corrupted cluster/),
      ]);
      expect(excuseOf('syncs-end')).toContain('n1 cannot read snapshots from its primary n2');
    },
  );

  test('a nodes.conf truncated by a full disk is reported as a known defect of Redis 7.0', { tags: 'nightly' }, () => {
    const binaries = upgradingTo(serverOf('redis-7.2'));
    expect(run('nodes-conf-on-full-disk', binaries)).toMatchObject({ groups: [], defects: ['redis#10924'] });
  });

  test('a promoted replica may delete its keys in a slot that it believes another shard owns', () => {
    const { groups, log, report } = run('promotion-drops-foreign-slot', serverOf('valkey-9'));
    expect(log).toMatch(/^n4 .*I have keys for slot 1584.*Deleting keys/m);
    expect(groups).toEqual([]);
    expect(report.ledger.lostWrites.map(({ operation }) => operation)).toContainEqual(expect.stringMatching(/C1:64$/));
  });

  test('a server that is still restarting on a damaged AOF at the end of the run counts as down', () => {
    const { groups, report, excuseOf } = run('restart-loop-at-end', serverOf('redis-8.8'));
    expect(report.nodes[1]).toMatchObject({ name: 'n2', state: 'running', role: null });
    expect(groups).toEqual([]);
    expect(excuseOf('convergence')).toMatch(/^n2 does not start: it rejects its AOF \(Bad file format/);
  });

  test('a sentinel that loses its epoch in a power loss is reported as a known defect of Redis 6.2', () => {
    const name = 'sentinel-epoch-not-synced';
    expect(run(name, serverOf('redis-6.2'), false).groups).toContain('s1 went back from epoch 2 to 1');
    const { groups, defects } = run(name, serverOf('redis-6.2'));
    expect(groups).toEqual([]);
    expect(defects).toContain('redis#10737');
  });

  test(
    'writes missing from the AOF after a Valkey 9.1 dual-channel sync are reported as one failure',
    { tags: 'nightly' },
    () => {
      const [name, binary] = ['aof-misses-dual-channel', serverOf('valkey-9')];
      const { groups, report, failsAsSaved } = run(name, binary);
      expect(groups).toEqual([expect.stringMatching(/^set:\S+ is missing C1:24/)]);
      expect(failureClasses(report).map(({ check }) => check)).toEqual(['model-agrees', 'ledger-no-bugs']);
      expect(failsAsSaved).toBe(true);
      const withOneChannel = (text: string): string =>
        text.replaceAll(/(?<=dual-channel-replication-enabled",")yes/g, 'no');
      expect(run(name, binary, true, withOneChannel).groups).toEqual([]);
    },
  );

  if (!existsSync(OLD)) return reportMissing(`${OLD}: run .ci/install`);
  test('a rejected configuration line is printed with the reason that the server gives', async () => {
    const sentence =
      /s2 does not start: it rejects its configuration file \(.*?known-replica.*?Duplicate hostname and port/.source;
    const { report, failsAsSaved } = run('duplicate-known-replica', OLD);
    expect(report.failures).toEqual([expect.stringMatching(/^loads-own-files: violated/)]);
    expect(failsAsSaved).toBe(true);
    const { out } = await faultline('run', fileOf('duplicate-known-replica'), '--binary', OLD);
    expect(out.replace(/\s+/g, ' ')).toMatch(new RegExp(`^The run failed because ${sentence}.*NOT OK ${sentence}`));
  });
});
