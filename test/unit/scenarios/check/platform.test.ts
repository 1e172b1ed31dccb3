/** Tests that the command to deploy a fix suits the user's platform and repeats the inputs given to `check`. */
import { describe, expect, test } from 'vitest';
import { loadDeployment } from '../../../../scenarios/check/checkDeployment.ts';
import { type CheckInvocation, platformOf } from '../../../../scenarios/check/findings/platform.ts';
import { SourceTexts } from '../../../../sim/inputs/importers/secrets/sourceTexts.ts';
import type { DeploymentFile } from '../../../../sim/index.ts';

const commandFor = (files: readonly DeploymentFile[], invocation: CheckInvocation = {}, isPart = false): string => {
  const topology = loadDeployment({ files, place: null }, invocation);
  const redactor = new SourceTexts(files, () => '', invocation.variables).redactor(topology);
  return String(platformOf(files, topology, invocation, redactor).deploy(topology.processes, isPart));
};

const service = (more = ''): string => `services:\n  db:\n    image: redis:7.2\n${more}`;

describe('deploy commands for Compose', () => {
  const files: readonly DeploymentFile[] = [
    { file: 'compose.yaml', text: service('    profiles: [data]\n') },
    {
      file: 'my files/prod.yaml',
      text: 'services:\n  db:\n    command: redis-server --requirepass ${LOGIN} --maxmemory ${LIMIT} --port ${PORT}\n',
      isChange: true,
    },
  ];
  const invocation = {
    profiles: ['data'],
    variables: { LOGIN: 'hunter2-Secret', LIMIT: '1gb', PORT: '7000', EDITOR: 'vi', COMPOSE_PROJECT_NAME: 'shop' },
    inherited: ['PORT', 'EDITOR', 'COMPOSE_PROJECT_NAME'],
  };

  test('the deploy command repeats all files, profiles and variables, hiding secret or inherited values', () =>
    expect(commandFor(files, invocation)).toBe(
      'Run COMPOSE_PROJECT_NAME="${COMPOSE_PROJECT_NAME:?}" LIMIT=1gb LOGIN="${LOGIN:?}" PORT="${PORT:?}" ' +
        "docker compose -f compose.yaml -f 'my files/prod.yaml' --profile data up -d --no-deps db.",
    ));

  test('the deploy command comes with a warning if it drops an override file that was not checked', () =>
    expect(
      commandFor([{ file: 'compose.yaml', text: service() }], { unreadOverride: 'compose.override.yaml' }),
    ).toMatch(
      /^Only if you deploy without compose\.override\.yaml, run docker compose -f compose\.yaml up -d --no-deps db: it drops/,
    ));

  test('the deploy command for one stage of a rollout names the services of that stage', () =>
    expect(commandFor(files, invocation, true)).toMatch(/--profile data up -d --no-deps db\.$/));

  test('a deployment with one Compose file per host gets one deploy command per host', () => {
    const host = (address: string, command: string): string =>
      `services:\n  db${address}:\n    image: redis:7.2\n    command: ${command}\n    ports: ["10.0.0.${address}:6379:6379"]\n`;
    const hosts = [
      { file: 'a.yaml', text: host('1', 'redis-server') },
      { file: 'b.yaml', text: host('2', 'redis-server --replicaof 10.0.0.1 6379') },
    ];
    expect(commandFor(hosts)).toBe(
      'On the host of each file, run docker compose -f a.yaml up -d --no-deps db1 and docker compose -f b.yaml up -d --no-deps db2.',
    );
  });

  test('a Swarm stack is deployed with docker stack deploy, not docker compose', () =>
    expect(
      commandFor([{ file: 'stack.yaml', text: service('    deploy: { update_config: { parallelism: 1 } }\n') }]),
    ).toBe('Run docker stack deploy -c stack.yaml STACK, with the name of your stack.'));
});

describe('deploy commands for Kubernetes', () => {
  const VALUES = { file: 'values.yaml', text: 'architecture: standalone\n' };
  const object = (apiVersion: string, kind: string, spec: object): DeploymentFile => ({
    file: 'cache.yaml',
    text: JSON.stringify({ apiVersion, kind, metadata: { name: 'cache', namespace: 'shop' }, spec }),
  });

  test.each([
    [[VALUES], {}, 'helm upgrade RELEASE CHART -n NAMESPACE --version VERSION -f values.yaml,'],
    [
      [VALUES, { file: 'prod.yaml', text: 'auth: { enabled: false }\n' }],
      { chart: 'bitnami/redis@20.6.0' },
      'helm upgrade RELEASE CHART -n NAMESPACE --version 20.6.0 -f values.yaml -f prod.yaml,',
    ],
    [
      [
        object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', {
          chart: { spec: { chart: 'redis', sourceRef: { name: 'bitnami' } } },
          values: { architecture: 'standalone' },
        }),
      ],
      {},
      'Commit and push the change: Flux then upgrades the release cache.',
    ],
    [
      [
        object('argoproj.io/v1alpha1', 'Application', {
          source: { repoURL: 'https://charts.bitnami.com/bitnami', chart: 'redis', helm: { values: VALUES.text } },
        }),
      ],
      {},
      'then run argocd app sync cache.',
    ],
    [
      [
        object('apps/v1', 'StatefulSet', {
          template: { spec: { containers: [{ name: 'redis', image: 'redis:7.2' }] } },
        }),
      ],
      {},
      'Run kubectl apply -f cache.yaml. If that replaces no pod, run kubectl rollout restart statefulset/cache -n shop.',
    ],
  ])(
    'the deploy command uses the Kubernetes tool that matches the input files (case %#)',
    (files, invocation, command) => expect(commandFor(files, invocation)).toContain(command),
  );
});
