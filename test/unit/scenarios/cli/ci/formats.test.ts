/** Tests the SARIF, Markdown, annotation and JUnit output of `check`, and the source lines that they point to. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { Ajv } from 'ajv';
import { describe, expect, test } from 'vitest';
import { annotationsOf, checkJunitText } from '../../../../../scenarios/cli/ci/checkReports.ts';
import { readConfig } from '../../../../../scenarios/cli/ci/configFile.ts';
import { diagnosticsOf } from '../../../../../scenarios/cli/ci/diagnostics.ts';
import { gateText } from '../../../../../scenarios/cli/ci/gateText.ts';
import { Locator } from '../../../../../scenarios/cli/ci/locations.ts';
import { markdownText } from '../../../../../scenarios/cli/ci/markdownText.ts';
import { sarifText } from '../../../../../scenarios/cli/ci/sarifText.ts';
import { styleFor } from '../../../../../scenarios/node/io/tables.ts';
import { type DeploymentFile, noOtherFiles } from '../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { COMPOSE, baselineOf, finding, judgeFixture, row } from './checkResultFixtures.ts';

const AWKWARD =
  'a|b `c` <img src=x> 100% [x](https://e.example) @me\n::error::forged\u001b[31m {0} ##[error] ]]> ]]><img>';
const FILE = 'my dir/a,b%#.yaml';

const formats = (text: string = COMPOSE, down: number = 63_000) => {
  const { printed, gate } = judgeFixture(
    {
      rows: [row('main/power', { down }), row('copy/kill')],
      findings: [
        finding('no-volume', 'critical', { where: [`${FILE}: services.main`, `${FILE}: services.copy`] }),
        finding('no-restart-policy', 'high', { where: [`${FILE}: services.main`], says: AWKWARD }),
        finding('no-sentinels', 'medium'),
      ],
      asked: { require: 'rto<=15s' },
    },
    {
      acceptances: [{ id: 'no-volume', reason: AWKWARD }],
      baseline: baselineOf({
        rows: [row('main/power', { down: 6000 }), row('copy/kill')],
        findings: [finding('no-sentinels', 'medium')],
      }),
    },
  );
  const locator = new Locator(
    ['compose.yaml', FILE].map((file) => ({ file, text })),
    noOtherFiles,
  );
  const config = readConfig('faultline.yaml', 'failOn: high\nrequire: rto<=15s\n');
  const diagnostics = diagnosticsOf(printed, gate, { locator, config, root: '.' });
  return { printed, gate, diagnostics };
};

interface Result {
  readonly ruleId: string;
  readonly ruleIndex: number;
  readonly level: string;
  readonly message: { readonly text: string };
  readonly locations: readonly {
    readonly physicalLocation: { readonly artifactLocation: { uri: string }; readonly region: { startLine: number } };
  }[];
  readonly partialFingerprints: { readonly primaryLocationLineHash: string };
  readonly suppressions?: readonly object[];
}

interface Log {
  readonly runs: readonly [{ tool: { driver: { rules: readonly { id: string }[] } }; results: readonly Result[] }];
}

describe('SARIF output', () => {
  const logOf = (...given: Parameters<typeof formats>): Log =>
    JSON.parse(sarifText(formats(...given).diagnostics, '1.2.3')) as Log;

  test('the SARIF output is valid against the schema of version 2.1.0', () => {
    const path = createRequire(import.meta.url).resolve('@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json');
    // Apart from `$schema` and `id`, the schema means the same in JSON Schema drafts 4 and 7.
    const { $schema: _draft, id: _id, ...schema } = JSON.parse(readFileSync(path, 'utf8')) as Record<string, unknown>;
    const uri = /^(?:[\w.~:/!*'()-]|%[0-9A-F]{2})*$/;
    const options = {
      strict: false,
      unicodeRegExp: false,
      formats: { uri, 'uri-reference': uri, 'date-time': true as const },
    };
    const validate = new Ajv(options).compile(schema);
    for (const log of [logOf(), JSON.parse(sarifText([], '1.2.3'))])
      expect(validate(log) || validate.errors).toBe(true);
    expect(validate({ ...logOf(), version: '2' })).toBe(false);
  });

  test('the SARIF output gives a file and line for each finding, unmet requirement and regression', () => {
    const [{ results, tool }] = logOf().runs;
    expect(
      results.map(({ ruleId, level, locations: [first], suppressions = [] }) => {
        const { artifactLocation, region } = first?.physicalLocation ?? {};
        return `${ruleId} ${level} ${artifactLocation?.uri}:${region?.startLine} ${suppressions.length}`;
      }),
    ).toEqual([
      'no-restart-policy error my%20dir/a%2Cb%25%23.yaml:5 0',
      'requirement error faultline.yaml:2 0',
      'regression error compose.yaml:3 0',
      'no-volume note my%20dir/a%2Cb%25%23.yaml:3 1',
      'no-sentinels warning compose.yaml:3 0',
    ]);
    expect(results.map(({ ruleIndex }) => tool.driver.rules[ruleIndex]?.id)).toEqual(
      results.map(({ ruleId }) => ruleId),
    );
    expect(results[0]?.message.text).toContain(String.raw`\[x\](https://e.example)`);
  });

  test.each([
    ['high', 'critical', {}, 'warning'],
    ['low', 'low', {}, 'error'],
    ['low', 'high', {}, 'note'],
    ['high', 'high', { isAdvisory: true }, 'warning'],
  ] as const)(
    'a %s finding with failOn %s and %o is a SARIF error only if it fails the check',
    (severity, failOn, more, level) => {
      const { printed, gate } = judgeFixture({ findings: [finding('no-volume', severity, more)] }, { failOn });
      const locator = new Locator([{ file: 'compose.yaml', text: COMPOSE }], noOtherFiles);
      const diagnostics = diagnosticsOf(printed, gate, { locator, config: null, root: '.' });
      expect(gate.ok).toBe(level !== 'error');
      expect(JSON.parse(sarifText(diagnostics, '1')).runs).toMatchObject([
        { results: [{ level }], tool: { driver: { rules: [{ defaultConfiguration: { level } }] } } },
      ]);
    },
  );

  test('SARIF fingerprints stay the same when lines move or measurements change', () => {
    const prints = ({ runs: [{ results }] }: Log): readonly string[] =>
      results.map(({ partialFingerprints }) => partialFingerprints.primaryLocationLineHash);
    expect(prints(logOf(`\n\n${COMPOSE}`, 70_000))).toEqual(prints(logOf()));
    expect(new Set(prints(logOf())).size).toBe(5);
  });
});

test('the Markdown report shows the result and escapes markup from user input', () => {
  const { printed, gate, diagnostics } = formats();
  const rows = { ...printed.report, faults: [row('a|b\n```/kill', { down: 'never' })], topology: AWKWARD };
  const text = markdownText({ ...printed, report: rows }, gate, diagnostics);
  expect(text).toContain('- raises the downtime of main/power from 6.0 s to 63.0 s');
  expect(text).toContain('#### no-volume (critical, accepted)');
  expect(text).toContain('| a\\|b \\`\\`\\`/kill | manual recovery |');
  expect(text).toContain('\n````sh\n');
  expect(text.replace(/````sh.*````/s, '')).not.toMatch(/(?<!\\)(?:<img|`|\[x|@me|:\/\/)|\u001b|^::/m);
});

test('each GitHub annotation is a single line that gives a file and line number', () => {
  const lines = annotationsOf(formats().diagnostics);
  expect(lines.map((line) => /^::(\w+) /.exec(line)?.[1])).toEqual(['error', 'error', 'error', 'notice', 'warning']);
  expect(lines[0]).toMatch(
    /^::error file=my dir\/a%2Cb%25#\.yaml,line=5,title=Faultline%3A no-restart-policy \(high\)::a\|b .* 100%25 /,
  );
  expect(lines.join('')).not.toMatch(/[\u0000-\u001f]/);
});

test('the terminal output contains no CI workflow commands or escape characters from user input', () => {
  const { gate } = formats();
  for (let columns = 60; columns < 100; columns++)
    expect(gateText(styleFor({ columns }), gate)).not.toMatch(/^\s*::|##\[|\u001b/m);
});

test('the JUnit report has a failure for each reason the check fails, and skips accepted findings', () => {
  const { printed, gate, diagnostics } = formats();
  const text = checkJunitText([{ printed, gate, diagnostics }]);
  const having = (tag: string): readonly unknown[] =>
    [...text.matchAll(new RegExp(`<testcase [^>]*\\bname="([^"]+)"[^>]*>\\s*<${tag}`, 'g'))].map(([, name]) => name);
  expect(having('failure')).toEqual(['requirements', 'baseline', 'main/power', 'finding: no-restart-policy']);
  const failures = [...text.matchAll(/<failure message="([^"]*)"[^>]*><!\[CDATA\[(.*?)\]\]><\/failure>/gs)];
  expect(failures.map(([, message = '']) => /\n|&#xA;/i.test(message))).toEqual([false, false, false, false]);
  expect(failures[2]?.[1]).toBe('This change raises the downtime of main/power from 6.0 s to 63.0 s');
  expect(failures[2]?.[2]).toMatch(/^This change .*\nreproduce: .* --show 'main\/power' --seed \d+$/s);
  expect(failures[3]?.[2]).toMatch(/\nEvidence: .*\nLocation: /s);
  expect(having('skipped')).toEqual(['finding: no-volume']);
  expect(text.replace(/<!\[CDATA\[.*?\]\]>/gs, '')).not.toMatch(/<img|\u001b|\]\]>\s*\nAcc/);
});

describe('the source location of a finding', () => {
  const at = (files: readonly DeploymentFile[], origin: string, rule: string = ''): string => {
    const { file, line } = new Locator(files, noOtherFiles).locate(origin, rule);
    return `${file}:${line}`;
  };

  test('a Compose finding points to its setting, even in an override file, or else to its service', () => {
    const base = { file: 'a.yaml', text: COMPOSE };
    const override = { file: 'b.yaml', text: 'services:\n  copy:\n    restart: "no"\n', isChange: true as const };
    expect(at([base], 'a.yaml: services.copy', 'no-restart-policy')).toBe('a.yaml:6');
    expect(at([base, override], 'a.yaml: services.main', 'no-restart-policy')).toBe('a.yaml:5');
    expect(at([base, override], 'a.yaml: services.copy', 'no-restart-policy')).toBe('b.yaml:3');
  });

  test('a finding points to its line in a Kubernetes manifest, Helm values or a configuration file', () => {
    const set = (name: string): string => `kind: StatefulSet\nmetadata: {name: ${name}}\n`;
    const manifests = [{ file: 'm.yaml', text: `kind: Service\n---\n${set('redis-sentinel')}---\n${set('redis')}` }];
    expect(at(manifests, 'm.yaml: pod redis-0')).toBe('m.yaml:6');
    expect(at(manifests, 'm.yaml: pod redis-sentinel-2')).toBe('m.yaml:3');
    const values = [{ file: 'v.yaml', text: '# quorum\nsentinel:\n  quorum: 3\n' }];
    expect(at(values, 'v.yaml: pod redis-node-0', 'quorum-too-high')).toBe('v.yaml:3');
    expect(at(values, 'v.yaml: pod redis-node-0', 'no-volume')).toBe('v.yaml:2');
    const conf = [{ file: 's.conf', text: 'port 26379\nsentinel down-after-milliseconds m 60000\n' }];
    expect(at(conf, 's.conf', 'down-after-too-long')).toBe('s.conf:2');
    expect(at(conf, 'unknown')).toBe('s.conf:1');
  });
});
