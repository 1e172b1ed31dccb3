/**
 * The box below a run's explanation. It suggests a setting that improved the outcome in reruns, with its drawback, and
 * links to public reports of the incident, if any.
 */
import { incidents } from '../../scenarios/catalog/incidents/index.ts';
import type { Advice, Candidate, Remedy } from '../model/remedy.ts';
import { downtimeChange } from '../ui/downtimeWords.ts';
import { text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';

export interface RemedyEvents {
  compare(remedy: Remedy): void;
  /** Opens the menu of faults. */
  inject(): void;
  /** Starts the search for a setting that would have improved the run, if it did not start automatically. */
  search(): void;
}

/**
 * The state of the search for a setting that would have improved the run. `onRequest` means that the run is too long to
 * search automatically.
 */
export type AdviceState = Advice | 'searching' | 'onRequest';

/** The smallest change in downtime that is worth reporting. */
const CHANGE_MS_MIN = 500;
const COST_SHARE_MIN = 0.02;

export const remedyBox = (state: AdviceState, events: RemedyEvents): HTMLElement => {
  const action = (kind: string, label: string, pressed: () => void): HTMLElement => {
    const made = element('button', { type: 'button', class: kind }, label);
    made.addEventListener('click', pressed);
    return made;
  };
  const box = (name: string, title: string, ...content: readonly HTMLElement[]): HTMLElement =>
    element('div', { class: 'remedy', 'data-advice': name }, element('h3', {}, title), ...content);
  const inject = action('link', text('remedy.break'), events.inject);
  if (state === 'searching')
    return box(state, text('remedy.title'), element('p', {}, text('remedy.searching')), inject);
  if (state === 'onRequest')
    return box(
      state,
      text('remedy.title'),
      element('p', { class: 'row' }, action('', text('remedy.search'), events.search), inject),
    );
  const { remedy, tried } = state;
  if (remedy === null)
    return tried.length === 0
      ? box('none', text('remedy.what'), element('p', {}, text('remedy.hint')), inject)
      : box(
          'none',
          text('remedy.title'),
          element('p', {}, text('remedy.none', { settings: tried.map(settingOf).join(', ') })),
          ...(tried.some(({ code }) => code === 'minReplicas') ? [element('p', {}, text('remedy.lagFirst'))] : []),
          inject,
        );
  return box(
    'found',
    text('remedy.title'),
    element('p', {}, element('code', {}, settingOf(remedy)), ' ', text(`remedy.${remedy.code}`)),
    element('p', { class: 'gain' }, gainText(remedy)),
    element('p', { class: 'cost' }, [text(`remedy.${remedy.code}.cost`), ...measuredCosts(remedy)].join(' ')),
    element(
      'p',
      { class: 'row' },
      action('primary', text('remedy.run'), () => events.compare(remedy)),
      action('link', text('remedy.other'), events.inject),
    ),
  );
};

const settingOf = ({ directive, value }: Candidate): string => `${directive} ${value}`;

/**
 * Describes each downtime metric in which the run `side` is clearly better. `left` is the original run, and `right` the
 * run with the suggested setting.
 */
const changes = ({ downtimes }: Remedy, side: 'left' | 'right'): readonly string[] =>
  downtimes
    .filter(
      ({ better, left, right }) => better === side && Math.abs((left?.ms ?? 0) - (right?.ms ?? 0)) >= CHANGE_MS_MIN,
    )
    .map(downtimeChange);

const gainText = (remedy: Remedy): string => {
  const { helps, before, after } = remedy;
  if (helps === 'anomaly') return text('remedy.noAnomaly');
  const loss = helps === 'loss' ? [text('remedy.lessLoss', { before: before.lost, after: after.lost })] : [];
  return [...loss, ...changes(remedy, 'right')].join(' ');
};

const measuredCosts = (remedy: Remedy): readonly string[] => {
  const { before, after } = remedy;
  const longer = changes(remedy, 'left');
  if (longer.length > 0) return longer;
  const count = before.acknowledged - after.acknowledged;
  return count > before.acknowledged * COST_SHARE_MIN ? [text('remedy.fewerWrites', { count })] : [];
};

/** Links to the public reports of the incident that a scenario reproduces; nothing for other scenarios. */
export const incidentSources = (name: string): readonly HTMLElement[] =>
  incidents
    .filter(({ scenario }) => scenario.name === name)
    .map(({ reports }) =>
      element(
        'p',
        { class: 'sources' },
        text('story.sources'),
        ...reports.flatMap((href) => [
          ' ',
          element('a', { href, target: '_blank', rel: 'noreferrer' }, href.replace(/^https?:\/\//, '')),
        ]),
      ),
    );
