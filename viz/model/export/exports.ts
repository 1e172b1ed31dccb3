/**
 * Converts a run to the file formats that users can save. It is separate from the run store, so that the worker loads
 * it on first use.
 */
import { saveRun, savedRunText } from '../../../scenarios/authoring/savedRun.ts';
import { perfettoText } from './exportPerfetto.ts';
import { shivizText } from './exportShiviz.ts';
import { buildFaults } from '../faults.ts';
import { buildLanes } from '../lanes.ts';
import { buildMoments } from '../moments.ts';
import type { PlayedRun } from '../play.ts';
import type { ExportFormat } from '../runStore.ts';

/**
 * Returns a run in an export format. `from` and `to` are the visible time range, in virtual microseconds. Only the
 * ShiViz export is limited to that range.
 */
export const exportText = (played: PlayedRun, format: ExportFormat, from: number, to: number): string => {
  const { scenario, seed, recording, report } = played;
  const lanes = buildLanes(recording, scenario);
  switch (format) {
    case 'report':
      return `${JSON.stringify(report, null, 2)}\n`;
    case 'run':
      return `${savedRunText(saveRun(scenario, seed, report.traceHash, played))}\n`;
    case 'perfetto':
      return perfettoText(played, {
        lanes,
        moments: buildMoments(recording, report),
        faults: buildFaults(recording, report, lanes),
      });
    case 'shiviz': {
      const names = new Set(lanes.map(({ name }) => name));
      return shivizText(recording, from, to, (node) => names.has(node));
    }
  }
};
