/**
 * Simulates the first start of a deployment whose start scripts query other containers. Containers without such a
 * script start first, and the others follow in order. Sentinels on their own machines start after the data nodes. A
 * container that fails or keeps waiting is retried after the others have started, as its restart policy or wait loop
 * would do.
 *
 * Invariant: a container whose script cannot be rerun on restarts gets a warning that the script is not modelled
 * (omission `script`).
 * Source: Kubernetes, "Deployment and Scaling Guarantees" of StatefulSets; compose-spec, "depends_on".
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { isAddress } from '../../../model/topology/addresses.ts';
import type { ScriptHost } from '../../../model/topology/startScript.ts';
import type { ClusterTool, ComposeNode } from '../compose/composeNode.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import { isSetUpBy } from './bitnamiStart.ts';
import { alwaysResolves } from './officialImage.ts';
import { omitted } from '../omitted.ts';
import type { SourceLocation } from '../sourceLocation.ts';
import { FirstStart, type Neighbours, Postponed } from '../shell/firstStart.ts';
import { type NewServer, Stalled } from '../shell/rehearsal.ts';
import { askedWithBraces } from '../../../world/startup/scriptedStart.ts';
import { CannotStartError } from '../cannotStart.ts';

/** A Compose service, or a container of a pod. */
export interface InstallationMember {
  readonly name: string;
  readonly at: SourceLocation;
  /** The machines on which this container runs: one per replica of a Compose service, or its Kubernetes pod. */
  readonly machines: readonly MemberMachine[];
  readonly isPod: boolean;
  /** The names of the services or containers that must start before this one, as with `depends_on`. */
  readonly after: readonly string[];
  /** The host names that this container's start script resolves without the deployment's DNS. */
  readonly hosts: readonly ScriptHost[];
  /** Interprets the container's start command, and returns the server or tool that it runs. Throws `ScenarioError`. */
  read(start: FirstStart): ComposeNode | ClusterTool | null;
  /**
   * Called if the container's start script cannot be interpreted, to skip the container. If absent, the import fails.
   */
  readonly giveUp?: ((error: ScenarioError) => void) | undefined;
}

export interface MemberMachine {
  readonly name: string;
  /** The machine's IP address, or null if it is assigned later. */
  readonly address: string | null;
  /** The machine's DNS names. */
  readonly names: readonly string[];
  /** A name unique to this machine, which replaces its address in directives. */
  readonly ownName: string;
}

/**
 * A round of attempts to interpret containers' start scripts. In `first`, some peers are not up yet. In `again`, every
 * peer that can start is up. In `assumed`, loops that wait for peers are assumed to succeed.
 */
type Round = 'first' | 'again' | 'assumed';

type Result = ReturnType<InstallationMember['read']>;

/** Returns a temporary address from the benchmarking range (RFC 2544), which no real deployment uses. */
const provisional = (network: 18 | 19, index: number): string =>
  `198.${network}.${Math.floor(index / 250)}.${(index % 250) + 1}`;

export class Installation {
  /** The host names that the containers' start scripts have resolved. */
  readonly lookedUp: Set<string> = new Set();
  private readonly reader: ComposeReader;
  private readonly members: InstallationMember[] = [];
  private readonly results: Map<InstallationMember, Result> = new Map();
  /** The containers whose start scripts looked up IP addresses, which the importer replaced with host names. */
  private readonly byAddress: Set<InstallationMember> = new Set();
  private readonly addresses: Map<string, string> = new Map();

  constructor(reader: ComposeReader) {
    this.reader = reader;
  }

  /**
   * Adds a container and interprets its start command. A command that queries other containers is deferred until
   * `finish` is called.
   */
  add(member: InstallationMember): void {
    this.members.push(member);
    try {
      const start = new FirstStart(null);
      this.keep(member, member.read(start), start);
    } catch (error) {
      if (!(error instanceof Postponed)) throw error;
    }
  }

  /**
   * Interprets the start scripts that had to wait for other containers, and returns what each container runs, in the
   * order in which they were added. Throws `ScenarioError`.
   */
  finish(): readonly Result[] {
    const pending = (): readonly InstallationMember[] => this.members.filter((member) => !this.results.has(member));
    const isFree = ({ after }: InstallationMember): boolean => !pending().some(({ name }) => after.includes(name));
    for (const tried = new Set<InstallationMember>(); ;) {
      const left = pending().filter((member) => !tried.has(member));
      const member = left.find(isFree) ?? left[0];
      if (member === undefined) break;
      tried.add(member);
      this.attempt(member, 'first');
    }
    for (let left = pending(); left.length > 0; left = pending()) {
      const failures = left.map((member) => this.attempt(member, 'again'));
      if (failures.includes(null)) continue;
      const [[member], [failure]] = [left as [InstallationMember], failures];
      const assumed = this.attempt(member, 'assumed');
      const error = failure instanceof ScenarioError && assumed !== null ? failure : assumed;
      if (error === null) continue;
      if (member.giveUp === undefined || !(error instanceof ScenarioError) || error instanceof CannotStartError)
        throw error;
      member.giveUp(error);
      this.results.set(member, null);
    }
    return this.members.map((member) => this.results.get(member) ?? null);
  }

  /**
   * Tries to interpret a container's start script, given the peers started so far. Returns the error, or null on
   * success.
   */
  private attempt(member: InstallationMember, round: Round): Error | null {
    const neighbours = this.neighboursOf(member, round);
    const start = new FirstStart(round === 'assumed' ? 'assumed' : neighbours);
    try {
      this.keep(member, member.read(start), start);
      return null;
    } catch (error) {
      if (error instanceof Stalled) return error;
      if (!(error instanceof ScenarioError)) throw error;
      // The script may have failed only because it queried a server whose manifest the user did not pass. That does not
      // explain an error that is located elsewhere, as in a configuration file.
      const outside = start.asksServer ? neighbours.hosts.find(({ kind }) => kind === 'outside') : undefined;
      const isOfScript = [`: ${member.at.key}`, ': initContainers.'].some((key) => error.message.includes(key));
      if (outside === undefined || !member.isPod || !isOfScript) return error;
      return this.reader.errorAt(
        member.at,
        askedWithBraces(outside.name) ?? said`queries ${outside.name}, which is not in these files; pass its file too`,
      );
    }
  }

  private keep(member: InstallationMember, node: Result, start: FirstStart): void {
    this.results.set(member, node === null || node.kind === 'tool' ? node : this.withScript(member, node, start));
    if (start.looksUp) this.byAddress.add(member);
  }

  private withScript(
    member: InstallationMember,
    node: ComposeNode,
    { script, isLive, omissions, looksUp }: FirstStart,
  ): ComposeNode {
    for (const [at, message] of omissions) this.reader.warnAt(at, omitted('script', message));
    if (!isLive) return node;
    if (script === null || isSetUpBy(script.server)) {
      this.reader.warnAt(member.at, SCRIPT_NOT_RERUN);
      return node;
    }
    if (member.machines.length > 1 && node.kind === 'redis' && node.redis.role === 'primary')
      this.reader.warnAt(
        member.at,
        omitted(
          'script',
          said`all its containers are assumed to start as primaries, like the first; give each one its own service`,
        ),
      );
    // The importer replaces looked-up addresses with names, so the sentinel needs `resolve-hostnames`.
    const added =
      looksUp && node.kind === 'sentinel' && !alwaysResolves(node.image)
        ? [['sentinel', 'resolve-hostnames', 'yes']]
        : [];
    return { ...node, script: { ...script, directives: [...added, ...script.directives] } };
  }

  private addressOf({ name, address }: MemberMachine): string {
    const known = address ?? this.addresses.get(name) ?? provisional(18, this.addresses.size);
    this.addresses.set(name, known);
    return known;
  }

  private neighboursOf(member: InstallationMember, round: Round): Neighbours {
    const [own] = member.machines;
    const address = own === undefined ? provisional(19, 0) : this.addressOf(own);
    const hosts = [...member.hosts];
    const names = new Map<string, string>(own === undefined || own.address !== null ? [] : [[address, own.ownName]]);
    const all = this.members.flatMap((one) => one.machines.map((machine) => ({ member: one, machine })));
    const named = (name: string): typeof all => all.filter(({ machine }) => machine.names.includes(name));
    const lookUp = (name: string): readonly string[] => {
      this.lookedUp.add(name);
      const found = named(name);
      if (found.length === 0 && !hosts.some((host) => host.name === name)) {
        // A name that resembles an existing pod's name is assumed not to exist, rather than to be an external host.
        // Examples are `redis-3.redis` in a set of three, and `redis-0` without its domain.
        const isAbsent =
          name === '' || all.some(({ machine }) => [machine.name, ...machine.names].some((one) => isAlike(one, name)));
        if (isAbsent && !all.some(({ machine }) => machine.name === name)) return [];
        hosts.push({ name, address: provisional(19, hosts.length + 1), kind: isAbsent ? 'absent' : 'outside' });
      }
      const host = hosts.find((candidate) => candidate.name === name);
      if (host !== undefined && host.kind !== 'fixed' && !names.has(host.address)) names.set(host.address, name);
      if (host !== undefined) return host.kind === 'absent' ? [] : [host.address];
      const isOnly = new Set(found.map(({ machine }) => machine.name)).size === 1;
      const there = found.filter(
        (one) => !member.isPod || round !== 'first' || one.machine.name === own?.name || this.results.has(one.member),
      );
      return [
        ...new Set(
          there.map(({ machine }) => {
            const one = this.addressOf(machine);
            if (!names.has(one) && one !== address) names.set(one, isOnly ? name : machine.ownName);
            return one;
          }),
        ),
      ];
    };
    const serverAt = (at: string, port: number, isInit: boolean): NewServer | string | null => {
      const host = hosts.find((candidate) => candidate.address === at && candidate.kind !== 'fixed');
      if (host?.kind === 'outside') return host.name;
      const there = host === undefined ? all.filter(({ machine }) => this.addressOf(machine) === at) : named(host.name);
      if (there.length === 0 && at !== address) hosts.push({ name: at, address: at, kind: 'outside' });
      if (there.length === 0) return at === address ? null : at;
      const wanted = host?.ports?.find((candidate) => candidate.port === port)?.target ?? port;
      const up = there.filter(
        (one) => !(isInit && one.machine.name === own?.name) && this.isUp(one.member, member, round),
      );
      return up.map((one) => this.serverOf(one.member, lookUp)).find((server) => server?.port === wanted) ?? null;
    };
    return { address, hosts, names, lookUp, serverAt };
  }

  /** Whether `other` is running when `asking` starts. Sentinels on their own machines start last. */
  private isUp(other: InstallationMember, asking: InstallationMember, round: Round): boolean {
    const isBeside = (member: InstallationMember): boolean =>
      member.machines[0]?.name === other.machines[0]?.name && this.results.get(member)?.kind === 'redis';
    return (
      round !== 'first' ||
      this.results.get(other)?.kind !== 'sentinel' ||
      asking.after.includes(other.name) ||
      this.members.some(isBeside)
    );
  }

  private serverOf(member: InstallationMember, lookUp: Neighbours['lookUp']): NewServer | null {
    const node = this.results.get(member) ?? null;
    if (node === null || node.kind === 'tool') return null;
    const reported = (host: string, isByAddress: boolean): string =>
      isByAddress && !isAddress(host) ? (lookUp(host)[0] ?? host) : host;
    if (node.kind === 'cluster') return { port: node.cluster.port, password: node.cluster.password?.text ?? null };
    if (node.kind === 'redis') {
      const { port, password, primaryHost, primaryPort } = node.redis;
      const host = primaryHost === null ? null : reported(primaryHost.text, this.byAddress.has(member));
      return {
        port,
        password: password?.text ?? null,
        ...(host === null ? {} : { primary: [host, primaryPort?.text ?? '6379'] }),
      };
    }
    const { port, password, watches, configure } = node.sentinel;
    const announcesNames = configure('127.0.0.1', 1).some(
      (words) => words.join(' ') === 'sentinel announce-hostnames yes',
    );
    const monitors = watches.flatMap(({ name, host, port: own }) =>
      host === null
        ? []
        : [
            [
              name.text,
              [reported(host.text, !announcesNames || this.byAddress.has(member)), own?.text ?? '6379'],
            ] as const,
          ],
    );
    return { port, password: password?.text ?? null, monitors: new Map(monitors) };
  }
}

const isAlike = (one: string, other: string): boolean => one.replace(/\d+/g, '0') === other.replace(/\d+/g, '0');

/** The warning for a start script that is evaluated only once, and not again on restarts. */
export const SCRIPT_NOT_RERUN: ReturnType<typeof omitted> = omitted(
  'script',
  said`queries other servers at startup, but its handling of the replies is not modelled: every start behaves like the first`,
);
