/** Tests the simulated disk of applications, and logging libraries that write to it. */
import { readFileSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { at, kill } from '../../../../../scenarios/authoring/plan.ts';
import { createAppDirectory, linesOf } from '../../../../support/appRun.ts';

const { run, write } = createAppDirectory();
const real = write('data/real.txt', 'real');
const HEAD = `const fs = require('fs'); const at = (name) => ${JSON.stringify(dirname(real))} + '/' + name;`;
const installed = (name: string): string => JSON.stringify(createRequire(import.meta.url).resolve(name));

const expectUntouched = (): void => {
  expect(readdirSync(dirname(real))).toEqual(['real.txt']);
  expect(readFileSync(real, 'utf8')).toBe('real');
};

test('an application sees its own file writes, which never reach the real disk', async () => {
  const report = await run(`${HEAD}
    const codeOf = (call) => { try { call(); } catch (error) { return error.code; } };
    (async () => {
      fs.mkdirSync(at('a/b'), { recursive: true });
      await fs.promises.appendFile(at('real.txt'), '+');
      fs.renameSync(at('real.txt'), at('a/b/log'));
      const stream = fs.createWriteStream(at('a/b/log'), { flags: 'a' });
      await new Promise((done) => stream.end('stream', done));
      const handle = await fs.promises.open(at('a/b/log'), 'r+');
      await handle.write('R');
      await handle.close();
      console.log(fs.readFileSync(at('a/b/log'), 'utf8'), fs.statSync(at('a/b/log')).size, fs.readdirSync(at('')));
      console.log(codeOf(() => fs.writeFileSync(at('none/x'), '')), codeOf(() => fs.rmdirSync(at('a'))));
      fs.rmSync(at(''), { recursive: true });
      console.log(fs.existsSync(at('a/b/log')), codeOf(() => fs.readFileSync(at('real.txt'))));
    })();`);
  expect(linesOf(report)).toEqual(["Real+stream 11 [ 'a' ]", 'ENOENT ENOTEMPTY', 'false ENOENT']);
  expectUntouched();
});

test("an application's files survive a restart and are private to each instance", async () => {
  const text = `${HEAD} fs.appendFileSync(at('starts'), 'x'); console.log(fs.readFileSync(at('starts'), 'utf8'));`;
  expect(linesOf(await run(text, { instances: 2 }, [kill(at(2000), 'app-1')]))).toEqual(['x', 'xx', 'x']);
});

test("winston's file transport and pino's transports work on the simulated disk", async () => {
  const report = await run(`${HEAD}
    const winston = require(${installed('winston')});
    const file = new winston.transports.File({ filename: at('logs/winston.log') });
    winston.createLogger({ transports: [file] }).info('one');
    const targets = [
      { target: 'pino/file', options: { destination: at('logs/pino.log') } },
      { target: ${installed('pino-pretty')}, options: { colorize: false, ignore: 'time,pid,hostname' } },
    ];
    require(${installed('pino')})({ transport: { targets } }).info('two');
    const logged = (name) => JSON.parse(fs.readFileSync(at('logs/' + name), 'utf8'));
    setTimeout(() => console.log(logged('winston.log').message, logged('pino.log').msg), 100);`);
  expect(linesOf(report)).toEqual(['INFO: two', 'one two']);
  expectUntouched();
});
