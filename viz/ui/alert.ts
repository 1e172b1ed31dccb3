/** A banner for important errors. It stays until it is dismissed or a run is shown. */
import { text } from '../texts/text.ts';
import { button, element } from './dom.ts';

export const clearAlert = (): void => document.getElementById('alert')?.remove();

export const showAlert = (message: string): void => {
  clearAlert();
  // Put the banner inside an open modal dialog, since behind the dialog it could not be read or closed.
  (document.querySelector('dialog.sheet[open]') ?? document.body).append(
    element(
      'div',
      { id: 'alert', role: 'alert' },
      element('p', {}, message),
      button('✕', text('tool.close'), clearAlert),
    ),
  );
};
