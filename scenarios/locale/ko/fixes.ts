/**
 * Korean translations of the configuration fixes that `check` suggests, their drawbacks, and the steps to deploy them.
 */
export const fixesKorean: Readonly<Record<string, string>> = {
  'run the servers under a supervisor, such as systemd with Restart=always':
    'systemd의 Restart=always처럼 서버를 다시 시작해 주는 관리자 아래에서 실행하세요',
  '{0} has no masterauth: after a failover it cannot log in to the new primary, so it never rejoins as a replica':
    '{0}에 masterauth가 없습니다: 페일오버 후 새 프라이머리에 로그인하지 못해 복제본으로 돌아오지 못합니다',
  '{0} never gets back in sync': '{0:이} 다시 동기화되지 않음',
  '{0} rejoins as a replica': '{0:이} 복제본으로 돌아옴',
  'Rollout: not simulated, so deploying this fix may lose data.':
    '배포: 시뮬레이션하지 않았으므로 이 수정을 배포하면 데이터가 유실될 수 있습니다.',
  'Included, because the fix would otherwise cause {0}: {1}': '이 수정이 일으킬 {0}도 함께 고침: {1}',
  'This fix brings up {0}: {1}': '이 수정으로 생기는 문제 {0}: {1}',
  '{0}. Suggestion: {1}': '{0}. 제안: {1}',
  'Check that used_memory in INFO memory is below {0} on every data node. If it is not, raise both limits instead: the server would evict keys or reject writes at once.':
    '모든 데이터 노드에서 INFO memory의 used_memory가 {0} 미만인지 확인하세요. 그렇지 않으면 두 한도를 모두 올리세요: 서버가 곧바로 키를 축출하거나 쓰기를 거부합니다.',
  'Restore with commands, such as RESTORE or MIGRATE: a server that starts with appendonly yes ignores dump.rdb.':
    'RESTORE나 MIGRATE 같은 명령으로 복원하세요: appendonly yes로 시작한 서버는 dump.rdb를 무시합니다.',
  'First deploy the fixes for {0} alone: run --fix without --migrate, and follow its steps. Deployed together with this patch, they may lose data.':
    '먼저 {0}의 수정만 배포하세요: --migrate 없이 --fix를 실행하고 그 단계를 따르세요. 이 패치와 함께 배포하면 데이터가 유실될 수 있습니다.',
  'DO NOT DEPLOY THIS CHANGE DIRECTLY. Check the earlier files, and follow the rollout steps of these findings':
    '이 변경을 바로 배포하지 마세요. 이전 파일을 검사하고 다음 발견 사항의 배포 단계를 따르세요',
  'Cost: {0}': '비용: {0}',
  'Rollout: A MIGRATION IS NEEDED. If this is deployed directly, {0}. These steps are advice and were not simulated:':
    '배포: 마이그레이션이 필요합니다. 바로 배포한 결과: {0}. 다음 단계는 권고이며 시뮬레이션하지 않았습니다:',
  critical: '치명적',
  high: '높음',
  medium: '보통',
  low: '낮음',
  'Move {0} as the new placement specifies. {1}': '새 배치에 따라 {0:을} 옮기세요. {1}',
  '{0} Delete the pods that the update strategy holds back, one at a time, last first.':
    '{0} 업데이트 전략이 교체하지 않는 파드는 마지막 것부터 하나씩 삭제하세요.',
  'Stop all clients that write.': '쓰기를 하는 클라이언트를 모두 중지하세요.',
  'Start the clients again once all servers are ready.': '모든 서버가 준비되면 클라이언트를 다시 시작하세요.',
  'Run kubectl delete statefulset --cascade=orphan on the StatefulSets of the data nodes: their volume claims cannot be changed in place.':
    '데이터 노드의 StatefulSet에 kubectl delete statefulset --cascade=orphan을 실행하세요. 볼륨 클레임은 그 자리에서 바꿀 수 없습니다.',
  'Check with ROLE that {0} is the primary.': '{0:이} 프라이머리인지 ROLE로 확인하세요.',
  'Wait until each replica shows master_link_status:up, and then 10 s more.':
    '모든 복제본에 master_link_status:up이 나온 뒤 10초 더 기다리세요.',
  '{0}, and {1} acknowledged {1|write is|writes are} lost': '{0}, OK로 응답한 쓰기 {1}건 유실',
  'no server restarts': '다시 시작하는 서버 없음',
  'existing clients can no longer write': '기존 클라이언트가 더는 쓰지 못함',
  'acknowledged writes are lost: {0}': 'OK로 응답한 쓰기 유실: {0}',
  'the rollout does not finish': '배포가 끝나지 않음',
  'replicas stay out of sync': '복제본이 동기화되지 않은 채 남음',
  'no write lost, {0} of downtime': '쓰기 유실 없음, 중단 {0}',
  'Choose a password, and set {0} to it in the environment or in .env.':
    '비밀번호를 정해 환경 변수나 .env의 {0}에 설정하세요.',
  'Choose a password, and store it in the Secret {0} under the key that the chart expects.':
    '비밀번호를 정해 Secret {0}의, 차트가 요구하는 키에 저장하세요.',
  'Choose a password, and put it in place of the placeholder or in the Secret that the change names.':
    '비밀번호를 정해 자리 표시자 대신 넣거나, 변경 내용에 나온 Secret에 저장하세요.',
  'Choose a password, and put it in place of the placeholder.': '비밀번호를 정해 자리 표시자 대신 넣으세요.',
  'Give it to every client first, with the user name default: a server without a password accepts that login.':
    '먼저 모든 클라이언트에 사용자 이름 default와 함께 설정하세요. 비밀번호가 없는 서버도 이 로그인을 받아들입니다.',
  'Check these lines, which connect without a password: {0}.': '비밀번호 없이 접속하는 다음 줄을 확인하세요: {0}.',
  '{0} and their Services are removed. {1} start with new, empty volumes, whose size and persistence are configured separately.':
    '{0} 및 그 Service가 삭제됩니다. {1:은} 비어 있는 새 볼륨으로 시작하며, 그 크기와 영속성은 따로 설정합니다.',
  'Install the changed files as a second release, copy the data to it, and switch the clients to its sentinels.':
    '바뀐 파일을 별도의 릴리스로 설치하고, 데이터를 복사한 뒤, 클라이언트가 그 센티널을 쓰도록 바꾸세요.',
  '--migrate: requires --fix': '--migrate: --fix와 함께 사용해야 합니다',
  '--fix: check reads the new {0} only with --place, or with placement in faultline.yaml':
    '--fix: 새 {0} 파일은 --place나 faultline.yaml의 placement로 지정해야 check가 읽습니다',
  'Included: {0}': '포함: {0}',
  'Not included, because no safe rollout was found (--migrate includes them): {0}':
    '안전한 배포 방법을 찾지 못해 제외 (--migrate로 포함): {0}',
  'Apply to your files: {0}': '파일에 적용하려면: {0}',
  'up to {0}': '최대 {0}',
  '{0}: {1}; data loss {2}; downtime {3} ({4})': '{0}: {1}; 데이터 유실 {2}; 중단 {3} ({4})',
  '{0} harmless faults: no data loss, no downtime, no replica left out of sync ({1})':
    '무해한 장애 {0}개: 데이터 유실, 중단, 동기화되지 않고 남은 복제본이 없음 ({1})',
  '(+N): the row also stands for N interchangeable faults, which --json lists.':
    '(+N): 이 행은 서로 바꿔도 같은 장애 N개도 대표하며, 목록은 --json에 있습니다.',
  '--fix: no fix can be applied without a migration; nothing was written. Add --migrate to write them anyway':
    '--fix: 마이그레이션 없이 적용할 수 있는 수정이 없어 아무것도 쓰지 않았습니다. 그래도 쓰려면 --migrate를 추가하세요',
  '--fix: a patch cannot change {0}; use {1} instead': '--fix: {0:은} 패치로 바꿀 수 없습니다. 대신 {1:을} 사용하세요',
  'masterauth on every data node': '모든 데이터 노드에 masterauth 설정',
  'The AOF uses disk space and I/O, and its rewrites fork the server.':
    'AOF는 디스크 공간과 I/O를 쓰고, 재작성할 때 서버를 fork합니다.',
  'A failover starts when {0} sentinels agree, and not with fewer.': '센티널 {0}개가 동의해야 페일오버가 시작됩니다.',
  'A failover begins after about {0} s without a reply, whether the primary is down or only busy.':
    '프라이머리가 다운되었든 바쁠 뿐이든, 약 {0}초 동안 응답이 없으면 페일오버가 시작됩니다.',
  'Sentinels stop waiting for replicas after {0} s, so several may sync at the same time.':
    '센티널이 {0}초 뒤에는 복제본을 기다리지 않으므로 여러 복제본이 동시에 동기화할 수 있습니다.',
  '{0} sentinels must run on separate machines, and clients must find the primary through them.':
    '센티널 {0}개를 서로 다른 서버에서 실행해야 하고, 클라이언트는 센티널을 통해 프라이머리를 찾아야 합니다.',
  'Each added replica needs the memory of the whole dataset.':
    '추가한 복제본마다 전체 데이터만큼의 메모리가 필요합니다.',
  'A server that crashes repeatedly is restarted without notice, so restarts need monitoring.':
    '반복해서 다운되는 서버도 알림 없이 다시 시작되므로 재시작을 모니터링해야 합니다.',
  'Each volume uses storage until it is deleted.': '볼륨은 삭제할 때까지 저장 공간을 차지합니다.',
  'Every client and health check needs the password.': '모든 클라이언트와 헬스 체크에 비밀번호가 필요합니다.',
  'The password is in one more place.': '비밀번호가 한 곳에 더 적힙니다.',
  'A pod stays pending while no node is free of its peers.':
    '같은 집합의 파드가 없는 노드가 없으면 파드가 Pending 상태로 남습니다.',
  'Node drains take longer, and wait while a pod is not ready.':
    '노드 드레인이 더 오래 걸리고, 준비되지 않은 파드가 있으면 기다립니다.',
  'A server that hangs is restarted later.': '멈춘 서버가 더 늦게 다시 시작됩니다.',
  'Servers must move to other machines.': '서버를 다른 서버로 옮겨야 합니다.',
  'The primary rejects writes while no replica is connected.':
    '연결된 복제본이 없는 동안 프라이머리가 쓰기를 거부합니다.',
  'At {0}, the server evicts keys or rejects writes, as its maxmemory-policy specifies.':
    '{0}에 이르면 서버가 maxmemory-policy에 따라 키를 내보내거나 쓰기를 거부합니다.',
  'Any replica can become the primary.': '어느 복제본이든 프라이머리가 될 수 있습니다.',
  'all pods with data are deleted at the same time': '데이터가 있는 모든 파드가 동시에 삭제됨',
  'Worse: this change {0}.': '나빠지는 것: 이 변경은 {0}.',
  'Fix: {0}.': '수정: {0}.',
  'Rollout: NOT SIMULATED, because {0}. These steps are advice:':
    '배포: 시뮬레이션하지 않았습니다({0}). 다음 단계는 권고입니다:',
  'If these containers are replaced, {0}.': '이 컨테이너를 교체한 결과: {0}.',
  'helps, but breaks the requirements in {0}': '효과는 있지만 {0}에서 요구 사항을 어김',
  'helps, but {0}': '효과는 있지만 {0}',
  'helps, but has no safe rollout; --migrate includes it':
    '효과는 있지만 안전한 배포 방법이 없음. --migrate로 포함할 수 있음',
  '{0}. Cost: {1}': '{0}. 비용: {1}',
  'the limit on data loss': '데이터 유실 한도',
  'the limit on downtime': '중단 시간 한도',
  'the requirements': '요구 사항',
  'no setting was found that meets {0}': '{0:을} 충족하는 설정을 찾지 못함',
  'no setting was found that meets {0}: {1}': '{0:을} 충족하는 설정을 찾지 못함: {1}',
  '{0}. Tried: {1}': '{0}. 시도한 것: {1}',
  'Restart {0} with the changed files.': '바뀐 파일로 {0:을} 다시 시작하세요.',
  'Run {0}, with the name of your stack.': '스택 이름을 넣어 {0} 명령을 실행하세요.',
  'Run {0}.': '{0} 명령을 실행하세요.',
  'On the host of each file, run {0}.': '각 파일의 호스트에서 {0} 명령을 실행하세요.',
  'Commit and push the change: Flux then upgrades the release {0}.':
    '변경을 커밋하고 푸시하세요. 그러면 Flux가 {0} 릴리스를 업그레이드합니다.',
  'Commit and push the change. Unless Argo CD syncs automatically, then run argocd app sync {0}.':
    '변경을 커밋하고 푸시하세요. Argo CD가 자동으로 동기화하지 않으면 이어서 argocd app sync {0} 명령을 실행하세요.',
  'Run {0}. If that replaces no pod, run {1}.': '{0} 명령을 실행하세요. 교체되는 파드가 없으면 {1} 명령을 실행하세요.',
  'Run {0}, then kubectl rollout restart for the pods that it did not replace.':
    '{0} 명령을 실행한 뒤, 교체되지 않은 파드에는 kubectl rollout restart를 실행하세요.',
  'every data node': '모든 데이터 노드',
  'Wait until INFO persistence shows aof_enabled:1, aof_rewrite_in_progress:0, aof_rewrite_scheduled:0 and aof_last_bgrewrite_status:ok.':
    'INFO persistence에 aof_enabled:1, aof_rewrite_in_progress:0, aof_rewrite_scheduled:0, aof_last_bgrewrite_status:ok가 나올 때까지 기다리세요.',
  'every sentinel': '모든 센티널',
  'Each keeps its own copy of the configuration.': '센티널마다 설정 사본을 따로 둡니다.',
  'Wait until SENTINEL CKQUORUM {0} succeeds, and then 10 s more.':
    'SENTINEL CKQUORUM {0} 명령이 성공할 때까지 기다린 뒤 10초 더 기다리세요.',
  'Wait until it has rejoined as a replica and shows master_link_status:up.':
    '복제본으로 돌아와 master_link_status:up이 나올 때까지 기다리세요.',
  'Wait 20 s, so that the sentinels prefer it.': '센티널이 이 노드를 우선하도록 20초 기다리세요.',
  'the current primary': '현재 프라이머리',
  'every data node except {0}': '{0:을} 뺀 모든 데이터 노드',
  'all containers are on this host': '모든 컨테이너가 이 호스트에 있음',
  'Redis acknowledges a write before a replica has it, unless the client waits with WAIT':
    '클라이언트가 WAIT로 기다리지 않는 한 Redis는 복제본이 받기 전에 쓰기에 OK로 응답함',
  'the way in which a swarm updates its services is not modelled': '스웜이 서비스를 업데이트하는 방식은 모델에 없음',
  'data loss cannot be ruled out: {0}': '데이터 유실을 배제할 수 없음: {0}',
  'no write lost while the writers are stopped': '쓰기를 멈춘 동안 유실된 쓰기 없음',
  '{0} ({1} for a client without a timeout)': '{0}(타임아웃이 없는 클라이언트는 {1})',
  '{0}; {1} may end as a replica': '{0}. {1:은} 복제본이 된 채 끝날 수 있음',
  'Choose a password, and set {0} to it in the environment.': '비밀번호를 정해 환경 변수 {0}에 설정하세요.',
  'Run {0} on {1}.': '{1}에서 {0} 명령을 실행하세요.',
  '--fix: rollouts are not simulated on this platform; nothing was written. Add --migrate to write the fixes anyway':
    '--fix: 이 플랫폼의 배포는 시뮬레이션하지 않아 아무것도 쓰지 않았습니다. 그래도 쓰려면 --migrate를 추가하세요',
  'The requirements stay unmet': '요구 사항을 여전히 충족하지 못함',
  'With the fixes: {0}': '수정한 뒤: {0}',
  'Added for the requirements: {0}': '요구 사항을 위해 추가함: {0}',
  'The primary rejects writes whenever its replicas have been silent for over {0} s, even if they are only busy.':
    '복제본의 응답이 {0}초 넘게 없으면 단지 바쁜 경우에도 프라이머리가 쓰기를 거부합니다.',
  'Every write waits for the disk.': '모든 쓰기가 디스크를 기다립니다.',
  'A server that is full rejects writes instead of evicting keys.':
    '메모리가 가득 찬 서버는 키를 축출하는 대신 쓰기를 거부합니다.',
  'Worse: nothing, in {0} {0|fault|faults} with the change.': '나빠지는 것: 변경 후 실행한 장애 {0}가지 중에는 없음.',
  'Result: {0}.': '결과: {0}.',
  'Result of {0} simulated {0|rollout|rollouts}: {1}.': '배포 시뮬레이션 {0}회의 결과: {1}.',
  'Rollout: {0}': '배포: {0}',
  'Rollout: follow the steps below.': '배포: 아래 단계를 따르세요.',
  'Rollout: DO NOT DEPLOY THIS DIRECTLY, or {0}. Follow the steps below instead.':
    '배포: 바로 배포하지 마세요. 그 결과: {0}. 대신 아래 단계를 따르세요.',
  'Stop {0}, then start them with the changed files.': '{0:을} 모두 멈춘 뒤 바뀐 파일로 시작하세요.',
  "{0} Edit a sentinel's file instead of overwriting it, since it holds the sentinel's ID.":
    '{0} 센티널의 파일에는 센티널 ID가 들어 있으므로 덮어쓰지 말고 편집하세요.',
  'Run {0} on {1}. Writes now wait until the end of the next step, so use a script. Wait until its INFO replication shows master_repl_offset as the offset of every replica. Run SENTINEL FAILOVER {2} on {3}.':
    '{1}에서 {0} 명령을 실행하세요. 다음 단계가 끝날 때까지 쓰기가 대기하므로 스크립트를 쓰세요. 그 노드의 INFO replication에서 모든 복제본의 offset이 master_repl_offset과 같아질 때까지 기다리세요. {3}에서 SENTINEL FAILOVER {2} 명령을 실행하세요.',
  'As soon as SENTINEL GET-MASTER-ADDR-BY-NAME {0} on {1} returns another address, run REPLICAOF with that address, {2} on {3}. Repeat a command if a sentinel disconnects you. Wait until every replica shows master_link_status:up.':
    '{1}에서 SENTINEL GET-MASTER-ADDR-BY-NAME {0} 명령이 다른 주소를 돌려주면 곧바로 {3}에서 그 주소로 REPLICAOF, 이어서 {2} 명령을 실행하세요. 센티널이 연결을 끊으면 명령을 다시 보내세요. 모든 복제본에 master_link_status:up이 나올 때까지 기다리세요.',
  'Stop the clients, and copy the data out of the servers.': '클라이언트를 멈추고 서버에서 데이터를 복사해 두세요.',
  'Restore the data before the clients start.': '클라이언트를 시작하기 전에 데이터를 복원하세요.',
  'Stop the writers: replicas cannot sync until every server has the password.':
    '쓰기를 멈추세요. 모든 서버에 비밀번호가 설정될 때까지 복제본은 동기화할 수 없습니다.',
  'Only if you deploy without {0}, run {1}: it drops the settings of that file. Otherwise repeat the check with it.':
    '{0} 없이 배포하는 경우에만 다음을 실행하세요: {1}. 이 명령은 그 파일의 설정을 버립니다. 그렇지 않다면 그 파일을 포함해 다시 검사하세요.',
  'masteruser and masterauth on every data node': '모든 데이터 노드에 masteruser와 masterauth 설정',
  'The setting lasts until a server restarts. Save it in your files, but restart no server for it: that is not known to be safe, since {0}.':
    '이 설정은 서버가 재시작할 때까지 유지됩니다. 파일에 저장하되 그 때문에 서버를 재시작하지는 마세요. 안전하다고 확인되지 않았습니다: {0}.',
  'This assumes that ROLE shows {0} as the primary. If it does not, fail over to it first: a restart with the roles in the files can discard the newer data.':
    'ROLE에서 {0:이} 프라이머리라고 가정합니다. 그렇지 않다면 먼저 그 서버로 페일오버하세요. 파일에 적힌 역할로 재시작하면 더 새로운 데이터가 버려질 수 있습니다.',
  'Your image is older than the simulated Redis 6.2, and may lack a command or a directive: try this on a copy first.':
    '이미지가 시뮬레이션한 Redis 6.2보다 오래되어 명령이나 설정이 없을 수 있습니다. 먼저 복사본에서 시험하세요.',
  'Give it to every client at the same time as to the servers: before Redis 6, a server without a password rejects AUTH.':
    '서버와 동시에 모든 클라이언트에 설정하세요. Redis 6 이전에는 비밀번호가 없는 서버가 AUTH를 거부합니다.',
  '{0} on the data nodes removes what sentinels send in a failover: no replica is promoted':
    '데이터 노드의 {0} 설정이 센티널이 페일오버에서 보내는 명령을 없애므로 어떤 복제본도 승격되지 않습니다',
  'remove {0}, and restrict clients with ACL rules instead':
    '{0} 설정을 지우고, 대신 ACL 규칙으로 클라이언트를 제한하세요',
  'add {0} to every sentinel, followed by the new name, which all data nodes must share':
    '모든 센티널에 {0} 설정과 새 이름을 추가하세요. 새 이름은 모든 데이터 노드에서 같아야 합니다',
  'One sentinel that loses sight of a healthy primary starts a failover.':
    '센티널 하나만 정상 프라이머리를 놓쳐도 페일오버가 시작됩니다.',
  'it does not help: {0}': '효과가 없음: {0}',
  'it {0}': '{0}',
  'with it, {0}': '적용하면 {0}',
  'it removes the problem from the run that showed it': '문제를 보인 실행에서 문제가 사라짐',
  'the deployment does not work with it: {0}': '적용하면 배포가 동작하지 않음: {0}',
  'it makes none of {0} {0|fault|faults} worse': '장애 {0}가지 중 나빠지는 것 없음',
  'it {0}, and also makes {1} worse': '{0}, {1}도 나빠짐',
  '{0}; time ran out before {1} more were run with it': '{0}; 나머지 {1}가지는 시간이 모자라 실행하지 못함',
  'Recommended: {0}.': '권장: {0}.',
  'A trade-off: {0}.': '득실이 있음: {0}.',
  'Rejected: {0}.': '기각: {0}.',
  'none is known for these files': '이 파일에 대해 알려진 것이 없음',
  '(not simulated)': '(시뮬레이션하지 않음)',
  '(a trade-off: {0})': '(득실이 있음: {0})',
  'Suggestion: {0}.': '제안: {0}.',
  'Fix: {0}. CAUTION: {1}': '수정: {0}. 주의: {1}',
  'the rollout was not simulated, so deploying it may lose data.':
    '롤아웃을 시뮬레이션하지 않았으므로 배포하면 데이터가 유실될 수 있습니다.',
  'a plain deployment replaces the servers, and {0}. Follow the rollout instead.':
    '그냥 배포하면 서버가 교체됩니다. 결과: {0}. 롤아웃 절차를 따르세요.',
  'Check that helm get values RELEASE -n NAMESPACE shows nothing but your files, since an upgrade drops any other values, such as those of --set. Run {0}, with what helm list -A shows for your release: another version changes more.':
    'helm get values RELEASE -n NAMESPACE에 파일에 없는 값이 없는지 확인하세요. 업그레이드는 --set으로 준 값 같은 다른 값을 버립니다. helm list -A에 나오는 릴리스 정보로 {0:을} 실행하세요. 버전이 다르면 더 많은 것이 바뀝니다.',
  '{0}, and the settings in the diff': '{0}, 그리고 diff의 설정',
  '{0}; also {1}': '{0}; 그리고 {1}',
  'run CONFIG SET appendonly yes, then set it in your files': 'CONFIG SET appendonly yes를 실행한 뒤 파일에도 설정',
  'run {0} sentinels with quorum {1}': '센티널 {0}개를 쿼럼 {1:으로} 운영',
  'set {0}': '{0} 적용',
  'mount a volume on the data directory': '데이터 디렉터리에 볼륨 마운트',
  'set {0} and no search domain': '{0} 설정, 검색 도메인 없음',
  'require a separate node for each pod': '파드마다 다른 노드 요구',
  '(rejected, because {0})': '(기각: {0})',
  'Tried: {0}.': '시도: {0}.',
  'do this before you deploy it. {0}': '배포 전에 할 일이 있습니다. {0}',
  'cluster-node-timeout is {0}: a failover begins only after that time':
    'cluster-node-timeout이 {0}입니다. 그 시간이 지나야 페일오버가 시작됩니다',
  'AOF is off, so even with a volume a crash would lose the writes since the last snapshot':
    'AOF가 꺼져 있어, 볼륨이 있더라도 비정상 종료 시 마지막 스냅샷 이후의 쓰기가 유실됩니다',
  'with min-replicas-max-lag {0}, a primary that is cut off does not reject writes in time':
    'min-replicas-max-lag {0}에서는 단절된 프라이머리가 쓰기를 제때 거부하지 않습니다',
  'appendfsync is no, so a power loss takes the writes that are not yet on disk':
    'appendfsync가 no여서, 전원이 꺼지면 아직 디스크에 기록되지 않은 쓰기가 유실됩니다',
  'without a restart policy, {0} will not start after a reboot':
    '재시작 정책이 없어 재부팅 후 {0:이} 시작되지 않습니다',
  'a stop kills it before it can save': '중지하면 저장하기 전에 강제 종료됩니다',
  'no restart policy notices its crash': '비정상 종료되어도 재시작 정책이 동작하지 않습니다',
  'the server is not process 1 of its container: {0}': '서버가 컨테이너의 1번 프로세스가 아닙니다. {0}',
  '--fix cannot write this, so change it by hand: {0}.': '--fix로는 쓸 수 없으므로 직접 변경하세요: {0}.',
  '{0} (by hand)': '{0} (직접 변경)',
  'small losses': '마지막 쓰기의 유실',
  'brief downtime': '짧은 중단',
  'downtime while the only host is off': '하나뿐인 호스트가 꺼진 동안의 중단',
  'downtime during two faults at once': '두 장애가 겹친 동안의 중단',
  'downtime of a primary that nothing replaces': '대체할 노드가 없는 프라이머리의 중단',
  'losing writes until a cut-off primary notices': '프라이머리가 단절을 감지할 때까지의 쓰기 유실',
  'helps, but must be set by hand': '효과가 있지만 직접 설정해야 합니다',
  'the quorum is {0}, but only {1} {1|sentinel monitors|sentinels monitor} the primary, so no failover can start':
    '쿼럼은 {0}인데 프라이머리를 감시하는 센티널은 {1}개뿐이어서 페일오버가 시작될 수 없습니다',
  'the harm could not be measured: {0}': '피해를 측정하지 못했습니다: {0}',
  'stopped, since it has no restart policy': '재시작 정책이 없어 중지된',
  'down or out of sync': '다운되었거나 동기화되지 않은',
  'Writes survive {0}, but after {1} {1|fault|faults} a replica stays {2}.':
    '{0}에서 쓰기는 유지되지만, 장애 {1}개에서는 복제본이 {2} 상태로 남습니다.',
  'Not counted as findings: {0}.': '발견 사항으로 세지 않은 피해: {0}.',
  'This deployment never fails over, even with every sentinel up.':
    '이 배포는 센티널이 모두 정상이어도 페일오버하지 않습니다.',
  'Persistence is switched off: if this is a cache, pass --cache.':
    '영속화가 꺼져 있습니다. 캐시라면 --cache를 지정하세요.',
  'The fix for {0} must be made by hand: {1}': '{0}의 수정은 직접 해야 합니다: {1}',
  'Faults: {0}': '장애: {0}',
  '--fix: every fix is rejected or must be made by hand; nothing was written':
    '--fix: 모든 수정이 기각되었거나 직접 해야 하는 것이어서 아무것도 쓰지 않았습니다',
  'the same as for {0}': '{0}의 수정과 같음',
  'Cost and rollout:': '비용과 적용 절차:',
  'New findings for harms that the baseline already has': '기준 보고서에 이미 있던 피해에 대한 새 문제점',
  'a supervisor': '프로세스 관리자',
  "exec before the server's command": '서버 명령 앞의 exec',
  'No command of the script can follow the server.': '스크립트에서 서버 뒤의 명령은 실행되지 않습니다.',
  'A slow disk can delay writes.': '디스크가 느리면 쓰기가 지연될 수 있습니다.',
  'start the server with exec, in the foreground': '서버를 exec로 포그라운드에서 시작하세요',
  'if {0}, {1}': '{0}: {1}',
  'move the servers to other machines': '프로세스를 다른 서버로 옮기세요',
  'downtime of the only proxy': '하나뿐인 프록시의 중단',
  'the quorum is {0}, but only 1 sentinel monitors {1}, so it can never be reached':
    '쿼럼은 {0}인데 {1:을} 감시하는 센티널은 1개라서, 다운에 결코 동의할 수 없습니다',
  'the quorum is {0}, but only {1} sentinels monitor {2}, so it can never be reached':
    '쿼럼은 {0}인데 {2:을} 감시하는 센티널은 {1}개라서, 다운에 결코 동의할 수 없습니다',
  'Writes fail during an update, until the new pod is ready.':
    '업데이트 중에는 새 파드가 준비될 때까지 쓰기가 실패합니다.',
  'an update starts the new pod while the old one still accepts writes, which the new one never reads':
    '업데이트할 때 이전 파드가 아직 쓰기를 받는 동안 새 파드가 시작되며, 새 파드는 그 쓰기를 읽지 않습니다',
  "set {0}, and let the server's user write there":
    '{0:을} 설정하고, 서버를 실행하는 사용자에게 그곳의 쓰기 권한을 주세요',
  "The server's user must be able to write to {0}, or writes fail after the first save.":
    '서버를 실행하는 사용자가 {0}에 쓸 수 있어야 합니다. 그렇지 않으면 첫 저장 이후 쓰기가 실패합니다.',
  '{0}; trying fixes': '{0}; 수정안을 시험하는 중',
  '{0}; injecting faults': '{0}; 장애를 주입하는 중',
  'Measured so far:': '지금까지 측정한 결과:',
  'the chart creates no volume without {0}': '{0} 없이는 차트가 볼륨을 만들지 않음',
  '{0} sends {1} each time that the files are deployed, which erases the data':
    '파일을 배포할 때마다 {0:이} {1:을} 보내 데이터를 지웁니다',
  '{0} runs again': '{0:이} 다시 실행됨',
  'remove {0} from {1}, or run {2} only on request': '{1}에서 {0:을} 빼거나, {2:을} 요청할 때만 실행',
  'the data is lost, since it is not on a volume': '데이터가 볼륨에 없어서 유실됩니다',
  'This assumes that {0} does not run again: its {1} would erase the data.':
    '{0:이} 다시 실행되지 않는다고 가정합니다. 실행되면 {1:이} 데이터를 지웁니다.',
  'Remove {0} from {1}. Otherwise the deployment runs it again, and erases the data.':
    '{1}에서 {0:을} 빼세요. 그러지 않으면 배포할 때 다시 실행되어 데이터를 지웁니다.',
  'it does not make the selected fault worse': '선택한 장애의 결과가 나빠지지 않음',
};
