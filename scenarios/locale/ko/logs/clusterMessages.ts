/** The meanings of log messages about Cluster, in Korean. */

export const clusterMessagesKorean: Readonly<Record<string, string>> = {
  "The replica's primary was marked as failed, or a manual failover was requested, as with CLUSTER FAILOVER.":
    '복제본의 프라이머리가 장애로 표시됐거나, CLUSTER FAILOVER 등으로 수동 페일오버를 요청했습니다.',
  'If no replica wins, look for "Failover auth denied" in the primaries\' logs, and start a majority of them. CLUSTER FAILOVER TAKEOVER needs no votes, but can lose writes.':
    '당선되는 복제본이 없으면 프라이머리의 로그에서 "Failover auth denied"를 찾고, 프라이머리 과반수를 복구하세요. CLUSTER FAILOVER TAKEOVER는 표가 필요 없지만 쓰기가 유실될 수 있습니다.',
  'This node marked {0} as failed, since a majority of the primaries had reported it unreachable. If that is a primary with slots, its replicas may hold an election.':
    '프라이머리 과반수가 연결할 수 없다고 보고해, 이 노드가 {0:을} 장애로 표시했습니다. 슬롯을 가진 프라이머리라면 그 복제본이 선거를 시작할 수 있습니다.',
  'That node stopped, or was blocked for cluster-node-timeout, 15 s by default. Its bus port, by default its port plus 10000, may also be unreachable.':
    '그 노드가 종료됐거나 cluster-node-timeout(기본 15초) 동안 멈췄습니다. 버스 포트(기본값은 포트 + 10000)에 연결되지 않는 경우도 있습니다.',
  'Find the address of {0} in CLUSTER NODES, and read its log. If it kept running, check its SLOWLOG GET and the network.':
    'CLUSTER NODES에서 {0}의 주소를 찾아 그 로그를 읽어 보세요. 계속 실행 중이었다면 SLOWLOG GET과 네트워크를 확인하세요.',
  'This node considers the cluster down. Until the state is ok again, it rejects writes to keys with CLUSTERDOWN, and by default reads too.':
    '이 노드가 클러스터를 다운으로 판단했습니다. 상태가 ok로 돌아올 때까지 키 쓰기를 CLUSTERDOWN으로 거부하며, 기본 설정에서는 읽기도 거부합니다.',
  'A slot has no working primary while cluster-require-full-coverage is on, which is the default, or this node cannot reach a majority of the primaries.':
    'cluster-require-full-coverage가 기본값대로 켜진 상태에서 정상 프라이머리가 없는 슬롯이 있거나, 이 노드가 프라이머리 과반수에 연결하지 못합니다.',
  'Look in CLUSTER NODES for primaries with the flag fail or fail?, and check in CLUSTER INFO that all 16384 slots are assigned.':
    'CLUSTER NODES에서 fail이나 fail? 플래그가 붙은 프라이머리를 찾고, CLUSTER INFO에서 슬롯 16384개가 모두 할당됐는지 확인하세요.',
  "This node voted for the replica {0} to replace that replica's primary. The failover happens if a majority of the primaries vote for it in time.":
    '이 노드가 복제본 {0:이} 자기 프라이머리를 대신하도록 투표했습니다. 프라이머리 과반수가 제때 투표하면 페일오버가 이루어집니다.',
  'Look for "Failover election won" in the log of {0}, or check its role in CLUSTER NODES.':
    '{0}의 로그에서 "Failover election won"을 찾거나, CLUSTER NODES에서 역할을 확인하세요.',
  'This node refused to vote for the promotion of {0}. The candidate can still win with the votes of other primaries, or in a later election.':
    '이 노드가 {0}의 승격에 투표하기를 거부했습니다. 후보는 다른 프라이머리의 표로, 또는 다음 선거에서 당선될 수 있습니다.',
  "This node had just voted, had not marked the candidate's primary as failed, or knew a newer epoch (version of the configuration) than the candidate.":
    '이 노드가 방금 투표했거나, 후보의 프라이머리를 장애로 표시하지 않았거나, 후보보다 새로운 에포크(구성의 버전)를 알고 있었습니다.',
  'If no replica wins, compare CLUSTER NODES on {0} and on the voter, and check the bus ports between the nodes.':
    '당선되는 복제본이 없으면 {0:과} 투표한 노드의 CLUSTER NODES를 비교하고, 노드 사이의 버스 포트를 확인하세요.',
  'This replica has asked to replace its primary, and does not have enough votes yet. It needs a majority of all primaries with slots, including failed ones.':
    '이 복제본이 프라이머리를 대신하겠다고 요청했지만 아직 표가 부족합니다. 장애가 난 것까지 포함해 슬롯을 가진 전체 프라이머리의 과반수가 필요합니다.',
  'A short wait is normal. If it lasts, primaries are unreachable or have denied their votes.':
    '잠깐 기다리는 것은 정상입니다. 계속된다면 프라이머리에 연결되지 않거나 프라이머리가 투표를 거부한 것입니다.',
  "The time for this replica's last election has run out. Its next election usually begins four times cluster-node-timeout after the last, 60 s by default.":
    '이 복제본의 지난 선거가 만료됐습니다. 다음 선거는 보통 지난 선거로부터 cluster-node-timeout의 네 배(기본 60초)가 지나면 시작됩니다.',
  'Half or more of the primaries were unreachable or denied their votes. Replicas that ask at the same time can split the vote.':
    '프라이머리의 절반 이상이 연결되지 않았거나 투표를 거부했습니다. 여러 복제본이 동시에 요청하면 표가 갈릴 수 있습니다.',
  'This replica does not replace its failed primary automatically, because its link has been down for longer than cluster-replica-validity-factor allows.':
    '복제 연결이 cluster-replica-validity-factor가 허용하는 것보다 오래 끊겨 있어서, 이 복제본은 장애가 난 프라이머리를 자동으로 대신하지 않습니다.',
  'It has not completed a sync since it started, replication broke long before the primary failed, or elections failed for too long.':
    '시작한 뒤 동기화를 한 번도 마치지 못했거나, 프라이머리 장애 훨씬 전에 복제가 끊겼거나, 선거가 너무 오래 실패했습니다.',
  'Bring the primary back if its data is intact. Otherwise, cluster-replica-validity-factor 0 lets the replica take over, which loses every write that it lacks.':
    '프라이머리의 데이터가 온전하다면 프라이머리를 복구하세요. 아니라면 cluster-replica-validity-factor 0으로 복제본이 승격되게 할 수 있지만, 복제본에 없는 쓰기는 모두 유실됩니다.',
  'A majority of the primaries voted for this replica. It becomes a primary, and takes over the slots of its former primary.':
    '프라이머리 과반수가 이 복제본에 투표했습니다. 이 복제본은 프라이머리가 되어 이전 프라이머리의 슬롯을 넘겨받습니다.',
  "Read the former primary's log for the cause, and check in CLUSTER NODES that the new primary gets a replica.":
    '이전 프라이머리의 로그에서 원인을 찾고, CLUSTER NODES에서 새 프라이머리에 복제본이 붙는지 확인하세요.',
  'This node becomes a replica of {0}, which took the last slots of this node or of its primary. A sync discards any data that the new primary lacks.':
    '이 노드나 그 프라이머리의 마지막 슬롯을 {0:이} 가져가, 이 노드는 그 복제본이 됩니다. 새 프라이머리에 없는 데이터는 동기화할 때 버려집니다.',
  'A failover happened in this shard, or resharding moved its last slot away.':
    '이 샤드에서 페일오버가 일어났거나, 리샤딩으로 마지막 슬롯이 옮겨졌습니다.',
  'Look in the log of {0} for the time of a failover. Check whether clients still wrote to the former primary after it.':
    '{0}의 로그에서 페일오버 시각을 찾으세요. 그 뒤에도 클라이언트가 이전 프라이머리에 썼는지 확인하세요.',
  'This node did not see a manual failover finish in time, within 5 s by default. A primary that paused writes for it resumes them.':
    '이 노드가 제한 시간(기본 5초) 안에 수동 페일오버가 끝나는 것을 확인하지 못했습니다. 이를 위해 쓰기를 멈췄던 프라이머리는 쓰기를 재개합니다.',
  'The replica was too far behind, its primary did not reply, or too few primaries voted for it.':
    '복제본이 너무 뒤처졌거나, 프라이머리가 응답하지 않았거나, 투표한 프라이머리가 너무 적었습니다.',
  'Check the roles and offsets in INFO replication on both nodes before you retry. CLUSTER FAILOVER FORCE does not wait for the primary, but can lose writes.':
    '다시 시도하기 전에 두 노드의 INFO replication에서 역할과 오프셋을 확인하세요. CLUSTER FAILOVER FORCE는 프라이머리를 기다리지 않지만 쓰기가 유실될 수 있습니다.',
  'This node exits at its start, because it cannot parse its cluster-config-file, nodes.conf by default. That file holds its ID and the owners of the slots.':
    'cluster-config-file(기본값 nodes.conf)을 해석할 수 없어 이 노드는 시작하자마자 종료됩니다. 이 파일에는 노드의 ID와 슬롯 소유자가 들어 있습니다.',
  'A crash or a full disk truncated the file, a script edited it, another version wrote it, or cluster-config-file names the wrong file.':
    '크래시나 디스크 부족으로 파일이 잘렸거나, 스크립트가 고쳤거나, 다른 버전이 썼거나, cluster-config-file이 엉뚱한 파일을 가리킵니다.',
  'This node exits at its start, because another process holds the lock on {0}.':
    '다른 프로세스가 {0}의 잠금을 쥐고 있어 이 노드는 시작하자마자 종료됩니다.',
  'Two nodes share a directory or a volume, or the previous process of this node is still running.':
    '두 노드가 디렉터리나 볼륨을 함께 쓰거나, 이 노드의 이전 프로세스가 아직 실행 중입니다.',
  "Find the process that has {0} open with lsof, and give each node its own dir. Do not delete the file: it holds a node's ID and slots.":
    'lsof로 {0:을} 열고 있는 프로세스를 찾고, 노드마다 dir을 따로 지정하세요. 노드의 ID와 슬롯이 들어 있으니 파일을 지우지 마세요.',
  'Keep a copy of the data directory, with this file. Compare the file with CLUSTER NODES on another node, which also shows whether a replica has taken over its slots.':
    '이 파일을 포함해 데이터 디렉터리의 사본을 보관하세요. 다른 노드의 CLUSTER NODES와 파일을 비교하면 복제본이 슬롯을 넘겨받았는지도 알 수 있습니다.',
};
