/**
 * The settings of one sentinel that SENTINEL SET and SENTINEL MONITOR can change during a run. They are kept while the
 * process is down, since it restarts from the file in which it saved them.
 */
import { type Bytes, SENTINEL_EVENT, bytes } from '../../../engine/index.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import { DOWN_AFTER_MS_DEFAULT, FAILOVER_TIMEOUT_MS_DEFAULT } from '../../model/topology/sentinelDirectives.ts';
import { type Topology, sentinelTimeoutOf } from '../../model/topology/topology.ts';

type Timeout = 'down-after-milliseconds' | 'failover-timeout';

const SENTINEL_FILE = bytes('sentinel.conf');

export class SentinelSettings {
  private readonly process: SimProcess;
  /** The quorum of each monitored primary, which the sentinel announces at every start. */
  private readonly quorums: Map<Bytes, number> = new Map();
  /** The timeouts of each primary that may differ from the configured ones, in ms. */
  private readonly timeouts: Map<Bytes, Partial<Record<Timeout, number>>> = new Map();

  constructor(process: SimProcess) {
    this.process = process;
  }

  /** Returns the quorum of the primary `name`, or of the first one if `name` is null. Null if it is not monitored. */
  quorum(name: Bytes | null): number | null {
    return (name === null ? [...this.quorums.values()][0] : this.quorums.get(name)) ?? null;
  }

  timeoutMs({ processes }: Topology, option: Timeout, name: Bytes): number {
    const own = processes.filter((spec) => spec.name === this.process.name);
    return (
      this.timeouts.get(name)?.[option] ??
      // A sentinel that was added during the run is not in the topology, and is configured like the others.
      sentinelTimeoutOf({ processes: own.length === 0 ? processes : own }, option, name)
    );
  }

  /** Returns the arguments of each line `sentinel DIRECTIVE NAME …` in the sentinel's configuration file. */
  saved(directive: string, name: Bytes): readonly (readonly string[])[] {
    const file = this.process.directory.find(SENTINEL_FILE);
    const lines = file === null ? [] : file.read(0, file.size).split('\n');
    return lines.flatMap((line) => {
      const [word, own, watched, ...values] = line.split(' ');
      return word === 'sentinel' && own === directive && watched === name ? [values] : [];
    });
  }

  /** Applies a Sentinel event about the primary `name`. Its `detail` begins with a role, the name and an address. */
  event(event: string, name: Bytes, detail: Bytes): void {
    if (event === SENTINEL_EVENT.set) {
      const [option = '', value] = detail.split(' ').slice(name.split(' ').length + 3);
      this.set(name, option.toLowerCase(), Number(value));
    } else if (event === SENTINEL_EVENT.unmonitor) {
      this.quorums.delete(name);
      this.timeouts.set(name, {});
    } else if (event === SENTINEL_EVENT.monitor) {
      this.quorums.set(name, Number(detail.split(' ').at(-1)));
      if (this.timeouts.has(name)) this.reload(name);
    }
  }

  private set(name: Bytes, option: string, value: number): void {
    if (option === 'quorum') this.quorums.set(name, value);
    else if (option === 'down-after-milliseconds' || option === 'failover-timeout')
      this.timeouts.set(name, { ...this.timeouts.get(name), [option]: value });
  }

  /** Takes the timeouts from the file, because a restart loses a change that the file does not have. */
  private reload(name: Bytes): void {
    const savedMs = (option: Timeout, otherwise: number): number =>
      Number(this.saved(option, name).at(-1)?.[0] ?? otherwise);
    this.timeouts.set(name, {
      'down-after-milliseconds': savedMs('down-after-milliseconds', DOWN_AFTER_MS_DEFAULT),
      'failover-timeout': savedMs('failover-timeout', FAILOVER_TIMEOUT_MS_DEFAULT),
    });
  }
}
