/** The button that cancels a run. It appears only when the run takes noticeably long. */
import type { RunStoreClient } from '../worker/runStoreClient.ts';

const SHOW_DELAY_MS = 400;

export const setUpStopButton = (stop: HTMLButtonElement, client: RunStoreClient): void => {
  let showTimer = 0;
  client.onRunning = (isRunning) => {
    clearTimeout(showTimer);
    if (isRunning)
      showTimer = window.setTimeout(() => {
        stop.hidden = false;
      }, SHOW_DELAY_MS);
    else stop.hidden = true;
  };
  stop.addEventListener('click', () => client.stop());
};
