/**
 * Reduces haproxy.cfg to the sections that route connections to the deployment's Redis servers.
 *
 * Invariant: anything dropped from the kept sections either has no effect on Redis connections, or is reported as not
 * modelled. Warnings quote keywords and server addresses, but no other values.
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { isBytes } from '../../../../engine/core/bytes.ts';
import { roleWord } from '../../../../engine/index.ts';
import { type EnvironmentLookup, configLines } from '../../../model/proxy/configWords.ts';
import { type Section, type ServerConfig, backendsOf, stepsOf } from '../../../model/proxy/proxyConfig.ts';
import {
  PROXY_LINES_MAX,
  type ParsedProxyConfig,
  readProxyConfig,
  serverWords,
} from '../../../model/proxy/readConfig.ts';
import { TEXT_MAX, WORDS_MAX } from '../../../base/schema/parameters.ts';
import { type ProcessSpec, directiveOf } from '../../../model/topology/topology.ts';
import { omitted } from '../omitted.ts';
import { type SourceLocation, formatLocation, locatedError } from '../sourceLocation.ts';

type Words = readonly string[];

/** A line of haproxy.cfg. */
export interface ProxyLine extends SourceLocation {
  readonly file: string;
  readonly words: Words;
}

/** The result of resolving the address in an HAProxy `server` line. */
export interface ResolvedServer {
  /** The servers at the address. There are several if they share the name. */
  readonly servers: readonly ProcessSpec[];
  /** The new address for the HAProxy `server` line, followed by options to add. If absent, the line is unchanged. */
  readonly words?: Words;
}

export interface ProxyReading {
  readonly locate: (server: ServerConfig, at: ProxyLine) => ResolvedServer;
  readonly warn: (warning: Sentence) => void;
  /** The ports of Kubernetes probes. */
  readonly probedPorts: readonly number[];
  /** The tag of HAProxy's image; null if it does not run in a container. */
  readonly tag: string | null;
}

/**
 * Splits haproxy.cfg into lines with source locations. Throws `ScenarioError` for an unterminated quote or too many
 * lines.
 */
export const proxyLines = (file: string, text: string, variables: EnvironmentLookup): readonly ProxyLine[] =>
  configLines(text, variables).map(({ line, words }, index) => {
    const at = { file, line, key: /^[a-z][\w.-]{0,40}$/.exec(words?.[0] ?? '')?.[0] ?? 'line' };
    if (words === null) throw locatedError(at, file, said`unterminated quote`);
    if (index >= PROXY_LINES_MAX) throw locatedError(at, file, said`more than ${PROXY_LINES_MAX} directives`);
    return { ...at, words };
  });

/** From version 3.3 on, HAProxy balances at random by default. A tag without a version means the newest. */
const defaultBalance = (tag: string | null): Section['balance'] => {
  const [, major = '9', minor = '9'] = /^v?(\d+)(?:\.(\d+))?/.exec(tag ?? '2') ?? [];
  return (Number(major) - 3 || Number(minor) - 3) >= 0 ? 'random' : 'roundrobin';
};

/** Returns a proxy's client port and relevant directives, or null if no frontend forwards writes to a data node. */
export const readProxy = (
  lines: readonly ProxyLine[],
  { locate, warn, probedPorts, tag }: ProxyReading,
): Pick<ProcessSpec, 'port' | 'directives'> | null => {
  const config = readProxyConfig(
    lines.map(({ words }) => words),
    defaultBalance(tag),
  );
  const warnAt = (index: number, message: Sentence): void => {
    const at = lines[index];
    if (at !== undefined) warn(said`${formatLocation(at, at.file)}: ${message}`);
  };
  const located = new Map<number, ResolvedServer>();
  for (const server of config.backends.flatMap(({ isHttp, servers }) => (isHttp ? [] : servers))) {
    const at = lines[server.line];
    if (at !== undefined && !located.has(server.line)) located.set(server.line, locate(server, at));
  }
  const behind = (servers: readonly ServerConfig[]): readonly ProcessSpec[] =>
    servers.flatMap(({ line }) => located.get(line)?.servers ?? []);
  const frontends = config.frontends.filter(
    (frontend) =>
      !frontend.isHttp &&
      frontend.ports.length > 0 &&
      backendsOf(config, frontend).some(({ servers }) => behind(servers).length > 0),
  );
  const writing = writeFrontend(config, frontends, behind);
  if (writing === undefined) return null;
  const probed = config.frontends.filter(
    ({ isHttp, ports }) => isHttp && ports.some((port) => probedPorts.includes(port)),
  );
  const used = usedSections(config, frontends);
  for (const backend of backendsOf(config, writing)) {
    const active = new Set(behind(backend.servers.filter(isActive)));
    if (active.size > 1 && backend.balance !== 'first' && !selectsPrimary(writing, backend))
      warnAt(backend.line, omitted('client', WRITES_TO_REPLICAS));
  }
  const directives = config.lines.flatMap(({ section, kept, unmodelled }, index): readonly Words[] => {
    if (section !== null && probed.includes(section)) {
      if (unmodelled.includes('monitor')) warnAt(index, notModelled(['monitor fail']));
      return index === section.line ? [kept, ['mode', 'http']] : kept[0] === 'bind' ? [kept] : [];
    }
    if (section !== null && !used.has(section)) return [];
    const isStorable =
      kept.length < WORDS_MAX - OPTION_WORDS && kept.every((word) => word.length <= TEXT_MAX && isBytes(word));
    if (unmodelled.length > 0 || !isStorable) warnAt(index, notModelled(isStorable ? unmodelled : kept.slice(0, 1)));
    if (kept.length === 0 || !isStorable) return [];
    const found = located.get(index);
    if (found !== undefined) return [serverLine(kept, found, (message) => warnAt(index, message))];
    return index === section?.line && config.backends.includes(section) && section.balance === 'random'
      ? [kept, ['balance', 'random']]
      : [kept];
  });
  return { port: writing.ports[0] ?? 0, directives };
};

/** The number of arguments reserved for options that the importer may add to a `server` line. */
const OPTION_WORDS = 8;

const WRITES_TO_REPLICAS = said`does not check the role of its servers, so it sends writes to replicas. Simulated clients reconnect after READONLY until they reach the primary, but most client libraries keep failing; add 'option tcp-check' with 'tcp-check expect string role:master'`;

/**
 * Returns the warning for unmodelled keywords. It quotes only text that looks like a keyword, as a broken file may
 * contain anything.
 */
const notModelled = (keywords: Words): Sentence =>
  omitted(
    'setting',
    said`is not modelled and has no effect in the simulation: ${keywords.map((word) => (/^\.?[a-z][a-z_ -]{0,40}(?:v2)?$/.test(word) ? word : '…')).join(', ')}`,
  );

const isActive = ({ isBackup, isDisabled, weight }: ServerConfig): boolean => !isBackup && !isDisabled && weight > 0;

const serverLine = (words: Words, found: ResolvedServer, warn: (message: Sentence) => void): Words => {
  const at = serverWords(words[0]) - 1;
  if (found.servers.length === 0) {
    warn(omitted('file', said`${words[at] ?? ''} is not a server in these files, and is simulated as down`));
    return [...words, 'init-addr', 'none', 'disabled'];
  }
  const [address = words[at] ?? '', ...options] = found.words ?? [];
  return [...words.slice(0, at), address, ...words.slice(at + 1), ...options];
};

const expects = (backend: Section, word: string): boolean =>
  backend.servers.some(({ isChecked }) => isChecked) &&
  stepsOf(backend).some((step) => step.kind === 'expect' && !step.isNegated && String(step.pattern).includes(word));

/** Whether routing depends on a rule or health check that could distinguish the primary from a replica. */
const selectsPrimary = (frontend: Section, backend: Section): boolean =>
  frontend.backendRules.some(({ alternatives }) => alternatives.flat().length > 0) ||
  backend.serverRules.length > 0 ||
  (backend.servers.some(({ isChecked }) => isChecked) &&
    stepsOf(backend).some((step) => step.kind === 'expect' && !/^[+\\]*(?:OK|PONG)\s*$/.test(String(step.pattern))));

/**
 * Returns the frontend for writes: the first that selects the primary, or else the first whose servers include the
 * primary.
 */
const writeFrontend = (
  config: ParsedProxyConfig,
  frontends: readonly Section[],
  behind: (servers: readonly ServerConfig[]) => readonly ProcessSpec[],
): Section | undefined => {
  const isPrimary = (server: ProcessSpec): boolean =>
    server.kind === 'redis' && directiveOf(server, 'replicaof') === null;
  const first = (holds: (backend: Section, frontend: Section) => boolean): Section | undefined =>
    frontends.find((frontend) =>
      backendsOf(config, frontend).some(
        (backend) =>
          behind(backend.servers).some(isPrimary) &&
          !expects(backend, `role:${roleWord('replica')}`) &&
          holds(backend, frontend),
      ),
    );
  return (
    first((backend) => expects(backend, `role:${roleWord('primary')}`)) ??
    first((backend, frontend) => selectsPrimary(frontend, backend)) ??
    first(() => true)
  );
};

/**
 * Returns `frontends`, their backends, the backends that their rules test, and the `defaults` sections that any of them
 * inherit.
 */
const usedSections = (config: ParsedProxyConfig, frontends: readonly Section[]): ReadonlySet<Section> => {
  const routing = [...frontends, ...frontends.flatMap((frontend) => backendsOf(config, frontend))];
  const tested = routing
    .flatMap(({ backendRules, serverRules }) => [...backendRules, ...serverRules])
    .flatMap(({ alternatives }) => alternatives.flat())
    .flatMap(({ tests }) => tests.map(({ backend }) => backend));
  const used = new Set([...routing, ...config.backends.filter(({ name }) => tested.includes(name))]);
  for (const section of used) if (section.defaults !== null) used.add(section.defaults);
  return used;
};
