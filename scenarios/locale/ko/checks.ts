/** Korean translations of the output of `faultline check`: the fault table, the findings and their fixes. */
export const checksKorean: Readonly<Record<string, string>> = {
  'NOT RUN (out of time): {0}, starting with {1}; increase --budget, or select faults with --only':
    '시간이 모자라 실행하지 않음: {0}, 처음 것들: {1}. --budget을 늘리면 더 실행하고, --only로 고를 수 있음',
  component: '구성 요소',
  seed: '시드',
  'app: lost': '앱 유실',
  'app: duplicates': '앱 중복 실행',
  before: '고치기 전',
  after: '고친 후',
  '{0}, upgraded to {1}': '{0}, {1}로 업그레이드',
  '--show: {0}': '--show: {0}',
  version: '버전',
  step: '단계',
  '{0}: serves no clients, even with no faults injected: {1}':
    '{0}: 아무것도 고장 나지 않았는데 어떤 클라이언트에도 응답하지 않습니다: {1}',
  'Rolling upgrade, {0} per case': '노드를 하나씩, 각각 {0}',
  'no faults': '아무 장애도 없음',
  '{0} is upgraded, then the primary fails': '{0:을} 올린 뒤 프라이머리에 장애 발생',
  'all nodes are upgraded, then a replica is rolled back to {0}': '모두 올린 뒤 복제본 하나를 {0}으로 되돌림',
  'No upgrade step strands old-version nodes.': '어느 단계에서도 옛 버전의 노드가 뒤처지지 않습니다.',
  'Avoid a failover to an upgraded node while old-version nodes remain: they cannot read {0} snapshots and end up with no data.':
    '첫 노드를 올린 뒤에는, 옛 버전의 노드가 남아 있는 동안 그 노드로 페일오버하면 안 됩니다. 나머지는 {0}의 스냅샷을 읽지 못해 데이터 없이 남습니다.',
  'A node cannot be rolled back: the old version cannot read the snapshots that {0} writes.':
    '노드를 되돌릴 수 없습니다. 이전 버전은 {0}의 스냅숏을 읽지 못합니다.',
  'The deployment is already simulated as {0}, so these runs do not show whether two versions are compatible.':
    '배포가 이미 {0} 버전으로 시뮬레이션되므로, 이 실행으로는 두 버전의 호환 여부를 알 수 없습니다.',
  "This upgrade fails even without a fault: one version cannot read the other's snapshots, which leaves {0} without data.":
    '이 업그레이드는 장애가 없어도 실패합니다. 한 버전이 다른 버전의 스냅숏을 읽지 못해 {0}에 데이터가 남지 않습니다.',
  'A node can be rolled back to the old version.': '노드를 옛 버전으로 되돌릴 수 있습니다.',
  'PROBLEM  {0}: {1}': '점검 오류  {0}: {1}',
  'Details of the worst run': '최악의 실행을 자세히 보려면',

  'Location: {0}': '위치: {0}',
  'Evidence: {0}, seed {1}: {2} ({3} of {4} {4|run|runs})': '확인한 실행: {0}, 시드 {1}: {2} ({4}회 중 {3}회)',
  'no results changed': '표에서 달라진 줄이 없음',
  'fault pairs: {0} improved, {1} got worse': '두 장애가 한꺼번에 일어나는 경우: {0}가지는 나아지고 {1}가지는 나빠짐',
  'before  {0}': '고치기 전  {0}',
  'after   {0}': '고친 후    {0}',

  // Messages of the findings.
  'two primaries fail in succession, and {0} cannot replicate from the first new primary':
    '두 프라이머리가 차례로 장애를 일으키고, {0:은} 첫 번째 새 프라이머리를 따라가지 못함',
  'nothing was run': '실행하지 않음',
  'the cluster has only {0} {0|primary|primaries}: if one fails, there is no majority left to elect a replacement':
    '클러스터의 프라이머리가 {0}개입니다. 하나가 다운되면 나머지가 과반수가 되지 못해 대신할 노드를 선출할 수 없습니다',
  'run at least three primaries on separate machines, each with a replica':
    '서로 다른 서버에 프라이머리 3개 이상, 저마다 복제본 하나',
  "after scaling from {0} to {1} pods and back, the sentinels still count the removed pods: a failover needs {2} of {3} votes, but without the primary's pod only {4} {4|remains|remain}":
    '파드를 {0}개에서 {1}개로 늘렸다가 되돌리면, 센티널은 없어진 센티널도 계속 셉니다. {3}개 중 {2}개가 투표해야 하는데 프라이머리의 파드가 없으면 {4}개만 남습니다',
  'after scaling down, send SENTINEL RESET to each sentinel in turn, 30 s apart':
    '파드를 줄인 뒤 센티널마다 SENTINEL RESET을 하나씩, 30초 간격으로 보내세요',
  '{0} is scaled to {1} pods and back with kubectl scale, then {2} loses power':
    'kubectl scale로 {0:을} 파드 {1}개로 늘렸다가 되돌린 뒤 {2}의 전원이 끊김',
  "the pods of {0} are not required to run on separate nodes: two can run on the primary's node, and if it fails, the remaining sentinels are not a majority":
    '{0}의 파드를 떼어 놓는 설정이 없습니다. 두 파드가 프라이머리의 노드에 있을 수 있고, 그 노드가 다운되면 남은 센티널은 과반수가 아닙니다',
  'the pods of {0} are not required to run on separate nodes: two can share a node, and if it fails, the remaining sentinels are not a majority':
    '{0}의 파드를 떼어 놓는 설정이 없습니다. 두 파드가 한 노드에 있을 수 있고, 그 노드가 다운되면 남은 센티널은 과반수가 아닙니다',
  'the node running {0} loses power': '{0}의 노드에 전원이 끊김',
  '{0} of {1} pods of {2} can be evicted at the same time: during a node drain, too few sentinels remain to elect a primary':
    '{2}의 파드 {1}개 중 {0}개가 한꺼번에 없어질 수 있습니다. 노드를 비우는 동안 남은 센티널이 너무 적어 프라이머리를 선출하지 못합니다',
  '{0} nodes are drained at the same time, and new pods cannot be scheduled for {1} s':
    '노드 {0}개를 한꺼번에 비우고, {1}초 동안 새 파드를 둘 곳이 없음',
  'a disruption budget with maxUnavailable {0}': '중단 예산: maxUnavailable {0}',
  'a separate node for each pod': '파드마다 노드 하나',
  'liveness probe failureThreshold {0}': '활성 프로브 연속 실패 {0}회',
  'the container is limited to {0} MB and maxmemory is not set: when the dataset reaches the limit, every node is OOM-killed, and killed again after it reloads the data':
    '컨테이너가 쓸 수 있는 메모리는 {0} MB인데 maxmemory가 설정되지 않았습니다. 데이터가 그만큼 커지면 모든 노드가 강제 종료되고, 데이터를 다시 읽어들이면 또 종료됩니다',
  'the container is limited to {0} MB and maxmemory is {1} MB: that leaves too little for buffers and copy-on-write after a fork, so the server is OOM-killed':
    '컨테이너가 쓸 수 있는 메모리는 {0} MB인데 maxmemory는 {1} MB입니다. 버퍼와 자식 프로세스가 복사하는 페이지가 들어갈 자리가 없어 서버가 강제 종료됩니다',
  'writes fill the available memory ({0} MB in this run)': '쓰기가 메모리를 가득 채움 (이 실행에서는 {0} MB)',
  'even reads fail for {0} s': '{0}초 동안 읽기에도 응답하지 않음',
  'writes are rejected, but reads continue': '쓰기는 거부되고 읽기는 계속됨',
  'the liveness probe kills a server that is unresponsive for {0} s: one slow command can trigger a failover':
    '활성 프로브가 {0}초 동안 멈춘 서버를 종료합니다. 느린 명령 하나로 프라이머리가 역할을 잃습니다',
  'the cluster has no replicas: if a primary fails, its slots are unavailable until it returns':
    '클러스터에 복제본이 없습니다. 다운된 프라이머리의 슬롯은 돌아올 때까지 쓸 수 없습니다',
  'give each primary a replica on another machine: --cluster-replicas 1':
    '프라이머리마다 다른 서버에 복제본 하나: --cluster-replicas 1',
  '{0} of {1} primaries are on machine {2}: if it fails, the remaining primaries are not a majority':
    '프라이머리 {1}개 중 {0}개가 서버 {2}에 있습니다. 이 서버가 다운되면 나머지는 과반수가 아닙니다',
  '{0} of {1} primaries are in {2}: if that zone fails, the remaining primaries are not a majority, and replicas cannot vote':
    '프라이머리 {1}개 중 {0}개가 {2}에 있습니다. 이 존의 전원이 끊기면 나머지는 과반수가 아니고, 복제본끼리는 서로를 선출할 수 없습니다',
  '{0} of the {1} writes from the {2} s before the fault were lost': '장애 전 {2}초 동안의 쓰기 {1,}건 중 {0,}건 유실',
  '{0}, and its replicas then copy that state': '{0}. 복제본들도 그 데이터를 그대로 복제합니다',
  'add two replicas, and three sentinels on separate machines': '복제본 2개와, 서로 다른 서버에 있는 센티널 3개',
  'an unauthenticated client sends {0} to {1}': '인증하지 않은 클라이언트가 {1}에 {0} 실행',
  "an unauthenticated client got the reply '{0}'": "인증하지 않은 클라이언트가 '{0}' 응답을 받음",
  'set requirepass and masterauth on every node': '모든 노드에 requirepass와 masterauth를 설정하세요',
  'set requirepass and masterauth on every node, and sentinel auth-pass on every sentinel':
    '모든 노드에 requirepass와 masterauth, 모든 센티널에 sentinel auth-pass',
  'failover-timeout is {0}: a failover that is waiting for one replica stays in progress that long; if the new primary fails in that time, the sentinels can end up telling two primaries to replicate from each other':
    'failover-timeout이 {0}입니다. 복제본 하나를 기다리는 페일오버가 그동안 끝나지 않습니다. 그사이 새 프라이머리가 다운되면 센티널들이 두 프라이머리에게 서로를 따르라고 할 수 있습니다',
  'writes continue': '쓰기가 계속됨',
  'writes fail until the fault is cleared': '장애를 없앨 때까지 쓰기 불가',
  'writes still fail after the fault is cleared': '장애를 없앤 뒤에도 쓰기 불가',
  'writes recover automatically after {0} s': '{0}초 뒤 쓰기가 저절로 복구됨',
  '{0}, {1} s of write downtime, {2} {2|write|writes} lost': '{0}, 쓰기 중단 {1}초, 쓰기 {2,}건 유실',
  'no failover': '페일오버 없음',
  '1 failover': '페일오버 1회',
  '{0} failovers': '페일오버 {0}회',
  'there is only one sentinel: if it is down, a failed primary is not replaced':
    '센티널이 하나입니다. 그 센티널이 없으면 과반수가 되지 않아 다운된 프라이머리가 교체되지 않습니다',
  'there are only two sentinels: if one is down, there is no majority and a failed primary is not replaced':
    '센티널이 둘입니다. 하나만 없어도 과반수가 되지 않아 다운된 프라이머리가 교체되지 않습니다',
  'quorum is {0} with {1} sentinels: {2} are enough to elect a leader, but not to mark the primary ODOWN':
    '센티널 {1}개에 쿼럼이 {0}입니다. {2}개면 리더를 뽑을 수 있는데도 프라이머리를 다운으로 판정하지 못합니다',
  'quorum is 1 with {0} sentinels: a single sentinel that loses contact with a healthy primary starts a failover':
    '센티널 {0}개에 쿼럼이 1입니다. 센티널 하나만 연결이 끊겨도 정상인 프라이머리의 페일오버가 시작됩니다',
  '{0} cannot reach {1}': '{0:과} {1} 사이의 연결 끊김',
  "{0} of {1} sentinels are on the primary's machine: if it fails, the remaining sentinels are not a majority":
    '센티널 {1}개 중 {0}개가 프라이머리와 같은 서버에 있습니다. 이 서버가 다운되면 나머지는 과반수가 아닙니다',
  'down-after-milliseconds is {0}: a {1} s pause, such as a slow command or a fork, triggers a failover of a healthy primary':
    'down-after-milliseconds가 {0}입니다. 정상인 프라이머리도 느린 명령이나 fork로 {1}초만 멈추면 역할을 잃습니다',
  '{0} is paused for {1} s': '{0:이} {1}초 동안 멈춤',
  'down-after-milliseconds is {0}: sentinels wait that long before they react to a failed primary':
    'down-after-milliseconds가 {0}입니다. 프라이머리가 다운되어도 그동안은 아무 일도 일어나지 않습니다',
  'every replica has replica-priority 0: none can be promoted, so a failed primary is not replaced':
    '모든 복제본의 replica-priority가 0입니다. 승격할 수 있는 복제본이 없어 다운된 프라이머리가 교체되지 않습니다',
  'quorum {0}': '쿼럼 {0}',
  '{0} sentinels, quorum {1}': '센티널 {0}개, 쿼럼 {1}',
  '{0} replicas': '복제본 {0}개',
  'restart policy unless-stopped': '재시작 정책 unless-stopped',
  'a volume for the data directory': '데이터 디렉터리에 볼륨 연결',
  'a password': '비밀번호 설정',
  'a different placement': '배치 변경',

  // Other command-line errors of `check`.
  "--html: the HTML report reruns each fault in the browser, where your application cannot run; use --show 'NODE/FAULT' --html FILE to export one run with it":
    "--html: HTML 보고서는 장애를 브라우저에서 다시 실행하므로 사용자 애플리케이션을 실행할 수 없습니다. --show 'NODE/FAULT' --html FILE로 애플리케이션을 포함한 실행 하나를 저장하세요",
  '--only: {0}': '--only: {0}',
  '{0}; its output: {1}': '{0}. 출력: {1}',
  '--fix: {0} already exists; move or delete it first': '--fix: {0:이} 이미 있습니다. 먼저 옮기세요',
  '--save: requires --show, because it saves a single run': '--save: 실행 하나를 저장하므로 --show와 함께 써야 합니다',
  '--fix: cannot be used with --no-findings': '--fix: 찾은 문제를 고치므로 --no-findings와 함께 쓸 수 없습니다',
  '{0}: no command from {1} succeeded, even with no faults injected':
    '{0}: 장애가 없는데도 {1}의 명령이 하나도 성공하지 못했습니다',
  '{0} acknowledged {0|write|writes} lost: {1}': 'OK로 응답한 쓰기 {0,}건 유실: {1}',
  '  without discarded writes': '  버려진 쓰기 제외',
  "--require: invalid or repeated requirement '{0}'; expected survives=1machine (the count is 1 or 2, the kind {1} or failure), rpo<=1s, lost<=0.1%, rto<=15s (in ms, s, m, h or d), or NAME<=0 for applications ({2}); quote the value, because a shell reads < as a redirection":
    "--require: '{0}'{:은} survives=1machine({1}, failure 중 하나에 1이나 2), rpo<=1s, lost<=0.1%, rto<=15s(단위는 ms, s, m, h, d), 애플리케이션의 NAME<=0({2}) 중 하나가 아니거나 두 번 나옵니다. 셸이 <를 리디렉션으로 읽으므로 따옴표로 감싸세요",
  '--require: {0}: cannot evaluate the requirements, because {1} is built from source and may be a sentinel; give it a known image, or pass --accept service':
    '--require: {0}: {1:은} 소스에서 빌드하고 센티널일 수 있어서 배포가 무엇을 견디는지 알 수 없습니다. 알려진 이미지를 지정하거나 --accept service를 쓰세요',
  '--fix: --budget ran out before a fix was ready; nothing was written':
    '--fix: --budget이 끝나기 전에 수정안을 준비하지 못해 아무것도 쓰지 않았습니다',
  '--fix: no fix was found for these files; nothing was written':
    '--fix: 이 파일들로 고칠 수 있는 문제가 없어서 파일을 쓰지 않았습니다',
  '--require: cannot be used with --upgrade-to, because it applies to faults':
    '--require는 장애를 대상으로 하므로 --upgrade-to와 함께 쓸 수 없습니다',
  'Single faults, {0} each': '장애 하나, 각각 {0}',
  'Pairs of faults, {0} each': '두 장애가 한꺼번에, 각각 {0}',
  '{0,} {0|fault|faults}': '장애 {0,}가지',
  fault: '장애',
  recovered: '복구',
  'data loss': '데이터 유실',
  'in sync': '동기화',
  'app: downtime': '앱 중단',
  'Each column shows its worst run. recovered: runs in which writes continued or recovered during the fault. downtime: time during which writes failed or were later discarded. in sync: time until all replicas are in sync again. seed: the seed of the worst run.':
    '각 열은 최악의 실행을 보여 줍니다. 복구: 쓰기가 계속되었거나 장애가 지속되는 동안 복구된 실행. 중단 시간: 끝까지 남는 쓰기를 할 수 없던 시간. 동기화: 모든 복제본이 다시 동기화될 때까지의 시간. 시드: 최악의 실행.',
  'available: no write got an error reply, and writes never failed for more than a second.':
    '가용: 오류 응답이 없고, 1초 넘게 실패한 쓰기도 없음.',
  'app: the downtime of the most affected instance, the percentage of its acknowledged writes that were lost in this run, and the commands that were executed twice because its client library retried them.':
    '앱: 가장 크게 영향받은 인스턴스의 중단 시간, 이 실행에서 유실된 쓰기의 비율, 라이브러리가 재시도해서 두 번 실행된 명령의 수.',
  'Findings (each reproduced in a run)': '문제점(모두 실행으로 확인됨)',
  'Fix: {0}. Result: {1}': '해결: {0}. 적용하면: {1}',
  'Attempted fix (not effective): {0}. Result: {1}': '시도: {0}. 적용하면: {1}. 이것으로는 해결되지 않음',
  'Fix: none verified for these files': '해결: 이 파일들로 확인된 방법이 없음',
  'Fix: none verified for these files. Suggestion: {0}': '해결: 이 파일들로 확인된 방법이 없음. 직접 적용: {0}',
  'Fixed: {0}': '고친 파일: {0}',
  'writes were rejected with {0}': '쓰기가 {0} 오류로 거부됨',
  '--finding: {0}': '--finding: {0}',
  '{0} {0|primary|primaries}': '프라이머리 {0}개',
  'a cluster of {0} {0|primary|primaries}': '클러스터 프라이머리 {0}개',
  '{0} {0|replica|replicas}': '복제본 {0}개',
  '{0} {0|sentinel|sentinels}': '센티널 {0}개',
  '{0} {0|proxy|proxies}': '프록시 {0}개',
  '{0} of data': '데이터 {0}',
  'Read {0}: {1}; {2}; {3}.': '읽은 내용({0}): {1}. {2}. {3}.',
  'not measured after {0}: {1}': '{0} 뒤에는 측정하지 못함: {1}',
  '{0}; not measured after {1}': '{0}. {1} 뒤에는 측정하지 못함',
  '{0}; beyond the table, everything ({1})': '{0}. 표에 없는 장애에서는 전부 유실({1})',
  '{0}; beyond the table, some writes ({1})': '{0}. 표에 없는 장애에서는 일부 쓰기 유실({1})',
  'Worst loss (declared a cache): {0}.': '최대 유실(캐시로 선언됨): {0}.',
  'Worst loss: {0}.': '최대 유실: {0}.',
  'all writes to the isolated primary': '고립된 프라이머리에 쓴 모든 것',
  '{0} of writes to the isolated primary': '고립된 프라이머리에 {0} 동안 쓴 것',
  '{0} of writes': '{0} 동안의 쓰기',
  '{0}, after {1}': '{1} 뒤 {0}',
  'as long as {0} lasts (over {1})': '{0} 장애가 이어지는 내내({1} 이상)',
  '{0}, for {1}': '{0}({1})',
  'Worst downtime: {0}.': '최대 중단: {0}.',
  'Change first: {0}.': '가장 먼저 바꿀 것: {0}.',
  'Not in your files, but after the fixes above: {0}': '현재 파일에는 없고, 위의 수정을 적용한 뒤에 생기는 문제: {0}',
  'INCOMPLETE, {0} of {1} faults {0|was|were} not run in full':
    '미완료, 장애 {1}가지 중 {0}가지를 끝까지 실행하지 못함',
  'not modelled: {0}': '모델링하지 않음: {0}',
  '--only selects {0} of {1} faults': '--only로 장애 {1}가지 중 {0}가지만 선택함',
  'undecided findings: {0}': '판정하지 못한 문제점: {0}',
  'Limits: {0}.': '한계: {0}.',
  '{0}, if a server takes {1} to start': '{0}(서버 시작에 {1} 걸릴 때)',
  'The check of {0} has no finding {1}.': '{0}의 검사 결과에는 {1} 문제점이 없습니다.',
  'Its findings: {0}': '발견한 문제점: {0}',
  'these findings are undecided, because time ran out or a run violated an invariant: {0}':
    '시간이 모자라거나 실행이 불변 조건을 위반해 판정하지 못한 문제점: {0}',
  '{0} is not met, as in the baseline': '기준선과 마찬가지로 {0} 미충족',
  '{0} is met': '{0} 충족',
  'no regression was found': '회귀를 찾지 못함',
  'no finding fails --fail-on {0}': '--fail-on {0}에 걸리는 문제점 없음',
  'see the fixes below': '아래의 수정을 참고',
  'no finding proposes a change; --fix looks for settings that meet the requirements':
    '변경을 제안하는 문제점이 없음. --fix는 요구 사항을 충족하는 설정을 찾습니다',
  'no finding proposes a change': '변경을 제안하는 문제점이 없음',
  'Run every single fault': '모든 단일 장애를 실행합니다',
  'Show the diff and rollout of one fix': '수정 하나의 diff와 배포 절차를 봅니다',
  '--finding: cannot be used with --no-findings': '--finding: --no-findings와 함께 쓸 수 없습니다',
  'Declare that the data can be rebuilt: its loss is shown, but raises no finding':
    '데이터를 다시 만들 수 있다고 선언합니다. 유실은 표시하되 문제점으로 삼지 않습니다',
  'Treat the data as irreplaceable, even if faultline.yaml sets cache':
    'faultline.yaml에 cache가 있어도 데이터를 다시 만들 수 없는 것으로 봅니다',
  'Show one finding with its evidence, diff and rollout, and the faults that its fix makes worse':
    '문제점 하나를 근거, diff, 배포 절차, 수정으로 나빠지는 장애와 함께 보여 줍니다',
  'Write a patch and fixed copies with the fixes that can be rolled out safely and the settings that --require needs, and compare the results':
    '안전하게 배포할 수 있는 수정과 --require에 필요한 설정을 담은 패치와 사본을 쓰고 결과를 비교합니다',
  'Print the full summary, all assumptions and every finding in detail; with --show, all tables of the run':
    '전체 요약, 모든 가정, 문제점의 세부 내용을 출력합니다. --show와 함께 쓰면 그 실행의 모든 표를 출력합니다',
  '{0} (cause not determined)': '{0}(원인을 알아내지 못함)',
  "{0}, if a deleted pod's address refuses connections": '{0}(삭제된 파드의 주소가 연결을 거부할 때)',
  "'{0}': only a restart, a replacement, a drain or an update has variants":
    "'{0}': 변형은 재시작, 교체, 드레인, 업데이트에만 지정할 수 있습니다",
  "@: a race; the worst run had that start time, or a deleted pod's address refused connections.":
    '@: 경합. 최악의 실행에서는 시작에 그만큼 걸렸거나 삭제된 파드의 주소가 연결을 거부했습니다.',
  '{0} and {1} more {1|file|files}': '{0} 외 파일 {1}개',
  '{0}, without {1}; to include it as docker compose does, add -f {2}':
    '{0}. {1:은} 읽지 않습니다. docker compose처럼 포함하려면 -f {2:을} 추가하세요',
  "{0} servers write the same data files, so they can overwrite each other's; in the simulation, each has its own. Give each a separate volume":
    '서버 {0}개가 같은 데이터 파일에 쓰므로 서로의 파일을 덮어쓸 수 있습니다. 시뮬레이션에서는 각자 자기 파일을 씁니다. 서버마다 별도의 볼륨을 주세요',
  '{0} exited': '{0} 종료됨',
  '{0} never got in sync': '{0} 동기화되지 않음',
  'AOF is off, so after a crash the primary restarts from its last snapshot, if it has one':
    'AOF가 꺼져 있어, 크래시 후 프라이머리는 마지막 스냅샷이 있으면 그 상태로 재시작합니다',
  'AOF and snapshots are off, so after a crash the primary restarts empty':
    'AOF와 스냅샷이 꺼져 있어, 크래시 후 프라이머리는 빈 상태로 재시작합니다',
  'the data directory is not on a lasting volume': '데이터 디렉터리가 영구 볼륨에 있지 않습니다',
  'the data directory {0} is not on a lasting volume': '데이터 디렉터리 {0:이} 영구 볼륨에 있지 않습니다',
  'Redis writes to {0}, not to the volume on {1}': 'Redis가 {1}의 볼륨이 아니라 {0}에 씁니다',
  '{0}, so if all pods are lost together, so is the dataset': '{0}. 파드를 한꺼번에 모두 잃으면 데이터도 사라집니다',
  '{0}, so a new container starts empty': '{0}. 새 컨테이너는 빈 상태로 시작합니다',
  'a primary that is cut off keeps accepting writes, which are all lost':
    '단절된 프라이머리가 계속 쓰기를 받고, 그 쓰기는 모두 유실됩니다',
  'min-replicas-to-write {0} needs every replica, so writes stop whenever any data node is down':
    'min-replicas-to-write {0}에는 모든 복제본이 필요해, 데이터 노드가 하나만 다운되어도 쓰기가 멈춥니다',
  'run {0} replicas': '복제본 {0}개 운영',
  'there is only one server, so nothing can take over if it fails':
    '서버가 하나뿐이어서 장애 시 이어받을 서버가 없습니다',
  'there is no restart policy, so nothing starts after a reboot':
    '재시작 정책이 없어 재부팅 후 아무것도 시작되지 않습니다',
  'there is no restart policy, so a server that exits stays down':
    '재시작 정책이 없어 종료된 서버는 다운된 채로 남습니다',
  'unless a supervisor restarts it, a server that exits stays down':
    '슈퍼바이저가 재시작하지 않으면 종료된 서버는 다운된 채로 남습니다',
  'port {0} is published beyond this host without a password':
    '포트 {0:이} 비밀번호 없이 호스트 밖으로 공개되어 있습니다',
  'without a password, anyone who reaches the port can read or delete all':
    '비밀번호가 없어, 포트에 닿는 누구나 모든 데이터를 읽거나 지울 수 있습니다',
  'all {0} pods can run only on {1}, so its loss ends the service':
    '파드 {0}개가 모두 {1}에서만 실행될 수 있어, 그 노드를 잃으면 서비스가 중단됩니다',
  'remove the nodeSelector, nodeName or affinity that names {0}, and require a separate node for each pod':
    '{0:을} 지정하는 nodeSelector, nodeName, affinity를 없애고 파드마다 다른 노드를 요구',
  'there are no sentinels, so nothing promotes a replica if the primary fails':
    '센티널이 없어 프라이머리에 장애가 나도 복제본이 승격되지 않습니다',
  '{0} was not read, although docker compose reads it; add it with -f':
    '{0:은} docker compose가 읽는 파일이지만 읽지 않았습니다. -f로 추가하세요',
  'subfolders are not searched, which leaves out {0}; pass the files of your deployment by name':
    '하위 폴더는 검색하지 않아 {0:이} 빠졌습니다. 배포 파일을 이름으로 지정하세요',
  'other files in subfolders were not checked: {0}': '검사하지 않은 하위 폴더의 파일: {0}',
  'assuming that nothing restarts a server that exits; if systemd or another supervisor does, add --supervised':
    '종료된 서버를 아무것도 재시작하지 않는다고 가정합니다. systemd 같은 슈퍼바이저가 재시작한다면 --supervised를 추가하세요',
  'No fault was run.': '실행한 장애가 없습니다.',
  'Time ran out, so the worst loss and downtime are not known.':
    '시간이 모자라 최악의 유실과 중단 시간은 알 수 없습니다.',
  'writes fail {0}': '{0} 쓰기 실패',
  'the requests of {0} fail {1}': '{1} {0}의 요청 실패',
  '{0}, then resume by themselves': '{0}, 이후 자동 재개',
  'writes are lost': '쓰기 유실',
  '{0}, assuming that nothing restarts it': '{0}(아무것도 재시작하지 않는다고 가정)',
  'If {0}, {1}': '{0}: {1}',
  'In these runs of the selected faults': '선택한 장애의 이번 실행에서',
  'the downtime is at most {0}': '중단 시간은 최대 {0}',
  'no data is lost': '데이터 유실 없음',
  'some writes are lost': '일부 쓰기 유실',
  'at most {0} of writes are lost': '최대 {0} 분량의 쓰기 유실',
  '{0}, {1}, and {2}.': '{0} {1}, {2}.',
  'PASSED: {0}. {1}': '통과: {0}. {1}',
  'FAILED: {0}. {1}': '실패: {0}. {1}',
  'no sentinel': '센티널 없음',
  '{0}, simulated as {1}': '{0}({1:으로} 시뮬레이션)',
  'not known, because time ran out before {0}': '알 수 없음({0} 전에 시간이 다 됨)',
  'so far {0}': '지금까지 {0}',
  'none in the selected faults': '선택한 장애에서는 없음',
  '{0}, after {1}, assuming that nothing restarts it': '{1} 후 {0}(아무것도 재시작하지 않는다고 가정)',
  'There is no first change to recommend, but a finding has a fix.':
    '먼저 권할 변경은 없지만, 수정안이 있는 발견 사항이 있습니다.',
  'No finding proposes a change.': '변경을 제안하는 발견 사항이 없습니다.',
  'Nothing to change, unless Redis must keep serving while this one server is down.':
    '이 서버 한 대가 다운된 동안에도 서비스해야 하는 것이 아니라면 바꿀 것이 없습니다.',
  'Nothing to change.': '바꿀 것이 없습니다.',
  'Change first: {0} [{1}], but {2}.': '먼저 바꿀 것: {0} [{1}]. 대가: {2}.',
  'Change first: {0} [{1}].': '먼저 바꿀 것: {0} [{1}].',
  'Change first: {0} [{1}], which was not simulated.': '먼저 바꿀 것: {0} [{1}] (시뮬레이션하지 않음).',
  '{0} It helps if {1}.': '{0} {1} 도움이 됩니다.',
  '{0} minutes': '{0}분',
  crashes: '크래시될 때',
  'crashes and is back within {0}': '크래시되고 {0} 안에 돌아올 때',
  'is replaced (as in an update)': '업데이트 등으로 교체될 때',
  'is updated': '업데이트될 때',
  'loses power': '전원을 잃을 때',
  hangs: '멈출 때',
  'loses power while replicas lag': '복제가 뒤처진 채 전원을 잃을 때',
  'is cut off': '단절될 때',
  'is cut off with some clients': '일부 클라이언트와 함께 단절될 때',
  'the link between {0} and {1}': '{0:과} {1} 사이의 연결',
  'is cut': '끊길 때',
  'the Docker host': 'Docker 호스트',
  '{0} while {1}': '{0}, 동시에 {1}',
  'while that lasts': '장애가 이어지는 동안',
  'for {0}': '{0} 동안',
  'until someone steps in': '운영자가 개입할 때까지',
  'to the end of the run': '실행이 끝날 때까지',
  'the last {0}': '마지막 {0}',
  'all that they write': '그들의 쓰기 전부',
  '{0} of their writes': '그들의 쓰기 {0} 분량',
  'all since a snapshot': '스냅샷 이후 전부',
  'evicted keys': '축출된 키',
  'scattered writes': '흩어진 쓰기',
  'A WHOLE SHARD': '샤드 전체',
  EVERYTHING: '전부',
  'all data is lost': '모든 데이터 유실',
  'all data of its shard is lost': '그 샤드의 모든 데이터 유실',
  '{0} of writes are lost': '{0} 분량의 쓰기 유실',
  'all their writes are lost': '그 클라이언트의 쓰기 전부 유실',
  '{0} of their writes are lost': '그 클라이언트의 쓰기 {0} 분량 유실',
  'you lose {0}': '유실: {0}',
  'while that lasts: writes recovered by themselves, but only after the fault had ended.':
    '장애 동안: 쓰기가 자동으로 복구되었지만 장애가 끝난 뒤였습니다.',
  'The fix for {0} is rejected, because {1}': '{0}의 수정은 기각됨: {1}',
  '(advisory)': '(참고)',
  'fix: {0}': '수정: {0}',
  'suggestion: {0}': '제안: {0}',
  'all of these fixes': '위의 모든 수정',
  'CAUTION for {0}: {1}': '주의({0}): {1}',
  '--verbose has {0} more {0|note|notes} on what is assumed or not modelled':
    '가정하거나 모델링하지 않은 것 {0}건이 --verbose에 더 있습니다',
  'The exit status is 0, since neither --require nor --fail-on was given.':
    '--require와 --fail-on이 없으므로 종료 코드는 0입니다.',
  'Diff and rollout:': '변경 내용과 롤아웃:',
  'Worst run:': '최악의 실행:',
  'data lost': '유실 데이터',
  'writes fail': '쓰기 실패',
  'If two faults come together...': '장애 둘이 겹쳐...',
  'If {0}...': '{0:이}...',
  'If {0}, or one of {1} like it...': '{0} 또는 같은 역할의 {1}개 중 하나가...',
  'with unlucky timing': '타이밍이 나쁠 때',
  'depends on the assumed speeds': '가정한 속도에 따라 다름',
  'none so far': '지금까지 없음',
  '{0} {0|fault|faults} in {1} {1|run|runs}.': '장애 {0}가지, 실행 {1}회.',
  '--verbose shows {0} more that do harm.': '피해가 있는 {0}가지가 --verbose에 더 있습니다.',
  'no deployment found in {0}, and subfolders are not searched; specify files such as {1}':
    '{0}에 배포가 없고 하위 폴더는 검색하지 않습니다. {1} 같은 파일을 지정하세요',
  'note: {0}': '참고: {0}',
  'The finding {0} shows a longer outage.': '더 긴 중단을 {0:이} 보여 줍니다.',
  'In these runs of each fault': '모든 장애의 이번 실행에서',
  'This may be wrong, since a part of the files is not modelled.': '파일의 일부가 모델링되지 않아 틀릴 수 있습니다.',
  'Whether the application recovers from {0} could not be measured.':
    '{0}에서 애플리케이션이 복구되는지는 측정하지 못했습니다.',
  'The downtime of {0} could not be measured.': '{0}의 중단 시간은 측정하지 못했습니다.',
  'Whether {0} loses data could not be measured.': '{0}의 데이터 유실 여부는 측정하지 못했습니다.',
  'The finding {0} shows how a whole dataset is lost.': '데이터 전체가 유실되는 경우를 {0:이} 보여 줍니다.',
  '{0} Read its rollout before you deploy it.': '{0} 배포 전에 롤아웃 절차를 읽으세요.',
  'is drained': '드레인될 때',
  'the set of pods {0}': '파드 집합 {0}',
  'the writes since the last snapshot are lost (up to {0} at the simulated rate)':
    '마지막 스냅샷 이후의 쓰기 유실(시뮬레이션한 속도에서 최대 {0})',
  'tried: {0}': '시도: {0}',
  '{0} It was not seen to help if {1}.': '{0} {1}는 효과가 확인되지 않았습니다.',
  'while {0} is stopped, a DNS server that takes {1} to deny its name blocks the failover':
    '{0:이} 정지된 동안 DNS 서버가 그 이름을 거부하는 데 {1:이} 걸리면 페일오버가 막힙니다',
  'all fixes but {0}': '{0} 외의 모든 수정',
  'all of them': '모든 장애',
  'the other {0}': '나머지 {0}가지',
  'Writes survive {0}.': '{0}에서 쓰기는 무사합니다.',
};
