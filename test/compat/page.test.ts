/** Checks that shared links and stored lesson progress from earlier builds of the web UI still work. */
import { describe, expect, test, vi } from 'vitest';
import { LessonProgress } from '../../viz/lessons/lessonProgress.ts';
import { addressOf, parseLesson, parseLink } from '../../viz/app/link.ts';
import { readCustomLessonFile } from '../../viz/model/lessons/customLesson.ts';
import { Sandbox } from '../../viz/model/sandbox/sandbox.ts';
import { readScript } from '../../viz/model/sandbox/script.ts';
import { namedScenario, readSource } from '../../viz/model/files/source.ts';
import { type RunView, RunStore } from '../../viz/model/runStore.ts';
import { sandboxLinkIn } from '../../viz/sandbox/address.ts';
import { finished } from '../support/finished.ts';

interface KeptLink {
  readonly address: string;
  /** The link as the earlier web UI parsed it, with sets converted to arrays. */
  readonly link: object;
}

interface KeptSession {
  readonly address: string;
  readonly challenge: string | null;
  readonly script: object;
  /** The replies that the session's consoles showed. */
  readonly replies: readonly string[];
}

const sessions = import.meta.glob<readonly KeptSession[]>('./v*/sandbox.json', { eager: true, import: 'default' });
const generations = import.meta.glob<readonly KeptLink[]>('./v*/links.json', { eager: true, import: 'default' });
const lessons = import.meta.glob<string>('./v*/lessons/*', { eager: true, query: '?raw', import: 'default' });
const noFiles = (file: string): string => {
  throw new Error(`${file}: no link here needs a file`);
};
const cases = Object.entries(generations).flatMap(([file, links]) =>
  links.map((kept, index) => [`${file} ${index + 1}`, kept] as const),
);

/** Removes the obsolete `isDetailed` field, which selected one of two timeline layouts. */
const withoutLayout = (link: object) =>
  JSON.parse(JSON.stringify(link, (name, value: unknown) => (name === 'isDetailed' ? undefined : value))) as object;

describe('links and lessons from earlier builds of the web UI', () => {
  test('the compatibility corpus contains links', () => expect(cases.length).toBeGreaterThan(0));

  test.each(cases)('the link %s still opens the same run and view', async (_name, { address, link: kept }) => {
    const { generator, ...link } = kept as { readonly generator?: number };
    const opened = await parseLink(address);
    if (opened === null) throw new Error('the link opens nothing');
    expect(
      JSON.parse(JSON.stringify(opened, (_, value: unknown) => (value instanceof Set ? [...value] : value))),
    ).toMatchObject(withoutLayout(generator === undefined ? link : { ...link, rules: { generator } }));
    const { source, seed, forks, shown } = opened;
    const runStore = new RunStore();
    const root = finished(
      'scenario' in source
        ? runStore.open(namedScenario(source.scenario, noFiles), seed)
        : runStore.openSource(readSource(source.run, 'link', seed, noFiles)),
    );
    const views: RunView[] = [root];
    for (const { parent, change } of forks) views.push(finished(runStore.fork(views[parent]?.id ?? 0, change)));
    expect(views[shown]?.records).toBeGreaterThan(0);
  });

  test.each(Object.keys(lessons).filter((file) => file.endsWith('.lesson.json')))(
    '%s opens with its run, as a file and as a link',
    async (file) => {
      const [text = '', address = ''] = [lessons[file], lessons[file.replace('.lesson.json', '.link.txt')]?.trim()];
      const { faultlineLesson, run, ...lesson } = JSON.parse(text) as {
        readonly faultlineLesson: number;
        readonly run: string;
      };
      expect(readCustomLessonFile(text)).toMatchObject({ faultlineLesson, run, ...lesson });
      expect(await parseLesson(address)).toMatchObject(lesson);
      for (const href of [address, new URL(run, address).href]) {
        const opened = await parseLink(href);
        if (opened === null || !('run' in opened.source)) throw new Error('the lesson has no run');
        expect(
          finished(new RunStore().openSource(readSource(opened.source.run, file, opened.seed, noFiles))).records,
        ).toBeGreaterThan(0);
      }
    },
  );

  test.each(Object.entries(sessions))(
    'the older sandbox links in %s still replay the same commands and replies',
    async (_file, kept) => {
      for (const { address, challenge, script, replies } of kept) {
        const link = await sandboxLinkIn(address);
        expect(link.challenge?.name ?? null).toBe(challenge);
        const sandbox = new Sandbox(readScript(link.script));
        expect(sandbox.script).toMatchObject(script);
        expect(sandbox.frames.scene().exchanges.map(({ reply }) => reply)).toEqual(replies);
      }
    },
  );

  test('lesson progress stored by an earlier build is still read', () => {
    vi.stubGlobal('localStorage', {
      getItem: (key: string) => (key === 'faultline.lessons' ? '["two-sentinels","split-brain"]' : null),
    });
    try {
      expect([...new LessonProgress().done]).toEqual(['two-sentinels', 'split-brain']);
    } finally {
      vi.unstubAllGlobals();
    }
  });
});

test.each([
  ['', false],
  ['&hash=0123456789abcdef', true],
  ['&hash=0123456789abcdef&timers=spread', false],
  ['&timers=aligned', true],
])('a link that ends in "%s" has aligned timers: %s', async (rest, isAligned) => {
  const link = await parseLink(`http://page/?scenario=cluster/primary-killed&seed=1${rest}`);
  expect(link?.rules?.timers).toBe(isAligned ? 'aligned' : 'spread');
});

test.each([
  ['', false],
  ['&hash=0123456789abcdef&timers=spread', true],
  ['&hash=0123456789abcdef&overlaps=independent', false],
  ['&overlaps=linked', true],
])('a link that ends in "%s" has linked overlaps (%s), also when it is shared again', async (rest, isLinked) => {
  const link = (await parseLink(`http://page/?scenario=sentinel/chaos&seed=1${rest}`)) ?? expect.unreachable();
  const shared = await parseLink(await addressOf({ ...link, traceHash: '0123456789abcdef' }, 'http://page/'));
  expect([link, shared].map((one) => one?.rules?.overlaps === 'linked')).toEqual([isLinked, isLinked]);
});
