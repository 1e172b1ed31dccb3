/** All that faultline exports. */
import {
  type CheckDeploymentOptions, type CheckJob, type CheckOutcome, type CheckPhase, type CheckProgress, type CheckReport,
  type CheckRow, type CheckRunner, type DeploymentCheck, type Finding, type FindingSeverity, type FoldedFinding,
  type Incident, type Judgement, type Lesson, type LessonAnchor, type LessonClaim, type LessonFigure, type LessonStep,
  type OwnNames, type Rollout, type SavedRun, checkDeployment, defineScenario, findLesson, findScenario, incidents,
  isSavedRun, lessons, readSavedRun, readScenario, resolve, saveRun, savedRunText, scenarioFor, scenarios,
} from 'faultline';

type Has<Type, Field extends Type extends unknown ? keyof Type : never> = Field;

export type Fields = [
  Has<CheckDeploymentOptions, 'seeds' | 'firstSeed' | 'pairs' | 'pairSeeds' | 'withinMs' | 'only' | 'findings' | 'headroom' | 'fix' | 'migrate' | 'finding' | 'acceptedFindings' | 'cache' | 'inherited' | 'require' | 'accept' | 'apps' | 'runner' | 'onProgress'>,
  Has<CheckJob, 'scenario' | 'seed' | 'hasApps' | 'endsEarly' | 'sendsAll'>,
  Has<CheckOutcome, 'data' | 'downtime' | 'redundancy' | 'coverage' | 'scope' | 'summary'>,
  Has<CheckProgress, 'phase' | 'topology' | 'cells' | 'runs' | 'planned' | 'row' | 'report'>,
  Has<CheckReport, 'topology' | 'outcome' | 'warnings' | 'notes' | 'withinMs' | 'seeds' | 'faults' | 'inherent' | 'files' | 'isCache' | 'leftOut' | 'unserved' | 'cannotStart' | 'headroom' | 'phrases'>,
  Has<CheckRow, 'component' | 'kinds' | 'fault' | 'isSharedHost' | 'outcome' | 'verdict' | 'availability' | 'runs' | 'recovered' | 'lostShare' | 'unknownMax' | 'outageMs' | 'readOutageMs' | 'app' | 'seed' | 'race' | 'isUnsound' | 'cell' | 'sameAs' | 'isMarginal' | 'unmodelled' | 'realVersions' | 'omissions' | 'problems' | 'problemPhrases'>,
  Has<DeploymentCheck, 'ok' | 'topology' | 'report' | 'findings' | 'required' | 'fixed' | 'requirementSearch'>,
  Has<Finding, 'id' | 'severity' | 'isAdvisory' | 'says' | 'where' | 'covers' | 'neverFailsOver' | 'proof' | 'harm' | 'marginal' | 'first' | 'advice' | 'mend' | 'phrases'>,
  Has<FoldedFinding, 'id' | 'says' | 'severity' | 'isFixed' | 'advice'>,
  Has<Incident, 'scenario' | 'reports' | 'says' | 'today' | 'notes'>,
  Has<Judgement, 'ok' | 'line' | 'phrase' | 'runs' | 'broken' | 'reasons'>,
  Has<Lesson, 'name' | 'scenario' | 'staged' | 'diagram' | 'seed' | 'steps' | 'prediction' | 'change' | 'compareAtMs' | 'comparisons'>,
  Has<LessonClaim, 'figure' | 'min' | 'max' | 'is'>,
  Has<LessonStep, 'key' | 'when' | 'about'>,
  Has<OwnNames, 'checks' | 'workloads' | 'property' | 'apps' | 'binaries'>,
  Has<Rollout, 'safety' | 'isSimulated' | 'hazard' | 'steps' | 'conditions' | 'evidence' | 'runs' | 'phrases'>,
  Has<SavedRun, 'faultline' | 'killsLast' | 'timers' | 'overlaps' | 'seed' | 'traceHash' | 'scenario'>,
];

export type Others = [
  CheckPhase, CheckRunner, FindingSeverity, LessonAnchor, LessonFigure,
];

export const values: readonly unknown[] = [
  checkDeployment, defineScenario, findLesson, findScenario, incidents, isSavedRun, lessons, readSavedRun, readScenario,
  resolve, saveRun, savedRunText, scenarioFor, scenarios,
];
if (values.includes(undefined)) throw new Error('a value is not there');
