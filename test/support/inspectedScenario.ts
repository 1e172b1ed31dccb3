/** Small scenarios for the invariants that inspect the servers at the end of a run. */
import type { VersionName } from '../../engine/index.ts';
import { readScenario } from '../../scenarios/authoring/resolve.ts';
import { noOtherFiles } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import type { RunReport, VerdictReport } from '../../sim/model/report.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';

export interface InspectedScenarioOptions {
  readonly version?: VersionName;
  readonly hasReplica?: boolean;
  /** Commands for n1, sent 10 ms apart from 1 s on. An underscore represents a space within an argument. */
  readonly steps: readonly string[];
  /** A command that a client without a timeout sends from 1.5 s on. `later` has commands for n1 from 2 s on. */
  readonly waits?: string;
  readonly later?: readonly string[];
}

const planOf = (commands: readonly string[], fromMs: number): readonly PlanEntry[] =>
  commands.map((command, index) => ({
    when: { atMs: fromMs + 10 * index },
    do: 'command',
    target: 'n1',
    with: { argv: command.split(' ').map((word) => word.replace(/(?<!\.\w+)_/g, ' ')) },
  }));

export const inspectedScenario = ({
  version = 'redis-8.8',
  hasReplica = false,
  steps,
  waits,
  later = [],
}: InspectedScenarioOptions): ResolvedScenario => {
  const directives = [
    ['appendonly', 'yes'],
    ['repl-diskless-sync-delay', '0'],
  ];
  const server = 'redis:6379';
  const waiting = {
    name: 'B',
    kind: 'commands',
    commands: [waits],
    loop: 'closed',
    timeoutMs: 0,
    fromMs: 1500,
    server,
  };
  const file = {
    name: 'inspected',
    topology: {
      processes: [
        { name: 'n1', version, directives, aliases: ['redis'] },
        ...(hasReplica ? [{ name: 'n2', version, directives, follows: 'n1' }] : []),
      ],
    },
    workload: {
      clients: [{ name: 'C', kind: 'setAdd', untilMs: 900, server }, ...(waits === undefined ? [] : [waiting])],
      probes: [],
    },
    plan: [],
    durationMs: 3000,
    settlingMs: 4000,
    expects: { verdicts: { 'aof-data-matches': 'holds', 'no-stuck-clients': 'holds' } },
  };
  // Add the plan after validation: a function library's code has a line break, which a file's plan may not contain.
  return { ...readScenario(file, file.name, noOtherFiles), plan: [...planOf(steps, 1000), ...planOf(later, 2000)] };
};

export const verdictNamed = ({ verdicts }: RunReport, name: string): VerdictReport | undefined =>
  verdicts.find((one) => one.name === name);
