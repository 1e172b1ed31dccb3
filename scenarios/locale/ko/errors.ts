/**
 * What the command line, scenarios and plans complain about, in Korean, by the English sentence: see
 * `engine/core/said.ts`.
 */
export const errorsKorean: Readonly<Record<string, string>> = {
  'killsLast: must be true, or not there': 'killsLast: true이거나 없어야 합니다',
  '{0}: the page shows runs of up to {1} events, and this one has {2}; make it shorter, or its clients fewer or slower':
    '{0}: 페이지는 이벤트가 {1}개까지인 실행을 보여 주는데, 이 실행에는 {2}개가 있습니다. 시간을 줄이거나 클라이언트를 줄이거나 느리게 하세요',
  'the run needs more than the {0} MB that Node gives it: it came to {1} s of {2} s; make it shorter, or its clients fewer or slower, or give it more: NODE_OPTIONS=--max-old-space-size={3}':
    'Node가 주는 {0}MB보다 많은 메모리가 필요합니다. {2}초 중 {1}초까지 실행했습니다. 시간을 줄이거나 클라이언트를 줄이거나 느리게 하세요. 메모리를 늘리려면: NODE_OPTIONS=--max-old-space-size={3}',
  '{0}: no such file or directory': '{0}: 파일이나 디렉터리가 없습니다',
  '{0}: is a directory': '{0}: 디렉터리입니다',
  '{0}: not a directory': '{0}: 디렉터리가 아닙니다',
  'not written: {0}': '쓰지 못했습니다: {0}',
  '--{0}: is for --world real': '--{0}: --world real과 함께 씁니다',
  'was saved by a newer Faultline (format {0}, and this one reads {1}): update it':
    '더 새로운 Faultline이 저장한 파일입니다(형식 {0}, 이 버전은 {1}까지 읽음). 업데이트하세요',
  host: '호스트',
  "--env: '{0}' is not NAME=value, and no such variable is set in the environment":
    "--env: '{0}'{:은} 이름=값 형식이 아니고, 그런 환경 변수도 설정되어 있지 않습니다",
  '{0} or {1}': '{0}, {1}',
  '{0} and {1}': '{0:과} {1}',
  '{0} and {1} more': '{0} 외 {1}개',
  none: '없음',

  "no {0} is called '{1}'; there is none": "'{1}'{:이라}는 {0:은} 없습니다",
  "no {0} is called '{1}'; there are {2}": "'{1}'{:이라}는 {0:은} 없습니다. 쓸 수 있는 이름: {2}",
  "no {0} is called '{1}'; did you mean {2}? There are {3}":
    "'{1}'{:이라}는 {0:은} 없습니다. 혹시 {2}인가요? 쓸 수 있는 이름: {3}",
  bug: '버그',
  server: '서버',
  objective: '목표',
  process: '프로세스',
  'kind of chaos': '카오스 종류',
  'fault or action': '장애나 동작',
  'process, machine or role': '프로세스, 서버, 역할',
  'client or sentinel': '클라이언트나 센티널',
  'part of a run': '실행의 부분',
  "parameter of '{0}'": "'{0}'의 매개변수",
  'field of {0}': '{0}의 필드',

  // The command line.
  "{0}: '{1}' is not a language that Faultline speaks: {2}":
    "{0}: '{1}'{:은} 지원하지 않는 언어입니다. 지원하는 언어: {2}",
  "unknown command '{0}': 'npx faultline --help' shows them":
    "'{0}'{:이라}는 명령은 없습니다. 'npx faultline --help'로 볼 수 있습니다",
  "unknown command '{0}': did you mean {1}?": "'{0}'{:이라}는 명령은 없습니다. 혹시 {1}인가요?",
  '{0} (Did you mean {1}?)': '{0}. 혹시 {1}인가요?',
  "unknown option '{0}'": "'{0}'{:이라}는 옵션은 없습니다",
  "missing required argument '{0}'": "'{0}' 인수가 필요합니다",
  "option '{0}' argument missing": "'{0}' 옵션에 값이 필요합니다",
  'too many arguments: {0}, where {1} can be': '인수가 너무 많습니다. {1}개까지 쓸 수 있는데 {0}개입니다',
  'an error in your own code: {0}': '사용자 코드의 오류: {0}',
  'internal error: {0} (please report it with this command line; FAULTLINE_DEBUG=1 shows where)':
    '내부 오류: {0} (이 명령과 함께 알려 주세요. FAULTLINE_DEBUG=1이면 위치를 볼 수 있습니다)',
  "{0}: '{1}' is not a decimal whole number from 0 to {2}": "{0}: '{1}'{:은} 0부터 {2}까지의 10진 정수가 아닙니다",
  "{0}: '{1}' is not a whole number from 1 to {2}": "{0}: '{1}'{:은} 1부터 {2}까지의 정수가 아닙니다",
  "--port: '{0}' is not a whole number from 0 to {1}": "--port: '{0}'{:은} 0부터 {1}까지의 정수가 아닙니다",
  "{0}: '{1}' is not a time from 1s to 60m, such as 90s": "{0}: '{1}'{:은} 1s부터 60m까지의 시간이 아닙니다. 예: 90s",
  "--budget: '{0}' is not a time such as 500ms, 60s, 5m or 1h (a week at most)":
    "--budget: '{0}'{:은} 시간이 아닙니다. 예: 500ms, 60s, 5m, 1h (최대 일주일)",
  "--shard: '{0}' is not I/N with I from 1 to N, such as 1/4":
    "--shard: '{0}'{:은} I/N 꼴이 아닙니다. I는 1부터 N까지입니다. 예: 1/4",
  '--shard: needs --seeds': '--shard: --seeds와 함께 써야 합니다',
  'must be two different ones': '서로 다른 둘이어야 합니다',
  'topology.distances: jitterMs is for the virtual world only':
    'topology.distances: jitterMs는 가상 세계에서만 쓸 수 있습니다',
  '--csv: needs --seeds': '--csv: --seeds와 함께 써야 합니다',
  '--csv: is for runs of the virtual world only': '--csv: 가상 세계의 실행에만 쓸 수 있습니다',
  '--csv: is for the runs of one campaign, not for --vary':
    '--csv: 한 캠페인의 실행을 위한 것이라 --vary와 함께 쓸 수 없습니다',
  '--workers: needs --seeds': '--workers: --seeds와 함께 써야 합니다',
  '--{0}: is for one run, not for --seeds': '--{0}: 한 번의 실행에만 쓸 수 있습니다. --seeds와는 함께 쓸 수 없습니다',
  '--seed: {0} leaves no room for {1} seeds': '--seed: {0}부터는 시드 {1}개가 남지 않습니다',
  '--seed: {0} leaves no room for more seeds': '--seed: {0} 다음에는 남은 시드가 없습니다',
  '--shard: has no seed of {0}': '--shard: 시드 {0}개 중 해당하는 것이 없습니다',
  "run: name a scenario or a file; 'npx faultline list' shows the scenarios":
    "run: 시나리오나 파일을 지정하세요. 시나리오 목록은 'npx faultline list'로 볼 수 있습니다",
  "explore: name a scenario or a file; 'npx faultline list' shows the scenarios":
    "explore: 시나리오나 파일을 지정하세요. 시나리오 목록은 'npx faultline list'로 볼 수 있습니다",
  "compare: name a scenario; 'npx faultline list' shows the scenarios":
    "compare: 시나리오를 지정하세요. 시나리오 목록은 'npx faultline list'로 볼 수 있습니다",
  'shrink: name a saved run or a scenario': 'shrink: 저장한 실행이나 시나리오를 지정하세요',
  'explore: {0} is named twice': 'explore: {0:이} 두 번 지정되었습니다',
  '--trace, --save and --html are for one scenario': '--trace, --save, --html은 시나리오 하나에만 쓸 수 있습니다',
  '--html: the page shows runs of the virtual world only': '--html: 페이지는 가상 세계의 실행만 보여 줍니다',
  '--inspect: the port is taken; NODE_OPTIONS=--inspect-port=0 takes any that is free':
    '--inspect: 포트가 이미 쓰이고 있습니다. NODE_OPTIONS=--inspect-port=0이면 비어 있는 포트를 씁니다',
  '--inspect: is for runs of the virtual world only': '--inspect: 가상 세계의 실행에만 쓸 수 있습니다',
  '--inspect: follows one run; leave out --seeds and --vary':
    '--inspect: 한 번의 실행만 따라갑니다. --seeds와 --vary를 빼세요',
  '--vary: compares runs of the virtual world only': '--vary: 가상 세계의 실행만 비교합니다',
  '--stand-ins: are for what the virtual world lacks; a real process finds the originals':
    '--stand-ins: 가상 세계에 없는 것을 대신하는 모듈입니다. 실제 프로세스는 원래 것을 씁니다',
  '--module and --property are for runs of the virtual world only':
    '--module과 --property는 가상 세계의 실행에만 쓸 수 있습니다',
  '--html: the page has no workloads of your own, and this run is made with one':
    '--html: 이 실행에는 사용자 워크로드가 있는데, 페이지에는 없습니다',
  '--html: the page has no planted bugs, and this run is made with {0}':
    '--html: 이 실행에는 심어 둔 버그({0})가 있는데, 페이지에는 없습니다',
  '--resume: {0} is of {1}, not of {2}': '--resume: {0:은} {2:이} 아니라 {1}의 탐색입니다',
  '--resume: {0} is of another search of {1}: the scenario, --seed, --shard, --machines, --objective, --no-mutate, --plant, --module, --property or --app differ':
    '--resume: {0:은} {1}의 다른 탐색입니다. 시나리오, --seed, --shard, --machines, --objective, --no-mutate, --plant, --module, --property, --app 중 다른 것이 있습니다',
  '--seed: {0} is a saved run and has its own, {1}': '--seed: {0:은} 저장한 실행이라 시드가 {1:으로} 정해져 있습니다',
  '--check: {0} with seed {1} does not fail': '--check: {0:은} 시드 {1}에서 실패하지 않습니다',
  '--check: {0} with seed {1} does not fail at {2}; it does at {3}':
    '--check: {0:은} 시드 {1}에서 {2:이} 아니라 {3}에서 실패합니다',
  '{0}: an application took part, and its tape knows this one run only; name the program too: --app {1}':
    '{0}: 애플리케이션이 참여한 실행이고, 그 기록은 이 실행 하나만 압니다. 프로그램도 지정하세요: --app {1}',
  'FILE (it was called {0})': 'FILE(이름은 {0})',
  '--only: --page and --check are about all claims': '--only: --page와 --check는 모든 주장을 다룹니다',
  "--only: '{0}' is not the number of a claim, 1 to {1}": "--only: '{0}'{:은} 주장의 번호(1~{1})가 아닙니다",
  "--only: '{0}' is neither {1} nor {2}": "--only: '{0}'{:은} {1}도 {2}도 아닙니다",
  '{0}: no such file; --page writes it': '{0}: 파일이 없습니다. --page로 만들 수 있습니다',
  'there is no claim {0}': '{0}번 주장은 없습니다',
  'explore: give exactly one of scenario and topology': 'explore: scenario와 topology 중 하나만 지정하세요',
  'explore: seeds must be a number from 1, or a list of whole numbers from 0':
    'explore: seeds는 1 이상의 수이거나 0 이상의 정수 목록이어야 합니다',

  // Files.
  '{0}: not a file': '{0}: 파일이 아닙니다',
  '{0}: larger than {1} bytes': '{0}: {1}바이트보다 큽니다',
  '{0}: must be a file name without a directory': '{0}: 디렉터리 없이 파일 이름만 써야 합니다',
  'no such file or directory': '그런 파일이나 디렉터리가 없습니다',
  'permission denied': '권한이 없습니다',
  'is a directory': '디렉터리입니다',
  'no space left on the device': '디스크에 남은 공간이 없습니다',
  'cannot be used': '사용할 수 없습니다',
  'cannot be used ({0})': '사용할 수 없습니다({0})',
  '{0}: not a directory that can be written ({1})': '{0}: 쓸 수 있는 디렉터리가 아닙니다({1})',
  "unknown scenario '{0}': 'npx faultline list' shows what there is":
    "'{0}'{:이라}는 시나리오는 없습니다. 'npx faultline list'로 목록을 볼 수 있습니다",
  "unknown scenario '{0}': did you mean {1}? 'npx faultline list' shows what there is":
    "'{0}'{:이라}는 시나리오는 없습니다. 혹시 {1}인가요? 'npx faultline list'로 목록을 볼 수 있습니다",
  "{0}: not a saved run; 'npx faultline run --save FILE' writes one":
    "{0}: 저장한 실행이 아닙니다. 'npx faultline run --save FILE'로 저장할 수 있습니다",
  '{0}: not JSON: {1}': '{0}: JSON이 아닙니다: {1}',
  "{0}: was made with bugs that were planted ({1}); 'npx faultline replay' plays it, the page has none":
    "{0}: 버그({1})를 심고 만든 실행입니다. 페이지에는 그런 버그가 없으니 'npx faultline replay'로 재생하세요",
  "{0}: was made with workloads of somebody's own ({1}); 'npx faultline replay' plays it, the page has none":
    "{0}: 사용자 워크로드({1})로 만든 실행입니다. 페이지에는 없으니 'npx faultline replay'로 재생하세요",
  "{0}: not a trace of version {1}; 'npx faultline run --trace FILE' writes one":
    "{0}: 버전 {1}의 트레이스가 아닙니다. 'npx faultline run --trace FILE'로 만들 수 있습니다",
  "{0}: was made with code of somebody's own, which no file loads by itself; look at it, and then: npx faultline replay {1} {2}":
    '{0}: 사용자 코드로 만든 실행입니다. 파일이 코드를 저절로 불러오지는 않으니, 코드를 확인한 뒤 실행하세요: npx faultline replay {1} {2}',
  '{0}: exports neither a check nor a workload': '{0}: 검사도 워크로드도 내보내지 않습니다',
  '{0}: exports neither a check nor a workload; its property is taken by --property {1}':
    '{0}: 검사도 워크로드도 내보내지 않습니다. 속성은 --property {1:으로} 지정하세요',
  "{0}: exports no function '{1}'": "{0}: '{1}' 함수를 내보내지 않습니다",
  '{0}: cannot be loaded: {1}': '{0}: 불러올 수 없습니다: {1}',
  'no such file': '파일이 없습니다',
  "{0} ('node --check {1}' shows where)": "{0} ('node --check {1}'{:으로} 위치를 볼 수 있습니다)",
  'this Node ({0}) takes no TypeScript: use Node 22.18 or newer, or compile it and name the JavaScript; a test can import it and pass on what it exports':
    '이 Node({0}){:은} TypeScript를 실행하지 못합니다. Node 22.18 이상을 쓰거나, 컴파일해서 JavaScript 파일을 지정하세요. 테스트라면 import해서 내보낸 것을 넘겨도 됩니다',
  'this test runner lets nobody load modules; import it in the test and pass on what it exports, or start Node with --experimental-vm-modules':
    '이 테스트 러너에서는 모듈을 불러올 수 없습니다. 테스트에서 import해서 내보낸 것을 넘기거나, Node를 --experimental-vm-modules로 시작하세요',
  '{0}: has no page; npm run build makes it': '{0}: 페이지가 없습니다. npm run build로 만들 수 있습니다',
  '{0}: is missing; npm run build makes it': '{0}: 없습니다. npm run build로 만들 수 있습니다',
  'the built page has no body; npm run build makes it anew':
    '빌드된 페이지에 body가 없습니다. npm run build로 다시 만드세요',
  '--port: {0} is in use': '--port: {0}번 포트는 사용 중입니다',
  '--port: {0} cannot be listened on ({1})': '--port: {0}번 포트를 열 수 없습니다({1})',
  'a check that is cut off': '중간에 잘린 점검 파일입니다',
  'a check of version {0}; this page reads {1}': '버전 {0}의 점검 파일입니다. 이 페이지는 버전 {1:을} 읽습니다',
  'a check without its table': '표가 없는 점검 파일입니다',

  // Scenarios, plans and saved runs.
  'must be a whole number from {0} to {1}': '{0}부터 {1}까지의 정수여야 합니다',
  "must be a whole number from {0} to {1}, not '{2}'": "'{2}'{:이} 아니라 {0}부터 {1}까지의 정수여야 합니다",
  'must be a whole number from 1 to {0}': '1부터 {0}까지의 정수여야 합니다',
  'must be an object': '객체여야 합니다',
  'must be text': '문자열이어야 합니다',
  'must be a list': '목록이어야 합니다',
  'must be a map': '맵이어야 합니다',
  "must be true or false, not '{0}'": "'{0}'{:이} 아니라 true나 false여야 합니다",
  'must be one of: {0}': '다음 중 하나여야 합니다: {0}',
  'must be at most {0} characters': '{0}자를 넘을 수 없습니다',
  'must not hold control characters': '제어 문자가 있으면 안 됩니다',
  'must have at most {0} entries': '항목이 {0}개를 넘을 수 없습니다',
  'must not be empty': '비어 있으면 안 됩니다',
  'is not known here (known: {0})': '여기에 쓸 수 없는 필드입니다(쓸 수 있는 필드: {0})',
  "'{0}' is not a name": "'{0}'{:은} 이름으로 쓸 수 없습니다",
  "'{0}' is given twice": "'{0}'{:이} 두 번 나옵니다",
  '{0} is given twice': '{0:이} 두 번 나옵니다',
  'is given twice': '두 번 나옵니다',
  '{0}: must be a finite number': '{0}: 유한한 수여야 합니다',
  '{0}: must be a whole number': '{0}: 정수여야 합니다',
  '{0}: must be text': '{0}: 문자열이어야 합니다',
  '{0}: must be a list': '{0}: 목록이어야 합니다',
  'is missing, and so are {0}': '없습니다. {0}도 없습니다',
  'contradicts {0}: there is one way to the server': '{0:과} 함께 쓸 수 없습니다. 서버를 찾는 방법은 하나만 지정하세요',
  'ask for more than {0} operations in {1} ms': '{1,}ms 동안 요청이 {0,}건을 넘습니다',
  'write more than {0} bytes of values in {1} ms': '{1,}ms 동안 쓰는 값이 {0,}바이트를 넘습니다',
  'a reader needs a client that writes registers': 'reader가 있으려면 register를 쓰는 클라이언트가 필요합니다',
  'are instead of a server, not of sentinels': 'server 대신 쓰는 것이고, sentinel 대신 쓸 수는 없습니다',
  'needs sentinel, which lists the replicas': 'sentinel이 필요합니다. 복제본 목록을 거기서 얻습니다',
  'is nothing that a client of the kind {0} has': '{0} 클라이언트에는 쓸 수 없습니다',
  'is for clients with server or sentinel, not with {0}':
    'server나 sentinel로 연결하는 클라이언트에만 쓸 수 있고, {0} 클라이언트에는 쓸 수 없습니다',
  'is for a closed loop': '닫힌 루프(closed)에만 쓸 수 있습니다',
  'is for a consumer': '소비자(consumer)에만 쓸 수 있습니다',
  "two machines or clients are called '{0}'": "서버나 클라이언트 둘의 이름이 '{0}'{:으로} 같습니다",
  "{0}: no machine is called '{1}'": "{0}: '{1}'{:이라}는 서버가 없습니다",
  'two machines have the address {0}': '서버 둘의 주소가 {0:으로} 같습니다',
  'the topology of {0} is the name of a file; resolve(scenario, readText) puts what it holds in its place':
    '{0}의 topology가 파일 이름입니다. resolve(scenario, readText)를 쓰면 파일의 내용으로 바뀝니다',
  "plan.kinds: '{0}' is nothing that {1} can show; it can show {2}":
    "plan.kinds: '{0}'{:은} {1}에 일으킬 수 없습니다. 일으킬 수 있는 것: {2}",
  "'{0}' takes with.{1} as {2}": "'{0}'의 with.{1:은} {2:이어}야 합니다",
  'a whole number from {0} to {1}': '{0}부터 {1}까지의 정수',
  'true or false': 'true나 false',
  'a name': '이름',
  "a count, or as 'first-last' from 0 to {0}": "개수이거나, 0부터 {0}까지의 '처음-끝' 범위",
  "'{0}' needs a cluster, and there is none": "'{0}'에는 클러스터가 필요한데 없습니다",
  "'{0}': there is no slot {1}, the last is {2}": "'{0}': {1}번 슬롯은 없습니다. 마지막 슬롯은 {2}번입니다",
  "'{0}': a key is of one-byte characters": "'{0}': 키는 1바이트 문자로만 써야 합니다",
  "a statement and a check are both called '{0}'": "'{0}'{:을} 검사 이름과 진술 이름으로 함께 쓸 수 없습니다",
  "'{0}' is stated as 'always' and as 'sometimes'": "'{0}'{:을} 'always'와 'sometimes' 양쪽으로 진술했습니다",
  'more than {0} different statements: their names must not depend on what happens':
    '서로 다른 진술이 {0}개를 넘습니다. 진술 이름은 실행에서 일어나는 일에 따라 달라지면 안 됩니다',
  'contradict thinkMs, which says how often it asks': '얼마나 자주 요청하는지 정하는 thinkMs와 함께 쓸 수 없습니다',
  'must be {0} or later, when the change before it is over': '앞의 변화가 끝나는 {0} 이후여야 합니다',
  'must be before untilMs': 'untilMs보다 앞이어야 합니다',
  "'{0}' is no node of a cluster, so it has no node ID": "'{0}'{:은} 클러스터의 노드가 아니므로 노드 ID가 없습니다",
  "'command' needs with.argv as a list of words": "'command'에는 단어 목록인 with.argv가 필요합니다",
  "'partition' needs with.groups as lists of names": "'partition'에는 이름 목록들인 with.groups가 필요합니다",
  "'{0}' needs a target, or with.from": "'{0}'에는 대상이나 with.from이 필요합니다",
  "'{0}' needs with.{1} as text": "'{0}'에는 문자열인 with.{1:이} 필요합니다",
  "'{0}' needs with.{1} as a number": "'{0}'에는 수인 with.{1:이} 필요합니다",
  'scenario.topology: a saved run holds its topology itself':
    'scenario.topology: 저장한 실행에는 토폴로지가 그대로 들어 있어야 합니다',
  'explore: is of version {0}, this build goes on from version {1}':
    'explore: 버전 {0}의 파일입니다. 이 빌드는 버전 {1:을} 이어 갑니다',
  'campaigns: must be a list of at most {0}': 'campaigns: 항목이 {0}개 이하인 목록이어야 합니다',
  '{0}: holds a seed below 0': '{0}: 0보다 작은 시드가 있습니다',
  '{0}: holds a plan that is none': '{0}: 계획이 아닌 것이 있습니다',
  '{0}: must not be empty': '{0}: 비어 있으면 안 됩니다',
  "{0}: not the report of a shard: 'npx faultline explore … --shard I/N --json' prints one":
    "{0}: 샤드의 보고서가 아닙니다. 'npx faultline explore … --shard I/N --json'이 출력하는 보고서가 필요합니다",
  '{0}: holds no report': '{0}: 보고서가 없습니다',
  '{0}: is of {1}, and {2} of {3}': '{0:은} {1}의 보고서인데 {2:은} {3}의 보고서입니다',
  '{0}: comes from build {1}, and this is {2}: merge with the build that ran it':
    '{0:은} 빌드 {1}의 보고서인데 이 빌드는 {2}입니다. 실행한 빌드로 합치세요',
  '{0}: has {1} seeds from {2}, and {3} {4} from {5}': '{0:은} 시드가 {2}부터 {1}개인데 {3:은} {5}부터 {4}개입니다',
  '{0}: is one of {1} shards, and {2} one of {3}': '{0:은} 샤드 {1}개 중 하나인데 {2:은} {3}개 중 하나입니다',
  "{0}: is of another search than {1}: the scenario's file, --objective, --no-mutate, --no-shrink, --plant, --module, --property or --app differ":
    '{0:은} {1:과} 다른 탐색의 보고서입니다. 시나리오 파일, --objective, --no-mutate, --no-shrink, --plant, --module, --property, --app 중 무언가가 다릅니다',
  'merge: shard {0}/{1} is missing': 'merge: 샤드 {0}/{1:이} 없습니다',
  'merge: shard {0}/{1} is there twice: {2} and {3}': 'merge: 샤드 {0}/{1:이} 두 번 있습니다: {2}, {3}',
  'merge: {0} was made without code of your own: leave out {1}':
    'merge: {0:은} 직접 만든 코드 없이 만들었습니다. {1:을} 빼세요',
  'merge: {0} was made with code of your own, which no file loads by itself: add {1}':
    'merge: {0:은} 직접 만든 코드로 만들었습니다. 파일이 코드를 스스로 불러오는 일은 없으니 {1:을} 더하세요',
  'merge: {0} was made with {1}, and what is given here is other code':
    'merge: {0:은} {1:으로} 만들었는데, 여기에 지정한 것은 다른 코드입니다',
  '{0}: is of explore, and {1} of run': '{0:은} explore의 보고서인데 {1:은} run의 보고서입니다',
  'merge: {0} is for reports of explore': 'merge: {0:은} explore의 보고서에 씁니다',
  '{0}: is no run': '{0}: 실행 결과가 아닙니다',
  '--shard: is for machines that do not know of each other; leave out {0}':
    '--shard: 서로 모르는 컴퓨터끼리 나눌 때 씁니다. {0:을} 빼세요',
  '--workers: no run is made here with --queue; give it to npx faultline worker':
    '--workers: --queue를 쓰면 여기서는 실행하지 않습니다. npx faultline worker에 지정하세요',
  "{0}: '{1}' is not an address such as redis://host:6379, redis://:PASSWORD@host:6379/0 or rediss://host:6379":
    "{0}: '{1}'{:은} 주소가 아닙니다. redis://host:6379, redis://:PASSWORD@host:6379/0, rediss://host:6379처럼 쓰세요",
  'wants a password: redis://:PASSWORD@host:6379': '암호가 필요합니다: redis://:PASSWORD@host:6379',
  'refuses this user and password': '이 사용자와 암호를 거절합니다',
  'no such host': '그런 호스트가 없습니다',
  'nobody listens there': '그곳에서 듣는 서버가 없습니다',
  'does not answer': '응답하지 않습니다',
  '--budget: is over, and no worker has come to {0}': '--budget: 시간이 다 되도록 {0}에 작업자가 오지 않았습니다',
  '{0}: has been away for {1} s': '{0}: {1}초 동안 연결되지 않았습니다',
  '{0}: has been away for {1} s; with --resume FILE a search goes on from its last round':
    '{0}: {1}초 동안 연결되지 않았습니다. --resume FILE을 쓰면 마지막 라운드에서 이어 갑니다',
  'the search is gone: nobody has gone on with it for a day':
    '탐색이 없어졌습니다. 하루 동안 아무도 이어 가지 않았습니다',
  '{0}: is an application that this worker was not given': '{0}: 이 작업자에 지정하지 않은 애플리케이션입니다',
  'worker {0} is refused: {1}': '작업자 {0:을} 받지 않습니다: {1}',
  'worker: refused: {0}': 'worker: 받지 않습니다: {0}',
  'it is build {0}, and the search wants {1}': '빌드가 {0}인데, 탐색은 {1:을} 요구합니다',
  'the search is without {0}': '탐색에는 {0:이} 없습니다',
  'the search wants {0}': '탐색은 {0:을} 요구합니다',
  'its {0} is other code than the {1} of the search': '{0:은} 탐색의 {1:과} 다른 코드입니다',
  'the cluster does not serve yet when the first failure strikes':
    '첫 장애가 일어날 때 클러스터가 아직 서비스하지 않습니다',
  'the fault strikes before everybody knows everybody: {0} of {1} meetings of sentinels, {2} replicas known to {3} sentinels':
    '서로를 다 알기 전에 장애가 일어납니다. 센티널끼리의 만남 {1}번 중 {0}번, 센티널 {3}개가 아는 복제본 {2}개',
  '{0}: seed {1} does not fail': '{0}: 시드 {1:은} 실패하지 않습니다',
  '{0}: seed {1} does not fail at {2} ({3})': '{0}: 시드 {1:은} {2}({3})에서 실패하지 않습니다',
  "'{0}': at most {1} failures at once": "'{0}': 장애는 한 번에 {1}개까지입니다",
  '{0}: primaries, sentinels and quorum must be whole numbers from 1':
    '{0}: primaries, sentinels, quorum은 1 이상의 정수여야 합니다',
  '{0}: replicas must be a whole number from 0': '{0}: replicas는 0 이상의 정수여야 합니다',
  '{0}: {1} sentinels cannot each stand beside one of {2} data nodes':
    '{0}: 센티널 {1}개를 데이터 노드 {2}개 옆에 하나씩 둘 수 없습니다',
  '{0}: more than {1} machines': '{0}: 서버가 {1}대를 넘습니다',
  "{0}: directivesOf names '{1}', and there is no such process": "{0}: directivesOf에 있는 '{1}' 프로세스가 없습니다",

  // Why a run could not be judged, or was another one.
  'a check': '검사',
  'a property': '속성',
  'not judged: {0} of the test that found it took part as a function, which is in no file; seeds: [{1}] there runs it again, and {2} takes a module that exports it':
    '판정하지 않음: 이 실행을 찾은 테스트의 {0:은} 함수라서 어느 파일에도 없습니다. 그 테스트에 seeds: [{1}]을 쓰면 다시 실행되고, {2:으로} 그 함수를 내보내는 모듈을 지정할 수도 있습니다',
  'not deterministic: {0}, then {1}': '결정적이지 않음: 처음에는 {0}, 다음에는 {1}',
  'not deterministic: {0}, then {1}; something in it depends on more than its seed':
    '결정적이지 않음: 처음에는 {0}, 다음에는 {1}. 시드 말고 다른 것에 좌우되는 부분이 있습니다',
  'not deterministic: event {0} at {1} differs: first {2}, then {3}':
    '결정적이지 않음: {1}의 이벤트 {0:이} 다릅니다. 처음에는 {2}, 다음에는 {3}',
  'not deterministic: {0} did not do the same twice. At {1}: first {2}, then {3}':
    '결정적이지 않음: {0:이} 두 번째에는 다르게 동작했습니다. {1}에 처음에는 {2}, 다음에는 {3}',
  'Something in it depends on more than clocks, timers, chance and connections; thread pools and garbage collection are the usual reasons.':
    '시계, 타이머, 난수, 연결 말고 다른 것에 좌우되는 부분이 있습니다. 흔한 원인은 스레드 풀과 가비지 컬렉션입니다.',

  // Runs on real Redis processes.
  "--world: '{0}' is neither virtual nor real": "--world: '{0}'{:은} virtual도 real도 아닙니다",
  "--network: '{0}' is neither namespaces nor proxies": "--network: '{0}'{:은} namespaces도 proxies도 아닙니다",
  '--world real: needs Linux, for its namespaces, or its loopback of many addresses':
    '--world real: Linux가 필요합니다. 네임스페이스나 주소가 많은 루프백을 씁니다',
  '--network namespaces: needs root, for network namespaces and disks; try sudo, or --network proxies':
    '--network namespaces: 네트워크 네임스페이스와 디스크 때문에 root 권한이 필요합니다. sudo나 --network proxies를 쓰세요',
  "--world real: runs from dist; 'npm run build' makes it":
    "--world real: dist에서 실행됩니다. 'npm run build'로 만들 수 있습니다",
  '--network proxies: more than {0} clients': '--network proxies: 클라이언트가 {0}개를 넘습니다',
  'more machines than {0}, for which the loopback has addresses':
    '서버가 {0}대를 넘습니다. 루프백 주소가 그만큼만 있습니다',
  'the plan has more than {0} new addresses': '계획에 새 주소가 {0}개를 넘습니다',
  "{0}: '{1}' does not run as a Redis server": "{0}: '{1}'{:은} Redis 서버로 실행되지 않습니다",
  "{0}; 'apt-get install redis-server' installs it, --server names another one":
    "{0}. 'apt-get install redis-server'로 설치하거나 --server로 다른 서버를 지정하세요",
  '--network proxies: port {0} is taken on all of the loopback':
    '--network proxies: 루프백 전체에서 {0}번 포트가 사용 중입니다',
  '{0}: {1}:{2} cannot be listened on ({3}); another program has the port':
    '{0}: {1}:{2:을} 열 수 없습니다({3}). 다른 프로그램이 포트를 쓰고 있습니다',
  "plan: 'partition' needs with.groups as lists of names":
    "plan: 'partition'에는 이름 목록들인 with.groups가 필요합니다",
  "plan: '{0}' needs with.{1} as a number": "plan: '{0}'에는 수인 with.{1:이} 필요합니다",
  "plan: 'newAddress' needs with.address as an IPv4 address here, not '{0}'":
    "plan: 'newAddress'의 with.address는 '{0}'{:이} 아니라 IPv4 주소여야 합니다",
  '{0}; --network proxies needs no namespaces': '{0}. --network proxies에는 네임스페이스가 필요 없습니다',
  "the run's process ended ({0})": '실행하던 프로세스가 종료되었습니다({0})',
  '{0} does not answer {1} s after its start': '{0:이} 시작하고 {1}초가 지나도 응답하지 않습니다',
  '{0} was ended by {1}, which the plan does not say': '{0:이} 계획에 없는 {1:으로} 종료되었습니다',
  '{0} ended by itself as soon as it was started ({1}): {2}': '{0:이} 시작하자마자 스스로 종료되었습니다({1}): {2}',
  "{0}: the servers' logs cannot be written there ({1})": '{0}: 여기에는 서버 로그를 쓸 수 없습니다({1})',
  'unknown error': '알 수 없는 오류',
  "the real world needs the program '{0}', which is not here":
    "실제 프로세스로 실행하려면 '{0}' 프로그램이 필요한데 없습니다",
  '{0} {1}: {2} (status {3})': '{0} {1}: {2} (상태 {3})',

  // Applications.
  '{0}[0]: must be a number': '{0}[0]: 숫자여야 합니다',
  '{0}: is no call of an application': '{0}: 애플리케이션의 호출이 아닙니다',
  '--instances: is for --app': '--instances: --app과 함께 쓰세요',
  '--env: is for --app, and for variables in deployment files': '--env: --app이나 배포 파일의 변수와 함께 쓰세요',
  '--stand-ins: is for --app': '--stand-ins: --app과 함께 쓰세요',
  '--app: the service {0} is given twice': '--app: 서비스 {0:이} 두 번 있습니다',
  '--app SERVICE=FILE: takes the place of a service, so run one deployment file with it; --app FILE goes with any scenario':
    '--app SERVICE=FILE: 서비스를 대신하므로 배포 파일 하나와 함께 실행하세요. --app FILE은 모든 시나리오와 쓸 수 있습니다',
  '--app SERVICE=FILE: takes the place of a service, so it needs a deployment file that has one':
    '--app SERVICE=FILE: 서비스를 대신하므로 그 서비스가 있는 배포 파일이 필요합니다',
  '{0}: is an ES module ({1}), which a CommonJS program cannot load in the virtual world; call yours .mjs or .ts, and it is bundled':
    '{0}: ES 모듈({1})이라서 가상 세계에서 CommonJS 프로그램이 불러올 수 없습니다. 프로그램을 .mjs나 .ts로 만들면 번들로 묶입니다',
  '{0}: compiled add-ons cannot run in the virtual world': '{0}: 컴파일된 애드온은 가상 세계에서 실행할 수 없습니다',
  '{0}: {1} instances; there can be 1 to {2}': '{0}: 프로세스 {1}개. 1~{2}개만 가능합니다',
  '{0}: no such file': '{0}: 파일이 없습니다',
  '{0}: is no file; {1}': '{0}: 파일이 아닙니다. {1}',
  'name the module that begins the application': '애플리케이션을 시작하는 모듈을 지정하세요',
  'name the module with the stand-ins': '대체물이 있는 모듈을 지정하세요',
  'top-level await cannot run here; put it into an async function':
    '여기서는 최상위 await를 실행할 수 없습니다. async 함수 안에 넣으세요',
  'line {0}: {1}': '{0}번째 줄: {1}',
  'line {0} of {1}: {2}': '{1}의 {0}번째 줄: {2}',
  '{0}: TypeScript and ES modules are translated by Vite, which is not installed: npm install --save-dev vite':
    '{0}: TypeScript와 ES 모듈을 변환하는 Vite가 설치되어 있지 않습니다: npm install --save-dev vite',
  '{0}: {1}; stand-ins are exported as modules, globals or users':
    '{0}: {1}. 대체물은 modules, globals, users로 내보냅니다',
  'exports nothing': '내보내는 것이 없습니다',
  "exports '{0}'": "'{0}'{:을} 내보냅니다",
  '{0}: modules is no object with a stand-in for each name': '{0}: modules가 이름마다 대체물이 있는 객체가 아닙니다',
  '{0}: globals is no object with a stand-in for each name': '{0}: globals가 이름마다 대체물이 있는 객체가 아닙니다',
  '{0}: users is no function': '{0}: users가 함수가 아닙니다',
  "{0}: modules['{1}']: only packages and built-in modules have stand-ins, by their names":
    "{0}: modules['{1}']: 패키지와 내장 모듈만 이름으로 대체할 수 있습니다",
  "--vary: '{0}' is neither env.NAME=value,value,… nor as=VERSION,VERSION,…":
    "--vary: '{0}'{:은} env.NAME=값,값,… 형식도 as=버전,버전,… 형식도 아닙니다",
  '--as: {0} is a saved run, whose versions are those that it was made with':
    '--as: {0}{:은} 저장된 실행이므로 만들 때의 버전으로만 실행됩니다',
  '--vary: {0} values; there can be {1}': '--vary: 값 {0}개. {1}개까지만 가능합니다',
  '--vary: compares whole runs; leave out --verify, --trace and --shard':
    '--vary: 실행 전체를 비교합니다. --verify, --trace, --shard는 빼세요',
  '--vary: changes the environment of an application: name one by --app':
    '--vary: 애플리케이션의 환경 변수를 바꿉니다. --app으로 애플리케이션을 지정하세요',
  '{0} for each value': '값마다 {0}',
  'runs that failed': '실패한 실행',
  '{0}: must be a whole number from {1}': '{0}: {1} 이상의 정수여야 합니다',
  '--accept: {0}': '--accept: {0}',
  omission: '생략 항목',
  option: '옵션',
};
