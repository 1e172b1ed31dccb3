/**
 * One attempt at a server's first start: its init containers, then its own command. A script that queries other hosts
 * is run against mock peers (a `Rehearsal`), and stored so that it can run again on restarts.
 *
 * Invariant: addresses that a script has looked up are replaced with names before the importer sees the result.
 */
import { type Said, said } from '../../../../engine/core/said.ts';
import type { ShellContainer } from '../../../world/shell/shellContainer.ts';
import {
  ShellRun,
  type ShellRunResult,
  withoutAnnounced,
  withoutAnnouncedLines,
} from '../../../world/shell/shellRun.ts';
import { ShellProblem } from '../../../world/shell/shellSyntax.ts';
import { runSync } from '../../../world/shell/scriptEnvironment.ts';
import { type Lines, serverArguments, serverLines } from '../../../world/startup/serverLines.ts';
import { OWN_ADDRESS, type ScriptHost, type StartScript, addressToken } from '../../../model/topology/startScript.ts';
import { SERVER_PROGRAM } from '../../../world/shell/programs.ts';
import type { SourceLocation } from '../sourceLocation.ts';
import { syntaxExit } from './brokenScript.ts';
import { type NewServer, Rehearsal, Stalled } from './rehearsal.ts';
import { RecordedContainer, type ScriptSource } from './recordedContainer.ts';
import { DiffersLater, interpretStart, queriedBy } from './startScript.ts';
import { storeScript } from './storeScript.ts';
import { SENTINEL_PORT } from '../../../model/topology/addresses.ts';

/** The other hosts and servers that a container's start script can resolve and query during the import. */
export interface Neighbours {
  readonly address: string;
  /** The host names that the script resolves without the deployment's DNS. */
  readonly hosts: readonly ScriptHost[];
  /** The host name that replaces each address that the script has looked up. */
  readonly names: ReadonlyMap<string, string>;
  lookUp(name: string): readonly string[];
  serverAt(address: string, port: number, isInit: boolean): NewServer | string | null;
}

export interface Repeatable extends ShellRunResult {
  /** Creates a fresh container in which the script runs the same way again. */
  readonly again: () => ShellContainer;
}

/** Thrown when a script queries other containers that have not been read yet. */
export class Postponed extends Error {}

/** Thrown when a script only calls redis-cli and cannot start a server. */
export class ClientOnlyScript extends Error {}

const MAY_START = /(?:redis(?:-stack)?|valkey)-(?:server|sentinel)|entrypoint|\bexec +(?!(?:redis|valkey)-cli)|\$[@*]/;
const ADDRESS = /(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?!\w|\.\d)/g;

export class FirstStart {
  /** Whether the container's start script must run again on simulated restarts, because its result may then differ. */
  isLive = false;
  asksServer = false;
  /**
   * Whether IP addresses that the start script looked up were replaced with host names in the server's configuration.
   */
  looksUp = false;
  /** The script to run on restarts, or null if it need not run again or could not be stored. */
  script: StartScript | null = null;
  readonly omissions: (readonly [SourceLocation, Said])[] = [];
  private readonly neighbours: Neighbours | 'assumed' | null;
  private readonly init: RecordedContainer[] = [];
  private readonly passwords: string[] = [];

  /**
   * `neighbours` describes the peers that the start script can query. It is null if they have not been read yet, and
   * 'assumed' to treat them all as running.
   */
  constructor(neighbours: Neighbours | 'assumed' | null) {
    this.neighbours = neighbours;
  }

  /** Records a warning that an init container cannot be interpreted. */
  omit(at: SourceLocation, message: Said): void {
    this.omissions.push([at, message]);
  }

  /** Interprets a container's command. Throws `ShellProblem`, `Postponed`, `ClientOnlyScript` or `Stalled`. */
  interpret(words: readonly string[], given: ShellContainer, source: ScriptSource): Repeatable {
    const recorded = new RecordedContainer(given, source);
    const scripts = new Set<string>();
    const hasVariableLater = (name: string): boolean =>
      name.includes('_SERVICE_') && source.platformVariables().has(name);
    const assumed = attempted(() => interpretStart(words, { ...recorded.container, hasVariableLater }, scripts));
    if (assumed instanceof ShellProblem && syntaxExit(assumed) !== null) throw assumed;
    const asked = queriedBy([
      ...scripts,
      ...(scripts.size > 0 || SERVER_PROGRAM.test(words[0] ?? '') ? [] : [words.join(' ')]),
    ]);
    const isTool = !source.isInit && !(assumed instanceof ShellProblem) && assumed.order !== null;
    const hasServer = !(assumed instanceof ShellProblem) && assumed.server !== null;
    if (!source.isInit && !isTool && !hasServer && asked === 'server' && !mayStart(recorded))
      throw new ClientOnlyScript();
    const isAsking = !isTool && (asked !== null || assumed instanceof DiffersLater);
    const { neighbours } = this;
    if (isAsking && neighbours === null) throw new Postponed();
    this.asksServer ||= asked === 'server';
    const rehearsed =
      isAsking && typeof neighbours === 'object' && neighbours !== null
        ? this.rehearse(words, recorded, neighbours, asked)
        : null;
    this.isLive ||= rehearsed !== null || (isAsking && neighbours === 'assumed');
    const followed = rehearsed ?? assumed;
    if (followed instanceof ShellProblem) throw followed;
    if (source.isInit) this.init.push(recorded);
    else if (this.isLive && followed.server !== null && typeof neighbours === 'object' && neighbours !== null)
      this.script = this.store(recorded, followed.server, followed.files, neighbours);
    const again = (): ShellContainer =>
      rehearsed !== null && typeof neighbours === 'object' && neighbours !== null
        ? inRehearsal(given, source, neighbours)
        : { ...given, hasVariableLater };
    return { ...followed, looksUp: followed.looksUp || this.looksUp, again };
  }

  /**
   * Runs the script against mock peers. Returns null if it contacts only external hosts, which are assumed to be
   * available.
   */
  private rehearse(
    words: readonly string[],
    recorded: RecordedContainer,
    neighbours: Neighbours,
    asked: ReturnType<typeof queriedBy>,
  ): ShellRunResult | null {
    const { at, isInit } = recorded.source;
    const platformVariables = recorded.source.platformVariables();
    const container = inRehearsal(recorded.container, recorded.source, neighbours);
    const rehearsal = container.environment;
    const followed = runSync(new ShellRun(container).interpret(words));
    if (asked === 'network' && rehearsal.hasAskedOutside && !rehearsal.hasAskedInside) return null;
    if (isInit ? followed.status !== 0 : followed.server === null) throw new Stalled();
    this.passwords.push(...rehearsal.passwords);
    for (const message of rehearsal.omissions) this.omissions.push([at, message]);
    if (rehearsal.isEndless)
      this.omissions.push([at, said`keeps running beside its server, which is simulated only after a restart`]);
    const isOwn = (text: string): boolean => text === neighbours.address;
    const named = (text: string): string => this.named(text, neighbours);
    return {
      ...followed,
      // The programs that the interpreter skipped already have warnings in `rehearsal.omissions`, so list none here.
      skipped: [],
      writtenAt: new Map([...followed.writtenAt].map(([text, line]) => [named(text), line])),
      server: followed.server && withoutAnnounced([...followed.server, ...rehearsal.options], isOwn).map(named),
      files: new Map(
        [...followed.files].map(([path, file]) => [
          path,
          { ...file, text: named(withoutAnnouncedLines(file.text, isOwn)) },
        ]),
      ),
      variables: new Map(
        [...followed.variables]
          .filter(([name]) => !platformVariables.has(name))
          .map(([name, text]) => [name, text && named(text)]),
      ),
    };
  }

  private named(text: string, { names, hosts }: Neighbours): string {
    return text.replace(ADDRESS, (address) => {
      const name =
        names.get(address) ?? hosts.find((host) => host.kind === 'service' && host.address === address)?.name;
      this.looksUp ||= name !== undefined;
      return name ?? address;
    });
  }

  private store(
    main: RecordedContainer,
    server: readonly string[],
    files: ShellRunResult['files'],
    neighbours: Neighbours,
  ): StartScript | null {
    const { container } = main;
    const lines = serverLines(
      serverArguments(server, container.variables.get('VALKEY_EXTRA_FLAGS')),
      (path) => (files.get(path) ?? container.find(path))?.text ?? null,
    );
    const seen = (all: Lines): Lines =>
      all
        .filter((words) => withoutAnnounced(words, (text) => text === neighbours.address).length === words.length)
        .map((words) => words.map((word) => this.named(word, neighbours)));
    const isOfMachine = (address: string): boolean => !neighbours.hosts.some((host) => host.address === address);
    return storeScript({
      init: this.init,
      main,
      lines: lines ?? [],
      passwords: this.passwords,
      hosts: neighbours.hosts,
      address: neighbours.address,
      rehearsal: (isInit, textAt) => rehearsalOf(neighbours, isInit, textAt),
      isSame: (other) => JSON.stringify(seen(other)) === JSON.stringify(seen(lines ?? [])),
      withTokens: (text) =>
        text.replace(ADDRESS, (address) => {
          const name = isOfMachine(address) ? neighbours.names.get(address) : undefined;
          return address === neighbours.address ? OWN_ADDRESS : name === undefined ? address : addressToken(name);
        }),
    });
  }
}

const mayStart = (recorded: RecordedContainer): boolean => {
  const { command, files } = recorded.stored();
  return [...command, ...files.map(({ text = '' }) => text)].some((text) => MAY_START.test(text));
};

const inRehearsal = (
  container: ShellContainer,
  source: ScriptSource,
  neighbours: Neighbours,
): ShellContainer & { readonly environment: Rehearsal } => {
  const written = new Map<string, string | null>();
  const textAt = (path: string): string | null => written.get(path) ?? container.find(path)?.text ?? null;
  return {
    ...container,
    variables: new Map([...source.platformVariables(), ...container.variables]),
    changed: (path, text) => written.set(path, text),
    environment: rehearsalOf(neighbours, source.isInit, textAt),
  };
};

const rehearsalOf = (neighbours: Neighbours, isInit: boolean, textAt: (path: string) => string | null): Rehearsal =>
  new Rehearsal(
    {
      address: neighbours.address,
      lookUp: neighbours.lookUp,
      serverAt: (address, port) => neighbours.serverAt(address, port, isInit),
    },
    (server) => {
      const given = serverArguments(server);
      const port = serverLines(given, textAt)?.findLast(([name]) => name === 'port')?.[1];
      return port === undefined ? (given.isSentinel ? SENTINEL_PORT : null) : Number(port);
    },
  );

const attempted = (follow: () => ShellRunResult): ShellRunResult | ShellProblem => {
  try {
    return follow();
  } catch (error) {
    if (error instanceof ShellProblem) return error;
    throw error;
  }
};
