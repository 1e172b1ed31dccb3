/** Normalises search terms for the scenario gallery. All English and Korean names of a role find the same cards. */
import { INSTANCE_WORD } from '../../sim/base/protocolNames.ts';

/** The synonyms of each role, canonical name first. A plural precedes a singular that it contains. */
const ROLES = [
  ['primary', 'primaries', `${INSTANCE_WORD.primary}s`, INSTANCE_WORD.primary, '프라이머리', '마스터'],
  ['replica', 'replicas', `${INSTANCE_WORD.replica}s`, INSTANCE_WORD.replica, '복제본', '레플리카', '슬레이브'],
] as const;

const normalised = (text: string): string =>
  ROLES.reduce((made, [role, ...others]) => made.replace(new RegExp(others.join('|'), 'g'), role), text.toLowerCase());

export const searchWords = (search: string): readonly string[] => normalised(search).match(/\S+/g) ?? [];

/**
 * Returns the searchable form of a text. It includes every synonym of the roles mentioned, so that a half-typed name
 * matches.
 */
export const searchIndex = (text: string): string => {
  const normal = normalised(text);
  return [text.toLowerCase(), normal, ...ROLES.filter(([role]) => normal.includes(role)).flat()].join(' ');
};
