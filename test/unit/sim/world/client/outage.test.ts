/**
 * Tests `OutageTracker`. An outage lasts from the invocation of the first failed probe to the completion of the next
 * successful probe.
 */
import { describe, expect, test } from 'vitest';
import { OutageTracker } from '../../../../../sim/world/client/probe.ts';

describe('OutageTracker', () => {
  test('there is no outage if no probe failed', () => {
    const outage = new OutageTracker();
    outage.succeeded(0, 5);
    expect(outage).toMatchObject({ isOpen: false, count: 0, successes: 1, failures: 0 });
    expect(outage.totalMicros(1000)).toBe(0);
  });

  test("an outage lasts from the first failed probe's start to the next successful probe's end", () => {
    const outage = new OutageTracker();
    outage.succeeded(0, 5);
    outage.failed(100);
    outage.failed(200);
    expect(outage.isOpen).toBe(true);
    expect(outage.totalMicros(450)).toBe(350);
    outage.succeeded(300, 420);
    expect(outage).toMatchObject({ isOpen: false, count: 1, closedMicros: 320 });
    expect(outage.totalMicros(9999)).toBe(320);
  });

  test('an outage starts at the earliest failed probe, even if failures are reported out of order', () => {
    const outage = new OutageTracker();
    outage.failed(200);
    outage.failed(100);
    outage.succeeded(300, 310);
    expect(outage.closedMicros).toBe(210);
  });

  test('a failed probe that started before the last successful probe opens no outage', () => {
    const outage = new OutageTracker();
    outage.succeeded(300, 310);
    outage.failed(200);
    expect(outage).toMatchObject({ isOpen: false, count: 0, failures: 1 });
  });

  test('a successful probe that started before an outage does not end it', () => {
    const outage = new OutageTracker();
    outage.failed(200);
    outage.succeeded(100, 400);
    expect(outage.isOpen).toBe(true);
    outage.succeeded(500, 510);
    expect(outage.closedMicros).toBe(310);
  });

  test('the durations of several outages are summed', () => {
    const outage = new OutageTracker();
    outage.failed(100);
    outage.succeeded(200, 210);
    outage.failed(1000);
    outage.succeeded(1100, 1150);
    outage.failed(2000);
    expect(outage).toMatchObject({ count: 3, closedMicros: 260 });
    expect(outage.totalMicros(2500)).toBe(760);
  });
});
