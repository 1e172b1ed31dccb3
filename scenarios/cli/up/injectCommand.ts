/** `faultline inject`: sends one fault or operator action to the control API of a running `faultline up`. */
import { request } from 'node:http';
import { text as readText } from 'node:stream/consumers';
import { ConfigError } from '../../../engine/core/errors.ts';
import { Said, said } from '../../../engine/core/said.ts';
import { AT_COMMAND, COMMAND_FAULT_NAMES } from '../../../sim/fault/commandKind.ts';
import { findKind } from '../../../sim/fault/kinds.ts';
import type { LiveEvent, PlanValue, Step, StrikeReport } from '../../../sim/index.ts';
import { unknownName } from '../../../sim/base/text/nearest.ts';
import type { Phrase } from '../../../sim/base/text/phrase.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import { escapeControls, localize, translate } from '../../node/io/language.ts';
import { AWAITED } from '../../node/session/waits.ts';
import { durationMsOf } from '../options/options.ts';
import { seconds } from '../../node/io/tables.ts';
import { registered } from './registry.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';

export interface InjectFlags {
  readonly url?: string;
  readonly for?: string;
  readonly wait?: string;
  readonly timeout?: string;
  readonly json?: boolean;
}

const CONTROL_URL = /^http:\/\/(?:127\.0\.0\.1|localhost):\d{1,5}\/\w+\/?$/;
const CONFLICT = 409;

/** The error for a valid request that the running `faultline up` could not fulfil (HTTP 409). */
class UnfulfilledRequestError extends ConfigError {}

const durationOf = (flag: string, text: string): number => {
  const ms = durationMsOf(text);
  if (ms === 0) throw new ConfigError(said`${flag}: expected a duration such as 500ms, 5s or 2m, got '${text}'`);
  return ms;
};

const valueOf = (type: string | undefined, text: string): PlanValue => {
  if (type === 'flag' && (text === 'true' || text === 'false')) return text === 'true';
  if (type === 'groups') return text.split('/').map((group) => group.split(','));
  return (type === 'number' || type === 'slots') && text !== '' && Number.isFinite(Number(text)) ? Number(text) : text;
};

/**
 * Builds a plan step from the arguments of `inject`. `NAME=value` arguments are parameters. The other arguments name
 * the target, with three exceptions. For `partition`, they are the groups. For `command`, they are the target and then
 * the Redis command. For a fault at a command, such as `replyLost`, they are the pattern.
 */
const stepOf = (kind: string, args: readonly string[], forMs?: number): Step => {
  if (COMMAND_FAULT_NAMES.some((name) => name === kind)) {
    const isOption = (word: string): boolean => /^(?:nth|machine)=/.test(word);
    const options = args.filter(isOption).map((word) => word.replace(/^machine=/, ''));
    const pattern = args.filter((word) => !isOption(word)).join(' ');
    return stepOf(AT_COMMAND, [`command=${pattern}`, `fault=${kind}`, ...options], forMs);
  }
  const takes = findKind(kind)?.takes ?? {};
  const isParameter = (word: string): boolean => kind !== 'command' && /^\w+=/.test(word);
  const given = args.filter(isParameter).map((word) => {
    const [name, value] = [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)];
    return [name, valueOf(Object.hasOwn(takes, name) ? takes[name]?.type : undefined, value)] as const;
  });
  const rest = args.filter((word) => !isParameter(word));
  const target = kind === 'partition' ? [] : kind === 'command' ? rest.slice(0, 1) : rest;
  const parameters = {
    ...(kind === 'partition' && rest.length > 0 ? { groups: rest.map((group) => group.split(',')) } : {}),
    ...(kind === 'command' && rest.length > 1 ? { argv: rest.slice(1) } : {}),
    ...Object.fromEntries(given),
  };
  return {
    do: kind,
    ...(target.length === 0 ? {} : { target: target.join(' ') }),
    ...(forMs === undefined ? {} : { forMs }),
    ...(Object.keys(parameters).length === 0 ? {} : { with: parameters }),
  };
};

const controlUrl = (given: string | undefined = process.env['FAULTLINE_URL']): string => {
  const found = given === undefined || given === '' ? registered() : [given];
  const [url] = found;
  if (url === undefined)
    throw new ConfigError(said`no deployment is running; start one with '${FAULTLINE} up sentinel'`);
  if (found.length > 1)
    throw new ConfigError(
      said`${found.length} deployments are running; set FAULTLINE_URL or --url to the one that you mean`,
    );
  if (!CONTROL_URL.test(url))
    throw new ConfigError(said`FAULTLINE_URL: expected http://127.0.0.1:PORT/TOKEN, as '${FAULTLINE} up' prints it`);
  return url.replace(/\/$/, '');
};

const post = async <Reply>(url: string, path: string, body: object): Promise<Reply> => {
  const unreachable = (): ConfigError =>
    new ConfigError(said`no deployment answers at ${url.replace(/\/\w+$/, '')}; is '${FAULTLINE} up' still running?`);
  const [status, reply] = await new Promise<[number | undefined, Reply & { phrase?: Phrase | string; error?: string }]>(
    (resolve, reject) => {
      const sent = request(url + path, { method: 'POST', agent: false }, (response) => {
        readText(response)
          .then((text) => resolve([response.statusCode, JSON.parse(text) as Reply & object]))
          .catch(reject);
      });
      sent.on('error', reject).end(JSON.stringify(body));
    },
  ).catch(() => Promise.reject(unreachable()));
  if (status === 200) return reply;
  const { phrase, error = '' } = reply;
  const message = typeof phrase === 'object' ? new Said(phrase.code, phrase.values) : error;
  throw status === CONFLICT ? new UnfulfilledRequestError(message) : new ConfigError(message);
};

/**
 * Runs `faultline inject`. Returns exit status 1 if the target matched nothing, the fault or action was refused, or
 * `--wait` timed out.
 */
export const injectCommand = async (kind: string, args: readonly string[], flags: InjectFlags): Promise<number> => {
  const { wait, timeout, json = false } = flags;
  const step = stepOf(kind, args, flags.for === undefined ? undefined : durationOf('--for', flags.for));
  if (wait !== undefined && !AWAITED.includes(wait))
    throw new ConfigError(said`--wait: ${unknownName(said`event`, wait, AWAITED)}`);
  const limit = timeout === undefined ? {} : { timeoutMs: durationOf('--timeout', timeout) };
  const url = controlUrl(flags.url);
  const print = (text: string): void => void (json || process.stdout.write(`${text}\n`));
  try {
    const injected = await post<StrikeReport>(url, '/inject', step);
    const { atMs, resolved, phrase, outcome, refused } = injected;
    const subject = atMs === null ? kind : `${seconds(atMs)}  ${kind} ${escapeControls(resolved ?? '')}`;
    print(`${subject}: ${localize(phrase, outcome)}`);
    const waited =
      wait === undefined || refused === true
        ? null
        : await post<{ event: LiveEvent | null }>(url, '/wait', { event: wait, ...limit });
    if (waited !== null)
      print(
        waited.event === null
          ? translate`the deployment is healthy`
          : `${seconds(waited.event.atMs)}  ${localize(waited.event.phrase)}`,
      );
    if (json)
      process.stdout.write(
        `${JSON.stringify({ ...injected, ...waited } satisfies JsonDocuments['inject'], null, 2)}\n`,
      );
    return refused === true ? 1 : 0;
  } catch (error) {
    if (!(error instanceof UnfulfilledRequestError)) throw error;
    process.stderr.write(`faultline: ${localize(error.said)}\n`);
    return 1;
  }
};
