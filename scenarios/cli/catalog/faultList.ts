/** `faultline list --faults`: lists every fault and action that a plan can use, with its parameters. */
import { KINDS, type KindRow } from '../../../sim/fault/kinds.ts';
import { type Parameter, describeParameter } from '../../../sim/base/schema/parameters.ts';
import { localize, translate } from '../../node/io/language.ts';
import { type Style, indent, styleFor, wrap } from '../../node/io/tables.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';

const documentOf = ({
  name,
  says,
  isFault,
  isOver,
  isHealed,
  needsTarget,
  parameters,
  takes,
}: KindRow): JsonDocuments['list --faults'][number] => ({
  name,
  says,
  kind: isFault ? 'fault' : 'action',
  needsTarget,
  takesForMs: isOver === null,
  isHealed,
  parameters: Object.entries(takes).map(([parameter, row]) => ({
    name: parameter,
    isNeeded: parameters.includes(parameter),
    ...row,
  })),
});

const textOf = (style: Style, { name, says, isOver, needsTarget, parameters, takes }: KindRow): string => {
  const asks = [
    ...(needsTarget ? [translate`requires a target`] : []),
    ...(isOver === null ? [translate`lasts for forMs, or until the recovery phase`] : []),
  ];
  const meaning = ([parameter, row]: readonly [string, Parameter]): string => {
    const [what, means] = [describeParameter(row), localize(undefined, row.says)];
    return parameters.includes(parameter)
      ? translate`with.${parameter} (${what}): ${means}`
      : translate`with.${parameter} (optional, ${what}): ${means}`;
  };
  return [
    `${style.colours.bold(name)}${asks.length === 0 ? '' : style.colours.dim(`  ${asks.join('; ')}`)}`,
    indent(wrap(style, localize(undefined, says), 2)),
    ...Object.entries(takes).map((taken) => indent(indent(wrap(style, meaning(taken), 4)))),
  ].join('\n');
};

export const faultList = (json: boolean): string => {
  if (json) return JSON.stringify(KINDS.map(documentOf), null, 2);
  const style = styleFor(process.stdout);
  const part = (title: string, isFault: boolean): string =>
    [
      style.colours.bold(title),
      ...KINDS.filter((row) => row.isFault === isFault).map((row) => textOf(style, row)),
    ].join('\n\n');
  return [
    part(translate`Faults: caused by the environment, cleared in the recovery phase`, true),
    part(translate`Actions: performed by an operator, not undone`, false),
  ].join('\n\n');
};
