/** Assembles the scripting components of one server. The Lua engine is created for the first script or library. */
import type { CommandRow } from '../../commands/command.ts';
import type { CreateScriptEngine, ScriptEngine } from '../../scripting/scriptEngine.ts';
import type { Dispatch, DispatchDependencies } from '../dispatch.ts';
import { functionCommands } from './functionCommands.ts';
import { FunctionLibraries } from './functionLibraries.ts';
import { ScriptCalls } from './scriptCalls.ts';
import { ScriptCache, scriptCommands } from './scriptCommands.ts';
import { ScriptRunner } from './scriptRunner.ts';

export class Scripting {
  readonly cache: ScriptCache;
  readonly libraries: FunctionLibraries;
  readonly commands: readonly CommandRow[];
  private readonly create: CreateScriptEngine | null;
  private readonly calls: ScriptCalls;
  private createdEngine: ScriptEngine | null = null;

  /** `create` is null in a build without scripting. */
  constructor(deps: DispatchDependencies, dispatch: Dispatch, isClustered: boolean, create: CreateScriptEngine | null) {
    this.create = create;
    this.calls = new ScriptCalls({ ...deps, dispatch, isClustered });
    const engine = (): ScriptEngine | null => this.engine();
    const runner = new ScriptRunner({
      ...deps,
      suspension: dispatch.suspension,
      isClustered,
      calls: this.calls,
      wake: (reply) => dispatch.wake(reply),
      handleUnexpectedError: (failure, isChanged) => dispatch.handleUnexpectedError(failure, isChanged),
    });
    this.cache = new ScriptCache(engine);
    this.libraries = new FunctionLibraries(engine);
    deps.keyspace.libraries = this.libraries;
    this.commands = [
      ...scriptCommands(this.cache, runner, engine),
      ...functionCommands(this.libraries, runner, engine),
    ];
  }

  private engine(): ScriptEngine | null {
    if (this.createdEngine === null && this.create !== null) this.createdEngine = this.create(this.calls);
    return this.createdEngine;
  }
}
