/**
 * The data about a run that the web UI needs for its diagram of servers and clients (the board) and for the captions
 * that narrate the run. It is plain data, computed once, so it can be saved and played without a worker.
 */
import { operationText } from '../../../sim/world/client/operationText.ts';
import type { FollowedWrite } from '../mechanism/cards.ts';
import { buildClusterElections } from '../mechanism/clusterElections.ts';
import type { NodeContents } from '../mechanism/contents.ts';
import { type LockHold, buildLocks } from '../mechanism/locks.ts';
import { type Flight, buildFlights } from './flights.ts';
import type { OperationColumns } from '../operations.ts';
import { type OwnedSlots, buildOwnedSlots } from './ownedSlots.ts';
import type { PlayedRun } from '../play.ts';
import { type Conditions, buildConditions } from '../mechanism/conditions.ts';
import { type Suspicions, buildSuspicions } from '../mechanism/suspicions.ts';
import type { LostWrite } from '../../../sim/model/report.ts';
import { type Position, type WriteTree, buildWriteTree } from '../mechanism/writeTree.ts';
import { buildStory } from './story.ts';
import type { StoryMoment, StorySource } from './storyMoment.ts';
import { type ClientOutcomes, appOutcomes, buildClientOutcomes } from './clientOutcomes.ts';
import { downtimeMsOf } from '../../../sim/analysis/outcome/metrics.ts';

export interface BoardApp {
  readonly name: string;
  /**
   * For an application that is replayed from a recording: the time from which it can no longer react, in virtual
   * microseconds. Null if the application can react throughout the run.
   */
  readonly silentFrom: number | null;
}

export interface BoardFacts {
  readonly story: readonly StoryMoment[];
  readonly told: readonly ClientOutcomes[];
  readonly flights: readonly Flight[];
  readonly contents: readonly NodeContents[];
  readonly locks: readonly LockHold[];
  /** The lost writes. The diagram shows which nodes have the first of them, until the user selects another. */
  readonly lost: readonly FollowedWrite[];
  readonly writes: WriteTree;
  readonly suspicions: readonly Suspicions[];
  readonly conditions: readonly Conditions[];
  /** The slots that each cluster node claims. Empty for other deployments. */
  readonly slots: readonly OwnedSlots[];
  /** The application instances that ran in the simulation. */
  readonly apps: readonly BoardApp[];
  readonly outageMs: number;
}

const appsOf = ({ report: { apps = [] } }: StorySource): readonly BoardApp[] =>
  apps.map(({ name, silentFromMs }) => ({ name, silentFrom: silentFromMs === undefined ? null : silentFromMs * 1000 }));

const CLUSTER_ID = /^[0-9a-f]{40}$/;

export const slotsOf = (recording: PlayedRun['recording'], names: StorySource['names']): readonly OwnedSlots[] =>
  buildOwnedSlots(
    recording,
    new Map(names.filter(([place]) => CLUSTER_ID.test(place)).map(([id, node]) => [node, id])),
  );

export const buildBoard = (
  { recording, scenario }: Pick<PlayedRun, 'recording' | 'scenario'>,
  columns: OperationColumns,
  source: StorySource,
): BoardFacts => {
  const told = buildClientOutcomes(recording, columns);
  const apps = appsOf(source);
  // If the run recorded no operations for an application, derive its outcomes from its network messages.
  const further = apps
    .filter(({ name }) => told.every(({ client }) => client !== name))
    .map(({ name }) => appOutcomes(recording, name));
  // Sort the lost writes that the user typed in a console first, since the diagram tracks the first one.
  const isTyped = ({ client }: LostWrite): number =>
    Number(scenario.workload.outside?.some(({ name }) => name === client));
  const losses = source.operations.losses
    .filter(({ write }) => write.position !== null)
    .sort(
      ({ write }, { write: other }) => isTyped(other) - isTyped(write) || write.acknowledgedMs - other.acknowledgedMs,
    );
  const writes = buildWriteTree(
    recording,
    source.lanes,
    losses.map(({ write }) => write.position ?? ''),
  );
  const lost = losses
    .map(({ write, row }, index) => ({
      command: operationText(write.operation),
      acknowledgedMs: isTyped(write) === 1 ? null : write.acknowledgedMs,
      row,
      position: writes.located[index] as Position,
    }))
    .filter(({ position }) => position.count > 0);
  const flights = buildFlights(recording, source.lanes, { followed: lost[0]?.command.split(' ').at(-1) });
  const slots = slotsOf(recording, source.names);
  return {
    outageMs: downtimeMsOf(source.report) ?? source.report.unavailableMs,
    story: buildStory(source),
    told: [...told, ...further],
    apps,
    flights,
    contents: recording.contents.all(),
    locks: buildLocks(recording, scenario),
    lost,
    writes,
    suspicions: [...buildSuspicions(recording, scenario), ...buildClusterElections(flights, slots)],
    conditions: buildConditions(recording, scenario, source.faults),
    slots,
  };
};
