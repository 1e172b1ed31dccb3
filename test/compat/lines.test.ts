/**
 * Checks that command lines recorded with earlier builds read their stored files, with the same statuses and results.
 * Each runs in a copy of its generation's folder.
 */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { FAULTLINE } from '../../sim/base/text/command.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { outsideProject } from '../support/outsideProject.ts';
import type { CliResult } from '../support/programs.ts';
import { CORPUS, GENERATIONS } from './generations.ts';
import { type RecordedCommand, argumentsOf, breakingChanges, recordedRunsIn, shapeOf } from './shape.ts';

interface Sharded {
  readonly shard: { readonly build: string };
}

/** Fields of a merged report that hold prose or wall-clock time. */
const WORDED: ReadonlySet<string> = new Set(['detail', 'cause', 'detailPhrase', 'means', 'wallMs']);

/** Matches the harmless notices and progress lines that commands print on standard error. */
const NOTICES =
  /^faultline: (?:checking |--resume: an earlier release made |--resume: this build reads \w+\/random differently).*\n|^\d+ (?:of \d+ )?[a-z ]+\n/gm;

const { directory: project } = outsideProject();
for (const generation of GENERATIONS) cpSync(join(CORPUS, generation), join(project, generation), { recursive: true });
afterAll(() => rmSync(project, { recursive: true }));

const faultline = (generation: string, line: string): Promise<CliResult> =>
  faultlineAt({ cwd: join(project, generation), env: { NO_COLOR: '1' } }, ...argumentsOf(line));

describe.each(GENERATIONS)('command lines of %s', (generation) => {
  const folder = join(CORPUS, generation);
  const lines = JSON.parse(readFileSync(join(folder, 'lines.json'), 'utf8')) as readonly RecordedCommand[];

  test.each(lines)(
    '$line keeps its exit status, results and files',
    async ({ line, status, shape = {}, hasBaseline, judged, files }) => {
      const said = await faultline(generation, line);
      expect(said.errors.replace(NOTICES, '')).toEqual(status === 2 ? expect.stringMatching(/^faultline: .+\n$/) : '');
      expect(said.status).toBe(status);
      const isJson = argumentsOf(line).includes('--json');
      const document: unknown = isJson ? JSON.parse(said.out) : null;
      // A real server's run depends on the machine's libraries and processor, and so does what its steps hit.
      const isReal = line.includes('--binary');
      const changes = breakingChanges(shapeOf(document), shape);
      expect(changes.filter((change) => !isReal || !/^strikes\[\]\.\w+ is null\b/.test(change))).toEqual([]);
      expect(recordedRunsIn(document)).toEqual(
        judged.map((one) => ({
          ...one,
          ...(isReal && {
            struck: one.struck.map((step) => expect.stringMatching(`^${step.split(':')[0]}: `) as unknown),
          }),
          checks: expect.arrayContaining([...one.checks]) as unknown,
        })),
      );
      if (line.startsWith('replay failures/') && isJson)
        expect(document).toMatchObject({ replayed: { failsAsSaved: true } });
      // More than one round shows that the search resumed from its state instead of starting again.
      if (line.includes('--resume') && isJson)
        expect((document as { readonly rounds: number }).rounds).toBeGreaterThan(1);
      if (hasBaseline === true) expect(document).toMatchObject({ baseline: { compared: 1, regressions: [] } });
      expect(files.filter((name) => !existsSync(join(project, generation, name)))).toEqual([]);
    },
  );

  // `merge` rejects shards of another build, whose seeds may give other runs, so relabel them with this build's ID.
  for (const command of existsSync(join(folder, 'shards')) ? ['run', 'explore'] : []) {
    test(`partial reports of ${command} from an older release still merge into the same report`, async () => {
      const read = (name: string): Sharded =>
        JSON.parse(readFileSync(join(folder, `shards/${command}-${name}.json`), 'utf8')) as Sharded;
      const { build } = (
        JSON.parse(
          (await faultline(generation, 'run scenarios/short.json --seeds 2 --shard 1/2 --workers 1 --json')).out,
        ) as Sharded
      ).shard;
      const files = ['1', '2'].map((name) => {
        const [report, file] = [read(name), `${command}-${name}.json`];
        writeFileSync(
          join(project, generation, file),
          JSON.stringify({ ...report, shard: { ...report.shard, build } }),
        );
        return file;
      });
      const { status, out, errors } = await faultline(
        generation,
        `merge ${files.join(' ')} --out failures/planted --workers 1 --json`,
      );
      expect({ status, errors }).toEqual({ status: 1, errors: '' });
      expect(breakingChanges(shapeOf(JSON.parse(out)), shapeOf(read('merged')))).toEqual([]);
      expect(JSON.parse(out)).toMatchObject(
        JSON.parse(
          JSON.stringify(read('merged'), (name, value: unknown) => (WORDED.has(name) ? undefined : value)).replaceAll(
            'npx faultline',
            FAULTLINE,
          ),
        ) as object,
      );
    });
  }
});
