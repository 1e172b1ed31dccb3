/** Korean: dataset sizes and write rates. */

export const sizesKorean: Readonly<Record<string, string>> = {
  'must be at least 1MB/s': '1MB/s 이상이어야 합니다',
  'must be at least 1MB': '1MB 이상이어야 합니다',
  "expected a rate such as 30MB/s or 1Gbit/s, got '{0}'": "30MB/s나 1Gbit/s 같은 속도여야 합니다. 입력값: '{0}'",
  "expected a size such as 500MB or 20GB, got '{0}'": "500MB나 20GB 같은 크기여야 합니다. 입력값: '{0}'",
  'is too many for this dataset size': '이 데이터 크기에 비해 너무 많습니다',
  'is too many for this write rate': '이 쓰기 속도에 비해 너무 많습니다',
  'is required with a write rate, keys or speeds': '쓰기 속도, 키 수, 처리 속도를 지정하려면 필요합니다',
  '{0} (for each of {1} shards)': '{0} (샤드 {1}개 각각)',
  '{0}: {1} of data do not fit into maxmemory {2}': '{0}: 데이터 {1}가 maxmemory {2}에 들어가지 않습니다',
  '{0}: {1} of data and the backlog of {2} do not fit into maxmemory {3}':
    '{0}: 데이터 {1}와 백로그 {2}가 maxmemory {3}에 들어가지 않습니다',
  'the fastest growth of total_net_input_bytes between outputs, which includes reads':
    '출력 사이의 total_net_input_bytes 최대 증가 속도(읽기 포함)',
  'Choose a time with few writes. These steps passed only with a tiny dataset; at the declared size, {0}.':
    '쓰기가 적은 시간을 고르세요. 이 단계는 아주 작은 데이터셋에서만 통과했습니다. 선언한 크기에서는: {0}.',
  'redundancy is now restored after {0}': '이제 다음 장애 후에 이중화가 복구됩니다: {0}',
  '{0}: {1} of data do not fit into the memory limit of {2}': '{0}: 데이터 {1}가 메모리 제한 {2}에 들어가지 않습니다',
  'a write rate of {0} cannot be sustained: the {1} speed of {2} allows {3}; set your own with --speeds {4}=RATE':
    '쓰기 속도 {0}는 유지할 수 없습니다. {1} 속도 {2}로는 {3}까지 가능합니다. 실제 값은 --speeds {4}=RATE로 지정하세요',
  'one full sync of {0} would take more than {1} hours, which is too long to simulate':
    '{0}의 전체 동기화는 {1}시간 넘게 걸려 시뮬레이션할 수 없습니다',
  'a declared size is supported only in the simulation': '데이터 크기 지정은 시뮬레이션에서만 지원합니다',
  '{0} is a saved run, so its size cannot be changed': '{0:은} 저장된 실행이어서 크기를 바꿀 수 없습니다',
  "expected a count such as 500000 or 20M, got '{0}'": "500000이나 20M 같은 개수여야 합니다. 입력값: '{0}'",
  "--speeds: expected NAME=RATE, such as network=1Gbit/s,disk=125MB/s, got '{0}'":
    "--speeds: network=1Gbit/s,disk=125MB/s처럼 NAME=RATE 형식이어야 합니다. 입력값: '{0}'",
  '--speeds: {0}': '--speeds: {0}',
  speed: '속도',

  "{0}: has no used_memory; save the output of 'redis-cli INFO' from a data node":
    "{0}: used_memory가 없습니다. 데이터 노드에서 'redis-cli INFO' 출력을 저장하세요",
  '{0}: has no write rate; save all sections of INFO, or add --write-rate with your own figure':
    '{0}: 쓰기 속도가 없습니다. INFO의 모든 섹션을 저장하거나 --write-rate로 직접 지정하세요',
  'the fastest growth of master_repl_offset between outputs':
    '출력 사이에서 master_repl_offset이 가장 빠르게 증가한 구간',
  '{0}, which covers only two seconds': '{0}(2초 동안의 값)',
  'instantaneous_input_kbps, which covers only two seconds and includes reads':
    'instantaneous_input_kbps(2초 동안의 값이며 읽기 포함)',
  '{0}: each shard is assumed to hold {1}, as the largest server in INFO does':
    '{0}: 각 샤드에 INFO의 가장 큰 서버와 같은 {1}가 있다고 가정합니다',
  'the write rate of each shard, {0}, is taken from {1}': '샤드별 쓰기 속도 {0}의 출처: {1}',
  '{0}: speeds taken from INFO: {1}': '{0}: INFO에서 가져온 속도: {1}',

  'Production size (docs/guides/sizing.md):': '운영 규모(docs/guides/sizing.md):',
  'Simulate a dataset of this size: 500MB, 20GB (default: a tiny dataset)':
    '이 크기의 데이터를 시뮬레이션: 500MB, 20GB (기본값: 아주 작은 데이터)',
  'Keep up this write rate, as the replication stream grows: 30MB/s':
    '복제 스트림 증가량 기준으로 이 쓰기 속도를 유지: 30MB/s',
  'Divide the dataset into this many keys: 20M (default: one for each KB)':
    '데이터를 이 개수의 키로 나눔: 20M (기본값: 1KB당 하나)',
  'Take size, write rate, and fork and save speeds from saved redis-cli INFO output':
    '저장한 redis-cli INFO 출력에서 크기, 쓰기 속도, fork와 저장 속도를 가져옴',
  'Set the speeds of each server, such as network=1Gbit/s,disk=125MB/s; the names are {0}':
    '각 서버의 속도를 network=1Gbit/s,disk=125MB/s처럼 지정. 이름: {0}',
  'Search for the size and write rate at which the deployment first breaks':
    '배포가 처음 실패하는 데이터 크기와 쓰기 속도를 탐색',
  'Check at production size': '운영 규모로 검사',
  '~: marginal; the result changes at half or twice the assumed speeds.':
    '~: 경계 사례. 가정한 속도의 절반이나 두 배에서는 결과가 달라집니다.',

  '{0} is disconnected for {1}': '{0}의 연결이 {1} 동안 끊김',
  '{0} runs BGSAVE': '{0:이} BGSAVE를 실행함',
  '{0} crashes and restarts': '{0:이} 비정상 종료 후 재시작함',
  'a replica that needs a full sync never gets one: the sync takes about {0}, and the {1} written meanwhile exceed client-output-buffer-limit replica {2}':
    '전체 동기화가 필요한 복제본이 동기화를 끝내지 못합니다. 동기화에 약 {0} 걸리고, 그동안 쓰인 {1}가 client-output-buffer-limit replica {2} 제한을 넘습니다',
  'repl-backlog-size ({0}) holds {1} of writes at {2}: a replica that is disconnected for longer needs a full sync':
    'repl-backlog-size({0})는 {2}에서 {1} 분량의 쓰기만 담습니다. 그보다 오래 끊긴 복제본은 전체 동기화가 필요합니다',
  'repl-timeout ({0} s) expires during a full sync, whose fork alone blocks the primary for {1}':
    '전체 동기화 중에 repl-timeout({0}초)이 만료됩니다. fork만으로도 프라이머리가 {1} 동안 멈춥니다',
  'the {0} probe restarts a server after {1}, but loading takes about {2}: it never finishes':
    '{0} 프로브가 {1} 뒤에 서버를 재시작하지만 로딩에는 약 {2} 걸려 로딩이 끝나지 않습니다',
  'the {0} probe restarts a replica after {1}, while it frees or loads data in a full sync of about {2}':
    '약 {2} 걸리는 전체 동기화에서 데이터를 비우거나 로딩하는 복제본을 {0} 프로브가 {1} 뒤에 재시작합니다',
  'the final save takes about {0}, longer than the grace period: a server that is stopped is killed first, and restarts from an older snapshot':
    '종료 전 저장에 약 {0} 걸려 유예 기간을 넘습니다. 중지되는 서버는 저장 전에 강제 종료되고 이전 스냅샷으로 재시작합니다',
  'the memory limit of {0} is too low for a full sync: copy-on-write and replication buffers need up to {1} beside the data':
    '메모리 제한 {0}는 전체 동기화에 부족합니다. copy-on-write와 복제 버퍼에 데이터 외에 최대 {1}가 필요합니다',
  'the memory limit of {0} is too low for a fork: copy-on-write and the backlog need about {1} beside the data, so a background save gets the server OOM-killed':
    '메모리 제한 {0}는 fork에 부족합니다. copy-on-write와 백로그에 데이터 외에 약 {1}가 필요해 백그라운드 저장 중에 서버가 OOM으로 종료됩니다',
  'a rolling update stops the next pod while a replica is still in a full sync, which takes about {0}: the update can leave no up-to-date copy of the data':
    '복제본이 약 {0} 걸리는 전체 동기화를 끝내기 전에 롤링 업데이트가 다음 파드를 중지합니다. 최신 데이터 사본이 하나도 남지 않을 수 있습니다',
  'Marginal: this does not occur at twice the assumed speeds.':
    '경계 사례: 가정한 속도의 두 배에서는 발생하지 않습니다.',
  'Marginal: this occurs only at half the assumed speeds, which the figures above are for.':
    '경계 사례: 가정한 속도의 절반에서만 발생하며, 위 수치는 그 속도 기준입니다.',
  'Deploy the changed files at the next planned restart, so that the setting lasts.':
    '설정이 유지되도록 다음 계획된 재시작 때 변경된 파일을 배포하세요.',
  'startup probe failureThreshold {0}': '스타트업 프로브 failureThreshold {0}',
  'a memory limit of {0}': '메모리 제한 {0}',
  'a grace period of {0} s': '유예 기간 {0}초',
  'The machine of each data node must have that much memory.':
    '각 데이터 노드의 서버에 그만큼의 메모리가 있어야 합니다.',
  'A server serves no client during its final save, so planned stops take longer.':
    '종료 전 저장 중에는 클라이언트를 처리하지 않으므로 계획된 중지가 더 오래 걸립니다.',
  'An update waits that long after each pod.': '업데이트가 파드마다 그만큼 기다립니다.',
  'A primary may use that much more memory during a full sync, beyond maxmemory.':
    '전체 동기화 중에 프라이머리가 maxmemory와 별도로 그만큼의 메모리를 더 쓸 수 있습니다.',
  'Every data node uses {0} more memory, which counts towards maxmemory.':
    '모든 데이터 노드가 메모리를 {0} 더 쓰며, 이는 maxmemory에 포함됩니다.',
  'A broken replication link is noticed later.': '끊어진 복제 연결을 더 늦게 감지합니다.',
};
