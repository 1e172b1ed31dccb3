/**
 * Tests that a program leaves nothing in Node.js. The oracle is its first start: each later start, each later run and
 * the test itself must find the same state.
 */
import { execFileSync } from 'node:child_process';
import { channel, subscribe, unsubscribe } from 'node:diagnostics_channel';
import { EventEmitter } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { runInNewContext } from 'node:vm';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { run } from './helpers.ts';

interface Case {
  readonly read?: () => unknown;
  readonly isRefused?: true;
}

const { CALLS, CASES, reachable } = createRequire(import.meta.url)('./modules/nodeState.cjs') as {
  readonly CALLS: Readonly<Record<string, Case>>;
  readonly CASES: Readonly<Record<string, Case>>;
  readonly reachable: () => ReadonlyMap<object, string>;
};
const PROGRAM = join(import.meta.dirname, 'modules/changesNode.cjs');
const FOLDER = mkdtempSync(join(tmpdir(), 'faultline-leftovers-'));
afterAll(() => rmSync(FOLDER, { recursive: true }));

let count = 0;
const fileWith = (text: string): string => {
  const file = join(FOLDER, `program-${++count}.cjs`);
  writeFileSync(file, text);
  return file;
};
const BYSTANDER = fileWith("require('events'); require('stream'); setInterval(() => {}, 10);");

const restart = async (sim: Simulation, machine: string): Promise<void> => {
  await sim.kill(machine, { forMs: 100 });
  await sim.sleep(200);
};

/** Does whatever would call a callback that a program has left. */
const provoke = async (): Promise<void> => {
  for (const name of ['leftover', 'stored', 'tracing:leftover:end']) channel(name).runStores({}, () => {});
  performance.mark('provoked');
  performance.clearMarks('provoked');
  performance.dispatchEvent(new Event('leftover'));
  runInNewContext('');
  const broadcast = new BroadcastChannel('leftover');
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a BroadcastChannel takes no origin
  broadcast.postMessage(null);
  broadcast.close();
  for (let turn = 0; turn < 3; turn++) await setImmediate();
};

/** Matches the names of the functions that may change the state of a module. */
const MUTATOR =
  /\.(?:set|enable|disable|register|subscribe|start|stop|install|use|open$|on[A-Z]|create(?:Hook|Tracing))\w*$/;
/** Matches those that change only their arguments or the program's own objects, or only schedule a call. */
const STATELESS =
  /^(?:timers|fs|process|console|module\.setSourceMapsSupport|node:ffi|Object|Reflect|_http_server|v8\.startupSnapshot|os\.userInfo|events\.on|inspector\.DOMStorage)|\.prototype\./;

test('every function of Node.js that may change its state has a case', () => {
  const functions = [...reachable()].filter(([value, path]) => typeof value === 'function' && MUTATOR.test(path));
  const paths = functions.map(([, path]) => path.replace(/^sys\./, 'util.').replace(/^dns\.promises/, 'dns/promises'));
  expect(paths).toContain('net.setDefaultAutoSelectFamily');
  expect(paths.filter((path) => !(path in CALLS) && !STATELESS.test(path))).toEqual([]);
});

test.each(Object.entries(CASES))('a program leaves nothing through %s', async (name, { read, isRefused }) => {
  const [before, outputs, calls] = [read?.(), [] as (readonly string[])[], [] as unknown[]];
  await run(
    async (sim) => {
      await sim.start('b', BYSTANDER);
      const program = await sim.start('a', PROGRAM, { args: [name] });
      await sim.sleep(50);
      const { length } = program.output;
      await restart(sim, 'a');
      outputs.push(program.output.slice(0, length), program.output.slice(length));
    },
    { seeds: 2 },
  );
  const parsed = outputs.map(([state = '', ...errors]) => [JSON.parse(state) as unknown, ...errors]);
  const errors = isRefused ? [expect.stringContaining('the simulation does not support')] : [];
  expect(parsed).toEqual(Array.from({ length: 4 }, () => [parsed[0]?.[0], ...errors]));
  const note = (call: unknown): void => void calls.push(call);
  subscribe('calls', note);
  onTestFinished(() => void unsubscribe('calls', note));
  await provoke();
  expect([read?.(), calls]).toEqual([before, []]);
});

describe('programs that run together', () => {
  test('get only their own messages of a channel, in every start and run', () => {
    const file = fileWith(`let count = 0;
      const dc = require('diagnostics_channel'), unwanted = () => (count += 100);
      dc.subscribe('http.server.request.start', () => count++);
      dc.subscribe('http.server.request.start', unwanted);
      dc.unsubscribe('http.server.request.start', unwanted);
      require('http').createServer((_, response) => response.end(String(count))).listen(3000);`);
    const get = async (host: string): Promise<string> => (await fetch(`http://${host}:3000/`)).text();
    return run(
      async (sim) => {
        for (const name of ['a', 'b']) await sim.start(name, file, { port: 3000 });
        expect([await get('a'), await get('a'), await get('b')]).toEqual(['1', '2', '1']);
        await restart(sim, 'a');
        expect([await get('a'), await get('b')]).toEqual(['1', '2']);
      },
      { seeds: 2 },
    );
  });

  test('keep their own changes when another one ends', () => {
    const file = fileWith(`const EventEmitter = require('events'), name = process.argv[2];
      const show = () => console.log(EventEmitter.defaultMaxListeners, EventEmitter.prototype.owner?.());
      show();
      const change = () => {
        EventEmitter.defaultMaxListeners = name === 'a' ? 20 : 30;
        EventEmitter.prototype.owner = () => name;
      };
      if (name === 'a') setTimeout(change, 10); else if (name === 'b') change();
      setInterval(show, 1000);`);
    return run(
      async (sim) => {
        const b = await sim.start('b', file, { args: ['b'] });
        await sim.start('a', file, { args: ['a'] });
        await sim.sleep(100);
        await sim.kill('a');
        await sim.sleep(1000);
        await sim.kill('b');
        const c = await sim.start('c', file, { args: ['c'] });
        expect([b.output, c.output]).toEqual([['10 undefined', '30 b'], ['10 undefined']]);
      },
      { machines: ['a', 'b', 'c'] },
    );
  });

  test("do not undo the body's changes", () =>
    run(async (sim) => {
      await sim.start('a', BYSTANDER);
      await sim.sleep(15);
      Object.assign(EventEmitter, { defaultMaxListeners: 40, ofBody: () => {} });
      await restart(sim, 'a');
      expect([EventEmitter.defaultMaxListeners, 'ofBody' in EventEmitter]).toEqual([40, true]);
    }));

  test('send through their own global agents', () => {
    const file = fileWith(`for (const name of ['http', 'https']) {
      const module = require(name), first = module.globalAgent, url = name + '://b:1/';
      const agentOf = (request) => request.on('error', () => {}).agent;
      const isFirst = agentOf(module.get(url)) === first;
      module.globalAgent = new module.Agent();
      console.log(isFirst, first.keepAlive, agentOf(module.request(url)) === module.globalAgent);
    }`);
    return run(async (sim) =>
      expect((await sim.start('a', file)).output).toEqual(['true true true', 'true true true']),
    );
  });
});

test("a program's timeline works as that of a real process", async () => {
  const file = fileWith(`const show = (...values) => console.log(JSON.stringify(values));
    const brief = (entries) => entries.map(({ name, entryType, startTime, duration, detail }) => [name, entryType, startTime, duration, detail]);
    const { performance: same, PerformanceMeasure } = require('perf_hooks');
    performance.mark('late', { startTime: 9, detail: { a: 1 } });
    new PerformanceObserver((list, observer) => (show(brief(list.getEntries()), list.getEntriesByName('early').length), observer.disconnect()))
      .observe({ type: 'mark', buffered: true });
    const taken = new PerformanceObserver(() => show('never'));
    taken.observe({ entryTypes: ['measure', 'gc'] });
    performance.mark('early', { startTime: 1 });
    performance.mark('early', { startTime: 2 });
    const measure = performance.measure('both', 'early', 'late');
    performance.measure('ends', { end: 'late', duration: 4, detail: 'x' });
    performance.measure('begins', { start: 3, duration: 4 });
    performance.measure('whole', undefined, 'late');
    show(same === performance, measure, measure instanceof PerformanceMeasure, brief(taken.takeRecords()));
    taken.disconnect();
    show(brief(performance.getEntries()), brief(performance.getEntriesByName('early', 'measure')));
    performance.clearMarks('early');
    performance.clearMeasures();
    show(brief(performance.getEntriesByType('mark')), performance.getEntries().length, performance.timerify((x) => x)(1));
    try { performance.measure('absent', 'early'); } catch (error) { show(error.name, error.message); }`);
  const real = execFileSync(process.execPath, [file], { encoding: 'utf8' }).trim().split('\n');
  await run(async (sim) => {
    const program = await sim.start('a', file);
    await sim.sleep(10);
    expect(program.output).toEqual(real);
  });
});
