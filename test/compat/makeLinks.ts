/** Addresses of the page, by the function that writes them into its address bar. */
import { readFileSync } from 'node:fs';
import { createServer } from 'vite';
import { packageRoot } from '../../engine/node/packageRoot.ts';

/** Where the page stands is no part of what a link promises. */
const PAGE = 'https://page.example/faultline/index.html';

const VIEW = {
  mode: 'warped',
  from: -5,
  to: 20_000_000,
  now: 8_000_000,
  row: 17,
  slot: 866,
  filter: {
    hiddenFamilies: new Set(['reply', 'bus']),
    hiddenWords: new Set(['PING']),
    hiddenNodes: new Set(['redis-replica-1']),
  },
};
const FORKS = [
  {
    parent: 0,
    change: { kind: 'plan', entries: [{ when: { atMicros: 9_000_001 }, do: 'kill', target: 'the primary' }] },
  },
  { parent: 1, change: { kind: 'setting', process: 'data', directive: 'appendfsync', value: 'always' } },
];

export interface KeptLink {
  readonly address: string;
  /** What the page reads in it; sets as lists. */
  readonly link: unknown;
}

const LESSON = {
  title: 'What does a restart keep?',
  steps: [
    { at: 1_000_000, text: 'The primary accepts writes.' },
    { at: 2_000_000, text: 'It is killed.' },
  ],
  question: {
    after: 1,
    text: 'What does the replica hold afterwards?',
    options: ['Every write', 'Only new writes'],
    answer: 1,
    reveal: 'It copies the empty primary.',
  },
};

/** The functions of the web UI that write links and lessons. */
interface Page {
  readonly addressOf: (link: unknown, base: string) => Promise<string>;
  readonly linkIn: (address: string) => Promise<unknown>;
  readonly withLesson: (address: string, lesson: unknown) => Promise<string>;
  readonly ownLessonText: (run: string, lesson: unknown) => string;
}

const withPage = async <Result>(use: (page: Page) => Promise<Result>): Promise<Result> => {
  const server = await createServer({
    configFile: false,
    root: packageRoot(),
    logLevel: 'error',
    server: { middlewareMode: true },
    appType: 'custom',
  });
  try {
    return await use({
      ...(await server.ssrLoadModule('/viz/app/link.ts')),
      ...(await server.ssrLoadModule('/viz/model/ownLesson.ts')),
    } as Page);
  } finally {
    await server.close();
  }
};

const NAMED = {
  source: { scenario: 'lessons/two-sentinels' },
  seed: 7,
  forks: [],
  shown: 0,
  traceHash: null,
  view: null,
};

/** Of a scenario by name, of the same with forks and a view, and of the saved run in `file`. */
export const makeLinks = (file: string): Promise<readonly KeptLink[]> =>
  withPage(({ addressOf, linkIn }) => {
    const own = { ...NAMED, source: { run: readFileSync(file, 'utf8') }, seed: 1, forks: FORKS, shown: 2, view: VIEW };
    return Promise.all(
      [NAMED, { ...NAMED, forks: FORKS, shown: 1, view: VIEW }, own].map(async (made) => {
        const address = await addressOf(made, PAGE);
        const link: unknown = JSON.parse(
          JSON.stringify(await linkIn(address), (_, value: unknown) => (value instanceof Set ? [...value] : value)),
        );
        return { address, link };
      }),
    );
  });

/** A custom lesson about the saved run in `run`, as a file and as a link. */
export const makeLesson = (run: string): Promise<{ readonly file: string; readonly address: string }> =>
  withPage(async ({ addressOf, withLesson, ownLessonText }) => {
    const address = await addressOf({ ...NAMED, source: { run: readFileSync(run, 'utf8') }, seed: 1 }, PAGE);
    const { search, hash } = new URL(address);
    return { file: ownLessonText(`${search}${hash}`, LESSON), address: await withLesson(address, LESSON) };
  });
