/** The words of a search in the gallery. All names of a role, in English and Korean, find the same cards. */
import { INSTANCE_WORD } from '../../sim/wireWords.ts';

/** The first name stands for the others. A plural comes before a singular that it contains. */
const ROLES = [
  ['primary', 'primaries', `${INSTANCE_WORD.primary}s`, INSTANCE_WORD.primary, '프라이머리', '마스터'],
  ['replica', 'replicas', `${INSTANCE_WORD.replica}s`, INSTANCE_WORD.replica, '복제본', '레플리카', '슬레이브'],
] as const;

const normalised = (text: string): string =>
  ROLES.reduce((made, [role, ...others]) => made.replace(new RegExp(others.join('|'), 'g'), role), text.toLowerCase());

export const searchWords = (search: string): readonly string[] => normalised(search).match(/\S+/g) ?? [];

/** The text in which those words are looked for. It has every name of its roles, so that a half-typed one matches. */
export const searchIndex = (text: string): string => {
  const normal = normalised(text);
  return [text.toLowerCase(), normal, ...ROLES.filter(([role]) => normal.includes(role)).flat()].join(' ');
};
