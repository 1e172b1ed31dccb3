/** Flags that several commands have. They are functions, because their texts depend on the language. */
import { OMISSION_NAMES } from '../../sim/model/topology/topology.ts';
import { translate } from '../node/io/language.ts';

type Flag = readonly [flags: string, description: string];
type RepeatedFlag = readonly [...Flag, collect: typeof collect];

/** Accumulates the values of a repeatable flag, as commander's option parser. */
export const collect = (value: string, before: readonly string[] = []): readonly string[] => [...before, value];

/** `--app`, shared by all commands that can run applications. */
export const APP = (): RepeatedFlag => [
  '--app <file>',
  translate`Run your application, with its own packages, in the simulation; SERVICE=FILE runs it as that service of the deployment file`,
  collect,
];
export const PROGRESS = (): RepeatedFlag => [
  '--progress <pattern>',
  translate`Measure the application's downtime by the successes of this command and key pattern, such as 'SET order:*' (repeatable)`,
  collect,
];
export const REQUIRE = (): Flag => [
  '--require <what>',
  translate`Set the exit status from requirements: 'lost<=0%,rto<=10s'`,
];
export const ACCEPT = (): RepeatedFlag => [
  '--accept <name>',
  translate`Evaluate --require even though this is not modelled: ${OMISSION_NAMES.join(', ')}`,
  collect,
];
export const INSTANCES = (): Flag => ['--instances <count>', translate`Run this many instances of --app (default: 1)`];
export const ENV = (): RepeatedFlag => [
  '--env <name=value>',
  translate`Set a variable for --app and deployment files; NAME alone takes its value from the shell (repeatable)`,
  collect,
];
/** `-f`, which combines deployment files as `docker compose` and `helm` do. */
export const FILE = (): RepeatedFlag => [
  '-f, --file <file>',
  translate`Merge these files into one deployment, as docker compose and helm do: later files override earlier ones`,
  collect,
];
export const PROFILE = (): RepeatedFlag => [
  '--profile <name>',
  translate`Also start the services in this Compose profile`,
  collect,
];
export const CHART = (): Flag => [
  '--chart <name>',
  translate`Read Helm values as those of this chart, optionally with @VERSION: bitnami/redis, bitnami/valkey, bitnami/redis-cluster, bitnami/valkey-cluster, dandydev/redis-ha, valkey/valkey, cloudpirates/redis or cloudpirates/valkey (default: from the files)`,
];
export const AS = (): Flag => [
  '--as <version>',
  translate`Run all servers as this version: redis-6.2, redis-7.0, redis-7.2, redis-7.4, redis-8.2, redis-8.8, valkey-8, valkey-8.1 or valkey-9 (default: from the images)`,
];
export const FAILOVER_DELAY = (): Flag => [
  '--failover-delay <time>',
  translate`Assume that the endpoint of a managed service moves after this long, such as 30s (default: 5s)`,
];
export const MOCKS = (): Flag => [
  '--mocks <file>',
  translate`Load mocks for what --app needs and the simulation lacks; see docs/reference/app-runtime.md`,
];
export const ADD_ON = (): RepeatedFlag => [
  '--add-on <name>',
  translate`Allow --app this native add-on, which can then change real data (repeatable)`,
  collect,
];
export const APP_LOG = (): Flag => [
  '--app-log <file>',
  translate`Write all output of the application in a single run, with simulated times and instance names`,
];
export const WATCHDOG = (): Flag => [
  '--watchdog <duration>',
  translate`Stop if --app uses this much CPU time without yielding, or off (default: 10s)`,
];
export const WATCHDOG_MEMORY = (): Flag => [
  '--watchdog-memory <MB>',
  translate`Stop if memory grows by this much in a run with --app (default: half the heap limit)`,
];
export const WHY = (): Flag => [
  '--why',
  translate`Find the steps and settings that the loss or downtime depends on, by running again with each one changed`,
];
export const FRESH = (): Flag => [
  '--fresh',
  translate`Simulate every run again, and neither read nor write stored results`,
];
export const CHANGE = (): Flag => [
  '--change <names>',
  translate`Repeat an experiment of --why: make these changes first (comma-separated names)`,
];
export const BINARY = (): RepeatedFlag => [
  '--binary <path>',
  translate`Run this real Redis or Valkey server in the simulation, in place of the engine (Linux only); NAME=PATH or VERSION=PATH selects it for some servers (repeatable)`,
  collect,
];
export const BINARY_MODULE = (): RepeatedFlag => [
  '--binary-module <path>',
  translate`Load this module into the data nodes that --binary runs (repeatable)`,
  collect,
];
export const AGAINST = (): RepeatedFlag => [
  '--against <base>',
  translate`Rerun each failed run on this server binary, and accept the failures that it has too; give one for each --binary, with the same NAME= or VERSION=`,
  collect,
];
export const AGAINST_MODULE = (): RepeatedFlag => [
  '--against-module <path>',
  translate`Load this module into the base, which does not load those of --binary-module (repeatable)`,
  collect,
];
export const SERVER_LOGS = (): Flag => [
  '--server-logs <directory>',
  translate`Write the log of each server in a single run to this directory`,
];
export const NO_EXCUSES = (): Flag => [
  '--no-excuses',
  translate`Fail a run that meets a known defect of its version of Redis or Valkey`,
];
