/** What the page says of links, files, lessons and searches that it cannot take, in Korean. */
export const pagesKorean: Readonly<Record<string, string>> = {
  // Links.
  'the link has lost its end: what stands behind its # holds the run, and some programs cut it off; ask for the whole link, or for the run as a file':
    '링크의 뒷부분이 잘렸습니다. 실행은 # 뒤에 들어 있는데, 이를 잘라 내는 프로그램이 있습니다. 링크 전체나 실행 파일을 다시 받으세요',
  'the link names no scenario that could be one': '링크에 있는 시나리오 이름이 올바르지 않습니다',
  'the link names a hash that is none': '링크에 있는 해시가 올바르지 않습니다',
  'the link: to must be after from': '링크: to는 from보다 뒤여야 합니다',
  'the link: {0} must be at most {1} names of at most {2} characters': '링크: {0:은} {2}자 이하의 이름 {1}개까지입니다',
  'the link: {0} must be a whole number from {1} to {2}': '링크: {0:은} {1}부터 {2}까지의 정수여야 합니다',
  'the link: its forks are not JSON': '링크: 분기가 JSON이 아닙니다',
  'the link: must have at most {0} forks': '링크: 분기는 {0}개까지입니다',
  'the link: fork {0} has no parent before it': '링크: {0}번째 분기의 부모가 그 앞에 없습니다',
  'the link: fork {0} is neither a plan nor a setting': '링크: {0}번째 분기가 계획도 설정도 아닙니다',
  'the run is too long for a link: save it as a file instead':
    '실행이 너무 길어 링크에 담을 수 없습니다. 파일로 저장하세요',
  'the link is damaged, or too long': '링크가 손상되었거나 너무 깁니다',
  'the link is damaged: a part of it is missing or was changed': '링크가 손상되었습니다. 일부가 없거나 바뀌었습니다',
  'the link holds more than {0} characters': '링크에 담긴 내용이 {0,}자를 넘습니다',

  // What can be done to a run.
  '{0} cannot be done to a {1}': '{0:은} 여기({1})에서 할 수 없습니다',
  '{0}: must be a whole number from {1} to {2}': '{0}: {1}부터 {2}까지의 정수여야 합니다',
  'side: name at least one node': '한쪽 편에 노드를 하나 이상 고르세요',
  'command: its quotes do not match': '명령의 따옴표가 맞지 않습니다',
  'command: name one': '명령을 입력하세요',
  "no process is called '{0}'": "'{0}'{:이라}는 프로세스는 없습니다",
  'a search has at most {0} characters': '검색어는 {0}자까지입니다',
  'say what to look for': '찾을 것을 입력하세요',
  'run {0} is not open any more': '{0}번 실행은 이미 닫혔습니다',
  'the run has more than {0} events: too many for this page':
    '실행의 이벤트가 {0,}개를 넘어 이 페이지에서 볼 수 없습니다',

  'a run has at most {0} forks here': '여기서 실행 하나의 분기는 {0}개까지입니다',

  // Lessons of one's own.
  'the lesson': '학습',
  'the lesson: question': '학습의 질문',
  'the lesson: step {0}': '학습의 {0}단계',
  'the lesson: steps must be 1 to {0} moments': '학습: 순간은 1~{0}개여야 합니다',
  'a lesson that is cut off': '중간에 잘린 학습 파일입니다',
  'a lesson of another version': '다른 버전의 학습 파일입니다',
  'the lesson: run must be the query of a link': '학습: run은 링크의 쿼리여야 합니다',
  'the lesson: a question has 2 to {0} answers': '학습: 질문의 답은 2~{0}개입니다',
  'the lesson: {0}: must be text of at most {1} characters': '학습: {0}: {1}자 이하의 텍스트여야 합니다',
  'the lesson: {0}: must be a whole number from 0 to {1}': '학습: {0}: 0부터 {1}까지의 정수여야 합니다',
  '{0}: must be an object': '{0}: 객체여야 합니다',

  // Files.
  '{0}: does not come with this page': '{0}: 이 페이지에 들어 있지 않습니다',
  "unknown scenario '{0}'": "'{0}'{:이라}는 시나리오는 없습니다",
  '{0}: larger than {1} characters': '{0}: {1,}자보다 큽니다',
  '{0}: not JSON': '{0}: JSON이 아닙니다',
  '{0}: was made with bugs that were planted ({1}); npx faultline replay plays it, this page has none':
    '{0}: 버그({1})를 심고 만든 실행입니다. 이 페이지에는 그런 버그가 없으니 npx faultline replay로 재생하세요',
  "{0}: was made with workloads of somebody's own ({1}); npx faultline replay plays it, this page has none":
    '{0}: 사용자 워크로드({1})로 만든 실행입니다. 이 페이지에는 없으니 npx faultline replay로 재생하세요',
  '{0}: a report without scenario, seed or hash': '{0}: 시나리오, 시드, 해시 중 빠진 것이 있는 보고서입니다',
  "{0}: a report of '{1}', which does not come with this page; a saved run would bring it along":
    "{0}: '{1}'의 보고서인데, 이 페이지에는 그 시나리오가 없습니다. 저장한 실행에는 시나리오도 들어 있으니 그것을 여세요",
  'neither a scenario nor a trace': '시나리오도 트레이스도 아닙니다',
  'this run is shown from its trace alone: its scenario is not known, so nothing can be run':
    '트레이스만으로 보여 주는 실행입니다. 시나리오를 몰라서 아무것도 실행할 수 없습니다',

  // Traces.
  '{0}: a trace of version {1}, this page reads version {2}':
    '{0}: 버전 {1}의 트레이스입니다. 이 페이지는 버전 {2:을} 읽습니다',
  '{0}: line 1: no seed': '{0}: 1번째 줄: 시드가 없습니다',
  '{0}: the trace has no records': '{0}: 트레이스에 기록이 없습니다',
  '{0}: line {1}': '{0}: {1}번째 줄',
  '{0}: line {1}: record {2} where {3} was expected':
    '{0}: {1}번째 줄: {3}번 기록이 있어야 할 곳에 {2}번 기록이 있습니다',
  '{0}: line {1}: is not whole: the file was cut off there':
    '{0}: {1}번째 줄이 온전하지 않습니다. 파일이 거기서 잘렸습니다',
  '{0}: line {1}: not a JSON object': '{0}: {1}번째 줄: JSON 객체가 아닙니다',
  '{0}: {1} must be a number': '{0}: {1:은} 수여야 합니다',
  "{0}: no kind of record is called '{1}'": "{0}: '{1}'{:이라}는 종류의 기록은 없습니다",
  '{0}: node must be text': '{0}: node는 텍스트여야 합니다',
  '{0}: a parent comes before its child': '{0}: 부모 기록은 자식보다 앞에 있어야 합니다',
  '{0}: a note without its kind': '{0}: note에 kind가 없습니다',
  '{0}: a segment without from, message or sent': '{0}: 세그먼트에 from, message, sent 중 빠진 것이 있습니다',
};
