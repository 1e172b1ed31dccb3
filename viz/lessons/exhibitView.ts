/** Shows a lesson's exhibit below the diagram: a part of a file, or the reply of a server in the lesson's run. */
import type { Exhibit } from '../../scenarios/catalog/lessons/exhibits.ts';
import { excerptOf, markedParts } from '../model/exhibitText.ts';
import { element, find } from '../ui/dom.ts';
import type { RunStoreClient } from '../worker/runStoreClient.ts';
import { readExhibitFile } from './exhibitFiles.ts';

/** An exhibit with more lines is set in two columns, so that the diagram keeps its space. */
const COLUMN_LINES_MAX = 9;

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
          ...markedParts(line, exhibit.marks).map((part, index) =>
            index % 2 === 0 ? part : element('mark', {}, part),
          ),
        ),
      );
    root.querySelector('pre')?.remove();
    const pre = element('pre', { tabindex: '0', class: lines.length > COLUMN_LINES_MAX ? 'long' : '' }, ...lines);
    root.append(pre);
    pre.scrollTop = pre.querySelector('mark')?.offsetTop ?? 0;
  }
}
