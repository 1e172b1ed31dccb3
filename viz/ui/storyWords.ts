/** Renders a story moment as text: its title and its reason. */
import { stepPhrases } from '../../sim/analysis/story/stepWords.ts';
import { instant } from '../../sim/base/text/formatValues.ts';
import type { StoryMoment } from '../model/story/storyMoment.ts';
import { messageText, text } from '../texts/text.ts';

export interface StoryWords {
  readonly title: string;
  readonly why: string;
}

export const storyWords = (moment: Pick<StoryMoment, 'code' | 'values' | 'headline'>): StoryWords => {
  const [first, ...others] = (moment.headline ?? []).map((line) => messageText(line));
  if (first !== undefined) return { title: first, why: others.join(' ') };
  const { title, reason } = stepPhrases(moment);
  return { title: messageText(title), why: messageText(reason) };
};

/**
 * Returns a fork's title, since the scenario's description may no longer apply. It names the user's last action, or
 * `changes` if only settings were changed.
 */
export const forkTitle = (story: readonly StoryMoment[], changes: string): string => {
  const last = story.findLast(({ isInjected }) => isInjected);
  return last === undefined
    ? text('story.fork', { changes })
    : text('story.forkAt', { at: instant(last.at / 1000), action: stepPhrases(last).title });
};
