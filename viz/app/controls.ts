/** The timeline's toolbar: stepping between events, zoom, search and the clock mode. */
import { button, find } from '../ui/dom.ts';
import type { Stage } from './stage.ts';
import { text } from '../texts/text.ts';

/** Creates the toolbar's elements. `step` moves to the previous or next event. */
export const controls = (stage: Stage, step: (by: 1 | -1) => void): readonly HTMLElement[] => {
  const { timeline } = stage;
  find('all', HTMLElement).addEventListener('click', () => timeline.showAll());
  return [
    button('◁', text('control.back'), () => step(-1)),
    button('▷', text('control.on'), () => step(1)),
    button('+', text('control.zoomIn'), () => timeline.zoom(0.5)),
    button('−', text('control.zoomOut'), () => timeline.zoom(2)),
    button('▭', text('control.whole'), () => timeline.showWhole()),
    Object.assign(
      button(text('tool.search'), text('control.search'), () => stage.search()),
      { id: 'search' },
    ),
    stage.modes,
    stage.slots.root,
  ];
};
