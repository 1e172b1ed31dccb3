/**
 * Validates that a scenario's expectations name existing clients and processes. An expectation about an unknown name
 * would always pass.
 */
import { said } from '../../engine/core/said.ts';
import { checkPattern } from '../fault/eventPatterns.ts';
import { isTool } from '../fault/target.ts';
import { Problems } from '../base/schema/problems.ts';
import { unknownName } from '../base/text/nearest.ts';
import type { ResolvedScenario } from '../model/scenario.ts';
import { allProcesses } from '../model/topology/proxies.ts';

/** Throws a `ScenarioError` that lists every invalid expectation. */
export const checkExpected = ({
  expects: { clients = {}, primary = [], follows = {}, logs = [], order = [] },
  workload,
  topology,
}: Pick<ResolvedScenario, 'expects' | 'workload' | 'topology'>): void => {
  const problems = new Problems();
  const nodes = allProcesses(topology).map(({ name }) => name);
  const users = workload.clients.map(({ name }) => name);
  for (const name of Object.keys(clients))
    if (!users.includes(name)) problems.add('expects.clients', unknownName(said`client`, name, users));
  for (const name of [primary].flat())
    if (!nodes.includes(name)) problems.add('expects.primary', unknownName(said`process`, name, nodes));
  for (const name of Object.entries(follows).flat())
    if (!nodes.includes(name)) problems.add('expects.follows', unknownName(said`process`, name, nodes));
  for (const [index, { node }] of logs.entries()) {
    if (node !== undefined && !nodes.includes(node))
      problems.add(`expects.logs[${index}].node`, unknownName(said`process`, node, nodes));
  }
  for (const [index, pattern] of order.entries()) {
    const { node } = pattern;
    checkPattern(pattern, `expects.order[${index}]`, problems);
    if (node !== undefined && !nodes.includes(node) && !isTool(node))
      problems.add(`expects.order[${index}].node`, unknownName(said`process`, node, nodes));
  }
  problems.throwAll();
};
