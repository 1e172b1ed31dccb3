/** Plays a sandbox session from short lines. */
import type { Step } from '../../../../../sim/index.ts';
import { Sandbox } from '../../../../../viz/model/sandbox/sandbox.ts';
import { newScript } from '../../../../../viz/model/sandbox/script.ts';
import type { Setup } from '../../../../../viz/model/sandbox/setup.ts';

/** Seconds to wait, a step, or `NODE COMMAND…` at the first console, which may be preceded by `cli2`. */
export type Line = number | Step | string;

export const playOn = (sandbox: Sandbox, ...lines: readonly Line[]): Sandbox => {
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

export const played = (setup: Setup, ...lines: readonly Line[]): Sandbox =>
  playOn(new Sandbox(newScript(setup)), ...lines);

export const kill = (target: string): Step => ({ do: 'kill', target });
export const restart = (target: string): Step => ({ do: 'kill', target, forMs: 100 });
export const isolate = (...names: string[]): Step => ({ do: 'partition', with: { groups: [names, ['the others']] } });
export const HEAL: Step = { do: 'heal' };
