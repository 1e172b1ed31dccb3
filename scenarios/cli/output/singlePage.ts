/**
 * The one-file page of a run (`faultline run --html`), or of a check: the built page with the saved run in it, which
 * the page plays again when it is opened. It needs no server and loads nothing. `viz/app/given.ts` reads what stands
 * here.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync, gzipSync } from 'node:zlib';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { type LogDocument, logDocument } from '../../../sim/logs/logDocument.ts';
import type { LogReport } from '../../../sim/logs/logReport.ts';
import type { CheckDocument } from '../../check/checkDocument.ts';
import type { SavedRun } from '../../index.ts';

/** The built one-file page. Throws `ConfigError` where the package was not built. */
export const readSinglePage = (): string => {
  const path = join(packageRoot(), 'dist', 'single', 'index.html.br');
  if (!existsSync(path)) throw new ConfigError(said`${path}: file not found; run npm run build`);
  return brotliDecompressSync(readFileSync(path)).toString('utf8');
};

/** `page` as `readSinglePage` gives it. */
export const withRun = (page: string, saved: SavedRun): string => withDocument(page, saved);

/** The same with the report of a check. */
export const withCheck = (page: string, check: CheckDocument): string => withDocument(page, check);

/** The same with the report of logs. */
export const withLogReport = (page: string, report: LogReport): string => withDocument(page, logDocument(report));

/** The same with the text of a `PageTrace`. */
export const withTrace = (page: string, trace: string): string =>
  withElement(page, 'application/gzip', gzipSync(trace).toString('base64'));

// No text of the run can end the element.
const withDocument = (page: string, document: SavedRun | CheckDocument | LogDocument): string =>
  withElement(page, 'application/json', JSON.stringify(document).replaceAll('<', '\\u003c'));

const withElement = (page: string, type: string, data: string): string => {
  // Scripts stand in the head, so the last end of a body is the page's own.
  const place = page.lastIndexOf('</body>');
  if (place < 0) throw new ConfigError(said`the built HTML report has no body; run npm run build to rebuild it`);
  return `${page.slice(0, place)}<script type="${type}" id="given">${data}</script>\n  ${page.slice(place)}`;
};
