/** The OpenAPI description of the control API. `openapi.json` in the package is a copy of it. */
import { LIVE_EVENTS } from '../../../sim/run/live/liveEvents.ts';
import type { ObjectField, SchemaFields } from '../../../sim/base/schema/field.ts';
import { record } from '../../../sim/base/schema/stored.ts';
import { type Schema, schemaOf } from '../../../sim/run/validate/jsonSchema.ts';
import { ENTRY } from '../../../sim/run/validate/planFields.ts';
import { type ControlRoute, ROUTES } from './routes.ts';
import { LIVE_OUTAGES } from './roundRequests.ts';

const ref = (name: string): Schema => ({ $ref: `#/components/schemas/${name}` });
const typed = (type: string | readonly string[], description: string): Schema => ({ type, description });
const listOf = (items: Schema): Schema => ({ type: 'array', items });
const texts = (description: string): Schema => ({
  type: 'object',
  additionalProperties: { type: 'string' },
  description,
});
/** Builds an object schema with these required properties. It allows others, since later versions may add fields. */
const having = (properties: Readonly<Record<string, Schema>>): Schema => ({
  type: 'object',
  required: Object.keys(properties),
  properties,
});
const json = (description: string, schema: Schema): Schema => ({
  description,
  content: { 'application/json': { schema } },
});

const REPLIES: Readonly<Record<ControlRoute['returns'] | 'Event' | 'Server' | 'OutageRow' | 'Error', Schema>> = {
  State: having({
    nowMs: typed('integer', 'simulated time since the servers first started'),
    isHealthy: typed('boolean', 'whether all servers run, replicas are in sync, sentinels agree, and writes succeed'),
    servers: listOf(ref('Server')),
    clients: listOf(
      having({
        name: typed('string', 'the name of the outside client, for partitions'),
        env: texts('the variables that locate Redis for this client'),
        addresses: texts('the address of each server for this client, by name'),
      }),
    ),
    faults: listOf(ref('Injection')),
    armed: { ...listOf(ref('Injection')), description: 'the steps `atCommand` that still wait for their commands' },
    lastEvent: typed('integer', 'the id of the latest event'),
    untrackedFromMs: typed(['number', 'null'], 'when the recording reached its limit'),
  }),
  Server: having({
    name: { type: 'string' },
    kind: { enum: ['redis', 'sentinel', 'proxy'] },
    zone: { type: 'string' },
    state: { enum: ['running', 'paused', 'down', 'off'], description: '`off`: its machine has no power' },
    role: { enum: ['primary', 'replica', null] },
    primary: typed(['string', 'null'], 'the server that it replicates from, or that a sentinel reports'),
    offset: typed(['integer', 'null'], 'its position in the replication stream'),
    isInSync: typed(['boolean', 'null'], 'whether a replica is connected and at most a second behind'),
  }),
  Event: having({
    id: { type: 'integer' },
    atMs: typed('number', 'simulated time'),
    type: { oneOf: Object.entries(LIVE_EVENTS).map(([name, description]) => ({ const: name, description })) },
    node: typed(['string', 'null'], 'the server that it is about'),
    text: { type: 'string' },
  }),
  Events: having({ events: listOf(ref('Event')) }),
  Waited: having({ event: { oneOf: [ref('Event'), typed('null', 'after waiting for `healthy`')] } }),
  Injection: having({
    entry: typed('object', 'the step as it stands in the plan'),
    atMs: typed(['number', 'null'], 'simulated time; null while a step `atCommand` waits for its command'),
    resolved: typed(['string', 'null'], 'the names that the target matched; null like `atMs`'),
    outcome: typed('string', 'what happened'),
  }),
  Report: {
    ...having({
      outcome: typed('object', 'data loss, downtime and the summary'),
      downtime: typed('object', 'the downtime that `rto` bounds: a duration, never, or not measured'),
      number: typed('integer', 'identifies the report for `/judge`'),
      text: typed('string', 'the account of the run, for people'),
      ledger: typed('object', 'the fate of each write'),
    }),
    description: 'The report of `run --json`.',
  },
  Judgement: having({
    ok: typed('boolean', 'whether the requirements are met'),
    line: typed('string', 'the verdict, for people'),
    reasons: listOf(having({ text: typed('string', 'why they are not met') })),
  }),
  RoundBegun: having({
    fault: {
      oneOf: [
        having({
          kind: typed('string', 'the fault, such as `replyLost`'),
          pattern: typed('string', 'the pattern of its command'),
          client: typed('string', 'the outside client that sends it'),
          nth: typed('integer', 'which match of the pattern it is'),
          forMs: typed(['integer', 'null'], 'the length of a delay, or how long the server is full'),
          text: typed('string', 'the fault, for people'),
          coveredBy: listOf(typed('integer', 'the index of an entry of `accept` that covers the fault')),
          at: typed('string', 'the narrowest `at` that covers it'),
          atAnyId: typed('string', 'the same with `*` for the IDs in its key'),
          script: typed(['string', 'null'], 'the `script` that tells it from the other scripts at `at`'),
          shortestMs: typed(['integer', 'null'], 'the shortest length with which its kind is tried'),
        }),
        {
          ...having({
            kind: { enum: LIVE_OUTAGES },
            forMs: typed(['integer', 'null'], 'the length of a restart'),
            text: typed('string', 'the outage, for people'),
            coveredBy: listOf(typed('integer', 'the index of an entry of `accept` that covers the outage')),
          }),
          description: 'an outage, only if `kinds` names it',
        },
        typed('null', 'in a round without a fault'),
      ],
    },
  }),
  RoundEnded: having({
    faults: typed('integer', 'the number of faults in the sweep'),
    outages: typed('integer', 'how many of these faults are outages, which come last'),
    digests: listOf(
      typed(
        'string',
        'identifies a fault by what it hits, also after an edit of the code; in the order of the numbers',
      ),
    ),
    summary: typed('string', 'what the sweep tries and leaves out, for people'),
    reaction: typed('string', 'what the client did after the fault, for people; empty if nothing is known'),
    applies: typed(
      'boolean',
      'false if the deployment did not do what the fault needs, or no client could feel it, so that the round shows nothing',
    ),
    whyNot: typed(['string', 'null'], 'why the round does not apply, for people'),
    isUnfelt: typed('boolean', 'whether the outage was left out because no client was connected'),
    remark: typed('string', 'says what the outage may have missed, for people; otherwise empty'),
    notTried: listOf(typed('string', 'something that the sweep or this round has not tried, for people')),
    notJudged: listOf(typed('string', 'something that the sweep cannot judge, for people')),
    python: listOf(typed('string', "a line that repeats the round's outage with the pytest fixture")),
    hasErrorReply: typed('boolean', 'whether a command of the round got an error other than NOSCRIPT or a redirection'),
  }),
  RoundChecked: having({
    hang: typed(['string', 'null'], 'the command whose connection had to be closed, for people'),
    unrecovered: typed(['string', 'null'], 'the first of the `problems`'),
    problems: listOf(typed('string', 'something that has stayed broken, for people; none without `recovery`')),
    slow: typed(['string', 'null'], 'says that the tested code took too long under `down` or `frozen`, for people'),
    rows: { ...listOf(ref('OutageRow')), description: 'the outages that the sweep has checked so far' },
    table: listOf(typed('string', 'a line of the table of these rows, for people')),
  }),
  OutageRow: {
    type: 'object',
    required: ['fault', 'name', 'got', 'waitedMs'],
    properties: {
      fault: { enum: LIVE_OUTAGES },
      name: typed('string', 'the outage, for people'),
      got: { enum: ['result', 'error'], description: 'how the tested code has ended' },
      error: typed('string', 'the start of the `error` of `/sweep/end`'),
      waitedMs: typed('integer', 'the real time that the tested code has taken'),
      hasRecovered: typed('boolean', 'whether the clients have worked again; absent if that was not judged'),
      workedAgainMs: typed('integer', 'how long after the outage that was, at most'),
    },
  },
  MissingCommands: having({
    commands: listOf(
      having({
        name: typed('string', 'the command in upper case, with its subcommand'),
        text: typed('string', 'the failure and its remedy, for users of the pytest fixture'),
      }),
    ),
  }),
  Nothing: { type: 'object' },
  Saved: {
    ...having({ seed: { type: 'integer' }, traceHash: { type: 'string' }, scenario: { type: 'object' } }),
    description: 'What `--save` writes.',
  },
  Recording: having({
    run: typed('integer', 'the number of resets so far'),
    start: typed(['object', 'null'], 'the `scenario` and `seed` of the run; null if the request named this run'),
    increment: typed(
      ['object', 'null'],
      'the `steps` and the `arrivals` of each client up to `untilMicros`, and the `traceHash` there if nothing more is waiting; null once the recording has reached its limit',
    ),
  }),
  Error: having({ error: { type: 'string' } }),
};

const { when: _when, mayMiss: _mayMiss, ...STEP_FIELDS } = ENTRY.fields;

/**
 * Returns a field's JSON Schema with its `$defs` inlined, since references would resolve against the OpenAPI document.
 */
const inlined = (field: ObjectField): Schema => {
  const { $schema: _dialect, title: _title, $defs, ...root } = schemaOf(field);
  const resolve = (_: string, value: unknown): unknown => {
    const { $ref, ...rest } = Object(value) as Schema;
    return typeof $ref === 'string'
      ? { ...(($defs as Schema)[$ref.replace('#/$defs/', '')] as Schema), ...rest }
      : value;
  };
  return JSON.parse(JSON.stringify(root, resolve)) as Schema;
};

const requestOf = (method: ControlRoute['method'], takes: SchemaFields | 'step'): Schema => {
  const schema = inlined(takes === 'step' ? { ...ENTRY, fields: STEP_FIELDS } : record({}, takes));
  const properties = Object.entries(schema['properties'] as Schema);
  if (properties.length === 0) return {};
  return method === 'GET'
    ? { parameters: properties.map(([name, one]) => ({ name, in: 'query', schema: one })) }
    : { requestBody: { required: 'required' in schema, content: { 'application/json': { schema } } } };
};

export const openApi = (): Schema => ({
  openapi: '3.1.0',
  info: {
    title: 'Faultline control API',
    version: '1',
    license: { name: 'MIT', identifier: 'MIT' },
    description:
      'Controls a deployment of the `up` command. Append the paths to FAULTLINE_URL, which contains the token.',
  },
  servers: [
    { url: 'http://127.0.0.1:{port}/{token}', variables: { port: { default: '0' }, token: { default: 'TOKEN' } } },
  ],
  // The token is part of the server's URL, which no security scheme can express.
  security: [],
  paths: Object.fromEntries(
    ROUTES.map(({ method, path, summary, takes, returns }) => [
      path,
      {
        [method.toLowerCase()]: {
          operationId: path.slice(1),
          summary,
          ...requestOf(method, takes),
          responses: {
            200: json('Done', ref(returns)),
            400: json('The request is invalid', ref('Error')),
            401: json('The token is missing or wrong', ref('Error')),
            403: json('The Host or Origin header is foreign', ref('Error')),
            409: json('The target matches nothing, the wait timed out, or there is no recording', ref('Error')),
          },
        },
      },
    ]),
  ),
  components: { schemas: REPLIES },
});
