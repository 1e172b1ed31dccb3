/** Generates web UI links for the compatibility corpus, using the web UI's own functions. */
import { readFileSync } from 'node:fs';
import { createServer } from 'vite';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { CHALLENGES } from '../../viz/model/sandbox/challenges.ts';
import { SETUP_PRESETS } from '../../viz/model/sandbox/setup.ts';
import { HEAL, isolate, kill, runSandboxScript } from '../support/runSandboxScript.ts';

/** An arbitrary base URL. The compatibility of a link does not depend on where the web UI is hosted. */
const PAGE = 'https://page.example/faultline/index.html';

const VIEW = {
  isFull: true,
  evidence: 'loss-0',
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

export interface RecordedLink {
  readonly address: string;
  /** The link as the web UI parses it, with sets converted to arrays. */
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
  readonly parseLink: (address: string) => Promise<unknown>;
  readonly withLesson: (address: string, lesson: unknown) => Promise<string>;
  readonly sandboxAddress: (link: unknown, base: string) => Promise<string>;
  readonly customLessonText: (run: string, lesson: unknown) => string;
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
      ...(await server.ssrLoadModule('/viz/model/lessons/customLesson.ts')),
      ...(await server.ssrLoadModule('/viz/sandbox/address.ts')),
    } as Page);
  } finally {
    await server.close();
  }
};

const linkTo = (file: string): object => ({
  source: { run: readFileSync(file, 'utf8') },
  seed: 1,
  forks: [],
  shown: 0,
  traceHash: null,
  view: null,
});

/** Returns links to the saved run in `file`, with timeline view settings, and to a built-in random scenario. */
export const makeLinks = (file: string): Promise<readonly RecordedLink[]> =>
  withPage(({ addressOf, parseLink }) =>
    Promise.all(
      [{ view: VIEW }, { source: { scenario: 'replication/random' } }].map(async (fields) => {
        const address = await addressOf({ ...linkTo(file), ...fields }, PAGE);
        const link: unknown = JSON.parse(
          JSON.stringify(await parseLink(address), (_, value: unknown) => (value instanceof Set ? [...value] : value)),
        );
        return { address, link };
      }),
    ),
  );

/** Returns links to sandbox sessions, each with its script and the replies that its consoles show. */
export const makeSandboxLinks = (): Promise<readonly object[]> =>
  withPage(({ sandboxAddress }) => {
    const custom = { ...SETUP_PRESETS.replication, replicas: 1, minReplicas: 1, persistence: 'always' } as const;
    const sessions = [
      [
        'failover',
        runSandboxScript(
          SETUP_PRESETS.sentinel,
          'n1 SET a 1',
          1,
          isolate('n1', 'cli1'),
          'n1 SET a 2',
          8,
          HEAL,
          'cli2 n2 GET a',
        ),
      ],
      [null, runSandboxScript(SETUP_PRESETS.cluster, 'n1 SET foo bar', 1, kill('n4'), 'n2 GET foo', 1)],
      [null, runSandboxScript(custom, 'n1 INCR a', { do: 'kill', target: 'n1', forMs: 100 }, 2, 'n1 GET a')],
    ] as const;
    return Promise.all(
      sessions.map(async ([name, { script, frames }]) => {
        const challenge = CHALLENGES.find((one) => one.name === name) ?? null;
        const { traceHash } = frames.next();
        return {
          address: await sandboxAddress({ script, traceHash, challenge }, new URL('sandbox.html', PAGE).href),
          challenge: name,
          script,
          replies: frames.scene().exchanges.map(({ reply }) => reply),
        };
      }),
    );
  });

/** Returns a custom lesson about the saved run in the file `run`, both as file content and as a link. */
export const makeLesson = (run: string): Promise<{ readonly file: string; readonly address: string }> =>
  withPage(async ({ addressOf, withLesson, customLessonText }) => {
    const address = await addressOf(linkTo(run), PAGE);
    const { search, hash } = new URL(address);
    return { file: customLessonText(`${search}${hash}`, LESSON), address: await withLesson(address, LESSON) };
  });
