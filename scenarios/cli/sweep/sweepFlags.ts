/** The flags of `faultline sweep`. */
import { availableParallelism } from 'node:os';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { idleScenario } from '../../../sim/index.ts';
import { isLoopback } from '../../../sim/model/topology/addresses.ts';
import { withPort } from '../../node/service/serviceCall.ts';
import { PORT_MARK, type ServiceOptions, type ServiceRequest, usesPort } from '../../node/service/serviceOptions.ts';
import { parseTime } from '../options/checkOptions.ts';
import { parseCount } from '../options/options.ts';
import { type UpFlags, parseTls, upScenario } from '../up/upFlags.ts';
import { readAccepted } from './acceptFile.ts';

/** The raw flags, as parsed by commander. */
export interface SweepFlags extends Omit<UpFlags, 'accept'> {
  readonly url?: string;
  readonly call?: string;
  readonly setUp?: string;
  readonly setUpEachRound?: boolean;
  readonly optional?: boolean;
  readonly within?: string;
  readonly recover?: string;
  readonly only?: readonly string[];
  readonly accept?: string;
  readonly jobs?: string;
  readonly junit?: string;
  readonly out?: string;
}

const JOBS_MAX = 32;
/** A round mostly waits, so a core has room for several. Each is a process of the service, which may be large. */
const JOBS_PER_CORE = 4;
const DEFAULT_JOBS_MAX = 8;
const HTTP_PORT = 80;

/** Returns the URL's port, or null if that is `{port}`. The URL is not quoted, since it may have a token. */
const fixedPortOf = (text: string): number | null => {
  const [url, other] = ['1', '2'].map((port) => URL.parse(withPort(text, port)));
  if (url?.protocol !== 'http:')
    throw new ConfigError(
      said`--url: expected an address such as http://127.0.0.1:${PORT_MARK}/products; for any other request, use --call`,
    );
  if (!isLoopback(url.hostname.replace(/^\[(.*)\]$/, '$1')) || url.hostname !== other?.hostname)
    throw new ConfigError(
      said`--url: ${url.hostname} is not this machine; the request must go to the service that the sweep starts, at 127.0.0.1 or localhost`,
    );
  return url.port === other.port ? Number(url.port) || HTTP_PORT : null;
};

const requestOf = ({ url, call }: SweepFlags): ServiceRequest => {
  if (url !== undefined && call === undefined) return { url };
  if (url === undefined && call !== undefined && call.trim() !== '') return { call };
  throw new ConfigError(said`sweep: give the request with either --url or --call`);
};

/** Validates the flags. Throws a `ConfigError` or `ScenarioError` that names the invalid one. */
export const parseSweepFlags = (
  target: string | undefined,
  command: readonly string[],
  { accept, ...flags }: SweepFlags,
): ServiceOptions => {
  if (command.length === 0) throw new ConfigError(said`sweep: put the command that starts the service after --`);
  const [request, setsUpEachRound] = [requestOf(flags), flags.setUpEachRound === true];
  const fixedPort = 'url' in request ? fixedPortOf(request.url) : null;
  if (setsUpEachRound && flags.setUp === undefined) throw new ConfigError(said`--set-up-each-round: needs --set-up`);
  // A set-up for each round resets state outside Redis, which the processes would share.
  const isParallel = usesPort(request) && fixedPort === null && !setsUpEachRound;
  const defaultJobs = isParallel ? Math.min(DEFAULT_JOBS_MAX, JOBS_PER_CORE * availableParallelism()) : 1;
  const jobs = flags.jobs === undefined ? defaultJobs : parseCount(flags.jobs, '--jobs', JOBS_MAX);
  if (jobs > 1 && fixedPort !== null)
    throw new ConfigError(said`--jobs: several services need their own ports, so put ${PORT_MARK} in --url`);
  return {
    ...{ command, request, fixedPort, setsUpEachRound, jobs, ...parseTls(flags) },
    areJobsGiven: flags.jobs !== undefined,
    setUp: flags.setUp ?? null,
    isOptional: flags.optional === true,
    withinMs: flags.within === undefined ? undefined : parseTime(flags.within, '--within'),
    recoverMs: parseTime(flags.recover ?? '10s', '--recover'),
    only: flags.only ?? [],
    accept: accept === undefined ? [] : readAccepted(accept),
    scenario: idleScenario(upScenario(target, flags, 'sweep').topology),
  };
};
