/**
 * Common idioms of start scripts. The interpreter must match the real shell on them, and report nothing as unsupported.
 */

const linesOf = (text: string): readonly string[] =>
  text
    .trim()
    .split('\n')
    .map((line) => line.replaceAll('@@', '\n').replaceAll('%{', '${'));

/** Scripts that run in Bash, dash and ash, possibly with different results. `%{` means `${`, and `@@` a line break. */
export const PORTABLE_IDIOMS: readonly string[] = linesOf(String.raw`
exec redis-server --maxmemory $((1<<30)) --port $((6379 + %{HOSTNAME##*-})) --hz $((0x10 | 010))
mkdir d; echo 'port 1' > d/a.conf; echo 'hz 2' > d/b.conf; for f in d/*.conf; do [ -f "$f" ] && cat "$f" >> r.conf; done; redis-server r.conf
mkdir d; for f in d/*.conf; do [ -f "$f" ] || continue; echo "$f"; done; [ -z "$(ls -A d)" ] && echo empty
AOF=yes; sh -c 'exec redis-server --appendonly %{AOF:-no}'
export AOF=yes; sh -c 'exec redis-server --appendonly %{AOF:-no}'
A=1; export B=2; echo '$A %{B} $C' | C=3 envsubst; set -a; D=4; set +a; printenv D
echo R=replica > s.sh; R=primary; sh s.sh; echo $R; env R=y true; echo $R; . ./s.sh; echo $R
echo 'a 1' > f; sed s/1/2/ f > f; wc -c < f; echo 'a 1' > g; echo "$(sed s/1/2/ g)" > g; cat g
exec 3> r.conf; echo 'appendonly yes' >&3; exec 3>&-; exec > f; echo 'port 1'
printf 'a 1' > f; sed -i s/1/2/ f; cat f; sed -i.bak 's/^# *//; /^b/d' f
printf '1\n2\n3\n4\n5\n' | sed '2,3{n;p;}'
echo "appendonly yes\nmaxmemory 1gb" > f; echo -e "a\tb" >> f; echo -n c >> f
printf 'ip 10.0.0.1\r\n' | awk '{print $2}'; printf '10.0.0.1\r\n' | xargs; echo '"10.0.0.1"' | xargs
mkdir d; touch d/dump.rdb; [ -f d/*.rdb ] && echo has; mkdir e; mv d/* e/; rm -rf d; [ -d d ] || echo gone
P='a b'; redis-server %{P:+--requirepass "$P"} --save %{S:-""}
set -eu; : "%{PORT:=6379}"; cat > r.conf <<EOT@@port $PORT@@dir "%{DIR:-/data}"@@EOT@@exec redis-server r.conf "$@"
set -e; mkdir d; mkdir -p d; rm -f none; mkdir d; echo survived
set -- --port 1; if [ "%{1#-}" != "$1" ]; then set -- redis-server "$@"; fi; exec "$@"
trap 'echo bye' EXIT; trap 'exit 0' TERM INT; echo a
IFS=,; l=a,,b; for x in $l; do echo "[$x]"; done; set -- a b; echo "$*"
echo 'a:b:c' | { IFS=: read -r h rest; echo $h $rest; }; printf 'a\nb' | while read -r l || [ -n "$l" ]; do echo $l; done
echo 'port 1' > f; grep -qxF 'port 1' f || echo 'port 1' >> f; grep -q '^hz' f || echo 'hz 2' >> f
command -v redis-server > /dev/null 2>&1 && echo has; ls -la . > /dev/null; env | sort > /dev/null
if [[ a == a ]]; then echo bash; else echo posix; fi; [ a == a ] && echo same; echo {1..2}
`);

export const BASH_IDIOMS: readonly string[] = linesOf(String.raw`
yes() { local -r v="%{1:-}"; shopt -s nocasematch; [[ "$v" = 1 || "$v" =~ ^(yes|true)$ ]]; }; yes True && echo on; [[ True == true ]] && echo same
set -- a b c; redis-server "%{@:2}" $((2**30))
declare -A Q; Q[a]=100; Q[b]=0; declare -A m=([a]=1 [b]=2); echo %{Q[a]} %{m[b]}
a=(x y); IFS=,; echo "%{a[*]}"; N=3; echo {1..$N} {01..03} r-{a,b}:{1,2}
ARGS=(--port 6379); ARGS+=(--save ""); exec redis-server "%{ARGS[@]}"
set -euo pipefail; [[ $HOSTNAME =~ -([0-9]+)$ ]] || exit 1; n=%{BASH_REMATCH[1]}; v=HOSTNAME; echo $n %{!v} %{v,,}
shopt -s nullglob; for f in *.conf; do echo $f; done; IFS=, read -ra n <<< a,b; echo %{#n[@]}; mapfile -t l < <(seq 2); echo %{l[1]}
`);
