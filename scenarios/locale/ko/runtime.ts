/** Korean for real programs in the simulation: applications and servers, what they cannot do there, and the watchdog. */

export const runtimeKorean: Readonly<Record<string, string>> = {
  '{0}: syntax error: {1}': '{0}: 구문 오류: {1}',
  "{0}: cannot load '{1}': {2}": "{0}: '{1}' 모듈을 불러올 수 없습니다: {2}",
  "{0}: cannot find module '{1}'": "{0}: '{1}' 모듈을 찾을 수 없습니다",
  "{0}: cannot find package '{1}'; install it, or provide a mock (--mocks FILE, or the mocks option of app())":
    "{0}: '{1}' 패키지를 찾을 수 없습니다. 설치하거나 목을 제공하세요(--mocks FILE 또는 app()의 mocks 옵션)",
  '{0}: cannot require {1}, which uses top-level await; use import()':
    '{0}: {1} 파일은 최상위 await를 쓰므로 require로 불러올 수 없습니다. import()를 쓰세요',
  '{0}: {1} must be compiled; import it from a TypeScript or .mjs entry file, or specify its JavaScript output':
    '{0}: {1} 파일은 컴파일해야 합니다. TypeScript나 .mjs 진입 파일에서 import하거나, 컴파일된 JavaScript를 지정하세요',
  "{0}: this native add-on could use the real network or disk, which the simulation cannot intercept; mock it, or test it on real ports with up. To allow it, use addOns: ['{1}'] or --add-on {2}; it can then change real data and keep state between runs, and no fault reaches it":
    "{0}: 이 네이티브 애드온은 실제 네트워크나 디스크를 쓸 수 있고, 시뮬레이션은 이를 가로챌 수 없습니다. 목을 제공하거나 up으로 실제 포트에서 테스트하세요. 허용하려면 addOns: ['{1}'] 또는 --add-on {2} 옵션을 쓰세요. 그러면 실제 데이터를 바꾸고 실행 사이에 상태를 유지할 수 있으며, 어떤 장애도 주입되지 않습니다",
  '{0}: sets {1}, and has put more than {2} values that may be secrets into process.env; keep changing values elsewhere':
    '{0}: {1} 변수를 설정해, process.env에 넣은 비밀일 수 있는 값이 {2}개를 넘었습니다. 계속 바뀌는 값은 다른 곳에 두세요',
  '{0}: sets {1} to what may be a secret, but has already printed or sent it, so it cannot be hidden; set the variable before its use, or pass it with --env {2}':
    '{0}: {1} 변수에 비밀일 수 있는 값을 설정하지만, 이미 출력하거나 전송해서 숨길 수 없습니다. 쓰기 전에 변수를 설정하거나 --env {2} 옵션으로 전달하세요',
  '{0}: TypeScript requires Vite, which is not installed; run npm install --save-dev vite':
    '{0}: TypeScript에는 Vite가 필요하지만 설치되어 있지 않습니다. npm install --save-dev vite를 실행하세요',
  'app() cannot run inside the body of simulate(); use sim.start there':
    'simulate()의 본문 안에서는 app()을 실행할 수 없습니다. sim.start를 사용하세요',
  'app() cannot run while fake timers are active; restore the real timers first':
    '가짜 타이머가 켜져 있으면 app()을 실행할 수 없습니다. 먼저 실제 타이머를 복원하세요',
  'a run with app() must be awaited': 'app()이 있는 실행은 await해야 합니다',
  '{0}: connects to {1}, but no server of the deployment publishes that port; {2}':
    '{0}: {1}에 연결하지만 그 포트를 게시한 서버가 배포에 없습니다. {2}',
  '{0}: connects to {1}, which is its own container; {2}': '{0}: {1}에 연결하지만 이는 자신의 컨테이너입니다. {2}',
  '{0}: connects to {1}:{2}, but the deployment has no such host; {3}':
    '{0}: {1}:{2}에 연결하지만 배포에 그런 호스트가 없습니다. {3}',
  '{0}: connects to {1}, where nothing is simulated; provide a mock for that client (--mocks FILE, or the mocks option of app()), or, if it is meant for Redis, {2}':
    '{0}: {1}에 연결하지만 그곳에는 시뮬레이션되는 것이 없습니다. 해당 클라이언트의 목을 제공하세요(--mocks FILE 또는 app()의 mocks 옵션). Redis에 연결하려던 것이라면 {2}',
  '{0}: reads {1}, which is not set for a cluster; use a cluster client with REDIS_NODES, or set the variable with --env':
    '{0}: {1} 변수를 읽지만 클러스터에서는 설정되지 않습니다. REDIS_NODES와 클러스터 클라이언트를 쓰거나 --env로 변수를 설정하세요',
  '{0}: reads {1}, which is not set behind sentinels because the primary changes; use REDIS_SENTINELS and REDIS_SENTINEL_NAME, or set the variable with --env':
    '{0}: {1} 변수를 읽지만 센티널 구성에서는 프라이머리가 바뀌므로 설정되지 않습니다. REDIS_SENTINELS와 REDIS_SENTINEL_NAME을 쓰거나 --env로 변수를 설정하세요',
  'use the sentinels at {0}': '{0}의 센티널을 쓰세요',
  'use the cluster nodes at {0}': '{0}의 클러스터 노드를 쓰세요',
  'use the address {0}': '{0} 주소를 쓰세요',
  '{0}: stopped at {1} of simulated time: memory has grown by more than {2} MB; look for a leak, or raise the limit (--watchdog-memory, or watchdogMemoryMb in app() or sim.start)':
    '{0}: 가상 시간 {1}에 중단했습니다. 메모리가 {2} MB 넘게 늘었습니다. 누수를 찾거나 한도를 높이세요(--watchdog-memory 또는 app()이나 sim.start의 watchdogMemoryMb)',
  '{0}: stopped at {1} of simulated time: one callback allocated more than {2} MB; look for an endless loop, or raise the limit (--watchdog-memory, or watchdogMemoryMb in app() or sim.start)':
    '{0}: 가상 시간 {1}에 중단했습니다. 콜백 하나가 {2} MB 넘게 할당했습니다. 무한 루프를 찾거나 한도를 높이세요(--watchdog-memory 또는 app()이나 sim.start의 watchdogMemoryMb)',
  '{0}: stopped at {1} of simulated time: one event outside the application took more than {2} of CPU time; raise the limit (--watchdog, or watchdogMs in app() or sim.start)':
    '{0}: 가상 시간 {1}에 중단했습니다. 애플리케이션 밖의 이벤트 하나가 CPU 시간으로 {2} 넘게 걸렸습니다. 한도를 높이세요(--watchdog 또는 app()이나 sim.start의 watchdogMs)',
  '{0}: stopped at {1} of simulated time: it ran for {2} of CPU time without yielding; look for an endless loop or a busy wait (the clock does not advance while code runs), or raise the limit (--watchdog, or watchdogMs in app() or sim.start)':
    '{0}: 가상 시간 {1}에 중단했습니다. CPU 시간으로 {2} 동안 제어를 넘기지 않았습니다. 무한 루프나 바쁜 대기를 찾거나(코드가 실행되는 동안에는 시계가 가지 않습니다) 한도를 높이세요(--watchdog 또는 app()이나 sim.start의 watchdogMs)',
  '{0}: {1} must be an integer from {2} to {3}, got {4}': '{0}: {1} 값은 {2}~{3}의 정수여야 합니다. 받은 값: {4}',
  '{0}: requires --app': '{0}: --app과 함께 쓰세요',
  "--watchdog: expected off or a duration such as 500ms, 30s or 5m (one day at most), got '{0}'":
    "--watchdog: off 또는 500ms, 30s, 5m 같은 기간(최대 하루)이어야 합니다. 받은 값: '{0}'",
  'Stop if --app uses this much CPU time without yielding, or off (default: 10s)':
    '--app이 CPU 시간으로 이만큼 제어를 넘기지 않으면 중단합니다. off로 끕니다(기본값: 10s)',
  'Stop if memory grows by this much in a run with --app (default: half the heap limit)':
    '--app 실행 중 메모리가 이만큼 늘면 중단합니다(기본값: 힙 한도의 절반)',
};

export const binariesKorean: Readonly<Record<string, string>> = {
  'a path or a list of paths': '경로 또는 경로 목록',
  '{0}: real servers cannot run in the web UI; repeat the run with --binary and --html FILE':
    '{0}: 웹 UI에서는 실제 서버를 실행할 수 없습니다. --binary와 --html FILE로 다시 실행하세요',
  '--binary: cannot be used with --app, because a real server does not show what scripts write; assert what you need with simulate() from faultline/test, which has the option binary':
    '--binary: 실제 서버는 스크립트가 쓰는 내용을 보여 주지 않으므로 --app 옵션과 함께 쓸 수 없습니다. binary 옵션이 있는 faultline/test의 simulate()로 필요한 것을 단언하세요',
  '--binary: cannot be used with {0}': '--binary: {0} 옵션과 함께 쓸 수 없습니다',
  '--server-logs: requires --show, because it applies to a single run':
    '--server-logs: 실행 하나에만 적용되므로 --show가 필요합니다',
  '{0}; comparing verdicts instead': '{0}. 대신 판정을 비교합니다',
  '--server-logs: with --world real, use --trace': '--server-logs: --world real에서는 --trace를 사용하세요',
  '--server-logs: requires a single run': '--server-logs: 실행 하나에만 쓸 수 있습니다',
  'Run this real Redis or Valkey server in the simulation, in place of the engine (Linux only); NAME=PATH or VERSION=PATH selects it for some servers (repeatable)':
    '엔진 대신 이 실제 Redis 또는 Valkey 서버를 시뮬레이션에서 실행합니다(Linux 전용). NAME=PATH나 VERSION=PATH는 일부 서버에만 적용합니다(반복 가능)',
  'Load this module into the data nodes that --binary runs (repeatable)':
    '--binary로 실행하는 데이터 노드에 이 모듈을 로드합니다(반복 가능)',
  'Write the log of each server in a single run to this directory':
    '실행 하나에서 각 서버의 로그를 이 디렉터리에 기록합니다',
  '{0}: {1}: file not found': '{0}: {1}: 파일을 찾을 수 없습니다',
  '{0}: {1}: not a Linux binary; if it is a script, name the program that it starts':
    '{0}: {1}: Linux 바이너리가 아닙니다. 스크립트라면 그 스크립트가 시작하는 프로그램을 지정하세요',
  '--binary: the path is empty; is the server installed?': '--binary: 경로가 비어 있습니다. 서버가 설치되어 있나요?',
  '--binary-module: requires --binary': '--binary-module: --binary가 필요합니다',
  '--binary: only one can apply to all servers; use NAME=PATH or VERSION=PATH for the others':
    '--binary: 모든 서버에 적용할 수 있는 것은 하나뿐입니다. 나머지는 NAME=PATH나 VERSION=PATH로 지정하세요',
  '--binary: {0} is specified twice': '--binary: {0} 항목이 두 번 지정되었습니다',
  '--binary: {0}': '--binary: {0}',
  'server or version': '서버 또는 버전',
  '--binary: the launcher has ended; check that its cache directory allows programs to run':
    '--binary: 런처가 종료되었습니다. 캐시 디렉터리에서 프로그램을 실행할 수 있는지 확인하세요',
  'it did not load the shim': '심(shim)을 로드하지 않았습니다',
  '{0}: cannot run in the simulation: {1}': '{0}: 시뮬레이션에서 실행할 수 없습니다: {1}',
  'a declared size': '선언된 크기',
  'a managed service': '관리형 서비스',
  TLS: 'TLS',
  'atomic slot migration': '원자적 슬롯 마이그레이션',
  'a step that waits for {0}, which a real server does not show':
    '실제 서버에서는 볼 수 없는 {0} 이벤트를 기다리는 단계',
  '{0}: --binary does not support {1}': '{0}: --binary에서 지원하지 않습니다: {1}',
  '{0}: {1} was ended from outside the simulation': '{0}: {1} 프로그램이 시뮬레이션 밖에서 종료되었습니다',
  '{0}: directives: {1} rejects {2}': '{0}: 지시어: {1} 프로그램이 거부합니다: {2}',
  '{0} is upgraded to {1}; add --binary {2}=PATH':
    '{0} 서버가 {1} 버전으로 업그레이드됩니다. --binary {2}=PATH를 추가하세요',
  '--binary: {0} does not start as a server: {1}': '--binary: {0} 프로그램이 서버로 시작되지 않습니다: {1}',
  '--binary: {0} is not deterministic here: two runs of one seed differ':
    '--binary: {0} 프로그램은 여기서 결정적이지 않습니다: 같은 시드의 두 실행이 다릅니다',
  '--binary: the replication state of {0} cannot be followed: {1}':
    '--binary: {0} 프로그램의 복제 상태를 추적할 수 없습니다: {1}',
  '--binary: the shim does not compile here: {0}': '--binary: 심(shim)이 여기서 컴파일되지 않습니다: {0}',
  '--binary: cannot use {0}; set XDG_CACHE_HOME to a directory that only you can write to, without spaces or colons in its path':
    '--binary: {0} 디렉터리를 쓸 수 없습니다. 본인만 쓸 수 있고 경로에 공백이나 콜론이 없는 디렉터리를 XDG_CACHE_HOME에 지정하세요',
  '--binary: works only on Linux with glibc on x86-64': '--binary: glibc를 쓰는 x86-64 Linux에서만 동작합니다',
  'the engine': '엔진',
  '{0} was saved with a real server, but runs on the built-in engine now; add --binary PATH to test a server':
    '{0:은} 실제 서버로 저장했지만 지금은 내장 엔진에서 실행합니다. 서버를 시험하려면 --binary PATH를 추가하세요',
  'saved with {0}, but replayed with {1}': '저장할 때는 {0}, 재생할 때는 {1}',
  'needs state that a real server does not show': '실제 서버가 보여 주지 않는 상태가 필요함',
  'a real server does not show which keys it evicts': '실제 서버는 어떤 키를 축출했는지 보여 주지 않음',
  'injected bugs': '주입된 버그',
  "--html: the HTML report reruns each fault in the browser, where real servers cannot run; use --show 'NODE/FAULT' --html FILE to export one run":
    "--html: HTML 보고서는 브라우저에서 각 장애를 다시 실행하는데, 거기서는 실제 서버를 실행할 수 없습니다. 실행 하나를 내보내려면 --show 'NODE/FAULT' --html FILE을 사용하세요",
  "--binary: needs a C compiler, and '{0}' cannot be run; install gcc and libc6-dev, or set CC":
    "--binary: C 컴파일러가 필요하지만 '{0}' 프로그램을 실행할 수 없습니다. gcc와 libc6-dev를 설치하거나 CC를 설정하세요",
  "{0}: was saved with {1}, and a file never causes a program to be executed; add --binary PATH, or use '{2} run' to run it on the engine":
    "{0}: {1} 프로그램으로 저장되었고, 파일 때문에 프로그램이 실행되는 일은 없습니다. --binary PATH를 추가하거나, 엔진에서 실행하려면 '{2} run'을 사용하세요",
  '{0}: {1} computed for 5 s without a system call, and was ended. It has io-threads {2}, and such threads can spin; set io-threads 1 for --binary':
    '{0}: {1} 프로그램이 시스템 호출 없이 5초 동안 계산하여 종료했습니다. io-threads {2} 설정의 스레드는 바쁜 대기를 할 수 있으니 --binary에는 io-threads 1을 설정하세요',
  '{0} is not met: {1}': '{0} 미충족: {1}',
  'Exit status: 0 as expected; 1 an expectation, invariant or requirement failed; 2 invalid usage or unreadable input.':
    '종료 상태: 0 예상대로, 1 기대값이나 불변 조건 또는 요구 사항 실패, 2 잘못된 사용법 또는 읽을 수 없는 입력.',
  'Fail unless orders resume in time': '주문이 제때 재개되지 않으면 실패',
  '--progress: requires --app': '--progress: --app이 필요합니다',
  '--accept: requires --require': '--accept: --require가 필요합니다',
  'Jobs on {0} are not measured: a script hands them out in another form, the list is changed by more than pushes and pops, or a worker put them back.':
    '{0}의 작업은 측정하지 않습니다. 스크립트가 다른 형태로 내주거나, push와 pop 외의 명령이 리스트를 바꾸거나, 워커가 작업을 되돌려 놓았습니다.',
  '--require and --progress are supported only for simulated runs':
    '--require와 --progress는 시뮬레이션 실행에서만 지원합니다',
  'never recovered': '복구되지 않음',
  'until repaired': '수리할 때까지',
  '  requirement not met': '  요구 사항 미충족',
  "Measure the application's downtime by the successes of this command and key pattern, such as 'SET order:*' (repeatable)":
    "이 명령과 키 패턴의 성공으로 애플리케이션의 중단 시간을 측정합니다. 예: 'SET order:*' (반복 가능)",
  'report {0} is not among the latest {1}': '보고서 {0}번은 최근 {1}개에 없습니다',
  '{0}[{1}]: is not a valid result': '{0}[{1}]: 올바른 결과가 아닙니다',
  'a client can report at most {0} pieces of work': '클라이언트는 작업을 최대 {0}개까지 보고할 수 있습니다',
  "expected a command and at most one key pattern, such as 'SET order:*', in at most {0} characters":
    "'SET order:*'처럼 명령 하나와 키 패턴 최대 하나를 {0}자 이내로 지정해야 합니다",
  'client libraries send {0} themselves, so it shows no work; name a command that reads or writes data':
    '{0} 명령은 클라이언트 라이브러리가 스스로 보내므로 작업을 나타내지 않습니다. 데이터를 읽거나 쓰는 명령을 지정하세요',
  '{0} is not a Redis command': '{0:은} Redis 명령이 아닙니다',
  '{0}: at most {1} patterns are allowed': '{0}: 패턴은 최대 {1}개까지 지정할 수 있습니다',
};
