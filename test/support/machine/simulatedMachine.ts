/**
 * One simulated machine, on which real binaries and the engine run at ports of 127.0.0.1. The test is one more process
 * on it. Time passes only while the test waits, so a test has the same run on a busy machine, and a wait takes no time.
 */
import { setImmediate } from 'node:timers/promises';
import { type Bytes, type Host, bytes, ms } from '../../../engine/index.ts';
import { encodeCommand } from '../../../engine/protocol/encode.ts';
import type { Reply } from '../../../engine/protocol/reply.ts';
import { ReplyDecoder } from '../../../engine/protocol/replyDecoder.ts';
import { Machine } from '../../../sim/world/machine/machine.ts';
import { SimProcess } from '../../../sim/world/machine/simProcess.ts';
import { LOOPBACK } from '../../../sim/world/net/netStack.ts';
import { Network } from '../../../sim/world/net/network.ts';
import { printedReply } from '../../../sim/world/shell/redisCli.ts';
import { Kernel } from '../../../sim/base/time/kernel.ts';
import { PORT_FIRST } from './realMachine.ts';
import { SimulatedFiles } from './simulatedFiles.ts';
import { serverProgram } from './simulatedServer.ts';
import { type Owner, SimulatedWire } from './simulatedWire.ts';
import type { ServerLaunch, StartedProcess, TestMachine, Wire } from './testMachine.ts';

/** The limit on a test's simulated time. A test that exceeds it is assumed to hang. */
const TEST_MICROS_MAX = 1_200_000_000;
/** How long redis-cli takes to start. */
const CLI_START_MS = 3;
const STOP_MS_MAX = 10_000;
const NO_OPTIONS = { keepAliveMs: ms(0), bind: null, isTls: false };

export class SimulatedMachine implements TestMachine, Owner {
  readonly files: SimulatedFiles;
  private readonly kernel: Kernel;
  private readonly machine: Machine;
  private readonly test: SimProcess;
  private host!: Host;
  private ports = 0;
  private isWoken = false;

  constructor(seed: number) {
    this.kernel = new Kernel(seed);
    this.machine = new Machine(this.kernel, new Network(this.kernel), {
      name: 'machine',
      zone: 'zone',
      address: bytes('10.0.0.1'),
    });
    this.files = new SimulatedFiles(this.machine.disk);
    this.test = new SimProcess(this.machine, { name: 'test', program: (host) => (this.host = host) });
    this.test.start();
    this.kernel.step();
  }

  /** Runs the simulation whenever `body` waits, and ends all servers afterwards. */
  async run(body: () => unknown): Promise<void> {
    const test = { isOver: false };
    const running = (async () => body())().finally(() => (test.isOver = true));
    running.catch(() => {});
    try {
      for (await setImmediate(); !test.isOver; await setImmediate()) {
        this.isWoken = false;
        this.runUntil(() => this.isWoken);
      }
      await running;
    } finally {
      for (const process of this.machine.processes) process.killWithChildren();
    }
  }

  submit(call: () => void): void {
    this.test.submit(call);
  }

  wake(): void {
    this.isWoken = true;
  }

  nowMs(): number {
    return Math.floor((this.kernel.startMicros + this.kernel.now) / 1000);
  }

  sleep(durationMs: number): Promise<void> {
    return this.until((done) => this.host.setTimer(ms(durationMs), done));
  }

  freePort(): Promise<number> {
    return Promise.resolve(PORT_FIRST + this.ports++);
  }

  isFree(port: number): Promise<boolean> {
    return Promise.resolve(this.machine.stack.listenerAt(LOOPBACK, port) === null);
  }

  connect(port: number, localAddress?: string): Wire {
    const wire = new SimulatedWire(this);
    const options = { ...NO_OPTIONS, bind: localAddress === undefined ? null : bytes(localAddress) };
    this.submit(() => this.host.connect(LOOPBACK, port, options, wire, (result) => wire.opened(result)));
    return wire;
  }

  async listen(accept: (wire: Wire) => void): Promise<{ readonly port: number; close(): void }> {
    const port = await this.freePort();
    const listener = await this.until<Parameters<Parameters<Host['listen']>[3]>[0]>((done) =>
      this.host.listen(
        LOOPBACK,
        port,
        (connection) => {
          const wire = new SimulatedWire(this);
          wire.opened(connection);
          accept(wire);
          return wire;
        },
        done,
      ),
    );
    if (typeof listener === 'string') throw new Error(`port ${port}: ${listener}`);
    return { port, close: () => this.submit(() => listener.close()) };
  }

  cli(port: number, words: readonly string[]): string {
    const password = process.env['REDISCLI_AUTH'];
    const commands = [...(password === undefined ? [] : [['AUTH', password]]), words];
    const { replies, end } = this.exchange(port, commands);
    const reply = replies[commands.length - 1];
    if (reply !== undefined) return printedReply(reply, words).replace(/\n$/, '');
    if (end === 'closed' && /^shutdown$/i.test(words[0] ?? '')) return '';
    throw new Error(`redis-cli -p ${port} ${words.join(' ').slice(0, 100)}: ${end}`);
  }

  pathDirectives(): readonly [] {
    return [];
  }

  start(program: ServerLaunch): StartedProcess {
    const started: SimProcess = new SimProcess(this.machine, {
      name: `${program.kind} ${this.machine.processes.length}`,
      directory: this.files.locate(program.directory)[0].name,
      program: serverProgram(program, this.files, () => started),
    });
    started.start();
    const how = (): number | string | null => {
      const end = started.lastEnd;
      return end === null ? null : end.kind === 'exit' ? end.status : 'SIGKILL';
    };
    const signal = (name: NodeJS.Signals): void => {
      if (name === 'SIGKILL') started.kill();
      else if (name === 'SIGTERM') started.terminate(() => {});
      else if (name === 'SIGSTOP') started.pause();
      else if (name === 'SIGCONT') started.resume();
      else throw new Error(`${name} is not simulated`);
    };
    const stop = async (name: NodeJS.Signals = 'SIGKILL'): Promise<number | null> => {
      if (how() === null)
        await this.until<unknown>((done) => {
          started.whenEnded(done);
          this.host.setTimer(ms(STOP_MS_MAX), () => started.kill());
          signal(name);
        });
      return started.lastEnd?.kind === 'exit' ? started.lastEnd.status : null;
    };
    return { pid: started.pid ?? 0, exitStatus: how, signal, stop };
  }

  /**
   * Sends the commands on a new connection, and runs the simulation until all replies arrive or the connection closes.
   */
  private exchange(port: number, commands: readonly (readonly string[])[]): { replies: Reply[]; end: string | null } {
    const { host } = this;
    const decoder = new ReplyDecoder();
    const seen: { replies: Reply[]; end: string | null } = { replies: [], end: null };
    let close = (): void => {};
    const handlers = {
      onData: (chunk: Bytes): void => {
        decoder.push(chunk);
        for (let reply = decoder.next(); reply !== undefined; reply = decoder.next()) seen.replies.push(reply);
        if (seen.replies.length >= commands.length) close();
      },
      onWritable: (): void => {},
      onClose: (error: string | null): void => void (seen.end = error ?? 'closed'),
    };
    const connect = (): unknown =>
      host.connect(LOOPBACK, port, NO_OPTIONS, handlers, (result) => {
        if (typeof result === 'string') return handlers.onClose(result);
        close = () => result.close();
        result.write(bytes(commands.map((words) => encodeCommand(words as readonly Bytes[])).join('')));
      });
    this.submit(() => host.setTimer(ms(CLI_START_MS), connect));
    this.runUntil(() => seen.end !== null || seen.replies.length >= commands.length);
    return seen;
  }

  /** Calls `begin` inside the test's simulated process, and resolves when `begin` calls `done`. */
  private until<Value = void>(begin: (done: (value: Value) => void) => void): Promise<Value> {
    return new Promise((resolve) => {
      this.submit(() =>
        begin((value) => {
          resolve(value);
          this.wake();
        }),
      );
    });
  }

  private runUntil(isDone: () => boolean): void {
    while (!isDone())
      if (!this.kernel.step() || this.kernel.now > TEST_MICROS_MAX)
        throw new Error('the test waits for something that does not happen in the simulation');
  }
}
