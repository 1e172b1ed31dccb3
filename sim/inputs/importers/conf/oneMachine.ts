/**
 * Handles servers that all run on one machine and are reached over its loopback. Real clients run on that machine too,
 * but simulated clients have their own machines, so the machine's address replaces the loopback address.
 */
import { type Said, said } from '../../../../engine/core/said.ts';
import { isLoopback } from '../../../model/topology/addresses.ts';
import type { Directives } from '../images/containers.ts';
import type { ConfServer } from './confServer.ts';
import { lastValue } from './redisConf.ts';

export const ON_ONE_MACHINE: Said = said`their addresses put all servers on one machine; 127.0.0.1 refers to that machine`;

/** Whether the server listens only on a loopback address, or announces one to its cluster. */
export const isLocal = ({ loopbackOnly, lines }: ConfServer): boolean =>
  loopbackOnly !== null || isLoopback(lastValue(lines, 'cluster-announce-ip')?.text ?? '');

/** Returns the directives with loopback addresses replaced by `address`, and without `bind`. */
export const withLoopbackReplaced = (address: string, directives: Directives): Directives =>
  directives
    .filter(([name]) => name !== 'bind')
    .map((words) => words.map((word, index) => (index > 0 && isLoopback(word) ? address : word)));

/**
 * Like `withLoopbackReplaced`, but also removes `protected-mode`. It never refuses the real clients, which connect over
 * the loopback interface, but it would refuse the simulated clients.
 */
export const withRemoteAccess = (address: string, directives: Directives): Directives =>
  withLoopbackReplaced(address, directives).filter(([name]) => name !== 'protected-mode');
