/** Korean translations of the `--help` texts. */
export const helpKorean: Readonly<Record<string, string>> = {
  'Merge these files into one deployment, as docker compose and helm do: later files override earlier ones':
    '배포 하나를 이루는 파일들. docker compose나 helm처럼 뒤의 파일이 앞의 파일을 바꿈',
  'Also start the services in this Compose profile': '함께 시작할 Compose 프로파일',
  'Merge override files and set variables': '서로를 바꾸는 파일들과 변수',
  'Use one Compose file per machine': '서버마다 Compose 파일 하나씩',
  'Test a deployment:': '배포 시험:',
  'Write and run scenarios:': '시나리오 작성과 실행:',
  'Check invariants:': '불변 조건 검사:',
  'Watch and learn:': '보고 배우기:',
  'Compare with real servers:': '실제 서버와 비교:',
  'Runs:': '실행:',
  'Search:': '탐색:',
  'Connections:': '연결:',
  'Requirements:': '요구 사항:',
  'Findings and causes:': '발견 사항과 원인:',
  'Output:': '출력:',
  'Deployment:': '배포:',
  'Application:': '애플리케이션:',
  'Real servers:': '실제 서버:',
  'Help:': '도움말:',
  'Examples:': '예:',
  'Show help for a command': '도움말 보기',
  'Print the version number': '버전 보기',
  'Set the output language: en or ko (한국어); or set FAULTLINE_LANG for all commands':
    'en 또는 ko(한국어). FAULTLINE_LANG으로 모든 명령에 지정할 수 있음',
  'A deterministic simulator for Redis high availability. It injects faults and reports data loss, downtime and their causes.':
    'Redis 고가용성을 위한 결정적 시뮬레이터: 시드에 따라 장애를 일으키고, 무엇을 얼마나 오래, 왜 잃었는지 알려 줍니다.',
  'In a project that has installed it, type: {0}': '프로젝트에 설치했다면 이렇게 입력하세요: {0}',
  'Print JSON': 'JSON으로 출력',
  'Print one JSON document to standard output': '표준 출력에 JSON 문서 하나로 출력',
  'Print a one-line summary': '한 줄만 출력',
  'Start from this seed (default: 1)': '첫 시드(기본값: 1)',
  'Use this many worker threads (default: number of cores)': '작업 스레드 수(기본값: 코어 수)',

  // Help for `run`.
  'Run a scenario and report the results': '실행하고 보고하기',
  'Use this decimal seed, or start from it with --seeds (default: 1)':
    '실행의 시드, 여러 번이면 첫 시드(10진수, 기본값: 1)',
  'Run this many seeds and show distributions': '시드 여러 개로 실행하고 분포 보기',
  'Run only shard i of n (with --seeds)': '--seeds와 함께: n으로 나눈 것 중 i번째만',
  'Write all metrics as CSV, one row per run (with --seeds)': '--seeds와 함께: 실행마다 모든 수치를 한 줄씩 기록',
  'Choose virtual (simulation) or real (real Redis processes, Linux only) (default: virtual)':
    'virtual 또는 real. real은 Linux에서 실제 Redis 프로세스로 실행(기본값: virtual)',
  'Choose the network for --world real: namespaces (requires root) or loopback proxies (default: depends on your privileges)':
    '--world real과 함께: namespaces(root 필요) 또는 루프백의 proxies(기본값: 이 사용자가 쓸 수 있는 쪽)',
  'Start this server binary with --world real (default: redis-server)':
    '--world real과 함께: 시작할 서버(기본값: redis-server)',
  'Start this sentinel binary with --world real (default: the server, in sentinel mode)':
    '--world real과 함께: 시작할 센티널(기본값: 같은 서버를 센티널로)',
  'Rerun twice and report the first event that differs': '두 번 더 실행해서 처음으로 달라지는 이벤트 찾기',
  'Write every event as a JSON line (with --world real, write the server logs)':
    '모든 이벤트를 한 줄에 하나씩 JSON으로 저장(--world real이면 서버 로그)',
  'Save the run for `faultline replay`': '`faultline replay`로 재생할 수 있게 실행 저장',
  'Write a self-contained HTML report of the run': '서버 없이 브라우저로 여는 실행 페이지 하나 만들기',
  'Load custom invariants and workloads from these modules': '사용자 검사와 워크로드가 있는 모듈',
  'Run once per value and compare the results: as=VERSION,VERSION, failover-delay=TIME,TIME, or env.NAME=a,b with --app':
    '값마다 한 번씩 실행해서 나란히 비교: as=버전,버전, failover-delay=시간,시간, 또는 --app과 함께 env.NAME=a,b',
  'Run all servers as this version: redis-6.2, redis-7.0, redis-7.2, redis-7.4, redis-8.2, redis-8.8, valkey-8, valkey-8.1 or valkey-9 (default: from the images)':
    '모든 서버를 이 버전으로 실행: redis-6.2, redis-7.0, redis-7.2, redis-7.4, redis-8.2, redis-8.8, valkey-8, valkey-8.1, valkey-9 (기본값: 이미지에 적힌 버전)',
  'Compare two versions': '두 버전을 나란히 비교',
  'Print one line per run': '실행마다 한 줄만 출력',
  'Run your application, with its own packages, in the simulation; SERVICE=FILE runs it as that service of the deployment file':
    '사용자 프로그램을 자체 패키지와 함께 참여시킴. SERVICE=FILE이면 배포 파일의 그 서비스로',
  'Run this many instances of --app (default: 1)': '--app과 함께: 프로세스 수(기본값: 1)',
  'Wait for a debugger and break on the first line of --app':
    '--app과 함께: 디버거를 기다렸다가 프로그램의 첫 줄에서 멈춤',
  'Allow --app this native add-on, which can then change real data (repeatable)':
    '--app과 함께: 허용할 네이티브 애드온. 실제 데이터를 바꿀 수 있습니다(여러 번 지정 가능)',
  'Load mocks for what --app needs and the simulation lacks; see docs/reference/app-runtime.md':
    '--app과 함께: 시뮬레이션에 없는 것을 대신하는 모듈(docs/reference/app-runtime.md)',
  'Run many seeds and show distributions': '여러 시드로 실행하고 분포 보기',
  'Rerun twice and compare every event': '두 번 더 실행해서 모든 이벤트 비교',
  'Search for failures and shrink them': '위반과 최악의 경우를 찾아서 줄이기',
  'Replay a saved failure exactly': '저장한 실패를 그대로 재생',
  'Test which faults each quorum survives': '쿼럼별로 어떤 장애를 견디는지 시험',
  'Open a saved failure in the web UI': '저장한 실패를 브라우저 타임라인으로',
  'Run one seed and print the report': '한 번 실행하고 보고',
  'Run 200 seeds on your deployment': '내 배포를 시드 200개로 실행하고 분포 보기',
  'Write an HTML report to share': '보낼 수 있는 실행 페이지',
  'Run your application with its client library': '내 프로그램을 클라이언트 라이브러리와 함께 참여시키기',
  'Compare two settings': '두 설정을 나란히 비교',

  // Help for `list`, `replay`, `view` and `server`.
  'List built-in scenarios, faults, targets and invariants': '내장 시나리오, 장애, 대상, 불변 조건 목록',
  'List the faults and actions that a plan can use, with their parameters':
    '계획에 쓸 수 있는 장애와 동작, 그 매개변수',
  'Create a runnable test or scenario to edit': '바로 실행되는 테스트나 시나리오를 만들어, 고쳐 쓰게 합니다',
  'NAME.test.ts for a test, or the name of a JSON scenario': '테스트는 NAME.test.ts, JSON 시나리오는 그 이름',
  'Deployment file to use in the scenario': '시나리오에 쓸 배포 파일',
  'List the roles that a plan can target': '계획의 대상으로 쓸 수 있는 역할',
  'List the invariants that a scenario can set expectations for': '시나리오가 결과를 예상할 수 있는 검사',
  'Print the JSON Schema for scenarios, for editor completion and validation':
    '시나리오의 JSON 스키마. 편집기가 자동 완성과 검사에 씁니다',
  'Replay a saved run exactly, and verify that it has the same hash and fails in the same way':
    '저장한 실행을 그대로 재생: 해시가 같은지, 같은 방식으로 실패하는지 확인',
  'File written by `faultline run --save`, `explore` or `shrink`':
    '`faultline run --save`, `explore`, `shrink`가 만든 파일',
  'Load the custom invariants and workloads that the run used': '실행을 만들 때 쓴 사용자 검사와 워크로드 모듈',
  'Load the property module that the run used': '실행을 판정한 속성 모듈',
  'Serve the timeline, the course and the sandbox on 127.0.0.1 until you press Ctrl-C':
    '127.0.0.1에서 타임라인, 강좌, 샌드박스 열기. Ctrl-C로 종료',
  'File to open: a saved run, failure, report, trace, JSON scenario or Compose file':
    '바로 열 파일: 저장한 실행, 실패, 보고서, 트레이스, JSON 시나리오, Compose 파일',
  'Listen on this port (default: any free port)': '열 포트(기본값: 비어 있는 포트)',
  'Run the engine on real TCP, with redis-server arguments: [CONF] [--port N …]':
    '엔진을 실제 TCP로 실행. redis-server처럼 시작: [CONF] [--port N …]',

  'Run the engine on real TCP, with the same arguments as redis-server. CONF is a redis.conf file. A final "-" reads\nmore configuration from standard input. Command-line options override both.':
    '엔진을 실제 TCP로 실행합니다. redis-server처럼 시작합니다. CONF는 redis.conf 파일입니다. 끝에 "-"를 쓰면\n표준 입력에서 설정을 더 읽습니다. 옵션이 둘 다보다 우선합니다.',
  'Listen on this port (default: 6379; 0 disables it)': '포트. 없으면 6379, 0이면 열지 않음',
  'Replicate from this primary (also accepts "--replicaof HOST PORT" as one argument)':
    '그 프라이머리를 복제("--replicaof HOST PORT"처럼 인수 하나로 써도 됨)',
  'Set any redis.conf directive': 'redis.conf의 모든 지시어',
  'Run as a sentinel (requires a configuration file)': '센티널로 실행. 설정 파일이 필요함',
  'Print the version': '버전 보기',
  'Print this help': '이 도움말 보기',
  'Environment:': '환경 변수:',
  "Append the engine's instrumentation events to FILE, one JSON document per line":
    '엔진이 스스로 남기는 기록을 한 줄에 JSON 하나씩 덧붙임',
  'Emulate this version: {0}': '그 버전으로 실행: {0}',
  '{0} must be one of {1}, but is {2}': '{0}의 값이 {2}입니다. 다음 중 하나여야 합니다: {1}',
  'Listen on all addresses, port 6379': '모든 주소의 6379번 포트',
  'Read more directives from standard input': '표준 입력에서 지시어를 더 읽음',

  // Help for `explore` and `shrink`.
  'Search seeds and plans for violations and worst cases, and shrink any failures':
    '시드와 계획을 바꿔 가며 위반과 최악의 경우를 찾고, 찾은 것을 줄이기',
  'Scenario names, Compose files or JSON scenarios': '시나리오 이름, Compose 파일, JSON 시나리오',
  'Set the total number of runs across all shards (default: 200, or as many as fit in --budget)':
    '모든 몫을 합한 실행 횟수(기본값: 200, --budget이 있으면 시간이 되는 만큼)',
  'Limit the time spent searching and shrinking: 500ms, 60s, 5m, 1h': '찾고 줄이는 데 쓸 시간: 500ms, 60s, 5m, 1h',
  'Stop at the first failing run': '처음 실패하는 실행에서 탐색 끝내기',
  'Run only shard i of n of the seeds': '시드를 n으로 나눈 것 중 i번째만',
  'Steer the search towards the worst data loss, longest downtime or rarest behaviour: loss, outage, rare':
    '주로 이어 갈 실행: 유실이 가장 많은 것(loss), 중단이 가장 긴 것(outage), 가장 드문 전개(rare)',
  'Use only new seeds; do not mutate plans': '새 시드만 쓰고, 기존 계획을 바꾸지 않기',
  'Do not shrink failures': '찾은 실패를 줄이지 않기',
  'Save the search state to this file after each round, and resume from it':
    '라운드마다 탐색 상태를 여기에 저장하고, 다음에 이어 가기',
  'Write failures to this directory (default: faultline-failures)':
    '실패를 저장할 디렉터리(기본값: faultline-failures)',
  'Inject these bugs into the engine (comma-separated names)': '엔진에 심을 버그 이름, 쉼표로 구분',
  'Load custom invariants and workloads from these modules in each worker':
    '작업 스레드마다 불러올 사용자 검사와 워크로드 모듈',
  'Write a JUnit report': 'JUnit 보고서 만들기',
  'Distribute runs to other machines through a Redis server, such as redis://host:6379; see the worker command':
    'redis://host:6379 같은 Redis를 거쳐 다른 컴퓨터가 실행하게 하기: worker 참고',
  'Size each round for this many machines, at 64 runs each (default: 1)':
    '염두에 둔 컴퓨터 수: 라운드마다 한 대에 64회씩 실행(기본값: 1)',
  'Execute runs for searches that use --queue, until stopped': '--queue를 쓴 탐색의 실행을 종료할 때까지 맡기',
  'Address of the queue: redis://host:6379': '실행을 나누어 주는 곳: redis://host:6379',
  'Load the same custom invariants and workloads as the search':
    '탐색에 지정한 것과 같은, 직접 만든 검사와 작업 부하 모듈',
  'Load the same property module as the search': '탐색의 속성 모듈',
  'Merge shard reports into the report that a single machine would have produced':
    '모든 샤드의 보고서를 하나로: 컴퓨터 한 대가 출력했을 보고서',
  'Output of `faultline explore … --shard I/N --json` from every shard':
    '샤드마다 `faultline explore … --shard I/N --json`이 출력한 보고서',
  'Load the same custom invariants and workloads as the shards': '샤드에 지정한, 직접 만든 검사와 작업 부하 모듈',
  'Load the same property module as the shards': '샤드에 지정한 속성 모듈',
  'Print GitHub Actions annotations': 'GitHub Actions 주석 출력',
  'Print one line per scenario and per failure': '시나리오와 실패마다 한 줄만 출력',
  'In each round, half the runs use new seeds and half mutate the plans of interesting runs (--no-mutate uses new seeds only).':
    '라운드마다 절반은 새 시드로, 절반은 눈에 띄는 실행의 계획을 바꿔서 실행합니다(--no-mutate이면 새 시드만).',
  'Run 1,000 times on all cores': '모든 코어로 1,000번 실행',
  'Search for five more minutes each time': '실행할 때마다 5분씩 더',
  'Mutate the plan to find the worst data loss': '계획을 바꿔서 나올 수 있는 최악의 유실',
  'Run one of four CI jobs': 'CI에서 작업 넷 중 하나로',
  'Test whether the search finds an injected bug': '엔진에 심은 버그를 찾아내는지 보기',
  'Exit status: 0 as expected; 1 an expectation or invariant failed; 2 invalid usage or unreadable input.':
    '종료 상태: 0 예상대로임, 1 예상이나 불변 조건이 어긋남, 2 사용법이 틀렸거나 입력을 읽을 수 없음.',
  'Exit status: 0 no failures; 1 at least one run failed; 2 invalid usage or unreadable input; 130 interrupted.':
    '종료 상태: 0 실패 없음, 1 실패한 실행이 있음, 2 사용법이 틀렸거나 입력을 읽을 수 없음, 130 중단됨.',
  'Find the smallest plan, workload and deployment that still fail in the same way':
    '같은 방식으로 실패하는 가장 작은 계획, 워크로드, 배포 찾기',
  'Saved run, or scenario (with --seed)': '저장한 실행, 또는 시나리오(--seed와 함께)',
  'Use this failing seed (default: 1; a saved run uses its own)':
    '실패하는 시드(기본값: 1, 저장한 실행에는 정해져 있음)',
  'Preserve this failure (default: the saved one, or the one closest to the root cause)':
    '유지할 실패(기본값: 저장된 것, 없으면 근본 원인에 가장 가까운 것)',
  'Stop after this many runs (default: 400)': '이만큼 실행한 뒤 그만두기(기본값: 400)',
  'Write the result to this directory (default: faultline-failures)':
    '결과를 저장할 디렉터리(기본값: faultline-failures)',
  'Do not shrink this part: deployment, workload or plan (repeatable)':
    '그대로 둘 것: deployment, workload, plan. 여러 번 쓸 수 있음',
  'Load the custom invariants and workloads that the failure needs': '실패할 때 쓰인 사용자 검사와 워크로드 모듈',
  'Load the module with the failing property': '실패한 속성이 있는 모듈',
  'Hide progress output': '진행 상황 숨기기',
  'Shrink a failure saved by explore or run --save': 'explore나 run --save가 저장한 실패',
  'Shrink a failing seed': '실패하는 시드',
  'Shrink only the plan': '계획만 줄이기',

  // Help for `check`.
  'Inject crashes, pauses, power loss and partitions into your deployment, and report downtime and data loss':
    '내 배포에 크래시, 일시 정지, 전원 차단, 네트워크 단절을 주입하고 중단 시간과 데이터 유실을 보고',
  'Run every single fault in full with this many seeds (default: up to 12 as needed, and interchangeable faults once)':
    '모든 단일 장애를 이 수만큼의 시드로 끝까지 실행 (기본값: 필요에 따라 최대 12개, 서로 바꿔도 같은 장애는 한 번만)',
  'Also run every pair of simultaneous faults': '두 장애가 한꺼번에 일어나는 경우도 모두',
  'Run every pair with this many seeds (default: up to 4 as needed)':
    '모든 장애 쌍을 이 수만큼의 시드로 실행 (기본값: 필요에 따라 최대 4개)',
  'Set how long each fault lasts: 90s, 5m (default: long enough for this configuration to recover)':
    '장애가 이어지는 시간: 90s, 5m(기본값: 이 설정이 복구하는 데 필요한 시간)',
  'Assign processes to machines and machines to zones from this YAML file':
    '어느 프로세스가 어느 서버에, 어느 서버가 어느 존에 있는지(YAML)',
  'Test an upgrade to this Redis or Valkey version, with a fault at each step, instead of the usual faults':
    '장애 대신 그 버전의 Redis나 Valkey로 업그레이드하는 과정을, 단계마다 장애를 넣어 실행',
  'Test the upgrade order and rollback': '어느 노드부터 올리고, 되돌릴 수 있는지',
  'Print only the table; do not look for configuration problems': '표만 만들고 문제점은 찾지 않기',
  'With --fix: also write the fixes that need a migration of data or clients':
    '--fix와 함께: 데이터나 클라이언트의 마이그레이션이 필요한 수정도 포함',
  'Show one run of this fault in full, using --seed; works with --save and --html':
    '그 장애의 실행 하나를 자세히(--seed, --save, --html과 함께)',
  'Save the run for `faultline replay` (with --show)': '--show와 함께: `faultline replay`로 재생할 수 있게 실행 저장',
  'Write an HTML report of the table, or of the run with --show':
    '표를 페이지 하나로 만들기. --show가 있으면 그 실행을',
  'Print only the verdict lines': '판정 줄만 출력',
  'Also run every pair of faults': '두 장애가 한꺼번에 일어나는 경우까지',
  'Combine plain configuration files': '설정 파일들을 모아 배포 하나로',
  'Exit with status 1 if a requirement is not met (for CI)': '충족하지 못하면 종료 상태 1: CI에서 쓸 때',
  'Show how each fault affects your application': '장애마다 내 프로그램이 겪는 일까지',
  'Write fixed copies and compare the results': '고칠 수 있는 것을 사본에서 고치고, 두 표를 나란히 보기',
  'Show one run in full (add --html FILE for a timeline)': '그중 실행 하나를 자세히(--html FILE이면 타임라인으로)',

  // Help for `quorum`, `claims` and `compare`.
  'Test up to this many sentinels (default: 7)': '시험할 최대 센티널 수(기본값: 7)',
  'Test clusters with up to this many primaries (default: 5)': '시험할 클러스터의 최대 프라이머리 수(기본값: 5)',
  'Run only one table: sentinel or cluster': 'sentinel 또는 cluster',
  'Print only the verdict': '판정만 출력',
  'Test common claims about Redis and give each a verdict: holds, holds if or refuted':
    'Redis에 관한 통념을 하나씩 실행해서 판정: 성립, 조건부 성립, 반증됨',
  'Test only these claims (comma-separated numbers)': '이 번호만, 쉼표로 구분',
  'Write all verdicts to a Markdown file': '모든 판정을 담은 페이지 만들기',
  'Compare a Markdown file with the current results': '페이지를 실행 결과와 비교',
  'Print one line per claim': '하나마다 한 줄만 출력',
  'Test all claims and show verdicts and evidence': '모든 주장과 그 판정, 근거',
  'Test two claims': '그중 두 개',
  'Write all verdicts as Markdown': '모든 판정을 담은 페이지 만들기',
  'Verify that the file is up to date': '페이지가 지금의 실행 결과와 같은지 확인',
  'Exit status: 0 all verdicts are as recorded and the file is up to date; 1 a verdict or the file differs; 2 invalid usage or unreadable input.':
    '종료 상태: 0 모든 판정과 페이지가 기록대로임, 1 다른 것이 있음, 2 사용법이 틀렸거나 입력을 읽을 수 없음.',
  'Run a scenario in the simulation and on real Redis, and compare the results (Linux only)':
    '같은 시나리오를 시뮬레이션과 실제 Redis 프로세스에서 실행해서 나란히 비교(Linux)',
  'Scenario names or files': '시나리오 이름이나 파일',
  'Run each scenario this many times on real Redis (default: 3)': '시나리오마다 실제 실행 횟수(기본값: 3)',
  'Simulate each scenario this many times (default: 20)': '시나리오마다 가상 실행 횟수(기본값: 20)',
  'Run this many real runs in parallel (default: 1)': '동시에 할 실제 실행 수(기본값: 1)',
  'Start this server binary (default: redis-server)': '시작할 서버(기본값: redis-server)',
  'Start this sentinel binary (default: the server, in sentinel mode)': '시작할 센티널(기본값: 같은 서버를 센티널로)',
  'Choose the network: namespaces (requires root) or loopback proxies (default: depends on your privileges)':
    'namespaces(root 필요) 또는 루프백의 proxies(기본값: 이 사용자가 쓸 수 있는 쪽)',
  "Add a third column for Faultline's own server on real TCP": '셋째 열: 실제 TCP에서 실행한 Faultline 자체 서버',
  'Use this many worker threads for simulated runs (default: number of cores)':
    '가상 실행에 쓸 작업 스레드 수(기본값: 코어 수)',
  'Print one line per scenario, plus any differences': '하나마다 한 줄과 다른 점만 출력',
  'Find out which faults your deployment survives': '내 배포가 어떤 장애를 견디는지 확인',
  'Use it as a CI gate': 'CI에서 통과 조건으로 사용',
  'Write a failover test to edit': '고쳐 쓸 수 있는 페일오버 테스트 만들기',
  'Take the course on failover': '페일오버 강좌 듣기',
  'Search your build for bugs': '직접 빌드한 서버에서 버그 탐색',
  'Print all report tables': '보고서의 모든 표를 출력',
  'Scenario name, JSON scenario, saved run, or deployment (Compose file, Helm values, Kubernetes manifests, redis.conf)':
    '시나리오 이름이나 JSON, 저장한 실행, 또는 배포: Compose 파일, Helm 값, Kubernetes 매니페스트, redis.conf',
  'Stop after this time, including findings; likely faults run first: 30s, 5m (default: no limit)':
    '문제점 조사를 포함해 이 시간이 지나면 멈춤. 일어나기 쉬운 장애부터 실행함: 30s, 5m(기본값: 모두 실행)',
  "Set the exit status from requirements: 'survives=1machine,rpo<=1s,rto<=15s'; also accepts lost<=0.1%, and with --app counts such as lost-jobs<=0 (docs/reference/app-runtime.md)":
    "종료 상태를 정하는 요구 사항: 'survives=1machine,rpo<=1s,rto<=15s'. lost<=0.1%도 되고, --app과 함께 lost-jobs<=0 같은 개수도 됨 (docs/reference/app-runtime.md)",
  'Evaluate --require even though this is not modelled: {0}': '모델링하지 않은 것을 빼고 --require를 판정함: {0}',
  'Put each container of a Compose project on its own host (default: one shared host)':
    'Compose 프로젝트의 컨테이너마다 호스트가 따로 있다고 가정(기본값: 하나를 공유)',
  'Run only faults whose name contains this text': '이름에 이 글자가 있는 장애만 실행',
  'Set a variable for --app and deployment files; NAME alone takes its value from the shell (repeatable)':
    '--app과 배포 파일의 변수. NAME만 쓰면 셸의 값을 가져옴. 여러 번 쓸 수 있음',
  'Simulate every run again, and neither read nor write stored results':
    '저장된 결과를 읽거나 쓰지 않고 모든 실행을 다시 시뮬레이션',
  'Use this many worker threads with --why (default: number of cores)': '--why에 쓸 워커 스레드 수(기본값: 코어 수)',
  'Use this many worker threads with --seeds or --why (default: number of cores)':
    '--seeds나 --why에 쓸 워커 스레드 수(기본값: 코어 수)',
  'With --show: find what the loss or downtime of that run depends on, by experiment':
    '--show와 함께: 그 실행의 유실이나 중단이 무엇에 달려 있는지 실험으로 찾습니다',
  'With --show: repeat an experiment of --why': '--show와 함께: --why의 실험을 다시 실행합니다',
  'Find the steps and settings that the loss or downtime depends on, by running again with each one changed':
    '단계와 설정을 하나씩 바꿔 다시 실행해, 유실이나 중단이 무엇에 달려 있는지 찾습니다',
  'Repeat an experiment of --why: make these changes first (comma-separated names)':
    '--why의 실험을 다시 실행합니다. 이 변경을 먼저 적용합니다(쉼표로 구분한 이름)',
  'Find what the loss depends on': '유실이 무엇에 달려 있는지 찾기',
  'Is quorum 2 enough for 5 sentinels?': '센티널 5개에 쿼럼 2면 충분할까?',
  'Show how many sentinels, or cluster primaries, can fail before failover stops working':
    '센티널이나 클러스터 프라이머리가 몇 개까지 다운돼도 페일오버가 되는지 보여 줍니다',
  'Run this many seeds per Sentinel case, and a fifth as many per Cluster case (default: 1, and more where one failure decides)':
    '센티널은 경우마다 이만큼, 클러스터는 그 5분의 1만큼 시드를 실행합니다(기본값: 1, 장애 하나로 결과가 갈리는 경우에는 더 많이)',
  'Also list what was never reached, and all distributions': '도달하지 못한 상황과 모든 분포도 출력합니다',
  'Assume that systemd or another supervisor restarts the servers of configuration files':
    '설정 파일의 서버를 systemd 같은 슈퍼바이저가 재시작한다고 가정',
  'Of several independent servers, check only this one and its replicas (default: each in turn)':
    '독립된 서버가 여럿이면 이 서버와 그 복제본만 검사 (기본값: 하나씩 모두)',
};
