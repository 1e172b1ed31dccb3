/**
 * Tests the proxy network, which needs no root: link pipes, loopback addresses, socket ownership and proxied machines.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync } from 'node:fs';
import { type AddressInfo, type Server, type Socket, createConnection, createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { cleanUpRun } from '../../../../../../scenarios/node/real/cleanUpRun.ts';
import { HELD_BYTES_MAX, LinkPipe, type PipeMessage } from '../../../../../../scenarios/node/real/net/linkPipe.ts';
import { LinkRules, type LinkState } from '../../../../../../scenarios/node/real/net/linkRules.ts';
import {
  clientAddress,
  privateAddress,
  publicAddressesOf,
  withAddresses,
} from '../../../../../../scenarios/node/real/net/loopbackAddresses.ts';
import { DnsRecords } from '../../../../../../scenarios/node/real/net/dnsRecords.ts';
import { runNames } from '../../../../../../scenarios/node/real/names.ts';
import { ProxyNetwork, takeBlock } from '../../../../../../scenarios/node/real/net/proxyNetwork.ts';
import { inodeOf, ownerOfSocket, procEndpoint } from '../../../../../../scenarios/node/real/net/socketOwner.ts';
import { type RealMachine, networkKindOf } from '../../../../../../scenarios/node/real/net/worldNetwork.ts';
import type { ExpandedScenario } from '../../../../../../sim/model/scenario.ts';
import type { ProcessSpec } from '../../../../../../sim/model/topology/topology.ts';

const WHOLE: LinkState = { isCut: false, delayMs: 0, lossPercent: 0, bytesPerSecond: null };
const CUT: LinkState = { ...WHOLE, isCut: true };
const data = (text: string): PipeMessage => ({ kind: 'data', chunk: Buffer.from(text) });

describe('one direction of a proxied connection', () => {
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  });
  afterEach(() => {
    vi.useRealTimers();
  });

  interface Seen {
    readonly came: string[];
    readonly flows: boolean[];
    state: LinkState | null;
  }

  const pipeOf = (draws: readonly number[] = []): Seen & { readonly pipe: LinkPipe } => {
    const left = [...draws];
    const start = performance.now();
    const seen: Seen = { came: [], flows: [], state: WHOLE };
    const pipe = new LinkPipe({
      link: () => seen.state,
      draw: () => left.shift() ?? 1,
      flow: (mayRead) => seen.flows.push(mayRead),
      deliver: (piece) =>
        seen.came.push(
          `${Math.round(performance.now() - start)} ${piece.kind === 'data' ? piece.chunk.toString() : piece.kind}`,
        ),
    });
    return Object.assign(seen, { pipe });
  };

  test('a proxied link delivers data in order, and delays it only while latency is injected', () => {
    const made = pipeOf();
    made.pipe.send(data('a'));
    made.state = { ...WHOLE, delayMs: 50 };
    made.pipe.send(data('b'));
    vi.advanceTimersByTime(10);
    made.state = WHOLE;
    made.pipe.send(data('c'));
    made.pipe.send({ kind: 'end' });
    vi.advanceTimersByTime(100);
    expect(made.came).toEqual(['0 a', '50 b', '50 c', '50 end']);
  });

  test.each([
    [450, ['600 a', '600 b']],
    [650, ['1400 a', '1400 b']],
  ])(
    'after a partition of %i ms, a proxied link delivers data at the next TCP retransmission',
    (healedMs, expected) => {
      const made = pipeOf();
      made.state = CUT;
      made.pipe.send(data('a'));
      vi.advanceTimersByTime(healedMs);
      made.state = WHOLE;
      made.pipe.send(data('b'));
      vi.advanceTimersByTime(5000);
      expect(made.came).toEqual(expected);
    },
  );

  test('a proxied connection attempt is retried after 1, 3 and 7 s while the peer is unreachable', () => {
    const made = pipeOf();
    made.state = null;
    made.pipe.send({ kind: 'open' });
    vi.advanceTimersByTime(3500);
    made.state = WHOLE;
    vi.advanceTimersByTime(10_000);
    expect(made.came).toEqual(['7000 open']);
  });

  test('on a lossy proxied link, a chunk that is lost twice also delays the chunk behind it', () => {
    const made = pipeOf([0, 0, 1, 0, 1]);
    made.state = { ...WHOLE, lossPercent: 30 };
    made.pipe.send(data('a'));
    made.pipe.send(data('b'));
    vi.advanceTimersByTime(5000);
    expect(made.came).toEqual(['600 a', '600 b']);
  });

  test('a bandwidth-limited proxied link delays each chunk according to its size', () => {
    const made = pipeOf();
    made.state = { ...WHOLE, bytesPerSecond: 10 };
    for (const text of ['aaaaa', 'bb', 'c']) made.pipe.send(data(text));
    vi.advanceTimersByTime(5000);
    expect(made.came).toEqual(['500 aaaaa', '700 bb', '800 c']);
  });

  test('a proxied link pauses the sender when its own buffer or the receiver is full', () => {
    const made = pipeOf();
    made.state = CUT;
    made.pipe.send({ kind: 'data', chunk: Buffer.alloc(HELD_BYTES_MAX) });
    expect(made.flows.at(-1)).toBe(false);
    made.state = WHOLE;
    vi.advanceTimersByTime(200);
    expect(made.flows.at(-1)).toBe(true);
    made.pipe.setFull(true);
    expect(made.flows.at(-1)).toBe(false);
  });
});

test('every machine address, even one assigned later, maps to a loopback proxy address and back', () => {
  const scenario = {
    topology: {
      machines: [
        { name: 'a', address: '10.0.0.1' },
        { name: 'b', address: '10.0.0.11' },
      ],
      processes: [{ directives: [['replicaof', '10.0.0.1', '6379']] }],
    },
    plan: [{ when: { atMs: 1 }, do: 'newAddress', target: 'a', with: { address: '10.0.0.9' } }],
    workload: { clients: [{ servers: ['10.0.0.11:6379', '110.0.0.1:1'] }] },
  };
  const faces = publicAddressesOf(scenario as unknown as ExpandedScenario, 70);
  const there = withAddresses(scenario, faces);
  expect(there).toEqual({
    topology: {
      machines: [
        { name: 'a', address: '127.70.1.2' },
        { name: 'b', address: '127.70.2.2' },
      ],
      processes: [{ directives: [['replicaof', '127.70.1.2', '6379']] }],
    },
    plan: [{ when: { atMs: 1 }, do: 'newAddress', target: 'a', with: { address: '127.70.1.3' } }],
    workload: { clients: [{ servers: ['127.70.2.2:6379', '110.0.0.1:1'] }] },
  });
  expect(withAddresses(there, new Map([...faces].map(([address, face]) => [face, address])))).toEqual(scenario);
  expect(clientAddress(70, 250)).toBe('127.70.201.1');
});

test('DNS lookups return the current addresses, injected wrong ones, or none during a DNS outage', () => {
  const book = new DnsRecords();
  const told: number[] = [];
  book.changed = () => told.push(1);
  book.add('a', '10.0.0.1');
  book.add('a', '10.0.0.2');
  expect(book.hostsText()).toBe('127.0.0.1 localhost\n10.0.0.1 a\n10.0.0.2 a\n');
  const first = book.overrideName('a', []);
  const second = book.overrideName('a', ['10.0.0.9']);
  expect(book.lookUp('a')).toEqual({ addresses: ['10.0.0.9'], delayMs: 0 });
  second();
  expect(book.addressesOf('a')).toEqual([]);
  first();
  book.move('10.0.0.2', '10.0.0.3');
  expect(book.addressesOf('a')).toEqual(['10.0.0.1', '10.0.0.3']);
  const speak = book.silence();
  expect(book.lookUp('a')).toEqual({ addresses: [], delayMs: 5000 });
  speak();
  expect(book.lookUp('a').delayMs).toBe(0);
  expect(told.length).toBe(9);
});

test('--network selects the kind of network, and defaults to namespaces for root, otherwise proxies', () => {
  expect([networkKindOf('namespaces'), networkKindOf('proxies')]).toEqual(['namespaces', 'proxies']);
  expect(networkKindOf(undefined)).toBe(process.getuid?.() === 0 ? 'namespaces' : 'proxies');
  expect(() => networkKindOf('vpn')).toThrow("--network: expected namespaces or proxies, got 'vpn'");
});

test.runIf(process.platform === 'linux')(
  'cleaning up a run without namespaces removes its directory and kills the processes in it',
  async () => {
    const { id, directory } = runNames(process.pid, 4711);
    mkdirSync(join(directory, 'm1.disk'), { recursive: true });
    const server = spawn('sleep', ['60'], { cwd: join(directory, 'm1.disk') });
    const ended = once(server, 'exit');
    await once(server, 'spawn');
    expect(await cleanUpRun(id)).toEqual([]);
    expect(await ended).toEqual([null, 'SIGKILL']);
    expect(existsSync(directory)).toBe(false);
  },
);

describe.runIf(process.platform === 'linux')('the proxy network on the loopback interface', () => {
  const rules = new LinkRules();
  const servers: Server[] = [];
  const sockets: Socket[] = [];
  const failures: unknown[] = [];
  let network: ProxyNetwork;
  let machines: readonly RealMachine[] = [];
  let block = 0;
  let client = '';
  let port = 0;

  /** Starts an echo server behind a machine's proxy. It records each caller's address in `callers`. */
  const serve = async (place: number, callers: string[]): Promise<Server> => {
    const server = createServer((socket) => {
      callers.push(socket.remoteAddress ?? '');
      socket.on('error', () => undefined);
      socket.on('data', (chunk: Buffer) => socket.write(`echo ${chunk.toString()}`));
    });
    servers.push(server);
    server.listen(port, privateAddress(block, place));
    await once(server, 'listening');
    return server;
  };
  const call = (address: string, localAddress: string): Socket => {
    const socket = createConnection({ host: address, port, localAddress });
    sockets.push(socket);
    socket.on('error', () => undefined);
    return socket;
  };
  const answer = async (socket: Socket): Promise<string> => String((await once(socket, 'data'))[0]);
  const errorOf = (socket: Socket): Promise<string> =>
    new Promise((resolve) => {
      socket.on('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? ''));
      socket.on('connect', () => resolve('connected'));
    });
  const spec = (name: string): ProcessSpec =>
    ({ name, kind: 'redis', port, directives: [], aliases: [] }) as unknown as ProcessSpec;
  const [a, b] = [(): RealMachine => machines[0] as RealMachine, (): RealMachine => machines[1] as RealMachine];

  beforeEach(async () => {
    // Find a port that is free on every address.
    const anywhere = createServer();
    anywhere.listen(0);
    await once(anywhere, 'listening');
    port = (anywhere.address() as AddressInfo).port;
    anywhere.close();
    const taken = await takeBlock(process.pid);
    ({ block } = taken);
    network = new ProxyNetwork(new DnsRecords(), rules, {
      block,
      release: taken.close,
      failed: (error) => failures.push(error),
    });
    machines = await network.addMachines(
      [1, 2].map((index) => ({ name: `m${index}`, zone: 'z', address: `127.${block}.${index}.2` })),
    );
    client = await network.addClient('C1');
  });
  afterEach(() => {
    network.close();
    for (const server of servers.splice(0)) server.close();
    for (const socket of sockets.splice(0)) socket.destroy();
    expect(failures).toEqual([]);
  });

  const begin = async (callers: string[] = []): Promise<void> => {
    await serve(2, callers);
    network.setServerPid(b(), spec('b'), process.pid);
    await vi.waitUntil(async () => (await errorOf(call(b().address, client))) === 'connected');
  };

  test("a proxy accepts connections only while its server runs, and keeps the caller's public address", async () => {
    expect(await errorOf(call(b().address, client))).toBe('ECONNREFUSED');
    const callers: string[] = [];
    await begin(callers);
    for (const from of [client, privateAddress(block, 1)]) {
      const socket = call(b().address, from);
      socket.write('hello');
      expect(await answer(socket)).toBe('echo hello');
    }
    // 127.0.0.1 belongs to no machine, so the proxy asks the kernel, which attributes the socket to a process of m2.
    const nobodys = call(b().address, '127.0.0.1');
    nobodys.write('x');
    expect(await answer(nobodys)).toBe('echo x');
    expect(callers.slice(-3)).toEqual([client, a().address, b().address]);
    network.setServerPid(b(), spec('b'), null);
    expect(await errorOf(call(b().address, client))).toBe('ECONNREFUSED');
  });

  test('a proxy closes a connection whose address and process belong to no machine of the run', async () => {
    await begin();
    network.setServerPid(b(), spec('b'), 1);
    const stranger = call(b().address, '127.0.0.1');
    stranger.write('x');
    expect(
      await new Promise((resolve) => {
        stranger.on('close', () => resolve(stranger.bytesRead));
      }),
    ).toBe(0);
  });

  test('a one-way partition holds proxied data until it heals, and a reset closes the connection', async () => {
    await begin();
    const socket = call(b().address, client);
    socket.write('one');
    await answer(socket);
    const heal = rules.add(['C1'], ['m2'], { isCut: true });
    socket.write('two');
    const early = await Promise.race([
      answer(socket),
      new Promise((resolve) => {
        setTimeout(() => resolve('silence'), 250);
      }),
    ]);
    expect(early).toBe('silence');
    heal();
    expect(await answer(socket)).toBe('echo two');
    expect(network.reset(['m1'], ['m2'])).toBe('0 connections reset');
    const ended = errorOf(socket);
    expect(network.reset(['m2'], ['C1'])).toMatch(/^[1-9][0-9]* connections reset$/);
    expect(await ended).toBe('ECONNRESET');
  });

  test('a machine without power is silent, and resets old connections once power returns', async () => {
    await begin();
    const socket = call(b().address, client);
    socket.write('one');
    await answer(socket);
    rules.silence('m2');
    network.setServerPid(b(), spec('b'), null);
    await network.removeMachine(b());
    // The proxy accepts the connection, but no server receives it.
    expect(await errorOf(call(b().address, client))).toBe('connected');
    const ended = errorOf(socket);
    socket.write('two');
    network.poweredOn(b());
    rules.unsilence('m2');
    expect(await ended).toBe('ECONNRESET');
    expect(await errorOf(call(b().address, client))).toBe('ECONNREFUSED');
  });

  test("a machine's power loss drops no data from a connection between two other machines", async () => {
    await begin();
    const socket = call(b().address, client);
    socket.write('one');
    await answer(socket);
    const heal = rules.add(['C1'], ['m2'], { isCut: true });
    const asked = vi.spyOn(rules, 'between');
    socket.write('held');
    await vi.waitUntil(() => asked.mock.calls.some(([from]) => from === 'C1'));
    asked.mockRestore();
    await network.removeMachine(a());
    heal();
    socket.write(', then the rest');
    expect(await answer(socket)).toMatch(/^echo held/);
  });

  test("proxied servers bind their private address, announce the proxy's, and have host names resolved", () => {
    network.names.add('main', a().address);
    const own = privateAddress(block, 2);
    expect(
      network.directivesOn(b(), spec('b'), [
        ['bind', '*'],
        ['replicaof', 'main', '6379'],
        ['requirepass', 'main'],
      ]),
    ).toEqual([
      ['bind', own],
      ['bind-source-addr', own],
      ['replica-announce-ip', b().address],
      ['replicaof', a().address, '6379'],
      ['requirepass', 'main'],
    ]);
    expect(
      network.directivesOn(b(), { ...spec('s'), kind: 'sentinel' }, [
        ['sentinel', 'monitor', 'main', 'main', '6379', '2'],
        ['sentinel', 'announce-ip', '127.9.9.9'],
      ]),
    ).toEqual([
      ['bind', own],
      ['bind-source-addr', own],
      ['sentinel', 'monitor', 'main', a().address, '6379', '2'],
      ['sentinel', 'announce-ip', '127.9.9.9'],
    ]);
  });

  test('two concurrent runs get different blocks of loopback addresses', async () => {
    const other = await takeBlock(process.pid);
    expect(other.block).not.toBe(block);
    other.close();
  });

  test('ownerOfSocket finds the process that owns a socket through /proc', async () => {
    await serve(1, []);
    const socket = call(privateAddress(block, 1), '127.0.0.1');
    await once(socket, 'connect');
    const local = { address: '127.0.0.1', port: socket.localPort ?? 0 };
    const remote = { address: privateAddress(block, 1), port };
    expect(ownerOfSocket(local, remote, [1_000_000_000, process.pid])).toBe(process.pid);
    expect(ownerOfSocket({ ...local, port: 1 }, remote, [process.pid])).toBeNull();
    expect(procEndpoint('127.0.0.1', 6379)).toBe('0100007F:18EB');
    expect(
      inodeOf(
        '  sl ...\n   0: 0100007F:18EB 0200007F:0001 01 00000000:00000000 00:00000000 00000000  0  0 4711 1\n',
        '0100007F:18EB',
        '0200007F:0001',
      ),
    ).toBe('4711');
  });
});
