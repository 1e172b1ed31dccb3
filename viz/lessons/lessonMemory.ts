/**
 * Keeps a student's work in the browser's history entry. It survives a reload and a change of language, and is not part
 * of a shared link.
 */
import type { ForkChange } from '../model/runStore.ts';

interface LessonMemory {
  /** The student's answer: null while the question is open, or empty if it was revealed without a prediction. */
  readonly answer: string | null;
  /** The student's actions in the task. */
  readonly changes: readonly ForkChange[];
  /** The displayed screen of a custom lesson, whose URL does not have it. */
  readonly at: number;
}

export const recalled = (): LessonMemory => ({
  answer: null,
  changes: [],
  at: 0,
  ...(history.state as { readonly lesson?: LessonMemory } | null)?.lesson,
});

export const remember = (work: Partial<LessonMemory>, address: URL | string = location.href): void =>
  history.replaceState({ ...history.state, lesson: { ...recalled(), ...work } }, '', address);
