/** Inline messages that the sources no longer have, but that saved runs and check reports of earlier versions store. */
export const retiredKorean: Readonly<Record<string, string>> = {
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
};
