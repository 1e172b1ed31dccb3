/** Makes servers and clients plainer: fewer settings, and fewer commands. */
import type { ClientSpec, ExpandedScenario } from '../scenario.ts';
import { minimise } from './minimise.ts';
import type { Attempts, Shrinking } from './shrink.ts';

/** They make the deployment what it is: without them it would fail in some other way that looks the same. */
const STRUCTURAL =
  /^(?:port|bind|dir|replicaof|sentinel|cluster-(?:enabled|node-timeout)|requirepass|user|aclfile|tls-.*|.*auth|.*user|.*-announce-.*|rename-command|protected-mode)$/;

/** The time for settling follows from them, and with their defaults a sound server can be too late. */
const TIMERS: readonly string[] = ['repl-timeout', 'repl-ping-replica-period'];

/** Removes a setting from all data nodes at once, so that it has its default. */
export function* fewerSettings(shrinking: Shrinking): Attempts {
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

export function* fewerCommands(shrinking: Shrinking): Attempts {
  for (const [place, { commands = [] }] of shrinking.scenario.workload.clients.entries()) {
    const base = shrinking.scenario;
    const withCommands = (kept: readonly string[]): ExpandedScenario => ({
      ...base,
      workload: {
        ...base.workload,
        clients: base.workload.clients.map((client, index): ClientSpec =>
          index === place ? { ...client, commands: kept } : client,
        ),
      },
    });
    if (commands.length > 1)
      yield* minimise(commands, function* (kept): Attempts<boolean> {
        return kept.length > 0 && (yield* shrinking.attempt(withCommands(kept)));
      });
  }
}
