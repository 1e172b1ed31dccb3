/** Korean: container platforms and DNS. */
export const platformsKorean: Readonly<Record<string, string>> = {
  'assuming a swarm, because of {0}: it restarts services without a restart policy after 5 s; for docker compose, set restart: "no"':
    '{0} 때문에 스웜으로 가정함: 스웜은 재시작 정책이 없는 서비스를 5초 뒤에 다시 시작함. docker compose라면 restart: "no"를 지정할 것',

  'stop {0}, with DNS taking {1} to deny a name': '{0} 중지, 없는 이름에 대한 DNS 응답 시간 {1}',
  "sentinels look up {0}, a name that Docker drops while its container is stopped: if the host's DNS takes {1} to deny it, they stay in TILT mode and do not fail over":
    '센티널이 조회하는 이름({0})은 컨테이너가 멈추면 Docker가 지움: 호스트의 DNS가 없는 이름이라고 답하는 데 {1} 걸리면 센티널은 TILT 모드에 머물고 페일오버하지 않음',
  'sentinels enter TILT mode, and writes do not recover': '센티널이 TILT 모드에 들어가고 쓰기가 복구되지 않음',
  'give the servers fixed IP addresses, and use these in place of the names or list them in extra_hosts':
    '서버에 고정 IP 주소를 주고, 이름 대신 그 주소를 쓰거나 extra_hosts에 적을 것',
  'dns_opt ndots:1 and no search domain for {0}, so that Docker denies the name itself':
    '{0}에 dns_opt ndots:1을 지정하고 검색 도메인을 없애, 없는 이름에 Docker가 직접 답하게 함',
  'These containers need fully qualified names for hosts outside Docker.':
    '이 컨테이너들은 Docker 밖의 호스트를 전체 도메인 이름으로 지정해야 합니다.',
  "{0}: expected a duration from 0s to {1}s, such as 3s or 500ms, got '{2}'":
    "{0}: 3s나 500ms처럼 0s부터 {1}s까지의 시간이어야 함(받은 값: '{2}')",
  'must be a duration from 0s to 600s, such as 3s or 500ms': '3s나 500ms처럼 0s부터 600s까지의 시간이어야 함',
  "Assume that DNS takes this long to deny a stopped container's name, such as 3s":
    '멈춘 컨테이너의 이름이 없다는 DNS 응답에 이만큼 걸린다고 가정(예: 3s)',
  'Assume that the names of pods and containers are cached this long, such as 30s':
    '파드와 컨테이너의 이름이 이만큼 캐시된다고 가정(예: 30s)',

  "{0}: directives: {1} rejects '{2}': {3}": "{0}: directives: {1}에서 거부되는 설정 '{2}': {3}",
  'topology.dns: is supported only in the simulation': 'topology.dns: 시뮬레이션에서만 지원됨',

  '(advisory: fails no check)': '(참고용: 판정에 영향 없음)',
};
