/** Generates `docs/reference/log-messages.md` from the message table of `explain`, using each message's example. */
import type { MessageRow } from '../../../sim/inputs/logs/messages/messageRow.ts';
import { MESSAGE_SECTIONS, explanationOf } from '../../../sim/inputs/logs/messages/messageTable.ts';
import { renderMessage } from '../../../sim/base/text/phrase.ts';
import { code, page, pageHead } from './markdown.ts';

const WRITERS = {
  starting: 'a server that is starting',
  primary: 'a primary',
  replica: 'a replica',
  sentinel: 'a sentinel',
};

const entryOf = (row: MessageRow): readonly string[] => {
  const { meaning, causes, next } = explanationOf(row, row.example, '');
  const writers = row.states?.map((state) => WRITERS[state]).join(' or ');
  return [
    `### ${row.id}`,
    `${code(row.example)}${writers === undefined ? '' : `, from ${writers}`}`,
    Object.entries({ Meaning: meaning, 'Usual causes': causes, 'Next step': next })
      .map(([title, text]) => `- **${title}:** ${renderMessage(text).replaceAll(/[*<]/g, '\\$&')}`)
      .join('\n'),
  ];
};

export const messagesPage = (): string =>
  page([
    ...pageHead('Log messages', 'the table of `explain`'),
    'These are the messages of Redis and Valkey that [`explain`](../guides/explain.md) explains, with example values. Search this page for the words of your line, or pass the line to the command. Each heading is the `id` of a message in `--json`.',
    ...Object.entries(MESSAGE_SECTIONS).flatMap(([title, rows]) => [`## ${title}`, ...rows.flatMap(entryOf)]),
  ]);
