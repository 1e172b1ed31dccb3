/** Korean translations of the web UI's errors about invalid links, files, lessons and searches. */
export const pagesKorean: Readonly<Record<string, string>> = {
  // The sandbox and the consoles.
  '{0}: is not valid in a sandbox': '{0}: 샌드박스에서는 쓸 수 없는 값입니다',
  'the session has reached its limit: rewind it, or start over':
    '세션이 한도에 도달했습니다. 되감거나 처음부터 다시 시작하세요',
  'the session is too large to be saved': '세션이 너무 커서 저장할 수 없습니다',
  'clients stop at {0} s: choose an earlier time for this command':
    '클라이언트는 {0}초에 멈춥니다. 이 명령은 더 이른 시점에 실행하세요',
  'Serve a web UI that shows the deployment and injects faults, and print its address':
    '배포를 보여 주고 장애를 주입하는 웹 UI를 제공하고 그 주소를 출력합니다',
  'Watch it in a browser, and inject faults there': '브라우저에서 지켜보며 장애를 주입합니다',
  'Web UI: {0}': '웹 UI: {0}',
  // Errors in shared links.
  'the link is truncated: the run is stored after the #, and some applications strip that part; ask for the full link, or for the run as a file':
    '링크의 뒷부분이 잘렸습니다. 실행은 # 뒤에 들어 있는데, 이를 잘라 내는 프로그램이 있습니다. 링크 전체나 실행 파일을 다시 받으세요',
  'the link has an invalid scenario name': '링크에 있는 시나리오 이름이 올바르지 않습니다',
  'the link has an invalid hash': '링크에 있는 해시가 올바르지 않습니다',
  "link: 'to' must be after 'from'": '링크: to는 from보다 뒤여야 합니다',
  'link: {0} must be at most {1} names of at most {2} characters each':
    '링크: {0:은} {2}자 이하의 이름 {1}개까지입니다',
  'link: {0} must be an integer from {1} to {2}': '링크: {0:은} {1}부터 {2}까지의 정수여야 합니다',
  'link: forks are not valid JSON': '링크: 분기가 JSON이 아닙니다',
  'link: must have at most {0} forks': '링크: 분기는 {0}개까지입니다',
  'link: fork {0} must come after its parent': '링크: {0}번째 분기의 부모가 그 앞에 없습니다',
  'link: fork {0} must be a plan or a setting': '링크: {0}번째 분기가 계획도 설정도 아닙니다',
  'the run is too large for a link: save it as a file instead':
    '실행이 너무 길어 링크에 담을 수 없습니다. 파일로 저장하세요',
  'the link is corrupt or too long': '링크가 손상되었거나 너무 깁니다',
  'the link is corrupt: part of it is missing or was changed': '링크가 손상되었습니다. 일부가 없거나 바뀌었습니다',
  "the link's content exceeds {0} characters": '링크에 담긴 내용이 {0,}자를 넘습니다',

  // Errors from actions on a run, such as injecting faults, searching and forking.
  '{0} cannot be applied to a {1}': '{0:은} 여기({1})에서 할 수 없습니다',
  '{0}: must be an integer from {1} to {2}': '{0}: {1}부터 {2}까지의 정수여야 합니다',
  'side: select at least one node': '한쪽 편에 노드를 하나 이상 고르세요',
  "unknown process '{0}'": "'{0}'{:이라}는 프로세스는 없습니다",
  'a search query must be at most {0} characters': '검색어는 {0}자까지입니다',
  'enter a search query': '찾을 것을 입력하세요',
  'run {0} is no longer open': '{0}번 실행은 이미 닫혔습니다',
  'the run has more than {0} events: too many for the web UI':
    '실행의 이벤트가 {0,}개를 넘어 이 페이지에서 볼 수 없습니다',

  'a run can have at most {0} forks': '여기서 실행 하나의 분기는 {0}개까지입니다',
  'a link could not hold this fork: save the run as a file, open that file, and fork it there':
    '이 분기는 링크에 담을 수 없습니다. 실행을 파일로 저장하고 그 파일을 열어서 분기하세요',

  // Errors in custom lessons.
  lesson: '학습',
  'lesson: question': '학습의 질문',
  'lesson: step {0}': '학습의 {0}단계',
  'lesson: must have 1 to {0} steps': '학습: 단계는 1~{0}개여야 합니다',
  'the lesson file is truncated or is not valid JSON': '학습 파일이 잘렸거나 올바른 JSON이 아닙니다',
  'the lesson file has an unsupported version': '다른 버전의 학습 파일입니다',
  'lesson: run must be the query string of a link': '학습: run은 링크의 쿼리여야 합니다',
  'lesson: a question must have 2 to {0} answers': '학습: 질문의 답은 2~{0}개입니다',
  'lesson: {0}: must be a string of at most {1} characters': '학습: {0}: {1}자 이하의 텍스트여야 합니다',
  'lesson: {0}: must be an integer from 0 to {1}': '학습: {0}: 0부터 {1}까지의 정수여야 합니다',
  '{0}: must be an object': '{0}: 객체여야 합니다',

  // Errors in opened files.
  '{0}: not bundled with the web UI': '{0}: 이 페이지에 들어 있지 않습니다',
  "unknown scenario '{0}'": "'{0}'{:이라}는 시나리오는 없습니다",
  '{0}: exceeds {1} characters': '{0}: {1,}자보다 큽니다',
  '{0}: not valid JSON': '{0}: JSON이 아닙니다',
  '{0}: was recorded with custom workloads ({1}), which cannot run in a browser; use {2} view FILE --module FILES':
    '{0}: 브라우저에서 실행할 수 없는 사용자 워크로드({1})로 기록되었습니다. {2} view FILE --module FILES를 사용하세요',
  '{0}: the report is missing its scenario, seed or hash': '{0}: 시나리오, 시드, 해시 중 빠진 것이 있는 보고서입니다',
  "{0}: the report's scenario '{1}' is not bundled with the web UI; open a saved run, which includes its scenario":
    "{0}: '{1}'의 보고서인데, 이 페이지에는 그 시나리오가 없습니다. 저장한 실행에는 시나리오도 들어 있으니 그것을 여세요",
  'expected a scenario or a trace': '시나리오도 트레이스도 아닙니다',
  'only the trace of this run is available, so it cannot be changed or repeated here':
    '이 실행은 트레이스만 있으므로 여기서는 바꾸거나 다시 실행할 수 없습니다',

  // Errors in trace files.
  '{0}: trace version {1} is not supported; the web UI reads version {2}':
    '{0}: 버전 {1}의 트레이스입니다. 이 페이지는 버전 {2:을} 읽습니다',
  '{0}: line 1: missing seed': '{0}: 1번째 줄: 시드가 없습니다',
  '{0}: the trace has no records': '{0}: 트레이스에 기록이 없습니다',
  '{0}: line {1}': '{0}: {1}번째 줄',
  '{0}: line {1}: expected record {2}, found record {3}':
    '{0}: {1}번째 줄: {2}번 기록이 있어야 할 곳에 {3}번 기록이 있습니다',
  '{0}: line {1}: incomplete line; the file is truncated':
    '{0}: {1}번째 줄이 온전하지 않습니다. 파일이 거기서 잘렸습니다',
  '{0}: line {1}: not a JSON object': '{0}: {1}번째 줄: JSON 객체가 아닙니다',
  '{0}: {1} must be a number': '{0}: {1:은} 수여야 합니다',
  "{0}: unknown record kind '{1}'": "{0}: '{1}'{:이라}는 종류의 기록은 없습니다",
  '{0}: node must be a string': '{0}: node는 텍스트여야 합니다',
  '{0}: a parent must come before its child': '{0}: 부모 기록은 자식보다 앞에 있어야 합니다',
  '{0}: note is missing its kind': '{0}: note에 kind가 없습니다',
  '{0}: segment is missing from, message or sent': '{0}: 세그먼트에 from, message, sent 중 빠진 것이 있습니다',
};
