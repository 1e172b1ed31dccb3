/**
 * Recognises a start that never became ready by its shape, whatever the fatal line says: a banner, a warning, no
 * "Ready to accept connections", and then the end of the log or another banner.
 */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { type LogEvent, isKind } from './logEvent.ts';

/**
 * The longest silence in a start, except while it loads data. With `loglevel warning`, a healthy server logs its banner
 * but not that it is ready, so a later warning shows nothing.
 */
const SILENCE_MS_MAX = 2 * MS_PER_SECOND;
const LOADING: readonly string[] = ['loading', 'snapshotAge', 'keysLoaded'];

const isBanner = isKind('starting', 'sentinelUp');
const isOfStart = isKind('alive', 'dataLoaded', 'truncated', 'warning');

/** Returns the warning that ended the start at `events[from]`, unless the server became ready or logged a fatal error. */
const fatalWarning = (events: readonly LogEvent[], from: number): LogEvent | undefined => {
  let [warnings, isLoading]: [LogEvent[], boolean] = [[], false];
  for (let index = from; index < events.length; index++) {
    const event = events[index] as LogEvent;
    const { name } = event.entry;
    if (index > from && isBanner(event)) break;
    const silenceMs = event.atMs - (events[index - 1]?.untilMs ?? 0);
    const isRunning = index > from && (!isOfStart(event) || (silenceMs > SILENCE_MS_MAX && !isLoading));
    if (isRunning || name === 'sentinelId') return undefined;
    isLoading ||= LOADING.includes(name);
    if (event.kind === 'warning') warnings.push(event);
    else if (name !== 'routine') warnings = [];
  }
  return warnings.find(({ entry }) => entry.message !== '') ?? warnings.at(-1);
};

/** Turns the fatal warning of each failed start into a crash. An unknown warning also stays, since nothing explains it. */
export const withFailedStarts = (events: readonly LogEvent[]): readonly LogEvent[] => {
  const fatal = new Set(events.flatMap((event, index) => (isBanner(event) && fatalWarning(events, index)) || []));
  return events.flatMap((event): readonly LogEvent[] => {
    if (!fatal.has(event)) return [event];
    const reason = event.entry.message.replace(/[.: ]+$/, '');
    return [...(reason === '' ? [event] : []), { ...event, kind: 'crashed', reason, isStarting: true }];
  });
};
