#!/usr/bin/env node
// @ts-check
/**
 * `npm run build`: rebuilds each part of dist/ whose sources have changed. It returns quickly if nothing has changed,
 * so npm (on an install from git) and the tests (which run the build output) can call it freely. Arguments select
 * single parts, as in `node bin/build.js lib`.
 */
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';

const ROOT = join(import.meta.dirname, '..');
const DIST = join(ROOT, 'dist');
const RECORDS = join(DIST, '.built');
const SOURCES = ['package.json', 'package-lock.json', 'bin', 'engine', 'sim', 'scenarios'];
const VITE = 'node_modules/vite/bin/vite.js';
const ROLLDOWN = 'node_modules/rolldown/bin/cli.mjs';
/**
 * The build's environment. The flag stops Vite from parsing the whole simulator again to check the configurations that
 * import it.
 */
const ENVIRONMENT = { ...process.env, VITE_CONFIG_NATIVE_IGNORE_WARNING: 'true' };

/** @typedef {{ from: readonly string[], command: readonly string[] }} Part */

/** The sources and the build command of each part of dist/. @type {Readonly<Record<string, Part>>} */
const PARTS = {
  lib: {
    from: [...SOURCES, 'viz/bundling'],
    command: [VITE, 'build', '--config', 'bin/lib.config.ts', '--logLevel', 'warn'],
  },
  types: { from: SOURCES, command: [ROLLDOWN, '--config', 'bin/types.config.ts', '--log-level', 'warn'] },
  page: {
    from: [...SOURCES, 'viz'],
    command: [VITE, 'build', 'viz', '--config', 'viz/bundling/vite.config.ts', '--logLevel', 'warn'],
  },
  single: {
    from: [...SOURCES, 'viz'],
    command: [VITE, 'build', 'viz', '--config', 'viz/bundling/single.config.ts', '--logLevel', 'warn'],
  },
};

/** @type {(path: string) => readonly string[]} */
const filesIn = (path) =>
  path.includes('.')
    ? [path]
    : readdirSync(join(ROOT, path), { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map((entry) => relative(ROOT, join(entry.parentPath, entry.name)))
        // Skip the caches that Python's tools leave next to the pytest plugin.
        .filter((file) => !/__pycache__|\.\w+_cache/.test(file))
        .sort();

/** Returns a hash of a part's source files. @type {(part: Part) => string} */
const stateOf = ({ from }) => {
  const hash = createHash('sha256');
  for (const file of from.flatMap(filesIn)) hash.update(`\0${file}\0`).update(readFileSync(join(ROOT, file)));
  return hash.digest('hex');
};

/** Resolves with the command's warnings, which it also prints. @type {(command: readonly string[]) => Promise<string>} */
const run = (command) =>
  new Promise((resolve, reject) => {
    const child = spawn(process.execPath, command, {
      cwd: ROOT,
      env: ENVIRONMENT,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    let warnings = '';
    child.stderr.on('data', (chunk) => (warnings += chunk)).pipe(process.stderr);
    child
      .on('error', reject)
      .on('close', (status) =>
        status === 0 ? resolve(warnings) : reject(new Error(`failed: node ${command.join(' ')}`)),
      );
  });

/** @type {(name: string) => Promise<void>} */
const make = async (name) => {
  const part = PARTS[name];
  if (part === undefined) throw new Error(`no part is called ${name}; there are ${Object.keys(PARTS).join(', ')}`);
  const record = join(RECORDS, name);
  const state = stateOf(part);
  if (existsSync(record) && readFileSync(record, 'utf8') === state) return;
  rmSync(record, { force: true });
  const warnings = await run(part.command);
  mkdirSync(RECORDS, { recursive: true });
  writeFileSync(`${record}.warnings`, warnings);
  writeFileSync(record, state);
};

/** Removes leftovers of earlier builds from dist/, which would otherwise end up in the package. */
const clear = () => {
  for (const name of existsSync(DIST) ? readdirSync(DIST) : []) {
    if (name !== basename(RECORDS) && PARTS[name] === undefined) rmSync(join(DIST, name), { recursive: true });
  }
};

try {
  clear();
  const names = process.argv.slice(2);
  await Promise.all((names.length === 0 ? Object.keys(PARTS) : names).map(make));
} catch (error) {
  process.stderr.write(`build: ${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
