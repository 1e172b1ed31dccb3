/**
 * Sends the commands of `sim.node(name).call(…)`. Connections are reused, so that `MULTI`, `WAIT` and `READONLY` work.
 */
import { type Bytes, type Reply, bytes, ms } from '../../../../engine/index.ts';
import { authGreetings } from '../../../../sim/world/client/greetings.ts';
import { RedisClient } from '../../../../sim/world/client/redisClient.ts';
import type { SimProcess } from '../../../../sim/world/machine/simProcess.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import type { NodeAddress, NodeReply } from '../body/simulation.ts';
import { plainReply } from '../../../../sim/world/client/plainReply.ts';

const TIMEOUT_MS = 60_000;

const encode = (word: unknown): Bytes => {
  if (ArrayBuffer.isView(word)) return bytes(Buffer.from(word as Uint8Array).toString('latin1'));
  if (typeof word !== 'string' && typeof word !== 'number')
    throw new TypeError(`call: each argument must be a string, a number or a Buffer, as in call('GET', 'k')`);
  return encode(Buffer.from(String(word)));
};

const decode = (reply: Reply): NodeReply =>
  plainReply(
    reply,
    (text) => Buffer.from(text, 'latin1').toString(),
    (text) => Object.assign(new Error(text), { name: 'ReplyError' }),
  );

const connect = ({ host }: ScriptProcess, server: SimProcess, { port, password }: NodeAddress): Promise<RedisClient> =>
  new Promise((resolve, reject) => {
    const client: RedisClient = new RedisClient(
      { ...host, connect: (address, to, _, ...callbacks) => host.connect(address, to, ms(0), ...callbacks) },
      TIMEOUT_MS,
      {
        opened: () => resolve(client),
        lost: (reason) => reject(new Error(`cannot connect to ${server.name}: ${reason}`)),
      },
      authGreetings(password),
    );
    client.open({ host: server.machine.address, port });
  });

export class NodeCalls {
  /** Idle connections, keyed by the name and start count of the processes at both ends. */
  private readonly idle: Map<string, RedisClient> = new Map();

  async call(
    caller: ScriptProcess,
    server: SimProcess,
    address: NodeAddress,
    words: readonly unknown[],
  ): Promise<NodeReply> {
    const argv = words.map(encode);
    const { name, machine, starts } = caller.simulated;
    if (server.state === 'dead') throw new Error(`${server.name} is down`);
    if (server.machine.stack.isCutFrom(machine.stack))
      throw new Error(
        `${server.name} is cut off from the caller; to reach it, put '${name}' on its side, as in sim.partition(['${server.name}', '${name}'])`,
      );
    const key = [name, starts, server.name, server.starts].join();
    const idle = this.idle.get(key);
    this.idle.delete(key);
    const client = idle?.isOpen === true ? idle : await connect(caller, server, address);
    let problem = 'closed the connection';
    const timer = caller.timers.set(TIMEOUT_MS, () => client.close((problem = 'was silent for a minute')));
    const reply = await new Promise<Reply | undefined>((resolve) => client.send(argv, resolve));
    timer.stop();
    if (reply === undefined) throw new Error(`${server.name} ${problem} instead of replying to ${argv[0] ?? ''}`);
    this.idle.get(key)?.close('unused');
    this.idle.set(key, client);
    const value = decode(reply);
    if (value instanceof Error) throw value;
    return value;
  }
}
