/** Finding rules for data nodes: persistence, restarts, write safety and authentication. */
import { type Said, said } from '../../../engine/core/said.ts';
import { type ProcessSpec, directiveOf, hostOf, passwordOf } from '../../../sim/model/topology/topology.ts';
import type { CaseOutcome } from '../caseRun.ts';
import { FAULT_MS } from '../caseScenario.ts';
import { sharedHosts } from '../components.ts';
import type { FindingRule } from './finding.ts';
import {
  WITHOUT_FAILOVER,
  caseProof,
  powerOffProof,
  describeLoss,
  directiveFix,
  originsOf,
  planProof,
} from './proofs.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { replicationsOf } from '../replications.ts';
import {
  dataNodesOf,
  failsOver,
  hasAof,
  hasSavePoints,
  isAssumedUnsupervised,
  isPod,
  primariesOf,
  primaryOf,
  replicasOf,
  runningNodesOf,
  sentinelsOf,
  surges,
} from '../../../sim/inputs/importers/roles.ts';
import { HARM, downtimeHarm, lossHarm } from '../summary/harms.ts';
import { isLostAtRestart, isSplitBrain } from './harm.ts';
import { allProcesses } from '../../../sim/model/topology/proxies.ts';
import { listPhrase } from '../../../sim/base/text/formatValues.ts';
import { isMaintenance } from '../failures.ts';
import { joinMessages } from '../../../sim/base/text/phrase.ts';

const losesMuch = (run: CaseOutcome): boolean => lossHarm(run) > HARM.small;
const showsEmptied = ({ before: { acknowledged, lost } }: CaseOutcome): Said =>
  said`${lost} of the ${acknowledged} writes from the ${FAULT_MS / MS_PER_SECOND} s before the fault were lost`;

/** A primary that restarts empty before a failover wipes its replicas. */
const restartsEmpty: FindingRule = {
  id: 'restarts-empty',
  severity: 'critical',
  isAboutLoss: true,
  meaning: 'A primary that crashes restarts empty or from an old snapshot, and its replicas copy that state.',
  fix: 'Set `appendonly yes`.',
  suspect: (topology) => {
    const primary = primariesOf(topology).find((process) => !hasAof(process));
    if (primary === undefined) return null;
    const hasReplicas = replicationsOf(topology).some((link) => link.primary === primary);
    const comesBack = hasSavePoints(primary)
      ? primary.dataDirectory?.isLostAtRestart
        ? said`AOF is off, so even with a volume a crash would lose the writes since the last snapshot`
        : said`AOF is off, so after a crash the primary restarts from its last snapshot, if it has one`
      : said`AOF and snapshots are off, so after a crash the primary restarts empty`;
    return {
      says: !hasReplicas ? comesBack : said`${comesBack}, and its replicas then copy that state`,
      where: originsOf([primary]),
      proof: caseProof({
        component: primary.name,
        fault: primary.restart === 'no' && hasReplicas ? 'restart' : 'kill',
      }),
      isBad: losesMuch,
      shows: showsEmptied,
      mayCause: (harm) => isLostAtRestart(harm) || (harm.kind === 'loss' && !failsOver(topology)),
      mend: { kind: 'appendOnly' },
    };
  },
};

/** A replaced container loses all data that is not on a volume. */
const noVolume: FindingRule = {
  id: 'no-volume',
  severity: 'critical',
  isAboutLoss: true,
  meaning: 'The data directory is not on a volume, so replacing the container deletes its data.',
  fix: 'Mount a volume on the data directory.',
  suspect: (topology) => {
    const primary = primariesOf(topology).find((process) => !process.persistentData);
    if (primary === undefined) return null;
    // Deleting one pod may just cause a failover, so all pods must be deleted together to show the data loss.
    const areAllHit = isPod(topology, primary) && replicationsOf(topology).some((link) => link.primary === primary);
    const { path, unusedMount, missingValue } = primary.dataDirectory ?? {};
    const unkept =
      missingValue !== undefined
        ? said`the chart creates no volume without ${missingValue}`
        : path === undefined
          ? said`the data directory is not on a lasting volume`
          : unusedMount === undefined
            ? said`the data directory ${path} is not on a lasting volume`
            : said`Redis writes to ${path}, not to the volume on ${unusedMount}`;
    return {
      says: areAllHit
        ? said`${unkept}, so if all pods are lost together, so is the dataset`
        : said`${unkept}, so a new container starts empty`,
      where: originsOf(dataNodesOf(topology).filter(({ persistentData }) => !persistentData)),
      proof: areAllHit
        ? planProof(said`all pods with data are deleted at the same time`, (one) =>
            runningNodesOf(one).map(({ machine }) => ({ do: 'deletePod', target: machine })),
          )
        : caseProof({ component: primary.name, fault: 'replace' }),
      isBad: losesMuch,
      shows: showsEmptied,
      // Without a volume, a cluster node also loses its identity, which can cause a permanent outage.
      mayCause: ({ kind, level }) => kind === 'loss' || (topology.cluster !== undefined && level === HARM.endless),
      mend: {
        kind: 'volume',
        ...(missingValue && { value: missingValue }),
        ...(unusedMount === undefined ? path && { directory: path } : { mount: unusedMount }),
      },
      alongWith: [
        // In a rolling update, the new pod would open the files that the old one still writes.
        ...(topology.chart === undefined && surges(topology, primary) ? [{ kind: 'recreate' } as const] : []),
        ...(hasAof(primary) || hasSavePoints(primary) ? [] : [{ kind: 'appendOnly' } as const]),
      ],
    };
  },
};

/** A primary that is partitioned together with clients keeps accepting writes that are later discarded. */
const minReplicasUnset: FindingRule = {
  id: 'min-replicas-unset',
  severity: 'high',
  isAboutLoss: true,
  meaning: 'A primary that is partitioned with some clients keeps accepting writes, which are all lost (split brain).',
  fix: 'Set `min-replicas-to-write 1`.',
  suspect: (topology) => {
    const primary = primaryOf(topology);
    const replicas = replicasOf(topology);
    const words = primary === null ? null : directiveOf(primary, 'min-replicas-to-write');
    if (primary === null || replicas.length === 0 || sentinelsOf(topology).length === 0 || Number(words?.[0] ?? 0) > 0)
      return null;
    return {
      says: said`a primary that is cut off keeps accepting writes, which are all lost`,
      where: originsOf(dataNodesOf(topology)),
      proof: caseProof({ component: hostOf(topology, primary), fault: 'partition with clients' }),
      isBad: (outcome) => lossHarm(outcome) >= HARM.wide,
      shows: describeLoss,
      mayCause: isSplitBrain,
      mend: directiveFix(topology, 'min-replicas-to-write', '1'),
      alongWith: [
        // With `min-replicas-to-write 1`, a promoted replica accepts writes only if it has a replica of its own. So the
        // deployment needs at least two replicas.
        ...(replicas.length > 1 ? [] : [{ kind: 'replicas', count: 2 } as const]),
        // `min-replicas-max-lag 0` disables `min-replicas-to-write`, so restore the default.
        ...(maxLagOf(primary) === 0 ? [directiveFix(topology, 'min-replicas-max-lag', '10')] : []),
      ],
    };
  },
};

const maxLagOf = (node: ProcessSpec): number => Number(directiveOf(node, 'min-replicas-max-lag')?.[0] ?? 10);
const MAX_LAG_WANTED = 3;

const maxLagTooLong: FindingRule = {
  id: 'max-lag-too-long',
  severity: 'low',
  isAboutLoss: true,
  meaning: 'A primary that is cut off accepts writes for `min-replicas-max-lag` seconds, which are all lost.',
  fix: `Set \`min-replicas-max-lag\` to ${MAX_LAG_WANTED}.`,
  suspect: (topology) => {
    const primary = primariesOf(topology).find(
      (process) => Number(directiveOf(process, 'min-replicas-to-write')?.[0]) > 0,
    );
    if (primary === undefined || (maxLagOf(primary) || Infinity) <= MAX_LAG_WANTED) return null;
    return {
      says: said`with min-replicas-max-lag ${maxLagOf(primary)}, a primary that is cut off does not reject writes in time`,
      where: originsOf(dataNodesOf(topology)),
      mayCause: isSplitBrain,
      mend: directiveFix(topology, 'min-replicas-max-lag', String(MAX_LAG_WANTED)),
    };
  },
};

const noFsync: FindingRule = {
  id: 'aof-not-synced',
  severity: 'high',
  isAboutLoss: true,
  meaning: 'With `appendfsync no`, a power loss takes all writes that the kernel has not yet put on disk.',
  fix: 'Set `appendfsync everysec`.',
  suspect: (topology) => {
    const nodes = dataNodesOf(topology).filter((node) => directiveOf(node, 'appendfsync')?.[0] === 'no');
    if (nodes.length === 0) return null;
    return {
      says: said`appendfsync is no, so a power loss takes the writes that are not yet on disk`,
      where: originsOf(nodes),
      mayCause: isLostAtRestart,
      mend: { kind: 'directive', words: ['appendfsync', 'everysec'] },
    };
  },
};

/** If `min-replicas-to-write` requires every replica, losing any replica blocks writes. */
const minReplicasNeedsAll: FindingRule = {
  id: 'min-replicas-needs-every-replica',
  severity: 'high',
  meaning: '`min-replicas-to-write` needs every replica, so losing one blocks all writes.',
  fix: 'Run one more replica than it requires.',
  lacks: 'redis',
  suspect: (topology) => {
    const primary = primaryOf(topology);
    const replicas = replicasOf(topology);
    const wanted = primary === null ? 0 : Number(directiveOf(primary, 'min-replicas-to-write')?.[0] ?? 0);
    if (primary === null || replicas.length === 0 || wanted < replicas.length) return null;
    return {
      says: said`min-replicas-to-write ${wanted} needs every replica, so writes stop whenever any data node is down`,
      where: originsOf([primary]),
      proof: powerOffProof((one) =>
        replicasOf(one)
          .slice(0, 1)
          .map((replica) => hostOf(one, replica)),
      ),
      mayCause: ({ kind }) => kind === 'downtime',
      mend: { kind: 'replicas', count: wanted + 1 },
    };
  },
};

/** With a single node, any failure of that node stops the service. */
const singleNode: FindingRule = {
  id: 'single-node',
  severity: 'medium',
  meaning: 'There is one node and no replica, so nothing can take over.',
  fix: 'Manually: add two replicas, and three sentinels on separate machines.',
  lacks: 'redis',
  suspect: (topology) => {
    const primary = primaryOf(topology);
    if (primary === null || replicasOf(topology).length > 0) return null;
    return {
      says: said`there is only one server, so nothing can take over if it fails`,
      where: originsOf([primary]),
      ...WITHOUT_FAILOVER,
      mend: null,
      advice: said`add two replicas, and three sentinels on separate machines`,
    };
  },
};

/** Without a restart policy, a server that exits stays down. */
const noRestartPolicy: FindingRule = {
  id: 'no-restart-policy',
  severity: 'high',
  meaning:
    'Without a restart policy, a server that exits stays down, and nothing starts after a reboot of the Docker host.',
  fix: 'Set `restart: unless-stopped`, or use a supervisor such as systemd.',
  lacks: 'sentinel',
  isAdvisory: (topology) => primariesOf(topology).some(isAssumedUnsupervised),
  suspect: (topology) => {
    const [primary] = primariesOf(topology);
    const stopped = allProcesses(topology).filter(({ restart }) => restart === 'no');
    if (primary === undefined || stopped.length === 0) return null;
    const host = sharedHosts(topology).find(({ processes }) => processes.includes(primary.name));
    const isUnsupervised = isAssumedUnsupervised(primary);
    return {
      says: isUnsupervised
        ? said`unless a supervisor restarts it, a server that exits stays down`
        : primary.restart !== 'no'
          ? said`without a restart policy, ${listPhrase(stopped.map(({ name }) => name))} will not start after a reboot`
          : failsOver(topology)
            ? said`there is no restart policy, so nothing starts after a reboot`
            : said`there is no restart policy, so a server that exits stays down`,
      where: originsOf(stopped),
      ...(primary.restart === 'no' && {
        proof: caseProof(
          failsOver(topology) ? { component: host?.name, fault: 'power' } : { component: primary.name, fault: 'kill' },
        ),
      }),
      isBad: (outcome) => downtimeHarm(outcome) === HARM.endless,
      mayCause: ({ level }) => level === HARM.endless,
      mend: { kind: 'restart', ...(isUnsupervised && { isSupervisor: true }) },
    };
  },
};

const noExec: FindingRule = {
  id: 'server-is-not-process-1',
  severity: 'critical',
  meaning:
    "A shell is the container's process 1, so a stop kills the server before it saves, or a crash restarts nothing.",
  fix: 'Start the server with `exec`, in the foreground.',
  suspect: (topology) => {
    const nodes = dataNodesOf(topology).filter(({ wrapper }) => wrapper !== undefined);
    const { onStop, onServerExit } = nodes[0]?.wrapper ?? {};
    if (onStop === undefined) return null;
    const isUnnoticed = onServerExit === 'stays' || (onServerExit === 'succeeds' && nodes[0]?.restart === 'on-failure');
    const effects = [
      ...(onStop === 'forwards' ? [] : [said`a stop kills it before it can save`]),
      ...(isUnnoticed ? [said`no restart policy notices its crash`] : []),
    ];
    return {
      says: said`the server is not process 1 of its container: ${joinMessages(effects)}`,
      where: originsOf(nodes),
      mayCause: ({ row, faultCase }) =>
        row.fault === 'kill' ? isUnnoticed : onStop !== 'forwards' && faultCase.failures.some(isMaintenance),
      mend: { kind: 'exec' },
    };
  },
};

/** The command that an unauthenticated client sends. It is harmless, but proves full control of the server. */
const UNAUTHENTICATED_COMMAND = ['CONFIG', 'SET', 'maxclients', '10000'] as const;

const emptyPassword: FindingRule = {
  id: 'empty-password',
  severity: 'medium',
  meaning:
    'Anyone who can reach the port can read, change or delete all data. The severity is low if the port is open only to a Docker network or the loopback.',
  fix: 'Set `requirepass` and `masterauth` on every node, and `sentinel auth-pass` on every sentinel.',
  suspect: (topology) => {
    const open = dataNodesOf(topology).filter((process) => passwordOf(process) === null);
    const [first] = open;
    if (first === undefined) return null;
    const answer = ({ strikes }: CaseOutcome): string => strikes[0] ?? '';
    return {
      ...(topology.exposure === 'internal' || topology.isLocal === true ? { severity: 'low' } : {}),
      says:
        topology.exposure === 'published'
          ? said`port ${topology.published?.find(({ process }) => open.some(({ name }) => name === process))?.port ?? first.port} is published beyond this host without a password`
          : said`without a password, anyone who reaches the port can read or delete all`,
      where: originsOf(open),
      proof: planProof(
        said`an unauthenticated client sends ${UNAUTHENTICATED_COMMAND.join(' ')} to ${first.name}`,
        () => [
          { do: 'command', target: first.name, with: { argv: UNAUTHENTICATED_COMMAND, stranger: true }, mayMiss: true },
        ],
      ),
      isBad: (outcome) => answer(outcome) === 'OK',
      shows: (outcome) => said`an unauthenticated client got the reply '${answer(outcome)}'`,
      mend: { kind: 'password', password: 'change-me' },
      advice:
        sentinelsOf(topology).length === 0
          ? said`set requirepass and masterauth on every node`
          : said`set requirepass and masterauth on every node, and sentinel auth-pass on every sentinel`,
    };
  },
};

/** After a failover, the old primary must log in to the new one like any replica. */
const noMasterauth: FindingRule = {
  id: 'primary-cannot-rejoin',
  severity: 'high',
  meaning: 'The primary has no `masterauth`, so it cannot rejoin as a replica after a failover.',
  fix: 'Set `masterauth` on every data node.',
  suspect: (topology) => {
    const primary = replicationsOf(topology).find(
      (link) => passwordOf(link.replica) !== null && (directiveOf(link.primary, 'masterauth')?.[0] ?? '') === '',
    )?.primary;
    if (!failsOver(topology) || primary === undefined) return null;
    const isLeftOut = ({ outcome: { redundancy } }: CaseOutcome): boolean =>
      redundancy.measured && redundancy.value.state === 'degraded' && redundancy.value.missing.includes(primary.name);
    return {
      says: said`${primary.name} has no masterauth: after a failover it cannot log in to the new primary, so it never rejoins as a replica`,
      where: originsOf([primary]),
      proof: caseProof({ component: primary.name, fault: 'pause' }),
      isBad: isLeftOut,
      mayCause: ({ level }) => level === HARM.endless,
      shows: (outcome) =>
        isLeftOut(outcome) ? said`${primary.name} never gets back in sync` : said`${primary.name} rejoins as a replica`,
      mend: { kind: 'masterauth' },
      ...(dataNodesOf(topology).some((node) => directiveOf(node, 'masteruser') !== null)
        ? { advice: said`masteruser and masterauth on every data node` }
        : {}),
    };
  },
};

/** A set-up service that flushes the servers is meant to run once, but runs at every deployment. */
const erasedAtDeployment: FindingRule = {
  id: 'erased-at-deployment',
  severity: 'critical',
  needsNoFault: true,
  isAboutLoss: true,
  meaning:
    'A set-up service or hook sends `FLUSHALL` or `FLUSHDB`, and runs again at every `docker compose up` or upgrade.',
  fix: 'Remove the command, or run it only when you ask for it, as with a Compose profile.',
  suspect: ({ erasures: [erasure] = [] }) => {
    if (erasure === undefined) return null;
    const { by, origin, command, nodes } = erasure;
    return {
      says: said`${by} sends ${command} each time that the files are deployed, which erases the data`,
      where: [origin],
      proof: planProof(said`${by} runs again`, () =>
        nodes.map((target) => ({ do: 'command', target, with: { argv: [command] }, mayMiss: true })),
      ),
      isBad: losesMuch,
      shows: showsEmptied,
      mayCause: () => false,
      mend: null,
      advice: said`remove ${command} from ${by}, or run ${by} only on request`,
    };
  },
};

export const DATA_RULES: readonly FindingRule[] = [
  erasedAtDeployment,
  singleNode,
  noVolume,
  restartsEmpty,
  noFsync,
  noRestartPolicy,
  noExec,
  minReplicasUnset,
  maxLagTooLong,
  minReplicasNeedsAll,
  noMasterauth,
  emptyPassword,
];
