/**
 * Servers that all run on one machine and are reached through its loopback. Their real clients run on that machine too.
 * Simulated clients have their own, so the machine's address takes the place of the loopback.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { isLoopback } from '../../topology/addresses.ts';
import type { Directives } from '../images/containers.ts';
import type { ConfServer } from './confServer.ts';
import { lastValue } from './redisConf.ts';

export const ON_ONE_MACHINE: Said = said`their addresses put all servers on one machine; 127.0.0.1 refers to that machine`;

/** Whether the server's file lets only clients on its own machine use it. */
export const isLocal = ({ loopbackOnly, lines }: ConfServer): boolean =>
  loopbackOnly !== null || isLoopback(lastValue(lines, 'cluster-announce-ip')?.text ?? '');

/** The directives with `address` for the loopback, and without `bind`. */
export const atAddress = (address: string, directives: Directives): Directives =>
  directives
    .filter(([name]) => name !== 'bind')
    .map((words) => words.map((word, index) => (index > 0 && isLoopback(word) ? address : word)));

/** The same without protected mode, which never refuses a client on the loopback. */
export const openedAt = (address: string, directives: Directives): Directives =>
  atAddress(address, directives).filter(([name]) => name !== 'protected-mode');
