/**
 * Maps positions in an application's modules back to the original source, allowing for the wrapper on the first line
 * and for Vite's inline source maps.
 */
import { SourceMap, type SourceMapPayload } from 'node:module';
import { dirname, resolve } from 'node:path';
import type { AppModule } from './spec.ts';
import { HEAD_LENGTH } from './modules/moduleText.ts';
import { type AppSourcePosition, isFaultlineFile } from './userFrames.ts';

const MAP = /\n\/\/# sourceMappingURL=data:application\/json;(?:charset=[\w-]+;)?base64,([\w+/=]+)\s*$/;

/** The source maps of an application's bundles, each parsed on first use. */
export class SourceMaps {
  private readonly modules: ReadonlyMap<string, string>;
  private readonly maps: Map<string, SourceMap | null> = new Map();

  constructor(modules: readonly AppModule[]) {
    this.modules = new Map(modules.flatMap(({ file, bundle }) => (bundle === null ? [] : [[file, bundle]])));
  }

  /** Returns the position in the original source that corresponds to a position in the running code. */
  original({ path, line, column: shifted }: AppSourcePosition): AppSourcePosition {
    const column = line === 1 ? Math.max(1, shifted - HEAD_LENGTH) : shifted;
    const found = this.mapOf(path)?.findEntry(line - 1, column - 1);
    if (found === undefined || !('originalSource' in found)) return { path, line, column };
    return {
      path: resolve(dirname(path), found.originalSource),
      line: found.originalLine + 1,
      column: found.originalColumn + 1,
    };
  }

  /** Maps a stack position to `file:line:column` in the original source. Returns null for Faultline's own code. */
  readonly shown = (path: string, line: number, column: number): string | null => {
    if (isFaultlineFile(path)) return null;
    const place = this.original({ path, line, column });
    return `${place.path}:${place.line}:${place.column}`;
  };

  private mapOf(path: string): SourceMap | null {
    const bundle = this.modules.get(path);
    if (bundle === undefined) return null;
    const known = this.maps.get(path);
    if (known !== undefined) return known;
    const [, text] = MAP.exec(bundle) ?? [];
    const map =
      text === undefined ? null : new SourceMap(JSON.parse(Buffer.from(text, 'base64').toString()) as SourceMapPayload);
    this.maps.set(path, map);
    return map;
  }
}

export const modulesOf = (apps: readonly (AppModule & { readonly mocks?: AppModule })[]): readonly AppModule[] =>
  apps.flatMap((app) => [app, ...(app.mocks === undefined ? [] : [app.mocks])]);
