/**
 * The English narration of the lessons in `scenarios/catalog/lessons`. Keys are `lesson.NAME.` followed by `intro`,
 * `step.KEY`, `question`, `option.KEY`, `reveal`, `change`, `a` and `b` (the two compared runs), `conclusion`, `task` or
 * `hint`. `variant` names run B if its setting does not. Each statement is true of the lesson's own run; see `lesson.ts` in that folder.
 */
import { clusterEnglish } from './lessons/clusterEnglish.ts';
import { practiceEnglish } from './lessons/practiceEnglish.ts';
import { replicationEnglish } from './lessons/replicationEnglish.ts';
import { sentinelEnglish } from './lessons/sentinelEnglish.ts';

export const lessonsEnglish: Readonly<Record<string, string>> = {
  ...replicationEnglish,
  ...sentinelEnglish,
  ...clusterEnglish,
  ...practiceEnglish,
};
