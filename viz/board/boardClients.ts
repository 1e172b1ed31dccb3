/** The card of a client: its name, how its last request ended, and the lock that it believes it holds. */
import type { BoardClient } from '../model/story/boardState.ts';
import { text } from '../texts/text.ts';
import type { CardBox } from './boardLayout.ts';
import { drawFrame, nameWordings, newCard, part, setTitle, texts, writeRow } from './card.ts';
import { HEAD_HEIGHT } from './cardSizes.ts';

export const newClient = (): SVGGElement => newCard(...texts('name', 'told', 'lock'));

/** Updates a client's card. `short` is the name to show if the full name does not fit. */
export const updateClient = (group: SVGGElement, client: BoardClient, box: CardBox, short: string): void => {
  const { name, told: fate, server, app, lock, error } = client;
  // A request for a lock that another client holds gets a reply, but no OK.
  const told = lock === '' && fate === 'acknowledged' ? 'noLock' : (fate ?? 'silent');
  const state = app === 'dead' || app === 'silent' ? app : told;
  const said = text(app === 'dead' ? 'board.dead' : app === 'silent' ? 'board.tape' : `board.${told}`);
  const hasRows = box.height > HEAD_HEIGHT;
  const inside = drawFrame(group, box, ['client', state, app === null ? '' : 'app', hasRows ? '' : 'bare']);
  const holds = lock === null || lock === '' ? [] : [text('board.holds', { key: lock }), text('board.holdsShort')];
  const values = { name, told: [said, ...holds.slice(0, 1)].join(', ') };
  setTitle(
    group,
    server === null ? text('board.clientWithoutServer', values) : text('board.client', { ...values, server }),
  );
  const brief = state === 'lost' || state === 'unknown' ? [text(`board.${state}Short`)] : [];
  writeRow(part(group, 'name'), inside, 0, nameWordings(name, short), { isBold: true });
  writeRow(
    part(group, 'told'),
    inside,
    1,
    hasRows ? [...(state === 'failed' && error !== undefined ? [error] : []), said, ...brief] : [],
    { isBold: true },
  );
  writeRow(part(group, 'lock'), inside, 2, holds, { isBold: true });
};
