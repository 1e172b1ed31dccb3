/** What `--help` says, in Korean. */
export const helpKorean: Readonly<Record<string, string>> = {
  'files of one deployment, as docker compose and helm take them: later ones change earlier ones':
    '배포 하나를 이루는 파일들. docker compose나 helm처럼 뒤의 파일이 앞의 파일을 바꿈',
  'a profile of the compose file whose services are started too': '함께 시작할 Compose 프로파일',
  'files that change one another, and variables': '서로를 바꾸는 파일들과 변수',
  'a compose file for each machine': '서버마다 Compose 파일 하나씩',
  'Test a deployment:': '배포 시험:',
  'Find and reproduce failures:': '실패 찾기와 재현:',
  'Write scenarios:': '시나리오 작성:',
  'Study Redis:': 'Redis 살펴보기:',
  'Help:': '도움말:',
  'Examples:': '예:',
  'display help for command': '도움말 보기',
  'output the version number': '버전 보기',
  'en or ko (한국어); FAULTLINE_LANG does the same for every command':
    'en 또는 ko(한국어). FAULTLINE_LANG으로 모든 명령에 지정할 수 있음',
  'A deterministic simulator for Redis high availability: breaks things from a seed and says what was lost, for how long, and why.':
    'Redis 고가용성을 위한 결정적 시뮬레이터: 시드에 따라 장애를 일으키고, 무엇을 얼마나 오래, 왜 잃었는지 알려 줍니다.',
  'Exit status: 0 as expected; 1 an expectation or invariant failed; 2 wrong usage or unreadable input.':
    '종료 상태: 0 예상대로임, 1 예상이나 불변 조건이 어긋남, 2 사용법이 틀렸거나 입력을 읽을 수 없음.',
  'as JSON': 'JSON으로 출력',
  'one JSON document on standard output': '표준 출력에 JSON 문서 하나로 출력',
  'one line': '한 줄만 출력',
  'the first seed (default: 1)': '첫 시드(기본값: 1)',
  'worker threads (default: the cores)': '작업 스레드 수(기본값: 코어 수)',

  // run
  'run and report': '실행하고 보고하기',
  'decimal seed of the run, or of the first one (default: 1)': '실행의 시드, 여러 번이면 첫 시드(10진수, 기본값: 1)',
  'run this many seeds and show distributions': '시드 여러 개로 실행하고 분포 보기',
  'with --seeds: only the i-th of n shares': '--seeds와 함께: n으로 나눈 것 중 i번째만',
  'with --seeds: write a line for each run, with every figure': '--seeds와 함께: 실행마다 모든 수치를 한 줄씩 기록',
  'with --seeds: worker threads (default: the cores)': '--seeds와 함께: 작업 스레드 수(기본값: 코어 수)',
  'virtual or real: on real Redis processes, on Linux (default: virtual)':
    'virtual 또는 real. real은 Linux에서 실제 Redis 프로세스로 실행(기본값: virtual)',
  'with --world real: namespaces (as root), or proxies on the loopback (default: what this user can have)':
    '--world real과 함께: namespaces(root 필요) 또는 루프백의 proxies(기본값: 이 사용자가 쓸 수 있는 쪽)',
  'with --world real: the server to start (default: redis-server)':
    '--world real과 함께: 시작할 서버(기본값: redis-server)',
  'with --world real: the sentinel to start (default: the server, as a sentinel)':
    '--world real과 함께: 시작할 센티널(기본값: 같은 서버를 센티널로)',
  'run twice more and name the first event that differs': '두 번 더 실행해서 처음으로 달라지는 이벤트 찾기',
  'write every event, one JSON line each (with --world real: the logs of the servers)':
    '모든 이벤트를 한 줄에 하나씩 JSON으로 저장(--world real이면 서버 로그)',
  'save the run for `npx faultline replay`': '`npx faultline replay`로 재생할 수 있게 실행 저장',
  'write one page of the run, which opens in a browser without a server':
    '서버 없이 브라우저로 여는 실행 페이지 하나 만들기',
  'modules with own checks and workloads': '사용자 검사와 워크로드가 있는 모듈',
  'a module that exports `property`: from a report, what is wrong with the run, or nothing':
    '`property`를 내보내는 모듈: 보고서를 받아 잘못된 점을 반환하고, 없으면 아무것도 반환하지 않음',
  'one run for each value, side by side: as=VERSION,VERSION, or with --app env.NAME=a,b':
    '값마다 한 번씩 실행해서 나란히 비교: as=버전,버전, 또는 --app과 함께 env.NAME=a,b',
  'all servers are of this version: redis-7.0, redis-7.2, redis-7.4, redis-8.2, redis-8.8, valkey-8 or valkey-9 (default: what images say)':
    '모든 서버를 이 버전으로 실행: redis-7.0, redis-7.2, redis-7.4, redis-8.2, redis-8.8, valkey-8, valkey-9 (기본값: 이미지에 적힌 버전)',
  'two versions, side by side': '두 버전을 나란히 비교',
  'one line a run': '실행마다 한 줄만 출력',
  'a program of yours takes part, with its own packages; SERVICE=FILE: as that service of a deployment file':
    '사용자 프로그램을 자체 패키지와 함께 참여시킴. SERVICE=FILE이면 배포 파일의 그 서비스로',
  'with --app: so many processes of it (default: 1)': '--app과 함께: 프로세스 수(기본값: 1)',
  "with --app: wait for a debugger, and stop at the program's first line":
    '--app과 함께: 디버거를 기다렸다가 프로그램의 첫 줄에서 멈춤',
  'with --app: a module that exports what the virtual world lacks: docs/applications.md':
    '--app과 함께: 가상 세계에 없는 것을 대신하는 모듈(docs/applications.md)',
  'a campaign, with distributions': '여러 시드로 실행하고 분포 보기',
  'run again, twice, and compare every event': '두 번 더 실행해서 모든 이벤트 비교',
  'search for violations and the worst, shrink what is found': '위반과 최악의 경우를 찾아서 줄이기',
  'run a saved failure again, bit for bit': '저장한 실패를 그대로 재생',
  'which failures a quorum survives: every cell run': '쿼럼이 어떤 장애를 견디는지, 칸마다 실행',
  "what the operator's notes say, and what runs show": '운영 노트의 주장과 실행 결과',
  'one page of that run, to look at or to send': '그 실행을 보거나 보낼 수 있는 페이지',
  'the browser timeline, on a saved failure': '저장한 실패를 브라우저 타임라인으로',
  'the engine on real TCP': '엔진을 실제 TCP로',
  'one run, reported': '한 번 실행하고 보고',
  'your deployment, 200 seeds, as distributions': '내 배포를 시드 200개로 실행하고 분포 보기',
  'a page of the run, to send': '보낼 수 있는 실행 페이지',
  'your program takes part, with its client library': '내 프로그램을 클라이언트 라이브러리와 함께 참여시키기',
  'two settings, side by side': '두 설정을 나란히 비교',

  // list, replay, view, server
  'what there is': '시나리오 목록',
  'the faults and actions that a plan can name, with their parameters': '계획에 쓸 수 있는 장애와 동작, 그 매개변수',
  'write a scenario that runs at once, to be changed': '바로 실행되는 시나리오를 만들어, 고쳐 쓰게 합니다',
  'its name, and that of its file': '시나리오와 파일의 이름',
  'a deployment file that it is about': '시나리오에 쓸 배포 파일',
  'the roles that a plan can aim at': '계획의 대상으로 쓸 수 있는 역할',
  'the checks that a scenario can expect something of': '시나리오가 결과를 예상할 수 있는 검사',
  'the JSON Schema of scenarios, by which editors complete and check them':
    '시나리오의 JSON 스키마. 편집기가 자동 완성과 검사에 씁니다',
  'run a saved run again, bit for bit: whether its hash is the same, and whether it fails in the same way':
    '저장한 실행을 그대로 재생: 해시가 같은지, 같은 방식으로 실패하는지 확인',
  'a file that `npx faultline run --save`, `explore` or `shrink` wrote':
    '`npx faultline run --save`, `explore`, `shrink`가 만든 파일',
  'modules with own checks and workloads that the run was made with': '실행을 만들 때 쓴 사용자 검사와 워크로드 모듈',
  'a module with the property that it was judged by': '실행을 판정한 속성 모듈',
  'the browser timeline on 127.0.0.1, until Ctrl-C': '127.0.0.1에서 브라우저 타임라인 열기, Ctrl-C로 종료',
  'opened at once: a saved run, a failure, a report, a trace, a scenario as JSON, or a compose file':
    '바로 열 파일: 저장한 실행, 실패, 보고서, 트레이스, JSON 시나리오, Compose 파일',
  'where to serve it (default: any port that is free)': '열 포트(기본값: 비어 있는 포트)',
  'the engine on real TCP, started the way redis-server is: [CONF] [--port N …]':
    '엔진을 실제 TCP로 실행. redis-server처럼 시작: [CONF] [--port N …]',

  'The engine on real TCP, started the way redis-server is. CONF is a redis.conf; "-" at the end reads\nmore configuration from standard input; options win over both.':
    '엔진을 실제 TCP로 실행합니다. redis-server처럼 시작합니다. CONF는 redis.conf 파일입니다. 끝에 "-"를 쓰면\n표준 입력에서 설정을 더 읽습니다. 옵션이 둘 다보다 우선합니다.',
  'the port, 6379 unless given; 0 for none': '포트. 없으면 6379, 0이면 열지 않음',
  'follow that primary ("--replicaof HOST PORT" in one argument does as well)':
    '그 프라이머리를 복제("--replicaof HOST PORT"처럼 인수 하나로 써도 됨)',
  'any directive of redis.conf': 'redis.conf의 모든 지시어',
  'be a sentinel; needs a configuration file': '센티널로 실행. 설정 파일이 필요함',
  'print the version': '버전 보기',
  'print this': '이 도움말 보기',
  'Environment:': '환경 변수:',
  'append what the engine notes about itself, one JSON document a line':
    '엔진이 스스로 남기는 기록을 한 줄에 JSON 하나씩 덧붙임',
  'be that version: {0}': '그 버전으로 실행: {0}',
  '{0} is {1}, and must be one of {2}': '{0}의 값이 {1}입니다. 다음 중 하나여야 합니다: {2}',
  'on every address, port 6379': '모든 주소의 6379번 포트',
  'with more directives on standard input': '표준 입력에서 지시어를 더 읽음',

  // explore, shrink
  'search seeds and plans for violations and for the worst that can happen; shrink what is found':
    '시드와 계획을 바꿔 가며 위반과 최악의 경우를 찾고, 찾은 것을 줄이기',
  'scenarios by name, compose files, scenarios as JSON': '시나리오 이름, Compose 파일, JSON 시나리오',
  'runs of all shards together (default: 200, with --budget as many as it takes)':
    '모든 몫을 합한 실행 횟수(기본값: 200, --budget이 있으면 시간이 되는 만큼)',
  'how long to search and shrink: 500ms, 60s, 5m, 1h': '찾고 줄이는 데 쓸 시간: 500ms, 60s, 5m, 1h',
  'end the search with the first run that fails': '처음 실패하는 실행에서 탐색 끝내기',
  'only the i-th of n shares of the seeds': '시드를 n으로 나눈 것 중 i번째만',
  'go on mostly from runs of the worst loss, the longest outage, or the rarest course: loss, outage, rare':
    '주로 이어 갈 실행: 유실이 가장 많은 것(loss), 중단이 가장 긴 것(outage), 가장 드문 전개(rare)',
  'fresh seeds only, no new plans from old ones': '새 시드만 쓰고, 기존 계획을 바꾸지 않기',
  'leave failures as they were found': '찾은 실패를 줄이지 않기',
  'keep the state of the search here after each round, and go on from it':
    '라운드마다 탐색 상태를 여기에 저장하고, 다음에 이어 가기',
  'where failures are written (default: faultline-failures)': '실패를 저장할 디렉터리(기본값: faultline-failures)',
  'plant bugs in the engine, by their names, separated by commas': '엔진에 심을 버그 이름, 쉼표로 구분',
  'modules with own checks and workloads, which each worker loads':
    '작업 스레드마다 불러올 사용자 검사와 워크로드 모듈',
  'write a JUnit report': 'JUnit 보고서 만들기',
  'let other machines make the runs, by a Redis such as redis://host:6379: see worker':
    'redis://host:6379 같은 Redis를 거쳐 다른 컴퓨터가 실행하게 하기: worker 참고',
  'how many machines are meant: a round has 64 runs for each (default: 1)':
    '염두에 둔 컴퓨터 수: 라운드마다 한 대에 64회씩 실행(기본값: 1)',
  'make runs for searches with --queue, until it is told to end': '--queue를 쓴 탐색의 실행을 종료할 때까지 맡기',
  'where they are given out: redis://host:6379': '실행을 나누어 주는 곳: redis://host:6379',
  'modules with own checks and workloads, as the search was given them':
    '탐색에 지정한 것과 같은, 직접 만든 검사와 작업 부하 모듈',
  'the module with its property': '탐색의 속성 모듈',
  'one report of those of all shards: what a single machine would have printed':
    '모든 샤드의 보고서를 하나로: 컴퓨터 한 대가 출력했을 보고서',
  'what `npx faultline explore … --shard I/N --json` printed, of every shard':
    '샤드마다 `npx faultline explore … --shard I/N --json`이 출력한 보고서',
  'modules with own checks and workloads that the shards were given': '샤드에 지정한, 직접 만든 검사와 작업 부하 모듈',
  'the module with the property that they were given': '샤드에 지정한 속성 모듈',
  'print annotations of GitHub Actions': 'GitHub Actions 주석 출력',
  'one line for each scenario and each failure': '시나리오와 실패마다 한 줄만 출력',
  'Half of each round are fresh seeds, half are new plans made from those of interesting runs (--no-mutate: fresh seeds only).':
    '라운드마다 절반은 새 시드로, 절반은 눈에 띄는 실행의 계획을 바꿔서 실행합니다(--no-mutate이면 새 시드만).',
  '1,000 runs on all cores': '모든 코어로 1,000번 실행',
  'five minutes more each time it is called': '실행할 때마다 5분씩 더',
  'the worst loss that changes of its plan can bring about': '계획을 바꿔서 나올 수 있는 최악의 유실',
  'one job of four in continuous integration': 'CI에서 작업 넷 중 하나로',
  'does it find a bug that is planted in the engine?': '엔진에 심은 버그를 찾아내는지 보기',
  'Exit status: 0 nothing failed; 1 some run failed; 2 wrong usage or unreadable input; 130 interrupted.':
    '종료 상태: 0 실패 없음, 1 실패한 실행이 있음, 2 사용법이 틀렸거나 입력을 읽을 수 없음, 130 중단됨.',
  'the smallest plan, workload and deployment that still fail in the same way':
    '같은 방식으로 실패하는 가장 작은 계획, 워크로드, 배포 찾기',
  'a saved run, or a scenario (with --seed)': '저장한 실행, 또는 시나리오(--seed와 함께)',
  'the seed that fails (default: 1; a saved run has its own)': '실패하는 시드(기본값: 1, 저장한 실행에는 정해져 있음)',
  'the failure to keep (default: the saved one, or the one nearest to the root)':
    '유지할 실패(기본값: 저장된 것, 없으면 근본 원인에 가장 가까운 것)',
  'give up after so many runs (default: 400)': '이만큼 실행한 뒤 그만두기(기본값: 400)',
  'where the result is written (default: faultline-failures)': '결과를 저장할 디렉터리(기본값: faultline-failures)',
  'leave this as it is: deployment, workload or plan; may be given several times':
    '그대로 둘 것: deployment, workload, plan. 여러 번 쓸 수 있음',
  'modules with own checks and workloads that it fails with': '실패할 때 쓰인 사용자 검사와 워크로드 모듈',
  'a module with the property that it fails': '실패한 속성이 있는 모듈',
  'no progress': '진행 상황 숨기기',
  'a failure that explore or run --save wrote': 'explore나 run --save가 저장한 실패',
  'a seed that fails': '실패하는 시드',
  'only the plan becomes smaller': '계획만 줄이기',

  // check
  'your own deployment: what it survives, and what it can lose: every failure run, over seeds':
    '내 배포가 무엇을 견디고 무엇을 잃는지, 장애마다 여러 시드로 실행해서 점검',
  'a compose file, Helm values, Kubernetes manifests, redis.conf and sentinel.conf':
    'Compose 파일, Helm 값, Kubernetes 매니페스트, redis.conf와 sentinel.conf',
  'runs of each single failure (default: 12)': '장애 하나마다 실행 횟수(기본값: 12)',
  'every two failures at once, too': '두 장애가 한꺼번에 일어나는 경우도 모두',
  'runs of each pair (default: 4)': '두 장애마다 실행 횟수(기본값: 4)',
  'how long a failure stands: 90s, 5m (default: what this configuration needs to recover)':
    '장애가 이어지는 시간: 90s, 5m(기본값: 이 설정이 복구하는 데 필요한 시간)',
  'which process runs on which machine, and which machine stands in which zone (YAML)':
    '어느 프로세스가 어느 서버에, 어느 서버가 어느 존에 있는지(YAML)',
  'in place of failures: the way to that version of Redis or Valkey, with a failure at each step':
    '장애 대신 그 버전의 Redis나 Valkey로 업그레이드하는 과정을, 단계마다 장애를 넣어 실행',
  'which node first, and is there a way back?': '어느 노드부터 올리고, 되돌릴 수 있는지',
  'the table only: do not look for what is wrong': '표만 만들고 문제점은 찾지 않기',
  'write the mended files beside the originals, and show both tables': '고친 파일을 원본 옆에 쓰고, 두 표를 함께 보기',
  'one run of that failure in full, of --seed; with --save or --html':
    '그 장애의 실행 하나를 자세히(--seed, --save, --html과 함께)',
  'with --show: save the run for `npx faultline replay`':
    '--show와 함께: `npx faultline replay`로 재생할 수 있게 실행 저장',
  'write one page of the table; with --show: of that run': '표를 페이지 하나로 만들기. --show가 있으면 그 실행을',
  'the verdict lines only': '판정 줄만 출력',
  'every single failure, 12 seeds each': '장애 하나하나를 시드 12개씩',
  'and every two at once': '두 장애가 한꺼번에 일어나는 경우까지',
  'plain configuration files, together one deployment': '설정 파일들을 모아 배포 하나로',
  'exit status 1 where that is not so: for continuous integration': '충족하지 못하면 종료 상태 1: CI에서 쓸 때',
  'and what each failure does to your own program': '장애마다 내 프로그램이 겪는 일까지',
  'mends what it can in a copy, and shows both tables side by side':
    '고칠 수 있는 것을 사본에서 고치고, 두 표를 나란히 보기',
  'one of those runs in full (--html FILE: as a timeline)': '그중 실행 하나를 자세히(--html FILE이면 타임라인으로)',
  'Exit status: 0 as required; 1 a requirement is not met; 2 wrong usage or unreadable input.':
    '종료 상태: 0 요구 사항을 충족함, 1 충족하지 못함, 2 사용법이 틀렸거나 입력을 읽을 수 없음.',

  // quorum, claims, compare
  'the availability tables of Sentinel and Cluster, every cell run': '센티널과 클러스터의 가용성 표, 칸마다 실행',
  'runs of each cell of Sentinel, a fifth of that of Cluster (default: 20)':
    '센티널 표의 칸마다 실행 횟수, 클러스터는 그 5분의 1(기본값: 20)',
  'cells of up to so many sentinels (default: 7)': '센티널 이 수까지의 칸(기본값: 7)',
  'cells of clusters of up to so many primaries (default: 5)': '프라이머리 이 수까지의 클러스터 칸(기본값: 5)',
  'sentinel or cluster': 'sentinel 또는 cluster',
  'the verdict only': '판정만 출력',
  "the statements of the operator's notes, each run, with its verdict: holds, holds if, refuted":
    '운영 노트의 주장을 하나하나 실행해서 판정: 성립, 조건부 성립, 반증됨',
  'these only, separated by commas': '이 번호만, 쉼표로 구분',
  'write the page of all verdicts': '모든 판정을 담은 페이지 만들기',
  'hold a page against the run': '페이지를 실행 결과와 비교',
  'a line for each': '하나마다 한 줄만 출력',
  'all statements, each with its verdict and its evidence': '모든 주장과 그 판정, 근거',
  'two of them': '그중 두 개',
  'write a page of all verdicts': '모든 판정을 담은 페이지 만들기',
  'does the page still say what runs show?': '페이지가 지금의 실행 결과와 같은지 확인',
  'Exit status: 0 every verdict is as recorded, and the page as it should be; 1 one is not; 2 wrong usage or unreadable input.':
    '종료 상태: 0 모든 판정과 페이지가 기록대로임, 1 다른 것이 있음, 2 사용법이 틀렸거나 입력을 읽을 수 없음.',
  'the same scenario in the virtual world and on real Redis processes, side by side (Linux)':
    '같은 시나리오를 가상 세계와 실제 Redis 프로세스에서 실행해서 나란히 비교(Linux)',
  'scenarios by name, or files': '시나리오 이름이나 파일',
  'real runs of each (default: 3)': '시나리오마다 실제 실행 횟수(기본값: 3)',
  'virtual runs of each (default: 20)': '시나리오마다 가상 실행 횟수(기본값: 20)',
  'real runs at the same time (default: 1)': '동시에 할 실제 실행 수(기본값: 1)',
  'the server to start (default: redis-server)': '시작할 서버(기본값: redis-server)',
  'the sentinel to start (default: the server, as a sentinel)': '시작할 센티널(기본값: 같은 서버를 센티널로)',
  'namespaces (as root), or proxies on the loopback (default: what this user can have)':
    'namespaces(root 필요) 또는 루프백의 proxies(기본값: 이 사용자가 쓸 수 있는 쪽)',
  "a third column: Faultline's own server on real TCP": '셋째 열: 실제 TCP에서 실행한 Faultline 자체 서버',
  'worker threads for the virtual runs (default: the cores)': '가상 실행에 쓸 작업 스레드 수(기본값: 코어 수)',
  'a line for each, and what differs': '하나마다 한 줄과 다른 점만 출력',
  'find out which faults your deployment survives': '내 배포가 어떤 장애를 견디는지 확인',
  'gate it in CI': 'CI에서 통과 조건으로 사용',
  'run the default scenario': '기본 시나리오 실행',
  'run the same scenario with another seed': '같은 시나리오를 다른 시드로 실행',
  'run the default scenario on your deployment': '내 배포로 기본 시나리오 실행',
  'print every table of the report': '보고서의 모든 표를 출력',
  'a scenario by name or as JSON, a saved run, or a deployment: Compose file, Helm values, Kubernetes manifests, redis.conf':
    '시나리오 이름이나 JSON, 저장한 실행, 또는 배포: Compose 파일, Helm 값, Kubernetes 매니페스트, redis.conf',
  'stop after this time, findings included; likely faults run first: 30s, 5m (default: run all)':
    '문제점 조사를 포함해 이 시간이 지나면 멈춤. 일어나기 쉬운 장애부터 실행함: 30s, 5m(기본값: 모두 실행)',
  "set the exit status: 'survives=1machine,rpo<=1s,rto<=15s'; also lost<=0.1%, and outage for rto":
    "종료 상태를 정하는 요구 사항: 'survives=1machine,rpo<=1s,rto<=15s'. lost<=0.1%도 되고, rto 대신 outage도 됨",
  'judge --require without something that is not modelled: {0}': '모델링하지 않은 것을 빼고 --require를 판정함: {0}',
  'give each container of a Compose project a host of its own (default: they share one)':
    'Compose 프로젝트의 컨테이너마다 호스트가 따로 있다고 가정(기본값: 하나를 공유)',
  'run only faults whose name contains this text': '이름에 이 글자가 있는 장애만 실행',
  'with --show: print every table of the report': '--show와 함께: 보고서의 모든 표를 출력',
  'write a JUnit report, with a case for each fault': '장애마다 케이스가 하나인 JUnit 보고서를 씀',
  'set a variable for --app and for deployment files; NAME alone takes its value from the shell; may be repeated':
    '--app과 배포 파일의 변수. NAME만 쓰면 셸의 값을 가져옴. 여러 번 쓸 수 있음',
};
