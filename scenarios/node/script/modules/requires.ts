/** Follows the calls of `require` in a `simulate()` test body, for the CommonJS loaders of Node.js and Jest. */
import { guardLoadedClients } from '../../loop/intercept/clients.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import { noteLoadFailure, noteLoaded } from './failedReloads.ts';
import { RunCache, importingProcess, isUserFile, loadForPackage, noteKept } from './runModules.ts';

export interface CommonModule {
  readonly filename?: string | null;
  readonly loaded?: boolean;
  children?: readonly unknown[];
}

type Kept = Parameters<typeof noteKept>;

/** The runs' copies of CommonJS modules. */
export class RequireCache extends RunCache<string, CommonModule> {
  /** The first file that the loader has looked up for the innermost call of `require`. */
  #request: { file?: string } = {};
  #hasNewPackage = false;
  readonly #packages: Kept[] = [];
  readonly #copies = new WeakSet<CommonModule>();

  override get(file: string): CommonModule | undefined {
    this.#request.file ??= file;
    return super.get(file);
  }

  override add(file: string, module: CommonModule): boolean {
    const isCopy = super.add(file, module, file);
    if (isCopy) this.#copies.add(module);
    else this.#hasNewPackage = true;
    return isCopy;
  }

  /**
   * Calls `load`, which is the loader's `require` for the module `parent`. `isForPackage` says that this module
   * outlives the run, and is being loaded.
   */
  require({ loop }: ScriptProcess, parent: CommonModule, isForPackage: boolean, load: () => unknown): unknown {
    const [outer, request] = [this.#request, {} as { file?: string }];
    const importer = parent.filename ?? '';
    const { waits } = loop;
    const isOutermost = !waits.isLoading;
    this.#request = request;
    try {
      return waits.inRequire(() => {
        const exports = isForPackage ? loadForPackage(load) : load();
        if (importingProcess() === undefined) return exports;
        if (request.file !== undefined && !this.has(request.file)) this.#noteKept(request.file, exports, importer);
        if (waits.requireDepth === 1) for (const kept of this.#packages.splice(0)) noteKept(...kept);
        if (waits.requireDepth === 1 || isUserFile(importer)) this.#guardNewClients();
        if (isOutermost) noteLoaded(loop);
        return exports;
      });
    } catch (error) {
      if (isOutermost) noteLoadFailure(loop, error);
      throw error;
    } finally {
      if (waits.requireDepth === 0) this.#packages.length = 0;
      this.#request = outer;
      // A parent that outlives the run would keep each run in memory.
      if (!this.#copies.has(parent) && parent.children?.some((child) => this.#copies.has(child as CommonModule)))
        parent.children = parent.children.filter((child) => !this.#copies.has(child as CommonModule));
    }
  }

  /** A module may configure a package while it loads, so a package is reported after the outermost call. */
  #noteKept(...kept: Kept): void {
    if (isUserFile(kept[0])) noteKept(...kept);
    else this.#packages.push(kept);
  }

  /** A client library that is first loaded in a run must be followed in that run as in the later ones. */
  #guardNewClients(): void {
    if (this.#hasNewPackage) guardLoadedClients();
    this.#hasNewPackage = false;
  }
}
