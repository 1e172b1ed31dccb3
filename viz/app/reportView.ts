/**
 * Renders a run's report in the web UI, with the same facts in the same order as on the terminal. Text is never
 * inserted as HTML.
 */
import { UNKNOWN, visibleAppMetrics } from '../../sim/analysis/outcome/appMetrics.ts';
import { phrase } from '../../sim/base/text/phrase.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { FAULTLINE, quoteArgument } from '../../sim/base/text/command.ts';
import { stepName, targetText } from '../ui/actionTexts.ts';
import { metricText } from '../texts/metricTexts.ts';
import { messageText, number, text } from '../texts/text.ts';
import { summaryView } from '../panels/summary.ts';

type Cell = string | number;

/**
 * Renders the report. `isNamed` means that the CLI can repeat the run from its scenario name and seed, without saving
 * it first.
 */
export const showReport = (section: HTMLElement, report: RunReport, isNamed: boolean): void => {
  section.replaceChildren();
  const outcome = element(
    'p',
    report.ok
      ? text('report.ok')
      : text('report.notOk', {
          failures: report.failures
            .map((failure, index) => messageText(report.failurePhrases?.[index], failure))
            .join('; '),
        }),
  );
  outcome.className = report.ok ? '' : 'bad';
  section.append(summaryView(report.outcome?.summary ?? []), outcome);
  section.append(
    heading(text('report.plan')),
    table(
      [text('report.at'), text('report.do'), text('report.target'), text('report.was'), text('report.outcome')],
      report.strikes.map((step) => [
        step.atMs === null ? text('report.never') : seconds(step.atMs),
        stepName(step.entry),
        targetText(step.entry),
        step.resolved ?? '',
        messageText(step.phrase, step.outcome),
      ]),
    ),
    ...applications(report),
    ...ledger(report),
    ...readsAndSyncs(report),
    heading(text('report.notAvailable')),
    table(
      [text('report.zone'), text('report.noWrites'), text('report.discarded'), text('report.noReads')],
      report.zones.map((zone) => [
        zone.zone,
        seconds(zone.writeMs),
        seconds(zone.discardedMs ?? 0),
        seconds(zone.readMs),
      ]),
    ),
    heading(text('report.nodes')),
    table(
      [
        text('report.node'),
        text('report.state'),
        text('report.role'),
        text('report.follows'),
        text('report.offset'),
        text('report.data'),
      ],
      report.nodes.map((node) => [
        node.name,
        text(`state.${node.state}`),
        node.role === null ? '' : text(`state.${node.role}`),
        node.primary ?? '',
        node.offset ?? '',
        node.digest ?? '',
      ]),
    ),
    heading(text('report.checks')),
    table(
      [text('report.check'), text('report.verdict'), text('report.expected'), text('report.detail')],
      report.verdicts.map((each) => [
        each.name,
        text(`verdict.${each.verdict}`),
        each.expected === null ? '' : text(`verdict.${each.expected}`),
        messageText(each.phrase, each.detail),
      ]),
    ),
    ...bounds(report),
    ...footer(report, isNamed),
  );
};

const applications = ({ apps = [] }: RunReport): readonly HTMLElement[] =>
  apps.length === 0
    ? []
    : [
        heading(text('report.applications')),
        table(
          [text('pair.figure'), ...apps.map(({ name }) => name)],
          visibleAppMetrics(apps.map((app) => (figure) => figure.of(app))).map(({ figure, values }) => [
            messageText(figure.title).replace(/^ +/, '\u2003'),
            ...values.map((value) => {
              if (value === UNKNOWN) return messageText(phrase('label.unmeasured'));
              return value === null ? '' : figure.isMs ? seconds(value) : value;
            }),
          ]),
        ),
      ];

const ledger = (report: RunReport): readonly HTMLElement[] => {
  const sums = report.ledger;
  const byCause = new Map<string, number>();
  for (const write of sums.lostWrites) {
    const cause = `${messageText(write.phrase, write.cause)} (${text(write.permitted ? 'ledger.permitted' : 'ledger.bug')})`;
    byCause.set(cause, (byCause.get(cause) ?? 0) + 1);
  }
  return [
    heading(text('ledger.title')),
    table(
      [
        text('ledger.acknowledged'),
        text('ledger.survived'),
        text('ledger.superseded'),
        text('ledger.lost'),
        text('ledger.unknown'),
        text('ledger.permitted'),
        text('ledger.bugs'),
      ],
      [[sums.acknowledged, sums.survived, sums.superseded, sums.lost, sums.unknown, sums.permitted, sums.bugs]],
    ),
    ...(sums.waited.acknowledged === 0
      ? []
      : [table([text('ledger.waited'), text('ledger.waitedLost')], [[sums.waited.acknowledged, sums.waited.lost]])]),
    ...(byCause.size === 0
      ? []
      : [
          table(
            [text('ledger.lost'), text('ledger.because')],
            [...byCause].map(([cause, count]) => [count, cause]),
          ),
        ]),
  ];
};

/** Renders the metrics for which the scenario sets bounds. */
const bounds = ({ bounds: bounded = [] }: RunReport): readonly HTMLElement[] =>
  bounded.length === 0
    ? []
    : [
        heading(text('report.bounds')),
        table(
          [text('pair.figure'), text('report.value'), text('report.atLeast'), text('report.atMost')],
          bounded.map((bound) => [metricText(bound), bound.value, bound.min ?? '', bound.max ?? '']),
        ),
      ];

/** Renders the tables of reads and syncs, omitting either if the run had none. */
const readsAndSyncs = ({ staleness, syncs }: RunReport): readonly HTMLElement[] => [
  ...(staleness.reads === 0
    ? []
    : [
        heading(text('report.reads')),
        table(
          [text('report.readsCount'), text('report.stale'), text('report.atMost'), text('report.median')],
          [[staleness.reads, staleness.stale, seconds(staleness.maxMs), seconds(staleness.medianMs)]],
        ),
      ]),
  ...(syncs.full + syncs.partialOk + syncs.partialRefused === 0
    ? []
    : [
        heading(text('report.syncs')),
        table(
          [text('report.full'), text('report.partial'), text('report.refused')],
          [[syncs.full, syncs.partialOk, syncs.partialRefused]],
        ),
      ]),
];

/** The command that replays a saved run. It is not translated. */
const REPLAY = `${FAULTLINE} replay run.json`;

const footer = (report: RunReport, isNamed: boolean): readonly HTMLElement[] => [
  element(
    'p',
    report.wallMs === 0
      ? text('report.eventsOnly', { events: number(report.events), virtual: report.virtualMs / 1000 })
      : text('report.events', {
          events: number(report.events),
          virtual: report.virtualMs / 1000,
          wall: report.wallMs / 1000,
        }),
  ),
  element('p', `${text('report.traceHash')} `, element('code', report.traceHash)),
  isNamed
    ? element(
        'p',
        `${text('report.again')} `,
        element('code', `${FAULTLINE} run ${quoteArgument(report.scenario)} --seed ${report.seed}`),
      )
    : element('p', `${text('report.againSaved')} `, element('code', REPLAY)),
];

const seconds = (ms: number): string => text('report.seconds', { seconds: ms / 1000 });

const heading = (title: string): HTMLElement => element('h2', title);

const element = (name: string, ...children: readonly (string | HTMLElement)[]): HTMLElement => {
  const made = document.createElement(name);
  made.append(...children);
  return made;
};

const table = (head: readonly string[], rows: readonly (readonly Cell[])[]): HTMLElement => {
  const cell = (value: Cell): HTMLElement => {
    const made = element('td', String(value));
    if (typeof value === 'number') made.className = 'number';
    return made;
  };
  const made = element(
    'table',
    element('thead', element('tr', ...head.map((title) => element('th', title)))),
    element('tbody', ...rows.map((row) => element('tr', ...row.map(cell)))),
  );
  const scroll = element('div', made);
  scroll.className = 'scroll';
  // A scrollable element must be reachable by keyboard.
  scroll.tabIndex = 0;
  return scroll;
};
