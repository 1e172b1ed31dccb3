/** The meanings of log messages about replication, in Korean. */

export const replicationMessagesKorean: Readonly<Record<string, string>> = {
  'The machine of the primary is down, its address has changed, or a firewall drops the traffic. A primary that hangs can look the same.':
    '프라이머리의 서버가 다운됐거나, 주소가 바뀌었거나, 방화벽이 트래픽을 버립니다. 프라이머리가 멈춘 경우도 똑같이 보일 수 있습니다.',
  "Send PING to the primary with redis-cli from the replica's machine. INFO replication on the replica shows the address that it uses.":
    '복제본의 서버에서 redis-cli로 프라이머리에 PING을 보내 보세요. 복제본이 쓰는 주소는 복제본의 INFO replication에 나옵니다.',
  'The network or the machine of the primary failed, or a slow command, a fork or swapping blocked one of the two servers.':
    '네트워크나 프라이머리의 서버에 장애가 났거나, 느린 명령, fork, 스왑 때문에 둘 중 한쪽이 멈췄습니다.',
  "Check the primary's log, its SLOWLOG GET and the network. Keep repl-timeout well above the longest pause and repl-ping-replica-period.":
    '프라이머리의 로그와 SLOWLOG GET, 네트워크를 확인하세요. repl-timeout은 가장 긴 멈춤과 repl-ping-replica-period보다 넉넉히 길게 두세요.',
  "Look in the primary's log at that time for output buffer limits, a timeout or a restart.":
    '그 시각의 프라이머리 로그에서 출력 버퍼 제한, 타임아웃, 재시작을 찾아보세요.',
  'A command made this server a replica of {0}. By default it rejects writes, and a full sync replaces all its data.':
    '명령을 받아 이 서버가 {0}의 복제본이 됐습니다. 기본 설정에서는 쓰기를 거부하며, 전체 동기화를 하면 데이터가 모두 교체됩니다.',
  'This replica tried to connect to {0}, and the connection was refused. It retries every second, and receives no new data meanwhile.':
    '이 복제본이 {0}에 연결하려 했지만 거부됐습니다. 1초마다 다시 시도하며, 그동안 새 데이터를 받지 못합니다.',
  'The primary is not running, its bind setting omits that address, or the port is wrong. In a container, 127.0.0.1 is the container itself.':
    '프라이머리가 실행 중이 아니거나, bind 설정에 그 주소가 없거나, 포트가 틀렸습니다. 컨테이너 안에서 127.0.0.1은 그 컨테이너 자신입니다.',
  'Check that the primary is running. Compare its bind and port settings with the address in INFO replication on the replica. If it has stopped, look at which data it would load before you start it: a primary that starts with older data, or none, overwrites that of its replicas.':
    '프라이머리가 실행 중인지 확인하세요. 프라이머리의 bind, port 설정을 복제본의 INFO replication에 나오는 주소와 비교하세요. 프라이머리가 멈춰 있다면, 시작하기 전에 어떤 데이터를 로드할지 살펴보세요. 더 오래된 데이터로 시작하거나 데이터 없이 시작한 프라이머리는 복제본의 데이터를 덮어씁니다.',
  'This replica could not begin to connect to {0}. It retries every second, and receives no new data meanwhile.':
    '이 복제본이 {0}에 연결을 시작하지도 못했습니다. 1초마다 다시 시도하며, 그동안 새 데이터를 받지 못합니다.',
  'The host name does not resolve, in which case the error text is misleading. Less often, there is no route or no free file descriptor.':
    '호스트 이름을 찾지 못한 경우가 많고, 이때 오류 문구는 실제 원인과 다릅니다. 드물게는 경로나 남은 파일 디스크립터가 없습니다.',
  "Resolve the primary's name with getent hosts on the replica's machine. In Kubernetes, a pod has no DNS record by default until it is ready.":
    '복제본의 서버에서 getent hosts로 프라이머리의 이름을 조회하세요. Kubernetes에서는 기본적으로 파드가 준비되기 전까지 DNS 레코드가 없습니다.',
  'This replica got no reply while connecting to {0}. It keeps trying, and receives no new data meanwhile.':
    '이 복제본이 {0}에 연결하는 동안 응답을 받지 못했습니다. 계속 다시 시도하며, 그동안 새 데이터를 받지 못합니다.',
  'This server is a replica, so by default it rejects writes. The connection to {0} failed before a sync could begin.':
    '이 서버는 복제본이므로 기본 설정에서는 쓰기를 거부합니다. {0:과}의 연결이 동기화를 시작하기 전에 실패했습니다.',
  'The TLS settings of the two sides differ, the primary was stopping, a proxy closed the connection, or the peer is not a Redis server.':
    '양쪽의 TLS 설정이 다르거나, 프라이머리가 종료 중이었거나, 프록시가 연결을 닫았거나, 상대가 Redis 서버가 아닙니다.',
  "Check tls-replication and the primary's log. If you never configured that primary, this server's port may be open to outsiders: firewall it, and set a password.":
    'tls-replication과 프라이머리의 로그를 확인하세요. 그 프라이머리를 설정한 적이 없다면 이 서버의 포트가 외부에 열려 있을 수 있으니, 방화벽으로 막고 비밀번호를 설정하세요.',
  'This replica cannot sync, because {0} is in protected mode and accepts only loopback connections.':
    '{0:이} 보호 모드여서 루프백 연결만 받으므로, 이 복제본은 동기화할 수 없습니다.',
  'The primary has no password, and protected-mode is on, which is the default.':
    '프라이머리에 비밀번호가 없고, protected-mode가 기본값대로 켜져 있습니다.',
  'Set requirepass and masterauth on every data node, and give clients and sentinels the password. Turn protected-mode off only behind a firewall.':
    '모든 데이터 노드에 requirepass와 masterauth를 설정하고, 클라이언트와 센티널에도 비밀번호를 지정하세요. protected-mode는 방화벽 안에서만 끄세요.',
  'This replica sent a password, but {0} has none. It cannot sync until the two settings agree.':
    '이 복제본은 비밀번호를 보냈지만 {0}에는 비밀번호가 없습니다. 두 설정이 일치할 때까지 동기화할 수 없습니다.',
  'Only some nodes were given the password, or the primary restarted and forgot a requirepass from CONFIG SET.':
    '일부 노드에만 비밀번호를 설정했거나, 프라이머리가 재시작하면서 CONFIG SET으로 지정한 requirepass가 사라졌습니다.',
  'This replica lacks the password or a permission that {0} requires. It keeps trying to sync.':
    '이 복제본에는 {0:이} 요구하는 비밀번호나 권한이 없습니다. 동기화를 계속 다시 시도합니다.',
  'The masterauth setting is missing or outdated, often on a former primary. NOPERM means that the ACL user may not run the command.':
    'masterauth 설정이 없거나 예전 값입니다. 이전 프라이머리에서 흔합니다. NOPERM은 ACL 사용자에게 그 명령의 권한이 없다는 뜻입니다.',
  'Set masterauth, and masteruser if there is one, on every data node, including the first primary. An ACL user needs +psync, +replconf and +ping.':
    '최초의 프라이머리를 포함한 모든 데이터 노드에 masterauth를 설정하고, 사용자가 있다면 masteruser도 설정하세요. ACL 사용자에게는 +psync, +replconf, +ping이 필요합니다.',
  'This replica cannot sync yet, because {0} is loading data. It retries automatically.':
    '{0:이} 데이터를 로드하는 중이어서 이 복제본은 아직 동기화할 수 없습니다. 자동으로 다시 시도합니다.',
  'The primary has just started, or it is itself a replica in a full sync.':
    '프라이머리가 방금 시작했거나, 그 자신도 전체 동기화 중인 복제본입니다.',
  'Wait for the load to finish. INFO persistence on the primary estimates the remaining time in loading_eta_seconds.':
    '로드가 끝나기를 기다리세요. 남은 예상 시간은 프라이머리의 INFO persistence에 loading_eta_seconds로 나옵니다.',
  'This replica cannot sync, because {0} is itself a replica whose replication link is down.':
    '{0}도 복제 연결이 끊긴 복제본이어서, 이 복제본은 동기화할 수 없습니다.',
  'A failover is under way, or replicaof names a former primary. If it lasts, a server may replicate from itself, or two from each other.':
    '페일오버가 진행 중이거나, replicaof가 이전 프라이머리를 가리킵니다. 계속된다면 서버가 자기 자신을 복제하거나 두 서버가 서로를 복제하고 있을 수 있습니다.',
  'This replica tried to sync, and {0} sent an error or an unexpected reply. The reply describes that server, not this one.':
    '이 복제본이 동기화를 시도했지만 {0:이} 오류나 예상 밖의 응답을 보냈습니다. 응답 내용은 이 서버가 아니라 상대 서버에 관한 것입니다.',
  'The primary cannot save (MISCONF), runs a long script (BUSY), is in a FAILOVER, has reached maxclients, or has SYNC and PSYNC disabled, as in many managed services.':
    '프라이머리가 저장에 실패했거나(MISCONF), 긴 스크립트를 실행 중이거나(BUSY), FAILOVER 중이거나, maxclients에 도달했거나, 많은 관리형 서비스처럼 SYNC와 PSYNC를 막아 두었습니다.',
  "Read the primary's log, and fix the error there. The replica retries automatically.":
    '프라이머리의 로그를 읽고 그쪽에서 오류를 해결하세요. 복제본은 자동으로 다시 시도합니다.',
  'The replication link from this server to {0} was closed by one of the two sides, or broke. A server that remains a replica reconnects automatically.':
    '이 서버와 {0} 사이의 복제 연결을 어느 한쪽이 닫았거나 연결이 끊겼습니다. 계속 복제본으로 남는 서버는 자동으로 다시 연결합니다.',
  'The primary stopped or dropped the replica, or the network failed. A promotion or a change of primary also closes the link.':
    '프라이머리가 종료됐거나 복제본의 연결을 끊었거나, 네트워크에 장애가 났습니다. 승격되거나 프라이머리가 바뀔 때도 연결이 닫힙니다.',
  'This replica read nothing from {0} for repl-timeout, 60 s by default. It closes the link and reconnects.':
    '이 복제본이 repl-timeout(기본 60초) 동안 {0}에서 아무것도 읽지 못했습니다. 연결을 닫고 다시 연결합니다.',
  'The connection to {0} broke before this replica had the whole snapshot of a full sync. The next attempt starts from the beginning.':
    '이 복제본이 전체 동기화의 스냅샷을 다 받기 전에 {0:과}의 연결이 끊겼습니다. 다음 시도는 처음부터 다시 시작합니다.',
  'The primary dropped the replica for client-output-buffer-limit replica or repl-timeout, its snapshot failed, or it stopped.':
    '프라이머리가 client-output-buffer-limit replica나 repl-timeout 때문에 연결을 끊었거나, 스냅샷 생성에 실패했거나, 종료됐습니다.',
  'During a full sync, this replica read nothing from {0} for repl-timeout, 60 s by default. The next attempt starts from the beginning.':
    '전체 동기화 중에 이 복제본이 repl-timeout(기본 60초) 동안 {0}에서 아무것도 읽지 못했습니다. 다음 시도는 처음부터 다시 시작합니다.',
  'This replica could not store the snapshot from {0} on its own disk. The full sync failed, and is retried.':
    '이 복제본이 {0}의 스냅샷을 자기 디스크에 저장하지 못했습니다. 전체 동기화가 실패했으며 다시 시도합니다.',
  'Its data directory is full, read-only or owned by another user, or the snapshot file is a mount point. By default a sync needs the disk even without persistence.':
    '데이터 디렉터리가 가득 찼거나, 읽기 전용이거나, 다른 사용자 소유이거나, 스냅샷 파일이 마운트 지점입니다. 기본 설정에서는 영속성을 꺼도 동기화에 디스크가 필요합니다.',
  'Run CONFIG GET dir on the replica. Make that directory writable for the server, with space for a second snapshot.':
    '복제본에서 CONFIG GET dir을 실행하세요. 서버가 그 디렉터리에 쓸 수 있게 하고, 스냅샷 하나가 더 들어갈 공간을 확보하세요.',
  'This server dropped a replica whose output buffer had reached client-output-buffer-limit replica. The line reports {0} for that buffer.':
    '출력 버퍼가 client-output-buffer-limit replica에 도달한 복제본의 연결을 이 서버가 끊었습니다. 이 줄에 기록된 버퍼 크기는 {0}입니다.',
  'Writes piled up during a full sync, which can then fail at every attempt. A slow replica, a burst of writes or one huge value also fills the buffer.':
    '전체 동기화 중에 쓰기가 쌓였습니다. 이 경우 동기화가 매번 실패할 수 있습니다. 느린 복제본, 쓰기 폭주, 아주 큰 값 하나도 버퍼를 채웁니다.',
  'Raise the hard and soft limits of client-output-buffer-limit replica above the volume of writes during one full sync. The primary needs that much free memory.':
    'client-output-buffer-limit replica의 하드 제한과 소프트 제한을 전체 동기화 한 번 동안의 쓰기 양보다 크게 올리세요. 프라이머리에 그만큼의 여유 메모리가 필요합니다.',
  'This server dropped the replica {0}, after it saw no acknowledgement or no progress in a full sync for repl-timeout, 60 s by default.':
    'repl-timeout(기본 60초) 동안 확인 응답이 없거나 전체 동기화가 진행되지 않아, 이 서버가 복제본 {0}의 연결을 끊었습니다.',
  'The network or the machine of the replica failed, or a slow command, a slow disk or swapping blocked one of the two servers.':
    '네트워크나 복제본의 서버에 장애가 났거나, 느린 명령, 느린 디스크, 스왑 때문에 둘 중 한쪽이 멈췄습니다.',
  'Read the log of {0} at that time. If it was only busy, raise repl-timeout on both servers.':
    '그 시각의 {0} 로그를 읽어 보세요. 바빴을 뿐이라면 두 서버 모두 repl-timeout을 올리세요.',
  'A connection between this server and its replica {0} was closed by one of the two sides, or broke.':
    '이 서버와 복제본 {0} 사이의 연결 하나를 어느 한쪽이 닫았거나 연결이 끊겼습니다.',
  'The replica stopped, a role changed, or a timeout or buffer limit was reached. The end of a dual-channel sync or of redis-cli --rdb can also log it.':
    '복제본이 종료됐거나, 역할이 바뀌었거나, 타임아웃이나 버퍼 제한에 걸렸습니다. 듀얼 채널 동기화나 redis-cli --rdb가 끝날 때도 기록될 수 있습니다.',
  "Check that INFO replication lists {0} as online. If it does not, read that replica's log.":
    'INFO replication에 {0:이} online으로 나오는지 확인하세요. 아니라면 그 복제본의 로그를 읽어 보세요.',
  "The replica {0} asked to resume from a position outside the backlog, this server's buffer of recent writes. It needs a full sync instead.":
    '복제본 {0:이} 이 서버의 최근 쓰기 버퍼인 백로그에 없는 위치부터 이어받기를 요청했습니다. 대신 전체 동기화가 필요합니다.',
  'More was written while the replica was disconnected or behind than repl-backlog-size holds.':
    '복제본이 끊겨 있거나 뒤처진 동안 repl-backlog-size보다 많은 쓰기가 있었습니다.',
  'Set repl-backlog-size on every data node above the bytes written per second times the longest disconnection that you expect.':
    '모든 데이터 노드의 repl-backlog-size를 초당 쓰기 바이트 수와 예상되는 최장 단절 시간의 곱보다 크게 설정하세요.',
  'A replica asked to resume a history of writes that this server does not know. It needs a full sync, which replaces any data that it has.':
    '복제본이 이 서버가 모르는 쓰기 이력을 이어받겠다고 요청했습니다. 전체 동기화가 필요하며, 복제본에 데이터가 있다면 교체됩니다.',
  'This is normal when a node first becomes a replica, as in a new cluster. It also follows a restart of this server, or the return of a former primary.':
    '새 클러스터에서처럼 노드가 처음 복제본이 될 때는 정상입니다. 이 서버가 재시작했거나 이전 프라이머리가 돌아온 뒤에도 나타납니다.',
  'A new replica needs no action. If the primary has just restarted, check its DBSIZE: replicas copy an empty primary too.':
    '새 복제본이라면 조치할 것이 없습니다. 프라이머리가 방금 재시작했다면 DBSIZE를 확인하세요. 복제본은 빈 프라이머리도 그대로 복제합니다.',
  'A replica has {0} of the previous replication stream that this server lacks, and a full sync discards that. It may hold writes, or only pings and sentinel messages.':
    '복제본에는 이 서버에 없는 이전 복제 스트림이 {0} 있으며, 전체 동기화를 하면 버려집니다. 쓰기가 들어 있을 수도 있고, PING과 센티널 메시지뿐일 수도 있습니다.',
  'A former primary kept running after a failover, a replica was promoted while behind, or this server restarted from an older snapshot.':
    '페일오버 뒤에도 이전 프라이머리가 계속 실행됐거나, 뒤처진 복제본이 승격됐거나, 이 서버가 오래된 스냅샷으로 재시작했습니다.',
  "Check in your application's logs whether it wrote around the failover or restart. Setting min-replicas-to-write limits how long an isolated primary accepts writes.":
    '페일오버나 재시작 무렵에 쓰기가 있었는지 애플리케이션 로그에서 확인하세요. min-replicas-to-write를 설정하면 고립된 프라이머리가 쓰기를 받는 시간이 제한됩니다.',
  'A sentinel sends this command during a failover, when a former primary returns, or when a replica has the wrong primary.':
    '센티널은 페일오버 중이거나, 이전 프라이머리가 돌아왔거나, 복제본의 프라이머리가 잘못됐을 때 이 명령을 보냅니다.',
  "Look in the sentinels' logs for +switch-master, +convert-to-slave or +fix-slave-config.":
    '센티널의 로그에서 +switch-master, +convert-to-slave, +fix-slave-config를 찾아보세요.',
  'An operator, a script or a sentinel sent REPLICAOF. Attackers also send it to servers that are open to the internet.':
    '운영자, 스크립트, 센티널 중 하나가 REPLICAOF를 보냈습니다. 공격자도 인터넷에 열린 서버에 이 명령을 보냅니다.',
  'Identify the client by addr= in the line. If {0} is not your server, firewall the port, set a password, and check the machine for an intrusion.':
    '이 줄의 addr=로 클라이언트를 확인하세요. {0:이} 모르는 서버라면 포트를 방화벽으로 막고, 비밀번호를 설정하고, 침입 흔적을 점검하세요.',
  'A command made this server a primary. It keeps the data that it has, and receives nothing more from its former primary.':
    '명령을 받아 이 서버가 프라이머리가 됐습니다. 가진 데이터는 유지하며, 이전 프라이머리에서는 더 이상 아무것도 받지 않습니다.',
  'A sentinel promoted it, or an operator or a tool used REPLICAOF NO ONE or FAILOVER.':
    '센티널이 승격했거나, 운영자나 도구가 REPLICAOF NO ONE 또는 FAILOVER를 실행했습니다.',
  'Run ROLE on every data node, and check that there is only one primary and that clients write to it.':
    '모든 데이터 노드에서 ROLE을 실행해, 프라이머리가 하나뿐이고 클라이언트가 그곳에 쓰는지 확인하세요.',
  "Set requirepass on the primary, or an empty masterauth on the replica. If the primary has restarted, first compare DBSIZE on both: the sync replaces the replica's data.":
    '프라이머리에 requirepass를 설정하거나 복제본의 masterauth를 비우세요. 프라이머리가 재시작했다면 동기화가 복제본의 데이터를 교체하므로 먼저 양쪽의 DBSIZE를 비교하세요.',
  'Run ROLE on every data node. If none is a primary and no failover is under way, send REPLICAOF NO ONE to the one with the newest data, by DBSIZE and master_repl_offset. Writes that it lacks are lost.':
    '모든 데이터 노드에서 ROLE을 실행하세요. 프라이머리가 없고 페일오버도 진행 중이 아니라면, DBSIZE와 master_repl_offset으로 보아 데이터가 가장 최신인 노드에 REPLICAOF NO ONE을 보내세요. 그 노드에 없는 쓰기는 유실됩니다.',
  'This replica could not connect to {0}. It retries every second, and receives no new data meanwhile.':
    '이 복제본은 {0}에 연결하지 못했습니다. 1초마다 다시 시도하며, 그동안 새 데이터를 받지 못합니다.',
  'The primary is not running, or its address is wrong. With TLS, Redis logs (null) for a refused connection. Less often, the TLS settings of the two sides differ.':
    '프라이머리가 실행 중이 아니거나 주소가 틀렸습니다. TLS를 쓰면 Redis는 거부된 연결을 (null)로 기록합니다. 드물게는 양쪽의 TLS 설정이 다른 경우도 있습니다.',
  "Check that the primary is running, and send it PING from the replica's machine. If it replies, compare the TLS settings and ports of both. If it has stopped, look at which data it would load before you start it: a primary that starts with older data, or none, overwrites that of its replicas.":
    '프라이머리가 실행 중인지 확인하고, 복제본의 서버에서 PING을 보내 보세요. 응답한다면 양쪽의 TLS 설정과 포트를 비교하세요. 프라이머리가 멈춰 있다면, 시작하기 전에 어떤 데이터를 로드할지 살펴보세요. 더 오래된 데이터로 시작하거나 데이터 없이 시작한 프라이머리는 복제본의 데이터를 덮어씁니다.',
};
