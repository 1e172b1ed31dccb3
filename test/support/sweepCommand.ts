/** Runs `faultline sweep` as a process, on a small service that a test writes. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { COMMAND } from './programs.ts';
import { ROOT } from './sources.ts';

export const SWEPT_URL = 'http://127.0.0.1:{port}/order';

/**
 * `handler` is the body of an async function of `path`, and may return a status. `note` appends a line to a file of the
 * folder. The client neither resends a command nor waits for long.
 */
const serviceSource = (handler: string, start: string): string => `
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { Cluster, Redis } from 'ioredis';
const { env } = process;
const note = (file, line = '') => appendFileSync(file, line + '\\n');
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const placeOf = (text) => ({ host: text.split(':')[0], port: Number(text.split(':')[1]) });
const connect = (more = {}) => {
  const options = { commandTimeout: 5000, maxRetriesPerRequest: 0, retryStrategy: () => 50, ...more };
  const client = env.REDIS_NODES
    ? new Cluster(env.REDIS_NODES.split(',').map(placeOf), { redisOptions: options })
    : new Redis(env.REDIS_URL, options);
  return client.on('error', () => {});
};
const redis = connect();
note('starts', process.pid);
${start}
const handle = async (path) => { ${handler} };
createServer(({ url }, response) => {
  note('requests', url);
  handle(url).catch((error) => (console.log('failed:', error.message), 503)).then((status = 200) => response.writeHead(status).end());
}).listen(env.PORT, '127.0.0.1');
`;

type OnFinished = (cleanUp: () => void) => void;

export const sweptFolder = (onFinished: OnFinished, handler: string, start = '') => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-sweep-'));
  const path = (name: string): string => join(folder, name);
  const stops: (() => void)[] = [];
  onFinished(() => {
    for (const stop of stops) stop();
    rmSync(folder, { recursive: true, maxRetries: 5 });
  });
  symlinkSync(join(ROOT, 'node_modules'), path('node_modules'));
  writeFileSync(path('service.mjs'), serviceSource(handler, start));
  const begin = (words: readonly string[], env: Record<string, string> = {}) => {
    const child = spawn(process.execPath, [COMMAND, ...words], { cwd: folder, env: { ...process.env, ...env } });
    const seen = { out: '', errors: '' };
    stops.push(() => child.kill('SIGTERM'));
    child.stdout.on('data', (data) => (seen.out += data));
    child.stderr.on('data', (data) => (seen.errors += data));
    return { child, ended: once(child, 'close').then(([status]) => ({ status: status as number | null, ...seen })) };
  };
  /** Adds the target, the request, one job and the service, unless `flags` has its own. */
  const wordsOf = (flags: readonly string[], target = 'standalone'): readonly string[] => [
    'sweep',
    target,
    ...(flags.includes('--url') || flags.includes('--call') ? [] : ['--url', SWEPT_URL]),
    ...(flags.includes('--jobs') ? [] : ['--jobs', '1']),
    ...flags,
    ...(flags.includes('--') ? [] : ['--', process.execPath, 'service.mjs']),
  ];
  return {
    path,
    begin,
    wordsOf,
    sweep: (flags: readonly string[], target?: string, env?: Record<string, string>) =>
      begin(wordsOf(flags, target), env).ended,
    lines: (name: string): readonly string[] =>
      existsSync(path(name)) ? readFileSync(path(name), 'utf8').split('\n').slice(0, -1) : [],
  };
};
