/** Renders the outcome of a run as pill-shaped badges. */
import { type Pill, type VerdictSource, verdictOf } from '../model/story/verdict.ts';
import { messageText } from '../texts/text.ts';
import { element } from '../ui/dom.ts';

/**
 * Returns the verdict badges. If `isFork` is true, the scenario's expectations are not applied. With `open`, they are
 * buttons.
 */
export const verdictPills = (
  report: VerdictSource,
  isFork: boolean,
  open?: (pill: Pill) => void,
): readonly HTMLElement[] =>
  verdictOf(report, isFork).map((pill) => {
    const { tone, phrase, detail = phrase } = pill;
    const attributes = { class: `pill ${tone}`, title: messageText(detail) };
    if (open === undefined) return element('span', attributes, messageText(phrase));
    const button = element('button', { ...attributes, type: 'button' }, messageText(phrase));
    button.addEventListener('click', () => open(pill));
    return button;
  });
