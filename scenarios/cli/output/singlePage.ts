/**
 * Builds the single-file HTML report of a run or check, by embedding its data in the built web UI. An embedded run is
 * replayed when the file is opened. The file needs no server and loads nothing. `viz/app/initialRun.ts` reads the data.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync, gzipSync } from 'node:zlib';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { type LogDocument, logDocument } from '../../../sim/inputs/logs/logDocument.ts';
import type { LogReport } from '../../../sim/inputs/logs/logReport.ts';
import type { CheckDocument } from '../../check/checkDocument.ts';
import type { SavedRun } from '../../index.ts';

/** Reads the single-file build of the web UI. Throws `ConfigError` if the package has not been built. */
export const readSinglePage = (): string => {
  const path = join(packageRoot(), 'dist', 'single', 'index.html.br');
  if (!existsSync(path)) throw new ConfigError(said`${path}: file not found; run npm run build`);
  return brotliDecompressSync(readFileSync(path)).toString('utf8');
};

/** Embeds a saved run in `page`, the HTML returned by `readSinglePage`. */
export const withRun = (page: string, saved: SavedRun): string => withDocument(page, saved);

/** Embeds the report of a check in the HTML page. */
export const withCheck = (page: string, check: CheckDocument): string => withDocument(page, check);

/** Embeds the log report of `explain` in the HTML page. */
export const withLogReport = (page: string, report: LogReport): string => withDocument(page, logDocument(report));

/** Embeds the text of a `PageTrace` in the HTML page, gzipped and in base64. */
export const withTrace = (page: string, trace: string): string =>
  withElement(page, 'application/gzip', gzipSync(trace).toString('base64'));

// Escapes `<`, so that no text in the document can close the script element.
const withDocument = (page: string, document: SavedRun | CheckDocument | LogDocument): string =>
  withElement(page, 'application/json', JSON.stringify(document).replaceAll('<', '\\u003c'));

const withElement = (page: string, type: string, data: string): string => {
  // Scripts may contain `</body>`, but they are in the head, so the last occurrence is the real tag.
  const place = page.lastIndexOf('</body>');
  if (place < 0) throw new ConfigError(said`the built HTML report has no body; run npm run build to rebuild it`);
  return `${page.slice(0, place)}<script type="${type}" id="given">${data}</script>\n  ${page.slice(place)}`;
};
