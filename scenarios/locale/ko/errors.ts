/** Korean translations of errors in the command line, scenarios and plans, keyed by their English text. */
export const errorsKorean: Readonly<Record<string, string>> = {
  'killsLast: must be true or omitted': 'killsLast: true이거나 없어야 합니다',
  '{0}: an HTML report can show up to {1} events, but this run has {2}; shorten the run, or use fewer or slower clients':
    '{0}: 페이지는 이벤트가 {1}개까지인 실행을 보여 주는데, 이 실행에는 {2}개가 있습니다. 시간을 줄이거나 클라이언트를 줄이거나 느리게 하세요',
  'the run needs more than the Node.js heap limit of {0} MB and stopped at {1} s of {2} s; shorten the run, use fewer or slower clients, or raise the limit: NODE_OPTIONS=--max-old-space-size={3}':
    'Node가 주는 {0}MB보다 많은 메모리가 필요합니다. {2}초 중 {1}초까지 실행했습니다. 시간을 줄이거나 클라이언트를 줄이거나 느리게 하세요. 메모리를 늘리려면: NODE_OPTIONS=--max-old-space-size={3}',
  '{0}: no such file or directory': '{0}: 파일이나 디렉터리가 없습니다',
  '{0}: is a directory': '{0}: 디렉터리입니다',
  '{0}: not a directory': '{0}: 디렉터리가 아닙니다',
  'could not write output: {0}': '쓰지 못했습니다: {0}',
  '--{0}: requires --world real': '--{0}: --world real과 함께 씁니다',
  'was saved by a newer version of Faultline (format {0}; this version reads format {1}): upgrade Faultline':
    '더 새로운 Faultline이 저장한 파일입니다(형식 {0}, 이 버전은 {1}까지 읽음). 업데이트하세요',
  host: '호스트',
  "--env: '{0}' is not in NAME=value form and is not set in the environment":
    "--env: '{0}'{:은} 이름=값 형식이 아니고, 그런 환경 변수도 설정되어 있지 않습니다",
  '{0} or {1}': '{0}, {1}',
  '{0} and {1}': '{0:과} {1}',
  'not a state file written by explore --resume': 'explore --resume이 저장한 상태 파일이 아닙니다',
  '{0} and {1} more': '{0} 외 {1}개',
  none: '없음',

  "no {0} named '{1}'; none is available": "'{1}'{:이라}는 {0:은} 없습니다",
  "no {0} named '{1}'; available: {2}": "'{1}'{:이라}는 {0:은} 없습니다. 쓸 수 있는 이름: {2}",
  "no {0} named '{1}'; did you mean {2}? Available: {3}":
    "'{1}'{:이라}는 {0:은} 없습니다. 혹시 {2}인가요? 쓸 수 있는 이름: {3}",
  bug: '버그',
  server: '서버',
  objective: '목표',
  process: '프로세스',
  'chaos kind': '카오스 종류',
  'fault or action': '장애나 동작',
  'process, machine or role': '프로세스, 서버, 역할',
  'client or sentinel': '클라이언트나 센티널',
  'part of a run': '실행의 부분',
  "parameter of '{0}'": "'{0}'의 매개변수",
  'field of {0}': '{0}의 필드',

  // Command-line errors.
  "{0}: language '{1}' is not supported; expected one of {2}":
    "{0}: '{1}'{:은} 지원하지 않는 언어입니다. 지원하는 언어: {2}",
  "unknown command '{0}'; run '{1} --help' to see all commands":
    "'{0}'{:이라}는 명령은 없습니다. '{1} --help'로 볼 수 있습니다",
  "unknown command '{0}'; did you mean {1}?": "'{0}'{:이라}는 명령은 없습니다. 혹시 {1}인가요?",
  '{0} (Did you mean {1}?)': '{0}. 혹시 {1}인가요?',
  "unknown option '{0}'": "'{0}'{:이라}는 옵션은 없습니다",
  "missing required argument '{0}'": "'{0}' 인수가 필요합니다",
  "option '{0}' argument missing": "'{0}' 옵션에 값이 필요합니다",
  'too many arguments: expected at most {0}, got {1}': '인수가 너무 많습니다. {0}개까지 쓸 수 있는데 {1}개입니다',
  'error in your code: {0}': '사용자 코드의 오류: {0}',
  'internal error: {0} (please report it, with this command line; set FAULTLINE_DEBUG=1 for a stack trace)':
    '내부 오류: {0} (이 명령과 함께 알려 주세요. FAULTLINE_DEBUG=1이면 위치를 볼 수 있습니다)',
  "{0}: expected a decimal integer from 0 to {1}, got '{2}'": "{0}: '{2}'{:은} 0부터 {1}까지의 10진 정수가 아닙니다",
  "{0}: expected an integer from 1 to {1}, got '{2}'": "{0}: '{2}'{:은} 1부터 {1}까지의 정수가 아닙니다",
  "--port: expected an integer from 0 to {0}, got '{1}'": "--port: '{1}'{:은} 0부터 {0}까지의 정수가 아닙니다",
  "{0}: expected a duration from 1s to 60m, such as 90s, got '{1}'":
    "{0}: '{1}'{:은} 1s부터 60m까지의 시간이 아닙니다. 예: 90s",
  "--budget: expected a duration such as 500ms, 60s, 5m or 1h (one week at most), got '{0}'":
    "--budget: '{0}'{:은} 시간이 아닙니다. 예: 500ms, 60s, 5m, 1h (최대 일주일)",
  "--shard: expected I/N with I from 1 to N, such as 1/4, got '{0}'":
    "--shard: '{0}'{:은} I/N 꼴이 아닙니다. I는 1부터 N까지입니다. 예: 1/4",
  '--shard: requires --seeds': '--shard: --seeds와 함께 써야 합니다',
  'must be two different zones': '서로 다른 둘이어야 합니다',
  'topology.distances: jitterMs is supported only in the simulation':
    'topology.distances: jitterMs는 시뮬레이션에서만 쓸 수 있습니다',
  '--csv: requires --seeds': '--csv: --seeds와 함께 써야 합니다',
  '--{0}: supported only for simulated runs': '--{0}: 시뮬레이션 실행에만 쓸 수 있습니다',
  '--{0}: cannot be used with --vary': '--{0}: --vary와 함께 쓸 수 없습니다',
  '--{0}: applies to a single run and cannot be used with --seeds':
    '--{0}: 한 번의 실행에만 쓸 수 있습니다. --seeds와는 함께 쓸 수 없습니다',
  '--seed: {0} is too large to be the first of {1} seeds': '--seed: {0}부터는 시드 {1}개가 남지 않습니다',
  '--seed: {0} is too large to be the first of a range of seeds': '--seed: {0} 다음에는 남은 시드가 없습니다',
  '--shard: this shard is empty with only {0} {0|seed|seeds}': '--shard: 시드 {0}개 중 해당하는 것이 없습니다',
  "run: specify a scenario or a file; run '{0} list' to see the scenarios":
    "run: 시나리오나 파일을 지정하세요. 시나리오 목록은 '{0} list'로 볼 수 있습니다",
  "explore: specify a scenario or a file; run '{0} list' to see the scenarios":
    "explore: 시나리오나 파일을 지정하세요. 시나리오 목록은 '{0} list'로 볼 수 있습니다",
  "compare: specify a scenario; run '{0} list' to see them":
    "compare: 시나리오를 지정하세요. 시나리오 목록은 '{0} list'로 볼 수 있습니다",
  'shrink: specify a saved run or a scenario': 'shrink: 저장한 실행이나 시나리오를 지정하세요',
  'explore: {0} is specified twice': 'explore: {0:이} 두 번 지정되었습니다',
  '--trace, --save and --html require a single scenario': '--trace, --save, --html은 시나리오 하나에만 쓸 수 있습니다',
  '--inspect: the port is already in use; set NODE_OPTIONS=--inspect-port=0 to use any free port':
    '--inspect: 포트가 이미 쓰이고 있습니다. NODE_OPTIONS=--inspect-port=0이면 비어 있는 포트를 씁니다',
  '--inspect: debugs a single run and cannot be used with --seeds or --vary':
    '--inspect: 한 번의 실행만 따라갑니다. --seeds와 --vary를 빼세요',
  '--mocks: supported only in the simulation; a real process uses the real modules':
    '--mocks: 시뮬레이션에서만 쓸 수 있습니다. 실제 프로세스는 실제 모듈을 씁니다',
  '--module and --property are supported only for simulated runs':
    '--module과 --property는 시뮬레이션 실행에만 쓸 수 있습니다',
  '--resume: {0} was saved for {1}, not for {2}': '--resume: {0:은} {2:이} 아니라 {1}의 탐색입니다',
  '--resume: {0} was saved by a different search of {1}: --seed, --shard, --machines, --objective, --no-mutate, --inject-bug, --module, --property, --app, --binary, --against, --chart, --as or the size has changed':
    '--resume: {0:은} {1}의 다른 탐색입니다. --seed, --shard, --machines, --objective, --no-mutate, --inject-bug, --module, --property, --app, --binary, --against, --chart, --as, 데이터 크기 중 다른 것이 있습니다',
  '--resume: {0} was saved by a different search of {1}: {2} has changed':
    '--resume: {0:은} {1}의 다른 탐색입니다. {2:이} 바뀌었습니다',
  'a shell variable that its files use': '파일에서 쓰는 셸 변수',
  '--resume: {0} has a plan for a different deployment: {1}': '--resume: {0}에 다른 배포의 계획이 있습니다: {1}',
  '--resume: this build reads {0} differently; continuing with the scenario stored in {1}':
    '--resume: 이 빌드는 {0:을} 다르게 읽습니다. {1}에 저장된 시나리오로 이어 갑니다',
  '--resume: an earlier release made {0} {0|run|runs} in {1}, with a deployment and flags that could not be verified; the results are kept, but may not replay':
    '--resume: {1}의 실행 {0}회는 이전 릴리스가 만든 것이라 배포와 플래그가 같은지 확인할 수 없습니다. 결과는 유지하지만 재현되지 않을 수 있습니다',
  '--seed: {0} is a saved run and already has seed {1}':
    '--seed: {0:은} 저장한 실행이라 시드가 {1:으로} 정해져 있습니다',
  '--check: {0} with seed {1} does not fail': '--check: {0:은} 시드 {1}에서 실패하지 않습니다',
  '--check: {0} with seed {1} does not fail {2}; it fails {3}':
    '--check: {0:은} 시드 {1}에서 {2:이} 아니라 {3}에서 실패합니다',
  '{0}: this run used an application, and its recording is valid only for this exact run; specify the application with --app {1}':
    '{0}: 애플리케이션이 참여한 실행이고, 그 기록은 이 실행 하나만 압니다. 프로그램도 지정하세요: --app {1}',
  'FILE (originally named {0})': 'FILE(이름은 {0})',
  '--only: cannot be used with --page or --check, which cover all claims':
    '--only: --page와 --check는 모든 주장을 다룹니다',
  "--only: expected a claim number from 1 to {0}, got '{1}'": "--only: '{1}'{:은} 주장의 번호(1~{0})가 아닙니다",
  "--only: expected {0} or {1}, got '{2}'": "--only: '{2}'{:은} {0}도 {1}도 아닙니다",
  '{0}: file not found; create it with --page': '{0}: 파일이 없습니다. --page로 만들 수 있습니다',
  'unknown claim {0}': '{0}번 주장은 없습니다',
  'explore: specify exactly one of scenario and topology': 'explore: scenario와 topology 중 하나만 지정하세요',
  'explore: seeds must be a count of at least 1, or a list of non-negative integers':
    'explore: seeds는 1 이상의 수이거나 0 이상의 정수 목록이어야 합니다',

  // File errors.
  '{0}: not a file': '{0}: 파일이 아닙니다',
  '{0}: larger than {1} bytes': '{0}: {1}바이트보다 큽니다',
  '{0}: must be a file name without a directory': '{0}: 디렉터리 없이 파일 이름만 써야 합니다',
  'no such file or directory': '그런 파일이나 디렉터리가 없습니다',
  'permission denied': '권한이 없습니다',
  'is a directory': '디렉터리입니다',
  'no space left on device': '디스크에 남은 공간이 없습니다',
  'cannot be accessed': '사용할 수 없습니다',
  'cannot be accessed ({0})': '사용할 수 없습니다({0})',
  '{0}: not a writable directory ({1})': '{0}: 쓸 수 있는 디렉터리가 아닙니다({1})',
  "unknown scenario '{0}'; run '{1} list' to see all scenarios":
    "'{0}'{:이라}는 시나리오는 없습니다. '{1} list'로 목록을 볼 수 있습니다",
  "unknown scenario '{0}'; did you mean {1}? Run '{2} list' to see all scenarios":
    "'{0}'{:이라}는 시나리오는 없습니다. 혹시 {1}인가요? '{2} list'로 목록을 볼 수 있습니다",
  "{0}: not a saved run; create one with '{1} run --save FILE'":
    "{0}: 저장한 실행이 아닙니다. '{1} run --save FILE'로 저장할 수 있습니다",
  '{0}: invalid JSON: {1}': '{0}: JSON이 아닙니다: {1}',
  "{0}: not a version {1} trace; create one with '{2} run --trace FILE'":
    "{0}: 버전 {1}의 트레이스가 아닙니다. '{2} run --trace FILE'로 만들 수 있습니다",
  '{0}: uses custom code, which is never loaded automatically; review the code, then run: {1} replay {2} {3}':
    '{0}: 사용자 코드로 만든 실행입니다. 파일이 코드를 저절로 불러오지는 않으니, 코드를 확인한 뒤 실행하세요: {1} replay {2} {3}',
  '{0}: does not export a check or a workload': '{0}: 검사도 워크로드도 내보내지 않습니다',
  '{0}: does not export a check or a workload; to use its property, pass --property {1}':
    '{0}: 검사도 워크로드도 내보내지 않습니다. 속성은 --property {1:으로} 지정하세요',
  "{0}: does not export a function '{1}'": "{0}: '{1}' 함수를 내보내지 않습니다",
  '{0}: cannot be loaded: {1}': '{0}: 불러올 수 없습니다: {1}',
  'file not found': '파일이 없습니다',
  "{0} (run 'node --check {1}' for the location)": "{0} ('node --check {1}'{:으로} 위치를 볼 수 있습니다)",
  'this test runner does not allow dynamic imports; import the module in the test and pass its exports, or start Node.js with --experimental-vm-modules':
    '이 테스트 러너에서는 모듈을 불러올 수 없습니다. 테스트에서 import해서 내보낸 것을 넘기거나, Node를 --experimental-vm-modules로 시작하세요',
  '{0}: web UI not found; run npm run build': '{0}: 페이지가 없습니다. npm run build로 만들 수 있습니다',
  '{0}: file not found; run npm run build': '{0}: 없습니다. npm run build로 만들 수 있습니다',
  'the built HTML report has no body; run npm run build to rebuild it':
    '빌드된 페이지에 body가 없습니다. npm run build로 다시 만드세요',
  '--port: {0} is already in use': '--port: {0}번 포트는 사용 중입니다',
  '--port: cannot listen on {0} ({1})': '--port: {0}번 포트를 열 수 없습니다({1})',
  'the check report is truncated': '중간에 잘린 점검 파일입니다',
  'check report version {0} is not supported; this viewer reads version {1}':
    '버전 {0}의 점검 파일입니다. 이 페이지는 버전 {1:을} 읽습니다',
  'the check report has no results table': '표가 없는 점검 파일입니다',

  // Errors in scenarios, plans and saved runs.
  'must be an integer from {0} to {1}': '{0}부터 {1}까지의 정수여야 합니다',
  "must be an integer from {0} to {1}, not '{2}'": "'{2}'{:이} 아니라 {0}부터 {1}까지의 정수여야 합니다",
  'must be an integer from 1 to {0}': '1부터 {0}까지의 정수여야 합니다',
  'must be a string': '문자열이어야 합니다',
  'must be a list': '목록이어야 합니다',
  'must be a map': '맵이어야 합니다',
  "must be true or false, not '{0}'": "'{0}'{:이} 아니라 true나 false여야 합니다",
  'must have at most {0} {0|item|items}': '항목이 {0}개를 넘을 수 없습니다',
  'must have at least {0} items': '항목이 {0}개 이상이어야 합니다',
  'must not be empty': '비어 있으면 안 됩니다',
  "'{0}' is not a valid name": "'{0}'{:은} 이름으로 쓸 수 없습니다",
  "'{0}' is specified twice": "'{0}'{:이} 두 번 나옵니다",
  '{0} is specified twice': '{0:이} 두 번 나옵니다',
  'is specified twice': '두 번 나옵니다',
  '{0}: must be a finite number': '{0}: 유한한 수여야 합니다',
  'is missing, and so are {0}': '없습니다. {0}도 없습니다',
  'conflicts with {0}: specify only one way to connect':
    '{0:과} 함께 쓸 수 없습니다. 서버를 찾는 방법은 하나만 지정하세요',
  'request more than {0} operations in {1} ms': '{1,}ms 동안 요청이 {0,}건을 넘습니다',
  'write more than {0} bytes of values in {1} ms': '{1,}ms 동안 쓰는 값이 {0,}바이트를 넘습니다',
  'a reader requires a client that writes registers without ttlMs':
    'reader가 있으려면 ttlMs 없이 register를 쓰는 클라이언트가 필요합니다',
  'can replace server, but cannot be used with sentinels or a cluster':
    'server 대신 쓰는 것이며, 센티널이나 클러스터와 함께 쓸 수 없습니다',
  'requires sentinel, which provides the list of replicas': 'sentinel이 필요합니다. 복제본 목록을 거기서 얻습니다',
  'is not supported by clients of kind {0}': '{0} 클라이언트에는 쓸 수 없습니다',
  'applies only to clients that use server or sentinel, not {0}':
    'server나 sentinel로 연결하는 클라이언트에만 쓸 수 있고, {0} 클라이언트에는 쓸 수 없습니다',
  'applies only to a closed loop': '닫힌 루프(closed)에만 쓸 수 있습니다',
  'applies only to consumers': '소비자(consumer)에만 쓸 수 있습니다',
  "duplicate machine or client name '{0}'": "서버나 클라이언트 둘의 이름이 '{0}'{:으로} 같습니다",
  "{0}: unknown machine '{1}'": "{0}: '{1}'{:이라}는 서버가 없습니다",
  'two machines have the same address, {0}': '서버 둘의 주소가 {0:으로} 같습니다',
  'the topology of {0} is a file name; call resolve(scenario, readText) to load the file':
    '{0}의 topology가 파일 이름입니다. resolve(scenario, readText)를 쓰면 파일의 내용으로 바뀝니다',
  "plan.kinds: '{0}' does not apply to {1}; available: {2}":
    "plan.kinds: '{0}'{:은} {1}에 일으킬 수 없습니다. 일으킬 수 있는 것: {2}",
  "'{0}': with.{1} must be {2}": "'{0}'의 with.{1:은} {2:이어}야 합니다",
  'an integer from {0} to {1}': '{0}부터 {1}까지의 정수',
  'true or false': 'true나 false',
  'a name': '이름',
  "a count, or a range 'first-last' between 0 and {0}": "개수이거나, 0부터 {0}까지의 '처음-끝' 범위",
  "'{0}' requires a cluster, but the deployment has none": "'{0}'에는 클러스터가 필요한데 없습니다",
  "'{0}': slot {1} does not exist; the last slot is {2}": "'{0}': {1}번 슬롯은 없습니다. 마지막 슬롯은 {2}번입니다",
  "'{0}': the key must contain only single-byte characters": "'{0}': 키는 1바이트 문자로만 써야 합니다",
  "an assertion and an invariant are both named '{0}'": "어설션과 불변 조건의 이름이 둘 다 '{0}'입니다",
  "'{0}' is asserted with both 'always' and 'sometimes'": "'{0}'{:을} 'always'와 'sometimes' 양쪽에 썼습니다",
  'more than {0} distinct assertions: assertion names must not depend on what happens in the run':
    '서로 다른 어설션이 {0}개를 넘습니다. 어설션 이름은 실행 중 일어나는 일에 따라 달라지면 안 됩니다',
  'conflicts with thinkMs, which also sets the request rate':
    '얼마나 자주 요청하는지 정하는 thinkMs와 함께 쓸 수 없습니다',
  'must be {0} or later, after the previous change has finished': '앞의 변화가 끝나는 {0} 이후여야 합니다',
  'must be before untilMs': 'untilMs보다 앞이어야 합니다',
  "'{0}' is not a cluster node, so it has no node ID": "'{0}'{:은} 클러스터의 노드가 아니므로 노드 ID가 없습니다",
  "'command' requires with.argv, as a list of strings": "'command'에는 단어 목록인 with.argv가 필요합니다",
  "'partition': with.groups must be a list of lists of names": "'partition'에는 이름 목록들인 with.groups가 필요합니다",
  "'{0}' requires a target or with.from": "'{0}'에는 대상이나 with.from이 필요합니다",
  "'{0}': with.{1} must be a string": "'{0}'에는 문자열인 with.{1:이} 필요합니다",
  "'{0}': with.{1} must be a number": "'{0}'에는 수인 with.{1:이} 필요합니다",
  '{0}: topology: must be inline in a trace, not a file reference':
    '{0}: topology: 트레이스에는 토폴로지가 그대로 들어 있어야 합니다',
  'scenario.topology: must be inline in a saved run, not a file reference':
    'scenario.topology: 저장한 실행에는 토폴로지가 그대로 들어 있어야 합니다',
  'explore: the file has version {0}, but this build can only resume versions 1 to {1}':
    'explore: 버전 {0}의 파일입니다. 이 빌드는 버전 1부터 {1}까지 이어 갑니다',
  "{0}: not a shard report; create one with '{1} explore … --shard I/N --json'":
    "{0}: 샤드의 보고서가 아닙니다. '{1} explore … --shard I/N --json'이 출력하는 보고서가 필요합니다",
  '{0}: contains no report': '{0}: 보고서가 없습니다',
  '{0}: covers {1}, but {2} covers {3}': '{0:은} {1}의 보고서인데 {2:은} {3}의 보고서입니다',
  '{0}: was created by build {1}, but this is build {2}; merge with the build that created it':
    '{0:은} 빌드 {1}의 보고서인데 이 빌드는 {2}입니다. 실행한 빌드로 합치세요',
  '{0}: has {1} seeds starting at {2}, but {3} has {4} starting at {5}':
    '{0:은} 시드가 {2}부터 {1}개인데 {3:은} {5}부터 {4}개입니다',
  '{0}: is one of {1} shards, but {2} is one of {3}': '{0:은} 샤드 {1}개 중 하나인데 {2:은} {3}개 중 하나입니다',
  '{0}: comes from a different search than {1}: the scenario file, --objective, --no-mutate, --no-shrink, --inject-bug, --module, --property, --app or --binary differs':
    '{0:은} {1:과} 다른 탐색의 보고서입니다. 시나리오 파일, --objective, --no-mutate, --no-shrink, --inject-bug, --module, --property, --app, --binary 중 무언가가 다릅니다',
  'merge: shard {0}/{1} is missing': 'merge: 샤드 {0}/{1:이} 없습니다',
  'merge: shard {0}/{1} appears twice: {2} and {3}': 'merge: 샤드 {0}/{1:이} 두 번 있습니다: {2}, {3}',
  'merge: {0} was created without custom code; remove {1}':
    'merge: {0:은} 직접 만든 코드 없이 만들었습니다. {1:을} 빼세요',
  'merge: {0} was created with custom code, which is never loaded automatically; add {1}':
    'merge: {0:은} 직접 만든 코드로 만들었습니다. 파일이 코드를 스스로 불러오는 일은 없으니 {1:을} 더하세요',
  'merge: {0} was created with {1}, which differs from the code specified here':
    'merge: {0:은} {1:으로} 만들었는데, 여기에 지정한 것은 다른 코드입니다',
  '{0}: is an explore report, but {1} is a run report': '{0:은} explore의 보고서인데 {1:은} run의 보고서입니다',
  'merge: {0} applies only to explore reports': 'merge: {0:은} explore의 보고서에 씁니다',
  '--shard: cannot be used with {0}, because shards run independently':
    '--shard: 서로 모르는 컴퓨터끼리 나눌 때 씁니다. {0:을} 빼세요',
  '--workers: cannot be used with --queue, which runs nothing locally; pass it to {0} worker':
    '--workers: --queue를 쓰면 여기서는 실행하지 않습니다. {0} worker에 지정하세요',
  "{0}: expected an address such as redis://host:6379, redis://:PASSWORD@host:6379/0 or rediss://host:6379, got '{1}'":
    "{0}: '{1}'{:은} 주소가 아닙니다. redis://host:6379, redis://:PASSWORD@host:6379/0, rediss://host:6379처럼 쓰세요",
  'password required: redis://:PASSWORD@host:6379': '암호가 필요합니다: redis://:PASSWORD@host:6379',
  'invalid username or password': '이 사용자와 암호를 거절합니다',
  'host not found': '그런 호스트가 없습니다',
  'connection refused': '연결이 거부되었습니다',
  'connection timed out': '연결 시간이 초과되었습니다',
  '--budget: time ran out before any worker connected to {0}':
    '--budget: 시간이 다 되도록 {0}에 작업자가 오지 않았습니다',
  '{0}: unreachable for {1} s': '{0}: {1}초 동안 연결되지 않았습니다',
  '{0}; with --resume FILE, a search continues from its last round':
    '{0}. --resume FILE을 쓰면 탐색을 마지막 라운드부터 이어 갑니다',
  '{0}: a read-only replica for {1} s': '{0}: {1}초 동안 읽기 전용 복제본이었습니다',
  '{0}: the server has become a read-only replica; waiting for a primary':
    '{0}: 서버가 읽기 전용 복제본이 되었습니다. 프라이머리를 기다립니다',
  '{0}: expected the path of a file, not a URL': '{0}: URL이 아니라 파일 경로가 필요합니다',
  'a queue cannot run on Redis Cluster; use a server without cluster mode':
    '큐는 Redis Cluster에서 실행할 수 없습니다. 클러스터 모드가 아닌 서버를 사용하세요',
  'this is a read-only replica; use the address of its primary':
    '읽기 전용 복제본입니다. 프라이머리의 주소를 사용하세요',
  'the search has expired after a day of inactivity': '탐색이 없어졌습니다. 하루 동안 아무도 이어 가지 않았습니다',
  '{0}: this application was not passed to this worker': '{0}: 이 작업자에 지정하지 않은 애플리케이션입니다',
  'worker {0} was rejected: {1}': '작업자 {0:을} 받지 않습니다: {1}',
  'worker: rejected: {0}': 'worker: 받지 않습니다: {0}',
  'it runs build {0}, but the search requires {1}': '빌드가 {0}인데, 탐색은 {1:을} 요구합니다',
  'it has {0}, but the search has {1}': '바이너리가 탐색과 다릅니다. 워커: {0}, 탐색: {1}',
  'no --binary': '--binary 없음',
  '{0}: was created with {1}, but {2} with {3}': '샤드의 바이너리가 서로 다릅니다. {0}: {1}, {2}: {3}',
  'merge: {0} was created with {1}, but this command has {2}': 'merge: 바이너리가 다릅니다. {0}: {1}, 이 명령: {2}',
  'the search does not use {0}': '탐색에는 {0:이} 없습니다',
  'the search requires {0}': '탐색은 {0:을} 요구합니다',
  "the code of its {0} differs from the search's {1}": '{0:은} 탐색의 {1:과} 다른 코드입니다',
  'the cluster is not available yet when the first fault is injected':
    '첫 장애가 일어날 때 클러스터가 아직 서비스하지 않습니다',
  'the fault is injected before discovery is complete: {0} of {1} sentinel-to-sentinel discoveries, {2} {2|replica|replicas} known to {3} {3|sentinel|sentinels}':
    '서로를 다 알기 전에 장애가 일어납니다. 센티널끼리의 만남 {1}번 중 {0}번, 센티널 {3}개가 아는 복제본 {2}개',
  '{0}: seed {1} does not fail': '{0}: 시드 {1:은} 실패하지 않습니다',
  '{0}: seed {1} does not fail with {2} ({3})': '{0}: 시드 {1:은} {2}({3})에서 실패하지 않습니다',
  "'{0}': at most {1} faults can be combined": "'{0}': 장애는 한 번에 {1}개까지입니다",
  '{0}: primaries, sentinels and quorum must be positive integers':
    '{0}: primaries, sentinels, quorum은 1 이상의 정수여야 합니다',
  '{0}: replicas must be a non-negative integer': '{0}: replicas는 0 이상의 정수여야 합니다',
  '{0}: cannot co-locate {1} sentinels with {2} data {2|node|nodes}, one per node':
    '{0}: 센티널 {1}개를 데이터 노드 {2}개 옆에 하나씩 둘 수 없습니다',
  '{0}: more than {1} machines': '{0}: 서버가 {1}대를 넘습니다',
  "{0}: directivesOf refers to unknown process '{1}'": "{0}: directivesOf에 있는 '{1}' 프로세스가 없습니다",

  // Reasons why a run could not be evaluated, or did not repeat exactly.
  'an invariant': '불변 조건',
  'a property': '속성',
  "not evaluated: a replay does not run the test's assertions; run the test with FAULTLINE_SEED={0}":
    '판정하지 않음: 재생은 테스트의 단언을 실행하지 않습니다. FAULTLINE_SEED={0} 환경 변수를 주고 테스트를 실행하세요',
  'not evaluated: the test that found this failure passed {0} inline, not as a file; rerun that test with seeds: [{1}], or export the code from a module and pass {2}':
    '판정하지 않음: 이 실행을 찾은 테스트의 {0:은} 함수라서 어느 파일에도 없습니다. 그 테스트에 seeds: [{1}]을 쓰면 다시 실행되고, {2:으로} 그 함수를 내보내는 모듈을 지정할 수도 있습니다',
  'not deterministic: {0}, then {1}': '결정적이지 않음: 처음에는 {0}, 다음에는 {1}',
  'not deterministic: {0}, then {1}; the run depends on something other than its seed':
    '결정적이지 않음: 처음에는 {0}, 다음에는 {1}. 시드 말고 다른 것에 좌우되는 부분이 있습니다',
  'not deterministic: event {0} at {1} differs: first {2}, then {3}':
    '결정적이지 않음: {1}의 이벤트 {0:이} 다릅니다. 처음에는 {2}, 다음에는 {3}',
  'not deterministic: {0} behaved differently in two runs. At {1}: first {2}, then {3}':
    '결정적이지 않음: {0:이} 두 번째에는 다르게 동작했습니다. {1}에 처음에는 {2}, 다음에는 {3}',
  'The application depends on something other than clocks, timers, seeded randomness and connections. Key pairs, signatures, native add-ons and garbage collection are the usual causes.':
    '시계, 타이머, 시드로 만든 난수, 연결 말고 다른 것에 좌우되는 부분이 있습니다. 흔한 원인은 키 쌍, 서명, 네이티브 애드온, 가비지 컬렉션입니다.',

  // Runs on real Redis processes.
  "--world: must be virtual or real, not '{0}'": "--world: '{0}'{:은} virtual도 real도 아닙니다",
  "--network: expected namespaces or proxies, got '{0}'": "--network: '{0}'{:은} namespaces도 proxies도 아닙니다",
  '--world real: requires Linux, for network namespaces or multiple loopback addresses':
    '--world real: Linux가 필요합니다. 네임스페이스나 주소가 많은 루프백을 씁니다',
  '--network namespaces: requires root, to create network namespaces and disks; use sudo or --network proxies':
    '--network namespaces: 네트워크 네임스페이스와 디스크 때문에 root 권한이 필요합니다. sudo나 --network proxies를 쓰세요',
  "--world real: requires the built files in dist; run 'npm run build'":
    "--world real: dist에서 실행됩니다. 'npm run build'로 만들 수 있습니다",
  '--network proxies: at most {0} clients are supported': '--network proxies: 클라이언트가 {0}개를 넘습니다',
  'at most {0} machines are supported, because loopback addresses are limited':
    '서버가 {0}대를 넘습니다. 루프백 주소가 그만큼만 있습니다',
  'the plan has more than {0} new addresses': '계획에 새 주소가 {0}개를 넘습니다',
  "{0}: '{1}' could not be run as a Redis server": "{0}: '{1}'{:은} Redis 서버로 실행되지 않습니다",
  "{0}; install it with 'apt-get install redis-server', or specify another with --server":
    "{0}. 'apt-get install redis-server'로 설치하거나 --server로 다른 서버를 지정하세요",
  '--network proxies: port {0} is in use on all loopback addresses':
    '--network proxies: 루프백 전체에서 {0}번 포트가 사용 중입니다',
  '{0}: cannot listen on {1}:{2} ({3}); another program is using the port':
    '{0}: {1}:{2:을} 열 수 없습니다({3}). 다른 프로그램이 포트를 쓰고 있습니다',
  "plan: 'partition' requires with.groups, as lists of names":
    "plan: 'partition'에는 이름 목록들인 with.groups가 필요합니다",
  "plan: '{0}' requires with.{1}, as a number": "plan: '{0}'에는 수인 with.{1:이} 필요합니다",
  "plan: 'newAddress' requires an IPv4 address in with.address on real Redis, got '{0}'":
    "plan: 'newAddress'의 with.address는 '{0}'{:이} 아니라 IPv4 주소여야 합니다",
  '{0}; --network proxies works without namespaces': '{0}. --network proxies에는 네임스페이스가 필요 없습니다',
  "the run's process exited ({0})": '실행하던 프로세스가 종료되었습니다({0})',
  '{0} did not respond within {1} s of starting': '{0:이} 시작하고 {1}초가 지나도 응답하지 않습니다',
  '{0} was terminated by {1}, which is not part of the plan': '{0:이} 계획에 없는 {1:으로} 종료되었습니다',
  '{0} exited immediately after starting ({1}): {2}': '{0:이} 시작하자마자 스스로 종료되었습니다({1}): {2}',
  '{0}: cannot write the server logs ({1})': '{0}: 여기에는 서버 로그를 쓸 수 없습니다({1})',
  'unknown error': '알 수 없는 오류',
  "real runs require the program '{0}', which was not found":
    "실제 프로세스로 실행하려면 '{0}' 프로그램이 필요한데 없습니다",
  '{0} {1}: {2} (status {3})': '{0} {1}: {2} (상태 {3})',

  // Errors about users' applications.
  '{0}[0]: must be a number': '{0}[0]: 숫자여야 합니다',
  '{0}: is not a valid application call': '{0}: 애플리케이션의 호출이 아닙니다',
  '--instances: requires --app': '--instances: --app과 함께 쓰세요',
  '--env: requires --app or a deployment file': '--env: --app이나 배포 파일의 변수와 함께 쓰세요',
  '--add-on: requires --app': '--add-on: --app과 함께 쓰세요',
  '--mocks: requires --app': '--mocks: --app과 함께 쓰세요',
  '--app: service {0} is specified twice': '--app: 서비스 {0:이} 두 번 있습니다',
  '--app SERVICE=FILE: replaces a service, so it requires exactly one deployment file; --app FILE works with any scenario':
    '--app SERVICE=FILE: 서비스를 대신하므로 배포 파일 하나와 함께 실행하세요. --app FILE은 모든 시나리오와 쓸 수 있습니다',
  '--app SERVICE=FILE: requires a deployment file that defines the service':
    '--app SERVICE=FILE: 서비스를 대신하므로 그 서비스가 있는 배포 파일이 필요합니다',
  '{0}: the number of instances must be from 1 to {1}, got {2}': '{0}: 프로세스 {2}개. 1~{1}개만 가능합니다',
  '{0}: file not found': '{0}: 파일이 없습니다',
  '{0}: not a file; {1}': '{0}: 파일이 아닙니다. {1}',
  "specify the application's entry module": '애플리케이션을 시작하는 모듈을 지정하세요',
  'specify the module that exports the mocks': '모의 객체를 내보내는 모듈을 지정하세요',
  'line {0}: {1}': '{0}번째 줄: {1}',
  'line {0} of {1}: {2}': '{1}의 {0}번째 줄: {2}',
  '{0}: {1}; mocks must be exported as modules, globals or users':
    '{0}: {1}. 모의 객체는 modules, globals, users로 내보내야 합니다',
  'has no exports': '내보내는 것이 없습니다',
  "unexpected export '{0}'": "'{0}'{:을} 내보냅니다",
  '{0}: modules must be an object that maps names to mocks': '{0}: modules는 이름별 모의 객체를 담은 객체여야 합니다',
  '{0}: globals must be an object that maps names to mocks': '{0}: globals는 이름별 모의 객체를 담은 객체여야 합니다',
  '{0}: users must be a function': '{0}: users가 함수가 아닙니다',
  "{0}: modules['{1}']: only packages and built-in modules can be mocked, by name":
    "{0}: modules['{1}']: 패키지와 내장 모듈만 이름으로 대체할 수 있습니다",
  "--vary: expected env.NAME=value,value,…, as=VERSION,VERSION,… or failover-delay=TIME,TIME,…, got '{0}'":
    "--vary: '{0}'{:은} env.NAME=값,값,… 형식도 as=버전,버전,… 형식도 failover-delay=시간,시간,… 형식도 아닙니다",
  '--as: {0} is a saved run, so its versions cannot be changed':
    '--as: {0}{:은} 저장된 실행이므로 만들 때의 버전으로만 실행됩니다',
  '--vary: at most {0} values are allowed, got {1}': '--vary: 값 {1}개. {0}개까지만 가능합니다',
  '--vary: cannot be used with --verify, --trace or --shard':
    '--vary: 실행 전체를 비교합니다. --verify, --trace, --shard는 빼세요',
  '--vary: varying an environment variable requires an application; specify one with --app':
    '--vary: 애플리케이션의 환경 변수를 바꿉니다. --app으로 애플리케이션을 지정하세요',
  '{0} per value': '값마다 {0}',
  'failed runs': '실패한 실행',
  '{0}: must be an integer of at least {1}': '{0}: {1} 이상의 정수여야 합니다',
  '--accept: {0}': '--accept: {0}',
  omission: '생략 항목',
  option: '옵션',
  '{0}: a scenario reads only files in its own directory and below it':
    '{0}: 시나리오는 자신의 디렉터리와 그 아래의 파일만 읽음',
  '--group: {0}': '--group: {0}',
};
