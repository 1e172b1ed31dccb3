/** Collects an invariant's violations, separating those that show the symptom of a known server defect. */
import type { CauseId } from '../../../engine/index.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import type { Phrase, Wording } from '../../base/text/phrase.ts';
import { type CheckResult, type Observation, Violations } from '../check.ts';
import { severalFindings } from './findings.ts';
import type { DefectName } from '../excuses/defects.ts';

type Server = Pick<SimProcess, 'name' | 'software'>;

/**
 * An invariant's result without the violations that match a known server defect. `known` holds the defect and the
 * complete result. `withExcuses` later decides whether those violations are tolerated.
 */
export interface ExcusableResult extends CheckResult {
  readonly known?: {
    readonly defect: DefectName;
    readonly servers: readonly Server[];
    readonly unexcused: CheckResult;
  };
}

/** Collects violations and reports one of each kind, rather than only the first. */
export class SeparateViolations extends Violations {
  private readonly findings: Phrase[] = [];

  override add(finding: Phrase, event: CauseId, observations: readonly Observation[]): void {
    super.add(finding, event, observations);
    this.findings.push(finding);
  }

  override result(comparisons: number, what: Wording): CheckResult {
    const result = super.result(comparisons, what);
    return this.findings.length === 0 ? result : { ...result, ...severalFindings(this.findings, comparisons) };
  }
}

export class DefectViolations {
  private readonly defect: DefectName;
  private readonly all: Violations;
  private readonly others: Violations;
  private readonly servers: Server[] = [];

  constructor(defect: DefectName, create: () => Violations = () => new Violations()) {
    this.defect = defect;
    this.all = create();
    this.others = create();
  }

  /** Records a violation. `suspect` is the server that shows the defect's symptom, or null if none does. */
  add(finding: Phrase, event: CauseId, observations: readonly Observation[], suspect: Server | null): void {
    this.all.add(finding, event, observations);
    if (suspect !== null) this.servers.push({ name: suspect.name, software: suspect.software });
    else this.others.add(finding, event, observations);
  }

  result(comparisons: number, what: Wording): ExcusableResult {
    const { defect, servers } = this;
    const unexcused = this.all.result(comparisons, what);
    return servers.length === 0
      ? unexcused
      : { ...this.others.result(comparisons, what), known: { defect, servers, unexcused } };
  }
}

/**
 * Returns `process` if a power loss may have undone its last save of a file, or else null. That is possible if the
 * machine lost power and the process restarted after `sinceMicros`, and a file rename in its directory was lost.
 */
export const ifSaveUndone = (process: SimProcess, sinceMicros: number): SimProcess | null =>
  process.startedAt > sinceMicros &&
  process.directory.hasLostRename &&
  process.machine.powerLosses.some((at) => at >= sinceMicros)
    ? process
    : null;
