/**
 * Finds the errors of `explain` for one run's logs: as complete files, in one log collector's format, with each kind of
 * damage, and as excerpts.
 */
import { COLLECTORS, type Damage, analysed, linesOf, printed } from './collectors.ts';
import { Judge } from './judgement.ts';
import { windowProblems } from './windows.ts';

const DAMAGES: Readonly<Record<string, Damage>> = {
  cut: { isCut: true },
  gaps: { hasGaps: true },
  nodes: { lacksNodes: true },
  skew: { isSkewed: true, lacksConfiguration: true },
  worst: { isSkewed: true, lacksNodes: true, isCut: true, hasGaps: true, lacksConfiguration: true },
};
const FORMATS = Object.entries(COLLECTORS);
const COLUMNS_MAX = 100;
const LINES_MAX = 40;
/** Extra lines allowed for one message's explanation, which is shown even if long host names fill the report. */
const MESSAGE_LINES = 10;

const layoutProblems = ({ report }: Judge): readonly string[] => {
  const lines = printed(report).split('\n');
  const messages = lines.filter((line) => line.startsWith('  Meaning')).length;
  return [
    ...lines.filter(({ length }) => length > COLUMNS_MAX).map((line) => `wide line: ${line}`),
    ...(lines.length > LINES_MAX + (messages === 1 ? MESSAGE_LINES : 0) ? [`long report: ${lines.join('\n')}`] : []),
  ];
};

/**
 * Finds primaries that emptied their replicas, but whose log from the restart on gives a clean report. A replaced
 * container has only that part of its log.
 */
export const falseAllClears = ({ report, truth }: Judge): readonly string[] =>
  report.incidents
    .flatMap(({ statements }) => statements)
    .flatMap(({ text, lines }) => (text.includes('full syncs then emptied') ? lines.slice(0, 1) : []))
    .filter(({ file, line }) => {
      const lastStart = truth.files[file]?.split('\n').slice(line - 1) ?? [];
      const { incidents, unexplained } = analysed({ 'last.log': lastStart.join('\n') }).report;
      return incidents.length + unexplained.length === 0;
    })
    .map(({ file, line }) => `all clear: ${file} from line ${line}`);

/**
 * Returns all errors of `explain` for a run, each prefixed with its kind and a colon. `name` seeds the damage to the
 * logs, and `turn` selects the log collector.
 */
export const problemsOf = (whole: Judge, name: string, turn: number): readonly string[] => {
  const { run } = whole.truth;
  const [format, collect] = FORMATS[turn % FORMATS.length] ?? [];
  const ofWhole = [
    ...whole.faults(),
    ...layoutProblems(whole),
    ...falseAllClears(whole),
    ...new Judge(run, {}, name, collect).faults().map((text) => `${text} (${format})`),
  ];
  const ofDamaged = Object.entries(DAMAGES).flatMap(([damageName, damage]) => {
    if (linesOf(run, damage, name).lines.every(({ text }) => !/^\d+:[MSX] /.test(text))) return [];
    const damaged = new Judge(run, damage, name);
    const dropped = damageName === 'nodes' ? damaged.droppedBy(whole).map((text) => `dropped: ${text}`) : [];
    return [...damaged.faults(), ...dropped].map((text) => `${text} (${damageName})`);
  });
  return [
    ...ofWhole.map((text) => `whole logs, ${text}`),
    ...ofDamaged.map((text) => `damaged logs, ${text}`),
    ...windowProblems(run, name, layoutProblems).map((text) => `window, ${text}`),
  ];
};
