/** The examples and exit statuses at the end of each command's help. */
import { FAULTLINE } from '../../sim/base/text/command.ts';
import { translate } from '../node/io/language.ts';

export const EXAMPLES = (): string =>
  examples(
    [
      ['faultline new failover.test.ts', translate`Write a failover test to edit`],
      ['faultline run sentinel/primary-isolated --why', translate`Find what the loss depends on`],
      ['faultline run replication/link-cut --seeds 200', translate`Run many seeds and show distributions`],
      ['faultline run replication/link-cut --verify', translate`Rerun twice and compare every event`],
      ['faultline explore sentinel/chaos --budget 60s', translate`Search for failures and shrink them`],
      ['faultline quorum', translate`Test which faults each quorum survives`],
      ['faultline view faultline-failures/FILE.json', translate`Open a saved failure in the web UI`],
      ['faultline view', translate`Take the course on failover`],
      ['faultline check compose.yaml', translate`Find out which faults your deployment survives`],
      ["faultline check compose.yaml --require 'rpo<=1s,rto<=15s'", translate`Use it as a CI gate`],
      ['faultline explain /var/log/redis', translate`Explain an outage from its logs`],
      ["faultline sweep managed --url 'http://127.0.0.1:{port}/' -- ./app", translate`Try each fault on your service`],
      ['faultline up sentinel -- pytest', translate`Run tests that inject faults through FAULTLINE_URL`],
      ['faultline explore cluster/random --binary src/valkey-server', translate`Search your build for bugs`],
    ],
    [
      translate`In a project that has installed it, type: ${FAULTLINE}`,
      translate`Exit status: 0 as expected; 1 an expectation, invariant or requirement failed; 2 invalid usage or unreadable input.`,
    ].join('\n'),
  );

/** The maximum width of the command column. A longer example gets its description on the next line. */
const COMMAND_WIDTH_MAX = 64;

const examples = (rows: readonly (readonly [command: string, what: string])[], last: string = ''): string => {
  const width = Math.max(2, ...rows.map(([command]) => command.length).filter((length) => length <= COMMAND_WIDTH_MAX));
  const lines = rows.map(([command, what]) =>
    `  ${command.length > width && what !== '' ? `${command}\n  ${' '.repeat(width)}` : command.padEnd(width)}  ${what}`.trimEnd(),
  );
  return `\n${translate`Examples:`}\n${lines.join('\n')}\n${last === '' ? '' : `\n${last}\n`}`;
};

export const RUN_EXAMPLES = (): string =>
  examples(
    [
      ['faultline run sentinel/primary-killed --seed 7', translate`Run one seed and print the report`],
      ['faultline run sentinel/minority-primary --why', translate`Find what the loss depends on`],
      ['faultline run my-compose.yaml --seeds 200', translate`Run 200 seeds on your deployment`],
      ['faultline run sentinel/primary-killed --html run.html', translate`Write an HTML report to share`],
      [
        'faultline run sentinel/primary-killed --app worker.ts',
        translate`Run your application with its client library`,
      ],
      [
        "faultline run managed/closes --app shop.js --progress 'SET order:*' --require 'rto<=10s'",
        translate`Fail unless orders resume in time`,
      ],
      [
        'faultline run sentinel/primary-killed --app worker.ts --vary env.COMMAND_TIMEOUT=0,500',
        translate`Compare two settings`,
      ],
      ['faultline run my-compose.yaml --seeds 20 --vary as=redis-7.0,valkey-9', translate`Compare two versions`],
    ],
    translate`Exit status: 0 as expected; 1 an expectation or invariant failed; 2 invalid usage or unreadable input.`,
  );

export const EXPLORE_EXAMPLES = (): string =>
  `\n${translate`In each round, half the runs use new seeds and half mutate the plans of interesting runs (--no-mutate uses new seeds only).`}\n${examples(
    [
      ['faultline explore sentinel/chaos --seeds 1000', translate`Run 1,000 times on all cores`],
      [
        'faultline explore sentinel/chaos --budget 5m --resume s.json',
        translate`Search for five more minutes each time`,
      ],
      [
        'faultline explore replication/link-cut --objective loss',
        translate`Mutate the plan to find the worst data loss`,
      ],
      ['faultline explore sentinel/chaos --shard 2/4 --junit r.xml --github', translate`Run one of four CI jobs`],
      [
        'faultline explore sentinel/chaos --inject-bug votesTwice',
        translate`Test whether the search finds an injected bug`,
      ],
      ['faultline explore cluster/random --binary NEW --against OLD', translate`Fail only for what is new in a build`],
    ],
    translate`Exit status: 0 no failures; 1 at least one run failed; 2 invalid usage or unreadable input; 130 interrupted.`,
  )}`;

export const SHRINK_EXAMPLES = (): string =>
  examples([
    ['faultline shrink faultline-failures/FILE.json', translate`Shrink a failure saved by explore or run --save`],
    ['faultline shrink my-scenario.json --seed 17', translate`Shrink a failing seed`],
    ['faultline shrink my-scenario.json --seed 17 --check convergence', ''],
    [
      'faultline shrink faultline-failures/FILE.json --keep deployment --keep workload',
      translate`Shrink only the plan`,
    ],
  ]);

export const CHECK_EXAMPLES = (): string =>
  examples(
    [
      ['faultline check', translate`Use faultline.yaml, or find the deployment in this folder`],
      ['faultline check docker-compose.yaml', translate`Run every single fault`],
      ['faultline check docker-compose.yaml --finding no-volume', translate`Show the diff and rollout of one fix`],
      ['faultline check values.yaml --data 20GB --write-rate 30MB/s', translate`Check at production size`],
      ['faultline check values.yaml --pairs', translate`Also run every pair of faults`],
      [
        'faultline check -f compose.yaml -f compose.prod.yaml --env TAG=7.2',
        translate`Merge override files and set variables`,
      ],
      ['faultline check host-1.yaml host-2.yaml host-3.yaml', translate`Use one Compose file per machine`],
      ['faultline check redis.conf replica.conf sentinel.conf', translate`Combine plain configuration files`],
      [
        "faultline check values.yaml --require 'survives=1machine,rpo<=1s,rto<=15s'",
        translate`Exit with status 1 if a requirement is not met (for CI)`,
      ],
      ['faultline check --fail-on high --sarif faultline.sarif', translate`Fail on serious findings, and write SARIF`],
      ['faultline check --baseline main.json', translate`Fail only on regressions against an earlier --json report`],
      ['helm template my-release ./chart | faultline check -', translate`Read manifests from standard input`],
      [
        'faultline check compose.yaml --app worker=src/worker.ts',
        translate`Show how each fault affects your application`,
      ],
      ['faultline check compose.yaml --upgrade-to redis-8.2', translate`Test the upgrade order and rollback`],
      ['faultline check values.yaml --fix', translate`Write fixed copies and compare the results`],
      [
        "faultline check values.yaml --show 'node-0/power' --seed 7",
        translate`Show one run in full (add --html FILE for a timeline)`,
      ],
    ],
    translate`Exit status: 0 passed; 1 an unmet requirement, a finding that --fail-on selects, a regression, or a deployment that could not be checked; 2 invalid usage or unreadable input.`,
  );

/** The examples for the commands that have no `…_EXAMPLES` function of their own, keyed by command name. */
export const SHORT_EXAMPLES = (): Readonly<Record<string, string>> => ({
  view: examples([['faultline view faultline-failures/FILE.json', translate`Open a saved failure in the web UI`]]),
  replay: examples([['faultline replay faultline-failures/FILE.json', translate`Replay a saved failure exactly`]]),
  worker: examples([['faultline worker redis://host:6379', '']]),
  merge: examples([['faultline merge shard-*.json', '']]),
  list: examples([
    ['faultline list', ''],
    ['faultline list --faults', ''],
  ]),
  new: examples([
    ['faultline new failover.test.ts', ''],
    ['faultline new my-failover my-compose.yaml', ''],
  ]),
  schema: examples([['faultline schema > scenario.schema.json', '']]),
  quorum: examples([
    ['faultline quorum --only sentinel --sentinels 5', translate`Is quorum 2 enough for 5 sentinels?`],
  ]),
  compare: examples([['sudo faultline compare sentinel/primary-killed --runs 3', '']]),
});

/** The end of `init --help`. */
export const INIT_EXAMPLES = (): string =>
  examples([
    ['faultline init', translate`Use the deployment in this folder`],
    ['faultline init deploy/values.yaml -f deploy/values.prod.yaml', translate`Use these files`],
    ['faultline init --no-workflow', translate`Create only faultline.yaml`],
  ]);

export const CLAIMS_EXAMPLES = (): string =>
  examples(
    [
      ['faultline claims', translate`Test all claims and show verdicts and evidence`],
      ['faultline claims --only 3,11', translate`Test two claims`],
      ['faultline claims --page claims.md', translate`Write all verdicts as Markdown`],
      ['faultline claims --check claims.md', translate`Verify that the file is up to date`],
    ],
    translate`Exit status: 0 all verdicts are as recorded and the file is up to date; 1 a verdict or the file differs; 2 invalid usage or unreadable input.`,
  );

export const SWEEP_EXAMPLES = (): string =>
  examples(
    [
      [
        "faultline sweep managed --url 'http://127.0.0.1:{port}/products' --optional -- python app.py",
        translate`Check that a page works without its cache`,
      ],
      [
        "faultline sweep compose.yaml --call './place-order.sh' --set-up './seed.sh' -- ./server",
        translate`Check that an order is written once, on your own deployment`,
      ],
      [
        "faultline sweep standalone --url 'http://127.0.0.1:{port}/' --only frozen -- gunicorn -b '127.0.0.1:{port}' app:app",
        translate`Repeat one fault`,
      ],
    ],
    translate`Exit status: 0 passed; 1 a failure or a stale entry of --accept; 2 invalid usage, or the service does not work without a fault.`,
  );

export const UP_EXAMPLES = (): string =>
  examples(
    [
      ['faultline up sentinel', translate`Serve a primary, two replicas and three sentinels until Ctrl-C`],
      ['faultline up sentinel --view', translate`Watch it in a browser, and inject faults there`],
      ['faultline up compose.yaml', translate`Serve your own deployment`],
      ['faultline up sentinel -- pytest', translate`Run tests that inject faults through FAULTLINE_URL`],
      ["faultline up cluster --require 'lost<=0%' -- go test ./...", translate`Fail if an acknowledged write is lost`],
      [
        'faultline up sentinel/primary-killed --html run.html -- ./worker',
        translate`Run a program through a scenario's plan`,
      ],
    ],
    translate`Exit status: the command's if it failed; 1 if it never connected or --require is not met; 2 invalid usage or unreadable input.`,
  );

export const INJECT_EXAMPLES = (): string =>
  examples(
    [
      ['faultline inject kill primary --wait failover', translate`Kill the primary, and wait for its successor`],
      ['faultline inject pause n2 --for 5s', translate`Pause a server for five seconds`],
      ['faultline inject partition primary,outside', translate`Separate the primary and your client from all others`],
      ['faultline inject clog replica delayMs=200', translate`Add latency to the links of a replica`],
      ['faultline inject command sentinel SENTINEL FAILOVER mymain', translate`Send a command as an operator`],
      ["faultline inject replyLost 'INCR stock'", translate`Lose the reply to the next such command`],
      ['faultline inject repair --wait healthy', translate`End all faults, and restart the servers`],
    ],
    translate`Exit status: 0 injected; 1 no match, refused or timed out; 2 invalid usage or no deployment.`,
  );

export const EXPLAIN_EXAMPLES = (): string =>
  examples(
    [
      ['faultline explain logs/ sentinel.conf', translate`Explain an outage from its logs`],
      ['docker compose logs | faultline explain -', ''],
      ['faultline explain logs/ --since 10:05 --until 10:15', translate`Look at ten minutes`],
      ['faultline explain logs/ --scenario outage.json --why', translate`Find the settings that would have helped`],
    ],
    translate`Exit status: 0 the logs were read; 1 the scenario does not reproduce them; 2 invalid usage or unreadable input.`,
  );
