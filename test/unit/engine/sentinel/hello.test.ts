/** Tests the hello messages that a sentinel publishes, and which received ones it applies or ignores. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { error } from '../../../../engine/protocol/reply.ts';
import { OWN_ID, PRIMARY, SentinelBench } from '../../../support/sentinelBench.ts';

const ID = 'b'.repeat(40);
const hello = (
  fields: Partial<
    Record<'ip' | 'port' | 'id' | 'epoch' | 'name' | 'primaryIp' | 'primaryPort' | 'configEpoch', string>
  >,
): string => {
  const { ip = '10.0.2.9', port = '26379', id = ID, epoch = '0', name = 'one' } = fields;
  const { primaryIp = '10.0.1.1', primaryPort = '6379', configEpoch = '0' } = fields;
  return [ip, port, id, epoch, name, primaryIp, primaryPort, configEpoch].join(',');
};

const hear = (bench: SentinelBench, text: string): unknown => bench.run('publish', '__sentinel__:hello', text);

describe('published hello messages', () => {
  test('a sentinel publishes an eight-field hello every two seconds to the primary and replicas', () => {
    const bench = new SentinelBench({ lines: ['announce-port 5000', 'current-epoch 4', 'config-epoch one 3'] });
    const { primary, replicas } = bench.group(1);
    bench.start();
    bench.host.advance(20_000);
    const said = primary.received.filter((line) => line.startsWith('PUBLISH'));
    expect(said[0]).toBe(`PUBLISH __sentinel__:hello 10.0.0.1,5000,${OWN_ID},4,one,10.0.1.1,6379,3`);
    expect(said.length).toBeGreaterThanOrEqual(9);
    expect(said.length).toBeLessThanOrEqual(11);
    expect(replicas[0]?.received.some((line) => line.startsWith('PUBLISH'))).toBe(true);
  });
});

test('an empty announce-ip is announced if set by SENTINEL CONFIG SET, but ignored in the file', () => {
  const said = (...lines: readonly string[]): string | undefined => {
    const bench = new SentinelBench({ lines });
    const { primary } = bench.group(0);
    if (lines.length === 0) bench.run('sentinel', 'config', 'set', 'announce-ip', '');
    bench.start();
    bench.host.advance(5000);
    return primary.received.find((line) => line.startsWith('PUBLISH'))?.split(',')[0];
  };
  expect(said()).toBe('PUBLISH __sentinel__:hello ');
  expect(said('announce-ip ')).toBe('PUBLISH __sentinel__:hello 10.0.0.1');
});

describe('received hello messages', () => {
  test('a hello from an unknown sentinel adds it once, and saves the configuration', () => {
    const bench = new SentinelBench();
    expect(hear(bench, hello({}))).toBe(1);
    hear(bench, hello({}));
    expect(bench.events()).toEqual([`+sentinel sentinel ${ID} 10.0.2.9 26379 @ one 10.0.1.1 6379`]);
    expect(bench.saves).toBe(1);
  });

  test("a sentinel discovers peers through a data node's hello channel", () => {
    const bench = new SentinelBench();
    const { primary } = bench.group(0);
    bench.start();
    primary.hello(hello({}));
    bench.host.advance(1);
    expect(bench.peerState('b').address).toMatchObject({ ip: '10.0.2.9', port: 26379 });
  });

  test('a hello from a known sentinel at a new address replaces its old address', () => {
    const bench = new SentinelBench();
    hear(bench, hello({}));
    bench.events();
    hear(bench, hello({ ip: '10.0.2.7' }));
    expect(bench.events()).toEqual([
      `+sentinel-address-switch master one 10.0.1.1 6379 ip 10.0.2.7 port 26379 for ${ID}`,
    ]);
    expect(bench.primary.sentinels.size).toBe(1);
  });

  test('a hello with a new ID replaces the known sentinel at the same address', () => {
    const bench = new SentinelBench();
    hear(bench, hello({}));
    hear(bench, hello({ id: 'c'.repeat(40) }));
    expect([...bench.primary.sentinels.keys()]).toEqual(['c'.repeat(40)]);
    expect(bench.eventNames()).toEqual(['+sentinel', '+sentinel-invalid-addr', '+sentinel']);
  });

  test('a sentinel adopts a higher current epoch from a hello, but not a lower one', () => {
    const bench = new SentinelBench();
    hear(bench, hello({ epoch: '6' }));
    hear(bench, hello({ epoch: '5' }));
    expect(bench.sentinel.currentEpoch).toBe(6);
    expect(bench.eventNames()).toEqual(['+sentinel', '+new-epoch']);
  });

  test('a hello with a higher config epoch switches the primary, and makes the old one a replica', () => {
    const bench = new SentinelBench({
      lines: ['client-reconfig-script one /script', 'known-replica one 10.0.1.2 6379'],
    });
    hear(bench, hello({ epoch: '6', primaryIp: '10.0.1.2', configEpoch: '6' }));
    expect(bench.primary.address.ip).toBe('10.0.1.2');
    expect(bench.primary.configEpoch).toBe(6);
    expect([...bench.primary.replicas.keys()]).toEqual([PRIMARY]);
    expect(bench.eventNames()).toEqual(['+sentinel', '+new-epoch', '+config-update-from', '+switch-master', '+slave']);
    expect(bench.sentinel.scripts.pending(0).map(({ argv }) => argv.join(' '))).toEqual([
      '/script one observer start 10.0.1.1 6379 10.0.1.2 6379',
    ]);
  });

  test.each([
    {
      lines: [],
      heard: 7,
      state: 'reconf-replicas',
      what: 'a failover goes on, though a newer one led back to the old primary',
    },
    { lines: ['end-overtaken-failovers yes'], heard: 7, state: 'none', what: 'with end-overtaken-failovers it ends' },
    {
      lines: ['end-overtaken-failovers yes'],
      heard: 5,
      state: 'reconf-replicas',
      what: 'but not for a configuration that is older than it',
    },
  ])(
    'during a failover, a sentinel adopts the config epoch of a hello that names the old primary: $what',
    ({ lines, heard, state }) => {
      const bench = new SentinelBench({ lines: [...lines, 'known-replica one 10.0.1.2 6379', 'config-epoch one 4'] });
      const { primary } = bench;
      primary.promoted = bench.replica('10.0.1.2:6379');
      Object.assign(primary, { failoverState: 'reconf-replicas', failoverEpoch: 6 });
      hear(bench, hello({ epoch: String(heard), configEpoch: String(heard) }));
      expect({
        state: primary.failoverState,
        at: primary.address.ip,
        epoch: primary.configEpoch,
        replicas: [...primary.replicas.keys()],
      }).toEqual({ state, at: '10.0.1.1', epoch: heard, replicas: ['10.0.1.2:6379'] });
    },
  );

  test('a hello with an equal or lower config epoch does not switch the primary', () => {
    const bench = new SentinelBench({ lines: ['config-epoch one 6'] });
    hear(bench, hello({ primaryIp: '10.0.1.2', configEpoch: '6' }));
    hear(bench, hello({ primaryIp: '10.0.1.2', configEpoch: '5' }));
    expect(bench.primary.address.ip).toBe('10.0.1.1');
  });

  test('a sentinel ignores its own hello', () => {
    const bench = new SentinelBench();
    hear(bench, hello({ id: OWN_ID, epoch: '9', configEpoch: '9', primaryIp: '10.0.1.2' }));
    expect(bench.sentinel.currentEpoch).toBe(0);
    expect(bench.primary.sentinels.size).toBe(0);
  });

  test.each([
    '',
    'rubbish',
    ',,,,,,,',
    hello({ id: 'short' }),
    hello({ port: '70000' }),
    hello({ port: 'x' }),
    hello({ epoch: '-1' }),
    hello({ configEpoch: 'x' }),
    hello({ primaryPort: '99999' }),
    hello({ name: 'two' }),
    `${hello({})},more`,
  ])('a sentinel ignores the invalid hello "%s"', (text) => {
    const bench = new SentinelBench();
    hear(bench, text);
    expect(bench.primary.sentinels.size).toBe(0);
    expect(bench.sentinel.currentEpoch).toBe(0);
    expect(bench.saves).toBe(0);
  });

  test('a random malformed hello neither throws nor switches the primary', async () => {
    const piece = fc.oneof(
      fc.string(),
      fc.constantFrom('one', ID, OWN_ID, '6379', '10.0.1.1', '-1', '1e9', '99999999999999999999'),
    );
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 10 }), (pieces) => {
        const bench = new SentinelBench();
        hear(bench, pieces.join(',').replaceAll(/[^\x00-\xff]/g, '?'));
        expect(bench.primary.address.ip).toBe('10.0.1.1');
      }),
    );
  });

  test('a sentinel rejects PUBLISH on any channel except the hello channel', () => {
    const bench = new SentinelBench();
    expect(bench.run('publish', 'news', 'text')).toEqual(
      error('ERR Only HELLO messages are accepted by Sentinel instances.'),
    );
  });
});
