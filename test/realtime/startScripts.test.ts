/** The interpreter of start scripts, compared with Bash, the real redis-cli, and real servers. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { NodeHost } from '../../engine/node/nodeHost.ts';
import type { VersionName } from '../../engine/versions.ts';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import { caseScenario } from '../../scenarios/check/caseScenario.ts';
import { faultCaseNamed } from '../../scenarios/check/failures.ts';
import { importDeployment, noOtherFiles } from '../../sim/index.ts';
import { ShellRun, type ShellRunResult } from '../../sim/world/shell/shellRun.ts';
import { drive } from '../../sim/world/shell/scriptEnvironment.ts';
import { hostNetwork } from '../../sim/world/startup/hostNetwork.ts';
import { eventually, freePort, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { ASKS_SENTINEL, scriptedPods } from '../support/scriptedPods.ts';
import { startSentinelProcess } from '../support/sentinelProcess.ts';
import { REAL_VERSIONS, programOf, requireVersions } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';

interface Printed {
  readonly output: string | undefined;
  readonly errors: string | undefined;
  readonly status: number | null;
}

/** Runs the script in the interpreter, with real time and real loopback connections. */
const interpreted = async (script: string, version: VersionName = 'redis-7.0'): Promise<Printed> => {
  const network = hostNetwork(
    new NodeHost(),
    { hosts: [], secrets: [] },
    {
      reach: (address) => (address === '127.0.0.1' ? address : null),
      unresolved: expect.fail,
      askedOutside: expect.fail,
    },
  );
  const run = new ShellRun({
    variables: new Map(),
    ownName: 'me',
    program: 'redis-server',
    file: '',
    key: '',
    find: () => null,
    hasDirectory: () => false,
    environment: {
      ...network,
      address: '127.0.0.1',
      version,
      started: () => {},
      skipped: (program) => expect.fail(`skipped ${program}`),
    },
  });
  const running = run.interpret(['bash', '-c', `(\n${script}\n) > /out 2> /err`]);
  const { files, status } = await new Promise<ShellRunResult>((resolve, reject) => drive(running, resolve, reject));
  return { output: files.get('/out')?.text, errors: files.get('/err')?.text, status };
};

const inBash = (script: string): Printed => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-bash-'));
  const { stdout, stderr, status } = spawnSync('bash', ['--norc', '-c', script], {
    cwd: folder.path,
    encoding: 'utf8',
    env: { PATH: process.env['PATH'], LC_ALL: 'C' },
  });
  return { output: stdout, errors: stderr, status };
};

const INFO = String.raw`printf '# Replication\r\nrole:slave\r\nmaster_host:10.0.0.12\r\nslave0:ip=10.0.0.2,port=6379\r\n'`;
const FIELDS = String.raw`printf 'name\nmain\nip\n10.0.0.9\nflags\nmaster,s_down\n'`;

test.each([
  'f() { echo a; return 3; echo b; }; x=$(f); echo "$x $?"; y=$(echo c; exit 4); s=$?; echo $y $s',
  'set -e; false || echo a; if false; then :; fi; ! true; false && echo b; echo c; x=$(false); echo d',
  'set -eo pipefail; f() { false; echo a; }; f || echo b; false | true; echo c',
  'set -u; echo ${A:-x} "$@"; echo $A; echo b',
  'echo ${A:?missing}; echo b',
  'x=1; (x=2; exit 5); echo $x $?; echo a | { x=3; }; echo $x; f() { local x=4 y; y=5; echo $x$y; }; f; echo $x$y',
  'for a in 1 2 3; do for b in 1 2; do [ $a = 1 ] && continue 2; [ $b = 2 ] && break 2; echo $a$b; done; done',
  'if [ a = b ]; then :; else echo $?; fi; [ $none = a ]; echo $(($? > 0)); [ "" -eq 0 ] || echo no; [ -n $none ] && echo yes',
  'x="a b"; [[ $x == "a b" && -z $none ]] && echo 1; [[ ab == "a*" ]] || echo 2; [[ ab == a* ]] && echo 3',
  'n=(a "b c"); n+=(d); n[3]=e; for x in "${n[@]}"; do echo "$x"; done; i=1; echo ${#n[@]} ${n[i]} ${n[$i+1]} ${n[-1]} $n',
  'for ((i = 0; i < 3; i++)); do ((s += i * (i + 1))); done; let s++; echo $s $((7 / 2 % 2 ? -1 : 1)) $(expr 4 - 1); ((0)) || echo z',
  `x='"a-1","b/2"'; echo \${x//\\"} \${x/\\//:} \${x:1:3} \${x: -2} \${x//[0-9]/n} \${x^^} \${x/#?a/z} \${x/-*,/+}`,
  `IFS=, read -ra n <<< "a,b,c"; echo \${n[1]}; printf 'a b c\\nd\\n' | while read -r x y; do echo "$y|$x"; done; read a < <(echo q); echo $a`,
  `l=a,b; IFS=,; for x in $l; do echo $x; done; unset IFS; export v=$(echo 1 2); echo "$v"; c=$'\\r'; echo "x$c" | tr -d '\\r'`,
  'e() { echo out; echo err >&2; }; a=$(e 2>&1); b=$(e 2>/dev/null); c=$(e 2>&1 >/dev/null); e &> f; echo $a/$b/$c/$(cat f)',
  'cat none || echo missing; echo a > f; echo b >> f; wc -l < f; mkdir d; cp f d/g.conf; ls d; rm -r d; [ -f d/g.conf ] || echo gone',
  'timeout 0.1 sleep 5; echo $?; timeout 5 sleep 0.01; echo $?; timeout 0.1 sh -c "echo a; while true; do sleep 0.03; done"; echo $?',
  'V_1=a; i=1; eval x="\\$V_$i"; echo $x; r() { [ $1 -lt 40 ] || return 7; sleep 0; r $(($1 + 1)); }; r 0; echo $?',
  `${INFO} | grep -oE '([0-9]{1,3}\\.){3}[0-9]{1,3}'; ${INFO} | grep -c -e role -e host; ${INFO} | grep -m1 -w ip`,
  `${INFO} | awk -F: '/^role/ {gsub(/\\r/, "", $2); print $2}'; ${INFO} | awk -F'[=,]' '$1 ~ /^slave/ {print $2 ":" NF}'`,
  `${FIELDS} | awk '$0 == "ip" {getline; print}'; ${FIELDS} | awk 'NR % 2 == 0 {n++; last = $1} END {if (n > 2) print n, last; else print "few"}'`,
  `${FIELDS} | grep -A1 -x ip | tail -n +2; ${FIELDS} | grep -B1 main; ${FIELDS} | sed -n '/^flags$/{n;p;}'; ${FIELDS} | head -n -4`,
  `${INFO} | sed -n 's/^master_host:\\(.*\\)\\r$/\\1/p'; ${FIELDS} | sed '2,/flags/d'; ${FIELDS} | sed -e 1d -e '3q'; ${FIELDS} | sed '/a/!d'`,
  `echo a.b.c | cut -d. -f2-; echo abcd | cut -c1,3-; echo 'a  b' | tr -s ' ' | wc -w; echo a1-2 | tr -cd 0-9; echo abc | rev`,
  `printf '10\\n9\\n10\\n' | sort -n | uniq -c | sort -rn; printf 'a\\nb\\n' | paste -sd, -; seq 3 -1 2 | xargs; echo a | sha1sum | head -c 40`,
])('the interpreter gives the same output and status as Bash for: %s', async (script) => {
  const [ours, real] = [await interpreted(script), inBash(script)];
  expect(ours.output).toBe(real.output);
  // Shells differ in their exit status after an unset-variable error.
  expect(ours.status).toBe(real.status === 127 ? 1 : real.status);
});

const cliOf = (version: VersionName): string => programOf(`real ${version}`, 'server').file.replace(/-server$/, '-cli');
const CLI_VERSIONS = REAL_VERSIONS.filter((version) => dirname(cliOf(version)) === '.' || existsSync(cliOf(version)));

describe('redis-cli', () =>
  requireVersions(() => {
    test.each(fewerInCi(CLI_VERSIONS, 2))(
      'the simulated redis-cli has the same output and exit status as that of %s',
      (version) =>
        withServers([startServerProcess('redis'), startServerProcess('redis')], async (open, locked) => {
          const sentinel = await startSentinelProcess('redis', [`sentinel monitor main 127.0.0.1 ${open.port} 1`]);
          const [at, withPassword, watching, closed] = [open.port, locked.port, sentinel.port, await freePort()].map(
            (port) => `@cli -h 127.0.0.1 -p ${port}`,
          );
          locked.cli('CONFIG', 'SET', 'requirepass', 'word');
          open.cli('RPUSH', 'list', ...'a b "c" d e f g h i j'.split(' '));
          const commands = [
            'ping',
            'role',
            'get none',
            'keys none',
            'llen list',
            'lrange list 0 -1',
            'nonsense',
            'info cluster',
            'config get port',
          ];
          const calls = [
            ...['', '--raw', '--csv', '--no-raw', '-e'].flatMap((format) => [
              ...commands.map((command) => `${at} ${format} ${command}`),
              ...['main', 'other'].map((name) => `${watching} ${format} sentinel get-master-addr-by-name ${name}`),
              `${watching} ${format} sentinel master other`,
              `${withPassword} ${format} ping`,
            ]),
            ...['-a word', '-a wrong', '--user default --pass word --no-auth-warning', '-a ""'].map(
              (login) => `${withPassword} ${login} ping`,
            ),
            `${withPassword} info replication`,
            `REDISCLI_AUTH=word ${withPassword} ping`,
            `@cli -u redis://default:word@127.0.0.1:${locked.port}/1 ping`,
            ...['-a word ping', '-n 1 llen list', '-n 99 ping', '-t 1 ping', '-a'].map((rest) => `${at} ${rest}`),
            `printf 'ping\\nllen "list"\\n' | ${at}`,
            `${closed} ping`,
            `${closed} -a word ping`,
            `timeout 0.3 ${at} blpop none 0`,
          ];
          try {
            for (const call of calls)
              expect(await interpreted(call.replace('@cli', 'redis-cli'), version), call).toEqual(
                inBash(call.replace('@cli', cliOf(version))),
              );
          } finally {
            await sentinel.stop();
            sentinel.remove();
          }
        }),
    );
  }));

const KEYS = 100;

/**
 * Kills the real primary and reruns its start script in an empty directory. Returns the time until the failover, and
 * the new primary's key count.
 */
const realFailover = async (): Promise<{ readonly downtimeMs: number; readonly keys: number }> => {
  using root = mkdtempDisposableSync(join(tmpdir(), 'faultline-script-'));
  const ports = [await freePort(), await freePort(), await freePort()];
  const cli = (port: unknown, ...words: readonly string[]): string =>
    execFileSync('redis-cli', ['-p', String(port), ...words], { encoding: 'utf8', stdio: 'pipe' }).trim();
  const children: ChildProcess[] = [];
  // All servers share one address, so ports take the place of names.
  const start = (ordinal: number, sentinelPort: number): ChildProcess => {
    const cwd = join(root.path, String(children.length));
    mkdirSync(cwd);
    const script = ASKS_SENTINEL.replace('-h watch -p 26379', `-h 127.0.0.1 -p ${sentinelPort}`)
      .replace('store-0.store', '127.0.0.1')
      .replaceAll(' 6379', ` ${ports[0]}`)
      .replaceAll('redis-server', `redis-server --bind 127.0.0.1 --port ${ports[ordinal]}`);
    children.push(spawn('sh', ['-c', `hostname() { echo store-${ordinal}; }\n${script}`], { cwd, stdio: 'ignore' }));
    return children.at(-1) as ChildProcess;
  };
  const ended = (child: ChildProcess): Promise<unknown> =>
    new Promise((resolve) => (child.once('exit', resolve).kill('SIGKILL') ? undefined : resolve(null)));
  const sentinels: Awaited<ReturnType<typeof startSentinelProcess>>[] = [];
  try {
    const nobody = await freePort();
    const [primary] = ports.map((_port, ordinal) => start(ordinal, nobody));
    await eventually(
      () => cli(ports[0], 'INFO', 'replication'),
      (info) => info.split('state=online').length === 3,
    );
    cli(ports[0], 'MSET', ...Array.from({ length: KEYS }, (_, index) => [`key:${index}`, 'value']).flat());
    const lines = [`sentinel monitor main 127.0.0.1 ${ports[0]} 2`, 'sentinel down-after-milliseconds main 5000'];
    for (const _ of ports) sentinels.push(await startSentinelProcess('redis', lines));
    for (const one of sentinels)
      await eventually(
        () => one.cli('SENTINEL', 'master', 'main'),
        (text) => /num-slaves\n2\nnum-other-sentinels\n2/.test(text),
      );
    const asked = sentinels[0]?.port ?? 0;
    await ended(primary as ChildProcess);
    const since = performance.now();
    start(0, asked);
    await eventually(
      () => cli(ports[0], 'ROLE'),
      (role) => role.startsWith(`slave\n127.0.0.1\n${ports[0]}`),
    );
    const port = await eventually(
      () => cli(asked, 'SENTINEL', 'get-master-addr-by-name', 'main').split('\n')[1],
      (now) => now !== String(ports[0]),
      60_000,
    );
    return { downtimeMs: performance.now() - since, keys: Number(cli(port, 'DBSIZE')) };
  } finally {
    await Promise.all([...children.map(ended), ...sentinels.map((one) => one.stop())]);
    for (const one of sentinels) one.remove();
  }
};

describe('a start script that asks Sentinel for the primary', () =>
  requireRedis(() => {
    test(
      'a restarted primary that replicates from itself delays the failover, but no data is lost',
      { tags: 'nightly' },
      async () => {
        const text = scriptedPods({ script: ASKS_SENTINEL, isEphemeral: true });
        const topology = importDeployment([{ file: 'a.yaml', text }], noOtherFiles);
        const simulated = runFaultCase(caseScenario(topology, faultCaseNamed(topology, 'store-0/kill'), 50_000), 1);
        const real = await realFailover();
        expect([real.keys, simulated.lost]).toEqual([KEYS, 0]);
        // Expect down-after plus two INFO periods from the first INFO that shows the role, which may take one more.
        for (const downtimeMs of [real.downtimeMs, simulated.writeOutageMs]) {
          expect(downtimeMs).toBeGreaterThan(25_000);
          expect(downtimeMs).toBeLessThan(38_000);
        }
      },
    );
  }));
