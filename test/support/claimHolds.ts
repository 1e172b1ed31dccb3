import type { LessonClaim } from '../../scenarios/catalog/lessons/lesson.ts';
import { figureOf } from '../../viz/model/figures.ts';

/** Whether a run bears out what a lesson says about one of its metrics. */
export const claimHolds = (run: Parameters<typeof figureOf>[0], { figure, min, max, is }: LessonClaim): boolean => {
  const value = figureOf(run, figure);
  if (is !== undefined) return value === is;
  return typeof value === 'number' && value >= (min ?? 0) && (max === undefined || value <= max);
};
