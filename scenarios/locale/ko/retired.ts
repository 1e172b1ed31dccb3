/** Inline messages that the sources no longer have, but that saved runs and check reports of earlier versions store. */
export const retiredKorean: Readonly<Record<string, string>> = {
  'each container is taken to be a machine of its own, in one zone; labels faultline.machine and faultline.zone, or check --place, say otherwise':
    '컨테이너마다 다른 서버에 있고 존은 하나라고 가정합니다. faultline.machine, faultline.zone 레이블이나 check --place로 바꿀 수 있습니다',
  'is not modelled: simulated clients query the sentinels and connect directly to Redis':
    '모델에 없습니다. 여기서 클라이언트는 센티널에 묻고 Redis에 바로 연결합니다',
  'is not modelled: clients here ask the sentinels, and nobody stands between them and Redis':
    '모델에 없습니다. 여기서 클라이언트는 센티널에 묻고 Redis에 바로 연결합니다',
  '{0} of {1} acknowledged writes lost ({2})': 'OK로 응답한 쓰기 {1,}건 중 {0,}건 유실({2})',
};
