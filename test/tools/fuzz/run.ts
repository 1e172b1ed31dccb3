/**
 * `npm run fuzz`: sends random and mutated requests to a Faultline server on a real socket for several minutes. It
 * fails if the server exits, does not reply to PING, logs a crash or grows in memory without bound.
 */
import { countOf, parseFlags, positiveOf } from '../../support/flags.ts';
import { fuzz } from '../../support/requestFuzz.ts';
import { startFuzzedServer } from '../../support/fuzzedServer.ts';

const { values } = parseFlags({
  options: {
    seed: { type: 'string', default: String(Date.now() % 1_000_000_000) },
    minutes: { type: 'string', default: '3' },
  },
});
const endsAtMs = Date.now() + positiveOf('minutes', values.minutes) * 60_000;
const seed = countOf('seed', values.seed);
process.stdout.write(
  `seed ${values.seed}, ${values.minutes} minutes; again: npm run fuzz -- --seed ${values.seed} --minutes ${values.minutes}\n`,
);
const server = await startFuzzedServer();
try {
  const report = await fuzz({
    port: server.port,
    seed,
    isOver: () => Date.now() >= endsAtMs,
    commands: server.commands,
  });
  const memoryMb = server.check();
  process.stdout.write(
    `${report.requests} requests (${Math.round(report.bytes / 1e6)} MB) over ${report.connections} connections: ` +
      `no crash, ${memoryMb} MB of memory at the end, the slowest PING took ${Math.round(report.slowestPingMs)} ms\n`,
  );
} catch (failure) {
  process.stderr.write(
    `${failure instanceof Error ? `${failure.message}\n${String(failure.cause ?? '')}` : String(failure)}\n${server.log().slice(-4000)}\n`,
  );
  process.exitCode = 1;
} finally {
  await server.stop();
}
