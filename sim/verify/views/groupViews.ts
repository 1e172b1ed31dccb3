/** The groups of servers that a run judges separately, with what is known about their members. Most runs have one. */
import type { ProbeRecord } from '../../world/client/probe.ts';
import { type ServerGroup, isClientOf, probedGroupsOf } from '../../model/topology/serverGroups.ts';
import type { Locator } from '../../model/topology/serviceLocator.ts';
import type { Topology } from '../../model/topology/topology.ts';
import type { NodeView } from './nodeView.ts';
import type { SentinelView } from './sentinelView.ts';

export interface GroupMembers {
  /** The data nodes, sorted by name, as are `sentinels`. */
  readonly views: readonly NodeView[];
  readonly sentinels: readonly SentinelView[];
  readonly probes: readonly ProbeRecord[];
}

export interface GroupView extends ServerGroup, GroupMembers {}

export class GroupViews {
  /** The main group comes first. */
  readonly all: readonly GroupView[];
  /** The group that roles refer to. It also has the nodes and clients that belong to no other. */
  readonly main: GroupView;
  private readonly byNode: ReadonlyMap<string, GroupView>;

  constructor(topology: Topology, { views, sentinels, probes }: GroupMembers) {
    const specs = probes.map(({ spec }) => spec);
    const [first, ...rest] = probedGroupsOf(topology, specs);
    const has = (group: ServerGroup, { name }: NodeView | SentinelView): boolean =>
      group.topology.processes.some((process) => process.name === name);
    const others = rest.map((group) => ({
      ...group,
      views: views.filter((view) => has(group, view)),
      sentinels: sentinels.filter((view) => has(group, view)),
      probes: probes.filter(({ spec }) => isClientOf(group, spec)),
    }));
    this.main = {
      ...first,
      views: views.filter((view) => others.every((group) => !group.views.includes(view))),
      sentinels: sentinels.filter((view) => has(first, view)),
      probes: probes.filter((probe) => others.every((group) => !group.probes.includes(probe))),
    };
    this.all = [this.main, ...others];
    this.byNode = new Map(others.flatMap((group) => group.views.map(({ name }) => [name, group])));
  }

  /** Returns the group of a data node. */
  of(node: string | null): GroupView {
    return this.byNode.get(node ?? '') ?? this.main;
  }

  /** Returns the group that a built-in client connects to. */
  ofClient(client: Locator): GroupView {
    return this.all.find((group) => group !== this.main && isClientOf(group, client)) ?? this.main;
  }
}
