/** One server of the topology as a real process: its entrypoint, its configuration, and what it logs. */
import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { type Bytes, bytes } from '../../../engine/core/bytes.ts';
import { configPolicyAt, preparedText } from '../../../sim/world/machine/configFile.ts';
import { runEntrypoint } from '../../../sim/world/machine/entrypoint.ts';
import { lostFiles, withNodesFileInData } from '../../../sim/model/topology/lostFiles.ts';
import type { EntrypointContainer } from '../../../sim/model/topology/nodeAddresses.ts';
import { type ProcessSpec, configFileOf } from '../../../sim/model/topology/topology.ts';
import { type PendingStart, type ProcessEnvironment, SupervisedProcess } from './supervisedProcess.ts';
import { RealHost } from './realHost.ts';
import type { DnsLookupResult } from './net/dnsRecords.ts';
import type { Programs } from './programs.ts';
import type { ScriptState } from '../../../sim/world/startup/scriptState.ts';
import { type ScriptPlatform, ScriptedStart } from '../../../sim/world/startup/scriptedStart.ts';
import { isLoopback } from '../../../sim/model/topology/addresses.ts';

export interface RealProcessDependencies extends ProcessEnvironment {
  /** The directory of the machine's disk. */
  readonly directory: string;
  readonly programs: Programs;
  /** The source address for the queries that the entrypoint sends. */
  readonly entrypointAddress: string;
  readonly scripts: ScriptState;
  /** Whether a machine of the run has this address. */
  isOfRun(address: string): boolean;
  lookUp(name: string): DnsLookupResult;
  readonly addressOf: EntrypointContainer['addressOf'];
  logged(line: string): void;
  /** Called when the process exits without being asked to. */
  endedByItself(status: number | null, signal: string | null): void;
}

/** A server that exits within this time of its first start is assumed to be misconfigured. */
const STARTUP_FAILURE_MS = 1500;
const LINES_KEPT = 20;

export class RealProcess extends SupervisedProcess {
  readonly spec: ProcessSpec;
  /** The server's last log lines, kept to explain why it exited. */
  readonly lastLines: string[] = [];
  /** Warnings about actions of the start script that are not modelled. */
  readonly omissions: Set<string> = new Set();
  private readonly deps: RealProcessDependencies;

  constructor(spec: ProcessSpec, deps: RealProcessDependencies) {
    super({ ...spec, isContainer: spec.isContainer ?? false, keepsData: spec.persistentData }, deps);
    this.spec = spec;
    this.deps = deps;
  }

  /** Whether the server has only just been started for the first time, so that an exit is a setup error. */
  get failedAtStartup(): boolean {
    return this.starts === 1 && performance.now() - this.startedAt < STARTUP_FAILURE_MS;
  }

  protected override prepare({ isCurrent, failed }: PendingStart): void {
    if (this.starts > 1) this.loseFiles('restart');
    const host = new RealHost({
      address: this.deps.entrypointAddress,
      lookUp: this.deps.lookUp,
      exited: failed,
      isAlive: isCurrent,
    });
    const launch = (directives: ProcessSpec['directives'], keeping: ReturnType<typeof configPolicyAt>): void => {
      if (isCurrent())
        this.launchWith(
          this.deps.network.directivesOn(this.machine, this.spec, this.withDefaults(directives)),
          keeping,
        );
    };
    const script = this.spec.entrypoint?.script;
    if (script !== undefined) {
      const start = new ScriptedStart(host, this.spec, script, this.scriptPlatform(), ({ directives, hasFile }) =>
        launch(withNodesFileInData(directives), hasFile ? 'rewritten' : 'none'),
      );
      return this.starts === 1 ? start.startFirst() : start.restart();
    }
    const isPrepared = this.starts === 1 || (configFileOf(this.spec) === 'ofPod' && !this.isNewPod);
    runEntrypoint(
      host,
      this.spec,
      {
        address: bytes(this.machine.address),
        addressOf: this.deps.addressOf,
        read: (file) => this.read(file),
        write: (file, text) => this.write(file, text),
        routedEndpoints: (places) => places,
        sentinelConf: () => {
          const found = readdirSync(this.deps.directory)
            .map((name) => join(this.deps.directory, name, 'sentinel.conf'))
            .find((path) => existsSync(path));
          return found === undefined ? null : bytes(readFileSync(found, 'latin1'));
        },
      },
      isPrepared,
      (directives) => launch(directives, configPolicyAt(this.spec, this.isNewPod)),
    );
  }

  override recreate(): () => void {
    this.deps.scripts.replaced(this.name, this.keepsData);
    return super.recreate();
  }

  private pathOf(file: string): string {
    return join(this.deps.directory, this.name, file);
  }

  private read(file: string): Bytes | null {
    return existsSync(this.pathOf(file)) ? bytes(readFileSync(this.pathOf(file), 'latin1')) : null;
  }

  private write(file: string, text: string): void {
    mkdirSync(dirname(this.pathOf(file)), { recursive: true });
    writeDurably(this.pathOf(file), text);
  }

  private scriptPlatform(): ScriptPlatform {
    const { scripts, addressOf, isOfRun } = this.deps;
    const address = bytes(this.machine.address);
    return {
      address,
      state: scripts,
      data: {
        list: () =>
          existsSync(this.pathOf('')) ? readdirSync(this.pathOf(''), { recursive: true, encoding: 'utf8' }) : [],
        read: (file) => this.read(file),
        write: (file, text) => this.write(file, text),
        remove: (file) => rmSync(this.pathOf(file), { force: true }),
      },
      config: () => this.read(this.spec.kind === 'sentinel' ? 'sentinel.conf' : 'redis.conf'),
      recorded: (name) => addressOf(name, false),
      // A start script may reach only the machines of the run. A loopback address means the script's own machine.
      reach: (other) => (isOfRun(other) ? other : isLoopback(other) ? address : null),
      omitted: (message) => this.omissions.add(String(message)),
      initialised: () => {},
    };
  }

  protected override loseData(): void {
    this.loseFiles('replacement');
  }

  private loseFiles(event: 'restart' | 'replacement'): void {
    const lost = lostFiles(this.spec, event, this.keepsData);
    if (lost === null || !existsSync(this.pathOf(''))) return;
    for (const file of readdirSync(this.pathOf('')).filter(lost.has))
      rmSync(this.pathOf(file), { recursive: true, force: true });
  }

  protected override printed(line: string): void {
    this.lastLines.push(line);
    if (this.lastLines.length > LINES_KEPT) this.lastLines.shift();
    this.deps.logged(line);
  }

  protected override onPidChanged(pid: number | null): void {
    this.deps.network.setServerPid(this.machine, this.spec, pid);
  }

  protected override onExited(status: number | null, signal: string | null): void {
    this.deps.endedByItself(status, signal);
  }

  /**
   * Adds defaults to the directives: the topology's port, and `protected-mode no` so that remote clients can connect
   * without a password.
   */
  private withDefaults(given: ProcessSpec['directives']): ProcessSpec['directives'] {
    const has = (name: string): boolean => given.some(([first]) => first === name);
    return [
      ...(has('port') ? [] : [['port', String(this.spec.port)]]),
      ...(this.spec.kind === 'sentinel' || has('protected-mode') ? [] : [['protected-mode', 'no']]),
      ...given,
    ];
  }

  private launchWith(directives: ProcessSpec['directives'], keeping: ReturnType<typeof configPolicyAt>): void {
    const { programs, directory } = this.deps;
    const data = join(directory, this.name);
    mkdirSync(data, { recursive: true });
    const words = [...(this.spec.kind === 'sentinel' ? programs.sentinel : programs.server)];
    if (keeping === 'none') words.push(...directives.flatMap(([name, ...values]) => [`--${name ?? ''}`, ...values]));
    else {
      const file = join(data, this.spec.kind === 'sentinel' ? 'sentinel.conf' : 'redis.conf');
      const present = existsSync(file) ? bytes(readFileSync(file, 'latin1')) : null;
      const text = preparedText(present, keeping, directives);
      if (text !== present) writeDurably(file, text);
      words.push(file);
      if (this.spec.kind === 'sentinel' && programs.sentinelFlag) words.push('--sentinel');
    }
    this.launch({ words, directory: data });
  }
}

/**
 * Writes a file so that it survives a power loss, like a file in a container image. Fsyncs the file and the two
 * directories above it.
 */
const writeDurably = (file: string, text: string): void => {
  writeFileSync(file, text, { encoding: 'latin1', flush: true });
  for (const directory of [dirname(file), dirname(dirname(file))]) {
    const descriptor = openSync(directory, 'r');
    fsyncSync(descriptor);
    closeSync(descriptor);
  }
};
