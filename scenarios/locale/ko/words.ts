/** Korean translations of enumerated values (states, roles, metrics) and of sentences that are stored as data. */
export const wordsKorean: Readonly<Record<string, string>> = {
  running: '실행 중',
  paused: '멈춤',
  dead: '다운',
  replica: '복제본',

  // How a failover ended.
  switched: '전환됨',
  serves: '서비스 시작',
  overtaken: '다른 페일오버에 밀림',
  unfinished: '끝나지 않음',
  'not elected': '선출되지 않음',
  'its sentinel ended': '이끌던 센티널이 종료됨',
  'its node ended': '노드가 종료됨',

  // Metrics of a run.
  'writes acknowledged': 'OK로 응답한 쓰기',
  'unexpected lost writes': '예상 밖으로 유실된 쓰기',
  'unverified writes': '확인하지 못한 쓰기',
  'unavailable ms': '쓰기 중단(ms)',
  'lost writes acknowledged by WAIT': 'WAIT로 확인되고도 유실된 쓰기',
  'full syncs': '전체 동기화',
  'maximum staleness ms': '가장 오래된 읽기(ms)',
  failovers: '페일오버',
  'longest failover ms': '가장 긴 페일오버(ms)',
  'rejected plan steps': '거부된 계획 단계',
  'invariants violated': '위반된 불변 조건',

  'acknowledged writes lost': 'OK로 응답했지만 유실된 쓰기',
  failover: '페일오버',
  'write outage': '쓰기 중단',
  'downtime of partitioned clients': '분리된 클라이언트의 중단 시간',

  // Labels for the effects of faults on a deployment or cluster.
  'stranded nodes': '뒤처진 노드',
  recovers: '스스로 복구함',
  'at once': '한꺼번에',
  'one by one': '차례로',

  // Verdicts of `faultline claims`.
  holds: '성립',
  'holds if': '조건부 성립',
  refuted: '반증됨',

  // Node roles in a failover, by which `faultline compare` groups events.
  'leading sentinel': '리더 센티널',
  'other sentinel': '다른 센티널',
  'other node': '다른 노드',
  'elected replica': '선출된 복제본',
  'promoted replica': '승격된 복제본',

  // Search objectives.
  'worst loss': '최대 유실',
  'longest downtime': '가장 긴 중단',
  'rarest behaviour': '가장 드문 전개',

  // Kinds of fault, and the components that they affect.
  kill: '강제 종료',
  pause: '일시 정지',
  power: '전원 끊김',
  partition: '네트워크 단절',
  'rolling update': '롤링 업데이트',
  drain: '노드 비우기',
  'partition with clients': '클라이언트와 함께 단절',
  links: '링크',
  set: '파드 집합',

  // Names of the passes that shrink a failing scenario to a minimal one.
  'only the failing expectations': '실패한 예상만 남김',
  'fewer steps': '단계 줄이기',
  'shorter recovery phase': '복구 단계 줄이기',
  'shorter run': '실행 시간 줄이기',
  'fewer clients': '클라이언트 줄이기',
  'fewer nodes': '노드 줄이기',
  'fixed times': '시각 단순화',
  'earlier times': '시각 앞당기기',
  'rounded times': '시각을 어림수로',
  'simpler targets': '대상 단순화',
  'simpler parameters': '매개변수 단순화',
  'simpler clients': '클라이언트 단순화',

  '{0} %': '{0}%',

  // Units in progress output.
  runs: '실행',
  seeds: '시드',
  faults: '장애',
  claims: '주장',
  seconds: '초',

  // Section headings of `--help`.
  'Usage:': '사용법:',
  'Arguments:': '인수:',
  'Options:': '옵션:',
  'Commands:': '명령:',

  // Names of built-in deployments.
  'a chain of replicas': '복제본의 사슬',
  'a generated primary and its replicas': '무작위로 정한 프라이머리와 복제본들',
  'a primary and a replica': '프라이머리와 복제본 하나',
  'a primary and two replicas': '프라이머리와 복제본 둘',
  'a primary and its replicas': '프라이머리와 복제본들',
  'one primary, two replicas': '프라이머리와 복제본 둘',
  'one server': '노드 하나',
  'a lone node': '노드 하나',
  'two deployments in one network': '한 네트워크의 두 배포',
  'a primary with all slots, its replica, and two nodes to come':
    '모든 슬롯을 가진 프라이머리와 그 복제본, 나중에 들어올 노드 둘',

  // Descriptions of the scenarios that are generated for a deployment file.
  'What this deployment survives, and what it loses.': '이 배포가 무엇을 견디고 무엇을 잃는지 봅니다.',
  'How this deployment behaves under random faults.': '무슨 일이 닥치든 이 배포가 어떻게 되는지 봅니다.',
  'How this deployment responds, with no operator action, when the machine of its primary loses power and reboots.':
    '프라이머리가 있는 서버의 전원이 끊겼다가 돌아올 때 이 배포가 스스로 어떻게 되는지 봅니다.',
  'How this cluster responds, with no operator action, when the machine of a primary loses power and reboots.':
    '한 프라이머리가 있는 서버의 전원이 끊겼다가 돌아올 때 이 클러스터가 스스로 어떻게 되는지 봅니다.',
  'No replica can replace this server: the service is down until it restarts with the data on its disk.':
    '이 노드를 대신할 노드가 없습니다. 디스크에 있던 데이터로 돌아올 때까지 서비스가 중단됩니다.',
  'All servers run on one machine: the service is down until it restarts with the data on its disk.':
    '모든 노드가 서버 한 대에 있습니다. 디스크에 있던 데이터로 돌아올 때까지 서비스가 중단됩니다.',
  'No replica is promoted to replace this pod: the service is down until it restarts with the data on its disk.':
    '이 파드 대신 승격되는 복제본이 없습니다. 디스크에 있던 데이터로 다시 시작할 때까지 서비스가 중단됩니다.',
  'No replica takes over the slots of this primary: the service is down until it restarts with the data on its disk.':
    '이 프라이머리의 슬롯을 이어받을 노드가 없습니다. 디스크에 있던 데이터로 돌아올 때까지 서비스가 중단됩니다.',

  // The assumptions of the quorum tables, and common misconceptions about quorums.
  'Every sentinel had discovered all other sentinels and the replicas before the fault.':
    '장애 전에 모든 센티널이 서로와 복제본을 알고 있었습니다.',
  'The surviving nodes can reach each other, an eligible replica is alive, and no sentinel is in TILT.':
    '살아 있는 것들은 서로 연결되고, 승격할 수 있는 복제본이 살아 있고, TILT인 센티널이 없습니다.',
  'The primary dies at the same moment as the failed sentinels.':
    '프라이머리는 장애가 난 센티널과 같은 순간에 다운됩니다.',
  'A failover counts if it succeeds within three attempts: after a lost or split vote, the next attempt waits 2 x failover-timeout.':
    '페일오버가 세 번의 시도 안에 일어나면 "일어남"으로 봅니다. 표가 모자라거나 갈리면 다음 시도까지 failover-timeout의 두 배를 기다립니다.',
  'down-after-milliseconds 3000, failover-timeout 18000.':
    'down-after-milliseconds 3000, failover-timeout 18000입니다.',
  'Quorum 2 of 5 detects a failure with two live sentinels, but still needs three to fail over.':
    '5개 중 쿼럼 2이면 둘만 살아 있어도 감지하지만, 페일오버에는 셋이 필요합니다.',
  'Quorum 4 of 5 needs four live sentinels: more than a majority.':
    '5개 중 쿼럼 4이면 넷이 필요합니다. 과반수보다 많습니다.',
  'A sentinel can vote without seeing SDOWN itself: quorum 1 of 5 needs one observer and three voters.':
    '스스로 SDOWN으로 보지 않아도 투표합니다. 5개 중 쿼럼 1이면 감지하는 하나와 투표하는 셋이 필요합니다.',
  'A second sentinel adds nothing: with quorum 1 of 2, the survivor detects the failure but cannot authorise a failover.':
    '센티널을 둘로 늘려도 소용없습니다. 2개 중 쿼럼 1이면 하나가 다운되었을 때 감지는 해도 페일오버를 승인하지 못합니다.',
  'A sentinel co-located with the primary dies with its machine: count it among the failed sentinels.':
    'Redis 옆에 둔 센티널은 함께 다운됩니다. 프라이머리와 함께 다운되는 서버의 센티널도 장애에 넣어 세세요.',
  restart: '재시작',
  replace: '교체',
  'lag then crash': '복제 지연 뒤 정지',
  'downtime ms': '중단 시간(ms)',
  'MB read': 'MB 읽음',
  'experiments at most': '최대 실험 수',
};
