/**
 * Runs the twin programs, and prints what each observed, as JSON. `real` uses the server on 127.0.0.1 without loading
 * Faultline, and `simulated` runs each program as the body of `simulate`.
 *
 *     node main.mjs real|simulated PORT CLOSED_PORT SEED COUNT [nightly]
 */
import { ask, opened, show } from './observe.mjs';
import { generateCommonCases } from './commonCasePrograms.mjs';
import { generatePrograms } from './generatedPrograms.mjs';
import { SERVER_PROGRAMS } from './serverPrograms.mjs';
import { SOCKET_PROGRAMS } from './socketPrograms.mjs';
import { TIMER_PROGRAMS } from './timerPrograms.mjs';

/** Round trips after which all that the server and the kernel had to do is done, however slow the machine is. */
const SETTLING_TRIPS = 6;
const COMMON_CASES = 8;

const [side, ...words] = process.argv.slice(2);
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
    await new Promise(setImmediate);
  };
  await program({ place, closedPlace, log, settle });
  control.destroy();
  return [...lines];
};

const observeInBody = async (program) => {
  const { simulate } = await import('faultline/test');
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

const programs = {
  ...SOCKET_PROGRAMS,
  ...SERVER_PROGRAMS,
  ...TIMER_PROGRAMS,
  ...generatePrograms(seed, count, boundsRealTime),
  ...(boundsRealTime && generateCommonCases(seed, COMMON_CASES)),
};
const observed = {};
for (const [title, program] of Object.entries(programs))
  observed[title] = await (side === 'real'
    ? observe(program, () => ({ ...place, port: closedPort }))
    : observeInBody(program));
process.stdout.write(JSON.stringify(observed), () => process.exit(0));
