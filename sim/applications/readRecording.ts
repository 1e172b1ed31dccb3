/**
 * Reads an application's recording from a saved run. The file is untrusted, so each call is validated before replay.
 */
import { isBytes } from '../../engine/core/bytes.ts';
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { RESTART_POLICIES } from '../model/topology/topology.ts';
import { PROGRESS } from './progress.ts';
import type { RecordedHostCall, RecordedTurn } from '../model/results/recordings.ts';
import { ANYTHING, listOf, record } from '../base/schema/stored.ts';
import { readAs } from '../base/schema/readField.ts';
import { type Field, generated } from '../base/schema/field.ts';
import { name, text } from '../base/schema/parameters.ts';
import { ARRIVALS, HEARD } from './outside/arrivals.ts';

const STARTS_MAX = 10_000;
const TURNS_MAX = 5_000_000;
const CALLS_MAX = 1_000_000;
const NUMBER_MAX = 0xffff_ffff;

type Kind = 'number' | 'bytes' | 'text' | 'boolean';

/** The argument types of each kind of recorded call. */
const CALLS: Readonly<Record<RecordedHostCall[0], readonly Kind[]>> = {
  timer: ['number'],
  clear: ['number'],
  resolve: ['bytes'],
  connect: ['bytes', 'number', 'number'],
  write: ['number', 'bytes'],
  keepAlive: ['number', 'number'],
  cancel: ['number'],
  close: ['number'],
  shutdown: ['number'],
  reset: ['number'],
  pause: ['number'],
  resume: ['number'],
  say: ['text'],
  call: ['text'],
  whole: ['text'],
  part: ['text'],
  retried: ['number', 'text'],
  written: ['number'],
  dropped: ['number'],
  subscribes: ['bytes'],
  unsubscribes: ['bytes'],
  settled: ['number', 'text'],
  exit: ['number'],
};

/** The types of the arguments that may follow those, all or none. */
const OPTIONAL: Readonly<Record<string, readonly Kind[]>> = { connect: ['boolean'], keepAlive: ['number', 'number'] };

const TURNS = listOf(ANYTHING, TURNS_MAX);
const TURN = listOf(ANYTHING, CALLS_MAX);

const INSTANCE = { name: name(''), zone: name(''), restart: text('', RESTART_POLICIES) };

/** For each process start, validation stops at the first invalid callback record, because there may be millions. */
const STARTS = listOf(
  generated('', (turns, path) =>
    readAs<unknown[]>(TURNS, turns, path).map((turn, index) => readTurn(turn, `${path}[${index}]`)),
  ),
  STARTS_MAX,
);
const OF_TURNS = record({ ...INSTANCE, starts: STARTS }, { progress: PROGRESS });
const OF_ARRIVALS = record({ ...INSTANCE, arrivals: ARRIVALS, heard: HEARD }, { progress: PROGRESS });

export const APP_RECORDING: Field = generated('', (value, path) =>
  readAs(Object.hasOwn(Object(value) as object, 'starts') ? OF_TURNS : OF_ARRIVALS, value, path),
);

const readTurn = (value: unknown, path: string): RecordedTurn => {
  const [inputHash, ...calls] = readAs<unknown[]>(TURN, value, path);
  if (!isNumber(inputHash)) throw new ScenarioError(said`${path}[0]: must be a number`);
  return [inputHash, ...calls.map((call, index) => readCall(call, `${path}[${index + 1}]`))];
};

const readCall = (value: unknown, path: string): RecordedHostCall => {
  const [name, ...given]: readonly unknown[] = Array.isArray(value) ? value : [];
  const needed = typeof name === 'string' && Object.hasOwn(CALLS, name) ? CALLS[name as RecordedHostCall[0]] : null;
  const kinds =
    needed !== null && given.length > needed.length ? [...needed, ...(OPTIONAL[String(name)] ?? [])] : needed;
  if (kinds === null || given.length !== kinds.length || !kinds.every((kind, index) => isOf(kind, given[index]))) {
    throw new ScenarioError(said`${path}: is not a valid application call`);
  }
  return value as RecordedHostCall;
};

const isNumber = (value: unknown): value is number => typeof value === 'number' && value >= 0 && value <= NUMBER_MAX;

const isOf = (kind: Kind, value: unknown): boolean => {
  if (kind === 'number') return isNumber(value);
  if (kind === 'boolean') return typeof value === 'boolean';
  return typeof value === 'string' && (kind === 'text' || isBytes(value));
};
