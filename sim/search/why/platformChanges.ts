/** Experiments on the servers' environment: containers, Kubernetes probes, versions, DNS and the dataset size. */
import { said } from '../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { costOfFix } from '../../inputs/importers/fix/fix.ts';
import type { Wording } from '../../base/text/phrase.ts';
import { amountText, rateText } from '../../base/text/formatValues.ts';
import { allProcesses } from '../../model/topology/proxies.ts';
import { type ProcessSpec, type Topology, VERSION_DEFAULT, configFileOf } from '../../model/topology/topology.ts';
import { type Change, editProcesses, editTopology, namesOf } from './change.ts';
import { dataNodesOf, sentinelsOf } from '../../inputs/importers/roles.ts';
import { without } from '../../model/topology/editProcess.ts';

/** A rule for a change that applies `edit` to every process for which `has` is true. */
interface ProcessChangeRule extends Pick<Change, 'id' | 'kind' | 'cost' | 'isProtective' | 'fits'> {
  readonly has: (process: ProcessSpec) => boolean;
  readonly label: (names: Wording) => Wording;
  readonly edit: (process: ProcessSpec) => ProcessSpec;
}

const GRACE_SECONDS = 600;
const GRACE_MS = GRACE_SECONDS * MS_PER_SECOND;

const restarts: NonNullable<Change['fits']> = ({ hasStep }) => hasStep(/^(?:back|exited|ended|loop)/);

const PROBES: readonly ProcessChangeRule[] = (['liveness', 'startup', 'readiness'] as const).map((probe) => ({
  id: `no-${probe}-probe`,
  kind: 'setting',
  has: ({ probes }) => probes?.[probe] !== undefined,
  label: (names) => said`without the ${probe} probe of ${names}`,
  isProtective: probe === 'readiness',
  edit: (process) => ({ ...process, probes: without(process.probes ?? {}, probe) }),
}));

const PROCESS_CHANGE_RULES: readonly ProcessChangeRule[] = [
  ...PROBES,
  {
    id: 'no-memory-limit',
    kind: 'setting',
    has: ({ memoryBytesMax }) => memoryBytesMax !== undefined,
    label: (names) => said`without the memory limit of ${names}`,
    edit: (process) => without(process, 'memoryBytesMax'),
  },
  {
    id: 'no-restart-policy',
    kind: 'setting',
    has: ({ kind, restart }) => kind === 'redis' && restart !== 'no',
    label: (names) => said`without the restart policy of ${names}`,
    isProtective: true,
    fits: restarts,
    edit: (process) => ({ ...process, restart: 'no' }),
  },
  {
    id: 'no-restart-limit',
    kind: 'setting',
    has: ({ restartsMax }) => restartsMax !== undefined,
    label: (names) => said`without the limit on the restarts of ${names}`,
    edit: (process) => without(process, 'restartsMax'),
  },
  {
    id: 'no-restart-backoff',
    kind: 'setting',
    has: ({ restartDelays }) => restartDelays !== undefined,
    label: (names) => said`with Docker's short restart backoff for ${names}`,
    fits: restarts,
    edit: (process) => without(process, 'restartDelays'),
  },
  {
    id: 'no-prestop-hook',
    kind: 'setting',
    has: ({ preStop }) => preStop !== undefined,
    label: (names) => said`without the preStop hook of ${names}`,
    isProtective: true,
    edit: (process) => without(process, 'preStop'),
  },
  {
    id: 'no-sidecar',
    kind: 'setting',
    has: ({ sidecar }) => sidecar !== undefined,
    label: (names) => said`without the sidecar of ${names}`,
    isProtective: true,
    edit: (process) => without(process, 'sidecar'),
  },
  {
    id: 'no-start-script',
    kind: 'setting',
    has: ({ entrypoint }) => entrypoint !== undefined,
    label: (names) => said`without what the start script of ${names} does at a restart`,
    isProtective: true,
    fits: ({ hasStep }) =>
      hasStep(/^(?:kill|power|recreate|terminate|upgrade|deletePod|rollingUpdate|drain|start|ended)/),
    edit: (process) => without(process, 'entrypoint'),
  },
  {
    id: 'volume',
    kind: 'fix',
    has: ({ kind, persistentData, next }) =>
      kind === 'redis' && (!persistentData || next?.persistentData === false || next?.startsEmpty === true),
    label: (names) => said`with the data directory of ${names} on a volume that is kept`,
    cost: costOfFix({ kind: 'volume' }),
    fits: ({ hasStep, report }) =>
      hasStep(/^(?:recreate|upgrade|deletePod|rollingUpdate|drain|scale|operated)/) ||
      report.ledger.lostWrites.some(({ chain }) => chain.some(({ ruleId }) => ruleId === 'rule.containerReplaced')),
    edit: ({ next, ...process }) => ({
      ...process,
      persistentData: true,
      ...(next && { next: { ...next, persistentData: true, startsEmpty: false } }),
    }),
  },
  {
    id: 'kept-configuration',
    kind: 'fix',
    has: (process) => process.entrypoint === undefined && ['rewritten', 'set'].includes(configFileOf(process)),
    label: (names) => said`with the configuration file of ${names} kept across restarts`,
    cost: said`Later changes of the deployment's settings no longer reach that file.`,
    fits: ({ hasStep }) => hasStep(/^(?:kill|power|terminate|start|ended)/),
    edit: (process) => ({ ...process, configFile: 'kept' }),
  },
  {
    id: 'kept-roles',
    kind: 'fix',
    has: (process) => process.entrypoint === undefined && configFileOf(process) === 'none',
    label: (names) => said`with the configuration file of ${names} kept across restarts`,
    cost: said`Later changes of the deployment's settings no longer reach that file.`,
    fits: ({ hasStep }) => hasStep(/^suspected\.unfit/) && hasStep(/^back/),
    edit: (process) => ({ ...process, configFile: 'kept' }),
  },
  {
    id: 'restart-policy',
    kind: 'fix',
    has: ({ restart }) => restart === 'no' || restart === 'on-failure',
    label: (names) => said`with the restart policy unless-stopped for ${names}`,
    cost: costOfFix({ kind: 'restart' }),
    fits: ({ hasStep }) => hasStep(/^(?:kill|exited|ended)/),
    edit: (process) => ({ ...process, restart: 'unless-stopped' }),
  },
];

export const platformChanges = (topology: Topology): readonly Change[] => [
  ...PROCESS_CHANGE_RULES.flatMap(({ has, label, edit, ...rest }): readonly Change[] => {
    const meant = allProcesses(topology).filter(has);
    return meant.length === 0 ? [] : [{ ...rest, label: label(namesOf(meant)), apply: editProcesses(meant, edit) }];
  }),
  ...graceFix(topology),
  ...versionChanges(topology),
  ...sizeChanges(topology).map((change) => ({ ...change, isBlunt: true })),
  ...networkChanges(topology),
];

const removal = (id: string, label: Wording, edit: (topology: Topology) => Topology): Change => ({
  id,
  kind: 'setting',
  label,
  apply: editTopology(edit),
});

const graceFix = (topology: Topology): readonly Change[] => {
  const nodes = dataNodesOf(topology);
  const ofPods = editTopology((one) => ({
    ...one,
    machines: one.machines.map(({ pod, ...machine }) => ({
      ...machine,
      ...(pod && { pod: { ...pod, graceMs: GRACE_MS } }),
    })),
  }));
  const ofContainers = editProcesses(nodes, (process) => ({ ...process, graceMs: GRACE_MS }));
  return [
    {
      id: 'grace-period',
      kind: 'fix',
      label: said`with a grace period of ${GRACE_SECONDS} s between SIGTERM and SIGKILL`,
      cost: costOfFix({ kind: 'grace', seconds: GRACE_SECONDS }),
      fits: ({ hasStep }) => hasStep(/^(?:recreate|terminate|upgrade|deletePod|rollingUpdate|drain|ended)/),
      apply: (scenario) => ofContainers(ofPods(scenario)),
    },
  ];
};

const versionChanges = (topology: Topology): readonly Change[] =>
  [dataNodesOf(topology), sentinelsOf(topology)].flatMap((processes): readonly Change[] => {
    const version = processes[0]?.version ?? VERSION_DEFAULT;
    const others = processes.filter((process) => (process.version ?? VERSION_DEFAULT) !== version);
    if (others.length === 0) return [];
    const label = said`with ${namesOf(others)} on the same version as ${processes[0]?.name ?? ''} (${version})`;
    return [
      {
        id: 'same-version',
        kind: 'setting',
        label,
        apply: editProcesses(others, (process) => ({ ...process, version })),
      },
    ];
  });

const sizeChanges = ({ size }: Topology): readonly Change[] =>
  size === undefined
    ? []
    : [
        removal('no-size', said`with a tiny dataset in place of the size of ${amountText(size.data)}`, (topology) =>
          without(topology, 'size'),
        ),
        ...(size.writeRate === 0
          ? []
          : [
              removal('no-write-rate', said`without the write rate of ${rateText(size.writeRate)}`, (topology) =>
                topology.size === undefined
                  ? topology
                  : { ...topology, size: { ...without(topology.size, 'writesPerSecond'), writeRate: 0 } },
              ),
            ]),
      ];

const networkChanges = (topology: Topology): readonly Change[] => {
  const labels = {
    dns: said`without the delays or caching of DNS`,
    distances: said`without the latency between zones`,
    tlsExpiresMs: said`with TLS certificates that do not expire`,
  };
  const ids = { dns: 'no-dns-delays', distances: 'no-distances', tlsExpiresMs: 'no-expiry' };
  return [
    ...(['dns', 'distances', 'tlsExpiresMs'] as const)
      .filter((field) => topology[field] !== undefined)
      .map((field) => removal(ids[field], labels[field], (one) => without(one, field))),
    ...(topology.machines.some(({ clockOffsetMs = 0 }) => clockOffsetMs !== 0)
      ? [
          removal('no-clock-offsets', said`without the clock offsets of the machines`, (one) => ({
            ...one,
            machines: one.machines.map((machine) => without(machine, 'clockOffsetMs')),
          })),
        ]
      : []),
  ];
};
