/** The schema of a plan: the time, kind, target and duration of each step. */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { VERSION_NAMES } from '../../engine/index.ts';
import { checkForm } from '../fault/checkEntry.ts';
import { EVENT_NAMES } from '../fault/eventPatterns.ts';
import { CHAOS_BOUNDS } from '../fault/generate/bounds.ts';
import { CHAOS_KINDS } from '../fault/generate/chaosKinds.ts';
import { KINDS, type KindRow } from '../fault/kinds.ts';
import { type PlanValue, WORDS_MAX, flag, name, target, text, whole } from '../schema/parameters.ts';
import { unknownName } from '../text/nearest.ts';
import type { EventPattern, PlanEntry, PlanGenerator, PlanTime, ServerCommand } from '../scenario.ts';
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
} from '../schema/field.ts';
import { TEXT, listOf, record } from '../schema/stored.ts';
import { readAs } from '../schema/readField.ts';
import { NODE_STATES } from '../fault/nodeStates.ts';
import { GENERATOR_VERSION } from '../fault/random/generatorVersion.ts';
import { COMMANDS } from './workloadFields.ts';

export const PLAN_ENTRIES_MAX = 1000;
/** The upper limit of times and durations in a scenario: one simulated day. */
export const DURATION_MS_MAX = 86_400_000;
const PARAMETERS_MAX = 16;
const PATTERN_FIELDS_MAX = 16;
const OCCURRENCES_MAX = 1_000_000;

export const PATTERN: ObjectField = object<EventPattern>('Event', 'an event in a process, matched by kind and fields', {
  kind: needed({ ...text('what occurred', EVENT_NAMES), isLookedUp: true }),
  node: name('the process in which it occurs (default: any)'),
  fields: map('field values that the event must have, as strings', PATTERN_FIELDS_MAX, text('the value')),
});

type Form<Name extends string> = Extract<PlanTime, { readonly [Key in Name]: unknown }>;

const AT_MS: ObjectField = object<Exclude<Form<'atMs'>, Form<'waitsFor'>>>('AtMs', 'a fixed time in the run', {
  atMs: needed(whole('ms', 'time since the start of the run', { max: DURATION_MS_MAX })),
  jitterMs: whole('ms', 'the seed delays the step by up to this much; such steps move together (default: 0)', {
    max: DURATION_MS_MAX,
  }),
});
const AT_MICROS: ObjectField = object<Form<'atMicros'>>('AtMicros', 'a fixed time in the run, in microseconds', {
  atMicros: needed(whole('µs', 'time since the start of the run', { max: DURATION_MS_MAX * 1000 })),
});
const AFTER: ObjectField = object<Form<'after'>>('AfterEvent', 'a time relative to an event', {
  after: needed(PATTERN),
  nth: whole('', 'which occurrence of the event (default: the first)', { min: 1, max: OCCURRENCES_MAX }),
  delayMs: whole('ms', 'delay between the event and the step', { max: DURATION_MS_MAX }),
});

const STATES_TEXT = Object.entries(NODE_STATES).map(([state, { says }]) => `\`${state}\` ${says}`);
const IN_STATE: ObjectField = object<Form<'waitsFor'>>('InState', 'the first time at which a node is in a state', {
  atMs: needed(whole('ms', 'when the step begins to wait', { max: DURATION_MS_MAX })),
  waitsFor: needed(text(`the state: ${STATES_TEXT.join('; ')}`, Object.keys(NODE_STATES))),
  delayMs: whole('ms', 'delay between reaching the state and the step', { max: DURATION_MS_MAX }),
});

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
    fields: isEmpty ? {} : { with: object<Record<string, PlanValue>>('With', "the step's parameters", fields) },
  };
};

export const ENTRY: ObjectField = object<PlanEntry>(
  'PlanEntry',
  'a step of the plan: a fault or an action',
  {
    when: needed(WHEN),
    do: needed({
      ...text(
        'the fault or action',
        KINDS.map((kind) => kind.name),
      ),
      isLookedUp: true,
    }),
    target: target('the target: a process, a machine, or a role that is resolved when the step runs'),
    forMs: whole('ms', 'how long a fault lasts (default: until another step ends it or the plan ends)', {
      min: 1,
      max: DURATION_MS_MAX,
    }),
    with: map(
      "the step's parameters",
      PARAMETERS_MAX,
      generated('a value', (value, path) => readValue(value, path)),
    ),
    mayMiss: flag('do not fail the run if the step matches no target, is rejected, or is interrupted by another step'),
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
  'a write command that a server has described',
  {
    name: needed(text('its name, in upper case')),
    keyType: needed(name('the placeholder of its keys, or `key` if it works on every type')),
    adds: needed(flag('whether it can add data')),
    isPreferred: flag("give half of the search to such commands, as to those of the user's modules"),
    forms: needed({ ...COMMANDS, min: 0, says: "ways to call it, written as a client's `commands`" }),
  },
);

const GENERATOR: ObjectField = object<PlanGenerator>(
  'Chaos',
  'a random plan, generated from each seed',
  {
    generate: needed(
      text('`chaos` draws the plan; `random` also draws the deployment, its settings and the clients', [
        'chaos',
        'random',
      ]),
    ),
    generatorVersion: whole('', 'for `random`: its version; each keeps drawing the same runs (default: 1)', {
      min: 1,
      max: GENERATOR_VERSION,
    }),
    serverCommands: list(
      'for `random` from version 2: the write commands of the servers (default: those that the binaries describe)',
      SERVER_COMMANDS_MAX,
      SERVER_COMMAND,
    ),
    versions: list(
      'for `random`: servers start as the first, and may be upgraded to the others',
      VERSION_NAMES.length,
      text('a version', VERSION_NAMES),
      1,
    ),
    commands: { ...COMMANDS, says: "for `random`: further commands for its clients, written as a client's `commands`" },
    kinds: list('the kinds to choose from (default: all that apply to this deployment)', CHAOS_KINDS.length, {
      ...text('a fault or an action', CHAOS_KINDS),
      isLookedUp: true,
    }),
    apps: list(
      'the application instances that faults aim at besides the servers (default: all that the run loads)',
      PLAN_ENTRIES_MAX,
      name('an instance'),
    ),
    entriesMax: whole('entries', 'the maximum number of steps in a plan (default: 14, and 20 for `random`)', {
      max: CHAOS_BOUNDS.entriesMax,
    }),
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
  either('the faults and actions applied to the deployment', [ENTRIES, GENERATOR], (value) =>
    Array.isArray(value) || !hasField(value, 'generate') ? ENTRIES : GENERATOR,
  ),
);
