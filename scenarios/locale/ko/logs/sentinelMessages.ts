/** The meanings of log messages about Sentinel, in Korean. */

export const sentinelMessagesKorean: Readonly<Record<string, string>> = {
  'The primary stopped, hung or is unreachable, or sentinel auth-pass is wrong. A primary that keeps reporting itself as a replica also counts as down.':
    '프라이머리가 종료됐거나, 멈췄거나, 연결되지 않거나, sentinel auth-pass가 틀렸습니다. 계속 자신을 복제본이라고 보고하는 프라이머리도 다운으로 봅니다.',
  "It stopped, hung or moved to another address, it announces an unreachable address, as behind Docker's NAT, or the password is wrong.":
    '그 노드가 종료됐거나, 멈췄거나, 주소가 바뀌었거나, Docker의 NAT 뒤에서처럼 닿을 수 없는 주소를 알리고 있거나, 비밀번호가 틀렸습니다.',
  'This sentinel could not save its state in its configuration file. It keeps running, but may have an outdated primary after a restart.':
    '이 센티널이 설정 파일에 상태를 저장하지 못했습니다. 계속 실행되지만, 재시작하면 예전 프라이머리 정보로 돌아갈 수 있습니다.',
  "Send PING to {0} from the sentinel's machine. If it is gone for good, run SENTINEL RESET {1} on each sentinel, 30 s apart, while the primary is up.":
    '센티널의 서버에서 {0}에 PING을 보내 보세요. 완전히 없어진 노드라면 프라이머리가 정상일 때 각 센티널에서 30초 간격으로 SENTINEL RESET {1:을} 실행하세요.',
  'This sentinel considers the primary {0}:{1} down. That is only its own view: an automatic failover needs a quorum of sentinels to agree (+odown).':
    '이 센티널이 프라이머리 {0}:{1:을} 다운으로 판단했습니다. 혼자만의 판단이며, 자동 페일오버에는 쿼럼만큼의 센티널이 동의해야 합니다(+odown).',
  'Read the log of {0}:{1}, starting down-after-milliseconds earlier (30 s by default). Check whether the other sentinels logged +sdown too.':
    '{0}:{1}의 로그를 down-after-milliseconds(기본 30초)만큼 앞에서부터 읽어 보세요. 다른 센티널도 +sdown을 기록했는지 확인하세요.',
  'This sentinel got no valid reply from {0}, a replica or former primary, for down-after-milliseconds. It does not choose a server that is down for promotion.':
    '이 센티널이 복제본 또는 이전 프라이머리인 {0}에서 down-after-milliseconds 동안 유효한 응답을 받지 못했습니다. 다운된 서버는 승격 대상으로 고르지 않습니다.',
  'This sentinel got no valid reply from the sentinel {0}:{1} for down-after-milliseconds. A failover still needs a majority of all known sentinels, including those that are down.':
    '이 센티널이 센티널 {0}:{1}에서 down-after-milliseconds 동안 유효한 응답을 받지 못했습니다. 페일오버에는 여전히 다운된 것까지 포함한 전체 센티널의 과반수가 필요합니다.',
  'Enough sentinels consider the primary {0}:{1} down: {2}, at a quorum of {3}. A failover also needs a leader, elected by a majority of all known sentinels.':
    '프라이머리 {0}:{1:을} 다운으로 판단한 센티널이 {2}개로, 쿼럼 {3}에 도달했습니다. 페일오버에는 알려진 전체 센티널의 과반수가 뽑은 리더도 필요합니다.',
  "Look in every sentinel's log for +switch-master or -failover-abort, and in the log of {0}:{1} for the cause.":
    '모든 센티널의 로그에서 +switch-master나 -failover-abort를 찾고, 원인은 {0}:{1}의 로그에서 찾아보세요.',
  'This sentinel got too few votes to lead a failover of {0}. It needs both the quorum and a majority of all sentinels that it knows, including those that are gone.':
    '이 센티널이 {0}의 페일오버를 이끌 만큼 표를 얻지 못했습니다. 쿼럼과 함께, 없어진 것까지 포함해 알고 있는 전체 센티널의 과반수가 필요합니다.',
  'Too many sentinels are unreachable, replaced sentinels are still counted, the vote was split, or another sentinel won.':
    '연결되지 않는 센티널이 너무 많거나, 교체된 센티널이 아직 집계되거나, 표가 갈렸거나, 다른 센티널이 당선됐습니다.',
  'Run SENTINEL CKQUORUM {0}. If it counts sentinels that are gone for good, run SENTINEL RESET on each sentinel, 30 s apart, once a primary is up.':
    'SENTINEL CKQUORUM {0:을} 실행하세요. 완전히 없어진 센티널이 집계된다면, 프라이머리가 정상이 된 뒤 각 센티널에서 30초 간격으로 SENTINEL RESET을 실행하세요.',
  'This sentinel led a failover of {0}, but gave up because it knew no replica that it could promote.':
    '이 센티널이 {0}의 페일오버를 이끌었지만, 승격할 수 있는 복제본이 없어 포기했습니다.',
  'The replicas are unknown to it, are unreachable, have replica-priority 0, or lost their link over ten times down-after-milliseconds before the primary was marked down.':
    '복제본을 모르거나, 복제본에 연결되지 않거나, replica-priority가 0이거나, 프라이머리가 다운으로 표시되기 전에 복제 연결이 down-after-milliseconds의 10배 넘게 끊겨 있었습니다.',
  'Run SENTINEL REPLICAS {0}, and check the address, flags, slave-priority and master-link-down-time of each replica.':
    'SENTINEL REPLICAS {0:을} 실행해 각 복제본의 주소, flags, slave-priority, master-link-down-time을 확인하세요.',
  'This sentinel gave up a failover of {0}, because it did not see the chosen replica become a primary within failover-timeout.':
    '선택한 복제본이 failover-timeout 안에 프라이머리가 되는 것을 확인하지 못해, 이 센티널이 {0}의 페일오버를 포기했습니다.',
  'The replica became unreachable, or rename-command or an ACL blocks a command of the promotion, such as SLAVEOF, CONFIG or CLIENT.':
    '복제본에 연결할 수 없게 됐거나, rename-command나 ACL이 SLAVEOF, CONFIG, CLIENT 같은 승격용 명령을 막고 있습니다.',
  'Run ROLE on the replica that +selected-slave names, since it may have been promoted anyway. Check its rename-command settings and ACL LOG.':
    '실제로는 승격됐을 수도 있으니 +selected-slave에 나온 복제본에서 ROLE을 실행하세요. 그 복제본의 rename-command 설정과 ACL LOG도 확인하세요.',
  'This sentinel considers the primary down, but waits until {0} on its clock before it tries to replace it. The delay is twice failover-timeout, 6 minutes by default.':
    '이 센티널은 프라이머리를 다운으로 보지만, 자기 시계로 {0}까지 기다린 뒤에 교체를 시도합니다. 대기 시간은 failover-timeout의 두 배로, 기본 6분입니다.',
  'It voted for another sentinel, which is normal in a successful failover, or its own attempt failed.':
    '다른 센티널에 투표했거나(성공하는 페일오버에서도 정상입니다), 자신의 시도가 실패했습니다.',
  "If no +switch-master follows, look for -failover-abort in every sentinel's log. A lower failover-timeout shortens the delay.":
    '뒤이어 +switch-master가 없다면 모든 센티널의 로그에서 -failover-abort를 찾아보세요. failover-timeout을 낮추면 대기 시간이 줄어듭니다.',
  'This sentinel now reports {0}:{1} as the primary of {2}, instead of {3}:{4}.':
    '이 센티널은 이제 {2}의 프라이머리로 {3}:{4} 대신 {0}:{1:을} 알려 줍니다.',
  'It completed a failover, or learned of one from another sentinel. A failover follows +odown or the command SENTINEL FAILOVER.':
    '페일오버를 마쳤거나, 다른 센티널에게서 페일오버 결과를 전달받았습니다. 페일오버는 +odown이나 SENTINEL FAILOVER 명령으로 시작됩니다.',
  'Check that clients have moved to {0}:{1}. Writes that only the former primary has are lost when it becomes a replica.':
    '클라이언트가 {0}:{1:으로} 옮겨 갔는지 확인하세요. 이전 프라이머리에만 있는 쓰기는 그 서버가 복제본이 될 때 유실됩니다.',
  'This sentinel told the primary {0}:{1} to become a replica of itself. Such a server can never sync, and by default rejects all writes from then on.':
    '이 센티널이 프라이머리 {0}:{1}에 자기 자신의 복제본이 되라고 명령했습니다. 이런 서버는 동기화할 수 없고, 기본 설정에서는 그때부터 모든 쓰기를 거부합니다.',
  "The sentinel lists the primary's address as a replica too. Its file has a stale known-replica line, or a replica announces that address.":
    '센티널이 프라이머리의 주소를 복제본으로도 알고 있습니다. 설정 파일에 오래된 known-replica 줄이 있거나, 어떤 복제본이 그 주소를 알리고 있습니다.',
  'This sentinel found {0} acting as a primary, and told it to replicate from {1}:{2}. A sync discards any writes that only the demoted server has.':
    '이 센티널이 프라이머리로 동작 중인 {0:을} 발견해 {1}:{2:을} 복제하라고 명령했습니다. 강등된 서버에만 있는 쓰기는 동기화할 때 버려집니다.',
  'A former primary returned after a failover, a replica restarted without replicaof, or an operator promoted it without the sentinels.':
    '페일오버 뒤에 이전 프라이머리가 돌아왔거나, 복제본이 replicaof 없이 재시작했거나, 운영자가 센티널을 거치지 않고 승격했습니다.',
  'This sentinel found that the replica {0} had another address for its primary, and told it to replicate from {1}:{2}.':
    '이 센티널이 복제본 {0}에 다른 프라이머리 주소가 설정된 것을 발견해 {1}:{2:을} 복제하라고 명령했습니다.',
  'The replica missed a failover, restarted with an old replicaof, or knows the same primary by another name or address.':
    '복제본이 페일오버를 놓쳤거나, 예전 replicaof로 재시작했거나, 같은 프라이머리를 다른 이름이나 주소로 알고 있습니다.',
  'If this repeats, compare replicaof on {0} with sentinel monitor on every sentinel, and look for a script that changes it back.':
    '반복된다면 {0}의 replicaof를 모든 센티널의 sentinel monitor와 비교하고, 설정을 되돌리는 스크립트가 있는지 찾아보세요.',
  'This sentinel did not run for over 2 s, or its clock jumped. It marks no server down and leads no failover until 30 s pass without another such gap.':
    '이 센티널이 2초 넘게 실행되지 못했거나 시계가 튀었습니다. 이런 일 없이 30초가 지날 때까지 서버를 다운으로 표시하지도, 페일오버를 이끌지도 않습니다.',
  'A slow DNS lookup or disk blocked it, its CPU was throttled, its machine was paused, or its clock was set.':
    '느린 DNS 조회나 디스크 때문에 멈췄거나, CPU가 스로틀링됐거나, 서버가 일시 정지됐거나, 시계가 조정됐습니다.',
  "With resolve-hostnames, time a lookup of each name, or use IP addresses. Also check the sentinel's CPU limit, its disk and the log of NTP.":
    'resolve-hostnames를 쓴다면 각 이름의 조회 시간을 재 보거나 IP 주소를 쓰세요. 센티널의 CPU 제한, 디스크, NTP 로그도 확인하세요.',
  'This sentinel could not resolve {0} to an IP address. At its start, that can make it exit; later, slow lookups can delay a failover.':
    '이 센티널이 {0}의 IP 주소를 찾지 못했습니다. 시작할 때라면 종료될 수 있고, 실행 중에는 느린 조회가 페일오버를 늦출 수 있습니다.',
  'The resolve-hostnames setting is off, which is the default, or the name has no DNS record. Docker and Kubernetes remove the record of a stopped container or pod.':
    'resolve-hostnames 설정이 기본값대로 꺼져 있거나, 그 이름의 DNS 레코드가 없습니다. Docker와 Kubernetes는 중지된 컨테이너나 파드의 레코드를 지웁니다.',
  "Set sentinel resolve-hostnames yes, and run getent hosts on the sentinel's machine to test the name. Prefer fixed IP addresses, or names that outlive a container.":
    'sentinel resolve-hostnames yes를 설정하고, 센티널의 서버에서 getent hosts로 이름을 조회해 보세요. 고정 IP 주소나 컨테이너가 없어져도 남는 이름을 쓰는 편이 좋습니다.',
  'The file itself is mounted into a container. A sentinel saves by replacing the file, and a mount point cannot be replaced.':
    '파일 자체가 컨테이너에 마운트돼 있습니다. 센티널은 파일을 교체해서 저장하는데, 마운트 지점은 교체할 수 없습니다.',
  'Mount the directory of the file instead of the file itself, or the sentinel forgets the current primary when it restarts.':
    '파일 대신 파일이 있는 디렉터리를 마운트하세요. 그러지 않으면 센티널이 재시작할 때 현재 프라이머리를 잊습니다.',
  'The sentinel is not allowed to create a temporary file in the directory of its configuration file, or the disk is full.':
    '센티널이 설정 파일의 디렉터리에 임시 파일을 만들 권한이 없거나, 디스크가 가득 찼습니다.',
  'Make the file and its directory writable, check the free space, and run SENTINEL FLUSHCONFIG. Otherwise the sentinel forgets the current primary when it restarts.':
    '파일과 디렉터리에 쓸 수 있게 하고, 여유 공간을 확인한 뒤 SENTINEL FLUSHCONFIG를 실행하세요. 그러지 않으면 센티널이 재시작할 때 현재 프라이머리를 잊습니다.',
  'This sentinel exits at its start, because it has no writable configuration file in which to save its state.':
    '상태를 저장할, 쓰기 가능한 설정 파일이 없어서 이 센티널은 시작하자마자 종료됩니다.',
  'The file belongs to another user, or is read-only, as a Kubernetes ConfigMap is. The command line may also name no file.':
    '파일이 다른 사용자 소유이거나, Kubernetes ConfigMap처럼 읽기 전용입니다. 명령줄에 파일을 지정하지 않았을 수도 있습니다.',
  'Copy the file once to a persistent directory that the sentinel can write, and pass that copy as its first argument.':
    '센티널이 쓸 수 있는 영구 디렉터리에 파일을 한 번만 복사하고, 그 사본을 첫 번째 인자로 넘기세요.',
  'The sentinel {0} announced the address {1}:{2}, which did not match what this sentinel had stored for that ID.':
    '센티널 {0:이} 주소 {1}:{2:을} 알렸는데, 이 센티널이 그 ID로 저장해 둔 주소와 달랐습니다.',
  'It restarted with a new address. If the line repeats, two sentinels may share an ID from a copied file, or a host name may resolve inconsistently.':
    '그 센티널이 새 주소로 재시작했습니다. 이 줄이 반복된다면 파일을 복사해 두 센티널의 ID가 같거나, 호스트 이름의 조회 결과가 일정하지 않을 수 있습니다.',
  "If this repeats, check that sentinel myid differs in every sentinel's file, and set sentinel announce-ip to a stable address.":
    '반복된다면 센티널마다 설정 파일의 sentinel myid가 다른지 확인하고, sentinel announce-ip를 고정된 주소로 설정하세요.',
  'A sentinel with a different ID announced {0}:{1}, which was the address of the sentinel {2}.':
    '센티널 {2}의 주소였던 {0}:{1:을} ID가 다른 센티널이 자기 주소로 알렸습니다.',
  'That sentinel restarted without its saved file, and generated a new ID. If the line repeats, several sentinels may announce the same address.':
    '그 센티널이 저장된 파일 없이 재시작해 새 ID를 만들었습니다. 이 줄이 반복된다면 여러 센티널이 같은 주소를 알리고 있을 수 있습니다.',
  "Keep each sentinel's file across restarts, and give each its own address. Check SENTINEL SENTINELS for stale entries, which raise the majority.":
    '각 센티널의 파일을 재시작 후에도 유지하고, 센티널마다 다른 주소를 쓰세요. 오래된 항목은 필요한 과반수를 높이므로 SENTINEL SENTINELS로 확인하세요.',
  'This sentinel forgot the replicas, the other sentinels and any running failover of {0}. It needs a reachable primary to discover the replicas again.':
    '이 센티널이 {0}의 복제본, 다른 센티널, 진행 중이던 페일오버를 잊었습니다. 복제본을 다시 찾으려면 프라이머리에 연결할 수 있어야 합니다.',
  'An operator or a script sent SENTINEL RESET, usually to remove stale entries.':
    '운영자나 스크립트가 SENTINEL RESET을 보냈습니다. 보통 오래된 항목을 지우기 위해서입니다.',
  'Check that SENTINEL REPLICAS {0} lists the replicas again. Reset one sentinel at a time, and never while the primary is down.':
    'SENTINEL REPLICAS {0}에 복제본이 다시 나오는지 확인하세요. 센티널은 하나씩 리셋하고, 프라이머리가 다운된 동안에는 리셋하지 마세요.',
  'This sentinel stopped monitoring {0} at {1}:{2}, and forgot its settings for that primary.':
    '이 센티널이 {1}:{2}의 {0} 모니터링을 중단하고, 그 프라이머리의 설정을 지웠습니다.',
  'A client sent SENTINEL REMOVE. Some Kubernetes operators do that to replace a placeholder address.':
    '클라이언트가 SENTINEL REMOVE를 보냈습니다. 일부 Kubernetes 오퍼레이터는 임시 주소를 바꿀 때 이렇게 합니다.',
  'If {0} is still in use, check that a +monitor line with the right address follows.':
    '{0:을} 아직 사용 중이라면 올바른 주소의 +monitor 줄이 뒤따르는지 확인하세요.',
  'Check whether clients wrote to {0} while there were two primaries. To change the primary on purpose, stop the writers and use SENTINEL FAILOVER, which loses the writes that the old primary accepts until it is demoted.':
    '프라이머리가 둘인 동안 클라이언트가 {0}에 썼는지 확인하세요. 프라이머리를 일부러 바꾸려면 쓰기를 멈춘 뒤 SENTINEL FAILOVER를 쓰세요. 이전 프라이머리가 강등되기 전까지 받은 쓰기는 유실됩니다.',
  "Check that no replica announces {0}:{1}. Remove the known-replica line for that address from each sentinel's file while that sentinel is stopped. If no server is a primary, send that one REPLICAOF NO ONE.":
    '{0}:{1:을} 자기 주소로 알리는 복제본이 없는지 확인하세요. 각 센티널을 멈춘 상태에서 그 파일에서 이 주소의 known-replica 줄을 지우세요. 프라이머리인 서버가 없다면 그 서버에 REPLICAOF NO ONE을 보내세요.',
};
