/**
 * The extra runs that grading a task needs. They have a worker of their own, so they neither delay the student's next
 * action nor evict the lesson's runs.
 */
import type { RootRunSource } from '../app/session.ts';
import type { Commands } from '../model/console/connectionState.ts';
import type { TaskRuns } from '../model/lessons/lessonTask.ts';
import type { ForkChange, RunView } from '../model/runStore.ts';
import { RunStoreClient } from '../worker/runStoreClient.ts';

export type TaskSource = Extract<RootRunSource, { kind: 'text' }>;

export class TaskTrials implements TaskRuns {
  private readonly client = new RunStoreClient();
  private readonly source: TaskSource;
  /** The runs that the worker holds, by the JSON of their changes. */
  private readonly made: Map<string, RunView> = new Map();

  constructor(source: TaskSource) {
    this.source = source;
  }

  async run(changes: readonly ForkChange[]): Promise<RunView> {
    const { client, made, source } = this;
    const open = await client.ask('openRuns', {});
    for (const [key, { id }] of made) if (!open.includes(id)) made.delete(key);
    const [key, change] = [JSON.stringify(changes), changes.at(-1)];
    const run =
      made.get(key) ??
      (change === undefined
        ? await client.ask('openText', { name: source.name, text: source.text, seed: source.seed })
        : await client.ask('fork', { parent: (await this.run(changes.slice(0, -1))).id, change }));
    made.set(key, run);
    return run;
  }

  async ask(changes: readonly ForkChange[], at: number, node: string, commands: Commands): Promise<readonly string[]> {
    return this.client.ask('console', { run: (await this.run(changes)).id, at, node, commands });
  }
}
