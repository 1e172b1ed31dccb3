/** Tests that a debugger sees an application's original source files and can pause in them. */
import { pathToFileURL } from 'node:url';
import inspector, { type Debugger } from 'node:inspector';
import { expect, test } from 'vitest';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { withBreakOnStart } from '../../../../../scenarios/cli/run/inspect.ts';
import { createAppDirectory, linesOf, scenario } from '../../../../support/appRun.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';

const { write } = createAppDirectory();

test("--inspect pauses on the application's first line, with a source map, but not after restarts", async () => {
  const file = write(
    'worker.ts',
    'const role: string = "worker";\nconsole.log(role);\nsetTimeout(() => { process.exit(0); }, 100);',
  );
  const [app] = withBreakOnStart([await loadApp(file)]);
  const session = new inspector.Session();
  const scripts = new Map<string, Debugger.ScriptParsedEventDataType>();
  const stops: (string | undefined)[][] = [];
  session.connect();
  session.on('Debugger.scriptParsed', ({ params }) => void scripts.set(params.scriptId, params));
  session.on(
    'Debugger.paused',
    ({
      params: {
        callFrames: [frame],
      },
    }) => {
      const script = scripts.get(frame?.location.scriptId ?? '');
      stops.push([script?.url, String(frame?.location.lineNumber), script?.sourceMapURL?.slice(0, 21)]);
    },
  );
  session.post('Debugger.enable');
  try {
    const report = await runAsync(scenario, 1, { workloads: appWorkloads(app as NonNullable<typeof app>) });
    expect(linesOf(report).filter((line) => line === 'worker').length).toBeGreaterThan(2);
  } finally {
    session.disconnect();
  }
  expect(stops).toEqual([[pathToFileURL(file).href, '0', 'data:application/json']]);
});

test('--inspect is rejected without --app', () => {
  expect(() => withBreakOnStart([])).toThrow('--inspect: requires --app');
});
