/** What the user says of an application that takes part in a run. Plain data: it goes to workers. */
import type { RestartPolicy } from '../../../sim/topology/topology.ts';

/** A module of the user's, with all that must be translated first. */
export interface AppModule {
  /** Absolute path. */
  readonly file: string;
  /**
   * The module and what must be translated of others, as one text; null: Node's `require` could take the file as it is.
   */
  readonly bundle: string | null;
}

/** `file` is the module that begins it. */
export interface AppSpec extends AppModule {
  /** Its instances are called `NAME-1`, `NAME-2`, …; a single one `NAME`. */
  readonly name: string;
  readonly instances: number;
  readonly zone: string;
  readonly env: Readonly<Record<string, string>>;
  /** Variables that hold a secret although neither their name nor their form shows it. */
  readonly secretNames?: readonly string[];
  readonly restart: RestartPolicy;
  /** Where it is a service of the deployment's file: what that says of it. */
  readonly service?: AppService;
  /** The module with stand-ins for what the virtual world lacks. */
  readonly standIns?: AppModule;
  /** Its first start waits for whoever debugs it. */
  readonly stopsAtFirstLine?: boolean;
}

/** A service's environment is all that it has: nothing of ours is added. */
export interface AppService {
  readonly name: string;
  readonly env: Readonly<Record<string, string>>;
  /** The variables whose values come from Kubernetes Secrets. */
  readonly fromSecrets?: readonly string[];
  readonly instances: number;
  /** The computer that it shares with others; null: it has its own. */
  readonly host: string | null;
  /** Null: the file does not say it. */
  readonly zone: string | null;
}

export const instanceNames = ({ name, instances }: Pick<AppSpec, 'name' | 'instances'>): readonly string[] =>
  instances === 1 ? [name] : Array.from({ length: instances }, (_, index) => `${name}-${index + 1}`);
