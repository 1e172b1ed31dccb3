import { describe, expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { dockerBytes, quantityBytes } from '../../../../../sim/model/topology/memorySizes.ts';
import type { ProcessSpec } from '../../../../../sim/model/topology/topology.ts';
import { refusalOf } from '../../../../support/sim/refusalOf.ts';

const load = (text: string, file = 'a.yaml'): readonly ProcessSpec[] =>
  importDeployment([{ file, text }], noOtherFiles).processes;
const service = (lines: string, more = ''): string => `services:\n  a:\n    image: redis:7\n${lines}${more}`;
const MEBI = 1024 * 1024;

describe('memory sizes', () => {
  test.each([
    ['512m', 512 * MEBI],
    ['512M', 512 * MEBI],
    ['1.5g', 1536 * MEBI],
    ['64MB', 64 * MEBI],
    ['1GiB', 1024 * MEBI],
    ['67108864', 64 * MEBI],
    ['100b', 100],
    ['12 parsecs', null],
    ['', null],
  ])('dockerBytes parses or rejects "%s" as Docker does', (text, size) => expect(dockerBytes(text)).toBe(size));
  test.each([
    ['512Mi', 512 * MEBI],
    ['1G', 1e9],
    ['128e6', 128e6],
    ['512m', 0.512],
    ['1.5Gi', 1536 * MEBI],
    ['1g', null],
    ['64MB', null],
  ])('quantityBytes parses or rejects "%s" as Kubernetes does', (text, size) => expect(quantityBytes(text)).toBe(size));
});

describe('memory limits', () => {
  test('a Compose memory limit is read from deploy.resources, or else from mem_limit', () => {
    expect(load(service('    mem_limit: 256m\n'))[0]?.memoryBytesMax).toBe(256 * MEBI);
    expect(
      load(service('    mem_limit: 1g\n    deploy: { resources: { limits: { memory: 256M } } }\n'))[0]?.memoryBytesMax,
    ).toBe(256 * MEBI);
    expect(load(service('    mem_limit: 0\n'))[0]?.memoryBytesMax).toBeUndefined();
    expect(load(service(''))[0]?.memoryBytesMax).toBeUndefined();
  });

  test('an invalid or too small memory limit is rejected with its line and key', () => {
    expect(refusalOf(() => load(service('    mem_limit: lots\n')))).toBe(
      "a.yaml:4: services.a.mem_limit: 'lots' is not a valid memory size",
    );
    expect(
      refusalOf(() =>
        load(
          'replica: { resources: { limits: { memory: 256m } } }\nsentinel: { enabled: true }\nauth: { enabled: false }\n',
          'values.yaml',
        ),
      ),
    ).toBe(
      "values.yaml:1: replica.resources.limits.memory: '256m' is 0.256 bytes, but a container needs at least 6 MB to start",
    );
  });

  test("a chart's memory limit comes from its resources preset, unless the values set resources", () => {
    const chart = (lines: string): number | undefined =>
      load(`sentinel: { enabled: true }\nauth: { enabled: false }\n${lines}`, 'values.yaml').find(
        ({ kind }) => kind === 'redis',
      )?.memoryBytesMax;
    expect([
      chart(''),
      chart('replica: { resourcesPreset: small }\n'),
      chart('replica: { resources: { requests: { memory: 1Gi } } }\n'),
      chart('replica: { resources: { limits: { memory: 1Gi } } }\n'),
    ]).toEqual([192 * MEBI, 768 * MEBI, undefined, 1024 * MEBI]);
  });
});

describe('health checks', () => {
  const check = '    healthcheck: { test: ["CMD", "redis-cli", "ping"], interval: 1m30s, timeout: 5s, retries: 2 }\n';
  const probe = {
    asks: [{ command: ['PING'], wants: expect.arrayContaining(['PONG']) as unknown }],
    everyMs: 90_000,
    delayMs: 90_000,
    timeoutMs: 5000,
    failures: 2,
    successes: 1,
  };

  test('a health check does not become a liveness probe under plain Docker', () =>
    expect(load(service(check))[0]?.probes).toBeUndefined());

  test('in a Swarm, a health check becomes a liveness probe, and restarts are delayed', () => {
    const [process] = load(service(`${check}    deploy: { placement: {}, restart_policy: { delay: 10s } }\n`));
    expect(process).toMatchObject({
      restart: 'always',
      probes: { liveness: probe },
      restartDelays: { firstMs: 10_000, maxMs: 10_000 },
    });
  });

  test('a health check becomes a liveness probe if autoheal watches the container', () => {
    const healer =
      '  healer:\n    image: willfarrell/autoheal\n    volumes: [/var/run/docker.sock:/var/run/docker.sock]\n';
    expect(load(service(check, healer))[0]?.probes).toBeUndefined();
    expect(load(service(`${check}    labels: { autoheal: true }\n`, healer))[0]?.probes).toEqual({ liveness: probe });
    expect(load(service(check, `${healer}    environment: { AUTOHEAL_CONTAINER_LABEL: all }\n`))[0]?.probes).toEqual({
      liveness: probe,
    });
  });

  test('a health check with an invalid duration is rejected', () => {
    expect(
      refusalOf(() =>
        load(
          service(
            '    healthcheck: { test: redis-cli ping, interval: soon }\n    deploy: { mode: replicated, placement: {} }\n',
          ),
        ),
      ),
    ).toBe("a.yaml:4: services.a.healthcheck.interval: 'soon' is not a valid duration, such as 30s or 1m30s");
  });
});
