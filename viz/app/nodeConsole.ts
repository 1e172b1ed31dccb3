/**
 * The console of the "Ask a node" panel. A read-only command runs on a copy of the run. Any other command forks the
 * run, and the console reports whether its write survives.
 */
import { maskCommand } from '../../sim/model/secrets/passwordArguments.ts';
import type { ConsoleChange, ConsoleResult } from '../model/console/consoleFork.ts';
import { NONE } from '../model/recording.ts';
import { commandText } from '../../sim/world/trace/commandText.ts';
import { Prompt } from '../panels/prompt.ts';
import { messageText, number, text } from '../texts/text.ts';
import { button, element } from '../ui/dom.ts';
import type { ForkController } from './forkController.ts';
import type { Session } from './session.ts';
import { type Stage, messageOf } from './stage.ts';
import {
  AFTER_COMMAND_MICROS,
  type Commands,
  EARLIER_MAX,
  executedBy,
  needsOwnConnection,
  stateAfter,
} from '../model/console/connectionState.ts';

const FOLLOW_SECONDS = 4;
const EXCHANGES_MAX = 50;

export class NodeConsole {
  readonly root: HTMLElement;
  readonly prompt: Prompt = new Prompt((argv) => this.type(argv));
  private readonly log = element('div', { class: 'transcript', role: 'log', tabindex: '0' });
  private readonly stage: Stage;
  private readonly session: Session;
  private readonly forking: ForkController;
  private node = '';
  /** For each node, the earlier commands that make up the state of its connection. */
  private readonly states: Map<string, Commands> = new Map();
  /** The most recently queued command. Commands are chained to it so that they run in the order typed. */
  private last: Promise<void> = Promise.resolve();

  constructor(stage: Stage, session: Session, forking: ForkController) {
    this.stage = stage;
    this.session = session;
    this.forking = forking;
    this.log.setAttribute('aria-label', text('prompt.replies'));
    const hint = element('p', { class: 'quiet' }, text('prompt.forks'));
    this.root = element('section', { id: 'node-console', hidden: '' }, this.log, this.prompt.root, hint);
  }

  /** Selects the node to which commands are sent. */
  use(node: string): void {
    const kind = this.stage.current()?.lanes.find(({ name }) => name === node)?.kind;
    this.node = node;
    this.prompt.isSentinel = kind === 'sentinel';
    this.root.hidden = (kind !== 'data' && kind !== 'sentinel') || this.stage.timeline.coveredFrom !== null;
  }

  /** Resets the console when another scenario is shown. */
  clear(): void {
    this.log.replaceChildren();
    this.states.clear();
    this.root.hidden = true;
  }

  private type(typed: readonly string[]): void {
    const { node, log } = this;
    // Redact passwords, because forks are saved in links and files.
    const argv = maskCommand(typed);
    const reply = element('pre', {}, '…');
    const exchange = element('div', {}, element('p', { class: 'typed' }, `${node}> ${commandText(argv)}`), reply);
    log.replaceChildren(...[...log.children].slice(1 - EXCHANGES_MAX), exchange);
    this.last = this.last
      .then(() => this.send(node, argv, reply))
      .catch(async (error: unknown) => reply.replaceWith(element('p', { class: 'bad' }, await messageOf(error))))
      .then(() => log.scrollTo(0, log.scrollHeight));
  }

  private async send(node: string, argv: readonly string[], reply: HTMLElement): Promise<void> {
    const earlier = this.states.get(node) ?? [];
    if (needsOwnConnection(argv) || stateAfter(earlier, argv, false).length > EARLIER_MAX) {
      reply.replaceWith(element('p', { class: 'warn' }, text('prompt.needsSandbox')));
      return;
    }
    await this.execute(node, earlier, argv, reply);
    this.states.set(node, stateAfter(earlier, argv, /^(?:\(error\)|no reply)/.test(reply.textContent ?? '')));
  }

  private async execute(node: string, earlier: Commands, argv: readonly string[], reply: HTMLElement): Promise<void> {
    const { stage, session } = this;
    const { client, player } = stage;
    player.pause();
    const { categoriesOf } = await import('../model/console/commandWords.ts');
    if (executedBy(earlier, argv).flatMap(categoriesOf).length === 0) {
      const answers = await session.ask((run) =>
        client.ask('console', { run, at: Math.floor(player.now), node, commands: [...earlier, argv] }),
      );
      reply.textContent = answers.at(-1) ?? '';
      return;
    }
    const at = stage.taskTime ?? Math.floor(player.now);
    const change: ConsoleChange = { kind: 'console', node, at, argv, ...(earlier.length > 0 && { earlier }) };
    await this.forking.createFork(change, at + AFTER_COMMAND_MICROS);
    await stage.ask(node, at + AFTER_COMMAND_MICROS);
    const result = await session.ask((run) => client.ask('consoleResult', { run, change }));
    reply.textContent = result.reply ?? text('prompt.noReply');
    reply.after(...this.fateOf(result));
  }

  private fateOf({ fate }: ConsoleResult): readonly HTMLElement[] {
    const { stage, session, forking } = this;
    if (fate === 'none') return [];
    if (typeof fate === 'string')
      return [element('p', { class: fate === 'kept' ? 'fate good' : 'fate warn' }, text(`prompt.${fate}`))];
    const branch = session.current;
    const loss = branch?.view.operations.losses[fate];
    if (branch === null || loss === undefined) return [];
    const { write, lostRow } = loss;
    const lostAt = Math.max(write.acknowledgedMs, ...write.chain.map(({ atMs }) => atMs)) * 1000;
    const follow = async (): Promise<void> => {
      await forking.select(branch, write.acknowledgedMs * 1000);
      stage.player.playTo(
        lostAt,
        FOLLOW_SECONDS,
        () => void (lostRow === NONE ? null : stage.selection.explain(lostRow)),
      );
    };
    const values = { seconds: number(lostAt / 1e6, 1), cause: messageText(write.phrase, write.cause) };
    return [
      element('p', { class: 'fate bad' }, text('prompt.lost', values)),
      button(text('prompt.follow'), text('prompt.follow'), () => void follow()),
    ];
  }
}
