/** Test helpers that run a sandbox session from a compact script. */
import type { Step } from '../../sim/index.ts';
import { Sandbox } from '../../viz/model/sandbox/sandbox.ts';
import { newScript } from '../../viz/model/sandbox/script.ts';
import type { Setup } from '../../viz/model/sandbox/setup.ts';

/**
 * A number of seconds to wait, a plan step, or `NODE COMMAND…` for the first console (prefix `cli2` for the second).
 */
export type SandboxScriptLine = number | Step | string;

export const continueSandboxScript = (sandbox: Sandbox, ...lines: readonly SandboxScriptLine[]): Sandbox => {
  for (const line of lines) {
    if (typeof line === 'number') sandbox.goTo(sandbox.run.nowMicros + line * 1e6);
    else if (typeof line !== 'string') sandbox.act({ step: line });
    else {
      const [client = '', node = '', ...argv] = (line.startsWith('cli2') ? line : `cli1 ${line}`).split(' ');
      sandbox.act({ client, node, argv });
    }
  }
  return sandbox;
};

export const runSandboxScript = (setup: Setup, ...lines: readonly SandboxScriptLine[]): Sandbox =>
  continueSandboxScript(new Sandbox(newScript(setup)), ...lines);

export const kill = (target: string): Step => ({ do: 'kill', target });
export const restart = (target: string): Step => ({ do: 'kill', target, forMs: 100 });
export const isolate = (...names: string[]): Step => ({ do: 'partition', with: { groups: [names, ['the others']] } });
export const HEAL: Step = { do: 'heal' };
