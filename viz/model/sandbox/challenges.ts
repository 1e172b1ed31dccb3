/** The challenges of the sandbox, from easy to hard. `grade.ts` has their conditions. */
import { SETUP_PRESETS, type Setup } from './setup.ts';

export interface Challenge {
  readonly name: 'failover' | 'lose' | 'wipe' | 'stall' | 'fence' | 'survive';
  /**
   * The type of challenge: `play` grades the faults and commands that the user applies to a given deployment, and
   * `build` tests the user's own deployment with fixed faults.
   */
  readonly kind: 'play' | 'build';
  readonly setup: Setup;
}

export const CHALLENGES: readonly Challenge[] = [
  { name: 'failover', kind: 'play', setup: SETUP_PRESETS.sentinel },
  { name: 'lose', kind: 'play', setup: SETUP_PRESETS.sentinel },
  { name: 'wipe', kind: 'play', setup: SETUP_PRESETS.sentinel },
  { name: 'stall', kind: 'play', setup: SETUP_PRESETS.cluster },
  { name: 'fence', kind: 'build', setup: { ...SETUP_PRESETS.sentinel, replicas: 1 } },
  { name: 'survive', kind: 'build', setup: { ...SETUP_PRESETS.replication, replicas: 1 } },
];
