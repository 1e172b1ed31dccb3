/** Experiments on HAProxy: lines and server options are removed, and health checks are made stricter or faster. */
import { roleWord } from '../../../engine/index.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { groupBy } from '../../base/groupBy.ts';
import { type Section, noticesWithinMs, stepsOf } from '../../model/proxy/proxyConfig.ts';
import { readProxyConfig, serverWords } from '../../model/proxy/readConfig.ts';
import type { Wording } from '../../base/text/phrase.ts';
import { isAddress } from '../../model/topology/addresses.ts';
import { writeBackendsOf } from '../../model/topology/proxies.ts';
import { type ProcessSpec, type Topology, passwordOf } from '../../model/topology/topology.ts';
import { roleCheck } from '../../model/topology/writtenProxies.ts';
import { type Change, editProcesses, namesOf } from './change.ts';
import { quoteDirectives } from './directiveChanges.ts';
import { dataNodesOf } from '../../inputs/importers/roles.ts';
import type { DirectiveArgs } from '../../model/topology/editProcess.ts';

const REMOVABLE = /^(?:timeout|retries|balance|use-server|hold|hard-stop-after|option (?:redispatch|allbackups))\b/;
const SERVER_LINES: readonly string[] = ['server', 'server-template', 'default-server'];
const FLAGS: readonly string[] = ['backup', 'disabled'];
const OPTIONS: readonly string[] = ['inter', 'fastinter', 'downinter', 'rise', 'fall', 'weight', 'port'];
const CLOSING: readonly string[] = ['on-marked-down', 'shutdown-sessions'];
const FAST: readonly string[] = ['inter', '500', 'fastinter', '500', 'downinter', '500', 'rise', '1', 'fall', '1'];
/** Health checks that detect a server's change of state within this time need not be made faster. */
const NOTICE_MS = 3000;

export const proxyChanges = (topology: Topology): readonly Change[] => {
  const { proxies = [] } = topology;
  const edited = (edit: (process: ProcessSpec) => readonly DirectiveArgs[]): Change['apply'] =>
    editProcesses(proxies, (proxy) => ({ ...proxy, directives: edit(proxy) }));
  const removal = (words: DirectiveArgs, edit: (line: DirectiveArgs) => readonly DirectiveArgs[]): Change => ({
    id: `no-proxy-${words.slice(0, words.length > 2 ? 2 : 1).join('-')}`,
    kind: 'setting',
    label: said`without ${quoteDirectives([words])} on ${namesOf(proxies)}`,
    lines: [words],
    apply: edited(({ directives }) => directives.flatMap(edit)),
  });
  const fix = (id: string, label: Wording, cost: Sentence, edit: Parameters<typeof edited>[0]): Change => ({
    id,
    kind: 'fix',
    label,
    cost,
    apply: edited(edit),
  });
  const distinct = (all: readonly DirectiveArgs[]): readonly DirectiveArgs[] =>
    groupBy(all, String).map(([words]) => words);
  const lines = proxies.flatMap(({ directives }) => directives);
  const backends = proxies.flatMap(writeBackendsOf);
  const names = namesOf(proxies);
  const [node] = dataNodesOf(topology);
  return [
    ...distinct(lines.filter((line) => REMOVABLE.test(line.join(' ')))).map((words) =>
      removal(words, (line) => (String(line) === String(words) ? [] : [line])),
    ),
    ...distinct(lines.flatMap(optionsIn)).map((words) => removal(words, (line) => [withoutOption(line, words)])),
    ...(backends.every(({ servers }) => servers.every(({ closesWhenDown }) => closesWhenDown))
      ? []
      : [
          fix(
            'shutdown-sessions',
            said`with ${quoteDirectives([CLOSING])} on ${names}`,
            said`A failed health check closes all connections to its server.`,
            (proxy) => withServerOptions(proxy, CLOSING),
          ),
        ]),
    ...(backends.every(checksRole)
      ? []
      : [
          fix(
            'role-check',
            said`with a health check for role:${roleWord('primary')} on ${names}`,
            said`No server gets connections while there is no primary.`,
            (proxy) => withRoleCheck(proxy, node === undefined ? null : passwordOf(node)),
          ),
        ]),
    ...resolverFix(proxies),
    ...(proxies.every(({ directives }) => noticesWithinMs(readProxyConfig(directives)) <= NOTICE_MS)
      ? []
      : [
          fix(
            'fast-checks',
            said`with the health checks of ${names} at \`inter 500 rise 1 fall 1\``,
            said`One slow reply takes a server out of service.`,
            (proxy) => withServerOptions(proxy, FAST),
          ),
        ]),
  ];
};

/** Returns a fix that adds `resolvers`, without which HAProxy looks up server names only at start-up. */
const resolverFix = (proxies: readonly ProcessSpec[]): readonly Change[] => {
  const servers = proxies.flatMap(writeBackendsOf).flatMap((backend) => backend.servers);
  if (servers.every(({ host, resolvers }) => isAddress(host) || resolvers !== null)) return [];
  const option = ['resolvers', 'added'];
  return [
    {
      id: 'resolvers',
      kind: 'fix',
      label: said`with ${quoteDirectives([['resolvers']])} on ${namesOf(proxies)}`,
      cost: said`The proxy depends on DNS while it runs.`,
      fits: ({ hasStep }) => hasStep(/^(?:newAddress|recreate|deletePod|rollingUpdate|drain|point)/),
      apply: editProcesses(proxies, (proxy) => ({
        ...proxy,
        directives: [...withServerOptions(proxy, option), option],
      })),
    },
  ];
};

const optionsIn = (line: DirectiveArgs): readonly DirectiveArgs[] =>
  line.flatMap((word, index) => {
    if (!SERVER_LINES.includes(line[0] ?? '') || index < serverWords(line[0])) return [];
    return FLAGS.includes(word) ? [[word]] : OPTIONS.includes(word) ? [line.slice(index, index + 2)] : [];
  });

const withoutOption = (line: DirectiveArgs, option: DirectiveArgs): DirectiveArgs => {
  const index = line.findIndex(
    (_, at) => at >= serverWords(line[0]) && option.every((word, offset) => line[at + offset] === word),
  );
  return index < 0 || !SERVER_LINES.includes(line[0] ?? '') ? line : line.toSpliced(index, option.length);
};

/** Appends options to the server lines of the write backends. Later options override earlier ones. */
const withServerOptions = (proxy: ProcessSpec, options: DirectiveArgs): readonly DirectiveArgs[] => {
  const meant = new Set(writeBackendsOf(proxy).flatMap(({ servers }) => servers.map(({ line }) => line)));
  return proxy.directives.map((words, index) => (meant.has(index) ? [...words, ...options] : words));
};

const checksRole = (backend: Section): boolean =>
  backend.serverRules.length > 0 ||
  (backend.servers.every(({ isChecked }) => isChecked) &&
    JSON.stringify(stepsOf(backend)).includes(roleWord('primary')));

/** Replaces the health check of each write backend with a role check, inserted before its first server. */
const withRoleCheck = (proxy: ProcessSpec, password: string | null): readonly DirectiveArgs[] => {
  const backends = writeBackendsOf(proxy);
  const { lines } = readProxyConfig(proxy.directives);
  return withServerOptions(proxy, ['check']).flatMap((words, index) => {
    const backend = backends.find(({ line }) => line === lines[index]?.section?.line);
    if (backend === undefined) return [words];
    if (/^(?:option )?(?:tcp|redis)-check/.test(words.join(' '))) return [];
    return backend.servers[0]?.line === index ? [...roleCheck('primary', password), words] : [words];
  });
};
