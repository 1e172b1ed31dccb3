/** The library's argument checks, properties, and the output of applications, in Korean. */

export const libraryKorean: Readonly<Record<string, string>> = {
  'a promise (is an await missing?)': '프로미스(await가 빠졌나요?)',
  'a function': '함수',
  'a path or a file URL': '경로 또는 파일 URL',
  'a path or {0}': '경로 또는 {0}',
  'a function or the path of a module': '함수 또는 모듈 경로',
  'the result of app(), a function or the path of a module': 'app()의 결과, 함수 또는 모듈 경로',
  'the name of a scenario, the path of a JSON file or a scenario': '시나리오 이름, JSON 파일 경로 또는 시나리오',
  'a topology or the path of a deployment file': '토폴로지 또는 배포 파일 경로',
  'the result of explore': 'explore의 결과',
  'the result of runScenario, explore or checkDeployment': 'runScenario, explore 또는 checkDeployment의 결과',
  'restart policy': '재시작 정책',
  '{0}: must be an object that maps names to strings': '{0}: 이름을 문자열에 대응시키는 객체여야 합니다',
  '{0}.{1}: must be a string': '{0}.{1}: 문자열이어야 합니다',
  '{0}: takes no arguments': '{0}: 인수를 받지 않습니다',
  "{0}: expected a time with its unit, such as '500ms', '10s' or '2m', not {1}":
    "{0}: '500ms', '10s', '2m'처럼 단위가 붙은 시간이어야 합니다. 받은 값: {1}",
  'property: must return a boolean, a description of what is wrong, or nothing, not {0}':
    'property: 불리언이나 문제 설명을 반환하거나 아무것도 반환하지 않아야 합니다. 반환한 값: {0}',
  'property: its promise did not settle within {0} s for seed {1}':
    'property: 시드 {1}에서 프로미스가 {0}초 안에 끝나지 않았습니다',
  'Load a module that exports `property`, a function that takes a report and fails the run by throwing, or by returning false or a message':
    '`property`를 내보내는 모듈을 불러옴. 보고서를 받는 이 함수가 예외를 던지거나 false 또는 메시지를 반환하면 실행이 실패함',
  'Write all output of the application in a single run, with simulated times and instance names':
    '실행 하나에서 나온 애플리케이션 출력을 가상 시각, 인스턴스 이름과 함께 모두 기록',
  '--app-log FILE writes all lines': '모든 줄을 기록하려면 --app-log FILE',
  '… {0} from {1} skipped': '… {1}의 출력 {0} 생략',
  'end of {0}': '{0} 종료',
  '--app-log: this run has no application; add one with --app FILE':
    '--app-log: 이 실행에는 애플리케이션이 없습니다. --app FILE로 추가하세요',
  '--app-log: requires --show, because it applies to a single run':
    '--app-log: 실행 하나에만 적용되므로 --show가 필요합니다',
  '--app-log: requires a single scenario': '--app-log: 시나리오를 하나만 지정해야 합니다',
  '--app-log: cannot be used with --vary': '--app-log: --vary와 함께 쓸 수 없습니다',
  '--app-log: supported only for simulated runs': '--app-log: 시뮬레이션 실행에서만 지원합니다',
  "{0}: got a promise, but a run cannot wait for one; remove async, or write the test with simulate() from 'faultline/test'":
    "{0}: 프로미스를 받았지만 실행은 프로미스를 기다릴 수 없습니다. async를 빼거나 'faultline/test'의 simulate()로 테스트를 작성하세요",
  "'{0}' was asserted after the verdict of its run; for code that awaits, use simulate() from 'faultline/test'":
    "'{0}' 단언이 실행의 판정이 끝난 뒤에 호출되었습니다. await를 쓰는 코드에는 'faultline/test'의 simulate()를 사용하세요",
  'net.connect: nothing is simulated at {0}; mock that client, or start its server inside the body, on localhost or on one of the machines, as sim.startDatabase() does for PostgreSQL; or, if it is meant for Redis, {1}':
    'net.connect: {0}에는 시뮬레이션되는 것이 없습니다. 그 클라이언트를 목으로 바꾸거나, 본문 안에서 localhost나 machines 중 하나에 그 서버를 시작하세요(PostgreSQL은 sim.startDatabase()). Redis에 연결하려는 것이라면 {1}',
  '{0}: is code, but a scenario file is JSON; run a script with node or your test runner (docs/guides/scenarios.md), or an application with --app':
    '{0}: 코드 파일이지만 시나리오 파일은 JSON입니다. 스크립트는 node나 테스트 러너로(docs/guides/scenarios.md), 애플리케이션은 --app으로 실행하세요',
};
