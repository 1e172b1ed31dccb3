/**
 * A user's start script as a topology holds it, so that it runs again at each start: the commands of its containers,
 * what they read, and what the first start left.
 *
 * Always holds: its texts contain no password, only a token for a member of `secrets`.
 */
import { type ObjectField, list, needed, object } from '../schema/field.ts';
import { type Parameter, address, flag, text, whole, words } from '../schema/parameters.ts';

/** A file of a container. */
export interface ScriptFile {
  readonly path: string;
  /** Absent if the file exists, but its text is not known. */
  readonly text?: string;
  /** Whether it is mounted read-only or alone, so that a server cannot replace it. */
  readonly isPinned?: boolean;
}

const LIFETIMES = ['always', 'pod', 'start'] as const;

/** A mounted directory. */
export interface ScriptVolume {
  readonly path: string;
  /** The volume and the directory in it. Containers of a pod share the files of the same name. */
  readonly name: string;
  /** How long its files last: always, as long as the pod, or for one start. */
  readonly lasts: (typeof LIFETIMES)[number];
}

const IMAGE_SHELLS = ['dash', 'ash', 'alpine'] as const;

/** What `/bin/sh` is: dash in Debian, or the ash of BusyBox, whose other programs the image then has too. `alpine` is ash with musl's regular expressions. */
export type ImageShell = (typeof IMAGE_SHELLS)[number];

/** A container that runs a script. */
export interface ScriptContainer {
  /** The key of its command in the deployment's file, for use in messages. */
  readonly key: string;
  readonly command: readonly string[];
  /** Absent if the image is not known. */
  readonly sh?: ImageShell;
  /** The variables that it uses, as `NAME=value`. */
  readonly environment: readonly string[];
  readonly files: readonly ScriptFile[];
  readonly directories: readonly string[];
  readonly volumes: readonly ScriptVolume[];
  /** The directories that may have other files than those in `files`. */
  readonly unlisted: readonly string[];
  /** The paths in those directories that are known not to exist. */
  readonly missing: readonly string[];
  /** The files that its first start wrote. */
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
  /** The ports of a Service that lead to another port of its pods. */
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
  /** The container's host name, and that name with its domain. */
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
   * The configuration that the first start produced. A start changes the process's `directives` only where its own
   * result differs from this.
   */
  readonly directives: readonly (readonly string[])[];
}

/** In texts: the pod's ordinal, and the container's address. Both are filled in before the script runs. */
export const OWN_INDEX = '<faultline:index>';
export const OWN_ADDRESS = '<faultline:address>';

/** In the results of the first start: the address of a name. */
export const addressToken = (name: string): string => `<faultline:address:${name}>`;
export const ADDRESS_TOKEN: RegExp = /<faultline:address:([^>]+)>/g;

/** A script passes it on like any word. It is filled in only where it reaches a server. */
export const secretToken = (index: number): string => `FaultlineSecret${index}X`;

export const withSecrets = (word: string, secrets: readonly ScriptSecret[]): string =>
  word
    .replace(/FaultlineSecret(\d+)X/g, (token, index: string) => secrets[Number(index)]?.password ?? token)
    // An ACL rule gives a hash without the sign of a password.
    .replace(/^>(#[0-9a-f]{64})$/, '$1');

/** The most members of any list of a script. */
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
