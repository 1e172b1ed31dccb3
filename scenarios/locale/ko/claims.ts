/**
 * Korean translations for `faultline claims`: the claims about Redis, the conditions under which they hold, and the
 * evidence from runs.
 */
export const claimsKorean: Readonly<Record<string, string>> = {
  // Verdicts on claims.
  'holds if {0}': '조건부 성립: {0}',
  '(expected: {0})': '(예상: {0})',
  '{0}: {1} {1|holds|hold}, {2} {2|holds|hold} conditionally, {3} refuted': '{0}: 성립 {1}, 조건부 성립 {2}, 반증 {3}',
  'OK: {0}': 'OK: {0}',
  'FAILED: {0}; unexpected verdicts: {1}': '실패: {0}. 예상과 다른 번호: {1}',
  '{0}: line {1} differs from the current results': '{0}: {1}번째 줄이 방금 실행한 결과와 다릅니다',
  'file: {0}': '파일: {0}',
  'run:  {0}': '실행:   {0}',

  // Phrases shared by several claims.
  '{0}, {1} and {2}': '{0}, {1}, {2}',
  '1 request': '요청 1건',
  '{0} requests': '요청 {0,}건',
  '1 redirection': '리디렉션 1번',
  '{0} redirections': '리디렉션 {0}번',

  '1 full sync': '전체 동기화 1번',
  '{0} full syncs': '전체 동기화 {0}번',
  'no outage': '중단 없음',
  '{0} of downtime': '쓰기 중단 {0}',
  '{0} was promoted': '{0:이} 승격되었습니다',
  'no replica was promoted': '어느 복제본도 승격되지 않았습니다',

  // Claims about a single node.
  'One node: no redundancy, no failover.': '노드가 하나면 이중화도 페일오버도 없습니다.',
  'the node had {0} replicas, and was killed at {1}; no node took over, and no write was acknowledged for the remaining {2}':
    '복제본이 {0}개인 노드를 {1}에 강제 종료했습니다. 이어받은 노드가 없어 남은 {2} 동안 쓰기가 모두 실패했습니다',

  // Claims about replication.
  'A value written to the primary can be read from the replicas.': '프라이머리에 쓴 값을 복제본에서 읽을 수 있습니다.',
  "the replica's link to the primary is up and the write has arrived":
    '복제본이 프라이머리와 연결되어 있고, 쓰기가 이미 도착했어야 합니다',
  '0.5 s after SET greeting hello on the primary, GET greeting on the two replicas returned {0}':
    '프라이머리에 SET greeting hello를 보내고 0.5초 뒤, 두 복제본은 GET greeting에 각각 {0:으로} 응답했습니다',
  'after SET greeting goodbye, a replica that was partitioned from the primary returned {0}, and the other returned {1}':
    'SET greeting goodbye 뒤, 프라이머리와 단절된 복제본의 응답은 {0}, 다른 복제본의 응답은 {1}입니다',
  'Because the data has a copy, losing one node loses no data.':
    '데이터에 사본이 있으므로 노드 하나를 잃어도 데이터는 유실되지 않습니다.',
  'when a replica lost power, {0} of {1} acknowledged writes were lost':
    '복제본의 전원이 끊겼을 때는 OK로 응답한 쓰기 {1,}건 중 {0,}건이 유실되었습니다',
  'when the primary lost power, three runs lost {0} acknowledged writes':
    '프라이머리의 전원이 끊겼을 때는 세 번의 실행에서 OK로 응답한 쓰기가 각각 {0}건 유실되었습니다',
  'After the primary dies nothing is promoted until somebody does it by hand.':
    '프라이머리가 다운되면 사람이 직접 승격할 때까지 아무것도 승격되지 않습니다.',
  "nothing was promoted for {0} after the primary died; a replica was promoted only by the operator's command, after {1} of downtime":
    '프라이머리가 다운된 뒤 {0} 동안 승격이 없었습니다. 운영자가 명령한 뒤에야 복제본이 승격되었고, 중단 시간은 {1}입니다',
  'Each primary has a replication ID and an offset; same ID and different offset means the replica must catch up.':
    '프라이머리마다 복제 ID와 오프셋이 있습니다. ID가 같고 오프셋이 다르면 복제본이 따라잡아야 합니다.',
  'after a 75 s partition, a replica reconnected with the same ID at offset {0} and received only the missing data; all nodes ended with ID {1} at offset {2}; there was no full sync after the initial {3}':
    '75초 동안 단절되었던 복제본이 같은 ID와 오프셋 {0:으로} 돌아와 빠진 부분만 받았습니다. 모든 노드가 ID {1}, 오프셋 {2:으로} 끝났습니다. 전체 동기화는 처음의 {3}번뿐이었습니다',
  'The replication ID changes when an instance is promoted, or restarts from scratch as a primary.':
    '복제 ID는 인스턴스가 승격되거나, 프라이머리로 빈 채 다시 시작할 때 바뀝니다.',
  'the ID changed from {0} to {1} after a promotion': '승격 뒤에 ID가 바뀌었습니다({0} → {1})',
  'the ID changed from {0} to {1} after an empty restart': '빈 채로 재시작한 뒤에 ID가 바뀌었습니다({0} → {1})',
  'a broken link alone did not change any ID': '연결이 끊긴 것만으로는 ID가 바뀌지 않았습니다',
  'The offset advances with the stream of writes.': '오프셋은 쓰기 스트림을 따라 늘어납니다.',
  'one SET advanced it from {0} to {1}, on the replica too; restarting the primary, as a deployment does, did not advance it but started a new ID at offset {2}':
    'SET 한 번에 오프셋이 {0}에서 {1:으로} 늘었고, 복제본도 같았습니다. 배포할 때처럼 프라이머리를 재시작하자 이어서 늘지 않고 새 ID로 {2}부터 시작했습니다',
  'Synchronisation is by a snapshot (RDB) or by sending what is missing.':
    '동기화는 스냅샷(RDB)을 보내거나 빠진 부분만 보내서 합니다.',
  'after {0} at startup, a replica whose link was cut caught up with {1} partial {1|resync|resyncs}':
    '시작할 때 {0:을} 한 뒤, 연결이 끊겼던 복제본은 부분 재동기화 {1}번으로 따라잡았습니다',
  'when a replica fell further behind than the backlog covers, the primary refused {0} for a partial resync; the run had {1} in all':
    '복제본이 백로그보다 많이 뒤처지자 프라이머리가 부분 재동기화 {0:을} 거절했습니다. 이 실행에서는 {1:이} 있었습니다',
  'the replicas of a promoted replica continued with {0} partial {0|resync|resyncs} under its new ID':
    '승격된 복제본을 따르던 복제본들은 새 ID로 부분 재동기화를 {0}번 했습니다',
  'Replication is asynchronous.': '복제는 비동기입니다.',
  'partitioned from all replicas, the primary kept acknowledging writes, {0} of which never reached a replica; the slowest reply took {1} ms':
    '모든 복제본과 단절된 프라이머리가 쓰기에 계속 OK로 응답했고, 그중 {0,}건은 어느 복제본에도 도착하지 않았습니다. 가장 느린 응답은 {1}ms 걸렸습니다',

  // Claims about Sentinel.
  "Sentinels monitor primary and replicas, notify, fail over automatically, and tell clients the primary's address.":
    '센티널은 프라이머리와 복제본을 감시하고, 알리고, 자동으로 페일오버하고, 클라이언트에 프라이머리의 주소를 알려 줍니다.',
  "the sentinels marked the dead primary down after {0}, and promoted {1}; to notify subscribed clients, the new address was published on the Pub/Sub channel {2} by {3} sentinels; asked for the primary's address, a sentinel replied {4} before and {5} afterwards; writes resumed after {6}":
    '센티널이 {0} 뒤 프라이머리를 다운으로 판정하고 {1:을} 승격했습니다. 센티널 {3}개가 Pub/Sub 채널 {2}에 새 주소를 발행해 구독 중인 클라이언트에 알렸습니다. 프라이머리의 주소를 물으면 전에는 {4}, 뒤에는 {5:으로} 응답했습니다. 쓰기는 {6} 뒤 재개되었습니다',
  'The other replicas are reconfigured to follow the new primary.':
    '나머지 복제본은 새 프라이머리를 따르도록 재설정됩니다.',
  '{0} of {1} other {1|replica|replicas} switched to {2}, {3} after the kill':
    '강제 종료 {3} 뒤, 나머지 복제본 {1}개 중 {0}개가 {2:을} 복제하기 시작했습니다',
  'Only first-level replicas can be promoted, never a replica of a replica.':
    '프라이머리에 직접 연결된 복제본만 승격될 수 있고, 복제본의 복제본은 승격되지 않습니다.',
  "the chained replica was never a direct replica: Sentinel discovers replicas from the primary's INFO and never forgets them":
    '그 복제본이 프라이머리에 직접 연결된 적이 없어야 합니다. 센티널은 프라이머리의 INFO로 복제본을 알게 되고, 한번 알면 잊지 않습니다',
  'n3 replicated from the replica n2 from the start, and replica-priority 0 ruled out n2; when the primary died, {0}':
    'n3은 처음부터 복제본 n2를 복제했고, n2는 replica-priority가 0이라 후보가 아니었습니다. 프라이머리가 다운된 뒤 {0}',
  'n3 was a direct replica of the primary before it was chained behind n2; when the primary died, {0}':
    'n3은 프라이머리를 직접 복제하다가 n2 뒤로 옮겨졌습니다. 프라이머리가 다운된 뒤 {0}',
  'The replica with the smallest replica-priority is chosen; 0 is never promoted; ties are broken by the engine.':
    'replica-priority 값이 가장 작은 복제본이 선택되고, 0이면 절대 승격되지 않습니다. 값이 같으면 엔진이 정합니다.',
  'of priorities 100, 10 and 0, the replica with {0} was chosen; with only priority 0 left, no replica was promoted':
    'replica-priority가 100, 10, 0인 복제본 중 {0}인 쪽이 선택되었습니다. 0만 남았을 때는 어느 복제본도 승격되지 않았습니다',
  'of two replicas with priority 100, the one with more data was chosen':
    '값이 100인 두 복제본 중에서는 데이터가 더 많은 쪽이 선택되었습니다',
  'Three or more sentinels, on machines that fail independently.':
    '센티널은 3개 이상을, 함께 다운되지 않는 서버에 둡니다.',
  'with three sentinels on three machines and one machine lost, {0}':
    '서버 3대에 센티널을 하나씩 두고 한 대를 잃었을 때는 {0}',
  'with two sentinels on two machines and one machine lost, {0}':
    '서버 2대에 센티널을 하나씩 두고 한 대를 잃었을 때는 {0}',
  "with three sentinels on the primary's machine and that machine lost, {0}":
    '센티널 3개를 모두 프라이머리의 서버에 두고 그 서버를 잃었을 때는 {0}',
  'Sentinels find each other and talk through Redis Pub/Sub.': '센티널은 Redis Pub/Sub으로 서로를 찾고 통신합니다.',
  '"talk" means announcing themselves and new configurations: sentinels use direct connections to agree that the primary is down and to request votes':
    '"통신"이 자신과 새 설정을 알리는 것만 뜻해야 합니다. 다운 여부의 합의와 투표에는 센티널끼리의 직접 연결을 씁니다',
  'partitioned from each other from the start, the sentinels discovered {0} peers':
    '처음부터 서로 단절된 센티널들이 다른 센티널을 각각 {0}개 찾았습니다',
  'with PUBLISH disabled on the data nodes, the sentinels discovered {0} peers':
    '데이터 노드에서 PUBLISH를 막았을 때는 다른 센티널을 각각 {0}개 찾았습니다',
  'with Pub/Sub alone, {0} marked a dead primary down, but it was not replaced for {1}, until the sentinels could reach each other again':
    'Pub/Sub만으로는 {0:이} 프라이머리를 다운으로 판정하고도, 서로 다시 연결될 때까지 {1} 동안 교체하지 못했습니다',
  'Writes made during the failure may be lost, because replication is asynchronous.':
    '복제가 비동기이므로 장애 중의 쓰기는 유실될 수 있습니다.',
  'when the primary lost power on a lossy network, three runs lost {0} acknowledged writes':
    '패킷이 유실되는 네트워크에서 프라이머리의 전원이 끊기자, 세 번의 실행에서 OK로 응답한 쓰기가 각각 {0}건 유실되었습니다',
  'when the primary was partitioned together with one client, {0} of {1} writes were lost':
    '프라이머리가 클라이언트 하나와 함께 고립되자 쓰기 {1,}건 중 {0,}건이 유실되었습니다',
  'A sentinel may run on the same machine as a Redis node or on its own.':
    '센티널은 Redis 노드와 같은 서버에 두어도, 따로 두어도 됩니다.',
  'with a sentinel on the machine of each Redis node, {0}; the downtime was {1}':
    '센티널을 Redis와 같은 서버에 두었을 때 {0}. 중단 시간은 {1}입니다',
  'with the sentinels on separate machines, {0}; the downtime was {1}':
    '센티널을 별도의 서버에 두었을 때 {0}. 중단 시간은 {1}입니다',
  'SDOWN: one sentinel got no valid reply to PING/INFO for 3 seconds (its configured time); SDOWN alone starts no failover.':
    'SDOWN: 센티널 하나가 3초(설정한 시간) 동안 PING/INFO에 유효한 응답을 받지 못한 상태입니다. SDOWN만으로는 페일오버가 시작되지 않습니다.',
  'PING gets no valid reply; INFO alone does not count':
    'PING에 유효한 응답이 없어야 합니다. INFO만 실패하면 해당하지 않습니다',
  '{0} was partitioned for 40 s, and reported SDOWN after {1}; there were {2} ODOWN events and no failover':
    '40초 동안 단절된 {0:이} {1} 뒤 SDOWN으로 판정했습니다. ODOWN은 {2}번이었고 페일오버는 없었습니다',
  'with every INFO rejected for a minute, the sentinels discovered {0} replicas, and reported SDOWN {1} times':
    '1분 동안 모든 INFO가 거절되었을 때, 센티널이 찾은 복제본은 {0}개, SDOWN 판정은 {1}번이었습니다',

  // Claims about how many sentinels a failover needs.
  'with quorum {0} of {1} sentinels and {2} of them dead, {3}, and there was {4}':
    '센티널 {1}개, 쿼럼 {0}에서 {2}개가 다운되었을 때 {3}, {4}',
  'ODOWN was reached': 'ODOWN이 되었고',
  'ODOWN was not reached': 'ODOWN이 되지 않았고',
  'a new primary after {0}': '{0} 뒤 새 프라이머리가 생겼습니다',
  'no new primary': '새 프라이머리는 생기지 않았습니다',
  'When a majority of sentinels agrees that the primary failed, a replica is promoted and the old primary is demoted to a replica when it comes back.':
    '센티널 과반수가 프라이머리의 장애에 동의하면 복제본이 승격되고, 이전 프라이머리는 돌아올 때 복제본으로 강등됩니다.',
  'the quorum is no larger than a majority': '쿼럼이 과반수보다 크지 않아야 합니다',
  '{0} was promoted {1} after the kill; the old primary restarted as a primary and was demoted {2} later':
    '강제 종료 {1} 뒤 {0:이} 승격되었습니다. 이전 프라이머리는 프라이머리로 재시작했다가 {2} 뒤 복제본이 되었습니다',
  'Quorum is the number of sentinels that must agree that the primary is down; set it to a majority.':
    '쿼럼은 프라이머리가 다운이라고 동의해야 하는 센티널의 수입니다. 과반수로 설정하세요.',
  'in all {0} cases with five sentinels, ODOWN was reached exactly when a quorum was alive; with two dead, quorums {1} failed over and {2} did not; with three dead, none did: a quorum below the majority gains nothing, and one above it reduces fault tolerance':
    '센티널이 5개인 {0}가지 경우 모두, 쿼럼만큼 살아 있을 때만 ODOWN이 되었습니다. 2개가 다운되면 쿼럼 {1:은} 페일오버했고 {2:은} 하지 못했습니다. 3개가 다운되면 어느 쿼럼으로도 하지 못했습니다. 과반수보다 작은 쿼럼은 이득이 없고, 큰 쿼럼은 견디는 장애 수를 줄입니다',
  'ODOWN: at least `quorum` sentinels hold the primary down; the failover starts.':
    'ODOWN: 센티널이 `quorum`개 이상 프라이머리를 다운으로 본 상태입니다. 페일오버가 시작됩니다.',
  'a majority of all sentinels is alive to authorise it': '페일오버를 승인할 센티널 과반수가 살아 있어야 합니다',
  'The table of servers, quorum and failures survived: (1, 1, 0), (2, 2, 0), (3, 2, 1), (4, 3, 1), (5, 3, 2); hence "use five".':
    '서버 수, 쿼럼, 견디는 장애 수의 표: (1, 1, 0), (2, 2, 0), (3, 2, 1), (4, 3, 1), (5, 3, 2). 그래서 "다섯을 쓰세요".',
  'the measured table is {0}': '측정한 표는 {0}입니다',
  'the table does not apply where quorum and majority differ; {0}':
    '쿼럼과 과반수가 다르면 이 표가 적용되지 않습니다. {0}',
  'With sentinels as sidecars, surviving the loss of two pods takes quorum 3 and five pods.':
    '센티널이 사이드카면, 파드 둘을 잃어도 견디는 데 쿼럼 3과 파드 다섯이 필요합니다.',
  'quorum 3 is read as the maximum: a smaller quorum also survives the loss of two pods':
    '쿼럼 3이 최댓값을 뜻해야 합니다. 더 작은 쿼럼으로도 파드 2개의 장애를 견딥니다',
  "five pods with quorum 3 lost two pods, including the primary's; with {0}, writes resumed after {1}":
    '파드 5개, 쿼럼 3에서 프라이머리를 포함해 파드 2개를 잃었습니다. {0:으로} {1} 뒤 쓰기가 재개되었습니다',

  // Claims about Redis Cluster.
  "Automatic failover and sharding; a dead primary's replica takes over without stopping the service.":
    '자동 페일오버와 샤딩: 프라이머리가 다운되면 그 복제본이 서비스를 멈추지 않고 이어받습니다.',
  'cluster-require-full-coverage is no and "the service" means the other slots: the dead primary\'s slots are unavailable until the failover':
    'cluster-require-full-coverage가 no이고, "서비스"가 나머지 슬롯을 뜻해야 합니다. 다운된 프라이머리의 슬롯은 페일오버까지 쓸 수 없습니다',
  'without full coverage, {0}': '전체 커버리지를 요구하지 않을 때는 {0}',
  'by default, {0}': '기본 설정에서는 {0}',
  '{0} took over after {1} of downtime for the affected slots; the other slots were down for {2}':
    '{0:이} 이어받을 때까지 해당 슬롯이 {1} 동안 중단되었습니다. 나머지 슬롯의 중단 시간은 {2}입니다',
  'Nodes gossip over direct connections on a second port (bus port).':
    '노드는 두 번째 포트(버스 포트)로 직접 연결해서 가십을 주고받습니다.',
  '{0} of {1} nodes listen on port 6379 for clients and on 16379 for the bus; one of them sent {2} PINGs over the bus in 25 s':
    '노드 {1}개 중 {0}개가 클라이언트 포트 6379와 버스 포트 16379를 엽니다. 그중 하나는 25초 동안 버스로 PING을 {2}번 보냈습니다',
  'A primary that comes back becomes a replica.': '돌아온 프라이머리는 복제본이 됩니다.',
  'another node was elected to take over its slots in the meantime':
    '그사이 그 슬롯을 맡을 다른 노드가 선출되었어야 합니다',
  'restarted after 20 s, when {0} already owned its slots, {1} ended up as a {2}':
    '{0:이} 슬롯을 이어받은 다음인 20초 뒤에 재시작한 {1:은} {2:이} 되었습니다',
  'restarted after 1.5 s, before any election, the node ended up as a {0}':
    '선거 전인 1.5초 뒤에 재시작한 노드의 마지막 역할은 {0}입니다',
  'Slots can be moved while serving: nodes are added and removed without downtime.':
    '서비스 중에 슬롯을 옮길 수 있습니다. 중단 없이 노드를 넣고 뺍니다.',
  'moving slots': '슬롯 이동',
  'adding a node': '노드 추가',
  'removing a node': '노드 제거',
  '{0} caused {1} of downtime, and lost {2} of {3} writes':
    '{0} 중 중단 시간은 {1}, 유실된 쓰기는 {3,}건 중 {2,}건입니다',
  'When half or more of the primaries fail, the cluster stops.':
    '프라이머리의 절반 이상이 다운되면 클러스터가 멈춥니다.',
  'they fail before the first one is replaced: if they fail one at a time, there is a majority to replace each':
    '첫 번째 프라이머리가 교체되기 전에 다운되어야 합니다. 하나씩 차례로 다운되면 그때마다 교체할 과반수가 있습니다',
  'after {0} of {1} primaries failed {2}, {3}': '프라이머리 {1}개 중 {0}개가 {2} 다운된 뒤 {3}',
  'all slots were served': '모든 슬롯의 요청을 처리했습니다',
  'some slots were served': '일부 슬롯의 요청만 처리했습니다',
  'no slots were served': '어느 슬롯의 요청도 처리하지 못했습니다',
  'all or no slots were served, depending on the seed':
    '시드에 따라 모든 슬롯의 요청을 처리하거나 전혀 처리하지 못했습니다',
  "Where data disagree, the primary's data win.": '데이터가 서로 다르면 프라이머리의 데이터가 남습니다.',
  "{0} and {1} (elected on the other side of the partition) both accepted writes: {2} became a replica, {3} of its writes were discarded, and both ended up with {4}'s data":
    '{0:과}, 네트워크 단절의 반대편에서 선출된 {1:이} 둘 다 쓰기를 받았습니다. {2:은} 복제본이 되면서 자기 쓰기 {3,}건을 버렸고, 둘 다 {4}의 데이터로 끝났습니다',
  'A node asked for a key it does not serve answers with the right node, and the client asks again there.':
    '맡지 않은 키를 요청받은 노드는 맞는 노드를 알려 주고, 클라이언트는 거기에 다시 요청합니다.',
  'GET foo on {0} returned {1}; on 10.0.0.3, it returned {2}':
    'GET foo에 대한 {0}의 응답은 {1}, 10.0.0.3의 응답은 {2}입니다',
  'during slot migration, {0} had to be redirected to another node, with at most {1} each':
    '슬롯이 옮겨지는 동안 {0:이} 다른 노드로 안내되었습니다(요청마다 최대 {1})',
  '16384 hash slots spread the keys; the exact state lines of `CLUSTER INFO` (state, slots assigned / ok / pfail / fail, known nodes, size, current epoch, my epoch, messages sent and received by kind).':
    '키는 해시 슬롯 16384개에 나뉩니다. `CLUSTER INFO`의 상태 줄은 정확히 이렇습니다(state, slots assigned / ok / pfail / fail, known nodes, size, current epoch, my epoch, 종류별 송수신 메시지).',
  'all {0} lines are present, with message types {1}; the key foo hashes to slot {2}; slots ok, pfail and fail are {3}, and the state is {4}; with a primary and its replica dead they are {5}, and the state is {6}':
    '{0}줄이 모두 있고, 메시지 종류는 {1}입니다. 키 foo의 슬롯은 {2}입니다. ok, pfail, fail인 슬롯은 각각 {3}개이고 state는 {4}입니다. 프라이머리와 그 복제본이 다운되면 각각 {5}개이고 state는 {6}입니다',

  // Claims about persistence.
  'RDB: a snapshot; what was written after it is lost at a crash; loads faster than AOF.':
    'RDB: 스냅샷입니다. 그 뒤에 쓴 것은 다운될 때 유실됩니다. AOF보다 빨리 읽어 들입니다.',
  'when the power failed a few seconds after a snapshot, {0} of {1} writes were lost':
    '스냅샷 몇 초 뒤 전원이 끊기자 쓰기 {1,}건 중 {0,}건이 유실되었습니다',
  '900 keys, after {0} writes, loaded in {1} ms from a snapshot and in {2} ms from the AOF (simulated time)':
    '쓰기 {0,}건을 거친 키 900개를 읽어 들이는 데 스냅샷은 {1}ms, AOF는 {2}ms 걸렸습니다(시뮬레이션 시간)',
  'AOF: every write is logged and replayed at start; larger on disk than RDB.':
    'AOF: 모든 쓰기를 기록하고 시작할 때 다시 실행합니다. 디스크에서 RDB보다 큽니다.',
  'the AOF has grown since its last rewrite: by default, a rewritten AOF starts with a snapshot':
    'AOF가 마지막 재작성(rewrite) 뒤로 커졌어야 합니다. 기본 설정에서 재작성된 AOF는 스냅샷으로 시작합니다',
  'a server that was killed and restarted lost {0} of {1} writes':
    '강제 종료 뒤 재시작했을 때 쓰기 {1,}건 중 {0,}건이 유실되었습니다',
  'after 30 s of writes the AOF is {0} kB, and a snapshot of the same data is {1} kB':
    '30초 동안 쓴 뒤 AOF는 {0,}kB, 같은 데이터의 스냅샷은 {1,}kB입니다',
  '0.1 s after BGREWRITEAOF the AOF is {0} kB, of which {1} kB is a snapshot':
    'BGREWRITEAOF 0.1초 뒤 AOF는 {0,}kB이고, 그중 {1,}kB가 스냅샷입니다',
  'With replication or Sentinel, no persistence is needed since a restarted node is filled again by replication.':
    '복제나 센티널이 있으면 재시작한 노드를 복제가 다시 채우므로 디스크에 저장할 필요가 없습니다.',
  'the primary restarted empty before it was marked down; with {0} {0|failover|failovers} and {1}, {2} of {3} acknowledged writes were lost on every node':
    '프라이머리가 다운으로 판정되기 전에 빈 채로 재시작했습니다(페일오버 {0}번, {1}). OK로 응답한 쓰기 {3,}건 중 {2,}건이 모든 노드에서 유실되었습니다',

  // Claims about Kubernetes.
  '`replicaCount: 3` gives three pods, each with Redis and a sentinel; one is primary, two are replicas.':
    '`replicaCount: 3`이면 Redis와 센티널이 하나씩 있는 파드 셋이 생깁니다. 하나는 프라이머리, 둘은 복제본입니다.',
  'there were {0} pods ({1}), with {2} primary and {3} replicas':
    '파드는 {0}개({1})이고, 프라이머리가 {2}개, 복제본이 {3}개입니다',
};
