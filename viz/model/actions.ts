/**
 * The faults and operator actions that a user of the web UI can add to a run, as plain data: the menu choices, their
 * form fields, and the plan steps that they produce. The chosen steps are executed in a fork, which is a rerun with
 * those steps added.
 *
 * Most actions come from the table of fault kinds in `sim/fault`: every kind with a label is offered, with its
 * parameters. This file adds convenience variants for partitions, restarting and resuming.
 *
 * Invariant: an action chosen at an event at time T is injected at T + 1 µs, so that event is unaffected.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { KINDS, type KindRow } from '../../sim/fault/kinds.ts';
import { LINK_KINDS, THE_OTHERS } from '../../sim/fault/linkKinds.ts';
import { POD_KINDS } from '../../sim/fault/podKinds.ts';
import { DISK_KINDS } from '../../sim/fault/diskKinds.ts';
import { Board, type BoardSource } from './story/boardState.ts';
import type { PlanEntry } from '../../sim/model/scenario.ts';
import type { PlanValue } from '../../sim/base/schema/parameters.ts';
import { MS_PER_DAY } from '../../engine/core/units.ts';

/** The target and time for which the action menu was opened. */
export interface ActionTarget {
  /** The simulated time, in microseconds. */
  readonly at: number;
  readonly what: 'server' | 'client' | 'link' | 'time';
  /** The name of the target, if it is a server or a client. */
  readonly node: string;
  /** The sending end, if the target is a link. `to` is the receiving end. */
  readonly from: string;
  readonly to: string;
  /** The target server's status. If it is absent, all actions are offered. */
  readonly standing?: TargetStatus;
  /** A client that stays connected to the node when the node is isolated. */
  readonly companion?: string;
}

/** The status of a server, which determines the actions that apply to it. */
export interface TargetStatus {
  readonly state: 'running' | 'paused' | 'down' | 'off';
  readonly isReplica: boolean;
  readonly isPod: boolean;
}

/** Returns a server's status at time `at`, in simulated microseconds. */
export const targetStatusAt = (source: BoardSource, node: string, at: number): TargetStatus => {
  const server = new Board(source).stateAt(at).servers.find(({ name }) => name === node);
  const { state = 'dead', troubles = [], kind, holds = null, pod } = server ?? {};
  return {
    state: state === 'dead' ? (troubles.includes('power') ? 'off' : 'down') : state === 'paused' ? state : 'running',
    isReplica: kind === 'data' && holds !== null && holds !== node,
    isPod: pod !== undefined,
  };
};

/**
 * The type of a form field. `ms` is a duration; if an optional one is left empty, the fault lasts until the run's final
 * recovery phase. `node` is another node, or empty for all others. `nodes` lists one side of a partition.
 */
export type FieldKind = 'ms' | 'number' | 'node' | 'nodes';

export interface ActionField {
  readonly name: string;
  /** The default English label, which the web UI's texts may override. */
  readonly label: string;
  readonly kind: FieldKind;
  readonly initial: string;
  readonly isOptional: boolean;
  readonly min: number;
  readonly max: number;
}

/** The values entered in a form, by field name. The names of a partition side are separated by line feeds. */
export type ActionValues = Readonly<Record<string, string>>;

export interface Action {
  readonly name: string;
  /** The action's English label. */
  readonly label: string;
  readonly fields: readonly ActionField[];
}

interface ActionRow extends Action {
  readonly on: readonly ActionTarget['what'][];
  readonly build: (place: ActionTarget, values: ActionValues) => Omit<PlanEntry, 'when'>;
}

const field = (
  name: string,
  label: string,
  kind: FieldKind,
  initial: string,
  { isOptional = false, min = 1, max = MS_PER_DAY } = {},
): ActionField => ({ name, label, kind, initial, isOptional, min, max });

const FOR_MS = field('forMs', 'duration in ms (optional)', 'ms', '', { isOptional: true });
const TO = field('to', 'other endpoint', 'node', '', { isOptional: true });

const lasting = (values: ActionValues): { readonly forMs?: number } =>
  (values['forMs'] ?? '').trim() === '' ? {} : { forMs: numberIn(values, FOR_MS) };

/** How long a restarted process is down. */
const RESTART_MS = 100;

const SERVER = ['server'] as const;
const LINKS = ['link', 'server', 'client'] as const;
const ANYWHERE = ['time', 'server', 'client', 'link'] as const;

/**
 * Extra menu actions, such as "Restart" and "Isolate from all others". Each is a standard plan step with preset
 * parameters.
 */
const VARIANTS: readonly ActionRow[] = [
  {
    name: 'cutOneWay',
    label: 'Cut this direction',
    on: ['link'],
    fields: [FOR_MS],
    build: ({ from, to }, values) => ({
      do: 'partition',
      with: { groups: [[from], [to]], oneWay: true },
      ...lasting(values),
    }),
  },
  {
    name: 'cut',
    label: 'Cut both directions',
    on: ['link'],
    fields: [FOR_MS],
    build: ({ from, to }, values) => ({ do: 'partition', with: { groups: [[from], [to]] }, ...lasting(values) }),
  },
  {
    name: 'isolate',
    label: 'Isolate from all others',
    on: ['server', 'client'],
    fields: [FOR_MS],
    build: ({ node, companion }, values) => ({
      do: 'partition',
      with: { groups: [companion === undefined ? [node] : [node, companion], [THE_OTHERS]] },
      ...lasting(values),
    }),
  },
  {
    name: 'split',
    label: 'Partition into two sides',
    on: ['time', 'server', 'client'],
    fields: [field('side', 'one side (the rest form the other)', 'nodes', ''), FOR_MS],
    build: (_place, values) => ({
      do: 'partition',
      with: { groups: [sideOf(values), [THE_OTHERS]] },
      ...lasting(values),
    }),
  },
  {
    name: 'restart',
    label: 'Restart',
    on: SERVER,
    fields: [],
    build: ({ node }) => ({ do: 'kill', target: node, forMs: RESTART_MS }),
  },
  { name: 'resume', label: 'Resume', on: SERVER, fields: [], build: ({ node }) => ({ do: 'repair', target: node }) },
];

/**
 * Returns the menu action for a fault kind, with fields for its parameters and duration, or null if the kind has no
 * label.
 */
const rowOf = ({ name, label, takes, parameters, needsTarget, isOver }: KindRow): ActionRow | null => {
  if (label === null) return null;
  const isOnLinks = Object.hasOwn(takes, 'from');
  const numbers = parameters.map((parameter) => {
    const { unit = '', says = '', initial = 1, min = 0, max = MS_PER_DAY } = takes[parameter] ?? {};
    return field(parameter, `${unit} ${says}`, 'number', String(initial), { min, max });
  });
  return {
    name,
    label,
    on: isOnLinks ? LINKS : needsTarget ? SERVER : ANYWHERE,
    fields: [...numbers, ...(isOnLinks ? [TO] : []), ...(isOver === null ? [FOR_MS] : [])],
    build: (place, values) => {
      const given: Record<string, PlanValue> = Object.fromEntries(
        numbers.map((number) => [number.name, numberIn(values, number)]),
      );
      const ends = isOnLinks ? endsOf(place, values) : {};
      const parameterised = Object.keys(ends).length + numbers.length === 0 ? {} : { with: { ...ends, ...given } };
      return {
        do: name,
        ...(needsTarget || (isOnLinks && place.what !== 'link') ? { target: place.node } : {}),
        ...parameterised,
        ...(isOver === null ? lasting(values) : {}),
      };
    },
  };
};

/**
 * Returns the endpoints of a network fault. If the user chose a link, these are its sender and receiver. If the user
 * chose a node, the result has only the peer entered in the form, or is empty.
 */
const endsOf = ({ what, from, to }: ActionTarget, values: ActionValues): Readonly<Record<string, PlanValue>> => {
  if (what === 'link') return { from, to };
  return (values['to'] ?? '') === '' ? {} : { to: values['to'] ?? '' };
};

/** All actions, in menu order. */
export const ACTIONS: readonly ActionRow[] = [...KINDS.flatMap((kind) => rowOf(kind) ?? []), ...VARIANTS];

/** The server states in which each action has an effect. Unlisted actions apply in every state. */
const STATES: Readonly<Record<string, readonly TargetStatus['state'][]>> = {
  ...Object.fromEntries(['kill', 'terminate', 'restart'].map((name) => [name, ['running', 'paused']])),
  ...Object.fromEntries(['pause', 'slow', 'promote'].map((name) => [name, ['running']])),
  resume: ['paused'],
  start: ['down'],
  boot: ['off'],
  power: ['running', 'paused', 'down'],
};

export const GROUPS = ['process', 'network', 'machine', 'pod'] as const;

const isIn = (kinds: readonly KindRow[], name: string): boolean => kinds.some((kind) => kind.name === name);

export const groupOf = (name: string): (typeof GROUPS)[number] => {
  if (isIn(POD_KINDS, name)) return 'pod';
  if (isIn(DISK_KINDS, name) || ['power', 'boot', 'clockJump'].includes(name)) return 'machine';
  return isIn(LINK_KINDS, name) || ['cutOneWay', 'cut', 'isolate', 'split', 'heal'].includes(name)
    ? 'network'
    : 'process';
};

const applies = (name: string, { standing }: ActionTarget): boolean =>
  standing === undefined ||
  ((STATES[name]?.includes(standing.state) ?? true) &&
    (name !== 'promote' || standing.isReplica) &&
    (groupOf(name) !== 'pod' || standing.isPod));

export type QuickName =
  | 'start'
  | 'boot'
  | 'resume'
  | 'kill'
  | 'pause'
  | 'restart'
  | 'isolate'
  | 'cut'
  | 'cutOneWay'
  | 'heal'
  | 'repair';

const QUICK: Readonly<Record<ActionTarget['what'], readonly QuickName[]>> = {
  server: ['start', 'boot', 'resume', 'kill', 'pause', 'restart', 'isolate'],
  client: ['isolate'],
  link: ['cut', 'cutOneWay'],
  time: ['heal', 'repair'],
};
const QUICK_MAX = 4;

/** Returns the common actions for a target. They need no input: each fault lasts until something ends it. */
export const quickActionsAt = (place: ActionTarget): readonly QuickName[] =>
  QUICK[place.what].filter((name) => applies(name, place)).slice(0, QUICK_MAX);

/** Returns the actions available for a target, with their fields. A link needs no field for the other endpoint. */
export const actionsAt = (place: ActionTarget): readonly Action[] =>
  ACTIONS.filter(({ name, on }) => on.includes(place.what) && applies(name, place)).map(({ name, label, fields }) => ({
    name,
    label,
    fields: place.what === 'link' ? fields.filter(({ kind }) => kind !== 'node') : fields,
  }));

/** Converts a chosen action into plan steps. Throws a one-line `ScenarioError` if a field is invalid. */
export const planStepsFor = (name: string, place: ActionTarget, values: ActionValues): readonly PlanEntry[] => {
  const row = ACTIONS.find((action) => action.name === name);
  if (row === undefined || !row.on.includes(place.what))
    throw new ScenarioError(said`${name} cannot be applied to a ${place.what}`);
  return [{ when: { atMicros: Math.max(0, Math.floor(place.at)) + 1 }, ...row.build(place, values) }];
};

const numberIn = (values: ActionValues, { name, min, max }: ActionField): number => {
  const text = (values[name] ?? '').trim();
  const value = Number(text);
  if (text === '' || !Number.isInteger(value) || value < min || value > max) {
    throw new ScenarioError(said`${name}: must be an integer from ${min} to ${max}`);
  }
  return value;
};

const sideOf = (values: ActionValues): readonly string[] => {
  const names = (values['side'] ?? '').split('\n').filter((name) => name !== '');
  if (names.length === 0) throw new ScenarioError(said`side: select at least one node`);
  return names;
};
