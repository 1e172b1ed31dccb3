/**
 * A user's start script as stored in a topology, so that it can run at every start: the commands of its containers,
 * their inputs, and the results of the first start.
 *
 * Invariant: a script's strings contain no passwords, only tokens that refer to elements of `secrets`.
 */
import { type ObjectField, list, needed, object } from '../../base/schema/field.ts';
import { type Parameter, address, flag, text, whole, words } from '../../base/schema/parameters.ts';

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
  /** The key under which the deployment file defines the container's command, for use in messages. */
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
  /** The server program that the image's own entrypoint starts, such as `redis-server`. */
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
 * Returns the placeholder for a password. Scripts handle the placeholder as ordinary text. The real password replaces
 * it only in what a script passes to a server.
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

const FILE: ObjectField = object<ScriptFile>('ScriptFile', 'a file in the container that runs a start script', {
  path: needed(free("the file's path in the container")),
  text: free("the file's contents (default: the file exists, but its contents are unknown)"),
  isPinned: flag(
    'whether the file is mounted read-only or as a single file, so that the server cannot replace it with CONFIG REWRITE',
  ),
});

const VOLUME: ObjectField = object<ScriptVolume>(
  'ScriptVolume',
  'a volume that is mounted in the container that runs a start script',
  {
    path: needed(free("the volume's mount path in the container")),
    name: needed(
      free(
        'a name that identifies the volume and the mounted directory in it; mounts with the same name in a pod share their files',
      ),
    ),
    lasts: needed(
      text(
        "how long the volume's files last: permanently (`always`), as long as the pod (`pod`), or until the container restarts (`start`)",
        LIFETIMES,
      ),
    ),
  },
);

const CONTAINER: ObjectField = object<ScriptContainer>('ScriptContainer', 'a container that runs a start script', {
  key: needed(free("the key under which the deployment file defines the container's command, for use in messages")),
  command: all("the container's command and its arguments", free('a word of the command')),
  sh: text(
    "which shell the image has as `/bin/sh`: Debian's `dash`, BusyBox's `ash`, or ash with musl's regular expressions (`alpine`) (default: unknown)",
    IMAGE_SHELLS,
  ),
  environment: all("the container's environment variables, each as `NAME=value`", free('`NAME=value`')),
  files: all('the files in the container that the script may read', FILE),
  directories: all('the directories that exist in the container', free('a path')),
  volumes: all('the volumes that are mounted in the container', VOLUME),
  unlisted: all("the container's directories that may contain files that `files` does not list", free('a path')),
  missing: all('the paths in the `unlisted` directories that are known not to exist', free('a path')),
  written: all('the files that the container wrote at its first start', FILE),
});

const PORT: ObjectField = object<ScriptPort>(
  'ScriptPort',
  'a port of a Kubernetes Service that forwards to a different port of its pods',
  {
    port: needed(whole('', 'the port that the Service exposes', { max: PORT_MAX })),
    target: needed(whole('', "the pods' port that the Service forwards to (`targetPort`)", { max: PORT_MAX })),
  },
);

const HOST: ObjectField = object<ScriptHost>(
  'ScriptHost',
  'a hostname that a start script resolves without the simulated DNS',
  {
    name: needed(free('the hostname that the script looks up')),
    address: needed(address('the IPv4 address that the hostname resolves to')),
    kind: needed(
      text(
        'what the hostname refers to. `fixed` is an entry of /etc/hosts, or the Service of a single pod. `service` is a Service that routes to one of its pods. `outside` is a host that is not simulated and is assumed to accept connections. `absent` is a name that does not resolve',
        HOST_KINDS,
      ),
    ),
    ports: list("the Service's ports that forward to a different port of its pods", SCRIPT_LIST_MAX, PORT),
  },
);

export const START_SCRIPT: ObjectField = object<StartScript>(
  'StartScript',
  "the deployment's own start script, which runs at every start after the first, instead of the other `entrypoint` fields and `configFile`; set by importers",
  {
    init: list("the pod's init containers, which run once for each pod", SCRIPT_LIST_MAX, CONTAINER),
    container: needed({ ...CONTAINER, says: "the server's own container, which runs the start script" }),
    ownName: needed(free("the container's host name")),
    fullName: needed(free("the container's host name, including its domain")),
    program: needed(text("the server program that the image's own entrypoint starts, such as `redis-server`")),
    dataPath: needed(free("the path of the server's data directory in the container")),
    hosts: all('the hostnames that the script resolves without the simulated DNS', HOST),
    secrets: all(
      'the passwords that the script uses; its commands, variables and files contain only placeholders for them',
      object<ScriptSecret>('ScriptSecret', 'a password that a start script uses', {
        password: needed(free('the password that replaces the placeholder when the script passes it to a server')),
      }),
    ),
    server: all(
      'the command line with which the script started the server at the first start',
      free('a word of the command'),
    ),
    directives: all(
      "the server configuration that the script produced at the first start; on a restart, only the differences from it are applied to the process's `directives`",
      words('a directive and its arguments'),
    ),
  },
);
