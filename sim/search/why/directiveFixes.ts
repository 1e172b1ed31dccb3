/** Experiments that add a directive or change its value: the settings whose defaults or values often cause harm. */
import { SENTINEL_DIRECTIVE, versionOf } from '../../../engine/index.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { costOfFix } from '../../inputs/importers/fix/fix.ts';
import type { RunReport } from '../../model/report.ts';
import { duration } from '../../base/text/formatValues.ts';
import { renamesUnknownToSentinels } from '../../model/topology/renamedCommands.ts';
import { DOWN_AFTER_MS_DEFAULT, FAILOVER_TIMEOUT_MS_DEFAULT } from '../../model/topology/sentinelDirectives.ts';
import {
  type ProcessSpec,
  type Topology,
  directiveOf,
  passwordOf,
  sentinelTimeoutOf,
} from '../../model/topology/topology.ts';
import { type Change, type RunEvidence, editProcesses, namesOf } from './change.ts';
import { quoteDirectives } from './directiveChanges.ts';
import { dataNodesOf, sentinelsOf } from '../../inputs/importers/roles.ts';
import { type DirectiveArgs, lineOf, withDirective } from '../../model/topology/editProcess.ts';

type FixCondition = (evidence: RunEvidence) => boolean;

/** The shortest timeout to propose. With less, a healthy primary is replaced whenever it is briefly busy. */
const TIMEOUT_MS_MIN = 1000;
const TIMEOUT_MS_USUAL = 5000;
const NODE_TIMEOUT_MS_DEFAULT = 15_000;

const BLUNT: readonly string[] = ['down-after-milliseconds', 'cluster-node-timeout'];

const shorter = (ms: number): number =>
  Math.min(ms, TIMEOUT_MS_USUAL, Math.max(TIMEOUT_MS_MIN, Math.floor(ms / 1500 + 0.5) * 500));

const losesData: FixCondition = ({ has }) => has('loss', 'invariant');
const losesUnsaved: FixCondition = ({ has, hasStep }) =>
  has('loss', 'invariant') && hasStep(/^(?:back|destroyed|discarded\.later)/);
const syncsBadly: FixCondition = ({ has, hasStep, report }) =>
  report.outcome?.size === undefined ? has('redundancy') && hasStep(/^unsynced/) : report.outcome.size.fullSyncs > 0;

export const directiveFixes = (topology: Topology): readonly Change[] => [
  ...passwordFixes(topology),
  ...peerPasswordFixes(sentinelsOf(topology)),
  ...renameFixes(topology),
  ...sentinelFixes(sentinelsOf(topology)),
  ...dataFixes(topology),
];

/**
 * Returns a fix that sets the directive beginning with the words `start` to `value`, or no fix if all processes have
 * that value already. `otherwise` is the directive's default value.
 */
const setDirectiveFix = (
  processes: readonly ProcessSpec[],
  start: DirectiveArgs,
  { value, otherwise, cost }: { readonly value: string; readonly otherwise: string; readonly cost?: Sentence },
  fits: FixCondition,
): readonly Change[] => {
  const values = value.split(' ');
  const valueOf = (process: ProcessSpec): string => lineOf(process, start)?.slice(start.length).join(' ') ?? otherwise;
  const others = [...new Set(processes.map(valueOf))].filter((now) => now !== value);
  if (others.length === 0) return [];
  const isSentinel = start[0] === 'sentinel';
  const line = quoteDirectives([[...start, ...values]]);
  return [
    {
      id: `${start[Number(isSentinel)]}=${values.join('-')}`,
      kind: 'fix',
      label: said`with ${line} in place of ${quoteDirectives((others.length > 1 ? others.filter((now) => now !== otherwise) : others).map((now) => [now]))}`,
      short: [...(isSentinel ? start.slice(1, 2) : start), ...values].join(' '),
      lines: processes.flatMap((process) => (valueOf(process) === value ? [] : [lineOf(process, start) ?? []])),
      cost: cost ?? costOfFix({ kind: 'directive', words: [...start, ...values] }),
      setting: { process: isSentinel ? 'sentinels' : 'data', directive: start.join(' '), value },
      isBlunt: BLUNT.includes(start[Number(isSentinel)] ?? ''),
      fits,
      apply: editProcesses(processes, (process) => withDirective(process, start, values)),
    },
  ];
};

const dataFixes = (topology: Topology): readonly Change[] => {
  const nodes = dataNodesOf(topology);
  const [first = { directives: [] }] = nodes;
  const numberOf = (name: string, otherwise: number): number => Number(directiveOf(first, name)?.[0] ?? otherwise);
  const set = (name: string, value: string | number, otherwise: string | number, fits: FixCondition, cost?: Sentence) =>
    setDirectiveFix(
      nodes,
      name.split(' '),
      { value: String(value), otherwise: String(otherwise), ...(cost && { cost }) },
      fits,
    );
  const replicas = topology.cluster?.replicas ?? nodes.length - 1;
  const needed = numberOf('min-replicas-to-write', 0);
  const hasAof = nodes.some((node) => directiveOf(node, 'appendonly')?.[0] === 'yes');
  const getsAof = nodes.some(({ next }) => next !== undefined && directiveOf(next, 'appendonly')?.[0] === 'yes');
  const aofCost = costOfFix({ kind: 'appendOnly' });
  return [
    ...(getsAof ? [] : set('appendonly', 'yes', 'no', losesUnsaved, aofCost)),
    ...(hasAof ? set('appendfsync', 'always', 'everysec', losesUnsaved) : []),
    ...Array.from({ length: Math.max(0, replicas - needed) }, (_, index) => needed + index + 1).flatMap((count) =>
      set(
        'min-replicas-to-write',
        count,
        0,
        (evidence) => losesData(evidence) && count === replicasBesidePrimary(evidence.report) + 1,
        said`Writes fail while fewer replicas are in sync.`,
      ),
    ),
    ...(needed > 0 && numberOf('min-replicas-max-lag', 10) > 2 ? set('min-replicas-max-lag', 2, 10, losesData) : []),
    ...set('stop-writes-on-bgsave-error', 'no', 'yes', ({ hasStep }) => hasStep(/^rejects\.MISCONF/), UNSAVED),
    ...(replicas === 0
      ? []
      : [
          ...set('client-output-buffer-limit replica', '0 0 0', '256mb 64mb 60', syncsBadly, UNLIMITED),
          ...set(
            'repl-backlog-size',
            '256mb',
            '1mb',
            (evidence) => syncsBadly(evidence) && topology.size !== undefined,
          ),
          ...set(
            'repl-diskless-sync-delay',
            0,
            5,
            ({ hasStep }) => (hasStep(/^rejects\.NOREPLICAS/) && hasStep(/^fullSync/)) || hasStep(/^promoted\.moved/),
            APART,
          ),
          ...set('repl-timeout', Math.max(600, numberOf('repl-timeout', 60)), 60, syncsBadly),
        ]),
    ...(topology.cluster === undefined
      ? []
      : [
          ...set(
            'cluster-node-timeout',
            shorter(numberOf('cluster-node-timeout', NODE_TIMEOUT_MS_DEFAULT)),
            NODE_TIMEOUT_MS_DEFAULT,
            ({ hasStep }) => hasStep(/^(?:failed|suspected)/),
          ),
          ...set(
            'cluster-require-full-coverage',
            'no',
            'yes',
            ({ hasStep }) => hasStep(/^noReplica/),
            said`Clients find only part of the data while a shard is down.`,
          ),
          ...set(
            'cluster-replica-validity-factor',
            0,
            10,
            ({ hasStep }) => hasStep(/^tooOld/),
            said`A replica takes over however old its data is.`,
          ),
        ]),
  ];
};

const UNSAVED = said`Clients no longer notice that snapshots fail.`;
const APART = said`Replicas that connect at almost the same time no longer share a snapshot.`;
const UNLIMITED = said`A slow replica can fill the memory of its primary.`;

const sentinelFixes = (sentinels: readonly ProcessSpec[]): readonly Change[] => {
  const [first] = sentinels;
  const [, , name = '', host = '', port = '', quorum = ''] = first?.directives.find(isMonitor) ?? [];
  if (first === undefined || name === '') return [];
  const set = (option: string, ms: number, otherwise: number, cost: Sentence, fits: FixCondition): readonly Change[] =>
    setDirectiveFix(
      sentinels,
      ['sentinel', option, name],
      { value: String(ms), otherwise: String(otherwise), cost },
      fits,
    );
  const downAfter = (ms: number, fits: FixCondition): readonly Change[] =>
    set(
      'down-after-milliseconds',
      ms,
      DOWN_AFTER_MS_DEFAULT,
      ms < downAfterMs
        ? said`A primary that is busy for ${duration(ms)} is replaced.`
        : costOfFix({ kind: 'downAfter', ms }),
      fits,
    );
  const downAfterMs = sentinelTimeoutOf({ processes: sentinels }, 'down-after-milliseconds', name);
  const retryMs = shorter(sentinelTimeoutOf({ processes: sentinels }, 'failover-timeout', name));
  const lower = Math.max(1, Math.min(Number(quorum) - 1, Math.floor(sentinels.length / 2) + 1));
  const monitor = ['sentinel', 'monitor', name, host, port];
  const quorumCost = costOfFix({ kind: 'quorum', quorum: lower });
  return [
    ...setDirectiveFix(
      sentinels,
      monitor,
      { value: String(lower), otherwise: String(lower), cost: quorumCost },
      ({ hasStep }) => hasStep(/^(?:noQuorum|notElected)/),
    ).map((change) => ({
      ...change,
      id: `quorum=${lower}`,
      short: `quorum ${lower}`,
      label: said`with quorum ${lower} in place of ${quorum}`,
    })),
    // Do not try a shorter timeout if the original run violated an invariant. A faster failover could make the
    // violation worse, and the comparison of runs would not show that.
    ...downAfter(shorter(downAfterMs), ({ has }) => has('downtime') && !has('invariant')),
    ...downAfter(
      Math.max(downAfterMs * 5, DOWN_AFTER_MS_DEFAULT),
      (evidence) => losesData(evidence) && evidence.hasStep(/^promoted\.(?:rival|paused)/) && evidence.hasStep(STALLS),
    ),
    ...set(
      'failover-timeout',
      retryMs,
      FAILOVER_TIMEOUT_MS_DEFAULT,
      costOfFix({ kind: 'failoverTimeout', ms: retryMs }),
      ({ hasStep }) => hasStep(/^(?:leaderLost|notElected|timedOut|delayed|noGoodReplica)/),
    ),
    ...(versionOf(first.version).name.startsWith('redis-6')
      ? []
      : set(
          SENTINEL_DIRECTIVE.rebootPeriod,
          TIMEOUT_MS_USUAL,
          0,
          said`A primary that has restarted and loads for longer is replaced.`,
          ({ hasStep }) => hasStep(/^rejects\.LOADING/),
        )),
  ];
};

const STALLS = /^(?:pause|command\.slow)$/;

const isMonitor = ([name, option]: DirectiveArgs): boolean => name === 'sentinel' && option === 'monitor';

/**
 * Returns fixes that give replicas and sentinels the data nodes' password, if all data nodes have the same password.
 */
const passwordFixes = (topology: Topology): readonly Change[] => {
  const [password = null, ...others] = new Set(dataNodesOf(topology).map(passwordOf));
  if (password === null || others.length > 0) return [];
  const fix = (
    id: string,
    all: readonly ProcessSpec[],
    startOf: (process: ProcessSpec) => DirectiveArgs,
  ): readonly Change[] => {
    const targets = all.filter((process) => lineOf(process, startOf(process))?.at(-1) !== password);
    const [first] = targets;
    if (first === undefined) return [];
    return [
      {
        id,
        kind: 'fix',
        label: said`with the password of the data nodes as ${quoteDirectives([startOf(first).slice(0, 2)])} on ${namesOf(targets)}`,
        cost: costOfFix({ kind: 'masterauth' }),
        apply: editProcesses(targets, (process) => withDirective(process, startOf(process), [password])),
      },
    ];
  };
  const nodes = dataNodesOf(topology);
  return [
    ...fix('masterauth', nodes.length > 1 ? nodes : [], () => ['masterauth']),
    ...fix('auth-pass', sentinelsOf(topology), ({ directives }) => [
      'sentinel',
      'auth-pass',
      directives.find(isMonitor)?.[2] ?? '',
    ]),
  ];
};

/**
 * Returns a fix that sets `sentinel-pass` to the sentinels' shared password. Without that directive, a sentinel logs in
 * to the others only with the password from its own `requirepass`.
 */
const peerPasswordFixes = (sentinels: readonly ProcessSpec[]): readonly Change[] => {
  const [password = null, ...others] = new Set(sentinels.map(passwordOf));
  const start = ['sentinel', 'sentinel-pass'];
  const targets = sentinels.filter(
    (sentinel) => (lineOf(sentinel, start) ?? directiveOf(sentinel, 'requirepass'))?.at(-1) !== password,
  );
  if (password === null || others.length > 0 || targets.length === 0) return [];
  return [
    {
      id: 'sentinel-pass',
      kind: 'fix',
      label: said`with the password of the sentinels as ${quoteDirectives([start])} on ${namesOf(targets)}`,
      cost: costOfFix({ kind: 'masterauth' }),
      apply: editProcesses(targets, (process) => withDirective(process, start, [password])),
    },
  ];
};

/** Returns a fix that adds `sentinel rename-command` for the commands that all data nodes have renamed. */
const renameFixes = (topology: Topology): readonly Change[] => {
  const renamed = renamesUnknownToSentinels(topology).filter(
    ({ to, nodes }) => to !== '' && nodes.length === dataNodesOf(topology).length,
  );
  const sentinels = sentinelsOf(topology);
  if (renamed.length === 0) return [];
  const commands = renamed.map(({ command }) => command).join(', ');
  return [
    {
      id: 'sentinel-rename-command',
      kind: 'fix',
      label: said`with ${'`sentinel rename-command`'} for ${commands} on ${namesOf(sentinels)}`,
      cost: said`The new name is in one more place.`,
      apply: editProcesses(sentinels, (sentinel) => {
        const name = sentinel.directives.find(isMonitor)?.[2] ?? '';
        return renamed.reduce(
          (process, { command, to }) => withDirective(process, ['sentinel', 'rename-command', name, command], [to]),
          sentinel,
        );
      }),
    },
  ];
};

/** How many replicas were on the side of a primary when the first partition began; 0 if there was none. */
const replicasBesidePrimary = ({ explanation, nodeHistories = [] }: RunReport): number => {
  const partition = explanation?.steps.find(({ code }) => code.startsWith('partition'));
  const cut = partition?.facts.find((fact) => fact.is === 'cut');
  if (partition === undefined || cut?.is !== 'cut') return 0;
  const statesOf = (side: readonly string[]): readonly (string | undefined)[] =>
    nodeHistories
      .filter(({ name }) => side.includes(name))
      .map(({ states }) => states.findLast(({ fromMs }) => fromMs < partition.atMs)?.state);
  const side = [cut.left, cut.right].map(statesOf).find((states) => states.includes('primary')) ?? [];
  return side.filter((state) => state === 'replica').length;
};
