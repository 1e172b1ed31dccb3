/** The native handles of compression streams. Source: `lib/zlib.js`. */
import zlib from 'node:zlib';
import { handleOf } from './sockets.ts';

/**
 * The prototypes of the handles. `init` gets the callback for a finished step, `write` starts a step on the thread pool,
 * and `writeSync` does the same step on this thread.
 */
export const ZLIB_HANDLES: readonly object[] = Object.keys(zlib)
  .filter((name) => /^create(?:Gzip|(?:Brotli|Zstd)(?:Dec|C)ompress)$/.test(name))
  .map((name) => {
    const stream = (Reflect.get(zlib, name) as () => zlib.Gzip)();
    const prototype = Object.getPrototypeOf(handleOf(stream)) as object;
    stream.close();
    return prototype;
  });
