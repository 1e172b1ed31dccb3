/** Korean translations for `check` in CI: `faultline.yaml`, `init`, baselines and the pass or fail decision. */
export const ciKorean: Readonly<Record<string, string>> = {
  'baseline: {0} is missing or empty; to write it, run the check with: --no-baseline --json > {1}':
    '기준 보고서: {0:이} 없거나 비어 있습니다. 만들려면 다음 인자로 검사를 실행하세요: --no-baseline --json > {1}',
  'baseline: {0} is not valid JSON; it must be the output of check --json, unchanged':
    '기준 보고서: {0:은} 올바른 JSON이 아닙니다. check --json의 출력 그대로여야 합니다',
  'baseline: {0} is not a report of check --json': '기준 보고서: {0:은} check --json의 보고서가 아닙니다',
  '--{0}: {1} is also an input or another output of this check': '--{0}: {1:은} 이 검사의 입력이거나 다른 출력입니다',
  '--fix: cannot change standard input; check the files that it was made from':
    '--fix: 표준 입력은 고칠 수 없습니다. 그 입력을 만든 원본 파일을 검사하세요',
  'checking {0} with the settings in {1}': '{1}의 설정으로 검사: {0}',
  'checking {0}': '검사: {0}',
  '{0}: a folder with an override file must be the last argument':
    '{0}: 오버라이드 파일이 있는 폴더는 마지막 인자여야 합니다',
  '{0}:{1}: {2}: {3}: no such file or directory': '{0}:{1}: {2}: {3}: 그런 파일이나 디렉터리가 없습니다',
  'stops the deployment from serving its clients': '배포가 클라이언트에 응답하지 못하게 됨',
  'makes the deployment serve its clients': '배포가 클라이언트에 응답하게 됨',
  'Not compared, because one of the deployments serves no clients':
    '한쪽 배포가 어떤 클라이언트에도 응답하지 않아 비교하지 않음',
  'The deployment is unchanged, and these results differ only because of other seeds or options':
    '배포는 그대로이며, 다음 결과는 시드나 옵션이 달라서 차이가 날 뿐임',
  '{0} (new, against the worst of its kind)': '{0}(새 장애, 같은 종류의 최악과 비교)',
  'Not compared, because the time ran out': '시간이 모자라 비교하지 않음',
  'Not compared, because they are not selected now': '이번에 선택하지 않아 비교하지 않음',
  'Not compared, because the baseline has no result for such a fault':
    '기준 보고서에 이런 장애의 결과가 없어 비교하지 않음',
  'Compared only in part, because the baseline lacks their data loss or downtime':
    '기준 보고서에 데이터 유실이나 중단 시간이 없어 일부만 비교함',
  'New, and compared with the worst earlier fault of their kind': '새 장애이며, 같은 종류의 이전 장애 중 최악과 비교함',
  'No longer in the deployment': '이제 배포에 없음',
  'a tiny dataset': '아주 작은 데이터셋',
  '{0} in {1} keys at {2}': '{0}(키 {1}개, 쓰기 {2})',
  'The declared size differs, which can change results: {0} now, and {1} in the baseline':
    '선언한 크기가 달라 결과가 달라질 수 있습니다: 지금은 {0}, 기준 보고서에서는 {1}',
  'These speeds differ from those of the baseline, which can change results':
    '다음 속도가 기준 보고서와 달라 결과가 달라질 수 있습니다',
  'Faults last {0} now, and lasted {1} in the baseline': '장애 지속 시간이 지금은 {0}, 기준 보고서에서는 {1}',
  'Findings are not compared, because this check did not look for them':
    '이번 검사에서 문제점을 찾지 않았으므로 문제점은 비교하지 않음',
  'adds the finding {0}': '문제점이 새로 생김: {0}',
  'resolves the finding {0}': '문제점이 해결됨: {0}',
  'Not compared, because the baseline did not look for these findings':
    '기준 보고서에서 찾아보지 않은 문제점이라 비교하지 않음',
  'breaks the requirement {0}': '요구 사항을 충족하지 못하게 됨: {0}',
  'adds a part that is not modelled ({0}), so the requirements are not met':
    '모델링하지 않는 부분({0})이 생겨 요구 사항을 충족하지 못함',
  'meets the requirement {0}': '요구 사항을 충족하게 됨: {0}',
  finding: '문제점',
  "invalid or repeated requirement in '{0}'; expected survives=1machine, rpo<=1s, lost<=0.1% or rto<=15s":
    "'{0}'에 잘못되었거나 중복된 요구 사항이 있습니다. survives=1machine, rpo<=1s, lost<=0.1%, rto<=15s 형식이어야 합니다",
  'must be a duration from 1s to 60m, such as 90s': '90s처럼 1s에서 60m 사이의 시간이어야 합니다',
  'must be a duration such as 60s, 5m or 1h': '60s, 5m, 1h 같은 시간이어야 합니다',
  'both {0} and {1} exist; delete one, or choose one with --config':
    '{0}, {1} 둘 다 있습니다. 하나를 지우거나 --config로 고르세요',
  'must be a map of names to values': '이름과 값의 맵이어야 합니다',
  'must be text; put the value in quotes': '텍스트여야 합니다. 값을 따옴표로 감싸세요',
  'the current folder': '현재 폴더',
  'no deployment found in {0}; specify its files or its folder: a Compose file, Helm values, Kubernetes manifests, redis.conf or sentinel.conf':
    '{0}에서 배포를 찾지 못했습니다. 배포 파일이나 그 폴더를 지정하세요: Compose 파일, Helm 값, Kubernetes 매니페스트, redis.conf, sentinel.conf',
  "{0} deployments found in {1} ({2}); specify one as an argument, or under 'files' in faultline.yaml":
    "{1}에 배포가 {0}개 있습니다({2}). 하나를 인자로 주거나 faultline.yaml의 'files'에 지정하세요",
  'the deployment serves no clients': '배포가 어떤 클라이언트에도 응답하지 않음',
  '{0} {0|regression|regressions}': '회귀 {0}건',
  'the requirements are not met': '요구 사항 미충족',
  'findings that are not accepted: {0}': '수용하지 않은 문제점: {0}',
  'an invariant is violated in {0}': '{0}에서 불변식 위반',
  'the accepted finding {0} was not found; remove it from accept.findings':
    '수용한 문제점 {0:이} 발견되지 않았습니다. accept.findings에서 지우세요',
  '--no-findings skips the findings that --fail-on {0} needs; pass --fail-on none to ignore them':
    '--no-findings는 --fail-on {0}에 필요한 문제점 찾기를 건너뜀. 문제점을 무시하려면 --fail-on none',
  'the time ran out before all faults were compared; increase --budget':
    '시간이 모자라 모든 장애를 비교하지 못함. --budget을 늘리세요',
  'FAILED: {0} ({1} of {2} groups of servers)': '실패: {0}(서버 그룹 {2}개 중 {1}개)',
  'the baseline has no result for these servers; write a new baseline':
    '기준 보고서에 이 서버들의 결과가 없음. 기준 보고서를 새로 작성하세요',
  '{0} is not checked; run this command once for each group, as with --group {1}':
    '{0:은} 검사하지 않음. --group {1}처럼 그룹마다 이 명령을 한 번씩 실행하세요',
  'no selected fault tests the requirements': '선택한 장애 중 요구 사항을 시험하는 것이 없음',
  'no fault could be compared with {0}; write a new baseline':
    '{0}에 비교할 수 있는 장애가 없음. 기준 보고서를 새로 만드세요',
  '{0} {0|fault|faults} compared with {1}; tolerance: {2} of downtime or {3} of lost writes, plus {4} %':
    '{1} 기준으로 장애 {0}개 비교. 허용 오차: 중단 시간 {2} 또는 유실된 쓰기 {3}, 여기에 {4}% 추가',
  'The deployment of the baseline does not meet these requirements either':
    '기준 보고서의 배포도 이 요구 사항을 충족하지 못함',
  'Failed: {0}': '실패: {0}',
  'Passed: no regressions against the baseline': '통과: 기준 보고서 대비 회귀 없음',
  'Passed: no regressions in what could be compared with the baseline':
    '통과: 기준 보고서와 비교할 수 있는 범위에서 회귀 없음',
  Passed: '통과',
  'Passed: no unaccepted finding has the severity {0} or higher':
    '통과: 수용하지 않은 문제점 중 심각도가 {0} 이상인 것이 없음',
  'and {0} more, which --json lists': '그 밖의 {0}건은 --json에 나옴',
  'Accepted: {0}: {1}': '수용함: {0}: {1}',
  'Improvements. This change:': '이 변경으로 나아진 점:',
  'Regressions. This change:': '이 변경으로 나빠진 점:',
  'Fix each finding, or list it with a reason under accept.findings in faultline.yaml.':
    '각 문제점을 고치거나, faultline.yaml의 accept.findings에 이유와 함께 적으세요.',
  'init: requires files, because the workflow has no standard input':
    'init: 워크플로에는 표준 입력이 없으므로 파일이 필요합니다',
  'Created {0}': '만든 파일: {0}',
  'To check {0}:': '{0} 검사 명령:',
  'Set FAULTLINE_SOURCE in {0} to a git URL with a commit, or to a tarball that you commit:':
    '{0}의 FAULTLINE_SOURCE에 커밋을 명시한 git URL이나 저장소에 커밋한 tarball을 지정하세요:',
  'Install it from a tarball, and commit that file and package-lock.json:':
    'tarball로 설치한 뒤 그 파일과 package-lock.json을 커밋하세요:',
  'The workflow will fail: no package.json here depends on Faultline.':
    '워크플로가 실패합니다. Faultline에 의존하는 package.json이 없습니다.',
  'The workflow will fail: a runner cannot install Faultline from {0}.':
    '워크플로가 실패합니다. 러너는 {0}에서 Faultline을 설치할 수 없습니다.',
  "Faultline is not on the npm registry, so {0} may be someone else's package.":
    'Faultline은 npm 레지스트리에 없으므로 {0:은} 다른 사람의 패키지일 수 있습니다.',
  'The workflow will fail: it has no SSH key for {0}. Add one before it installs Faultline.':
    '워크플로가 실패합니다. {0}에 쓸 SSH 키가 없습니다. Faultline을 설치하는 단계 앞에서 키를 추가하세요.',
  'The workflow installs Faultline from {0}. If that is private, give the workflow access to it.':
    '워크플로는 {0}에서 Faultline을 설치합니다. 비공개라면 워크플로에 접근 권한을 주세요.',
  'The workflow installs Faultline from {0}. Commit that file too.':
    '워크플로는 {0}에서 Faultline을 설치합니다. 이 파일도 커밋하세요.',
  'init: {0} already exists; pass --force to replace it': 'init: {0:이} 이미 있습니다. 덮어쓰려면 --force를 지정하세요',
  'the whole length of the fault': '장애가 지속되는 내내',
  'an outage that does not end': '영구 중단',
  'some acknowledged writes': 'OK로 응답한 쓰기 일부',
  'makes the downtime of {0} unknown (before: {1})': '{0}의 중단 시간을 알 수 없게 됨(이전: {1})',
  'raises the downtime of {0} from {1} to {2}': '{0}의 중단 시간 증가: {1} → {2}',
  'lowers the downtime of {0} from {1} to {2}': '{0}의 중단 시간 감소: {1} → {2}',
  'makes the data loss of {0} unknown (before: {1})': '{0}의 데이터 유실을 알 수 없게 됨(이전: {1})',
  'raises the data loss of {0} from {1} % to {2} % of the writes': '{0}의 데이터 유실 증가: 쓰기의 {1}% → {2}%',
  'raises the data loss of {0} from {1} to {2}': '{0}의 데이터 유실 증가: {1} → {2}',
  'lowers the data loss of {0} from {1} to {2}': '{0}의 데이터 유실 감소: {1} → {2}',
  'violates an invariant in {0}: {1}': '{0}에서 불변식을 위반하게 됨: {1}',
  'standard input is a terminal; pipe the deployment into the command, as in: helm template CHART | {0} check -':
    '표준 입력이 터미널입니다. 배포를 파이프로 넘기세요. 예: helm template CHART | {0} check -',
  'standard input is empty; did the command before the pipe fail?':
    '표준 입력이 비어 있습니다. 파이프 앞의 명령이 실패하지 않았는지 확인하세요',
  'Use faultline.yaml, or find the deployment in this folder': 'faultline.yaml을 쓰거나 이 폴더에서 배포를 찾음',
  'Fail on serious findings, and write SARIF': '심각한 문제점이 있으면 실패하고, SARIF를 씀',
  'Fail only on regressions against an earlier --json report': '이전 --json 보고서보다 나빠졌을 때만 실패',
  'Read manifests from standard input': '표준 입력에서 매니페스트를 읽음',
  'Exit status: 0 passed; 1 an unmet requirement, a finding that --fail-on selects, a regression, or a deployment that could not be checked; 2 invalid usage or unreadable input.':
    '종료 상태: 0 통과, 1 요구 사항 미충족이나 --fail-on에 해당하는 문제점, 회귀 또는 검사할 수 없는 배포, 2 사용법이 틀렸거나 입력을 읽을 수 없음.',
  'Use the deployment in this folder': '이 폴더의 배포를 사용',
  'Use these files': '이 파일들을 사용',
  'Create only faultline.yaml': 'faultline.yaml만 만듦',
  "--fail-on: expected one of {0}, got '{1}'": "--fail-on: {0} 중 하나여야 합니다. 받은 값: '{1}'",
  '--{0}: cannot be used with {1}, because it applies to the table of faults':
    '--{0}: 장애 표에 적용되므로 {1} 옵션과 함께 쓸 수 없습니다',
  'Print the schema for faultline.yaml instead': 'faultline.yaml의 스키마를 대신 출력',
  'Compose file, Helm values, Kubernetes manifests, redis.conf and sentinel.conf, a folder, or - for standard input (default: from faultline.yaml, or found in the current folder)':
    'Compose 파일, Helm 값, Kubernetes 매니페스트, redis.conf와 sentinel.conf, 폴더, 또는 표준 입력을 뜻하는 - (기본값: faultline.yaml에 적힌 것이나 현재 폴더에서 찾은 것)',
  'Read settings from this file; flags override them (default: faultline.yaml)':
    '이 파일에서 설정을 읽음. 플래그가 우선함 (기본값: faultline.yaml)',
  'Ignore faultline.yaml': 'faultline.yaml을 무시',
  'Fail on unaccepted findings of at least this severity: critical, high, medium, low or none (default: none)':
    '수용하지 않은 문제점의 심각도가 이 값 이상이면 실패: critical, high, medium, low, none (기본값: none)',
  'Compare with this earlier --json report, and fail only on regressions':
    '이전 --json 보고서와 비교하고, 회귀가 있을 때만 실패',
  'Ignore the baseline in faultline.yaml': 'faultline.yaml의 baseline을 무시',
  'Ignore spread in faultline.yaml': 'faultline.yaml의 spread를 무시',
  'Write a JUnit report with one test case per fault and per finding':
    '장애와 문제점마다 케이스가 하나인 JUnit 보고서를 씀',
  'Write findings, unmet requirements and regressions as SARIF 2.1.0':
    '문제점, 충족하지 못한 요구 사항, 회귀를 SARIF 2.1.0으로 씀',
  'Write a Markdown summary, such as a GitHub job summary': 'GitHub 작업 요약 등에 쓸 Markdown 요약을 씀',
  'Create faultline.yaml and a GitHub Actions workflow that checks each pull request':
    'faultline.yaml과, 풀 리퀘스트마다 검사하는 GitHub Actions 워크플로를 만듦',
  'Deployment files, or their folder (default: found in the current folder)':
    '배포 파일이나 그 폴더 (기본값: 현재 폴더에서 찾은 것)',
  'Replace existing files': '이미 있는 파일을 덮어씀',
  'What the baseline recorded of the deployment is unchanged, but this release models more of it. Write a new baseline after you have read these results':
    '기준 보고서에 기록된 부분은 그대로이지만 이번 릴리스가 더 많은 부분을 모델링합니다. 다음 결과를 확인한 뒤 기준 보고서를 새로 작성하세요',
};

/** Korean translations for `explore --against`. */
export const againstKorean: Readonly<Record<string, string>> = {
  'Rerun each failed run on this server binary, and accept the failures that it has too; give one for each --binary, with the same NAME= or VERSION=':
    '실패한 실행을 이 서버 바이너리에서 다시 실행하고, 여기에도 있는 실패는 허용. --binary마다 같은 NAME= 또는 VERSION=으로 하나씩 지정',
  'Load this module into the base, which does not load those of --binary-module (repeatable)':
    '기준 빌드에 이 모듈 로드. 기준 빌드는 --binary-module의 모듈을 로드하지 않음 (반복 가능)',
  'Fail only for what is new in a build': '빌드에 새로 생긴 문제만 실패로 처리',
  '--against-module: requires --against': '--against-module: --against가 필요합니다',
  '--against: requires --binary, the build to compare with this base':
    '--against: 기준 빌드와 비교할 빌드를 --binary로 지정하세요',
  '--against: cannot be used with --queue; use --shard to search on several machines':
    '--against: --queue와 함께 쓸 수 없습니다. 여러 서버에서 탐색하려면 --shard를 쓰세요',
  '--against: each --binary needs a base with the same name; specify {0}':
    '--against: --binary마다 이름이 같은 기준 빌드가 필요합니다. 다음과 같이 지정하세요: {0}',
  '--against: applies only to the reports of explore': '--against: explore의 보고서에만 쓸 수 있습니다',
  'OK: no new failure in {0} of {1}.': '통과: {1}의 {0} 가운데 새로운 실패가 없습니다.',
  'No new failure in {0} of {1}.': '{1}의 {0} 가운데 새로운 실패가 없습니다.',
  'Already in the base (these do not fail the search)': '기준 빌드에도 있는 실패 (탐색 실패로 치지 않음)',
  'Later in the same runs (other bugs, or consequences of those above)':
    '같은 실행에서 뒤이어 난 실패 (다른 버그이거나 위 실패의 결과)',
  'the step was tested on neither binary': '이 단계는 어느 바이너리에서도 시험되지 않음',
  'it does not know the command {0}; a module is loaded with --against-module':
    '{0} 명령을 알지 못함. 모듈은 --against-module로 불러옵니다',
  'already in the base: {0}': '기준 빌드에도 있음: {0}',
  'new: {0}': '새로운 실패: {0}',
  '{0} of the {1} searched write commands were seen to change data.':
    '탐색한 쓰기 명령 {1}개 중 {0}개에서 데이터 변경을 확인했습니다.',
  'not seen to change data': '데이터 변경을 확인하지 못함',
  'left out on purpose': '의도적으로 제외',
  "{0} of {1} pairs of a node's state and a step were reached.":
    '노드 상태와 단계의 조합 {1}개 중 {0}개에 도달했습니다.',
  'not reached in state {0}': '{0} 상태에서 도달하지 못함',
  'not compared: {0}': '비교하지 못함: {0}',
  'The base fails in this way in other runs, so this may be the same bug.':
    '다른 실행에서는 기준 빌드도 이렇게 실패하므로 같은 버그일 수 있습니다.',
  'the base cannot execute this run: {0}': '기준 빌드에서는 실행할 수 없습니다: {0}',
  'the base does not fail in this way with any of {0} seeds':
    '기준 빌드는 시드 {0}개 중 어느 것에서도 이렇게 실패하지 않습니다',
  'the base has this failure too, but not another one of the same run: {0}':
    '이 실패는 기준 빌드에도 있지만, 같은 실행의 다음 실패는 없습니다: {0}',
  'the base has the first violation too, but fewer violations in all, so a later one may be new':
    '첫 위반은 기준 빌드에도 있지만 전체 위반 수가 더 적으므로, 이후의 위반은 새로운 것일 수 있습니다',
  'the run ended in an error before it was checked': '검사하기 전에 실행이 오류로 끝났습니다',
};
