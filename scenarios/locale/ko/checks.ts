/** What `faultline check` says of a deployment: its table, what is wrong and what mends it, in Korean. */
export const checksKorean: Readonly<Record<string, string>> = {
  'NOT RUN for lack of time: {0}, the first: {1}; a longer --budget runs more, --only chooses':
    '시간이 모자라 실행하지 않음: {0}, 처음 것들: {1}. --budget을 늘리면 더 실행하고, --only로 고를 수 있음',
  component: '구성 요소',
  failure: '장애',
  seed: '시드',
  'app: lost': '앱 유실',
  'app: ran twice': '앱 중복 실행',
  before: '고치기 전',
  after: '고친 후',
  '{0}, upgraded to {1}': '{0}, {1}로 업그레이드',
  '--show: {0}': '--show: {0}',
  version: '버전',
  step: '단계',
  '{0}: it serves no client, though nothing is broken: {1}':
    '{0}: 아무것도 고장 나지 않았는데 어떤 클라이언트에도 응답하지 않습니다: {1}',
  'Node after node, {0} each': '노드를 하나씩, 각각 {0}',
  'nothing fails': '아무 장애도 없음',
  '{0} is upgraded, and the primary fails': '{0:을} 올린 뒤 프라이머리에 장애 발생',
  'all are upgraded, and a replica goes back to {0}': '모두 올린 뒤 복제본 하나를 {0}으로 되돌림',
  'At no step are nodes of the old version left behind.': '어느 단계에서도 옛 버전의 노드가 뒤처지지 않습니다.',
  'From the first upgraded node on, no failover must lead to it while others are left: they cannot read the snapshots of {0}, and end without data.':
    '첫 노드를 올린 뒤에는, 옛 버전의 노드가 남아 있는 동안 그 노드로 페일오버하면 안 됩니다. 나머지는 {0}의 스냅샷을 읽지 못해 데이터 없이 남습니다.',
  'There is no way back to the old version, once the primary is {0}.':
    '프라이머리가 {0}이 되고 나면 옛 버전으로 되돌릴 수 없습니다.',
  'A node can go back to the old version.': '노드를 옛 버전으로 되돌릴 수 있습니다.',
  'PROBLEM  {0}: {1}': '점검 오류  {0}: {1}',
  '{0} others': '그 밖에 {0}개',
  'of several kinds': '여러 가지',
  'The worst, in full': '최악의 실행을 자세히 보려면',

  'where: {0}': '위치: {0}',
  'shown by: {0}, seed {1}: {2} ({3} of {4} runs)': '확인한 실행: {0}, 시드 {1}: {2} ({4}회 중 {3}회)',
  'no row of the table differs': '표에서 달라진 줄이 없음',
  'of pairs {0} are better than before, {1} are worse':
    '두 장애가 한꺼번에 일어나는 경우: {0}가지는 나아지고 {1}가지는 나빠짐',
  'before  {0}': '고치기 전  {0}',
  'after   {0}': '고친 후    {0}',

  // Findings.
  'two primaries fail in turn, and {0} cannot follow the first new one':
    '두 프라이머리가 차례로 장애를 일으키고, {0:은} 첫 번째 새 프라이머리를 따라가지 못함',
  'nothing was run': '실행하지 않음',
  'a cluster of {0} primaries: without one of them the others are no majority, and nobody is elected in its place':
    '클러스터의 프라이머리가 {0}개입니다. 하나가 죽으면 나머지가 과반수가 되지 못해 대신할 노드를 선출할 수 없습니다',
  'three primaries or more, on machines of their own, with a replica each':
    '서로 다른 서버에 프라이머리 3개 이상, 저마다 복제본 하나',
  "scaled from {0} to {1} pods and back, the sentinels still count those that are gone: {2} of {3} must vote, and without the primary's pod {4} are left":
    '파드를 {0}개에서 {1}개로 늘렸다가 되돌리면, 센티널은 없어진 센티널도 계속 셉니다. {3}개 중 {2}개가 투표해야 하는데 프라이머리의 파드가 없으면 {4}개만 남습니다',
  'after scaling down, send SENTINEL RESET to each sentinel, one after another with 30 s between them':
    '파드를 줄인 뒤 센티널마다 SENTINEL RESET을 하나씩, 30초 간격으로 보내세요',
  'kubectl scale takes {0} to {1} pods and back, then {2} loses its power':
    'kubectl scale로 {0:을} 파드 {1}개로 늘렸다가 되돌린 뒤 {2}의 전원이 끊김',
  "nothing keeps the pods of {0} apart: two may be on the primary's node, and when that dies the other sentinels are no majority":
    '{0}의 파드를 떼어 놓는 설정이 없습니다. 두 파드가 프라이머리의 노드에 있을 수 있고, 그 노드가 죽으면 남은 센티널은 과반수가 아닙니다',
  'nothing keeps the pods of {0} apart: two may share a node, and when that dies the sentinels of the others are no majority':
    '{0}의 파드를 떼어 놓는 설정이 없습니다. 두 파드가 한 노드에 있을 수 있고, 그 노드가 죽으면 남은 센티널은 과반수가 아닙니다',
  'the node of {0} loses its power': '{0}의 노드에 전원이 끊김',
  '{0} of {1} pods of {2} may be away at once: while nodes are drained too few sentinels are left to elect a primary':
    '{2}의 파드 {1}개 중 {0}개가 한꺼번에 없어질 수 있습니다. 노드를 비우는 동안 남은 센티널이 너무 적어 프라이머리를 선출하지 못합니다',
  '{0} nodes are drained at once, and there is no room for new pods for {1} s':
    '노드 {0}개를 한꺼번에 비우고, {1}초 동안 새 파드를 둘 곳이 없음',
  'a disruption budget: maxUnavailable {0}': '중단 예산: maxUnavailable {0}',
  'a node for each pod': '파드마다 노드 하나',
  '{0} failures of the liveness probe in a row': '활성 프로브 연속 실패 {0}회',
  'the container may take {0} MB, and maxmemory is not set: when the data have grown to that, every node is killed, and killed again when it has loaded them':
    '컨테이너가 쓸 수 있는 메모리는 {0} MB인데 maxmemory가 설정되지 않았습니다. 데이터가 그만큼 커지면 모든 노드가 강제 종료되고, 데이터를 다시 읽어들이면 또 종료됩니다',
  'the container may take {0} MB, and maxmemory is {1} MB: buffers and what a child copies do not fit in besides, and the server is killed':
    '컨테이너가 쓸 수 있는 메모리는 {0} MB인데 maxmemory는 {1} MB입니다. 버퍼와 자식 프로세스가 복사하는 페이지가 들어갈 자리가 없어 서버가 강제 종료됩니다',
  'writes fill the memory, which is {0} MB in this run': '쓰기가 메모리를 가득 채움 (이 실행에서는 {0} MB)',
  'not even reads are answered for {0} s': '{0}초 동안 읽기에도 응답하지 않음',
  'writes are refused, and reads go on': '쓰기는 거부되고 읽기는 계속됨',
  'the liveness probe ends a server that stands still for {0} s: one slow command, and the primary loses its role':
    '활성 프로브가 {0}초 동안 멈춘 서버를 종료합니다. 느린 명령 하나로 프라이머리가 역할을 잃습니다',
  'a cluster without replicas: the slots of a dead primary are gone until it comes back':
    '클러스터에 복제본이 없습니다. 죽은 프라이머리의 슬롯은 돌아올 때까지 쓸 수 없습니다',
  'a replica for each primary, on another machine: --cluster-replicas 1':
    '프라이머리마다 다른 서버에 복제본 하나: --cluster-replicas 1',
  '{0} of {1} primaries are on machine {2}: when it dies the others are no majority':
    '프라이머리 {1}개 중 {0}개가 서버 {2}에 있습니다. 이 서버가 죽으면 나머지는 과반수가 아닙니다',
  '{0} of {1} primaries are in {2}: when it goes dark the others are no majority, and replicas cannot elect each other':
    '프라이머리 {1}개 중 {0}개가 {2}에 있습니다. 이 존의 전원이 끊기면 나머지는 과반수가 아니고, 복제본끼리는 서로를 선출할 수 없습니다',
  '{0} of the {1} writes of the {2} s before it lost': '장애 전 {2}초 동안의 쓰기 {1,}건 중 {0,}건 유실',
  'no append-only file and a restart policy: the primary comes back with its last snapshot, which may be old, or none':
    'AOF가 없는데 재시작 정책이 있습니다. 프라이머리가 오래됐거나 없을 수도 있는 마지막 스냅샷으로 돌아옵니다',
  'no append-only file and a restart policy: the primary comes back empty':
    'AOF가 없는데 재시작 정책이 있습니다. 프라이머리가 빈 채로 돌아옵니다',
  '{0}, and its replicas take that over': '{0}. 복제본들도 그 데이터를 그대로 복제합니다',
  'the data directory is on no volume: what replaces the container, such as an update, brings it back empty':
    '데이터 디렉터리가 볼륨에 없습니다. 업데이트처럼 컨테이너를 교체하면 빈 채로 돌아옵니다',
  'the container of {0} is replaced': '{0}의 컨테이너 교체',
  'min-replicas-to-write is not set: a primary that is cut off with some clients accepts their writes, and all of them are lost':
    'min-replicas-to-write가 설정되지 않았습니다. 일부 클라이언트와 함께 고립된 프라이머리가 계속 쓰기를 받고, 그 쓰기는 모두 유실됩니다',
  'min-replicas-to-write {0} with {1} replicas: one replica less, and nothing can be written':
    '복제본이 {1}개인데 min-replicas-to-write가 {0}입니다. 복제본이 하나만 줄어도 쓸 수 없습니다',
  'one node without replicas: nothing takes its place': '복제본 없이 노드가 하나입니다. 죽으면 대신할 노드가 없습니다',
  'two replicas, and three sentinels on machines of their own': '복제본 2개와, 서로 다른 서버에 있는 센티널 3개',
  'no restart policy, and nobody to promote a replica: a server that ends stays ended until somebody starts it':
    '재시작 정책도, 복제본을 승격할 센티널도 없습니다. 종료된 노드는 누가 다시 시작할 때까지 그대로입니다',
  'no password: whoever reaches the port may read, change and delete everything, and reconfigure the server':
    '비밀번호가 없습니다. 포트에 접속할 수 있으면 누구나 모든 데이터를 읽고, 바꾸고, 지우고, 서버 설정까지 바꿀 수 있습니다',
  'a stranger sends {0} {1}': '인증하지 않은 클라이언트가 {0}에 {1} 실행',
  "a client that never authenticated was answered '{0}'": "인증하지 않은 클라이언트가 '{0}' 응답을 받음",
  'requirepass and masterauth at every node, sentinel auth-pass at every sentinel':
    '모든 노드에 requirepass와 masterauth, 모든 센티널에 sentinel auth-pass',
  'failover-timeout {0}: a failover that waits for one replica stays open that long; if the new primary fails meanwhile, the sentinels can end with two primaries that are told to follow each other':
    'failover-timeout이 {0}입니다. 복제본 하나를 기다리는 페일오버가 그동안 끝나지 않습니다. 그사이 새 프라이머리가 죽으면 센티널들이 두 프라이머리에게 서로를 따르라고 할 수 있습니다',
  'writes go on': '쓰기가 계속됨',
  'no writes until the failure is repaired': '장애를 없앨 때까지 쓰기 불가',
  'no writes, not even when the failure is repaired': '장애를 없앤 뒤에도 쓰기 불가',
  'writes come back by themselves after {0} s': '{0}초 뒤 쓰기가 저절로 복구됨',
  '{0}, {1} s without writes, {2} writes lost': '{0}, 쓰기 중단 {1}초, 쓰기 {2,}건 유실',
  'no failover': '페일오버 없음',
  'one failover': '페일오버 1회',
  '{0} failovers': '페일오버 {0}회',
  'one sentinel: without it there is no majority, and a dead primary is not replaced':
    '센티널이 하나입니다. 그 센티널이 없으면 과반수가 되지 않아 죽은 프라이머리가 교체되지 않습니다',
  'two sentinels: without one of them there is no majority, and a dead primary is not replaced':
    '센티널이 둘입니다. 하나만 없어도 과반수가 되지 않아 죽은 프라이머리가 교체되지 않습니다',
  'quorum {0} of {1} sentinels: {2} could elect a leader, but may not find the primary to be down':
    '센티널 {1}개에 쿼럼이 {0}입니다. {2}개면 리더를 뽑을 수 있는데도 프라이머리를 다운으로 판정하지 못합니다',
  'quorum 1 of {0} sentinels: one that alone has lost sight of a healthy primary starts a failover':
    '센티널 {0}개에 쿼럼이 1입니다. 센티널 하나만 연결이 끊겨도 정상인 프라이머리의 페일오버가 시작됩니다',
  '{0} does not see {1}': '{0:과} {1} 사이의 연결 끊김',
  '{0} of {1} sentinels are on the machine of the primary: when it dies the others are no majority':
    '센티널 {1}개 중 {0}개가 프라이머리와 같은 서버에 있습니다. 이 서버가 죽으면 나머지는 과반수가 아닙니다',
  'down-after-milliseconds {0}: a healthy primary that stands still for {1} s, in a slow command or a fork, loses its role':
    'down-after-milliseconds가 {0}입니다. 정상인 프라이머리도 느린 명령이나 fork로 {1}초만 멈추면 역할을 잃습니다',
  '{0} stands still for {1} s': '{0:이} {1}초 동안 멈춤',
  'down-after-milliseconds {0}: for that long nobody does anything about a dead primary':
    'down-after-milliseconds가 {0}입니다. 프라이머리가 죽어도 그동안은 아무 일도 일어나지 않습니다',
  'every replica has replica-priority 0: none may be promoted, and a dead primary is not replaced':
    '모든 복제본의 replica-priority가 0입니다. 승격할 수 있는 복제본이 없어 죽은 프라이머리가 교체되지 않습니다',
  'replicas without sentinels: after the primary has died nothing is promoted until somebody does it by hand':
    '복제본은 있지만 센티널이 없습니다. 프라이머리가 죽으면 사람이 직접 승격할 때까지 그대로입니다',
  'quorum {0}': '쿼럼 {0}',
  '{0} sentinels, quorum {1}': '센티널 {0}개, 쿼럼 {1}',
  '{0} replicas': '복제본 {0}개',
  'a restart policy: unless-stopped': '재시작 정책 unless-stopped',
  'a volume for the data directory': '데이터 디렉터리에 볼륨 연결',
  'a password': '비밀번호 설정',
  'another placement': '배치 변경',

  // What else goes wrong on the command line.
  'check: name the files of your deployment: a compose file, Helm values, Kubernetes manifests, redis.conf, sentinel.conf':
    'check: 배포 파일을 지정하세요: Compose 파일, Helm 값, Kubernetes 매니페스트, redis.conf, sentinel.conf',
  "--html: the page makes a cell's run by itself, and cannot run your application; --show 'NODE/FAILURE' --html FILE writes one run with it":
    "--html: 페이지는 칸을 스스로 실행하므로 사용자 애플리케이션을 실행할 수 없습니다. --show 'NODE/FAILURE' --html FILE로 애플리케이션이 참여한 실행 하나를 저장할 수 있습니다",
  "--only: no failure's name has '{0}' in it": "--only: 이름에 '{0}'{:이} 있는 장애가 없습니다",
  '{0}; it printed: {1}': '{0}. 출력: {1}',
  '--fix: {0} is there already; move it away first': '--fix: {0:이} 이미 있습니다. 먼저 옮기세요',
  '--save: saves one run, so it goes with --show': '--save: 실행 하나를 저장하므로 --show와 함께 써야 합니다',
  '--fix: mends what is found, so it does not go with --no-findings':
    '--fix: 찾은 문제를 고치므로 --no-findings와 함께 쓸 수 없습니다',
  '{0}: not one command of {1} succeeded, though nothing is broken':
    '{0}: 장애가 없는데도 {1}의 명령이 하나도 성공하지 못했습니다',
  '{0} acknowledged {0|write|writes} lost: {1}': 'OK로 응답한 쓰기 {0,}건 유실: {1}',
  "--require: '{0}' is none of survives=1machine (1 or 2 of {1}, failure), rpo<=1s, lost<=0.1% and rto<=15s (or outage<=15s), each at most once; quote the text, since a shell reads < as a redirection":
    "--require: '{0}'{:은} survives=1machine({1}, failure 중 하나에 1이나 2), rpo<=1s, lost<=0.1%, rto<=15s(또는 outage<=15s) 중 하나가 아니거나 두 번 나옵니다. 셸이 <를 리디렉션으로 읽으므로 따옴표로 감싸세요",
  '--require: {0}: {1} is built from sources and may be a sentinel, so nobody can say what the deployment survives; give it an image that is known, or pass --accept service':
    '--require: {0}: {1:은} 소스에서 빌드하고 센티널일 수 있어서 배포가 무엇을 견디는지 알 수 없습니다. 알려진 이미지를 지정하거나 --accept service를 쓰세요',
  '--fix: no fix was found for these files; no file is written':
    '--fix: 이 파일들로 고칠 수 있는 문제가 없어서 파일을 쓰지 않았습니다',
  '--require: is about faults, so it does not go with --upgrade-to':
    '--require는 장애를 대상으로 하므로 --upgrade-to와 함께 쓸 수 없습니다',
  'Single faults, {0} each': '장애 하나, 각각 {0}',
  'Pairs of faults, {0} each': '두 장애가 한꺼번에, 각각 {0}',
  '{0,} {0|fault|faults}': '장애 {0,}가지',
  fault: '장애',
  recovered: '복구',
  'data loss': '데이터 유실',
  'in sync': '동기화',
  'app: downtime': '앱 중단',
  'Each column shows its worst run. recovered: runs in which writes continued, or recovered while the fault lasted. downtime: time without a write that lasts. in sync: time until all replicas are in sync again. seed: the worst run.':
    '각 열은 최악의 실행을 보여 줍니다. 복구: 쓰기가 계속되었거나 장애가 지속되는 동안 복구된 실행. 중단 시간: 끝까지 남는 쓰기를 할 수 없던 시간. 동기화: 모든 복제본이 다시 동기화될 때까지의 시간. 시드: 최악의 실행.',
  'available: no write failed for longer than a second, or with an error reply.':
    '가용: 오류 응답이 없고, 1초 넘게 실패한 쓰기도 없음.',
  'app: the downtime of the most affected instance, the percentage of its acknowledged writes that this run lost, and the commands that were executed twice because its library retried them.':
    '앱: 가장 크게 영향받은 인스턴스의 중단 시간, 이 실행에서 유실된 쓰기의 비율, 라이브러리가 재시도해서 두 번 실행된 명령의 수.',
  'after the other fixes': '다른 문제를 고치면 드러남',
  'Findings, each shown by a run': '문제점(모두 실행으로 확인됨)',
  'fix: {0}; then: {1}': '해결: {0}. 적용하면: {1}',
  'tried: {0}; then: {1}, so this does not fix it': '시도: {0}. 적용하면: {1}. 이것으로는 해결되지 않음',
  'fix: none was verified for these files': '해결: 이 파일들로 확인된 방법이 없음',
  'fix: none was verified for these files; manually: {0}': '해결: 이 파일들로 확인된 방법이 없음. 직접 적용: {0}',
  'Fixed: {0}': '고친 파일: {0}',
  '{0}, such as {1}: {2}': '{0}. 예: {1}, {2}',
};
