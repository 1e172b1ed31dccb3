/** Makes a server refuse writes with OOM, as an operator would: by lowering `maxmemory`, with eviction turned off. */
import { type Reply, bytes } from '../../engine/index.ts';
import { describeReply, isList } from '../world/client/operator.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import type { FaultDependencies } from './faultDependencies.ts';
import type { OutcomeReporter } from './injection.ts';

/** In this order, nothing is evicted. Before Redis 7, CONFIG takes one setting at a time. */
const FULL = [
  ['maxmemory-policy', 'noeviction'],
  ['maxmemory', '1'],
] as const;

/**
 * Fills the server, and calls `onFull` when that is done or was refused. Returns a function that puts the settings
 * back.
 */
export const fillServer = (
  deps: FaultDependencies,
  server: SimProcess,
  report: OutcomeReporter,
  onFull: () => void,
): (() => void) => {
  const { operator, operatorProcess, views } = deps;
  const port = views.find(({ process }) => process === server)?.port ?? 0;
  const target = { address: server.machine.address, port, password: deps.passwordOf(server) };
  const config = (words: readonly string[], done: (reply: Reply | undefined) => void): void =>
    operatorProcess.submit(() =>
      operator.run(
        target,
        ['CONFIG', ...words].map((word) => bytes(word)),
        (answer, isRefused, reply) => {
          if (isRefused) report(answer, true);
          done(isRefused ? undefined : reply);
        },
      ),
    );
  const earlier: (readonly string[])[] = [];
  /** Both the filling and the fault must have ended before the settings go back. */
  let awaited = 2;
  const putBack = (): void => {
    const setting = earlier.pop();
    if (setting !== undefined) config(['SET', ...setting], putBack);
  };
  const end = (): void => void (--awaited === 0 && putBack());
  const fill = (index: number): void => {
    const [name, value] = FULL[index] ?? [];
    if (name === undefined || value === undefined) {
      onFull();
      return end();
    }
    config(['GET', name], (reply) => {
      if (reply === undefined || !isList(reply)) return fill(FULL.length);
      earlier.push(reply.map(describeReply));
      config(['SET', name, value], (answer) => fill(answer === undefined ? FULL.length : index + 1));
    });
  };
  fill(0);
  return end;
};
