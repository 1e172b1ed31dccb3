/** Generates `docs/reference/commands.md` from the help of every command. */
import type { Command, Option } from 'commander';
import { helpText } from '../../../engine/node/commandLine.ts';
import { VERSION_NAMES } from '../../../engine/index.ts';
import { buildProgram } from '../../../scenarios/cli/program.ts';
import { block, code, link, page, pageHead, prose, table } from './markdown.ts';

const STATUSES: readonly (readonly string[])[] = [
  ['0', 'Success: every result was as expected.'],
  [
    '1',
    'An invariant, expectation, requirement or gate failed; `check` could not test the deployment; a `sometimes` was never true; `replay`, `compare`, `quorum` or `claims` found a difference; ' +
      '`shrink` wrote a failure; or an internal error occurred. A failed run prints the command that replays it.',
  ],
  [
    '2',
    'Invalid usage or unreadable input, with one line that names the file and the line or key; or the Redis of a distributed search is unavailable.',
  ],
  ['130', '`explore` was interrupted.'],
  ['other', '`up` passes on the status of its command if that fails.'],
];

const VARIABLES: readonly (readonly [name: string, meaning: string])[] = [
  ['FAULTLINE_LANG', 'The output language, `en` or `ko`. `--lang` overrides it. JSON is the same in every language.'],
  ['FAULTLINE_URL', 'The control address of a running `up`, which sets it for its command. `inject` reads it.'],
  ['FAULTLINE_SEED', 'The one seed that `simulate` runs, or the first of `FAULTLINE_SEEDS`.'],
  ['FAULTLINE_FAULT', 'The number of the one fault that `sim.everyFault` tries, as its report prints it.'],
  [
    'FAULTLINE_BAIL',
    '`1` ends a sweep of `sim.everyFault` or of pytest at its first failure. The command `sweep` ignores it.',
  ],
  ['FAULTLINE_SEEDS', 'The number of seeds that `simulate` runs, in place of its option.'],
  ['FAULTLINE_SHARD', 'The shard of each sweep that `sim.everyFault` tries, such as `2/4`. pytest ignores it.'],
  ['FAULTLINE_DEBUG', '`1` prints the stack trace of an internal error.'],
  ['FAULTLINE_VERSION', `The version that \`server\` emulates: ${VERSION_NAMES.map(code).join(', ')}.`],
  ['FAULTLINE_NOTES', 'A file to which `server` appends its instrumentation events, one JSON document per line.'],
  ['FAULTLINE_DAEMON', 'Internal: `server` sets it for its own background process.'],
  ['NO_COLOR', 'Any non-empty value turns colours off.'],
];

/** Returns the text that `--help` prints after the flags. */
const epilogueOf = (command: Command): string => {
  let text = '';
  command.configureOutput({ writeOut: (part) => void (text += part) }).outputHelp();
  return text.slice(command.helpInformation().length);
};

/** Converts help text to Markdown paragraphs. Indented lines become code blocks. */
const helpParagraphs = (text: string): readonly string[] =>
  text
    .split(/((?:^ {2}.*\n?)+)/m)
    .map((part) => (part.startsWith('  ') ? block('text', part.replace(/^ {2}/gm, '').trimEnd()) : prose(part.trim())));

/** Converts the paths of manual pages in a text to links. */
const linked = (text: string): string => text.replace(/docs\/(\w+)\/([\w-]+\.md)/g, '[$2](../$1/$2)');

const flagTables = (options: readonly Option[]): readonly string[] => {
  const shown = options.filter(({ hidden }) => !hidden);
  return [...new Set(shown.map(({ helpGroupHeading }) => helpGroupHeading))].flatMap((group) => [
    linked(group ?? ''),
    table(
      ['flag', 'description'],
      shown
        .filter(({ helpGroupHeading }) => helpGroupHeading === group)
        .map(({ flags, description }) => [code(flags), linked(description)]),
    ),
  ]);
};

const commandSection = (command: Command): readonly string[] => {
  const heading = `## ${command.name()}`;
  // The server parses its own arguments, as redis-server does.
  if (command.name() === 'server') {
    const [usage = '', ...rest] = helpText().split('\n');
    return [heading, block('text', usage.replace('Usage: ', '')), ...helpParagraphs(rest.join('\n'))];
  }
  return [
    heading,
    block('text', command.createHelp().commandUsage(command)),
    `${prose(command.description())}.`,
    table(
      ['argument', 'description'],
      command.registeredArguments.map((argument) => [code(argument.name()), linked(argument.description)]),
    ),
    ...flagTables(command.options),
    ...helpParagraphs(epilogueOf(command)),
  ];
};

export const commandsPage = (): string => {
  const program = buildProgram(() => undefined, []);
  return page([
    ...pageHead('Command reference', 'the help of the commands'),
    table(
      ['purpose', 'command', 'description'],
      program.commands.map((command, index, all) => [
        command.helpGroup() === all[index - 1]?.helpGroup() ? '' : command.helpGroup().replace(/:$/, ''),
        link(code(command.name()), command.name()),
        command.description(),
      ]),
    ),
    '[json.md](json.md) describes the output of `--json`.',
    '## Global flags',
    ...flagTables(program.createHelp().visibleOptions(program)),
    '## Exit status',
    table(['status', 'meaning'], STATUSES),
    '## Environment variables',
    table(
      ['variable', 'meaning'],
      VARIABLES.map(([name, meaning]) => [code(name), meaning]),
    ),
    ...program.commands.flatMap(commandSection),
  ]);
};
