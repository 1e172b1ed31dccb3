/**
 * The menu of actions for a target and time: up to four quick actions, and the rest under More. An action that needs
 * values opens a small form. The result is a list of plan steps, for a fork or for the sandbox.
 *
 * Keys: up, down, Home, End move; Enter chooses; Escape goes back to where the focus was.
 */
import type { PlanEntry } from '../../sim/model/scenario.ts';
import { button, element } from '../ui/dom.ts';
import {
  type Action,
  type ActionField,
  type ActionTarget,
  type ActionValues,
  GROUPS,
  actionsAt,
  groupOf,
  planStepsFor,
  quickActionsAt,
} from '../model/actions.ts';
import { actionText, fieldText } from '../ui/actionTexts.ts';
import { errorText, loadLocalizer } from '../texts/localizer.ts';
import { language, text } from '../texts/text.ts';
import { microsAsSeconds } from '../../engine/core/units.ts';

export interface MenuEvents {
  chosen(entries: readonly PlanEntry[]): void;
  /** Returns a function that opens the trace record at the menu's position, or null if there is no record. */
  record(): (() => void) | null;
  /** Opens a server's console, or null if the view has no console. */
  readonly inspect: ((node: string, at: number) => void) | null;
  /** Names of all lanes, for forms that ask for another node. */
  nodes(): readonly string[];
  /** Whether actions take effect immediately instead of forking the run. */
  readonly isLive?: boolean;
}

const EDGE = 8;

/** Returns the window coordinates at which to open the menu of a node or client on the whiteboard. */
export const besideNode = (name: string): readonly [x: number, y: number] => {
  const box = document.querySelector(`#whiteboard [data-name="${CSS.escape(name)}"]`)?.getBoundingClientRect();
  return [box?.right ?? 0, box?.top ?? 0];
};

export class Menu {
  private readonly box: HTMLElement;
  private readonly events: MenuEvents;
  private back: Element | null = null;
  private at = { x: 0, y: 0 };

  constructor(parent: HTMLElement, events: MenuEvents) {
    this.events = events;
    this.box = element('div', { class: 'menu', hidden: '' });
    parent.append(this.box);
    this.box.addEventListener('keydown', (event) => this.key(event));
    document.addEventListener('pointerdown', (event) => {
      if (!this.box.hidden && event.target instanceof Node && !this.box.contains(event.target)) this.close();
    });
  }

  get isOpen(): boolean {
    return !this.box.hidden;
  }

  /** Opens the menu at the window coordinates `x` and `y`. If `name` is given, opens that action's form instead. */
  open(place: ActionTarget, x: number, y: number, name?: string): void {
    if (this.box.hidden) this.back = document.activeElement;
    this.at = { x, y };
    this.box.hidden = false;
    const action = actionsAt(place).find((candidate) => candidate.name === name);
    if (action === undefined) this.list(place);
    else this.form(place, action);
  }

  close(): void {
    this.box.hidden = true;
    if (this.back instanceof HTMLElement || this.back instanceof SVGElement) this.back.focus({ preventScroll: true });
  }

  /** Shows content in the menu, keeping the menu inside the window. */
  private show(...content: readonly HTMLElement[]): void {
    const { box, at } = this;
    box.replaceChildren(...content);
    box.style.left = '0';
    const { width, height } = box.getBoundingClientRect();
    box.style.left = `${Math.max(EDGE, Math.min(at.x, innerWidth - width - EDGE))}px`;
    box.style.top = `${Math.max(EDGE, Math.min(at.y, innerHeight - height - EDGE))}px`;
    box.scrollTo(0, 0);
  }

  private showItems(place: ActionTarget, groups: readonly HTMLElement[]): void {
    const title = this.events.isLive === true && place.node !== '' ? place.node : titleOf(place);
    this.show(
      element('p', { class: 'title' }, title),
      ...(this.events.isLive === true ? [] : [element('p', { class: 'quiet' }, text('menu.hint'))]),
      element('div', { role: 'menu', 'aria-label': title }, ...groups),
    );
    this.focus(0);
  }

  private list(place: ActionTarget): void {
    const { inspect } = this.events;
    const record = this.events.record();
    const closing = (name: string, then: () => void): HTMLElement =>
      item(name, () => {
        this.close();
        then();
      });
    const { companion } = place;
    const quick = quickActionsAt(place).map((name) =>
      item(
        name === 'isolate' && companion !== undefined ? text('menu.isolateWith', { companion }) : text(`menu.${name}`),
        () => void this.choose(place, name, {}),
      ),
    );
    this.showItems(place, [
      element('div', { role: 'group' }, ...quick),
      element(
        'div',
        { role: 'group' },
        ...(record === null ? [] : [closing(text('menu.record'), record)]),
        ...(place.what === 'server' && inspect !== null
          ? [closing(text('menu.inspect'), () => inspect(place.node, place.at))]
          : []),
        item(text('menu.more'), () => this.more(place)),
      ),
    ]);
  }

  private more(place: ActionTarget): void {
    const groups = GROUPS.flatMap((group) => {
      const items = actionsAt(place)
        .filter(({ name }) => groupOf(name) === group)
        .map((action) =>
          item(actionText(action), () => {
            if (action.fields.length > 0) this.form(place, action);
            else void this.choose(place, action.name, {});
          }),
        );
      const name = text(`menu.${group}`);
      const heading = element('span', { class: 'heading', 'aria-hidden': 'true' }, name);
      return items.length === 0 ? [] : [element('div', { role: 'group', 'aria-label': name }, heading, ...items)];
    });
    this.showItems(place, [
      ...groups,
      element(
        'div',
        { role: 'group' },
        item(text('menu.back'), () => this.list(place)),
      ),
    ]);
  }

  private form(place: ActionTarget, action: Action): void {
    const inputs = action.fields.map((field) => ({ field, input: inputOf(field, this.events.nodes(), place.node) }));
    const error = element('p', { class: 'bad', role: 'alert' });
    const form = element(
      'form',
      { 'aria-label': actionText(action) },
      ...inputs.map(({ field, input }) =>
        input instanceof HTMLFieldSetElement ? input : element('label', {}, fieldText(field), input),
      ),
      error,
      element(
        'div',
        { class: 'row' },
        element('button', { type: 'submit' }, text(this.events.isLive === true ? 'menu.apply' : 'menu.fork')),
        button(text('menu.back'), text('menu.back'), () => this.more(place)),
      ),
    );
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      const values: ActionValues = Object.fromEntries(inputs.map(({ field, input }) => [field.name, valueOf(input)]));
      this.choose(place, action.name, values).then((wrong) => {
        error.textContent = wrong;
      });
    });
    const where = this.events.isLive === true ? place.node : titleOf(place);
    this.show(element('p', { class: 'title' }, `${actionText(action)} ${where}`), form);
    form.querySelector<HTMLElement>('input, select')?.focus();
  }

  /** Applies the chosen action. Returns an error message if the values are invalid, otherwise an empty string. */
  private async choose(place: ActionTarget, name: string, values: ActionValues): Promise<string> {
    let entries: readonly PlanEntry[];
    try {
      entries = planStepsFor(name, place, values);
    } catch (error) {
      return errorText(error, await loadLocalizer(language));
    }
    this.close();
    this.events.chosen(entries);
    return '';
  }

  private get items(): readonly HTMLElement[] {
    return [...this.box.querySelectorAll<HTMLElement>('[role=menuitem]')];
  }

  private focus(place: number): void {
    const { items } = this;
    items.at(items.length === 0 ? 0 : place % items.length)?.focus();
  }

  private key(event: KeyboardEvent): void {
    const at = this.items.findIndex((item) => item === document.activeElement);
    const moves: Readonly<Record<string, () => void>> = {
      Escape: () => this.close(),
      ArrowDown: () => this.focus(at + 1),
      ArrowUp: () => this.focus(at - 1),
      Home: () => this.focus(0),
      End: () => this.focus(-1),
      Tab: () => this.close(),
    };
    // In a form, leave the arrow keys and Tab to its fields.
    if (at < 0 && event.key !== 'Escape') {
      event.stopPropagation();
      return;
    }
    const move = moves[event.key];
    event.stopPropagation();
    if (move === undefined) return;
    event.preventDefault();
    move();
  }
}

const titleOf = (place: ActionTarget): string => {
  const seconds = microsAsSeconds(place.at, 6);
  if (place.what === 'link') return text('menu.atLink', { from: place.from, to: place.to, seconds });
  return place.what === 'time' ? text('menu.atTime', { seconds }) : text('menu.atNode', { node: place.node, seconds });
};

const item = (name: string, pressed: () => void): HTMLElement => {
  const made = element('button', { type: 'button', role: 'menuitem', tabindex: '-1' }, name);
  made.addEventListener('click', pressed);
  return made;
};

type Input = HTMLInputElement | HTMLSelectElement | HTMLFieldSetElement;

const inputOf = (field: ActionField, nodes: readonly string[], own: string): Input => {
  const { kind, initial, min, max, isOptional } = field;
  if (kind === 'node') {
    const others = nodes.filter((name) => name !== own).map((name) => new Option(name));
    return element('select', {}, new Option(text('menu.everybody'), ''), ...others);
  }
  if (kind === 'nodes') {
    const box = (name: string): HTMLElement =>
      element('input', { type: 'checkbox', value: name, ...(name === own ? { checked: '' } : {}) });
    const boxes = nodes.map((name) => element('label', {}, box(name), name));
    return element('fieldset', {}, element('legend', {}, fieldText(field)), ...boxes);
  }
  const made = element('input', { type: 'number', min: String(min), max: String(max), step: '1' });
  made.required = !isOptional;
  made.value = initial;
  return made;
};

const valueOf = (input: Input): string =>
  input instanceof HTMLFieldSetElement
    ? [...input.querySelectorAll<HTMLInputElement>(':checked')].map(({ value }) => value).join('\n')
    : input.value;
