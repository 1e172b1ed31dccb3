/**
 * The keys that Docker Compose accepts. It refuses a file with any other key, in whichever service that is.
 *
 * Source: the schema of Compose 5.5, which `test/interop/renderedFiles.test.ts` compares.
 */
import { oneOf, said } from '../../../../engine/core/said.ts';
import { nearest } from '../../../base/text/nearest.ts';
import { type YamlEntry, type YamlMap, type YamlValue, entryAt } from '../yamlTree.ts';
import type { ComposeReader } from '../compose/composeReader.ts';

const SERVICE = 'services.*';
const HOOK = 'command user privileged working_dir environment';
const REFERENCE = 'source target uid gid mode';
const UPDATE = 'parallelism delay failure_action monitor max_failure_ratio order';
const RESOURCES = `${SERVICE}.deploy.resources`;

/** The keys of each map that allows no others, by its path. `*` is a name of the user's; lists add nothing to a path. */
export const COMPOSE_KEYS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    '': 'version name include services models networks volumes secrets configs',
    [SERVICE]: `annotations attach blkio_config build cap_add cap_drop cgroup cgroup_parent command configs
      container_name cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset
      credential_spec depends_on deploy develop device_cgroup_rules devices dns dns_opt dns_search domainname
      entrypoint env_file environment expose extends external_links extra_hosts gpus group_add healthcheck hostname
      image init ipc isolation label_file labels links logging mac_address mem_limit mem_reservation mem_swappiness
      memswap_limit models network_mode networks oom_kill_disable oom_score_adj pid pids_limit platform ports
      post_start pre_start pre_stop privileged profiles provider pull_policy pull_refresh_after read_only restart
      runtime scale secrets security_opt shm_size stdin_open stop_grace_period stop_signal storage_opt sysctls tmpfs
      tty ulimits use_api_socket user userns_mode uts volumes volumes_from working_dir`,
    [`${SERVICE}.blkio_config`]:
      'device_read_bps device_read_iops device_write_bps device_write_iops weight weight_device',
    [`${SERVICE}.build`]: `additional_contexts args cache_from cache_to context dockerfile dockerfile_inline
      entitlements extra_hosts isolation labels network no_cache no_cache_filter platforms privileged provenance pull
      sbom secrets shm_size ssh tags target ulimits`,
    [`${SERVICE}.build.secrets`]: REFERENCE,
    [`${SERVICE}.configs`]: REFERENCE,
    [`${SERVICE}.credential_spec`]: 'config file registry',
    [`${SERVICE}.depends_on.*`]: 'condition required restart',
    [`${SERVICE}.deploy`]:
      'endpoint_mode labels mode placement replicas resources restart_policy rollback_config update_config',
    [`${SERVICE}.deploy.placement`]: 'constraints max_replicas_per_node preferences',
    [`${SERVICE}.deploy.placement.preferences`]: 'spread',
    [RESOURCES]: 'limits reservations',
    [`${RESOURCES}.limits`]: 'cpus memory pids',
    [`${RESOURCES}.reservations`]: 'cpus devices generic_resources memory',
    [`${RESOURCES}.reservations.devices`]: 'capabilities count device_ids driver options',
    [`${SERVICE}.deploy.restart_policy`]: 'condition delay max_attempts window',
    [`${SERVICE}.deploy.rollback_config`]: UPDATE,
    [`${SERVICE}.deploy.update_config`]: UPDATE,
    [`${SERVICE}.develop`]: 'watch',
    [`${SERVICE}.develop.watch`]: 'action exec ignore include initial_sync path target',
    [`${SERVICE}.devices`]: 'permissions source target',
    [`${SERVICE}.env_file`]: 'format path required',
    [`${SERVICE}.healthcheck`]: 'disable interval retries start_interval start_period test timeout',
    [`${SERVICE}.logging`]: 'driver options',
    [`${SERVICE}.networks.*`]: `aliases driver_opts gw_priority interface_name ipv4_address ipv6_address link_local_ips
      mac_address priority`,
    [`${SERVICE}.ports`]: 'app_protocol host_ip mode name protocol published target',
    [`${SERVICE}.post_start`]: HOOK,
    [`${SERVICE}.pre_start`]: `${HOOK} image per_replica`,
    [`${SERVICE}.pre_stop`]: HOOK,
    [`${SERVICE}.provider`]: 'options type',
    [`${SERVICE}.secrets`]: REFERENCE,
    [`${SERVICE}.ulimits.*`]: 'hard soft',
    [`${SERVICE}.volumes`]: 'bind consistency image read_only source target tmpfs type volume',
    [`${SERVICE}.volumes.bind`]: 'create_host_path propagation recursive selinux',
    [`${SERVICE}.volumes.image`]: 'subpath',
    [`${SERVICE}.volumes.tmpfs`]: 'mode size',
    [`${SERVICE}.volumes.volume`]: 'labels nocopy subpath',
    'configs.*': 'content environment external file labels name template_driver',
    'models.*': 'context_size model name runtime_flags',
    'networks.*': 'attachable driver driver_opts enable_ipv4 enable_ipv6 external internal ipam labels name',
    'networks.*.ipam': 'config driver options',
    'networks.*.ipam.config': 'aux_addresses gateway ip_range subnet',
    'secrets.*': 'driver driver_opts environment external file labels name template_driver',
    'volumes.*': 'driver driver_opts external labels name',
  }).map(([path, keys]) => [path, keys.split(/\s+/)]),
);

/** Whether Compose accepts a key at the top of a file. */
export const isTopLevelKey = (key: string): boolean =>
  key.startsWith('x-') || COMPOSE_KEYS.get('')?.includes(key) === true;

/** Whether a file's `services` have an image or a build, as in Compose. Helm values may have that key too. */
export const definesContainers = (tree: YamlValue): boolean => {
  const services = entryAt(tree, 'services')?.value;
  return [...(services?.kind === 'map' ? services.entries.values() : [])].some(
    ({ value }) => entryAt(value, 'image')?.value.kind === 'scalar' || entryAt(value, 'build') !== null,
  );
};

/** Throws `ScenarioError` at the first key that Compose refuses. `serviceOf` resolves a service's `extends`. */
export const checkComposeKeys = (
  reader: ComposeReader,
  tree: YamlMap,
  serviceOf: (name: string, entry: YamlEntry) => YamlMap,
): void => {
  const visit = (value: YamlValue, pattern: string, path: string): void => {
    if (value.kind === 'list') for (const item of value.items) visit(item, pattern, path);
    const known = COMPOSE_KEYS.get(pattern);
    if (value.kind !== 'map' || (known === undefined && !COMPOSE_KEYS.has(`${pattern}.*`))) return;
    for (const [name, entry] of value.entries) {
      const below = (parent: string): string => (parent === '' ? name : `${parent}.${name}`);
      if (entry.tag === '!reset') continue;
      if (pattern === 'services') visit(serviceOf(name, entry), SERVICE, below(path));
      else if (known === undefined) visit(entry.value, `${pattern}.*`, below(path));
      else if (known.includes(name)) visit(entry.value, below(pattern), below(path));
      else if (!name.startsWith('x-')) {
        const near = nearest(name.toLowerCase(), known);
        const refusal = said`Docker Compose does not accept this key`;
        throw reader.error(
          entry.line,
          below(path),
          near.length > 0
            ? said`${refusal}; did you mean ${oneOf(near)}?`
            : said`${refusal}; check its indentation, or start its name with x-`,
        );
      }
    }
  };
  if (tree.entries.has('services')) visit(tree, '', '');
};
