/**
 * Finds the commands that a test's clients send although the server's version lacks them, for `simulate` and for real
 * ports. A test that catches such an error passes on a path that a server with the command never takes.
 *
 * Only the server's reply shows that a command is missing, so a real server decides by itself. If it rejects a command
 * that its version has, then the deployment has renamed or disabled that command, which is real behaviour.
 */
import { ErrorReply, type Reply, VERSION_NAMES, type VersionName, versionOf } from '../../../engine/index.ts';
import { commandNames } from '../../../engine/server/catalogue/commandNames.ts';
import type { SentCommand } from '../../../sim/applications/appTraffic.ts';
import { isScript, itemsOf } from '../../../sim/applications/observedCommand.ts';
import { bytesText } from '../../../sim/base/text/bytesText.ts';
import { nearest } from '../../../sim/base/text/nearest.ts';
import { VERSION_DEFAULT } from '../../../sim/model/topology/topology.ts';
import type { World } from '../../../sim/run/world.ts';
import { versionNameOf } from '../binary/binaryVersions.ts';

export interface MissingCommand {
  /** The command in upper case, with its subcommand. For an unidentified command of a script, it is the script's call. */
  readonly name: string;
  /** The command on the wire. */
  readonly sent: SentCommand;
  /** Whether a real server has rejected it. */
  readonly isReal: boolean;
  /** The start of a sentence, such as `redis-7.0 has no command HEXPIRE`. */
  readonly problem: string;
  /** The earliest version that has the command, of the server's own product if possible. */
  readonly version: VersionName | null;
  /** What it may be if no version has it: a module's command, or a misspelling. Otherwise ''. */
  readonly hint: string;
}

/** What client libraries and redis-cli send to find out what a server is or supports. They all handle the error. */
const PROBES: ReadonlySet<string> = new Set([
  'client|capa',
  'client|maint_notifications',
  'client|setinfo',
  'command|docs',
  'hello',
  'sentinel',
]);

const UNKNOWN = /^ERR unknown (sub)?command\b/i;
const UNKNOWN_IN_SCRIPT = /Unknown (?:\w+ )?command called from/;
/** Matches a script's call of a command whose name is a literal, and captures a second literal too. */
const SCRIPT_CALL = /\b(?:redis|server)\.p?call\s*\(\s*["']([\w.-]+)["'](?:\s*,\s*["']([\w-]+)["'])?/g;
/** Matches the commands of modules, including the vector sets that Redis 8 has built in. */
const OF_MODULE = /^\w+\.\w|^v(?:add|card|dim|emb|[gs]etattr|info|ismember|links|randmember|range|rem|sim)$/;
const NAME_LENGTH_MAX = 60;

const tables = new Map<VersionName, ReadonlySet<string>>();
const commandsOf = (version: VersionName): ReadonlySet<string> =>
  tables.getOrInsertComputed(version, () => commandNames(versionOf(version)));

interface Server {
  /** For a real server, the nearest version that is modelled. */
  readonly version: VersionName;
  readonly isReal: boolean;
  readonly hasRenames: boolean;
}

/** Behind a proxy, the data node may be unknown. The first one then stands for it. */
const serverOf = (world: World, { connection }: SentCommand): Server => {
  const nodes = world.scenario.topology.processes.filter(({ kind }) => kind === 'redis');
  const spec = nodes.find(({ name }) => name === connection.server) ?? nodes[0];
  const software = world.process(connection.server ?? spec?.name ?? '')?.software ?? null;
  const version = software === null ? (spec?.version ?? VERSION_DEFAULT) : versionNameOf(software);
  return {
    version,
    isReal: world.binaries !== null && software !== versionOf(version),
    hasRenames: spec?.directives.some(([name]) => name === 'rename-command') === true,
  };
};

/** Returns the command's name as it was sent, in the form `CLIENT|list` if it has subcommands. */
const fullName = (known: ReadonlySet<string>, [name = '', subcommand]: readonly (string | undefined)[]): string =>
  subcommand !== undefined && known.has(`${name.toLowerCase()}|help`) ? `${name}|${subcommand}` : name;

const shown = (name: string): string => bytesText(name, NAME_LENGTH_MAX).replace('|', ' ').toUpperCase();

const hintFor = (name: string, known: ReadonlySet<string>): string => {
  if (OF_MODULE.test(name)) return 'It belongs to a module.';
  const container = name.slice(0, name.indexOf('|') + 1);
  const siblings = [...known].flatMap((one) => {
    const rest = one.slice(container.length);
    return one.startsWith(container) && !rest.includes('|') ? rest : [];
  });
  const [near] = nearest(name.slice(container.length), siblings);
  return near === undefined ? '' : `Did you mean ${shown(container + near)}?`;
};

const missingIn = (world: World, sent: SentCommand, { text }: ErrorReply): readonly MissingCommand[] => {
  const isInScript = isScript(sent) && UNKNOWN_IN_SCRIPT.test(text);
  if (!sent.connection.isData || !(isInScript || UNKNOWN.test(text))) return [];
  const server = serverOf(world, sent);
  const [known, { product }] = [commandsOf(server.version), versionOf(server.version)];
  const [{ isReal }, title] = [server, server.isReal ? 'The real server' : server.version];
  const calls = isInScript ? [...(sent.script ?? '').matchAll(SCRIPT_CALL)].map((call) => call.slice(1)) : [sent.argv];
  // The secrets go first, since they are not recognised in another case.
  const names = calls.map((words) => world.applications.secrets.redactor.text(fullName(known, words)).toLowerCase());
  const lacked = names.filter((name) => !known.has(name) && !PROBES.has(name) && !PROBES.has(sent.name));
  if (isInScript && lacked.length === 0 && !server.hasRenames) {
    const name = shown(sent.name);
    const problem = `${title} lacks a command that a script of ${name} calls`;
    return [{ name, sent, isReal, problem, version: null, hint: '' }];
  }
  return lacked.map((name) => {
    const having = VERSION_NAMES.filter((one) => commandsOf(one).has(name));
    const version = having.find((one) => versionOf(one).product === product) ?? having[0] ?? null;
    const problem = `${title} has no command ${shown(name)}`;
    return { name: shown(name), sent, isReal, problem, version, hint: version === null ? hintFor(name, known) : '' };
  });
};

/** Calls `found` for each missing command of the run's clients from now on. It must not affect the run. */
export const watchMissingCommands = (world: World, found: (command: MissingCommand) => void): void => {
  const look = (sent: SentCommand, reply: Reply | undefined): void => {
    if (reply instanceof ErrorReply) for (const command of missingIn(world, sent, reply)) found(command);
    else if (sent.name === 'exec' && sent.transaction !== 'queued')
      for (const [index, queued] of sent.transaction.entries()) look(queued, itemsOf(reply)[index]);
  };
  for (const { traffic } of world.applications.runs) traffic.replyObservers.add(look);
};

/** How the user of one test runner selects a version, selects a real server, and expects a missing command. */
export interface Remedies {
  readonly version: (version: VersionName) => string;
  readonly binary: string;
  readonly expect: (name: string) => string;
}

const remedyFor = ({ isReal, version, hint }: MissingCommand, remedies: Remedies): string => {
  if (isReal) return version === null ? hint : `The earliest version that has it is ${version}.`;
  return version === null
    ? `${hint} If your server has it, run that server with ${remedies.binary}.`.trim()
    : `For the earliest version that has it, use ${remedies.version(version)}.`;
};

/** Returns the message of the test's failure. `place` is the source line of the command, if that is known. */
export const missingCommandText = (command: MissingCommand, remedies: Remedies, place?: string): string => {
  const [{ name, sent, problem }, remedy] = [command, remedyFor(command, remedies)];
  return [
    `${problem}, which '${sent.by}' sent${place === undefined ? '' : ` at ${place}`}. ${remedy}`.trim(),
    `This fails the test even if the error is caught. To test a fallback for the command, add ${remedies.expect(name)}.`,
  ].join('\n');
};
