/**
 * Executes the rollout steps that `check` prints on real servers while ioredis writes. Processes stand in for
 * containers; `docker-compose config` decides which of them a printed command replaces, and with what.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { applyPatch, parsePatch } from 'diff';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { VersionName } from '../../engine/versions.ts';
import {
  type CheckDeploymentOptions,
  type DeploymentCheck,
  loadDeployment,
} from '../../scenarios/check/checkDeployment.ts';
import { checkDeployment } from '../../scenarios/check/checkHere.ts';
import { changeOf } from '../../scenarios/check/findings/deploymentChange.ts';
import type { Rollout } from '../../scenarios/check/findings/finding.ts';
import { platformOf } from '../../scenarios/check/findings/platform.ts';
import { proceduresOf } from '../../scenarios/check/findings/procedures.ts';
import { instructionOf } from '../../scenarios/check/findings/steps.ts';
import { type DeploymentFile, noOtherFiles } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Fix } from '../../sim/inputs/importers/fix/fix.ts';
import { SourceTexts } from '../../sim/inputs/importers/secrets/sourceTexts.ts';
import { renderMessage } from '../../sim/base/text/phrase.ts';
import type { Texts } from '../support/deploymentTexts.ts';
import { startServerProcess, withServers } from '../support/redisServer.ts';
import { type Definition, definedByCompose, definedByFiles, hasCompose } from '../support/rollout/definitions.ts';
import { type RolloutEnvironment, followSteps } from '../support/rollout/followSteps.ts';
import { RolloutServers, forAll, until } from '../support/rollout/rolloutServers.ts';
import { RolloutWriter, WRITTEN_KEY } from '../support/rollout/rolloutWriter.ts';
import { REAL_VERSIONS, requireVersions } from '../support/versionPrograms.ts';
import { reportMissing } from '../support/requireTool.ts';
import { IS_NIGHTLY, fewerInCi } from '../support/tiers.ts';
import { withFixes } from '../../sim/inputs/importers/fix/withFix.ts';

/** A deployment under test. Its primary is `main`, which sentinels monitor as `shop`. */
interface Given {
  readonly files: Texts;
  readonly options: CheckDeploymentOptions;
  /** The server version. The default is Redis 7.0. */
  readonly version?: VersionName;
  /** The Compose command that the user runs, and its environment. Absent for plain configuration files. */
  readonly compose?: { readonly invocation: string; readonly environment?: Texts };
}

const PAIR = ['main', 'copy1'];
const TRIO = [...PAIR, 'copy2'];
const SENTINELS = ['s1', 's2', 's3'];

const confFiles = (nodes: readonly string[], lines: string, sentinels: readonly string[] = []): Texts => {
  const ofNode = (name: string): string =>
    `protected-mode no\n${lines}\n${name === 'main' ? '' : 'replicaof main 6379\n'}`;
  // down-after-milliseconds keeps its default, so that `check` reports a finding for it.
  const ofSentinel = `sentinel resolve-hostnames yes\nsentinel monitor shop main 6379 2\nsentinel failover-timeout shop 20000\n`;
  return Object.fromEntries([
    ...nodes.map((name) => [`${name}.conf`, ofNode(name)]),
    ...sentinels.map((name) => [`${name}.conf`, ofSentinel]),
  ]);
};

/** Builds a Compose deployment whose data nodes have only the anonymous volume of their image. */
const composeFile = (
  image: string,
  nodes: readonly string[],
  options: string,
  sentinels: readonly string[] = [],
): Pick<Given, 'files' | 'compose'> => {
  const service = (name: string, lines: string): string =>
    `  ${name}:\n    restart: always\n    dns_opt: ['ndots:1']\n    dns_search: .\n${lines}\n`;
  const ofNode = (name: string): string => `    image: ${image}
    command: redis-server ${options}${name === 'main' ? '' : ' --replicaof main 6379'}`;
  const ofSentinel = (name: string): string => `    image: bitnami/redis-sentinel:7.0
    volumes: ['${name}:/bitnami']
    environment:
      REDIS_MASTER_SET: shop
      REDIS_MASTER_HOST: main
      REDIS_SENTINEL_QUORUM: '1'
      REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS: '5000'
      REDIS_SENTINEL_FAILOVER_TIMEOUT: '20000'`;
  const text = [
    'services:\n',
    ...nodes.map((name) => service(name, ofNode(name))),
    ...sentinels.map((name) => service(name, ofSentinel(name))),
    ...(sentinels.length === 0 ? [] : ['volumes:\n', ...sentinels.map((name) => `  ${name}: {}\n`)]),
  ].join('');
  return { files: { 'compose.yaml': text }, compose: { invocation: 'docker compose' } };
};

const SIZED: CheckDeploymentOptions = { size: { data: '200MB', writeRate: '1MB/s' }, cache: true };

const COMPOSE = {
  /** A Compose project in which every file, profile and variable affects what is deployed. */
  layered: {
    files: {
      'deploy/base.yaml': `services:
  main:
    image: redis:7.0
  copy1:
    image: redis:7.0
    command: redis-server --replicaof main 6379 --appendonly yes
    profiles: [copies]
  spare:
    image: redis:7.0
    profiles: [debug]
`,
      'deploy/prod eu.yaml': `services:
  main:
    command: redis-server --appendonly yes --save \${SAVE:-1 1} --maxclients \${CLIENTS:-100}
    volumes: ['\${DISK:-scratch}:/data']
    environment: { API_TOKEN: '\${API_TOKEN:-none}' }
volumes: { scratch: {}, fast: {} }
`,
    },
    options: {
      profiles: ['copies'],
      variables: { SAVE: '900 1', DISK: 'fast', CLIENTS: '500', API_TOKEN: 'not-to-be-shown' },
      inherited: ['CLIENTS'],
    },
    compose: {
      invocation: "SAVE='900 1' DISK=fast docker compose -f deploy/base.yaml -f 'deploy/prod eu.yaml' --profile copies",
      environment: { CLIENTS: '500', API_TOKEN: 'not-to-be-shown' },
    },
  },
  snapshots: { ...composeFile('redis:7.0', PAIR, '--save 3600 1'), options: {} },
  busy: { ...composeFile('redis:7.0', PAIR, '--appendonly yes'), options: SIZED },
  withoutVolume: {
    ...composeFile('valkey/valkey:9.0', TRIO, '--appendonly yes', SENTINELS),
    options: {},
    version: 'valkey-9',
  },
} as const satisfies Record<string, Given>;

const inMemory = (version: VersionName): Given => ({
  files: confFiles(TRIO, 'save ""', SENTINELS),
  options: { as: version },
  version,
});

const CONF = {
  snapshots: { files: confFiles(PAIR, 'save 3600 1'), options: { fix: true, require: 'rpo<=1s' } },
  busy: { files: confFiles(PAIR, 'appendonly yes'), options: SIZED },
  durable: { files: confFiles(TRIO, 'appendonly yes', SENTINELS), options: {} },
} as const satisfies Record<string, Given>;

/** A rollout, and the files that it deploys. */
interface Advice extends Pick<Rollout, 'hazard' | 'steps' | 'evidence'> {
  readonly changed: Texts;
}

const filesOf = ({ files, compose }: Given): readonly DeploymentFile[] =>
  Object.entries(files).map(([file, text], index) => ({
    file,
    text,
    ...(compose !== undefined && index > 0 ? { isChange: true } : {}),
  }));

const textsOf = (files: readonly DeploymentFile[]): Texts =>
  Object.fromEntries(files.map(({ file, text }) => [file, text]));

type Adviser = (given: Given, check: DeploymentCheck) => Advice;

const ofFinding =
  (id: string): Adviser =>
  ({ files }, { findings }) => {
    const { rollout, diff } = findings.find((finding) => finding.id === id)?.mend ?? {};
    if (rollout === undefined || diff === undefined) throw new Error(`${id} has no rollout`);
    const changed = { ...files };
    for (const patch of parsePatch(diff)) {
      const file = patch.newFileName?.slice('b/'.length) ?? '';
      changed[file] = applyPatch(files[file] ?? '', patch) || expect.fail(`the diff does not apply to ${file}`);
    }
    return { ...rollout, changed };
  };

const ofAllFixes: Adviser = (_given, { fixed }) => {
  if (fixed === null) throw new Error('nothing was fixed');
  return { ...fixed.rollout, changed: textsOf(fixed.deployment.files) };
};

/**
 * Builds the rollout that stops all writers, a last resort that `check` never chooses for these small deployments. Its
 * downtime is zero, because only running writers count.
 */
const withWritersStopped: Adviser = (given, { topology }) => {
  const [files, fixes] = [filesOf(given), [{ kind: 'appendOnly' }] satisfies Fix[]];
  const fixed =
    withFixes({ deployment: { files, place: null }, topology }, fixes, (deployment) =>
      loadDeployment(deployment, given.options),
    ) ?? expect.fail('the fix is impossible');
  const change = changeOf(topology, fixed.topology);
  const platform = platformOf(files, topology, given.options, new SourceTexts(files, noOtherFiles).redactor(topology));
  const procedure = proceduresOf(change, fixes, null).find((steps) => steps.some(({ kind }) => kind === 'stopWriters'));
  const steps = (procedure ?? []).map((step) => renderMessage(instructionOf(step, change, platform)));
  return { steps, hazard: null, evidence: '0.0 s of downtime', changed: textsOf(fixed.deployment.files) };
};

/** A pattern for the steps of each procedure, so that a test notices if `check` chooses another procedure. */
const PROCEDURES = {
  direct: /^(?:Run .*docker compose|Restart|Stop \S+,) .*$/,
  'settings at run time': /^Run CONFIG SET .*\nDeploy the changed files at the next planned restart.*$/,
  'CONFIG SET appendonly first': /^Run CONFIG SET appendonly .*\n(?:Run docker compose|Restart|Stop \S+,) .*$/,
  'SENTINEL SET first': /^Run SENTINEL SET .*\n(?:Run docker compose|Restart|Stop \S+,) .*$/,
  'in stages, with a failback': /SENTINEL FAILOVER .* SENTINEL FAILOVER /s,
  'with the writers stopped': /^Stop all clients that write/m,
} as const;

interface Case {
  readonly procedure: keyof typeof PROCEDURES;
  readonly given: Given;
  readonly advice: Adviser;
  /** The expected settings after the rollout: in CONFIG GET of each data node, and SENTINEL MASTER of each sentinel. */
  readonly nodes?: Readonly<Record<string, RegExp>>;
  readonly sentinels?: Readonly<Record<string, RegExp>>;
}

const AOF = { appendonly: /^yes$/ };
const FENCED = { 'min-replicas-to-write': /^1$/ };
const BACKLOG = { 'repl-backlog-size': new RegExp(`^${60 * 1024 * 1024}$`) };
const DOWN_AFTER = { 'down-after-milliseconds': /^5000$/ };

/** All rollout cases, slowest first. */
const ALL_CASES: readonly Case[] = [
  ...fewerInCi([...new Set(['redis-7.0', ...REAL_VERSIONS] as const)]).map((version): Case => ({
    procedure: 'in stages, with a failback',
    given: inMemory(version),
    advice: ofFinding('min-replicas-unset'),
    nodes: FENCED,
  })),
  {
    procedure: 'in stages, with a failback',
    given: COMPOSE.withoutVolume,
    advice: ofFinding('no-volume'),
    nodes: { dir: /-data$/ },
  },
  { procedure: 'direct', given: CONF.durable, advice: ofFinding('min-replicas-unset'), nodes: FENCED },
  { procedure: 'direct', given: COMPOSE.layered, advice: ofFinding('no-restart-policy') },
  {
    procedure: 'SENTINEL SET first',
    given: CONF.durable,
    advice: ofFinding('down-after-too-long'),
    sentinels: DOWN_AFTER,
  },
  {
    procedure: 'SENTINEL SET first',
    given: COMPOSE.withoutVolume,
    advice: ofFinding('quorum-too-low'),
    sentinels: { quorum: /^2$/ },
  },
  { procedure: 'CONFIG SET appendonly first', given: CONF.snapshots, advice: ofAllFixes, nodes: AOF },
  {
    procedure: 'CONFIG SET appendonly first',
    given: COMPOSE.snapshots,
    advice: ofFinding('restarts-empty'),
    nodes: AOF,
  },
  { procedure: 'settings at run time', given: CONF.busy, advice: ofFinding('backlog-too-small'), nodes: BACKLOG },
  { procedure: 'settings at run time', given: COMPOSE.busy, advice: ofFinding('backlog-too-small'), nodes: BACKLOG },
  { procedure: 'with the writers stopped', given: CONF.snapshots, advice: withWritersStopped, nodes: AOF },
  { procedure: 'with the writers stopped', given: COMPOSE.snapshots, advice: withWritersStopped, nodes: AOF },
];

const canRun = ({ given }: Pick<Case, 'given'>): boolean => hasCompose || given.compose === undefined;
const CASES = ALL_CASES.filter(canRun);

/** Fixes whose report warns against deploying them directly, and the step that ignores the warning. */
const WARNINGS = [
  { given: CONF.snapshots, advice: ofAllFixes, step: 'Stop main, copy1, then start them with the changed files.' },
  { given: COMPOSE.withoutVolume, advice: ofFinding('no-volume'), step: 'Run docker compose -f compose.yaml up -d.' },
].filter(canRun);

const nameOf = ({ compose, version = 'redis-7.0' }: Given): string =>
  `${compose === undefined ? 'configuration files' : 'Compose'}, ${version}`;

const root = mkdtempSync(join(tmpdir(), 'faultline-rollout-'));
afterAll(() => rmSync(root, { recursive: true }));

/**
 * Writes the files and returns a shell for their folder. Old and changed files must share a folder, because Compose
 * names the project after it.
 */
const shellWith = (
  given: Given,
  files: Texts,
  folder = mkdtempSync(join(root, 'files-')),
): RolloutEnvironment['shell'] => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return { folder, environment: given.compose?.environment ?? {} };
};

/** Returns the server definitions from the user's Compose command, or from the configuration files. */
const definedBy = async (
  { compose }: Given,
  files: Texts,
  shell: RolloutEnvironment['shell'],
): Promise<readonly Definition[]> =>
  compose === undefined ? definedByFiles(files) : definedByCompose(compose.invocation, shell);

const fieldOf = (reply: readonly string[], name: string): string => reply[reply.indexOf(name) + 1] ?? '';

/** Waits until all replicas replicate from one primary and all sentinels know every node. Returns the primary. */
const settled = async (servers: RolloutServers): Promise<string> => {
  let primary = '';
  await until('the servers have settled', async () => {
    [primary = ''] = await servers.primaries();
    const port = String(servers.portOf(primary));
    const replicas = servers.nodes.filter((name) => name !== primary);
    const agrees = async (sentinel: string): Promise<boolean> => {
      const reply = await servers.run(sentinel, 'SENTINEL MASTER shop');
      const seen = ['flags', 'port', 'num-slaves', 'num-other-sentinels'].map((name) => fieldOf(reply, name));
      expect(seen, sentinel).toEqual(['master', port, replicas.length, servers.sentinels.length - 1].map(String));
      return true;
    };
    const follows = (name: string): Promise<boolean> =>
      servers.shows(name, 'replication', `master_port:${port}`, 'master_link_status:up');
    return (await forAll(replicas, follows)) && forAll(servers.sentinels, agrees);
  });
  return primary;
};

/** Waits until every data node has the write that was acknowledged last. */
const replicated = async ({ servers, writer }: RolloutEnvironment): Promise<void> => {
  await writer.progress(100);
  const question = `SISMEMBER ${WRITTEN_KEY} ${writer.acknowledged.at(-1)}`;
  await until('the replicas are in sync', () =>
    forAll(servers.nodes, async (name) => (await servers.run(name, question))[0] === '1'),
  );
};

/** The number of server log lines that a failing test prints. */
const LOG_LINES = 80;

/** Starts the old deployment and its writer, and puts the changed files in place. */
const withSite = async (
  given: Given,
  changed: Texts,
  use: (site: RolloutEnvironment) => Promise<void>,
): Promise<void> => {
  const servers = new RolloutServers(mkdtempSync(join(root, 'servers-')), given.version ?? 'redis-7.0');
  const shell = shellWith(given, given.files);
  let writer: RolloutWriter | undefined;
  try {
    const definitions = await definedBy(given, given.files, shell);
    // Start the sentinels after the data nodes, so that they discover the replicas immediately.
    for (const areSentinels of [false, true]) {
      await servers.replace(definitions.filter(({ isSentinel }) => isSentinel === areSentinels));
      await settled(servers);
    }
    const addressOf = (name: string) => ({ host: '127.0.0.1', port: servers.portOf(name) });
    // Reverse the order: the sentinel used by the rollout learns of a failover first, so the client asks it last.
    const sentinels = servers.sentinels.map(addressOf).reverse();
    writer = new RolloutWriter(sentinels.length === 0 ? addressOf('main') : { name: 'shop', sentinels });
    writer.start();
    const site = { servers, writer, changed, shell: shellWith(given, changed, shell.folder) };
    await replicated(site);
    writer.gapsMs.length = 0;
    await use(site);
  } catch (error) {
    process.stderr.write(`${servers.log.slice(-LOG_LINES).join('\n')}\n`);
    throw error;
  } finally {
    writer?.stop();
    await servers.end();
  }
};

/** Returns the acknowledged writes that the data node lacks. */
const lostOn = async (
  name: string,
  { servers }: RolloutEnvironment,
  acknowledged: readonly string[],
): Promise<readonly string[]> => {
  const members = new Set(await servers.run(name, `SMEMBERS ${WRITTEN_KEY}`));
  return acknowledged.filter((member) => !members.has(member));
};

/** Returns, for each expected setting on each server, whether the setting is in effect. */
const inEffect = ({ nodes = {}, sentinels = {} }: Case, servers: RolloutServers): Promise<readonly boolean[]> => {
  const ask = (names: readonly string[], wanted: typeof nodes, question: (setting: string) => string) =>
    names.flatMap((name) =>
      Object.entries(wanted).map(async ([setting, value]) =>
        value.test(fieldOf(await servers.run(name, question(setting)), setting)),
      ),
    );
  return Promise.all([
    ...ask(servers.nodes, nodes, (setting) => `CONFIG GET ${setting}`),
    ...ask(servers.sentinels, sentinels, () => 'SENTINEL MASTER shop'),
  ]);
};

/** Returns the longest downtime that the rollout's evidence text states for any client. */
const statedMs = (evidence: string): number => {
  const times = [...evidence.matchAll(/([\d.]+) (m?s) /g)].map(
    ([, time, unit]) => Number(time) * (unit === 's' ? 1000 : 1),
  );
  expect(times, evidence).not.toEqual([]);
  return Math.max(...times);
};

/** The tolerance on downtime, which allows for sentinel and replica timers, ioredis's backoff and a busy machine. */
const TOLERANCE_MS = 3000;
/**
 * How much shorter than the simulated worst case the downtime may be. A paused primary still pings its replicas every
 * 10 s. A ping after the promotion forces a full sync, which waits for `repl-diskless-sync-delay` while
 * `min-replicas-to-write` blocks writes.
 */
const SYNC_DELAY_MS = 5000;
/** The longest allowed gap between writes. A primary left paused until its replacement would cause 20 s or more. */
const GAP_MS_MAX = 12_000;

const expectDowntime = (gapsMs: readonly number[], evidence: string, waitsForSync: boolean): void => {
  const about = `gaps of [${gapsMs.join(', ')}] ms, for "${evidence}"`;
  expect(Math.max(0, ...gapsMs), about).toBeLessThan(Math.min(statedMs(evidence) + TOLERANCE_MS, GAP_MS_MAX));
  // Downtime is the sum of all outages.
  const totalMs = gapsMs.reduce((sum, ms) => sum + ms, 0);
  expect(totalMs, about).toBeGreaterThan(statedMs(evidence) - TOLERANCE_MS - (waitsForSync ? SYNC_DELAY_MS : 0));
};

const roleIn = (name: string, file: string): unknown => ({
  name,
  isReplica: /^replicaof /m.test(file),
  priority: /^replica-priority (\d+)/m.exec(file)?.[1] ?? '100',
});

const rehearse = (one: Case, { steps, evidence, changed }: Advice): Promise<void> =>
  withSite(one.given, changed, async (site) => {
    const { servers, writer, shell } = site;
    expect(await inEffect(one, servers)).not.toContain(true);
    const before = servers.definitions;
    await followSteps(steps, site);
    await writer.progress(1);
    const primary = await settled(servers);
    await replicated(site);
    writer.stop();
    const acknowledged = [...writer.acknowledged];
    await until('the last write is replicated', () =>
      forAll(servers.nodes, async (name) => (await lostOn(name, site, acknowledged.slice(-1))).length === 0),
    );
    for (const name of servers.nodes) expect(await lostOn(name, site, acknowledged), `lost on ${name}`).toEqual([]);
    if (!evidence.includes('main may end as a replica')) expect(primary).toBe('main');
    expect(await inEffect(one, servers)).not.toContain(false);
    const hashes = (all: readonly Definition[]): Texts => Object.fromEntries(all.map(({ name, hash }) => [name, hash]));
    const after = await definedBy(one.given, changed, shell);
    expect(hashes(after)).not.toEqual(hashes(before));
    expect(hashes(servers.definitions)).toEqual(hashes(one.procedure === 'settings at run time' ? before : after));
    // Check downtime only in the nightly run, because the gaps between writes depend on the machine's load.
    if (IS_NIGHTLY)
      expectDowntime(writer.gapsMs, evidence, one.procedure === 'in stages, with a failback' && one.nodes === FENCED);
    // Sentinels make data nodes rewrite their files, which decide the roles after the next restart.
    const files = servers.definitions.flatMap(({ name, file, isSentinel }) =>
      file === null || isSentinel ? [] : [{ name, deployed: file.text }],
    );
    expect(
      files.map(({ name }) => roleIn(name, servers.fileOf(name))),
      'the roles in the files',
    ).toEqual(files.map(({ name, deployed }) => roleIn(name, deployed)));
  });

describe('rollouts on real servers', () =>
  requireVersions(() => {
    const checks = new Map<Given, DeploymentCheck>();
    const adviceOf = ({ given, advice }: Pick<Case, 'given' | 'advice'>): Advice =>
      advice(given, checks.get(given) ?? expect.fail('the deployment was not checked'));

    // `checkDeployment` blocks the thread, so run all checks before any writer starts. The fault cases that restart and
    // replace the primary are enough for these rollouts.
    beforeAll(async () => {
      for (const given of new Set(
        [...CASES, ...WARNINGS, ...[{ given: COMPOSE.layered }].filter(canRun)].map((one) => one.given),
      )) {
        checks.set(given, await checkDeployment(filesOf(given), { only: 'main/re', ...given.options }));
      }
    }, 900_000);

    if (!hasCompose) reportMissing('docker-compose: .ci/install gets it');

    for (const one of CASES) {
      test.concurrent(`the printed rollout works on real servers (${nameOf(one.given)}): ${one.procedure}`, () => {
        const advice = adviceOf(one);
        expect(advice.steps.join('\n')).toMatch(PROCEDURES[one.procedure]);
        return rehearse(one, advice);
      });
    }

    for (const warning of WARNINGS) {
      test.concurrent(`${nameOf(warning.given)}: deploying a fix directly loses all data, as the check report warns`, () => {
        const { hazard, changed } = adviceOf(warning);
        return withSite(warning.given, changed, async (site) => {
          const earlier = [...site.writer.acknowledged];
          await followSteps([warning.step], site);
          await settled(site.servers);
          await replicated(site);
          for (const name of site.servers.nodes) expect(await lostOn(name, site, earlier)).toEqual(earlier);
          expect(hazard).toMatch(/^acknowledged writes are lost: /);
        });
      });
    }

    test.runIf(hasCompose)(
      'the Compose command in a rollout deploys the checked services and has no redundant option',
      async () => {
        const given = COMPOSE.layered;
        const { steps, changed } = adviceOf({ given, advice: ofFinding('no-restart-policy') });
        const [, printed = ''] = /^Run (.*) up -d --no-deps main copy1\.$/.exec(steps.join('\n')) ?? [];
        const shell = shellWith(given, changed);
        const checked = await definedBy(given, changed, shell);
        expect(checked.map(({ name }) => name)).toEqual(['copy1', 'main']);
        expect(await definedByCompose(printed, shell)).toEqual(checked);
        for (const part of [/SAVE='[^']*'/, /DISK=\S+/, /-f '[^']*'/, /--profile \S+/])
          expect(await definedByCompose(printed.replace(part, ''), shell), part.source).not.toEqual(checked);
        expect(printed).not.toContain(given.options.variables.API_TOKEN);
        for (const name of Object.keys(shell.environment)) {
          const { [name]: _unset, ...environment } = shell.environment;
          await expect(definedByCompose(printed, { ...shell, environment })).rejects.toThrow(`${name}: parameter`);
        }
      },
    );

    test('a server without a password accepts a login as the default user', () =>
      withServers([startServerProcess('redis')], (server) => {
        expect(server.cli('AUTH', 'default', 'new-password')).toBe('OK');
        expect(server.cli('AUTH', 'new-password')).toMatch(/^ERR/);
        return Promise.resolve();
      }));
  }));
