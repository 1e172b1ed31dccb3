/** The pop-up for a message on the whiteboard: its sender, receiver, content and timing, and the available actions. */
import { type Flight, isMissed } from '../model/story/flights.ts';
import { routeText } from '../model/story/messageText.ts';
import { number, text } from '../texts/text.ts';
import { button, element } from '../ui/dom.ts';
import { withMiss } from '../ui/missWords.ts';
import { flightText } from '../ui/symbols.ts';
import { labelOf } from './boardMessages.ts';

export interface MessageAction {
  readonly label: string;
  act(): void;
}

export class MessageSheet {
  readonly root: HTMLElement = element('section', { class: 'message-sheet', tabindex: '-1', hidden: '' });
  private back: Element | null = null;

  constructor() {
    this.root.setAttribute('aria-label', text('message.title'));
    this.root.addEventListener('keydown', (event) => {
      event.stopPropagation();
      if (event.key === 'Escape') this.close();
    });
    // Keep the event from the diagram underneath, where a drag would create a partition.
    this.root.addEventListener('pointerdown', (event) => event.stopPropagation());
  }

  /** Opens the pop-up for a message. `now` is the playback time, in simulated microseconds. */
  open(flight: Flight, now: number, actions: readonly MessageAction[]): void {
    const { kind, sentAt, at, miss } = flight;
    const label = labelOf(flight);
    const times = { sent: number(sentAt / 1e6, 3), ms: number((at - sentAt) / 1000, 1) };
    const timing = isMissed(flight) ? 'message.sent' : at <= now ? 'message.arrived' : 'message.travels';
    const choice = ({ label: said, act }: MessageAction): HTMLElement =>
      button(said, said, () => {
        this.close();
        act();
      });
    this.back = document.activeElement;
    this.root.replaceChildren(
      element(
        'b',
        {},
        withMiss(`${routeText(flight)}: ${label === flight.text ? text(flightText(kind)) : label}`, miss),
      ),
      ...(flight.text === '' ? [] : [element('code', {}, flight.text)]),
      element('p', { class: 'quiet' }, text(timing, times)),
      element(
        'div',
        { class: 'row' },
        ...actions.map(choice),
        button(text('tool.close'), text('tool.close'), () => this.close()),
      ),
    );
    this.root.hidden = false;
    this.root.focus();
  }

  close(): void {
    const hadFocus = this.root.contains(document.activeElement);
    this.root.hidden = true;
    if (hadFocus && this.back instanceof SVGElement) this.back.focus();
  }
}
