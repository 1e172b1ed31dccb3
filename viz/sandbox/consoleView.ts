/**
 * The sandbox's console: the choice of client and node, the commands with their replies, and which nodes have each
 * write.
 */
import type { ExchangeView, SandboxScene } from '../model/sandbox/frame.ts';
import type { SandboxOutcome, WriteFate } from '../model/sandbox/outcome.ts';
import type { ConsoleCommand } from '../model/sandbox/script.ts';
import { CONSOLES } from '../model/sandbox/setup.ts';
import { commandText } from '../../sim/world/trace/commandText.ts';
import { Prompt } from '../panels/prompt.ts';
import { text } from '../texts/text.ts';
import { button, element } from '../ui/dom.ts';
import { action, sandboxText } from './sandboxText.ts';

/** The transcript scrolls automatically while it is within this many pixels of its end. */
const FOLLOW_MARGIN = 40;
const STARTERS: readonly string[] = ['SET x 5', 'GET x', 'INCR n', 'KEYS *', 'ROLE'];

const replyOf = ({ state, reply, sentAt, problem }: ExchangeView): string => {
  if (state === 'waiting') return sandboxText(sentAt === null ? 'connecting' : 'waiting');
  if (state !== 'closed') return reply;
  const why = sandboxText(
    `problem.${problem === 'refused' || problem === 'timeout' || problem === 'reset' ? problem : 'other'}`,
  );
  return sandboxText(sentAt === null ? 'notSent' : 'closed', { problem: why });
};

/** Says where a write is now. Only the outcome, whose verdict is `fate`, calls it lost. */
const fateOf = ({ state, copies }: ExchangeView, fate?: WriteFate): readonly [tone: string, said: string] | null => {
  const [holders, unknown] = [copies?.holders.join(', ') ?? '', copies?.unknown.join(', ') ?? ''];
  if (fate === 'lost' && holders === '') return ['bad', sandboxText('lost')];
  if (copies === null) return null;
  if (fate === 'expired') return ['quiet', sandboxText('expired')];
  if (holders === '' && unknown !== '') return ['warn', sandboxText('missing', { unknown })];
  if (holders === '') return ['quiet', sandboxText(state === 'ok' ? 'absent' : 'gone')];
  const { rival } = copies;
  const where = rival === null ? sandboxText('held', { holders }) : sandboxText('doomed', { holders, rival });
  if (fate === 'lost') return ['bad', `${where} ${sandboxText('lostAtEnd')}`];
  return [rival === null ? 'good' : 'warn', where];
};

const linesOf = (exchange: ExchangeView, verdict?: WriteFate): readonly HTMLElement[] => {
  const { client, node, argv, redirects, slot = '', state } = exchange;
  const fate = fateOf(exchange, verdict);
  return [
    element('p', { class: 'typed' }, `${client} → ${node}> ${commandText(argv)}`),
    ...redirects.map((owner) => element('p', { class: 'quiet' }, sandboxText('redirected', { node: owner, slot }))),
    element('pre', { class: { ok: '', waiting: 'quiet', error: 'warn', closed: 'warn' }[state] }, replyOf(exchange)),
    ...(fate === null ? [] : [element('p', { class: `fate ${fate[0]}` }, fate[1])]),
  ];
};

export class ConsoleView {
  readonly root: HTMLElement;
  private readonly client = element('select', { id: 'client' }, ...CONSOLES.map((name) => new Option(name)));
  private readonly node = element('select', { id: 'node' });
  private readonly warning = element('p', { class: 'warn', role: 'status' });
  private readonly help = element(
    'div',
    { class: 'help', hidden: '' },
    element('p', { class: 'quiet' }, sandboxText('consoleHelp')),
  );
  private readonly log = element('div', { class: 'transcript', role: 'log', tabindex: '0' });
  private readonly hangUp: HTMLButtonElement;
  private readonly prompt: Prompt;
  private scene: SandboxScene | null = null;
  /** The JSON of each displayed command and reply, used to detect changes. */
  private shown: readonly string[] = [];
  private reach = '';
  /** Whether a command has been typed that is not displayed yet. */
  private hasTyped = false;
  /** The index of the pending command. If it is redirected, the console switches to the new node. */
  private awaited: number | null = null;

  constructor(send: (typed: ConsoleCommand) => void) {
    const type = (argv: readonly string[]): void => {
      this.help.hidden = argv.join(' ').toLowerCase() !== 'help';
      if (!this.help.hidden) return;
      this.log.scrollTo(0, this.log.scrollHeight);
      this.hasTyped = true;
      this.awaited = this.shown.length;
      send({ client: this.client.value, node: this.node.value, argv });
    };
    this.prompt = new Prompt(type);
    this.prompt.isDisabled = true;
    this.help.append(
      element('div', { class: 'row' }, ...STARTERS.map((line) => button(line, line, () => type(line.split(' '))))),
    );
    this.hangUp = action('hangUp', () => {
      const { client, node, redirects } = this.waiting as ExchangeView;
      send({ client, node: redirects.at(-1) ?? node, argv: [] });
      this.prompt.focus();
    });
    this.log.setAttribute('aria-label', text('prompt.replies'));
    this.node.addEventListener('change', () => this.update());
    this.client.addEventListener('change', () => this.update());
    const ends = element(
      'div',
      { class: 'row' },
      element('label', {}, sandboxText('from'), this.client),
      element('label', {}, sandboxText('to'), this.node),
      this.hangUp,
    );
    this.root = element('div', { id: 'console' }, this.help, this.log, this.warning, ends, this.prompt.root);
  }

  /** Adds the commands of a session opened from a link to the prompt's history. */
  remember(commands: readonly (readonly string[])[]): void {
    this.prompt.remember(commands.filter(({ length }) => length > 0).map((argv) => commandText(argv)));
  }

  talkTo(node: string): void {
    this.node.value = node;
    this.update();
    this.prompt.focus();
  }

  show(scene: SandboxScene, outcome: SandboxOutcome | null): void {
    const { node, log } = this;
    if (this.prompt.isDisabled) this.prompt.isDisabled = false;
    this.scene = scene;
    const names = scene.servers.map(({ name }) => name);
    if (names.join() !== [...node.options].map(({ value }) => value).join()) {
      const chosen = node.value;
      node.replaceChildren(...names.map((name) => new Option(name, name, false, name === chosen)));
    }
    const answered = scene.exchanges[this.awaited ?? -1];
    if (answered !== undefined && answered.state !== 'waiting') {
      if (node.value === answered.node) node.value = answered.redirects.at(-1) ?? node.value;
      this.awaited = null;
    }
    this.update();
    const isFollowing = log.scrollHeight - log.scrollTop - log.clientHeight < FOLLOW_MARGIN;
    const shown = scene.exchanges.map((exchange, index) => JSON.stringify([exchange, outcome?.fates.get(index)]));
    for (const surplus of [...log.children].slice(shown.length)) surplus.remove();
    for (const [index, exchange] of scene.exchanges.entries()) {
      if (shown[index] === this.shown[index]) continue;
      (log.children[index] ?? log.appendChild(element('div'))).replaceChildren(
        ...linesOf(exchange, outcome?.fates.get(index)),
      );
    }
    if (isFollowing && shown.join() !== this.shown.join()) log.scrollTo(0, log.scrollHeight);
    // Scroll the transcript into view, since on a phone it is below the fold.
    if (this.hasTyped && shown.length !== this.shown.length) {
      log.scrollIntoView({ block: 'nearest' });
      this.hasTyped = false;
    }
    if (shown.length === 0) this.help.hidden = false;
    else if (shown.length > this.shown.length) this.help.hidden = true;
    this.shown = shown;
  }

  private get waiting(): ExchangeView | undefined {
    return this.scene?.exchanges.find(({ state }) => state === 'waiting');
  }

  /** Updates the controls. When the selected node or its reachability changes, selects a console that can reach it. */
  private update(): void {
    const { client, node } = this;
    const { kind, reachedBy = [] } = this.scene?.servers.find(({ name }) => name === node.value) ?? {};
    const reach = [node.value, ...reachedBy].join();
    if (reach !== this.reach && !reachedBy.includes(client.value)) client.value = reachedBy[0] ?? client.value;
    this.reach = reach;
    const warning = reachedBy.includes(client.value)
      ? ''
      : sandboxText('cutOff', { client: client.value, node: node.value });
    if (this.warning.textContent !== warning) this.warning.textContent = warning;
    this.prompt.isSentinel = kind === 'sentinel';
    this.hangUp.hidden = this.waiting === undefined;
  }
}
