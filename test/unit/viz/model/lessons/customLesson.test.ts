/** Tests that a custom lesson is read back as it was saved, and that an invalid lesson gives a one-line error. */
import { expect, test } from 'vitest';
import {
  type CustomLesson,
  customLessonText,
  readCustomLesson,
  readCustomLessonFile,
} from '../../../../../viz/model/lessons/customLesson.ts';

const LESSON: CustomLesson = {
  title: 'Who may say OK?',
  steps: [
    { at: 1_000_000, text: 'One primary.' },
    { at: 2_000_000, text: 'Two.' },
  ],
  question: { after: 1, text: 'And now?', options: ['Merged', 'Lost'], answer: 1, reveal: 'There is no merge.' },
};
const RUN = '?scenario=sentinel/minority-primary&seed=1';

test('a custom lesson is read back as it was saved, with its run', () => {
  expect(readCustomLessonFile(customLessonText(RUN, LESSON))).toEqual({ faultlineLesson: 1, run: RUN, ...LESSON });
  expect(readCustomLesson({ ...LESSON, question: null })).toEqual({ ...LESSON, question: null });
  expect(readCustomLessonFile('{"name": "a scenario"}')).toBeNull();
});

test.each<[string, unknown]>([
  ['must have 1 to 40 steps', { ...LESSON, steps: [] }],
  ['step 1: at: must be an integer', { ...LESSON, steps: [{ at: -1, text: '' }] }],
  ['title: must be a string', { ...LESSON, title: 7 }],
  ['question: after', { ...LESSON, question: { ...LESSON.question, after: 2 } }],
  ['question: answer', { ...LESSON, question: { ...LESSON.question, answer: 2 } }],
  ['2 to 8 answers', { ...LESSON, question: { ...LESSON.question, options: ['one'] } }],
  ['must be an object', [LESSON]],
])('an invalid custom lesson is rejected with an error containing "%s"', (said, value) => {
  expect(() => readCustomLesson(value)).toThrow(said);
});

test('a lesson file may link only to a run in the web UI, not to another URL', () => {
  for (const run of ['https://example.org/', 'javascript:alert(1)', '//example.org/?', '/?seed=1'])
    expect(() => readCustomLessonFile(customLessonText(run, LESSON)), run).toThrow(
      'run must be the query string of a link',
    );
  expect(() => readCustomLessonFile('{"faultlineLesson": 1, ')).toThrow('is truncated');
});
