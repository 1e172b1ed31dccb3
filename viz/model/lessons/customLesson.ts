/**
 * A custom lesson: annotated moments of a run, with a question after one of them. It is shared in the run's link, or in
 * a file that contains the link. Both are untrusted, so all input is validated and limited in size.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { type Said, said } from '../../../engine/core/said.ts';

export interface CustomLessonStep {
  /** The simulated time, in microseconds. */
  readonly at: number;
  readonly text: string;
}

export interface CustomLessonQuestion {
  /** The index of the step after which the question is asked. */
  readonly after: number;
  readonly text: string;
  readonly options: readonly string[];
  /** The index of the correct option. */
  readonly answer: number;
  /** The explanation shown after the question is answered. */
  readonly reveal: string;
}

export interface CustomLesson {
  readonly title: string;
  readonly steps: readonly CustomLessonStep[];
  readonly question: CustomLessonQuestion | null;
}

/** A custom lesson file: the lesson, plus the URL query and fragment that open its run. */
export interface CustomLessonFile extends CustomLesson {
  readonly faultlineLesson: 1;
  readonly run: string;
}

export const STEPS_MAX = 40;
export const OPTIONS_MAX = 8;
export const TEXT_MAX = 2000;

/** Validates a custom lesson. Throws a one-line `ScenarioError` if it is invalid. */
export const readCustomLesson = (value: unknown): CustomLesson => {
  const { title, steps, question } = fieldsOf(value, said`lesson`);
  if (!Array.isArray(steps) || steps.length === 0 || steps.length > STEPS_MAX)
    throw new ScenarioError(said`lesson: must have 1 to ${STEPS_MAX} steps`);
  const read = steps.map((step: unknown, index): CustomLessonStep => {
    const { at, text } = fieldsOf(step, said`lesson: step ${index + 1}`);
    return {
      at: integerIn(at, Number.MAX_SAFE_INTEGER, `step ${index + 1}: at`),
      text: textIn(text, `step ${index + 1}`),
    };
  });
  return {
    title: textIn(title, 'title'),
    steps: read,
    question: question === null || question === undefined ? null : questionIn(question, read.length),
  };
};

/**
 * Parses a lesson file. Returns null if the text is not a lesson file, and throws `ScenarioError` if it is a corrupt
 * one.
 */
export const readCustomLessonFile = (text: string): CustomLessonFile | null => {
  if (!/^\s*\{\s*"faultlineLesson"/.test(text)) return null;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new ScenarioError(said`the lesson file is truncated or is not valid JSON`);
  }
  const { faultlineLesson, run } = fieldsOf(value, said`lesson`);
  if (faultlineLesson !== 1) throw new ScenarioError(said`the lesson file has an unsupported version`);
  if (typeof run !== 'string' || !/^\?[^#]*(?:#.*)?$/s.test(run))
    throw new ScenarioError(said`lesson: run must be the query string of a link`);
  return { faultlineLesson: 1, run, ...readCustomLesson(value) };
};

export const customLessonText = (run: string, lesson: CustomLesson): string =>
  `${JSON.stringify({ faultlineLesson: 1, run, ...lesson } satisfies CustomLessonFile, null, 2)}\n`;

const questionIn = (value: unknown, steps: number): CustomLessonQuestion => {
  const { after, text, options, answer, reveal } = fieldsOf(value, said`lesson: question`);
  if (!Array.isArray(options) || options.length < 2 || options.length > OPTIONS_MAX)
    throw new ScenarioError(said`lesson: a question must have 2 to ${OPTIONS_MAX} answers`);
  return {
    after: integerIn(after, steps - 1, 'question: after'),
    text: textIn(text, 'question'),
    options: options.map((option: unknown) => textIn(option, 'each answer')),
    answer: integerIn(answer, options.length - 1, 'question: answer'),
    reveal: textIn(reveal, 'question: reveal'),
  };
};

const fieldsOf = (value: unknown, what: Said): Readonly<Record<string, unknown>> => {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new ScenarioError(said`${what}: must be an object`);
  return value as Readonly<Record<string, unknown>>;
};

const textIn = (value: unknown, what: string): string => {
  if (typeof value !== 'string' || value.length > TEXT_MAX)
    throw new ScenarioError(said`lesson: ${what}: must be a string of at most ${TEXT_MAX} characters`);
  return value;
};

const integerIn = (value: unknown, max: number, what: string): number => {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0 || value > max)
    throw new ScenarioError(said`lesson: ${what}: must be an integer from 0 to ${max}`);
  return value;
};
