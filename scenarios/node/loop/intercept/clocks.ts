/** Redirects the clocks of a script to those of its simulated machine. */
import http from 'node:http';
import { performance as nodePerformance } from 'node:perf_hooks';
import { MICROS_PER_MS, MICROS_PER_SECOND, NANOS_PER_MICRO } from '../../../../engine/core/units.ts';
import { hrtimeOf } from '../../runtime/timers.ts';
import { HEADER_METHOD } from '../../internals/http.ts';
import { currentProcess } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { type AnyFunction, type InterceptedCall, intercept, interceptGetter, invoke, replace } from '../replace.ts';

const wallMs = (process: ScriptProcess): number => Math.floor(process.readClock('wallMicros') / MICROS_PER_MS);
const monotonicMicros = (process: ScriptProcess): number => process.readClock('monotonicMicros');
const monotonicMs = (process: ScriptProcess): number => monotonicMicros(process) / MICROS_PER_MS;

/**
 * Gives a response the simulated `Date` header. Node.js would take it from the real clock, through a cache that a real
 * timer clears.
 */
const storeHeader = (_: ScriptProcess, { self, args: [line, headers], real }: InterceptedCall): unknown => {
  const response = self as http.ServerResponse;
  const { sendDate } = response;
  const names = Array.isArray(headers) ? headers.flat() : Object.keys(headers ?? {});
  if (!sendDate || names.some((name) => /^date$/i.test(String(name)))) return real(line, headers);
  response.sendDate = false;
  try {
    return real(`${String(line)}Date: ${new Date().toUTCString()}\r\n`, headers);
  } finally {
    response.sendDate = sendDate;
  }
};

const interceptDate = (): void => {
  intercept(Date, 'now', wallMs);
  replace(globalThis, 'Date', {
    apply: (RealDate) => (currentProcess() === undefined ? RealDate() : new Date().toString()),
    construct: (RealDate, args, newTarget) => {
      const process = args.length === 0 ? currentProcess() : undefined;
      return Reflect.construct(RealDate, process === undefined ? args : [wallMs(process)], newTarget) as object;
    },
  });
  Reflect.set(Date.prototype, 'constructor', Date);
  intercept(http.ServerResponse.prototype, HEADER_METHOD, storeHeader);
  const { prototype } = Intl.DateTimeFormat;
  intercept(prototype, 'formatToParts', (script, { args: [date = wallMs(script)], real }) => real(date));
  interceptGetter(prototype, 'format', (_, { real }) => {
    const format = real() as AnyFunction;
    return (date: unknown = Date.now()) => format(date);
  });
};

/** Supplies the end of `performance.measure` wherever Node.js would read its clock. */
const measure = (script: ScriptProcess, { args, real }: InterceptedCall): unknown => {
  const [name, from, endMark] = args;
  const options: { start?: unknown; end?: unknown; duration?: unknown } =
    typeof from === 'object' ? { ...from } : { start: from };
  const hasEnd = [endMark, options.end, options.duration].some((value) => value !== undefined);
  return hasEnd || args.length === 0 ? real(...args) : real(name, { ...options, end: monotonicMs(script) });
};

const interceptPerformance = (): void => {
  for (const owner of new Set([performance, nodePerformance])) {
    intercept(owner, 'now', monotonicMs);
    intercept(owner, 'measure', measure);
    // Computing takes no time. A server that sheds load by this value would depend on the speed of the test.
    intercept(owner, 'eventLoopUtilization', (script) => ({ idle: monotonicMs(script), active: 0, utilization: 0 }));
    intercept(owner, 'mark', (script, { args, real }) => {
      const { startTime = monotonicMs(script), ...others } = (args[1] ?? {}) as { startTime?: number };
      return args.length === 0 ? real() : real(args[0], { ...others, startTime });
    });
  }
  interceptGetter(
    Object.getPrototypeOf(nodePerformance) as object,
    'timeOrigin',
    (script) => (script.readClock('wallMicros') - monotonicMicros(script)) / MICROS_PER_MS,
  );
};

const interceptTemporal = (): void => {
  const { Now, Instant } = (Reflect.get(globalThis, 'Temporal') ?? {}) as { Now?: object; Instant?: object };
  if (Now === undefined || Instant === undefined) return;
  const instant = (script: ScriptProcess): object =>
    invoke(Instant, 'fromEpochMilliseconds', [wallMs(script)]) as object;
  const zoned = (script: ScriptProcess, { args: [zone = invoke(Now, 'timeZoneId', [])] }: InterceptedCall): object =>
    invoke(instant(script), 'toZonedDateTimeISO', [zone]) as object;
  intercept(Now, 'instant', instant);
  intercept(Now, 'zonedDateTimeISO', zoned);
  for (const part of ['DateTime', 'Date', 'Time'])
    intercept(Now, `plain${part}ISO`, (script, call) => invoke(zoned(script, call), `toPlain${part}`, []));
};

export const interceptClocks = (): void => {
  interceptDate();
  interceptPerformance();
  interceptTemporal();
  intercept(process.hrtime, 'bigint', (script) => BigInt(monotonicMicros(script)) * BigInt(NANOS_PER_MICRO));
  intercept(process, 'hrtime', (script, { args }) => hrtimeOf(monotonicMicros(script), args[0] as [number, number]));
  intercept(process, 'uptime', (script) => monotonicMicros(script) / MICROS_PER_SECOND);
};
