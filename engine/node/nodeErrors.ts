/**
 * Translates the system's error codes for the host. Unknown codes become a general error of the same kind, so that no
 * failure is lost.
 * Source: errno(3), and the codes that Node's net, dns and fs put on their errors.
 */
import { getSystemErrorMap } from 'node:util';
import { type FileError, HostFileError, type NetError } from '../host.ts';

/** The system's code of an exception or event, such as `ENOENT`; empty if it has none. */
export const systemCode = (error: unknown): string =>
  error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : '';

export const netErrorOf = (error: unknown): NetError => {
  switch (systemCode(error)) {
    case 'ECONNREFUSED':
      return 'refused';
    case 'ETIMEDOUT':
      return 'timeout';
    case 'EHOSTUNREACH':
    case 'ENETUNREACH':
    case 'EHOSTDOWN':
    case 'ENETDOWN':
      return 'unreachable';
    case 'EADDRINUSE':
      return 'inUse';
    case 'EADDRNOTAVAIL':
    case 'EINVAL':
    case 'EACCES':
    case 'EAFNOSUPPORT':
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
    case 'EAI_ADDRFAMILY':
    case 'ERR_SOCKET_BAD_PORT':
      return 'badAddress';
    default:
      return 'reset';
  }
};

export const fileErrorOf = (error: unknown): FileError => {
  switch (systemCode(error)) {
    case 'ENOENT':
      return 'notFound';
    case 'EEXIST':
    case 'ENOTEMPTY':
      return 'exists';
    case 'ENOSPC':
    case 'EDQUOT':
    case 'EFBIG':
      return 'full';
    case 'EACCES':
    case 'EPERM':
    case 'EROFS':
      return 'denied';
    case 'EISDIR':
      return 'isDirectory';
    default:
      return 'io';
  }
};

/** The system's description of the error, like strerror. */
export const systemReason = (error: unknown): string => {
  const errno = error instanceof Error && 'errno' in error && typeof error.errno === 'number' ? error.errno : 0;
  const said = getSystemErrorMap().get(errno)?.[1] ?? (error instanceof Error ? error.message : String(error));
  return LIBC_DESCRIPTIONS[said] ?? said.charAt(0).toUpperCase() + said.slice(1);
};

/** Descriptions for which libuv's text differs from the C library's. */
const LIBC_DESCRIPTIONS: Readonly<Record<string, string>> = {
  'illegal operation on a directory': 'Is a directory',
  'file already exists': 'File exists',
  'name too long': 'File name too long',
};

/** Runs a file operation and converts the system's exceptions to `HostFileError`. */
export const asFileOperation = <Result>(operation: () => Result): Result => {
  try {
    return operation();
  } catch (error) {
    throw new HostFileError(fileErrorOf(error), error instanceof Error ? error.message : String(error));
  }
};
