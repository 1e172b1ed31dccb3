/** What has happened in an interactive run since it was ready: the injected steps, and the servers' reactions. */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { StrikeReport } from '../../sim/report.ts';
import type { Scene } from '../model/sandbox/frame.ts';
import type { Speak } from '../texts/spoken.ts';
import { words } from './words.ts';

export interface LogLine {
  /** Simulated microseconds. */
  readonly at: number;
  readonly said: string;
  readonly isStep: boolean;
}

const LINES_MAX = 100;

/** `shown`: the names on the stage. A partition also has probes and the operator. */
const stepText = (
  { entry, resolved, phrase, outcome }: StrikeReport,
  shown: readonly string[],
  speak: Speak,
): string => {
  const sides = (resolved ?? '').split(' | ').map((side) => side.split(' '));
  const visible = sides.map((side) => side.filter((name) => shown.includes(name)));
  const names = (visible.every(({ length }) => length > 0) ? visible : sides)
    .map((side) => side.join(', '))
    .join(' | ');
  const { do: kind, forMs, target } = entry;
  if (resolved !== null) {
    if (kind === 'kill' && forMs !== undefined) return words('did.restart', { names, ms: forMs });
    if (kind === 'repair') return words(target === undefined ? 'did.repairAll' : 'did.repair', { names });
    if (kind === 'kill' || kind === 'pause' || kind === 'partition' || kind === 'heal')
      return words(`did.${kind}`, { names });
  }
  return `${speak(kind)} ${names}: ${speak(phrase ?? outcome)}`;
};

export const logOf = ({ strikes, events }: Scene, shown: readonly string[], speak: Speak): readonly LogLine[] =>
  [
    ...strikes.flatMap((step) =>
      step.atMs === null
        ? []
        : [{ at: Math.floor(step.atMs) * MICROS_PER_MS, said: stepText(step, shown, speak), isStep: true }],
    ),
    ...events.map(({ atMs, phrase }) => ({ at: atMs * MICROS_PER_MS, said: speak(phrase), isStep: false })),
  ]
    .toSorted((left, right) => left.at - right.at)
    .slice(-LINES_MAX);
