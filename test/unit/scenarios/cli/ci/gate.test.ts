/** Tests the rules that make `check` fail: severity thresholds, accepted findings and baseline comparisons. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { CheckDocument } from '../../../../../scenarios/check/checkDocument.ts';
import { parseBaseline } from '../../../../../scenarios/cli/ci/baselineFile.ts';
import type { GateDecision, GateRules } from '../../../../../scenarios/cli/ci/gate.ts';
import { gateText } from '../../../../../scenarios/cli/ci/gateText.ts';
import { styleFor } from '../../../../../scenarios/node/io/tables.ts';
import { applySize } from '../../../../../sim/inputs/importers/deployment/applySize.ts';
import { phrase } from '../../../../../sim/base/text/phrase.ts';
import type { WrittenSize } from '../../../../../sim/model/topology/sizeFields.ts';
import {
  type CheckResultSpec,
  type Harm,
  baselineOf,
  finding,
  jsonOf,
  judgeFixture,
  row,
  topologyOf,
} from './checkResultFixtures.ts';

const NO_VOLUME = finding('no-volume', 'critical');
const NO_SENTINELS = finding('no-sentinels', 'medium');

const texts = (all: readonly { readonly text: string }[] = []): readonly string[] => all.map(({ text }) => text);
const against = (then: CheckResultSpec, now: CheckResultSpec, rules: Partial<GateRules> = {}): GateDecision =>
  judgeFixture(now, { baseline: baselineOf(then), ...rules }).gate;
const gapsOf = ({ comparison }: GateDecision): object =>
  Object.fromEntries(comparison?.gaps.map(({ kind, names }) => [kind, names]) ?? []);

describe('--fail-on', () => {
  test.each([
    [null, true],
    ['critical', true],
    ['high', true],
    ['medium', false],
    ['low', false],
  ] as const)('with --fail-on %s, a check with a medium-severity finding passes: %s', (failOn, ok) => {
    expect(judgeFixture({ findings: [NO_SENTINELS] }, { failOn }).gate.ok).toBe(ok);
  });

  test('the report gives the reason for each accepted finding, and warns of accept entries that match nothing', () => {
    const acceptances = [
      { id: 'no-volume', reason: 'a cache' },
      { id: 'single-node', reason: 'cheap' },
    ];
    const { gate } = judgeFixture({ findings: [NO_VOLUME] }, { failOn: 'low', acceptances });
    expect(gateText(styleFor({}), gate).split('\n')).toEqual([
      'Accepted: no-volume: a cache',
      '! the accepted finding single-node was not found; remove it from accept.findings',
      'Passed: no unaccepted finding has the severity low or higher',
    ]);
    expect(judgeFixture({ asked: { findings: false } }, { acceptances }).gate.unused).toEqual([]);
  });

  test('--fail-on fails if findings of that severity were disabled or not fully evaluated', () => {
    const unfinished = (id: string): CheckResultSpec => ({ coverage: { unfinishedFindings: [id] } });
    expect(judgeFixture({ asked: { findings: false } }, { failOn: 'high' }).gate.ok).toBe(false);
    expect(judgeFixture(unfinished('no-volume'), { failOn: 'high' }).gate.ok).toBe(false);
    expect(judgeFixture(unfinished('no-sentinels'), { failOn: 'high' }).gate.ok).toBe(true);
    expect(judgeFixture(unfinished('no-volume')).gate.ok).toBe(true);
  });

  test('without --fail-on, the CI gate adds no text and keeps the result of the check', () => {
    expect(gateText(styleFor({}), judgeFixture({ findings: [NO_VOLUME] }).gate)).toBe('');
    expect(judgeFixture({ rows: [], unserved: 'no primary' }).gate.ok).toBe(false);
    expect(judgeFixture({ rows: [row('main/kill', {}, { problems: ['diverged'] })] }).gate.ok).toBe(false);
    expect(judgeFixture({ rows: [row('main/kill', { down: 9000 })], asked: { require: 'rto<=5s' } }).gate.ok).toBe(
      false,
    );
  });
});

describe('comparison of a fault with its baseline', () => {
  const compare = (then: Harm, now: Harm): GateDecision =>
    against({ rows: [row('main/power', then)] }, { rows: [row('main/power', now)] });

  test.each<readonly [Harm, Harm, string]>([
    [{ down: 6000 }, { down: 63_000 }, 'the downtime of main/power from 6.0 s to 63.0 s'],
    [{ down: 0 }, { down: 1500 }, 'the downtime of main/power from none to 1.5 s'],
    [{ down: 6000 }, { down: 'afterRepair' }, 'the downtime of main/power from 6.0 s to the whole length'],
    [{ down: 'afterRepair' }, { down: 'never' }, 'to an outage that does not end'],
    [{}, { loss: 20 }, 'the data loss of main/power from none to 20 ms of writes on main'],
    [{ loss: 500 }, { loss: 5000 }, 'from 0.5 s of writes on main to 5.0 s'],
    [{ loss: 'shard' }, { loss: 'dataset' }, 'to the whole dataset'],
  ])('a change from %j to %j is a regression, and the reverse is an improvement', (then, now, text) => {
    const [worse, better] = [compare(then, now), compare(now, then)];
    expect(worse).toMatchObject({ ok: false, failingFaults: ['main/power'] });
    expect(texts(worse.comparison?.regressions)).toEqual([expect.stringContaining(text)]);
    expect(better.ok).toBe(true);
    expect(texts(better.comparison?.improvements)).toEqual([expect.stringMatching(/^lowers/)]);
  });

  test.each<readonly [Harm, Harm]>([
    [{ down: 6000 }, { down: 8500 }],
    [{ down: 60_000 }, { down: 67_000 }],
    [{ down: 900 }, { down: 1100 }],
    [{ loss: 200 }, { loss: 1100 }],
    [
      { loss: 'dataset', down: 'never' },
      { loss: 'dataset', down: 'never' },
    ],
    [{ loss: 'unknown' }, { loss: 'unknown' }],
  ])('a change from %j to %j is neither a regression nor an improvement', (then, now) => {
    expect(compare(then, now)).toMatchObject({ ok: true, comparison: { regressions: [], improvements: [] } });
  });

  test.each<readonly [Harm, Harm]>([
    [{}, { loss: 'unknown' }],
    [{ loss: 'dataset' }, { loss: 'unknown' }],
    [{ down: 'never' }, { down: 'unknown' }],
  ])('a change from %j to the unmeasured %j is a regression, but the reverse is not', (then, now) => {
    expect(texts(compare(then, now).comparison?.regressions)).toEqual([expect.stringContaining('unknown')]);
    expect(compare(now, then).ok).toBe(true);
  });

  test('the comparison reports faults whose data loss the baseline did not measure', () => {
    expect(gapsOf(compare({ loss: 'unknown' }, { loss: 'dataset' }))).toEqual({ unknown: ['main/power'] });
  });

  test('less data loss than in the baseline does not hide a regression in downtime', () => {
    expect(compare({ loss: 'dataset' }, { down: 30_000 })).toMatchObject({
      ok: false,
      comparison: { regressions: [{ kind: 'downtime' }], improvements: [{ kind: 'loss' }] },
    });
  });

  test('an invariant violation fails the check only if the baseline does not have it', () => {
    const violated = { rows: [row('main/kill', {}, { problems: ['diverged'] })] };
    expect(against({}, violated).ok).toBe(false);
    expect(against(violated, violated).ok).toBe(true);
  });
});

describe('faults that are only in the baseline or only in the current report', () => {
  const then = { rows: [row('main/power', { down: 6000 }), row('copy/power'), row('main/kill', { down: 'never' })] };

  test('renaming a node neither hides nor causes a regression', () => {
    const renamed = (down: number): CheckResultSpec => ({ rows: [row('db/power', { down }), ...then.rows.slice(1)] });
    expect(against(then, renamed(6000)).ok).toBe(true);
    expect(gapsOf(against(then, renamed(6000)))).toEqual({ added: ['db/power'], removed: ['main/power'] });
    expect(against(then, renamed(63_000)).comparison?.regressions).toMatchObject([{ subject: 'db/power' }]);
  });

  test('a kind of fault that the baseline lacks is reported as not compared', () => {
    const gate = against(then, { rows: [...then.rows, row('main/pause', { down: 'never' })] });
    expect(gapsOf(gate)).toEqual({ notInBaseline: ['main/pause'] });
    expect(gateText(styleFor({}), gate)).toContain('Passed: no regressions in what could be compared');
  });

  test('faults that --only excluded from the check or from its baseline are reported as not compared', () => {
    const subset = { rows: [row('copy/power')], coverage: { only: 'copy' } };
    expect(gapsOf(against(then, subset))).toEqual({ notSelected: ['main/power', 'main/kill'] });
    expect(gapsOf(against(subset, then))).toEqual({ notInBaseline: ['main/kill', 'main/power'] });
    expect([against(then, subset).ok, against(subset, then).ok]).toEqual([true, true]);
    expect(against(subset, { rows: [row('main/kill')], coverage: { only: 'kill' } }).ok).toBe(false);
  });

  test('the baseline comparison fails if --budget skipped a fault', () => {
    const gate = against(then, { rows: then.rows.slice(1), coverage: { notRun: ['main/power'] } });
    expect(gapsOf(gate)).toEqual({ notRun: ['main/power'] });
    expect(gate).toMatchObject({ ok: false, comparison: { regressions: [] } });
  });

  test('a deployment that stops serving clients fails the baseline comparison; one that starts serving passes', () => {
    const unserved = { rows: [], unserved: 'no primary' };
    expect(against(then, unserved).comparison?.regressions).toMatchObject([{ kind: 'unserved' }]);
    expect(against(unserved, then).ok).toBe(true);
    expect(against(unserved, unserved).ok).toBe(false);
  });

  test('data loss found only by running more seeds on an unchanged deployment is not a regression', () => {
    const more = { rows: [row('main/kill', { loss: 5 }, { runs: 12 })] };
    const gate = against({ topology: topologyOf() }, more);
    expect([gate.ok, gapsOf(gate)]).toEqual([true, { sampling: ['main/kill'] }]);
    expect(against({}, more).ok).toBe(false);
  });
});

describe('comparison of findings and requirements with a baseline', () => {
  test('with a baseline, a finding fails the check only if it is new and not accepted', () => {
    const [one, both] = [{ findings: [NO_VOLUME] }, { findings: [NO_VOLUME, NO_SENTINELS] }];
    expect(against(one, one, { failOn: 'high' }).ok).toBe(true);
    expect(texts(against(one, both).comparison?.regressions)).toEqual(['adds the finding no-sentinels']);
    expect(against(one, both, { acceptances: [{ id: 'no-sentinels', reason: 'later' }] }).ok).toBe(true);
    expect(texts(against(both, one).comparison?.improvements)).toEqual(['resolves the finding no-sentinels']);
    expect(against({ findings: [{ ...NO_VOLUME, ...{ afterMends: true } }] }, one).ok).toBe(false);
  });

  test('the baseline comparison warns if the fix for a resolved finding needs a staged rollout', () => {
    const rollout = { safety: 'steps', hazard: 'lost', steps: [], evidence: '', runs: 2, phrases: {} } as const;
    const fix = { change: '', edits: [], verified: true, evidence: '', rollout };
    const gapsAfter = (found: typeof NO_VOLUME) => against({ findings: [found] }, { findings: [] }).comparison?.gaps;
    expect(gapsAfter({ ...NO_VOLUME, mend: fix })).toMatchObject([{ kind: 'rollout', names: ['no-volume'] }]);
    expect(gapsAfter(NO_VOLUME)).toEqual([]);
  });

  test('if either the baseline or the check ran without findings, no finding counts as known or resolved', () => {
    const [without, one] = [{ asked: { findings: false } }, { findings: [NO_VOLUME] }];
    expect(against(without, one).ok).toBe(true);
    expect(against(without, one, { failOn: 'high' }).ok).toBe(false);
    expect(against(one, without).comparison).toMatchObject({ improvements: [], gaps: [{ kind: 'findings' }] });
  });

  test('a newly broken requirement is a regression, but a requirement that the baseline also broke is not', () => {
    const asked = { require: 'survives=1machine,rpo<=1s,rto<=15s' };
    const made = (down: number): CheckResultSpec => ({ rows: [row('main/power', { loss: 'dataset', down })] });
    const same = against(made(14_000), { ...made(14_000), asked });
    expect(same).toMatchObject({ ok: true, isUnmetAsBefore: true, failingFaults: [] });
    expect(texts(against(made(14_000), { ...made(15_500), asked }).comparison?.regressions)).toEqual([
      'breaks the requirement rto<=15s',
    ]);
  });

  test('with a baseline, a component that is not simulated fails the requirements only if it is new', () => {
    const topology = { ...topologyOf(), omissions: [{ name: 'proxy' as const, text: 'haproxy' }] };
    const asked = { require: 'rto<=15s' };
    expect(against({ asked }, { asked, topology }).ok).toBe(false);
    expect(against({ asked, topology }, { asked, topology }).ok).toBe(true);
  });

  test.each<readonly [string, object]>([
    ['an English line', {}],
    ['a Korean line', { line: '충족: rto<=15s (장애 1개)' }],
    ['a line but no phrase', { phrase: undefined }],
  ])('requirements count as met in a baseline whose result has %s', (_, change) => {
    const made = { rows: [row('main/power', { down: 15_500 })], asked: { require: 'rto<=15s' } };
    const met = JSON.parse(jsonOf({ asked: made.asked })) as { readonly required: object };
    // The rows break the requirement on both sides, so only the stored result shows that it used to be met.
    const json = JSON.stringify({ ...JSON.parse(jsonOf(made)), required: { ...met.required, ...change } });
    const { gate } = judgeFixture(made, { baseline: parseBaseline('base.json', json, topologyOf()) });
    expect(texts(gate.comparison?.regressions)).toEqual(['breaks the requirement rto<=15s']);
  });
});

describe('the baseline file', () => {
  const read = (json: string): unknown => parseBaseline('base.json', json, topologyOf());

  test('a report from an earlier release can be used as a baseline', () => {
    const file = new URL('../../../../compat/v2/checks/fixed.json', import.meta.url);
    const { report, findings } = JSON.parse(readFileSync(file, 'utf8')) as CheckDocument;
    const json = JSON.stringify({ ...report, gist: [], findings, required: null, ok: true });
    const baseline = parseBaseline('base.json', json, topologyOf());
    expect(baseline?.inputs.rules).toEqual(expect.arrayContaining(['no-volume', 'forgotten-sentinels']));
    const gate = (pause: Harm): GateDecision =>
      judgeFixture(
        {
          rows: [
            row('cache/kill', { down: 'never', loss: 'dataset' }),
            row('cache/pause', pause),
            row('docker-host/power', { down: 'never', loss: 'dataset' }, { isSharedHost: true }),
          ],
          findings: [NO_SENTINELS],
        },
        { baseline },
      ).gate;
    expect(gate({ down: 'afterRepair' }).ok).toBe(true);
    expect(gapsOf(gate({ down: 'afterRepair' }))).toMatchObject({
      unknown: ['cache/kill'],
      notInBaseline: ['docker-host/power'],
    });
    expect(gate({ down: 'never' }).ok).toBe(false);
  });

  test.each([
    ['faultline: checking\n{}', /base\.json is not valid JSON/],
    ['{"scenario": "a run"}', /is not a report of check --json/],
    ['null', /is not a report of check --json/],
    [
      jsonOf({}).replaceAll('"totalMs": 0', '"totalMs": "0"'),
      /^base\.json: faults\[0\]\.outcome\.downtime\.value\.totalMs: /,
    ],
  ])('parseBaseline rejects a file that is not a valid check report (case %#)', (json, message) =>
    expect(() => read(json)).toThrow(message),
  );
});

test('a baseline with a different declared dataset size is still compared, with a warning', () => {
  const at = (size: Partial<WrittenSize>): CheckResultSpec => ({ topology: applySize(topologyOf(), { size }) });
  const warnings = (then: CheckResultSpec, now: CheckResultSpec): readonly string[] =>
    texts(against(then, now).comparison?.gaps);
  const small = { data: '1GB', keys: 1000, writeRate: '1MB/s' };
  expect(warnings(at(small), at(small))).toEqual([]);
  expect(warnings(at(small), {})).toEqual([
    'The declared size differs, which can change results: a tiny dataset now, and 1 GB in 1000 keys at 1 MB/s in the baseline',
  ]);
  for (const then of [{}, at({ ...small, data: '2GB' }), at({ ...small, keys: 2000 }), at({ ...small, writeRate: 0 })])
    expect(gapsOf(against(then, at(small)))).toEqual({ size: [] });
  expect(gapsOf(against(at(small), at({ ...small, speeds: { disk: '50MB/s' } })))).toEqual({ size: ['disk'] });
  expect(against(at(small), { rows: [row('main/kill', { down: 'never' })] }).ok).toBe(false);
});

describe('a baseline written by version 0.9.0', () => {
  const text = readFileSync(new URL('../../../../compat/v4/baselines/project.json', import.meta.url), 'utf8');
  const baseline = parseBaseline('project.json', text, topologyOf()) ?? expect.unreachable();
  const [own] = baseline.report.faults;
  const violating = (check: string): CheckResultSpec => {
    const problem = phrase('failure.ofSeed', { seed: 1, failure: phrase('failure.violated', { check, detail: 'x' }) });
    const more = { problems: ['x'], problemPhrases: [problem] };
    return { rows: [row('primary/kill', {}, own), row('primary/power', {}, more)] };
  };

  test('a check against a 0.9.0 baseline does not fail for an invariant that 0.9.0 lacked', () => {
    const { gate } = judgeFixture(violating('no-crash'), { baseline });
    expect(gate.reasons).toEqual([]);
    expect(gapsOf(gate)).toMatchObject({ invariants: ['primary/power'] });
    expect(judgeFixture(violating('ledger-no-bugs'), { baseline }).gate.ok).toBe(false);
  });

  test('a check against a 0.9.0 baseline does not fail for a kind of finding that 0.9.0 lacked', () => {
    const made = { rows: [row('primary/kill', {}, own)], findings: [finding('added-later', 'critical')] };
    const { gate } = judgeFixture(made, { baseline, failOn: 'high' });
    expect(gate.reasons).toEqual([]);
    expect(gapsOf(gate)).toMatchObject({ findings: ['added-later'] });
  });
});
