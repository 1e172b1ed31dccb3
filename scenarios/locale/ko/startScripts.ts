/** Korean for what start scripts do that is not modelled. */
export const startScriptsKorean: Readonly<Record<string, string>> = {
  'all its containers are assumed to start as primaries, like the first; give each one its own service':
    '모든 컨테이너가 첫 번째 컨테이너처럼 프라이머리로 시작한다고 가정합니다. 컨테이너마다 서비스를 따로 정의하세요',
  'runs a script with redis-cli and no server, which is not simulated':
    '서버 없이 redis-cli를 쓰는 스크립트를 실행합니다. 이 스크립트는 시뮬레이션하지 않습니다',
  'cannot be interpreted, and is assumed to end immediately': '해석할 수 없어서 바로 끝난다고 가정합니다',
  'keeps running beside its server, which is simulated only after a restart':
    '서버와 함께 계속 실행됩니다. 이 동작은 재시작한 뒤에만 시뮬레이션합니다',
  'sends {0} at the first start, which is simulated without that command':
    '처음 시작할 때 {0} 명령을 보냅니다. 첫 시작은 이 명령 없이 시뮬레이션합니다',
  'waits more than {0} times': '{0,}번 넘게 대기합니다',
  "line {0} of the script: '{1}' cannot be interpreted, and is assumed to succeed without any effect":
    "스크립트 {0}번째 줄: '{1}'{:은} 해석할 수 없어서 아무 효과 없이 성공한다고 가정합니다",
  'queries {0}, which is not simulated and is assumed not to reply':
    '{0}에 질의합니다. 이 호스트는 시뮬레이션하지 않으며 응답하지 않는다고 가정합니다',
  'uses {0}, whose contents are not modelled': '{0} 파일을 사용하지만 그 내용은 모델에 없습니다',
  'line {0} of the script cannot be interpreted at a later start, which then behaves like the first':
    '다시 시작할 때 스크립트 {0}번째 줄을 해석할 수 없어서 첫 시작과 같게 동작합니다',
  'starts another kind of server at a later start, which then behaves like the first':
    '다시 시작할 때 다른 종류의 서버를 시작합니다. 시뮬레이션에서는 첫 시작과 같게 동작합니다',
  'writes an unknown value to the configuration at a later start, which then behaves like the first':
    '다시 시작할 때 알 수 없는 값을 설정 파일에 씁니다. 시뮬레이션에서는 첫 시작과 같게 동작합니다',
  'sets {0} at a later start, which is ignored': '다시 시작할 때 {0} 설정을 지정하지만 이 설정은 무시합니다',
};
