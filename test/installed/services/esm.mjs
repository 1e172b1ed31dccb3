/** A program that loads its modules with the package `esm` prints the same as in Node.js, and can use Redis. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { simulate } from 'faultline/test';

const FILES = {
  'package.json': '{}',
  'index.js': `require = require('esm')(module, { cache: false });
    const main = require('./main');
    console.log(main.default, main.count, main.__esModule, require('./plain').inner.default);`,
  'main.js': `import path, { basename } from 'path';
    import Redis from 'ioredis';
    import compiled, { named } from './compiled';
    import plain from './plain';
    import data from './data.json';
    import * as all from './folder';
    export { count } from './folder';
    all.increase();
    console.log(compiled, named, Object.keys(plain), data, all.count, typeof Redis.Cluster);
    console.log(basename(__filename), path.basename(__dirname), require('./data'), require.main === module);
    import('./inner').then((inner) => console.log(inner.default));
    if (process.argv[2]) new Redis(process.argv[2]).set('k', 'v');
    export default 42;`,
  'compiled.js': `exports.__esModule = true; exports.default = 'default'; exports.named = 'named';`,
  'plain.js': `exports.inner = require('./inner');`,
  'inner.js': `export default typeof require;`,
  'data.json': '[1]',
  'folder/index.js': `export let count = 0; export const increase = () => count++;`,
};
for (const [name, text] of Object.entries(FILES)) {
  mkdirSync(dirname(`with-esm/${name}`), { recursive: true });
  writeFileSync(`with-esm/${name}`, text);
}

const printed = execFileSync(process.execPath, ['with-esm/index.js'], { encoding: 'utf8' });
await simulate({ deployment: 'standalone', machines: ['web'], seeds: 2, saveTo: null }, async (sim) => {
  const { output } = await sim.start('web', 'with-esm/index.js', { args: [sim.url] });
  await sim.until(() => sim.node('n1').call('GET', 'k'));
  assert.equal(`${output.join('\n')}\n`, printed);
});
