/** Runs Debian's PostgreSQL on a port of its own. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { freePort } from '../redisServer.ts';
import { pathOf } from '../tools.ts';

/** PostgreSQL refuses to run as root. */
const USER = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};

export const startPostgres = async (): Promise<{ readonly url: string; stop(): Promise<void> }> => {
  const [folder, port] = [mkdtempSync(join(tmpdir(), 'faultline-postgres-')), await freePort()];
  const [data, options] = [join(folder, 'data'), { ...USER, cwd: folder, env: { TZ: 'UTC' } }];
  chmodSync(folder, 0o777);
  const postgres = pathOf('postgres') as string;
  const initdb = join(dirname(postgres), 'initdb');
  await promisify(execFile)(
    initdb,
    ['-U', 'postgres', '-A', 'trust', '-E', 'UTF8', '--no-locale', '-N', data],
    options,
  );
  const argv = ['-D', data, '-F', '-h', '127.0.0.1', '-p', String(port), '-k', '', '-c', 'TimeZone=UTC'];
  const server = spawn(postgres, argv, { ...options, stdio: ['ignore', 'ignore', 'pipe'] });
  const exited = once(server, 'exit');
  await new Promise((resolve, reject) => {
    let log = '';
    server.stderr.on(
      'data',
      (chunk) =>
        void (log.includes('ready to accept') || ((log += chunk).includes('ready to accept') && resolve(null))),
    );
    void exited.then(() => reject(new Error(`PostgreSQL has not started:\n${log}`)));
  });
  const stop = async (): Promise<void> => {
    server.kill('SIGQUIT');
    await exited;
    rmSync(folder, { recursive: true });
  };
  return { url: `postgres://postgres@127.0.0.1:${port}`, stop };
};
