/**
 * Determines whether a container of a Bitnami image runs the image's setup, which turns its variables into a
 * configuration. The image's entrypoint runs the setup only if the command mentions `run.sh`. Any other command runs as
 * it is given.
 *
 * Source: bitnami/containers, `entrypoint.sh`, `run.sh` and `postunpack.sh` of `redis`, `redis-sentinel` and
 * `redis-cluster`, read for their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import { omitted } from '../omitted.ts';
import type { LocatedText } from '../sourceLocation.ts';
import { withWrapper } from '../shell/wrapperOf.ts';
import type { KnownImage } from './images.ts';
import type { Mount } from './mounts.ts';
import { startedBy } from './officialImage.ts';

export interface BitnamiStart {
  /**
   * Whether the image's setup runs. If so, `service` has no entrypoint, and its command is absent or `run.sh` with the
   * server's flags.
   */
  readonly isSetUp: boolean;
  readonly service: ComposeService;
}

/**
 * The file that the mock Bitnami setup script creates to show that it ran. The mock run.sh then adds `SETUP_FLAG` to
 * the server's arguments.
 */
const SETUP_FILE = '/.bitnami-setup-ran';
const SETUP_FLAG = '--configured-by-setup';

/** Whether a server command was issued by the mock run.sh after the image's setup ran. */
export const isSetUpBy = (server: readonly string[]): boolean => server[1] === SETUP_FLAG;

const OWN_ENTRYPOINT = /^(?:\/opt\/bitnami\/scripts\/[\w-]+)?\/entrypoint\.sh$/;
const READ_BY_SETUP = /^(?:REDIS|VALKEY|ALLOW_EMPTY)_/;

/**
 * Interprets the container's command to find out whether the setup runs. Throws `ScenarioError` if it cannot be
 * interpreted.
 */
export const bitnamiStart = (
  reader: ComposeReader,
  given: ComposeService,
  image: KnownImage,
  read: ReadText,
): BitnamiStart => {
  const { entrypoint, command, mounts } = given;
  const at = (entrypoint ?? command)?.at;
  if (at === undefined || (entrypoint === null && command?.words[0]?.endsWith('/run.sh') === true))
    return { isSetUp: true, service: given };
  const files = imageFiles(image, at).filter(
    ({ target }) => !mounts.some((mount) => `${target}/`.startsWith(`${mount.target}/`)),
  );
  const service = {
    ...given,
    mounts: [...files, ...mounts],
    entrypoint: entrypoint ?? { at, words: [`${scriptsOf(image)}/entrypoint.sh`] },
  };
  const started = startedBy(reader, service, image.product, read);
  if (started.kind === 'tool' || !started.written.has(SETUP_FILE)) return { isSetUp: false, service };
  if (!isSetUpBy(started.words))
    throw reader.errorAt(at, said`starts its own server after the image's setup, which is not supported; call run.sh`);
  const edited = [...started.written.keys()].find((path) => /^(?:\/opt)?\/bitnami\/.*\.conf$/.test(path));
  if (edited !== undefined) reader.warnAt(at, omitted('script', said`its changes to ${edited} are not applied`));
  // Bitnami's own entrypoint runs the setup before the user's command, so the setup cannot see variables that the
  // command exports. It sees them only if the user replaces the entrypoint.
  const isEarly = !OWN_ENTRYPOINT.test(service.entrypoint.words[0] ?? '');
  const exported = [...started.variables]
    .filter(([name]) => READ_BY_SETUP.test(name) && (isEarly || name.endsWith('_EXTRA_FLAGS')))
    .map(([name, text]): readonly [string, LocatedText] => {
      if (text === null)
        throw reader.errorAt(at, said`sets ${name} to a value that is known only at run time; specify it directly`);
      return [name, { ...at, text }];
    });
  return {
    isSetUp: true,
    service: {
      ...withWrapper(given, started.wrapper),
      entrypoint: null,
      command: { at, words: ['/run.sh', ...started.words.slice(2)] },
      environment: new Map([...given.environment, ...exported]),
    },
  };
};

const scriptsOf = ({ kind, product }: KnownImage): string =>
  `/opt/bitnami/scripts/${product}${kind === 'bitnamiSentinel' ? '-sentinel' : kind === 'bitnamiCluster' ? '-cluster' : ''}`;

/**
 * Returns mounts with mocks of a Bitnami image's start scripts and default configuration file. Messages about these
 * files point to `line` and `key`.
 */
const imageFiles = (image: KnownImage, { line, key }: LocatedText): readonly Mount[] => {
  const { kind, product } = image;
  const scripts = scriptsOf(image);
  const conf = `/opt/bitnami/${product}/etc/${product}.conf`;
  const entry = `case "$*" in */run.sh*) touch ${SETUP_FILE} ;; esac; exec "$@"`;
  const run = [
    `if [ -f ${SETUP_FILE} ]; then exec ${product}-server ${SETUP_FLAG} "$@"; fi`,
    `exec ${product}-server ${conf} --daemonize no $REDIS_EXTRA_FLAGS "$@"`,
  ].join('\n');
  const settings = [
    ...(kind === 'bitnamiCluster' ? ['cluster-enabled yes'] : ['daemonize yes', 'save ""']),
    'bind 127.0.0.1',
    `dir /bitnami/${product}/data`,
  ].join('\n');
  return Object.entries({
    '/entrypoint.sh': entry,
    '/run.sh': run,
    [`${scripts}/entrypoint.sh`]: entry,
    [`${scripts}/run.sh`]: run,
    [`${scripts}/setup.sh`]: `touch ${SETUP_FILE}`,
    ...(kind === 'bitnamiSentinel' ? {} : { [conf]: `${'\n'.repeat(line - 1)}${settings}\n` }),
  }).map(([target, content]) => ({
    target,
    content,
    line,
    key,
    volume: null,
    hostPath: null,
    isReadOnly: false,
    isTemporary: false,
    isOfImage: true,
  }));
};
