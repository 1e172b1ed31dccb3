/** Text formatters shared by the timeline and its panels. */
import { microsAsSeconds } from '../../engine/core/units.ts';
import type { Evidence } from '../model/story/evidence.ts';
import { messageText, text } from '../texts/text.ts';

export const secondsText = (micros: number, digits: number): string =>
  text('report.seconds', { seconds: microsAsSeconds(Math.max(0, Math.round(micros)), digits) });

export const evidenceTitle = ({ kind, key, title }: Evidence): string =>
  kind === 'unmet' ? messageText(title ?? '') : text(`evidence.${kind}`, { name: key });
