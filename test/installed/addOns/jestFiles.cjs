/**
 * `node jestFiles.cjs KIND…` runs test files that use LevelDB in one process of Jest, in this order. Jest keeps an add-on
 * loaded for later files, which must not change their results.
 */
const { mkdtempSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');

const FAULTLINE = "const { simulate } = require('faultline/test');";
const LEVEL = `const { ClassicLevel } = require('classic-level');
const db = new ClassicLevel(require('node:fs').mkdtempSync(__dirname + '/store-'));`;
const RUN = "const run = (body) => simulate({ deployment: 'standalone', saveTo: null }, body);";

const refused = (pattern) => `${RUN} test('is refused', async () => {
  await db.put('key', 'kept');
  await expect(run(() => db.clear())).rejects.toThrow(${pattern});
  expect(await db.get('key')).toBe('kept');
});`;

const FILES = {
  real: `${LEVEL} test('works', () => db.put('key', 'value'));`,
  unrelated: `${FAULTLINE} ${RUN} test('passes', () => run(() => {}));`,
  guarded: `${FAULTLINE} ${LEVEL} ${refused('/^classic-level: this native add-on/')}`,
  early: `${LEVEL} ${FAULTLINE} ${refused('/classic-level was loaded before Faultline/')}`,
  loading: `${FAULTLINE} ${RUN} test('is refused', () =>
    expect(run(() => new (require('classic-level').ClassicLevel)(__dirname + '/new'))).rejects.toThrow(/^classic-level: this/));`,
};

const rootDir = mkdtempSync(join(__dirname, 'jest-'));
for (const [index, kind] of process.argv.slice(2).entries())
  writeFileSync(join(rootDir, `${index}.test.js`), FILES[kind]);
const testSequencer = join(rootDir, 'sequencer.js');
writeFileSync(
  testSequencer,
  `module.exports = class extends require('@jest/test-sequencer').default {
    sort = (tests) => tests.toSorted((left, right) => (left.path < right.path ? -1 : 1));
  };`,
);
const config = JSON.stringify({ rootDir, testSequencer, transform: {}, testTimeout: 600_000 });
void require('jest').run(['--runInBand', '--config', config]);
