/**
 * What a plan can do, and its parameters, in Korean: the reference of `faultline list --faults`. By the English of
 * `sim/fault`.
 */
export const faultsKorean: Readonly<Record<string, string>> = {
  'The machine loses its power; what was not on its disk is gone. With forMs it boots again by itself.':
    '서버의 전원이 끊깁니다. 디스크에 없던 데이터는 사라집니다. forMs를 주면 스스로 다시 부팅합니다.',
  'The process ends as by kill -9; a restart policy may start it again at once. With forMs it stays dead for so long, and then starts.':
    'kill -9처럼 프로세스가 끝납니다. 재시작 정책에 따라 곧바로 다시 시작할 수 있습니다. forMs를 주면 그동안 죽어 있다가 시작합니다.',
  'The process stands still, as by SIGSTOP: its kernel goes on accepting connections and input.':
    'SIGSTOP처럼 프로세스가 멈춥니다. 커널은 계속 연결과 입력을 받습니다.',
  'All that the process does takes longer.': '프로세스가 하는 모든 일이 느려집니다.',
  'as long as usual': '평소보다 몇 배 걸리는지',
  'The wall clock of the machine jumps, forward or back, and goes on from there.':
    '서버의 시계가 앞이나 뒤로 건너뛰고, 거기서부터 계속 갑니다.',
  'a clock that has jumped goes on from there; another jump takes it back':
    '건너뛴 시계는 거기서부터 계속 갑니다. 되돌리려면 한 번 더 건너뛰게 하세요',
  'forward, or with a minus back': '앞으로, 음수면 뒤로',
  'The clocks of the machine run fast, or slow, and so do its timers.':
    '서버의 시계가 빠르거나 느리게 가고, 타이머도 그렇게 됩니다.',
  'too fast, or with a minus too slow': '빠른 정도, 음수면 느린 정도',
  'Machines in different groups cannot reach each other; a machine in no group reaches all.':
    '서로 다른 그룹의 서버끼리는 통신할 수 없습니다. 어느 그룹에도 없는 서버는 모두와 통신합니다.',
  'the groups; one of them may be ["the others"]': '그룹들. 그중 하나는 ["the others"](나머지)일 수 있음',
  'only what the first group sends is lost': '첫 번째 그룹이 보내는 것만 유실됨',
  'Segments arrive later.': '세그먼트가 늦게 도착합니다.',
  'more than the link takes': '링크의 지연에 더할 시간',
  'one end, where the entry has no target: then one direction alone is changed':
    '항목에 target이 없을 때 한쪽 끝. 이때는 한 방향만 바뀜',
  'the other end; all others where it is missing': '다른 쪽 끝. 없으면 나머지 전부',
  'Segments arrive later, each by a different time.': '세그먼트가 저마다 다른 시간만큼 늦게 도착합니다.',
  'more than the link takes, at most': '링크의 지연에 더할 최대 시간',
  'Segments are lost, and sent again later.': '세그먼트가 유실되어 나중에 다시 전송됩니다.',
  'of the segments': '유실되는 세그먼트의 비율',
  'The link has less bandwidth.': '링크의 대역폭이 줄어듭니다.',
  'at most, in each direction': '방향마다 최대',
  'Open connections are reset, and data under way are lost.':
    '열린 연결이 끊기고(RST), 전송 중이던 데이터는 유실됩니다.',
  'connections are reset once, and opened again': '연결은 한 번 끊긴 뒤 다시 열립니다',
  'The name server answers nobody.': '네임 서버가 아무에게도 응답하지 않습니다.',
  'The name server answers late.': '네임 서버가 늦게 응답합니다.',
  'later than usual': '평소보다 늦는 시간',
  'The name server gives a wrong answer for a name.': '네임 서버가 이름 하나에 틀린 주소를 응답합니다.',
  'the name': '이름',
  'whose address it gives; without it nobody has that name':
    '대신 주소를 알려 줄 서버. 없으면 그런 이름이 없다고 응답함',
  'An operator changes the entry of a name.': '운영자가 이름이 가리키는 주소를 바꿉니다.',
  'what it does is done once, and stays': '한 번 실행하면 그대로 남습니다',
  'the machine that it leads to from then on': '그때부터 가리킬 서버',
  'Every sync of the disk takes longer.': '디스크 동기화(fsync)가 매번 느려집니다.',
  'longer than usual': '평소보다 더 걸리는 시간',
  'No sync of the disk ends.': '디스크 동기화(fsync)가 끝나지 않습니다.',
  'The disk has no room left.': '디스크에 남은 공간이 없습니다.',
  'that can still be written; 0 where it is missing': '아직 쓸 수 있는 크기. 없으면 0',
  'Operations on files fail.': '파일 작업이 실패합니다.',
  'what fails': '실패하는 작업',
  'that fail; 1 where it is missing': '실패하는 횟수. 없으면 1',
  'Syncs report success without writing anything; a power loss shows it.':
    '동기화(fsync)가 아무것도 쓰지 않고 성공했다고 알립니다. 전원이 끊기면 드러납니다.',
  'After a power loss any of the sectors that were not synced may be on the disk, not just the first ones.':
    '전원이 끊긴 뒤, 동기화하지 않은 섹터 중 앞부분만이 아니라 아무 섹터나 디스크에 남을 수 있습니다.',
  'A power loss undoes renames of files if the directory was not synced.':
    '디렉터리를 동기화하지 않았으면 전원이 끊길 때 파일 이름 변경이 취소됩니다.',
  'A bit of a file flips.': '파일의 비트 하나가 뒤집힙니다.',
  'a flipped bit stays as it is': '뒤집힌 비트는 그대로 남습니다',
  "its path in the server's directory": '서버의 디렉터리 안에서의 경로',
  "The container is replaced by a new one, which starts after forMs. It has the old one's data only if these are on a volume.":
    '컨테이너가 새 컨테이너로 교체되고, 새 컨테이너는 forMs 뒤에 시작합니다. 데이터가 볼륨에 있어야만 그대로 이어받습니다.',
  'The machine loses power, and comes back at another address.': '서버의 전원이 끊기고, 다른 주소로 돌아옵니다.',
  'the new address': '새 주소',
  'The process gets SIGTERM, and SIGKILL if it is still there after graceMs, as by docker stop or a rolling update. A new one starts after forMs.':
    'docker stop이나 롤링 업데이트처럼 프로세스가 SIGTERM을 받고, graceMs 뒤에도 남아 있으면 SIGKILL을 받습니다. forMs 뒤에 새 프로세스가 시작합니다.',
  'how long it may take to end; 10000 without it': '끝낼 때까지 기다리는 시간. 없으면 10000',
  'The container is replaced by one of another version of Redis or Valkey, up or down. It has the old data only if these are on a volume.':
    '컨테이너를 다른 버전의 Redis나 Valkey로 바꿉니다. 올릴 수도 내릴 수도 있습니다. 데이터는 볼륨에 있을 때만 이어받습니다.',
  'the version': '버전',
  'how long the old one may take to end; 10000 without it': '이전 것이 끝날 때까지 기다리는 시간. 없으면 10000',
  'Somebody deletes the pod: its containers run their hooks, get SIGTERM, and SIGKILL after the grace period. A new one has its volumes, and another address.':
    '파드를 삭제합니다. 컨테이너가 훅을 실행하고 SIGTERM을 받은 뒤, 유예 시간이 지나면 SIGKILL을 받습니다. 새 파드는 볼륨을 이어받고 주소가 바뀝니다.',
  'The pods of the set are replaced one by one, from the last to the first, each when all others are ready.':
    '세트의 파드를 마지막부터 첫 번째까지 하나씩 교체합니다. 나머지가 모두 준비되면 다음으로 넘어갑니다.',
  "The computer is drained: its pods are replaced by others elsewhere, as many at once as their sets' disruption budgets allow.":
    '노드를 비웁니다(drain). 파드가 다른 곳의 새 파드로 교체되며, 한꺼번에 몇 개까지인지는 세트의 중단 예산(PodDisruptionBudget)을 따릅니다.',
  'The set is scaled: pods are added one by one, each when the one before is ready, or taken away from the last on. Nobody tells the others that these are gone.':
    '세트의 크기를 바꿉니다. 파드를 하나씩, 앞의 파드가 준비되면 추가하거나 마지막부터 없앱니다. 없어진 파드를 나머지에게 알리는 일은 없습니다.',
  'that it has then; more than the topology has for it are not made':
    '바뀐 뒤의 파드 수. 토폴로지에 있는 것보다 많이 만들지는 않음',
  'until the containers of a new pod start; 2000 without it':
    '새 파드의 컨테이너가 시작할 때까지 걸리는 시간. 없으면 2000',
  'the platform puts a new pod in its place by itself': '플랫폼이 스스로 새 파드를 만듭니다',
  'An operator stops the process, so that no restart policy starts it again.':
    '운영자가 프로세스를 멈춥니다. 재시작 정책으로도 다시 시작하지 않습니다.',
  'Moves slots from the target to another node, as redis-cli --cluster reshard does.':
    'redis-cli --cluster reshard처럼 대상의 슬롯을 다른 노드로 옮깁니다.',
  'who gets them': '슬롯을 받을 노드',
  'how many of its first ones, or first-last': '앞에서부터 옮길 개수, 또는 처음-끝',
  'between two steps': '두 단계 사이의 시간',
  'that one MIGRATE takes along': 'MIGRATE 한 번에 옮길 개수',
  'keys that the target has already are replaced': '대상에 이미 있는 키를 덮어씀',
  'Closes slots that a move left open and gives those without an owner to a node, as redis-cli --cluster fix does, beginning with the target.':
    'redis-cli --cluster fix처럼, 이동하다 열린 채 남은 슬롯을 닫고 소유자 없는 슬롯을 노드에 맡깁니다. 대상부터 시작합니다.',
  'slots of nodes that do not answer are given to others': '응답하지 않는 노드의 슬롯을 다른 노드에 맡김',
  'The target, an empty node, joins the cluster.': '빈 노드인 대상이 클러스터에 들어옵니다.',
  'any node of the cluster': '클러스터의 아무 노드',
  'whose replica it becomes': '복제할 프라이머리',
  'The target, a replica, follows another primary, by CLUSTER REPLICATE.':
    '복제본인 대상이 CLUSTER REPLICATE로 다른 프라이머리를 복제합니다.',
  'its new primary': '새 프라이머리',
  'The target leaves the cluster; a node with slots is not removed.':
    '대상이 클러스터에서 나갑니다. 슬롯이 있는 노드는 제거되지 않습니다.',
  'the node that its slots are moved to first': '먼저 슬롯을 넘겨받을 노드',
  'Somebody turns the machine on and starts its processes.': '서버를 켜고 프로세스를 시작합니다.',
  'Somebody starts the process, on a machine that is on.': '켜져 있는 서버에서 프로세스를 시작합니다.',
  'An operator sends the server a command.': '운영자가 노드에 명령을 보냅니다.',
  'the command and its arguments; `{"idOf": "n3"}` stands for the node ID that n3 has in its cluster by then':
    '명령과 인수. `{"idOf": "n3"}`는 그 시점에 n3이 클러스터에서 갖는 노드 ID를 뜻합니다',
  'it comes from somebody who does not know the password': '비밀번호를 모르는 사람이 보냄',
  'An operator makes the server a primary, by REPLICAOF NO ONE.':
    '운영자가 REPLICAOF NO ONE으로 노드를 프라이머리로 승격합니다.',
  'An operator makes the server follow another one, by REPLICAOF.':
    '운영자가 REPLICAOF로 노드가 다른 노드를 복제하게 합니다.',
  'Ends every fault of links that stands.': '링크에 남아 있는 장애를 모두 없앱니다.',

  // The frame of the reference, and what a value can be.
  'Faults: the environment does them, and settling ends them': '장애: 환경이 일으키고, 안정화 단계에서 끝납니다',
  'Actions: a human does them, and they stay': '조치: 사람이 하고, 그대로 남습니다',
  'a target': 'target 필요',
  'forMs, or it lasts until settling': 'forMs, 없으면 안정화 단계까지',
  'with.{0}, {1}: {2}': 'with.{0}({1}): {2}',
  'with.{0}, if given {1}: {2}': 'with.{0}(선택, {1}): {2}',
  text: '텍스트',
  'a name or a role': '이름 또는 역할',
  'lists of names': '이름 목록의 목록',
  'a list of words': '단어 목록',
  'a count or a range': '개수 또는 범위',
  'one of {0}': '{0} 중 하나',
  'a number from {0} to {1} ({2})': '{0}~{1}{2}',

  // Units.
  times: '배',
  ms: 'ms',
  ppm: 'ppm',
  '%': '%',
  'bytes a second': '바이트/초',
  bytes: '바이트',
  syncs: '번',
  keys: '개',
  pods: '개',
  'Each application completed commands, and did not stop working after an error.':
    '모든 애플리케이션이 명령을 완료했고, 오류 뒤에도 작업을 멈추지 않았습니다.',
  'how long the old one may take to end after SIGTERM; without it, it is killed':
    'SIGTERM 뒤 이전 컨테이너가 종료될 때까지 기다리는 시간. 없으면 바로 강제 종료',
};
