/** Tests the parsing of haproxy.cfg: tokens, sections, and the keywords that are reported as not modelled. */
import { expect, test } from 'vitest';
import { configLines, unescaped } from '../../../../../sim/model/proxy/configWords.ts';
import { stepsOf } from '../../../../../sim/model/proxy/proxyConfig.ts';
import { readProxyConfig } from '../../../../../sim/model/proxy/readConfig.ts';
import { mapSentPasswords } from '../../../../../sim/model/proxy/sentPasswords.ts';

const wordsOf = (text: string) => configLines(text, (name) => ({ PW: 'a b' })[name]).map(({ words }) => words ?? []);
const read = (text: string) => readProxyConfig(wordsOf(text));

test.each([
  [String.raw`send info\ replication\r\n # why`, ['send', 'info replication\r\n']],
  [String.raw`"AUTH $PW"\r\n`, ['AUTH a b\r\n']],
  ['"${PW}${NONE}${NONE-x}" $PW \'$PW\' "\\$PW"', ['a bx', '$PW', '$PW', '$PW']],
  [String.raw`'a\n#' \x41\\n \d ""`, ['a\\n#', 'A\\n', '\\d', '']],
  ['é', ['\u00c3\u00a9']],
])("the haproxy.cfg line %s is split into tokens by HAProxy's quoting rules", (line, words) =>
  expect(wordsOf(line)[0]?.map(unescaped)).toEqual(words),
);

test('an HAProxy backend inherits from the latest defaults section, unless "from" names another section', () => {
  const { backends } = read(`defaults one
    timeout check 2s
    default-server check inter 1s
    option tcp-check
    tcp-check send PING
  defaults two
    retries 7
  backend plain
    server a a:1
  backend named from one
    server a a:1 fall 5
  backend own from one
    tcp-check send ROLE`);
  expect(backends).toMatchObject([
    { retries: 7, timeouts: {}, servers: [{ isChecked: false, interMs: 2000, rise: 2, fall: 3 }] },
    { retries: 3, timeouts: { check: 2000 }, servers: [{ isChecked: true, interMs: 1000, fall: 5 }] },
    {},
  ]);
  expect(backends.map((one) => stepsOf(one).flatMap((step) => (step.kind === 'send' ? [step.text] : [])))).toEqual([
    [],
    ['PING'],
    ['ROLE'],
  ]);
});

test.each([
  ['option tcplog', []],
  ['stats auth admin:secret', []],
  ['maxconn 4000', []],
  ['server a a:1 check ssl verify none maxconn 1024', []],
  ['tcp-check expect string +OK comment fine', []],
  ['maxconn 2', ['maxconn']],
  ['stick on src', ['stick']],
  ['option external-check', ['option external-check']],
  ['balance uri', ['balance']],
  ['timeout check soon', ['timeout check']],
  ['tcp-check send-binary 00', ['tcp-check send-binary']],
  ['tcp-check expect rstring (a+)+b', ['tcp-check expect']],
  ['use-server a if { src 10.0.0.0/8 }', ['use-server']],
  ['use-server a if { nbsrv(x) ge 2', ['use-server']],
  ['server a a:1 send-proxy track other/a observe layer4 inter 0', ['send-proxy', 'track', 'observe', 'inter']],
  ['server a', ['server']],
  ['.if defined(X)', ['.if']],
])('the unmodelled keywords of the haproxy.cfg line %s are %j', (line, keywords) =>
  expect(read(`listen redis\n${line}`).lines[1]?.unmodelled).toEqual(keywords),
);

test.each([
  [String.raw`AUTH s3\r\n`, String.raw`AUTH <s3>\r\n`],
  [String.raw`auth me s3\r\nPING\r\n`, String.raw`auth me <s3>\r\nPING\r\n`],
  [String.raw`AUTH "s 3"\r\n`, String.raw`AUTH "<s 3>"\r\n`],
  [String.raw`HELLO 2 AUTH me s3\r\n`, String.raw`HELLO 2 AUTH me <s3>\r\n`],
  [String.raw`*2\r\n$4\r\nAUTH\r\n$2\r\ns3\r\n`, String.raw`*2\r\n$4\r\nAUTH\r\n$4\r\n<s3>\r\n`],
  [String.raw`info replication\r\n`, String.raw`info replication\r\n`],
])('mapSentPasswords replaces only passwords in the tcp-check payload %s', (sent, mapped) =>
  expect(mapSentPasswords(sent, (password) => `<${password}>`)).toBe(mapped),
);
