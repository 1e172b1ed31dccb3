import { describe, expect, test } from 'vitest';
import { SENTINEL_EVENT } from '../../../../engine/protocol/sentinelNames.ts';
import { CausalLinks } from '../../../../viz/model/causalLinks.ts';
import { cachedRun } from '../../../support/cachedRun.ts';

describe('CausalLinks', () => {
  const { recording } = cachedRun('sentinel/primary-killed');
  const links = new CausalLinks(recording);
  const rowOf = (kind: string, note?: string): number => {
    for (let row = 0; row < recording.count; row++) {
      if (recording.kindName(row) === kind && (note === undefined || recording.word(row) === note)) return row;
    }
    throw new Error(`no ${kind}`);
  };

  test("the causes of a leader's election include votes, and all precede it", () => {
    const causes = links.causes(rowOf('note', 'leader'));
    expect(causes.map((row) => recording.word(row))).toContain('vote');
    for (const row of causes) expect(row).toBeLessThan(rowOf('note', 'leader'));
    expect(links.because(rowOf('note', 'odown'))).not.toHaveLength(0);
  });

  test('an event is listed among the effects of each of its causes', () => {
    const kill = rowOf('kill');
    const plan = links.parent(kill);
    expect(recording.kindName(plan)).toBe('plan');
    expect(links.effects(plan)).toContain(kill);
    const odown = rowOf('note', 'odown');
    for (const cause of links.because(odown)) expect(links.children(cause)).toContain(odown);
  });

  test('the effects of an election include the replica selection, and a promotion has later effects', () => {
    const events = links.effects(rowOf('note', 'leader')).map((row) => JSON.stringify(recording.detail(row) ?? ''));
    for (const step of [SENTINEL_EVENT.selectedReplica, SENTINEL_EVENT.switchPrimary])
      expect(
        events.some((said) => said.includes(step)),
        step,
      ).toBe(true);
    const promotion =
      [...recording.detailed()].findLast(([, detail]) => JSON.stringify(detail).includes('"role":"primary"'))?.[0] ?? 0;
    expect(links.effects(promotion).length).toBeGreaterThan(0);
    for (const row of links.effects(promotion)) expect(row).toBeGreaterThan(promotion);
  });
});
