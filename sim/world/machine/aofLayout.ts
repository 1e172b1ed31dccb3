/**
 * Finds the starts at which a server does not read the AOF that it last wrote, because its version changed. Redis 6.2
 * ignores the AOF directory of later versions. Later versions adopt a single-file AOF only if they find no directory.
 */
import { type VersionName, splitsAof } from '../../../engine/index.ts';

export class AofLayout {
  /** The times of the starts that ignored the latest AOF, in simulated microseconds. */
  readonly ignoredAt: number[] = [];
  private wasSplit: boolean | null = null;
  private hasDirectory = false;

  /** Called for each start with `appendonly yes`. */
  started(version: VersionName, nowMicros: number): void {
    const isSplit = splitsAof(version);
    if (this.hasDirectory && isSplit !== this.wasSplit) this.ignoredAt.push(nowMicros);
    this.wasSplit = isSplit;
    this.hasDirectory ||= isSplit;
  }
}
