/** Korean: the choice of a chart, and files that are combined. */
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
    '{0}의 시작 스크립트와 훅은 문서를 바탕으로 모델링했습니다. 다른 레플리카를 복제하는 레플리카를 주기적으로 바로잡는 동작은 모델링하지 않습니다',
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
  'check its manifests instead: helm template RELEASE CHART -f VALUES | {0} check -':
    '렌더링한 매니페스트를 검사하세요: helm template RELEASE CHART -f VALUES | {0} check -',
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
