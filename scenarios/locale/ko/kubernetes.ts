/**
 * Korean translations of the errors, assumptions and warnings from importing Kubernetes manifests and start scripts.
 */
export const kubernetesKorean: Readonly<Record<string, string>> = {
  "is a chart template; pass the chart's values, or {0}": '차트의 템플릿입니다. 차트의 값을 지정하거나 {0}',
  'is not a Kubernetes object: apiVersion and kind are missing':
    'Kubernetes 오브젝트가 아닙니다. apiVersion과 kind가 없습니다',

  // Update strategies.
  "must be RollingUpdate or {0}, not '{1}'": "RollingUpdate나 {0}이어야 하는데 '{1}'입니다",
  'is OnDelete, so a rolling update replaces no pod; each is replaced when it is deleted':
    'OnDelete이므로 롤링 업데이트는 파드를 교체하지 않습니다. 파드는 삭제될 때 교체됩니다',
  'is longer than is simulated; assuming {0} seconds': '시뮬레이션할 수 있는 시간보다 깁니다. {0}초로 가정합니다',
  'a rolling update replaces only {0} of {1} pods': '롤링 업데이트는 파드 {1}개 중 {0}개만 교체합니다',
  'is not modelled for these pods: a rolling update terminates one pod at a time before it starts the new one':
    '이 파드들에는 모델링하지 않습니다. 롤링 업데이트는 파드를 하나씩 종료한 뒤 새 파드를 시작합니다',
  'a rolling update starts the new pod while the old one still writes to their volume; assuming that both can mount it (Recreate avoids this)':
    '롤링 업데이트는 이전 파드가 아직 볼륨에 쓰는 동안 새 파드를 시작합니다. 둘 다 마운트할 수 있다고 가정합니다(Recreate는 이를 피합니다)',

  // Kustomizations.
  "{0}: is not applied; to include it, pass the output of 'kubectl kustomize'":
    "{0}: 적용하지 않습니다. 'kubectl kustomize'의 결과에는 들어 있습니다",
  "{0}: '{1}' is not fetched, so its contents are missing": "{0}: '{1}'{:은} 찾아보지 않아 여기에 빠져 있습니다",

  // Helm releases.
  'is one of several deployments ({0} is another); pass one at a time':
    '여러 배포 중 하나이고 {0:이} 또 하나입니다. 한 번에 하나씩 주세요',
  '{0}: installs {1} and is ignored': '{0}: {1:을} 설치하므로 제외됩니다',
  '{0} is not Redis and would behave differently': '{0:은} Redis가 아니므로 다르게 동작합니다',
  '{0}: {1} {2} is not in these files, so its values are missing; pass its file too':
    '{0}: {1} {2:이} 이 파일들에 없어 그 내용이 빠져 있습니다. 그 파일도 함께 주세요',
  '{0}: the values in {1} are missing: only the values in this file are read':
    '{0}: {1}의 내용이 빠져 있습니다. 이 파일에 있는 값만 읽습니다',
  "{0}: '{1}' sets a single list item, which is not supported; put the whole list in the values":
    "{0}: '{1}'{:은} 목록의 항목 하나만 정하므로 읽지 않습니다. 목록을 값에 적으세요",

  // Pods and their references to other objects.
  'no pod in these files runs Redis or Valkey: nothing to run':
    '이 파일들에는 Redis나 Valkey를 실행하는 파드가 없어 실행할 것이 없습니다',
  'no pod in these files starts a recognised Redis or Valkey server; they run {0}':
    '이 파일들에는 여기서 아는 Redis나 Valkey 서버를 시작하는 파드가 없습니다. 실행하는 이미지: {0}',
  'all its containers are assumed to start as primaries, like the first; give each one its own service':
    '모든 컨테이너가 첫 번째 컨테이너처럼 프라이머리로 시작한다고 가정합니다. 컨테이너마다 서비스를 따로 정의하세요',
  'runs a script with redis-cli and no server, which is not simulated':
    '서버 없이 redis-cli를 쓰는 스크립트를 실행합니다. 이 스크립트는 시뮬레이션하지 않습니다',
  'cannot be interpreted, and is assumed to end immediately': '해석할 수 없어서 바로 끝난다고 가정합니다',
  'keeps running beside its server, which is simulated only after a restart':
    '서버와 함께 계속 실행됩니다. 이 동작은 재시작한 뒤에만 시뮬레이션합니다',
  'sends {0} at the first start, which is simulated without that command':
    '처음 시작할 때 {0} 명령을 보냅니다. 첫 시작은 이 명령 없이 시뮬레이션합니다',
  'it cannot be determined whether the script passes the stop signal on to the server; assuming that it does':
    '스크립트가 중지 시그널을 서버에 전달하는지 판단할 수 없어 전달한다고 가정합니다',
  'it cannot be determined whether the container exits when its server crashes; assuming that it does':
    '서버가 비정상 종료될 때 컨테이너도 종료되는지 판단할 수 없어 종료된다고 가정합니다',
  'the script ends while its server is in the background, so the container exits':
    '서버가 백그라운드에 있는 동안 스크립트가 끝나므로 컨테이너가 종료됩니다',
  'start the server last, with exec, and without & or daemonize yes':
    '서버를 마지막에 exec로 시작하고 &와 daemonize yes를 빼세요',
  'put each command on its own line; in YAML, write | instead of >, which joins lines':
    '명령을 한 줄에 하나씩 쓰세요. YAML에서는 줄을 합치는 > 대신 |를 쓰세요',
  "put the whole command on one line; YAML's > keeps the line break before a line that is indented further":
    '명령 전체를 한 줄에 쓰세요. YAML의 >는 더 깊이 들여쓴 줄 앞의 줄바꿈을 유지합니다',
  'the rest of a command runs as a command of its own': '명령의 나머지 부분이 별도의 명령으로 실행됩니다',
  'put the word that ends the here-document on its own line, without indentation':
    '히어 도큐먼트를 끝내는 단어를 들여쓰기 없이 별도의 줄에 쓰세요',
  'correct the syntax of the script': '스크립트의 문법을 고치세요',
  'ends without starting its server': '서버를 시작하지 않고 끝납니다',
  'correct that command, or provide the file or variable that it needs':
    '그 명령을 고치거나 필요한 파일 또는 변수를 제공하세요',
  'the server does not get {0}, which is on the next line': '다음 줄에 있는 {0} 옵션은 서버에 전달되지 않습니다',
  'the server rejects an argument that has both an option and its value':
    '옵션과 값이 함께 들어 있는 인수를 서버가 거부합니다',
  'pass the option and its value as separate arguments': '옵션과 값을 별도의 인수로 전달하세요',
  "the option '{0}' has no value, so the server takes the next option for its value; if a variable is empty there, set it or put it in quotes":
    "'{0}' 옵션에 값이 없어 서버가 다음 옵션을 그 값으로 받아들입니다. 그 자리의 변수가 비어 있다면 값을 설정하거나 따옴표로 감싸세요",
  'waits forever, and starts no server': '끝없이 대기하며 서버를 시작하지 않습니다',
  'exits with status {0}, and starts no server': '서버를 시작하지 않고 종료합니다(상태 {0})',
  'line {0} of the script: exits with status {1}, but is assumed to succeed':
    '스크립트 {0}번째 줄: 실패로 종료하지만(상태 {1}) 성공한다고 가정합니다',
  "'{0}' needs Bash, but the script runs in {1}": "'{0}'에는 Bash가 필요하지만 스크립트는 {1}에서 실행됩니다",
  "unsupported escape in '{0}'": "'{0}'에 지원하지 않는 이스케이프가 있습니다",
  'waits more than {0} times': '{0,}번 넘게 대기합니다',
  "line {0} of the script: '{1}' cannot be interpreted, and is assumed to succeed without any effect":
    "스크립트 {0}번째 줄: '{1}'{:은} 해석할 수 없어서 아무 효과 없이 성공한다고 가정합니다",
  'queries {0}, which is not simulated and is assumed not to reply':
    '{0}에 질의합니다. 이 호스트는 시뮬레이션하지 않으며 응답하지 않는다고 가정합니다',
  'uses {0}, whose contents are not modelled': '{0} 파일을 사용하지만 그 내용은 모델에 없습니다',
  'line {0} of the script cannot be interpreted at a later start, which then behaves like the first':
    '다시 시작할 때 스크립트 {0}번째 줄을 해석할 수 없어서 첫 시작과 같게 동작합니다',
  'starts another kind of server at a later start, which then behaves like the first':
    '다시 시작할 때 다른 종류의 서버를 시작합니다. 시뮬레이션에서는 첫 시작과 같게 동작합니다',
  'writes an unknown value to the configuration at a later start, which then behaves like the first':
    '다시 시작할 때 알 수 없는 값을 설정 파일에 씁니다. 시뮬레이션에서는 첫 시작과 같게 동작합니다',
  'sets {0} at a later start, which is ignored': '다시 시작할 때 {0} 설정을 지정하지만 이 설정은 무시합니다',
  'queries other servers at startup, but its handling of the replies is not modelled: every start behaves like the first':
    '시작할 때 다른 서버에 묻는데 그 답으로 하는 일은 따라가지 않습니다. 시작할 때마다 처음과 같습니다',
  'queries {0}, which is not in these files; pass its file too':
    '{0}에 묻는데 이 파일들 어디에도 없습니다. 그 파일도 함께 주세요',
  'assumed to be a copy of the official {0} image': '공식 이미지 {0}의 사본으로 봅니다',
  "runs its image's default command, which is not modelled": '이미지에 든 것을 실행하므로 따라가지 않습니다',
  "'{0}' contains the runtime output of '{1}', which the importer cannot determine":
    "'{0}'에 '{1}'의 실행 결과가 들어가는데 여기서는 알 수 없습니다",
  "{0} {1} has no '{2}'": "{0} {1}에 '{2}'{:이} 없습니다",
  'ConfigMap {0} is not in these files; pass its file too':
    'ConfigMap {0:이} 이 파일들에 없습니다. 그 파일도 함께 주세요',
  'is not valid Base64 text': 'Base64로 된 문자열이 아닙니다',
  'Secret {0} is not in these files, so its variables are not set':
    'Secret {0:이} 이 파일들에 없어 그 변수가 빠져 있습니다',
  'has a value that is only known in the running pod, so it is not set':
    '값을 실행 중인 파드만 알 수 있어 빠져 있습니다',
  'is not supported and is not run: only redis-cli ping is supported':
    '이해할 수 없어 아무에게도 묻지 않습니다. redis-cli ping만 이해합니다',
  'is not supported and has no effect in the simulation': '이해할 수 없어 아무 일도 하지 않습니다',
  "the pod has no volume named '{0}'": "이 파드에 '{0}' 볼륨이 없습니다",
  "'{0}' resolves to any of {1} pods: specify one, such as {2}":
    "'{0}'{:은} 파드 {1}개 중 아무 데로나 이어집니다. {2}처럼 하나를 지정하세요",
  "'{0}' is a pod without a DNS name: it needs a Service":
    "'{0}' 파드에는 다른 파드가 찾을 이름이 없습니다. 서비스가 필요합니다",
  "'{0}' is a pod, which other pods can only resolve as {1}":
    "'{0}'{:은} 파드이며, 다른 파드는 {1:으로}만 찾을 수 있습니다",

  // Custom resources of Kubernetes operators.
  'RedisReplication {0} is not in these files; pass its file too':
    'RedisReplication {0:이} 이 파일들에 없습니다. 그 파일도 함께 주세요',
  '{0} from {1} is not supported yet; the resources of the spotahome and OT-CONTAINER-KIT redis-operators are supported':
    '{1}의 {0:은} 아직 지원하지 않습니다. spotahome과 OT-CONTAINER-KIT의 redis-operator 리소스를 지원합니다',
  'a cluster needs {0} primaries, but this one has {1}':
    '클러스터에는 프라이머리가 {0}개 필요한데 여기에는 {1}개 있습니다',
  'is not true, so a node loses nodes.conf at each restart and the cluster does not recognise it':
    'true가 아니어서 노드가 재시작할 때마다 nodes.conf를 잃고, 클러스터가 그 노드를 알아보지 못합니다',
  'must be down-after-milliseconds, failover-timeout or parallel-syncs, followed by a number: other settings are not supported yet':
    'down-after-milliseconds, failover-timeout, parallel-syncs와 숫자여야 합니다. 다른 설정은 아직 지원하지 않습니다',

  // Managed services in Terraform files.
  'installs a chart: pass its values in a separate file': '차트를 설치합니다. 그 값을 따로 파일로 주세요',
  'is a Terraform file with no recognised Redis resource': 'Terraform 파일이며, 여기서 아는 Redis가 없습니다',
  'a Redis cluster with {0} {0|primary|primaries} and {1} {1|replica|replicas} per primary':
    '프라이머리 {0}개와 저마다 복제본 {1}개로 된 Redis 클러스터',
  'a standalone Redis server': '단독 실행 Redis 서버',
  "is a managed service from {0}, whose failover logic is not public; you can simulate {1} instead: write it as a scenario's topology":
    '{0}의 관리형 서비스라 페일오버 방식이 공개되어 있지 않습니다. 시뮬레이션할 수 있는 것은 {1}입니다. 시나리오의 topology로 적으세요',
  'a Redis primary with {0} {0|replica|replicas} and no automatic failover':
    '복제본 {0}개를 두고 자동 페일오버는 없는 Redis',
  'a deployment with the nodes that its variables specify': '변수가 지정하는 노드로 구성한 배포',
  'is a managed service from {0}, and no simulated deployment behaves like it: {1}':
    '{0}의 관리형 서비스이며, 이와 같이 동작하는 배포는 시뮬레이션할 수 없습니다. {1}',
  'it runs Redis Enterprise, which has another architecture': '아키텍처가 다른 Redis Enterprise를 실행합니다',
  'the provider chooses its nodes': '노드 구성을 공급자가 정합니다',
  'it acknowledges a write only after storing it in several zones, so a failover loses none':
    '쓰기를 여러 존에 저장한 뒤에만 응답하므로 페일오버로 유실되는 쓰기가 없습니다',
  '{0} runs Redis, but only in the profile {1}: add --profile {2}':
    '{0:은} Redis를 실행하지만 {1} 프로필에서만 시작됩니다. --profile {2:을} 추가하세요',
  'is empty, so the chart generates a random password': '비어 있어 차트가 임의의 비밀번호를 만듭니다',
  'names a Secret that is not read; assuming that it has a password':
    '읽지 않은 Secret을 가리킵니다. 비밀번호가 들어 있다고 가정합니다',
  'is not used: with sentinels, all pods use replica': '쓰이지 않습니다. 센티널이 있으면 모든 파드가 replica를 씁니다',
  'is not used in the architecture standalone': 'standalone 구조에서는 쓰이지 않습니다',
  'the chart ignores {0} at the top, and reads such keys only under {1}':
    '차트는 최상위의 {0:을} 무시하며, 이런 키는 {1} 아래에서만 읽습니다',
  '{0} comes from the Secret {1}, which is not in these files: pass it too':
    '{0:은} Secret {1}에서 오는데 이 파일들에 없습니다. 함께 지정하세요',
  "replaces the image's start script, which would pass --dir {0}":
    '--dir {0:을} 넘겨주는 이미지의 시작 스크립트를 대체합니다',
  'the operator applies {0} with CONFIG SET, which Redis rejects, so it never sets up the sentinels; remove or correct this line. The reply is: ERR {1}':
    '오퍼레이터는 {0:을} CONFIG SET으로 적용하는데 Redis가 거부하므로 센티널이 끝내 설정되지 않습니다. 이 줄을 지우거나 고치세요. 응답: ERR {1}',
  'the operator applies {0} with CONFIG SET, which Redis rejects, so it never finishes the deployment; move this line to additionalRedisConfig. The reply is: ERR {1}':
    '오퍼레이터는 {0:을} CONFIG SET으로 적용하는데 Redis가 거부하므로 배포가 끝나지 않습니다. 이 줄을 additionalRedisConfig로 옮기세요. 응답: ERR {1}',
  'Secret {0} is not in these files; assuming that it has a password':
    'Secret {0:이} 이 파일들에 없습니다. 비밀번호가 들어 있다고 가정합니다',
  'comes from the Secret {0}, which is not in these files, so it is not set':
    '이 파일들에 없는 Secret {0}에서 오므로 설정되지 않습니다',
  '{0}: nothing keeps the pods of {1} apart; assuming one node per pod (check --place tests a shared node)':
    '{0}: {1}의 파드를 떼어 놓는 규칙이 없습니다. 파드마다 노드가 하나라고 가정합니다(노드 공유는 check --place로 시험)',
  '{0}: only prefers a separate node for each pod of {1}; assuming one node per pod (check --place tests a shared node)':
    '{0}: {1}의 파드마다 다른 노드를 선호할 뿐입니다. 파드마다 노드가 하나라고 가정합니다(노드 공유는 check --place로 시험)',
  '{0}: {1} can run only on {2}, so a drain of that node is not simulated: it is an outage until the node is back':
    '{0}: {1:은} {2}에서만 실행될 수 있어 그 노드의 드레인은 시뮬레이션하지 않습니다. 노드가 돌아올 때까지 중단됩니다',
  'is not modelled, and may change the results': '모델링되지 않았으며 결과를 바꿀 수 있습니다',
  'is ignored': '무시합니다',
  'is ignored, like {0}': '무시합니다. {0}도 마찬가지입니다',
  '{0} {1} is not modelled, and may change the results': '{0} {1:은} 모델링되지 않았으며 결과를 바꿀 수 있습니다',
  '{0} {1} is ignored': '{0} {1:은} 무시합니다',
};
