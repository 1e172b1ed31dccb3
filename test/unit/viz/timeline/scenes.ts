/** Builds timeline scenes for tests, without a browser. */
import { RunStore, type RunView } from '../../../../viz/model/runStore.ts';
import { layOut, rowsOf } from '../../../../viz/timeline/layout.ts';
import type { TimelineScene } from '../../../../viz/timeline/scene.ts';
import { requestOf } from '../../../../viz/timeline/sliceLoader.ts';
import { realTime } from '../../../../viz/timeline/timeMap.ts';
import type { Palette } from '../../../../viz/ui/palette.ts';
import { scenarioWithFile } from '../../../../viz/worker/files.ts';
import { finished } from '../../../support/finished.ts';

/** A fake palette in which the value of each colour is its name. */
const palette = new Proxy(
  {},
  {
    get: (_, group: string) =>
      ['states', 'families', 'fates'].includes(group)
        ? new Proxy({}, { get: (__, name: string) => `${group}-${name}` })
        : group === 'owners'
          ? ['owner']
          : group,
  },
) as Palette;

const store = new RunStore();

export const runOf = (name: string, changes: object = {}): RunView =>
  finished(store.open({ ...scenarioWithFile(name), ...changes }, 1));

/** Returns a scene of `run` between the times `from` and `to` in seconds, 1,000 pixels wide. */
export const sceneOf = (run: RunView, from: number, to: number, coveredFrom: number | null = null): TimelineScene => {
  const [layout, map] = [layOut(rowsOf(run, null, coveredFrom ?? Infinity)), realTime(run.endAt)];
  const scene: TimelineScene = {
    run,
    layout,
    map,
    palette,
    coveredFrom,
    window: { from: map.positionOf(from * 1e6), to: map.positionOf(to * 1e6) },
    width: 1000,
    height: layout.height,
    measure: ({ length }) => 7 * length,
    slice: null,
    hiddenFamilies: new Set(),
    about: new Set(),
    selected: null,
    evidence: null,
  };
  return { ...scene, slice: store.slice(run.id, requestOf(scene, { hiddenNodes: new Set(), hiddenWords: new Set() })) };
};
