/** What the importer of Kubernetes manifests complains about, assumes and leaves out, in Korean. */
export const kubernetesKorean: Readonly<Record<string, string>> = {
  "is a template of a chart; give the values of the chart, or what 'helm template' makes of it":
    "차트의 템플릿입니다. 차트의 값이나 'helm template'의 결과를 지정하세요",
  'is no object of Kubernetes: apiVersion and kind are missing':
    'Kubernetes 오브젝트가 아닙니다. apiVersion과 kind가 없습니다',

  // Kustomizations.
  "{0}: is not applied; what 'kubectl kustomize' makes has it":
    "{0}: 적용하지 않습니다. 'kubectl kustomize'의 결과에는 들어 있습니다",
  "{0}: '{1}' is not looked up, and missing here": "{0}: '{1}'{:은} 찾아보지 않아 여기에 빠져 있습니다",

  // Releases of charts.
  'installs {0}, and no Redis that is read here: charts of Bitnami, redis-ha and the Valkey project are':
    '{0:을} 설치하며, 여기서 읽을 수 있는 Redis는 없습니다. Bitnami, redis-ha, Valkey 프로젝트의 차트를 읽을 수 있습니다',
  'is one of several deployments, {0} is another; give one at a time':
    '여러 배포 중 하나이고 {0:이} 또 하나입니다. 한 번에 하나씩 주세요',
  '{0}: installs {1}, and is left out': '{0}: {1:을} 설치하므로 제외됩니다',
  'is the chart {0} of {1}, not built yet; those of Bitnami, redis-ha and the Valkey project are':
    '{1}의 {0} 차트는 아직 지원하지 않습니다. Bitnami, redis-ha, Valkey 프로젝트의 차트를 지원합니다',
  '{0} is no Redis, and would behave differently': '{0:은} Redis가 아니므로 다르게 동작합니다',
  '{0}: {1} {2} is not in these files, so what it says is missing here; give its file too':
    '{0}: {1} {2:이} 이 파일들에 없어 그 내용이 빠져 있습니다. 그 파일도 함께 주세요',
  'the values are in {0}, which is not read from here; give that file itself':
    '값이 {0}에 있는데 여기서는 읽지 않습니다. 그 파일을 직접 주세요',
  '{0}: what {1} says is missing here: only the values in this file are read':
    '{0}: {1}의 내용이 빠져 있습니다. 이 파일에 있는 값만 읽습니다',
  "{0}: '{1}' sets one item of a list, which is not read; write the list into the values":
    "{0}: '{1}'{:은} 목록의 항목 하나만 정하므로 읽지 않습니다. 목록을 값에 적으세요",

  // Pods, and what they take from other objects.
  'no pod in these files runs Redis or Valkey: nothing to run':
    '이 파일들에는 Redis나 Valkey를 실행하는 파드가 없어 실행할 것이 없습니다',
  'no pod in these files starts a server of Redis or Valkey that is known here; they run {0}':
    '이 파일들에는 여기서 아는 Redis나 Valkey 서버를 시작하는 파드가 없습니다. 실행하는 이미지: {0}',
  'asks others when it starts, and what it does with their answers is not followed: each start is like the first':
    '시작할 때 다른 서버에 묻는데 그 답으로 하는 일은 따라가지 않습니다. 시작할 때마다 처음과 같습니다',
  'asks {0}, which is in none of these files; give its file too':
    '{0}에 묻는데 이 파일들 어디에도 없습니다. 그 파일도 함께 주세요',
  'taken to be a copy of the official image {0}': '공식 이미지 {0}의 사본으로 봅니다',
  'runs what its image has, and is not followed': '이미지에 든 것을 실행하므로 따라가지 않습니다',
  "'{0}' has in it what '{1}' says then, and nobody knows that here":
    "'{0}'에 '{1}'의 실행 결과가 들어가는데 여기서는 알 수 없습니다",
  "{0} {1} has no '{2}'": "{0} {1}에 '{2}'{:이} 없습니다",
  "Secret {0} is not in these files; '{1}' stands for what it has":
    "Secret {0:이} 이 파일들에 없습니다. 그 값 대신 '{1}'{:을} 씁니다",
  'ConfigMap {0} is not in these files; give its file too':
    'ConfigMap {0:이} 이 파일들에 없습니다. 그 파일도 함께 주세요',
  'is no text in Base64': 'Base64로 된 문자열이 아닙니다',
  'Secret {0} is not in these files, and its variables are missing here':
    'Secret {0:이} 이 파일들에 없어 그 변수가 빠져 있습니다',
  'has a value that only the running pod knows, and is missing here': '값을 실행 중인 파드만 알 수 있어 빠져 있습니다',
  'is not understood, and asks nobody here: only redis-cli ping is':
    '이해할 수 없어 아무에게도 묻지 않습니다. redis-cli ping만 이해합니다',
  'is not understood, and does nothing here': '이해할 수 없어 아무 일도 하지 않습니다',
  "no volume of the pod is called '{0}'": "이 파드에 '{0}' 볼륨이 없습니다",
  '{0}: nothing keeps the pods of {1} apart: two may share a node and lose power together; taken to have one each, and check --place shows the other case':
    '{0}: {1}의 파드를 떼어 놓는 규칙이 없어 둘이 한 노드에서 함께 전원을 잃을 수 있습니다. 노드를 하나씩 쓴다고 보며, 다른 경우는 check --place로 볼 수 있습니다',
  '{0}: only prefers a node for each pod of {1}: where nodes are few, two share one and lose power together; taken to have one each, and check --place shows the other case':
    '{0}: {1}의 파드마다 노드를 따로 쓰는 것은 선호일 뿐이라, 노드가 적으면 둘이 한 노드에서 함께 전원을 잃습니다. 노드를 하나씩 쓴다고 보며, 다른 경우는 check --place로 볼 수 있습니다',
  "'{0}' leads to any of {1} pods: name one, as {2}":
    "'{0}'{:은} 파드 {1}개 중 아무 데로나 이어집니다. {2}처럼 하나를 지정하세요",
  "'{0}' is a pod without a name that others find: it needs a service":
    "'{0}' 파드에는 다른 파드가 찾을 이름이 없습니다. 서비스가 필요합니다",
  "'{0}' is a pod, and others find it only as {1}": "'{0}'{:은} 파드이며, 다른 파드는 {1:으로}만 찾을 수 있습니다",

  // Resources of operators.
  'RedisReplication {0} is not in these files; give its file too':
    'RedisReplication {0:이} 이 파일들에 없습니다. 그 파일도 함께 주세요',
  "{0} of {1} is not built yet; the resources of spotahome's redis-operator and of OT-CONTAINER-KIT's are":
    '{1}의 {0:은} 아직 지원하지 않습니다. spotahome과 OT-CONTAINER-KIT의 redis-operator 리소스를 지원합니다',
  'the redis-operator of OT-CONTAINER-KIT joins nodes anew that the cluster has lost: that is not modelled':
    'OT-CONTAINER-KIT의 redis-operator는 클러스터가 잃은 노드를 다시 합류시킵니다. 이것은 모델에 없습니다',
  'a cluster needs {0} primaries, and this one has {1}':
    '클러스터에는 프라이머리가 {0}개 필요한데 여기에는 {1}개 있습니다',
  'is not true, so nodes.conf ends with its pod: one that is made anew is a stranger to its cluster':
    'true가 아니므로 nodes.conf가 파드와 함께 사라집니다. 새로 만들어진 파드는 클러스터가 모르는 노드입니다',
  'the redis-operator of spotahome looks every 30 s, and makes the oldest pod the primary where the sentinels cannot: that is not modelled, nor is its order to fail over before a pod ends':
    'spotahome의 redis-operator는 30초마다 살펴보고 센티널이 정하지 못하면 가장 오래된 파드를 프라이머리로 만듭니다. 이것과 파드가 끝나기 전의 장애 조치 명령은 모델에 없습니다',
  'must be down-after-milliseconds, failover-timeout or parallel-syncs with a number: others are not built yet':
    'down-after-milliseconds, failover-timeout, parallel-syncs와 숫자여야 합니다. 다른 설정은 아직 지원하지 않습니다',
  'the redis-operator of OT-CONTAINER-KIT looks every 30 s, links nodes that have lost their primary, and resets the sentinels when pods change: that is not modelled':
    'OT-CONTAINER-KIT의 redis-operator는 30초마다 살펴보고 프라이머리를 잃은 노드를 다시 연결하며 파드가 바뀌면 센티널을 재설정합니다. 이것은 모델에 없습니다',

  // Managed services in files of Terraform.
  'installs a chart: give its values in a file of their own': '차트를 설치합니다. 그 값을 따로 파일로 주세요',
  "is Terraform's, and has no Redis that is known here": 'Terraform 파일이며, 여기서 아는 Redis가 없습니다',
  'a cluster of Redis with {0} primaries and {1} replicas for each':
    '프라이머리 {0}개와 저마다 복제본 {1}개로 된 Redis 클러스터',
  'a Redis with {0} replicas and three sentinels': '복제본 {0}개와 센티널 세 개를 둔 Redis',
  'a Redis alone': '혼자 있는 Redis',
  'is a service of {0}, whose failover nobody outside knows; what can be simulated is {1}: write it as the topology of a scenario':
    '{0}의 서비스라 장애 조치가 어떻게 되는지 밖에서는 알 수 없습니다. 시뮬레이션할 수 있는 것은 {1}입니다. 시나리오의 topology로 적으세요',
};
