/** The Korean narration of the lessons on Redis Cluster. */
import type { clusterEnglish } from './clusterEnglish.ts';

export const clusterKorean: Readonly<Record<keyof typeof clusterEnglish, string>> = {
  'lesson.slots.intro':
    '클러스터는 키를 여러 프라이머리에 나눠 둡니다. 키 이름의 해시(CRC16)를 16,384로 나눈 나머지를 그 키의 슬롯이라고 합니다. 막대는 모든 슬롯을, 소유한 프라이머리의 색으로 보여 줍니다.',
  'lesson.slots.step.own':
    '키 b는 n1이 소유한 슬롯 3300에 속합니다. 앱이 n1에 SET b 1을 보냈고, n1에 b = 1이 저장되었습니다.',
  'lesson.slots.step.other': '앱이 SET x 5도 n1에 보냅니다. 하지만 x는 n3가 소유한 슬롯 16287에 속합니다.',
  'lesson.slots.question': 'n1은 n3에 속한 키를 어떻게 처리할까요?',
  'lesson.slots.option.stores': '일단 저장하고 나중에 옮긴다.',
  'lesson.slots.option.forwards': '명령을 n3로 전달한다.',
  'lesson.slots.option.redirects': '거부하고 n3를 알려 준다.',
  'lesson.slots.reveal':
    '모든 노드가 모든 슬롯의 소유자를 알지만, 명령을 전달하지는 않습니다. 클라이언트가 맞는 노드로 찾아가야 합니다.',
  'lesson.slots.step.moved': 'n1이 슬롯 번호와 n3의 주소를 담아 MOVED로 응답합니다. 아무것도 저장되지 않았습니다.',
  'lesson.slots.step.again':
    '앱이 명령을 다시 보내고, n3에 x = 5가 저장됩니다. 클러스터 클라이언트와 redis-cli -c는 이 과정을 자동으로 처리합니다. 라이브러리는 소유자도 기억해 둡니다.',
  'lesson.slots.step.crossslot':
    '한 명령의 키는 모두 같은 슬롯에 있어야 합니다. c는 n2가 소유한 슬롯 7365에 속하므로, n1은 MSET b 2 c 2에 CROSSSLOT으로 응답합니다.',
  'lesson.slots.step.tag':
    '이름에 중괄호로 감싼 부분(해시 태그)이 있으면 그 부분만 해시합니다. 그래서 {b}c는 n1의 슬롯 3300에 속하고, MSET 하나로 b와 함께 쓸 수 있습니다.',
  'lesson.slots.step.down':
    '복제본이 없는 n3가 강제 종료됩니다. 다른 노드들이 장애에 동의하고 나면, n1은 자기 키인 b에도 CLUSTERDOWN으로 응답합니다.',
  'lesson.slots.change': '같은 실행에서 cluster-require-full-coverage no로 바꿉니다.',
  'lesson.slots.a': 'n3가 다운되었고, 앱은 CLUSTERDOWN을 받습니다.',
  'lesson.slots.b': 'n3가 다운되었지만, n1에 b = 3이 저장됩니다.',
  'lesson.slots.conclusion':
    '이제 n3가 다운된 동안에도 n1이 b = 3을 받습니다. 어느 실행에서든 n3가 돌아올 때까지 x는 쓸 수 없습니다. 키는 프라이머리 하나에만 있기 때문입니다. 그래서 프라이머리마다 복제본이 필요합니다.',
  'lesson.slots.task':
    'n2의 메뉴에서 명령을 실행해 n2에 키 세 개를 저장하세요. c의 슬롯은 n2의 것입니다. MSET 하나면 충분합니다.',
  'lesson.slots.hint':
    '대부분의 이름은 다른 슬롯으로 해시됩니다. {c}1처럼 해시 태그를 쓰면 키가 c의 슬롯에 들어갑니다.',

  'lesson.cluster-failover.intro':
    '테두리 하나가 샤드 하나, 곧 프라이머리와 그 복제본입니다. 클러스터에는 센티널이 없습니다. 노드들은 두 번째 포트(6379 + 10000 = 16379)의 클러스터 버스로 서로를 감시합니다. 방화벽에서 두 포트를 모두 열어야 합니다. 이런 서비스 여섯 개가 있는 Compose 파일이 이 구성을 만듭니다. 아래 서비스는 클러스터 생성도 맡습니다.',
  'lesson.cluster-failover.step.gossip':
    'n2가 n1의 버스 포트로 PING을 보냅니다. 모든 노드가 서로 이렇게 합니다. PING과 PONG에는 보낸 노드가 아는 다른 노드 몇 개의 상태도 실립니다. 이것을 가십이라고 합니다. CLUSTER INFO는 정상 상태입니다. 모든 슬롯이 ok이고, 노드는 여섯, 프라이머리(size)는 셋입니다.',
  'lesson.cluster-failover.step.kill': 'n1이 강제 종료됩니다. 슬롯은 여전히 n1의 것이지만 요청을 처리할 수 없습니다.',
  'lesson.cluster-failover.step.pfail':
    'n2가 cluster-node-timeout(여기서는 2초) 동안 PONG을 기다렸습니다. n2는 n1을 PFAIL(장애 의심)로 표시합니다. 노드마다 따로 내리는 판단이며, 아직 바뀌는 것은 없습니다. CLUSTER INFO는 n1의 슬롯을 pfail로 세지만, 상태는 아직 ok입니다.',
  'lesson.cluster-failover.question': 'n5가 n1을 대신할지는 누가 결정할까요?',
  'lesson.cluster-failover.option.itself': 'n1을 의심하게 된 n5 혼자.',
  'lesson.cluster-failover.option.everyone': '여섯 노드의 과반수.',
  'lesson.cluster-failover.option.primaries': '프라이머리 셋의 과반수.',
  'lesson.cluster-failover.reveal':
    '슬롯을 가진 프라이머리만 셉니다. 다운된 것도 셋에 포함됩니다. 따라서 n2와 n3가 모두 장애를 보고하고, 모두 투표해야 합니다.',
  'lesson.cluster-failover.step.report': 'n3도 n1을 PFAIL로 표시합니다. n2는 자기 의심을 가십에 실어 n3에 보냅니다.',
  'lesson.cluster-failover.step.fail':
    '프라이머리 셋 중 둘이 동의하므로 n3는 n1을 FAIL로 표시하고 모든 노드에 알립니다. 그러면 각 노드는 n1의 슬롯에 새 소유자가 생길 때까지 CLUSTERDOWN으로 요청을 거부합니다. 이제 CLUSTER INFO의 상태는 fail입니다.',
  'lesson.cluster-failover.step.request':
    '짧은 무작위 지연 뒤에 n5가 새 에포크에서 모든 노드에 표를 요청합니다. 에포크는 선거의 회차이며, 프라이머리는 회차마다 한 번만 투표합니다. 프라이머리인 n2와 n3만 응답합니다.',
  'lesson.cluster-failover.step.elected':
    'n5가 두 표를 얻어 슬롯을 넘겨받습니다. 클러스터가 다시 요청을 처리하며, b가 속한 슬롯 3300은 이제 n5의 것입니다. CLUSTER INFO는 다시 ok이고 에포크가 올랐습니다. 다운된 노드도 여전히 세므로, 어느 노드인지는 CLUSTER NODES로 확인하세요.',
  'lesson.cluster-failover.step.rejoins':
    'n1이 돌아옵니다. 자기 슬롯에 새 소유자가 있음을 알고 n5를 복제합니다. 그래서 그사이 앱이 쓴 b = 2가 n1에도 있습니다.',
  'lesson.cluster-failover.change': '같은 실행에서 cluster-node-timeout을 2000 대신 기본값인 15000으로 바꿉니다.',
  'lesson.cluster-failover.a': 'n1은 다운되었고, n5에 b = 2가 저장됩니다.',
  'lesson.cluster-failover.b': 'n1이 다운되었는데도, 앱은 n1으로 가라는 MOVED를 받습니다.',
  'lesson.cluster-failover.conclusion':
    '어느 노드도 의심하기 전에 n1이 돌아오므로 페일오버가 없고, n1이 다운된 동안 b는 쓸 수 없습니다. 타임아웃이 짧으면 더 빨리 복구하지만, 잠시 느릴 뿐인 프라이머리도 교체합니다.',
  'lesson.cluster-failover.task': 'n6를 프라이머리로 만드세요.',
  'lesson.cluster-failover.hint':
    '복제본은 같은 테두리 안의 프라이머리만 대신하며, 다른 두 프라이머리가 투표할 수 있어야 합니다.',

  'lesson.resharding.intro':
    '프라이머리 셋과 새 노드 n4가 있습니다. 키 b와 {b}c는 슬롯 3300에 함께 속합니다. 운영자가 n4를 추가하고, 앱이 쓰는 동안 이 슬롯을 n4로 옮깁니다.',
  'lesson.resharding.step.meet':
    '운영자가 redis-cli --cluster add-node를 실행하고, n4가 n1에 MEET을 보냅니다. 다른 노드는 가십으로 n4를 알게 됩니다. 새 노드가 슬롯을 자동으로 받지는 않습니다.',
  'lesson.resharding.step.open':
    'redis-cli --cluster reshard가 이 슬롯을 n4에서는 받는 중(importing), n1에서는 보내는 중(migrating)으로 표시합니다. 여기서는 속도를 늦춰 키를 하나씩 옮깁니다.',
  'lesson.resharding.step.first':
    'MIGRATE가 첫 번째 키를 옮겼습니다. n4에 b = 1이 있고 n1에서는 삭제되었습니다. 하지만 슬롯 3300은 모든 키가 옮겨질 때까지 n1의 것입니다.',
  'lesson.resharding.question': '앱이 n1에 SET b 2를 보냅니다. 어떻게 될까요?',
  'lesson.resharding.option.waits': '슬롯 이동이 끝날 때까지 기다린다.',
  'lesson.resharding.option.creates': 'n1이 b를 다시 만든다.',
  'lesson.resharding.option.ask': 'n1이 이 명령에 한해 앱을 n4로 보낸다.',
  'lesson.resharding.reveal':
    '슬롯을 옮기는 동안 소유자는 아직 자기에게 있는 키만 처리합니다. 그 슬롯의 나머지 키에는 ASK로 응답합니다.',
  'lesson.resharding.step.ask':
    'n1이 n4의 주소를 담아 ASK로 응답합니다. 앱은 n4에 ASKING을 보낸 뒤 명령을 보냅니다. 소유자 목록은 바꾸지 않습니다.',
  'lesson.resharding.step.both': '이동 중에도 두 키 모두 쓸 수 있습니다. n4에는 b = 2, n1에는 {b}c = 2가 있습니다.',
  'lesson.resharding.step.owner':
    '마지막 키가 옮겨지고, 도구가 슬롯의 소유자를 바꿉니다. b가 속한 슬롯 3300은 이제 n4의 것입니다. 막대의 가는 줄이 그 슬롯입니다.',
  'lesson.resharding.step.moved':
    '이제부터 n1은 MOVED로 응답합니다. 이 슬롯에는 앞으로 계속 n4를 쓰라는 뜻입니다. 유실된 쓰기는 없습니다.',
  'lesson.resharding.change': '실행이 끝날 무렵 n4가 재시작됩니다. B에서는 n4를 appendonly no로 추가했습니다.',
  'lesson.resharding.a': 'n4가 b = 3을 가지고 돌아왔습니다.',
  'lesson.resharding.b': 'n4가 키 없이 돌아왔습니다.',
  'lesson.resharding.conclusion':
    'n1은 옮긴 슬롯의 사본을 남기지 않으므로 두 키가 모두 유실됩니다. 새 노드에 슬롯을 주기 전에 다른 노드와 같은 영속성 설정과 복제본을 마련하세요. 노드를 제거할 때는 같은 방법으로 슬롯을 옮긴 뒤 del-node를 실행합니다.',
  'lesson.resharding.task':
    '슬롯은 이동 중이지만 아직 옮겨진 키는 없습니다. n1의 메뉴에서 명령을 실행해, n1이 ASK로 응답할 수밖에 없는 SET을 보내세요.',
  'lesson.resharding.hint':
    'n1은 아직 가지고 있는 키는 직접 처리합니다. 해시 태그 {b}를 붙여 같은 슬롯의 새 키를 써 보세요.',

  'lesson.lost-majority.intro':
    'Redis Cluster입니다. 프라이머리 n1, n2, n3에 복제본이 하나씩 있습니다(n5는 n1, n6은 n2, n4는 n3의 복제본). 투표는 프라이머리가 하고 cluster-node-timeout은 5초입니다.',
  'lesson.lost-majority.step.first': '프라이머리 n1이 다운됩니다. 복제본 n5는 살아 있고 데이터도 있습니다.',
  'lesson.lost-majority.step.second':
    '4초 뒤 n2도 다운됩니다. n1은 아직 교체되지 않았습니다. n1의 응답이 끊긴 지 5초가 안 됐기 때문입니다.',
  'lesson.lost-majority.step.pfail':
    'n3이 노드 타임아웃 동안 n1의 응답을 받지 못해 PFAIL로 의심합니다. 복제본 n5와 n6은 둘 다 살아 있습니다.',
  'lesson.lost-majority.question':
    '프라이머리 둘이 다운되었고 각각 살아 있는 복제본이 있으며 n3은 정상입니다. 운영자가 개입하기 전까지 다운된 둘 중 누가 교체될까요?',
  'lesson.lost-majority.option.both': '둘 다. n3이 두 복제본에 모두 투표한다.',
  'lesson.lost-majority.option.one': '먼저 다운된 n1만.',
  'lesson.lost-majority.option.none': '아무도. 게다가 n3도 자기 슬롯의 서비스를 멈춘다.',
  'lesson.lost-majority.reveal':
    '노드를 FAIL로 판정하려면 프라이머리 셋 중 둘이 동의해야 하고, 복제본이 선출되려면 두 표가 필요합니다. 남은 것은 n3뿐이고 복제본에는 투표권이 없습니다. 과반수를 잃은 프라이머리는 서비스도 멈춥니다.',
  'lesson.lost-majority.step.down':
    '이제 n3은 n2의 응답도 받지 못합니다. 셋 중 응답하는 프라이머리는 자기 하나뿐이므로, n3이 보기에 자기 슬롯까지 포함해 클러스터는 다운입니다. 두 복제본은 기다립니다.',
  'lesson.lost-majority.step.returns':
    'n1이 다시 시작됩니다. 셋 중 둘이 되어 과반수가 돌아왔고, 교체된 적이 없는 n1 자신도 2초 뒤에 다시 서비스합니다.',
  'lesson.lost-majority.step.fail':
    'n1과 n3이 모두 노드 타임아웃 동안 n2의 응답을 받지 못했습니다. FAIL. 이제 n2를 교체할 수 있습니다.',
  'lesson.lost-majority.step.elected': 'n6이 두 표를 얻어 n2의 슬롯을 넘겨받습니다. 모든 슬롯이 서비스됩니다.',
  'lesson.lost-majority.change': '같은 실행에서 cluster-node-timeout만 5000에서 1000으로 바꿉니다.',
  'lesson.lost-majority.a': 'n1과 n2가 다운되었고, 클러스터가 멈췄습니다.',
  'lesson.lost-majority.b': 'n1과 n2가 다운되었지만, 둘 다 교체되어 클러스터가 동작합니다.',
  'lesson.lost-majority.conclusion':
    '1초면 n2가 다운되기 전에 n5가 n1의 자리를 넘겨받아 투표할 수 있으므로 클러스터는 두 장애를 모두 견딥니다. 클러스터가 몇 번의 장애를 견디는지는 장애 사이의 간격에 달려 있습니다.',
  'lesson.lost-majority.task':
    'n1이 다운되었고 곧 교체됩니다. 강제 종료를 한 번 더 해서, n1이 재시작될 때까지 클러스터가 복구되지 못하게 하세요.',
  'lesson.lost-majority.hint':
    '선출에는 후보 하나와 프라이머리 둘의 표가 필요합니다. 나머지 복제본은 관여하지 않습니다.',

  'lesson.coverage-and-validity.intro':
    '프라이머리 셋과 복제본 하나씩으로 된 Redis Cluster이고 cluster-node-timeout과 PING 주기는 1초, cluster-replica-validity-factor는 5입니다(기본값은 15초, 10초, 10). n5는 n1의 복제본입니다.',
  'lesson.coverage-and-validity.step.cut':
    'n1과 n5 사이의 링크가 끊깁니다. n1은 계속 서비스하고 다른 노드들은 둘 다 볼 수 있습니다. n5의 데이터는 점점 오래됩니다.',
  'lesson.coverage-and-validity.step.kill': '11초 뒤 n1이 다운됩니다. n2와 n3은 과반수이고 n5는 살아 있습니다.',
  'lesson.coverage-and-validity.question':
    'n1이 다운된 뒤 누군가 조치할 때까지 클러스터는 어느 슬롯의 요청을 처리할까요?',
  'lesson.coverage-and-validity.option.takes-over': '전부. n5가 선출되어 n1의 슬롯을 넘겨받는다.',
  'lesson.coverage-and-validity.option.two-thirds': '3분의 2. n2와 n3이 자기 슬롯을 서비스한다.',
  'lesson.coverage-and-validity.option.nothing':
    '하나도 처리하지 못한다. n5는 데이터가 너무 오래되어 투표를 요청하지 않고, 슬롯 일부가 빠지면 전체가 멈춘다.',
  'lesson.coverage-and-validity.reveal':
    '두 규칙이 만납니다. cluster-replica-validity-factor: 노드 타임아웃에 이 값을 곱한 시간(과 PING 주기 한 번) 동안 프라이머리의 응답을 받지 못한 복제본은 투표를 요청하지 않습니다. cluster-require-full-coverage: 살아 있는 소유자가 없는 슬롯이 하나라도 있으면 아무도 어떤 슬롯도 서비스하지 않습니다.',
  'lesson.coverage-and-validity.step.fail':
    '프라이머리의 과반수가 n1의 응답을 받지 못했습니다. FAIL. 데이터가 충분히 최신이라면 n5는 투표를 요청할 수 있습니다.',
  'lesson.coverage-and-validity.step.down':
    'n2가 보기에 클러스터는 다운입니다. 자기 슬롯에 대한 요청에도 CLUSTERDOWN으로 답합니다. n3도 마찬가지입니다.',
  'lesson.coverage-and-validity.step.too-old':
    'n5는 자기 데이터가 너무 오래된 것을 확인하고 투표를 요청하지 않습니다. 요청했다면 남은 두 프라이머리 모두 투표했을 것입니다.',
  'lesson.coverage-and-validity.step.returns':
    '누군가 AOF를 가진 n1을 다시 띄웁니다. 나머지 슬롯은 곧바로, n1의 슬롯은 2초 뒤에 돌아옵니다. 유실은 없습니다.',
  'lesson.coverage-and-validity.change':
    '같은 실행에서 cluster-replica-validity-factor만 5에서 0으로 바꿉니다. 복제본이 얼마나 오래되었든 상관하지 않습니다.',
  'lesson.coverage-and-validity.a': 'n1이 다운되었고, 클러스터가 멈췄습니다.',
  'lesson.coverage-and-validity.b': 'n5가 프라이머리이고, 클러스터가 동작합니다.',
  'lesson.coverage-and-validity.conclusion':
    'n5가 선출되어 몇 초 안에 모든 슬롯이 다시 서비스됩니다. 대신 n5가 받지 못한 n1 슬롯의 쓰기는 유실됩니다. 이 계수로 중단과 유실 중 하나를 고르게 됩니다.',
  'lesson.coverage-and-validity.task':
    '11초 뒤 n1이 강제 종료됩니다. 네트워크 장애만으로 n5가 n1을 대신하지 못하게 하세요.',
  'lesson.coverage-and-validity.hint':
    'n5는 n1과 너무 오래 끊겨 있었으면 선거에 나서지 않습니다. 지금 그 링크를 끊으세요.',
};
