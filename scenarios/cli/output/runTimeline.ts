/**
 * Draws a run as a timeline chart in the terminal, with a row for each data node that changes state and a row for each
 * group of clients.
 */
import stringWidth from 'string-width';
import type { ClientGroup, NodeHistory, NodeState, Span } from '../../../sim/model/results/outcome.ts';
import { endOf } from '../../../sim/analysis/outcome/spans.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { ClientSpec } from '../../../sim/model/scenario.ts';
import { escapeControls, localize, translate } from '../../node/io/language.ts';
import { type Colours, type Style, indent } from '../../node/io/tables.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { clientsPhrase } from '../../../sim/analysis/story/stepWords.ts';

const NODES_MAX = 6;
const GROUPS_MAX = 4;
const LABEL_MAX = 24;
/** The minimum number of columns between two ticks of the time axis. */
const TICK_COLUMNS_MIN = 10;
/** Leaves a margin at the end of the timeline: if the last change is at 100 s, the timeline ends at 115 s. */
const MARGIN = 1.15;

type LaneState = NodeState | 'served' | 'discarded';

const GLYPHS: Readonly<Record<LaneState, string>> = {
  primary: '█',
  replica: '─',
  stale: '~',
  paused: '‖',
  down: '×',
  served: '·',
  discarded: '!',
};
/**
 * Node states by priority. If a node has several states within one timeline column, the first in this list is drawn, so
 * that a short failure stays visible.
 */
const STATE_PRIORITY: readonly NodeState[] = ['down', 'paused', 'stale', 'primary', 'replica'];

const paintOf = (colours: Colours, sign: LaneState): ((text: string) => string) =>
  ({
    primary: colours.blue,
    replica: colours.cyan,
    stale: colours.yellow,
    paused: colours.yellow,
    down: colours.red,
    served: colours.green,
    discarded: colours.magenta,
  })[sign];

/** Draws the timeline. Unless `verbose`, it shows only nodes that change role or go down, and is '' if none does. */
export const timelineText = (
  style: Style,
  { nodeHistories: histories = [], outcome, virtualMs, strikes, clients: reported = [] }: RunReport,
  clients: readonly ClientSpec[],
  verbose: boolean,
): string => {
  const stepTimes = strikes.flatMap(({ atMs, targets }) => (targets === undefined ? [] : (atMs ?? [])));
  const firstMs = stepTimes.length === 0 ? 0 : Math.min(...stepTimes);
  const changed = ({ states }: NodeHistory): number =>
    states.filter(
      ({ fromMs, state }, index) =>
        fromMs >= firstMs &&
        [state, states[index - 1]?.state].some((candidate) => candidate !== 'replica' && candidate !== 'stale'),
    ).length;
  const nodeHistories = histories.filter((node) => verbose || changed(node) > 0);
  if (nodeHistories.length === 0) return '';
  const busiest = [...nodeHistories].sort((left, right) => changed(right) - changed(left)).slice(0, NODES_MAX);
  const nodes = nodeHistories.filter((node) => busiest.includes(node));
  const all = outcome?.availability.groups.filter(({ downtime }) => downtime.measured) ?? [];
  const groups =
    all.length <= GROUPS_MAX
      ? all
      : [...all]
          .sort((left, right) => Number(left.kind === 'zone') - Number(right.kind === 'zone'))
          .slice(0, GROUPS_MAX);
  const labels = [
    ...nodes.map(({ name }) => name),
    ...groups.map(({ kind, name, members, isCutOff }) => {
      const own = members.filter((member) => reported.some((client) => client.name === member));
      if (kind === 'application') return name;
      if (all.length === 1) return translate`clients`;
      const label = own.length === 0 ? translate`clients in ${name}` : localize(clientsPhrase(own));
      return isCutOff ? translate`${label}, cut off` : label;
    }),
  ].map((label) => escapeControls(label.length > LABEL_MAX ? `…${label.slice(1 - LABEL_MAX)}` : label));
  const labelWidth = Math.max(...labels.map((text) => stringWidth(text))) + 2;
  const columns = style.width - labelWidth - 4;
  const lastMs = Math.max(
    ...stepTimes,
    ...(outcome?.size?.interruptions ?? []).map(({ atMs }) => atMs),
    ...nodes.map(({ states }) => states.at(-1)?.fromMs ?? 0),
    ...groups.map(({ outages }) => outages.at(-1)).map((span) => (span === undefined ? 0 : endOf(span))),
  );
  // The simulator may restart servers at the end to read their data back. End the chart before those restarts, because
  // node states are not recorded from then on.
  const endMs = outcome !== undefined && outcome.restarted.length > 0 ? outcome.availability.endMs : virtualMs;
  const columnMs =
    (stepTimes.length === 0 ? endMs : Math.min(endMs, Math.max(MS_PER_SECOND, lastMs * MARGIN))) / columns;
  const used = new Set<LaneState>();
  const lane = (signAt: (fromMs: number, toMs: number) => LaneState | null): string =>
    Array.from({ length: columns }, (_, column) => {
      const sign = signAt(column * columnMs, (column + 1) * columnMs);
      if (sign === null) return ' ';
      used.add(sign);
      return paintOf(style.colours, sign)(GLYPHS[sign]);
    }).join('');
  const lanes = [
    ...nodes.map((node) => lane(stateOf(node))),
    ...groups.map((group) =>
      lane(serviceOf(group, group.kind === 'client' ? clients.find(({ name }) => name === group.name) : undefined)),
    ),
  ];
  const hidden = nodeHistories.length - nodes.length + all.length - groups.length;
  return indent(
    [
      style.colours.dim(' '.repeat(labelWidth) + axis(columns, columnMs)),
      ...lanes.map(
        (drawn, index) => `${labels[index]}${' '.repeat(labelWidth - stringWidth(labels[index] ?? ''))}${drawn}`,
      ),
      style.colours.dim([...legend(used), ...(hidden === 0 ? [] : [translate`(${hidden} more not shown)`])].join('  ')),
    ].join('\n'),
  );
};

const stateOf =
  ({ states }: NodeHistory) =>
  (fromMs: number, toMs: number): LaneState => {
    const inside = states
      .filter(
        (state, index) => (index === 0 || state.fromMs < toMs) && (states[index + 1]?.fromMs ?? Infinity) > fromMs,
      )
      .map(({ state }) => state);
    return STATE_PRIORITY.find((state) => inside.includes(state)) ?? 'down';
  };

/** Returns a function that gives a client group's status in a time range, or null while the client is not running. */
const serviceOf =
  ({ outages, discarded }: ClientGroup, client: ClientSpec | undefined) =>
  (fromMs: number, toMs: number): LaneState | null => {
    if (toMs <= (client?.fromMs ?? 0) || fromMs >= (client?.untilMs ?? Infinity)) return null;
    const overlaps = (span: Span): boolean => span.fromMs < toMs && endOf(span) > fromMs;
    return discarded.some(overlaps) ? 'discarded' : outages.some(overlaps) ? 'down' : 'served';
  };

const axis = (columns: number, columnMs: number): string => {
  let stepMs = 100;
  for (let round = 0; stepMs < columnMs * TICK_COLUMNS_MIN; round++) stepMs *= round % 3 === 1 ? 2.5 : 2;
  let text = '';
  for (let ms = 0; ms / columnMs < columns - TICK_COLUMNS_MIN / 2; ms += stepMs) {
    text += `${' '.repeat(Math.max(0, Math.floor(ms / columnMs) - stringWidth(text)))}${translate`${ms / MS_PER_SECOND} s`}`;
  }
  return text;
};

const legend = (used: ReadonlySet<LaneState>): readonly string[] =>
  Object.entries({
    primary: translate`primary`,
    replica: translate`replica`,
    stale: translate`out of sync`,
    paused: translate`paused`,
    down: translate`down`,
    served: translate`working`,
    discarded: translate`OK, but lost`,
  })
    .filter(([sign]) => used.has(sign as LaneState))
    .map(([sign, meaning]) => `${GLYPHS[sign as LaneState]} ${meaning}`);
