/** Tests the cluster client against fake servers with scripted replies: redirections, retries and lost connections. */
import { describe, expect, test } from 'vitest';
import {
  type Bytes,
  ErrorReply,
  type Host,
  type Reply,
  SLOTS,
  Status,
  bytes,
  error,
  keySlot,
} from '../../../../../../engine/index.ts';
import { OK } from '../../../../../../engine/protocol/reply.ts';
import {
  CLUSTER_RETRY_MS,
  CLUSTER_TRIES_MAX,
  ClusterClient,
} from '../../../../../../sim/world/client/cluster/clusterClient.ts';
import type { SimProcess } from '../../../../../../sim/world/machine/simProcess.ts';
import { PORT, type World, makeWorld, must } from '../../../../../support/sim/echo.ts';
import { type FakeServer, serve } from '../../../../../support/sim/fakeServers.ts';

const CONNECT_TIMEOUT_MS = 1000;
const KEY: Bytes = bytes('k');
const SLOT: number = keySlot(KEY);

interface Setup {
  readonly world: World;
  readonly a: FakeServer;
  readonly b: FakeServer;
  readonly process: SimProcess;
  /** The reply function of each node for commands other than CLUSTER. It returns undefined to send no reply. */
  readonly says: Map<string, (argv: readonly Bytes[]) => Reply | undefined>;
  /** The server that both nodes report as the owner of all slots, or null if no slots are assigned. */
  owner: FakeServer | null;
  send(word?: string): (string | undefined)[];
  act(what: (client: ClusterClient) => void): void;
}

const address = (server: FakeServer): string => `${server.process.machine.address}:${PORT}`;

const setUp = (): Setup => {
  const world = makeWorld(1);
  const says: Setup['says'] = new Map();
  const make = (name: string): FakeServer =>
    serve(world, name, (argv) => {
      if (argv[0] !== 'CLUSTER') return (says.get(name) ?? ((): Reply => OK))(argv);
      const { owner } = setup;
      return owner === null ? [] : [[0, SLOTS - 1, [owner.process.machine.address, PORT, bytes('id')]]];
    });
  const a = make('a');
  const b = make('b');
  let made: ClusterClient | null = null;
  const process = world.process('client', (host: Host) => {
    made = new ClusterClient(host, [a.place, b.place], undefined, CONNECT_TIMEOUT_MS, {});
    made.open();
  });
  const act = (what: (client: ClusterClient) => void): void =>
    process.submit(() => what(must(made as ClusterClient | null)));
  const setup: Setup = {
    world,
    a,
    b,
    process,
    says,
    owner: a,
    act,
    send: (word = 'SET') => {
      const answers: (string | undefined)[] = [];
      act((client) =>
        client.send([bytes(word), KEY, bytes('v')], (reply) => {
          answers.push(reply instanceof Status || reply instanceof ErrorReply ? reply.text : undefined);
        }),
      );
      return answers;
    },
  };
  process.start();
  world.run(0.2);
  return setup;
};

const writes = ({ got }: FakeServer): string[] => got.filter((line) => !line.startsWith('CLUSTER'));

describe('the cluster client', () => {
  test('the cluster client sends a command to the owner of its slot', () => {
    const { world, a, b, send } = setUp();
    const answers = send();
    world.run(0.1);
    expect([answers, writes(a), writes(b)]).toEqual([['OK'], ['SET k v'], []]);
  });

  test('the cluster client follows MOVED, and sends later commands directly to the new owner', () => {
    const setup = setUp();
    const { world, a, b, says, send } = setup;
    says.set('a', () => error(`MOVED ${SLOT} ${address(b)}`));
    setup.owner = b;
    const answers = [send()];
    world.run(0.5);
    answers.push(send());
    world.run(0.1);
    expect([answers, writes(a), writes(b)]).toEqual([[['OK'], ['OK']], ['SET k v'], ['SET k v', 'SET k v']]);
  });

  test('the cluster client follows ASK with ASKING, for one command only', () => {
    const { world, a, b, says, send } = setUp();
    says.set('a', () => error(`ASK ${SLOT} ${address(b)}`));
    const answers = [send()];
    world.run(0.5);
    answers.push(send());
    world.run(0.5);
    expect([answers, writes(a), writes(b)]).toEqual([
      [['OK'], ['OK']],
      ['SET k v', 'SET k v'],
      ['ASKING', 'SET k v', 'ASKING', 'SET k v'],
    ]);
  });

  test('the cluster client retries after CLUSTERDOWN, up to a limited number of attempts', () => {
    const { world, a, says, send } = setUp();
    says.set('a', () => error('CLUSTERDOWN The cluster is down'));
    const answers = send();
    world.run((CLUSTER_RETRY_MS * (CLUSTER_TRIES_MAX + 3)) / 1000);
    expect(answers).toEqual(['CLUSTERDOWN The cluster is down']);
    expect(writes(a)).toHaveLength(CLUSTER_TRIES_MAX);
  });

  test('the cluster client returns an OOM error without retrying', () => {
    const { world, a, says, send } = setUp();
    says.set('a', () => error('OOM command not allowed'));
    const answers = send();
    world.run(0.1);
    expect([answers, writes(a)]).toEqual([['OOM command not allowed'], ['SET k v']]);
  });

  test('the cluster client never retries a command that may have been executed', () => {
    const setup = setUp();
    const { world, a, b, says, send } = setup;
    says.set('a', () => undefined);
    const answers = send();
    world.run(0.1);
    setup.owner = b;
    a.drop();
    world.run(1);
    expect([answers, writes(b)]).toEqual([[undefined], []]);
    // By now the client has discovered the new owner.
    const later = send();
    world.run(0.1);
    expect([later, writes(b)]).toEqual([['OK'], ['SET k v']]);
  });

  test("a command that is still waiting for a connection is rerouted to the slot's new owner", () => {
    const setup = setUp();
    const { world, a, b, send } = setup;
    a.process.kill();
    setup.owner = b;
    const answers = send();
    world.run(1);
    expect([answers, writes(b)]).toEqual([['OK'], ['SET k v']]);
  });

  test('the cluster client stays open after it gives up on one unanswered request', () => {
    const { world, says, send, act } = setUp();
    says.set('a', () => undefined);
    const answers = send();
    world.run(0.1);
    act((client) => client.close('no answer in time', KEY));
    world.run(0.1);
    let isOpen = false;
    act((client) => {
      isOpen = client.isOpen;
    });
    world.run(0.1);
    expect([answers, isOpen]).toEqual([[undefined], true]);
  });

  test('the cluster client keeps polling, and opens only once slots are assigned', () => {
    const setup = setUp();
    const { world, act } = setup;
    let isOpen: boolean | null = null;
    const look = (): void =>
      act((client) => {
        isOpen = client.isOpen;
      });
    setup.owner = null;
    act((client) => {
      client.close('again');
      client.open();
    });
    world.run(1);
    look();
    world.run(0.1);
    expect(isOpen).toBe(false);
    setup.owner = setup.a;
    world.run(1);
    look();
    world.run(0.1);
    expect(isOpen).toBe(true);
  });
});

describe('a follow-up command sent with sendBehind', () => {
  /** Sends SET followed by WAIT, and returns the array that collects their results. */
  const sendBoth = ({ act }: Setup): unknown[] => {
    const answers: unknown[] = [];
    act((client) => {
      client.send([bytes('SET'), KEY, bytes('v')], (reply) =>
        answers.push(reply instanceof ErrorReply ? reply.text : 'write'),
      );
      client.sendBehind([bytes('WAIT'), bytes('1'), bytes('0')], (reply) => answers.push(reply));
    });
    return answers;
  };
  const waitSays =
    (count: number, other: Reply) =>
    (argv: readonly Bytes[]): Reply =>
      argv[0] === 'WAIT' ? count : other;

  test("WAIT follows a redirected write, and only the final node's reply is returned", () => {
    const setup = setUp();
    const { world, a, b, says } = setup;
    says.set('a', waitSays(7, error(`MOVED ${SLOT} ${address(b)}`)));
    says.set('b', waitSays(2, OK));
    const answers = sendBoth(setup);
    world.run(0.5);
    expect([answers, writes(a), writes(b)]).toEqual([
      ['write', 2],
      ['SET k v', 'WAIT 1 0'],
      ['SET k v', 'WAIT 1 0'],
    ]);
  });

  test('a write and the WAIT after it both wait for their connection to open', () => {
    const setup = setUp();
    setup.says.set('a', waitSays(1, OK));
    const answers = sendBoth(setup);
    setup.world.run(0.3);
    expect([answers, writes(setup.a)]).toEqual([
      ['write', 1],
      ['SET k v', 'WAIT 1 0'],
    ]);
  });

  test('the reply to WAIT is discarded if the preceding write was refused', () => {
    const setup = setUp();
    setup.says.set('a', waitSays(1, error('MISCONF no disk')));
    const answers = sendBoth(setup);
    setup.world.run(0.3);
    expect(answers).toEqual(['MISCONF no disk']);
  });

  test('sendBehind sends nothing and returns no reply if there is no preceding request', () => {
    const setup = setUp();
    const answers: unknown[] = [];
    setup.act((client) => client.sendBehind([bytes('WAIT')], (reply) => answers.push(reply)));
    setup.world.run(0.1);
    expect([answers, writes(setup.a)]).toEqual([[undefined], []]);
  });
});

test('a command without arguments gets a reply from the cluster', () => {
  const { world, act } = setUp();
  const replies: unknown[] = [];
  act((client) => client.send([bytes('PING')], (reply) => replies.push(reply)));
  world.run(0.1);
  expect(replies).toEqual([OK]);
});
