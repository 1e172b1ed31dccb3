/**
 * An index of the messages that pass a filter, in order of arrival. It is built once per filter, so that a time range
 * can be found by binary search.
 */
import type { Recording } from '../recording.ts';

/** The empty node filter, which shows the messages of all nodes. */
const ALL: Uint8Array = new Uint8Array(0);

export class MessageIndex {
  /** The indexes in `Recording.messages` of the messages that pass the filter. */
  readonly shown: Int32Array;
  /** The arrival times of the indexed messages, in virtual microseconds. */
  readonly at: Float64Array;
  readonly count: number;
  private readonly words: Uint8Array;
  private readonly talkers: Uint8Array;
  private readonly laneOf: Int16Array;

  /**
   * See `SliceRequest` for `words`, `laneOf` and `talkers`. A message is shown only if both of its ends have a lane.
   */
  constructor(
    { rows, messages, messageCount }: Recording,
    words: Uint8Array,
    laneOf: Int16Array,
    talkers: Uint8Array = ALL,
  ) {
    this.words = words;
    this.talkers = talkers;
    this.laneOf = laneOf;
    const shown = new Int32Array(messageCount);
    let count = 0;
    for (let message = 0; message < messageCount; message++) {
      const row = messages.row[message] as number;
      const [from, to] = [messages.from[message] as number, rows.node[row] as number];
      const lane = laneOf[to] as number;
      const isShown =
        words[rows.word[row] as number] === 1 &&
        lane >= 0 &&
        (laneOf[from] as number) >= 0 &&
        talkers[from] !== 0 &&
        talkers[to] !== 0;
      if (isShown) shown[count++] = message;
    }
    this.shown = shown.slice(0, count);
    this.count = count;
    this.at = Float64Array.from(this.shown, (message) => rows.at[messages.row[message] as number] as number);
  }

  /** Returns whether this index was built for the given filter. */
  isFor(words: Uint8Array, laneOf: Int16Array, talkers: Uint8Array = ALL): boolean {
    return isSame(words, this.words) && isSame(talkers, this.talkers) && isSame(laneOf, this.laneOf);
  }
}

const isSame = (left: ArrayLike<number>, right: ArrayLike<number>): boolean => {
  if (left.length !== right.length) return false;
  for (let index = 0; index < left.length; index++) if (left[index] !== right[index]) return false;
  return true;
};
