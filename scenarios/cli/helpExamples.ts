/** The examples and exit statuses at the end of each command's help. */
import { FAULTLINE } from '../../sim/text/command.ts';
import { say } from '../node/io/language.ts';

export const EXAMPLES = (): string =>
  examples(
    [
      ['faultline check compose.yaml', say`Find out which faults your deployment survives`],
      ["faultline check compose.yaml --require 'rpo<=1s,rto<=15s'", say`Use it as a CI gate`],
      ['faultline init', say`Check each pull request with GitHub Actions`],
      ['faultline explain /var/log/redis', say`Explain an outage from its logs`],
      ['faultline run replication/primary-power-loss', say`Run the default scenario`],
      ['faultline run replication/primary-power-loss --seed 7', say`Run the same scenario with another seed`],
      ['faultline run my-compose.yaml', say`Run the default scenario on your deployment`],
      ['faultline run replication/link-cut --seeds 200', say`Run many seeds and show distributions`],
      ['faultline run replication/link-cut --verify', say`Rerun twice and compare every event`],
      ['faultline explore sentinel/chaos --budget 60s', say`Search for failures and shrink them`],
      ['faultline replay faultline-failures/FILE.json', say`Replay a saved failure exactly`],
      ['faultline up sentinel --view', say`Watch it in a browser, and inject faults there`],
      ['faultline up sentinel -- pytest', say`Run tests that inject faults through FAULTLINE_URL`],
      ['faultline quorum', say`Test which faults each quorum survives`],
      ['faultline claims', say`Test common claims about Redis`],
      ['faultline run sentinel/primary-killed --html run.html', say`Write an HTML report to view or share`],
      ['faultline view faultline-failures/FILE.json', say`Open a saved failure in the web UI`],
      ['faultline server --port 7000', say`Run the engine on real TCP`],
      ['faultline server --port 7001 --replicaof 127.0.0.1 7000', ''],
      ['faultline server sentinel.conf --sentinel', ''],
    ],
    [
      say`In a project that has installed it, type: ${FAULTLINE}`,
      say`Exit status: 0 as expected; 1 an expectation, invariant or requirement failed; 2 invalid usage or unreadable input.`,
    ].join('\n'),
  );

/** The maximum width of the command column. A longer example gets its description on the next line. */
const COMMAND_WIDTH_MAX = 64;

const examples = (rows: readonly (readonly [command: string, what: string])[], last: string = ''): string => {
  const width = Math.max(...rows.map(([command]) => command.length).filter((length) => length <= COMMAND_WIDTH_MAX));
  const lines = rows.map(([command, what]) =>
    `  ${command.length > width && what !== '' ? `${command}\n  ${' '.repeat(width)}` : command.padEnd(width)}  ${what}`.trimEnd(),
  );
  return `\n${say`Examples:`}\n${lines.join('\n')}\n${last === '' ? '' : `\n${last}\n`}`;
};

export const RUN_EXAMPLES = (): string =>
  examples(
    [
      ['faultline run sentinel/primary-killed --seed 7', say`Run one seed and print the report`],
      ['faultline run sentinel/minority-primary --why', say`Find what the loss depends on`],
      ['faultline run my-compose.yaml --seeds 200', say`Run 200 seeds on your deployment`],
      ['faultline run sentinel/primary-killed --html run.html', say`Write an HTML report to share`],
      ['faultline run sentinel/primary-killed --app worker.ts', say`Run your application with its client library`],
      [
        "faultline run managed/closes --app shop.js --progress 'SET order:*' --require 'rto<=10s'",
        say`Fail unless orders resume in time`,
      ],
      [
        'faultline run sentinel/primary-killed --app worker.ts --vary env.COMMAND_TIMEOUT=0,500',
        say`Compare two settings`,
      ],
      ['faultline run my-compose.yaml --seeds 20 --vary as=redis-7.0,valkey-9', say`Compare two versions`],
    ],
    say`Exit status: 0 as expected; 1 an expectation or invariant failed; 2 invalid usage or unreadable input.`,
  );

export const EXPLORE_EXAMPLES = (): string =>
  `\n${say`In each round, half the runs use new seeds and half mutate the plans of interesting runs (--no-mutate uses new seeds only).`}\n${examples(
    [
      ['faultline explore sentinel/chaos --seeds 1000', say`Run 1,000 times on all cores`],
      ['faultline explore sentinel/chaos --budget 5m --resume s.json', say`Search for five more minutes each time`],
      ['faultline explore replication/link-cut --objective loss', say`Mutate the plan to find the worst data loss`],
      ['faultline explore sentinel/chaos --shard 2/4 --junit r.xml --github', say`Run one of four CI jobs`],
      ['faultline explore sentinel/chaos --inject-bug votesTwice', say`Test whether the search finds an injected bug`],
      ['faultline explore cluster/random --binary NEW --against OLD', say`Fail only for what is new in a build`],
    ],
    say`Exit status: 0 no failures; 1 at least one run failed; 2 invalid usage or unreadable input; 130 interrupted.`,
  )}`;

export const SHRINK_EXAMPLES = (): string =>
  examples([
    ['faultline shrink faultline-failures/FILE.json', say`Shrink a failure saved by explore or run --save`],
    ['faultline shrink my-scenario.json --seed 17', say`Shrink a failing seed`],
    ['faultline shrink my-scenario.json --seed 17 --check convergence', ''],
    ['faultline shrink faultline-failures/FILE.json --keep deployment --keep workload', say`Shrink only the plan`],
  ]);

export const CHECK_EXAMPLES = (): string =>
  examples(
    [
      ['faultline check', say`Use faultline.yaml, or find the deployment in this folder`],
      ['faultline check docker-compose.yaml', say`Run every single fault`],
      ['faultline check docker-compose.yaml --finding no-volume', say`Show the diff and rollout of one fix`],
      ['faultline check values.yaml --data 20GB --write-rate 30MB/s', say`Check at production size`],
      ['faultline check values.yaml --pairs', say`Also run every pair of faults`],
      [
        'faultline check -f compose.yaml -f compose.prod.yaml --env TAG=7.2',
        say`Merge override files and set variables`,
      ],
      ['faultline check host-1.yaml host-2.yaml host-3.yaml', say`Use one Compose file per machine`],
      ['faultline check redis.conf replica.conf sentinel.conf', say`Combine plain configuration files`],
      [
        "faultline check values.yaml --require 'survives=1machine,rpo<=1s,rto<=15s'",
        say`Exit with status 1 if a requirement is not met (for CI)`,
      ],
      ['faultline check --fail-on high --sarif faultline.sarif', say`Fail on serious findings, and write SARIF`],
      ['faultline check --baseline main.json', say`Fail only on regressions against an earlier --json report`],
      ['helm template my-release ./chart | faultline check -', say`Read manifests from standard input`],
      ['faultline check compose.yaml --app worker=src/worker.ts', say`Show how each fault affects your application`],
      ['faultline check compose.yaml --upgrade-to redis-8.2', say`Test the upgrade order and rollback`],
      ['faultline check values.yaml --fix', say`Write fixed copies and compare the results`],
      [
        "faultline check values.yaml --show 'node-0/power' --seed 7",
        say`Show one run in full (add --html FILE for a timeline)`,
      ],
    ],
    say`Exit status: 0 passed; 1 an unmet requirement, a finding that --fail-on selects, a regression, or a deployment that could not be checked; 2 invalid usage or unreadable input.`,
  );

/** The examples of the commands whose help has no other closing text, by command. */
export const SHORT_EXAMPLES = (): Readonly<Record<string, string>> => ({
  view: examples([['faultline view faultline-failures/FILE.json', say`Open a saved failure in the web UI`]]),
  replay: examples([['faultline replay faultline-failures/FILE.json', say`Replay a saved failure exactly`]]),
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
  quorum: examples([['faultline quorum --only sentinel --sentinels 5', say`Is quorum 2 enough for 5 sentinels?`]]),
  compare: examples([['sudo faultline compare sentinel/primary-killed --runs 3', '']]),
});

/** The end of `init --help`. */
export const INIT_EXAMPLES = (): string =>
  examples([
    ['faultline init', say`Use the deployment in this folder`],
    ['faultline init deploy/values.yaml -f deploy/values.prod.yaml', say`Use these files`],
    ['faultline init --no-workflow', say`Create only faultline.yaml`],
  ]);

export const CLAIMS_EXAMPLES = (): string =>
  examples(
    [
      ['faultline claims', say`Test all claims and show verdicts and evidence`],
      ['faultline claims --only 3,11', say`Test two claims`],
      ['faultline claims --page claims.md', say`Write all verdicts as Markdown`],
      ['faultline claims --check claims.md', say`Verify that the file is up to date`],
    ],
    say`Exit status: 0 all verdicts are as recorded and the file is up to date; 1 a verdict or the file differs; 2 invalid usage or unreadable input.`,
  );

export const UP_EXAMPLES = (): string =>
  examples(
    [
      ['faultline up sentinel', say`Serve a primary, two replicas and three sentinels until Ctrl-C`],
      ['faultline up compose.yaml', say`Serve your own deployment`],
      ['faultline up sentinel -- pytest', say`Run tests that inject faults through FAULTLINE_URL`],
      ["faultline up cluster --require 'lost<=0%' -- go test ./...", say`Fail if an acknowledged write is lost`],
      [
        'faultline up sentinel/primary-killed --html run.html -- ./worker',
        say`Run a program through a scenario's plan`,
      ],
    ],
    say`Exit status: the command's if it failed; 1 if it never connected or --require is not met; 2 invalid usage or unreadable input.`,
  );

export const INJECT_EXAMPLES = (): string =>
  examples(
    [
      ['faultline inject kill primary --wait failover', say`Kill the primary, and wait for its successor`],
      ['faultline inject pause n2 --for 5s', say`Pause a server for five seconds`],
      ['faultline inject partition primary,outside', say`Separate the primary and your client from all others`],
      ['faultline inject clog replica delayMs=200', say`Add latency to the links of a replica`],
      ['faultline inject command sentinel SENTINEL FAILOVER mymain', say`Send a command as an operator`],
      ['faultline inject repair --wait healthy', say`End all faults, and restart the servers`],
    ],
    say`Exit status: 0 injected; 1 no match, refused or timed out; 2 invalid usage or no deployment.`,
  );

export const EXPLAIN_EXAMPLES = (): string =>
  examples(
    [
      ['faultline explain logs/ sentinel.conf', say`Explain an outage from its logs`],
      ['docker compose logs | faultline explain -', ''],
      ['faultline explain logs/ --since 10:05 --until 10:15', say`Look at ten minutes`],
      ['faultline explain logs/ --scenario outage.json --why', say`Find the settings that would have helped`],
    ],
    say`Exit status: 0 the logs were read; 1 the scenario does not reproduce them; 2 invalid usage or unreadable input.`,
  );
