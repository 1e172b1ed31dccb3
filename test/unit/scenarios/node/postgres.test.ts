import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findPGlite } from '../../../../scenarios/node/postgres/pglite.ts';
import { shortSql, statementsIn, withoutValues } from '../../../../scenarios/node/postgres/sqlText.ts';

const value = fc
  .array(fc.constantFrom('secret', "'", '"', ';', '\\', '--', '/*', '*/', '$', '$$', '\n'))
  .map((parts) => parts.join(''));

/** A piece of SQL, and what is shown of it. */
const piece = fc.oneof(
  value.map((text) => [`'${text.replaceAll("'", "''")}'`, "'…'"]),
  value.map((text) => [`E'${text.replace(/['\\]/g, '\\$&')}'`, "'…'"]),
  value.map((text) => [`$tag$${text}$tag$`, "'…'"]),
  value.map((text) => [`x /* /* ${text.replace(/[*/]/g, '')} */ secret */`, 'x']),
  value.map((text) => [`x --${text.replaceAll('\n', '')}\n`, 'x']),
  fc.constantFrom('$1', 'a$b$', '"it\'s; ""so"""', 'date', '5').map((text) => [text, text]),
);

test('strings and comments neither end a statement nor are shown', async () => {
  await fc.assert(
    fc.property(fc.array(fc.array(piece, { minLength: 1 })), (statements) => {
      const [sql, shown] = [0, 1].map((side) => statements.map((pieces) => pieces.map((one) => one[side]).join(' ')));
      expect(statementsIn(sql?.join(';') ?? '').map(withoutValues)).toEqual(shown);
    }),
  );
});

test.for(["'secret", '$$secret', '/* secret', "E'secret\\'"])('the unfinished %s is not shown', (sql) =>
  expect(withoutValues(`SELECT ${sql}`)).not.toContain('secret'),
);

test('a long statement loses its columns before its table', () => {
  const columns = 'first_column, '.repeat(9);
  expect(shortSql(`select ${columns}id from orders where id = $1`)).toBe('select … from orders where id = $1');
  expect(shortSql(`INSERT INTO orders (${columns}id) VALUES ($1)`)).toBe('INSERT INTO orders (…) VALUES ($1)');
  expect(shortSql(`UPDATE orders SET ${columns}`)).toMatch(/^UPDATE orders SET .{52}…$/);
});

test('another series of PGlite is refused', () => {
  using project = mkdtempDisposableSync(join(tmpdir(), 'faultline-pglite-'));
  const folder = join(project.path, 'node_modules/@electric-sql/pglite');
  mkdirSync(join(folder, 'dist'), { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{ "version": "0.3.1", "main": "dist/index.cjs" }');
  writeFileSync(join(folder, 'dist/index.cjs'), '');
  expect(() => findPGlite([join(project.path, 'index.js')])).toThrow(
    'PGlite 0.3.1 is installed, but Faultline needs 0.6',
  );
});
