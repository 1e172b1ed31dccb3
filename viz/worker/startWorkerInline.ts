/**
 * Starts the worker of the single-file build. Its code is inlined, since a page opened from `file://` cannot load other
 * files.
 */
import InlineWorker from './worker.ts?worker&inline';

export const startWorker = (): Worker => new InlineWorker();
