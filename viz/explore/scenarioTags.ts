/** The tags of a built-in scenario, derived from its deployment, its faults and its description. */
import type { Scenario } from '../../sim/model/scenario.ts';

interface Facts {
  readonly scenario: Scenario;
  /** The name of the scenario's deployment file, or its topology as JSON. */
  readonly deployed: string;
  /** The kinds of the steps in the scenario's plan. */
  readonly does: readonly string[];
}

const doesAny =
  (...kinds: readonly string[]) =>
  ({ does }: Facts): boolean =>
    does.some((kind) => kinds.includes(kind));

const mentions =
  (pattern: RegExp) =>
  ({ scenario: { name, teaches } }: Facts): boolean =>
    pattern.test(`${name} ${teaches}`);

export type Tag =
  | 'sentinel'
  | 'cluster'
  | 'kubernetes'
  | 'haproxy'
  | 'partition'
  | 'crash'
  | 'slowness'
  | 'persistence'
  | 'resharding'
  | 'upgrade'
  | 'incident'
  | 'chaos';

const RULES: Readonly<Record<Tag, (facts: Facts) => boolean>> = {
  sentinel: ({ deployed }) => /"kind":"sentinel"|^sentinel\.|\.values\./.test(deployed),
  cluster: ({ deployed }) => /"cluster":\{|^cluster\./.test(deployed),
  kubernetes: (facts) => /"pod":\{|\.values\./.test(facts.deployed) || mentions(/\bpods?\b|charts-|liveness/)(facts),
  haproxy: ({ deployed }) => deployed.includes('"proxies":['),
  partition: doesAny('partition'),
  crash: doesAny('kill', 'power'),
  slowness: (facts) =>
    doesAny('pause', 'slow', 'clog', 'bandwidth', 'slowDisk')(facts) || mentions(/runs longer/)(facts),
  persistence: mentions(/persist|AOF|appendonly|appendfsync|snapshot|disk/),
  resharding: doesAny('moveSlots', 'addNode', 'removeNode'),
  upgrade: (facts) => doesAny('upgrade', 'rollingUpdate')(facts) || mentions(/^upgrade/)(facts),
  incident: mentions(/^incidents/),
  chaos: mentions(/\/chaos /),
};

export const TAGS: readonly Tag[] = Object.keys(RULES) as Tag[];

export const tagsOf = (scenario: Scenario): readonly Tag[] => {
  const { topology, plan } = scenario;
  const facts: Facts = {
    scenario,
    deployed: 'file' in topology ? topology.file : JSON.stringify(topology),
    does: 'length' in plan ? plan.map((step) => step.do) : [],
  };
  return TAGS.filter((tag) => RULES[tag](facts));
};
