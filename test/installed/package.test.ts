/**
 * Checks the package contents: publint passes, tarball and git installs are equal, and no needless files are shipped.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';
import { describe, expect, inject, test } from 'vitest';

const INSTALLED = 'node_modules/faultline';
const FROM_TARBALL = join(inject('fromTarball'), INSTALLED);
/** The maximum unpacked size of the package. The library, the web UI and the HTML report each contain the engine. */
const BYTES_MAX = 22_100_000;

const filesOf = (directory: string): readonly string[] =>
  readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(directory, join(entry.parentPath, entry.name)))
    .sort();

const contentsOf = (directory: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    filesOf(directory).map((file) => [
      file,
      createHash('sha256')
        .update(readFileSync(join(directory, file)))
        .digest('hex'),
    ]),
  );

describe('the installed package', () => {
  test('publint reports no problems in the package', async () => {
    const { messages, pkg } = await publint({ pkgDir: FROM_TARBALL, strict: true, pack: false });
    expect(messages.map((message) => formatMessage(message, pkg))).toEqual([]);
  });

  test('the package is built without warnings', () => {
    for (const part of ['lib', 'types', 'page', 'single'])
      expect(readFileSync(`dist/.built/${part}.warnings`, 'utf8'), part).toBe('');
  });

  test('installing from the tarball and from git gives identical files', { tags: 'nightly' }, () => {
    expect(contentsOf(join(inject('fromGit'), INSTALLED))).toEqual(contentsOf(FROM_TARBALL));
  });

  test('the package has no dependencies or build leftovers, and stays within its size', () => {
    const { dependencies = {} } = JSON.parse(readFileSync(join(FROM_TARBALL, 'package.json'), 'utf8')) as {
      readonly dependencies?: object;
    };
    expect(dependencies).toEqual({});
    const files = filesOf(FROM_TARBALL);
    expect(
      files.filter((file) => /\.map$|\.tsbuildinfo$|\.cache$|^(?!scenarios\/examples).*\.test\.|(?:^|\/)\./.test(file)),
    ).toEqual([]);
    expect(files.reduce((sum, file) => sum + statSync(join(FROM_TARBALL, file)).size, 0)).toBeLessThan(BYTES_MAX);
  });

  test.each([
    ['dist/lib/licenses.md', 'bullmq commander fengari ioredis seedrandom sprintf-js yaml'],
    ['dist/page/licenses.md', 'd3-array diff fengari seedrandom sprintf-js yaml'],
    ['dist/single/index.html.br', 'd3-array diff fengari seedrandom sprintf-js yaml'],
  ])('%s contains the licences of the bundled packages', (file, names) => {
    const content = readFileSync(join(FROM_TARBALL, file));
    const sections = String(file.endsWith('.br') ? brotliDecompressSync(content) : content).split(/^## /m);
    for (const name of names.split(' '))
      expect(
        sections.find((text) => text.startsWith(`${name} - `)),
        name,
      ).toMatch(/copyright/i);
  });

  test.each([
    ['lib', 'dist/lib/licenses.md'],
    ['page', 'dist/page/licenses.md'],
    ['page', 'dist/single/index.html.br'],
  ])('the SBOM in dist/%s lists every package of %s at its locked version', (part, file) => {
    const { components } = JSON.parse(readFileSync(join(FROM_TARBALL, 'dist', part, 'sbom.cdx.json'), 'utf8'));
    const listed = components.map(({ purl }: { purl: string }) => decodeURIComponent(purl));
    const content = readFileSync(join(FROM_TARBALL, file));
    const bundled = [
      ...String(file.endsWith('.br') ? brotliDecompressSync(content) : content).matchAll(/^## (\S+) - (\d\S+)/gm),
    ];
    const locked = Object.entries<{ version: string }>(
      JSON.parse(readFileSync('package-lock.json', 'utf8')).packages,
    ).map(([path, { version }]) => `pkg:npm/${path.split('node_modules/').at(-1)}@${version}`);
    expect(bundled.length).toBeGreaterThan(5);
    expect(listed).toEqual(expect.arrayContaining(bundled.map(([, name, version]) => `pkg:npm/${name}@${version}`)));
    expect(locked).toEqual(expect.arrayContaining(listed));
  });

  test('the package contains every file that the README links to', () => {
    const links = [
      ...readFileSync(join(FROM_TARBALL, 'README.md'), 'utf8').matchAll(/(?<!!\[[^\]]*)\]\((?!#)([^)#]+)[^)]*\)/g),
    ].map(([, path = '']) => path);
    expect(links.length).toBeGreaterThan(5);
    expect(links.filter((path) => !existsSync(join(FROM_TARBALL, path)))).toEqual([]);
  });

  test('the command explains what to do if --ignore-scripts prevented the build', () => {
    const bare = join(FROM_TARBALL, '../bare');
    for (const part of ['bin', 'package.json']) cpSync(join(FROM_TARBALL, part), join(bare, part), { recursive: true });
    const { status, stdout, stderr } = spawnSync(process.execPath, ['bin/faultline', 'list'], {
      cwd: bare,
      encoding: 'utf8',
    });
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(/^faultline: .*--ignore-scripts=false\n$/);
  });

  test('the command refuses an old Node.js', () => {
    const old = "data:text/javascript,Object.defineProperty(process.versions,'node',{value:'26.0.9'})";
    const { status, stderr } = spawnSync(process.execPath, ['--import', old, 'bin/faultline', 'list'], {
      cwd: FROM_TARBALL,
      encoding: 'utf8',
    });
    expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining('needs Node.js 26.1 or newer') });
  });

  test('the package ships redis-server and redis-sentinel scripts, but registers only the faultline command', () => {
    for (const name of ['redis-server', 'redis-sentinel']) {
      expect(execFileSync(join(FROM_TARBALL, 'bin', name), ['--version'], { encoding: 'utf8' })).toMatch(
        /^Redis server v=7\.0\.15 /,
      );
    }
    const { bin } = JSON.parse(readFileSync(join(FROM_TARBALL, 'package.json'), 'utf8')) as { readonly bin: object };
    expect(Object.keys(bin)).toEqual(['faultline']);
  });
});
