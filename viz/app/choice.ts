/** All scenarios as cards that say what each teaches, to be searched; and the seed from which one is run. */
import { scenarios } from '../../scenarios/index.ts';
import { teachesKorean } from '../../scenarios/locale/ko/teaches.ts';
import { element } from '../ui/dom.ts';
import { teachesOf, text, textOf } from '../texts/text.ts';
import { openSheet, sheet } from '../ui/sheet.ts';

interface Card {
  readonly name: string;
  /** What a search looks in, in small letters. */
  readonly words: string;
  readonly made: HTMLElement;
}

/** Rooms in the order in which people get to know them. */
const ROOMS: readonly string[] = [
  'sentinel',
  'replication',
  'cluster',
  'persistence',
  'lessons',
  'incidents',
  'claims',
];

/** What people look for, and the scenarios call otherwise. */
const ALSO: readonly (readonly [RegExp, string])[] = [
  [/partition|minority|two primaries/i, 'split brain splitbrain 스플릿 브레인'],
  [/kill|power|dies|dead/i, 'crash outage failure 장애'],
  [/promot|replaced|failover/i, 'failover 페일오버 장애조치'],
  [/lost|loses/i, 'data loss 데이터 유실'],
  [/slot/i, 'sharding resharding 샤딩'],
];

const roomOf = (name: string): string => name.slice(0, name.indexOf('/'));

export class Choice {
  private readonly search = element('input', {
    type: 'search',
    id: 'scenario',
    name: 'scenario',
    autocomplete: 'off',
    spellcheck: 'false',
  });
  private readonly seed = element('input', {
    id: 'seed',
    name: 'seed',
    inputmode: 'numeric',
    value: '1',
    required: '',
  });
  private readonly problem = element('p', { class: 'bad', role: 'alert' });
  private readonly none = element('p', { class: 'quiet', hidden: '' }, text('explore.none'));
  private readonly cards: readonly Card[];
  private readonly rooms: readonly { readonly made: HTMLElement; readonly cards: readonly Card[] }[];
  private run: (scenario: string, seed: number) => void = () => undefined;

  constructor() {
    this.cards = scenarios.map(({ name, teaches }) => this.card(name, teachesOf(name, teaches), teaches));
    this.rooms = ROOMS.map((room) => {
      const cards = this.cards.filter(({ name }) => roomOf(name) === room);
      return {
        cards,
        made: element(
          'section',
          { class: 'cards' },
          element('h3', {}, textOf(`room.${room}`)),
          ...cards.map(({ made }) => made),
        ),
      };
    });
    const form = element(
      'form',
      { id: 'choice' },
      element('label', { class: 'wide' }, text('explore.search'), this.search),
      element('label', {}, text('page.seed'), this.seed),
      element('button', { type: 'submit', class: 'primary' }, text('page.run')),
    );
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      const [first] = this.seen;
      if (first !== undefined) this.choose(first.name);
    });
    this.search.addEventListener('input', () => this.filter());
    sheet('explore').append(form, this.problem, this.none, ...this.rooms.map(({ made }) => made));
  }

  /** `run` gets each choice that is made, with a seed that is one. */
  listen(run: (scenario: string, seed: number) => void): void {
    this.run = run;
  }

  /** `search`: what is looked for from the beginning. */
  open(search = ''): void {
    this.search.value = search;
    this.problem.textContent = '';
    this.filter();
    openSheet('explore');
    this.search.focus();
  }

  /** The run that is seen: its card is marked. Null: it came from a file, and no card is it, whatever its name. */
  show(name: string | null, seed: number): void {
    this.seed.value = String(seed);
    for (const card of this.cards) card.made.toggleAttribute('data-shown', card.name === name);
  }

  private get seen(): readonly Card[] {
    const shown = this.rooms.flatMap(({ cards }) => cards).filter(({ made }) => !made.hidden);
    // What was typed as a name is meant as one.
    const exact = shown.find(({ name }) => name === this.search.value.trim());
    return exact === undefined ? shown : [exact];
  }

  /** `said`: the same in English, which is found in either language. */
  private card(name: string, teaches: string, said: string): Card {
    const made = element(
      'button',
      { type: 'button', class: 'card' },
      element('span', {}, teaches),
      element('small', {}, name),
    );
    made.addEventListener('click', () => this.choose(name));
    return {
      name,
      made,
      words: `${name} ${teaches} ${said} ${teachesKorean[name] ?? ''} ${ALSO.filter(([wanted]) =>
        wanted.test(`${name} ${said}`),
      )
        .map(([, word]) => word)
        .join(' ')}`.toLowerCase(),
    };
  }

  private choose(name: string): void {
    const seed = Number(this.seed.value);
    if (!/^\d+$/.test(this.seed.value.trim()) || !Number.isSafeInteger(seed)) {
      this.problem.textContent = text('page.badSeed');
      return;
    }
    sheet('explore').close();
    this.run(name, seed);
  }

  private filter(): void {
    const words = this.search.value
      .toLowerCase()
      .split(/\s+/)
      .filter((word) => word !== '');
    for (const { made, words: said } of this.cards) made.hidden = !words.every((word) => said.includes(word));
    for (const { made, cards } of this.rooms) made.hidden = cards.every((card) => card.made.hidden);
    this.none.hidden = this.cards.some(({ made }) => !made.hidden);
  }
}
