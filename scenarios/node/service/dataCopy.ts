/**
 * Copies the data of a deployment, and restores it before each round. Only the keys that have been written since, and
 * those that may expire soon, are touched.
 *
 * Invariant: it acts only through the simulated network, so a recording replays it.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { type Bytes, ErrorReply, type Reply, ReplyDecoder, bytes, encodeCommand } from '../../../engine/index.ts';
import { bytesText } from '../../../sim/base/text/bytesText.ts';
import { passwordOf } from '../../../sim/model/topology/topology.ts';
import type { World } from '../../../sim/run/world.ts';
import { WrittenKeys, replacedDatabases } from '../../../sim/world/client/commands/writtenKeys.ts';
import type { LiveDeployment } from '../live/liveDeployment.ts';
import { forEveryKey, ownerOf, primariesOf } from '../sweep/expiries.ts';
import type { OutageSteps } from '../sweep/outageSteps.ts';
import { CALLER_MACHINE } from './serviceOptions.ts';

interface KeyPlace {
  readonly group: string;
  readonly database: number;
  readonly key: Bytes;
}

interface CopiedKey extends KeyPlace {
  /** 0 if it does not expire. */
  readonly ttlMs: number;
  readonly dump: string;
  /** When it last had that whole life ahead. */
  freshAtMs: number;
}

/** No round takes this long, so a key with more life left is as good as new. */
const ROUND_MS_MAX = 300_000;
const LIST = forEveryKey(`o[#o+1]={d+0,k,math.max(0,r('PTTL',k)),r('DUMP',k)}`);
/**
 * Its arguments are the database, the time to live, the key's length, and the key followed by its dump, cut at each `@`.
 * Uncut, a part of a dump could be taken for the password of a URL, and be replaced.
 */
const RESTORE = [
  `local r,a=redis.call,ARGV local w=table.concat(a,'@',4) local k,v=w:sub(1,a[3]+0),w:sub(a[3]+1)`,
  `if a[1]~='0' then r('SELECT',a[1]) end if v=='' then r('DEL',k) else r('RESTORE',k,a[2],v,'REPLACE') end`,
].join(' ');

const idOf = ({ group, database, key }: KeyPlace): string => `${group}\n${database}\n${key}`;

const refusal = (server: string, error: string | undefined): ConfigError =>
  new ConfigError(
    said`${server}: the data cannot be copied or restored between rounds (${error === undefined ? said`no reply` : bytesText(error)}); the sweep needs EVAL, KEYS, DUMP and RESTORE`,
  );

/** Sends the commands to a data node on one connection. Rejects with `ConfigError` if one is refused. */
const sendAll = (live: LiveDeployment, server: string, commands: readonly (readonly string[])[]): Promise<void> =>
  new Promise((resolve, reject) => {
    const { world } = live.run;
    const view = world.views.find(({ name }) => name === server);
    const spec = world.scenario.topology.processes.find(({ name }) => name === server);
    const password = spec === undefined ? null : passwordOf(spec);
    const all = [...(password === null ? [] : [['AUTH', password]]), ...commands, ['QUIT']];
    const [decoder, replies] = [new ReplyDecoder(), [] as Reply[]];
    const onData = (chunk: Bytes): void => {
      decoder.push(chunk);
      for (let reply = decoder.next(); reply !== undefined; reply = decoder.next()) replies.push(reply);
    };
    const onClose = (): void => {
      const error = replies.find((reply) => reply instanceof ErrorReply);
      if (error === undefined && replies.length === all.length) resolve();
      else reject(refusal(server, error?.text));
    };
    const text = bytes(all.map((argv) => encodeCommand(argv as readonly Bytes[])).join(''));
    const place = { host: view?.process.machine.address ?? '', port: view?.port ?? 0 };
    live.act(() => {
      live.run.connect(CALLER_MACHINE, place, { onData, onClose, onWritable: () => {} }, (connection) =>
        queueMicrotask(() => live.act(() => void connection.write(text))),
      );
    });
  });

export class DataCopy {
  readonly #world: World;
  readonly #keys = new Map<string, CopiedKey>();
  readonly #written = new Map<string, KeyPlace>();
  #isReplaced = false;

  private constructor(world: World) {
    const finder = new WrittenKeys();
    this.#world = world;
    for (const { traffic } of world.applications.runs)
      traffic.effectObservers.add(({ argv, connection }, effect, selected) => {
        if (argv[1] === RESTORE) return;
        const group = world.groups.of(connection.server ?? '').name;
        this.#isReplaced ||= replacedDatabases(effect, selected) !== null;
        for (const { database, key } of finder.of(effect, selected))
          this.#written.set(idOf({ group, database, key }), { group, database, key });
      });
  }

  /** Rejects with `ConfigError` if a server refuses it. */
  static async take(steps: OutageSteps): Promise<DataCopy> {
    const copy = new DataCopy(steps.world);
    for (const server of primariesOf(steps.world)) {
      const [rows, group] = [await steps.ask(server, 'EVAL', LIST, '0'), steps.world.groups.of(server).name];
      if (!Array.isArray(rows)) throw refusal(server, (rows as { readonly error?: string } | undefined)?.error);
      for (const [database, key, ttlMs, dump] of rows as readonly [number, Bytes, number, string][])
        copy.#keys.set(idOf({ group, database, key }), { group, database, key, ttlMs, dump, freshAtMs: steps.nowMs });
    }
    return copy;
  }

  /** The number of keys. */
  get size(): number {
    return this.#keys.size;
  }

  async restore(live: LiveDeployment): Promise<void> {
    const nowMs = this.#world.kernel.now / MICROS_PER_MS;
    const aged = [...this.#keys].filter(
      ([, { ttlMs, freshAtMs }]) => this.#isReplaced || (ttlMs > 0 && freshAtMs + ttlMs < nowMs + ROUND_MS_MAX),
    );
    for (const [, copied] of aged) copied.freshAtMs = nowMs;
    const places = [...new Map([...this.#written, ...aged]).values()];
    this.#written.clear();
    this.#isReplaced = false;
    for (const [server, own] of Map.groupBy(places, (place) => ownerOf(this.#world, place) ?? ''))
      await sendAll(
        live,
        server,
        own.map((place) => {
          const [{ database, key }, { ttlMs = 0, dump = '' } = {}] = [place, this.#keys.get(idOf(place))];
          return ['EVAL', RESTORE, '0', ...[database, ttlMs, key.length].map(String), ...(key + dump).split('@')];
        }),
      );
  }
}
