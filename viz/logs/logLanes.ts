/** Renders the timeline bars of one incident found in logs, with their axis and legend. */
import { MS_PER_DAY, MS_PER_SECOND } from '../../engine/core/units.ts';
import { clockText, dayText } from '../../sim/inputs/logs/logTime.ts';
import type { LogBar, LogBars } from '../model/logBars.ts';
import { text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';

const LABELS = {
  primary: 'state.primary',
  replica: 'state.replica',
  down: 'logs.down',
  unknown: 'logs.unknown',
  failed: 'logs.failed',
  unsure: 'logs.unsure',
  rivals: 'logs.rivals',
} as const;

const labelOf = ({ what, fromMs, toMs }: LogBar): string =>
  text(LABELS[what], { seconds: Math.round((toMs - fromMs) / MS_PER_SECOND) });

/** Returns the label of an axis tick: a time such as `10:08:30`, or the date at midnight. */
const tickText = (ms: number): string => (ms % MS_PER_DAY === 0 ? dayText(ms).slice(-5) : clockText(ms).slice(0, -2));

/** Renders an incident's lanes, or nothing if the logs show neither roles nor an outage. */
export const logLanes = ({ fromMs, toMs, ticks, writes, servers, rivals }: LogBars): readonly HTMLElement[] => {
  const percent = (ms: number): number => (100 * (ms - fromMs)) / (toMs - fromMs);
  const barView = (bar: LogBar): HTMLElement =>
    element(
      'i',
      {
        class: bar.what,
        style: `left:${percent(bar.fromMs)}%;right:${100 - percent(bar.toMs)}%`,
        role: 'img',
        title: `${clockText(bar.fromMs)} – ${clockText(bar.toMs)} ${labelOf(bar)}`,
      },
      ...(bar.what === 'unsure' ? [] : [element('span', {}, labelOf(bar))]),
    );
  const lanes = [{ name: text('logs.writes'), bars: writes }, ...servers, { name: '', bars: rivals }].filter(
    ({ bars }) => bars.length > 0,
  );
  if (lanes.length === 0) return [];
  const legend = new Map(lanes.flatMap(({ bars }) => bars.map((bar) => [labelOf(bar), bar.what] as const)));
  return [
    element(
      'figure',
      { class: 'log-lanes' },
      element(
        'div',
        { class: 'times' },
        ...ticks.map((ms) => element('span', { style: `left:${percent(ms)}%` }, tickText(ms))),
      ),
      ...lanes.flatMap(({ name, bars }) => [element('b', {}, name), element('div', {}, ...bars.map(barView))]),
      element(
        'figcaption',
        {},
        ...[...legend].map(([label, what]) => element('span', {}, element('i', { class: what }), label)),
      ),
    ),
  ];
};
