/**
 * What the whiteboard and its story need of a run, made once: plain data, so that it can be recorded and played without
 * a worker.
 */
import { type Flights, buildFlights } from './flights.ts';
import type { OperationColumns } from '../operations.ts';
import { type OwnedSlots, buildOwnedSlots } from './ownedSlots.ts';
import type { Played } from '../play.ts';
import { type Conditions, buildConditions } from '../mechanism/conditions.ts';
import { type Suspicions, buildSuspicions } from '../mechanism/suspicions.ts';
import { type WriteTree, buildWriteTree } from '../mechanism/writeTree.ts';
import { buildStory } from './story.ts';
import type { StoryMoment, StorySource } from './storyMoment.ts';
import { type Told, buildTold, toldApp } from './told.ts';
import { downtimeMsOf } from '../../../sim/outcome/figures.ts';

export interface BoardApp {
  readonly name: string;
  /** It is played from a tape, and can react to nothing from here on, virtual microseconds; null: it is as it was. */
  readonly silentFrom: number | null;
}

export interface BoardFacts {
  readonly story: readonly StoryMoment[];
  readonly told: readonly Told[];
  readonly flights: Flights;
  readonly writes: WriteTree;
  readonly suspicions: readonly Suspicions[];
  readonly conditions: readonly Conditions[];
  /** Of a cluster; empty for all others. */
  readonly slots: readonly OwnedSlots[];
  /** Instances of applications that took part. */
  readonly apps: readonly BoardApp[];
  readonly outageMs: number;
}

const appsOf = ({ report: { apps = [] } }: StorySource): readonly BoardApp[] =>
  apps.map(({ name, silentFromMs }) => ({ name, silentFrom: silentFromMs === undefined ? null : silentFromMs * 1000 }));

const CLUSTER_ID = /^[0-9a-f]{40}$/;

export const slotsOf = (recording: Played['recording'], names: StorySource['names']): readonly OwnedSlots[] =>
  buildOwnedSlots(
    recording,
    new Map(names.filter(([place]) => CLUSTER_ID.test(place)).map(([id, node]) => [node, id])),
  );

export const buildBoard = (
  { recording, scenario }: Pick<Played, 'recording' | 'scenario'>,
  columns: OperationColumns,
  source: StorySource,
): BoardFacts => {
  const told = buildTold(recording, columns);
  const apps = appsOf(source);
  // The history knows of some what became of each command; of the others the wire does.
  const further = apps
    .filter(({ name }) => told.every(({ client }) => client !== name))
    .map(({ name }) => toldApp(recording, name));
  return {
    outageMs: downtimeMsOf(source.report) ?? source.report.unavailableMs,
    story: buildStory(source),
    told: [...told, ...further],
    apps,
    flights: buildFlights(recording, source.lanes),
    writes: buildWriteTree(recording, source.lanes),
    suspicions: buildSuspicions(recording, scenario),
    conditions: buildConditions(recording, scenario, source.faults),
    slots: slotsOf(recording, source.names),
  };
};
