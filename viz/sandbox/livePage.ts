/**
 * The page of `faultline up --view`. It draws a local replay of the running deployment, and sends the user's faults to
 * its control API.
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { LiveEvent } from '../../sim/run/live/liveEvents.ts';
import type { ForecastStep } from '../model/sandbox/forecast.ts';
import type { Step } from '../../sim/run/live/steps.ts';
import type { Phrase } from '../../sim/base/text/phrase.ts';
import { legend } from '../panels/legend.ts';
import type { Localize } from '../texts/localizer.ts';
import { showAlert } from '../ui/alert.ts';
import { element, find } from '../ui/dom.ts';
import { alertOnError, fillTop, showStatus } from './chrome.ts';
import { SandboxClient } from './client.ts';
import { ReportPanel } from './reportPanel.ts';
import { SceneView } from './sceneView.ts';
import { Tabs } from './tabs.ts';
import { clockText, sandboxText } from './sandboxText.ts';

const POLL_MS = 40;
/** The polling interval after the recording has ended. Polling continues because the deployment may be reset. */
const STOPPED_POLL_MS = 1000;

/** The base URL of the control API, which serves this page under `view/`. */
const API = new URL('..', location.href).href;

const inject = async (step: Step, localize: Localize): Promise<void> => {
  const response = await fetch(`${API}inject`, { method: 'POST', body: JSON.stringify(step) });
  if (response.ok) return;
  const { error, phrase } = (await response.json()) as { readonly error: string; readonly phrase?: Phrase };
  showAlert(localize(phrase ?? error));
};

/**
 * Converts an event that `faultline up` prints into a caption. Unlike in the sandbox, events cannot be predicted,
 * because the clients are real.
 */
const captionOf = ({ atMs, phrase, type }: LiveEvent, localize: Localize): ForecastStep => ({
  at: Math.floor(atMs * MICROS_PER_MS),
  code: 'live',
  values: { said: localize(phrase), detail: '' },
  tone: 'plain',
  weight: 0,
  isInjected: type === 'fault',
});

export const showLive = async (speak: Promise<Localize>): Promise<void> => {
  const client = new SandboxClient(speak);
  let now = 0;
  let injected: Promise<unknown> = Promise.resolve();
  const scene = new SceneView({
    // Send the steps in order, since a new partition must follow the healing of the previous partition.
    inject: (step) => alertOnError((injected = injected.catch(() => null).then(async () => inject(step, await speak)))),
    talk: null,
    // A live deployment cannot be paused.
    pause: () => undefined,
    say: showStatus,
  });
  const renew = async (at: number): Promise<void> => report.show(await client.ask('report', null), at, await speak);
  const report: ReportPanel = new ReportPanel({
    client,
    renew: () => alertOnError(renew(now)),
    reached: () => now,
    attempt: alertOnError,
  });
  const tabs = new Tabs(
    [
      ['report', report.root],
      ['legend', ...legend()],
    ],
    (name) => void (name === 'report' && report.update()),
  );
  tabs.show('legend');
  const clock = element('output', { id: 'clock', 'aria-live': 'off' });
  find('transport', HTMLElement).prepend(clock);
  fillTop(sandboxText('titleLive'), []);
  const speaker = await speak;
  for (let before = 'current'; ;) {
    const followed = await client.ask('follow', API).catch(() => null);
    if (followed === null) return showAlert(sandboxText('live.gone'));
    const { frame, state } = followed;
    if (state === 'diverged') return showAlert(sandboxText('live.diverged'));
    if (state !== before) showStatus(state === 'current' ? '' : sandboxText(`live.${state}`));
    if (state !== before && state === 'limit') showAlert(sandboxText('live.limit'));
    before = state;
    ({ now } = frame);
    clock.textContent = clockText(now);
    if (frame.scene !== null) scene.narrator.setSteps(frame.scene.events.map((event) => captionOf(event, speaker)));
    scene.show(frame, 1);
    if (state === 'behind') continue;
    await new Promise((resolve) => {
      setTimeout(resolve, state === 'limit' ? STOPPED_POLL_MS : POLL_MS);
    });
  }
};
