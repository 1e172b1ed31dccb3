/** Korean for messages that were removed from the source, but still occur in older saved runs and check reports. */
export const retiredKorean: Readonly<Record<string, string>> = {
  'The application depends on something other than clocks, timers, randomness and connections. Thread pools and garbage collection are the usual causes.':
    '시계, 타이머, 난수, 연결 말고 다른 것에 좌우되는 부분이 있습니다. 흔한 원인은 스레드 풀과 가비지 컬렉션입니다.',
  '{0}: has {1} primaries that know nothing of each other; this run is of {2}. Give {3} in a file of its own':
    '{0}: 서로 모르는 프라이머리가 {1}개 있습니다. 이 실행은 {2}만 다룹니다. {3:은} 따로 파일로 주세요',
  '{0}: has {1} primaries that know nothing of each other; this run is of {2}. Give {3} in a file of their own':
    '{0}: 서로 모르는 프라이머리가 {1}개 있습니다. 이 실행은 {2}만 다룹니다. {3:은} 저마다 따로 파일로 주세요',
  '{0}: contains {1} independent primaries; this run covers {2}. Put {3} in a separate file':
    '{0}: 서로 모르는 프라이머리가 {1}개 있습니다. 이 실행은 {2}만 다룹니다. {3:은} 따로 파일로 주세요',
  '{0}: contains {1} independent primaries; this run covers {2}. Put {3} in separate files':
    '{0}: 서로 모르는 프라이머리가 {1}개 있습니다. 이 실행은 {2}만 다룹니다. {3:은} 저마다 따로 파일로 주세요',
  'After the selected faults': '선택한 장애에서',
  'After each fault of the table': '표의 모든 장애에서',
  'the writes of {0} fail {1}': '{1} {0}의 쓰기 실패',
  'is {0}, but only {1} sentinels monitor {2}: the quorum can never be reached':
    '{0}인데 {2:을} 감시하는 센티널은 {1}개라서, 다운에 결코 동의할 수 없습니다',
  'is {0}, but only 1 sentinel monitors {1}: the quorum can never be reached':
    '{0}인데 {1:을} 감시하는 센티널은 1개라서, 다운에 결코 동의할 수 없습니다',
  'move the servers as the diff shows': 'diff대로 서버 이동',
  'sentinels no longer enter TILT mode, but another problem still prevents recovery':
    '센티널이 더는 TILT 모드에 들어가지 않지만, 다른 문제 때문에 여전히 복구되지 않음',
  '{0}, then {1}': '{0} 후 {1}',
  'cannot be set in these files': '이 파일에서는 설정할 수 없음',
  '{0} The second change alone is rejected, because {1}.': '{0} 두 번째 변경만으로는 기각: {1}.',
  'sentinels have no restart policy, so they do not start after a reboot':
    '센티널에 재시작 정책이 없어 재부팅 후 시작되지 않습니다',
  'add a second replica': '두 번째 복제본 추가',
  'arithmetic with parentheses is not supported': '괄호가 있는 계산은 지원하지 않습니다',
  'each container is taken to be a machine of its own, in one zone; labels faultline.machine and faultline.zone, or check --place, say otherwise':
    '컨테이너마다 다른 서버에 있고 존은 하나라고 가정합니다. faultline.machine, faultline.zone 레이블이나 check --place로 바꿀 수 있습니다',
  'is not modelled: simulated clients query the sentinels and connect directly to Redis':
    '모델에 없습니다. 여기서 클라이언트는 센티널에 묻고 Redis에 바로 연결합니다',
  'is not modelled: clients here ask the sentinels, and nobody stands between them and Redis':
    '모델에 없습니다. 여기서 클라이언트는 센티널에 묻고 Redis에 바로 연결합니다',
  'not modelled in {0}: {1}': '{0}에서 모델링되지 않은 것: {1}',
  'of {0} is not modelled: {1}': '{0}에서 모델링되지 않은 것: {1}',
  'additional data types, and changes to eviction and I/O threads': '새 데이터 타입, 달라진 축출 방식과 I/O 스레드',
  'further data types, and other eviction and I/O threads': '새 데이터 타입, 달라진 축출 방식과 I/O 스레드',
  'replicated slot migration state, and changes to I/O threads': '복제본이 참여하는 슬롯 이동, 달라진 I/O 스레드',
  'slot moves that replicas take part in, and other I/O threads': '복제본이 참여하는 슬롯 이동, 달라진 I/O 스레드',
  'vector sets and arrays, atomic slot migration, and changes to eviction and I/O threads':
    '벡터 집합과 배열, 원자적 슬롯 마이그레이션, 달라진 축출 방식과 I/O 스레드',
  'vector sets and arrays, atomic slot migration, and other eviction and I/O threads':
    '벡터 집합과 배열, 원자적 슬롯 마이그레이션, 달라진 축출 방식과 I/O 스레드',
  'atomic slot migration, multiple databases in a cluster, and changes to I/O threads':
    '원자적 슬롯 마이그레이션, 클러스터의 여러 데이터베이스, 달라진 I/O 스레드',
  'atomic slot migration, several databases in a cluster, and other I/O threads':
    '원자적 슬롯 마이그레이션, 클러스터의 여러 데이터베이스, 달라진 I/O 스레드',
  'redis-ha checks every minute that each Redis server and the sentinels report the same primary, and restarts the server if not: this is not modelled':
    'redis-ha는 Redis와 센티널이 같은 프라이머리를 가리키는지 1분마다 확인해서 다르면 다시 시작합니다. 이것은 모델에 없습니다',
  'redis-ha looks each minute whether a Redis and the sentinels name the same primary, and starts it anew if not: that is not modelled':
    'redis-ha는 Redis와 센티널이 같은 프라이머리를 가리키는지 1분마다 확인해서 다르면 다시 시작합니다. 이것은 모델에 없습니다',
  'check its manifests instead: helm template RELEASE CHART -f VALUES | npx faultline check -':
    '렌더링한 매니페스트를 검사하세요: helm template RELEASE CHART -f VALUES | npx --no -- faultline check -',
  '{0} of {1} acknowledged writes lost ({2})': 'OK로 응답한 쓰기 {1,}건 중 {0,}건 유실({2})',
  "OT-CONTAINER-KIT's redis-operator re-adds nodes that the cluster has lost: this is not modelled":
    'OT-CONTAINER-KIT의 redis-operator는 클러스터가 잃은 노드를 다시 합류시킵니다. 이것은 모델에 없습니다',
  'the redis-operator of OT-CONTAINER-KIT joins nodes anew that the cluster has lost: that is not modelled':
    'OT-CONTAINER-KIT의 redis-operator는 클러스터가 잃은 노드를 다시 합류시킵니다. 이것은 모델에 없습니다',
  "spotahome's redis-operator reconciles every 30 s and promotes the oldest pod when the sentinels cannot elect a primary: this is not modelled, nor is the failover that it triggers before a pod terminates":
    'spotahome의 redis-operator는 30초마다 살펴보고 센티널이 정하지 못하면 가장 오래된 파드를 프라이머리로 만듭니다. 이것과 파드 종료 전의 페일오버 명령은 모델에 없습니다',
  'the redis-operator of spotahome looks every 30 s, and makes the oldest pod the primary where the sentinels cannot: that is not modelled, nor is its order to fail over before a pod ends':
    'spotahome의 redis-operator는 30초마다 살펴보고 센티널이 정하지 못하면 가장 오래된 파드를 프라이머리로 만듭니다. 이것과 파드 종료 전의 페일오버 명령은 모델에 없습니다',
  "OT-CONTAINER-KIT's redis-operator reconciles every 30 s, reattaches nodes that have lost their primary, and resets the sentinels when pods change: this is not modelled":
    'OT-CONTAINER-KIT의 redis-operator는 30초마다 살펴보고 프라이머리를 잃은 노드를 다시 연결하며 파드가 바뀌면 센티널을 재설정합니다. 이것은 모델에 없습니다',
  'the redis-operator of OT-CONTAINER-KIT looks every 30 s, links nodes that have lost their primary, and resets the sentinels when pods change: that is not modelled':
    'OT-CONTAINER-KIT의 redis-operator는 30초마다 살펴보고 프라이머리를 잃은 노드를 다시 연결하며 파드가 바뀌면 센티널을 재설정합니다. 이것은 모델에 없습니다',
  'the container of {0} is replaced': '{0}의 컨테이너 교체',
  'Run docker compose up -d.': 'docker compose up -d를 실행하세요.',
  'Run helm upgrade.': 'helm upgrade를 실행하세요.',
  'Run kubectl apply, then kubectl rollout restart for the pods that it did not replace.':
    'kubectl apply를 실행한 뒤, 교체되지 않은 파드에는 kubectl rollout restart를 실행하세요.',
  'Restart {0}.': '{0:을} 다시 시작하세요.',
  'Run CONFIG SET appendonly yes on every data node. Wait until INFO persistence shows aof_enabled:1, aof_rewrite_in_progress:0, aof_rewrite_scheduled:0 and aof_last_bgrewrite_status:ok.':
    '모든 데이터 노드에서 CONFIG SET appendonly yes를 실행하세요. INFO persistence에 aof_enabled:1, aof_rewrite_in_progress:0, aof_rewrite_scheduled:0, aof_last_bgrewrite_status:ok가 나올 때까지 기다리세요.',
  'Run SENTINEL SET {0} {1} on every sentinel: each keeps its own copy of the configuration.':
    '모든 센티널에서 SENTINEL SET {0} {1} 명령을 실행하세요. 센티널마다 설정 사본을 따로 보관합니다.',
  'Run docker compose up -d --no-deps {0}.': 'docker compose up -d --no-deps {0} 명령을 실행하세요.',
  'Wait until SENTINEL CKQUORUM {0} succeeds.': 'SENTINEL CKQUORUM {0} 명령이 성공할 때까지 기다리세요.',
  'Run CLIENT PAUSE {0} WRITE on {1}, then SENTINEL FAILOVER {2} on a sentinel. Wait until the other replicas follow the new primary.':
    '{1}에서 CLIENT PAUSE {0} WRITE를 실행한 뒤 센티널에서 SENTINEL FAILOVER {2} 명령을 실행하세요. 다른 복제본이 새 프라이머리를 복제할 때까지 기다리세요.',
  'It rejoins as a replica.': '이 노드는 복제본으로 돌아옵니다.',
  'Run kubectl apply.': 'kubectl apply를 실행하세요.',
  'the time ran out before these findings were decided: {0}': '시간이 모자라 판정하지 못한 문제점: {0}',
  'Run CONFIG SET {0} {1} on every data node.': '모든 데이터 노드에서 다음을 실행하세요: CONFIG SET {0} {1}',
  'Stop the clients and copy the data out of the servers. Apply the change, and restore the data before the clients start.':
    '클라이언트를 중지하고 서버의 데이터를 복사해 두세요. 변경을 적용하고, 클라이언트를 시작하기 전에 데이터를 복원하세요.',
  'The setting lasts until a server restarts. Deploying the changed files is not known to be safe: without these steps, {0}.':
    '이 설정은 서버가 다시 시작할 때까지만 유지됩니다. 바뀐 파일의 배포가 안전한지는 알 수 없습니다. 이 단계 없이 배포한 결과: {0}.',
  'A primary that is unresponsive for {0} s is replaced, and none sooner.':
    '프라이머리는 {0}초 동안 응답하지 않으면 교체되고, 그보다 일찍 교체되지는 않습니다.',
  'AOF is off and a restart policy is set: the primary restarts from its last snapshot, which may be stale or missing':
    'AOF가 없는데 재시작 정책이 있습니다. 프라이머리가 오래됐거나 없을 수도 있는 마지막 스냅샷으로 돌아옵니다',
  'no append-only file and a restart policy: the primary comes back with its last snapshot, which may be old, or none':
    'AOF가 없는데 재시작 정책이 있습니다. 프라이머리가 오래됐거나 없을 수도 있는 마지막 스냅샷으로 돌아옵니다',
  'AOF is off and a restart policy is set: the primary restarts with no data':
    'AOF가 없는데 재시작 정책이 있습니다. 프라이머리가 빈 채로 돌아옵니다',
  'no append-only file and a restart policy: the primary comes back empty':
    'AOF가 없는데 재시작 정책이 있습니다. 프라이머리가 빈 채로 돌아옵니다',
  'the data directory is not on a volume: replacing the container, for example in an update, deletes its data':
    '데이터 디렉터리가 볼륨에 없습니다. 업데이트처럼 컨테이너를 교체하면 빈 채로 돌아옵니다',
  'the data directory is on no volume: what replaces the container, such as an update, brings it back empty':
    '데이터 디렉터리가 볼륨에 없습니다. 업데이트처럼 컨테이너를 교체하면 빈 채로 돌아옵니다',
  'min-replicas-to-write is not set: a primary that is partitioned together with some clients keeps accepting their writes, and all of those writes are lost':
    'min-replicas-to-write가 설정되지 않았습니다. 일부 클라이언트와 함께 고립된 프라이머리가 계속 쓰기를 받고, 그 쓰기는 모두 유실됩니다',
  'min-replicas-to-write is not set: a primary that is cut off with some clients accepts their writes, and all of them are lost':
    'min-replicas-to-write가 설정되지 않았습니다. 일부 클라이언트와 함께 고립된 프라이머리가 계속 쓰기를 받고, 그 쓰기는 모두 유실됩니다',
  'min-replicas-to-write is {0} with {1} {1|replica|replicas}: losing one replica blocks all writes':
    '복제본이 {1}개인데 min-replicas-to-write가 {0}입니다. 복제본이 하나만 줄어도 쓸 수 없습니다',
  'min-replicas-to-write {0} with {1} replicas: one replica less, and nothing can be written':
    '복제본이 {1}개인데 min-replicas-to-write가 {0}입니다. 복제본이 하나만 줄어도 쓸 수 없습니다',
  'there is a single node with no replicas: nothing can take over if it fails':
    '복제본 없이 노드가 하나입니다. 다운되면 대신할 노드가 없습니다',
  'one node without replicas: nothing takes its place':
    '복제본 없이 노드가 하나입니다. 다운되면 대신할 노드가 없습니다',
  'there is no restart policy and no automatic failover: a server that exits stays down until it is restarted manually':
    '재시작 정책도, 복제본을 승격할 센티널도 없습니다. 종료된 노드는 누가 다시 시작할 때까지 그대로입니다',
  'no restart policy, and nobody to promote a replica: a server that ends stays ended until somebody starts it':
    '재시작 정책도, 복제본을 승격할 센티널도 없습니다. 종료된 노드는 누가 다시 시작할 때까지 그대로입니다',
  'no password is set: anyone who can reach the port can read, change or delete all data and reconfigure the server':
    '비밀번호가 없습니다. 포트에 접속할 수 있으면 누구나 모든 데이터를 읽고, 바꾸고, 지우고, 서버 설정까지 바꿀 수 있습니다',
  'no password: whoever reaches the port may read, change and delete everything, and reconfigure the server':
    '비밀번호가 없습니다. 포트에 접속할 수 있으면 누구나 모든 데이터를 읽고, 바꾸고, 지우고, 서버 설정까지 바꿀 수 있습니다',
  'there are replicas but no sentinels: if the primary fails, a replica must be promoted manually':
    '복제본은 있지만 센티널이 없습니다. 프라이머리가 다운되면 사람이 직접 승격할 때까지 그대로입니다',
  'replicas without sentinels: after the primary has died nothing is promoted until somebody does it by hand':
    '복제본은 있지만 센티널이 없습니다. 프라이머리가 다운되면 사람이 직접 승격할 때까지 그대로입니다',
  '{0} {0|loses|lose} data': '데이터 유실 {0}가지',
  '{0} {0|needs|need} manual recovery ({1} of both kinds)': '수동 복구 필요 {0}가지({1}가지는 양쪽 모두)',
  '{0} {0|needs|need} manual recovery': '수동 복구 필요 {0}가지',
  '{0} {0|was|were} not measured': '측정하지 못함 {0}가지',
  'none needs manual recovery': '수동 복구가 필요한 것 없음',
  'none loses data or needs manual recovery': '데이터가 유실되거나 수동 복구가 필요한 것 없음',
  '{0} {0|fault|faults} ({1} {1|run|runs})': '장애 {0}가지(실행 {1}회)',
  'no fault was run': '실행한 장애가 없음',
  'of {0}, {1}': '{0} 중 {1}',
  'Verdict: {0}.': '판정: {0}.',
  'PASSED: {0}; {1}.': '통과: {0}. {1}.',
  'FAILED: {0}; {1}.': '실패: {0}. {1}.',
  'permanent, after {0}': '{0} 뒤 복구되지 않음',
  '{0} ({1}; no fix was verified, and deploying one untested can lose data)':
    '{0}({1}, 검증된 수정 없음. 시험하지 않고 배포하면 데이터가 유실될 수 있음)',
  '{0}, but do not deploy it directly ({1})': '{0}. 단, 바로 배포하지 마세요({1})',
  'the data directory is not on a volume that outlives its pod: if all pods are lost together, so is the dataset':
    '데이터 디렉터리가 파드보다 오래 남는 볼륨에 있지 않습니다: 모든 파드가 한꺼번에 사라지면 데이터도 모두 사라집니다',
  'Run {0}, with what helm list shows for your release: another version changes more.':
    'helm list에 나오는 릴리스의 값을 넣어 {0} 명령을 실행하세요. 버전이 다르면 더 많은 것이 바뀝니다.',
  "is empty, so the chart generates a random password; using '{0}' as a placeholder":
    "비어 있어서 차트가 무작위로 정합니다. 여기서는 비밀번호를 '{0}'{:으로} 대신합니다",
  "is empty: the chart draws one; '{0}' stands for the password":
    "비어 있어서 차트가 무작위로 정합니다. 여기서는 비밀번호를 '{0}'{:으로} 대신합니다",
  "cannot be read; using '{0}' as a placeholder password": "여기서는 읽을 수 없어서 비밀번호를 '{0}'{:으로} 대신합니다",
  "cannot be read here; '{0}' stands for the password": "여기서는 읽을 수 없어서 비밀번호를 '{0}'{:으로} 대신합니다",
  "Secret {0} is not in these files; using '{1}' as a placeholder for its value":
    "Secret {0:이} 이 파일들에 없습니다. 그 값 대신 '{1}'{:을} 씁니다",
  "Secret {0} is not in these files; '{1}' stands for what it has":
    "Secret {0:이} 이 파일들에 없습니다. 그 값 대신 '{1}'{:을} 씁니다",
  '{0}: nothing keeps the pods of {1} apart, so two may share a node and lose power together; assuming one node per pod (use check --place to test a shared node)':
    '{0}: {1}의 파드를 떼어 놓는 규칙이 없어 둘이 한 노드에서 함께 전원을 잃을 수 있습니다. 노드를 하나씩 쓴다고 보며, 다른 경우는 check --place로 볼 수 있습니다',
  '{0}: nothing keeps the pods of {1} apart: two may share a node and lose power together; taken to have one each, and check --place shows the other case':
    '{0}: {1}의 파드를 떼어 놓는 규칙이 없어 둘이 한 노드에서 함께 전원을 잃을 수 있습니다. 노드를 하나씩 쓴다고 보며, 다른 경우는 check --place로 볼 수 있습니다',
  '{0}: only prefers a separate node for each pod of {1}: if nodes are scarce, two share one and lose power together; assuming one node per pod (use check --place to test a shared node)':
    '{0}: {1}의 파드마다 노드를 따로 쓰는 것은 선호일 뿐이라, 노드가 적으면 둘이 한 노드에서 함께 전원을 잃습니다. 노드를 하나씩 쓴다고 보며, 다른 경우는 check --place로 볼 수 있습니다',
  '{0}: only prefers a node for each pod of {1}: where nodes are few, two share one and lose power together; taken to have one each, and check --place shows the other case':
    '{0}: {1}의 파드마다 노드를 따로 쓰는 것은 선호일 뿐이라, 노드가 적으면 둘이 한 노드에서 함께 전원을 잃습니다. 노드를 하나씩 쓴다고 보며, 다른 경우는 check --place로 볼 수 있습니다',
  'Verdict so far: {0}.': '현재까지의 판정: {0}.',
  "sentinels look up {0}, a name that Docker drops while its container is stopped: if the host's DNS takes {1} to deny it, they stay in TILT mode and do not fail over":
    '센티널이 조회하는 이름({0})은 컨테이너가 멈추면 Docker가 지움: 호스트의 DNS가 없는 이름이라고 답하는 데 {1} 걸리면 센티널은 TILT 모드에 머물고 페일오버하지 않음',
};
