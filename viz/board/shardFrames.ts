/**
 * Computes the frame around each cluster shard, in pixels. A shard is a slot owner and its replicas. The functions are
 * pure.
 */
import type { BoardSource, BoardState } from '../model/story/boardState.ts';
import { ownersAt, votersIn } from '../model/story/ownedSlots.ts';
import type { BoardLayout, CardBox } from './boardLayout.ts';
import { type BoardBox, boxAround, overlap } from './labels.ts';

export interface ShardFrame extends BoardBox {
  readonly owner: string;
  readonly members: readonly string[];
}

/** The padding of a shard's frame: half the minimum gap between two cards. */
const PADDING = 3;

/**
 * Returns the primary that owns the slots of `node`'s shard. A dead node counts in the shard that it was last in. For a
 * primary that was failed over, the result is its successor.
 */
const ownerOf = (
  source: BoardSource,
  state: BoardState,
  names: ReadonlyMap<string, string>,
  node: string,
  now: number,
): string | undefined => {
  const span = source.beliefs.find(({ believer }) => believer === node)?.spans.findLast(({ from }) => from <= now);
  const primary = names.get(span?.primary ?? '');
  if (state.slots.some(({ owner }) => owner === primary)) return primary;
  const [claimed] = ownersAt(
    source.board.slots.filter((slot) => slot.node === primary),
    now,
  );
  return claimed && state.slots.find(({ first, last }) => first <= claimed.first && claimed.first <= last)?.owner;
};

/** Returns the frames of all shards. If a shard's cards are not adjacent, each card gets its own frame. */
export const shardFrames = (
  source: BoardSource,
  state: BoardState,
  { cards, sides }: BoardLayout,
  now: number,
): readonly ShardFrame[] => {
  if (state.slots.length === 0) return [];
  const names = new Map(source.names);
  const owners = new Map(state.servers.map(({ name }) => [name, ownerOf(source, state, names, name, now)]));
  const boxOf = (name: string): BoardBox => {
    const card = cards.get(name) as CardBox;
    return boxAround(card, card.width / 2, card.height / 2);
  };
  const frameOf = (owner: string, members: readonly string[]): ShardFrame => {
    const edges = (edge: keyof BoardBox): readonly number[] => members.map((name) => boxOf(name)[edge]);
    const [left, top] = [Math.min(...edges('left')) - PADDING, Math.min(...edges('top')) - PADDING];
    return {
      owner,
      members,
      left,
      top,
      right: Math.max(...edges('right')) + PADDING,
      bottom: Math.max(...edges('bottom')) + PADDING,
    };
  };
  return votersIn(state.slots).flatMap((owner) =>
    sides.flatMap((side) => {
      const members = side.names.filter((name) => owners.get(name) === owner);
      if (members.length === 0) return [];
      const whole = frameOf(owner, members);
      const isShared = side.names.some((name) => !members.includes(name) && overlap(whole, boxOf(name)));
      return isShared ? members.map((name) => frameOf(owner, [name])) : [whole];
    }),
  );
};
