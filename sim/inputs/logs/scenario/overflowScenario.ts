/** Infers a scenario file for a replica whose full syncs overflow the output buffer. */
import type { Phrase } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { BYTES_PER_MIB } from '../../../../engine/core/units.ts';
import type { IncidentFindings } from '../incidents/finding.ts';
import { type InferredScenario, versionIn } from './inferredScenario.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { fillRateOf } from '../incidents/lesserIncidents.ts';
import { overflowComparison } from './reproduction.ts';

const START_AT_MS = 20_000;
const DATA_ASSUMED = '1GB';

/** Infers a scenario from a logged output buffer overflow. Returns null unless the buffer filled during a full sync. */
export const overflowScenario = (
  history: LogHistory,
  incident: IncidentFindings,
  name: string,
): InferredScenario | null => {
  const overflows = history
    .between('overflowed', incident.fromMs, incident.toMs)
    .filter(({ other }) => other === incident.node);
  const [[first], fill] = [overflows, fillRateOf(history, overflows)];
  if (first === undefined || fill === null) return null;
  const assumptions: Phrase[] = [];
  const version = versionIn(history, assumptions);
  const [limit, memory] = ['client-output-buffer-limit replica', 'used_memory'].map(
    (setting) => history.given.all(setting)[0]?.value,
  );
  const limits = limit ?? `${Math.max(1, Math.floor(first.bytes / BYTES_PER_MIB))}mb 0 0`;
  if (limit === undefined) assumptions.push(said`${'client-output-buffer-limit replica'} ${limits}`);
  if (memory === undefined) assumptions.push(said`${'used_memory'} ${DATA_ASSUMED}`);
  const directives = [
    ['save', ''],
    ['client-output-buffer-limit', 'replica', ...limits.split(' ')],
  ];
  const file = {
    name,
    topology: {
      processes: [
        { name: 'primary', version, directives },
        { name: 'replica', follows: 'primary', version, directives },
      ],
      size: { data: memory === undefined ? DATA_ASSUMED : Number(memory), writeRate: Math.ceil(fill.rate) },
    },
    plan: [{ when: { atMs: START_AT_MS }, do: 'kill', target: 'replica', forMs: 1000 }],
  };
  return { file, incident, comparison: overflowComparison(overflows.length, START_AT_MS), assumptions };
};
