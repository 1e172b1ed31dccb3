/** Korean: Kubernetes operators. */
export const operatorsKorean: Readonly<Record<string, string>> = {
  'Operator: {0}, modelled from its source code, which was read but not run':
    '오퍼레이터: {0}. 소스 코드를 읽고 만든 모델이며, 실제로 실행해 보지는 않았습니다',
  '{0} ({1}) changed nothing.': '{0}({1}): 바꾼 것이 없습니다.',
  'and {0} more {0|action|actions}': '그 밖의 동작 {0}건',
  '{0}: a Kubernetes operator runs only in the simulation, not on real processes; use run without --world real':
    '{0}: 쿠버네티스 오퍼레이터는 시뮬레이션에서만 실행되고 실제 프로세스에서는 실행되지 않습니다. --world real 없이 run을 쓰십시오',
  'makes the operator use the host name of the primary; the simulation uses its address, which changes with its pod':
    '오퍼레이터가 프라이머리의 호스트 이름을 쓰게 합니다. 시뮬레이션은 파드와 함께 바뀌는 주소를 씁니다',

  'needs the operator of a RedisFailover to delete the pods': '파드를 삭제할 RedisFailover 오퍼레이터가 필요합니다',
  'must be RedisCluster for a cluster, and only for a cluster':
    '클러스터이면 RedisCluster여야 하고, 클러스터가 아니면 RedisCluster일 수 없습니다',
  '{0} needs sentinels, but the deployment has none': '{0}에는 센티널이 필요한데 배포에 센티널이 없습니다',
  '{0} manages exactly one primary with its replicas': '{0:은} 프라이머리 하나와 그 레플리카만 관리합니다',
  'needs a machine for each server, since each runs in its own pod':
    '서버마다 자기 파드에서 실행되므로 머신이 하나씩 필요합니다',
  "'{0}' must be an alias of the primary, outside a cluster":
    "'{0}': 클러스터가 아닌 배포에서 프라이머리의 별칭이어야 합니다",

  'promoted {0}, {1}': '{0} 승격({1})',
  'the only pod': '유일한 파드',
  'the oldest reachable pod, because the sentinels had no quorum':
    '센티널에 쿼럼이 없어 연결되는 파드 중 가장 오래된 것을 선택',
  'the oldest reachable pod, because all servers had restarted':
    '모든 서버가 재시작해 연결되는 파드 중 가장 오래된 것을 선택',
  'made {0} a replica of {1}': '{0:을} {1}의 레플리카로 지정',
  'added {0} to the Service {1}': '{0:을} 서비스 {1}에 추가',
  'removed {0} from the Service {1}': '{0:을} 서비스 {1}에서 제거',
  'deleted {0} to update it': '업데이트하려고 {0} 삭제',
  'deleted {0}, the primary, to update it': '업데이트하려고 프라이머리 {0} 삭제',
  'pointed {0} at {1}': '{0:이} {1:을} 감시하도록 설정',
  'removed the primary from {0}, and found none to monitor':
    '{0}에서 프라이머리를 제거했으나 감시할 프라이머리를 찾지 못함',
  'reset {0}: {1}': '{0} 재설정: {1}',
  'it knew {0} {0|replica|replicas} instead of {1}': '레플리카를 {1}개가 아닌 {0}개로 알고 있었음',
  'it knew {0} {0|sentinel|sentinels} instead of {1}': '센티널을 {1}개가 아닌 {0}개로 알고 있었음',
  'it reported the primary as down': '프라이머리가 다운이라고 보고했음',
  'every pass of a RedisSentinel does so': 'RedisSentinel은 조정할 때마다 재설정함',
  'introduced {0} to {1} at its current address': '{0}의 현재 주소를 {1}에 알림',
  'sent CLUSTER REPLICATE to {0}': '{0}에 CLUSTER REPLICATE 전송',

  'waits: {0}': '대기: {0}',
  '{0} waits: {1}': '{0} 대기 중: {1}',
  '{0} was still at work at {1}: {2}': '{0:은} {1}에도 작업 중이었습니다: {2}',
  '{0} does not replicate from the primary, which it does not repair':
    '{0:이} 프라이머리에서 복제하지 않으며, 오퍼레이터는 이를 고치지 않습니다',
  '{0} is not running': '{0:이} 실행 중이 아닙니다',
  '{0} is not ready': '{0:이} 준비되지 않았습니다',
  '{0} is pending': '{0:이} 시작을 기다리고 있습니다',
  '{0} is terminating': '{0:이} 종료 중입니다',
  'a rolling update is in progress': '롤링 업데이트가 진행 중입니다',
  'it cannot reach the API server': 'API 서버에 연결할 수 없습니다',
  '{0} rejected {1}: {2}': '{0:이} {1} 명령을 거부했습니다: {2}',
  '{0} did not reply to {1}': '{0:이} {1} 명령에 응답하지 않았습니다',
  'there is no primary, and it leaves the election to the sentinels': '프라이머리가 없으며, 선출은 센티널에 맡깁니다',
  'there is no primary, and it never promotes a replica':
    '프라이머리가 없으며, 오퍼레이터는 레플리카를 승격하지 않습니다',
  'no server reports that it is a primary': '프라이머리라고 보고하는 서버가 없습니다',
  'both {0} and {1} are primaries': '{0}, {1} 둘 다 프라이머리입니다',
  'no server could be promoted': '어느 서버도 승격하지 못했습니다',
  'a server could not be attached to {0}': '서버 하나를 {0}에 연결하지 못했습니다',
  'several servers are primaries, and none of them has a connected replica':
    '프라이머리가 여럿이고 어느 것에도 연결된 레플리카가 없습니다',
  '{0} lists {1} {1|node|nodes} instead of {2}': '{0}의 노드 목록이 {2}개가 아닌 {1}개입니다',
  '{0} still lists {1} failed {1|node|nodes}': '{0}의 목록에 장애 노드가 아직 {1}개 있습니다',
  '{0} of {1} nodes have failed, so it asks for a manual repair':
    '노드 {1}개 중 {0}개에 장애가 있어 수동 복구를 요청합니다',
  '{0}: only a managed service has a failover delay; see docs/managed.md':
    '{0}: 페일오버 지연은 관리형 서비스에만 있습니다. docs/managed.md를 보세요',
  'needs exactly one primary and its replicas, all on the same port, and no sentinels':
    '같은 포트를 쓰는 프라이머리 하나와 그 레플리카만 있어야 하며 센티널은 없어야 합니다',
  'cannot be combined with a cluster, an operator or proxies': '클러스터, 오퍼레이터, 프록시와 함께 쓸 수 없습니다',
  '{0} made {1} a replica of {2}': '{0:이} {1:을} {2}의 레플리카로 만들었습니다',
  '{0} promoted {1}': '{0:이} {1:을} 승격했습니다',
  'a managed service runs only in the simulation; use run without --world real':
    '관리형 서비스는 시뮬레이션에서만 실행됩니다. --world real 없이 run을 쓰세요',
  '{0} is a saved run, so its failover delay cannot be changed':
    '{0:은} 저장된 실행이므로 페일오버 지연을 바꿀 수 없습니다',
  'Assume that the endpoint of a managed service moves after this long, such as 30s (default: 5s)':
    '관리형 서비스의 엔드포인트가 이 시간 뒤에 옮겨진다고 가정(예: 30s, 기본값: 5s)',
  'check: the results for a managed service would only repeat its assumed delay; use run or up':
    'check: 관리형 서비스의 결과는 가정한 지연을 되풀이할 뿐입니다. run이나 up을 쓰세요',
  "is a managed service from {0}, whose failover logic is not public; to test how your application recovers when its endpoint moves, use '{1} up managed' (docs/managed.md)":
    "{0}의 관리형 서비스라 페일오버 방식이 공개되어 있지 않습니다. 엔드포인트가 옮겨질 때 애플리케이션이 어떻게 복구되는지 테스트하려면 '{1} up managed'를 쓰세요(docs/managed.md)",
};
