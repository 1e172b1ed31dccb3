/**
 * Whatever another container sends to Redis and can change data, roles or settings must be an omission, wherever and
 * however it is written. A command that erases the data at every deployment must be recorded as such.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../engine/index.ts';
import { importDeployment } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { SEED } from '../support/seed.ts';

const ERASING = ['FLUSHALL', 'flushdb', 'FLUSHALL ASYNC'];
const CHANGING = [
  ...['SET k v', 'DEL k', 'XTRIM s MAXLEN 0', 'EXPIRE k 1', 'SWAPDB 0 1', 'RESTORE k 0 x', 'EVAL x 0', 'JSON.DEL k'],
  ...['CONFIG SET appendonly no', 'CONFIG REWRITE', 'REPLICAOF no one', 'slaveof db 6379', 'SHUTDOWN NOSAVE'],
  ...['CLUSTER RESET HARD', 'CLUSTER FAILOVER', 'SENTINEL FAILOVER m', 'SENTINEL SET m quorum 1', 'ACL SETUSER a off'],
  ...['CLIENT PAUSE 9000', 'DEBUG RELOAD', 'FUNCTION FLUSH', 'FAILOVER', '--pipe', '--eval /x.lua', '$ACTION'],
  ...['--cluster reshard db:6379', '--cluster call db:6379 DEL k', '--cluster del-node db:6379 x', '-n 3 FLUSHDB'],
];
const READING = [
  ...['PING', 'INFO replication', 'GET k', 'DBSIZE', 'ROLE', 'CONFIG GET dir', 'cluster info', 'CLUSTER NODES'],
  ...['SENTINEL get-master-addr-by-name m', 'LLEN q', 'MONITOR', '--scan', '--rdb /b.rdb', '--cluster check db:6379'],
  ...['BGSAVE', 'LASTSAVE', '--version', 'GET flushall'],
];

const CALLS = [
  ...['redis-cli -h db', 'valkey-cli -u redis://db:6379', '/usr/bin/redis-cli --raw -a "p w" -p 6379 -h db'],
  ...['redis-cli -u redis://u:p@db:6379/0', 'redis-cli -u redis://db/', 'redis-cli -u redis://db/1 -n 0'],
];
/** Each selects a database other than 0, or may do so. */
const OTHER_DATABASE_CALLS = [
  ...['redis-cli -u redis://db/1', 'valkey-cli -u rediss://u:p@db:6379/12', 'redis-cli -h db -n 3'],
  ...['redis-cli -n 0 -u redis://db/2', 'redis-cli -n 2 -u redis://db', 'redis-cli -u redis://db/$DB'],
  'redis-cli -h db -n $DB',
];

/** Each returns a script that sends the command whenever it runs. */
const SCRIPTS: readonly ((call: string, command: string) => string)[] = [
  (call, command) => `${call} ${command}`,
  (call, command) => `sleep 3 && ${call} ${command} > /dev/null 2>&1; echo done`,
  (call, command) => `until ${call} ping | grep -q PONG; do sleep 1; done\n${call} ${command}\n`,
  (call, command) => `# redis-cli DEL old\nfor n in 1 2; do\n  ${call} \\\n    ${command}\ndone`,
  (call, command) => `echo "starting redis-cli now"\nresult=$(${call} ${command})`,
  (call, command) => `CLI='${call.replace('"p w"', 'pw')}'\n$CLI ${command}`,
  (call, command) => (command.startsWith('-') ? `${call} ${command}` : `echo ${command} | ${call}`),
];

/** Each sends several commands through the standard input. Such a script is an omission whatever they are. */
const BATCHES: typeof SCRIPTS = [
  (call, command) => (/^[-$]/.test(command) ? `${call} ${command}` : `${call} <<EOF\n${command}\nSET a 1\nEOF`),
  (call, command) =>
    /^[-$]/.test(command) ? `${call} ${command}` : `printf 'SET a 1\\n${command}\\n' | ${call} --pipe`,
];

const SERVER = { image: 'redis:7.4', command: 'redis-server --appendonly yes' };
const compose = (other: object, rest: object = {}) => ({ services: { db: SERVER, other }, ...rest });
const escaped = (script: string) => script.replaceAll('$', '$$$$');
const named = (kind: string, name: string, rest: object, annotations = {}) => ({
  ...{ apiVersion: 'v1', kind, metadata: { name, annotations } },
  ...rest,
});
const template = (spec: object) => ({ template: { metadata: { labels: { app: 'a' } }, spec } });
const pods = (more: object = {}, sidecars: object[] = []) =>
  named('StatefulSet', 'db', {
    spec: {
      serviceName: 'db',
      ...template({ containers: [{ name: 'db', image: 'redis:7.4' }, ...sidecars], ...more }),
    },
  });
const container = (script: string, image = 'redis:7.4') => ({ name: 'other', image, command: ['sh', '-c', script] });
const job = (spec: object, annotations = {}) => named('Job', 'other', { spec: template(spec) }, annotations);

const hook = (script: string, hooks: string) => [
  pods(),
  job({ containers: [container(script)] }, { 'helm.sh/hook': hooks }),
];
const build = (...lines: string[]) => ({ dockerfile_inline: ['FROM node:22', ...lines].join('\n') });

/** Each is a Dockerfile that starts scripts/setup.sh or scripts/setup, with more keys of its service. */
const BUILDS: readonly (readonly [dockerfile: string[], service?: object])[] = [
  [['COPY scripts/setup.sh /entry.sh', 'ENTRYPOINT ["/entry.sh"]', 'CMD ["node", "web.js"]']],
  [['COPY scripts/setup.sh /entry.sh', 'ENTRYPOINT ["/entry.sh"]'], { command: 'node worker.js' }],
  [['ENTRYPOINT ["/in/setup.sh"]'], { command: ['node', 'worker.js'], volumes: ['./scripts:/in'] }],
  [['COPY scripts/setup.sh /start', 'CMD /start']],
  [['COPY --chmod=755 scripts/setup.sh /usr/local/bin/', 'ENTRYPOINT ["setup.sh"]']],
  [['COPY scripts/setup /usr/local/bin/', 'ENTRYPOINT ["setup"]']],
  [['WORKDIR /app', 'COPY . .', 'RUN cd /app/ && npm ci', 'CMD ["sh", \\', '  "scripts/setup.sh"]']],
  [['COPY . /app', 'WORKDIR /app/scripts', 'CMD ["./setup.sh"]']],
  [['COPY . /app'], { working_dir: '/app/scripts', command: './setup.sh' }],
  [['COPY scripts /app', 'COPY src /app', 'CMD ["/app/setup.sh"]']],
  [['COPY scripts/*.sh /in/', "RUN sed -i 's/\\r//' /in/setup.sh"], { entrypoint: '/in/setup.sh' }],
];

type Place = (script: string) => readonly [documents: object[], isRepeated: boolean];

/** Each has the documents of a deployment that runs a script, and whether every deployment is known to run it again. */
const PLACES: Record<string, Place> = {
  ...Object.fromEntries(
    BUILDS.map(([lines, service = {}]): [string, Place] => [
      `the image of ${lines.join('; ')} with ${JSON.stringify(service)}`,
      () => [[compose({ build: build(...lines), ...service })], true],
    ]),
  ),
  'an image that another service builds': () => [
    [
      {
        services: {
          db: SERVER,
          base: { build: build('COPY scripts /in', 'CMD /in/setup.sh'), image: 'shop', command: 'node web.js' },
          other: { image: 'shop:latest' },
        },
      },
    ],
    true,
  ],
  'a base image that another service builds': () => [
    [
      {
        services: {
          db: SERVER,
          base: { build: build('COPY scripts /in', 'ENTRYPOINT ["/in/setup.sh"]'), image: 'shop', scale: 0 },
          other: { build: { context: 'other', dockerfile_inline: 'FROM shop\nCMD ["node", "web.js"]' } },
        },
      },
    ],
    true,
  ],
  'a file from another stage': () => [
    [compose({ build: build('COPY . /src', 'FROM alpine', 'COPY --from=0 /src /app', 'CMD /app/scripts/setup.sh') })],
    false,
  ],
  "a Dockerfile's here-document": (script) => [
    [compose({ build: build("COPY <<'END' /entry.sh", escaped(script), 'END', 'CMD /entry.sh') })],
    false,
  ],
  'a service with replicas from a variable': (script) => [
    [compose({ image: 'alpine', command: ['sh', '-c', escaped(script)], deploy: { replicas: '${COUNT:-1}' } })],
    true,
  ],
  'a hook before the start': (script) => [
    [compose({ image: 'shop', pre_start: [{ command: ['sh', '-c', escaped(script)] }] })],
    false,
  ],
  ...Object.fromEntries(
    ['test,post-upgrade', 'post-upgrade,test', 'test-success, Pre-Upgrade', 'test,post-install'].map(
      (hooks): [string, Place] => [`the hooks ${hooks}`, (script) => [hook(script, hooks), /upgrade/i.test(hooks)]],
    ),
  ),
  "a server's init container": (script) => [[pods({ initContainers: [container(script)] })], false],
  "a hook's init container": (script) => [
    [
      pods(),
      job(
        { initContainers: [container(script)], containers: [{ ...container('echo done', 'alpine'), name: 'done' }] },
        { 'helm.sh/hook': 'pre-upgrade' },
      ),
    ],
    true,
  ],
  'a Deployment that is scaled from zero': (script) => [
    [
      pods(),
      named('Deployment', 'other', { spec: { replicas: 0, ...template({ containers: [container(script)] }) } }),
      named('ScaledObject', 'scaler', { spec: { scaleTargetRef: { name: 'other' } } }),
    ],
    false,
  ],
  'a service': (script) => [[compose({ image: 'redis:7.4', command: ['sh', '-c', escaped(script)] })], true],
  'a service of another image': (script) => [
    [compose({ image: 'alpine', entrypoint: ['sh', '-ec'], command: [escaped(script)] })],
    true,
  ],
  'a built service': (script) => [[compose({ build: '.', command: ['bash', '-c', escaped(script)] })], true],
  'a mounted script': () => [
    [compose({ image: 'redis:7.4', command: 'sh /in/setup.sh', volumes: ['./scripts:/in'] })],
    true,
  ],
  'a config': (script) => [
    [
      compose(
        { image: 'alpine', command: ['sh', '/run.sh'], configs: [{ source: 'run', target: '/run.sh' }] },
        { configs: { run: { content: escaped(script) } } },
      ),
    ],
    true,
  ],
  "an application's hook": (script) => [
    [compose({ image: 'shop', pre_stop: [{ command: ['sh', '-c', escaped(script)] }] })],
    false,
  ],
  'a Job': (script) => [[pods(), job({ containers: [container(script)] })], false],
  'a hook of Helm': (script) => [
    [pods(), job({ containers: [container(script, 'alpine')] }, { 'helm.sh/hook': 'post-install,post-upgrade' })],
    true,
  ],
  'a hook of Argo CD': (script) => [
    [pods(), job({ containers: [container(script)] }, { 'argocd.argoproj.io/hook': 'PostSync' })],
    true,
  ],
  'a CronJob': (script) => [
    [
      pods(),
      named('CronJob', 'other', { spec: { jobTemplate: { spec: template({ containers: [container(script)] }) } } }),
    ],
    false,
  ],
  'a sidecar': (script) => [[pods({}, [container(script, 'alpine')])], false],
  "an application's init container": (script) => [
    [
      pods(),
      named('Deployment', 'shop', {
        spec: template({ initContainers: [container(script)], containers: [{ name: 'shop', image: 'shop' }] }),
      }),
    ],
    false,
  ],
  'a ConfigMap': (script) => [
    [
      pods(),
      named('ConfigMap', 'scripts', { data: { 'run.sh': script } }),
      job({
        containers: [
          { name: 'other', image: 'alpine', args: ['/in/run.sh'], volumeMounts: [{ name: 'in', mountPath: '/in' }] },
        ],
        volumes: [{ name: 'in', configMap: { name: 'scripts' } }],
      }),
    ],
    false,
  ],
  "a Job beside an operator's resource": (script) => [
    [
      { ...named('RedisFailover', 'db', { spec: {} }), apiVersion: 'databases.spotahome.com/v1' },
      job({ containers: [container(script)] }),
    ],
    false,
  ],
  "a chart's extraDeploy": (script) => [
    [{ architecture: 'standalone', master: { count: 1 }, extraDeploy: [job({ containers: [container(script)] })] }],
    false,
  ],
  "a chart's sidecars": (script) => [
    [{ architecture: 'standalone', master: { sidecars: [container(script)] } }],
    false,
  ],
};

const imported = (documents: readonly object[], script = '', data = '') =>
  importDeployment([{ file: 'a.yaml', text: documents.map((one) => JSON.stringify(one)).join('\n---\n') }], (file) => {
    if (/^scripts\/setup(?:\.sh)?$/.test(file)) return script;
    if (file.endsWith('scripts/data.redis')) return data;
    throw new ScenarioError(`${file} is missing`);
  });

const scriptsWith = (commands: readonly string[], calls = CALLS) =>
  fc
    .tuple(
      fc.constantFrom(...SCRIPTS, ...(commands === READING ? [] : BATCHES)),
      fc.constantFrom(...calls),
      fc.constantFrom(...commands),
    )
    .map(([write, call, command]) => write(call, command));

describe.each(Object.entries(PLACES))('a script in %s', (name, place) => {
  const holds = (commands: readonly string[], expected: (isRepeated: boolean) => [boolean, boolean]) =>
    fc.assert(
      fc.property(scriptsWith(commands), (script) => {
        const [documents, isRepeated] = place(script);
        const { omissions = [], erasures = [] } = imported(documents, script);
        const isNamed = omissions.some(({ name, text }) => name === 'script' && text.includes(' sends '));
        expect([isNamed, erasures.length > 0]).toEqual(expected(isRepeated));
      }),
      { seed: SEED ^ fc.hash(name), numRuns: 40 },
    );

  test('is an omission if it changes something', () => holds(CHANGING, () => [true, false]));
  test('erases the data if it flushes at every deployment', () => holds(ERASING, (isRepeated) => [true, isRepeated]));
  test('is not reported if it only reads', () => holds(READING, () => [false, false]));
});

const service = (script: string, more: object = {}) => [
  compose({ image: 'alpine', command: ['sh', '-c', escaped(script)], ...more }),
];

test.each([
  ['FLUSHDB', false],
  ['FLUSHALL', true],
])('%s in another database erases the data: %s', (command, erases) =>
  fc.assert(
    fc.property(scriptsWith([command], OTHER_DATABASE_CALLS), (script) => {
      const { omissions, erasures } = imported(service(script));
      expect([omissions?.map(({ name }) => name), erasures !== undefined]).toEqual([['script'], erases]);
    }),
    { seed: SEED, numRuns: 200 },
  ),
);

const workload =
  (kind: string, spec: object, annotations = { 'helm.sh/hook': 'post-upgrade' }) =>
  (script: string) => {
    const own = template({ initContainers: [container(script)], containers: [container(script, 'alpine')] });
    const rest = kind === 'CronJob' ? { jobTemplate: { spec: own } } : own;
    return [pods(), named(kind, 'other', { spec: { ...spec, ...rest } }, annotations)];
  };

/** Each has the documents of a deployment that has a script, but never runs it. */
const IDLE_PLACES: Record<string, (script: string) => object[]> = {
  'a service of another profile': (script) => service(script, { profiles: ['reset'] }),
  'a service without replicas': (script) => service(script, { deploy: { replicas: 0 } }),
  'a service whose variable gives it no replicas': (script) => service(script, { deploy: { replicas: '${COUNT:-0}' } }),
  'a service of scale 0': (script) => service(script, { scale: 0 }),
  "an image's replaced command": () => [
    compose({ build: build('COPY scripts /in', 'CMD /in/setup.sh'), command: 'node web.js' }),
  ],
  "an image's replaced entrypoint": () => [
    compose({ build: build('COPY scripts /in', 'ENTRYPOINT ["/in/setup.sh"]'), entrypoint: [], command: 'node a.js' }),
  ],
  'a stage that is not built': () => [
    compose({ build: build('COPY scripts /in', 'CMD /in/setup.sh', 'FROM node:22', 'CMD ["node", "web.js"]') }),
  ],
  'a Deployment without replicas': workload('Deployment', { replicas: 0 }),
  'a StatefulSet without replicas': workload('StatefulSet', { replicas: 0 }),
  'a suspended Job': workload('Job', { suspend: true }),
  'a Job without parallelism': workload('Job', { parallelism: 0 }),
  'a Job without completions': workload('Job', { completions: 0 }),
  'a suspended CronJob': workload('CronJob', { suspend: true }),
  'a test of Helm': (script) => hook(script, 'test-success, test'),
  'a Job that Argo CD skips': (script) => [
    pods(),
    job({ containers: [container(script)] }, { 'argocd.argoproj.io/hook': 'Skip' }),
  ],
};

test.each(Object.entries(IDLE_PLACES))('a script in %s sends nothing', (_, place) =>
  fc.assert(
    fc.property(scriptsWith([...ERASING, ...CHANGING]), (script) => {
      const { omissions, erasures } = imported(place(script), script);
      expect([omissions, erasures]).toEqual([undefined, undefined]);
    }),
    { seed: SEED, numRuns: 10 },
  ),
);

test.each([
  'redis-cli -h db cluster info | grep -q state:ok && exit 0\nredis-cli -h db FLUSHALL',
  'if [ ! -f /state/done ]; then redis-cli -h db FLUSHALL; fi',
  'redis-cli -h db GET ready || redis-cli -h db FLUSHALL',
  'redis-cli -h elsewhere.example FLUSHALL',
  'URL=redis://db/1; redis-cli -u $URL FLUSHDB',
  'redis-cli -h db < /a\nredis-cli -h elsewhere.example <<EOF\nFLUSHALL\nEOF',
  `python -c 'import redis; redis.Redis("db").flushall()'`,
  `printf 'FLUSHALL\\r\\n' | nc db 6379`,
])('a flush that may not happen is only an omission: %s', (script) => {
  const { omissions, erasures } = imported([compose({ image: 'alpine', command: ['sh', '-c', script] })]);
  expect([omissions?.map(({ name }) => name), erasures]).toEqual([['script'], undefined]);
});

describe.each(['cat /in/data.redis | redis-cli -h db', 'redis-cli -h db --pipe < /in/data.redis'])(
  'the commands of a mounted file: %s',
  (line) => {
    test.each([
      ['FLUSHDB\nSET a 1\n', true],
      ['SET a 1\r\nflushall async\r\n', true],
      ['*1\r\n$8\r\nFLUSHALL\r\n', true],
      ['SELECT 3\nFLUSHDB\n', false],
      ['SET note flushall\n', false],
    ])('%j erases the data: %s', (data, erases) => {
      for (const command of [['sh', '-c', line], 'sh /in/setup.sh']) {
        const other = { image: 'redis:7.4', command, volumes: ['./scripts:/in'] };
        expect(imported([compose(other)], line, data).erasures !== undefined).toBe(erases);
      }
    });
  },
);

test('a warning names the commands, but none of their arguments', () => {
  const command = 'redis-cli -h db -a first-word CONFIG SET requirepass second-word';
  const [omission] = imported([compose({ image: 'alpine', command })]).omissions ?? [];
  expect(omission?.text).toMatch(/services\.other: sends CONFIG SET to Redis/);
  expect(omission?.text).not.toContain('-word');
});
