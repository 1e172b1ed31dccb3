/** Words of closed sets (states, roles, figures) and sentences that stand in data, in Korean. */
export const wordsKorean: Readonly<Record<string, string>> = {
  running: '실행 중',
  paused: '멈춤',
  dead: '죽음',
  replica: '복제본',

  // How a failover ended.
  switched: '전환됨',
  serves: '서비스 시작',
  overtaken: '다른 페일오버에 밀림',
  unfinished: '끝나지 않음',
  'not elected': '선출되지 않음',
  'its sentinel ended': '이끌던 센티널이 종료됨',
  'its node ended': '노드가 종료됨',

  // Figures of a run.
  'writes acknowledged': 'OK로 응답한 쓰기',
  'writes lost without a permitted cause': '허용된 원인 없이 유실된 쓰기',
  'writes of unknown fate': '행방을 모르는 쓰기',
  'unavailable ms': '쓰기 중단(ms)',
  'lost writes that WAIT had acknowledged': 'WAIT로 확인되고도 유실된 쓰기',
  'full synchronisations': '전체 동기화',
  'stale ms': '가장 오래된 읽기(ms)',
  failovers: '페일오버',
  'longest failover ms': '가장 긴 페일오버(ms)',
  'refused plan entries': '거절된 계획 항목',
  'checks violated': '위반된 검사',

  'acknowledged writes lost': 'OK로 응답했지만 유실된 쓰기',
  failover: '페일오버',
  'write outage': '쓰기 중단',

  // What a failure does to a deployment, and to a cluster.
  'left behind': '뒤처진 노드',
  while: '상황',
  recovers: '스스로 복구함',
  'at once': '한꺼번에',
  'one by one': '차례로',

  // What runs say of a claim.
  holds: '성립',
  'holds if': '조건부 성립',
  refuted: '반증됨',

  // Parts of a failover, in which the virtual world is compared with the real one.
  'leading sentinel': '리더 센티널',
  'other sentinel': '다른 센티널',
  'other node': '다른 노드',
  'elected replica': '선출된 복제본',
  'promoted replica': '승격된 복제본',

  // What a search looks for.
  'worst loss': '최대 유실',
  'longest outage': '가장 긴 중단',
  'rarest course': '가장 드문 전개',

  // What strikes a component, and what it is.
  kill: '강제 종료',
  pause: '일시 정지',
  power: '전원 끊김',
  partition: '네트워크 단절',
  'rolling update': '롤링 업데이트',
  drain: '노드 비우기',
  'partition with clients': '클라이언트와 함께 단절',
  links: '링크',
  set: '파드 집합',

  // How a failure is made smaller.
  'expects only what fails': '실패한 예상만 남김',
  'fewer entries': '항목 줄이기',
  'shorter settling': '안정화 줄이기',
  'shorter run': '실행 시간 줄이기',
  'fewer clients': '클라이언트 줄이기',
  'fewer nodes': '노드 줄이기',
  'plain times': '시각 단순화',
  'earlier times': '시각 앞당기기',
  'rounder times': '시각을 어림수로',
  'plainer targets': '대상 단순화',
  'plainer parameters': '매개변수 단순화',
  'plainer clients': '클라이언트 단순화',

  // Figures of applications.
  'nothing worked for': '아무것도 되지 않은 시간',
  'longest call': '가장 긴 호출',
  'calls that failed': '실패한 호출',
  'calls that never ended': '끝나지 않은 호출',
  commands: '명령',
  '  without an answer': '  응답이 없음',
  '  sent again by the library': '  라이브러리가 다시 보냄',
  '  executed twice': '  두 번 실행됨',
  '  lost': '  유실',
  'jobs queued': '넣은 작업',
  'jobs run': '실행한 작업',
  '  run twice': '  두 번 실행됨',
  restarts: '재시작',

  '{0} %': '{0}%',

  // What is counted while it is done.
  runs: '실행',
  seeds: '시드',
  claims: '주장',
  cells: '칸',
  seconds: '초',
  'runs of findings': '문제점 확인 실행',
  'runs with nothing broken': '장애 없는 실행',

  // The frame of `--help`.
  'Usage:': '사용법:',
  'Arguments:': '인수:',
  'Options:': '옵션:',
  'Commands:': '명령:',

  // What is deployed where no file says it.
  'a chain of replicas': '복제본의 사슬',
  'a drawn primary and its replicas': '무작위로 정한 프라이머리와 복제본들',
  'a primary and a replica': '프라이머리와 복제본 하나',
  'a primary and two replicas': '프라이머리와 복제본 둘',
  'a primary and its replicas': '프라이머리와 복제본들',
  'one primary, two replicas': '프라이머리와 복제본 둘',
  'one server': '노드 하나',
  'a lone node': '노드 하나',
  'two deployments in one network': '한 네트워크의 두 배포',
  'a primary with all slots, its replica, and two nodes to come':
    '모든 슬롯을 가진 프라이머리와 그 복제본, 나중에 들어올 노드 둘',

  // What a deployment file's own scenarios teach.
  'What this deployment survives, and what it loses.': '이 배포가 무엇을 견디고 무엇을 잃는지 봅니다.',
  'What this deployment makes of whatever strikes it.': '무슨 일이 닥치든 이 배포가 어떻게 되는지 봅니다.',
  'What this deployment does by itself when the machine of its primary loses power, and comes back.':
    '프라이머리가 있는 서버의 전원이 끊겼다가 돌아올 때 이 배포가 스스로 어떻게 되는지 봅니다.',
  'What this cluster does by itself when the machine of a primary loses power, and comes back.':
    '한 프라이머리가 있는 서버의 전원이 끊겼다가 돌아올 때 이 클러스터가 스스로 어떻게 되는지 봅니다.',
  'Nobody takes the place of this server: there is no service until it is back, with what its disk has.':
    '이 노드를 대신할 노드가 없습니다. 디스크에 있던 데이터로 돌아올 때까지 서비스가 중단됩니다.',
  'All servers are on one computer: there is no service until it is back, with what its disk has.':
    '모든 노드가 서버 한 대에 있습니다. 디스크에 있던 데이터로 돌아올 때까지 서비스가 중단됩니다.',
  'Nobody takes over the slots of this primary: there is no service until it is back, with what its disk has.':
    '이 프라이머리의 슬롯을 이어받을 노드가 없습니다. 디스크에 있던 데이터로 돌아올 때까지 서비스가 중단됩니다.',

  // The premises of the tables of quorums, and how quorums are misread.
  'Every sentinel knew all others and the replicas before the fault.':
    '장애 전에 모든 센티널이 서로와 복제본을 알고 있었습니다.',
  'The living reach each other, an eligible replica lives, nobody is in TILT.':
    '살아 있는 것들은 서로 연결되고, 승격할 수 있는 복제본이 살아 있고, TILT인 센티널이 없습니다.',
  'The primary dies at the same moment as the failed sentinels.':
    '프라이머리는 장애가 난 센티널과 같은 순간에 죽습니다.',
  'A failover "happens" within three tries: a lost or split vote waits 2 x failover-timeout for the next.':
    '페일오버가 세 번의 시도 안에 일어나면 "일어남"으로 봅니다. 표가 모자라거나 갈리면 다음 시도까지 failover-timeout의 두 배를 기다립니다.',
  'down-after-milliseconds 3000, failover-timeout 18000.':
    'down-after-milliseconds 3000, failover-timeout 18000입니다.',
  'Quorum 2 of 5 detects with two living, and still needs three to fail over.':
    '5개 중 쿼럼 2이면 둘만 살아 있어도 감지하지만, 페일오버에는 셋이 필요합니다.',
  'Quorum 4 of 5 needs four: more than the majority.': '5개 중 쿼럼 4이면 넷이 필요합니다. 과반수보다 많습니다.',
  'Votes are given without an own SDOWN: quorum 1 of 5 needs one observer and three voters.':
    '스스로 SDOWN으로 보지 않아도 투표합니다. 5개 중 쿼럼 1이면 감지하는 하나와 투표하는 셋이 필요합니다.',
  'A second sentinel buys nothing: with quorum 1 of 2 one failure detects and cannot authorise.':
    '센티널을 둘로 늘려도 소용없습니다. 2개 중 쿼럼 1이면 하나가 죽었을 때 감지는 해도 페일오버를 승인하지 못합니다.',
  'A sentinel beside its Redis dies with it: count the machine that dies with the primary among the failed.':
    'Redis 옆에 둔 센티널은 함께 죽습니다. 프라이머리와 함께 죽는 서버의 센티널도 장애에 넣어 세세요.',
  restart: '재시작',
  replace: '교체',
  'lag then crash': '복제 지연 뒤 정지',
  'downtime ms': '중단 시간(ms)',
};
