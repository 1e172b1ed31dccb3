/** A copy of the run that `faultline up` serves, kept up to date from its recording. */
import { type RecordingPart, applyIncrement } from '../../../sim/live/increments.ts';
import { InteractiveRun } from '../../../sim/live/interactiveRun.ts';
import { Frames } from './frame.ts';
import { BoardRecording } from './liveBoard.ts';

/**
 * The state of the mirrored run: `behind` if more data is waiting, `limit` if the recording has ended, `diverged` if it
 * differs from the original.
 */
export type MirrorState = 'current' | 'behind' | 'limit' | 'diverged';

export class Mirror {
  readonly run: InteractiveRun;
  readonly frames: Frames;
  /** Which run of `faultline up` this object copies. The number increases with each reset of the deployment. */
  readonly number: number;

  constructor(number: number, { scenario, seed }: NonNullable<RecordingPart['start']>) {
    const recording = new BoardRecording(scenario);
    this.number = number;
    this.run = new InteractiveRun(scenario, seed, { sink: recording, recordingBytesMax: Infinity });
    this.frames = new Frames(this.run, recording, null);
  }

  follow({ increment }: RecordingPart): MirrorState {
    if (increment === null) return 'limit';
    if (!applyIncrement(this.run, increment)) return 'diverged';
    return increment.traceHash === null ? 'behind' : 'current';
  }
}
