/**
 * The packages in a build, including those that only its workers have: their licences, and a CycloneDX list for audit tools.
 *
 * Invariant: a package without a licence text fails the build.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Plugin, normalizePath } from 'vite';

export const NOTICES_FILE = 'licenses.md';
export const SBOM_FILE = 'sbom.cdx.json';

const PACKAGE = /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/;
const OPENING_COMMENT = /^(?:\/\*[^]*?\*\/|(?:\/\/.*\n|\n)+)/;

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
}

/** Returns a package's licence text, from its licence files or else from the opening comment of the bundled module. */
const licenceOf = (folder: string, module: string): string => {
  const files = readdirSync(folder).filter((name) => /^(?:licen[cs]e|copying|notice)/i.test(name));
  if (files.length > 0) return files.map((name) => readFileSync(join(folder, name), 'utf8').trim()).join('\n\n');
  const [comment = ''] = OPENING_COMMENT.exec(readFileSync(module, 'utf8')) ?? [];
  if (!/copyright/i.test(comment)) throw new Error(`${folder}: is bundled, but has no licence text`);
  return comment.replace(/^\/\/ ?|^\/\*|\*\/$/gm, '').trim();
};

const manifestOf = (folder: string): Manifest =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;

/** Returns the CycloneDX SBOM. It has no timestamp or serial number, so that builds are reproducible. */
const sbomOf = (modules: ReadonlyMap<string, string>): string => {
  const components = [...modules.keys()]
    .map(manifestOf)
    .map(({ name, version, license }) => ({
      type: 'library',
      name,
      version,
      purl: `pkg:npm/${name.replace('@', '%40')}@${version}`,
      ...(license === undefined ? {} : { licenses: [{ expression: license }] }),
    }));
  const distinct = [...new Map(components.map((component) => [component.purl, component])).values()];
  const sorted = distinct.toSorted((one, other) => (one.purl < other.purl ? -1 : 1));
  return `${JSON.stringify({ bomFormat: 'CycloneDX', specVersion: '1.5', version: 1, components: sorted })}\n`;
};

const noticesOf = (modules: ReadonlyMap<string, string>): string => {
  const sections = [...modules].map(([folder, module]) => {
    const { name, version, license = 'see below' } = manifestOf(folder);
    return `## ${name} - ${version} (${license})\n\n${licenceOf(folder, module)}\n`;
  });
  return ['# Licences\n\nThis build of Faultline contains these packages.\n', ...[...new Set(sections)].sort()].join(
    '\n',
  );
};

export interface Notices {
  /** Returns the plugin that collects packages from worker builds, which finish before the main build. */
  readonly collect: () => Plugin;
  /** Returns the plugin for the main build, which emits `NOTICES_FILE` and `SBOM_FILE`. */
  readonly emit: () => Plugin;
}

export const notices = (): Notices => {
  /** One bundled module of each package, by the package's folder. */
  const modules = new Map<string, string>();
  const plugin = (isMain: boolean): Plugin => ({
    name: 'notices',
    generateBundle(_options, bundle) {
      for (const id of Object.values(bundle).flatMap((made) => (made.type === 'chunk' ? made.moduleIds : []))) {
        const [folder] = PACKAGE.exec(normalizePath(id)) ?? [];
        if (folder !== undefined) modules.set(folder, id);
      }
      if (!isMain) return;
      this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source: noticesOf(modules) });
      this.emitFile({ type: 'asset', fileName: SBOM_FILE, source: sbomOf(modules) });
    },
  });
  return { collect: () => plugin(false), emit: () => plugin(true) };
};
