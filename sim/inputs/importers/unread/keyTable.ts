/**
 * Classifies the YAML values that the importers ignore: harmless, able to change a run's results, or unknown.
 *
 * A pattern is a sequence of keys, such as `lifecycle.postStart`. It matches anywhere in a path, and covers all nested
 * keys. A leading `/` anchors it at the top level, a trailing `$` at a scalar value, and `*` matches any characters
 * within one key.
 *
 * Source: compose-spec; Kubernetes API reference; the `values.yaml` of the known charts; the operators' resources.
 */

/**
 * Where a key is: in a Compose service, in a volume, config or secret at the top of a Compose file (`declaration`), in
 * Helm values (`chart`), an object that installs a chart (`release`), a known chart's rendered pods (`rendered`), or any
 * other Kubernetes object (`manifest`).
 */
export type KeyFormat = 'compose' | 'declaration' | 'manifest' | 'chart' | 'release' | 'rendered';

interface Row {
  readonly formats: readonly KeyFormat[];
  /** Patterns of YAML key paths, such as `lifecycle.postStart`, separated by white space. */
  readonly keys: string;
  /** An exception: the rule does not apply to a YAML key if this matches the text `path=value`. */
  readonly unless?: RegExp;
}

const COMPOSE: readonly KeyFormat[] = ['compose'];
const KUBERNETES: readonly KeyFormat[] = ['manifest', 'chart', 'release', 'rendered'];
const ALL: readonly KeyFormat[] = [...COMPOSE, ...KUBERNETES];

/** Values without effect on data loss or downtime, each with the reason. */
const HARMLESS_KEYS: readonly (Row & { readonly why: string })[] = [
  {
    why: 'They only describe the object.',
    formats: ALL,
    keys: `x-* *abels *nnotations /metadata template.metadata volumeClaimTemplates.metadata /apiVersion /kind /status
      kubeVersion apiVersions namespaceOverride revisionHistoryLimit containers.name initContainers.name develop attach`,
  },
  {
    why: 'Logs, terminals and monitoring do not change what a server does.',
    formats: ALL,
    keys: `logging tty stdin* terminationMessage* *LogLevel metrics *xporter prometheusRule serviceMonitor podMonitor
      configmapTest serviceBindings`,
  },
  {
    why: 'The image is assumed to be available.',
    formats: ALL,
    keys: 'platform pull_policy imagePull* imageRegistry image *Image /build kubectl',
  },
  {
    why: 'A server is assumed to have the permissions that it needs.',
    formats: ALL,
    keys: `/user cap_add cap_drop security_opt privileged group_add userns_mode runtime devices pid ipc init uid gid
      configs.mode secrets.mode runAs* fsGroup* supplementalGroups* capabilities allowPrivilegeEscalation seccompProfile
      seLinuxOptions appArmorProfile procMount *ecurityContext.enabled defaultMode items.mode rbac serviceAccount*
      automountServiceAccountToken podSecurityPolicy volumePermissions shareProcessNamespace runtimeClassName hostPID
      hostIPC hostUsers`,
  },
  {
    why: 'A chart mounts a volume wherever its servers write. For other containers, the importers read the key.',
    formats: ['chart', 'rendered'],
    keys: 'readOnlyRootFilesystem',
  },
  {
    why: 'A machine is assumed to have enough processors, memory and file descriptors. Only a memory limit is modelled.',
    formats: ALL,
    keys: `ulimits cpu* mem_reservation mem_swappiness memswap_limit shm_size oom_* pids_limit blkio_config reservations
      requests limits.pids limits.ephemeral-storage limits.hugepages-* resizePolicy *nitResources priorityClassName
      priority preemptionPolicy`,
  },
  {
    why: "Only the kernel's TCP timers change what a fault does.",
    formats: ALL,
    keys: 'sysctl*',
    unless: /tcp_(?:keepalive|retries|syn_retries)/,
  },
  {
    why: 'Redis saves and exits on these signals.',
    formats: ALL,
    keys: 'stop_signal stopSignal',
    unless: /=(?!(?:SIG)?(?:TERM|INT)$)/,
  },
  {
    why: 'Servers start in order. Unless a swarm or autoheal acts on a health check, it only delays the first start.',
    formats: COMPOSE,
    keys: '/depends_on /healthcheck',
  },
  {
    why: 'A swarm replaces the tasks of a service one at a time, and one that fails to start is not simulated.',
    formats: COMPOSE,
    keys: `update_config rollback_config restart_policy.window endpoint_mode`,
    unless: /order=start-first|parallelism=(?!1$)/,
  },
  {
    why: 'Clients and servers are assumed to reach each other.',
    formats: ALL,
    keys: `expose /dns /domainname /links /ports containers.ports spec.ports spec.type clusterIP* ipFamil* loadBalancer*
      sessionAffinity* *TrafficPolicy externalIPs allocateLoadBalancerNodePorts service kubernetesService *ortName
      useExternalDNS enableServiceLinks subdomain nameResolution* *etworkPolicy.enabled *etworkPolicy.allowExternal*
      *etworkPolicy.ingress* *etworkPolicy.extra* *etworkPolicy.addExternalClientAccess ipv6_address priority
      mac_address`,
  },
  {
    why: 'This is the default.',
    formats: KUBERNETES,
    keys: 'dnsPolicy schedulerName restartPolicy kind$',
    unless: /=(?!(?:ClusterFirst\w*|default-scheduler|Always|StatefulSet|PersistentVolumeClaim)$)/,
  },
  {
    why: 'They select a group of nodes, which is assumed to have a node for each pod.',
    formats: KUBERNETES,
    keys: 'nodeSelector nodeAffinity* tolerations',
    unless: /^(?!.*preferred).*\/hostname(?:=|$)|matchFields/,
  },
  {
    why: 'Pods are assumed to be on separate nodes, unless they must share one.',
    formats: KUBERNETES,
    keys: `podAntiAffinity* hardAntiAffinity topologySpreadConstraints podAffinity.preferred*`,
  },
  {
    why: 'A volume is assumed to be large enough, and to follow its pod. The importers find shared and read-only ones.',
    formats: ALL,
    keys: `volumeClaimTemplate* persistentVolumeClaim* *torageClass* accessMode* volumeMode sizeLimit dataSource *laimName
      existingClaim volumes.name volumes.ephemeral keepAfterDelet* keepPvc mountPropagation nfs csi awsElasticBlockStore
      gcePersistentDisk azureDisk azureFile volumes.bind volumes.volume volumes.tmpfs volumes.consistency
      persistence.enabled persistence.size persistence.selector persistence.matchLabels persistence.matchExpressions persistence.path
      persistence.mountPath persistence.subPath* persistentVolume.size requestedSize`,
  },
  {
    why: 'The first start is in order, and the importers read the policy wherever a later one depends on it.',
    formats: KUBERNETES,
    keys: 'podManagementPolicy progressDeadlineSeconds spec.selector updateJob cluster.update unhealthyPodEvictionPolicy',
  },
  {
    why: 'A probe that only connects succeeds while the server runs. `meshAndProbeWarnings.ts` checks its port.',
    formats: KUBERNETES,
    keys: 'tcpSocket.port',
  },
  {
    why: 'Any password or certificate behaves like another.',
    formats: ['chart', 'manifest'],
    keys: 'existingSecret* *assword *asswordKey authKey usePasswordFile* tls TLS',
  },
  {
    why: "The chart's model includes what its own templates do.",
    formats: ['rendered'],
    keys: `/spec.replicas /spec.serviceName /spec.*trategy spec.volumes initContainers containers.command containers.args
      containers.env* containers.volumeMounts *Probe preStop resources terminationGracePeriodSeconds minReadySeconds`,
  },
  {
    why: 'They decide when and from where a chart is installed, not what it installs.',
    formats: ['release'],
    keys: `interval timeout sourceRef chartRef reconcileStrategy install upgrade rollback uninstall test dependsOn suspend
      maxHistory driftDetection *amespace project destination syncPolicy ignoreDifferences generators repo repoURL ref
      targetRevision helm.version passCredentials skipCrds`,
  },
  {
    why: 'They name or store what a server mounts. A volume is assumed to be lasting, unless it is in memory.',
    formats: ['declaration'],
    keys: '/x-* /labels /name /external /driver /driver_opts',
    unless: /(?:type|device)=(?:ramfs|tmpfs)$|device=\/dev\/shm/,
  },
  { why: 'They are for the other charts of a release.', formats: ['chart'], keys: '/global' },
];

/**
 * YAML keys that may change a run's results if the importer ignores them. Rows with `needsPeers` apply only if there
 * are several servers.
 */
const DECISIVE_KEYS: readonly (Row & { readonly needsPeers?: true })[] = [
  // Keys that decide on which machine a server runs.
  { formats: ALL, keys: '*ffinit* nodeSelector nodeName placement schedulerName', needsPeers: true },
  // Keys that configure networking and DNS.
  {
    formats: ALL,
    keys: 'hostNetwork hostAliases dnsConfig dnsPolicy *etworkPolicy externalAccess sysctl*',
    needsPeers: true,
  },
  // Keys that affect how a container starts, stops and restarts.
  {
    formats: ALL,
    keys: `lifecycle* pre_start post_start pre_stop stop_signal stopSignal diagnosticMode command args workingDir *Probe restartPolicy
      *nitContainers extraEnvVars* extraPodSpec restore spec.activeDeadlineSeconds update_config`,
  },
  // Any other key may change what a server finds in a mount.
  { formats: ['declaration'], keys: '*' },
  // Keys that set a pod's or container's security context.
  { formats: ALL, keys: '*ecurityContext' },
  // Keys that configure volumes and persistence.
  {
    formats: ALL,
    keys: 'volumes volumeMounts volumeDevices extraVolumeMounts hostPath persistence storage dataStorage',
  },
];

const patternOf = (keys: string): RegExp => {
  const sources = keys
    .trim()
    .split(/\s+/)
    .map((key) => {
      const run = key
        .replace(/^\/|\$$/g, '')
        .replaceAll('.', '\\.')
        .replaceAll('*', '[^.]*');
      return `${key.startsWith('/') ? '^' : '(?:^|\\.)'}${run}${key.endsWith('$') ? '$' : '(?:\\.|$)'}`;
    });
  return new RegExp(sources.join('|'));
};

const matcherOf = <One extends Row>(
  rows: readonly One[],
): ((format: KeyFormat, path: string, value: string) => One | undefined) => {
  const patterns = rows.map(({ keys }) => patternOf(keys));
  return (format, path, value) =>
    rows.find(
      ({ formats, unless }, index) =>
        formats.includes(format) && patterns[index]?.test(path) === true && unless?.test(`${path}=${value}`) !== true,
    );
};

const harmlessRow = matcherOf(HARMLESS_KEYS);
const decisiveRow = matcherOf(DECISIVE_KEYS);

/**
 * The effect of ignoring a YAML key on import. A `decisive` key may change a run's results. A `decisiveWithPeers` key
 * may do so only if there are several servers.
 */
export type KeyEffect = 'harmless' | 'unknown' | 'decisiveWithPeers' | 'decisive';

/** Classifies an unread value. `path` is its keys from the top level, joined by dots, without list indices. */
export const effectOf = (format: KeyFormat, path: string, value: string): KeyEffect => {
  if (harmlessRow(format, path, value) !== undefined) return 'harmless';
  const row = decisiveRow(format, path, value);
  if (row === undefined) return 'unknown';
  // A feature that is switched off does nothing.
  if (value === 'false') return 'harmless';
  return row.needsPeers === true ? 'decisiveWithPeers' : 'decisive';
};
