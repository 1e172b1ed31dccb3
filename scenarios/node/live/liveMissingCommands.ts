/** Keeps the missing commands of a live deployment's clients across resets, until a test runner takes them. */
import type { World } from '../../../sim/run/world.ts';
import { type Remedies, missingCommandText, watchMissingCommands } from '../session/missingCommands.ts';

const KEPT_MAX = 100;

const REMEDIES: Remedies = {
  version: (version) => `--as ${version}`,
  binary: 'the option binary of simulate(), in Node.js',
  expect: (name) => `@pytest.mark.faultline_missing_commands("${name}")`,
};

export class LiveMissingCommands {
  /** The first message about each command, by its name. */
  readonly #texts = new Map<string, string>();

  watch(world: World): void {
    watchMissingCommands(world, (command) => {
      if (this.#texts.size < KEPT_MAX) this.#texts.getOrInsert(command.name, missingCommandText(command, REMEDIES));
    });
  }

  /** Returns the commands since the previous call. */
  take(): readonly { readonly name: string; readonly text: string }[] {
    const commands = [...this.#texts].map(([name, text]) => ({ name, text }));
    this.#texts.clear();
    return commands;
  }
}
