/**
 * Finds interchangeable faults, such as killing replica 1 and killing replica 2, so that only one of them has to be
 * run. Their targets must have the same role, configuration and placement, and the same relations to other processes.
 *
 * The method is colour refinement, a graph algorithm. Each process starts with a colour (a class number) that stands
 * for its definition and the faults that hit it. Processes of one colour are then given different colours if their
 * related processes differ in colour. This repeats until no more processes can be told apart.
 */
import { finalReadSlots } from '../../sim/world/client/work/keys.ts';
import { clusterRolesOf } from '../../sim/model/topology/clusterSetup.ts';
import { type ProcessSpec, type Topology, hostOf } from '../../sim/model/topology/topology.ts';
import { baselineScenario } from './caseScenario.ts';
import type { FaultCase } from './failures.ts';
import { replicationsOf } from './replications.ts';
import { allProcesses } from '../../sim/model/topology/proxies.ts';

/** The fault whose results are copied for an equivalent fault, such as killing replica 1 for killing replica 2. */
export interface Twin {
  readonly cell: FaultCase;
  /** Maps each process in the fault that was run to its counterpart in the interchangeable fault. */
  readonly names: ReadonlyMap<string, string>;
}

/** Maps each fault that is interchangeable with an earlier fault to the first fault of its group. */
export const twinsOf = (topology: Topology, faultCases: readonly FaultCase[]): ReadonlyMap<FaultCase, Twin> => {
  const colouring = new Colouring(topology);
  const firsts = new Map<string, { readonly cell: FaultCase; readonly order: readonly string[] }>();
  const twins = new Map<FaultCase, Twin>();
  for (const faultCase of faultCases) {
    const coloured = colouring.of(faultCase);
    const key = JSON.stringify([faultCase.failures.map(kindOf).sort(), coloured.map(({ colour }) => colour)]);
    const order = coloured.map(({ name }) => name);
    const first = firsts.get(key);
    if (first === undefined) firsts.set(key, { cell: faultCase, order });
    else
      twins.set(faultCase, {
        cell: first.cell,
        names: new Map(first.order.map((name, at) => [name, order[at] ?? name])),
      });
  }
  return twins;
};

const kindOf = ({ component, fault }: FaultCase['failures'][number]): string =>
  `${component.kind} ${component.isSharedHost === true} ${fault}`;

interface Vertex {
  readonly process: ProcessSpec;
  readonly definition: number;
  /** The indexes of related processes, each with the kind of its relation. */
  readonly edges: readonly (readonly [relation: string, to: number])[];
}

class Colouring {
  private readonly colours: Map<string, number> = new Map();
  private readonly vertices: readonly Vertex[];

  constructor(topology: Topology) {
    const processes = allProcesses(topology);
    const replications = replicationsOf(topology);
    const roles = clusterRoles(topology);
    const owners = ownersOfNames(topology);
    const definitions = processes.map((process) => definitionOf(topology, process, owners));
    const relationsOf = (from: ProcessSpec, to: ProcessSpec): readonly string[] => [
      ...(from.machine === to.machine ? ['machine'] : []),
      ...(hostOf(topology, from) === hostOf(topology, to) ? ['host'] : []),
      ...(replications.some(({ primary, replica }) => primary === from && replica === to) ? ['replica'] : []),
      ...(replications.some(({ primary, replica }) => primary === to && replica === from) ? ['primary'] : []),
    ];
    this.vertices = processes.map((process, index) => ({
      process,
      definition: this.colourOf([definitions[index]?.text, roles.get(process.name)]),
      edges: processes.flatMap((other, to) =>
        [
          ...(other === process ? [] : relationsOf(process, other)),
          ...(definitions[index]?.references.get(other.machine) ?? []),
        ].map((relation) => [relation, to] as const),
      ),
    }));
  }

  /**
   * Gives each process a class number (colour) that is equal for processes that this fault affects in the same way.
   * Returns the processes sorted by that number.
   */
  of({ failures }: FaultCase): readonly { readonly name: string; readonly colour: number }[] {
    const marks = ({ name, machine }: ProcessSpec): readonly string[] =>
      failures
        .flatMap((failure) => {
          const { kind, processes, machines, others } = failure.component;
          const isHit = kind === 'links' ? [...machines, ...others].includes(machine) : processes.includes(name);
          return isHit ? [kindOf(failure)] : [];
        })
        .sort();
    // Record which machines each cut link joins, so that cutting A-B and C-D differs from cutting A-C and B-D.
    const cuts = failures.map(({ component }) => component).filter(({ kind }) => kind === 'links');
    const isCut = (one: string, other: string): boolean =>
      cuts.some(({ machines, others }) => machines.includes(one) && others.includes(other));
    const edges = this.vertices.map(({ process: { machine }, edges: own }) => [
      ...own,
      ...(cuts.length === 0 ? [] : this.vertices).flatMap(({ process }, to) =>
        isCut(machine, process.machine) || isCut(process.machine, machine) ? [['cut', to] as const] : [],
      ),
    ]);
    let colours = this.vertices.map(({ process, definition }) => this.colourOf([definition, marks(process)]));
    for (let count = 0; count < new Set(colours).size;) {
      const before = colours;
      count = new Set(before).size;
      colours = edges.map((own, at) =>
        this.colourOf([before[at], own.map(([relation, to]) => `${relation} ${before[to]}`).sort()]),
      );
    }
    return this.vertices
      .map(({ process: { name } }, at) => ({ name, colour: colours[at] ?? 0, at }))
      .sort((left, right) => left.colour - right.colour || left.at - right.at);
  }

  private colourOf(description: unknown): number {
    const key = JSON.stringify(description);
    const colour = this.colours.get(key) ?? this.colours.size;
    this.colours.set(key, colour);
    return colour;
  }
}

/** Returns each cluster node's role. A primary that receives no writes cannot lose any, so it has a distinct role. */
const clusterRoles = (topology: Topology): ReadonlyMap<string, string> => {
  const slots = finalReadSlots(baselineScenario(topology).workload.clients);
  return new Map(
    clusterRolesOf(topology).map((part, index) => [
      topology.cluster?.create[index] ?? '',
      part.kind === 'replica'
        ? 'replica'
        : `primary ${part.slots.length > 0} ${part.slots.some(({ first, last }) => slots.some((slot) => first <= slot && slot <= last))}`,
    ]),
  );
};

/** Maps each name or address that identifies exactly one machine to that machine. */
const ownersOfNames = (topology: Topology): ReadonlyMap<string, string> => {
  const [machines, processes] = [topology.machines, allProcesses(topology)];
  const pairs = [
    ...machines.flatMap(({ name, address }) => [name, address].map((word) => [word, name] as const)),
    ...processes.flatMap(({ name, aliases, machine }) => [name, ...aliases].map((word) => [word, machine] as const)),
  ];
  const owners = new Map(pairs);
  for (const [word, machine] of pairs) if (owners.get(word) !== machine) owners.delete(word);
  return owners;
};

const WORD = /[\w.-]+/g;
const RUN_ID = /^[0-9a-f]{40}$/;

/**
 * Serialises a process and its machine without names or IDs, so that equivalent processes get the same `text`.
 * `references` lists, for each machine that the definition mentions, where it does so. The zone stays in the text,
 * because clients are not spread evenly over zones.
 */
const definitionOf = (
  { machines, processes, unplaced = [] }: Topology,
  { name: _name, origin: _origin, machine: own, port, ...process }: ProcessSpec,
  owners: ReadonlyMap<string, string>,
): { readonly text: string; readonly references: ReadonlyMap<string, readonly string[]> } => {
  const {
    name: _machine,
    address: _address,
    host: _host,
    ...machine
  } = machines.find(({ name }) => name === own) ?? {};
  const ports = new RegExp(`(?<!\\d)(?:${[port, ...processes.map((other) => other.port)].join('|')})(?!\\d)`, 'g');
  const references = new Map<string, string[]>();
  const anonymise = (value: unknown, place: string): string => {
    const named: string[] = [];
    const text = JSON.stringify(value).replace(WORD, (word) => {
      const owner = owners.get(word);
      if (owner !== undefined) named.push(owner);
      return owner !== undefined ? 'NAME' : RUN_ID.test(word) ? 'ID' : word;
    });
    // A start script may treat each name differently, so the order of the names matters.
    const isOrdered = place === 'entrypoint' && process.entrypoint?.script !== undefined;
    for (const [at, owner] of named.entries())
      references.set(owner, [...(references.get(owner) ?? []), `${owner === own} ${place}${isOrdered ? at : ''}`]);
    return text;
  };
  const { directives, ...rest } = process;
  const lines = directives.map(([directive = '', ...values]) => {
    const text = anonymise(values, referenceContext(directive, values));
    return `${directive} ${PORT_BEARING_DIRECTIVES.test(`${directive} ${values[0]}`) ? text.replace(ports, 'PORT') : text}`;
  });
  const fields = Object.entries(rest).map(([field, value]) => `${field} ${anonymise(value, field)}`);
  return { text: JSON.stringify([lines, fields, machine, unplaced.includes(own)]), references };
};

/**
 * Returns a label for how a directive refers to a machine, used to decide whether two machines are equivalent. HAProxy
 * `server` lines with equal options get the same label. Each `backup` line gets its own, because HAProxy uses only the
 * first backup server.
 */
const referenceContext = (directive: string, values: readonly string[]): string => {
  if (directive === 'server') return `server ${values.slice(values.includes('backup') ? 0 : 2).join(' ')}`;
  return directive === 'sentinel' ? `sentinel ${values[0]}` : directive;
};

/** Directives whose values may contain the server's own port, as a number or in a file name. */
const PORT_BEARING_DIRECTIVES = /^(?:sentinel announce-port|\S*(?:port|file|filename|dir|dirname|socket)) /;
