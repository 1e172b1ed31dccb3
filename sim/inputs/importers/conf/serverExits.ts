/**
 * The errors with which a server exits because of its configuration, and their fixes.
 *
 * Source: the output of the real servers, which `test/interop/cannotStart.test.ts` compares.
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import type { VersionName } from '../../../../engine/index.ts';
import type { StartupExit } from '../cannotStart.ts';

export const BAD_DIRECTIVE = 'Bad directive or wrong number of arguments';
export const NO_SUCH_FILE = 'No such file or directory';
export const UNRESOLVED = "Can't resolve instance hostname.";

/** Matches an unexpanded shell or Kubernetes variable, or a template tag. */
export const PLACEHOLDER: RegExp = /\$[{(]?[A-Za-z_]|\{[{%]|<%/;

/** The UTF-8 byte-order mark, as it appears at the start of the first directive's name. */
export const BYTE_ORDER_MARK = '\u00ef\u00bb\u00bf';

/**
 * Whether Redis 8 would treat this unknown directive as a module's setting. A data node then exits if no module claims
 * the setting, whereas a sentinel ignores it.
 */
export const isLeftToModules = (words: readonly string[], reason: string | null, version?: VersionName): boolean =>
  reason === BAD_DIRECTIVE && words.length > 1 && version?.startsWith('redis-8') === true;

const outputOf = (words: readonly string[], reason: string, version: VersionName | undefined): string => {
  if (isLeftToModules(words, reason, version))
    return 'Module Configuration detected without loadmodule directive or no ApplyConfig call: aborting';
  return version === 'redis-6.2' ? reason.replace('argument(s)', 'argument') : reason;
};

const fixOf = (words: readonly string[], reason: string): Sentence => {
  if (words.some((word) => PLACEHOLDER.test(word)))
    return said`write the value itself, since the server does not expand variables`;
  if (reason === UNRESOLVED) return said`add this line to use a hostname: sentinel resolve-hostnames yes`;
  if (words.some((word) => word.startsWith('#'))) return said`move the comment to a line of its own`;
  if (reason.startsWith('No such')) return said`use the name that a sentinel monitor line gives the primary`;
  return words.length === 1 && reason !== BAD_DIRECTIVE
    ? said`give this directive a value, or remove it`
    : said`correct or remove this directive`;
};

/** Describes the exit caused by a rejected configuration line. `reason` is the engine's error message. */
export const rejectedLine = (words: readonly string[], reason: string, version?: VersionName): StartupExit => ({
  output: outputOf(words, reason, version),
  ...(words[0]?.startsWith(BYTE_ORDER_MARK) === true
    ? {
        why: said`starts with a byte-order mark, which prevents redis-server from starting`,
        fix: said`save it as UTF-8 without a BOM`,
      }
    : { why: said`the server rejects ${`'${words.join(' ')}'`}`, fix: fixOf(words, reason) }),
});

/** Describes the exit caused by a configuration or ACL file that is missing from the container. */
export const missingFile = (path: string, isOfUsers: boolean = false): StartupExit => ({
  why: said`'${path}' is not in the image, and nothing is mounted there`,
  output: `${isOfUsers ? 'Error loading ACLs, opening file' : "Fatal error, can't open config file"} '${path}': ${NO_SUCH_FILE}`,
  fix: said`mount the file there, or correct the path`,
});

export const missingDirectory = (path: string, isOfLog: boolean): StartupExit => ({
  why: missingFile(path).why,
  output: isOfLog ? `Can't open the log file: ${NO_SUCH_FILE}` : NO_SUCH_FILE,
  fix: said`set ${isOfLog ? 'logfile ""' : 'dir /data'}`,
});

export const readOnlySentinel = (path: string): StartupExit => ({
  why: said`'${path}' is mounted read-only, and a sentinel does not start when it cannot write its configuration`,
  // The real message continues with a reason that depends on the file's owner, so that part is omitted.
  output: `Sentinel config file ${path} is not writable`,
  fix: said`copy the file to a writable volume at the first start, and start the sentinel with that copy`,
});

export const SENTINEL_WITHOUT_FILE: StartupExit = {
  why: said`a sentinel does not start without a configuration file`,
  output: 'Sentinel needs config file on disk to save state. Exiting...',
  fix: said`pass a writable configuration file as the first argument`,
};

export const NOT_A_SENTINEL: StartupExit = {
  why: said`'sentinel' directive in the configuration of a server that is not started as a sentinel`,
  output: 'sentinel directive while not in sentinel mode',
  fix: said`start the server with --sentinel, or remove this directive`,
};
