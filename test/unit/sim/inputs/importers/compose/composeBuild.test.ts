/**
 * Tests services built from source: how a Dockerfile changes a known image, and builds that the importer cannot
 * interpret.
 */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { type BuiltImage, readDockerfile } from '../../../../../../sim/inputs/importers/images/dockerfile.ts';
import { importDeployment } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';

type Files = Readonly<Record<string, string>>;

const load = (text: string, files: Files): Topology =>
  importDeployment([{ file: 'c.yaml', text }], (name) => {
    const found = files[name];
    if (found === undefined) throw new ScenarioError(`${name}: file not found or directory`);
    return found;
  });

const read = (text: string, target = ''): BuiltImage | null =>
  readDockerfile(text, (name) => ({ VERSION: '7.0' })[name], target);

describe('readDockerfile', () => {
  test('readDockerfile returns the base image, variables, files and command of the last stage', () => {
    expect(
      read(`# syntax=docker/dockerfile:1
ARG VERSION=6.2
ARG FLAVOUR="alpine"
FROM redis:\${VERSION}-\${FLAVOUR} AS base
ENV A=1 B="2 3"
ENV C 4 5
COPY --chown=redis:redis one.conf /etc/redis/
FROM node:20 AS app
FROM base
WORKDIR /work
COPY conf/two.conf start.sh \\
     ./
ADD ["three.conf", "/etc"]
RUN chmod +x /work/start.sh && apk add bash
COPY --from=app /x /y
ENTRYPOINT ["/work/start.sh"]
CMD ["redis-server", "/etc/redis/one.conf"]
`),
    ).toEqual({
      from: 'redis:7.0-alpine',
      workingDirectory: '/work',
      volumes: [],
      entrypoint: ['/work/start.sh'],
      command: ['redis-server', '/etc/redis/one.conf'],
      environment: new Map([
        ['A', '1'],
        ['B', '2 3'],
        ['C', '4 5'],
      ]),
      copies: [
        { source: 'one.conf', target: '/etc/redis/one.conf' },
        { source: 'conf/two.conf', target: '/work/two.conf' },
        { source: 'start.sh', target: '/work/start.sh' },
        { source: 'three.conf', target: '/etc/three.conf' },
      ],
    });
  });

  test('a COPY with a wildcard is treated as a copy of the whole folder', () =>
    expect(read('FROM redis\nCOPY scripts/*.sh /usr/local/bin/')?.copies).toEqual([
      { source: 'scripts/', target: '/usr/local/bin' },
    ]));

  test('readDockerfile handles a target stage, a shell-form CMD, and an ENTRYPOINT that resets CMD', () => {
    expect(read('FROM redis AS a\nCMD redis-server --port $PORT\nFROM node AS b\n', 'a')).toMatchObject({
      from: 'redis',
      entrypoint: null,
      command: ['/bin/sh', '-c', 'redis-server --port $PORT'],
    });
    expect(read('FROM redis AS a\nCMD ["x"]\nFROM a\nENTRYPOINT ["y"]\n')).toMatchObject({
      entrypoint: ['y'],
      command: [],
    });
    expect(read('RUN nothing')).toBeNull();
  });

  test.each(['RUN sed -i s/a/b/ /etc/redis/redis.conf', 'RUN echo x >> /r.conf', 'COPY r /etc/r\nRUN tr a b /etc/r'])(
    'readDockerfile marks the image if the build modifies a configuration file: %s',
    (line) => {
      expect(read(`FROM redis\n${line}\n`)?.isChanged).toBe(true);
    },
  );
});

const COMPOSE = `
services:
  main: { image: redis:7.0 }
  replica: { image: redis:7.0, command: redis-server --replicaof main 6379 }
  sentinel:
    build: ./sentinel
    environment: [QUORUM=1]
    scale: 3
`;
/** The files of a custom sentinel image, in a form that is commonly copied between projects. */
const SENTINEL: Files = {
  'sentinel/Dockerfile':
    'FROM redis:5\nEXPOSE 26379\nADD sentinel.conf /etc/redis/sentinel.conf\nRUN chown redis:redis /etc/redis/sentinel.conf\n' +
    'ENV QUORUM 2\nENV DOWN_AFTER 5000\nCOPY start.sh /usr/local/bin/\nRUN chmod +x /usr/local/bin/start.sh\nENTRYPOINT ["start.sh"]\n',
  'sentinel/sentinel.conf':
    'sentinel monitor mymaster main 6379 $QUORUM\nsentinel down-after-milliseconds mymaster $DOWN_AFTER\n',
  'sentinel/start.sh':
    '#!/bin/sh\nsed -i "s/\\$QUORUM/$QUORUM/g" /etc/redis/sentinel.conf\nsed -i "s/\\$DOWN_AFTER/$DOWN_AFTER/g" /etc/redis/sentinel.conf\n' +
    'exec docker-entrypoint.sh redis-server /etc/redis/sentinel.conf --sentinel\n',
};

describe('a service built from a Dockerfile', () => {
  test('a service built from a Redis base image is imported as part of the deployment', () => {
    const topology = load(COMPOSE, SENTINEL);
    expect(topology.leftOut).toBeUndefined();
    expect(topology.warnings).toEqual([]);
    expect(topology.processes.map(({ name, kind }) => `${name} ${kind}`)).toEqual([
      'main redis',
      'replica redis',
      'sentinel-1 sentinel',
      'sentinel-2 sentinel',
      'sentinel-3 sentinel',
    ]);
    expect(topology.processes[2]).toMatchObject({
      configFile: 'kept',
      directives: [
        ['sentinel', 'resolve-hostnames', 'yes'],
        ['sentinel', 'monitor', 'mymaster', 'main', '6379', '1'],
        ['sentinel', 'down-after-milliseconds', 'mymaster', '5000'],
      ],
    });
  });

  test("a service's command and volumes override those of its Dockerfile", () => {
    const text =
      'services:\n  a: { build: ., image: mine/redis:1, command: redis-server /r.conf --port 7001, volumes: [./own.conf:/r.conf] }\n';
    expect(
      load(text, {
        Dockerfile: 'FROM redis:7.0\nCOPY r.conf /r.conf\nCMD redis-server /r.conf',
        'own.conf': 'appendonly yes\n',
      }).processes[0]?.directives.slice(1),
    ).toEqual([
      ['appendonly', 'yes'],
      ['port', '7001'],
    ]);
  });

  test('a built service with an unsupported start script is ignored, and a warning gives the reason', () => {
    const { leftOut, warnings } = load(COMPOSE, {
      ...SENTINEL,
      'sentinel/start.sh': 'wget -O /etc/redis/sentinel.conf example.com\n',
    });
    expect(leftOut).toEqual([{ name: 'services.sentinel', kind: 'sentinel' }]);
    expect(warnings).toEqual([
      'c.yaml:5: services.sentinel: is built from source and is ignored; it may be a sentinel, and the results apply to the deployment without it ' +
        "(c.yaml:6: services.sentinel.build: the importer cannot interpret 'wget'; specify the server command directly)",
    ]);
  });
});

describe('an image that another service builds', () => {
  const FILES: Files = {
    'store/Dockerfile': 'FROM redis:7.4\nCOPY redis.conf /etc/redis.conf\nCMD ["redis-server", "/etc/redis.conf"]\n',
    'store/redis.conf': 'maxmemory 7mb\n',
    'queue/Dockerfile': 'FROM shop-store\n',
    'changed/Dockerfile': 'FROM shop-store\nRUN echo "save 1 1" >> /etc/redis.conf\n',
  };
  const project = (store: object, queue: object, rest: object = {}): Topology =>
    load(JSON.stringify({ ...rest, services: { queue, store: { build: 'store', ...store } } }), FILES);

  test.each<[object, object, object?]>([
    [{ image: 'shop-store' }, { image: 'shop-store' }],
    [{ image: 'shop-store:latest' }, { image: 'docker.io/library/shop-store' }],
    [{ image: '${REGISTRY:-r.example}/store:2' }, { image: 'r.example/store:${TAG:-2}' }],
    [{ image: 'r.example/shop/redis:2' }, { image: 'r.example/shop/redis:2' }],
    [{ image: 'shop-store', profiles: ['build'] }, { image: 'shop-store' }],
    [{ build: { context: 'store', tags: ['shop-store:2'] } }, { image: 'shop-store:2' }],
    [{}, { image: 'shop-store' }, { name: 'shop' }],
    [{}, { image: 'my-shop_store' }],
    [{ image: 'shop-store' }, { build: 'queue' }],
    [{ image: 'other' }, { build: { context: 'queue', additional_contexts: { 'shop-store': 'service:store' } } }],
  ])('the build of %j is a server in %j', (store, queue, rest) =>
    expect(project(store, queue, rest).processes[0]).toMatchObject({
      name: 'queue',
      directives: expect.arrayContaining([['maxmemory', '7mb']]),
    }),
  );

  test.each<[object, object, object?]>([
    [{ image: 'shop-store:1' }, { image: 'shop-store:2' }],
    [{}, { image: 'other-store' }, { name: 'shop' }],
  ])('the build of %j is not the image of %j', (store, queue, rest) =>
    expect(project(store, queue, rest).processes.map(({ name }) => name)).toEqual(['store']),
  );

  test('a build above it that cannot be predicted is an omission', () =>
    expect(project({ image: 'shop-store' }, { build: 'changed' }).omissions).toMatchObject([{ name: 'service' }]));
});
