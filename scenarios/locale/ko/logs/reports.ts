/** Korean translations for `faultline explain`, keyed by their English text. */

export const logsKorean: Readonly<Record<string, string>> = {
  "--{0}: '{1}' is not a time; write it as the logs do, without a zone: 10:08, 10:08:30 or 2026-12-23T10:08":
    "--{0}: '{1}'{:은} 시각이 아닙니다. 로그처럼 시간대 없이 쓰세요: 10:08, 10:08:30, 2026-12-23T10:08",
  'explain: specify log files or folders, or - for standard input':
    'explain: 로그 파일이나 폴더를 지정하세요. 표준 입력은 - 입니다',
  '--why: requires --scenario FILE': '--why: --scenario FILE이 필요합니다',
  '--scenario: the name of the file must end in .json': '--scenario: 파일 이름은 .json으로 끝나야 합니다',
  '{0}: {1} is one of the logs; choose another name': '{0}: {1:은} 입력 로그입니다. 다른 이름을 고르세요',
  '{0}: more than {1} files; name fewer': '{0}: 파일이 {1}개를 넘습니다. 더 적게 지정하세요',
  'standard input is a terminal; pipe the logs into the command, as in: docker compose logs | {0} explain -':
    '표준 입력이 터미널입니다. 로그를 파이프로 넘기세요. 예: docker compose logs | {0} explain -',
  'Several files are named {0}, so they are numbered in the order that they were given.':
    '이름이 {0}인 파일이 여러 개라서 받은 순서대로 번호를 붙였습니다.',
  '{0} is damaged, and was read only in part.': '{0:이} 손상되어 일부만 읽었습니다.',
  'Skipped {0}': '건너뜀: {0}',
  '--scenario: these logs show nothing that a scenario could repeat: no failure of a primary with its consequences, and no output buffer that filled during a full sync':
    '--scenario: 이 로그에는 시나리오로 재현할 것이 없습니다. 결과까지 담긴 프라이머리의 장애도, 전체 동기화 중에 가득 찬 출력 버퍼도 없습니다',
  'The scenario assumes: {0}.': '시나리오가 가정한 것: {0}.',
  'That does not prove the fault: others can leave the same logs.':
    '이것이 장애의 원인을 증명하지는 않습니다. 다른 장애도 같은 로그를 남길 수 있습니다.',
  'Correct the file, and run it. No experiments are made on a run that differs.':
    '파일을 고친 뒤 실행하세요. 로그와 다른 실행으로는 실험하지 않습니다.',
  'Scenario {0}, for {1}': '시나리오 {0}, 대상: {1}',
  'Read the logs of an outage, and report what happened, why, and what was lost':
    '장애 로그를 읽고 무슨 일이 왜 일어났고 무엇을 잃었는지 보고',
  'Logs of servers and sentinels, configuration files, folders, .gz files, or - for standard input':
    '서버와 센티널의 로그, 설정 파일, 폴더, .gz 파일, 또는 표준 입력을 뜻하는 -',
  'Report only from this time on: 10:08, 10:08:30 or 2026-12-23T10:08':
    '이 시각부터만 보고: 10:08, 10:08:30, 2026-12-23T10:08',
  'Report only up to this time': '이 시각까지만 보고',
  'Write the main incident as a scenario, run it, and compare it with the logs':
    '주된 장애를 시나리오로 저장하고 실행해 로그와 비교',
  'If the scenario reproduces the logs, find the settings that would have helped':
    '시나리오가 로그를 재현하면 도움이 됐을 설정 찾기',
  'Write a self-contained HTML report': '파일 하나로 된 HTML 보고서 저장',
  'Explain an outage from its logs': '로그로 장애 설명하기',
  'Look at ten minutes': '10분 동안만 보기',
  'Find the settings that would have helped': '도움이 됐을 설정 찾기',
  'Exit status: 0 the logs were read; 1 the scenario does not reproduce them; 2 invalid usage or unreadable input.':
    '종료 상태: 0 로그를 읽음, 1 시나리오가 로그를 재현하지 못함, 2 잘못된 사용법이나 읽을 수 없는 입력.',
  'Understand an outage:': '장애 이해하기:',
  'The disk of {0} was too slow for its AOF, which blocked it.':
    '{0}의 디스크가 AOF를 감당하지 못해 서버가 멈췄습니다.',
  'nothing else failed at the same time': '같은 때에 다른 장애가 없었음',
  'The log of {0} before that time would tell a shutdown from a crash.':
    '그 이전의 {0} 로그가 있으면 정상 종료와 크래시를 구분할 수 있습니다.',
  'The network failed: {0} and {1} were both running, and lost each other at the same time.':
    '네트워크 장애입니다. {0:과} {1} 모두 실행 중이었는데 동시에 서로 연결이 끊겼습니다.',
  '{0} was likely paused or cut off: it did not restart.':
    '{0:은} 일시 정지됐거나 네트워크가 단절된 것으로 보입니다. 재시작하지 않았습니다.',
  'The logs cannot tell a crash from a pause or a partition. The log of {0} would narrow that down.':
    '로그로는 크래시, 일시 정지, 단절을 구분할 수 없습니다. {0}의 로그가 있으면 좁힐 수 있습니다.',
  'The logs cannot tell a crash from a pause or a partition. More of the log of {0}, and the system log of its machine, would narrow that down.':
    '로그로는 크래시, 일시 정지, 단절을 구분할 수 없습니다. {0}의 로그가 더 있고 그 서버의 시스템 로그가 있으면 좁힐 수 있습니다.',
  Cause: '원인',
  Failover: '페일오버',
  '{0}: failover from {1} to {2}': '{0}: {1}에서 {2:으로} 페일오버',
  '{0}: primary {1}': '{0}: 프라이머리 {1}',
  '{0}: outage of {1}': '{0}: {1}의 중단',
  '{0}: replica {1}': '{0}: 복제본 {1}',
  '{0}: disk of {1}': '{0}: {1}의 디스크',
  '{0}: cluster node {1}': '{0}: 클러스터 노드 {1}',
  '{0}: sentinel {1}': '{0}: 센티널 {1}',
  'inferred if {0}': '추론, 가정: {0}',
  '{0} ({1} times, until {2})': '{0} ({2}까지 {1}번)',
  'a client that stays with the old primary': '이전 프라이머리에 계속 붙어 있는 클라이언트',
  '{0}: not a text file or a gzip of one; unpack archives, and convert UTF-16 without a byte-order mark':
    '{0}: 텍스트 파일도, 그것을 gzip으로 압축한 파일도 아닙니다. 아카이브는 풀고, BOM이 없는 UTF-16은 변환하세요',
  'The times of {0} were {1} ahead of the others, and are corrected.':
    '{0}의 시각이 다른 서버보다 {1} 빨라서 보정했습니다.',
  'The times of {0} were {1} behind the others, and are corrected.':
    '{0}의 시각이 다른 서버보다 {1} 느려서 보정했습니다.',
  'The times of {0} could not be compared with the others, and are assumed to agree.':
    '{0}의 시각을 다른 서버와 비교하지 못해, 시계가 같다고 가정했습니다.',
  '{0} is assumed to be {1}, the only primary in these logs.':
    '{0:을} 이 로그의 유일한 프라이머리인 {1:으로} 가정했습니다.',
  'There were too many events: those before {0} were dropped. Use --since or --until to see others.':
    '이벤트가 너무 많아 {0} 이전 것은 버렸습니다. 다른 구간은 --since나 --until로 보세요.',
  'There were too many events: those after {0} were dropped. Use --since or --until to see others.':
    '이벤트가 너무 많아 {0} 이후 것은 버렸습니다. 다른 구간은 --since나 --until로 보세요.',
  "no log line of Redis or Valkey found; such a line contains a date and a time, as in '1:M 23 Dec 2026 10:08:06.169 * Ready to accept connections'":
    "Redis나 Valkey의 로그 줄이 없습니다. 그런 줄에는 '1:M 23 Dec 2026 10:08:06.169 * Ready to accept connections'처럼 시각이 있습니다",
  '{0}:{1}: longer than {2} characters, and no other line is of Redis or Valkey; give one log entry per line':
    '{0}:{1}: {2}자를 넘고, 다른 줄에도 Redis나 Valkey의 로그가 없습니다. 한 줄에 로그 하나씩 넣으세요',
  'Only the last {0} of {1} failures of primaries are explained. Use --until to see earlier ones.':
    '프라이머리 장애 {1}건 중 마지막 {0}건만 설명합니다. 이전 것은 --until로 보세요.',
  promoted: '승격됨',
  'demoted, replicates from {0}': '강등됨, {0:을} 복제',
  'replicates from {0}': '{0:을} 복제',
  'ready as a replica': '복제본으로 준비됨',
  'ready as a primary, empty': '프라이머리로 준비됨, 비어 있음',
  'ready as a primary': '프라이머리로 준비됨',
  'SDOWN {0}': 'SDOWN {0}',
  '{0} is back': '{0} 복귀',
  'ODOWN {0}': 'ODOWN {0}',
  'FAIL {0}': 'FAIL {0}',
  '{0} has restarted': '{0} 재시작함',
  'gets {0}': '{0} 받음',
  candidate: '후보',
  'candidate in epoch {0}': '에포크 {0}의 후보',
  'votes for {0}': '{0}에 투표',
  'denies {0} its vote': '{0}에 투표 거부',
  elected: '선출됨',
  'finds no good replica': '적합한 복제본 없음',
  'failover timed out': '페일오버 시간 초과',
  'data too old for an election': '데이터가 오래돼 출마 못 함',
  'selects {0}': '{0} 선택',
  'switches to {0}': '{0:으로} 전환',
  'demotes {0}': '{0} 강등',
  'is reset': '리셋됨',
  'enters TILT': 'TILT 진입',
  'leaves TILT': 'TILT 해제',
  'cannot resolve {0}': '{0} 이름 해석 실패',
  'cluster down': '클러스터 다운',
  'cluster up': '클러스터 정상',
  starts: '시작',
  'shuts down': '종료 중',
  exits: '종료',
  'fatal error': '치명적 오류',
  'cannot save': '저장 실패',
  'saves again': '저장 재개',
  'slow fsync': '느린 fsync',
  'slow script': '느린 스크립트',
  'loses {0}': '{0} 연결 끊김',
  'refused by {0}': '{0:이} 연결 거부',
  'cannot reach {0}': '{0}에 닿지 못함',
  'full sync from {0}': '{0}에서 전체 동기화',
  'sync failed': '동기화 실패',
  'discards its data': '데이터 폐기',
  'in sync, by partial resync': '부분 재동기화로 동기화됨',
  '{0} timed out': '{0} 시간 초과',
  '{0} is in sync, by a full sync': '{0:이} 전체 동기화로 동기화됨',
  'buffer of {0} is full': '{0}의 버퍼가 가득 참',
  '{0} is {1} ahead': '{0:이} {1} 앞섬',
  'no third server accepted writes': '제3의 서버는 쓰기를 받지 않았음',
  'it had data before, and no other copy is left': '전에는 데이터가 있었고 다른 사본이 없음',
  'Keep an AOF on a volume, or do not restart a primary before a replica has replaced it.':
    '볼륨에 AOF를 두거나, 복제본이 대체하기 전에는 프라이머리를 재시작하지 마세요.',
  'Set appendonly yes, first with CONFIG SET and then in the file.':
    'appendonly yes를 먼저 CONFIG SET으로, 그다음 파일에 설정하세요.',
  'Do not send SENTINEL RESET routinely: a sentinel finds the others and the replicas again only through a working primary.':
    'SENTINEL RESET을 주기적으로 보내지 마세요. 센티널은 동작하는 프라이머리를 통해서만 다른 센티널과 복제본을 다시 찾습니다.',
  '{0} found no replica that it could promote.': '{0:이} 승격할 복제본을 찾지 못했습니다.',
  'replica-priority is 0 in {0}, which rules a replica out.': '{0}의 replica-priority가 0이라 그 복제본은 제외됩니다.',
  '{0} entered TILT mode, in which a sentinel decides nothing for 30 s.':
    '{0:이} TILT 모드에 들어갔습니다. 이 모드의 센티널은 30초 동안 아무것도 결정하지 않습니다.',
  'Keep as many sentinels reachable as the quorum needs, on separate machines.':
    '쿼럼에 필요한 만큼의 센티널이 서로 다른 서버에서 연결돼 있게 하세요.',
  '{0} would not try before {1} on its clock: a sentinel waits twice failover-timeout after an attempt or a vote.':
    '{0:은} 자기 시계로 {1} 전에는 시도하지 않습니다. 센티널은 시도하거나 투표한 뒤 failover-timeout의 두 배를 기다립니다.',
  'The sentinels spent {0} of the outage waiting after a lost election: they retry only after twice failover-timeout.':
    '중단 시간 중 {0} 동안 센티널은 선거에 실패한 뒤 대기했습니다. 센티널은 failover-timeout의 두 배가 지나야 다시 시도합니다.',
  'Lower failover-timeout to shorten that wait, but keep it above the time of a full sync.':
    '이 대기를 줄이려면 failover-timeout을 낮추되, 전체 동기화에 걸리는 시간보다는 길게 두세요.',
  'cluster-replica-no-failover is on in {0}.': '{0}에 cluster-replica-no-failover가 켜져 있습니다.',
  'Detection waited for {0}, which is about {1}.': '감지는 {0:을} 기다렸고, 그 값은 약 {1}입니다.',
  'Lower {0} for a faster failover, at the risk of needless ones.':
    '페일오버를 빠르게 하려면 {0:을} 낮추세요. 불필요한 페일오버가 생길 수 있습니다.',
  '{0} could not reach a majority of the primaries, which a failover needs too.':
    '{0:이} 프라이머리의 과반에 닿지 못했습니다. 과반은 페일오버에도 필요합니다.',
  'every slot had an owner': '모든 슬롯에 소유자가 있었음',
  '{0} or earlier': '{0} 또는 그 이전',
  '{0} or later': '{0} 또는 그 이후',
  'at least {0}': '최소 {0}',
  'at most {0}': '최대 {0}',
  '{0} to {1}': '{0}~{1}',
  'it served until then': '그때까지 서비스했음',
  'clients could not reach it either': '클라이언트도 닿지 못했음',
  'The configuration file with {0} would tell when it began.':
    '{0:이} 든 설정 파일이 있으면 시작 시각을 알 수 있습니다.',
  'Writes filled the buffer at {0} while the snapshot was made and sent.':
    '스냅샷을 만들고 보내는 동안 쓰기가 버퍼를 {0} 속도로 채웠습니다.',
  'the buffer was empty when the snapshot began': '스냅샷을 시작할 때 버퍼가 비어 있었음',
  'Raise both limits of client-output-buffer-limit replica to {0} for each second that a full sync takes, if the primary has that memory.':
    '프라이머리의 메모리가 충분하면 client-output-buffer-limit replica의 두 한도를 전체 동기화 1초당 {0:으로} 높이세요.',
  '{0} dropped {1} after no reply for repl-timeout.': '{0:이} repl-timeout 동안 응답이 없는 {1:을} 끊었습니다.',
  '{0} logged: {1}': '{0}의 기록: {1}',
  SDOWN: 'SDOWN',
  'ODOWN or FAIL': 'ODOWN 또는 FAIL',
  'a lost election': '선거 실패',
  'no good replica': '적합한 복제본 없음',
  'a failover that timed out': '페일오버 시간 초과',
  'a replica with old data': '데이터가 오래된 복제본',
  'a promotion': '승격',
  'a restart of the primary': '프라이머리의 재시작',
  'an empty restart of the primary': '프라이머리의 빈 재시작',
  'its demotion': '그 강등',
  'a failed save': '저장 실패',
  'a full output buffer': '출력 버퍼 초과',
  another: '그 반복',
  'The logs show no stage that a run could be compared with.': '실행과 비교할 단계가 로그에 없습니다.',
  'With seed {0} it reproduces the logged sequence: {1}.': '시드 {0}에서 로그의 순서를 재현합니다: {1}.',
  'from the start': '처음부터',
  'It does not reproduce the logs with seeds 1 to {0}. It departs {1}: the logs show {2}, the run {3}.':
    '시드 1~{0}에서 로그를 재현하지 못합니다. 달라지는 곳: {1}. 로그는 {2}, 실행은 {3}입니다.',
  'nothing more': '더 없음',
  'It does not reproduce the logs with seeds 1 to {0}: the run promotes a replica, and the logs show no promotion.':
    '시드 1~{0}에서 로그를 재현하지 못합니다. 실행은 복제본을 승격하지만 로그에는 승격이 없습니다.',
  'Only the last {0} incidents and {1} events are shown.': '마지막 장애 {0}건과 이벤트 {1}개만 표시합니다.',
  'Raise replica-priority above 0 on each replica that may be promoted.':
    '승격돼도 되는 복제본마다 replica-priority를 0보다 크게 하세요.',
  'Settings that the scenario does not list have their defaults.': '시나리오에 없는 설정은 기본값입니다.',
  '{0}: server {1}': '{0}: 서버 {1}',
  'the replica that it voted for won': '이 노드가 투표한 복제본이 당선됨',
  'a second failed primary': '동시에 일어난 다른 프라이머리의 장애',
  'a requested failover': '요청된 페일오버',
  "a step that lowers loglevel or changes the log's format, since the report rests on the log":
    'loglevel을 낮추거나 로그 형식을 바꾸는 단계(보고서가 로그에 근거함)',
  'replica-read-only is yes': 'replica-read-only가 yes임',
  'It changes who may connect, and what they may do.': '누가 접속해서 무엇을 할 수 있는지가 바뀝니다.',
  'pauses writes for {0}': '{0:을} 위해 쓰기를 멈춤',
  'a lost majority': '과반수 상실',
  'For a server that has never replicated, this offset counts writes, and its own stays at 0.':
    '복제를 한 적이 없는 서버에서는 이 오프셋이 쓰기 횟수이며, 서버 자신의 오프셋은 0에 머뭅니다.',
  'cannot shut down, and keeps running': '종료하지 못하고 계속 실행됨',
  '{0} is in sync, by partial resync': '{0:이} 부분 재동기화로 동기화됨',
  'sees {0} promoted': '{0} 승격 확인',
  'ends the failover by timeout': '타임아웃으로 페일오버 종료',
  'no replica': '복제본 없음',
  'a fault of only {0}': '장애는 {0}만 지속',
  'a kill of the replica {0}': '복제본 {0}의 강제 종료',
  'no fault of {0}': '{0}의 장애 없음',
  'Test what would have helped:': '무엇이 도움이 됐을지 시험하려면:',
  'Add --verbose for every event and assumption.': '모든 이벤트와 가정을 보려면 --verbose를 쓰세요.',
  '{0} more: use --since and --until, or --verbose for all.':
    '{0}건 더 있습니다. --since와 --until을 쓰거나, 모두 보려면 --verbose를 쓰세요.',
  'Other incidents': '다른 장애',
  'Not explained': '설명되지 않은 줄',
  '--scenario: a scenario cannot simulate {0}; run explain without --scenario for the report':
    '--scenario: 시나리오로 시뮬레이션할 수 없는 장애입니다: {0}. 보고서를 보려면 --scenario 없이 explain을 실행하세요',
  'It leaves out {0} {0|incident|incidents}: {1}.': '장애 {0}건은 제외했습니다: {1}.',
  'It cannot simulate {0}.': '시뮬레이션할 수 없는 장애: {0}.',
  'Print every incident with all its evidence, and the timeline of each server':
    '모든 장애를 근거와 함께 출력하고, 서버별 타임라인도 출력합니다',
  'Print no progress and no next steps': '진행 상황과 다음 단계를 출력하지 않습니다',
  State: '상태',
  Downtime: '중단 시간',
  'Data loss': '데이터 유실',
  'Untested advice': '검증하지 않은 조언',
  '{0} This assumes that {1}.': '{0} 가정: {1}.',
  'All its data was likely lost.': '데이터가 모두 유실됐을 가능성이 높습니다.',
  'No acknowledged write was lost.': 'OK로 응답한 쓰기는 유실되지 않았습니다.',
  '{0} {0|line is|lines are} not explained, so an incident cannot be ruled out.':
    '설명되지 않은 줄이 {0}개 있어, 장애가 없었다고 할 수 없습니다.',
  '{0} {0|server|servers}': '서버 {0}대',
  'Read {0} {0|line|lines} of {1}': '{1}의 로그 {0}줄을 읽었고',
  '{0}; all were understood.': '{0}, 모두 해석했습니다.',
  '{0}; {1} {1|was|were} not understood.': '{0}, {1}줄은 해석하지 못했습니다.',
  'The conclusions assume that these logs have no gaps, and that no clock jumped.':
    '이 결론은 로그에 빠진 부분이 없고 시계가 건너뛰지 않았다고 가정합니다.',
  '{0} ({1} times)': '{0} ({1}회)',
  '{0} was told to shut down.': '{0:이} 종료 명령을 받았습니다.',
  '{0} received {1}.': '{0:이} {1:을} 받았습니다.',
  '{0} could not shut down, and kept running.': '{0:이} 종료하지 못하고 계속 실행됐습니다.',
  '{0} exited.': '{0:이} 종료됐습니다.',
  '{0} logged a fatal error: {1}.': '{0:이} 치명적 오류를 기록했습니다: {1}.',
  '{0} could not save its data: {1}.': '{0:이} 데이터를 저장하지 못했습니다: {1}.',
  '{0} could save its data again.': '{0:이} 다시 데이터를 저장할 수 있게 됐습니다.',
  '{0} waited over 2 s for an fsync of its AOF.': '{0:이} AOF의 fsync를 2초 넘게 기다렸습니다.',
  '{0} had been blocked by a script for {1} ms.': '{0:이} 스크립트 때문에 {1}ms 동안 막혀 있었습니다.',
  '{0} could not save its configuration file.': '{0:이} 설정 파일을 저장하지 못했습니다.',
  '{0} was promoted by a client that is not a sentinel.': '센티널이 아닌 클라이언트가 {0:을} 승격했습니다.',
  '{0} was promoted.': '{0:이} 승격됐습니다.',
  '{0} was running again.': '{0:이} 다시 실행 중입니다.',
  '{0} was running again, as a primary.': '{0:이} 프라이머리로 다시 실행 중입니다.',
  '{0} was running again, as a replica.': '{0:이} 복제본으로 다시 실행 중입니다.',
  '{0} had {1} as the new primary.': '{0}의 새 프라이머리는 {1}입니다.',
  '{0} was made a replica of {1} by a client that is not a sentinel.':
    '센티널이 아닌 클라이언트가 {0:을} {1}의 복제본으로 만들었습니다.',
  '{0} became a replica of {1}.': '{0:이} {1}의 복제본이 됐습니다.',
  '{0} heard nothing from the primary for repl-timeout.':
    '{0:이} repl-timeout 동안 프라이머리에게서 아무것도 받지 못했습니다.',
  '{0} lost the link to the primary.': '{0}의 프라이머리 연결이 끊겼습니다.',
  '{0} could not reach the primary: {1}.': '{0:이} 프라이머리에 연결하지 못했습니다: {1}.',
  '{0} could not sync: {1}.': '{0:이} 동기화하지 못했습니다: {1}.',
  '{0} discarded its data for a full sync.': '{0:이} 전체 동기화를 위해 데이터를 버렸습니다.',
  '{0} completed a full sync.': '{0:이} 전체 동기화를 마쳤습니다.',
  '{0} resumed replication.': '{0:이} 복제를 재개했습니다.',
  '{0} had sent {1} a full sync.': '{0:이} {1}에 전체 동기화 데이터를 모두 보냈습니다.',
  '{0} let {1} resume replication.': '{0:이} {1}의 복제 재개를 받아들였습니다.',
  '{0} lost its replica {1}.': '{0}에서 복제본 {1}의 연결이 끊겼습니다.',
  '{0} needed a full sync for {1}, which had missed more than the backlog holds.':
    '{1:이} 백로그에 남은 것보다 많이 놓쳐서, {0:은} 전체 동기화를 해야 했습니다.',
  '{0} dropped a replica that exceeded client-output-buffer-limit replica, at {1}.':
    '{0:이} client-output-buffer-limit replica를 넘은 복제본을 {1}에서 끊었습니다.',
  '{0} marked the primary {1} down.': '{0:이} 프라이머리 {1:을} 다운으로 표시했습니다.',
  '{0} marked {1} down.': '{0:이} {1:을} 다운으로 표시했습니다.',
  '{0} marked {1} as failed.': '{0:이} {1:을} FAIL로 표시했습니다.',
  '{0} no longer marked {1} down.': '{0:이} {1}의 다운 표시를 해제했습니다.',
  '{0} had a quorum that found {1} down.': '{0:이} {1}의 다운에 대해 쿼럼의 동의를 얻었습니다.',
  '{0} noticed that {1} had restarted.': '{0:이} {1}의 재시작을 알아챘습니다.',
  '{0} found {1} acting as a primary, and demoted it.': '{0:이} 프라이머리로 동작하는 {1:을} 발견해 강등했습니다.',
  '{0} found the cluster down.': '{0:이} 클러스터를 다운으로 판단했습니다.',
  '{0} found the cluster up.': '{0:이} 클러스터를 정상으로 판단했습니다.',
  '{0} could not resolve {1}.': '{0:이} {1}의 주소를 찾지 못했습니다.',
  '{0} received {1} from a client.': '{0:이} 클라이언트에게서 {1:을} 받았습니다.',
  '{0} began a failover.': '{0:이} 페일오버를 시작했습니다.',
  '{0} recognised {1} as the new primary.': '{0:이} {1:을} 새 프라이머리로 인정했습니다.',
  '{0} did not get enough votes to lead a failover.': '{0:이} 페일오버를 이끌 만큼 표를 얻지 못했습니다.',
  '{0} could not fail over: {1}.': '{0:이} 페일오버하지 못했습니다: {1}.',
  '{0} denied {1} its vote: {2}.': '{0:이} {1}에 대한 투표를 거부했습니다: {2}.',
  '{0} gave up a failover that a client had requested.': '{0:이} 클라이언트가 요청한 페일오버를 포기했습니다.',
  '{0} gave up, without having seen its chosen replica promoted.':
    '{0:이} 선택한 복제본의 승격을 확인하지 못하고 포기했습니다.',
  '{0} waited until failover-timeout for the replicas to follow the new primary.':
    '{0:이} 복제본들이 새 프라이머리를 따르기를 failover-timeout까지 기다렸습니다.',
  '{0} would not try a failover before {1} on its clock.':
    '{0:은} 자기 시계로 {1} 전에는 페일오버를 시도하지 않기로 했습니다.',
  '{0} was reset, and forgot the replicas and the other sentinels.':
    '{0:이} 리셋되어 복제본과 다른 센티널을 잊었습니다.',
  '{0} did not stand for election: its data was older than cluster-replica-validity-factor allows.':
    '{0:은} 선거에 나서지 않았습니다. 데이터가 cluster-replica-validity-factor의 허용 범위보다 오래됐습니다.',
  '{0} (likely {1})': '{0}({1} 추정)',
  '{0} was running again as a primary, likely without data.':
    '{0:이} 프라이머리로 다시 실행 중이며, 데이터는 없는 것으로 보입니다.',
  'Likely SIGKILL or the OOM killer: the port of {0} refused connections, and it logged no shutdown. Its kernel log would show an OOM kill.':
    'SIGKILL이나 OOM killer로 보입니다. {0}의 포트가 연결을 거부했고 종료 기록이 없습니다. OOM이라면 커널 로그에 남아 있습니다.',
  '{0} ended without a shutdown, as after SIGKILL, the OOM killer or a power loss. The kernel log of its machine can tell which.':
    '{0:이} 종료 절차 없이 끝났습니다. SIGKILL, OOM killer, 정전 때 이렇게 되며, 그 서버의 커널 로그로 구별할 수 있습니다.',
  'The logs do not show how it ended. The kernel log of its machine would show an OOM kill.':
    '어떻게 끝났는지는 로그에 없습니다. OOM이라면 그 서버의 커널 로그에 남아 있습니다.',
  'The process of {0} had ended: its port refused connections.':
    '{0}의 프로세스가 끝난 상태였습니다. 포트가 연결을 거부했습니다.',
  '{0} kept running while others could not reach it: likely the network or DNS failed, or else CLIENT PAUSE or a wrong password kept them out.':
    '다른 노드가 접근하지 못하는 동안에도 {0:은} 실행 중이었습니다. 네트워크나 DNS 장애로 보이며, CLIENT PAUSE나 잘못된 비밀번호 때문일 수도 있습니다.',
  '{0} came back as a replica of {1}, so writes got READONLY.':
    '{0:이} {1}의 복제본으로 돌아와, 쓰기가 READONLY로 거부됐습니다.',
  'As a replica of {0}, {1} answered writes with READONLY.':
    '{1:은} {0}의 복제본이어서 쓰기를 READONLY로 거부했습니다.',
  '{0} Sentinels wait 20 s longer to replace such a server, since it answers PING.':
    '{0} 이런 서버는 PING에 응답하므로 센티널이 20초 더 기다린 뒤에 교체합니다.',
  'Look for a stale replicaof in the configuration and the start script of {0}.':
    '{0}의 설정과 시작 스크립트에 오래된 replicaof가 남아 있는지 확인하세요.',
  'the logs have no gaps or jumps of a clock': '로그에 빠진 부분이 없고 시계가 건너뛰지 않음',
  'clients had no other primary': '클라이언트에게 다른 프라이머리가 없었음',
  'save and stop-writes-on-bgsave-error are on': 'save와 stop-writes-on-bgsave-error가 켜져 있음',
  'it owned slots': '슬롯을 가지고 있었음',
  'the settings were those of the given files': '설정이 주어진 파일과 같았음',
  'the refusals came from its own machine': '연결을 거부한 것이 그 서버였음',
  'its machine stayed up': '그 서버가 꺼지지 않았음',
  'there were such writes': '그런 쓰기가 있었음',
  'its files were kept intact': '파일이 온전히 보존됨',
  'clients moved to the successor for good': '클라이언트가 새 프라이머리로 완전히 옮겨 감',
  '{0} began {1} full syncs, one every {2} on average.': '{0:이} 전체 동기화를 {1}회, 평균 {2}마다 시작했습니다.',
  '{0} resumed {1} times from the same offset, {2}, so it received nothing in between.':
    '{0:이} 같은 오프셋 {2}에서 {1}회 재개했습니다. 그 사이에 받은 데이터가 없습니다.',
  'Look in the log of its primary for output buffer limits: one large value can exceed them at each attempt.':
    '프라이머리의 로그에서 출력 버퍼 제한을 찾아보세요. 큰 값 하나 때문에 매번 제한을 넘을 수 있습니다.',
  'No line shows {0} in sync after {1}.': '{1} 이후 {0:이} 동기화됐음을 보여 주는 줄이 없습니다.',
  'All data is lost: {0} discarded its own to copy {1}, which had no keys.':
    '데이터가 모두 유실됐습니다. {0:이} 키가 없는 {1:을} 복사하려고 자기 데이터를 버렸습니다.',
  'All data that {0} had is lost: {1} had none, and was promoted before it completed a sync.':
    '{0}의 데이터가 모두 유실됐습니다. 데이터가 없던 {1:이} 동기화를 마치기 전에 승격됐습니다.',
  'No write was lost: {0} had all that {1} had, and let it resume replication.':
    '유실된 쓰기가 없습니다. {0}에 {1}의 데이터가 모두 있었고, 복제 재개를 받아들였습니다.',
  'Every write that {0} accepted after {1} is lost: {2} had no link to it from then until its promotion.':
    '{0:이} {1} 이후에 받은 쓰기는 모두 유실됐습니다. {2:은} 그때부터 승격될 때까지 연결이 끊겨 있었습니다.',
  'No write from before its shutdown was lost: {0} found its replicas in sync, and {1} was linked to it.':
    '종료 전의 쓰기는 유실되지 않았습니다. {0:이} 복제본의 동기화를 확인했고, {1:은} 연결돼 있었습니다.',
  'At most {0} bytes from before its shutdown are lost, which {1} had not confirmed.':
    '종료 전의 쓰기 중 {1:이} 확인하지 않은 최대 {0}바이트가 유실됐습니다.',
  'All data that {0} had is lost: it loaded none when it started.':
    '{0}의 데이터가 모두 유실됐습니다. 시작할 때 아무것도 불러오지 않았습니다.',
  'No write was lost: {0} saved its data as it shut down, and loaded that file again.':
    '유실된 쓰기가 없습니다. {0:이} 종료하면서 데이터를 저장했고, 그 파일을 다시 불러왔습니다.',
  'The writes since the AOF was last written are lost: {0} had no AOF open when it shut down, but then loaded an older one.':
    'AOF를 마지막으로 기록한 뒤의 쓰기가 유실됐습니다. {0:은} 종료할 때 열린 AOF가 없었는데, 시작하면서 예전 AOF를 불러왔습니다.',
  'The snapshot of that shutdown still has them: copy dump.rdb before {0} saves again.':
    '그 쓰기는 종료 때의 스냅샷에 아직 있습니다. {0:이} 다시 저장하기 전에 dump.rdb를 복사해 두세요.',
  'All writes since the snapshot that {0} loaded are lost.': '{0:이} 불러온 스냅샷 이후의 쓰기는 모두 유실됐습니다.',
  'All writes since the snapshot that {0} loaded are lost. It was {1} old.':
    '{0:이} 불러온 스냅샷 이후의 쓰기는 모두 유실됐습니다. {1} 전의 스냅샷이었습니다.',
  "Whatever {0} had and {1} did not is lost: it replaced its data with that server's.":
    '{0}에는 있고 {1}에는 없던 데이터는 유실됐습니다. 자기 데이터를 그 서버의 것으로 바꿨습니다.',
  'No write was lost: the same process of {0} ran before and after, and stayed the primary.':
    '유실된 쓰기가 없습니다. {0}의 같은 프로세스가 전후로 실행 중이었고, 계속 프라이머리였습니다.',
  '{0} rejected writes with NOREPLICAS from {1}. The logs show no end of that.':
    '{0:이} {1}부터 쓰기를 NOREPLICAS로 거부했습니다. 언제 끝났는지는 로그에 없습니다.',
  '{0} rejected writes with NOREPLICAS from {1} until {2}.': '{0:이} {1}부터 {2}까지 쓰기를 NOREPLICAS로 거부했습니다.',
  '{0} had marked {1} down.': '{0:은} {1:을} 다운으로 표시한 상태였습니다.',
  '{0} had not found the replicas again since its reset.': '{0:은} 리셋된 뒤 복제본을 다시 찾지 못했습니다.',
  '{0} had not found the other sentinels again since its reset.':
    '{0:은} 리셋된 뒤 다른 센티널을 다시 찾지 못했습니다.',
  '{0} got {1} of the {2} or more votes that it needed, since it knew at least {3} sentinels.':
    '{0:은} 센티널을 {3}개 이상 알고 있어 {2}표 이상이 필요했지만 {1}표를 얻었습니다.',
  'A sentinel does not log why it rules a replica out: that it is down, priority 0, no reply to INFO, or a link that was down for too long. SENTINEL REPLICAS shows these.':
    '센티널은 복제본을 제외한 이유를 기록하지 않습니다. 다운, 우선순위 0, INFO 무응답, 너무 오래 끊긴 연결이 이유일 수 있으며 SENTINEL REPLICAS로 확인할 수 있습니다.',
  '{0} did become a primary, but {1} made it a replica again before {2} had seen that.':
    '{0:은} 실제로 프라이머리가 됐지만, {2:이} 확인하기 전에 {1:이} 다시 복제본으로 만들었습니다.',
  '{0} saw it down, but fewer sentinels than the quorum agreed.':
    '{0:은} 다운으로 판단했지만, 동의한 센티널이 쿼럼보다 적었습니다.',
  '{0} had not synced since its start, which counts as too old.':
    '{0:은} 시작한 뒤 동기화한 적이 없으며, 이 경우도 너무 오래된 것으로 취급됩니다.',
  'These logs show no promotion after that. Later lines, or the logs of the replicas, would tell more.':
    '이 로그에는 그 뒤의 승격이 없습니다. 이후의 줄이나 복제본의 로그를 보면 더 알 수 있습니다.',
  'These logs show no promotion after that. If there are sentinels, their logs would tell why.':
    '이 로그에는 그 뒤의 승격이 없습니다. 센티널이 있다면 그 로그에서 이유를 알 수 있습니다.',
  '{0} at the earliest': '빨라도 {0}',
  '{0} at the latest': '늦어도 {0}',
  'Writes stopped by {0}. The logs show no end of that.':
    '늦어도 {0}에 쓰기가 중단됐습니다. 언제 끝났는지는 로그에 없습니다.',
  'Writes stopped at some time between {0} and {1}. The logs show no end of that.':
    '{0}~{1} 사이에 쓰기가 중단됐습니다. 언제 끝났는지는 로그에 없습니다.',
  'Writes failed from {0} to {1}.': '{0}부터 {1}까지 쓰기가 실패했습니다.',
  'Writes failed for {0}, from {1} to {2}.': '{1}부터 {2}까지, {0} 동안 쓰기가 실패했습니다.',
  'Detection took {0}, and the promotion followed {1} later.': '감지에 {0} 걸렸고, {1} 뒤에 승격이 이뤄졌습니다.',
  'Writes were paused from about {0} until the promotion at {1}.':
    '{0} 무렵부터 {1}의 승격까지 쓰기가 일시 중지됐습니다.',
  '{0} started without data, and then gave a full sync to a replica with another history. If that replica had data, it is gone.':
    '{0:은} 데이터 없이 시작한 뒤, 복제 이력이 다른 복제본에 전체 동기화를 했습니다. 그 복제본에 데이터가 있었다면 사라졌습니다.',
  'It does not reproduce the logs with seeds 1 to {0}: the logs show the loss of all data, and the run shows no such loss.':
    '시드 1~{0}에서 로그를 재현하지 못합니다. 로그에서는 모든 데이터가 유실되지만 실행에는 그런 유실이 없습니다.',
  '{0} replaced the primary {1} by {2}.': '늦어도 {2}에 {0:이} 프라이머리 {1:을} 대신했습니다.',
  '{0} Writes likely failed from then on.': '{0} 그때부터 쓰기가 실패한 것으로 보입니다.',
  '{0} Writes likely failed for {1}.': '{0} {1} 동안 쓰기가 실패한 것으로 보입니다.',
  '{0} Writes failed for {1}.': '{0} {1} 동안 쓰기가 실패했습니다.',
  'Warning: several servers wrote the lines of {0}, and cannot be told apart. Export the lines with the name of their pod or host, or in a file for each server.':
    '경고: {0}의 줄은 여러 서버가 쓴 것이며 서로 구별할 수 없습니다. 파드나 호스트 이름과 함께 내보내거나, 서버마다 다른 파일로 내보내세요.',
  'The clock was set back at {0}:{1}. The later times of that server are only estimated.':
    '{0}:{1}에서 시계가 뒤로 갔습니다. 그 서버의 이후 시각은 추정치입니다.',
  'In {0}, the numbers count entries instead of lines.': '{0}의 번호는 줄이 아니라 항목을 센 것입니다.',
  'a kill in place of the fatal error, which cannot be simulated': '시뮬레이션할 수 없는 치명적 오류 대신 강제 종료',
  'a pause in place of the script, which cannot be simulated': '시뮬레이션할 수 없는 스크립트 대신 일시 정지',
  'the error "{0}"': '"{0}" 오류',
  'a primary that restarts as a replica': '복제본으로 재시작하는 프라이머리',
  'a start that fails': '시작 실패',
  'The lines of the data nodes cannot be told apart, and were not used.':
    '데이터 노드의 줄은 서로 구별할 수 없어 사용하지 않았습니다.',
  '{0} logged a warning that Faultline does not know.': '{0:이} Faultline이 모르는 경고를 기록했습니다.',
  'A server received {0} at {1} UTC. Its local time is unknown, and no shutdown is logged at that moment.':
    '서버가 UTC {1}에 {0:을} 받았습니다. 현지 시각은 알 수 없고, 그때의 종료 기록도 없습니다.',
  'This line has over {0} characters, and was skipped.': '{0}자를 넘는 줄이라 건너뛰었습니다.',
  '{0} at {1}': '{1}에 {0}',
  '{0} by {1}': '늦어도 {1}에 {0}',
  '{0}, and {1} replaced it.': '{0}. {1:이} 그 자리를 대신했습니다.',
  'This line reports an error or a signal that belongs to no event.':
    '어느 이벤트에도 속하지 않는 오류나 시그널을 알리는 줄입니다.',
  '{0} started.': '{0:이} 시작됐습니다.',
  '{0} hours': '{0}시간',
  '{0} saved a newer snapshot as it shut down. Find that file before it saves again: check dir, dbfilename and its volume.':
    '{0:은} 종료하면서 더 새로운 스냅샷을 저장했습니다. 다시 저장하기 전에 그 파일을 찾으세요. dir, dbfilename, 볼륨을 확인하세요.',
  '({0} times)': '({0}회)',
  Meaning: '의미',
  'Usual causes': '흔한 원인',
  'Next step': '다음 조치',
  '{0} more {0|message is|messages are} explained by --verbose.':
    '나머지 메시지 {0}개의 설명은 --verbose로 볼 수 있습니다.',
  'No write from before its shutdown was lost.': '종료 전의 쓰기는 유실되지 않았습니다.',
  'No incident found in these lines.': '이 로그에서는 장애를 찾지 못했습니다.',
  'These lines have no times. Give them as the server wrote them, to learn what happened.':
    '이 줄들에는 시각이 없습니다. 무슨 일이 있었는지 알려면 서버가 기록한 그대로 입력하세요.',
  'A short stall leaves no line, and a restart without data files looks like a first start.':
    '짧은 멈춤은 로그에 남지 않고, 데이터 파일 없는 재시작은 첫 시작과 똑같아 보입니다.',
  '{0} could not start: {1}.': '{0:이} 시작하지 못했습니다: {1}.',
  '{0} started with existing data files.': '{0:이} 기존 데이터 파일로 시작했습니다.',
  '{0} started with existing data, and could not serve while it loaded that for {1}.':
    '{0:이} 기존 데이터로 시작했고, 이를 불러오는 {1} 동안 요청을 처리하지 못했습니다.',
  '{0} cut off the end of its AOF, which it could not read.': '{0:이} 읽을 수 없는 AOF의 끝부분을 잘라 냈습니다.',
  'another server': '다른 서버',
  '{0} was refused a partial resync, and began a full sync.':
    '{0:이} 부분 재동기화를 거부당해 전체 동기화를 시작했습니다.',
  '{0} refused {1} a partial resync, because their histories differ.':
    '복제 이력이 서로 달라 {0:이} {1}의 부분 재동기화를 거부했습니다.',
  '{0} made the primary {1} a replica of itself.': '{0:이} 프라이머리 {1:을} 자기 자신의 복제본으로 만들었습니다.',
  '{0} voted for {1} in a failover election.': '{0:이} 페일오버 선거에서 {1}에 투표했습니다.',
  'A full sync of {0}': '{0} 크기의 전체 동기화',
  'A full sync': '전체 동기화',
  '{0} to {1} broke after {2} of transfer.': '{1}의 {0:이} 전송 {2} 만에 끊겼습니다.',
  'At most {0} bytes of writes are lost, and possibly none: {1} was that far ahead of {2}, but offsets also count other traffic.':
    '유실된 쓰기는 최대 {0}바이트이며, 전혀 없을 수도 있습니다. {1:이} {2}보다 그만큼 앞서 있었지만, 오프셋에는 다른 트래픽도 포함됩니다.',
  'If {0} had writes that it had not yet sent to {1}, they are lost.':
    '{0:이} {1}에 아직 보내지 못한 쓰기가 있었다면 그 쓰기는 유실됐습니다.',
  'If clients wrote to {0} from {1} to {2}, those writes are lost: it was a second primary.':
    '클라이언트가 {1}부터 {2}까지 {0}에 썼다면 그 쓰기는 유실됐습니다. 그동안 두 번째 프라이머리였습니다.',
  '{0} may never have reached {1}, as with a wrong address or a missing auth-pass.':
    '{0:은} {1}에 한 번도 접근하지 못했을 수 있습니다. 주소가 틀렸거나 auth-pass가 없을 때 이렇게 됩니다.',
  "{0}'s primary": '{0}의 프라이머리',
  'CLUSTER NODES or the log of {0} would show whether it was a primary with slots.':
    '{0:이} 슬롯을 가진 프라이머리였는지는 CLUSTER NODES나 그 노드의 로그로 알 수 있습니다.',
  'The primary': '프라이머리',
  'The primary {0}': '프라이머리 {0}',
  '{0} was made a replica': '{0:이} 복제본으로 바뀌었습니다',
  '{0} became unreachable': '{0}에 접근할 수 없게 됐습니다',
  '{0} was made a replica of itself': '{0:이} 자기 자신의 복제본으로 바뀌었습니다',
  '{0} began to shut down': '{0:이} 종료를 시작했습니다',
  '{0} had a fatal error': '{0}에 치명적 오류가 났습니다',
  '{0} went down': '{0:이} 다운됐습니다',
  '{0} could not save its data': '{0:이} 데이터를 저장하지 못했습니다',
  '{0} was blocked by a script': '스크립트가 {0:을} 막았습니다',
  '{0}, and {1} likely replaced it.': '{0}. {1:이} 이를 대체했을 가능성이 높습니다.',
  '{0} likely replaced the primary {1} by {2}.': '늦어도 {2}에 {0:이} 프라이머리 {1:을} 대체했을 가능성이 높습니다.',
  '{0} Writes stopped, and the logs show no end of that.': '{0} 쓰기가 중단됐고, 로그에는 재개된 기록이 없습니다.',
  'its primary {0}': '프라이머리 {0}',
  'a primary that replicates from itself': '자기 자신을 복제하는 프라이머리',
  '{0} changed its role without announcing it.': '{0}의 역할이 별도의 기록 없이 바뀌었습니다.',
  'What these messages mean': '메시지의 의미',
  'As above.': '위와 같습니다.',
  '{0} had {1} of the {2} votes that it needed in its first election.':
    '{0:은} 첫 선거에서 필요한 {2}표 중 {1}표를 얻었습니다.',
  'The logs cannot tell a slow command or a paused process from a network partition. SLOWLOG GET, its system log and network metrics can.':
    '느린 명령이나 프로세스 일시 정지와 네트워크 단절은 로그로 구별할 수 없습니다. SLOWLOG GET, 시스템 로그, 네트워크 지표로 구별할 수 있습니다.',
  'min-replicas-to-write was 0, since the new primary had no replica by then':
    'min-replicas-to-write가 0이었음(그때까지 새 프라이머리에 복제본이 없었음)',
  'Set min-replicas-to-write 1, so that a primary without replicas rejects writes, and have clients ask for the primary again after a timeout. Run two replicas or more for that, or a promoted one rejects writes too.':
    '복제본이 없는 프라이머리가 쓰기를 거부하도록 min-replicas-to-write 1을 설정하고, 클라이언트가 타임아웃 후 프라이머리를 다시 조회하게 하세요. 이때 복제본은 두 개 이상 두세요. 그러지 않으면 승격된 복제본도 쓰기를 거부합니다.',
  'All data that {0} had is lost: it loaded none when it started, and full syncs then emptied {1}.':
    '{0}에 있던 데이터가 모두 유실됐습니다. 시작할 때 아무것도 불러오지 않았고, 이어진 전체 동기화가 {1:을} 비웠습니다.',
  '{0} likely could not start: its last line is a warning that Faultline does not know.':
    '{0:은} 시작하지 못한 것으로 보입니다. 마지막 줄이 Faultline이 모르는 경고입니다.',
  '{0} could not reach the primary.': '{0:이} 프라이머리에 연결하지 못했습니다.',
  '{0} could not reach {1}': '{0:이} {1}에 연결하지 못했습니다',
  'The primary {0} was considered down. {1}': '프라이머리 {0:이} 다운으로 판단되었습니다. {1}',
  'it was itself a replica, whose own link was down': '자신도 링크가 끊긴 복제본이라고',
  'it was loading data': '데이터를 읽어 들이는 중이라고',
  'a script blocked it': '스크립트에 막혀 있다고',
  'it could not save its data': '데이터를 저장할 수 없다고',
  'it required another password': '다른 비밀번호가 필요하다고',
  'it had reached maxclients': 'maxclients에 도달했다고',
  '{0} ran, and told {1} that {2}.': '{0:은} 실행 중이었고, {1}에 {2} 응답했습니다.',
  '{0} returned with less data than {1} had, by {2} bytes of replication, and a full sync overwrote that copy.':
    '{0:은} {1}보다 복제 스트림 기준 {2}바이트 적은 데이터로 돌아왔고, 전체 동기화가 그 사본을 덮어썼습니다.',
  '{0} returned with another history, and {1} replaced its data with that. Any write that only {2} still had is lost.':
    '{0:은} 다른 이력으로 돌아왔고, {1:은} 자기 데이터를 그것으로 교체했습니다. {2}에만 남아 있던 쓰기는 유실되었습니다.',
  "It returned with older data, and overwrote a replica's copy.":
    '더 오래된 데이터로 돌아와 복제본의 사본을 덮어썼습니다.',
  'The primary changed {0} times in {1}, last to {2}.': '프라이머리가 {1} 동안 {0}번 바뀌었고, 마지막은 {2}입니다.',
  '{0} considered {1} down for at least {2}': '{0:이} 최소 {2} 동안 {1:을} 다운으로 판단했습니다',
  '{0} considered {1} down': '{0:이} {1:을} 다운으로 판단했습니다',
  '{0}. These logs do not show whether writes failed.': '{0}. 쓰기가 실패했는지는 이 로그로 알 수 없습니다.',
};
