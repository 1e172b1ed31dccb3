/**
 * Detects the scenario features that `--binary` does not support. Either a real server cannot run them, or Faultline
 * could not observe enough of the server to report on the run.
 */
import { type MarkName, type Said, said } from '../../../engine/index.ts';
import type { EventPattern, ExpandedScenario, PlanEntry } from '../../../sim/model/scenario.ts';
import { directiveOf } from '../../../sim/model/topology/topology.ts';
import { REFUSALS } from './notes/writes.ts';

const MARKS: readonly string[] = [
  ...Object.values(REFUSALS),
  ...([
    ...['aofSyncFailed', 'aofSyncMended', 'aofTailRefused', 'clusterDataTooOld'],
    ...['failoverHandedOver', 'memoryFull', 'memoryFreed', 'sentinelFailoverDelayed'],
  ] as MarkName[]),
];

const HIDES_LOG = /\bconfig set .*\b(?:loglevel (?:warning|nothing)|log-(?:timestamp-)?format (?!legacy))/i;

const isUnseen = ({ kind, fields = {} }: EventPattern): boolean =>
  kind === 'note.evicted' ||
  kind === 'note.leftOut' ||
  (kind === 'note.cluster' && fields['event'] === 'pfail') ||
  (kind === 'note.mark' && fields['name'] !== undefined && !MARKS.includes(fields['name']));

const inStep = ({ when, mayMiss, with: options }: PlanEntry): Said | null => {
  if (options?.['atomic'] !== undefined && options['atomic'] !== false) return said`atomic slot migration`;
  if (HIDES_LOG.test([options?.['argv']].flat().join(' ')))
    return said`a step that lowers loglevel or changes the log's format, since the report rests on the log`;
  return mayMiss !== true && 'after' in when && isUnseen(when.after)
    ? said`a step that waits for ${[when.after.kind, ...Object.values(when.after.fields ?? {})].join(' ')}, which a real server does not show`
    : null;
};

/** Describes the first feature of a scenario that `--binary` does not support, or returns null if there is none. */
export const unsupportedIn = ({ topology, plan }: ExpandedScenario): Said | null => {
  if (topology.size !== undefined) return said`a declared size`;
  if (topology.managed !== undefined) return said`a managed service`;
  if (topology.processes.some((spec) => Number(directiveOf(spec, 'tls-port')?.[0] ?? 0) !== 0)) return said`TLS`;
  return plan.map(inStep).find((what) => what !== null) ?? null;
};
