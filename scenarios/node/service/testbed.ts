/**
 * One simulated deployment, and one process of the service that uses it. A sweep runs several side by side.
 *
 * Invariant: after `close`, no process, port or timer of it is left, and nothing starts another.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import type { Redactor } from '../../../sim/model/secrets/redactor.ts';
import type { World } from '../../../sim/run/world.ts';
import { shortened } from '../errors/failureText.ts';
import { LiveDeployment } from '../live/liveDeployment.ts';
import { certainSecretsOf } from '../runtime/secrets.ts';
import { type MissingCommand, watchMissingCommands } from '../session/missingCommands.ts';
import { serviceTraffic } from './activity.ts';
import type { DataCopy } from './dataCopy.ts';
import { RealClock } from './realClock.ts';
import { type ServiceAnswer, callService, withPort } from './serviceCall.ts';
import { ServiceError } from './serviceError.ts';
import {
  CALLER_MACHINE,
  PORT_MARK,
  SERVICE_MACHINE,
  type ServiceOptions,
  type ServiceRequest,
} from './serviceOptions.ts';
import { choosePort, isListening, releasePort } from './servicePorts.ts';
import { inheritedVariables, serviceRedactor } from './serviceSecrets.ts';
import { UserProcess } from './userProcess.ts';

const LINES_SHOWN = 8;
const LINE_LENGTH_MAX = 200;
const LIBRARIES_MAX = 10;

export class Testbed {
  readonly options: ServiceOptions;
  readonly live: LiveDeployment;
  /** Knows more than the run's own, which replaces only certain secrets as they are sent. */
  readonly redactor: Redactor;
  /** The names that the service's client libraries have announced. */
  readonly libraries: Set<string> = new Set();
  /** The data with which each round begins. Null until the service has started, and once it needs a restart. */
  data: DataCopy | null = null;
  service: UserProcess | null = null;
  port = 0;
  /** Whether an exit of the service is a failure now. Otherwise whoever has started it looks after that. */
  isWatched = false;
  #missing: MissingCommand | null = null;
  #isUsed = false;
  #isClosed = false;
  #onExit: () => void = () => {};
  readonly #clocks = new Set<RealClock>();
  readonly #calls = new Set<Promise<unknown>>();

  private constructor(options: ServiceOptions, live: LiveDeployment) {
    this.options = options;
    this.live = live;
    this.redactor = serviceRedactor(options);
  }

  static async open(options: ServiceOptions): Promise<Testbed> {
    const { scenario, tls } = options;
    const clients = [SERVICE_MACHINE, CALLER_MACHINE];
    return new Testbed(options, await LiveDeployment.start(scenario, { clients, ...(tls && { tls }) }));
  }

  get world(): World {
    return this.live.run.world;
  }

  /** The simulated time, brought up to the real one. */
  get nowMicros(): number {
    this.live.act(() => {});
    return this.live.run.nowMicros;
  }

  /** How many connections the service has opened to this deployment. */
  get connections(): number {
    return this.world.applications.outside.find(({ name }) => name === SERVICE_MACHINE)?.connections ?? 0;
  }

  readonly redact = (text: string): string => this.redactor.text(this.world.applications.secrets.redactor.text(text));

  /** Returns the last of the lines, without secrets. Of lines that differ only in their times, it keeps the last. */
  shown(lines: readonly string[]): readonly string[] {
    const shapes = lines.map((line) => line.replace(/\d+(?=[:.,]\d)|(?<=\d[:.,])\d+|\d{4,}/g, ''));
    return lines
      .filter((_, index) => shapes.lastIndexOf(shapes[index] ?? '') === index)
      .slice(-LINES_SHOWN)
      .map((line) => shortened(this.redact(line), LINE_LENGTH_MAX));
  }

  /** Returns an error that ends the sweep, with the last output of the call and of the service. */
  problem(what: Sentence, answer?: ServiceAnswer): ConfigError {
    return new ServiceError(what, [
      {
        heading: said`The last output of the service:`,
        lines: this.shown(this.service?.output.map(({ text }) => text) ?? []),
      },
      { heading: said`The answer:`, lines: this.shown(answer?.lines ?? []) },
    ]);
  }

  /** Throws `ConfigError` if the service has sent a command that the servers lack, since it then takes another path. */
  checkCommands(): void {
    if (this.#missing === null) return;
    const { problem, version, hint } = this.#missing;
    const remedy = version === null ? hint : said`For the earliest version that has it, use --as ${version}.`;
    throw new ConfigError(said`${problem}, which the service has sent. ${remedy}`);
  }

  /**
   * Runs `work` with a clock of its own. It resolves to null as soon as a watched service exits. No call of the work is
   * left afterwards.
   */
  async during<Result>(feltMs: number, work: (clock: RealClock) => Promise<Result>): Promise<Result | null> {
    const clock = new RealClock(this.live, feltMs);
    const exit = new Promise<null>((resolve) => (this.#onExit = () => resolve(null)));
    const end = this.live.ended.then((error) =>
      Promise.reject(error ?? new ConfigError(said`the deployment has stopped`)),
    );
    this.#clocks.add(clock);
    try {
      return await Promise.race([end, exit, ...(this.#isClosed ? [] : [work(clock)])]);
    } finally {
      clock.stop();
      this.#clocks.delete(clock);
      if (clock.hasSkipped) this.data = null;
      await Promise.allSettled(this.#calls);
    }
  }

  /** Makes a request, and gives it up after `limitMs`. */
  async call(request: ServiceRequest, clock: RealClock, limitMs: number): Promise<ServiceAnswer> {
    const signal = AbortSignal.any([clock.signal, AbortSignal.timeout(Math.ceil(limitMs))]);
    const call = callService(request, this.#variables(CALLER_MACHINE), signal);
    this.#calls.add(call);
    const answer = await call.finally(() => this.#calls.delete(call));
    await clock.sleep(0);
    return answer;
  }

  /** Stops the service, and starts again with an empty deployment. */
  async empty(): Promise<void> {
    await this.stopService();
    if (this.#isUsed) await this.live.reset();
    [this.#isUsed, this.data] = [true, null];
    const { world, libraries } = this;
    for (const secret of certainSecretsOf(inheritedVariables())) world.applications.secrets.redactor.add(secret);
    watchMissingCommands(world, (command) => void (command.sent.by === SERVICE_MACHINE && (this.#missing ??= command)));
    serviceTraffic(world).replyObservers.add(({ name, argv: [, subcommand, attribute, value] }) => {
      if (name === 'client' && `${subcommand} ${attribute}`.toLowerCase() === 'setinfo lib-name')
        if (value !== undefined && libraries.size < LIBRARIES_MAX) libraries.add(value);
    });
  }

  /** Rejects with `ConfigError` if its port is taken, since the requests would then go to another program. */
  async startService(): Promise<UserProcess> {
    const { fixedPort, command } = this.options;
    releasePort(this.port);
    this.port = fixedPort ?? (await choosePort());
    if (fixedPort !== null && (await isListening(fixedPort)))
      throw new ConfigError(said`port ${fixedPort} is already in use; stop that program, or put ${PORT_MARK} in --url`);
    if (this.#isClosed) throw new ConfigError(said`the deployment has stopped`);
    const variables = this.#variables(SERVICE_MACHINE);
    const service = new UserProcess(
      command.map((word) => withPort(word, variables.PORT)),
      variables,
      () => this.nowMicros,
    );
    this.service = service;
    service.ended.then(
      () => this.isWatched && service === this.service && this.#onExit(),
      () => undefined,
    );
    return service;
  }

  async stopService(): Promise<void> {
    this.isWatched = false;
    await this.service?.stop();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const clock of this.#clocks) clock.stop();
    await Promise.allSettled([this.stopService(), ...this.#calls]);
    releasePort(this.port);
    await this.live.close();
  }

  #variables(machine: string): Readonly<Record<string, string>> & { readonly PORT: string } {
    return { ...this.live.clients.find(({ name }) => name === machine)?.env, PORT: String(this.port) };
  }
}
