/**
 * A user's start script as stored in a topology, so that it can run at every start: the commands of its containers,
 * their inputs, and the results of the first start.
 *
 * Invariant: a script's strings contain no passwords, only tokens that refer to elements of `secrets`.
 */
import { type ObjectField, list, needed, object } from '../schema/field.ts';
import { type Parameter, address, flag, text, whole, words } from '../schema/parameters.ts';

/** A file of a container. */
export interface ScriptFile {
  readonly path: string;
  /** The file's contents. Absent if the file exists but its contents are unknown. */
  readonly text?: string;
  /** Whether the file is mounted read-only or individually, so that a server cannot replace it. */
  readonly isPinned?: boolean;
}

const LIFETIMES = ['always', 'pod', 'start'] as const;

/** A mounted directory. */
export interface ScriptVolume {
  readonly path: string;
  /** Identifies the volume and the directory in it. Mounts with the same name in a pod share their files. */
  readonly name: string;
  /** How long the directory's files last: permanently, as long as the pod, or for one start. */
  readonly lasts: (typeof LIFETIMES)[number];
}

const IMAGE_SHELLS = ['dash', 'ash', 'alpine'] as const;

/**
 * The image's `/bin/sh`: Debian's dash, or BusyBox's ash, which implies BusyBox's other programs too. `alpine` is ash
 * with musl's regular expressions.
 */
export type ImageShell = (typeof IMAGE_SHELLS)[number];

/** A container that runs a script. */
export interface ScriptContainer {
  /** The key of the container's command in the deployment file, for use in messages. */
  readonly key: string;
  readonly command: readonly string[];
  /** The image's `/bin/sh`. Absent if the image is unknown. */
  readonly sh?: ImageShell;
  /** The environment variables that the script uses, as `NAME=value`. */
  readonly environment: readonly string[];
  readonly files: readonly ScriptFile[];
  readonly directories: readonly string[];
  readonly volumes: readonly ScriptVolume[];
  /** The directories that may contain files not listed in `files`. */
  readonly unlisted: readonly string[];
  /** The paths in the `unlisted` directories that are known not to exist. */
  readonly missing: readonly string[];
  /** The files that the container wrote at its first start. */
  readonly written: readonly ScriptFile[];
}

const HOST_KINDS = ['fixed', 'service', 'outside', 'absent'] as const;

/** A name that a script resolves without the simulated DNS. */
export interface ScriptHost {
  readonly name: string;
  readonly address: string;
  /**
   * - `fixed`: an entry of `/etc/hosts`, or a Kubernetes Service of a single pod.
   * - `service`: a Kubernetes Service whose cluster IP leads to one of its pods.
   * - `outside`: a host that is not simulated, and is assumed to accept connections.
   * - `absent`: a name that does not resolve.
   */
  readonly kind: (typeof HOST_KINDS)[number];
  /** The ports of a Service that forward to a different port of its pods. */
  readonly ports?: readonly ScriptPort[];
}

/** A port of a Service. */
export interface ScriptPort {
  readonly port: number;
  readonly target: number;
}

/** A password that a script uses. */
export interface ScriptSecret {
  readonly password: string;
}

/** A start script that runs at every start after the first. */
export interface StartScript {
  /** The init containers, which run once for each pod. Absent outside Kubernetes. */
  readonly init?: readonly ScriptContainer[];
  readonly container: ScriptContainer;
  /** The container's host name. `fullName` also includes the domain. */
  readonly ownName: string;
  readonly fullName: string;
  /** The server that the image's own entrypoint starts. */
  readonly program: string;
  /** The path of the server's data directory. */
  readonly dataPath: string;
  readonly hosts: readonly ScriptHost[];
  readonly secrets: readonly ScriptSecret[];
  /** The server's command at the first start. */
  readonly server: readonly string[];
  /**
   * The server configuration that the script produced at the first start. On a restart, the script's output is compared
   * with it, and only the differences are applied to the process's `directives`.
   */
  readonly directives: readonly (readonly string[])[];
}

/** A placeholder for the pod's ordinal. Like `OWN_ADDRESS`, it is substituted before the script runs. */
export const OWN_INDEX = '<faultline:index>';
export const OWN_ADDRESS = '<faultline:address>';

/** Returns the placeholder that represents the IP address of host `name` in a start script's stored output. */
export const addressToken = (name: string): string => `<faultline:address:${name}>`;
export const ADDRESS_TOKEN: RegExp = /<faultline:address:([^>]+)>/g;

/**
 * Returns the placeholder for a password. Scripts treat it as text; it is substituted only when it reaches a server.
 */
export const secretToken = (index: number): string => `FaultlineSecret${index}X`;

export const withSecrets = (word: string, secrets: readonly ScriptSecret[]): string =>
  word
    .replace(/FaultlineSecret(\d+)X/g, (token, index: string) => secrets[Number(index)]?.password ?? token)
    // In an ACL rule, a password hash is written without the `>` prefix.
    .replace(/^>(#[0-9a-f]{64})$/, '$1');

/** The maximum length of any list in a `StartScript`. */
export const SCRIPT_LIST_MAX = 1024;
const PORT_MAX = 65_535;

const free = (says: string): Parameter => ({ ...text(says), isFree: true });
const all = (says: string, of: Parameter | ObjectField): ReturnType<typeof list> =>
  needed(list(says, SCRIPT_LIST_MAX, of));

const FILE: ObjectField = object<ScriptFile>('ScriptFile', 'a file of a container', {
  path: needed(free('its path')),
  text: free('its text (default: unknown)'),
  isPinned: flag('a server cannot replace it'),
});

const VOLUME: ObjectField = object<ScriptVolume>('ScriptVolume', 'a mounted directory', {
  path: needed(free('its path')),
  name: needed(free('the volume and the directory in it')),
  lasts: needed(text('how long its files last', LIFETIMES)),
});

const CONTAINER: ObjectField = object<ScriptContainer>('ScriptContainer', 'a container that runs a script', {
  key: needed(free('the key of its command, for use in messages')),
  command: all('its command', free('a word')),
  sh: text("the image's `/bin/sh` (default: unknown)", IMAGE_SHELLS),
  environment: all('its variables', free('`NAME=value`')),
  files: all('the files that it may read', FILE),
  directories: all('its directories', free('a path')),
  volumes: all('its mounted directories', VOLUME),
  unlisted: all('the directories that may have other files', free('a path')),
  missing: all('the paths that are known not to exist', free('a path')),
  written: all('the files that its first start wrote', FILE),
});

const PORT: ObjectField = object<ScriptPort>('ScriptPort', 'a port of a Service', {
  port: needed(whole('', 'the port of the Service', { max: PORT_MAX })),
  target: needed(whole('', 'the port of its pods', { max: PORT_MAX })),
});

const HOST: ObjectField = object<ScriptHost>('ScriptHost', 'a name that a script resolves without DNS', {
  name: needed(free('the name')),
  address: needed(address('its address')),
  kind: needed(text('what the address leads to', HOST_KINDS)),
  ports: list('the ports that lead to other ports', SCRIPT_LIST_MAX, PORT),
});

export const START_SCRIPT: ObjectField = object<StartScript>(
  'StartScript',
  'a start script that runs at every start after the first; set by importers',
  {
    init: list('the init containers of its pod', SCRIPT_LIST_MAX, CONTAINER),
    container: needed(CONTAINER),
    ownName: needed(free("the container's host name")),
    fullName: needed(free('that name with its domain')),
    program: needed(text("the server that the image's own entrypoint starts")),
    dataPath: needed(free('the path of the data directory')),
    hosts: all('the names that it resolves without DNS', HOST),
    secrets: all(
      'the passwords that its texts refer to',
      object<ScriptSecret>('ScriptSecret', 'a password that a script uses', { password: needed(free('the password')) }),
    ),
    server: all("the server's command at the first start", free('a word')),
    directives: all('the configuration that the first start produced', words('a line')),
  },
);
