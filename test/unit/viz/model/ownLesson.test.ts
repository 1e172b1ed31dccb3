/** A lesson of somebody's own comes back as it was saved; what is no lesson is refused in one line. */
import { expect, test } from 'vitest';
import { type OwnLesson, ownLessonText, readOwnLesson, readOwnLessonFile } from '../../../../viz/model/ownLesson.ts';

const LESSON: OwnLesson = {
  title: 'Who may say OK?',
  steps: [
    { at: 1_000_000, text: 'One primary.' },
    { at: 2_000_000, text: 'Two.' },
  ],
  question: { after: 1, text: 'And now?', options: ['Merged', 'Lost'], answer: 1, reveal: 'There is no merge.' },
};
const RUN = '?scenario=sentinel/minority-primary&seed=1';

test('it comes back as it was saved, with its run', () => {
  expect(readOwnLessonFile(ownLessonText(RUN, LESSON))).toEqual({ faultlineLesson: 1, run: RUN, ...LESSON });
  expect(readOwnLesson({ ...LESSON, question: null })).toEqual({ ...LESSON, question: null });
  expect(readOwnLessonFile('{"name": "a scenario"}')).toBeNull();
});

test.each<[string, unknown]>([
  ['must have 1 to 40 steps', { ...LESSON, steps: [] }],
  ['step 1: at: must be an integer', { ...LESSON, steps: [{ at: -1, text: '' }] }],
  ['title: must be a string', { ...LESSON, title: 7 }],
  ['question: after', { ...LESSON, question: { ...LESSON.question, after: 2 } }],
  ['question: answer', { ...LESSON, question: { ...LESSON.question, answer: 2 } }],
  ['2 to 8 answers', { ...LESSON, question: { ...LESSON.question, options: ['one'] } }],
  ['must be an object', [LESSON]],
])('%s', (said, value) => {
  expect(() => readOwnLesson(value)).toThrow(said);
});

test('a file leads nowhere but to a run of this page', () => {
  for (const run of ['https://example.org/', 'javascript:alert(1)', '//example.org/?', '/?seed=1'])
    expect(() => readOwnLessonFile(ownLessonText(run, LESSON)), run).toThrow('run must be the query string of a link');
  expect(() => readOwnLessonFile('{"faultlineLesson": 1, ')).toThrow('is truncated');
});
