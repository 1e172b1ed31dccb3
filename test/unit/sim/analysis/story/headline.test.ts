import { expect, test } from 'vitest';
import { defineScenario, runScenario } from '../../../../../scenarios/api/library.ts';

test.each([5000, 20_000])(
  'an outage of all remaining clients is total, also if one client stops at %i ms',
  (untilMs) => {
    const client = { kind: 'setAdd', server: 'n1:6379' } as const;
    const scenario = defineScenario({
      name: 'finished-client',
      topology: { processes: [{ name: 'n1' }] },
      workload: {
        clients: [
          { ...client, name: 'C1', untilMs },
          { ...client, name: 'C2' },
        ],
      },
      plan: [{ when: { atMs: 10_000 }, do: 'pause', target: 'n1', forMs: 4000 }],
      durationMs: 20_000,
    });
    expect(runScenario(scenario, 1).explanation?.account?.headline[0]?.text).toBe(
      'Writes failed for 4.0 s after n1 was paused.',
    );
  },
);
