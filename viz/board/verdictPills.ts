/** The outcome of a run as pills. */
import { type Judged, verdictOf } from '../model/story/verdict.ts';
import { phrased } from '../texts/text.ts';
import { element } from '../ui/dom.ts';

/** `isFork`: the expectations of its scenario do not apply to it. */
export const verdictPills = (report: Judged, isFork: boolean): readonly HTMLElement[] =>
  verdictOf(report, isFork).map(({ tone, phrase, detail = phrase }) =>
    element('span', { class: `pill ${tone}`, title: phrased(detail) }, phrased(phrase)),
  );
