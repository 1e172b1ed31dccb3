/** A row of the table of differences between versions, which `../versions.ts` assembles from the files of this folder. */

/** The modelled releases of Redis, oldest first. */
export const RELEASES = ['6.2', '7.0', '7.2', '7.4', '8.2', '8.8'] as const;

export type Release = (typeof RELEASES)[number];

/** The modelled releases of Valkey. 8 is 8.0, and 9 is 9.1. */
export type ValkeyRelease = 8 | 8.1 | 9;

export interface Change {
  /** The first Redis version with the change, or null if no Redis version has it. */
  readonly since: Release | null;
  /** The first Valkey version with the change, or null for none. By default, Valkey has the changes up to Redis 7.2. */
  readonly valkey?: ValkeyRelease | null;
  /** The function in the source where the change was made, or its pull request. */
  readonly source: string;
  /** The effect of the change that an operator can observe. */
  readonly noticed: string;
}
