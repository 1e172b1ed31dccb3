/** Shrinking passes that remove server settings and client commands. */
import type { ClientSpec, ExpandedScenario } from '../../model/scenario.ts';
import { minimise } from './minimise.ts';
import type { Attempts, ShrinkContext } from './shrink.ts';

/**
 * Redis directives that define the deployment, and that shrinking never removes. Without them, a run could fail from
 * misconfiguration and be mistaken for the original failure.
 */
const STRUCTURAL =
  /^(?:port|bind|dir|replicaof|sentinel|cluster-(?:enabled|node-timeout)|requirepass|user|aclfile|tls-.*|.*auth|.*user|.*-announce-.*|rename-command|protected-mode)$/;

/**
 * The Redis settings that determine how long a run waits for the nodes to recover after its faults. If shrinking reset
 * them to their defaults, even a correct server might not recover within that time.
 */
const TIMERS: readonly string[] = ['repl-timeout', 'repl-ping-replica-period'];

/** Removes optional settings, each from all data nodes together, so that the defaults apply. */
export function* fewerSettings(shrinking: ShrinkContext): Attempts {
  const base = shrinking.scenario;
  const { processes } = base.topology;
  const names = new Set(processes.flatMap(({ directives }) => directives.map(([name = '']) => name)));
  const optional = [...names].filter(
    (name) => !STRUCTURAL.test(name) && (shrinking.isOnline || !TIMERS.includes(name)),
  );
  yield* minimise(optional, (kept) =>
    shrinking.attempt({
      ...base,
      topology: {
        ...base.topology,
        processes: processes.map((process) => ({
          ...process,
          directives: process.directives.filter(([name = '']) => kept.includes(name) || !optional.includes(name)),
        })),
      },
    }),
  );
}

export function* fewerCommands(shrinking: ShrinkContext): Attempts {
  for (const [clientIndex, { commands = [] }] of shrinking.scenario.workload.clients.entries()) {
    const base = shrinking.scenario;
    const withCommands = (kept: readonly string[]): ExpandedScenario => ({
      ...base,
      workload: {
        ...base.workload,
        clients: base.workload.clients.map((client, index): ClientSpec =>
          index === clientIndex ? { ...client, commands: kept } : client,
        ),
      },
    });
    if (commands.length > 1)
      yield* minimise(commands, function* (kept): Attempts<boolean> {
        return kept.length > 0 && (yield* shrinking.attempt(withCommands(kept)));
      });
  }
}
