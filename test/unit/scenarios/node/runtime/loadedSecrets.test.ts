/** The oracle for secrets that an application puts into `process.env` itself. No output of its run may have them. */
import { describe, expect, test } from 'vitest';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';
import { Tapes } from '../../../../../sim/applications/tapes.ts';
import { createAppDirectory, linesOf, scenario } from '../../../../support/appRun.ts';

const { run, write } = createAppDirectory();

const TOKEN = 'Hk47nQw9Rt2bVx63LmZp8d';
/** Each has a name, a value, and the secret in it. */
const VARIABLES = [
  ['PAYMENT_KEY', TOKEN, TOKEN],
  ['PARTNER', TOKEN, TOKEN],
  ['SMTP_PASSWORD', 'correct-horse-battery', 'correct-horse-battery'],
  ['DATABASE_URL', `postgres://shop:${TOKEN}@db/shop`, TOKEN],
] as const;

/** Each sets the variable `name` to `value`. */
const SETTERS = [
  'process.env[name] = value',
  'process.env = { ...process.env, [name]: value }',
  'Object.assign(process.env, { [name]: value }); delete process.env[name]',
  'Object.defineProperty(process.env, name, { value, writable: true, enumerable: true, configurable: true })',
  'await new Promise((done) => setTimeout(done, 900)); process.env[name] = value',
];

const USE = `console.log(secret, Buffer.from(secret).toString('base64'));
  const socket = require('node:net').connect(6379, 'redis');
  let replies = '';
  const command = (...words) => '*' + words.length + '\\r\\n' + words.map((word) => '$' + word.length + '\\r\\n' + word + '\\r\\n').join('');
  socket.on('data', (chunk) => (replies += chunk)).write(command('SET', 'job', secret) + command('GET', 'job'));
  await new Promise((done) => setTimeout(done, 100));
  console.log('read back:', replies.includes(secret));`;

const programOf = ([name, value, secret]: readonly string[], steps: string): string =>
  `const [name, value, secret] = ${JSON.stringify([name, value, secret])}; (async () => { ${steps} })();`;

describe.for(VARIABLES)('the secret of %s', (variable) => {
  const [name, , secret] = variable;

  test.for(SETTERS)('is in no report, recording, log or trace after %s', async (setter) => {
    const spec = await loadApp(write('app.cjs', programOf(variable, `${setter}; ${USE}`)));
    const [tapes, lines] = [new Tapes(), [] as string[]];
    const report = await runAsync(scenario, 1, {
      workloads: appWorkloads(spec),
      tapes,
      writeTrace: (line) => lines.push(line),
      onAppLine: (_, { text }) => lines.push(text),
    });
    const outputs = JSON.stringify([report, tapes.all, lines]);
    expect([secret, btoa(secret)].filter((form) => outputs.includes(form))).toEqual([]);
    expect(linesOf(report).at(-1)).toBe('read back: true');
  });

  test('ends the run if it is set only after its use', async () => {
    const error = await run(programOf(variable, `${USE} process.env[name] = value`)).catch((thrown: Error) => thrown);
    expect(String(error)).toMatch(new RegExp(`app: sets ${name} .* before .*--env ${name}`));
    expect((error as Error).stack).not.toContain(secret);
  });
});

test('a harmless value stays as it is, before and after it is set', async () => {
  const text = "console.log('outgoing-emails'); process.env.QUEUE = 'outgoing-emails'; console.log(process.env.QUEUE);";
  expect(linesOf(await run(text))).toEqual(['outgoing-emails', 'outgoing-emails']);
});

test('an application cannot set secrets without limit', async () => {
  await expect(run('for (let count = 0; count < 2000; count++) process.env.ID = crypto.randomUUID();')).rejects.toThrow(
    /app: sets ID, .* more than 1000 /,
  );
});
