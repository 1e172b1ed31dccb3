import { expect, test } from 'vitest';
import { bySeverity } from '../../../../sim/inputs/logs/incidentLines.ts';
import { logBars } from '../../../../viz/model/logBars.ts';
import { type CollectedFiles, analysed } from '../../../gate/logs/collectors.ts';
import { outageFiles } from '../../../support/outageLogs.ts';

const drawn = (files: CollectedFiles) => {
  const { incidents, nodes } = analysed(files).report;
  const { servers, rivals } = logBars(bySeverity(incidents)[0] ?? expect.fail('no incident'), nodes);
  return {
    roles: servers.map(({ bars }) => bars.map(({ what }) => what).join(' ')),
    rivalSeconds: rivals.map(({ fromMs, toMs }) => Math.round((toMs - fromMs) / 1000)),
  };
};

test('the log chart shows a paused primary as a primary until it is demoted', () => {
  expect(drawn(outageFiles('paused'))).toEqual({
    roles: ['primary replica', 'replica', 'replica primary'],
    rivalSeconds: [24],
  });
});

test('the log chart shows a killed primary as a second primary only after its restart', () => {
  const { roles, rivalSeconds } = drawn(outageFiles('killed'));
  expect([roles[0], rivalSeconds]).toEqual(['primary down primary replica', [10]]);
});

test('a log that ends before the failover shows no second primary', () => {
  const files = outageFiles('paused');
  const early = files['redis-a.log']?.replace(/\n.* 10:10:[^]*/, '\n') ?? '';
  const { roles, rivalSeconds } = drawn({ ...files, 'redis-a.log': early });
  expect([roles[0], rivalSeconds]).toEqual(['primary down unknown', []]);
});
