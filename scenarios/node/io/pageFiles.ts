/** The files of the built web UI (`dist/page`), for the HTTP servers that serve it. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { extname, join, relative, sep } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { packageRoot } from '../../../engine/node/packageRoot.ts';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
};
export const PAGE_HEADERS: Readonly<Record<string, string>> = {
  'cache-control': 'no-cache',
  'content-security-policy':
    "default-src 'self'; img-src 'self' data: blob:; style-src 'self' 'unsafe-inline'; frame-ancestors 'none'",
  'x-content-type-options': 'nosniff',
};

export interface ServedFile {
  readonly type: string;
  readonly body: () => Buffer | string;
}

/** Returns the web UI's files by URL path. Throws `ConfigError` if the web UI is not built. */
export const pageFiles = (): Map<string, ServedFile> => {
  const root = join(packageRoot(), 'dist', 'page');
  if (!existsSync(join(root, 'index.html'))) throw new ConfigError(said`${root}: web UI not found; run npm run build`);
  const files = readdirSync(root, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const served = new Map<string, ServedFile>(
    files.map((entry) => {
      const file = join(entry.parentPath, entry.name);
      return [
        `/${relative(root, file).split(sep).join('/')}`,
        { type: TYPES[extname(file)] ?? 'application/octet-stream', body: () => readFileSync(file) },
      ];
    }),
  );
  served.set('/', served.get('/index.html') as ServedFile);
  return served;
};
