/** Checks that importers ignore nothing silently: every key is used, known to be harmless, or reported. */
import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type Scalar, type YAMLMap, isMap, isPair, isScalar, parseAllDocuments, visit } from 'yaml';
import { ScenarioError } from '../../engine/index.ts';
import { readerBeside } from '../../scenarios/node/io/files.ts';
import { importDeployment } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { effectOf } from '../../sim/inputs/importers/unread/keyTable.ts';
import { passwordOf } from '../../sim/model/topology/topology.ts';

const textOf = (file: string) => readFileSync(file, 'utf8');
const imported = (file: string, text: string) => {
  try {
    return importDeployment([{ file, text }], readerBeside('.'));
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
};

const PODS = 'test/gate/deployments/hardened-pods.yaml';
const FILES = ['scenarios/seeds', 'test/gate/cases', 'test/gate/deployments']
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`))
  .filter(
    (file) => /\.ya?ml$/.test(file) && !file.endsWith('kustomization.yaml') && imported(file, textOf(file)) !== null,
  );

interface Variant {
  path: string[];
  kind: unknown;
  value: string;
  text: string;
}

/** Applies `change` to each matching YAML node in turn, and returns the variants that leave the import unchanged. */
const variantsOf = <Kind>(
  file: string,
  change: { applies: (node: unknown) => node is Kind; apply: (node: Kind) => void },
) => {
  // Expand YAML aliases first, because an alias would repeat the change elsewhere.
  const plain = parseAllDocuments(textOf(file), { merge: true }).map((document) => JSON.stringify(document.toJS()));
  const text = plain.join('\n---\n');
  const variants: Variant[] = [];
  for (let wanted = 0, isFound = true; isFound; wanted++) {
    const documents = parseAllDocuments(text);
    let count = 0;
    isFound = false;
    for (const document of documents)
      visit(document, (key, node, parents) => {
        if (key === 'key' || !change.applies(node) || count++ !== wanted) return undefined;
        isFound = true;
        change.apply(node);
        const path = parents.filter(isPair).map((pair) => String(pair.key));
        const changed = documents.map((one) => JSON.stringify(one.toJS())).join('\n---\n');
        variants.push({ path, kind: document.get('kind'), value: String(node), text: changed });
        return visit.BREAK;
      });
  }
  const before = JSON.stringify(imported(file, text));
  return {
    all: variants.length,
    silent: variants.filter((one) => JSON.stringify(imported(file, one.text)) === before),
  };
};

const isHarmless = (file: string, { path, kind, value }: Variant, key: string[] = []) => {
  const isCompose = path[0] === 'services' || /^services:/m.test(textOf(file));
  const format = kind === 'HelmRelease' ? 'release' : kind !== undefined ? 'manifest' : isCompose ? 'compose' : 'chart';
  if (isCompose && path[0] !== 'services')
    return effectOf('declaration', [...path.slice(2), ...key].join('.'), value) === 'harmless';
  return effectOf(format, [...path.slice(isCompose ? 2 : 0), ...key].join('.'), value) === 'harmless';
};

/** Matches the paths of maps that may have any key: those with user-chosen names, and networks. */
const FREE = /^(?:x-|networks|volumes$|configs$|secrets$|data$|stringData$)|\.(?:environment|networks)$/;

/**
 * Returns whether the change is in a section that is disabled or reported as ignored, or is a top-level key next to a
 * subchart's values or a ConfigMap's data.
 */
const isOutside = (file: string, { path, kind, text }: Variant) => {
  const { warnings = [] } = imported(file, text) ?? {};
  const sections = path.map((_, index) => path.slice(0, index + 1).join('.'));
  const [values] = parseAllDocuments(text);
  return (
    sections.some((key) => warnings.some((one) => one.includes(` ${key}: `) && /is ignored$|is not used/.test(one))) ||
    values?.getIn([...path, 'enabled']) === false ||
    (path.length === 0 && (kind === 'ConfigMap' || values?.has('redis')))
  );
};

test('the fixtures have over 20 files, including a Helm chart and an operator', () => {
  const topologies = FILES.map((file) => imported(file, textOf(file)));
  expect(FILES.length).toBeGreaterThan(20);
  expect(topologies.some((one) => one?.chart !== undefined)).toBe(true);
  expect(topologies.some((one) => one?.operator !== undefined)).toBe(true);
});

describe.each(FILES)('the keys of %s', (file) => {
  test('the importer reports an unknown key in any map of the file', () => {
    const { all, silent } = variantsOf<YAMLMap>(file, { applies: isMap, apply: (map) => map.set('unheardOf', 7) });
    expect(all).toBeGreaterThan(0);
    const unexplained = silent.filter(
      (one) => !isHarmless(file, one, ['unheardOf']) && !FREE.test(one.path.join('.')) && !isOutside(file, one),
    );
    expect(unexplained.map(({ kind = '', path }) => `${String(kind)} ${path.join('.')}`)).toEqual([]);
  });

  test('changing a value changes the import result, unless its key is known to be harmless', () => {
    const other = (value: unknown) =>
      typeof value === 'number' ? value + 1 : typeof value === 'boolean' ? !value : `z${String(value)}`;
    const { silent } = variantsOf(file, {
      applies: (node): node is Scalar => isScalar(node) && node.value !== null,
      apply: (node) => void (node.value = other(node.value)),
    });
    const unexplained = silent.filter(
      (one) => !isHarmless(file, one) && !SAME_MEANING.test(one.path.join('.')) && !isOutside(file, one),
    );
    expect(unexplained.map(({ kind = '', path }) => `${String(kind)} ${path.join('.')}`)).toEqual([]);
  });
});

/** Matches keys that the importer reads, but for which most values give the same result. */
const SAME_MEANING = /^(?:x-|version$|name$|networks)|\.environment$|Probe\.exec\.command$/;

const planted = (file: string, path: unknown[], value: unknown) => {
  const documents = parseAllDocuments(textOf(file));
  documents.at(-1)?.setIn(path, value);
  return imported(file, documents.map(String).join('')) ?? expect.fail('refused');
};
const POD = ['spec', 'template', 'spec'];
const SERVER = [...POD, 'containers', 0];
const VALUES = 'scenarios/seeds/kubernetes.values.yaml';
const COMPOSE = 'scenarios/seeds/sentinel.compose.yaml';
const onNodes = (values: string[]) => ({
  requiredDuringSchedulingIgnoredDuringExecution: {
    nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values }] }],
  },
});

test.each([
  [PODS, [...SERVER, 'lifecycle', 'postStart'], { exec: { command: ['redis-cli', 'flushall'] } }],
  [PODS, [...SERVER, 'volumeMounts', 0, 'subPathExpr'], '$(POD_UID)'],
  [PODS, [...SERVER, 'livenessProbe'], { httpGet: { path: '/', port: 9121 } }],
  [PODS, [...POD, 'hostNetwork'], true],
  [PODS, [...POD, 'hostAliases'], [{ ip: '10.0.0.9', hostnames: ['store-0.store'] }]],
  [PODS, [...POD, 'affinity', 'nodeAffinity'], onNodes(['a', 'b'])],
  [
    PODS,
    [...POD, 'affinity', 'podAffinity'],
    { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'kubernetes.io/hostname' }] },
  ],
  [PODS, [...POD, 'volumes', 1], { name: 'data', hostPath: { path: '/srv/redis' } }],
  [PODS, [...POD, 'securityContext', 'sysctls'], [{ name: 'net.ipv4.tcp_keepalive_time', value: '5' }]],
  [VALUES, ['redis', 'diagnosticMode'], { enabled: true }],
  [VALUES, ['redis', 'networkPolicy'], { enabled: true, egress: [{ to: [{ ipBlock: { cidr: '10.0.0.0/24' } }] }] }],
  [VALUES, ['redis', 'replica', 'lifecycleHooks'], { postStart: { exec: { command: ['true'] } } }],
  [VALUES, ['redis', 'replica', 'podAffinityPreset'], 'hard'],
  [COMPOSE, ['services', 'redis-main', 'stop_signal'], 'SIGKILL'],
  [COMPOSE, ['services', 'redis-main', 'post_start'], [{ command: 'redis-cli flushall' }]],
  [COMPOSE, ['services', 'redis-main', 'read_only'], true],
])('in %s, setting %j is reported as not modelled', (file, path, value) => {
  expect(imported(file, textOf(file))?.omissions).toBeUndefined();
  expect(planted(file, path, value).omissions).toMatchObject([{ name: 'setting' }]);
});

test.each([
  [PODS, [...POD, 'nodeName'], 'node-1'],
  [PODS, [...POD, 'nodeSelector'], { 'kubernetes.io/hostname': 'node-1' }],
  [PODS, [...POD, 'affinity', 'nodeAffinity'], onNodes(['node-1'])],
  [VALUES, ['redis', 'replica', 'nodeSelector'], { 'kubernetes.io/hostname': 'node-1' }],
  [VALUES, ['redis', 'replica', 'affinity'], { nodeAffinity: onNodes(['node-1']) }],
])('in %s, setting %j puts every pod on one node', (file, path, value) => {
  const { machines, omissions } = planted(file, path, value);
  expect(new Set(machines.map(({ host }) => host))).toEqual(new Set(['node-1']));
  expect(omissions).toBeUndefined();
});

test.each([
  ['env', [{ name: 'REDIS_PASSWORD', valueFrom: { secretKeyRef: { name: 'absent', key: 'value' } } }]],
  ['envFrom', [{ secretRef: { name: 'absent' } }]],
])('a password is assumed when %s refers to a Secret that is not in the files', (key, value) => {
  const documents = parseAllDocuments(
    textOf(PODS).replaceAll('/conf/redis.conf', '$& --requirepass "$REDIS_PASSWORD" --masterauth "$REDIS_PASSWORD"'),
  );
  documents.at(-1)?.setIn([...SERVER, key], value);
  const { processes = [], warnings } = imported(PODS, documents.map(String).join('')) ?? {};
  expect(processes.map(passwordOf)).toEqual([expect.any(String), expect.any(String)]);
  expect(warnings).toContainEqual(expect.stringContaining('Secret absent is not in these files'));
});

test("grep's shorthand for a digit works in Alpine images, and is unsupported in Debian images", () => {
  const service = (image: string) =>
    JSON.stringify({
      services: { db: { image, command: ['sh', '-c', "echo a1 | grep -qE 'a\\d' && exec redis-server --port 7000"] } },
    });
  expect(imported('compose.json', service('redis:7.2-alpine'))?.processes).toMatchObject([{ port: 7000 }]);
  const debian = imported('compose.json', service('redis:7.2'));
  expect(debian === null || debian.omissions !== undefined).toBe(true);
});
