import { expect, test } from 'vitest';
import { withExec } from '../../../../../../sim/inputs/importers/fix/withExec.ts';

test.each([
  ['redis-server --requirepass "$$(cat /run/key)"', 'exec redis-server --requirepass "$$(cat /run/key)"'],
  ['cp a b && gosu redis redis-sentinel b\n', 'cp a b && exec gosu redis redis-sentinel b\n'],
  ['redis-server --daemonize yes --hz 5 && tail -f /dev/null', 'exec redis-server --hz 5'],
  ['redis-server &\npid=$!\nwait $pid\n', 'exec redis-server\n'],
  ['if a; then redis-server & else redis-server b; fi', 'if a; then exec redis-server; else exec redis-server b; fi'],
  ['exec redis-server', null],
  ['redis-server & redis-cli set a 1; wait', null],
  ['redis-server | tee log', null],
  ['while true; do redis-server; done', null],
  ['redis-server "', null],
])('adding exec before the server command of the script %j gives %j', (script, edited) =>
  expect(withExec(script)).toBe(edited),
);
