/**
 * One small HTTP service for each client library that `faultline sweep` has advice for. Each request runs INCR.
 *
 * In the files of `services`, the lines between `BEGIN client` and `END client` create a client that waits too long.
 */
import { execFile, spawnSync } from 'node:child_process';
import { cpSync, mkdtempDisposableSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import type { SweepReport } from '../../scenarios/cli/documents/sweepDocument.ts';
import { PYTHON_BIN } from './examples.ts';
import { COMMAND } from './programs.ts';

type Words = readonly [string, ...string[]];

/** Whether a service also subscribes to a channel, and whether it then follows the advice. */
export type Subscriber = 'none' | 'waits' | 'advised';

export interface CountingService {
  readonly library: string;
  readonly file: URL;
  /** A command that succeeds if the language and the library are installed. */
  readonly probe: Words;
  /** The commands that lint and build it, in its folder. */
  readonly steps: readonly Words[];
  readonly command: (subscriber: Subscriber) => Words;
}

const PYTHON = join(PYTHON_BIN, 'python');
const CLASS_PATH = ['.', 'target/dependency/*'].join(delimiter);

const inJava = (library: string): CountingService => ({
  library,
  file: new URL(`${library}Counter.java`, new URL('./services/java/', import.meta.url)),
  probe: ['mvn', '--version'],
  steps: [
    ['mvn', '-B', '-q', 'dependency:copy-dependencies'],
    ['javac', '-Xlint', '-Werror', '-cp', CLASS_PATH, 'Counter.java', `${library}Counter.java`],
  ],
  command: (subscriber) => ['java', '-XX:TieredStopAtLevel=1', '-cp', CLASS_PATH, `${library}Counter`, subscriber],
});

const inNode = (library: string, file: URL): CountingService => ({
  library,
  file,
  probe: [process.execPath, '--version'],
  steps: [],
  command: (subscriber) => [process.execPath, basename(file.pathname), subscriber, library],
});

export const COUNTING_SERVICES: readonly CountingService[] = [
  {
    library: 'redis-py',
    file: new URL('./services/python/counter.py', import.meta.url),
    probe: [PYTHON, '-c', 'import redis'],
    steps: [],
    command: (subscriber) => [PYTHON, 'counter.py', subscriber],
  },
  {
    library: 'redis-rb',
    file: new URL('./services/ruby/counter.rb', import.meta.url),
    probe: ['ruby', '-rredis', '-rwebrick', '-e', ''],
    steps: [['ruby', '-wc', 'counter.rb']],
    command: (subscriber) => ['ruby', 'counter.rb', subscriber],
  },
  {
    library: 'phpredis',
    file: new URL('./services/php/counter.php', import.meta.url),
    probe: ['php', '--ri', 'redis'],
    steps: [['php', '-l', 'counter.php']],
    command: (subscriber) => ['sh', '-c', `php counter.php ${subscriber} & exec php -S 127.0.0.1:{port} counter.php`],
  },
  {
    library: 'go-redis',
    file: new URL('./services/go/counter.go', import.meta.url),
    probe: ['go', 'version'],
    steps: [
      ['gofmt', '-d', '.'],
      ['go', 'vet'],
      ['go', 'build', '-o', 'counter'],
    ],
    command: (subscriber) => ['./counter', subscriber],
  },
  inJava('Jedis'),
  inJava('Lettuce'),
  inNode('ioredis', new URL('./services/node/ioredis.mjs', import.meta.url)),
  inNode('iovalkey', new URL('./services/node/ioredis.mjs', import.meta.url)),
  inNode('node-redis', new URL('./services/node/nodeRedis.mjs', import.meta.url)),
];

export const isInstalled = ({ probe: [program, ...words] }: CountingService): boolean =>
  spawnSync(program, words).status === 0;

export const sourceOf = ({ file }: CountingService): string => readFileSync(file, 'utf8');

/** Returns the service's source with this code in place of its own client. */
export const withClient = (service: CountingService, code: readonly string[]): string =>
  sourceOf(service).replace(/^([ \t]*)\S+ BEGIN client\n[^]*? END client\n/m, (_, indent: string) =>
    code.map((line) => `${indent}${line}\n`).join(''),
  );

export interface ServiceVariant {
  readonly source: string;
  readonly subscriber: Subscriber;
}

/** Builds a variant of the service in a copy of its folder, and sweeps it on the target `managed`. */
export const sweepService = async (
  service: CountingService,
  { source, subscriber }: ServiceVariant,
  flags: readonly string[],
): Promise<SweepReport> => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-service-'));
  const cwd = join(folder.path, 'service');
  cpSync(new URL('.', service.file), cwd, { recursive: true });
  writeFileSync(join(cwd, basename(service.file.pathname)), source);
  symlinkSync(join(packageRoot(), 'node_modules'), join(folder.path, 'node_modules'));
  for (const [program, ...words] of service.steps) await promisify(execFile)(program, words, { cwd });
  const words = ['sweep', 'managed', '--url', 'http://127.0.0.1:{port}/', '--json', '--jobs', '2', ...flags];
  const json = await new Promise<string>((resolve, reject) => {
    execFile(process.execPath, [COMMAND, ...words, '--', ...service.command(subscriber)], { cwd }, (error, out) =>
      error === null || error.code === 1 ? resolve(out) : reject(error),
    );
  });
  return JSON.parse(json) as SweepReport;
};
