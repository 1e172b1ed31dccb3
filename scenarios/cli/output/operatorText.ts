/** Formats the actions of a Kubernetes operator during a run. */
import type { RunReport } from '../../../sim/model/report.ts';
import { escapeControls, localize, translate } from '../../node/io/language.ts';
import { type Style, indent, seconds, wrap } from '../../node/io/tables.ts';

/** Lists the operator's actions with their times. Returns '' if the deployment has no operator. */
export const operatorText = (style: Style, { operator }: RunReport): string => {
  if (operator === undefined) return '';
  const { name, resource, actions, omitted } = operator;
  if (actions.length === 0) return translate`${escapeControls(name)} (${resource}) changed nothing.`;
  const lines = [
    ...actions.map(({ atMs, phrase, text }) => wrap(style, `${seconds(atMs)}  ${localize(phrase, text)}`, 2)),
    ...(omitted === 0 ? [] : [style.colours.dim(translate`and ${omitted} more {0|action|actions}`)]),
  ];
  return `${style.colours.bold(`${escapeControls(name)} (${resource})`)}\n${indent(lines.join('\n'))}`;
};
