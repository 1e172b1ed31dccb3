/**
 * Korean translations for `faultline list --faults`: faults, actions and their parameters. Keyed by the English text in
 * `sim/fault`.
 */
export const faultsKorean: Readonly<Record<string, string>> = {
  "Cuts the machine's power. Data that is not on disk is lost. With forMs, the machine reboots automatically, and starts only the processes that have a restart policy.":
    '서버의 전원이 끊깁니다. 디스크에 없던 데이터는 사라집니다. forMs를 주면 스스로 다시 부팅하고, 재시작 정책이 있는 프로세스만 시작합니다.',
  'Kills the process, like kill -9. A restart policy may restart it immediately. With forMs, it stays down for that long and then restarts.':
    'kill -9처럼 프로세스가 끝납니다. 재시작 정책에 따라 곧바로 다시 시작할 수 있습니다. forMs를 주면 그동안 다운되어 있다가 시작합니다.',
  'Pauses the process, like SIGSTOP. The kernel still accepts connections and input.':
    'SIGSTOP처럼 프로세스가 멈춥니다. 커널은 계속 연결과 입력을 받습니다.',
  'Slows down everything the process does.': '프로세스가 하는 모든 일이 느려집니다.',
  'slowdown factor': '평소보다 몇 배 걸리는지',
  "Steps the machine's wall clock forward or back. The clock keeps running from the new time.":
    '서버의 시계가 앞이나 뒤로 건너뛰고, 거기서부터 계속 갑니다.',
  'a clock jump is permanent; use another jump to undo it':
    '건너뛴 시계는 거기서부터 계속 갑니다. 되돌리려면 한 번 더 건너뛰게 하세요',
  'size of the jump; negative goes back': '앞으로, 음수면 뒤로',
  "Makes the machine's clocks and timers run fast or slow.":
    '서버의 시계가 빠르거나 느리게 가고, 타이머도 그렇게 됩니다.',
  'drift rate; positive is fast, negative is slow': '빠른 정도, 음수면 느린 정도',
  'Partitions the network. Machines in different groups cannot reach each other. A machine in no group can reach all others.':
    '서로 다른 그룹의 서버끼리는 통신할 수 없습니다. 어느 그룹에도 없는 서버는 모두와 통신합니다.',
  'the groups; one of them may be ["the others"]': '그룹들. 그중 하나는 ["the others"](나머지)일 수 있음',
  'drop only traffic sent by the first group': '첫 번째 그룹이 보내는 것만 유실됨',
  'Adds latency to the link.': '세그먼트가 늦게 도착합니다.',
  'extra latency': '링크의 지연에 더할 시간',
  'the source, if the step has no target; only one direction is then affected':
    '단계에 target이 없을 때 보내는 쪽. 이때는 한 방향만 바뀜',
  'the other end (default: all other machines)': '다른 쪽 끝. 없으면 나머지 전부',
  'Adds a random delay to each packet.': '세그먼트가 저마다 다른 시간만큼 늦게 도착합니다.',
  'maximum extra latency': '링크의 지연에 더할 최대 시간',
  'Drops packets, which are retransmitted later.': '세그먼트가 유실되어 나중에 다시 전송됩니다.',
  'packet loss rate': '유실되는 세그먼트의 비율',
  'Limits the bandwidth of the link.': '링크의 대역폭이 줄어듭니다.',
  'the limit in each direction': '방향마다 최대',
  'Resets open connections. Data in flight is lost.': '열린 연결이 끊기고(RST), 전송 중이던 데이터는 유실됩니다.',
  'connections are reset once and then reopened': '연결은 한 번 끊긴 뒤 다시 열립니다',
  "Waits for a command of an application, and injects a fault at it. A target restricts it to that application's commands.":
    '애플리케이션의 명령을 기다렸다가 그 명령에서 장애를 일으킵니다. 대상을 지정하면 그 애플리케이션의 명령만 해당합니다.',
  'the command and an optional key pattern, such as `SET order:*`': '명령과 키 패턴(생략 가능). 예: `SET order:*`',
  matches: '번째',
  'what happens at the command': '그 명령에서 일어나는 일',
  'which match is hit, counted from 1 (default: the next)':
    '일치하는 명령 중 몇 번째인지(1부터). 없으면 바로 다음 명령',
  'how long to wait for the command (default: until the plan ends)': '명령을 기다리는 시간. 없으면 계획이 끝날 때까지',
  "also reset the successor of each application's connection, at its first command":
    '애플리케이션의 각 연결을 대신하는 새 연결도 첫 명령에서 리셋',
  'leave the connections of applications and proxies open and unacknowledged, as if the machine were gone':
    '서버가 사라진 것처럼 애플리케이션과 프록시의 연결을 열린 채 ACK 없이 둠',
  'count only the replies to commands that have changed data, such as the poll that got a job':
    '작업을 받은 폴링처럼 데이터를 바꾼 명령의 응답만 셈',
  'the time at which the wait ends; recordings of `everyFault` use it':
    '기다림이 끝나는 시각. `everyFault`의 기록이 사용함',
  'Makes the DNS server stop responding.': '네임 서버가 아무에게도 응답하지 않습니다.',
  'Delays DNS responses.': '네임 서버가 늦게 응답합니다.',
  'extra delay': '평소보다 늦는 시간',
  'Makes DNS return a wrong answer for a name.': '네임 서버가 이름 하나에 틀린 주소를 응답합니다.',
  'the DNS name': '이름',
  'the machine whose address is returned (default: the name does not resolve)':
    '대신 주소를 알려 줄 서버. 없으면 그런 이름이 없다고 응답함',
  'Changes the DNS record of a name.': '운영자가 이름이 가리키는 주소를 바꿉니다.',
  'it runs once and its effect is permanent': '한 번 실행하면 그대로 남습니다',
  'the machine that the name will resolve to': '그때부터 가리킬 서버',
  'Slows down every fsync.': '디스크 동기화(fsync)가 매번 느려집니다.',
  'extra time per fsync': '평소보다 더 걸리는 시간',
  'Makes every fsync hang.': '디스크 동기화(fsync)가 끝나지 않습니다.',
  'Fills up the disk.': '디스크에 남은 공간이 없습니다.',
  'free space that remains (default: 0)': '아직 쓸 수 있는 크기. 없으면 0',
  'Makes file operations fail.': '파일 작업이 실패합니다.',
  'the operation that fails': '실패하는 작업',
  'number of failures (default: 1)': '실패하는 횟수. 없으면 1',
  'Makes fsync report success without writing anything. A power loss exposes this.':
    '동기화(fsync)가 아무것도 쓰지 않고 성공했다고 알립니다. 전원이 끊기면 드러납니다.',
  'Lets any unsynced sectors survive a power loss, not just the first ones.':
    '전원이 끊긴 뒤, 동기화하지 않은 섹터 중 앞부분만이 아니라 아무 섹터나 디스크에 남을 수 있습니다.',
  'Makes a power loss undo file renames if the directory was not fsynced.':
    '디렉터리를 동기화하지 않았으면 전원이 끊길 때 파일 이름 변경이 취소됩니다.',
  'Flips one bit in a file.': '파일의 비트 하나가 뒤집힙니다.',
  'a flipped bit is permanent': '뒤집힌 비트는 그대로 남습니다',
  "the file's path, relative to the server's directory": '서버의 디렉터리 안에서의 경로',
  'Replaces the container. The new one starts after forMs and keeps the data only if it is on a volume.':
    '컨테이너가 새 컨테이너로 교체되고, 새 컨테이너는 forMs 뒤에 시작합니다. 데이터가 볼륨에 있어야만 그대로 이어받습니다.',
  'Powers the machine off and brings it back with a different address.':
    '서버의 전원이 끊기고, 다른 주소로 돌아옵니다.',
  'the new address': '새 주소',
  'Sends SIGTERM, then SIGKILL after graceMs, like docker stop or a rolling update. A new process starts after forMs.':
    'docker stop이나 롤링 업데이트처럼 프로세스가 SIGTERM을 받고, graceMs 뒤에도 남아 있으면 SIGKILL을 받습니다. forMs 뒤에 새 프로세스가 시작합니다.',
  'extra time for which the new process loads its data and replies LOADING; a real binary ignores it':
    '새 프로세스가 데이터를 읽으며 LOADING으로 응답하는 추가 시간. 실제 바이너리는 이 값을 무시합니다',
  'grace period before SIGKILL (default: its own, or 10000)':
    '끝낼 때까지 기다리는 시간. 없으면 컨테이너의 유예 시간이나 10000',
  'Upgrades or downgrades the container to another version of Redis or Valkey. The data is kept only if it is on a volume.':
    '컨테이너를 다른 버전의 Redis나 Valkey로 바꿉니다. 올릴 수도 내릴 수도 있습니다. 데이터는 볼륨에 있을 때만 이어받습니다.',
  'the new version': '버전',
  'grace period for the old container (default: its own, or 10000)':
    '이전 것이 끝날 때까지 기다리는 시간. 없으면 컨테이너의 유예 시간이나 10000',
  'Deletes the pod. Its containers run their hooks, then get SIGTERM, and SIGKILL after the grace period. The new pod keeps the volumes and gets a new address.':
    '파드를 삭제합니다. 컨테이너가 훅을 실행하고 SIGTERM을 받은 뒤, 유예 시간이 지나면 SIGKILL을 받습니다. 새 파드는 볼륨을 이어받고 주소가 바뀝니다.',
  "Replaces the set's pods by its update strategy. By default, one at a time, from last to first, each once all the others are ready.":
    '세트의 업데이트 전략을 따릅니다. 기본적으로는 파드를 마지막부터 첫 번째까지 하나씩 교체합니다. 나머지가 모두 준비되면 다음으로 넘어갑니다.',
  'Drains the Kubernetes node. Its pods are recreated elsewhere, as many at a time as their disruption budgets allow.':
    '노드를 비웁니다(drain). 파드가 다른 곳의 새 파드로 교체되며, 한꺼번에 몇 개까지인지는 세트의 중단 예산(PodDisruptionBudget)을 따릅니다.',
  'Scales the StatefulSet. Pods are added one at a time, each once the previous one is ready, or removed starting with the last. The remaining pods are not notified of removals.':
    '세트의 크기를 바꿉니다. 파드를 하나씩, 앞의 파드가 준비되면 추가하거나 마지막부터 없앱니다. 없어진 파드를 나머지에게 알리는 일은 없습니다.',
  'the new pod count, capped at the number of pods in the topology':
    '바뀐 뒤의 파드 수. 토폴로지에 있는 것보다 많이 만들지는 않음',
  "delay before a new pod's containers start (default: 2000)":
    '새 파드의 컨테이너가 시작할 때까지 걸리는 시간. 없으면 2000',
  'Kubernetes replaces the pod automatically': '플랫폼이 스스로 새 파드를 만듭니다',
  'Moves slots from the target to another node, like redis-cli --cluster reshard.':
    'redis-cli --cluster reshard처럼 대상의 슬롯을 다른 노드로 옮깁니다.',
  'the destination node': '슬롯을 받을 노드',
  "the number of slots, starting with the target's lowest, or a range first-last": '앞에서부터 옮길 개수, 또는 처음-끝',
  'pause between steps': '두 단계 사이의 시간',
  'use CLUSTER MIGRATESLOTS (Valkey 9); the other options do not apply':
    'CLUSTER MIGRATESLOTS를 사용(Valkey 9). 다른 옵션은 적용되지 않음',
  'keys moved per MIGRATE': 'MIGRATE 한 번에 옮길 개수',
  'replace keys that already exist on the destination': '대상에 이미 있는 키를 덮어씀',
  'Closes slots left open by a migration and assigns unowned slots, like redis-cli --cluster fix. Starts with the target.':
    'redis-cli --cluster fix처럼, 이동하다 열린 채 남은 슬롯을 닫고 소유자 없는 슬롯을 노드에 맡깁니다. 대상부터 시작합니다.',
  'reassign the slots of unreachable nodes': '응답하지 않는 노드의 슬롯을 다른 노드에 맡김',
  'Adds the target, an empty node, to the cluster.': '빈 노드인 대상이 클러스터에 들어옵니다.',
  'any existing cluster node': '클러스터의 아무 노드',
  'the primary to replicate from': '복제할 프라이머리',
  'Moves the target, a replica, to another primary with CLUSTER REPLICATE.':
    '복제본인 대상이 CLUSTER REPLICATE로 다른 프라이머리를 복제합니다.',
  'the new primary': '새 프라이머리',
  'Removes the target from the cluster. A node that owns slots is not removed.':
    '대상이 클러스터에서 나갑니다. 슬롯이 있는 노드는 제거되지 않습니다.',
  'the node to move its slots to first': '먼저 슬롯을 넘겨받을 노드',
  'Powers the machine on and starts its processes.': '서버를 켜고 프로세스를 시작합니다.',
  'Starts the process. Its machine must be powered on.': '켜져 있는 서버에서 프로세스를 시작합니다.',
  'Sends a command to the server as an operator.': '운영자가 노드에 명령을 보냅니다.',
  'the command and its arguments; `{"idOf": "n3"}` is replaced with n3\'s cluster node ID at that time':
    '명령과 인수. `{"idOf": "n3"}`는 그 시점에 n3이 클러스터에서 갖는 노드 ID를 뜻합니다',
  'send it as an unauthenticated client': '비밀번호를 모르는 사람이 보냄',
  'Promotes the server to primary with REPLICAOF NO ONE.':
    '운영자가 REPLICAOF NO ONE으로 노드를 프라이머리로 승격합니다.',
  'Makes the server a replica of another one with REPLICAOF.':
    '운영자가 REPLICAOF로 노드가 다른 노드를 복제하게 합니다.',
  'Ends all active partitions and link faults.': '링크에 남아 있는 장애를 모두 없앱니다.',

  // Headings of the fault reference, and descriptions of parameter types.
  'Faults: caused by the environment, cleared in the recovery phase': '장애: 환경이 일으키고, 복구 단계에서 해제됩니다',
  'Actions: performed by an operator, not undone': '조치: 운영자가 수행하고, 되돌리지 않습니다',
  'requires a target': 'target 필요',
  'lasts for forMs, or until the recovery phase': 'forMs 동안, 없으면 복구 단계까지',
  'with.{0} ({1}): {2}': 'with.{0}({1}): {2}',
  'with.{0} (optional, {1}): {2}': 'with.{0}(선택, {1}): {2}',
  text: '텍스트',
  'a name or a role': '이름 또는 역할',
  'a list of lists of names': '이름 목록의 목록',
  'a list of strings': '단어 목록',
  'a count or a range': '개수 또는 범위',
  'one of {0}': '{0} 중 하나',
  'a number from {0} to {1} ({2})': '{0}~{1}{2}',

  // Units of fault parameters.
  times: '배',
  ms: 'ms',
  µs: 'µs',
  ppm: 'ppm',
  '%': '%',
  'bytes per second': '바이트/초',
  bytes: '바이트',
  syncs: '번',
  keys: '개',
  pods: '개',
  'No assertion of an application failed. It is listed only if one did.':
    '애플리케이션의 단언이 실패하지 않았습니다. 실패한 경우에만 표시됩니다.',
  'Every application completed commands and kept working after errors.':
    '모든 애플리케이션이 명령을 완료했고, 오류 뒤에도 작업을 멈추지 않았습니다.',
  'grace period for the old container after SIGTERM (default: its own, or killed immediately)':
    'SIGTERM 뒤 이전 컨테이너가 종료될 때까지 기다리는 시간. 없으면 컨테이너의 유예 시간, 그것도 없으면 바로 강제 종료',
  'Kills the process with SIGKILL, like docker kill, so that no restart policy restarts it. Use terminate for SIGTERM, which lets it save first.':
    'docker kill처럼 SIGKILL로 프로세스를 종료하며, 재시작 정책으로 재시작되지 않습니다. 먼저 저장하게 하려면 SIGTERM을 보내는 terminate를 쓰세요.',
};
