/** Renders the outcome of a run as pill-shaped badges. */
import { type VerdictSource, verdictOf } from '../model/story/verdict.ts';
import { messageText } from '../texts/text.ts';
import { element } from '../ui/dom.ts';

/** Returns the verdict badges. If `isFork` is true, the scenario's expectations are not applied. */
export const verdictPills = (report: VerdictSource, isFork: boolean): readonly HTMLElement[] =>
  verdictOf(report, isFork).map(({ tone, phrase, detail = phrase }) =>
    element('span', { class: `pill ${tone}`, title: messageText(detail) }, messageText(phrase)),
  );
