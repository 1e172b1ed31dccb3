/**
 * The role of a data node over time. A role lasts until the node's own log shows a different role.
 *
 * A crash may leave no log line. After a process's last line, the node is therefore `down` once peers mark it as down
 * or have connections refused. If it restarts without such evidence, its role in between is `unknown`.
 */
import { within } from '../within.ts';
import { type LogEvent, isKind } from './logEvent.ts';
import type { LogHistory } from './logHistory.ts';
import { showsReady } from './serverStates.ts';

/** A role of a server, which lasts until the next one begins. */
export interface LoggedRole {
  readonly fromMs: number;
  /**
   * The server's role. `down` means that it has stopped, is starting, or was found down by peers after its last log
   * line.
   */
  readonly role: 'primary' | 'replica' | 'down' | 'unknown';
}

const isDown = isKind('ended', 'crashed', 'starting');

const roleAfter = (event: LogEvent, before: LoggedRole['role']): LoggedRole['role'] => {
  if (isDown(event) || (before === 'down' && !showsReady(event))) return 'down';
  const isPrimary = event.kind === 'role' ? event.isPrimary : event.asPrimary;
  return isPrimary === null ? before : isPrimary ? 'primary' : 'replica';
};

export const loggedRoles = (history: LogHistory, node: string): readonly LoggedRole[] => {
  const events = history.of(node);
  const signs = history.signsOfFailure.get(node) ?? [];
  const roles: LoggedRole[] = [];
  const begin = (fromMs: number, role: LoggedRole['role']): void => {
    if (roles.at(-1)?.role !== role) roles.push({ fromMs, role });
  };
  let aliveMs = -Infinity;
  for (const [index, event] of events.entries()) {
    const [role, next] = [roleAfter(event, roles.at(-1)?.role ?? 'unknown'), events[index + 1]];
    begin(event.atMs, role);
    aliveMs = Math.min(Math.max(aliveMs, event.untilMs), next?.atMs ?? Infinity);
    if (role === 'down' || (next !== undefined && next.kind !== 'starting')) continue;
    const later = within(signs, aliveMs, next?.atMs ?? Infinity);
    if (later.length === 0 && next !== undefined) begin(aliveMs, 'unknown');
    for (const one of later)
      if (one.kind !== 'cleared') begin(one.atMs, 'down');
      else if (roles.at(-1)?.role === 'down') begin(one.atMs, 'unknown');
  }
  return roles;
};
