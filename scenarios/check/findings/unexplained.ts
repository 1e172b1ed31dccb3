/** Catch-all findings for data loss or downtime that no other rule explains, so that a missing rule hides nothing. */
import { said } from '../../../engine/core/said.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { downtimeClause, faultClause, lossClause } from '../summary/rowText.ts';
import type { FindingRule, Suspicion } from './finding.ts';
import type { Harm } from './harm.ts';
import { originsOf } from './proofs.ts';
import { allProcesses } from '../../../sim/model/topology/proxies.ts';
import { HARM } from '../summary/harms.ts';

const rule = (id: string, harm: string): FindingRule => ({
  id,
  severity: 'high',
  meaning: `A fault of the table causes ${harm} that no other finding accounts for, or that could not be measured.`,
  fix: 'None is known. `--show FAULT` tells what happens.',
  suspect: () => ({ says: '', where: [], mayCause: () => false, mend: null }),
});

export const UNEXPLAINED: Readonly<Record<Harm['kind'], FindingRule>> = {
  loss: { ...rule('unexplained-loss', 'data loss'), severity: 'critical', isAboutLoss: true },
  downtime: rule('unexplained-outage', 'downtime'),
};

export const describeUnexplained = ({ row, kind, level, faultCase }: Harm, topology: Topology): Partial<Suspicion> => {
  const { data, downtime, lossCause, downtimeCause } = row.outcome;
  const measurement = kind === 'loss' ? data : downtime;
  const cause = kind === 'loss' ? lossCause : level === HARM.endless ? downtimeCause : undefined;
  const known = kind === 'loss' && data.measured ? lossClause(data.value) : (downtimeClause(row, topology) ?? '');
  const harm = measurement.measured ? known : said`the harm could not be measured: ${measurement.reason.phrase}`;
  const description = said`if ${faultClause(row)}, ${harm}`;
  const hit = faultCase.failures.flatMap(({ component }) => component.machines);
  return {
    says: cause === undefined || !measurement.measured ? description : said`${description}: ${cause.phrase}`,
    where: originsOf(allProcesses(topology).filter(({ machine }) => hit.includes(machine))),
  };
};
