/**
 * What `faultline claims` says: the statements of the notes, the conditions under which they hold, and what runs
 * showed, in Korean.
 */
export const claimsKorean: Readonly<Record<string, string>> = {
  // Verdicts.
  'holds if {0}': '조건부 성립: {0}',
  '(expected: {0})': '(예상: {0})',
  '{0}: {1} hold, {2} hold under a condition, {3} are refuted': '{0}: 성립 {1}, 조건부 성립 {2}, 반증 {3}',
  'OK: {0}': 'OK: {0}',
  'FAILED: {0}; not as expected: {1}': '실패: {0}. 예상과 다른 번호: {1}',
  '{0}: line {1} differs from what was run just now': '{0}: {1}번째 줄이 방금 실행한 결과와 다릅니다',
  'page: {0}': '페이지: {0}',
  'run:  {0}': '실행:   {0}',

  // What several of them say.
  '{0}, {1} and {2}': '{0}, {1}, {2}',
  '1 request': '요청 1건',
  '{0} requests': '요청 {0,}건',
  '1 redirection': '리디렉션 1번',
  '{0} redirections': '리디렉션 {0}번',
  '1 failover': '페일오버 1회',
  '1 snapshot': '스냅샷 1번',
  '{0} snapshots': '스냅샷 {0}번',
  'no outage': '중단 없음',
  '{0} without writes': '쓰기 중단 {0}',
  '{0} was promoted': '{0:이} 승격됨',
  'nobody was promoted': '승격된 노드 없음',

  // One node.
  'One node: no redundancy, no failover.': '노드가 하나면 이중화도 페일오버도 없습니다.',
  '{0} replicas; killed at {1}, nobody took over, and no write was answered for the {2} that were left':
    '복제본 {0}개. {1}에 강제 종료된 뒤 이어받은 노드가 없고, 남은 {2} 동안 쓰기에 응답이 없었음',

  // Replication.
  'A value written to the primary can be read from the replicas.': '프라이머리에 쓴 값을 복제본에서 읽을 수 있습니다.',
  "the replica's link to the primary is up, so that the write has arrived":
    '복제본이 프라이머리와 연결되어 있어서 쓰기가 이미 도착했을 때',
  'half a second after SET hello the replicas answered {0}': 'SET hello 0.5초 뒤 복제본들의 응답: {0}',
  'after SET goodbye the one that was cut off answered {0}, the other {1}':
    'SET goodbye 뒤의 응답: 연결이 끊긴 복제본은 {0}, 다른 복제본은 {1}',
  'Because the data has a copy, losing one node loses no data.':
    '데이터에 사본이 있으므로 노드 하나를 잃어도 데이터는 유실되지 않습니다.',
  'a replica lost power: {0} of {1} acknowledged writes lost':
    '복제본의 전원이 끊김: OK로 응답한 쓰기 {1,}건 중 {0,}건 유실',
  'the primary lost power: {0} acknowledged writes lost in three seeds':
    '프라이머리의 전원이 끊김: 시드 3개에서 유실된 쓰기가 각각 {0}건',
  'After the primary dies nothing is promoted until somebody does it by hand.':
    '프라이머리가 죽으면 사람이 직접 승격할 때까지 아무것도 승격되지 않습니다.',
  "dead for {0} without a promotion; the first came with the operator's command, after {1} without writes":
    '죽고 나서 {0} 동안 승격 없음. 운영자의 명령으로 처음 승격됨, 쓰기 중단 {1}',
  'Each primary has a replication ID and an offset; same ID and different offset means the replica must catch up.':
    '프라이머리마다 복제 ID와 오프셋이 있습니다. ID가 같고 오프셋이 다르면 복제본이 따라잡아야 합니다.',
  'cut off for 75 s, a replica came back with the same ID at offset {0}, was sent what it lacked, and all ended with ID {1} at offset {2}; no snapshot beyond the {3} of the start':
    '75초 동안 끊겼던 복제본이 같은 ID와 오프셋 {0:으로} 돌아와 빠진 부분만 받았고, 모두 ID {1}, 오프셋 {2:으로} 끝남. 처음의 {3}번 말고는 스냅샷 없음',
  'The replication ID changes when an instance is promoted, or restarts from scratch as a primary.':
    '복제 ID는 인스턴스가 승격되거나, 프라이머리로 빈 채 다시 시작할 때 바뀝니다.',
  'promoted: {0} became {1}': '승격: {0}에서 {1:으로} 바뀜',
  'restarted empty: {0} became {1}': '빈 채로 재시작: {0}에서 {1:으로} 바뀜',
  'a broken link alone changed none': '연결이 끊긴 것만으로는 바뀌지 않음',
  'The offset advances with the stream of writes.': '오프셋은 쓰기 스트림을 따라 늘어납니다.',
  'one SET moved it from {0} to {1}, on the replica too; a restart of the primary, as a deployment makes one, did not move it but began a new ID at {2}':
    'SET 한 번에 {0}에서 {1:으로} 늘었고 복제본도 같음. 배포할 때처럼 프라이머리를 재시작하면 이어서 늘지 않고 새 ID로 {2}부터 시작함',
  'Synchronisation is by a snapshot (RDB) or by sending what is missing.':
    '동기화는 스냅샷(RDB)을 보내거나 빠진 부분만 보내서 합니다.',
  'behind a link that was cut: {0} at the start, {1} resumed': '링크가 끊겼던 복제본: 처음에 {0}, 이어받기 {1}번',
  'behind more than the backlog holds: {0} to resume refused, {1}':
    '백로그보다 많이 뒤처진 복제본: 거절된 이어받기 {0}, {1}',
  'behind a promoted replica: {0} resumed under its new ID': '승격된 복제본을 따르던 복제본: 새 ID로 이어받기 {0}번',
  'Replication is asynchronous.': '복제는 비동기입니다.',
  'cut off from all replicas the primary went on to acknowledge writes, {0} that no replica ever had; the slowest answer took {1} ms':
    '모든 복제본과 끊긴 프라이머리가 계속 OK로 응답함. 그중 {0,}건은 어느 복제본도 받지 못함. 가장 느린 응답이 {1}ms',

  // Sentinel.
  "Sentinels monitor primary and replicas, notify, fail over automatically, and tell clients the primary's address.":
    '센티널은 프라이머리와 복제본을 감시하고, 알리고, 자동으로 페일오버하고, 클라이언트에 프라이머리의 주소를 알려 줍니다.',
  'down after {0}, {1} promoted, {2} published by {3} sentinels; asked for the address they said {4}, then {5}; clients wrote again after {6}':
    '{0} 뒤 다운 판정, {1} 승격, 센티널 {3}개가 {2} 발행. 주소를 물으면 {4}, 그다음에는 {5:으로} 응답. 클라이언트의 쓰기는 {6} 뒤 재개됨',
  'The other replicas are reconfigured to follow the new primary.':
    '나머지 복제본은 새 프라이머리를 따르도록 재설정됩니다.',
  '{0} of {1} other replicas followed {2}, {3} after the kill':
    '나머지 복제본 {1}개 중 {0}개가 강제 종료 {3} 뒤 {2:을} 따름',
  'Only first-level replicas can be promoted, never a replica of a replica.':
    '프라이머리에 직접 연결된 복제본만 승격될 수 있고, 복제본의 복제본은 승격되지 않습니다.',
  "the primary never listed it: Sentinel knows replicas from the primary's INFO, and forgets none":
    '프라이머리의 목록에 한 번도 없었을 때. 센티널은 프라이머리의 INFO로 복제본을 알게 되고, 한번 알면 잊지 않음',
  'n3 followed n2 from its start, n2 had priority 0: {0}': 'n3이 처음부터 n2를 따랐고 n2의 replica-priority가 0: {0}',
  "n3 had been the primary's own before it was sent behind n2: {0}":
    'n3이 n2 뒤로 옮겨지기 전에 프라이머리를 직접 따랐음: {0}',
  'The replica with the smallest replica-priority is chosen; 0 is never promoted; ties are broken by the engine.':
    'replica-priority 값이 가장 작은 복제본이 선택되고, 0이면 절대 승격되지 않습니다. 값이 같으면 엔진이 정합니다.',
  'of priorities 100, 10 and 0 the one with {0} was chosen; left with 0 alone nobody was promoted':
    'replica-priority 100, 10, 0 중 {0:이} 선택됨. 0만 남자 승격된 노드 없음',
  'of two with 100 the one with more data was chosen': '값이 100인 둘 중 데이터가 더 앞선 쪽이 선택됨',
  'Three or more sentinels, on machines that fail independently.': '센티널은 3개 이상을, 함께 죽지 않는 서버에 둡니다.',
  'three on three machines, one lost: {0}': '서버 3대에 셋, 한 대를 잃음: {0}',
  'two on two machines, one lost: {0}': '서버 2대에 둘, 한 대를 잃음: {0}',
  "three on the primary's machine, which was lost: {0}": '셋 다 프라이머리의 서버에 있고 그 서버를 잃음: {0}',
  'Sentinels find each other and talk through Redis Pub/Sub.': '센티널은 Redis Pub/Sub으로 서로를 찾고 이야기합니다.',
  'to talk means to make oneself and a new configuration known; that the primary is down, and votes, they ask of each other directly':
    '자신과 새 설정을 알리는 것만 뜻할 때. 프라이머리가 다운인지와 투표는 서로 직접 연결해서 물음',
  'cut off from each other from the start, they knew {0} others':
    '처음부터 서로 단절되었지만 다른 센티널을 각각 {0}개 앎',
  'without PUBLISH on the data nodes they knew {0}': '데이터 노드에서 PUBLISH를 막으면 아는 센티널이 각각 {0}개',
  'with Pub/Sub alone a dead primary was held down by {0} and not replaced for {1}, until they reached each other again':
    'Pub/Sub만으로는 {0:이} 죽은 프라이머리를 다운으로 보고도, 서로 다시 연결될 때까지 {1} 동안 교체하지 못함',
  'Writes made during the failure may be lost, because replication is asynchronous.':
    '복제가 비동기이므로 장애 중의 쓰기는 유실될 수 있습니다.',
  'power loss on a lossy network: {0} acknowledged writes lost in three seeds':
    '패킷이 유실되는 네트워크에서 전원이 끊김: 시드 3개에서 유실된 쓰기가 각각 {0}건',
  'a primary that is cut off with one client: {0} of {1} lost':
    '클라이언트 하나와 함께 고립된 프라이머리: {1,}건 중 {0,}건 유실',
  'A sentinel may run on the same machine as a Redis node or on its own.':
    '센티널은 Redis 노드와 같은 서버에 두어도, 따로 두어도 됩니다.',
  'beside each Redis: {0} after {1}': 'Redis와 같은 서버: {1} 뒤 {0}',
  'on machines of their own: {0} after {1}': '별도의 서버: {1} 뒤 {0}',
  'SDOWN: one sentinel got no valid reply to PING/INFO for 3 seconds (its configured time); SDOWN alone starts no failover.':
    'SDOWN: 센티널 하나가 3초(설정한 시간) 동안 PING/INFO에 유효한 응답을 받지 못한 상태입니다. SDOWN만으로는 페일오버가 시작되지 않습니다.',
  'it is PING that goes unanswered; INFO alone does not count': '응답이 없는 것이 PING일 때. INFO만으로는 치지 않음',
  '{0} was cut off for 40 s: SDOWN after {1}, {2} ODOWN, no failover':
    '{0:이} 40초 동안 단절됨: {1} 뒤 SDOWN, ODOWN {2}번, 페일오버 없음',
  'every INFO refused for a minute ({0} replicas found): {1} SDOWN':
    '1분 동안 모든 INFO가 거절됨(찾은 복제본 {0}개): SDOWN {1}번',

  // How many sentinels it takes.
  'quorum {0} of {1}, {2} dead: {3}, {4}': '센티널 {1}개 중 쿼럼 {0}, {2}개 죽음: {3}, {4}',
  'a new primary after {0}': '{0} 뒤 새 프라이머리',
  'no new primary': '새 프라이머리 없음',
  'When a majority of sentinels agrees that the primary failed, a replica is promoted and the old primary is demoted to a replica when it comes back.':
    '센티널 과반수가 프라이머리의 장애에 동의하면 복제본이 승격되고, 이전 프라이머리는 돌아올 때 복제본으로 강등됩니다.',
  'the quorum is not above the majority': '쿼럼이 과반수보다 크지 않을 때',
  '{0} was promoted {1} after the kill; the old primary came back as a primary and was made a replica {2} later':
    '강제 종료 {1} 뒤 {0:이} 승격됨. 이전 프라이머리는 프라이머리로 돌아왔다가 {2} 뒤 복제본이 됨',
  'Quorum is the number of sentinels that must agree that the primary is down; set it to a majority.':
    '쿼럼은 프라이머리가 다운이라고 동의해야 하는 센티널의 수입니다. 과반수로 설정하세요.',
  'in all {0} cells of five sentinels ODOWN came just where as many as the quorum lived; with two dead quorums {1} failed over and {2} did not; with three dead none did: a quorum below the majority gains nothing, one above it costs':
    '센티널 다섯의 칸 {0}개 모두에서, 쿼럼만큼 살아 있을 때만 ODOWN이 됨. 둘이 죽으면 쿼럼 {1:은} 페일오버하고 {2:은} 하지 못함. 셋이 죽으면 어느 쿼럼으로도 못 함. 과반수보다 작은 쿼럼은 이득이 없고, 큰 쿼럼은 손해',
  'ODOWN: at least `quorum` sentinels hold the primary down; the failover starts.':
    'ODOWN: 센티널이 `quorum`개 이상 프라이머리를 다운으로 본 상태입니다. 페일오버가 시작됩니다.',
  'a majority of all sentinels lives to authorise it': '페일오버를 승인할 센티널 과반수가 살아 있을 때',
  'The table of servers, quorum and failures survived: (1, 1, 0), (2, 2, 0), (3, 2, 1), (4, 3, 1), (5, 3, 2); hence "use five".':
    '서버 수, 쿼럼, 견디는 장애 수의 표: (1, 1, 0), (2, 2, 0), (3, 2, 1), (4, 3, 1), (5, 3, 2). 그래서 "다섯을 쓰세요".',
  'measured: {0}': '측정값: {0}',
  'where quorum and majority part ways: {0}': '쿼럼과 과반수가 다른 경우: {0}',
  'With sentinels as sidecars, surviving the loss of two pods takes quorum 3 and five pods.':
    '센티널이 사이드카면, 파드 둘을 잃어도 견디는 데 쿼럼 3과 파드 다섯이 필요합니다.',
  'quorum 3 is read as the largest that will do: a smaller one survives two pods as well':
    '쿼럼 3이 가능한 가장 큰 값이라는 뜻일 때. 더 작은 쿼럼으로도 파드 둘을 잃고 견딤',
  'five pods, quorum 3, two of them lost with the primary: {0}, writes again after {1}':
    '파드 다섯, 쿼럼 3, 프라이머리를 포함해 둘을 잃음: {0}, {1} 뒤 쓰기 재개',

  // Cluster.
  "Automatic failover and sharding; a dead primary's replica takes over without stopping the service.":
    '자동 페일오버와 샤딩: 프라이머리가 죽으면 그 복제본이 서비스를 멈추지 않고 이어받습니다.',
  "cluster-require-full-coverage is no, and the service is that of the other slots: the dead primary's own wait for the failover":
    'cluster-require-full-coverage가 no이고, 서비스가 나머지 슬롯을 뜻할 때. 죽은 프라이머리의 슬롯은 페일오버를 기다림',
  'without full coverage {0}': '전체 커버리지를 요구하지 않음: {0}',
  'by default {0}': '기본 설정: {0}',
  '{0} took over after {1} without writes to its slots, the others stopped for {2}':
    '{0:이} 이어받을 때까지 그 슬롯의 쓰기 중단 {1}, 나머지 슬롯은 {2}',
  'Nodes gossip over direct connections on a second port (bus port).':
    '노드는 두 번째 포트(버스 포트)로 직접 연결해서 가십을 주고받습니다.',
  '{0} of {1} nodes have 6379@16379; in 25 s one of them sent {2} PINGs over it':
    '노드 {1}개 중 {0}개가 6379@16379. 그중 하나가 25초 동안 그 포트로 보낸 PING이 {2}번',
  'A primary that comes back becomes a replica.': '돌아온 프라이머리는 복제본이 됩니다.',
  'another was elected for its slots meanwhile': '그사이 그 슬롯을 맡을 노드가 선출되었을 때',
  'back after 20 s, when {0} had its slots: {1} ended as a {2}':
    '20초 뒤, {0:이} 슬롯을 이어받은 다음 돌아옴: {1}의 마지막 역할은 {2}',
  'back after 1.5 s, before anybody was elected: as a {0}': '1.5초 뒤, 아무도 선출되기 전에 돌아옴: 역할은 {0}',
  'Slots can be moved while serving: nodes are added and removed without downtime.':
    '서비스 중에 슬롯을 옮길 수 있습니다. 중단 없이 노드를 넣고 뺍니다.',
  'slots moved': '슬롯 이동',
  'a node added': '노드 추가',
  'a node removed': '노드 제거',
  '{0}: {1} without writes, {2} of {3} lost': '{0}: 쓰기 중단 {1}, {3,}건 중 {2,}건 유실',
  'When half or more of the primaries fail, the cluster stops.': '프라이머리의 절반 이상이 죽으면 클러스터가 멈춥니다.',
  'they fail before the first is replaced: one after the other, each has a majority to replace it':
    '첫 번째가 교체되기 전에 죽을 때. 하나씩 차례로 죽으면 그때마다 교체할 과반수가 있음',
  '{0} of {1} {2}: {3}': '{1}개 중 {0}개가 {2} 죽음: {3}',
  'all of the slots served': '모든 슬롯 서비스',
  'a part of the slots served': '일부 슬롯만 서비스',
  'none of the slots served': '서비스하는 슬롯 없음',
  'now all, now none of the slots served': '시드에 따라 모두 서비스하거나 전혀 못 함',
  "Where data disagree, the primary's data win.": '데이터가 서로 다르면 프라이머리의 데이터가 남습니다.',
  "{0} and, elected on the other side, {1} had both accepted writes: {2} became a replica, its {3} were discarded, and both ended with {4}'s data":
    '{0:과}, 반대편에서 선출된 {1:이} 둘 다 쓰기를 받음. {2:은} 복제본이 되면서 자기 쓰기 {3,}건이 버려졌고, 둘 다 {4}의 데이터로 끝남',
  'A node asked for a key it does not serve answers with the right node, and the client asks again there.':
    '맡지 않은 키를 요청받은 노드는 맞는 노드를 알려 주고, 클라이언트는 거기에 다시 요청합니다.',
  'GET foo at {0}: {1}; at 10.0.0.3: {2}': '{0}에 GET foo: {1}, 10.0.0.3에서는: {2}',
  'while slots moved {0} of clients went on to another node, after at most {1}':
    '슬롯이 옮겨지는 동안 클라이언트의 {0:이} 다른 노드로 안내됨(최대 {1})',
  '16384 hash slots spread the keys; the exact state lines of `CLUSTER INFO` (state, slots assigned / ok / pfail / fail, known nodes, size, current epoch, my epoch, messages sent and received by kind).':
    '키는 해시 슬롯 16384개에 나뉩니다. `CLUSTER INFO`의 상태 줄은 정확히 이렇습니다(state, slots assigned / ok / pfail / fail, known nodes, size, current epoch, my epoch, 종류별 송수신 메시지).',
  'all {0} lines, and messages of kinds {1}; foo in slot {2}; slots ok, pfail, fail {3}, state {4}; with a primary and its replica dead {5}, state {6}':
    '{0}줄 모두 있음, 메시지 종류는 {1}. foo는 슬롯 {2}. 슬롯 ok, pfail, fail이 {3}, state는 {4}. 프라이머리와 그 복제본이 죽으면 {5}, state는 {6}',

  // Persistence.
  'RDB: a snapshot; what was written after it is lost at a crash; loads faster than AOF.':
    'RDB: 스냅샷입니다. 그 뒤에 쓴 것은 죽을 때 유실됩니다. AOF보다 빨리 읽어 들입니다.',
  'power loss some seconds after a snapshot: {0} of {1} lost': '스냅샷 몇 초 뒤 전원이 끊김: {1,}건 중 {0,}건 유실',
  'what {0} writes left of 900 keys was loaded in {1} ms from a snapshot, in {2} ms from the append-only file (virtual time)':
    '쓰기 {0,}건을 거친 키 900개를 읽어 들이는 데 스냅샷은 {1}ms, append-only 파일은 {2}ms(가상 시간)',
  'AOF: every write is logged and replayed at start; larger on disk than RDB.':
    'AOF: 모든 쓰기를 기록하고 시작할 때 다시 실행합니다. 디스크에서 RDB보다 큽니다.',
  'it has grown since it was last rewritten: by default a rewritten file begins with a snapshot':
    '마지막 재작성(rewrite) 뒤로 커졌을 때. 기본 설정에서 재작성된 파일은 스냅샷으로 시작함',
  'killed and started again: {0} of {1} lost': '강제 종료하고 다시 시작함: {1,}건 중 {0,}건 유실',
  'after 30 s of writing {0} kB, a snapshot of that {1} kB': '30초 동안 쓴 뒤 {0,}kB, 그 스냅샷은 {1,}kB',
  'a tenth of a second after BGREWRITEAOF {0} kB, of which {1} kB are a snapshot':
    'BGREWRITEAOF 0.1초 뒤 {0,}kB, 그중 {1,}kB가 스냅샷',
  'With replication or Sentinel, no persistence is needed since a restarted node is filled again by replication.':
    '복제나 센티널이 있으면 재시작한 노드를 복제가 다시 채우므로 디스크에 저장할 필요가 없습니다.',
  'the primary was back, empty, before it was found down: {0} failovers, {1}, and {2} of {3} acknowledged writes lost on all copies':
    '프라이머리가 다운으로 판정되기 전에 빈 채로 돌아옴: 페일오버 {0}번, {1}, OK로 응답한 쓰기 {3,}건 중 {2,}건이 모든 사본에서 유실',

  // Kubernetes.
  '`replicaCount: 3` gives three pods, each with Redis and a sentinel; one is primary, two are replicas.':
    '`replicaCount: 3`이면 Redis와 센티널이 하나씩 있는 파드 셋이 생깁니다. 하나는 프라이머리, 둘은 복제본입니다.',
  '{0} pods ({1}); {2} primary, {3} replicas': '파드 {0}개({1}). 프라이머리 {2}개, 복제본 {3}개',
};
