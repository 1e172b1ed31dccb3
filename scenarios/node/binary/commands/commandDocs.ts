/** Parses the descriptions of a server's write commands from its replies to COMMAND and COMMAND DOCS. */

/** An argument as COMMAND DOCS describes it. A `oneof` or a `block` has `parts`. */
export interface ArgumentDoc {
  /** The argument's name, in lower case with hyphens. */
  readonly name: string;
  readonly type: string;
  readonly token: string | null;
  readonly flags: readonly string[];
  readonly parts: readonly ArgumentDoc[];
}

export interface CommandDoc {
  /** The command's name in upper case, with a space before a subcommand. */
  readonly name: string;
  /** The command's group, such as its data type, or the name of the module that provides it. */
  readonly group: string;
  /** The command's flags from both COMMAND and COMMAND DOCS. */
  readonly flags: readonly string[];
  readonly arguments: readonly ArgumentDoc[];
}

type Fields = ReadonlyMap<string, unknown>;

const listIn = (reply: unknown): readonly unknown[] => (Array.isArray(reply) ? reply : []);
const wordsIn = (reply: unknown): readonly string[] => listIn(reply).map(String);

/** Converts a RESP2 map, which is a flat list of names and values, to a `Map` with lower-case keys. */
const fieldsIn = (reply: unknown): Fields =>
  new Map(
    listIn(reply).flatMap((name, index, all) =>
      index % 2 === 0 ? [[String(name).toLowerCase(), all[index + 1]]] : [],
    ),
  );

const argumentsIn = (fields: Fields): readonly ArgumentDoc[] =>
  listIn(fields.get('arguments'))
    .map(fieldsIn)
    .map((one) => ({
      name: String(one.get('name')).toLowerCase().replaceAll('_', '-'),
      type: String(one.get('type')),
      token: one.has('token') ? String(one.get('token')) : null,
      flags: wordsIn(one.get('flags')),
      parts: argumentsIn(one),
    }));

/** The number of optional arguments that an undocumented command of variable arity gets. */
const OPTIONAL_ARGUMENTS = 3;

/** Infers the arguments of an undocumented module command from its arity and key positions. */
const undocumentedArguments = (info: readonly unknown[], nameWords: number): readonly ArgumentDoc[] => {
  const [, arity = 0, , firstKey = 0, lastKey = 0, keyStep = 1] = info.map(Number);
  const required = Math.max(Math.abs(arity), firstKey + 1, lastKey + 1);
  const count = required + (arity < 0 ? OPTIONAL_ARGUMENTS : 0);
  const isKey = (index: number): boolean =>
    firstKey > 0 && index >= firstKey && (lastKey < 0 || index <= lastKey) && (index - firstKey) % keyStep === 0;
  return Array.from({ length: count }, (_, index) => ({
    name: '',
    type: isKey(index) ? 'key' : 'unknown',
    token: null,
    flags: index < required ? [] : ['optional'],
    parts: [],
  })).slice(nameWords);
};

const SUBCOMMANDS_INDEX = 9;

/** Returns the server's write commands, sorted by name. Returns none if the server lacks COMMAND DOCS. */
export const readWriteCommands = (commandReply: unknown, docsReply: unknown): readonly CommandDoc[] => {
  const allDocs = fieldsIn(docsReply);
  return listIn(allDocs.size === 0 ? [] : commandReply)
    .map(listIn)
    .flatMap((info): readonly CommandDoc[] => {
      const docs = fieldsIn(allDocs.get(String(info[0]).toLowerCase()));
      if (docs.has('subcommands')) return readWriteCommands(info[SUBCOMMANDS_INDEX], docs.get('subcommands'));
      const words = String(info[0]).toUpperCase().split('|');
      const command = {
        name: words.join(' '),
        group: String(docs.get('module') ?? docs.get('group')),
        flags: [...wordsIn(info[2]), ...wordsIn(docs.get('doc_flags'))],
        arguments: docs.has('arguments') ? argumentsIn(docs) : undocumentedArguments(info, words.length),
      };
      return command.flags.includes('write') ? [command] : [];
    })
    .sort((left, right) => (left.name < right.name ? -1 : 1));
};
