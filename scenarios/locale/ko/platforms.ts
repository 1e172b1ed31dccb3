/** Korean: container platforms, DNS and HAProxy. */
export const platformsKorean: Readonly<Record<string, string>> = {
  'assuming a swarm, because of {0}: it restarts services without a restart policy after 5 s; for docker compose, set restart: "no"':
    '{0} 때문에 스웜으로 가정함: 스웜은 재시작 정책이 없는 서비스를 5초 뒤에 다시 시작함. docker compose라면 restart: "no"를 지정할 것',

  // Deployments that cannot start.
  'NOT CHECKED: this deployment cannot start: {0}': '검사하지 못함: 이 배포는 시작할 수 없습니다: {0}',
  'It exits with this error: {0}': '다음 오류와 함께 종료됩니다: {0}',
  'To make it start, {0}': '시작하게 하려면: {0}',
  'this deployment cannot start: {0}': '이 배포는 시작할 수 없습니다: {0}',
  'the primary is specified by hostname ({0}), but the sentinel does not resolve hostnames':
    '프라이머리를 호스트 이름({0})으로 지정했지만 센티널이 호스트 이름을 조회하지 않습니다',
  '{0}: is unknown, and a sentinel of Redis 8 ignores this line':
    '{0}: 알 수 없는 설정이며, Redis 8의 센티널은 이 줄을 무시합니다',
  "{0}; if a newer release has added it, name that release in the image's tag":
    '{0}. 더 새로운 릴리스에 추가된 설정이라면 이미지 태그에 그 릴리스를 지정하세요',
  'remove this directive, or replace {0} with a version that accepts it':
    '이 설정을 지우거나, {0} 대신 이 설정을 지원하는 버전을 쓰세요',
  'close each quotation, and put a space after it': '따옴표를 모두 닫고 그 뒤에 공백을 두세요',
  'write the value itself, since the server does not expand variables':
    '서버는 변수를 치환하지 않으므로 값을 직접 적으세요',
  'add this line to use a hostname: sentinel resolve-hostnames yes':
    '호스트 이름을 쓰도록 다음 줄을 추가하세요: sentinel resolve-hostnames yes',
  'move the comment to a line of its own': '주석을 별도의 줄로 옮기세요',
  'use the name that a sentinel monitor line gives the primary': 'sentinel monitor 줄에 적은 프라이머리 이름을 쓰세요',
  'give this directive a value, or remove it': '이 설정에 값을 주거나 설정을 지우세요',
  'correct or remove this directive': '이 설정을 고치거나 지우세요',
  'starts with a byte-order mark, which prevents redis-server from starting':
    '바이트 순서 표시(BOM)로 시작해서 redis-server가 시작하지 않습니다',
  'save it as UTF-8 without a BOM': 'BOM 없는 UTF-8로 저장하세요',
  'the server rejects {0}': '서버가 {0} 설정을 거부합니다',
  'mount the file there, or correct the path': '그 경로에 파일을 마운트하거나 경로를 고치세요',
  'copy the file to a writable volume at the first start, and start the sentinel with that copy':
    '처음 시작할 때 파일을 쓰기 가능한 볼륨에 복사하고, 그 사본으로 센티널을 시작하세요',
  'pass a writable configuration file as the first argument': '쓰기 가능한 설정 파일을 첫 번째 인자로 지정하세요',
  'start the server with --sentinel, or remove this directive': '서버를 --sentinel로 시작하거나 이 설정을 지우세요',
  'use one of these values': '이 값 중 하나를 쓰세요',
  'list at least {0} nodes': '노드를 {0}개 이상 지정하세요',

  // Assumptions about files and variables that are missing from the repository.
  '{0} cannot be read, so its variables are not set': '{0} 파일을 읽을 수 없어 그 안의 변수는 설정되지 않습니다',
  'assuming that {0} has a password in {1}': '{0}의 {1}에 비밀번호가 있다고 가정합니다',
  'variable {0} is not set; assuming that it holds a password':
    '{0} 변수가 설정되지 않았습니다. 비밀번호가 들어 있다고 가정합니다',
  '{0} is not in these files; assuming that it holds a password':
    '{0} 파일이 없습니다. 비밀번호가 들어 있다고 가정합니다',
  "assumed to be a copy of Bitnami's image": 'Bitnami 이미지의 사본이라고 가정합니다',
  '{0} may be a newer release than {1}, which is simulated; pin its minor version':
    '{0} 이미지는 시뮬레이션하는 {1}보다 새로운 릴리스일 수 있습니다. 마이너 버전을 고정하세요',

  'stop {0}, with DNS taking {1} to deny a name': '{0} 중지, 없는 이름에 대한 DNS 응답 시간 {1}',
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

  // Messages about HAProxy.
  'HAProxy for {0}': '{0} 앞의 HAProxy',
  '{0}: HAProxy runs only in the simulation; to run on real Redis, remove it from the deployment':
    '{0}: HAProxy는 시뮬레이션에서만 실행됩니다. 실제 Redis로 실행하려면 배포에서 HAProxy를 빼세요',

  // Importer warnings about HAProxy.
  'HAProxy is not modelled, and simulated clients connect directly to the servers: {0}':
    'HAProxy를 모델링하지 않으며, 시뮬레이션의 클라이언트는 서버에 직접 연결합니다: {0}',
  '{0} is neither mounted nor copied into the image': '{0:이} 마운트되지도, 이미지에 복사되지도 않았습니다',
  'its Dockerfile does not show what the configuration is': 'Dockerfile만으로는 설정을 알 수 없습니다',
  "the configuration is a template; pass the output of 'helm template'":
    "설정이 템플릿입니다. 'helm template'의 결과를 지정하세요",
  'it is in front of a cluster': '클러스터 앞에 있습니다',
  'no TCP frontend leads to the primary': '프라이머리로 이어지는 TCP 프런트엔드가 없습니다',
  'runs an HAProxy that does not lead to Redis, and is ignored': 'Redis로 이어지지 않는 HAProxy이므로 무시합니다',
  'its start script is not run; HAProxy is simulated with its file as it is':
    '시작 스크립트는 실행하지 않습니다. 설정 파일 그대로 HAProxy를 시뮬레이션합니다',
  '{0}:1: file: configures HAProxy; pass it with the redis.conf files of its servers, or pass the Compose file or manifests that use it':
    '{0}:1: file: HAProxy의 설정입니다. 서버들의 redis.conf와 함께 지정하거나, 이 파일을 쓰는 Compose 파일이나 매니페스트를 지정하세요',
  'assuming that no HAProxy pod shares a node with a Redis pod (use check --place to test a shared node)':
    'HAProxy 파드와 Redis 파드가 노드를 함께 쓰지 않는다고 가정합니다(함께 쓰는 경우는 check --place로 검사하세요)',
  "'{0}' is not a valid duration, such as 500ms or 4s": "'{0}': 500ms나 4s 같은 올바른 시간이 아닙니다",
  'the Service {0} spreads connections over {1} pods; the simulated proxy uses one of them at a time':
    '서비스 {0:은} 연결을 파드 {1}개에 나누지만, 시뮬레이션의 프록시는 한 번에 하나만 씁니다',
  'no HTTP frontend binds port {0}, so the Kubernetes probes are not run':
    '포트 {0}에 바인드하는 HTTP 프런트엔드가 없어 Kubernetes 프로브를 실행하지 않습니다',
  'the proxies share no name and port, so simulated clients use only {0}; a virtual address or load balancer in front of them is not modelled':
    '프록시들이 함께 쓰는 이름과 포트가 없어 시뮬레이션의 클라이언트는 {0}만 씁니다. 그 앞의 가상 주소나 로드 밸런서는 모델링하지 않습니다',
  "does not check the role of its servers, so it sends writes to replicas. Simulated clients reconnect after READONLY until they reach the primary, but most client libraries keep failing; add 'option tcp-check' with 'tcp-check expect string role:master'":
    "서버의 역할을 검사하지 않아 쓰기를 복제본으로 보냅니다. 시뮬레이션의 클라이언트는 READONLY를 받으면 프라이머리에 닿을 때까지 다시 연결하지만, 대부분의 클라이언트 라이브러리는 계속 실패합니다. 'option tcp-check'와 'tcp-check expect string role:master'를 추가하세요",
  'is not modelled and has no effect in the simulation: {0}': '모델링하지 않으며 시뮬레이션에서 효과가 없습니다: {0}',
  '{0} is not a server in these files, and is simulated as down':
    '{0:은} 이 파일들에 없는 서버이므로 다운된 것으로 시뮬레이션합니다',

  // Errors about proxies in scenario files.
  'cannot be combined with directives': 'directives와 함께 쓸 수 없습니다',
  'is not valid, or is not modelled: {0}': '올바르지 않거나 모델링하지 않습니다: {0}',
  'has no TCP frontend that binds port {0}': '포트 {0}에 바인드하는 TCP 프런트엔드가 없습니다',
  'a proxy in front of a cluster is not modelled': '클러스터 앞의 프록시는 모델링하지 않습니다',
  'no server behind port {0} is a process of the deployment': '포트 {0} 뒤의 서버 중 배포에 있는 프로세스가 없습니다',

  // Proxies as fault targets.
  proxies: '프록시',
  'the first running proxy': '실행 중인 프록시 중 첫 번째',
  'the Nth running proxy': '실행 중인 프록시 중 N번째',
  'all running proxies': '실행 중인 모든 프록시',
};
