/**
 * Tests that an AOF is loaded in slices, with or without annotations, so that the server can reply LOADING in between.
 */
import { expect, test } from 'vitest';
import { type Bytes, bytes, parseConfigText, startServer } from '../../../../engine/index.ts';
import { encodeCommand } from '../../../../engine/protocol/encode.ts';
import { SimProcess } from '../../../../sim/world/machine/simProcess.ts';
import type { TraceRecord } from '../../../../sim/base/time/traceEvent.ts';
import { makeWorld } from '../../../support/sim/echo.ts';

const COMMANDS = 5000;
const SET = encodeCommand(['SET', 'k', 'v'] as unknown as readonly Bytes[]);

/** Loads an AOF that repeats `line`, and returns how many timers fired before loading finished. */
const slicesOf = (line: string): number => {
  const world = makeWorld(1);
  let timers = 0;
  let slices: number | null = null;
  world.kernel.attach({
    record: ({ kind, detail }: TraceRecord) => {
      if (kind === 'timer') timers++;
      if (String(detail?.['message']).startsWith('DB loaded from append only file')) slices ??= timers;
    },
  });
  const process = new SimProcess(world.machine('machine'), {
    name: 'server',
    notes: { note: () => undefined },
    program: (host) =>
      startServer(host, parseConfigText(bytes('appendonly yes\nsave ""\n'), 'test'), { keepsDigest: true }),
  });
  process.directory.makeDirectory(bytes('appendonlydir'));
  const write = (name: string, text: string): void =>
    process.directory.open(bytes(`appendonlydir/${name}`), true).append(bytes(text));
  write('appendonly.aof.manifest', 'file incr.aof seq 1 type i\n');
  write('incr.aof', line.repeat(COMMANDS));
  process.start();
  world.run(1);
  if (slices === null) throw new Error('nothing was loaded');
  return slices;
};

test.each([
  ['without annotations', SET],
  ['with an annotation before each command', `#TS:1700000000\r\n${SET}`],
  ['with an annotation after each command', `${SET}#TS:1700000000\r\n`],
])('AOF loading yields to the event loop every 1024 commands: %s', (_what, line) => {
  // The count excludes the event loop turn in which loading begins.
  expect(slicesOf(line)).toBeGreaterThanOrEqual(Math.floor(COMMANDS / 1024));
});
