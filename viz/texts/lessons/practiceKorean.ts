/** The Korean narration of the lessons on deployment files and applications. */
import type { practiceEnglish } from './practiceEnglish.ts';

export const practiceKorean: Readonly<Record<keyof typeof practiceEnglish, string>> = {
  'lesson.compose-file.intro':
    '이 배포는 서비스 세 개가 있는 Compose 파일에서 읽은 것입니다. 각 서비스는 이미지로 시작하고, 이미지는 환경 변수를 Redis 설정으로 바꿉니다. 첫 서비스가 프라이머리입니다.',
  'lesson.compose-file.step.replicas':
    '두 번째 서비스에는 컨테이너가 둘 있습니다. 둘 다 서비스 이름으로 redis-main을 찾아 복제합니다. Compose의 replicas는 컨테이너 개수일 뿐이고, 역할은 REDIS_REPLICATION_MODE가 정합니다.',
  'lesson.compose-file.step.sentinels':
    '세 번째 서비스는 다른 이미지로 센티널 셋을 시작합니다. 센티널은 프라이머리를 mymain이라는 이름으로 감시하며, 쿼럼은 2, 타임아웃은 3초입니다.',
  'lesson.compose-file.step.before':
    '제대로 떴을까요? 센티널에 INFO sentinel을 보내고 마지막 줄을 읽으세요. 프라이머리의 상태와 주소가 나옵니다. 두 개수는 파일과 같아야 합니다. 복제본 둘, 센티널 셋입니다.',
  'lesson.compose-file.step.down':
    '3초 전에 redis-main이 강제 종료되었습니다. 이제 객관적 다운이 되어 status가 odown으로 바뀝니다. 주소는 아직 그대로입니다.',
  'lesson.compose-file.question':
    '복제본 하나가 승격되고 redis-main은 다운된 채로 남습니다. 그때 이 줄에는 무엇이 나올까요?',
  'lesson.compose-file.option.odown': 'redis-main이 돌아올 때까지 status=odown.',
  'lesson.compose-file.option.one': 'status=ok와 slaves=1.',
  'lesson.compose-file.option.two': 'status=ok와 slaves=2.',
  'lesson.compose-file.reveal':
    'status는 현재 프라이머리의 상태입니다. 개수에는 센티널이 발견한 적이 있는 노드가 다운 여부와 상관없이 모두 들어가며, 옛 프라이머리는 이제 복제본으로 셉니다.',
  'lesson.compose-file.step.after':
    'redis-replica-1이 프라이머리입니다. 무슨 일이 있었는지는 주소로만 알 수 있습니다. 어느 노드가 살아 있는지 보려면 SENTINEL REPLICAS mymain에서 s_down 플래그를 찾으세요.',
  'lesson.compose-file.change':
    'down-after-milliseconds 60000으로 같은 실행을 반복합니다. 파일에 이 변수가 없으면 이미지가 쓰는 값입니다.',
  'lesson.compose-file.a': 'redis-replica-1이 프라이머리이고, 앱은 OK를 받습니다.',
  'lesson.compose-file.b': '아직 프라이머리가 없어 앱은 오류를 받습니다.',
  'lesson.compose-file.conclusion':
    '한 줄이 빠지면 모든 페일오버가 1분 늦어지지만, INFO sentinel로는 알 수 없습니다. 페이지 위쪽의 검사 메뉴에서 내 파일에 이런 장애를 실행해 볼 수 있습니다.',
  'lesson.compose-file.task':
    'redis-main은 5초 뒤에 강제 종료됩니다. 페일오버를 막아 보세요. 그런 다음 실행 중인 센티널에서 ‘명령 실행…’을 골라, 멈춘 노드를 INFO sentinel이 여전히 세는 것을 확인하세요.',
  'lesson.compose-file.hint':
    '페일오버에는 센티널 셋 중 둘과 복제본 둘 중 하나가 필요합니다. 그래서 하나만 종료해서는 부족합니다.',

  'lesson.pods.intro':
    '파드 n1, n2, n3로 이루어진 StatefulSet입니다. 파드마다 Redis와 사이드카 센티널이 실행되며 쿼럼은 2입니다. 체크 표시는 쿠버네티스가 그 파드를 준비 상태로 본다는 뜻입니다. Bitnami Helm 차트는 아래 values로 이런 파드를 만듭니다. replicaCount에는 프라이머리도 포함됩니다.',
  'lesson.pods.step.power':
    'n1이 있는 쿠버네티스 노드가 10초 동안 정전됩니다. 프라이머리와 센티널 하나가 함께 다운됩니다.',
  'lesson.pods.question': '새 프라이머리는 누가 마련할까요?',
  'lesson.pods.option.kubernetes': '쿠버네티스. n1을 곧바로 다른 곳에서 시작한다.',
  'lesson.pods.option.sentinels': '남은 센티널 두 개.',
  'lesson.pods.option.nothing': '아무도 못 한다. 프라이머리의 센티널이 없다.',
  'lesson.pods.reveal':
    '쿠버네티스는 노드의 장애를 알아채는 데 1분 가까이 걸리고, 프라이머리가 무엇인지도 모릅니다. 센티널은 어느 파드에 있든 모두 프라이머리를 감시합니다.',
  'lesson.pods.step.leader': '센티널 셋 중 둘은 과반수이므로 그중 하나가 선출됩니다. 여유 표는 하나도 없습니다.',
  'lesson.pods.step.promoted':
    '복제본 하나가 승격됩니다. 프라이머리가 더는 첫 번째 파드에 있지 않으므로 클라이언트는 센티널에 물어야 합니다.',
  'lesson.pods.step.rejoins':
    'n1이 자기 볼륨과 함께 돌아왔고, 센티널이 n1을 복제본으로 만들었습니다. values의 persistence는 파드마다 볼륨을 주고, commonConfiguration은 redis.conf에 줄을 추가합니다.',
  'lesson.pods.change':
    '같은 실행에서 down-after-milliseconds를 3000 대신 Bitnami Helm 차트의 기본값인 60000으로 바꿉니다.',
  'lesson.pods.a': 'n2가 프라이머리이고, n2에 x = 6이 있습니다.',
  'lesson.pods.b': '프라이머리가 없어 앱은 READONLY를 받습니다.',
  'lesson.pods.conclusion':
    '이 기본값에서는 페일오버가 일어나지 않아 n1이 돌아올 때까지 프라이머리가 없습니다. 어느 값이든 파드 셋은 하나의 장애만 견딥니다. 둘을 견디려면 파드 다섯 개와 쿼럼 3이 필요합니다.',
  'lesson.pods.task': 'n1이 다운되었습니다. 장애를 하나만 더 일으켜 페일오버를 막으세요.',
  'lesson.pods.hint':
    '강제 종료는 Redis만 멈춥니다. 사이드카는 살아남고, 센티널 둘은 여전히 과반수입니다. 파드 전체를 없애 보세요.',

  'lesson.one-restart-at-a-time.intro':
    '프라이머리 하나, 복제본 둘, 센티널 세 대입니다. 업데이트할 때처럼 서버를 하나씩 재시작합니다.',
  'lesson.one-restart-at-a-time.step.cut':
    'n2와 n3 사이의 연결이 끊깁니다. 둘 다 n1을 따르고 있어서 아무도 알아채지 못합니다.',
  'lesson.one-restart-at-a-time.step.first': '프라이머리 n1이 재시작을 위해 내려갑니다.',
  'lesson.one-restart-at-a-time.step.promoted':
    '한 센티널이 페일오버를 이끌어 n2가 프라이머리가 되었습니다. 이제 나머지 복제본이 n2를 따를 때까지 기다립니다. n3은 n2에 연결할 수 없으므로 기다림은 failover-timeout까지 이어집니다. 여기서는 1분, 기본값은 3분입니다.',
  'lesson.one-restart-at-a-time.step.back':
    'n1이 돌아와 n2를 복제하라는 지시를 받습니다. 클라이언트의 요청은 처리되지만, n3은 여전히 n2에 연결할 수 없습니다.',
  'lesson.one-restart-at-a-time.step.second':
    '이번에는 n2가 재시작을 위해 내려갑니다. 다른 두 센티널이 n1을 다시 프라이머리로 만듭니다.',
  'lesson.one-restart-at-a-time.step.again': 'n2도 연결도 돌아왔습니다. 노드 셋과 센티널 세 대가 모두 살아 있습니다.',
  'lesson.one-restart-at-a-time.question': '15초 뒤에는 누가 쓰기를 받을까요?',
  'lesson.one-restart-at-a-time.option.n1': 'n1. 마지막 페일오버가 그렇게 정했다.',
  'lesson.one-restart-at-a-time.option.n2': 'n2. 첫 페일오버가 골랐다.',
  'lesson.one-restart-at-a-time.option.both': '둘 다. 스플릿 브레인이다.',
  'lesson.one-restart-at-a-time.option.nobody': '아무도 받지 않는다.',
  'lesson.one-restart-at-a-time.reveal':
    '첫 리더는 계속 기다리고 있었습니다. 더 새로운 에포크는 알고 있지만, 이 센티널에게 n1은 여전히 자신이 교체하는 중인 옛 프라이머리입니다. 자신이 고른 n2가 돌아왔으니 하던 일을 마무리합니다.',
  'lesson.one-restart-at-a-time.step.old-leader':
    '첫 리더가 페일오버를 끝냅니다. 이 센티널에게는 n2가, 다른 두 대에게는 n1이 프라이머리입니다. 양쪽의 에포크가 같아서 어느 쪽도 물러서지 않습니다.',
  'lesson.one-restart-at-a-time.step.circle':
    '한쪽은 n1에게 n2를 따르라고 하고, 다른 쪽은 n2에게 n1을 따르라고 합니다. 둘 다 시키는 대로 합니다. 프라이머리가 없습니다.',
  'lesson.one-restart-at-a-time.step.third':
    '스스로 복제본이라고 하는 프라이머리는 30초쯤 지나면 다운으로 간주됩니다. 새 에포크의 다음 선거가 이 상태를 끝냅니다.',
  'lesson.one-restart-at-a-time.change': '같은 실행에서 failover-timeout만 60000에서 10000으로 바꿉니다.',
  'lesson.one-restart-at-a-time.a': '모든 노드가 실행 중이지만 프라이머리가 없어 클라이언트는 오류를 받습니다.',
  'lesson.one-restart-at-a-time.b': 'n1이 유일한 프라이머리이고, 클라이언트는 OK를 받습니다.',
  'lesson.one-restart-at-a-time.conclusion':
    '두 번째 재시작 전에 첫 페일오버가 끝났습니다. 다음 서버를 재시작하기 전에, failover_in_progress를 표시하는 센티널이 없을 때까지 기다리세요.',
  'lesson.one-restart-at-a-time.task':
    '첫 페일오버가 아직 끝나지 않았습니다. 강제 종료 한 번으로 중단 시간이 30초를 넘게 만드세요.',
  'lesson.one-restart-at-a-time.hint':
    '첫 리더가 아직 기다리는 동안 두 번째 페일오버를 일으키세요. 지금 프라이머리는 어느 노드일까요?',

  'lesson.lost-reply.intro':
    '지금까지는 서버에 장애가 났습니다. 이번에는 Redis가 계속 동작하고, 연결 하나만 끊깁니다. 앱이 비어 있는 잔액에 10을 입금합니다.',
  'lesson.lost-reply.step.request': '앱이 INCRBY balance 10을 보내고 응답을 기다립니다.',
  'lesson.lost-reply.step.lost':
    'n1에는 balance = 10이 있지만, 응답이 도착하기 전에 연결이 끊겼습니다. 응답이 아니라 요청이 사라졌더라도 앱에는 똑같이 보였을 것입니다.',
  'lesson.lost-reply.step.retry':
    '앱이 새 연결로 INCRBY를 다시 보냅니다. ioredis 같은 일부 클라이언트 라이브러리는 기본 설정에서 이렇게 하며, 오류도 알리지 않습니다.',
  'lesson.lost-reply.question': '재시도가 n1으로 가는 중입니다. 잔액은 얼마가 될까요?',
  'lesson.lost-reply.option.ten': '잔액 10: Redis가 같은 명령임을 알아보고 응답만 다시 보낸다.',
  'lesson.lost-reply.option.twenty': '잔액 20: Redis가 명령을 다시 실행한다.',
  'lesson.lost-reply.option.error': '잔액 10: 연결이 끊겼을 때 Redis가 첫 명령을 되돌렸다.',
  'lesson.lost-reply.reveal':
    '명령에는 식별자가 없어서 Redis는 재시도와 두 번째 입금을 구별하지 못합니다. 재시도를 하지 않는 것도 해결책이 아닙니다. 요청이 사라진 경우에 입금을 잃게 됩니다.',
  'lesson.lost-reply.step.twice':
    '10을 한 번 입금했는데 n1에는 balance = 20이 있습니다. RPUSH와 PUBLISH도 이렇게 효과가 반복되고, LPOP을 반복하면 원소가 하나 더 빠집니다.',
  'lesson.lost-reply.change':
    '같은 장애에서, 이번에는 앱이 입금에 ID를 붙여 HSET deposits d1 10으로 저장합니다. 잔액은 입금의 합입니다.',
  'lesson.lost-reply.variant': 'ID가 있는 입금',
  'lesson.lost-reply.a': '재시도 뒤 n1에는 balance = 20이 있습니다.',
  'lesson.lost-reply.b': '재시도 뒤 n1에는 10짜리 입금 하나가 있습니다.',
  'lesson.lost-reply.conclusion':
    '두 번 실행해도 한 번 실행한 것과 데이터가 같으면 반복해도 안전한(멱등) 명령입니다. 변화량 대신 결과를 쓰고, 재시도할 때는 같은 ID를 쓰세요.',
  'lesson.lost-reply.task':
    'n1의 메뉴에서 ‘명령 실행…’을 골라 orders 키에 7번 주문을 추가하세요. 그런 다음 재시도처럼 같은 명령을 한 번 더 보내세요. 주문은 한 번만 들어 있어야 합니다.',
  'lesson.lost-reply.hint':
    '똑같은 쓰기를 두 번 보내세요. 리스트는 둘 다 보관합니다. 멤버를 한 번만 보관하는 타입은 무엇일까요?',
  'lesson.lost-reply.closing':
    '이 Node.js 테스트는 실제 코드에서 이 버그를 찾아냅니다. sim.everyFault는 입금의 각 명령에 장애를 하나씩 넣어 가며 실행합니다. INCRBY로는 테스트가 실패하며 사라진 응답을 알려 주고, ID를 기억하는 스크립트로는 통과합니다.',
};
