/** `explain` in Korean, by the English of each sentence. */

export const logsKorean: Readonly<Record<string, string>> = {
  "--{0}: '{1}' is not a time; write it as the logs do, without a zone: 10:08, 10:08:30 or 2026-12-23T10:08":
    "--{0}: '{1}'{:은} 시각이 아닙니다. 로그처럼 시간대 없이 쓰세요: 10:08, 10:08:30, 2026-12-23T10:08",
  'explain: specify log files or folders, or - for standard input':
    'explain: 로그 파일이나 폴더를 지정하세요. 표준 입력은 - 입니다',
  '--why: requires --scenario FILE': '--why: --scenario FILE이 필요합니다',
  '--scenario: the name of the file must end in .json': '--scenario: 파일 이름은 .json으로 끝나야 합니다',
  '{0}: {1} is one of the logs; choose another name': '{0}: {1:은} 입력 로그입니다. 다른 이름을 고르세요',
  'To test what would have helped: {0}': '무엇이 도움이 됐을지 시험하려면: {0}',
  '{0} more {0|incident|incidents}: use --since and --until, or --verbose for all.':
    '장애가 {0}건 더 있습니다. --since와 --until을 쓰거나, 모두 보려면 --verbose를 쓰세요.',
  '{0} more {0|event|events}: use --since and --until, or --verbose for all.':
    '이벤트가 {0}개 더 있습니다. --since와 --until을 쓰거나, 모두 보려면 --verbose를 쓰세요.',
  '{0}: more than {1} files; name fewer': '{0}: 파일이 {1}개를 넘습니다. 더 적게 지정하세요',
  'standard input is a terminal; pipe the logs into the command, as in: docker compose logs | {0} explain -':
    '표준 입력이 터미널입니다. 로그를 파이프로 넘기세요. 예: docker compose logs | {0} explain -',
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
  'Print all incidents and the whole timeline': '모든 장애와 전체 타임라인 출력',
  'Print no timeline and no progress': '타임라인과 진행 상황을 출력하지 않음',
  'Explain an outage from its logs': '로그로 장애 설명하기',
  'Look at ten minutes': '10분 동안만 보기',
  'Find the settings that would have helped': '도움이 됐을 설정 찾기',
  'Exit status: 0 the logs were read; 1 the scenario does not reproduce them; 2 invalid usage or unreadable input.':
    '종료 상태: 0 로그를 읽음, 1 시나리오가 로그를 재현하지 못함, 2 잘못된 사용법이나 읽을 수 없는 입력.',
  'Understand an outage:': '장애 이해하기:',
  'The disk of {0} was too slow for its AOF, which blocked it.':
    '{0}의 디스크가 AOF를 감당하지 못해 서버가 멈췄습니다.',
  'nothing else failed at the same time': '같은 때에 다른 장애가 없었음',
  'Give {0} a faster disk, or set no-appendfsync-on-rewrite if a rewrite was running.':
    '{0}에 더 빠른 디스크를 쓰거나, 재작성 중이었다면 no-appendfsync-on-rewrite를 켜세요.',
  '{0} was told to shut down at {1}.': '{0:이} {1}에 종료 명령을 받았습니다.',
  '{0} received {1} at {2}.': '{0:이} {2}에 {1:을} 받았습니다.',
  '{0} logged a fatal error at {1}: {2}.': '{0:이} {1}에 치명적 오류를 기록했습니다: {2}.',
  'A script had blocked {0} for {1} ms at {2}.': '{2}에 스크립트가 {0:을} {1} ms째 막고 있었습니다.',
  'Split the script into shorter ones.': '스크립트를 더 짧게 나누세요.',
  '{0} could not save its data at {1}: {2}.': '{0:이} {1}에 데이터를 저장하지 못했습니다: {2}.',
  'Check the free disk space, permissions and memory of {0}.': '{0}의 디스크 여유 공간, 권한, 메모리를 확인하세요.',
  '{0} restarted at {1}, and had logged no shutdown.': '{0:이} 종료 기록 없이 {1}에 다시 시작했습니다.',
  'The logs cannot tell a kill from a loss of power; the kernel log of its machine can.':
    '로그로는 강제 종료와 정전을 구단절 수 없습니다. 그 서버의 커널 로그로는 알 수 있습니다.',
  '{0} was killed, as by SIGKILL or the OOM killer: its port refused connections, and it logged no shutdown before its start at {1}.':
    '{0:이} SIGKILL이나 OOM killer 등으로 강제 종료됐습니다. 포트가 연결을 거부했고, {1}에 시작하기 전에 종료 기록이 없습니다.',
  'its log is complete': '그 로그가 온전함',
  'The process of {0} exited: its port refused connections.':
    '{0}의 프로세스가 끝났습니다. 포트가 연결을 거부했습니다.',
  'no firewall or proxy refused them': '방화벽이나 프록시가 거부한 것이 아님',
  'Its log has no shutdown; the kernel log of its machine would show an OOM kill.':
    '로그에 종료 기록이 없습니다. OOM 종료라면 그 서버의 커널 로그에 나옵니다.',
  'The log of {0} before that time would tell a shutdown from a crash.':
    '그 이전의 {0} 로그가 있으면 정상 종료와 크래시를 구단절 수 있습니다.',
  '{0} had restarted by {1}.': '{0:이} {1} 이전에 재시작했습니다.',
  '{0} started at {1}.': '{0:이} {1}에 시작했습니다.',
  'A client sent {0} to {1} at {2}.': '클라이언트가 {2}에 {1}에 {0:을} 보냈습니다.',
  'A client that is not a sentinel sent REPLICAOF to {0} at {1}.':
    '센티널이 아닌 클라이언트가 {1}에 {0}에 REPLICAOF를 보냈습니다.',
  'The network failed: {0} kept running while others could not reach it.':
    '네트워크 장애입니다. 다른 노드가 닿지 못하는 동안에도 {0:은} 실행 중이었습니다.',
  'it did not reject their password': '비밀번호를 거부한 것이 아님',
  'The network failed: {0} and {1} were both running, and lost each other at the same time.':
    '네트워크 장애입니다. {0:과} {1} 모두 실행 중이었는데 동시에 서로 연결이 끊겼습니다.',
  '{0} was cut off by the same fault': '{0}도 같은 장애로 단절됨',
  'These logs do not show why {0} was replaced. The logs of its successor, the sentinels or other cluster nodes would tell more.':
    '이 로그로는 {0:이} 교체된 이유를 알 수 없습니다. 후임 노드, 센티널 또는 다른 클러스터 노드의 로그가 있으면 더 알 수 있습니다.',
  '{0} did not restart.': '{0:은} 재시작하지 않았습니다.',
  'The logs cannot tell a pause of its process from a network partition; the system log and network metrics of its machine can.':
    '로그로는 프로세스의 일시 정지와 네트워크 단절을 구단절 수 없습니다. 그 서버의 시스템 로그와 네트워크 지표로는 알 수 있습니다.',
  'The logs cannot tell a crash from a pause or a partition. The log of {0} would narrow that down.':
    '로그로는 크래시, 일시 정지, 단절을 구단절 수 없습니다. {0}의 로그가 있으면 좁힐 수 있습니다.',
  'The logs cannot tell a crash from a pause or a partition. More of the log of {0}, and the system log of its machine, would narrow that down.':
    '로그로는 크래시, 일시 정지, 단절을 구단절 수 없습니다. {0}의 로그가 더 있고 그 서버의 시스템 로그가 있으면 좁힐 수 있습니다.',
  'What happened': '일어난 일',
  Cause: '원인',
  Writes: '쓰기',
  Failover: '페일오버',
  Lost: '유실',
  'What to change': '바꿀 것',
  'Where the time went': '시간 내역',
  '{0}: failover from {1} to {2}': '{0}: {1}에서 {2:으로} 페일오버',
  '{0}: primary {1}': '{0}: 프라이머리 {1}',
  '{0}: outage of {1}': '{0}: {1}의 중단',
  '{0}: replica {1}': '{0}: 복제본 {1}',
  '{0}: disk of {1}': '{0}: {1}의 디스크',
  '{0}: cluster node {1}': '{0}: 클러스터 노드 {1}',
  '{0}: sentinel {1}': '{0}: 센티널 {1}',
  'inferred if {0}': '추론, 가정: {0}',
  untested: '시험하지 않음',
  'not in the logs': '로그에 없음',
  'Read {0} {0|line|lines} of {1} {1|server|servers}; {2} of them not understood. Of other text, {3} {3|setting was|settings were} used and {4} {4|line|lines} ignored.':
    '서버 {1}대의 로그 {0}줄을 읽었고, 그중 {2}줄은 이해하지 못했습니다. 그 밖의 텍스트에서는 설정 {3}개를 쓰고 {4}줄을 무시했습니다.',
  'No incident found. A stall that no timeout noticed leaves no line.':
    '장애를 찾지 못했습니다. 어떤 타임아웃에도 걸리지 않은 멈춤은 로그에 남지 않습니다.',
  '{0} ({1} times, until {2})': '{0} ({2}까지 {1}번)',
  'a client that stays with the old primary': '이전 프라이머리에 계속 붙어 있는 클라이언트',
  '{0}: not a text file or a gzip of one; unpack archives first':
    '{0}: 텍스트 파일도, 그것의 gzip도 아닙니다. 아카이브는 먼저 푸세요',
  'The times of {0} were {1} ahead of the others, and are corrected.':
    '{0}의 시각이 다른 서버보다 {1} 빨라서 보정했습니다.',
  'The times of {0} were {1} behind the others, and are corrected.':
    '{0}의 시각이 다른 서버보다 {1} 느려서 보정했습니다.',
  'The times of {0} could not be compared with the others, and are assumed to agree.':
    '{0}의 시각을 다른 서버와 비교하지 못해, 시계가 같다고 가정했습니다.',
  '{0} is assumed to be {1}, the only primary in these logs.':
    '{0:을} 이 로그의 유일한 프라이머리인 {1:으로} 가정했습니다.',
  '{0} {0|line|lines} of more than {1} characters {0|was|were} skipped, first {2}:{3}.':
    '{1}자를 넘는 줄 {0}개를 건너뛰었습니다. 첫 줄은 {2}:{3}입니다.',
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
  'At most {0} bytes of writes, which {1} had and {2} did not.': '{1}에는 있고 {2}에는 없던 쓰기, 최대 {0}바이트.',
  'no third server accepted writes': '제3의 서버는 쓰기를 받지 않았음',
  'Set min-replicas-to-write 1, so that a primary without replicas rejects writes, and have clients ask for the primary again after a timeout.':
    '복제본이 없는 프라이머리가 쓰기를 거부하도록 min-replicas-to-write 1을 설정하고, 클라이언트가 타임아웃 뒤에 프라이머리를 다시 묻게 하세요.',
  '{0} replied again from {1}, and was still a primary until {2}.':
    '{0:이} {1}부터 다시 응답했고, {2}까지 프라이머리로 남아 있었습니다.',
  'Nothing: {0} had all that {1} had.': '없음: {1}에 있던 것은 모두 {0}에도 있었습니다.',
  'Cannot be known: no line tells how much {0} had acknowledged that {1} had not received.':
    '알 수 없음: {0:이} OK로 응답했지만 {1:이} 받지 못한 양은 어느 줄에도 없습니다.',
  'Nothing from before its shutdown: its replicas were in sync.':
    '종료 이전의 것은 없음: 복제본들이 동기화돼 있었습니다.',
  '{0} was one of them': '{0:이} 그중 하나였음',
  '{0} was a primary again from {1} to {2}, and then discarded its data with any writes from that time.':
    '{0:이} {1}부터 {2}까지 다시 프라이머리였고, 그동안의 쓰기와 함께 데이터를 폐기했습니다.',
  'Everything that {0} had: it loaded no data when it started.': '{0}에 있던 전부: 시작할 때 데이터를 읽지 않았습니다.',
  'it had data before, and no other copy is left': '전에는 데이터가 있었고 다른 사본이 없음',
  'Keep an AOF on a volume, or do not restart a primary before a replica has replaced it.':
    '볼륨에 AOF를 두거나, 복제본이 대체하기 전에는 프라이머리를 재시작하지 마세요.',
  'Nothing: {0} shut down in order, and loaded its data again.': '없음: {0:이} 정상 종료했고 데이터를 다시 읽었습니다.',
  'it loaded the files that it had written': '자기가 쓴 파일을 읽었음',
  'All writes since the snapshot that {0} loaded. Their total size cannot be known: it includes whatever no replica received.':
    '{0:이} 읽은 스냅샷 이후의 모든 쓰기. 복제본이 받지 못한 것도 있을 수 있어 전체 크기는 알 수 없습니다.',
  'there were any': '그런 쓰기가 있었음',
  'All writes since the snapshot that {0} loaded, which was {1} old. Their total size cannot be known: it includes whatever no replica received.':
    '{0:이} 읽은 {1} 전 스냅샷 이후의 모든 쓰기. 복제본이 받지 못한 것도 있을 수 있어 전체 크기는 알 수 없습니다.',
  'Set appendonly yes, first with CONFIG SET and then in the file.':
    'appendonly yes를 먼저 CONFIG SET으로, 그다음 파일에 설정하세요.',
  'Cannot be known: no line tells whether what {0} loaded had all that it had acknowledged.':
    '알 수 없음: {0:이} 읽은 데이터에 OK로 응답한 것이 모두 있었는지는 어느 줄에도 없습니다.',
  'Everything: {0} discarded its data to copy {1}, which had no keys.':
    '전부: {0:이} 자기 데이터를 폐기하고 키가 없는 {1:을} 복제했습니다.',
  'Nothing: {0} was neither restarted nor replaced.': '없음: {0:은} 재시작되지도 대체되지도 않았습니다.',
  'these logs are complete': '이 로그들이 온전함',
  'Cannot be known: the logs do not show with what data {0} continued.':
    '알 수 없음: {0:이} 어떤 데이터로 계속했는지 로그에 없습니다.',
  'Do not send SENTINEL RESET routinely: a sentinel finds the others and the replicas again only through a working primary.':
    'SENTINEL RESET을 주기적으로 보내지 마세요. 센티널은 동작하는 프라이머리를 통해서만 다른 센티널과 복제본을 다시 찾습니다.',
  '{0} was not elected: it got {1} of the {2} or more votes that it needed, since it knew at least {3} sentinels.':
    '{0:이} 선출되지 못했습니다. 센티널을 {3}개 이상 알고 있어 {2}표 이상이 필요했는데 {1}표를 얻었습니다.',
  '{0} did not get the votes of a majority of the sentinels that it knew.':
    '{0:이} 자기가 아는 센티널의 과반 표를 얻지 못했습니다.',
  'It had marked {0} of them down: {1}.': '그중 {0}개를 다운으로 표시해 두었습니다: {1}.',
  'Keep a majority of the sentinels reachable. If some are gone for good, send SENTINEL RESET to each of the others, 30 s apart.':
    '센티널의 과반이 연결돼 있게 하세요. 영구히 없어진 것이 있다면 나머지에 30초 간격으로 SENTINEL RESET을 보내세요.',
  '{0} were candidates in the same epoch.': '{0:이} 같은 에포크의 후보였습니다.',
  '{0} found no replica that it could promote.': '{0:이} 승격할 복제본을 찾지 못했습니다.',
  'It had been reset at {0}, and had not found the replicas again.':
    '{0}에 리셋된 뒤 복제본을 다시 찾지 못한 상태였습니다.',
  'It had marked {0} down.': '{0:을} 다운으로 표시해 두었습니다.',
  'A sentinel does not log why it rules a replica out: priority 0, no reply to INFO, or a link that was down for too long. SENTINEL REPLICAS shows these.':
    '센티널은 복제본을 제외한 이유(우선순위 0, INFO 무응답, 너무 오래 끊긴 연결)를 기록하지 않습니다. SENTINEL REPLICAS로 확인할 수 있습니다.',
  'replica-priority is 0 in {0}, which rules a replica out.': '{0}의 replica-priority가 0이라 그 복제본은 제외됩니다.',
  '{0} gave up at {1}: the replica that it had chosen did not become a primary within failover-timeout.':
    '{0:이} {1}에 포기했습니다. 고른 복제본이 failover-timeout 안에 프라이머리가 되지 않았습니다.',
  'Check that the sentinels may run REPLICAOF, CONFIG REWRITE and CLIENT KILL on the replicas: passwords, ACLs and rename-command.':
    '센티널이 복제본에서 REPLICAOF, CONFIG REWRITE, CLIENT KILL을 실행할 수 있는지 비밀번호, ACL, rename-command를 확인하세요.',
  '{0} entered TILT mode, in which a sentinel decides nothing for 30 s.':
    '{0:이} TILT 모드에 들어갔습니다. 이 모드의 센티널은 30초 동안 아무것도 결정하지 않습니다.',
  'A slow lookup of {0} had blocked {1}.': '{0}의 느린 이름 조회가 {1:을} 막았습니다.',
  'Monitor IP addresses, or names that resolve while their server is down.':
    'IP 주소나, 서버가 다운돼도 해석되는 이름을 감시하세요.',
  '{0} was reset {1} times, and each reset starts down-after-milliseconds again.':
    '{0:이} {1}번 리셋됐고, 리셋마다 down-after-milliseconds가 새로 시작됩니다.',
  '{0} saw it down {1} before the first ODOWN, at {2}.': '{0:은} {2}의 첫 ODOWN보다 {1} 먼저 다운으로 봤습니다.',
  '{0} marked it down only at {1}.': '{0:은} {1}에야 다운으로 표시했습니다.',
  '{0} saw it down, but too few sentinels agreed.': '{0:은} 다운으로 봤지만 동의한 센티널이 부족했습니다.',
  '{0} saw it down, but fewer sentinels than the quorum of {1} agreed.':
    '{0:은} 다운으로 봤지만 동의한 센티널이 쿼럼 {1}보다 적었습니다.',
  'It had been reset at {0}, and had not found the other sentinels again.':
    '{0}에 리셋된 뒤 다른 센티널을 다시 찾지 못한 상태였습니다.',
  'Keep as many sentinels reachable as the quorum needs, on separate machines.':
    '쿼럼에 필요한 만큼의 센티널이 서로 다른 서버에서 연결돼 있게 하세요.',
  '{0} would not try before {1} on its clock: a sentinel waits twice failover-timeout after an attempt or a vote.':
    '{0:은} 자기 시계로 {1} 전에는 시도하지 않습니다. 센티널은 시도하거나 투표한 뒤 failover-timeout의 두 배를 기다립니다.',
  '{0} did not stand for election: it logged that it had been disconnected for longer than cluster-replica-validity-factor allows.':
    '{0:은} 출마하지 않았습니다. cluster-replica-validity-factor가 허용하는 것보다 오래 끊겨 있었습니다.',
  'cluster-replica-validity-factor 0 would let such a replica take over, and lose for good every write that it lacks.':
    'cluster-replica-validity-factor를 0으로 하면 이 복제본이 승격될 수 있지만, 복제본에 없는 쓰기는 모두 영영 유실됩니다.',
  '{0} did not win its election of epoch {1}.': '{0:이} 에포크 {1}의 선거에서 이기지 못했습니다.',
  '{0} had {1} of the {2} votes that it needed at {3}.': '{0:이} {3}에 필요한 {2}표 중 {1}표를 얻은 상태였습니다.',
  '{0} denied its vote: {1}.': '{0:이} 투표를 거부했습니다: {1}.',
  'These logs show no election. The log of a replica of {0}, and the output of CLUSTER NODES to link it, would tell more.':
    '이 로그에는 선거가 없습니다. {0}의 복제본 로그와, 둘을 연결해 줄 CLUSTER NODES 출력이 있으면 더 알 수 있습니다.',
  'These logs show no election, although {0} had been in sync with {1}.':
    '{0:이} {1:과} 동기화돼 있었지만 이 로그에는 선거가 없습니다.',
  'cluster-replica-no-failover is on in {0}.': '{0}에 cluster-replica-no-failover가 켜져 있습니다.',
  'Detection waited for {0}, which is about {1}.': '감지는 {0:을} 기다렸고, 그 값은 약 {1}입니다.',
  'all nodes have that value': '모든 노드의 값이 같음',
  'Lower {0} for a faster failover, at the risk of needless ones.':
    '페일오버를 빠르게 하려면 {0:을} 낮추세요. 불필요한 페일오버가 생길 수 있습니다.',
  'These logs show none. If there are sentinels, their logs would tell why.':
    '이 로그에는 없습니다. 센티널이 있다면 그 로그에 이유가 있을 것입니다.',
  'The logs end at {0}, before its result.': '결과가 나오기 전인 {0}에 로그가 끝납니다.',
  'These logs show none, and do not tell why.': '이 로그에는 없고, 이유도 나오지 않습니다.',
  'These logs show none before {0} was back at {1}.': '{0:이} {1}에 복귀하기 전까지 이 로그에는 없습니다.',
  'There was none: {0} was back before it was marked down.': '없었습니다. {0:이} 다운으로 표시되기 전에 복귀했습니다.',
  '{0} found the cluster down. In that state, requests get CLUSTERDOWN.':
    '{0:이} 클러스터를 다운으로 판단했습니다. 이 상태에서는 요청에 CLUSTERDOWN으로 응답합니다.',
  'Impossible on {0} from {1}. The logs show no end of that.':
    '{0}에서 {1}부터 불가능했습니다. 그 끝은 로그에 없습니다.',
  'Impossible on {0} from {1} until {2}.': '{0}에서 {1}부터 {2}까지 불가능했습니다.',
  '{0} could not reach a majority of the primaries, which a failover needs too.':
    '{0:이} 프라이머리의 과반에 닿지 못했습니다. 과반은 페일오버에도 필요합니다.',
  'every slot had an owner': '모든 슬롯에 소유자가 있었음',
  '{0} could not save its configuration file, first at {1}.':
    '{0:이} 설정 파일을 저장하지 못했습니다. 처음은 {1}입니다.',
  'Make the file and its directory writable, or {0} forgets the primary when it restarts.':
    '파일과 그 디렉터리를 쓰기 가능하게 하세요. 그러지 않으면 {0:이} 재시작할 때 프라이머리를 잊습니다.',
  '{0} entered TILT mode {1} {1|time|times}, first at {2}. It decides nothing for 30 s each time.':
    '{0:이} TILT 모드에 {1}번 들어갔고, 처음은 {2}입니다. 그때마다 30초 동안 아무것도 결정하지 않습니다.',
  'Its process stalled for over 2 s, or its clock jumped. The system log of its machine can tell which.':
    '프로세스가 2초 넘게 멈췄거나 시계가 튀었습니다. 어느 쪽인지는 그 서버의 시스템 로그로 알 수 있습니다.',
  'An fsync of the AOF took over 2 s on {0}, first at {1}. That can block all its clients.':
    '{0}에서 AOF의 fsync가 2초 넘게 걸렸고, 처음은 {1}입니다. 모든 클라이언트가 멈출 수 있습니다.',
  '{0} or earlier': '{0} 또는 그 이전',
  '{0} or later': '{0} 또는 그 이후',
  'at least {0}': '최소 {0}',
  'at most {0}': '최대 {0}',
  '{0} to {1}': '{0}~{1}',
  'it began within those limits': '그 범위 안에서 시작됐음',
  'stop-writes-on-bgsave-error is on': 'stop-writes-on-bgsave-error가 켜져 있음',
  'it served until its connections closed': '연결이 닫힐 때까지 서비스했음',
  'it served until then': '그때까지 서비스했음',
  'clients could not reach it either': '클라이언트도 닿지 못했음',
  'Impossible since {0}. The logs show no end of that.': '{0}부터 불가능했습니다. 그 끝은 로그에 없습니다.',
  'Impossible from {0} until {1}.': '{0}부터 {1}까지 불가능했습니다.',
  'Impossible from {0} until {1}, for {2}.': '{0}부터 {1}까지, {2} 동안 불가능했습니다.',
  'The configuration file with {0} would tell when it began.':
    '{0:이} 든 설정 파일이 있으면 시작 시각을 알 수 있습니다.',
  '{0} marked the primary {1} down, first at {2}.': '{0:이} 프라이머리 {1:을} 다운으로 표시했고, 처음은 {2}입니다.',
  'The cluster marked the primary {0} as failed at {1}.': '클러스터가 {1}에 프라이머리 {0:을} 장애로 판정했습니다.',
  'The cluster marked {0} as failed at {1}.': '클러스터가 {1}에 {0:을} 장애로 판정했습니다.',
  '{0} could not reach the primary {1}, first at {2}.': '{0:이} 프라이머리 {1}에 닿지 못했고, 처음은 {2}입니다.',
  'The primary {0} restarted.': '프라이머리 {0:이} 재시작했습니다.',
  'The primary {0} began to stop.': '프라이머리 {0:이} 종료를 시작했습니다.',
  'The primary {0} logged an error that can block writes.':
    '프라이머리 {0:이} 쓰기를 막을 수 있는 오류를 기록했습니다.',
  '{0} was promoted at {1}.': '{0:이} {1}에 승격됐습니다.',
  'By {0}, {1} recognised {2} as the new primary.': '{1:은} 늦어도 {0}에 {2:을} 새 프라이머리로 받아들였습니다.',
  '{0} became a replica of {1} at {2}.': '{0:이} {2}에 {1}의 복제본이 됐습니다.',
  '{0} became a replica of {1} at {2}, and discarded its data in a full sync.':
    '{0:이} {2}에 {1}의 복제본이 됐고, 전체 동기화에서 데이터를 폐기했습니다.',
  'Only replicas missed {0}. These logs do not tell whether clients did.':
    '복제본만 {0}에 닿지 못했습니다. 클라이언트도 그랬는지는 이 로그에 없습니다.',
  '{0} may never have reached {1}, as with a wrong address or a missing auth-pass. These logs do not tell whether clients did.':
    '주소가 틀렸거나 auth-pass가 없을 때처럼 {0:이} {1}에 한 번도 닿지 못했을 수 있습니다. 클라이언트가 닿았는지는 이 로그에 없습니다.',
  'That depends on where the clients were: {0} marked {1} down, but the log of {2} does not.':
    '클라이언트의 위치에 따라 다릅니다. {0:은} {1:을} 다운으로 표시했지만 {2}의 로그에는 그런 기록이 없습니다.',
  '{0} considered the whole cluster down from {1}.': '{0:이} {1}부터 클러스터 전체를 다운으로 판단했습니다.',
  '{0} considered the whole cluster down from {1} until {2}.':
    '{0:이} {1}부터 {2}까지 클러스터 전체를 다운으로 판단했습니다.',
  'The logs do not show whether {0} was a primary with slots. CLUSTER NODES or its own log would.':
    '{0:이} 슬롯을 가진 프라이머리였는지 로그에 없습니다. CLUSTER NODES나 그 노드의 로그로 알 수 있습니다.',
  'The logs do not show whether {0} stopped accepting writes, or when.':
    '그 전에 {0:이} 쓰기를 받지 못했는지, 언제부터였는지는 로그로 알 수 없습니다.',
  '{0} tried to replace the primary {1} at {2}.': '{0:이} {2}에 프라이머리 {1:을} 대체하려 했습니다.',
  'The logs end at {0}, too soon to show the consequences.': '로그가 {0}에 끝나 그 결과는 알 수 없습니다.',
  '{0} dropped {1} {2} {2|time|times} for exceeding client-output-buffer-limit replica, first with {3} in the buffer.':
    '{0:이} client-output-buffer-limit replica 초과로 {1:을} {2}번 끊었고, 처음에는 버퍼가 {3}였습니다.',
  'Raise client-output-buffer-limit replica, or find out why {0} reads slowly.':
    'client-output-buffer-limit replica를 높이거나 {0:이} 느리게 읽는 이유를 찾으세요.',
  'Writes filled the buffer at {0} while the snapshot was made and sent.':
    '스냅샷을 만들고 보내는 동안 쓰기가 버퍼를 {0} 속도로 채웠습니다.',
  'the buffer was empty when the snapshot began': '스냅샷을 시작할 때 버퍼가 비어 있었음',
  'Raise both limits of client-output-buffer-limit replica to {0} for each second that a full sync takes, if the primary has that memory.':
    '프라이머리의 메모리가 충분하면 client-output-buffer-limit replica의 두 한도를 전체 동기화 1초당 {0:으로} 높이세요.',
  '{0} dropped {1} after no reply for repl-timeout.': '{0:이} repl-timeout 동안 응답이 없는 {1:을} 끊었습니다.',
  'Find out what stalls {0} or its link. If that is loading its data, raise repl-timeout.':
    '{0}나 그 연결을 멈추게 하는 원인을 찾으세요. 데이터 로딩 때문이라면 repl-timeout을 높이세요.',
  '{0} had missed more than the backlog of {1} holds.': '{0:이} 놓친 양이 {1}의 백로그보다 많았습니다.',
  'Raise repl-backlog-size to the bytes written during such an absence.':
    'repl-backlog-size를 그런 공백 동안 쓰이는 바이트만큼 높이세요.',
  '{0} logged: {1}': '{0}의 기록: {1}',
  'Set masterauth, and masteruser if there is one, on every data node, including the first primary.':
    '첫 프라이머리를 포함한 모든 데이터 노드에 masterauth를, 사용자가 있다면 masteruser도 설정하세요.',
  'The log of its primary at the same time may tell more.': '같은 시각의 프라이머리 로그에 더 나올 수 있습니다.',
  'Replication to {0} failed at {1}.': '{0:으로}의 복제가 {1}에 실패했습니다.',
  'Replication to {0} failed repeatedly, from {1} to {2}.': '{0:으로}의 복제가 {1}부터 {2}까지 거듭 실패했습니다.',
  '{0} began {1} full syncs until {2}, one every {3} on average.':
    '{0:이} {2}까지 전체 동기화를 {1}번 시작했고, 간격은 평균 {3}입니다.',
  'The logs do not show it in sync after {0}.': '{0} 이후에 동기화됐다는 기록은 없습니다.',
  'It was in sync at {0}.': '{0}에 동기화됐습니다.',
  '{0} marked the replica {1} down, first at {2}.': '{0:이} 복제본 {1:을} 다운으로 표시했고, 처음은 {2}입니다.',
  'It replied again as a replica at {0}.': '{0}에 복제본으로 다시 응답했습니다.',
  'The replica {0} restarted at {1}.': '복제본 {0:이} {1}에 다시 시작했습니다.',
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
  '{0} could not reach the majority of primaries that a failover needs, first at {1}.':
    '{0:은} 페일오버에 필요한 과반수의 프라이머리에 연결하지 못했습니다(처음: {1}).',
  'Place the primaries so that no fault takes half of them.':
    '어떤 장애도 프라이머리의 절반을 잃게 하지 않도록 배치하세요.',
  'Raise replica-priority above 0 on each replica that may be promoted.':
    '승격돼도 되는 복제본마다 replica-priority를 0보다 크게 하세요.',
  'Everything: {0} loaded no data when it started, and full syncs then copied that to {1}.':
    '전부: {0:이} 시작할 때 데이터를 읽지 않았고, 전체 동기화가 그 상태를 {1}에 복제했습니다.',
  '{0} was still a primary until {1}.': '{0:은} {1}까지 프라이머리로 남아 있었습니다.',
  'Settings that the scenario does not list have their defaults.': '시나리오에 없는 설정은 기본값입니다.',
  '{0} had marked {1} down too, from {2} until {3}.': '{0:은} {2}부터 {3}까지 {1}도 다운으로 판정하고 있었습니다.',
  '{0} lost a replica at {1}.': '{0:이} {1}에 복제본 하나를 잃었습니다.',
  'Rejected with NOREPLICAS by {0} from {1}. The logs show no end of that.':
    '{1}부터 {0:이} NOREPLICAS로 거부했습니다. 로그에는 끝이 나오지 않습니다.',
  'Rejected with NOREPLICAS by {0} from {1} until {2}.': '{1}부터 {2}까지 {0:이} NOREPLICAS로 거부했습니다.',
  'it ran with min-replicas-to-write {0}': 'min-replicas-to-write {0} 설정으로 실행 중이었음',
  'Everything that {0} had: {1} loaded no data when it started, and was promoted before any sync.':
    '{0}에 있던 전부: {1:이} 시작할 때 데이터를 읽지 않았고, 동기화하기 전에 승격되었습니다.',
  'These logs do not tell how long the restart kept clients waiting. The log of {0} would.':
    '재시작 때문에 클라이언트가 얼마나 기다렸는지는 이 로그로 알 수 없습니다. {0}의 로그가 있으면 알 수 있습니다.',
  'These logs show no failure of {0}: {1} found it up.':
    '이 로그에는 {0}의 장애가 없습니다. {1:은} 정상이라고 판단했습니다.',
  '{0}: server {1}': '{0}: 서버 {1}',
  '{0} was asked for its vote at {1}. The log of the candidate would tell the result.':
    '{0:이} {1}에 투표 요청을 받았습니다. 결과는 후보의 로그로 알 수 있습니다.',
  'the replica that it voted for won': '이 노드가 투표한 복제본이 당선됨',
  'the whole logs of all servers were given': '모든 서버의 로그가 빠짐없이 주어짐',
  'a second failed primary': '동시에 일어난 다른 프라이머리의 장애',
  'a requested failover': '요청된 페일오버',
  'The process of {0} had exited by {1}: its port refused connections.':
    '{0}의 프로세스는 {1}에는 이미 끝나 있었습니다: 포트가 연결을 거부했습니다.',
  'The logs cannot tell whether it was paused or partitioned before that.':
    '그 전에 일시 정지되었거나 네트워크가 단절되었는지는 로그로 알 수 없습니다.',
  "a step that lowers loglevel or changes the log's format, since the report rests on the log":
    'loglevel을 낮추거나 로그 형식을 바꾸는 단계(보고서가 로그에 근거함)',
  '{0} could not replace the primary {1} at {2}.': '{0:이} {2}에 프라이머리 {1:을} 교체하지 못했습니다.',
  'Impossible while {0} is its own replica.': '{0:이} 자기 자신의 복제본인 동안에는 불가능합니다.',
  'replica-read-only is yes': 'replica-read-only가 yes임',
  'Everything that {0} had: {1} was promoted before its first full sync had finished.':
    '{0}에 있던 모든 것: {1:이} 첫 전체 동기화를 마치기 전에 승격되었습니다.',
  '{0} had no earlier copy, and no other is left': '{0}에 이전 사본이 없었고 다른 사본도 남아 있지 않음',
  'It changes who may connect, and what they may do.': '누가 접속해서 무엇을 할 수 있는지가 바뀝니다.',
  'The manual failover timed out at {0}.': '수동 페일오버가 {0}에 시간 초과되었습니다.',
  'pauses writes for {0}': '{0:을} 위해 쓰기를 멈춤',
  'a lost majority': '과반수 상실',
  'These logs show none. The log of another cluster node would tell whether {0} was marked down.':
    '이 로그에는 없습니다. {0:이} 다운으로 판정되었는지는 다른 클러스터 노드의 로그로 알 수 있습니다.',
  'Its replica {0} had been marked as failed too, at {1}.': '그 복제본 {0}도 {1}에 장애로 판정된 상태였습니다.',
  'For a server that has never replicated, this offset counts writes, and its own stays at 0.':
    '복제를 한 적이 없는 서버에서는 이 오프셋이 쓰기 횟수이며, 서버 자신의 오프셋은 0에 머뭅니다.',
  'cannot shut down, and keeps running': '종료하지 못하고 계속 실행됨',
  '{0} is in sync, by partial resync': '{0:이} 부분 재동기화로 동기화됨',
  'Its replica {0} restarted at {1}, and these logs show no election after that.':
    '복제본 {0:이} {1}에 다시 시작했고, 이 로그에는 그 뒤의 선거가 없습니다.',
  'sees {0} promoted': '{0} 승격 확인',
  'At most {0} bytes from before its shutdown, which {1} had not confirmed.':
    '종료 전의 쓰기 중 최대 {0}바이트로, {1:이} 수신을 확인하지 않은 양입니다.',
  '{0} kept what it had confirmed to {1}': '{0:이} {1}에 수신을 확인한 데이터를 유지함',
  'It replied again at {0}.': '{0}에 다시 응답했습니다.',
  'failed attempts and waiting {0}': '실패한 시도와 대기 {0}',
  'Set vm.overcommit_memory to 1 on the machine of {0}, or give it more memory.':
    '{0}의 서버에서 vm.overcommit_memory를 1로 설정하거나 메모리를 늘리세요.',
  'Paused from about {0} until the promotion at {1}.': '약 {0}부터 {1}의 승격까지 일시 정지되었습니다.',
  '{0} served until then': '{0:이} 그때까지 요청을 처리함',
  '{0} did not stand for election: cluster-replica-validity-factor rules out a replica that has not synced since its start, here at {1}.':
    '{0:은} 선거에 나서지 않았습니다. {1}에 시작한 뒤 동기화한 적이 없는 복제본은 cluster-replica-validity-factor 때문에 후보가 되지 못합니다.',
  'ends the failover by timeout': '타임아웃으로 페일오버 종료',
  'After the promotion, {0} ended the failover only by failover-timeout, at {1}.':
    '승격 후 {0:은} {1}에 failover-timeout이 지나서야 페일오버를 끝냈습니다.',
  'After the promotion, {0} ended the failover only by failover-timeout, at {1}. Its log does not show {2} in sync with the new primary.':
    '승격 후 {0:은} {1}에 failover-timeout이 지나서야 페일오버를 끝냈습니다. 그 로그에는 {2:이} 새 프라이머리와 동기화된 기록이 없습니다.',
  'cluster-replica-validity-factor ruled {0} out at {1}. It stood for election only at {2}.':
    '{1}에 cluster-replica-validity-factor 때문에 {0:이} 후보에서 제외되었습니다. {2}에야 선거에 나섰습니다.',
  'waiting for the winning attempt {0}': '성공한 시도까지의 대기 {0}',
  'Its primary has no password. Set requirepass there, or remove masterauth from {0}.':
    '프라이머리에 비밀번호가 없습니다. 프라이머리에 requirepass를 설정하거나 {0}에서 masterauth를 제거하세요.',
  'no replica': '복제본 없음',
  'a fault of only {0}': '장애는 {0}만 지속',
  'These logs show none. The log of a sentinel from that time would tell whether {0} was marked down.':
    '이 로그에는 없습니다. 그 시간의 센티널 로그가 있으면 {0:이} 다운으로 판정됐는지 알 수 있습니다.',
  'a kill of the replica {0}': '복제본 {0}의 강제 종료',
  '{0} was a primary again from {1} to {2}.': '{0:은} {1}부터 {2}까지 다시 프라이머리였습니다.',
  'The primary {0} began a failover at {1}.': '프라이머리 {0:이} {1}에 페일오버를 시작했습니다.',
  'Mount the directory of the file instead of the file itself, or {0} forgets the primary when it restarts.':
    '파일 대신 그 디렉터리를 마운트하세요. 그러지 않으면 {0:이} 재시작할 때 프라이머리를 잊습니다.',
  'no fault of {0}': '{0}의 장애 없음',
};
