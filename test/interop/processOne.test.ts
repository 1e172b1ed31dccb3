/**
 * Runs generated start commands in real shells as PID 1 of a PID namespace. The imported model must predict what
 * happens on SIGTERM and after a server crash, or report the script as not modelled (omission `script`).
 */
import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { importDeployment } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { withExec } from '../../sim/inputs/importers/fix/withExec.ts';
import { reportMissing, requireTool } from '../support/requireTool.ts';
import { type ContainerStart, RealContainers, commandOf } from '../support/shell/realContainer.ts';
import { fewerInCi } from '../support/tiers.ts';
import { sample } from '../support/sample.ts';

const LIKE_SERVER = 'forwards exits';

/** Regression cases: start commands that exposed errors in the model. */
const FOUND: readonly ContainerStart[] = [
  { shell: 'dash', script: "redis-server & trap '' TERM; exec sleep 9999", form: 'file', hasInit: true },
];

const oneOf = fc.constantFrom<string[]>;
const joined = (...parts: readonly fc.Arbitrary<string>[]): fc.Arbitrary<string> =>
  fc.tuple(...parts).map((texts) => texts.join(''));
const maybe = (part: fc.Arbitrary<string>): fc.Arbitrary<string> => fc.oneof(oneOf(''), part);
const within = (part: fc.Arbitrary<string>, ...frames: readonly string[]): fc.Arbitrary<string> =>
  fc.tuple(part, fc.oneof(oneOf('@'), oneOf(...frames))).map(([text, frame]) => frame.replace('@', () => text));

const separator = oneOf('; ', ' && ', '\n');
const preparation = maybe(
  fc.oneof(
    joined(oneOf('echo a', 'set -e', 'echo a > f', 'A=$(echo b)', 'export A=1', 'sh -c true'), separator),
    oneOf('true & ', 'false || ', '# a\n', 'cat > f <<END\na\nEND\n', 'sleep infinity &\n', 'trap : INT; '),
  ),
);
const server = joined(
  maybe(oneOf('exec ', 'A=1 ', 'env A=1 ', 'docker-entrypoint.sh ', 'exec docker-entrypoint.sh ')),
  oneOf('redis-server', 'redis-server --hz "$(echo 10)"', 'redis-server \\\n --save 900 1'),
  oneOf('', '', '', '', ' > log', ' 2>&1'),
);
const idle = oneOf('sleep infinity', 'tail -f /dev/null', 'exec sleep 9999', 'while :; do sleep 600; done');
const trap = joined(
  oneOf(
    `trap 'kill $pid'`,
    `trap 'kill -TERM "$pid"; wait $pid'`,
    `stop() { kill -s TERM $pid; wait $pid; exit 0; }; trap stop`,
    `trap 'exit 0'`,
    `trap 'echo bye'`,
    `trap ''`,
  ),
  oneOf(' TERM\n', ' INT TERM; ', ' 15; ', ' SIGTERM SIGINT\n', ' HUP; '),
);
const foreground = joined(
  within(
    server,
    '(@)',
    '{ @; }',
    'if true; then @; fi',
    'if false; then redis-server; else\n@\nfi',
    'case a in a) @;; esac',
    'main() { @; }; main',
    '@ | tee out',
    "sh -c '@'",
    "exec bash -c '@'",
    "eval '@'",
    "trap 'exit 0' TERM; @",
    "trap 'echo bye' EXIT; @",
  ),
  maybe(maybe(joined(fc.oneof(separator, oneOf(' || ')), fc.oneof(idle, oneOf('echo done', 'exit 1'))))),
);
const waiting = oneOf('wait', 'wait $pid', 'wait $!', 'wait $pid; wait $pid', 'sleep infinity & wait $!', 'echo up');
const background = joined(
  within(server, '@', '(@)', '@ | cat'),
  oneOf(' & pid=$!; ', ' &\npid=$!\n'),
  fc.oneof(oneOf(''), trap, trap),
  fc.oneof(idle, waiting, waiting),
);
const daemon = joined(server, oneOf(' --daemonize yes'), separator, fc.oneof(idle, idle, oneOf('wait')));

const starts: fc.Arbitrary<ContainerStart> = fc.record({
  shell: fc.constantFrom('dash', 'bash', 'ash'),
  script: joined(
    preparation,
    preparation,
    fc.oneof(foreground, foreground, foreground, background, background, daemon),
    maybe(oneOf('\n', '\n\n', ';', ' # end', '\n# end')),
  ),
  form: fc.constantFrom('inline', 'inline', 'inline', 'file', 'called'),
  hasInit: fc.constantFrom(false, false, false, true),
});

/** Returns the modelled behaviour on a stop and on a server exit, or null if the importer cannot model the script. */
const modelled = (start: ContainerStart): string | null => {
  const store = {
    image: start.shell === 'ash' ? 'redis:7.4-alpine' : 'redis:7.4',
    command: commandOf(start).map((word) => word.split('$').join('$$')),
    init: start.hasInit,
    restart: 'on-failure',
    volumes: ['./start.sh:/data/start.sh'],
  };
  const file = { file: 'compose.yaml', text: JSON.stringify({ services: { store } }) };
  try {
    const { processes, omissions = [] } = importDeployment([file], () => start.script);
    const wrapper = processes[0]?.wrapper;
    if (omissions.some(({ name }) => name === 'script')) return null;
    return wrapper === undefined ? LIKE_SERVER : `${wrapper.onStop} ${wrapper.onServerExit}`;
  } catch (error) {
    return /container exits/.test(String(error)) ? 'leaves leaves' : String(error);
  }
};

const compare = (): void => {
  if (spawnSync('unshare', ['-Urpf', 'true']).status !== 0)
    return reportMissing('permission to create user namespaces');
  let containers: RealContainers;
  beforeAll(() => void (containers = new RealContainers()));
  afterAll(() => containers.remove());
  const observed = async (start: ContainerStart): Promise<string> =>
    (await Promise.all([containers.run(start, 'onStop'), containers.run(start, 'onServerExit')])).join(' ');
  const cases = [...FOUND, ...sample(starts, fewerInCi(1200, 100))];

  test("the importer predicts how a container's start script reacts to SIGTERM and to a server crash", async () => {
    const decided = cases.map((start) => ({ ...start, ours: modelled(start) })).filter(({ ours }) => ours !== null);
    const different: string[] = [];
    for (const one of decided) {
      const real = await observed(one);
      if (real !== one.ours) different.push(JSON.stringify({ real, ...one }));
    }
    process.stdout.write(`${cases.length} starts: ${decided.length} decided, ${different.length} different\n`);
    expect(different).toEqual([]);
    expect(decided.length / cases.length).toBeGreaterThan(0.85);
  });

  test('adding exec to a start script lets the server receive SIGTERM, and the container exit with the server', async () => {
    const wrapped = cases.filter((start) => start.form !== 'called' && modelled(start) !== LIKE_SERVER);
    const fixed = wrapped
      .map((start) => ({ ...start, script: withExec(start.script) ?? '' }))
      .filter(({ script }) => script);
    for (const start of fixed)
      expect.soft([await observed(start), modelled(start)], JSON.stringify(start)).toEqual([LIKE_SERVER, LIKE_SERVER]);
    process.stdout.write(`${wrapped.length} starts with a wrapper: ${fixed.length} fixed\n`);
    expect(fixed.length / wrapped.length).toBeGreaterThan(0.5);
  });
};

requireTool('unshare', () => requireTool('gcc', () => requireTool('busybox', compare)));
