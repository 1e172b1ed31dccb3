/**
 * Detects a known defect: a server that finds a partial command at the end of its AOF truncates only that command, even
 * inside a transaction. Later appends then belong to the open transaction, and the next start discards them.
 */
import type { SimProcess } from '../../world/machine/simProcess.ts';

const TRUNCATED = /^AOF (?:(.+) )?loaded anyway because aof-load-truncated/;
/** The suffix that identifies the AOF of Redis 6.2, whose log message does not name the file. */
const SINGLE_FILE = '.aof';
const LAST_BRACKET = /^.*\*1\r\n\$\d\r\n(multi|exec)\r\n/is;

/** Whether this log line reports a truncated AOF that now ends inside a transaction. */
export const leavesTransactionOpen = ({ directory }: SimProcess, message: string): boolean => {
  const truncated = TRUNCATED.exec(message);
  if (truncated === null) return false;
  const path = directory.paths().find((one) => one.endsWith(truncated[1] ?? SINGLE_FILE) && !one.startsWith('temp-'));
  const file = path === undefined ? null : directory.find(path);
  return file !== null && LAST_BRACKET.exec(file.read(0, file.size))?.[1]?.toLowerCase() === 'multi';
};
