/** Korean translations for interactive runs and the `up`, `sweep` and `inject` commands. */
export const liveKorean: Readonly<Record<string, string>> = {
  "--require: 'survives' applies only to check, which runs every fault; use rpo, lost or rto":
    "--require: 'survives'는 모든 장애를 실행하는 check에만 적용됩니다. rpo, lost, rto를 사용하세요",
  'fault at a command': '명령 장애',
  'machine of an application': '애플리케이션의 서버',
  'client libraries send {0} themselves, so no fault begins at it; name a command that reads or writes data':
    '{0:은} 클라이언트 라이브러리가 스스로 보내므로 장애를 걸 수 없습니다. 데이터를 읽거나 쓰는 명령을 지정하세요',
  '{0} has no duration; only delayed, paused and full take forMs':
    '{0}에는 지속 시간이 없습니다. forMs는 delayed, paused, full에만 쓸 수 있습니다',
  "'atCommand' needs an application: it does not apply to the built-in clients":
    "'atCommand'에는 애플리케이션이 필요합니다. 내장 클라이언트에는 적용되지 않습니다",
  'primaryLost needs a deployment that fails over, such as sentinel, cluster or managed':
    'primaryLost에는 sentinel, cluster, managed처럼 페일오버하는 배포가 필요합니다',
  '{0} cannot be done to a real process; use it in simulate()':
    '{0:은} 실제 프로세스에 적용할 수 없습니다. simulate()에서 사용하세요',
  'the sweep has no fault {0}; begin with a round without a number':
    '{0}번 장애가 없습니다. 번호 없는 라운드로 시작하세요',
  'the options of a sweep belong to the first round, which has neither number nor warmUp':
    '스윕의 옵션은 number와 warmUp이 없는 첫 라운드에만 쓸 수 있습니다',
  'give the fault, or the error of a failed recovery': 'fault를 지정하거나, 실패한 복구의 error를 지정하세요',
  '{0} is an outage, which begins at no command; remove at':
    '{0:은} 특정 명령에서 시작하지 않는 중단입니다. at을 지우세요',
  'no round of a sweep has ended since the last check': '마지막 검사 이후에 끝난 라운드가 없습니다',
  'a round with warmUp has no number': 'warmUp이 있는 라운드에는 number를 쓸 수 없습니다',
  'there is no sweep to keep; begin with a round without warmUp':
    '유지할 스윕이 없습니다. warmUp이 없는 라운드로 시작하세요',
  "the fault {0} at '{1}' never began, because its command did not come":
    "'{1}' 명령이 오지 않아 {0} 장애가 시작되지 않았습니다",
  'no round of a sweep is running': '실행 중인 라운드가 없습니다',
  'this round did not send the command {0}, which the first round sent':
    '첫 라운드가 보낸 {0} 명령을 이번 라운드는 보내지 않았습니다',
  'no command was sent, so no fault was tried; handshakes, PING and commands to sentinels do not count':
    '보낸 명령이 없어 장애를 시도하지 않았습니다. 핸드셰이크, PING, 센티널에 보낸 명령은 세지 않습니다',
  'none of the kinds applies; primaryLost needs a write on a deployment that fails over, demoted and silent need such a deployment, resharded needs a key in a cluster, full needs a write on a server that does not evict all keys, and emptied needs the recovery check':
    '적용할 수 있는 장애가 없습니다. primaryLost에는 페일오버하는 배포에서의 쓰기가, demoted와 silent에는 그런 배포가, resharded에는 클러스터의 키가, full에는 모든 키를 축출하지는 않는 서버에서의 쓰기가, emptied에는 복구 검사가 필요합니다',
  'Lose the reply to the next such command': '다음에 오는 그 명령의 응답을 유실',
  sent: '전송됨',
  '--require: rto must be at least 1s, because a reply that takes up to a second is not counted as downtime':
    '--require: 1초 이내의 응답 지연은 중단 시간으로 세지 않으므로 rto는 1s 이상이어야 합니다',
  'downtime: {0}': '중단 시간: {0}',
  "the run ended before {0} {0|step|steps} of the scenario's plan": '시나리오 계획의 단계 {0}개가 실행되기 전에 끝남',
  'run {0}: {1}': '실행 {0}: {1}',
  'no fault was injected': '주입한 장애 없음',
  'with {0} injected {0|step|steps}': '주입한 단계 {0}개',
  'Run tests that inject faults through FAULTLINE_URL': 'FAULTLINE_URL로 장애를 주입하는 테스트 실행',
  'Serve a primary, two replicas and three sentinels until Ctrl-C':
    'Ctrl-C를 누를 때까지 프라이머리 1개, 복제본 2개, 센티널 3개 제공',
  'Serve your own deployment': '내 배포 제공',
  'Fail if an acknowledged write is lost': 'OK로 응답한 쓰기가 유실되면 실패',
  "Run a program through a scenario's plan": '시나리오의 계획 아래에서 프로그램 실행',
  "Exit status: the command's if it failed; 1 if it never connected or --require is not met; 2 invalid usage or unreadable input.":
    '종료 상태: 명령이 실패하면 그 상태, 연결한 적이 없거나 --require를 충족하지 못하면 1, 잘못된 사용법이나 읽을 수 없는 입력은 2.',
  'Kill the primary, and wait for its successor': '프라이머리를 강제 종료하고 후임을 기다림',
  'Pause a server for five seconds': '서버를 5초 동안 일시 정지',
  'Separate the primary and your client from all others': '프라이머리와 내 클라이언트를 나머지 전체와 단절',
  'Add latency to the links of a replica': '복제본의 링크에 지연 추가',
  'Send a command as an operator': '운영자로서 명령 전송',
  'End all faults, and restart the servers': '모든 장애를 끝내고 서버를 다시 시작',
  'Exit status: 0 injected; 1 no match, refused or timed out; 2 invalid usage or no deployment.':
    '종료 상태: 주입하면 0, 대상이 없거나 거부되거나 시간이 초과되면 1, 잘못된 사용법이거나 배포가 없으면 2.',
  'Serve a simulated deployment on real ports, for tests in any language':
    '어떤 언어의 테스트든 쓸 수 있도록 시뮬레이션한 배포를 실제 포트에서 제공',
  'standalone, replication, sentinel, cluster, managed, a scenario or a deployment file':
    'standalone, replication, sentinel, cluster, managed, 시나리오 또는 배포 파일',
  'Run this command with REDIS_* variables and FAULTLINE_URL, and stop when it exits':
    'REDIS_* 변수와 FAULTLINE_URL을 주고 이 명령을 실행하며, 명령이 끝나면 중지',
  "Set the exit status from requirements: 'lost<=0%,rto<=10s'": "요구 사항으로 종료 상태 결정: 'lost<=0%,rto<=10s'",
  'Add an outside client with its own ports, which partitions can name (repeatable; default: outside)':
    '전용 포트가 있고 네트워크 단절에서 지정할 수 있는 외부 클라이언트 추가(반복 가능, 기본값: outside)',
  'Use consecutive ports from this one (default: free ports)': '이 포트부터 연속된 포트 사용(기본값: 빈 포트)',
  'Serve TLS with this certificate; required if the deployment uses TLS':
    '이 인증서로 TLS 제공. 배포가 TLS를 쓰면 필수',
  "Read the certificate's private key from this file": '이 파일에서 인증서의 개인 키를 읽음',
  'Require client certificates from this authority (default: none are requested)':
    '이 인증 기관의 클라이언트 인증서를 요구(기본값: 요구하지 않음)',
  'Stop recording and tracking writes beyond this much memory (default: 256MiB)':
    '메모리가 이 크기를 넘으면 기록과 쓰기 추적을 중단(기본값: 256MiB)',
  'Use this seed for the simulation (default: 1)': '시뮬레이션에 이 시드 사용(기본값: 1)',
  'Set a variable for deployment files (repeatable)': '배포 파일에 쓸 변수 설정(반복 가능)',
  'Print JSON lines: the addresses, each event, and the result': '주소, 각 이벤트, 결과를 JSON 줄로 출력',
  'Print no events and no report, only the verdict': '이벤트와 보고서 없이 판정만 출력',
  "{0}: unexpected argument '{1}'; put a command after --, and several files after -f":
    "{0}: 예상하지 못한 인자 '{1}'입니다. 명령은 -- 뒤에, 여러 파일은 -f 뒤에 쓰세요",
  '{0}: expected a command after --': '{0}: -- 뒤에 명령이 필요합니다',
  'Inject a fault into a running `faultline up`': '실행 중인 `faultline up`에 장애 주입',
  'Any fault or action of `faultline list --faults`': '`faultline list --faults`에 있는 장애나 조치',
  'The target, as a name or a role such as primary; parameters as NAME=value':
    '대상(이름 또는 primary 같은 역할)과 NAME=value 형식의 매개변수',
  'End the fault after this time: 500ms, 5s': '이 시간이 지나면 장애 종료: 500ms, 5s',
  'Then wait for an event, such as failover, or for healthy': '그다음 failover 같은 이벤트나 healthy 상태를 기다림',
  'Fail if --wait takes longer (default: 60s)': '--wait가 이보다 오래 걸리면 실패(기본값: 60s)',
  'Use this control address (default: FAULTLINE_URL, or the only running deployment)':
    '이 제어 주소 사용(기본값: FAULTLINE_URL 또는 실행 중인 유일한 배포)',
  'trace hash {0}, {1}': '트레이스 해시 {0}, {1}',
  'Test an application in any language:': '어떤 언어의 애플리케이션이든 테스트:',
  "{0}: expected a duration such as 500ms, 5s or 2m, got '{1}'":
    "{0}: 500ms, 5s, 2m 같은 시간이 필요합니다. 받은 값: '{1}'",
  "no deployment is running; start one with '{0} up sentinel'":
    "실행 중인 배포가 없습니다. '{0} up sentinel'로 시작하세요",
  '{0} deployments are running; set FAULTLINE_URL or --url to the one that you mean':
    '배포 {0}개가 실행 중입니다. FAULTLINE_URL이나 --url로 하나를 지정하세요',
  "FAULTLINE_URL: expected http://127.0.0.1:PORT/TOKEN, as '{0} up' prints it":
    "FAULTLINE_URL: '{0} up'이 출력하는 http://127.0.0.1:PORT/TOKEN 형식이어야 합니다",
  "no deployment answers at {0}; is '{1} up' still running?":
    "{0}에서 응답하는 배포가 없습니다. '{1} up'이 아직 실행 중인가요?",
  '--wait: {0}': '--wait: {0}',
  'the deployment is healthy': '배포가 정상입니다',
  '{0}: command not found': '{0}: 명령을 찾을 수 없습니다',
  '{0}: cannot be started ({1})': '{0}: 시작할 수 없습니다({1})',
  '{0}: not written, because the recording reached its limit; raise it with --max-recording':
    '{0}: 기록이 한도에 도달하여 쓰지 않았습니다. --max-recording으로 한도를 높이세요',
  '{0}: not written, because a saved run can have at most {1} bytes':
    '{0}: 저장된 실행은 최대 {1}바이트이므로 쓰지 않았습니다',
  "the deployment is not healthy after {0}; run '{1} check' on it to see why":
    "{0} 뒤에도 배포가 정상이 아닙니다. 이유는 '{1} check'로 확인하세요",
  'the deployment is not healthy: {0}': '배포가 정상이 아닙니다: {0}',
  '{0} is up on 127.0.0.1. Press Ctrl-C to stop it and get the report.':
    '{0:이} 127.0.0.1에서 실행 중입니다. Ctrl-C를 누르면 중지하고 보고서를 출력합니다.',
  'For the client {0}:': '클라이언트 {0}:',
  'no power': '전원 없음',
  'replica of {0}, out of sync': '{0}의 복제본, 동기화되지 않음',
  starting: '시작 중',
  proxy: '프록시',
  'sentinel, reports {0}': '센티널, 프라이머리는 {0}',
  '{0} (paused)': '{0} (일시 정지)',
  'FAILED: the command never connected to the deployment; it must use REDIS_URL, REDIS_SENTINELS or REDIS_NODES':
    '실패: 명령이 배포에 연결한 적이 없습니다. REDIS_URL, REDIS_SENTINELS 또는 REDIS_NODES를 사용해야 합니다',
  'No client connected.': '연결한 클라이언트가 없습니다.',
  'This report is about the last of {0} runs between resets.':
    '이 보고서는 초기화 사이의 실행 {0}개 중 마지막 실행에 대한 것입니다.',
  'FAILED: {0}': '실패: {0}',
  'FAILED: the command exited with status {0}': '실패: 명령의 종료 상태 {0}',
  'TLS requires both --tls-cert and --tls-key': 'TLS에는 --tls-cert와 --tls-key가 모두 필요합니다',
  "--max-recording: expected a size such as 512MB, got '{0}'":
    "--max-recording: 512MB 같은 크기가 필요합니다. 받은 값: '{0}'",
  '{0}: specify one of {1}, a scenario or a deployment file, or else use -f':
    '{0}: {1} 중 하나, 시나리오 또는 배포 파일을 지정하거나, 대신 -f를 사용하세요',
  deployment: '배포',
  'the body is larger than {0} bytes': '본문이 {0}바이트보다 큽니다',
  'requests from other hosts or origins are not accepted': '다른 호스트나 출처의 요청은 받지 않습니다',
  'the token is missing or wrong; append the path to FAULTLINE_URL':
    '토큰이 없거나 틀렸습니다. FAULTLINE_URL 뒤에 경로를 붙이세요',
  'unknown path; the paths are {0}': '알 수 없는 경로입니다. 경로: {0}',
  '{0} requires {1}': '{0}에는 {1} 메서드가 필요합니다',
  '{0} uses TLS, so it needs a certificate for 127.0.0.1: pass --tls-cert and --tls-key, or the option tls':
    '{0:은} TLS를 사용하므로 127.0.0.1용 인증서가 필요합니다. --tls-cert와 --tls-key 또는 tls 옵션을 지정하세요',
  "{0}: nothing matches '{1}' now": "{0}: 지금 '{1}'에 해당하는 대상이 없습니다",
  'the recording has reached its limit, so there is a report only when the deployment stops':
    '기록이 한도에 도달하여 배포를 중지할 때만 보고서를 만들 수 있습니다',
  'the deployment has stopped': '배포가 중지되었습니다',
  "the servers' data needs more than the Node.js heap limit of {0} MB; set maxmemory, or raise the limit: NODE_OPTIONS=--max-old-space-size={1}":
    '서버의 데이터가 Node.js 힙 한도 {0} MB를 넘습니다. maxmemory를 설정하거나 한도를 높이세요: NODE_OPTIONS=--max-old-space-size={1}',
  'port {0} is already in use': '포트 {0:은} 이미 사용 중입니다',
  'cannot listen on port {0} ({1})': '포트 {0}에서 수신할 수 없습니다({1})',
  '{0}, {1}: not a certificate and its key in PEM form ({2})': '{0}, {1}: PEM 형식의 인증서와 그 키가 아닙니다({2})',
  'the deployment was reset or stopped': '배포가 초기화되거나 중지되었습니다',
  "timed out after {0} s waiting for '{1}'; nothing has happened":
    "'{1}' 대기가 {0}초 뒤에 시간 초과되었습니다. 아무 이벤트도 없었습니다",
  "timed out after {0} s waiting for '{1}'; the latest events were: {2}":
    "'{1}' 대기가 {0}초 뒤에 시간 초과되었습니다. 최근 이벤트: {2}",
  '{0}[{1}]: is not a valid arrival': '{0}[{1}]: 올바른 외부 입력이 아닙니다',
  '{0}[{1}]: is earlier than the previous arrival': '{0}[{1}]: 이전 외부 입력보다 시각이 이릅니다',
  'failover complete: {0} is the primary': '페일오버 완료: {0:이} 프라이머리임',
  'the recording has reached its limit; further commands are served but not tracked':
    '기록이 한도에 도달함. 이후의 명령은 처리하지만 추적하지 않음',
  '{0} is down': '{0:이} 중단됨',
  '{0} started': '{0:이} 시작됨',
  '{0} is in sync': '{0:이} 동기화됨',
  '{0} was elected in epoch {1}': '{0:이} 에포크 {1}에서 선출됨',
  '{0} marked {1} FAIL': '{0:이} {1:을} FAIL로 표시함',
  '{0} was promoted to primary': '{0:이} 프라이머리로 승격됨',
  '{0} became a replica of {1}': '{0:이} {1}의 복제본이 됨',
  '{0} marked {1} SDOWN': '{0:이} {1:을} SDOWN으로 표시함',
  '{0} marked {1} ODOWN': '{0:이} {1:을} ODOWN으로 표시함',
  '{0} gave up the failover: {1}': '{0:이} 페일오버를 포기함: {1}',
  'expected 1 to {0} outside clients, got {1}': '외부 클라이언트는 1개에서 {0}개까지 가능합니다. 받은 수: {1}',
  "outside client '{0}': expected NAME or NAME@ZONE": "외부 클라이언트 '{0}': NAME 또는 NAME@ZONE 형식이어야 합니다",
  'inject: expected an object such as {"do": "kill", "target": "primary"}, without a time':
    'inject: 시각이 없는 {"do": "kill", "target": "primary"} 같은 객체가 필요합니다',
  "Ends all active faults and starts the servers that are down. With a target, it does so only for the target's processes and machines, and leaves partitions and link faults.":
    '진행 중인 모든 장애를 끝내고 중단된 서버를 시작합니다. 대상이 있으면 그 프로세스와 서버에만 적용하며, 네트워크 단절과 링크 장애는 그대로 둡니다.',
  'Request:': '요청:',
  'no reply': '응답 없음',
  'Try each fault on your service': '내 서비스에 각 장애를 시도',
  'Check that a page works without its cache': '캐시 없이도 페이지가 동작하는지 검사',
  'Check that an order is written once, on your own deployment': '내 배포에서 주문이 한 번만 기록되는지 검사',
  'Repeat one fault': '장애 하나를 다시 시도',
  'Exit status: 0 passed; 1 a failure or a stale entry of --accept; 2 invalid usage, or the service does not work without a fault.':
    '종료 코드: 0 통과, 1 실패 또는 --accept의 낡은 항목, 2 잘못된 사용법 또는 장애 없이도 서비스가 동작하지 않음.',
  'Try each fault on a service in any language, without a test': '테스트 없이, 어떤 언어의 서비스에든 각 장애를 시도',
  'Start a service, make a request under each fault of Redis, and judge it from outside. The service is real, so its other dependencies, such as a database, get every request.':
    '서비스를 시작하고, Redis의 각 장애 중에 요청을 보내 밖에서 판정합니다. 서비스는 실제로 실행되므로 데이터베이스 같은 다른 의존 대상은 모든 요청을 받습니다.',
  'The service. It gets the REDIS_* variables and PORT, which also replaces {0}':
    '서비스. REDIS_* 변수와 PORT를 받으며, {0}도 그 포트로 바뀜',
  'Make this GET request on this machine; a status below 400 is a success':
    '이 컴퓨터에 이 GET 요청을 보냄. 상태 코드가 400 미만이면 성공',
  'Run this shell line as the request; exit status 0 is a success':
    '이 셸 명령을 요청으로 실행. 종료 코드가 0이면 성공',
  'Run this shell line after each start of the service, to create its data':
    '서비스를 시작할 때마다 이 셸 명령을 실행해 데이터를 준비',
  'Run the set-up before each round, for a request that works only once':
    '한 번만 성공하는 요청을 위해 라운드마다 준비 명령을 실행',
  'Treat Redis as a cache: no request may fail, but writes may be lost or repeated':
    'Redis를 캐시로 취급: 요청은 실패하면 안 되지만 쓰기는 유실되거나 반복되어도 됨',
  'Fail a request that waits longer while Redis is away (default: 12s)':
    'Redis가 없는 동안 요청이 이보다 오래 기다리면 실패 (기본값: 12s)',
  'Fail if the service does not work this long after a fault (default: 10s)':
    '장애가 끝나고 이 시간이 지나도 서비스가 동작하지 않으면 실패 (기본값: 10s)',
  'Accept the failures that this YAML file lists; a stale entry fails':
    '이 YAML 파일에 적힌 실패를 수용. 낡은 항목이 있으면 실패',
  'Try only the faults of this name or kind (repeatable)': '이 이름이나 종류의 장애만 시도 (반복 가능)',
  'Run this many services side by side (default: up to 8 with {0}, or else 1)':
    '이 수만큼의 서비스를 나란히 실행 (기본값: {0:이} 있으면 최대 8, 없으면 1)',
  'Write a JUnit XML report, with a test case for each fault':
    '장애마다 테스트 케이스가 하나씩 있는 JUnit XML 보고서를 작성',
  'Save the recordings of failures here (default: faultline-failures)':
    '실패의 기록을 여기에 저장 (기본값: faultline-failures)',
  '{0}: expected a list of entries, each with a reason and a fault or an error':
    '{0}: 항목의 목록이어야 하며, 각 항목에는 reason과 함께 fault 또는 error가 필요합니다',
  'Starting the service. Only Redis is simulated: its other dependencies, such as a database, get every request.':
    '서비스를 시작합니다. Redis만 시뮬레이션하므로 데이터베이스 같은 다른 의존 대상은 모든 요청을 받습니다.',
  'no fault could be tried: {0}': '시도할 수 있는 장애가 없었습니다: {0}',
  '--url: expected an address such as http://127.0.0.1:{0}/products; for any other request, use --call':
    '--url: http://127.0.0.1:{0}/products 같은 주소가 필요합니다. 그 밖의 요청에는 --call을 사용하세요',
  '--url: {0} is not this machine; the request must go to the service that the sweep starts, at 127.0.0.1 or localhost':
    '--url: {0:은} 이 컴퓨터가 아닙니다. 요청은 스윕이 127.0.0.1 또는 localhost에서 시작하는 서비스로 가야 합니다',
  'sweep: give the request with either --url or --call': 'sweep: --url과 --call 중 하나로 요청을 지정하세요',
  'sweep: put the command that starts the service after --': 'sweep: 서비스를 시작하는 명령을 -- 뒤에 쓰세요',
  '--set-up-each-round: needs --set-up': '--set-up-each-round: --set-up이 필요합니다',
  '--jobs: several services need their own ports, so put {0} in --url':
    '--jobs: 여러 서비스에는 각자의 포트가 필요하므로 --url에 {0:을} 넣으세요',
  '{0} begins before the command is executed, so it does not take hasWritten':
    '{0:은} 명령이 실행되기 전에 시작하므로 hasWritten을 쓸 수 없습니다',
  '{0}: the data cannot be copied or restored between rounds ({1}); the sweep needs EVAL, KEYS, DUMP and RESTORE':
    '{0}: 라운드 사이에 데이터를 복사하거나 복원할 수 없습니다({1}). 스윕에는 EVAL, KEYS, DUMP, RESTORE가 필요합니다',
  'the request worked, and then failed with {0} without a fault; if it works only once, reset its state with --set-up and --set-up-each-round':
    '요청이 성공한 뒤 장애 없이 실패했습니다({0}). 한 번만 성공하는 요청이라면 --set-up과 --set-up-each-round로 상태를 되돌리세요',
  'the service ended with {0} before the first fault': '서비스가 첫 장애 전에 종료했습니다({0})',
  'the service ended with {0} before the first fault; it must stay in the foreground':
    '서비스가 첫 장애 전에 종료했습니다({0}). 포그라운드에서 계속 실행되어야 합니다',
  "the requests have no Redis command in common, so there is nothing to inject faults into; turn the service's own cache off, or reset its state with --set-up and --set-up-each-round":
    '요청들이 공통으로 보내는 Redis 명령이 없어 장애를 걸 곳이 없습니다. 서비스 자체의 캐시를 끄거나, --set-up과 --set-up-each-round로 상태를 되돌리세요',
  'the service did not listen on port {0} within {1} s; it gets that port as PORT, and in place of {2} in its command':
    '서비스가 {1}초 안에 {0}번 포트를 열지 않았습니다. 포트는 PORT 변수와 명령의 {2} 자리로 전달됩니다',
  '--set-up failed with {0}; it must succeed after each start of the service':
    '--set-up이 실패했습니다({0}). 서비스를 시작할 때마다 성공해야 합니다',
  'the request failed with {0}, and the service has not connected to the simulated deployment; it gets the address as {1}':
    '요청이 실패했고({0}), 서비스는 시뮬레이션 배포에 연결한 적이 없습니다. 주소는 {1} 변수로 전달됩니다',
  'the request failed with {0}, even without a fault': '장애가 없는데도 요청이 실패했습니다({0})',
  'the request sent no command to the simulated deployment, so the service may be using a real Redis; make it read the address from {0}, and choose a request that uses Redis':
    '요청이 시뮬레이션 배포에 명령을 보내지 않았으므로 서비스가 실제 Redis를 쓰고 있을 수 있습니다. {0} 변수에서 주소를 읽게 하고, Redis를 쓰는 요청을 고르세요',
  "--only: this sweep has no fault '{0}'": "--only: 이 스윕에는 '{0}' 장애가 없습니다",
  'The faults of this sweep:': '이 스윕의 장애:',
  'a second process of the service does not work beside the first, so try --jobs 1: {0}':
    '서비스의 두 번째 프로세스가 첫 번째와 함께 동작하지 않으므로 --jobs 1을 시도하세요: {0}',
  'The last output of the service:': '서비스의 마지막 출력:',
  'The answer:': '응답:',
  'For the earliest version that has it, use --as {0}.': '그 명령이 있는 가장 이른 버전은 --as {0:으로} 선택하세요.',
  '{0}, which the service has sent. {1}': '서비스가 서버에 없는 명령을 보냈습니다: {0}. {1}',
  'port {0} is already in use; stop that program, or put {1} in --url':
    '{0}번 포트가 이미 사용 중입니다. 그 프로그램을 끝내거나 --url에 {1:을} 넣으세요',
};
