/** Generates one call for each command and each option that a server's COMMAND DOCS describes. */
import { type Reply, Status } from '../../engine/protocol/reply.ts';

interface Argument {
  readonly name: string;
  readonly type: string;
  readonly token: string | undefined;
  readonly isOptional: boolean;
  readonly members: readonly Argument[];
}

export interface DocumentedCall {
  /** The command and its option, such as `HSCAN NOVALUES` or `CLIENT KILL`. */
  readonly name: string;
  readonly command: string;
  /** The command's group in COMMAND DOCS, which determines the type of the key `k`. */
  readonly group: string;
  readonly words: readonly string[];
}

const textOf = (reply: Reply | undefined): string => (reply instanceof Status ? reply.text : String(reply));

const listOf = (reply: Reply | undefined): readonly Reply[] => (Array.isArray(reply) ? reply : []);

const fieldsOf = (reply: Reply | undefined): ReadonlyMap<string, Reply> => {
  const list = listOf(reply);
  return new Map(list.flatMap((name, index) => (index % 2 === 0 ? [[textOf(name), list[index + 1] ?? null]] : [])));
};

const argumentsOf = (reply: Reply | undefined): readonly Argument[] =>
  listOf(reply).map((one) => {
    const fields = fieldsOf(one);
    return {
      name: textOf(fields.get('name')),
      type: textOf(fields.get('type')),
      token: fields.has('token') ? textOf(fields.get('token')) : undefined,
      isOptional: listOf(fields.get('flags')).some((flag) => textOf(flag) === 'optional'),
      members: argumentsOf(fields.get('arguments')),
    };
  });

/** Argument values that most commands accept, looked up by the argument's type and then by its name. */
const VALUES: Readonly<Record<string, string>> = {
  key: 'k',
  timeout: '1',
  cursor: '0',
  'unix-time': '4000000000',
  ...{ 'ip:port': '127.0.0.1:1', laddr: '127.0.0.1:1', addr: '127.0.0.1:1', username: 'default' },
  ...{ script: 'return 1', protover: '2', encoding: 'u8', 'client-id': '999999' },
};

const has = (argument: Argument, wanted: Argument | null): boolean =>
  argument === wanted || argument.members.some((member) => has(member, wanted));

/** Returns the tokens and values for `argument`: its required parts, and the optional ones that contain `wanted`. */
const wordsOf = (argument: Argument, wanted: Argument | null): readonly string[] => {
  const { name, type, token, members } = argument;
  const chosen = type === 'oneof' ? [members.find((one) => has(one, wanted)) ?? members[0]] : needed(members, wanted);
  const value = members.length > 0 || type === 'pure-token' ? [] : [VALUES[type] ?? VALUES[name] ?? '1'];
  return [
    ...(token === undefined ? [] : [token]),
    ...value,
    ...chosen.flatMap((one) => (one === undefined ? [] : wordsOf(one, wanted))),
  ];
};

const needed = (all: readonly Argument[], wanted: Argument | null): readonly Argument[] =>
  all.filter((one) => !one.isOptional || has(one, wanted));

/** Returns each argument that has a token, paired with the outermost token that encloses it. */
const optionsIn = (all: readonly Argument[], outer?: string): readonly (readonly [Argument, string])[] =>
  all.flatMap((one) => [
    ...(one.token === undefined ? [] : [[one, outer ?? one.token] as const]),
    ...optionsIn(one.members, outer ?? one.token),
  ]);

/** Returns a call for each command and option in `docs`, the RESP2 reply of COMMAND DOCS. */
export const documentedCalls = (docs: Reply | undefined): readonly DocumentedCall[] =>
  [...fieldsOf(docs)].flatMap(([id, reply]) => {
    const fields = fieldsOf(reply);
    if (fields.has('subcommands')) return documentedCalls(fields.get('subcommands'));
    const command = id.toUpperCase().replace('|', ' ');
    const all = argumentsOf(fields.get('arguments'));
    const calls = [[null, ''] as const, ...optionsIn(all)].map(([option, token]) => ({
      name: `${command} ${token.toUpperCase()}`.trim(),
      command,
      group: textOf(fields.get('group')),
      words: [...command.split(' '), ...needed(all, option).flatMap((one) => wordsOf(one, option))],
    }));
    // If a command requires one of its options, its plain call duplicates that of the first option, so drop it.
    return calls.filter(({ words }, index) => index > 0 || words.join() !== calls[1]?.words.join());
  });
