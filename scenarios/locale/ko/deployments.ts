/**
 * Korean translations of the deployment importers' errors, assumptions and warnings. Most are printed after a file
 * name, line and key.
 */
export const deploymentsKorean: Readonly<Record<string, string>> = {
  // YAML parsing errors.
  'larger than {0} characters': '{0,}자보다 큽니다',
  'is empty': '비어 있습니다',
  'is indented beyond column {0}': '{0}번째 열보다 뒤에서 시작합니다',
  'brackets are nested more than {0} deep': '한꺼번에 열린 괄호가 {0}개를 넘습니다',
  'more than {0} values once aliases are expanded': '별칭을 펼치면 값이 {0,}개를 넘습니다',
  'has a non-breaking space (U+00A0) instead of a regular space; retype it':
    '일반 공백이 있어야 할 곳에 줄 바꿈 없는 공백(U+00A0)이 있습니다. 다시 입력하세요',
  'nested more than {0} levels deep': '{0}단계보다 깊이 중첩되어 있습니다',
  'refers to an undefined anchor': '없는 앵커를 가리킵니다',
  'alias contains itself': '자기 자신을 포함하는 별칭입니다',
  'only maps can be merged': '병합할 값은 맵이어야 합니다',
  'has a key that is not a plain string': '일반 문자열이 아닌 키가 있습니다',

  // Messages for any kind of deployment.
  '{0} (fix: {1})': '{0} (수정: {1})',
  'no deployment file was given': '배포 파일이 지정되지 않았습니다',
  'more than {0} deployment files': '배포 파일이 {0}개를 넘습니다',
  '{0}: is specified twice': '{0}: 두 번 지정되었습니다',
  '{0}: cannot be read in this environment': '{0}: 여기서는 읽을 수 없습니다',
  '{0}: unsupported deployment file; expected Docker Compose, Helm values or Kubernetes manifests (.yaml, .yml), or redis.conf or nodes.conf (.conf)':
    '{0}: 가져올 수 있는 배포 파일이 아닙니다. Docker Compose, Helm 값, Kubernetes 매니페스트(.yaml, .yml), redis.conf와 nodes.conf(.conf)를 가져올 수 있습니다',
  '{0}:1: file: cannot be combined with {1}, which describes a whole deployment':
    '{0}:1: file: 배포 전체를 기술하는 {1:과} 함께 쓸 수 없습니다',
  "no service '{0}' in {1}": "{1}에 '{0}' 서비스가 없습니다",
  '{0}; did you mean {1}?': '{0}. 혹시 {1}인가요?',
  'Docker Compose does not accept this key': 'Docker Compose가 허용하지 않는 키입니다',
  '{0}; check its indentation, or start its name with x-': '{0}. 들여쓰기를 확인하거나 이름을 x-로 시작하세요',
  '{0}; available services: {1}': '{0}. 있는 서비스: {1}',
  "no service '{0}' in {1}: this kind of file has no services; specify only the application, and it runs alongside the deployment":
    "{1}에 '{0}' 서비스가 없습니다. 이런 파일에는 서비스가 없으니 프로그램만 지정하세요. 배포 옆에서 실행됩니다",
  'a cluster of {0} {0|node|nodes} with {1} {1|replica|replicas} per primary would have no primary':
    '노드 {0}개에 복제본을 {1}개씩 두면 프라이머리가 없습니다',
  'no primary for clients to connect to': '클라이언트가 접속할 프라이머리가 없습니다',
  '{0}: no primary for clients to connect to': '{0}: 클라이언트가 접속할 프라이머리가 없습니다',
  'its sentinels monitor {0} primaries; pass each of these deployments separately':
    '센티널이 프라이머리 {0}개를 감시합니다. 배포를 하나씩 따로 주세요',
  '{0} primaries ({1}), but no sentinels and no cluster; put each primary in a separate file':
    '프라이머리가 {0}개({1})인데 센티널도 클러스터도 없습니다. 하나씩 따로 파일로 주세요',

  // Notes on how the simulation differs from the real deployment.
  'everything runs as Redis 7.0.15, whatever the images say; --as has another version':
    '이미지 버전과 상관없이 모두 Redis 7.0.15로 실행합니다. --as로 다른 버전을 지정할 수 있습니다',
  '{0} differs from it: {1}': '{0}에서 다른 점: {1}',
  '{0} differs from it, and is not modelled: {1}': '{0}에서 다른 점은 반영하지 않았습니다: {1}',
  '{0} does not identify a version, so its differences are unknown':
    '{0:은} 버전을 알 수 없어서 다른 점도 알 수 없습니다',
  '{0} without a tag': '태그 없는 {0}',
  'Redis 5 or older': 'Redis 5 이하',
  'no ACLs, replicas load snapshots from disk, no hostname support in Sentinel, one AOF file instead of a directory':
    'ACL이 없음, 복제본이 스냅샷을 디스크에서 읽음, 센티널이 호스트 이름을 모름, AOF가 디렉터리가 아니라 파일 하나',
  'no hostname support in Sentinel, no FAILOVER command, repl-diskless-sync off by default, one AOF file instead of a directory':
    '센티널이 호스트 이름을 모름, FAILOVER 명령이 없음, repl-diskless-sync가 기본으로 꺼짐, AOF가 디렉터리가 아니라 파일 하나',
  'repl-diskless-sync off by default, one AOF file instead of a directory, no hostnames in clusters':
    'repl-diskless-sync가 기본으로 꺼짐, AOF가 디렉터리가 아니라 파일 하나, 클러스터에 호스트 이름이 없음',
  'RDB version 11, WAITAOF, shard IDs and more extensions on the cluster bus, re-execution of blocked commands':
    'RDB 버전 11, WAITAOF, 클러스터 버스의 샤드 ID와 여러 확장, 막혀 있던 명령의 재실행',
  'the 7.2 changes, RDB version 12, hash field expiry': '7.2에서 바뀐 점, RDB 버전 12, 해시 필드 만료',
  'the 7.4 changes, additional data types, full sync over a separate connection, changes to eviction and I/O threads':
    '7.4에서 바뀐 점, 새 자료형, 전용 연결로 하는 전체 동기화, 달라진 축출과 I/O 스레드',
  'same as Redis 7.2: RDB version 11, WAITAOF, shard IDs and more extensions on the cluster bus':
    'Redis 7.2와 같음: RDB 버전 11, WAITAOF, 클러스터 버스의 샤드 ID와 여러 확장',
  'the 7.2 changes, dual-channel replication (off by default), replicated slot migration state, changes to I/O threads':
    '7.2에서 바뀐 점, 이중 채널 복제(기본으로 꺼짐), 복제본도 참여하는 슬롯 이동, 달라진 I/O 스레드',
  'the 8.0 changes, faster failure detection and elections when several cluster primaries fail simultaneously':
    '8.0에서 바뀐 점, 클러스터의 프라이머리 여럿이 한꺼번에 다운될 때 더 빠른 감지와 선거',
  'the 8.1 changes, atomic slot migration, multiple databases in a cluster, hash field expiry':
    '8.1에서 바뀐 점, 원자적 슬롯 이동, 클러스터의 여러 데이터베이스, 해시 필드 만료',
  'ports are published but no address is announced: clients outside the container network will be given internal addresses that they cannot reach (replica-announce-ip, sentinel announce-ip, cluster-announce-ip); this was not tested, because simulated clients are inside the network':
    '포트는 공개했지만 주소를 알리지 않습니다. 컨테이너 네트워크 밖의 클라이언트는 안쪽 주소를 받아서 접속하지 못합니다(replica-announce-ip, sentinel announce-ip, cluster-announce-ip). 여기서는 클라이언트가 네트워크 안에 있어서 이 문제는 실행해 보지 않았습니다',
  'servers that exit are not restarted: the files do not specify a service manager':
    '파일에 서비스 관리자가 없어서, 종료된 서버를 다시 시작하지 않습니다',
  "the servers use the host's loopback, so clients are assumed to run on that host":
    '노드가 호스트의 루프백을 사용하므로, 클라이언트도 그 호스트에서 실행된다고 가정합니다',
  'their addresses put all servers on one machine; 127.0.0.1 refers to that machine':
    '주소에 따르면 모든 노드가 서버 한 대에 있습니다. 127.0.0.1은 그 서버입니다',
  'node IDs and epochs are regenerated: only slot assignments and replication roles are taken from the file':
    '노드 ID와 에포크는 새로 만듭니다. 파일에서는 슬롯 배치와 복제 관계만 가져옵니다',
  'no redis.conf was given: using the Redis defaults': 'redis.conf가 없어서 Redis 기본값을 씁니다',

  // Messages about Compose files.
  'must be a map that contains services': 'services가 있는 맵이어야 합니다',
  'no Redis or Valkey container found: nothing to run{0}': 'Redis나 Valkey 컨테이너가 없어서 실행할 것이 없습니다{0}',
  '; {0} may run one, but services built from source are not simulated: specify an image':
    '. {0:이} 그것일 수 있지만 소스에서 빌드하는 것은 실행하지 않습니다. 이미지를 지정하세요',
  'ignored: {0}': '무시함: {0}',
  "{0} belongs to the profile '{1}' and is not started": "{0:은} '{1}' 프로필에 속해서 시작하지 않습니다",
  'has no replicas and is not started': '복제 수가 0이라 시작하지 않습니다',
  'is missing': '없습니다',
  'is not a valid Compose service name': 'Compose 서비스 이름으로 쓸 수 없습니다',
  'runs {0}, so it cannot be replaced by an application': '{0:을} 실행하므로 애플리케이션으로 바꿀 수 없습니다',
  'has no replicas, so the application would not run': '복제 수가 0이라 애플리케이션이 실행되지 않습니다',
  'shares no network with {0}': '{0:과} 같은 네트워크에 있지 않습니다',
  'shares no network with {0}, {1}': '{0}({1}){:과} 같은 네트워크에 있지 않습니다',
  '{0} do not run Redis and are ignored: {1}': 'Redis를 실행하지 않는 {0}개를 제외했습니다: {1}',
  'runs {0} and is ignored': '{0:을} 실행하므로 제외했습니다',
  'has no image and is ignored; if this is an override file, pass both files: -f compose.yaml -f {0}':
    '이미지가 없어서 제외했습니다. 다른 파일을 바꾸는 파일이라면 둘 다 지정하세요: -f compose.yaml -f {0}',
  'runs {0} and is ignored: if it is a proxy in front of Redis, note that simulated clients connect directly to the servers':
    '{0:을} 실행하므로 제외했습니다. 클라이언트와 Redis 사이에 있는 것이라면, 여기서는 클라이언트가 서버에 직접 접속한다는 점에 유의하세요',
  'runs redis-cli and is ignored': 'redis-cli를 실행하므로 제외했습니다',
  'is built from source and is ignored': '소스에서 빌드하므로 제외했습니다',
  'is built from source and is ignored; it may be a sentinel, and the results apply to the deployment without it':
    '소스에서 빌드하므로 제외했습니다. 센티널일 수도 있으며, 여기 나오는 결과는 이것을 뺀 배포의 결과입니다',
  'is built from source and is ignored; it may be a Redis server, and the results apply to the deployment without it':
    '소스에서 빌드하므로 제외했습니다. Redis 서버일 수도 있으며, 여기 나오는 결과는 이것을 뺀 배포의 결과입니다',
  'is built from source, so this file does not show what it runs':
    '소스에서 빌드하므로 무엇을 실행하는지 이 파일로는 알 수 없습니다',
  "unknown image '{0}'; supported images are redis, valkey/valkey, and bitnami/redis, redis-sentinel and redis-cluster with their Valkey equivalents; if it behaves like one of them, check a copy of the file with that image":
    "'{0}'{:은} 모르는 이미지입니다. redis, valkey/valkey, bitnami의 redis, redis-sentinel, redis-cluster와 같은 이름의 valkey 이미지를 가져올 수 있습니다. 이 중 하나처럼 동작한다면 그 이미지로 바꾼 파일 사본을 검사하세요",
  "'{0}' is not a service in this file": "이 파일에 '{0}' 서비스가 없습니다",
  "'{0}' is not a service in {1}": "{1}에 '{0}' 서비스가 없습니다",
  'this file': '이 파일',
  'it does not show how Redis is started': 'Redis를 어떻게 시작하는지 알 수 없습니다',
  "'{0}' is not a deployed service in this file": "이 파일에서 배포하는 서비스 중에 '{0}'{:이} 없습니다",
  "'{0}' is not a service in this file, and no service announces it (available: {1}); use its name, or give it this ipv4_address":
    "이 파일에 '{0}' 서비스가 없고, 이 주소를 알리는 서비스도 없습니다(있는 서비스: {1}). 서비스 이름을 쓰거나 ipv4_address로 이 주소를 지정하세요",
  "the service '{0}' is built from source, and its build is not understood ({1}); give it an image and a command":
    "'{0}' 서비스는 소스에서 빌드되며 그 빌드를 해석하지 못했습니다({1}). image와 command를 지정하세요",
  "'{0}' is not a service in this file (available: {1})": "이 파일에 '{0}' 서비스가 없습니다(있는 서비스: {1})",
  '{0} is already published by {1}': '{0:은} {1:이} 이미 공개한 포트입니다',
  "'{0}' is not declared in the file's top-level {1}": "파일의 {1}에 '{0}'{:이} 선언되어 있지 않습니다",
  'circular dependency between services': '서비스들이 서로를 기다립니다(순환)',
  "uses the name '{0}', which services.{1} also uses": "'{0}'{:이라}는 이름을 services.{1}도 씁니다",
  'creates a cluster, but no service runs with cluster-enabled yes':
    '클러스터를 만들려고 하지만 cluster-enabled yes로 실행되는 서비스가 없습니다',
  'creates a cluster, and so does {0}; a deployment can have only one':
    '클러스터를 만드는데, {0}도 클러스터를 만듭니다. 배포 하나에는 클러스터가 하나만 있을 수 있습니다',
  'a cluster needs {0} primaries, but {1} {1|node|nodes} with {2} {2|replica|replicas} per primary {1|gives|give} only {3}':
    '클러스터에는 프라이머리가 {0}개 필요합니다. 노드 {1}개에 복제본을 {2}개씩 두면 {3}개뿐입니다',
  'is not set by any service, so the cluster is never created':
    '지정한 서비스가 없어서 클러스터를 만들 노드가 없습니다',
  'a cluster needs {0} primaries to keep a majority when one fails, but this file has {1} {1|node|nodes}: redis-cli --cluster create rejects it':
    '프라이머리 하나가 없어도 과반수가 되려면 {0}개가 필요한데, 이 파일에는 노드가 {1}개입니다. redis-cli --cluster create가 거부합니다',
  'no command that creates the cluster was recognised; assuming it is created from all {0} nodes, with {1} {1|replica|replicas} per primary':
    '클러스터를 만드는 명령을 알아보지 못했습니다. 노드 {0}개 모두로, 프라이머리마다 복제본 {1}개씩 만든다고 가정합니다',
  "'{0}' is not a cluster node in this file": "이 파일에 '{0}' 클러스터 노드가 없습니다",
  "'{0}' refers to {1} containers": "'{0}'{:이} 가리키는 컨테이너가 {1}개입니다",
  'connects to {0} on port {1}, but it listens on {2}': '{0}의 {1}번 포트에 묻지만, 그 노드의 포트는 {2}번입니다',
  '{0} has a different password from {1}, which therefore cannot connect to it':
    '{0}의 비밀번호가 {1:과} 달라서 {1:이} 접속할 수 없습니다',
  "'{0}' is listed twice": "'{0}'{:이} 두 번 나옵니다",
  "'{0}' is not supported yet": "'{0}'{:은} 아직 지원하지 않습니다",
  'not supported yet': '아직 지원하지 않습니다',
  'is not supported yet': '아직 지원하지 않습니다',
  'is {0}, but deploy.replicas is {1}': '{0}인데, deploy.replicas는 {1}입니다',
  "'{0}' is not a valid restart policy": "'{0}'{:은} 재시작 정책이 아닙니다",
  'everything runs as {0}': '모두 {0}{:으로} 실행됩니다',
  'everything runs as {0}: no file specifies a version; use --as to choose one':
    '모두 {0}{:으로} 실행됩니다. 버전이 적힌 파일이 없으며, --as로 지정할 수 있습니다',
  'the images correspond to {0}': '이미지는 {0}에 해당합니다',
  '{0} does not identify a version; assuming {1}': '{0}{:은} 어느 버전인지 알려 주지 않으므로 {1}{:으로} 봅니다',
  '{0} is simulated as the latest Redis 6.2; the real version differs: {1}':
    '{0}{:은} 최신 Redis 6.2로 실행되며 실제와 다른 점은 다음과 같습니다: {1}',
  'Redis 6.2.6 or older': 'Redis 6.2.6 이하',
  'no ACLs, no diskless loading, no hostname support in Sentinel, no FAILOVER or CLIENT PAUSE WRITE, scripts ignore min-replicas-to-write':
    'ACL이 없음, 디스크 없는 로딩이 없음, 센티널이 호스트 이름을 모름, FAILOVER와 CLIENT PAUSE WRITE가 없음, 스크립트가 min-replicas-to-write를 무시함',
  'no hostname support in Sentinel, no FAILOVER or CLIENT PAUSE WRITE, scripts ignore min-replicas-to-write':
    '센티널이 호스트 이름을 모름, FAILOVER와 CLIENT PAUSE WRITE가 없음, 스크립트가 min-replicas-to-write를 무시함',
  'Sentinel resolves a hostname only once, scripts ignore min-replicas-to-write, writes stay paused after a manual cluster failover':
    '센티널이 호스트 이름을 한 번만 조회함, 스크립트가 min-replicas-to-write를 무시함, 클러스터 수동 페일오버 뒤에도 쓰기가 멈춰 있음',
  '{0} is simulated as Redis 7.0; the real version differs: {1}':
    '{0}{:은} Redis 7.0으로 실행되며 실제와 다른 점은 다음과 같습니다: {1}',
  "'{0}' is not a valid duration, such as 30s or 1m30s": "'{0}'{:은} 30s나 1m30s 같은 시간 길이가 아닙니다",
  "'{0}' is not one of {1}": "'{0}'{:은} 다음 중 하나가 아닙니다: {1}",
  "'{0}' is not a valid memory size": "'{0}'{:은} 메모리 크기가 아닙니다",
  "'{0}' is {1} {1|byte|bytes}, but a container needs at least 6 MB to start":
    "'{0}'{:은} {1}바이트입니다. 6 MB보다 적은 메모리로는 컨테이너가 시작되지 않습니다",
  "'{0}' is not a valid condition": "'{0}'{:은} 조건이 아닙니다",
  "'{0}' is not a valid {1} name": "'{0}'{:은} {1} 이름으로 쓸 수 없습니다",
  "'{0}' has no effect on placement in the simulation": "'{0}'{:은} 여기서 배치에 영향을 주지 않습니다",
  '{0} cannot be read, but is optional': '{0:은} 읽을 수 없지만 필수가 아닙니다',
  'has no path': '경로가 없습니다',
  'circular extends between services': '서비스들이 서로를 확장합니다(순환)',
  'extends chain is longer than {0} services': '서로 확장하는 서비스가 {0}개를 넘습니다',
  'circular include between files': '파일들이 서로를 포함합니다(순환)',
  'includes are nested more than {0} levels deep': '서로 포함하는 파일이 {0}개를 넘습니다',
  '{0}.{1} is declared twice; remove one of them': '{0}.{1:이} 두 번 선언되었습니다. 하나를 지우세요',
  'more than {0} containers': '컨테이너가 {0}개를 넘습니다',
  'is on {0}, which would then be in both {1} and {2}': '{0}에 있는데, 그 서버가 {1}에도 {2}에도 있게 됩니다',
  "'{0}' itself uses another service's network": "'{0}'도 다른 서비스의 네트워크를 씁니다",
  '{0} is on {1}, which is in {2}, but its own zone is set to {3}':
    '{0:은} {2}에 있는 {1}에 있는데, 자신은 {3}에 있다고 합니다',
  '{0} already has the address {1}: a simulated machine has only one address':
    '{0}에는 이미 주소 {1:이} 있습니다. 여기서는 서버마다 주소가 하나입니다',
  '{0} and {1} are both on {2} and listen on port {3}: a simulated machine has only one address':
    '{0:과} {1:이} 둘 다 {2}에서 {3}번 포트를 씁니다. 여기서는 서버마다 주소가 하나입니다',
  "'{0}' is not an IPv4 address": "'{0}'{:은} IPv4 주소가 아닙니다",
  'cannot be shared by {0} replicas': '컨테이너 {0}개에 함께 줄 수 없습니다',
  '{0} is announced by {1} containers': '컨테이너 {1}개가 {0:을} 알립니다',
  'announces {0}:{1} but listens on {2} and does not publish that port on its host, so it would be unreachable':
    '{0}:{1:을} 알리지만 포트는 {2}번이고 호스트에 공개하지도 않아서 아무도 접속할 수 없습니다',
  'volume has no target': '마운트할 위치가 없는 볼륨입니다',
  'has no source': 'source가 없습니다',
  "'{0}' is not a valid port mapping": "'{0}'{:은} 포트 매핑이 아닙니다",
  'has no sentinel to query': '묻는 센티널이 없습니다',
  "'{0}' is not a sentinel": "'{0}'{:은} 센티널이 아닙니다",
  'is queried on port {0}, but {1} listens on {2}': '{0}번 포트에 묻지만, {1}의 포트는 {2}번입니다',
  'is {0}, but {1} monitors {2}': '{0}인데, {1:이} 감시하는 것은 {2}입니다',
  '{0} requires a password, but the image queries it without one':
    '{0}에 비밀번호가 있는데, 이미지는 비밀번호 없이 묻습니다',
  'applies only to the first start: after that, the image asks the sentinel':
    '처음 시작할 때만 쓰입니다. 그다음부터는 이미지가 센티널에 묻습니다',
  'forms a replication loop with no primary': '순환해서 프라이머리에 이르지 못합니다',
  'is missing, and there is no primary': '없고, 프라이머리도 없습니다',
  'is missing, and there is more than one primary': '없는데, 프라이머리가 여럿입니다',
  'is missing; assuming {0}, the only primary': '없어서, 하나뿐인 프라이머리 {0:으로} 봅니다',
  "'{0}' is a sentinel, not a data node": "'{0}'{:은} 데이터가 없는 센티널입니다",
  "'{0}' is a cluster node": "'{0}'{:은} 클러스터 노드입니다",
  'is {0}, but {1} listens on {2}': '{0}인데, {1}의 포트는 {2}번입니다',
  'is missing, but {0} listens on {1}': '없는데, {0}의 포트는 {1}번입니다',
  '{0} is missing, but {1} requires a password': '{0:이} 없는데, {1}에는 비밀번호가 있습니다',
  '{0}: is set, but {1} has no password': '{0}: 있는데, {1}에는 비밀번호가 없습니다',
  'does not match the password of {0}': '{0}의 비밀번호가 아닙니다',
  'is set, but {0} has no password': '있는데, {0}에는 비밀번호가 없습니다',
  "'{0}' is the container itself": "'{0}'{:은} 이 컨테이너 자신입니다",
  'refers to the service itself': '이 서비스 자신을 가리킵니다',
  '{0} listens only on {1}, so {2} could not connect to it': '{0:이} {1}에서만 연결을 받아서 {2:이} 접속할 수 없습니다',
  '{0} is in protected mode without a password, so {1} could not connect to it':
    '{0:이} 비밀번호 없는 보호 모드라서 {1:이} 접속할 수 없습니다',
  'which it monitors': '감시 대상',
  'a node in its cluster': '같은 클러스터의 노드',
  'its primary': '프라이머리',
  'the sentinel that it queries': '물어보는 센티널',
  machine: '서버',
  'variable {0} is not set; using an empty string': '변수 {0}에 값이 없어서 빈 값으로 둡니다',
  'variable {0} is not set; add it to .env next to the file, pass --env {1}=VALUE, or give it a default: {2}':
    '변수 {0}에 값이 없습니다. 파일 옆의 .env에 넣거나, --env {1}=값으로 주거나, 기본값을 지정하세요: {2}',
  'variable {0} takes its value from the shell or --env': '변수 {0}에는 셸이나 --env가 준 값을 씁니다',
  'has {0} replicas; with one file per machine, each container needs its own service':
    '복제본이 {0}개입니다. 서버마다 파일을 따로 쓸 때는 컨테이너마다 서비스가 필요합니다',
  'no Redis or Valkey container found in any of the files: nothing to run':
    '어느 파일에도 Redis나 Valkey 컨테이너가 없습니다. 실행할 것이 없습니다',
  '{0}: with several Compose files, each is one machine and none contains the application; specify only the application, and it runs alongside them':
    '{0}: Compose 파일이 여럿이면 파일마다 서버가 하나이고, 애플리케이션은 그중 어디에도 속하지 않습니다. 프로그램만 지정하면 그 옆에서 실행됩니다',
  'variable {0} is not set; using its default': '변수 {0}에 값이 없어서 기본값을 씁니다',
  'is specified twice; the last value is used': '두 번 나옵니다. 마지막 것을 씁니다',
  '{0}; its variables are not set': '{0}. 그 안의 변수에는 값이 없습니다',
  "'{0}' is a replica; point sentinels at the primary, and they discover its replicas automatically":
    "'{0}'{:은} 복제본입니다. 센티널에는 프라이머리를 지정하세요. 복제본은 센티널이 찾습니다",
  '{0} refers to {1} here, but in services.{2} it refers to {3}':
    '{0:은} 여기서는 {1}인데, services.{2}에서는 {3}입니다',
  'is {0}, but services.{1} sets {2}': '{0}인데, services.{1}에서는 {2}입니다',
  'has no image': '이미지가 없습니다',
  '{0}, unless they run in a swarm that load-balances connections; assuming that they do':
    '{0}. 다만 스웜이 실행해서 연결을 나눠 주면 가능하며, 그렇다고 봅니다',
  'host port {0} cannot be shared by {1} replicas': '호스트 포트 {0}번을 컨테이너 {1}개에 함께 줄 수 없습니다',
  "'{0}': link aliases are not supported yet; give the service a network alias instead":
    "'{0}': 다른 이름을 주는 link는 아직 지원하지 않습니다. 서비스에 네트워크 별칭을 주세요",
  'unterminated quote': '따옴표가 닫히지 않았습니다',
  'is not a variable assignment (NAME=value) and is ignored': '변수(NAME=value)가 아니어서 제외했습니다',
  '{0} is not a map that contains services': '{0:은} services가 있는 맵이 아닙니다',

  // redis.conf, sentinel.conf and nodes.conf.
  'modules are not modelled': '모듈은 모델에 없습니다',
  'has more than {0} words': '단어가 {0}개를 넘습니다',
  "'{0}' is longer than {1} characters or contains control characters":
    "'{0}'{:이} {1}자보다 길거나, 제어 문자가 있습니다",
  "'sentinel' directive in the configuration of a server that is not started as a sentinel":
    "센티널로 시작하지 않는 서버의 설정에 'sentinel'이 있습니다",
  '{0}: {1} is ignored: the simulation does not run scripts': '{0}: {1:은} 제외했습니다. 스크립트는 실행하지 않습니다',
  '{0}: {1} is ignored: {2}': '{0}: {1:은} 제외했습니다. {2}',
  "{0}: the users in '{1}' are not loaded; the default user is assumed to be the same as without that file":
    "{0}: '{1}'의 사용자는 알 수 없습니다. 기본 사용자는 그 파일이 없을 때와 같다고 봅니다",
  '{0}: {1} is ignored: the version being simulated lacks this setting or this value':
    '{0}: {1}{:은} 무시됩니다. 시뮬레이션하는 버전에는 이 설정이나 값이 없습니다',
  '{0}: {1} is not modelled: the results are those of its default value':
    '{0}: {1:은} 모델링하지 않습니다. 결과는 기본값일 때의 것입니다',
  '{0}: {1} is ignored: the version being simulated does not accept it':
    '{0}: {1:은} 제외했습니다. 여기서 실행하는 버전이 받아들이지 않습니다',
  'port {0} is also used by {1} on the same machine': '{0}번은 같은 서버에 있는 {1}의 포트이기도 합니다',
  '{0}: {1} is also used by {2} on the same machine; in the simulation each has its own copy':
    '{0}: {1:은} 같은 서버에 있는 {2:과} 겹칩니다. 여기서는 저마다 따로 가진다고 봅니다',
  '{0}: {1}:{2} matches none of the given files and is ignored': '{0}: {1}:{2:은} 지정한 파일 중에 없어서 제외했습니다',
  '{0}:{1} is {2}, which is a sentinel, not a data node': '{0}:{1:은} 데이터가 없는 센티널 {2}입니다',
  'listens only on the loopback interface, but {0} is on another machine':
    '루프백에서만 연결을 받는데, {0:은} 다른 서버에 있습니다',
  'is on by default and there is no password, so all non-loopback connections are rejected, including those from {0}':
    '기본으로 켜져 있고 비밀번호가 없어서, 루프백이 아닌 연결은 {0:을} 포함해 모두 거부합니다',
  'is on and there is no password, so all non-loopback connections are rejected, including those from {0}':
    '켜져 있고 비밀번호가 없어서, 루프백이 아닌 연결은 {0:을} 포함해 모두 거부합니다',
  '{0} requires a password, but {1} is not set': '{0}에 비밀번호가 있는데 {1} 줄이 없습니다',
  'is also the ID of {0}: the two would be treated as one sentinel': '{0}의 ID와 같아서, 둘이 센티널 하나로 여겨집니다',
  '{0}: the quorum is {1}, but {2} sets {3}': '{0}: 쿼럼이 {1}인데, {2}에서는 {3}입니다',
  '{0}: the quorum is {1}, but only 1 sentinel monitors {2}, so it can never be reached':
    '{0}: 쿼럼이 {1}인데 {2:을} 감시하는 센티널은 1개라서, 다운에 결코 동의할 수 없습니다',
  '{0}: the quorum is {1}, but only {2} sentinels monitor {3}, so it can never be reached':
    '{0}: 쿼럼이 {1}인데 {3:을} 감시하는 센티널은 {2}개라서, 다운에 결코 동의할 수 없습니다',
  '{0}:{1} matches none of the given files ({2})': '{0}:{1:은} 지정한 파일({2}) 중에 없습니다',
  '{0}:{1} is the server itself': '{0}:{1:은} 이 서버 자신입니다',
  'is not assigned to any machine': '어느 서버에도 없습니다',
  '{0}:{1} is ambiguous and could be {2}: set bind or replica-announce-ip in their files':
    '{0}:{1:은} {2}일 수 있습니다. bind나 replica-announce-ip를 지정하세요',
  '{0}: assuming that {1}:{2} is {3} ({4}), which does not specify its address':
    '{0}: {1}:{2:을} {3}({4}){:으로} 봅니다. 그 파일에는 주소가 없습니다',
  'disables the default user; clients that authenticate as another user are not supported yet':
    '기본 사용자를 끕니다. 다른 사용자로 로그인하는 클라이언트는 아직 지원하지 않습니다',
  "{0}: the password is given as a hash; using '{1}' as a placeholder":
    "{0}: 비밀번호가 해시로 되어 있어서 '{1}'{:으로} 대신합니다",
  'is 0, so no client could connect: Unix sockets are not modelled':
    '0이라 아무도 접속할 수 없습니다. 유닉스 소켓은 모델에 없습니다',
  'more than {0} files': '파일이 {0}개를 넘습니다',
  'is not set in this file, but {0} is a cluster node': '여기에는 없는데, {0:은} 클러스터 노드입니다',
  'a cluster needs {0} primaries, but there {1|is|are} only {1} {1|node|nodes}; pass a nodes.conf to describe the others':
    '클러스터에는 프라이머리가 {0}개 필요한데 노드가 {1}개입니다. 나머지 노드는 nodes.conf로 알려 주세요',
  '{0}: assuming a cluster of {1} nodes with {2} {2|replica|replicas} per primary; pass a nodes.conf to override this':
    '{0}: 노드 {1}개로, 프라이머리마다 복제본 {2}개씩 클러스터를 만든다고 가정합니다. nodes.conf로 바꿀 수 있습니다',
  '{0} is not an address of this container': '{0:은} 이 컨테이너의 주소가 아닙니다',
  'configures a sentinel, but a cluster has no sentinels': '센티널의 파일인데, 클러스터에는 센티널이 없습니다',
  'is not yes, but {0} lists this server as a cluster node': 'yes가 아닌데, {0}에 따르면 클러스터 노드입니다',
  'none of the given redis.conf files matches {0}:{1}': '지정한 redis.conf 중에 {0}:{1}의 것이 없습니다',
  'no nodes.conf was given': 'nodes.conf가 지정되지 않았습니다',
  'is listed twice': '목록에 두 번 나옵니다',
  'more than {0} nodes': '노드가 {0}개를 넘습니다',
  'is not a valid nodes.conf line': 'nodes.conf의 줄이 아닙니다',
  '{0}:{1}: {2}: is flagged {3} and is ignored': '{0}:{1}: {2}: {3} 상태라서 제외했습니다',
  'bus port {0} is not {1} + {2}, which is not supported yet':
    '버스 포트 {0:이} {1} + {2:이} 아닌 경우는 아직 지원하지 않습니다',
  '{0}:{1}: {2}: was down ({3}), but is running in the simulation':
    '{0}:{1}: {2}: 다운 상태({3})였지만 여기서는 실행됩니다',
  'is a replica without a primary': '복제본인데 따르는 프라이머리가 없습니다',
  '{0}: slot {1} was being migrated; the migration is ignored':
    '{0}: 슬롯 {1:은} 옮기는 중이었지만 여기서는 그렇지 않습니다',
  "'{0}' is not a valid slot range": "'{0}'{:은} 슬롯 범위가 아닙니다",
  'replicates from {0}, which is not a primary in this file': '따르는 {0:이} 이 파일의 프라이머리가 아닙니다',
  'slot {0} is also assigned to {1}': '슬롯 {0:은} {1}에도 있습니다',
  'slot {0} is not assigned to any node, so the cluster would not come up':
    '슬롯 {0}의 소유자가 없습니다. 이런 클러스터는 서비스를 시작하지 못합니다',
  'is not in {0}: the two files are not from the same cluster':
    '{0}에 없습니다. 두 파일이 같은 클러스터의 것이 아닙니다',
  'more than {0} directives': '지시어가 {0}개를 넘습니다',
  "'{0}': wildcards are not supported; list the files by name": "'{0}': 패턴은 지원하지 않습니다. 파일 이름을 쓰세요",
  "'{0}' not found": "'{0}'{:을} 찾을 수 없습니다",
  "'{0}' includes itself": "'{0}'{:이} 자기 자신을 포함합니다",
  'includes are nested too deeply': '파일들이 너무 깊이 서로를 포함합니다',

  // Messages about container start scripts.
  'line {0} of the script: {1}': '스크립트 {0}번째 줄: {1}',
  "what is started depends on the runtime output of '{0}', which the importer cannot determine; specify the server command directly":
    "시작되는 것이 실행 때 '{0}'의 출력에 달려 있어서 따라갈 수 없습니다. 서버를 시작하는 명령을 직접 쓰세요",
  'produces more than {0} characters of text, so the importer cannot interpret it; specify the server command directly':
    '{0,}자가 넘는 텍스트를 만들어서 따라갈 수 없습니다. 서버를 시작하는 명령을 직접 쓰세요',
  'has not started a server after {0} steps, so the importer cannot interpret it; specify the server command directly':
    '{0,}단계가 지나도 서버를 시작하지 않아서 따라갈 수 없습니다. 서버를 시작하는 명령을 직접 쓰세요',
  'runs scripts that call each other, which the importer cannot interpret; specify the server command directly':
    '서로를 시작하는 스크립트라서 따라갈 수 없습니다. 서버를 시작하는 명령을 직접 쓰세요',
  "the importer cannot interpret '{0}'; specify the server command directly":
    "'{0}'{:은} 따라갈 수 없습니다. 서버를 시작하는 명령을 직접 쓰세요",
  'starts a different server on its second run, which the importer cannot model; specify the server command directly':
    '두 번째에는 다른 서버를 시작해서 따라갈 수 없습니다. 서버를 시작하는 명령을 직접 쓰세요',
  "'{0}' starts a second server in this container, which is not modelled":
    "'{0}'{:은} 이 컨테이너의 두 번째 서버입니다. 이런 경우는 모델에 없습니다",
  'script is longer than {0} characters': '스크립트가 {0,}자를 넘습니다',
  "unexpected '{0}': a command cannot start here": "명령이 시작될 수 없는 곳에 '{0}'{:이} 있습니다",
  "here-document is not terminated by '{0}'": "'{0}'까지의 텍스트가 끝나지 않습니다",
  'constructs are nested more than {0} deep': '구문이 {0}단계보다 깊이 중첩되어 있습니다',
  "expected a command after '{0}'": "'{0}' 뒤에 명령이 없습니다",
  "'{0}' is missing": "'{0}'{:이} 없습니다",
  "'for' without a variable": "'for'에 변수가 없습니다",
  "case fall-through (';&') is not supported": "다음 경우로 넘어가는 case(';&')는 지원하지 않습니다",
  "expected a command, found '{0}'": "명령이 와야 할 곳에 '{0}'{:이} 있습니다",
  "'<<' without a delimiter": "'<<'에 텍스트를 끝내는 단어가 없습니다",
  'unterminated backquote': '백쿼트가 닫히지 않았습니다',
  "'${' without a name": "'${'에 이름이 없습니다",
  "unsupported parameter expansion starting with '${{0}'": "'${{0}'{:과} 그 뒤의 내용은 지원하지 않습니다",

  // Errors in placement files.
  'must be a map with machines and zones': 'machines와 zones가 있는 맵이어야 합니다',
  'unknown key; a placement file has {0}': '모르는 키입니다. 배치 파일에는 {0:이} 있습니다',
  'must be a map of lists': '목록의 맵이어야 합니다',
  'must be a list of names': '이름 목록이어야 합니다',
  "'{0}' is already in {1}.{2}": "'{0}'{:은} 이미 {1}.{2}에 있습니다",
  "'{0}' is not a process in this deployment (available: {1})":
    "이 배포에 '{0}' 프로세스가 없습니다(있는 프로세스: {1})",
  '{0} and {1} share a pod or an address, so they cannot be on different machines':
    '{0:과} {1:은} 파드나 주소를 함께 써서 서로 다른 서버에 둘 수 없습니다',
  "'{0}' is not a machine in this deployment (available: {1})": "이 배포에 '{0}' 서버가 없습니다(있는 서버: {1})",

  // Messages about Helm values.
  "must be a number of pods or a percentage, not '{0}'": "'{0}'{:은} 안 됩니다. 파드 수나 백분율이어야 합니다",
  'must be a map or a list of name/value pairs': '맵이거나 name과 value의 목록이어야 합니다',
  'must be a list of name/value pairs': 'name과 value의 목록이어야 합니다',
  "is not modelled: simulated clients query the sentinels instead of using the primary pod's label":
    '모델에 없습니다. 여기서 클라이언트는 프라이머리 파드의 레이블이 아니라 센티널에 묻습니다',
  'the file does not set cluster-enabled yes and the image does not add it, so the node is not part of a cluster':
    '파일에 cluster-enabled yes가 없고 이미지도 넣어 주지 않아서 노드가 클러스터에 들어가지 않습니다',
  'is true without auth.aclUsers or auth.aclConfig, which the chart rejects':
    'true인데 auth.aclUsers도 auth.aclConfig도 없어서 차트가 거부합니다',
  'is missing, and the chart does not install replicas without it':
    '없습니다. 차트는 이것 없이 복제본을 설치하지 않습니다',
  'is {0}, so replicas connect to that port, but the primary listens on {1}: they never reach it':
    '{0}입니다. 복제본은 이 포트에서 프라이머리를 찾지만 프라이머리는 {1}번 포트를 쓰므로 찾지 못합니다',
  "{0}: has a password but no masterauth, so the cluster's replicas could not authenticate with their primaries":
    '{0}: 비밀번호는 있는데 masterauth가 없어서 클러스터의 복제본이 프라이머리에 로그인할 수 없습니다',
  'is disabled: this release does not install Redis, and these values do not describe the one it uses':
    '꺼져 있습니다. 이 릴리스는 Redis를 설치하지 않고, 사용하는 Redis는 이 값 파일에 없습니다',
  "does not identify its chart; assuming Bitnami's {0}": '어느 차트의 값인지 알 수 없어서 Bitnami의 {0:으로} 봅니다',
  "is one of several deployments in this file ({0} is another); pass one at a time: an extra file with '{1}: {enabled: false}' excludes this one":
    "이 파일에는 배포가 여럿 있습니다({0}도 배포입니다). 하나씩 주세요. '{1}: {enabled: false}'가 있는 파일을 더하면 이 배포는 빠집니다",
  'must be a map of values': '값의 맵이어야 합니다',
  'is false, so the cluster is never created': 'false라서 클러스터를 만들 노드가 없습니다',
  'changes what is started, which is not supported yet': '시작되는 것을 바꾸는 설정이며, 아직 지원하지 않습니다',
  'spreads the pods across zones; assuming {0} zones': '파드를 여러 존에 나눕니다. 존이 {0}개라고 가정합니다',
  'is off, so pods may share a machine; assuming one machine per pod':
    '꺼져 있어서 파드들이 한 서버에 있을 수 있습니다. 저마다 다른 서버에 있다고 가정합니다',
  "'{0}' is not a valid Kubernetes name of at most {1} characters":
    "'{0}'{:은} {1}자 이하의 Kubernetes 이름이 아닙니다",
  'is not used: {0} overrides it': '쓰이지 않습니다. {0:이} 우선합니다',
  'contains a template, which the importer does not render': '템플릿이 들어 있는데, 템플릿은 실행하지 않습니다',
  "'{0}' is not preceded by an --option": "'{0}' 앞에 --옵션이 없습니다",
  "must be yes or no, not '{0}'": "'{0}'{:이} 아니라 yes나 no여야 합니다",
  'must be a list of strings': '문자열 목록이어야 합니다',
  'must be a single value': '값 하나여야 합니다',
  'values other than 1 are not supported yet': '1이 아닌 값은 아직 지원하지 않습니다',
  'is {0}, but there is only 1 sentinel: the quorum can never be reached':
    '{0}인데 센티널이 1개라서, 프라이머리의 다운에 결코 동의할 수 없습니다',
  'is {0}, but there are only {1} sentinels: the quorum can never be reached':
    '{0}인데 센티널이 {1}개라서, 프라이머리의 다운에 결코 동의할 수 없습니다',
  "'{0}' is not a valid primary name for Sentinel": "'{0}'{:은} 센티널에서 쓸 수 있는 이름이 아닙니다",
  "'{0}' is neither standalone nor replication": "'{0}'{:은} standalone도 replication도 아닙니다",
  "'{0}' has no sentinels, but sentinel.enabled is true": "'{0}'에는 센티널이 없는데 sentinel.enabled가 true입니다",
  'refers to a ConfigMap that the importer cannot read; use commonConfiguration instead':
    '읽을 수 없는 ConfigMap을 가리킵니다. commonConfiguration을 쓰세요',
  'is false, so Helm would not install it; assuming true': 'false라서 Helm이 설치하지 않지만, true로 봅니다',
  'is not modelled: the number of pods is fixed at replicaCount': '모델에 없습니다. 파드는 replicaCount만큼 있습니다',
  'is not modelled: a sentinel loses its saved state on every start':
    '모델에 없습니다. 센티널은 시작할 때마다 저장한 것을 잊습니다',
  'is not modelled: a starting node does not force a failover':
    '모델에 없습니다. 시작하는 노드가 페일오버를 강제하지 않습니다',
  'is not modelled: the first rollout is assumed to start the pods in order':
    '모델에 없습니다. 처음에는 순서대로 시작한다고 봅니다',
  'is not used: with sentinels, all pods use replica.persistence':
    '쓰이지 않습니다. 센티널이 있으면 모든 파드가 replica.persistence를 따릅니다',
  'is not used: with sentinels, all pods use replica.configuration':
    '쓰이지 않습니다. 센티널이 있으면 모든 파드가 replica.configuration을 따릅니다',

  // Messages about container images.
  'is missing, and the image does not start without it': '없어서 이미지가 시작하지 않습니다',
  'has neither a password nor ALLOW_EMPTY_PASSWORD=yes, so the image refuses to start':
    '비밀번호도 ALLOW_EMPTY_PASSWORD=yes도 없어서 이미지가 시작하지 않습니다',
  'is missing, but the image requires it when dynamic IPs are off':
    '없는데, 동적 주소를 쓰지 않으면 이미지에 필요합니다',
  'the mount at {0} is not read': '{0}에 마운트된 것은 읽지 않습니다',
  'is set, but REDIS_REPLICATION_MODE is not': '있는데, REDIS_REPLICATION_MODE가 없습니다',
  'is set on a primary, which does not replicate from another node':
    '따르는 노드가 없는 프라이머리에 지정되어 있습니다',
  "'{0}' is neither main (or master) nor secondary (or slave, replica)":
    "'{0}'{:은} main(master)도 secondary(slave, replica)도 아닙니다",
  'is missing, and the image does not start a replica without it (or ALLOW_EMPTY_PASSWORD=yes)':
    '없어서 이미지가 복제본을 시작하지 않습니다(ALLOW_EMPTY_PASSWORD=yes로도 시작할 수 있습니다)',
  'is not used on a primary: the image queries the sentinel only on replicas':
    '프라이머리에는 쓰이지 않습니다. 이미지는 복제본일 때만 묻습니다',
  'is missing, so no sentinel would know the primary': '없어서 프라이머리를 아는 센티널이 없게 됩니다',
  "'{0}' is not a valid save point (seconds#changes)": "'{0}'{:은} 저장 지점(초#변경 수)이 아닙니다",
  'the image announces port {0}, but this node listens on {1}':
    '이미지는 {0}번 포트를 알리지만, 이 노드의 포트는 {1}번입니다',
  "'{0}': users other than 'default' are not supported yet": "'{0}': 'default'가 아닌 사용자는 아직 지원하지 않습니다",
  'cannot be shared by {0} sentinels: they would be treated as one':
    '센티널 {0}개에 함께 줄 수 없습니다. 센티널 하나로 여겨집니다',
  'differs from {0}': '{0}의 값과 다릅니다',
  "the value in Secret {0} ends with a newline, which the simulation ignores; a real client that sends it may be rejected. Encode the value with 'echo -n'":
    "Secret {0}의 값이 줄바꿈으로 끝납니다. 여기서는 줄바꿈을 무시하지만, 실제 클라이언트가 이를 함께 보내면 거부될 수 있습니다. 값을 'echo -n'으로 인코딩하세요",
  'the password in Secret {0} contains a line break or another control character':
    'Secret {0}의 비밀번호에 줄바꿈이나 다른 제어 문자가 있습니다',
  "is '{0}', but {1} is '{2}'": "'{0}'인데, {1:은} '{2}'입니다",
  'not used in this version: {0}': '이 버전에서는 쓰이지 않음: {0}',
  "'{0}' is not provided by any mount in this file": "'{0}'{:은} 이 파일에서 마운트된 것이 아닙니다",
  "'{0}' is on a volume, whose contents the importer cannot read": "'{0}'{:은} 볼륨에 있어서 내용을 읽을 수 없습니다",
  'refers to a file that cannot be read: {0}': '읽을 수 없는 파일을 가리킵니다: {0}',
  'is yes: the container exits as soon as the server moves to the background':
    'yes라서 서버가 백그라운드로 가는 순간 컨테이너가 종료됩니다',
  "'{0}' is not in the image, and nothing is mounted there": "'{0}'{:은} 이미지에 없고, 마운트된 것도 없습니다",
  "'{0}' is assumed to be in the image; without it, the server does not start":
    "'{0}'{:이} 이미지에 있다고 가정합니다. 없으면 Redis가 시작되지 않습니다",
  "'{0}' is mounted read-only, and a sentinel does not start when it cannot write its configuration":
    "'{0}'{:이} 읽기 전용으로 마운트되어 있습니다. 센티널은 설정 파일에 쓸 수 없으면 시작하지 않습니다",
  "'{0}' is mounted as a single file, which cannot be replaced: the sentinel loses its state on every start":
    "'{0}'{:이} 파일 하나로 마운트되어 있어서 바꿔 쓸 수 없습니다. 센티널은 시작할 때마다 알던 것을 잊습니다",
  'a sentinel does not start without a configuration file': '센티널은 설정 파일이 없으면 시작하지 않습니다',
  "'{0}' would be shared by {1} sentinels: they would be treated as one":
    "'{0}'{:을} 센티널 {1}개가 함께 쓰게 되어 센티널 하나로 여겨집니다",
  'the sentinel monitors nothing: there is no sentinel monitor line':
    'sentinel monitor 줄이 없어서 센티널이 감시하는 것이 없습니다',
  'not read by this image: {0}': '이 이미지는 다음을 읽지 않습니다: {0}',
  "'{0}' runs a script that is not in this file": "'{0}'{:은} 이 파일에 없는 스크립트를 실행합니다",
  "'{0}' does not start a server that the importer recognises": "'{0}'{:은} 가져올 수 있는 서버를 시작하지 않습니다",
  'reads its configuration from standard input, which is not available':
    '설정을 표준 입력에서 읽는데, 여기에는 없습니다',

  // Errors in JSON topologies.
  "'{0}' is not a process with cluster-enabled yes": "'{0}'{:은} cluster-enabled yes인 프로세스가 아닙니다",
  'must have {0} {0|item|items}, one for each node': '노드마다 하나씩, 항목이 {0}개여야 합니다',
  '{0} is not a primary': '{0:은} 프라이머리가 아닙니다',
  'slot {0} is assigned twice': '슬롯 {0:이} 두 번 나옵니다',
  "has 'sentinel' lines, but kind is redis": "'sentinel' 줄이 있는데 kind가 redis입니다",
  'must not be none: a sentinel does not start without a configuration file':
    'none이면 안 됩니다. 센티널은 설정 파일이 없으면 시작하지 않습니다',
  'each container fails independently, and check also fails their shared Docker host unless you separate them with the labels faultline.machine and faultline.zone, --place or --spread':
    '컨테이너는 각각 따로 장애를 겪고, check는 컨테이너가 공유하는 Docker 호스트의 장애도 실행합니다. faultline.machine, faultline.zone 레이블이나 --place, --spread로 나눠 배치할 수 있습니다',
  'the data directory is read-only, so Redis cannot write its files and may not start; in the simulation, it is writable':
    '데이터 디렉터리가 읽기 전용이라 Redis가 파일을 쓸 수 없고 시작하지 못할 수 있습니다. 여기서는 쓸 수 있습니다',
  "the data directory is in the host's memory, so a power loss empties it; in the simulation, it is on a disk":
    '데이터 디렉터리가 호스트의 메모리에 있어 전원이 꺼지면 비워집니다. 시뮬레이션에서는 디스크에 있습니다',
  'the data directory is on an inline CSI volume, which only some drivers keep; in the simulation, it is lost with its pod':
    '데이터 디렉터리가 인라인 CSI 볼륨에 있으며, 일부 드라이버만 이 볼륨을 보존합니다. 시뮬레이션에서는 파드와 함께 사라집니다',
  'adds the proxy of a service mesh to each pod, which is not modelled':
    '각 파드에 서비스 메시의 프록시를 추가하지만, 이 프록시는 모델링하지 않습니다',
  'no server listens on port {0}, so this probe may always fail; in the simulation, it succeeds':
    '{0} 포트에서 연결을 받는 서버가 없어 이 프로브는 항상 실패할 수 있습니다. 시뮬레이션에서는 성공합니다',
  'the data directory is in memory, so a power loss or a restart can empty it; in the simulation, only a new container or pod does':
    '데이터 디렉터리가 메모리에 있어 전원이 끊기거나 재시작하면 비워질 수 있습니다. 여기서는 컨테이너나 파드를 새로 만들 때만 비워집니다',
  '{0}: assuming that the image {1} declares no volume, so a new container starts empty; Redis up to 7.4 and some older tags of Redis 8 and Valkey declare one at /data':
    '{0}: 이미지({1})에 선언된 볼륨이 없다고 가정하므로 새 컨테이너는 빈 상태로 시작합니다. Redis 7.4 이하와 Redis 8, Valkey의 일부 예전 태그는 /data에 볼륨을 선언합니다',
  "a Compose file, Helm values, Kubernetes manifests, redis.conf and sentinel.conf, or a cluster's nodes.conf":
    'Compose 파일, Helm values, Kubernetes 매니페스트, redis.conf와 sentinel.conf, 클러스터의 nodes.conf',
  'is not in a supported format; pass {0}': '지원하는 형식이 아닙니다. {0} 중 하나를 지정하세요',
  'is binary, or UTF-16 without a byte-order mark; save it as UTF-8':
    '바이너리 파일이거나 BOM이 없는 UTF-16입니다. UTF-8로 저장하세요',
  'is a log of Redis or Sentinel, which does not describe the deployment; pass {0}':
    'Redis 또는 센티널의 로그여서 배포 구성을 알 수 없습니다. {0} 중 하나를 지정하세요',
  "is output of INFO, which does not describe the deployment; pass {0}, and add a data node's INFO with --info to use its size and write rate":
    'INFO 출력이어서 배포 구성을 알 수 없습니다. {0} 중 하나를 지정하고, 데이터 크기와 쓰기 속도를 쓰려면 데이터 노드의 INFO를 --info로 추가하세요',
  '{0}: cluster-config-file is outside the data directory; in the simulation, it lasts as long as the data':
    '{0}: cluster-config-file이 데이터 디렉터리 밖에 있습니다. 시뮬레이션에서는 데이터와 같은 기간 동안 유지됩니다',
  'no Service in these files selects these pods, so simulated clients do not wait for their readiness; pass the Service too':
    '이 파일들에는 이 파드를 선택하는 Service가 없으므로 시뮬레이션의 클라이언트는 준비 상태를 기다리지 않습니다. Service도 함께 전달하세요',
  'unknown commands': '알 수 없는 명령',
  '{0}: sends {1} to Redis, which is not simulated': '{0}: Redis에 {1:을} 보내지만, 이는 시뮬레이션하지 않습니다',
  '{0} is a template; assuming a password': '{0:은} 템플릿입니다. 비밀번호가 있다고 가정합니다',
  '{0} is a template, and its lines with actions are left out': '{0:은} 템플릿이며, 액션이 있는 줄은 제외합니다',
  'everything runs as {0}, the first version that fits the names and directives of the files; use --as to choose another':
    '모두 파일의 이름과 지시어에 맞는 첫 버전인 {0:으로} 실행합니다. 다른 버전은 --as로 고르세요',
  'queries {0}, since only bash expands such braces; list the names instead':
    '{0}에 질의합니다. 이런 중괄호는 bash만 확장하므로 이름을 나열하세요',
  '{0} is independent of {1}, and is not part of this run; use check':
    '{0:은} {1:과} 독립된 서버이며 이 실행에는 포함되지 않습니다. check를 쓰세요',
  '{0} is independent of {1}, and is not checked here; use --group {2}':
    '{0:은} {1:과} 독립된 서버이며 여기서는 검사하지 않습니다. --group {2:을} 쓰세요',
  '{0}: {1} are copies of one server, but none replicates another, so each holds different data; if that is intended, check one with --group {2}':
    '{0}: {1:은} 한 서버의 사본이지만 서로 복제하지 않으므로 각각 다른 데이터를 가집니다. 의도한 구성이라면 --group {2} 옵션으로 하나씩 검사하세요',
};
