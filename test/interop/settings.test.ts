/**
 * Checks that each version of the engine has exactly the settings of its real server: names, aliases, defaults and enum
 * values, through CONFIG SET, a file and the command line.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Config, directiveProblem } from '../../engine/index.ts';
import { ErrorReply, type Reply } from '../../engine/protocol/reply.ts';
import { directivesOf } from '../../engine/server/config/versionDirectives.ts';
import { VERSION_NAMES, type VersionName, versionOf } from '../../engine/versions.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerProcess, startServerProcess, withServers } from '../support/redisServer.ts';
import { REAL_VERSIONS, programOf, requireVersions } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';

const configOf = (version: VersionName): Config => new Config(undefined, versionOf(version));

const GIVEN_UP = VERSION_NAMES.flatMap((name) => directivesOf({ name }).givenUp);

/** The setting names of all supported versions, including hidden settings that `CONFIG GET *` omits. */
const NAMES = [
  ...new Set([...VERSION_NAMES.flatMap((one) => Array.from(configOf(one).list(), ({ name }) => name)), ...GIVEN_UP]),
];

/**
 * Settings that are not compared. The test sets them when it starts a server, except `replicaof`, which Redis 6.2 shows
 * only if it is named exactly.
 */
const PLACES = ['replicaof', 'port', 'bind', 'dir', 'logfile', 'save'];

/** Settings whose valid values depend on the machine or the build, or whose change would lock the test out. */
const OF_PLATFORM =
  /^(?:port|bind.*|dir|requirepass|locale-collate|activedefrag|oom-score-adj|rdma-(?:bind|port)|tls-(?:port|cluster|replication))$/;

/** The error of Redis 8.8 for settings that can be enabled only at startup. The engine accepts them without effect. */
const ONLY_AT_START = 'memory tracking cannot be enabled at runtime';

const pairsOf = (reply: Reply): readonly (readonly [string, string])[] => {
  const words = (reply as readonly Reply[]).map(String);
  return words.flatMap((name, index) => (index % 2 === 0 ? [[name, words[index + 1] ?? ''] as const] : []));
};

const withoutPlaces = (pairs: readonly (readonly [string, string])[]): Record<string, string> =>
  Object.fromEntries(pairs.filter(([name]) => !PLACES.includes(name)));

const valuesOf = async (client: RawClient, patterns: readonly string[]): Promise<Record<string, string>> =>
  withoutPlaces((await Promise.all(patterns.map((one) => client.run('CONFIG', 'GET', one)))).flatMap(pairsOf));

/** Runs CONFIG SET, and returns its error or OK with the resulting value. Then restores the setting to `usual`. */
const tried = async (client: RawClient, name: string, value: string, usual: string): Promise<string> => {
  const [reply, after] = await Promise.all([
    client.run('CONFIG', 'SET', name, value),
    client.run('CONFIG', 'GET', name),
    client.run('CONFIG', 'SET', name, usual),
  ]);
  return `${reply instanceof ErrorReply ? reply.text : 'OK'} => ${pairsOf(after)[0]?.[1]}`;
};

/** Returns the allowed values that an error message lists. */
const choicesIn = (error: string): readonly string[] =>
  error.includes("'yes' or 'no'") ? ['yes', 'no'] : (/following: (.*?)(?: =>|$)/m.exec(error)?.[1]?.split(', ') ?? []);

/** Runs a real server with options that make it exit immediately, and returns its output. */
const printed = (version: VersionName, cwd: string, ...options: readonly string[]): string => {
  const { file } = programOf(`real ${version}`, 'server');
  const { stdout, stderr } = spawnSync(file, ['--port', '0', ...options], { cwd, encoding: 'latin1', timeout: 30_000 });
  return `${stdout}${stderr}`.trim();
};

const JUNK = '?x';

const compare = (version: VersionName): void => {
  const servers: ServerProcess[] = [];
  let real: RawClient;
  let ours: RawClient;
  let defaults: Record<string, string>;
  const folder = mkdtempSync(join(tmpdir(), 'faultline-settings-'));

  beforeAll(async () => {
    const open = async (whose: 'real' | 'our'): Promise<RawClient> => {
      const server = await startServerProcess(`${whose} ${version}`);
      servers.push(server);
      return RawClient.open(server.port);
    };
    real = await open('real');
    ours = await open('our');
    defaults = await valuesOf(real, ['*', ...NAMES]);
  });
  afterAll(async () => {
    await Promise.all(servers.map((server) => server.stop()));
    rmSync(folder, { recursive: true, force: true });
  });

  test('CONFIG GET shows and hides the same settings as the real server, with the same defaults', async () => {
    expect(Object.keys(defaults).length).toBeGreaterThan(150);
    expect(await valuesOf(ours, ['*'])).toEqual(await valuesOf(real, ['*']));
    expect(await valuesOf(ours, NAMES)).toEqual(defaults);
  });

  test('CONFIG SET validates values like the real server, and each allowed value also works in a config file', async () => {
    const differences: string[] = [];
    const choices: string[] = [];
    const config = configOf(version);
    for (const name of NAMES.filter((one) => !OF_PLATFORM.test(one) && !PLACES.includes(one))) {
      const usual = defaults[name] ?? '1';
      const listed = choicesIn(await tried(real, name, JUNK, usual));
      choices.push(...listed);
      for (const value of [usual, ...listed, ...(name.startsWith('tls-') ? [] : [JUNK, '-99999999999'])]) {
        const [expected, found] = await Promise.all([tried(real, name, value, usual), tried(ours, name, value, usual)]);
        if (found !== expected && !expected.includes(ONLY_AT_START))
          differences.push(`${name} ${value}: ${found}, not ${expected}`);
      }
      for (const value of listed)
        if (directiveProblem(config, [name, value]) !== null) differences.push(`${name} ${value}: rejected in a file`);
    }
    expect(choices.length).toBeGreaterThan(100);
    expect(differences).toEqual([]);
  });

  test('immutable settings are validated at startup as by the real server', async () => {
    const config = configOf(version);
    for (const [name, usual] of Object.entries(defaults)) {
      // `unixsocketperm` is skipped because Redis 6.2 accepts any text as a file mode.
      if (['slaveof', 'unixsocketperm'].includes(name) || (await tried(real, name, usual, usual)).startsWith('OK'))
        continue;
      // The last option is invalid, so the server exits after parsing its options.
      const output = printed(version, folder, `--${name}`, JUNK, '--hz', 'never');
      const problem = output.includes(">>> 'hz") ? null : (output.split('\n').at(-1) ?? '');
      const found = directiveProblem(config, [name, JUNK]);
      // Compare only the outcome and the listed values, because Redis 6.2 words some errors differently.
      expect([name, found === null, choicesIn(found ?? '')]).toEqual([
        name,
        problem === null,
        choicesIn(problem ?? ''),
      ]);
    }
  });

  test('directives that CONFIG GET does not list are accepted or rejected at start-up as by the real server', () => {
    const config = configOf(version);
    const unknown = NAMES.filter((name) => defaults[name] === undefined && !PLACES.includes(name));
    const accepted = unknown.filter((name) => directiveProblem(config, [name, '1']) === null);
    // Test only a sample, because each name needs its own server process.
    const sample = [...accepted, ...unknown.filter((name) => GIVEN_UP.includes(name)), ...fewerInCi(unknown, 4)];
    expect(
      [...new Set(sample)].filter((name) => printed(version, folder, `--${name}`, '1').includes('not listen anywhere')),
    ).toEqual(accepted);
  });

  test('a sentinel accepts master- and primary-reboot-down-after-period exactly when a real sentinel does', () => {
    for (const name of ['master', 'primary'].map((role) => `${role}-reboot-down-after-period`)) {
      const file = join(folder, 'sentinel.conf');
      // The last line is invalid, so the sentinel exits, and names the first line that it rejects.
      writeFileSync(file, `port 0\nsentinel monitor m 127.0.0.1 1 1\nsentinel ${name} m 10\nsentinel last m 1\n`);
      const [expected, found] = (['real', 'our'] as const).map((whose) => {
        const { file: program, words, environment: env } = programOf(`${whose} ${version}`, 'sentinel');
        const options = [...words, file, ...(whose === 'real' ? ['--sentinel'] : [])];
        const { stderr } = spawnSync(program, options, { cwd: folder, env, encoding: 'latin1', timeout: 30_000 });
        return />>> '(.*)'/.exec(stderr)?.[1];
      });
      expect(expected).toMatch(/^sentinel /);
      expect(found).toBe(expected);
    }
  });

  test('a real server loads the file that CONFIG REWRITE writes on a simulated server with all settings given', async () => {
    // Redis 6.2 accepts `watchdog-period` only through CONFIG, not at startup.
    const given = Object.entries(defaults).filter(([name, value]) => value !== '' && name !== 'watchdog-period');
    const file = join(folder, 'server.conf');
    writeFileSync(
      file,
      given.map(([name, value]) => `${name} ${value.includes('{') ? `"${value}"` : value}\n`).join(''),
    );
    const options = given.flatMap(([name, value]) => [
      `--${name}`,
      ...(value.includes('{') ? [value] : value.split(' ')),
    ]);
    await withServers([startServerProcess(`our ${version}`, options, [], [file])], async ({ cli }) => {
      expect(cli('CONFIG', 'SET', 'lua-time-limit', '1234')).toBe('OK');
      expect(cli('CONFIG', 'REWRITE')).toBe('OK');
    });
    // Remove `dir` and `logfile`, because the first server's directory has been deleted.
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^(?:dir|logfile) .*\n/gm, ''));
    await withServers([startServerProcess(`real ${version}`, [], [], [file])], async ({ port }) => {
      const client = await RawClient.open(port);
      const changed = Object.entries(await valuesOf(client, NAMES)).filter(([name, value]) => defaults[name] !== value);
      client.close();
      expect(new Set(changed.map(([, value]) => value))).toEqual(new Set(['1234']));
    });
  });
};

requireVersions(() => describe.each(fewerInCi(REAL_VERSIONS, { every: 4 }))('the settings of %s', compare));
