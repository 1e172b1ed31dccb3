/** Shows a lesson's exhibit below the diagram: a part of a file, or the reply of a server in the lesson's run. */
import type { Exhibit } from '../../scenarios/catalog/lessons/exhibits.ts';
import { excerptOf, markedParts } from '../model/lessons/exhibitText.ts';
import { type Child, element, find } from '../ui/dom.ts';
import type { RunStoreClient } from '../worker/runStoreClient.ts';
import { readExhibitFile } from './exhibitFiles.ts';

/** Returns text with a possible line break after each comma, since a line of INFO has no spaces. */
const breakable = (text: string): readonly Child[] =>
  text.split(/(?<=,)/).flatMap((part) => (part.endsWith(',') ? [part, element('wbr')] : [part]));

export class ExhibitView {
  private readonly root = element('figure', { id: 'exhibit', hidden: '' });
  private readonly client: RunStoreClient;
  private wanted: Exhibit | undefined;

  constructor(client: RunStoreClient) {
    this.client = client;
    find('picture', HTMLElement).append(this.root);
  }

  /** Shows an exhibit, or none. A server is asked at the time `at` of the run, in microseconds. */
  async show(exhibit: Exhibit | undefined, run: number, at: number): Promise<void> {
    const { root } = this;
    this.wanted = exhibit;
    root.hidden = exhibit === undefined;
    root.replaceChildren();
    if (exhibit === undefined) return;
    const isFile = 'file' in exhibit;
    root.append(element('figcaption', {}, isFile ? exhibit.file : `${exhibit.node}> ${exhibit.command.join(' ')}`));
    const [content = ''] = isFile
      ? [excerptOf(readExhibitFile(exhibit.file), exhibit)]
      : await this.client.ask('console', { run, at, node: exhibit.node, commands: [exhibit.command] });
    if (this.wanted !== exhibit) return;
    const lines = content
      .trimEnd()
      .split('\n')
      .map((line) =>
        element(
          'span',
          {},
          ...markedParts(line, exhibit.marks).flatMap((part, index) =>
            index % 2 === 1 ? element('mark', {}, part) : isFile ? part : breakable(part),
          ),
        ),
      );
    root.querySelector('pre')?.remove();
    const pre = element('pre', { tabindex: '0', class: isFile ? 'file' : 'reply' }, ...lines);
    root.append(pre);
    scrollToMarks(pre);
  }
}

/** Shows as many marks as fit, and scrolls no further, so that the lines above them show how they are nested. */
const scrollToMarks = (pre: HTMLElement): void => {
  const marks = [...pre.querySelectorAll('mark')];
  const endOf = (mark: HTMLElement): number => mark.offsetTop + mark.offsetHeight;
  const seenFrom = (top: number): number =>
    marks.filter((mark) => mark.offsetTop >= top && endOf(mark) <= top + pre.clientHeight).length;
  const tops = marks.map((mark) => Math.max(0, endOf(mark) - pre.clientHeight));
  pre.scrollTop = tops.reduce((best, top) => (seenFrom(top) > seenFrom(best) ? top : best), 0);
};
