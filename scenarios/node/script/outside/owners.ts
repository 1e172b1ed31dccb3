/** Says whose code a file is, and whether the objects of that code may change between runs. */
import { fileURLToPath } from 'node:url';
import { packageOf } from '../../runtime/modules/loadProblems.ts';
import { isFaultlineFile } from '../../runtime/userFrames.ts';

/**
 * - `user`: its functions are followed, and its objects must not change.
 * - `package`: its objects must not change.
 * - `harmless`: its objects may change, but can hold callbacks of the user's.
 * - `closed`: its objects are not looked at.
 */
export interface Owner {
  readonly kind: 'user' | 'package' | 'harmless' | 'closed';
  /** The path of a user's file, the name of a package, or a name such as `node:events`. */
  readonly name: string;
}

const namesMatcher = (names: readonly string[]): RegExp =>
  new RegExp(`^(?:${names.join(' ').replaceAll('.', '\\.').replaceAll('*', '.*').replaceAll(' ', '|')})$`);

/** Test runners, whose state `runnerState.ts` restores, with their assertion libraries and browser environments. */
const CLOSED = namesMatcher([
  'faultline vitest @vitest/* vite vite-node tinyspy jest jest-* @jest/* expect mocha tap @tapjs/* ava uvu tape',
  'chai should unexpected jsdom happy-dom graceful-fs',
]);

/** Packages whose objects keep nothing that a later run could take for its own work. */
const HARMLESS = namesMatcher([
  // Validators compile a schema at its first use, and Hono its routes.
  'hono zod joi @hapi/* yup valibot ajv superstruct arktype @ark/* @sinclair/typebox typebox',
  // Loggers and tracers only write.
  'pino pino-* sonic-boom winston winston-* logform bunyan log4js loglevel consola debug @opentelemetry/*',
  // Generators of IDs and test data keep a pool of random bytes, or the last time.
  '@faker-js/faker uuid nanoid ulid ulidx cuid @paralleldrive/cuid2 bson',
  // MSW notes which handlers were used, and `httpMocks.ts` removes those that a run has added.
  'msw* @mswjs/*',
  // `clients.ts` refuses a command to a Redis client from outside the body, and so to a queue that has one.
  'bull ioredis iovalkey redis @redis/*',
]);

/** Packages whose objects are checked, but whose modules keep only a scratch buffer, or lists of those objects. */
export const HARMLESS_MODULES: RegExp = namesMatcher([
  'cbor-x fastify msgpackr nock* pg-protocol simple-redis-mutex sinon testdouble undici',
]);

/** Matches the files of Node.js whose objects hold data. Its other objects are handles, which other guards cover. */
const NODE_DATA = /^node:(?:events|internal\/(?:streams\/|url$|abort_controller|event_target|webstreams\/|histogram))/;

const CLOSED_OWNER: Owner = { kind: 'closed', name: '' };

const ownerOf = (file: string): Owner => {
  if (file.startsWith('node:')) return NODE_DATA.test(file) ? { kind: 'package', name: file } : CLOSED_OWNER;
  const name = packageOf(file);
  if (isFaultlineFile(file) || CLOSED.test(name ?? '')) return CLOSED_OWNER;
  if (name === null) return { kind: 'user', name: file };
  return { kind: HARMLESS.test(name) ? 'harmless' : 'package', name };
};

const owners = new Map<string, Owner>();

/** Native and generated code has no file. */
export const ownerOfFile = (file: string | undefined): Owner =>
  file === undefined ? CLOSED_OWNER : owners.getOrInsertComputed(file, ownerOf);

export const ownerOfSite = (site: NodeJS.CallSite): Owner => {
  const file = site.getFileName() ?? undefined;
  return ownerOfFile(file?.startsWith('file:') === true ? fileURLToPath(file) : file);
};
