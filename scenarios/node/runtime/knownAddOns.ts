/** Names native add-ons, and lists those that may run in a simulation. Any other could use the real network or disk. */
import { basename } from 'node:path';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { packageOf } from './modules/loadProblems.ts';

/** An add-on of the kind `sqlite` may use databases in memory. */
export type AddOnKind = 'harmless' | 'sqlite' | 'unknown';

const HARMLESS = [
  // Hashes and cryptography
  'argon2 bcrypt blake3 farmhash keccak secp256k1 sodium-native ssh2 cpu-features xxhash-addon',
  '@node-rs/argon2 @node-rs/bcrypt @node-rs/crc32 @node-rs/jsonwebtoken @node-rs/xxhash',
  // Codecs and parsers
  'bufferutil cbor-extract hiredis iconv lz4 msgpackr-extract re2 utf-8-validate zlib-sync',
  '@mongodb-js/zstd @antoniomuso/lz4-napi @napi-rs/snappy',
  // It reads the real clock, and changes nothing
  'microtime',
  // Images
  'canvas sharp @img/sharp @napi-rs/canvas @napi-rs/image @resvg/resvg-js',
  // What test runners and Faultline resolve, compile and watch code with
  'fsevents lightningcss oxc-minify oxc-parser oxc-resolver oxc-transform rolldown rollup rspack',
  '@oxc-node/core @parcel/watcher @swc/core @tailwindcss/oxide @unrs/resolver-binding',
].flatMap((line) => line.split(' '));

const SQLITE = ['node:sqlite', 'better-sqlite3', 'libsql', 'sqlite3', '@vscode/sqlite3'];

/** Matches the part of a package's or file's name that stands for a platform, such as `-linux-x64-gnu`. */
const PLATFORM = /[-./](?:android|darwin|freebsd|linux(?:musl)?|openbsd|win32)-\w+(?:-\w+)?(?=$|\.node$)/;
/** Matches a scoped name in which only the scope matters. */
const SCOPE = /^@([^/]+)(?:\/(?:\1|binding))?$/;

/** Returns the name of an add-on, which is the same on all platforms: that of its package, or else of its file. */
export const addOnName = (path: string): string =>
  (packageOf(path) ?? basename(path)).replace(PLATFORM, '').replace(SCOPE, '$1');

export const addOnKind = (name: string): AddOnKind =>
  HARMLESS.includes(name) ? 'harmless' : SQLITE.includes(name) ? 'sqlite' : 'unknown';

export const addOnRefusal = (name: string): Sentence =>
  said`${name}: this native add-on could use the real network or disk, which the simulation cannot intercept; mock it, or test it on real ports with up. To allow it, use addOns: ['${name}'] or --add-on ${name}; it can then change real data and keep state between runs, and no fault reaches it`;
