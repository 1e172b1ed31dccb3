/** Korean translations of messages about Helm charts and Kubernetes operators, keyed by their English text. */
import { operatedKorean } from './outcome.ts';

export const chartsKorean: Readonly<Record<string, string>> = {
  "--chart: '{0}' is not a version such as 18.6.3 or 18.x": "--chart: '{0}': 18.6.3이나 18.x 같은 버전이 아닙니다",
  'is a Markdown code fence; remove it': 'Markdown 코드 펜스입니다. 이 줄을 지우세요',
  'ends its lines with carriage returns only, so redis-server reads it as one line; save it with LF or CRLF':
    '줄 끝이 CR뿐이어서 redis-server가 파일 전체를 한 줄로 읽습니다. LF나 CRLF로 저장하세요',
  '{0}: is empty; using the Redis defaults': '{0}: 파일이 비어 있어 Redis 기본값을 사용합니다',
  '--chart: {0} has no Helm values': '--chart: {0}에는 Helm values가 없습니다',
  'Read Helm values as those of this chart, optionally with @VERSION: bitnami/redis, bitnami/valkey, bitnami/redis-cluster, bitnami/valkey-cluster, dandydev/redis-ha, valkey/valkey, cloudpirates/redis or cloudpirates/valkey (default: from the files)':
    'Helm values를 이 차트의 것으로 읽습니다(@VERSION 지정 가능): bitnami/redis, bitnami/valkey, bitnami/redis-cluster, bitnami/valkey-cluster, dandydev/redis-ha, valkey/valkey, cloudpirates/redis, cloudpirates/valkey (기본값: 파일에서 판단)',
  "'{0}' is not in NAME=ADDRESS form": "'{0}': NAME=ADDRESS 형식이 아닙니다",
  'differs from that of another file; rename one':
    '다른 파일에 있는 같은 이름의 항목과 내용이 다릅니다. 둘 중 하나의 이름을 바꾸세요',
  '{0}: the module {1} is not loaded: the results are those of the server without it, and its commands and data types are unavailable':
    '{0}: {1} 모듈을 로드하지 않습니다. 결과는 모듈이 없는 서버의 것이며, 모듈의 명령과 자료형은 사용할 수 없습니다',
  'Ansible inventories, playbooks and templates are not read; pass the redis.conf and sentinel.conf files that Ansible generates on each host':
    'Ansible 인벤토리, 플레이북, 템플릿은 읽지 않습니다. Ansible이 각 호스트에 생성한 redis.conf와 sentinel.conf 파일을 지정하세요',
  'belongs to {0}, whose values are not supported; {1}': '{0}의 키이며, 이 차트의 values는 지원하지 않습니다. {1}',
  'belongs to a chart that is not recognised; name the chart with --chart, or {0}':
    '알 수 없는 차트의 키입니다. --chart로 차트를 지정하거나 {0}',
  '{0} ignores {1}, but cloudpirates/{2} does not; if that is your chart, pass --chart cloudpirates/{3}':
    '{1}: {0} 차트는 무시하지만 cloudpirates/{2} 차트는 사용하는 키입니다. 그 차트를 쓴다면 --chart cloudpirates/{3} 옵션을 지정하세요',
  'version {0} of {1} determines the default image; start scripts, probes and hooks are those of version {2}':
    '기본 이미지는 {1} {0} 버전을 따르고, 시작 스크립트와 프로브, 훅은 {2} 버전을 따릅니다',
  'the start scripts and hooks of {0} are modelled from its documentation; its periodic repair of replicas that follow another replica is not modelled':
    '{0}의 시작 스크립트와 훅은 문서를 바탕으로 모델링했습니다. 다른 복제본을 복제하는 복제본을 주기적으로 바로잡는 동작은 모델링하지 않습니다',
  'has no effect: the chart runs sentinels only with architecture: replication':
    '효과가 없습니다. 이 차트는 architecture: replication일 때만 센티널을 실행합니다',
  "refers to a ConfigMap that is not in the values; pass it together with the output of 'helm template'":
    "values에 없는 ConfigMap을 가리킵니다. 그 파일을 'helm template'의 출력과 함께 지정하세요",
  'is not modelled: simulated clients query the sentinels':
    '모델링하지 않습니다. 시뮬레이션의 클라이언트는 센티널에 질의합니다',
  'contains no values for a supported chart; name the chart with --chart, or {0}':
    '지원하는 차트의 values가 없습니다. --chart로 차트를 지정하거나 {0}',
  '--chart: {0}': '--chart: {0}',
  chart: '차트',
  'must not contain spaces or control characters': '공백이나 제어 문자를 포함할 수 없습니다',
  'check its manifests instead: {0}': '렌더링한 매니페스트를 검사하세요: {0}',
  'save its values as release-values.yaml, and {0}': '값을 release-values.yaml로 저장하고 {0}',
  '{0}: describes a chart; {1}': '{0}: 차트를 기술하는 파일입니다. {1}',
  'is 1, but the chart counts the primary too and rejects fewer than 2 with Sentinel; assuming 2':
    '1이지만, 이 차트는 프라이머리도 개수에 포함하며 센티널을 쓸 때 2 미만을 거부합니다. 2로 가정합니다',
  'is not supported; version 1.0 of the chart has these values under sentinel':
    '지원하지 않습니다. 차트 1.0 버전에서는 이 값들이 sentinel 아래에 있습니다',
  'requires replica.enabled and version 1.0 of the chart': 'replica.enabled와 차트 1.0 버전이 필요합니다',
  "the user '{0}' is not in auth.aclUsers, which the chart rejects":
    "'{0}' 사용자가 auth.aclUsers에 없어 차트가 거부합니다",
  '{0} is simulated as {1}, the nearest supported version':
    '{0} 버전은 지원하는 버전 중 가장 가까운 {1} 버전으로 시뮬레이션합니다',
  'the arguments after run.sh are not applied to the sentinel': 'run.sh 뒤의 인자는 센티널에 적용하지 않습니다',
  "starts its own server after the image's setup, which is not supported; call run.sh":
    '이미지의 초기 설정 뒤에 서버를 직접 시작하는 방식은 지원하지 않습니다. run.sh를 호출하세요',
  'its changes to {0} are not applied': '{0} 파일에 대한 변경은 적용하지 않습니다',
  'sets {0} to a value that is known only at run time; specify it directly':
    '{0} 변수를 실행 중에만 알 수 있는 값으로 설정합니다. 값을 직접 지정하세요',
  'must not contain control characters': '제어 문자를 포함할 수 없습니다',
  "sets no dir, so the server saves to /, which the image's default user cannot write to; in the simulation, it is writable. Add --dir /bitnami/{0}/data":
    'dir을 지정하지 않아 서버가 /에 저장하는데, 이미지의 기본 사용자는 이곳에 쓸 수 없습니다. 시뮬레이션에서는 쓸 수 있습니다. --dir /bitnami/{0}/data를 추가하세요',
  "not read, because the command bypasses the image's setup: {0}":
    '명령이 이미지의 초기 설정을 건너뛰므로 읽지 않는 변수: {0}',
  'installs {0}, but no supported Redis chart; {1}': '{0} 차트를 설치하지만 지원하는 Redis 차트는 없습니다. {1}',
  "{0}: is not applied; to include it, pass the output of 'helm get manifest'":
    "{0}: 적용하지 않습니다. 반영하려면 'helm get manifest'의 출력을 지정하세요",
  'is the {0} chart from {1}, whose values are not supported; {2}':
    '{1}의 {0} 차트이며, 이 차트의 values는 지원하지 않습니다. {2}',
  'is not applied, but affects {0}; check the result instead: {1}':
    '적용하지 않지만 {0}에 영향을 줍니다. 적용한 결과를 검사하세요: {1}',
  '{0}: is not applied; it affects only {1}': '{0}: 적용하지 않습니다. {1}에만 영향을 줍니다',
  'the values are in {0}, which was not found; pass that file too':
    'values가 있는 {0} 파일을 찾지 못했습니다. 그 파일도 함께 지정하세요',
  '{0}: the values in {1} are missing; pass that file too':
    '{0}: {1}의 values가 빠져 있습니다. 그 파일도 함께 지정하세요',
  '{0}:{1}: valueFiles: read from {2}': '{0}:{1}: valueFiles: {2}에서 읽었습니다',
  "these manifests do not show sentinel.{0}; pass the chart's values instead":
    '이 매니페스트에서는 sentinel.{0} 값을 알 수 없습니다. 대신 차트의 values를 지정하세요',
  "sentinel.extraConfig and the waiting times of the scripts are not read from manifests; using the chart's defaults. Pass the values to include them":
    'sentinel.extraConfig와 스크립트의 대기 시간은 매니페스트에서 읽지 않고 차트의 기본값을 사용합니다. 반영하려면 values를 지정하세요',
};

export const operatorsKorean: Readonly<Record<string, string>> = {
  'Operator: {0}, modelled from its source code, which was read but not run':
    '오퍼레이터: {0}. 소스 코드를 읽고 만든 모델이며, 실제로 실행해 보지는 않았습니다',
  '{0} ({1}) changed nothing.': '{0}({1}): 바꾼 것이 없습니다.',
  'and {0} more {0|action|actions}': '그 밖의 동작 {0}건',
  '{0}: a Kubernetes operator runs only in the simulation, not on real processes; use run without --world real':
    '{0}: 쿠버네티스 오퍼레이터는 시뮬레이션에서만 실행되고 실제 프로세스에서는 실행되지 않습니다. --world real 없이 run을 쓰십시오',
  "is not the operator's own image, and is simulated as if it were; without the feature gate GenerateConfigInInitContainer it ignores the operator's settings, such as the AOF and the password":
    '오퍼레이터의 전용 이미지가 아니지만 전용 이미지인 것처럼 시뮬레이션합니다. 기능 게이트 GenerateConfigInInitContainer가 없으면 AOF와 비밀번호 같은 오퍼레이터의 설정을 무시합니다',
  'makes the operator use the host name of the primary; the simulation uses its address, which changes with its pod':
    '오퍼레이터가 프라이머리의 호스트 이름을 쓰게 합니다. 시뮬레이션은 파드와 함께 바뀌는 주소를 씁니다',

  'needs the operator of a RedisFailover to delete the pods': '파드를 삭제할 RedisFailover 오퍼레이터가 필요합니다',
  'must be RedisCluster for a cluster, and only for a cluster':
    '클러스터이면 RedisCluster여야 하고, 클러스터가 아니면 RedisCluster일 수 없습니다',
  '{0} needs sentinels, but the deployment has none': '{0}에는 센티널이 필요한데 배포에 센티널이 없습니다',
  '{0} manages exactly one primary with its replicas': '{0:은} 프라이머리 하나와 그 복제본만 관리합니다',
  'needs a machine for each server, since each runs in its own pod':
    '서버마다 자기 파드에서 실행되므로 서버가 하나씩 필요합니다',
  "'{0}' must be an alias of the primary, outside a cluster":
    "'{0}': 클러스터가 아닌 배포에서 프라이머리의 별칭이어야 합니다",

  ...operatedKorean,
  'made {0} a replica of {1}': '{0:을} {1}의 복제본으로 지정',
  'added {0} to the Service {1}': '{0:을} 서비스 {1}에 추가',
  'removed {0} from the Service {1}': '{0:을} 서비스 {1}에서 제거',
  'pointed {0} at {1}': '{0:이} {1:을} 감시하도록 설정',
  'removed the primary from {0}, and found none to monitor':
    '{0}에서 프라이머리를 제거했으나 감시할 프라이머리를 찾지 못함',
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
    '프라이머리가 없으며, 오퍼레이터는 복제본을 승격하지 않습니다',
  'no server reports that it is a primary': '프라이머리라고 보고하는 서버가 없습니다',
  'both {0} and {1} are primaries': '{0}, {1} 둘 다 프라이머리입니다',
  'no server could be promoted': '어느 서버도 승격하지 못했습니다',
  'a server could not be attached to {0}': '서버 하나를 {0}에 연결하지 못했습니다',
  'several servers are primaries, and none of them has a connected replica':
    '프라이머리가 여럿이고 어느 것에도 연결된 복제본이 없습니다',
  '{0} lists {1} {1|node|nodes} instead of {2}': '{0}의 노드 목록이 {2}개가 아닌 {1}개입니다',
  '{0} still lists {1} failed {1|node|nodes}': '{0}의 목록에 장애 노드가 아직 {1}개 있습니다',
  '{0} of {1} nodes have failed, so it asks for a manual repair':
    '노드 {1}개 중 {0}개에 장애가 있어 수동 복구를 요청합니다',
  '{0}: only a managed service has a failover delay; see docs/guides/managed.md':
    '{0}: 페일오버 지연은 관리형 서비스에만 있습니다. docs/guides/managed.md를 보세요',
  'needs exactly one primary and its replicas, all on the same port, and no sentinels':
    '같은 포트를 쓰는 프라이머리 하나와 그 복제본만 있어야 하며 센티널은 없어야 합니다',
  'cannot be combined with a cluster, an operator or proxies': '클러스터, 오퍼레이터, 프록시와 함께 쓸 수 없습니다',
  '{0} made {1} a replica of {2}': '{0:이} {1:을} {2}의 복제본으로 만들었습니다',
  '{0} promoted {1}': '{0:이} {1:을} 승격했습니다',
  'a managed service runs only in the simulation; use run without --world real':
    '관리형 서비스는 시뮬레이션에서만 실행됩니다. --world real 없이 run을 쓰세요',
  '{0} is a saved run, so its failover delay cannot be changed':
    '{0:은} 저장된 실행이므로 페일오버 지연을 바꿀 수 없습니다',
  'Assume that the endpoint of a managed service moves after this long, such as 30s (default: 5s)':
    '관리형 서비스의 엔드포인트가 이 시간 뒤에 옮겨진다고 가정(예: 30s, 기본값: 5s)',
  'check: the results for a managed service would only repeat its assumed delay; use run or up':
    'check: 관리형 서비스의 결과는 가정한 지연을 되풀이할 뿐입니다. run이나 up을 쓰세요',
  "is a managed service from {0}, whose failover logic is not public; to test how your application recovers when its endpoint moves, use '{1} up managed' (docs/guides/managed.md)":
    "{0}의 관리형 서비스라 페일오버 방식이 공개되어 있지 않습니다. 엔드포인트가 옮겨질 때 애플리케이션이 어떻게 복구되는지 테스트하려면 '{1} up managed'를 쓰세요(docs/guides/managed.md)",
};
