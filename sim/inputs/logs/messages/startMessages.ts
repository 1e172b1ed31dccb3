/**
 * Explanations of further log messages with which a server exits at its start. Each comment names the C function that
 * logs the message.
 */
import { said } from '../../../../engine/core/said.ts';
import type { MessageRow } from './messageRow.ts';

export const START_FAILURE_MESSAGES: readonly MessageRow[] = [
  // Redis logs this message in initServer.
  {
    id: 'locale-invalid',
    words: /^Failed to configure LOCALE for invalid locale name/,
    weight: 'problem',
    example: 'Failed to configure LOCALE for invalid locale name.',
    explain: () => ({
      meaning: said`This server exits at its start, because the locale that it should use is not installed.`,
      causes: said`LANG, LC_ALL or locale-collate names a locale that the host or the image lacks.`,
      next: said`Compare LANG, LC_ALL and locale-collate with the output of locale -a. The locale C is always available.`,
    }),
  },
  // Redis logs this message in bioInit and initThreadedIO.
  {
    id: 'threads-unavailable',
    words: /^Fatal: Can't initialize (?:Background Jobs|IO thread)/,
    weight: 'problem',
    example: "Fatal: Can't initialize Background Jobs.",
    explain: () => ({
      meaning: said`This server exits at its start, because it could not create a thread.`,
      causes: said`The user or the container has reached its limit on processes or memory, or an old Docker forbids the system call clone3.`,
      next: said`Check ulimit -u, TasksMax in systemd, and pids.max of the container. Docker before 20.10.10 needs an upgrade.`,
    }),
  },
  // Redis logs this in ACLLoadUsersAtStartup. The rest of the line can quote a password, and is not kept.
  {
    id: 'acl-invalid',
    words: /^Aborting \w+ startup because of ACL errors/,
    weight: 'problem',
    example:
      "Aborting Redis startup because of ACL errors: Error loading ACLs, opening file '/etc/redis/users.acl': No such file or directory",
    explain: () => ({
      meaning: said`This server exits at its start, because it could not load its ACL file.`,
      causes: said`The file that aclfile names is missing or not readable, or one of its lines is not a valid rule.`,
      next: said`Read the rest of this line in your log. It names the file, or the line that was rejected.`,
    }),
  },
];
