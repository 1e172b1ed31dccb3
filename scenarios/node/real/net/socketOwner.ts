/**
 * Finds the process that owns a loopback connection whose source address identifies no machine. This is needed because
 * servers let the kernel choose the source address of some connections, such as those of MIGRATE. The lookup needs no
 * root for the user's own processes.
 *
 * Source: proc(5), /proc/net/tcp and /proc/PID/fd.
 */
import { readFileSync, readdirSync, readlinkSync } from 'node:fs';

/** Formats an address and port as in /proc/net/tcp: in hexadecimal, with the address bytes in little-endian order. */
export const procEndpoint = (address: string, port: number): string => {
  const hex = (value: number, digits: number): string => value.toString(16).toUpperCase().padStart(digits, '0');
  return `${address
    .split('.')
    .reverse()
    .map((part) => hex(Number(part), 2))
    .join('')}:${hex(port, 4)}`;
};

/** Finds the inode of the socket with these local and remote endpoints in the text of /proc/net/tcp. */
export const inodeOf = (table: string, local: string, remote: string): string | null => {
  for (const line of table.split('\n')) {
    const columns = line.trim().split(/\s+/);
    if (columns[1] === local && columns[2] === remote) return columns[9] ?? null;
  }
  return null;
};

/** Returns the PID among `pids` that owns the socket, or null if none does. */
export const ownerOfSocket = (
  local: { readonly address: string; readonly port: number },
  remote: { readonly address: string; readonly port: number },
  pids: readonly number[],
): number | null => {
  const inode = inodeOf(
    readFileSync('/proc/net/tcp', 'utf8'),
    procEndpoint(local.address, local.port),
    procEndpoint(remote.address, remote.port),
  );
  if (inode === null) return null;
  return pids.find((pid) => descriptorsOf(pid).includes(`socket:[${inode}]`)) ?? null;
};

const descriptorsOf = (pid: number): readonly string[] => {
  const directory = `/proc/${pid}/fd`;
  return orElse([], () => readdirSync(directory).map((name) => orElse('', () => readlinkSync(`${directory}/${name}`))));
};

/** Returns `otherwise` if reading /proc fails, since a process may exit or close a descriptor at any time. */
const orElse = <Value>(otherwise: Value, look: () => Value): Value => {
  try {
    return look();
  } catch {
    return otherwise;
  }
};
