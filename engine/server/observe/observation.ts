/**
 * Reports each command that has run, with its duration, to the slow log, the latency monitor, the histograms and
 * MONITOR. This has no influence on commands.
 * Source: call in server.c of Redis 7.0, for behaviour.
 */
import type { Host } from '../../host.ts';
import type { Bytes } from '../../core/bytes.ts';
import type { Client } from '../../commands/client.ts';
import type { Command } from '../catalogue/commandTable.ts';
import type { Config } from '../config/config.ts';
import { LatencyHistogram } from '../catalogue/latencyHistogram.ts';
import { LatencyMonitor } from './latencyMonitor.ts';
import { Monitors, redacted } from './monitors.ts';
import { Slowlog } from './slowlog.ts';

/** Directives that are needed for every command, so their values are kept in fields. */
const CACHED_DIRECTIVES = ['slowlog-log-slower-than', 'latency-monitor-threshold', 'latency-tracking'] as const;

export class Observation {
  readonly slowlog: Slowlog;
  readonly latency: LatencyMonitor;
  readonly monitors: Monitors = new Monitors();
  private readonly host: Host;
  private slowMicros = 0;
  private latencyMs = 0;
  private tracksLatency = true;

  constructor(host: Host, config: Config) {
    this.host = host;
    this.slowlog = new Slowlog(config);
    this.latency = new LatencyMonitor(host, config);
    const applySettings = (): void => {
      this.slowMicros = config.number('slowlog-log-slower-than');
      this.latencyMs = config.number('latency-monitor-threshold');
      this.tracksLatency = config.flag('latency-tracking');
    };
    for (const name of CACHED_DIRECTIVES) config.onChange(name, applySettings);
    applySettings();
  }

  /** Shows a script command such as EVAL to monitors, before the commands that the script calls. */
  scriptBegins(client: Client, argv: readonly Bytes[]): void {
    if (!this.monitors.isEmpty)
      this.monitors.recordCommand(client.databaseId, client.address, argv, this.host.wallMicros());
  }

  /**
   * Records an executed command. `step` is `begun` if it blocked its client, and `resumed` if it ran again after
   * blocking, in which case monitors have already seen it.
   */
  recordCommand(
    client: Client,
    command: Command,
    argv: readonly Bytes[],
    micros: number,
    step: 'whole' | 'begun' | 'resumed',
    fromScript = false,
  ): void {
    command.micros += micros;
    if (this.tracksLatency) (command.latency ??= new LatencyHistogram()).record(micros);
    if (this.latencyMs > 0)
      this.latency.record(command.isFast ? 'fast-command' : 'command', micros, this.host.wallMs());
    if (this.slowMicros >= 0 && micros >= this.slowMicros && step !== 'begun' && !command.skipsSlowlog) {
      this.slowlog.recordCommand(client, redacted(command.name, argv), micros, this.host.wallMs());
    }
    if (this.monitors.isEmpty || step === 'resumed' || command.isHiddenFromMonitors) return;
    const source = fromScript ? LUA : client.address;
    this.monitors.recordCommand(client.databaseId, source, redacted(command.name, argv), this.host.wallMicros());
  }
}

const LUA = 'lua' as Bytes;
