/** Inline messages that the sources no longer have, but that saved runs and check reports of earlier versions store. */
export const retiredKorean: Readonly<Record<string, string>> = {
  'arithmetic with parentheses is not supported': '괄호가 있는 계산은 지원하지 않습니다',
  'each container is taken to be a machine of its own, in one zone; labels faultline.machine and faultline.zone, or check --place, say otherwise':
    '컨테이너마다 다른 서버에 있고 존은 하나라고 가정합니다. faultline.machine, faultline.zone 레이블이나 check --place로 바꿀 수 있습니다',
  'is not modelled: simulated clients query the sentinels and connect directly to Redis':
    '모델에 없습니다. 여기서 클라이언트는 센티널에 묻고 Redis에 바로 연결합니다',
  'is not modelled: clients here ask the sentinels, and nobody stands between them and Redis':
    '모델에 없습니다. 여기서 클라이언트는 센티널에 묻고 Redis에 바로 연결합니다',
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
};
