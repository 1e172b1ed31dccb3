/**
 * Prints the CPU time of `check --app` on the Sentinel example, with two workers, as JSON.
 *
 *     node program.mjs PACKAGE_FOLDER
 */
import { mkdtempSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const pathOf = (name) => join(import.meta.dirname, `../../../../${name}`);
const command = join(process.argv[2], 'bin/faultline');
const cache = mkdtempSync(join(tmpdir(), 'faultline-bench-'));

process.env.XDG_CACHE_HOME = cache;
process.argv.splice(1, Infinity, command, 'check', pathOf('scenarios/seeds/sentinel.compose.yaml'));
process.argv.push('--app', pathOf('test/support/apps/counter.cjs'), '--workers', '2');
process.stdout.write = process.stderr.write.bind(process.stderr);
process.on('exit', () => {
  const { user, system } = process.cpuUsage();
  const failures = Number(process.exitCode) > 1 ? [`status ${process.exitCode}`] : [];
  rmSync(cache, { recursive: true });
  writeSync(1, `${JSON.stringify({ cpuMs: Math.round((user + system) / 1000), failures })}\n`);
  process.exitCode = 0;
});
await import(pathToFileURL(command).href);
