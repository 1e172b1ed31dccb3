/**
 * One instance of an application. Whenever the run starts its process, a program begins from scratch. What it prints,
 * the calls to its client library and its exits enter the run, whose restart policy applies.
 */
import { utf8 } from '../../../engine/core/bytes.ts';
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { AppObserver } from '../../../sim/applications/appHost.ts';
import { noticesTo } from '../../../sim/applications/appNotices.ts';
import { ApplicationError } from '../../../sim/applications/applicationError.ts';
import { failedAssertionIn } from '../../../sim/applications/crashes.ts';
import type { OutsideClient } from '../../../sim/applications/outside/outsideClient.ts';
import type { DrivenRun } from '../../../sim/run/live/drivenRun.ts';
import { insidePath } from '../runtime/moduleLoader.ts';
import { Destinations } from '../runtime/destinations.ts';
import { AppDisk } from '../runtime/disk/appDisk.ts';
import { withPaths } from '../runtime/modules/scriptNames.ts';
import { serviceEnv } from '../runtime/serviceEnv.ts';
import { userFrames } from '../runtime/userFrames.ts';
import type { EventLoop } from '../loop/eventLoop.ts';
import { Program, type ProgramExit, type ProgramSetup } from '../loop/program/program.ts';
import { ScriptProcess } from '../loop/scriptProcess.ts';
import type { NodeApp } from './appWorkload.ts';
import { startUsers } from './users.ts';

/** The function that `inside/calls.cjs` exports. */
type InsideCalls = (
  asked: AppObserver['call'],
  subscribes: (channel: string, isWanted: boolean) => void,
) => (path: string, exports: unknown) => void;

const IN_PACKAGE = /[\\/]node_modules[\\/]/;

const stackOf = (error: unknown): readonly string[] =>
  withPaths(String((error as Error | null)?.stack))
    .split('\n')
    .filter((line) => /^\s+at /.test(line));

export class AppInstance {
  private readonly loop: EventLoop<DrivenRun>;
  private readonly app: NodeApp;
  private readonly client: OutsideClient;
  private readonly disk = new AppDisk();
  private program: Program | null = null;

  constructor(loop: EventLoop<DrivenRun>, app: NodeApp, client: OutsideClient) {
    this.loop = loop;
    this.app = app;
    this.client = client;
    loop.afterEachTurn(() => this.program?.exitIfIdle());
    loop.atEnd(() => this.program?.script.cleanUp());
  }

  awaitStart(): void {
    this.loop.when(
      () => this.client.isStarted,
      () => this.start(),
    );
  }

  private start(): void {
    const { loop, client, app } = this;
    const { scenario, applications } = loop.run.world;
    const own = app.spec.service === undefined ? { ...serviceEnv(scenario.topology), ...app.spec.env } : app.spec.env;
    const script = new ScriptProcess(loop, client.running, {
      stream: `entropy/${client.running.name}`,
      addOns: app.spec.addOns ?? [],
      destinations: new Destinations(app.spec, scenario.topology),
    });
    const setup = this.setupOf(script, noticesTo(client, applications.secrets), { NODE_ENV: 'production', ...own });
    client.running.whenEnded(() => {
      this.program = null;
      this.awaitStart();
    });
    script.enter(() => (this.program = new Program(script, setup)).start());
  }

  private setupOf(script: ScriptProcess, observer: AppObserver, env: ProgramSetup['env']): ProgramSetup {
    const say = (text: string): void => text.split('\n').forEach((line) => observer.say(line));
    const refusals = new Set<string>();
    return {
      code: this.app.code,
      env,
      args: [],
      disk: this.disk,
      cutsStacks: true,
      say: (text) => say(text.replace(/\n$/, '')),
      watch: (modules) =>
        (modules.load(insidePath('calls')) as InsideCalls)(observer.call, (channel, isWanted) =>
          observer.subscribes(utf8(channel), isWanted),
        ),
      mocked: ({ users }) => users !== null && startUsers(script, users),
      // Libraries may probe for features silently, but the application's own code is told even if it catches the error.
      refused: ({ message }, [caller = '']) => {
        if (!refusals.has(message) && !IN_PACKAGE.test(caller)) say(`[${message}]`);
        refusals.add(message);
      },
      handling: (error) => failedAssertionIn(String(error)) !== null && say(`[handled ${String(error)}]`),
      failedToLoad: () => {},
      exited: (exit) => this.exited(script, exit, say),
    };
  }

  private exited(script: ScriptProcess, { status, signal, crash }: ProgramExit, say: (text: string) => void): void {
    if (crash !== undefined) {
      const { error, origin } = crash;
      const problem = error instanceof ScenarioError ? error.said : script.destinations.explain(String(error));
      if (problem !== null) {
        this.loop.fail(error instanceof ApplicationError ? error : new ApplicationError(problem, stackOf(error)));
        return;
      }
      const frames = userFrames(error).map((frame) => `\n    at ${frame}`);
      say(`Uncaught ${origin === 'unhandledRejection' ? '(in a promise) ' : ''}${String(error)}${frames.join('')}`);
    }
    say(signal === undefined ? `[exited with status ${status}]` : `[terminated by ${signal}]`);
  }
}
