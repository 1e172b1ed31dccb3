/**
 * One small HTTP service for each client library that `faultline sweep` has advice for. Each request runs INCR.
 *
 * In the files of `services`, the lines between `BEGIN client` and `END client` create a client that waits too long.
 */
import { execFile, spawnSync } from 'node:child_process';
import { cpSync, mkdtempDisposableSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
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
  /** Its path in `services`. */
  readonly file: string;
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
  file: `java/${library}Counter.java`,
  probe: ['mvn', '--version'],
  steps: [
    ['mvn', '-B', '-q', 'dependency:copy-dependencies'],
    ['javac', '-Xlint', '-Werror', '-cp', CLASS_PATH, 'Counter.java', `${library}Counter.java`],
  ],
  command: (subscriber) => ['java', '-XX:TieredStopAtLevel=1', '-cp', CLASS_PATH, `${library}Counter`, subscriber],
});

const inNode = (library: string, file: string): CountingService => ({
  library,
  file: `node/${file}`,
  probe: [process.execPath, '--version'],
  steps: [],
  command: (subscriber) => [process.execPath, file, subscriber, library],
});

export const COUNTING_SERVICES: readonly CountingService[] = [
  {
    library: 'redis-py',
    file: 'python/counter.py',
    probe: [PYTHON, '-c', 'import redis'],
    steps: [],
    command: (subscriber) => [PYTHON, 'counter.py', subscriber],
  },
  {
    library: 'redis-rb',
    file: 'ruby/counter.rb',
    probe: ['ruby', '-rredis', '-rwebrick', '-e', ''],
    steps: [['ruby', '-wc', 'counter.rb']],
    command: (subscriber) => ['ruby', 'counter.rb', subscriber],
  },
  {
    library: 'phpredis',
    file: 'php/counter.php',
    probe: ['php', '--ri', 'redis'],
    steps: [['php', '-l', 'counter.php']],
    command: (subscriber) => ['sh', '-c', `php counter.php ${subscriber} & exec php -S 127.0.0.1:{port} counter.php`],
  },
  {
    library: 'go-redis',
    file: 'go/counter.go',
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
  inNode('ioredis', 'ioredis.mjs'),
  inNode('iovalkey', 'ioredis.mjs'),
  inNode('node-redis', 'nodeRedis.mjs'),
];

export const isInstalled = ({ probe: [program, ...words] }: CountingService): boolean =>
  spawnSync(program, words).status === 0;

const pathOf = ({ file }: CountingService): string => join(packageRoot(), 'test/support/services', file);

export const sourceOf = (service: CountingService): string => readFileSync(pathOf(service), 'utf8');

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
  const cwd = join(folder.path, dirname(service.file));
  cpSync(dirname(pathOf(service)), cwd, { recursive: true });
  writeFileSync(join(folder.path, service.file), source);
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
