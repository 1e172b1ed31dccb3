/**
 * Carries out each piece of advice that repairs, moves, deletes, resets or promotes, on real binaries and for each cause
 * of its message. It must lose nothing that its text does not announce.
 */
import { describe, expect, test } from 'vitest';
import type { VersionName } from '../../../../engine/versions.ts';
import { MESSAGE_SECTIONS, explanationOf } from '../../../../sim/inputs/logs/messages/messageTable.ts';
import { renderMessage } from '../../../../sim/base/text/phrase.ts';
import { simulatedTest } from '../../../support/machine/simulatedTest.ts';
import { requireTool } from '../../../support/requireTool.ts';
import { fewerInCi } from '../../../support/tiers.ts';
import { requireVersions } from '../../../support/versionPrograms.ts';
import { FILE_CAUSES } from './fileCauses.ts';
import { ROLE_CAUSES } from './roleCauses.ts';
import { type Cause, followAdvice, stepsIn, untestableIn } from './trial.ts';

/** The installed builds of Valkey 8 have no tool that repairs an AOF. */
const VERSIONS = fewerInCi<VersionName>(['redis-7.4', 'redis-6.2', 'redis-7.0', 'redis-7.2', 'redis-8.8', 'valkey-9']);

const ADVICE = Object.values(MESSAGE_SECTIONS)
  .flat()
  .map((row) => ({ id: row.id, text: renderMessage(explanationOf(row, row.example, '').next) }));

test('every advised change is a step that a trial can take', () =>
  expect(ADVICE.flatMap(({ id, text }) => untestableIn(text).map((sentence) => `${id}: ${sentence}`))).toEqual([]));

test('advice that may lead to starting a primary says that it can overwrite its replicas', () => {
  const starting = ADVICE.filter(({ text }) =>
    /that the primary is running|(?:[Ss]tart|[Rr]estart) the primary/.test(text),
  );
  expect(starting).not.toEqual([]);
  expect(starting.filter(({ text }) => !text.includes('overwrites'))).toEqual([]);
});

test('every advice that has a step is followed for a cause', () => {
  const rows = [...FILE_CAUSES, ...ROLE_CAUSES].flatMap((cause) => cause.rows);
  const followed = ADVICE.filter(({ id }) => rows.includes(id)).map(({ text }) => text);
  expect(ADVICE.filter(({ text }) => stepsIn(text).length > 0 && !followed.includes(text))).toEqual([]);
});

const withBinaries = (): void =>
  void describe.each(VERSIONS)('the advice for %s loses only what it announces', (version) => {
    const applies = ({ except = [] }: Cause): boolean => !except.includes(version);
    for (const cause of FILE_CAUSES.filter(applies)) test(`if ${cause.title}`, () => followAdvice(cause, version));
    for (const cause of ROLE_CAUSES) simulatedTest(`if ${cause.title}`, () => followAdvice(cause, version));
  });

requireTool('gcc', () => requireVersions(withBinaries));
