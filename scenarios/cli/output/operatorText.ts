/** What a Kubernetes operator did in a run, as text. */
import type { RunReport } from '../../../sim/report.ts';
import { say, shown, worded } from '../../node/io/language.ts';
import { type Style, indent, seconds, wrap } from './tables.ts';

/** Actions that the short report lists. */
const ACTIONS_MAX = 12;

/** Empty if the deployment has no operator. */
export const operatorText = (style: Style, { operator }: RunReport, verbose: boolean): string => {
  if (operator === undefined) return '';
  const { name, resource, actions, omitted } = operator;
  if (actions.length === 0) return say`${shown(name)} (${resource}) changed nothing.`;
  const listed = verbose ? actions : actions.slice(0, ACTIONS_MAX);
  const more = actions.length - listed.length + omitted;
  const lines = [
    ...listed.map(({ atMs, phrase, text }) => wrap(style, `${seconds(atMs)}  ${worded(phrase, text)}`, 2)),
    ...(more === 0 ? [] : [style.colours.dim(say`and ${more} more {0|action|actions}`)]),
  ];
  return `${style.colours.bold(`${shown(name)} (${resource})`)}\n${indent(lines.join('\n'))}`;
};
