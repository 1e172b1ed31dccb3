/**
 * The specification of a user's application that runs in the simulation. It is plain data, so it can be sent to
 * workers.
 */
import type { RestartPolicy } from '../../../sim/model/topology/topology.ts';

/** A user module, together with any code that must be transpiled first. */
export interface AppModule {
  /** The absolute path of the module. */
  readonly file: string;
  /**
   * The module and those of its dependencies that need transpiling, as a single bundle. `null` if Node.js can `require`
   * the file directly.
   */
  readonly bundle: string | null;
  /** Whether the bundle is an ES module, as it must be for top-level `await`. Default: it is CommonJS. */
  readonly isEsBundle?: boolean;
  /** The file of each package that the bundle imports, as its importer finds it. */
  readonly packages?: Readonly<Record<string, string>>;
}

/** An application. `file` is its entry point. */
export interface AppSpec extends AppModule {
  /** The application name. Instances are named `NAME-1`, `NAME-2`, …, or `NAME` if there is only one. */
  readonly name: string;
  readonly instances: number;
  readonly zone: string;
  readonly env: Readonly<Record<string, string>>;
  /** Environment variables to treat as secrets even though neither their name nor their value looks like one. */
  readonly secretNames?: readonly string[];
  readonly restart: RestartPolicy;
  /**
   * The `--progress` patterns, such as `SET order:*`: the commands whose successes measure the application's downtime.
   */
  readonly progress?: readonly string[];
  /** The service definition, if the application is a service in the deployment file. */
  readonly service?: AppService;
  /** A module that provides mocks for what the simulation does not support. */
  readonly mocks?: AppModule;
  /** The names of the native add-ons that it may use. */
  readonly addOns?: readonly string[];
  /** The CPU time that one callback may take. 0 turns the watchdog off. */
  readonly watchdogMs?: number;
  /** The limit on memory growth during a run, in MB. */
  readonly watchdogMemoryMb?: number;
  /**
   * Whether a debugger can attach to Faultline's process. It is passed in, because a worker thread cannot detect this.
   */
  readonly isDebugged?: boolean;
  /** Whether to wait for a debugger when the application first starts. */
  readonly stopsAtFirstLine?: boolean;
}

/** An application's service definition. The service gets only its own environment: Faultline adds no variables. */
export interface AppService {
  readonly name: string;
  readonly env: Readonly<Record<string, string>>;
  /** The variables whose values come from Kubernetes Secrets. */
  readonly fromSecrets?: readonly string[];
  readonly instances: number;
  /** The host that the service shares with other services, or `null` if it has a dedicated host. */
  readonly host: string | null;
  /** The zone, or `null` if the file does not specify one. */
  readonly zone: string | null;
}

export const instanceNames = ({ name, instances }: Pick<AppSpec, 'name' | 'instances'>): readonly string[] =>
  instances === 1 ? [name] : Array.from({ length: instances }, (_, index) => `${name}-${index + 1}`);
