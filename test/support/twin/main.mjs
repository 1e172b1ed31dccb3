/**
 * Runs the twin programs, and prints what each observed, as JSON. `real` uses the server on 127.0.0.1 without loading
 * Faultline, `simulated` runs each program as the body of `simulate`, and `app` runs each as an application. That
 * application is this file, with its arguments and the program's title in the variable TWIN.
 *
 *     node main.mjs real|simulated|app PORT CLOSED_PORT SEED COUNT [nightly]
 */
import { ask, opened, show } from './observe.mjs';
import { generateCommonCases } from './commonCasePrograms.mjs';
import { generatePrograms } from './generatedPrograms.mjs';
import { SERVER_PROGRAMS } from './serverPrograms.mjs';
import { SOCKET_PROGRAMS } from './socketPrograms.mjs';
import { TIMER_PROGRAMS } from './timerPrograms.mjs';

/** Round trips after which all that the server and the kernel had to do is done, however slow the machine is. */
const SETTLING_TRIPS = 6;
/** An application's packets take up to 2 ms each, so one slow handshake can outlast those round trips. */
const APP_SETTLING_MS = 20;
const COMMON_CASES = 8;
/** Imports the library in such a way that it is not bundled into the application. */
const load = (name) => import(name);

const { argv = process.argv.slice(2), title: ownTitle } = JSON.parse(process.env.TWIN ?? '{}');
const [side, ...words] = argv;
const [port, closedPort, seed, count] = words.map(Number);
const boundsRealTime = words[4] === 'nightly';
const place = { host: '127.0.0.1', port };

const observe = async (program, closedPlace) => {
  const lines = [];
  const log = (...values) => {
    const line = values.map(show).join(' ');
    // Replies may arrive in one chunk or in several.
    if (line.startsWith('data ') && lines.at(-1)?.startsWith('data ')) lines.push(lines.pop() + line.slice(5));
    else lines.push(line);
  };
  const control = (await opened(place)).on('error', () => {});
  const settle = async (command = 'PING') => {
    for (let trip = 0; trip < SETTLING_TRIPS; trip++) await ask(control, trip === 0 ? command : 'PING');
    if (side === 'app') await new Promise((resolve) => setTimeout(resolve, APP_SETTLING_MS));
    await new Promise(setImmediate);
  };
  await program({ place, closedPlace, log, settle });
  control.destroy();
  return [...lines];
};

const observeInBody = async (program) => {
  const { simulate } = await load('faultline/test');
  let lines;
  const body = async (sim) => {
    lines = await observe(program, () => sim.kill('n1').then(() => place));
  };
  const options = { deployment: { processes: [{ name: 'n1', port }] }, saveTo: null };
  return simulate(options, body).then(
    () => lines,
    (error) => [error.stack],
  );
};

const observeInApp = async (title) => {
  const { app, runScenario } = await load('faultline');
  const scenario = {
    name: 'twin',
    teaches: 'A twin program.',
    topology: { processes: [{ name: 'n1', port }] },
    workload: { clients: [], probes: [] },
    plan: [],
    durationMs: 120_000,
    settlingMs: 0,
  };
  const env = { TWIN: JSON.stringify({ argv, title }) };
  const lines = [];
  await runScenario(scenario, 1, {
    workloads: [app(new URL(import.meta.url), { env, restart: 'no' })],
    onAppLine: (_, { text }) => lines.push(text),
  }).catch((error) => lines.push(error.stack));
  return lines[0]?.startsWith('[') && lines[1] === '[exited with status 0]' ? JSON.parse(lines[0]) : lines;
};

const shutDown = async () => {
  const socket = (await opened(place)).on('error', () => {}).resume();
  socket.write('SHUTDOWN NOSAVE\r\n');
  await new Promise((resolve) => socket.on('close', resolve));
  return place;
};

const programs = {
  ...SOCKET_PROGRAMS,
  ...SERVER_PROGRAMS,
  ...TIMER_PROGRAMS,
  ...generatePrograms(seed, count, boundsRealTime),
  ...(boundsRealTime && generateCommonCases(seed, COMMON_CASES)),
};
const observers = {
  real: (program) => observe(program, () => ({ ...place, port: closedPort })),
  simulated: observeInBody,
  app: (_, title) => observeInApp(title),
};
const observeAll = async () => {
  const observed = {};
  for (const [title, program] of Object.entries(programs)) observed[title] = await observers[side](program, title);
  return observed;
};
const result = await (ownTitle === undefined ? observeAll() : observe(programs[ownTitle], shutDown));
process.stdout.write(`${JSON.stringify(result)}\n`, () => process.exit(0));
