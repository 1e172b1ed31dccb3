/** The cards of Explore: each scenario with its title, picture, tags and outcome. A few are recommended to start with. */
import { isClaimScenario } from '../../scenarios/catalog/claims/claim.ts';
import { scenarios } from '../../scenarios/index.ts';
import { teachesKorean } from '../../scenarios/locale/ko/teaches.ts';
import type { Scenario } from '../../sim/model/scenario.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { verdictPills } from '../board/verdictPills.ts';
import { titlesOf } from '../texts/scenarioTitles.ts';
import { TABLES, language, number, scenarioDescription, text, textOf } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import type { RunStoreClient } from '../worker/runStoreClient.ts';
import { Outcomes } from './outcomes.ts';
import { searchIndex, searchWords } from './searchWords.ts';
import { TAGS, type Tag, tagsOf } from './scenarioTags.ts';
import { thumbnail } from './thumbnail.ts';

interface Card {
  readonly name: string;
  readonly tags: readonly Tag[];
  /** The card's searchable text, in lower case. */
  readonly words: string;
  readonly made: HTMLElement;
  readonly outcome: HTMLElement;
}

const STARTERS: readonly string[] = [
  'sentinel/primary-killed',
  'sentinel/minority-primary',
  'persistence/unpersisted-restart',
  'sentinel/lock-held-twice',
  'cluster/primary-killed',
  'sentinel/helm-rolling-update',
];

/** The scenario groups that are listed first. The others follow in the order of the catalogue. */
const FIRST_GROUPS: readonly string[] = ['sentinel', 'replication', 'cluster', 'persistence'];

/** Search synonyms, added to the cards whose text matches each pattern. */
const SEARCH_SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/partition|minority|two primaries/i, 'split brain splitbrain 스플릿 브레인'],
  [/kill|power|dies|dead/i, 'crash outage failure 장애'],
  [/promot|replaced|failover/i, 'failover 페일오버 장애조치'],
  [/lost|loses/i, 'data loss 데이터 유실'],
  [/slot/i, 'sharding resharding 샤딩'],
  [/kubernetes/i, 'k8s'],
];

const groupOf = (name: string): string => name.slice(0, name.indexOf('/'));

/** Returns a cached lookup of a scenario's topology, so that the worker imports each deployment file only once. */
const topologiesFrom = (client: RunStoreClient): ((scenario: Scenario) => Promise<Topology>) => {
  const imported = new Map<string, Promise<Topology>>();
  return ({ name, topology }) => {
    if (!('file' in topology)) return Promise.resolve(topology);
    const known = imported.get(topology.file) ?? client.ask('topology', { scenario: name });
    imported.set(topology.file, known);
    return known;
  };
};

export class ScenarioCards {
  private readonly cards: readonly Card[];
  private readonly list = element('div', { class: 'scenarios' });
  private readonly chips: ReadonlyMap<Tag, HTMLElement>;
  private readonly outcomes = new Outcomes(() => this.fillOutcomes());
  private readonly visibleCards: Set<Element> = new Set();
  private readonly all = element('button', { type: 'button', id: 'all-scenarios' });
  private matching: readonly Card[] = [];
  private search = '';
  private seed: number | null = 1;
  private tag: Tag | null = null;
  private showsAll = false;

  constructor(sheet: HTMLDialogElement, client: RunStoreClient, choose: (name: string) => void) {
    const topologyOf = topologiesFrom(client);
    this.cards = scenarios
      .filter(({ name }) => !isClaimScenario(name))
      .map((scenario) => cardOf(scenario, topologyOf(scenario), choose));
    this.chips = new Map(
      TAGS.map((tag) => [tag, element('button', { type: 'button', 'data-tag': tag }, text(`tag.${tag}`))]),
    );
    for (const [tag, chip] of this.chips) {
      chip.addEventListener('click', () => {
        this.tag = this.tag === tag ? null : tag;
        this.fill();
      });
    }
    this.all.textContent = text('explore.all', { count: number(this.cards.length) });
    this.all.addEventListener('click', () => {
      this.showsAll = true;
      this.fill();
      this.matching[0]?.made.focus();
    });
    const watcher = new IntersectionObserver((entries) => {
      for (const { target, isIntersecting } of entries) this.visibleCards[isIntersecting ? 'add' : 'delete'](target);
      if (sheet.open) this.wantOutcomes();
    });
    for (const { made } of this.cards) watcher.observe(made);
    sheet.addEventListener('close', () => this.outcomes.stop());
    sheet.append(
      element('div', { class: 'row chips', role: 'group', 'aria-label': text('explore.tags') }, ...this.chips.values()),
      this.list,
    );
  }

  /** The scenario that best matches the search, or null if none does. */
  get first(): string | null {
    return (this.matching.find(({ name }) => name === this.search.trim()) ?? this.matching[0])?.name ?? null;
  }

  /**
   * Updates the cards for a search. `seed` is null if the entered seed is invalid, and `current` is the displayed
   * scenario.
   */
  show(search: string, seed: number | null, current: string | null): void {
    this.search = search;
    this.seed = seed;
    for (const { name, made } of this.cards) made.toggleAttribute('data-shown', name === current);
    this.fill();
  }

  private fill(): void {
    const { cards, tag } = this;
    const words = searchWords(this.search);
    const isStart = words.length === 0 && tag === null && !this.showsAll;
    const found = cards.filter(
      (card) => words.every((word) => card.words.includes(word)) && (tag === null || card.tags.includes(tag)),
    );
    const groups: readonly (readonly [string, readonly Card[]])[] = isStart
      ? [[text('explore.start'), STARTERS.flatMap((starter) => cards.filter(({ name }) => name === starter))]]
      : [...new Set([...FIRST_GROUPS, ...found.map(({ name }) => groupOf(name))])].map((group) => [
          Object.hasOwn(TABLES.en, `room.${group}`) ? textOf(`room.${group}`) : group,
          found.filter(({ name }) => groupOf(name) === group),
        ]);
    this.matching = groups.flatMap(([, members]) => members);
    for (const [each, chip] of this.chips) chip.setAttribute('aria-pressed', String(each === tag));
    this.list.replaceChildren(
      ...groups
        .filter(([, members]) => members.length > 0)
        .map(([title, members]) =>
          element('section', { class: 'cards' }, element('h3', {}, title), ...members.map(({ made }) => made)),
        ),
      ...(isStart ? [this.all] : found.length === 0 ? [element('p', { class: 'quiet' }, text('explore.none'))] : []),
    );
    this.fillOutcomes();
    this.wantOutcomes();
  }

  private wantOutcomes(): void {
    const seen = this.matching.filter(({ made }) => this.visibleCards.has(made)).map(({ name }) => name);
    if (this.seed !== null) this.outcomes.want(seen, this.seed);
  }

  private fillOutcomes(): void {
    for (const { name, outcome } of this.matching) {
      const report = this.seed === null ? undefined : this.outcomes.of(name, this.seed);
      if (report === undefined) outcome.replaceChildren();
      else outcome.replaceChildren(...(report instanceof Error ? [report.message] : verdictPills(report, false)));
    }
  }
}

const cardOf = (scenario: Scenario, deployed: Promise<Topology>, choose: (name: string) => void): Card => {
  const { name, teaches } = scenario;
  const [tags, titles] = [tagsOf(scenario), titlesOf(name)];
  const [picture, outcome] = [element('span', { class: 'picture' }), element('span', { class: 'result' })];
  const made = element(
    'button',
    { type: 'button', class: 'card', 'data-scenario': name },
    element('b', {}, titles?.[language] ?? name),
    picture,
    element('span', {}, scenarioDescription(name, teaches)),
    outcome,
    element('small', {}, [name, ...tags.map((tag) => text(`tag.${tag}`))].join(' · ')),
  );
  made.addEventListener('click', () => choose(name));
  // If the topology cannot be loaded, show the card without a thumbnail.
  deployed.then(
    (topology) => picture.append(thumbnail(topology)),
    () => picture.remove(),
  );
  // Index both languages, so that a search in either finds the card.
  const known = [
    name,
    teaches,
    teachesKorean[name],
    titles?.en,
    titles?.ko,
    ...tags.flatMap((tag) => [TABLES.en[`tag.${tag}`], TABLES.ko[`tag.${tag}`]]),
  ].join(' ');
  const also = SEARCH_SYNONYMS.filter(([wanted]) => wanted.test(known)).map(([, word]) => word);
  return { name, tags, made, outcome, words: searchIndex([known, ...also].join(' ')) };
};
