/**
 * Random scripts in the grammar that the interpreter supports.
 *
 * Invariant: a script ends, never appends a file to itself, and stays in its working directory. The names of its commands and the paths that it
 * changes are constants, and no value is an absolute path or contains `..`.
 */
import * as fc from 'fast-check';

type Text = fc.Arbitrary<string>;

const one = (...texts: readonly string[]): Text => fc.constantFrom(...texts);
/** A template tag that generates one of the choices, separated by ` ¦ ` or line breaks. Write `%{` for `${`. */
const among = ({ raw }: TemplateStringsArray): Text =>
  one(
    ...raw
      .join('')
      .trim()
      .replaceAll('%{', '${')
      .split(/ ¦ |\n\s*/),
  );
const text = (fixed: TemplateStringsArray, ...parts: readonly Text[]): Text =>
  fc.tuple(...parts).map((values) => String.raw({ raw: fixed }, ...values));
const some = (part: Text, maxLength: number, between: string): Text =>
  fc.array(part, { minLength: 1, maxLength }).map((parts) => parts.join(between));

const NAME = one('a', 'b', 'c', 'e', 'u');
const FILE = one('f', 'g', 'd/x.conf', 'd/y.conf', 'h');
const PATH = fc.oneof(FILE, one('d', 'd/', 'k', 'd/*', 'd/*.conf', '[fg]', 'k/m'));
const PATTERN = among`* ¦ a* ¦ *b ¦ ? ¦ [a-c] ¦ [!a]* ¦ *-* ¦ *. ¦ "*" ¦ \* ¦ $a ¦ "$c" ¦ [[:digit:]] ¦ *[0-9] ¦ x ¦ ' ' ¦ Yes`;
const LITERAL = among`x ¦ ab ¦ 7 ¦ a-b.c ¦ 'p  q' ¦ "r s" ¦ '' ¦ "" ¦ \$a ¦ '$a' ¦ "\"" ¦ a\ b ¦ 'a\nb' ¦ "x\\y" ¦ a,b ¦ : ¦ yes ¦ "'"`;
const START = `a=ab-1.b; b='x  y'; c='*'; e=; n=3; set -- p 'q r'; mkdir d; printf 'port 1\\nsave 9 1\\n# hz 10\\n' > f; printf 'b:2\\r\\na:10' > g; echo 'x y' > d/x.conf`;

const REGEX = among`a ¦ ^port ¦ [0-9] ¦ 1$ ¦ ^# * ¦ .* ¦ [a-z]* ¦ \(.\):  ¦ [[:space:]] ¦ o\+ ¦ a\|b ¦ x* ¦ \. ¦ [^ ]*$ ¦ \<s ¦ \s`;
const ADDRESS = fc.oneof(one('', '', '1', '$', '2,3', '2,$', '1!', '/a/,/z/'), text`/${REGEX}/`);
const SED = text`${ADDRESS}${fc.oneof(
  text`s/${REGEX}/${among`z ¦ <&> ¦ \& ¦ a\nb ¦ x\/y`}/${one('', '', 'g', '2', 'p', 'I')}`,
  among`d ¦ p ¦ q ¦ a new 1 ¦ i\new ¦ c new ¦ {n;p;} ¦ s/^/#/ ¦ s|$| x| ¦ s/\r$//`,
)}`;
const FILTER = fc.oneof(
  text`sed ${one('', '', '-n', '-e')} '${SED}'`,
  text`grep ${one('', '-v', '-c', '-o', '-i', '-q', '-x', '-F', '-m1', '-A1', '-n', '-vc')} '${REGEX}'`,
  among`cat ¦ head -n 1 ¦ head -c 3 ¦ tail -n 1 ¦ tail -n +2 ¦ head -2 ¦ sort ¦ sort -r ¦ sort -n ¦ sort -u ¦ uniq ¦ uniq -c
    wc -l ¦ wc -c ¦ wc -w ¦ cut -d: -f2 ¦ cut -d' ' -f1,3 ¦ cut -c2- ¦ cut -s -d: -f1 ¦ tr a-z A-Z ¦ tr -d '\r\n' ¦ tr -s ' '
    tr '\n' , ¦ tr -cd '[:alnum:]' ¦ xargs ¦ tee .t ¦ tee -a .u ¦ paste -sd, - ¦ envsubst ¦ sha1sum ¦ grep -E '^(a|port) ?[0-9:]+'
    awk '{print $2}' ¦ awk -F: '{print $NF, NR}' ¦ awk '$2 > 1' ¦ awk '/a/ {n++} END {print n}' ¦ awk '$1 == "port" {print $2 + 1}'
    sed -E 's/([a-z]+) ([0-9]+)/\2=\1/' ¦ while read -r a b; do echo "$b|$a"; done ¦ { read u; echo "$u"; cat; }
    while IFS=: read -r a e; do echo "[$a][$e]"; done ¦ while IFS= read -r u; do echo "[$u]"; done`,
);

const arithmetic = (isBash: boolean): Text => {
  const operator = among`+ ¦ - ¦ * ¦ << ¦ >> ¦ & ¦ | ¦ ^ ¦ < ¦ >= ¦ == ¦ != ¦ && ¦ ||`;
  const atom = one('0', '1', '5', '30', '010', '0x1f', 'n', '$n', 'e', '-2', '!n', '~1', '$#', '4294967296');
  const rare = isBash ? one('n++', '--n', '2 ** n', '10#09', '(n = 2, n)') : one('(n += 2)', '(n = 1)');
  return fc.letrec<{ sum: string }>((tie) => ({
    sum: fc.oneof(
      { maxDepth: 2 },
      atom,
      rare,
      text`${tie('sum')} ${operator} ${tie('sum')}`,
      text`(${tie('sum')}) ${one('/', '%')} ${one('2', '-3', '7')}`,
      text`(${tie('sum')} ? ${tie('sum')} : ${atom})`,
    ),
  })).sum;
};

const wordOf = (isBash: boolean): Text => {
  const inner = fc.oneof(LITERAL, one('$b', '"$b"', '-o "$b"', 'v w', '"$@"'));
  // The ash of BusyBox 1.35 never finishes `${a//*/b}`.
  const replacingAll = one('//?', '//[a-c]', '//" "', '//.', '//b*', '//\\*');
  const ofBash = [
    text`\${${NAME}${fc.oneof(text`${one('/', '/#', '/%')}${PATTERN}`, replacingAll)}/${one('', 'Z', '$n', '"$b"')}}`,
    text`\${${NAME}${one(':1', ':1:2', ': -2', ':0:-1', ':n', ':9', '^^', '^', ',,')}}`,
    among`%{l[@]} ¦ %{l[*]} ¦ %{l[1]} ¦ %{#l[@]} ¦ %{l[@]:1} ¦ %{!l[@]} ¦ %{l[@]/#/-} ¦ %{l[n]:-z} ¦ %{@:2} ¦ %{*:1:1} ¦ %{l[@]%b}`,
  ];
  const expansion = fc.oneof(
    text`$${NAME}`,
    among`$1 ¦ $2 ¦ $@ ¦ $* ¦ $# ¦ $? ¦ %{#a} ¦ %{3:-z} ¦ $HOSTNAME ¦ $(echo $b) ¦ $(cat g) ¦ $(printf 'a\n\n') ¦ $(false; echo k) ¦ $(ls d)`,
    text`\${${NAME}${one(':-', '-', ':+', '+', ':=')}${inner}}`,
    text`\${${NAME}${one('#', '##', '%', '%%')}${PATTERN}}`,
    text`$((${arithmetic(isBash)}))`,
    ...(isBash ? ofBash : []),
  );
  const globs = among`d/* ¦ *.none ¦ [fg] ¦ ? ¦ */*.conf ¦ d/"*" ¦ {a,b} ¦ {1..3} ¦ $'a\tb'`;
  return fc.oneof({ weight: 8, arbitrary: some(fc.oneof(LITERAL, expansion, text`"${expansion}"`), 2, '') }, globs);
};

const conditionOf = (word: Text, isBash: boolean): Text => {
  const file = text`${one('-f', '-d', '-e', '-s', '-r')} ${PATH}`;
  const plain = fc.oneof(
    file,
    text`${one('-z', '-n', '', '!')} ${word}`,
    text`${word} ${one('=', '!=', '==')} ${word}`,
    text`${one('$n', '"$e"', '$#', '010', '"$n"')} ${one('-eq', '-lt', '-ge', '-ne')} ${one('3', '8', '0')}`,
  );
  const extended = fc.oneof(
    text`${one('-z', '-n')} $${NAME}`,
    text`$${NAME} ${one('==', '!=')} ${PATTERN}`,
    text`$${NAME} =~ ${among`^a ¦ ([a-z]+)-([0-9]) ¦ "b-1." ¦ ^(x|y) ¦ \.b$ ¦ [[:space:]] ¦ A`}`,
    one('$n -gt 2', '010 -eq 8', '-f f', '-d none', '$a < $b'),
  );
  const ofBash = [
    text`[[ ${extended} ]]`,
    text`[[ ${one('', '! ')}( ${extended} || ${extended} ) && ${extended} ]]`,
    text`(( ${arithmetic(true)} ))`,
  ];
  return fc.oneof(
    text`[ ${plain} ]`,
    text`test ${file} ${one('-a', '-o')} ${one('', '! ')}${file}`,
    one('true', 'false', 'grep -q port f', '! true'),
    ...(isBash ? ofBash : []),
  );
};

const simpleOf = (word: Text, isBash: boolean): Text => {
  const words = some(word, 3, ' ');
  const printing = fc.oneof(
    text`printf '<%s>' ${words}`,
    text`echo ${one('', '', '-n ', '-e ')}${words}`,
    text`printf ${among`'%s %s\n' ¦ '%5s|%-3s|\n' ¦ '%b\n' ¦ '%.2s\101%%\n'`} ${words}`,
    text`printf '%d %03d %x\\n' ${one('$n', '-4', '""', '010')} $n 255`,
    text`cat ${FILE}`,
    among`ls ¦ ls d ¦ ls -A d ¦ seq 3 ¦ expr $n + 1 ¦ basename d/x.conf .conf ¦ dirname d/x ¦ grep a f g ¦ printenv a`,
  );
  const ofBash = [
    text`l${one('=', '+=')}(${words})`,
    text`${one('l[1]=', 'l[5]=', 'a+=', 'declare u=', 'declare -x b=')}${word}`,
    text`read ${one('-r a b', '-ra l', 'u')} <<< "$${NAME}"`,
    among`unset 'l[0]' ¦ shopt -s nocasematch ¦ shopt -s nullglob ¦ set -o pipefail ¦ let n+=1 ¦ mapfile -t l < f ¦ printf -v u %s- 1 2`,
  ];
  return fc.oneof(
    { weight: 4, arbitrary: printing },
    { weight: 3, arbitrary: text`${fc.oneof(printing, one('cat f', 'cat g'))} | ${some(FILTER, 2, ' | ')}` },
    { weight: 2, arbitrary: text`${one('', '', 'export ')}${NAME}=${word}` },
    text`${printing} ${one('>', '2>&1 >')} ${FILE}`,
    text`echo ${words} >> ${FILE}`,
    text`${FILTER} < ${FILE}`,
    text`sed -i '${SED}' ${FILE}`,
    text`cat <<${one('E', "'E'")}\n${among`$a "$b" \$c ¦ %{u:-'x'} $(echo 1) \\ \n`}\nE\n:`,
    text`${one('cp', 'cp -r', 'mv')} ${PATH} ${one('h', 'k', 'd', 'd/y.conf')}`,
    text`${one('rm', 'rm -f', 'rm -rf', 'mkdir', 'mkdir -p', 'touch')} ${PATH}`,
    text`${one('', 'a=1 ', 'env b=2 ')}sh -c 'echo "$a|$b|$u|$1"; a=9' sh ${word}`,
    text`set -- ${words}`,
    among`set -e ¦ set +e ¦ set -u ¦ set -f ¦ set -a ¦ shift ¦ unset a ¦ export a b ¦ IFS=, ¦ IFS=' -' ¦ IFS= ¦ unset IFS ¦ false
      echo $? ¦ u=$(exit 3) ¦ eval 'u=$b' ¦ exec 3> o; echo z >&3 ¦ trap 'echo end' EXIT ¦ : %{u:?} ¦ : > h`,
    ...(isBash ? ofBash : []),
  );
};

/** Generates scripts. `isBash` allows Bash extensions. `hasArray` starts each with a Bash-only array assignment. */
export const generatedScripts = (isBash: boolean, hasArray: boolean = isBash): Text => {
  const word = wordOf(isBash);
  const [simple, condition] = [simpleOf(word, isBash), conditionOf(word, isBash)];
  // In Bash 5.2, `case x"${a#$a}" in x)` does not match.
  const subject = fc.oneof(LITERAL, text`$${NAME}`, text`"\${${NAME}:-Yes}"`, one('"$1"', '$(echo $b)'));
  const { list } = fc.letrec<{ list: string; command: string }>((tie) => ({
    list: some(tie('command'), 3, '\n'),
    command: fc.oneof(
      { maxDepth: 2 },
      { weight: 10, arbitrary: simple },
      text`${condition} ${one('&&', '||')} ${simple}`,
      text`if ${condition}; then\n${tie('list')}\nelse\n${simple}\nfi`,
      text`for u in ${some(word, 2, ' ')}; do\n${tie('list')}\n${one(':', 'break', 'continue')}\ndone`,
      text`(i=0; while [ "$i" -lt 2 ]; do i=$((i + 1))\n${tie('list')}\ndone)`,
      text`case ${subject} in ${PATTERN}|${PATTERN})\n${simple}\n;; *) echo other;; esac`,
      text`(\n${tie('list')}\n)${one('', ' || echo failed', ' > o2')}`,
      // dash 0.5.12 loses the redirection of a subshell that is alone in redirected braces.
      text`{ :\n${tie('list')}\n}${one('', ' && echo done', ' >> o3')}`,
      text`fn() {\n${one(':', 'local a', 'local b=1', 'local u="$1"')}\n${simple}\n${one(':', 'return 2')}\n}; fn ${word}`,
    ),
  }));
  const start = one(`${START}${hasArray ? "; l=(ab 'c d')" : ''}`);
  return text`${start}\n${list}\nprintf '[%s]' "$?" "\${a-}" "\${b-}" "\${u-}" "$n"`;
};
