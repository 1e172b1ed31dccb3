/**
 * Executes the printed steps of a rollout on real servers, as an operator would.
 *
 * Invariant: the operator knows only the printed text. It adds no waits of its own, and does not retry a rejected
 * command. An error reply or an unrecognised sentence fails the rollout.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import type { Texts } from '../deploymentTexts.ts';
import { type Shell, definedByCompose, definedByFiles } from './definitions.ts';
import { NoReplyError, type RolloutServers, forAll, until } from './rolloutServers.ts';
import type { RolloutWriter } from './rolloutWriter.ts';

export interface RolloutEnvironment {
  readonly servers: RolloutServers;
  readonly writer: RolloutWriter;
  /** The changed files. `shell` runs in the folder that contains them. */
  readonly changed: Texts;
  readonly shell: Shell;
}

/** The state of a rollout. `last` has the servers of the previous sentence, to resolve "it" and "another address". */
type Context = RolloutEnvironment & { last: readonly string[] };
type SentenceRule = readonly [RegExp, (context: Context, ...parts: string[]) => unknown];

export const followSteps = async (steps: readonly string[], site: RolloutEnvironment): Promise<void> => {
  const context: Context = { ...site, last: [] };
  const actions = steps.flatMap((step) => step.split(/(?<=\.) (?=[A-Z])/)).map(actionOf);
  for (const action of actions) await action(context);
};

const actionOf = (sentence: string): ((context: Context) => unknown) => {
  const [reading, other] = SENTENCE_RULES.filter(([pattern]) => pattern.test(sentence));
  if (reading === undefined || other !== undefined) throw new Error(`the operator does not understand: ${sentence}`);
  const [pattern, act] = reading;
  return (context) => act(context, ...(pattern.exec(sentence)?.slice(1) ?? []));
};

const resolveServers = async ({ servers }: Context, words: string): Promise<readonly string[]> => {
  if (words === 'every data node') return servers.nodes;
  if (words === 'every sentinel') return servers.sentinels;
  if (words === 'the current primary') {
    const primaries = await servers.primaries();
    expect(primaries, words).toHaveLength(1);
    return primaries;
  }
  const [, except, name = ''] = /^(every data node except )?(.*)$/.exec(words) ?? [];
  expect([...servers.nodes, ...servers.sentinels]).toContain(name);
  return except === undefined ? [name] : servers.nodes.filter((node) => node !== name);
};

/**
 * Sends all commands to each target server in turn. Retries a command that gets no reply, because a sentinel that
 * reconfigures a replica disconnects its clients.
 */
const send = async (context: Context, commands: readonly string[], whom: string): Promise<void> => {
  context.last = await resolveServers(context, whom);
  for (const name of context.last) {
    for (const command of commands) {
      const run = (): Promise<unknown> => context.servers.run(name, command);
      await run().catch((error: unknown) => (error instanceof NoReplyError ? run() : Promise.reject(error)));
    }
  }
};

const replicasShow = ({ servers }: Context, line: string): Promise<void> =>
  until(`every replica shows ${line}`, async () => {
    const primaries = await servers.primaries();
    const replicas = servers.nodes.filter((name) => !primaries.includes(name));
    return forAll(replicas, (name) => servers.shows(name, 'replication', line));
  });

const seconds = (text: string | undefined): Promise<void> => sleep(Number(text ?? 0) * 1000);

const SENTENCE_RULES: readonly SentenceRule[] = [
  [
    /^Run (.*docker compose .*) up -d(?: --no-deps (.+))?\.$/,
    async (context, invocation, named?: string) => {
      const { servers, shell } = context;
      const all = await definedByCompose(invocation, shell);
      const names = named?.split(' ') ?? all.map(({ name }) => name);
      expect(all.map(({ name }) => name)).toEqual(expect.arrayContaining(names));
      const outdated = all.filter(
        ({ name, hash }) =>
          names.includes(name) && !servers.definitions.some((old) => old.name === name && old.hash === hash),
      );
      context.last = outdated.map(({ name }) => name);
      await servers.replace(outdated);
    },
  ],
  [
    /^(?:Restart|Stop) (.+?)(?:, then start them)? with the changed files\.$/,
    (context, names) => {
      context.last = names.split(', ');
      const definitions = definedByFiles(context.changed).filter(({ name }) => context.last.includes(name));
      expect(definitions).toHaveLength(context.last.length);
      return context.servers.replace(definitions);
    },
  ],
  [
    /^Run (?!SENTINEL FAILOVER)([A-Z]+ [^,]+) on ([^,]+)\.$/,
    (context, command, whom) => send(context, [command], whom),
  ],
  [/^Run (SENTINEL FAILOVER \S+) on (\S+)\.$/, ({ servers }, command, sentinel) => servers.run(sentinel, command)],
  [
    /^Wait until its INFO replication shows master_repl_offset as the offset of every replica\.$/,
    ({ servers, last: [name = ''] }) =>
      until('the replicas have caught up', async () => {
        const [info = ''] = await servers.run(name, 'INFO replication');
        const offsets = [...info.matchAll(/(?:,offset=|master_repl_offset:)(\d+)/g)].map(([, offset]) => offset);
        return offsets.length === servers.nodes.length && new Set(offsets).size === 1;
      }),
  ],
  [
    /^As soon as (SENTINEL .+) on (\S+) returns another address, run REPLICAOF with that address, (.+) on (.+)\.$/,
    async (context, question, sentinel, commands, whom) => {
      const { servers, last } = context;
      const old = last.map((name) => `127.0.0.1 ${servers.portOf(name)}`);
      let address = '';
      await until(`${question} returns another address`, async () => {
        address = (await servers.run(sentinel, question)).join(' ');
        return !old.includes(address);
      });
      await send(context, [`REPLICAOF ${address}`, ...commands.split(', ')], whom);
    },
  ],
  [
    /^Check with ROLE that (\S+) is the primary\.$/,
    async ({ servers }, name) => expect(await servers.primaries()).toEqual([name]),
  ],
  [
    /^Wait until INFO (\w+) shows (.+)\.$/,
    ({ servers, last }, section, lines) =>
      until(lines, () => forAll(last, (name) => servers.shows(name, section, ...lines.split(/, | and /)))),
  ],
  [
    /^Wait until (?:each|every) replica shows (\S+)(?:, and then (\d+) s more)?\.$/,
    (context, line, more) => replicasShow(context, line).then(() => seconds(more)),
  ],
  [
    /^Wait until it has rejoined as a replica and shows (\S+)\.$/,
    ({ servers, last }, line) => {
      expect(last, 'it').toHaveLength(1);
      return until(line, () => forAll(last, (name) => servers.shows(name, 'replication', 'role:slave', line)));
    },
  ],
  [
    /^Wait until (SENTINEL .+) succeeds, and then (\d+) s more\.$/,
    async ({ servers, last }, command, more) => {
      await until(command, () => forAll(last, (name) => servers.run(name, command).then(() => true)));
      await seconds(more);
    },
  ],
  [/^Wait (\d+) s, so that the sentinels prefer it\.$/, (_context, time) => seconds(time)],
  [/^Stop all clients that write\.$/, ({ writer }) => writer.stop()],
  [
    /^Start the clients again once all servers are ready\.$/,
    async ({ servers, writer }) => {
      await until('all servers are ready', () =>
        forAll(servers.nodes, async (name) => (await servers.run(name, 'PING'))[0] === 'PONG'),
      );
      writer.start();
    },
  ],
  // The following sentences need no action now, or describe what `send` and `RolloutServers` already do.
  [/^Writes now wait until the end of the next step, so use a script\.$/, () => undefined],
  [/^Repeat a command if a sentinel disconnects you\.$/, () => undefined],
  [/^Edit a sentinel's file instead of overwriting it, since it holds the sentinel's ID\.$/, () => undefined],
  [/^Each keeps its own copy of the configuration\.$/, () => undefined],
  [/^Deploy the changed files at the next planned restart, so that the setting lasts\.$/, () => undefined],
];
