/** Checks the files and replies that lessons show below their diagrams. */
import { expect, test } from 'vitest';
import { lessons } from '../../../../scenarios/index.ts';
import { LESSON_EXHIBITS } from '../../../../scenarios/catalog/lessons/exhibits.ts';
import { importDeployment } from '../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../../sim/model/topology/topology.ts';
import { readExhibitFile } from '../../../../viz/lessons/exhibitFiles.ts';
import { excerptOf } from '../../../../viz/model/lessons/exhibitText.ts';
import { lessonRuns } from '../../../support/lessonRuns.ts';

test.each(Object.entries(LESSON_EXHIBITS))('the exhibits of the lesson %s have what they mark', (name, exhibits) => {
  const lesson = lessons.find((one) => one.name === name) ?? expect.fail('no such lesson');
  const { store, a, anchors } = lessonRuns(lesson);
  for (const [key, exhibit] of Object.entries(exhibits)) {
    const index = lesson.steps.findIndex((step) => step.key === key);
    expect(index >= 0 || ['intro', 'closing'].includes(key), key).toBe(true);
    const [shown] =
      'file' in exhibit
        ? [excerptOf(readExhibitFile(exhibit.file), exhibit)]
        : store.ask(a.id, anchors[index]?.at ?? NaN, exhibit.node, [exhibit.command]);
    for (const mark of exhibit.marks) expect.soft(shown, key).toContain(mark);
  }
});

test.each([
  ['pods', 'kubernetes.values.yaml'],
  ['cluster-failover', 'cluster.compose.yaml'],
])('the lesson %s has the layout of the file that it shows, %s', (name, file) => {
  const layoutOf = ({ machines, processes }: Topology) =>
    machines.map((on) => processes.flatMap(({ machine, kind }) => (machine === on.name ? kind : [])).join());
  const { topology } = lessons.find((lesson) => lesson.name === name)?.scenario ?? {};
  expect(layoutOf(topology as Topology)).toEqual(
    layoutOf(importDeployment([{ file, text: readExhibitFile(file) }], readExhibitFile)),
  );
});
