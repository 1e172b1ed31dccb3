/** Fake servers for client tests: a server with scripted replies, a data node and a sentinel. */
import { type Bytes, type Connection, type Reply, bytes, encodeReply, error } from '../../../engine/index.ts';
import { RequestDecoder } from '../../../engine/protocol/requestDecoder.ts';
import { OK } from '../../../engine/protocol/reply.ts';
import { roleWord } from '../../../engine/protocol/wireNames.ts';
import type { SimProcess } from '../../../sim/world/machine/simProcess.ts';
import { PORT, type World } from './echo.ts';

export type Respond = (argv: readonly Bytes[], connection: Connection) => Reply | undefined;

export interface FakeServer {
  readonly process: SimProcess;
  /** The server's address, as `name:port`. */
  readonly place: string;
  /** The commands that the server has received. */
  readonly got: string[];
  /** Connections that are open now. */
  readonly connections: Set<Connection>;
  /** Closes all open connections from the server's side. */
  drop(): void;
}

/** Starts a server that replies with the result of `respond`, or sends nothing if the result is undefined. */
export const serve = (world: World, name: string, respond: Respond): FakeServer => {
  const got: string[] = [];
  const connections = new Set<Connection>();
  const process = world.process(name, (host) => {
    connections.clear();
    host.listen(
      bytes(''),
      PORT,
      (connection) => {
        const decoder = new RequestDecoder();
        connections.add(connection);
        return {
          onData: (chunk) => {
            decoder.push(chunk);
            for (let argv = decoder.next(); argv !== null && argv !== undefined; argv = decoder.next()) {
              got.push(argv.join(' '));
              const reply = respond(argv, connection);
              if (reply !== undefined) connection.write(encodeReply(reply, 2));
            }
          },
          onWritable: () => undefined,
          onClose: () => {
            connections.delete(connection);
            connection.close();
          },
        };
      },
      () => undefined,
    );
  });
  world.network.names.set(bytes(name), [process.machine.address]);
  process.start();
  const drop = (): void =>
    process.submit(() => {
      for (const connection of connections) connection.close();
      connections.clear();
    });
  return { process, place: `${name}:${PORT}`, got, connections, drop };
};

/**
 * Returns a filter that handles AUTH and rejects other commands until AUTH succeeds. The filter returns null to let the
 * server handle a command.
 */
const authFilter = (
  password: string | undefined,
): ((argv: readonly Bytes[], connection: Connection) => Reply | null) => {
  const known = new Set<Connection>();
  return (argv, connection) => {
    if (argv[0] === 'AUTH') {
      if (argv[1] !== password) return error('WRONGPASS invalid username-password pair or user is disabled.');
      known.add(connection);
      return OK;
    }
    return password === undefined || known.has(connection) ? null : error('NOAUTH Authentication required.');
  };
};

export interface FakeDataNode extends FakeServer {
  role: 'primary' | 'replica';
  readonly address: string;
}

/** Starts a fake data node. It supports ROLE, refuses SET as a replica, and replies to other commands with its name. */
export const fakeDataNode = (
  world: World,
  name: string,
  role: 'primary' | 'replica',
  password?: string,
): FakeDataNode => {
  const check = authFilter(password);
  const server = serve(world, name, (argv, connection) => {
    const refused = check(argv, connection);
    if (refused !== null) return refused;
    switch (argv[0]) {
      case 'ROLE':
        return [bytes(roleWord(node.role)), 0, []];
      case 'SET':
        return node.role === 'primary' ? OK : error("READONLY You can't write against a read only replica.");
      default:
        return bytes(name);
    }
  });
  const node: FakeDataNode = { ...server, role, address: server.process.machine.address };
  return node;
};

export interface FakeSentinel extends FakeServer {
  /** The primary that the sentinel reports, or null if it does not know the service name. */
  primary: FakeDataNode | null;
  replicas: readonly FakeDataNode[];
  /** The flags that the sentinel reports for replicas, by name, where they differ from the default. */
  readonly flags: Map<string, string>;
  readonly subscribers: Set<Connection>;
  /** Publishes `+switch-master` to the subscribers, and reports `primary` as the primary from then on. */
  announce(primary: FakeDataNode): void;
}

export const SERVICE = 'mymain';

/** Starts a fake sentinel that supports only the commands that clients use. */
export const fakeSentinel = (
  world: World,
  name: string,
  primary: FakeDataNode | null,
  password?: string,
): FakeSentinel => {
  const check = authFilter(password);
  const subscribers = new Set<Connection>();
  const server = serve(world, name, (argv, connection) => {
    const refused = check(argv, connection);
    if (refused !== null) return refused;
    switch (`${argv[0]} ${argv[0] === 'SENTINEL' ? argv[1] : ''}`.trim()) {
      case 'SENTINEL get-master-addr-by-name':
        return sentinel.primary === null || argv[2] !== SERVICE
          ? null
          : [bytes(sentinel.primary.address), bytes(String(PORT))];
      case 'SENTINEL REPLICAS': {
        if (sentinel.primary === null || argv[2] !== SERVICE) return error('ERR No such master with that name');
        return sentinel.replicas.map((node) =>
          [
            'name',
            node.place,
            'ip',
            node.address,
            'port',
            String(PORT),
            'flags',
            sentinel.flags.get(node.process.name) ?? 'slave',
          ].map(bytes),
        );
      }
      case 'SUBSCRIBE':
        subscribers.add(connection);
        return [bytes('subscribe'), argv[1] ?? null, 1];
      case 'PING':
        return [bytes('pong'), bytes('')];
      default:
        return error('ERR unknown command');
    }
  });
  const sentinel: FakeSentinel = {
    ...server,
    primary,
    replicas: [],
    flags: new Map(),
    subscribers,
    announce: (to) => {
      const from = sentinel.primary?.address ?? '0.0.0.0';
      sentinel.primary = to;
      const text = bytes(`${SERVICE} ${from} ${PORT} ${to.address} ${PORT}`);
      const message = encodeReply([bytes('message'), bytes('+switch-master'), text], 2);
      server.process.submit(() => {
        for (const connection of subscribers) if (server.connections.has(connection)) connection.write(message);
      });
    },
  };
  return sentinel;
};
