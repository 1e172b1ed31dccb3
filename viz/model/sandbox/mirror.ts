/** A copy of the run that `faultline up` serves, kept up to date from its recording. */
import { type RecordingPart, applyIncrement } from '../../../sim/run/live/increments.ts';
import { InteractiveRun } from '../../../sim/run/live/interactiveRun.ts';
import { Frames } from './frame.ts';
import { BoardRecording } from './liveBoard.ts';

/**
 * The state of the local copy of a `faultline up` run. `behind` means that more of the recording is waiting to be
 * fetched. `limit` means that the recording has reached its limit. `diverged` means that the copy differs from the
 * original run.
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
