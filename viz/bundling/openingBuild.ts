/**
 * Puts a recording of the first screen's run into the page: it is made anew with each build, by the engine that the
 * page has.
 */
import type { Plugin } from 'vite';
import { findScenario } from '../../scenarios/index.ts';
import type { RunReport } from '../../sim/report.ts';
import { thinned } from '../model/mechanism/writeTree.ts';
import { RunStore } from '../model/runStore.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

/** The same as in opening.ts, which this replaces. */
const OPENING = { scenario: 'sentinel/minority-primary', seed: 1 } as const;

/** The write strips of the recording advance in steps of this length. */
const WRITES_STEP_MICROS = 500_000;

const MODULE = /\/viz\/app\/opening\.ts$/;

/** What the page shows of a report before anybody asks for more. */
const shortReport = (report: RunReport): Partial<RunReport> => {
  const { scenario, seed, ok, outcome, unavailableMs, ledger, failures, verdicts } = report;
  return {
    scenario,
    seed,
    ok,
    ...(outcome === undefined ? {} : { outcome: { ...outcome, summary: [] } }),
    unavailableMs,
    failures,
    ledger: { ...ledger, lostWrites: [] },
    verdicts: verdicts.filter(({ verdict }) => verdict === 'violated'),
  };
};

/** Typed columns as plain lists; times as whole milliseconds, which is less than a frame. */
const record = (): string => {
  const found = findScenario(OPENING.scenario);
  if (found === null || 'file' in found.topology) throw new Error(`${OPENING.scenario}: cannot be recorded`);
  const steps = new RunStore().open({ ...found, topology: found.topology }, OPENING.seed);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  const { report, lanes, beliefs, faults, timers, names, nodes, endAt, board } = step.value;
  const { at, from, to, kind } = board.flights;
  const flights = {
    at: Array.from(at, (micros) => Math.round(micros / MICROS_PER_MS) * MICROS_PER_MS),
    from: [...Array.from(from)],
    to: [...Array.from(to)],
    kind: [...Array.from(kind)],
  };
  const told = board.told.map(({ client, strip }) => ({ client, strip: [...Array.from(strip)] }));
  return JSON.stringify({
    report: shortReport(report),
    lanes,
    beliefs,
    faults,
    timers: timers.filter(({ kind: what }) => what === 'down-after'),
    names,
    nodes,
    endAt,
    board: { ...board, flights, told, writes: thinned(board.writes, WRITES_STEP_MICROS) },
  });
};

export const recordedOpening = (): Plugin => {
  let recorded: string | null = null;
  return {
    name: 'recorded-opening',
    enforce: 'pre',
    load: (id) => {
      if (!MODULE.test(id)) return null;
      recorded ??= record();
      return `export const OPENING = ${JSON.stringify(OPENING)};\nexport const opening = JSON.parse(${JSON.stringify(recorded)});\n`;
    },
  };
};
