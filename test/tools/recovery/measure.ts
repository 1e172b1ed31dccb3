/** Measures how one client library recovers from one fault, under `faultline up` or on real Redis. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { RECOVERY_MS_MAX, type RecoveryCase } from '../clients/recoverySection.ts';
import type { RunReport } from '../../../sim/index.ts';
import { PYTHON_BIN } from '../../support/examples.ts';
import { COMMAND } from '../../support/programs.ts';
import { type Variables, withRealShape } from '../../support/realShapes.ts';

/** A case to measure. `nodeTimeoutMs` overrides a cluster's `cluster-node-timeout`. */
export type Trial = RecoveryCase & { readonly nodeTimeoutMs?: number };

export interface Measured {
  /** The time from the fault to the next acknowledged write, or null if there was none within the limit. */
  readonly recoveryMs: number | null;
  readonly acknowledged: number;
  readonly errors: readonly string[];
  /** The simulation's report. Present only under `faultline up`. */
  readonly report?: RunReport;
}

const SOURCES = join(packageRoot(), 'test/tools/recovery');
const BUILT = join(packageRoot(), 'build/recovery');
const WRITE_INTERVAL_MS = 50;
/** The number of acknowledged writes to wait for before the fault, and again after it. */
const WRITES = 20;

const HANDOVER = { do: 'command', with: { argv: ['FAILOVER'] } };

const WRITERS: Readonly<Record<RecoveryCase['library'], readonly [string, ...string[]]>> = {
  ioredis: [process.execPath, join(SOURCES, 'writer.mjs'), 'ioredis'],
  'node-redis': [process.execPath, join(SOURCES, 'writer.mjs'), 'node-redis'],
  'redis-py': [join(PYTHON_BIN, 'python'), join(SOURCES, 'writer.py')],
  'go-redis': [join(BUILT, 'writer')],
  Lettuce: ['java', '-XX:TieredStopAtLevel=1', '-cp', [BUILT, join(BUILT, 'jars/*')].join(delimiter), 'Writer'],
};

/** Compiles the writers with the versions that the examples pin. */
export const buildWriters = (): void => {
  const run = (program: string, ...words: readonly string[]): void =>
    void execFileSync(program, words, { cwd: BUILT, stdio: 'inherit' });
  for (const folder of ['go', 'junit'])
    cpSync(join(packageRoot(), 'scenarios/examples', folder), BUILT, { recursive: true });
  run('go', 'build', '-o', 'writer', join(SOURCES, 'writer.go'));
  run(
    'mvn',
    '-q',
    'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies',
    '-DoutputDirectory=jars',
  );
  run('javac', '-cp', 'jars/*', '-d', '.', join(SOURCES, 'Writer.java'));
};

const write = async ({ library, settings, fault, nodeTimeoutMs }: Trial, variables: Variables): Promise<Measured> => {
  for (const node of nodeTimeoutMs === undefined ? [] : (variables['REDIS_NODES']?.split(',') ?? []))
    execFileSync('redis-cli', [
      '-e',
      '-u',
      `redis://${node}`,
      'CONFIG',
      'SET',
      'cluster-node-timeout',
      `${nodeTimeoutMs}`,
    ]);
  const [program, ...words] = WRITERS[library];
  const writer = spawn(program, [...words, settings], { env: { ...process.env, ...variables } });
  const log = text(writer.stderr);
  const replies = createInterface(writer.stdout)[Symbol.asyncIterator]();
  const errors: string[] = [];
  let acknowledged = 0;
  /** Writes until a write is acknowledged, and resolves with that time, or with null after `RECOVERY_MS_MAX`. */
  const nextAcknowledgement = async (): Promise<number | null> => {
    const limit = sleep(RECOVERY_MS_MAX, null, { ref: false });
    for (;;) {
      // The hash tag keeps all keys on the first primary of a cluster.
      writer.stdin.write(`{b}${acknowledged + errors.length}\n`);
      const reply = await Promise.race([replies.next(), limit]);
      if (reply === null) return null;
      if (reply.done === true) throw new Error(`the writer of ${library} has exited:\n${await log}`);
      if (reply.value === 'ok') break;
      errors.push(reply.value);
      await sleep(WRITE_INTERVAL_MS);
    }
    acknowledged += 1;
    return performance.now();
  };
  const writeSteadily = async (): Promise<void> => {
    for (let count = 0; count < WRITES; count++) {
      if ((await nextAcknowledgement()) === null) throw new Error(`${library} cannot write: ${errors.at(-1)}`);
      await sleep(WRITE_INTERVAL_MS);
    }
  };
  try {
    await writeSteadily();
    const reply = await fetch(`${variables['FAULTLINE_URL']}/inject`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({ target: 'n1', ...(fault === 'readonly' ? HANDOVER : { do: fault }) }),
    });
    const faultMs = performance.now();
    if (!reply.ok) throw new Error(await reply.text());
    const recoveredMs = await nextAcknowledgement();
    if (recoveredMs !== null) await writeSteadily();
    return { recoveryMs: recoveredMs === null ? null : Math.round(recoveredMs - faultMs), acknowledged, errors };
  } finally {
    writer.kill('SIGKILL');
  }
};

const underUp = async (one: Trial, seed: number): Promise<Measured> => {
  const up = spawn(process.execPath, [COMMAND, 'up', one.shape, '--json', '--seed', String(seed)], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const closed = once(up, 'close');
  let measured: Measured | undefined;
  try {
    for await (const line of createInterface(up.stdout)) {
      const { ready, result } = JSON.parse(line) as { ready?: { env: Variables }; result?: { report: RunReport } };
      if (result !== undefined && measured !== undefined) return { ...measured, report: result.report };
      if (ready === undefined) continue;
      measured = await write(one, ready.env);
      up.kill('SIGINT');
    }
    throw new Error('faultline up printed no result');
  } finally {
    up.kill('SIGKILL');
    await closed;
  }
};

/** Measures one case, and passes the result to `report`. `seed` applies only to the simulation. */
export const measure = async (one: Trial, seed: number, report: (measured: Measured) => void): Promise<void> => {
  if (one.shape === 'managed' || one.world === 'up') report(await underUp(one, seed));
  else await withRealShape(one.shape, async (variables) => report(await write(one, variables)));
};
