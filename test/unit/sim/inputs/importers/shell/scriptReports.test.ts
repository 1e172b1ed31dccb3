/** Tests the importer's warnings and errors about start scripts, and which shell it assumes `sh` to be. */
import { expect, test } from 'vitest';
import { type Topology, importDeployment, noOtherFiles } from '../../../../../../sim/index.ts';

const composed = (image: string, script: string): Topology => {
  const command = JSON.stringify(['sh', '-c', script.replaceAll('$', '$$$$')]);
  const text = `services:\n  a:\n    image: ${image}\n    command: ${command}\n`;
  return importDeployment([{ file: 'c.yaml', text }], noOtherFiles);
};

const directivesOf = (image: string, script: string): readonly string[] | undefined =>
  composed(image, script).processes[0]?.directives.map((words) => words.join(' '));

test.each([
  ['redis:7.2', 'hz 20'],
  ['valkey/valkey:8', 'hz 20'],
  ['redis:7.2-alpine', 'hz 30'],
])('sh in the image %s supports [[ only if the image is based on Alpine', (image, directive) =>
  expect(directivesOf(image, 'hz=20; [[ a == a ]] && hz=30; exec redis-server --hz $hz')).toContain(directive),
);

test('an unsupported shell construct gives a warning, or an error if the configuration depends on it', () => {
  const { omissions, warnings } = composed('redis:7.2', 'true\nset -C\nexec redis-server');
  expect(JSON.stringify(omissions)).toContain('"script"');
  expect(warnings.join('\n')).toContain("line 2 of the script: 'set -C' cannot be interpreted");
  expect(() => composed('redis:7.2', 'exec redis-server --io-threads $(nproc)')).toThrow(
    "c.yaml:4: services.a.command: what is started depends on the runtime output of 'nproc'",
  );
});

test('a start script that exits with an error before starting a server is rejected', () =>
  expect(() => composed('redis:7.2', 'set -e\nrm /data/none\nexec redis-server')).toThrow(
    'line 2 of the script: exits with status 1, and starts no server',
  ));

test('a server can include a file that its start script wrote', () =>
  expect(directivesOf('redis:7.2', 'echo hz 20 > /tmp/a.conf; redis-server --include /tmp/a.conf')).toContain('hz 20'));

test('an error in a directive that a start script wrote gives the line of the script', () => {
  expect(() =>
    composed('redis:7.2', 'echo hz 20 > r.conf\n\necho replicaof $X >> r.conf\nredis-server r.conf'),
  ).toThrow(/^c\.yaml:4: services\.a\.command: line 3 of the script: the server rejects 'replicaof'/);
  const text = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: r }
spec:
  serviceName: r
  template:
    spec:
      initContainers:
        - name: init
          image: busybox
          volumeMounts: [{ name: conf, mountPath: /conf }]
          command: [sh, -c, "mkdir /conf/d\\necho slaveof PONG > /conf/d/r.conf"]
      containers:
        - name: r
          image: redis:7.2
          command: [redis-server, /conf/d/r.conf]
          volumeMounts: [{ name: conf, mountPath: /conf }]
      volumes: [{ name: conf, emptyDir: {} }]
`;
  expect(() => importDeployment([{ file: 'k.yaml', text }], noOtherFiles)).toThrow(
    /^k\.yaml:12: initContainers\.init\.command: line 2 of the script: slaveof: the server rejects 'slaveof PONG'/,
  );
});
