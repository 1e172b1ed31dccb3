/** The button that cancels a run. It appears only when the run takes noticeably long. */
import type { RunStoreClient } from '../worker/runStoreClient.ts';

const PATIENCE_MS = 400;

export const offerStop = (stop: HTMLButtonElement, client: RunStoreClient): void => {
  let patience = 0;
  client.onRunning = (isRunning) => {
    clearTimeout(patience);
    if (isRunning)
      patience = window.setTimeout(() => {
        stop.hidden = false;
      }, PATIENCE_MS);
    else stop.hidden = true;
  };
  stop.addEventListener('click', () => client.stop());
};
