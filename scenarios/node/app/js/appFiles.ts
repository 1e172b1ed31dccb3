/**
 * `fs` of an application: it may read what lies on the disk, as it may read its own modules. What it writes would be
 * there in the next run, so for that there are stand-ins. Output by number goes where `console.log` goes.
 */
import fs from 'node:fs';
import { type Call, answer } from './answer.ts';
import type { SocketWorld } from './appSocket.ts';
import { standInFor } from './notHere.ts';

const READING = ['access', 'exists', 'lstat', 'readdir', 'readFile', 'readlink', 'realpath', 'stat'] as const;

export interface FileParts extends Pick<SocketWorld, 'realm' | 'refuse' | 'inside'> {
  readonly promisify: (call: unknown) => unknown;
  readonly say: (text: string) => void;
}

type Functions = Readonly<Record<string, unknown>>;

export const filesOf = ({ realm, refuse, inside, promisify, say }: FileParts): Functions => {
  const calls = READING.map((name) => [name, fs[`${name}Sync`] as (...given: unknown[]) => unknown] as const);
  const later = Object.fromEntries(
    calls.map(([name, call]) => [
      name,
      (...given: readonly unknown[]) => answer(realm, given, () => call(...given.slice(0, -1))),
    ]),
  );
  const promises = refusing(
    'fs.promises',
    {
      ...Object.fromEntries(Object.entries(later).map(([name, call]) => [name, promisify(call)])),
      constants: fs.constants,
    },
    refuse,
  );
  const { Readable } = inside('streams') as {
    readonly Readable: { from(parts: readonly unknown[], options: object): unknown };
  };
  /** Only output: 1 and 2. The text stands where Node has it for strings and buffers alike. */
  const write = (fd: number, data: string | Uint8Array, from?: unknown, length?: unknown): number => {
    if (fd !== 1 && fd !== 2) return refuse('fs.write', 'writing to files', standInFor('fs'));
    const start = typeof from === 'number' && typeof data !== 'string' ? from : 0;
    const part =
      typeof data === 'string'
        ? data
        : Buffer.from(data)
            .subarray(start, typeof length === 'number' ? start + length : undefined)
            .toString();
    say(part);
    return Buffer.byteLength(part);
  };
  const known = {
    ...Object.fromEntries(calls.map(([name, call]) => [`${name}Sync`, call])),
    ...later,
    promises,
    constants: fs.constants,
    writeSync: write,
    exists: (path: string, done: Call) => realm.tick(() => done(fs.existsSync(path))),
    write: (fd: number, data: string | Uint8Array, ...given: readonly unknown[]) =>
      answer(realm, given, () => write(fd, data, ...given)),
    createReadStream: (path: string, options?: BufferEncoding) =>
      Readable.from([fs.readFileSync(path, options)], { objectMode: false }),
  };
  return refusing('fs', known, refuse);
};

/** Packages look what there is, so only a call is an error. */
const refusing = (module: string, known: Functions, refuse: SocketWorld['refuse']): Functions =>
  new Proxy(known, {
    get: (_, name) =>
      typeof name === 'symbol' || name === '__esModule' || name === 'default' || Object.hasOwn(known, name)
        ? Reflect.get(known, name)
        : function used() {
            return refuse(`${module}.${name}`, 'writing to files', standInFor('fs'));
          },
  });
