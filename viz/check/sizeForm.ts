/** The fields in which a dataset size and a write rate are declared for a check. */
import { text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import type { Sizing } from './browserCheck.ts';

export class SizeForm {
  private readonly data = element('input', { type: 'text', id: 'size-data', placeholder: '20GB' });
  private readonly writeRate = element('input', { type: 'text', id: 'size-rate', placeholder: '30MB/s' });
  private readonly headroom = element('input', { type: 'checkbox', id: 'size-headroom' });
  readonly element: HTMLElement = element(
    'p',
    { class: 'row test-size' },
    element('label', {}, `${text('test.data')} `, this.data),
    element('label', {}, `${text('test.writeRate')} `, this.writeRate),
    element('label', { class: 'ticked' }, this.headroom, ` ${text('test.headroom')}`),
  );

  /** The size options entered in the form. Empty fields mean a tiny dataset. */
  get sizing(): Sizing {
    const given = Object.entries({ data: this.data.value.trim(), writeRate: this.writeRate.value.trim() });
    return {
      size: Object.fromEntries(given.filter(([, value]) => value !== '')),
      sizeNames: (field) => text(field === 'data' ? 'test.data' : 'test.writeRate'),
      headroom: this.headroom.checked,
    };
  }
}
