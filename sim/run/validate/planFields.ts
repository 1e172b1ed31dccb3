/** The schema of a plan: the time, kind, target and duration of each step. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { VERSION_NAMES } from '../../../engine/index.ts';
import { checkForm } from '../../fault/checkEntry.ts';
import { EVENT_NAMES } from '../../fault/eventPatterns.ts';
import { CHAOS_BOUNDS } from '../../fault/generate/bounds.ts';
import { CHAOS_KINDS } from '../../fault/generate/chaosKinds.ts';
import { KINDS, type KindRow } from '../../fault/kinds.ts';
import { type PlanValue, WORDS_MAX, flag, name, target, text, whole } from '../../base/schema/parameters.ts';
import { unknownName } from '../../base/text/nearest.ts';
import {
  DURATION_MS_MAX,
  type EventPattern,
  type PlanEntry,
  type PlanGenerator,
  type PlanTime,
  type ServerCommand,
} from '../../model/scenario.ts';
import {
  type EitherField,
  type Field,
  type ObjectField,
  type Variant,
  either,
  generated,
  hasField,
  list,
  map,
  needed,
  object,
  or,
} from '../../base/schema/field.ts';
import { TEXT, listOf, record } from '../../base/schema/stored.ts';
import { readAs } from '../../base/schema/readField.ts';
import { NODE_STATES } from '../../fault/nodeStates.ts';
import { GENERATOR_VERSION } from '../../fault/random/generatorVersion.ts';
import { COMMANDS } from './workloadFields.ts';

export const PLAN_ENTRIES_MAX = 1000;
const PARAMETERS_MAX = 16;
const PATTERN_FIELDS_MAX = 16;
const OCCURRENCES_MAX = 1_000_000;

export const PATTERN: ObjectField = object<EventPattern>('Event', 'an event in a process, matched by kind and fields', {
  kind: needed({
    ...text(
      'the kind of event to match: `failover` for a completed Sentinel failover or a won cluster election, or a `note.*` event from the scenario reference',
      EVENT_NAMES,
    ),
    isLookedUp: true,
  }),
  node: name('the name of the process in which the event must occur (default: any process)'),
  fields: map(
    "the values that the event's fields must have, keyed by field name and compared as strings",
    PATTERN_FIELDS_MAX,
    text('the value that this field of the event must have'),
  ),
});

type Form<Name extends string> = Extract<PlanTime, { readonly [Key in Name]: unknown }>;

const AT_MS: ObjectField = object<Exclude<Form<'atMs'>, Form<'waitsFor'>>>('AtMs', 'a fixed time in the run', {
  atMs: needed(whole('ms', 'when the step runs, in ms since the start of the run', { max: DURATION_MS_MAX })),
  jitterMs: whole(
    'ms',
    'the maximum random delay that is added to `atMs`; in one run, every step is delayed by the same fraction of its own `jitterMs` (default: 0)',
    { max: DURATION_MS_MAX },
  ),
  afterSyncs: flag(
    'whether the time in which servers have loaded or synced a declared dataset is added to `atMs`, so that the step waits for them (default: false)',
  ),
});
const AT_MICROS: ObjectField = object<Form<'atMicros'>>('AtMicros', 'a fixed time in the run, in microseconds', {
  atMicros: needed(
    whole('µs', 'when the step runs, in microseconds since the start of the run', { max: DURATION_MS_MAX * 1000 }),
  ),
});
const AFTER: ObjectField = object<Form<'after'>>('AfterEvent', 'a time relative to an event', {
  after: needed({ ...PATTERN, says: 'the event that the step waits for' }),
  nth: whole('', 'which occurrence of the event triggers the step, counted from 1 (default: the first)', {
    min: 1,
    max: OCCURRENCES_MAX,
  }),
  delayMs: whole('ms', 'the delay between the event and the step', { max: DURATION_MS_MAX }),
});

const STATES_TEXT = Object.entries(NODE_STATES).map(([state, { says }]) => `With \`${state}\`, the node ${says}`);
const IN_STATE: ObjectField = object<Form<'waitsFor'>>(
  'InState',
  'the first time, from `atMs` on, at which any node is in a given state',
  {
    atMs: needed(
      whole('ms', 'when the step starts to wait for the state, in ms since the start of the run', {
        max: DURATION_MS_MAX,
      }),
    ),
    waitsFor: needed(
      text(`the node state that the step waits for. ${STATES_TEXT.join('. ')}`, Object.keys(NODE_STATES)),
    ),
    delayMs: whole('ms', 'the delay between a node reaching the state and the step', { max: DURATION_MS_MAX }),
  },
);

const WHEN: EitherField = either('when the step runs', [AT_MS, AFTER, IN_STATE, AT_MICROS], (value) => {
  if (hasField(value, 'waitsFor')) return IN_STATE;
  if (hasField(value, 'atMs')) return AT_MS;
  return hasField(value, 'atMicros') ? AT_MICROS : AFTER;
});

const variantOf = ({ name: kind, says, needsTarget, isOver, parameters, takes }: KindRow): Variant => {
  const fields = Object.fromEntries(
    Object.entries(takes).map(([one, taken]): [string, Field] => [
      one,
      parameters.includes(one) ? needed(taken) : taken,
    ]),
  );
  const isEmpty = Object.keys(takes).length === 0;
  return {
    name: kind,
    says,
    needs: [...(needsTarget ? ['target'] : []), ...(parameters.length === 0 ? [] : ['with'])],
    refuses: [...(isOver === null ? [] : ['forMs']), ...(isEmpty ? ['with'] : [])],
    fields: isEmpty
      ? {}
      : { with: object<Record<string, PlanValue>>('With', 'the parameters of the fault or action', fields) },
  };
};

export const ENTRY: ObjectField = object<PlanEntry>(
  'PlanEntry',
  'a step of the plan: a fault or an action',
  {
    when: needed(WHEN),
    do: needed({
      ...text(
        'the fault to inject or the action to perform',
        KINDS.map((kind) => kind.name),
      ),
      isLookedUp: true,
    }),
    target: target(
      'what the step acts on: a process name, a machine name, or a role such as `the primary`, which is resolved when the step runs',
    ),
    forMs: whole('ms', 'how long a fault lasts (default: until another step ends it or the plan ends)', {
      min: 1,
      max: DURATION_MS_MAX,
    }),
    with: map(
      'the parameters of the fault or action',
      PARAMETERS_MAX,
      generated('a value', (value, path) => readValue(value, path)),
    ),
    mayMiss: flag(
      'whether the run may still pass if the step matches no target, is rejected, or is interrupted by another step',
    ),
  },
  (entry, { path, problems, isSaved }) => {
    if (!isSaved) checkForm(entry, path, problems);
    const { mayMiss, ...rest } = entry;
    return mayMiss ? entry : rest;
  },
  { by: 'do', rows: KINDS.map(variantOf) },
);

const ID_OF = record({ idOf: TEXT });
/** A list of strings. Only the arguments of a command may also include `{ idOf }` objects. */
const WORDS = listOf(
  either('', [TEXT, ID_OF], (word) => (typeof word === 'object' ? ID_OF : TEXT)),
  WORDS_MAX,
);
const GROUPS = listOf(listOf(TEXT, WORDS_MAX), WORDS_MAX);

/** Reads a step's parameter without regard to the kind of step, checking only its shape and size. */
const readValue = (value: unknown, path: string): PlanValue => {
  if (typeof value === 'boolean') return value;
  if (typeof value === 'number') {
    if (!Number.isFinite(value)) throw new ScenarioError(said`${path}: must be a finite number`);
    return value;
  }
  return readAs(
    !Array.isArray(value) ? TEXT : value.every((item) => Array.isArray(item)) ? GROUPS : WORDS,
    value,
    path,
  );
};

const SERVER_COMMANDS_MAX = 10_000;
const SERVER_COMMAND: ObjectField = object<ServerCommand>(
  'ServerCommand',
  'a write command that a real server has described, from which the `random` generator builds workloads',
  {
    name: needed(text("the command's name in upper case, such as `HSET` or `XGROUP CREATE`")),
    keyType: needed(
      name(
        'the type of key that the command works on, named like its placeholder in `forms`, such as `hash`; `key` means every type',
      ),
    ),
    adds: needed(flag('whether the command can add data')),
    isPreferred: flag(
      'whether the `random` generator favours the command, as it does the commands of your Redis modules; half of the time, the generator picks the key type to test from the favoured commands only',
    ),
    forms: needed({
      ...COMMANDS,
      min: 0,
      says: "the ways to call the command, in the syntax of a client's `commands`",
    }),
  },
);

const GENERATOR: ObjectField = object<PlanGenerator>(
  'Chaos',
  'a random plan, generated from each seed',
  {
    generate: needed(
      text(
        'the generator to use: `chaos` generates only the plan; `random` also generates the deployment, its settings and the clients',
        ['chaos', 'random'],
      ),
    ),
    generatorVersion: whole(
      '',
      'the version of the `random` generator; a given version always generates the same run from the same seed (default: 2)',
      { min: 1, max: GENERATOR_VERSION },
    ),
    serverCommands: list(
      'the write commands from which the `random` generator builds workloads, from `generatorVersion` 2 on (default: the commands that the real server binaries describe)',
      SERVER_COMMANDS_MAX,
      SERVER_COMMAND,
    ),
    versions: list(
      'the Redis or Valkey versions for the `random` generator: servers start with the first version, and the plan may upgrade them to the others',
      VERSION_NAMES.length,
      text('a version', VERSION_NAMES),
      1,
    ),
    commands: {
      ...COMMANDS,
      says: "additional commands for the clients that the `random` generator creates, in the syntax of a client's `commands`",
    },
    kinds: list(
      'the kinds of faults and actions that the generator chooses from (default: all that apply to this deployment)',
      CHAOS_KINDS.length,
      { ...text('a fault or an action', CHAOS_KINDS), isLookedUp: true },
    ),
    apps: list(
      'the names of the application instances that faults may target in addition to the servers (default: all instances in the run)',
      PLAN_ENTRIES_MAX,
      name("an application instance's name"),
    ),
    entriesMax: whole(
      'entries',
      'the maximum number of steps in a generated plan (default: 14 for `chaos`, 20 for `random`)',
      { max: CHAOS_BOUNDS.entriesMax },
    ),
  },
  (generator, { reject }) => {
    for (const [index, kind] of (generator.kinds ?? []).entries()) {
      if (!CHAOS_KINDS.includes(kind)) reject(`kinds[${index}]`, unknownName(said`chaos kind`, kind, CHAOS_KINDS));
    }
    for (const field of ['generatorVersion', 'serverCommands', 'versions', 'commands'] as const)
      if (generator.generate !== 'random' && field in generator)
        reject(field, said`applies only to the generator random`);
    return generator;
  },
);

const ENTRIES: Field = list('the steps, in any order', PLAN_ENTRIES_MAX, ENTRY);

export const PLAN: EitherField = or(
  [],
  either(
    'the faults and actions applied to the deployment: a list of steps, or a generator of random plans',
    [ENTRIES, GENERATOR],
    (value) => (Array.isArray(value) || !hasField(value, 'generate') ? ENTRIES : GENERATOR),
  ),
);
