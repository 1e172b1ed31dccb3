/** Applies fixes to Compose files, by editing server settings and Compose's own keys. */
import { tokenizeCommandLine } from './commandLine.ts';
import type { EditableService } from './composeServices.ts';
import {
  type Role,
  editSentinel,
  hasServerOption,
  rolesOf,
  setExec,
  setPasswordOptions,
  setServerOption,
  usesBitnamiSetup,
  variableName,
} from './editContainer.ts';
import { editResolver } from './editResolver.ts';
import { type Fix, PASSWORD_VARIABLE, memoryQuantity, monitoredNames } from './fix.ts';
import { serviceOf } from '../roles.ts';
import { allProcesses } from '../../../model/topology/proxies.ts';
import type { ProcessSpec, Topology } from '../../../model/topology/topology.ts';

/** A required reference to the password variable: Compose refuses to start if the variable is unset. */
const PASSWORD = `\${${PASSWORD_VARIABLE}:?}`;

/**
 * Applies a fix to the services, and returns false if that is impossible. `topology` shows which services are data
 * nodes and which are sentinels. Without it, each service's command decides.
 */
export const editCompose = (
  services: readonly EditableService[],
  fix: Fix,
  topology: Topology | undefined,
): boolean => {
  const primaries = monitoredNames(topology?.processes ?? []);
  const runs = ({ name }: EditableService, kind: ProcessSpec['kind']): boolean | undefined =>
    topology && allProcesses(topology).some((process) => process.kind === kind && serviceOf(process) === name);
  const withRole = (role: Role): readonly EditableService[] =>
    services.filter((service) => runs(service, role === 'data' ? 'redis' : role) ?? rolesOf(service).includes(role));
  const [data, sentinels] = [withRole('data'), withRole('sentinel')];
  const servers = [...new Set([...data, ...sentinels])];
  switch (fix.kind) {
    case 'directive':
      return changeAll(data, (service) => setServerOption(service, 'data', fix.words));
    case 'appendOnly':
      return changeAll(data, setAppendOnly);
    case 'quorum':
    case 'downAfter':
    case 'failoverTimeout':
      return changeAll(sentinels, (service) => editSentinel(service, fix, primaries));
    case 'sentinels':
      return sentinels.length === 0
        ? addSentinels(data, fix)
        : scale(sentinels, fix.count) &&
            changeAll(sentinels, (service) => editSentinel(service, { kind: 'quorum', quorum: fix.quorum }, primaries));
    case 'replicas':
      return scale(data.filter(isReplica), fix.count);
    case 'restart':
      return changeAll([...servers, ...services.filter((service) => runs(service, 'proxy'))], (service) =>
        service.at('deploy', 'restart_policy').has()
          ? service.at('deploy', 'restart_policy', 'condition').set([], 'any')
          : service.at('restart').set([], 'unless-stopped'),
      );
    // Skip services with several containers, which would all write to the same volume.
    case 'volume':
      return changeAll(
        data.filter((service) => countOf(service) === 1),
        (service) => addVolume(service, fix.directory),
      );
    case 'password':
      return (
        changeAll(servers, (service) => setPassword(service, sentinels.includes(service))) &&
        services.filter((service) => service.image !== null && !servers.includes(service)).every(setToolPassword)
      );
    case 'exec':
      return changeAll(data, setExec);
    case 'masterauth':
      return changeAll(data, addMasterauth);
    case 'memory':
      return changeAll(data, (service) =>
        [service.at('deploy', 'resources', 'limits', 'memory'), service.at('mem_limit')]
          .filter((limit) => limit.has())
          .every((limit) => limit.set([], memoryQuantity(fix.bytes).slice(0, -1))),
      );
    case 'grace':
      return changeAll(data, (service) => service.at('stop_grace_period').set([], `${fix.seconds}s`));
    case 'resolver':
      return changeAll(
        services.filter(({ name }) => fix.services.includes(name)),
        (service) => editResolver((key) => service.at(key)),
      );
    case 'minReady':
    case 'recreate':
    case 'apart':
    case 'budget':
    case 'liveness':
    case 'place':
      return false;
  }
};

/** Applies `change` to each service. Returns true if there is at least one service and every change succeeded. */
const changeAll = (services: readonly EditableService[], change: (service: EditableService) => boolean): boolean =>
  services.length > 0 && services.every(change);

const setBitnami = (service: EditableService, name: string, value: string): boolean =>
  service.setVariable(variableName(service, name), value);

const mountsOf = (service: EditableService): readonly string[] =>
  ['volumes', 'configs'].flatMap((key) =>
    service
      .at(key)
      .items()
      .map((item) => item.scalar() ?? item.scalar(['target']) ?? ''),
  );

/**
 * Enables the AOF through Bitnami's variable, or through a server option if options or mounted files would override the
 * variable.
 */
const setAppendOnly = (service: EditableService): boolean => {
  const words = ['appendonly', 'yes'];
  const isOverridden =
    hasServerOption(service, words) || mountsOf(service).some((mount) => mount.includes('/mounted-etc'));
  return usesBitnamiSetup(service) && !isOverridden
    ? setBitnami(service, 'AOF_ENABLED', 'yes')
    : setServerOption(service, 'data', words);
};

/** Adds `--masterauth` with the value of `--requirepass` copied verbatim, since that may be a variable. */
const addMasterauth = (service: EditableService): boolean => {
  const { command } = service;
  const words = command.isList()
    ? (command.texts() ?? [])
    : tokenizeCommandLine(command.scalar() ?? '').map(({ text }) => text);
  const password = words.includes('--requirepass') ? words[words.lastIndexOf('--requirepass') + 1] : undefined;
  return (
    words.includes('--masterauth') ||
    (password !== undefined && setServerOption(service, 'data', ['masterauth', password]))
  );
};

const countOf = (service: EditableService): number =>
  Number(service.at('deploy', 'replicas').scalar() ?? service.at('scale').scalar() ?? 1);

/** Sets the number of containers. This works only if there is exactly one service and it uses a Bitnami image. */
const scale = ([first, ...others]: readonly EditableService[], count: number): boolean =>
  first !== undefined &&
  others.length === 0 &&
  usesBitnamiSetup(first) &&
  (first.at('scale').has() ? first.at('scale') : first.at('deploy', 'replicas')).set([], count);

const isReplica = (service: EditableService): boolean =>
  /^(?:slave|replica|secondary)$/i.test(service.variable(variableName(service, 'REPLICATION_MODE')) ?? '');

/** Adds a sentinel service to a deployment of Bitnami data nodes. */
const addSentinels = (
  data: readonly EditableService[],
  { count, quorum }: Extract<Fix, { kind: 'sentinels' }>,
): boolean => {
  const primary = data.find((service) => service.image?.kind === 'bitnami' && !isReplica(service));
  if (primary === undefined) return false;
  const prefix = primary.image?.product === 'valkey' ? 'VALKEY' : 'REDIS';
  const password = primary.variable(variableName(primary, 'PASSWORD'));
  const image = primary.at('image').scalar() ?? '';
  const name = `${primary.name}-sentinel`;
  return (
    !primary.document.has(['services', name]) &&
    primary.document.set(['services', name], {
      image: image
        .replace(/@.*/, '')
        .replace(/^docker\.io\//, '')
        .replace(/\/(?:redis|valkey)(?=:|$)/, '$&-sentinel'),
      deploy: { replicas: count },
      depends_on: [primary.name],
      environment: [
        `${prefix}_MASTER_HOST=${primary.name}`,
        `${prefix}_SENTINEL_QUORUM=${quorum}`,
        ...(password === null ? [] : [`${prefix}_MASTER_PASSWORD=${password}`]),
      ],
    })
  );
};

/**
 * Mounts a named volume on the data directory. An existing volume there is kept, unless it is another service's data
 * volume, inherited through a YAML anchor.
 */
const addVolume = (service: EditableService, given: string | undefined): boolean => {
  const { name, image, own, document } = service;
  const directory = given ?? (image === null || image.kind === 'official' ? '/data' : `/bitnami/${image.product}/data`);
  const volume = `${name}-data`;
  const mounts = own.items(['volumes']);
  const isThere = (mount: string): boolean => mount.split(':').slice(0, 2).at(-1)?.replace(/\/$/, '') === directory;
  const known = mountsOf(service).find(isThere);
  const isInherited =
    known !== undefined &&
    document.keys(['services']).some((other) => other !== name && known === `${other}-data:${directory}`);
  if (known !== undefined && known !== directory && !isInherited) return true;
  const index = mounts.findIndex((mount) => isThere(mount.scalar() ?? mount.scalar(['target']) ?? ''));
  return (
    own.setItem(['volumes'], index < 0 ? mounts.length : index, `${volume}:${directory}`) &&
    (document.keys(['volumes']).includes(volume) || document.set(['volumes', volume], {}))
  );
};

const setPassword = (service: EditableService, isSentinel: boolean): boolean => {
  // Set REDISCLI_AUTH, so that redis-cli in the health check can authenticate with the new password.
  if (service.at('healthcheck').has()) service.setVariable('REDISCLI_AUTH', PASSWORD);
  if (!usesBitnamiSetup(service)) return !isSentinel && setPasswordOptions(service, PASSWORD);
  const names = isSentinel ? ['MASTER_PASSWORD'] : isReplica(service) ? ['PASSWORD', 'MASTER_PASSWORD'] : ['PASSWORD'];
  return names.every((name) => setBitnami(service, name, PASSWORD)) && service.removeVariable('ALLOW_EMPTY_PASSWORD');
};

/** Adds the password to the redis-cli command of the service that creates the cluster. */
const setToolPassword = ({ command }: EditableService): boolean => {
  const words = command.texts() ?? [];
  return (
    /^(?:redis|valkey)-cli\b/.test(words[0] ?? '') &&
    command.rewrite(
      [],
      command.isList()
        ? [...words, '-a', PASSWORD]
        : (words[0] ?? '').replace(/(?<=\S)(?=\s*$)/, () => ` -a ${PASSWORD}`),
    )
  );
};
