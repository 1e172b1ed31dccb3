/**
 * Notices a known defect: a server that finds half a command at the end of its AOF cuts off only that command, even
 * inside a transaction. What it appends afterwards belongs to that transaction, and its next start discards it.
 */
import type { SimProcess } from '../../machine/simProcess.ts';

const TRUNCATED = /^AOF (?:(.+) )?loaded anyway because aof-load-truncated/;
/** Redis 6.2 does not name its only file. */
const SINGLE_FILE = '.aof';
const LAST_BRACKET = /^.*\*1\r\n\$\d\r\n(multi|exec)\r\n/is;

/** Whether this line of its log says that the server has truncated an AOF, and that file now ends in a transaction. */
export const leavesTransactionOpen = ({ directory }: SimProcess, message: string): boolean => {
  const truncated = TRUNCATED.exec(message);
  if (truncated === null) return false;
  const path = directory.paths().find((one) => one.endsWith(truncated[1] ?? SINGLE_FILE) && !one.startsWith('temp-'));
  const file = path === undefined ? null : directory.find(path);
  return file !== null && LAST_BRACKET.exec(file.read(0, file.size))?.[1]?.toLowerCase() === 'multi';
};
