/** Tests the interpretation of container start scripts like those in published Compose files. */
import { describe, expect, test } from 'vitest';
import type { ShellRunResult } from '../../../../../../sim/world/shell/shellRun.ts';
import { ShellProblem } from '../../../../../../sim/world/shell/shellSyntax.ts';
import type { StartFile } from '../../../../../../sim/world/shell/shellFiles.ts';
import { interpretStart } from '../../../../../../sim/inputs/importers/shell/startScript.ts';

const FILES: Readonly<Record<string, string>> = {
  '/run/secrets/password': 'geheim\n',
  '/etc/s.conf': 'port {PORT}\nsentinel monitor m $HOST 6379 $QUORUM\n',
  '/own.sh': 'if [ "$1" = x ]; then shift; fi\nexec "$@"\n',
};
const VARIABLES = new Map([
  ['HOST', 'redis-main'],
  ['QUORUM', '2'],
  ['TWO', 'x y'],
  ['QUOTED', 'a"b'],
]);

const follow = (script: string, args: readonly string[] = []): ShellRunResult =>
  interpretStart(['sh', '-c', script, 'sh', ...args], {
    variables: VARIABLES,
    ownName: 'me',
    program: 'redis-server',
    file: 'c.yaml',
    key: 'services.a.command',
    find: (path): StartFile | null =>
      FILES[path] === undefined ? null : { file: `.${path}`, key: null, text: FILES[path], isRewritten: false },
    hasDirectory: (path) => ['/etc', '/tmp'].includes(path),
  });

const problemOf = (script: string): string => {
  try {
    follow(script);
  } catch (error) {
    if (error instanceof ShellProblem) return `${error.line}: ${error.message}`;
    throw error;
  }
  throw new Error('it can be followed');
};

describe("the server's command line", () => {
  test.each<[string, readonly string[]]>([
    ['sleep 1; echo "$TWO" && exec redis-server --a ${TWO} --b ${NONE:-z} # no\n', ['--a', 'x', 'y', '--b', 'z']],
    ["redis-server '$HOST' \\$HOST \"\\$HOST\" 'it'\"'\"'s'", ['$HOST', '$HOST', '$HOST', "it's"]],
    ['redis-server --requirepass "$(cat /run/secrets/password)" $QUOTED', ['--requirepass', 'geheim', 'a"b']],
    ['redis-server `cat /run/secrets/password` "" "$NONE" $NONE', ['geheim', '', '']],
    ['set -e\nexec redis-server "$@"', ['--dir', '/my conf']],
    ['a() { redis-server "$1"; }\na "$TWO"', ['x y']],
    ['if [ "$HOST" = redis-main ] && [ -z "$NONE" ]; then redis-server 1; else redis-server 2; fi', ['1']],
    [
      'if [[ $HOST == redis-* && $QUORUM -gt 2 ]]; then redis-server 1; elif test -f /etc/s.conf; then redis-server 2; fi',
      ['2'],
    ],
    [
      '[[ $HOST-12 =~ ^([a-z]+)-.*-([0-9]+)$ ]] || exit 1\nredis-server ${BASH_REMATCH[1]} "${BASH_REMATCH[2]}"',
      ['redis', '12'],
    ],
    [
      'redis-server $(printf "a\\nb\\nc\\n" | sed -n 2p) $(printf "a\\nb\\nc\\n" | sed -n "2,3p") $(printf "a\\nb\\n" | sed -n "/a/p")',
      ['b', 'b', 'c', 'a'],
    ],
    ['sed -i s/a/b/ /tmp/none.conf; redis-server $?', ['2']],
    ['case "$HOST" in a|b) redis-server 1 ;; redis-m*) redis-server 2 ;; *) redis-server 3 ;; esac', ['2']],
    ['until redis-cli -h $HOST ping; do echo waiting; sleep 1; done; redis-server 1', ['1']],
    [
      'while ! nc -z $HOST 6379; do sleep 1; done\nuntil [ "$(redis-cli -h a info | grep -c ok)" = 1 ]; do sleep 1; done\nredis-server 1',
      ['1'],
    ],
    ['i=0; while [ $i -lt 3 ]; do i=$((i + 1)); all="$all $i"; done; redis-server $all', ['1', '2', '3']],
    ['for p in {7001..7003}; do all="$all $p"; done; redis-server $all', ['7001', '7002', '7003']],
    ['redis-server ${HOST#redis-} ${HOST%%-*} ${#HOST} ${HOST/main/x} ${NONE:+no}', ['main', 'redis', '10', 'redis-x']],
    ['exec gosu redis redis-server --port 1', ['--port', '1']],
    ['/own.sh x redis-server --port 1', ['--port', '1']],
    [
      'redis-server $(cat /proc/sys/kernel/hostname /etc/hostname) $(uname -n) $(< /etc/hostname) $(hostname -s) $(sysctl -n kernel.hostname) $(printenv HOSTNAME)',
      ['me', 'me', 'me', 'me', 'me', 'me', 'me'],
    ],
    ['read -r name < /etc/hostname; redis-server $name', ['me']],
    ['docker-entrypoint.sh --port 1', ['--port', '1']],
    ['redis-server --port 1 &\nredis-cli config set maxmemory 1mb\nwait', ['--port', '1', '--maxmemory', '1mb']],
    ['redis-server --port 1 --daemonize yes; sleep 2; tail -f /dev/null', ['--port', '1']],
    ['redis-server --replica-announce-ip $(hostname -i) --port 1', ['--port', '1']],
    ["redis-server --replicaof $(getent hosts $HOST | awk '{print $1}') 6379", ['--replicaof', 'redis-main', '6379']],
  ])("the server's arguments are derived from the start script %s", (script, words) =>
    expect(follow(script, ['--dir', '/my conf']).server).toEqual(['redis-server', ...words]),
  );

  test("a script's redis-cli --cluster create is recognised, with the hosts that it looks up", () => {
    const script =
      'for n in a b; do ips="$ips $(getent hosts $n | cut -d" " -f1):6379"; done\necho yes | redis-cli --cluster create $ips --cluster-replicas 0';
    expect(follow(script)).toMatchObject({
      server: null,
      order: ['--cluster', 'create', 'a:6379', 'b:6379', '--cluster-replicas', '0'],
      looksUp: true,
    });
  });
});

const textAt = (script: string, path: string): string | undefined =>
  follow(`${script}\nredis-sentinel ${path}`).files.get(path)?.text;

describe('files that a start script writes', () => {
  test.each<[string, string, string]>([
    [
      'line by line',
      'mkdir -p /e && echo "monitor $HOST" > /e/s.conf && echo "quorum $QUORUM" >> /e/s.conf',
      'monitor redis-main\nquorum 2\n',
    ],
    [
      'with variables that it defines',
      'PASS=$(cat /run/secrets/password)\nexport WHO="$HOST:1"\nprintf "a\\nb" > /e/s.conf\necho $PASS $WHO >> /e/s.conf',
      'a\nbgeheim redis-main:1\n',
    ],
    [
      'from here-documents',
      "cat > /e/s.conf <<EOF\nhost $HOST \\$HOST\nEOF\ncat >> /e/s.conf <<-'END'\n\t$HOST\n\tEND",
      'host redis-main $HOST\n$HOST\n',
    ],
    [
      'through pipes',
      'printf "%s 1\\n" a b | grep -v a | tee /e/s.conf; envsubst < /etc/s.conf >> /e/s.conf',
      'b 1\nport {PORT}\nsentinel monitor m redis-main 6379 2\n',
    ],
    ['from a command group in braces', '{ echo a; echo b; } > /e/s.conf', 'a\nb\n'],
  ])('a start script can write a configuration file %s', (_what, script, text) =>
    expect(textAt(script, '/e/s.conf')).toBe(text),
  );

  test('a start script can copy a template and replace its placeholders with sed', () => {
    const script =
      'cp /etc/s.conf /tmp/\nsed -i "s/{PORT}/7000/; s/\\$HOST/$HOST/g" /tmp/s.conf\nsed -i -e \'s#\\$QUORUM$#2#\' /tmp/s.conf';
    expect(textAt(script, '/tmp/s.conf')).toBe('port 7000\nsentinel monitor m redis-main 6379 2\n');
    expect(textAt('sed -E "s/^(port) .*$/\\1 1/; /^sentinel/d" /etc/s.conf > /e', '/e')).toBe('port 1\n');
    expect(textAt("sed -i '$ a dir /data' /etc/s.conf", '/etc/s.conf')).toBe(
      'port {PORT}\nsentinel monitor m $HOST 6379 $QUORUM\ndir /data\n',
    );
  });

  test('a file counts as rewritten at each start unless the script writes it only when it is missing', () => {
    const isRewritten = (script: string): boolean | undefined =>
      follow(`${script}; redis-sentinel`).files.get('/e')?.isRewritten;
    expect([
      isRewritten('cp /etc/s.conf /e'),
      isRewritten('cp -n /etc/s.conf /e'),
      isRewritten('echo a > /e'),
      isRewritten('if [ ! -f /e ]; then cp /etc/s.conf /e; fi'),
      isRewritten('[ -e /e ] || echo a > /e'),
    ]).toEqual([true, false, true, false, false]);
  });
});

describe('simulated text utilities', () => {
  test.each<[string, string]>([
    ['sed "s/^\\(port\\) .*$/\\1 1/;s/q*\\([A-Z]\\{4\\}\\)/<&>/"', 'port 1\nsentinel monitor m $<HOST> 6379 $QUORUM\n'],
    ['sed -E "s/(port )?[{](R|P)?O/z/" | grep -c z', '1\n'],
    ['sed -E "s/(port )?[{](.)/<\\2\\1>/" | head -1', '<Pport >ORT}\n'],
    ['sed -E "s/[[:alpha:]]+|[0-9]{2}/_/g"', '_ {_}\n_ _ _ $_ __ $_\n'],
    ['sed "s/$(printf "\\r")*\\r*$/;/"', 'port {PORT};\nsentinel monitor m $HOST 6379 $QUORUM;\n'],
    ['grep -iE "\\bhost\\b|nobody" | awk -F"m " \'NR==1{print $2"!", "a  b"; exit}\'', '$HOST 6379 $QUORUM! a  b\n'],
    ['grep -v "^port *[^ ]*$" | cut -d" " -f2', 'monitor\n'],
    ['wc -l; awk \'{print $1}\' /etc/s.conf; cut -d " " -f 3 /etc/s.conf', '2\nport\nsentinel\n\nm\n'],
    [
      'tr a-z A-Z | tr -d [:blank:]; basename /a/b.conf .conf; dirname /a/b; dirname a; printf "%03d|%-3s|%3s\\n" 7 a b',
      'PORT{PORT}\nSENTINELMONITORM$HOST6379$QUORUM\nb\n/a\n.\n007|a  |  b\n',
    ],
  ])('simulated text utilities print what the real ones do: %s', (script, text) =>
    expect(textAt(`cat /etc/s.conf | { ${script}; } > /e`, '/e')).toBe(text),
  );
});

describe('resource limits of the script interpreter', () => {
  const long = 'a=x; for i in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17; do a=$a$a; done;';
  const [endless, tooLong, nested] = [
    '1: has not started a server after',
    '1: produces more than',
    '1: runs scripts that call each other',
  ];
  test.each<[string, string, string]>([
    ['replacing each character of a long string with the whole string', `${long} b=\${a//x/$a}`, tooLong],
    ['a long string in an arithmetic expression', `${long} for i in 1 2 3 4 5 6 7 8; do b=$((a)); done`, tooLong],
    [
      'a file repeatedly appended to itself',
      `${long} echo $a > /e; while true; do cp /e /f; cat /f >> /e; done`,
      tooLong,
    ],
    ['a sed pipeline that keeps doubling the lines', `echo x${' | sed "a x"'.repeat(40)}`, tooLong],
    ['prefix removal on a long string', `${long} b=\${a#*y}`, endless],
    [
      'a regular expression that backtracks over many repetitions',
      'a=aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa; echo $a$a$a | sed "s/a*a*a*a*a*a*a*b/c/"',
      endless,
    ],
    ['a regular expression that backtracks over many alternatives', `echo a | grep -E "${'(|)'.repeat(40)}b"`, endless],
    ['a large file read in an endless loop', `${long} echo $a > /e; while true; do i=$((i+1)); wc /e; done`, endless],
    ['a recursive eval', 'a=\'eval "$a"\'; eval "$a"', nested],
    ['a long chain of exec commands', `${'exec '.repeat(1000)}a`, nested],
    ['a long condition', `[ ${'a -a '.repeat(9000)} a ] && redis-server`, '1: what is started depends on'],
    ['deeply nested function definitions', 'f()'.repeat(9000), '1: constructs are nested more than 40 deep'],
    ['deeply nested variable defaults', '${a:-'.repeat(9000), '1: constructs are nested more than 40 deep'],
  ])('a runaway start script is stopped with an error: %s', (_what, script, message) =>
    expect(problemOf(script).slice(0, message.length)).toBe(message),
  );

  test('the interpreter copes with 131,072 newlines and with thousands of --announce-ip options', () => {
    expect(
      follow(
        'a="\n"; for i in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17; do a="$a$a"; done; b="$(echo "${a}x")"; redis-server ${#b}',
      ).server,
    ).toEqual(['redis-server', '131073']);
    const announced =
      'a="--announce-ip $(hostname -i)"; for i in 1 2 3 4 5 6 7 8 9 10 11 12 13; do a="$a $a"; done; redis-server $a --port 1';
    expect(follow(announced).server).toEqual(['redis-server', '--port', '1']);
  });
});

test.each<[string, readonly string[]]>([
  ['sleep 1\nwget x', ['2: wget']],
  ['shopt -s extglob; set -C; x=$((1 / 0))', ['1: shopt -s extglob', '1: set -C', '1: $((1 / 0))']],
  ['if command -v jq; then :; fi', ['1: command -v jq']],
  ['for f in $(find /etc); do :; done', ['1: find']],
  ['cat /etc/s.conf | tee /etc/s.conf', ['1: … /etc/s.conf | … > /etc/s.conf']],
  ['sysctl -w vm.overcommit_memory=1 || echo no; env | grep REDIS | sort; ls -l /etc; sleep $((RANDOM % 5))', []],
  ['until [ -f /tmp/ready ]; do sleep 1; done; (while true; do sleep 1; done) & :', []],
])('the interpreter lists the unsupported constructs, if any, that it skips in %s', (script, skipped) =>
  expect(follow(`${script}; redis-server`).skipped.map(({ line, construct }) => `${line}: ${construct}`)).toEqual(
    skipped,
  ),
);

test.each([
  ['sleep 1\nwget -O /s.conf x; redis-sentinel /s.conf', "2: what is started depends on the runtime output of 'wget'"],
  [
    'echo include /a.conf > /e; env > /a.conf; redis-server /e',
    "1: what is started depends on the runtime output of 'env'",
  ],
  ['redis-server --maxmemory $((1 / 0))', "1: what is started depends on the runtime output of '$((1 / 0))'"],
  ['while true; do sleep 1; done; exec redis-server', '1: waits forever, and starts no server'],
  ["dash -c 'a=(1 2); redis-server'", "1: 'a=(' needs Bash, but the script runs in dash"],
  [
    'sed -i "s/(a*)*/x/" /etc/s.conf; sed -E -i "s/(a*)*/x/" /etc/s.conf; redis-sentinel /etc/s.conf',
    "1: what is started depends on the runtime output of 'sed -E -i'",
  ],
  ['if a; then b; fi; redis-sentinel', "1: what is started depends on the runtime output of 'a'"],
  [
    'if redis-cli info | grep -q role:master; then redis-server; fi',
    "1: what is started depends on the runtime output of 'redis-cli info', which the importer cannot determine; specify the server command directly",
  ],
  [
    'redis-server --port $(redis-cli get port)',
    "1: what is started depends on the runtime output of 'redis-cli get port', which the importer cannot determine; specify the server command directly",
  ],
  [
    'redis-server & redis-sentinel /x',
    "1: 'redis-sentinel /x' starts a second server in this container, which is not modelled",
  ],
  [
    'if [ -f /e ]; then redis-server 2; fi; touch /e; redis-server 1',
    '1: starts a different server on its second run, which the importer cannot model',
  ],
  ['echo "a', '1: unterminated quote'],
  ['cat <<EOF\nnever', "2: here-document is not terminated by 'EOF'"],
  ['if true; then\n\nfoo', "3: 'fi' is missing"],
  ['a=x; while true; do a=$a$a; done', '1: produces more than'],
  ['a() { a; }; a', '1: runs scripts that call each other'],
  [`${'('.repeat(50)}`, '1: constructs are nested more than 40 deep'],
])('a start script that cannot be interpreted is rejected with its line and the reason: %s', (script, message) =>
  expect(problemOf(script).slice(0, message.length)).toBe(message),
);
