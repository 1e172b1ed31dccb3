/**
 * Models the sidecar of the redis-ha chart, which compares its server's role with the primary that a sentinel reports.
 * If they still disagree a little later, it reruns the init script and sends SHUTDOWN, so that the server restarts with
 * the new configuration file.
 *
 * Invariant: if the sentinel named this pod as the primary, the sidecar compares the server's role with that reply
 * both times, and ignores the newer one. A server that is not a primary is therefore restarted even if a failover has
 * happened in between. After several rounds in a row without a sentinel's reply, the sidecar sends SENTINEL RESET.
 *
 * Source: DandyDeveloper/charts, redis-ha 4.39, `_configs.tpl` (`fix-split-brain.sh`), read for its behaviour.
 */
import { type Host, roleOfWord } from '../../../engine/index.ts';
import type { ServerName } from '../client/redisClient.ts';
import { LOOPBACK } from '../net/netStack.ts';
import type { EntrypointContainer } from '../../model/topology/nodeAddresses.ts';
import type { Sidecar } from '../../model/topology/platform.ts';
import { type AskSentinels, type ProcessSpec, directiveOf, passwordOf } from '../../model/topology/topology.ts';
import { CONFIG_FILE, configText, writeAtStart } from './configFile.ts';
import { HaScript, decidedDirectives } from './haInit.ts';
import type { SimProcess } from './simProcess.ts';
import { phrase } from '../../base/text/phrase.ts';

/** Starts the pod's sidecar, if any. It runs on the kubelet's Host, so it exits with the pod, not with the server. */
export const startSidecar = (
  host: Host,
  process: SimProcess,
  spec: ProcessSpec,
  served: EntrypointContainer['routedEndpoints'],
): void => {
  const { sidecar, entrypoint } = spec;
  const ask = entrypoint?.ask ?? null;
  if (sidecar !== undefined && ask !== null) new SplitBrainSidecar(host, process, spec, sidecar, ask, served).start();
};

class SplitBrainSidecar {
  private readonly host: Host;
  private readonly process: SimProcess;
  private readonly spec: ProcessSpec;
  private readonly settings: Sidecar;
  private readonly script: HaScript;
  private unanswered = 0;

  constructor(
    host: Host,
    process: SimProcess,
    spec: ProcessSpec,
    settings: Sidecar,
    ask: AskSentinels,
    served: EntrypointContainer['routedEndpoints'],
  ) {
    this.host = host;
    this.process = process;
    this.spec = spec;
    this.settings = settings;
    this.script = new HaScript(host, spec, ask, served);
  }

  /** Schedules the first check. A pod that exists when the run begins starts at a random point of the interval. */
  start(): void {
    const { kernel, name } = this.process;
    const { everyMs } = this.settings;
    this.roundAfter(kernel.now === 0 ? 1 + kernel.streams.named(`sidecar/${name}`).below(everyMs) : everyMs);
  }

  private roundAfter(delayMs: number = this.settings.everyMs): void {
    this.process.isSuspected = false;
    this.script.after(delayMs, () =>
      this.script.findPrimary((primary) => {
        this.unanswered = primary === null ? this.unanswered + 1 : 0;
        if (primary !== null) this.compare(primary, () => this.recheck(primary));
        else if (this.unanswered < this.settings.resetAfter) this.roundAfter();
        else {
          this.unanswered = 0;
          this.script.sendToSentinel('RESET', () => this.roundAfter());
        }
      }),
    );
  }

  private isOwn(primary: ServerName | null): boolean {
    return primary?.host === (directiveOf(this.spec, 'replica-announce-ip')?.[0] ?? this.process.machine.address);
  }

  /**
   * Asks the pod's server for its ROLE. Schedules the next periodic check if the server agrees that `primary` is the
   * primary, and calls `differs` otherwise.
   */
  private compare(primary: ServerName | null, differs: () => void): void {
    this.send('ROLE', (reply) => {
      const [word = '', followed] = reply.split(' ');
      const role = roleOfWord(word);
      const agrees = this.isOwn(primary)
        ? role === 'primary'
        : (role === 'replica' ? followed : undefined) === primary?.host;
      if (agrees) this.roundAfter();
      else differs();
    });
  }

  private recheck(first: ServerName): void {
    this.process.isSuspected = true;
    this.script.after(this.settings.recheckMs, () =>
      this.script.findPrimary((primary) => {
        if (!this.isOwn(first) && this.isOwn(primary)) this.roundAfter();
        else this.compare(this.isOwn(first) ? first : primary, () => this.restart());
      }),
    );
  }

  private restart(): void {
    const { process, spec } = this;
    this.host.log('warning', `${spec.name} disagrees with the sentinels: its sidecar reconfigures and restarts it`);
    this.script.init((decision) => {
      writeAtStart(process.directory, CONFIG_FILE, configText(decidedDirectives(spec, decision)));
      process.explainEnd({ reason: 'sidecar', why: phrase('end.sidecar') });
      this.send('SHUTDOWN', () => this.roundAfter());
    });
  }

  /** Sends a command to the pod's server without a timeout, so a hanging server blocks the sidecar. */
  private send(command: string, done: (reply: string) => void): void {
    this.script.send({ host: LOOPBACK, port: this.spec.port }, passwordOf(this.spec), [command], done, 0);
  }
}
