/** The `process` object of a program. */
import { EventEmitter } from 'node:events';
import { isBuiltin } from 'node:module';
import { Readable, Writable } from 'node:stream';
import { plainName } from '../../runtime/mocks.ts';
import { processFacts } from '../../runtime/processFacts.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { watched } from '../watchEnvironment.ts';

/** The members that describe Node.js itself, or that `simulate` intercepts. */
const SHARED = 'version versions platform arch release features config execPath hrtime uptime nextTick';

export interface ProcessActions {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  builtin(name: string): unknown;
  say(text: string, stream: 'stdout' | 'stderr'): void;
  cwd(): string;
  chdir(path: string): void;
  exit(status?: number | string): never;
  signal(name: string): void;
}

export const createProcess = (script: ScriptProcess, actions: ProcessActions): NodeJS.Process => {
  const { argv, env, builtin, say, cwd, chdir, exit, signal } = actions;
  const { pid } = script.simulated;
  const output = (fd: number): Writable => {
    const write = (chunk: Buffer, _: unknown, done: () => void): void => {
      say(String(chunk), fd === 1 ? 'stdout' : 'stderr');
      done();
    };
    return Object.assign(new Writable({ write }), { fd, isTTY: false, _isStdio: true });
  };
  const variablesOf = (given: object): NodeJS.ProcessEnv =>
    Object.assign(
      watched(script.destinations.watchedEnv({}), (name, value) => script.loop.hooks.variableSet(name, value)),
      given,
    );
  let variables = variablesOf(env);
  const own = Object.defineProperties(new (script.loop.shared.share(EventEmitter))(), {
    [Symbol.toStringTag]: { value: 'process' },
    env: {
      get: () => variables,
      set: (given: object) => {
        variables = variablesOf(given);
      },
      enumerable: true,
      configurable: true,
    },
  });
  // The class of `allowedNodeEnvironmentFlags`.
  script.loop.shared.share(Set);
  const shared = Object.fromEntries(
    SHARED.split(' ').map((name) => [name, script.loop.shared.share(Reflect.get(process, name))]),
  );
  return Object.assign(own, processFacts(), shared, {
    ...{ cwd, chdir, exit, pid, ppid: 1, title: 'node', execArgv: [] },
    report: { ...process.report, getReport: () => process.report.getReport(), writeReport: () => '' },
    argv: [process.execPath, ...argv],
    stdin: Object.assign(Readable.from([]), { fd: 0, isTTY: false }),
    stdout: output(1),
    stderr: output(2),
    getBuiltinModule: (name: string) => (isBuiltin(name) ? builtin(plainName(name)) : undefined),
    emitWarning: (warning: unknown) => say(`Warning: ${String(warning)}\n`, 'stderr'),
    kill: (target: number, name: string | number = 'SIGTERM') => {
      if (target !== pid)
        script.refuse('process.kill', 'signalling other processes', 'use the faults kill or terminate');
      if (name !== 0) script.post(() => signal(String(name)));
      return true;
    },
  }) as unknown as NodeJS.Process;
};
