/**
 * Models the programs with which start scripts wait and use the network: `sleep`, DNS lookups, port checks,
 * `redis-cli`.
 *
 * Invariant: each program takes time, so a loop without `sleep` still lets the clock advance.
 * Source: the manuals of getent, dig, nslookup, host, nc and ping; wait-for-it.
 */
import type { NetError } from '../../../engine/index.ts';
import { isAddress } from '../../model/topology/addresses.ts';
import { TOOL_PROGRAM } from './programs.ts';
import { runCli } from './redisCli.ts';
import { textOf } from './shellText.ts';
import type { Coroutine, ScriptConnection } from './scriptEnvironment.ts';
import { DONE, FAILED, Options, type ToolContext, type ToolResult, printed } from './tool.ts';
import type { ScriptWaits } from './waits.ts';

/** How long a program takes to start. */
const SPAWN_MS = 5;
const PING_WAIT_SECONDS = 10;
/** A port on which nothing listens. `ping` is modelled by connecting to it, which a running machine refuses. */
const CLOSED_PORT = 1;
const WAIT_FOR_SECONDS = 15;
const SLEEP_MS_MAX = 86_400_000;

const REASONS: Readonly<Partial<Record<NetError, string>>> = {
  timeout: 'Connection timed out',
  unreachable: 'No route to host',
};
const REFUSED = 'Connection refused';
const UNKNOWN_NAME = 'Name or service not known';

const LOOKUPS: readonly string[] = ['getent', 'dig', 'nslookup', 'host'];
const PORT_CHECKS: readonly string[] = ['nc', 'ncat', 'netcat', 'ping'];

/** The names of the programs that use the network, other than redis-cli. */
export const NETWORK_PROGRAMS: readonly string[] = [...LOOKUPS, ...PORT_CHECKS];

const UNIT_MS: Readonly<Record<string, number>> = { '': 1000, s: 1000, m: 60_000, h: 3_600_000, d: SLEEP_MS_MAX };

/** Parses a duration argument of `sleep` or `timeout` into milliseconds. Returns null if it is invalid. */
export const durationMsOf = (word: string): number | null => {
  const [, number, unit = ''] = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(word) ?? [];
  if (number === undefined) return word.startsWith('inf') ? SLEEP_MS_MAX : null;
  return Math.min(SLEEP_MS_MAX, Number(number) * (UNIT_MS[unit] ?? 0));
};

export class NetworkTools {
  readonly waits: ScriptWaits;
  private readonly context: ToolContext;

  constructor(waits: ScriptWaits, context: ToolContext) {
    this.waits = waits;
    this.context = context;
  }

  static has(name: string): boolean {
    return name === 'sleep' || NETWORK_PROGRAMS.includes(name) || TOOL_PROGRAM.test(name);
  }

  /** Runs `sleep` or a network tool. Returns null if the call is not supported. */
  *run(name: string, args: readonly string[], input: () => string): Coroutine<ToolResult | null> {
    const { waits, context } = this;
    if (context.unknown.sourceIn(args.join('')) !== null) return null;
    if (name === 'sleep') {
      const durationMs = args.length === 1 ? durationMsOf(args[0] ?? '') : null;
      if (durationMs !== null) yield* waits.sleep(Math.max(SPAWN_MS, durationMs));
      return durationMs === null ? null : DONE;
    }
    yield* waits.sleep(SPAWN_MS);
    if (LOOKUPS.includes(name)) return yield* this.lookUp(name, args);
    if (PORT_CHECKS.includes(name)) return yield* name === 'ping' ? this.ping(args) : this.netcat(args);
    return yield* runCli(args, {
      waits,
      input,
      connect: (host, port) => this.connect(host, port),
      variable: (variable) => context.values.exported(variable),
    });
  }

  /** Whether the port accepts a connection. */
  *isOpen(host: string, port: number): Coroutine<boolean> {
    const link = yield* this.connect(host, port);
    if (typeof link !== 'string') link.close();
    return typeof link !== 'string';
  }

  /**
   * Runs `wait-for-it host:port -t seconds`. Returns whether the port opened in time, or null for unsupported
   * arguments.
   */
  *waitFor(args: readonly string[]): Coroutine<boolean | null> {
    const options = Options.of(args, 'sqh:p:t:', { strict: 's', quiet: 'q', host: 'h', port: 'p', timeout: 't' });
    const [host = options?.value('h'), port = options?.value('p')] = options?.operands[0]?.split(':') ?? [];
    if (options === null || host === undefined || !/^\d+$/.test(port ?? '')) return null;
    const limitMs = Number(options.value('t') ?? WAIT_FOR_SECONDS) * 1000;
    return (yield* this.waits.within(limitMs, this.untilOpen(host, Number(port)))) ?? false;
  }

  private *untilOpen(host: string, port: number): Coroutine<true> {
    while (!(yield* this.isOpen(host, port))) yield* this.waits.sleep(1000);
    return true;
  }

  /**
   * Resolves a host name. The container's own names need no DNS, because they are in its /etc/hosts. Prefixes of the
   * pod's full name, such as `redis-0.redis`, are assumed to resolve even before the pod is ready. They must have done
   * so when the deployment was first installed.
   */
  private *addressesOf(name: string): Coroutine<readonly string[]> {
    const { waits, context } = this;
    if (isAddress(name)) return [name];
    if (name === 'localhost') return ['127.0.0.1'];
    if (name === context.ownName || `${context.fullName}.`.startsWith(`${name}.`)) return [waits.environment.address];
    return yield* waits.for<readonly string[]>((done) => waits.environment.lookUp(name.replace(/\.$/, ''), done));
  }

  private *connect(host: string, port: number): Coroutine<ScriptConnection | string> {
    const [address] = yield* this.addressesOf(host);
    if (address === undefined) return UNKNOWN_NAME;
    const link = yield* this.waits.for<ScriptConnection | NetError>((done) =>
      this.waits.environment.open(address, port, done),
    );
    return typeof link === 'string' ? (REASONS[link] ?? REFUSED) : link;
  }

  private *lookUp(program: string, args: readonly string[]): Coroutine<ToolResult | null> {
    const words = program === 'dig' ? args.filter((word) => !/^(?:\+.*|[Aa]|-4)$/.test(word)) : args;
    const [name, other] = program === 'getent' ? words.slice(1) : words;
    const isPlain =
      program === 'getent'
        ? /^(?:hosts|ahosts(?:v4)?)$/.test(args[0] ?? '')
        : program !== 'dig' || args.includes('+short');
    // Reverse lookups of addresses are not modelled.
    if (
      !isPlain ||
      other !== undefined ||
      name?.startsWith('-') === true ||
      (program !== 'getent' && isAddress(name ?? ''))
    )
      return null;
    const addresses = name === undefined || name === '' ? [] : yield* this.addressesOf(name);
    const lines = (lineOf: (address: string) => string): string => textOf(addresses.map(lineOf));
    if (program === 'dig') return printed(lines((address) => address));
    if (addresses.length === 0) return printed('', program === 'getent' ? 2 : 1);
    if (program === 'host') return printed(lines((address) => `${name} has address ${address}`));
    if (program === 'nslookup')
      return printed(
        `Server:\t\t127.0.0.11\nAddress:\t127.0.0.11#53\n\n${lines((address) => `Name:\t${name}\nAddress: ${address}`)}\n`,
      );
    if (args[0] === 'hosts') return printed(lines((address) => `${address.padEnd(15)} ${name}`));
    return printed(
      lines((address) =>
        [`STREAM ${name}`, 'DGRAM  ', 'RAW    '].map((kind) => `${address.padEnd(15)} ${kind}`).join('\n'),
      ),
    );
  }

  private *netcat(args: readonly string[]): Coroutine<ToolResult | null> {
    const options = Options.of(args, 'zvn4w:');
    const [host = '', port = ''] = options?.operands ?? [];
    if (options?.has('z') !== true || !/^\d+$/.test(port)) return null;
    const isOpen = yield* this.waits.within(Number(options.value('w') ?? 0) * 1000, this.isOpen(host, Number(port)));
    return isOpen === true ? DONE : FAILED;
  }

  private *ping(args: readonly string[]): Coroutine<ToolResult | null> {
    const options = Options.of(args, 'qn4c:w:W:');
    const [host] = options?.operands ?? [];
    if (options?.has('c') !== true || host === undefined) return null;
    const [address] = yield* this.addressesOf(host);
    if (address === undefined) return FAILED;
    const limitMs = Number(options.value('W') ?? options.value('w') ?? PING_WAIT_SECONDS) * 1000;
    const link = yield* this.waits.within(limitMs, this.connect(address, CLOSED_PORT));
    if (link !== null && typeof link !== 'string') link.close();
    yield* this.waits.sleep(Math.max(0, Number(options.value('c')) - 1 || 0) * 1000);
    const isUp = link === REFUSED || (link !== null && typeof link !== 'string');
    return printed(
      `PING ${host} (${address}): 56 data bytes\n${this.context.unknown.markWord('ping')}\n`,
      Number(!isUp),
    );
  }
}
