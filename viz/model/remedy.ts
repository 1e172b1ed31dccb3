/**
 * One setting that may have helped, from what went wrong and how the deployment is set. Only running it tells whether
 * it does.
 */
import { lossClass } from '../../sim/check/ledger/lossExplanation.ts';
import type { BoardSource } from './story/boardState.ts';
import { partitionSides } from './sides.ts';
import type { Preset } from './settings.ts';
import type { ForkChange, RunView } from './theatre.ts';

export interface Remedy {
  /** The text `remedy.CODE`. */
  readonly code: 'minReplicas' | 'always' | 'downAfter' | 'nodeTimeout';
  readonly directive: string;
  readonly value: string;
  readonly change: ForkChange;
}

/** Causes of losses that a primary without enough replicas would not have had. */
const ALONE: ReadonlySet<string> = new Set([
  'cause.isolated',
  'cause.replaced',
  'cause.acceptedAfter',
  'cause.acceptedAfterDied',
]);
const UNSAVED = 'cause.diedAlone';
/** An outage that is worth a shorter timeout, and how short that may be. */
const OUTAGE_MS = 3000;
const TIMEOUT_MS_MIN = 1000;

export const remedyFor = (
  { report, ...source }: Pick<RunView, 'report'> & BoardSource,
  presets: readonly Preset[],
): Remedy | null => {
  const { lostWrites } = report.ledger;
  const preset = (label: string): Preset | undefined =>
    presets.find((one) => one.label === label || one.label.startsWith(`${label} (`));
  const set = (code: Remedy['code'], found: Preset | undefined, value: string): Remedy | null =>
    found === undefined || found.value === value
      ? null
      : {
          code,
          directive: found.label,
          value,
          change: {
            kind: 'setting',
            process: found.process,
            directive: found.directive,
            value: `${found.lead}${value}`,
          },
        };
  const isAbout = (codes: (code: string) => boolean): boolean =>
    lostWrites.filter(({ phrase }) => phrase !== undefined && codes(lossClass(phrase).code)).length * 2 >
    lostWrites.length;
  if (isAbout((code) => ALONE.has(code))) {
    const beside = Math.max(0, partitionSides(source).find((side) => side.hadPrimary)?.replicas ?? 0);
    return set('minReplicas', preset('min-replicas-to-write'), String(beside + 1));
  }
  if (isAbout((code) => code === UNSAVED)) return set('always', preset('appendfsync'), 'always');
  if (source.board.outageMs < OUTAGE_MS) return null;
  for (const [code, label] of [
    ['downAfter', 'down-after-milliseconds'],
    ['nodeTimeout', 'cluster-node-timeout'],
  ] as const) {
    const found = preset(label);
    const shorter = Math.max(TIMEOUT_MS_MIN, Math.round(Number(found?.value ?? 0) / 3 / 500) * 500);
    if (found !== undefined && Number(found.value) > shorter) return set(code, found, String(shorter));
  }
  return null;
};
