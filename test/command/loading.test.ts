/** Tests which modules the built command loads. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { builtProgram } from '../../engine/node/packageRoot.ts';

test('a worker starts without the YAML parser and the importers that use it', () => {
  const loadsYaml = (program: string): boolean => {
    const files = new Set([builtProgram(program)]);
    for (const file of files) {
      const code = readFileSync(file, 'utf8');
      if (code.includes('YAMLParseError')) return true;
      for (const [, name = ''] of code.matchAll(/= ?require\(["`](\.[^"`]+)/g)) files.add(join(dirname(file), name));
    }
    return false;
  };
  expect([loadsYaml('index'), loadsYaml('seedWorker')]).toEqual([true, false]);
});
