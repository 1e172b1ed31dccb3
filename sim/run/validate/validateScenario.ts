/**
 * Validates a scenario from a file, a link or a program before it runs, and enforces the limits on its size. The result
 * is rebuilt from the validated fields, so it contains no unchecked data.
 *
 * All problems are reported in one `ScenarioError`, each as `origin: path.of.the.field: message`.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { allOf, said } from '../../../engine/core/said.ts';
import { checkClientLocations } from './checkClientLocations.ts';
import { type WrittenLines, checkDirectives } from './checkDirectives.ts';
import { checkExpected } from '../checkExpected.ts';
import { operationsIn } from '../../world/client/rates.ts';
import { CLIENT_DEFAULTS, clientsFor, probesFor, zonesOf } from '../../world/client/defaultClients.ts';
import { hasField } from '../../base/schema/field.ts';
import { ENTRY } from './planFields.ts';
import { Problems, readingFile } from '../../base/schema/problems.ts';
import { type ReadContext, readField, readFields } from '../../base/schema/readField.ts';
import { SCENARIO, type WrittenScenario } from './scenarioFields.ts';
import { LOCATOR_FIELDS, type WrittenClientSpec, type WrittenLocator, type WrittenWorkload } from './workloadFields.ts';
import { NO_ENGINE_BUGS } from '../../world/machine/serverProgram.ts';
import type {
  ClientSpec,
  PlanEntry,
  ProbeSpec,
  ResolvedScenario,
  Scenario,
  WorkloadSpec,
} from '../../model/scenario.ts';
import { withDns } from '../../model/topology/dns.ts';
import { serviceLocator } from '../../model/topology/serviceLocator.ts';
import { withSize } from '../../model/topology/size.ts';
import type { Topology } from '../../model/topology/topology.ts';
import { World } from '../world.ts';

/** The maximum number of operations of all clients over the whole run. */
const OPERATIONS_MAX = 5_000_000;
/** The maximum total size of the values that a run writes, since the run keeps them all in memory. */
const VALUES_BYTES_MAX = 134_217_728;

/**
 * Validates a scenario parsed with `JSON.parse`. `origin` is the file name used in messages. Throws `ScenarioError` if
 * the scenario is invalid.
 */
export const validateScenario = (value: unknown, origin: string): Scenario =>
  inOrigin(origin, (problems) => read(value, { problems, isSaved: false }).scenario);

/** Validates the scenario of a saved run. A saved plan may have parameters that earlier releases ignored. */
export const validateSaved = (value: unknown, origin: string): Scenario =>
  inOrigin(origin, (problems) => read(value, { problems, isSaved: true }).scenario);

/**
 * Validates a user's scenario file. `deployed` is the topology of the deployment file that the scenario refers to, or
 * null if the scenario's topology is inline. `isAlone` means that the run includes only what the scenario defines, so a
 * plan target that the scenario does not define is an error.
 */
export const validateWritten = (
  value: unknown,
  origin: string,
  deployed: Topology | null,
  isAlone: boolean,
): ResolvedScenario =>
  inOrigin(origin, (problems) => {
    const { scenario, topology } = read(value, { problems, isSaved: false }, deployed);
    const { workload } = scenario;
    if (topology !== null && deployed === null)
      checkDirectives((value as { topology: { processes: WrittenLines[] } }).topology.processes, problems);
    if (topology !== null && workload !== undefined) {
      checkClientLocations({ topology, workload, plan: scenario.plan ?? [] }, problems);
      const { expects } = scenario;
      if (expects !== undefined) problems.during(() => checkExpected({ expects, workload, topology }));
      // The plan's targets are normally checked when the run is set up. A scenario with other problems is never set
      // up, so check its targets here to report all problems together.
      if (problems.count > 0 && isAlone)
        checkTargets({ ...scenario, topology, workload, plan: [], expects: { verdicts: {} } }, value, problems);
    }
    return { ...scenario, topology: topology as Topology };
  });

const inOrigin = <Kind>(origin: string, check: (problems: Problems) => Kind): Kind =>
  readingFile(origin, () => {
    const problems = new Problems();
    const result = check(problems);
    problems.throwAll();
    return result;
  });

interface ReadScenario {
  /** The scenario that was read. Fields may be missing if problems were reported. */
  readonly scenario: Scenario;
  readonly topology: Topology | null;
}

const read = (value: unknown, reading: ReadContext, deployed: Topology | null = null): ReadScenario => {
  const { problems } = reading;
  const { $schema: _, ...written } = readFields(SCENARIO, value, '', reading) as unknown as WrittenScenario;
  const given = written.topology;
  const topology =
    given === undefined || 'file' in given ? deployed && withSize(withDns(deployed, given?.dns), given?.size) : given;
  // Whether the topology or workload failed validation. If so, `readFields` has reported and omitted that field.
  const isUnread = (name: 'topology' | 'workload'): boolean =>
    written[name] === undefined && (name === 'topology' || hasField(value, name));
  const workload =
    isUnread('topology') || isUnread('workload') ? undefined : workloadOf(written.workload ?? {}, topology, problems);
  if (workload !== undefined && written.durationMs !== undefined)
    checkWorkloadLimits(workload, written.durationMs, problems);
  return { scenario: { ...written, workload } as Scenario, topology };
};

/**
 * Fills in the workload's defaults from the topology, which is null if its file has not been loaded. Returns undefined
 * after reporting a problem.
 */
const workloadOf = (
  { clients, probes, apps = [], outside }: WrittenWorkload,
  topology: Topology | null,
  problems: Problems,
): WorkloadSpec | undefined => {
  const before = problems.count;
  const defaults =
    clients !== undefined && probes !== undefined
      ? null
      : defaultWorkload(topology, clients === undefined ? 'workload.clients' : 'workload.probes', problems);
  const zone = topology?.machines[0]?.zone ?? CLIENT_DEFAULTS.zone;
  const whole = <Spec extends ClientSpec | ProbeSpec>(
    specs: readonly WrittenClientSpec<Spec>[],
    part: 'clients' | 'probes',
  ): readonly Spec[] =>
    specs.map(
      (spec, index) =>
        ({
          ...spec,
          zone: spec.zone ?? zone,
          ...defaultLocator(spec, topology, `workload.${part}[${index}]`, problems),
        }) as unknown as Spec,
    );
  const workload: WorkloadSpec = {
    clients: clients === undefined ? (defaults?.clients ?? []) : whole<ClientSpec>(clients, 'clients'),
    probes: probes === undefined ? (defaults?.probes ?? []) : whole<ProbeSpec>(probes, 'probes'),
    ...(apps.length === 0 ? {} : { apps }),
    ...(outside === undefined ? {} : { outside }),
  };
  return problems.count > before ? undefined : workload;
};

const defaultWorkload = (topology: Topology | null, part: string, problems: Problems): WorkloadSpec | null => {
  let defaults: WorkloadSpec | null = null;
  if (topology === null)
    problems.add('workload', said`must specify clients and probes if the deployment file has not been loaded`);
  else {
    try {
      const zones = zonesOf(topology);
      defaults =
        part === 'workload.clients' ? clientsFor(topology, zones) : { clients: [], probes: probesFor(topology, zones) };
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      problems.add(part, said`is missing and cannot be inferred from the deployment: ${error.said}`);
    }
  }
  return defaults;
};

/** Returns default connection settings for a client that specifies none: those of the deployment's only service. */
const defaultLocator = (
  client: WrittenLocator,
  topology: Topology | null,
  path: string,
  problems: Problems,
): WrittenLocator => {
  if (LOCATOR_FIELDS.some((way) => client[way] !== undefined)) return {};
  const way = topology === null ? null : serviceLocator(topology);
  if (way === null) problems.add(`${path}.server`, said`is missing, and so are ${allOf(LOCATOR_FIELDS.slice(1))}`);
  else if (way instanceof ScenarioError)
    problems.add(`${path}.server`, said`is missing and cannot be inferred from the deployment: ${way.said}`);
  else if ('readsFrom' in client && way.sentinel === undefined)
    problems.add(`${path}.readsFrom`, said`requires sentinel, which provides the list of replicas`);
  else if ('like' in client && way.cluster !== undefined)
    problems.add(`${path}.like`, said`applies only to clients that use server or sentinel, not ${'cluster'}`);
  else return way;
  return {};
};

/** Checks the clients' start and rate-change times, and the limits on total operations and bytes written. */
const checkWorkloadLimits = ({ clients, outside }: WorkloadSpec, durationMs: number, problems: Problems): void => {
  for (const [index, { fromMs = 0, rates = [] }] of clients.entries()) {
    const times = [
      ['fromMs', fromMs] as const,
      ...rates.map(({ atMs }, place) => [`rates[${place}].atMs`, atMs] as const),
    ];
    for (const [field, ms] of times) {
      // An interactive run has no fixed duration: its user ends it.
      if (ms >= durationMs && outside === undefined)
        problems.add(
          `workload.clients[${index}].${field}`,
          said`must be before the end of the run, which lasts ${durationMs} ms`,
        );
    }
  }
  const operations = (client: ClientSpec): number =>
    Math.max(operationsIn(client, durationMs), client.thinkMs === undefined ? 0 : durationMs / client.thinkMs);
  const sum = (of: (client: ClientSpec) => number): number => clients.reduce((total, client) => total + of(client), 0);
  if (sum(operations) > OPERATIONS_MAX)
    problems.add('workload.clients', said`request more than ${OPERATIONS_MAX} operations in ${durationMs} ms`);
  if (sum((client) => operations(client) * (client.valueBytes ?? 0)) > VALUES_BYTES_MAX) {
    problems.add('workload.clients', said`write more than ${VALUES_BYTES_MAX} bytes of values in ${durationMs} ms`);
  }
};

/** Reports targets that cannot match anything in the deployment, in plan steps that are otherwise valid. */
const checkTargets = (scenario: ResolvedScenario, value: unknown, problems: Problems): void => {
  const { plan } = value as { readonly plan?: unknown };
  if (!Array.isArray(plan)) return;
  problems.during(() => {
    const world = new World(scenario, 1, NO_ENGINE_BUGS, null);
    for (const [ordinal, entry] of plan.entries()) {
      const form = new Problems();
      const found = readField(ENTRY, entry, '', { problems: form, isSaved: false });
      if (form.count === 0) world.plan.check(found as PlanEntry, `plan[${ordinal}]`, problems);
    }
  });
};
