/**
 * The controls for building the sandbox's deployment: node counts in a bar above the diagram, and settings in a panel.
 */
import {
  type Count,
  PERSISTENCES,
  SETUP_PRESETS,
  type Setup,
  type SetupPreset,
  boundsOf,
  presetOf,
} from '../model/sandbox/setup.ts';
import { button, element } from '../ui/dom.ts';
import { sandboxText } from './sandboxText.ts';

export interface BuilderEvents {
  /** Replays the current session on a changed deployment. */
  change(setup: Setup): void;
}

type SetupRenderer = (setup: Setup) => void;

export class Builder {
  readonly bar: HTMLFieldSetElement = element('fieldset', { id: 'builder', 'aria-label': sandboxText('start') });
  readonly settings: HTMLFieldSetElement = element('fieldset', {
    id: 'settings',
    'aria-label': sandboxText('tab.settings'),
  });
  private readonly events: BuilderEvents;
  private readonly note = element('p', { class: 'quiet' });
  private readonly renderers: SetupRenderer[] = [];
  private setup: Setup = SETUP_PRESETS.sentinel;

  constructor(events: BuilderEvents) {
    this.events = events;
    const starts = (Object.keys(SETUP_PRESETS) as SetupPreset[]).map(
      (name) => new Option(sandboxText(`start.${name}`), name),
    );
    const start = element('select', { 'aria-label': sandboxText('start') }, ...starts);
    start.addEventListener('change', () => this.change(SETUP_PRESETS[start.value as SetupPreset]));
    const syncs = PERSISTENCES.map((name) => new Option(name === 'none' ? sandboxText('noAof') : name, name));
    const persistence = element('select', {}, ...syncs);
    persistence.addEventListener('change', () =>
      this.change({ persistence: persistence.value as Setup['persistence'] }),
    );
    this.renderers.push((setup) => {
      start.value = presetOf(setup);
      persistence.value = setup.persistence;
    });
    this.bar.append(start, this.stepper('primaries'), this.stepper('replicas'), this.stepper('sentinels'));
    this.settings.append(
      this.note,
      this.number('quorum', ({ sentinels }) => (sentinels > 0 ? 'quorum' : null)),
      this.number('timeoutMs', ({ sentinels, isCluster }) =>
        isCluster ? 'cluster-node-timeout' : sentinels > 0 ? 'down-after-milliseconds' : null,
      ),
      this.number('minReplicas', () => 'min-replicas-to-write'),
      this.number('maxLagSeconds', () => 'min-replicas-max-lag'),
      this.field('persistence', persistence, () => 'appendfsync'),
    );
  }

  show(setup: Setup, isFixed: boolean): void {
    this.setup = setup;
    this.bar.disabled = isFixed;
    this.settings.disabled = isFixed;
    this.note.textContent = sandboxText(isFixed ? 'fixed' : 'replayed');
    for (const show of this.renderers) show(setup);
  }

  private change(changed: Partial<Setup>): void {
    // Update the local setup first, since the next change may come before the worker has replied.
    this.show({ ...this.setup, ...changed }, false);
    this.events.change(this.setup);
  }

  private stepper(name: 'primaries' | 'replicas' | 'sentinels'): HTMLElement {
    const [label, count] = [element('span'), element('b')];
    const less = button('−', sandboxText(`remove.${name}`), () => this.change({ [name]: this.setup[name] - 1 }));
    const more = button('+', sandboxText(`add.${name}`), () => this.change({ [name]: this.setup[name] + 1 }));
    const root = element('div', { class: 'stepper' }, label, less, count, more);
    this.renderers.push((setup) => {
      const [min, max] = boundsOf(setup.isCluster)[name];
      root.hidden = min === max;
      label.textContent = sandboxText(name === 'replicas' && setup.isCluster ? 'replicasEach' : name);
      count.textContent = String(setup[name]);
      less.disabled = setup[name] <= min;
      more.disabled = setup[name] >= max;
    });
    return root;
  }

  private number(
    name: Exclude<Count, 'primaries' | 'replicas' | 'sentinels'>,
    directiveOf: (setup: Setup) => string | null,
  ): HTMLElement {
    const [min, max] = boundsOf(false)[name];
    const input = element('input', { type: 'number', min: String(min), max: String(max), required: '' });
    input.addEventListener('change', () => {
      if (input.reportValidity()) this.change({ [name]: input.valueAsNumber });
    });
    let shown: number | null = null;
    this.renderers.push((setup) => {
      // Do not overwrite a value that the user is typing.
      if (setup[name] !== shown || input !== document.activeElement) input.valueAsNumber = setup[name];
      shown = setup[name];
    });
    return this.field(name, input, directiveOf);
  }

  /** Renders a setting's field. `directiveOf` returns the setting's name in Redis, or null if it does not apply. */
  private field(
    name: Exclude<keyof Setup, 'isCluster' | 'primaries' | 'replicas' | 'sentinels'>,
    input: HTMLElement,
    directiveOf: (setup: Setup) => string | null,
  ): HTMLElement {
    const directive = element('code');
    const root = element('label', {}, directive, input, element('span', {}, sandboxText(`setting.${name}`)));
    this.renderers.push((setup) => {
      directive.textContent = directiveOf(setup);
      root.hidden = directiveOf(setup) === null;
    });
    return root;
  }
}
