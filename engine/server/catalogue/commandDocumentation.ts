/**
 * The reply of COMMAND DOCS, made from the lines of `commandDocs.ts`, which are parsed when they are needed.
 * Source: addReplyCommandDocs in server.c of Redis 7.0, for the shape.
 */
import { bytes } from '../../core/bytes.ts';
import { MapReply, type Reply, SetReply, Status } from '../../protocol/reply.ts';
import type { Command } from './commandTable.ts';
import { subcommandSummary } from '../../commands/help.ts';

type Json = string | number | boolean | null | readonly Json[] | { readonly [name: string]: Json };

/** The fields of COMMAND DOCS whose arrays are sent as sets of simple strings. */
const FLAG_LISTS: readonly string[] = ['flags', 'doc_flags'];

const field = (name: string, value: Json, command: Command | null): Reply => {
  if (typeof value === 'string') return bytes(value);
  if (typeof value === 'number') return value;
  if (Array.isArray(value)) {
    const items = value as readonly Json[];
    if (FLAG_LISTS.includes(name)) return new SetReply(items.map((item) => new Status(String(item))));
    if (name === 'history')
      return new SetReply(items.map((item) => (item as readonly string[]).map((word) => bytes(word))));
    return items.map((item) => fields(item, null));
  }
  return name === 'subcommands' ? subcommands(value, command) : fields(value, null);
};

const fields = (value: Json, command: Command | null): Reply =>
  new MapReply(Object.entries(value ?? {}).map(([name, one]) => [bytes(name), field(name, one as Json, command)]));

const subcommand = (name: string, value: Json): Reply =>
  fields({ summary: subcommandSummary(name) ?? '', ...(value as object) }, null);

/** Builds the `subcommands` field of COMMAND DOCS, omitting subcommands that the engine does not implement. */
const subcommands = (value: Json, command: Command | null): Reply =>
  new MapReply(
    Object.entries(value ?? {}).flatMap(([name, one]) =>
      command?.subcommands?.has(name.slice(name.indexOf('|') + 1)) === true
        ? [[bytes(name), subcommand(name, one as Json)] as const]
        : [],
    ),
  );

/** Returns a function that looks up the COMMAND DOCS entry of a command or subcommand, or null if it has none. */
export const documentation = (lines: readonly string[]): ((command: Command) => Reply | null) => {
  const known = new Map(lines.map((line) => JSON.parse(line) as [string, Json]));
  return (command) => {
    const [container = ''] = command.name.split('|');
    const whole = known.get(container);
    if (whole === undefined) return null;
    if (container === command.name) return fields(whole, command);
    const parts = (whole as { readonly subcommands?: { readonly [name: string]: Json } }).subcommands?.[command.name];
    return parts === undefined ? null : subcommand(command.name, parts);
  };
};
