/**
 * Notes how the calls of clients fail while the function of `sim.everyFault` runs, on any machine. The function's own
 * error is an answer to a fault only if there was such a failure.
 */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { isHandshake } from '../../../../sim/world/client/commands/appCommands.ts';
import { refusalsIn } from '../../sweep/errorReplies.ts';
import type { Round } from '../../sweep/round.ts';
import { currentProcess } from '../../loop/context.ts';
import { promiseState } from '../../errors/promiseState.ts';
import type { Harness } from '../body/harness.ts';

const HTTP_CHANNELS = ['undici:request:error', 'http.client.request.error'];

/** Whether a client library sends the command by itself, to open a connection, or to follow the sentinels. */
const isLibrarys = (command: unknown): boolean => {
  const { name, args } = Object(command) as { readonly name?: unknown; readonly args?: readonly unknown[] };
  const [first, second] = (Array.isArray(command) ? command : [name, args?.[0]]).map((word) =>
    String(word).toLowerCase(),
  );
  return isHandshake(first ?? '') || first === 'sentinel' || (first === 'subscribe' && second?.[0] === '+');
};

interface WatchedCalls {
  /** The number of calls of the client libraries that are recognised. */
  readonly count: number;
  /** A short text for each kind of failure. */
  readonly failures: ReadonlySet<string>;
}

/** Begins to watch. Returns a function that ends this. */
export const watchClientFailures = ({ loop, traffic }: Harness, round: Round): (() => WatchedCalls) => {
  const [promises, requests] = [[] as unknown[], new Set<string>()];
  const onRequestError = (message: unknown): void => {
    if (currentProcess()?.loop === loop) requests.add(`HTTP ${(message as { error: Error }).error?.name}`);
  };
  const onCall = (promise: unknown, command: unknown): void => void (isLibrarys(command) || promises.push(promise));
  const stop = (): void => {
    traffic.callListeners.delete(onCall);
    for (const channel of HTTP_CHANNELS) unsubscribe(channel, onRequestError);
  };
  traffic.callListeners.add(onCall);
  for (const channel of HTTP_CHANNELS) subscribe(channel, onRequestError);
  loop.atEnd(stop);
  return () => {
    stop();
    const rejections = promises.map(promiseState).filter((state) => state.startsWith('<rejected>'));
    const replies = round.passages.flatMap(({ reply }) => refusalsIn(reply).map(({ code }) => code));
    const failures = new Set([...rejections.map((text) => text.replace(/\d+/g, '')), ...replies, ...requests]);
    return { count: promises.length, failures };
  };
};
