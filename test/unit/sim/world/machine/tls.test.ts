/** Tests simulated TLS: the extra time to connect, and when a connection fails. */
import { beforeEach, expect, test } from 'vitest';
import { bytes } from '../../../../../engine/core/bytes.ts';
import { ms } from '../../../../../engine/core/units.ts';
import type { Connection, NetError } from '../../../../../engine/host.ts';
import { SimProcess } from '../../../../../sim/world/machine/simProcess.ts';
import { EngineDeployment, type Node, PORT } from '../../../../support/engineDeployment.ts';

const SECURE = `port 0\ntls-port ${PORT}\ntls-cert-file a\ntls-key-file b\ntls-auth-clients no`;

let deployment: EngineDeployment;
beforeEach(() => {
  deployment = new EngineDeployment();
});

interface Attempt {
  result: Connection | NetError | null;
  tookMicros: number;
}

let clients = 0;

const clientOf = (server: Node, isTls?: boolean): Attempt => {
  clients++;
  const attempt: Attempt = { result: null, tookMicros: 0 };
  const process = new SimProcess(deployment.world.machine(`client-${clients}`), {
    name: `client-${clients}`,
    program: (host) => {
      const since = host.monotonicMicros();
      host.connect(
        server.machine.address,
        PORT,
        { keepAliveMs: ms(0), bind: null, ...(isTls === undefined ? {} : { isTls }) },
        {
          onData: () => {},
          onWritable: () => {},
          onClose: (error) => {
            attempt.result = error ?? 'reset';
          },
        },
        (result) => {
          attempt.result = result;
          attempt.tookMicros = host.monotonicMicros() - since;
          if (isTls === false && typeof result !== 'string') result.write(bytes('PING\r\n'));
        },
      );
    },
  });
  process.start();
  return attempt;
};

test('a TLS connection needs an extra round trip, and then carries commands', () => {
  const [plain, secure] = [deployment.server('plain'), deployment.server('secure', SECURE)];
  const [one, other] = [clientOf(plain), clientOf(secure)];
  deployment.world.run(1);
  expect(typeof one.result).toBe('object');
  expect(typeof other.result).toBe('object');
  expect(other.tookMicros).toBeGreaterThan(one.tookMicros * 1.5);
  expect(deployment.session(secure).ask('APPEND', 'key', 'abc')).toBe(3);
});

test('a plain client of a TLS port is disconnected, and a TLS client of a plain port hangs', () => {
  const [plain, secure] = [deployment.server('plain'), deployment.server('secure', SECURE)];
  const [one, other] = [clientOf(secure, false), clientOf(plain, true)];
  deployment.world.run(5);
  expect(one.result).toBe('reset');
  expect(other.result).toBeNull();
});

test('a paused server accepts TCP connections, but completes no TLS handshake until it resumes', () => {
  const [plain, secure] = [deployment.server('plain'), deployment.server('secure', SECURE)];
  for (const { process } of [plain, secure]) process.pause();
  const [one, other] = [clientOf(plain), clientOf(secure)];
  deployment.world.run(5);
  expect(typeof one.result).toBe('object');
  expect(other.result).toBeNull();
  secure.process.resume();
  deployment.world.run(1);
  expect(typeof other.result).toBe('object');
});
