/** The settings that access control needs. */
import type { Settings } from '../../commands/settings.ts';
import type { Acl } from './acl.ts';

export interface AccessSettings extends Settings {
  readonly acl: Acl;
  /** Whether the configuration has `user` lines, which cannot be combined with `aclfile`. */
  readonly hasUserLines: boolean;
}
