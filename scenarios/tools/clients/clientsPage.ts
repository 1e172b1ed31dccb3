/** `docs/clients.md` as text: made of the figures alone, so the same figures give the same bytes. */
import { isWithin } from '../../cli/compare/comparison.ts';
import { type Advice, LEAVE, type Shown, TAKE } from './clientAdvice.ts';
import {
  type ClientCell,
  type Count,
  type MeasuredCell,
  differencesOf,
  isSameCell,
  medianOf,
} from './clientFigures.ts';
import { type ClientLibrary, type ClientWay, FAILURES } from './clientRows.ts';
import { msAsSeconds } from '../../../engine/core/units.ts';

export interface PageFacts {
  /** The packages that were measured, with their versions. */
  readonly versions: Readonly<Record<string, string>>;
  /** What each failure is, by its name. */
  readonly failures: Readonly<Record<string, string>>;
}

const TITLES: Readonly<Record<ClientLibrary, string>> = {
  ioredis: 'ioredis',
  'node-redis': 'node-redis',
  bullmq: 'BullMQ',
};
const WAYS: Readonly<Record<ClientWay, string>> = { sentinels: 'behind sentinels', cluster: 'on a cluster' };

const COLUMNS: readonly { readonly title: string; readonly figure: Count }[] = [
  { title: 'nothing works for', figure: 'outageMs' },
  { title: 'longest call', figure: 'longestMs' },
  { title: 'lost', figure: 'lost' },
  { title: 'done twice', figure: 'twice' },
  { title: 'failed', figure: 'failed' },
  { title: 'failed, yet done', figure: 'failedAndDone' },
  { title: 'never settled', figure: 'neverSettled' },
];

const written = (figure: Count, value: number): string =>
  figure.endsWith('Ms') ? `${msAsSeconds(value, 1)} s` : String(value);

export const clientsPage = (cells: readonly MeasuredCell[], { versions, failures }: PageFacts): string => {
  const virtual = cells.filter(({ world }) => world === 'virtual');
  const real = cells.filter(({ world }) => world === 'real');
  const page: Page = { virtual, real };
  const sections = (['sentinels', 'cluster'] as const).flatMap((way) =>
    (['ioredis', 'node-redis', 'bullmq'] as const).map((library) => section(page, library, way)),
  );
  const differences = real.flatMap((cell) =>
    differencesOf(runsOf(page, cell), cell.runs).map((line) => `- ${titleOf(cell)}, \`${cell.failure}\`: ${line}`),
  );
  return [
    `# Client libraries through a failover

What ioredis, node-redis and BullMQ do to a program when its primary fails: with their defaults, and with the settings that people try. \`npm run
clients\` makes this page. Each row is a program of \`scenarios/clients\` in the virtual world, with ${Object.entries(
      versions,
    )
      .map(([name, version]) => `${name} ${version}`)
      .join(', ')}.
To see one in full, in a checkout:

\`\`\`
npx faultline run scenarios/clients/power.json --app scenarios/clients/ioredis.mjs --env 'SETTINGS=failoverDetector: true'
\`\`\`

## What we would set`,
    ...TAKE.map((advice) => advised(page, advice)),
    `
**node-redis behind sentinels: its defaults.** It listens to the sentinels by itself, and no setting below made it faster. \`commandsQueueMaxLength\`
bounds how many calls wait meanwhile; the others fail at once.

## What does not help as it seems to`,
    ...LEAVE.map((advice) => advised(page, advice)),
    `
## The failures

| | |
|---|---|
${Object.values(FAILURES)
  .flat()
  .map((failure) => `| \`${failure}\` | ${failures[failure] ?? ''} |`)
  .join('\n')}

The sentinels wait 3 s for a silent primary, the nodes of the cluster 15 s.

## The rows

A program writes twenty orders a second for 48 s (BullMQ: ten jobs, each half a second of work) and looks at the end what is there. Of ${runsIn(virtual)} seeds
the median is shown, and the worst in brackets where it is another one. *Done twice* is there, or begun, more than once. *Failed, yet done* are calls that
ended with an error though the write is there: trying them again does it twice. ✓ stands where the same program as an ordinary process on real Redis shows the
same, within the tolerance of \`npx faultline compare\` (\`npm run clients -- --world real\`).
`,
    ...sections,
    `
## The simulator's own clients

A client of a scenario has the habits of these libraries' defaults with \`"like": "ioredis"\` or \`"like": "node-redis"\`, beside its \`server\` or
\`sentinel\`: it waits for answers and connections as long as it takes, and sends again what had no answer. Without \`like\` it gives an operation up
after \`timeoutMs\`, and sends nothing twice. \`test/unit/sim/client/likeLibraries.test.ts\` holds both against the rows above.`,
    ...(differences.length === 0
      ? []
      : [
          `\n## Differences to real Redis that are left\n\nVirtual first, then real, as medians.\n\n${differences.join('\n')}`,
        ]),
  ].join('\n');
};

interface Page {
  readonly virtual: readonly MeasuredCell[];
  readonly real: readonly MeasuredCell[];
}

const runsOf = ({ virtual }: Page, cell: ClientCell): MeasuredCell['runs'] =>
  virtual.find(isSameCell(cell))?.runs ?? [];

const runsIn = (cells: readonly MeasuredCell[]): number => Math.min(...cells.map(({ runs }) => runs.length));

const titleOf = ({ library, settings }: Pick<ClientCell, 'library' | 'settings'>): string =>
  `${TITLES[library]}, ${settings === '' ? 'defaults' : `\`${settings}\``}`;

const advised = (page: Page, { because, better, worse, ...setting }: Advice): string => {
  const compared = ({ failure, figure }: Shown): string => {
    const [usual, own] = ['', setting.settings].map((settings) =>
      written(figure, medianOf(runsOf(page, { ...setting, settings, failure }), figure)),
    );
    return `| \`${failure}\`: ${COLUMNS.find((column) => column.figure === figure)?.title ?? ''} | ${usual ?? ''} | ${own ?? ''} |`;
  };
  return `
**${TITLES[setting.library]} ${WAYS[setting.way]}: \`${setting.settings}\`**

${because}

| | defaults | with it |
|---|---|---|
${[...better, ...worse].map(compared).join('\n')}`;
};

const section = (page: Page, library: ClientLibrary, way: ClientWay): string => {
  const cells = page.virtual.filter((cell) => cell.library === library && cell.way === way);
  return `
### ${TITLES[library]} ${WAYS[way]}

| failure | settings | ${COLUMNS.map(({ title }) => title).join(' | ')} | real |
|---|---|${COLUMNS.map(() => '---|').join('')}---|
${FAILURES[way]
  .flatMap((failure) =>
    rows(
      page,
      cells.filter((cell) => cell.failure === failure),
    ),
  )
  .join('\n')}`;
};

/** The defaults, whatever differs from them, and the names of what does not. */
const rows = (page: Page, cells: readonly MeasuredCell[]): readonly string[] => {
  const usual = cells.find(({ settings }) => settings === '');
  if (usual === undefined) return [];
  const others = cells.filter((cell) => cell !== usual);
  const isTheSame = ({ runs, ...cell }: MeasuredCell): boolean =>
    differencesOf(usual.runs, runs).length === 0 &&
    isWithin(medianOf(usual.runs, 'longestMs'), medianOf(runs, 'longestMs'), 'ms') &&
    !page.real.some(isSameCell(cell));
  const same = others.filter(isTheSame);
  return [
    row(page, usual, `\`${usual.failure}\``, 'defaults'),
    ...others.filter((cell) => !same.includes(cell)).map((cell) => row(page, cell, '', `\`${cell.settings}\``)),
    ...(same.length === 0
      ? []
      : [
          `| | the same with ${same.map(({ settings }) => `\`${settings}\``).join('; ')} | ${COLUMNS.map(() => '| ').join('')}|`,
        ]),
  ];
};

const row = ({ real }: Page, { runs, ...cell }: MeasuredCell, failure: string, settings: string): string => {
  const there = real.find(isSameCell(cell));
  const sign = there === undefined ? '' : differencesOf(runs, there.runs).length === 0 ? '✓' : 'differs';
  const figures = COLUMNS.map(({ figure }) => {
    const [median, worst] = [medianOf(runs, figure), Math.max(...runs.map((run) => run[figure]))].map((value) =>
      written(figure, value),
    );
    return median === worst ? median : `${median ?? ''} (${worst ?? ''})`;
  });
  return `| ${[failure, settings, ...figures, sign].join(' | ')} |`;
};
