/**
 * Exports a run as JSON for Perfetto and Chrome's trace viewer. Each machine becomes a Perfetto process, and each
 * server or client becomes a thread. A node's states are exported as slices, key events as instant events, and messages
 * as flows. Faults are slices of a separate process.
 *
 * Source: the Trace Event Format, JSON object form. Its times are in microseconds, like the run's.
 */
import type { FaultSpan } from '../faults.ts';
import type { Lane } from '../lanes.ts';
import type { Moment } from '../moments.ts';
import type { PlayedRun } from '../play.ts';
import type { Recording } from '../recording.ts';
import { isMissed } from '../story/flights.ts';

/** The maximum number of exported messages. The rest are omitted and counted in `otherData`. */
const FLOWS_MAX = 200_000;

export interface PerfettoContent {
  readonly lanes: readonly Lane[];
  readonly moments: readonly Moment[];
  readonly faults: readonly FaultSpan[];
}

interface PerfettoTrack {
  readonly pid: number;
  readonly tid: number;
}

/** The Perfetto process ID for faults. Machines are numbered from 2. */
const FAULTS_PID = 1;

export const perfettoText = ({ recording, report }: PlayedRun, { lanes, moments, faults }: PerfettoContent): string => {
  const events: string[] = [];
  const add = (event: Readonly<Record<string, unknown>>): void => {
    events.push(JSON.stringify(event));
  };
  const tracks = tracksOf(lanes, add);
  for (const lane of lanes) {
    const track = tracks.get(lane.name) as PerfettoTrack;
    for (const { state, from, to } of lane.spans)
      add({ ph: 'X', cat: 'state', name: state, ts: from, dur: to - from, ...track });
  }
  for (const { at, node, kind, label } of moments) {
    const track = tracks.get(node);
    if (track !== undefined) add({ ph: 'i', s: 't', cat: kind, name: label, ts: at, ...track });
  }
  if (faults.length > 0) add({ ph: 'M', name: 'process_name', pid: FAULTS_PID, tid: 0, args: { name: 'faults' } });
  for (const { ordinal, kind, names, from, to, outcome } of faults) {
    add({
      ph: 'M',
      name: 'thread_name',
      pid: FAULTS_PID,
      tid: ordinal + 1,
      args: { name: `${kind} ${names.join(' ')}` },
    });
    add({
      ph: 'X',
      cat: 'fault',
      name: kind,
      ts: from,
      dur: to - from,
      pid: FAULTS_PID,
      tid: ordinal + 1,
      args: { names, outcome },
    });
  }
  const left = addFlows(recording, tracks, add);
  const about = { scenario: report.scenario, seed: report.seed, traceHash: report.traceHash, messagesLeftOut: left };
  return `{"displayTimeUnit":"ms","otherData":${JSON.stringify(about)},"traceEvents":[\n${events.join(',\n')}\n]}\n`;
};

/** Assigns a process ID and thread ID to each lane, and emits the metadata events that name them. */
const tracksOf = (
  lanes: readonly Lane[],
  add: (event: Readonly<Record<string, unknown>>) => void,
): ReadonlyMap<string, PerfettoTrack> => {
  const machines = [...new Set(lanes.map(({ machine }) => machine))];
  machines.forEach((machine, index) => {
    const zone = lanes.find((lane) => lane.machine === machine)?.zone ?? '';
    add({
      ph: 'M',
      name: 'process_name',
      pid: FAULTS_PID + 1 + index,
      tid: 0,
      args: { name: zone === '' ? machine : `${machine} (${zone})` },
    });
  });
  return new Map(
    lanes.map(({ name, machine }, index) => {
      const track = { pid: FAULTS_PID + 1 + machines.indexOf(machine), tid: index + 1 };
      add({ ph: 'M', name: 'thread_name', ...track, args: { name } });
      return [name, track];
    }),
  );
};

/** Emits a flow from sender to receiver for each message, and returns the number of messages omitted. */
const addFlows = (
  recording: Recording,
  tracks: ReadonlyMap<string, PerfettoTrack>,
  add: (event: Readonly<Record<string, unknown>>) => void,
): number => {
  const { rows, messages } = recording;
  let left = 0;
  let flows = 0;
  for (let index = 0; index < recording.messageCount; index++) {
    const row = messages.row[index] as number;
    const from = tracks.get(recording.nodes[messages.from[index] as number] as string);
    const to = tracks.get(recording.nodeName(row));
    if (from === undefined || to === undefined) continue;
    if (flows === FLOWS_MAX) {
      left++;
      continue;
    }
    flows++;
    const [word, miss] = [recording.word(row) || 'segment', recording.miss(index)];
    const name = miss === undefined ? word : `${word} (${isMissed({ miss }) ? 'not received' : 'received in part'})`;
    const flow = { cat: 'message', name, id: row + 1 };
    add({ ph: 's', ...flow, ts: messages.sentAt[index] as number, ...from });
    add({ ph: 'f', bp: 'e', ...flow, ts: rows.at[row] as number, ...to });
  }
  return left;
};
