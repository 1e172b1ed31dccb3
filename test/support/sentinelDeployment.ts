/**
 * Starts a primary, its replicas and their sentinels as real Redis or Faultline processes, and stops them afterwards.
 */
import { type ServerProcess, eventually, startServerProcess } from './redisServer.ts';
import { type SentinelProcess, startSentinelProcess } from './sentinelProcess.ts';
import type { VersionedKind } from './versionPrograms.ts';

export const NAME = 'mymain';
/** The default down-after-milliseconds. With less, sentinels on a loaded machine mark healthy nodes as down. */
const DOWN_AFTER_MS = 2000;

export interface DeploymentPlan {
  /** The implementation of each data node. The first is the primary. */
  readonly servers: readonly VersionedKind[];
  readonly sentinels: readonly VersionedKind[];
  readonly quorum: number;
  readonly downAfterMs?: number;
  readonly failoverTimeoutMs?: number;
  /** Further lines of every sentinel's file. */
  readonly lines?: readonly string[];
}

export class SentinelDeployment {
  readonly servers: ServerProcess[];
  /** The sentinel processes. A test that swaps a sentinel replaces its element of this array. */
  readonly sentinels: SentinelProcess[];

  private constructor(servers: ServerProcess[], sentinels: SentinelProcess[]) {
    this.servers = servers;
    this.sentinels = sentinels;
  }

  /** Starts all processes, waits until the sentinels have discovered them, calls `use`, and stops them. */
  static async with(plan: DeploymentPlan, use: (deployment: SentinelDeployment) => Promise<void>): Promise<void> {
    const deployment = new SentinelDeployment([], []);
    try {
      await deployment.start(plan);
      await use(deployment);
    } finally {
      await Promise.all([...deployment.servers, ...deployment.sentinels].map((one) => one.stop()));
      for (const sentinel of deployment.sentinels) sentinel.remove();
    }
  }

  private async start(plan: DeploymentPlan): Promise<void> {
    // Redis 6.2 always allows DEBUG, and rejects the setting.
    const debug = plan.servers.some((kind) => kind.endsWith('redis-6.2')) ? [] : ['--enable-debug-command', 'yes'];
    const common = ['--repl-diskless-sync-delay', '0', ...debug];
    const [first = 'redis', ...others] = plan.servers;
    const primary = await startServerProcess(first, common);
    this.servers.push(primary);
    const follows = ['--replicaof', '127.0.0.1', String(primary.port)];
    await startAll(
      this.servers,
      others.map((kind) => startServerProcess(kind, [...common, ...follows])),
    );
    await eventually(
      () => primary.cli('INFO', 'replication'),
      (text) => (text.match(/state=online/g) ?? []).length === plan.servers.length - 1,
    );
    const lines = [
      `sentinel monitor ${NAME} 127.0.0.1 ${primary.port} ${plan.quorum}`,
      `sentinel down-after-milliseconds ${NAME} ${plan.downAfterMs ?? DOWN_AFTER_MS}`,
      `sentinel failover-timeout ${NAME} ${plan.failoverTimeoutMs ?? 6000}`,
      ...(plan.lines ?? []),
    ];
    await startAll(
      this.sentinels,
      plan.sentinels.map((kind) => startSentinelProcess(kind, lines)),
    );
    await this.untilDiscovered(plan.servers.length - 1);
  }

  /** Waits until every sentinel knows all other sentinels, and has the INFO of `replicas` replicas. */
  async untilDiscovered(replicas: number): Promise<void> {
    for (const sentinel of this.sentinels) {
      await eventually(
        () => fields(sentinel.cli('SENTINEL', 'MASTER', NAME)),
        (known) =>
          known.get('num-other-sentinels') === String(this.sentinels.length - 1) &&
          known.get('num-slaves') === String(replicas) &&
          known.get('flags') === 'master',
      );
      await eventually(
        () => sentinel.cli('SENTINEL', 'REPLICAS', NAME),
        (text) =>
          (text.match(/^master-link-status\nok$/gm) ?? []).length === replicas && !/disconnected|s_down/.test(text),
      );
    }
  }

  /** Returns the port that a sentinel reports for the primary. */
  primaryPort(sentinel: SentinelProcess): number {
    return Number(sentinel.cli('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', NAME).split('\n')[1]);
  }

  /** Waits until all running sentinels agree on a primary port other than `old`, and returns it. */
  async untilSwitched(old: number, withinMs = 30_000): Promise<number> {
    const running = this.sentinels.filter((sentinel) => sentinel.isRunning());
    const ports = await eventually(
      () => running.map((sentinel) => this.primaryPort(sentinel)),
      (seen) => new Set(seen).size === 1 && seen[0] !== old,
      withinMs,
    );
    return ports[0] as number;
  }

  server(port: number): ServerProcess {
    const found = this.servers.find((server) => server.port === port);
    if (found === undefined) throw new Error(`no server has port ${port}`);
    return found;
  }
}

/**
 * Waits for processes to start. Adds the successful ones to `started` even if another fails, so that they get stopped.
 */
const startAll = async <Process>(started: Process[], starting: readonly Promise<Process>[]): Promise<void> => {
  const results = await Promise.allSettled(starting);
  for (const result of results) if (result.status === 'fulfilled') started.push(result.value);
  for (const result of results) if (result.status === 'rejected') throw result.reason;
};

/** Parses redis-cli output whose lines alternate between field names and values. */
export const fields = (text: string): ReadonlyMap<string, string> => {
  const lines = text.split('\n');
  const found = new Map<string, string>();
  for (let index = 0; index + 1 < lines.length; index += 2)
    found.set(lines[index] as string, lines[index + 1] as string);
  return found;
};
