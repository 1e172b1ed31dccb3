/** The Korean narration of the lessons on Sentinel. */
import type { sentinelEnglish } from './sentinelEnglish.ts';

export const sentinelKorean: Readonly<Record<keyof typeof sentinelEnglish, string>> = {
  'lesson.one-failover.intro':
    '눈이 그려진 카드 세 개는 센티널입니다. 데이터 없이 1초마다 프라이머리에 PING을 보내는 프로세스입니다. 둘이 동의해야 프라이머리가 다운된 것으로 보며, 이 수를 쿼럼이라고 합니다. 앱은 1초에 열 번 쓰고, 어느 서버가 프라이머리인지 센티널에게 묻습니다.',
  'lesson.one-failover.step.kill':
    '프라이머리 n1이 다운되고 쓰기가 실패합니다. 각 눈을 둘러싼 고리가 타임아웃(down-after-milliseconds, 여기서는 3초)을 세기 시작합니다.',
  'lesson.one-failover.step.sdown':
    '첫 타임아웃이 끝납니다. 그 센티널은 n1을 의심해 주관적 다운(SDOWN)으로 표시합니다. 위쪽 집계는 그렇게 보는 센티널의 수입니다.',
  'lesson.one-failover.question': '센티널 하나가 n1의 다운을 의심합니다. 쓰기는 어떻게 재개될까요?',
  'lesson.one-failover.option.restarts': '그 센티널이 n1을 재시작한다.',
  'lesson.one-failover.option.itself': 'n2도 알아채고 스스로 승격한다.',
  'lesson.one-failover.option.agree': '센티널들이 동의하고 리더를 선출하며, 리더가 n2를 승격한다.',
  'lesson.one-failover.reveal':
    '센티널 하나는 틀릴 수 있습니다. 자기 네트워크의 문제일 수도 있기 때문입니다. 그래서 쿼럼만큼이 다운에 동의하고, 과반수가 행동할 하나를 선출해야 합니다.',
  'lesson.one-failover.step.agree':
    '두 번째 센티널도 n1을 의심합니다. 필요한 2개 중 2개가 동의합니다. 센티널은 서로에게 물어서 이 사실을 알게 됩니다.',
  'lesson.one-failover.step.odown':
    's3가 쿼럼이 채워졌음을 알았습니다. n1은 이제 객관적 다운(ODOWN)이고, s3는 자신에게 먼저 투표한 뒤 표를 요청합니다.',
  'lesson.one-failover.step.leader': '화살표가 보여 주듯 s3가 과반수의 표를 얻었습니다. 이 페일오버의 리더입니다.',
  'lesson.one-failover.step.promoted':
    '리더가 REPLICAOF NO ONE으로 n2를 승격합니다. 앱은 센티널에게서 새 프라이머리를 알게 되고, 새 쓰기는 다른 색으로 그려집니다.',
  'lesson.one-failover.step.rejoins':
    'n1이 재시작되었습니다. 센티널이 n1을 복제본으로 만들었고, n1은 n2의 데이터를 복사했습니다. 유실된 쓰기는 없습니다.',
  'lesson.one-failover.change': '같은 실행에서 down-after-milliseconds를 3000 대신 1000으로 바꿉니다.',
  'lesson.one-failover.a': '아직 프라이머리가 없어 앱은 오류를 받습니다.',
  'lesson.one-failover.b': '벌써 n2가 프라이머리이고, 앱은 OK를 받습니다.',
  'lesson.one-failover.conclusion':
    '중단 시간의 대부분은 타임아웃입니다. 짧게 하면 빨리 복구되지만, 짧은 멈춤도 장애로 오인합니다. 이어지는 레슨에서는 이 각 단계에서 무엇이 잘못될 수 있는지 봅니다.',
  'lesson.one-failover.task': '센티널이 n2를 승격하게 만드세요.',
  'lesson.one-failover.hint': 'n2와 센티널 둘 이상이 살아 있는 채로, n1이 3초 넘게 응답하지 않아야 합니다.',

  'lesson.discovery.intro':
    '센티널 세 개가 방금 시작했습니다. 각 설정에는 mymain이라는 이름으로 프라이머리 n1의 주소 하나만 있습니다. 앱은 이 이름과 센티널들의 주소만 압니다.',
  'lesson.discovery.step.alone':
    '각 센티널은 n1을 감시하며, n1의 INFO 응답으로 복제본을 알아냅니다. 아직 다른 센티널을 아는 센티널은 없습니다.',
  'lesson.discovery.question': '센티널은 서로 동의하고 투표해야 합니다. 어떻게 서로를 찾을까요?',
  'lesson.discovery.option.broadcast': '로컬 네트워크에 브로드캐스트한다.',
  'lesson.discovery.option.operator': '운영자가 서로를 알려 줘야 한다.',
  'lesson.discovery.option.channel': 'n1을 통해 자기 주소를 발행한다.',
  'lesson.discovery.reveal':
    '모든 센티널은 프라이머리와 복제본의 Pub/Sub 채널 __sentinel__:hello를 구독하고, 2초마다 그 채널에 발행합니다.',
  'lesson.discovery.step.hello':
    's2가 n1에 hello를 발행합니다. s2 자신의 주소와, s2가 알고 있는 프라이머리가 들어 있습니다.',
  'lesson.discovery.step.relayed':
    'n1이 hello를 구독자들에게 전달합니다. 이제 s1과 s3는 s2를 알고 직접 연결합니다. 투표에는 이 직접 연결을 씁니다.',
  'lesson.discovery.step.asks':
    '셋 모두 서로를 압니다. 앱이 SENTINEL get-master-addr-by-name mymain으로 s2에 프라이머리를 묻습니다.',
  'lesson.discovery.step.address':
    's2가 n1의 주소인 10.0.0.1로 응답합니다. 센티널은 프록시가 아니므로 앱은 그 주소에 직접 씁니다. 또 s2의 +switch-master 채널을 구독합니다.',
  'lesson.discovery.step.notified':
    '얼마 뒤 n1이 강제 종료되고 n2가 승격됩니다. s2는 구독자에게 새 주소를 알립니다. 구독하지 않는 클라이언트는 다시 연결할 때 새로 물어야 합니다.',
  'lesson.discovery.step.write': '앱이 새 주소로 연결하고, n2는 x = 6이 됩니다.',
  'lesson.discovery.change': '같은 실행에서 n1과 n2의 PUBLISH 명령 이름을 바꿔 센티널이 쓰지 못하게 합니다.',
  'lesson.discovery.a': '세 센티널이 모두 서로를 압니다.',
  'lesson.discovery.b': '센티널이 서로를 모르지만, 앱은 평소처럼 OK를 받습니다.',
  'lesson.discovery.conclusion':
    'Pub/Sub이 없으면 각 센티널은 혼자 남아 쿼럼을 채우지 못합니다. 프라이머리가 다운되기 전까지는 문제가 드러나지 않습니다. SENTINEL MASTER mymain의 num-other-sentinels를 확인하세요.',
  'lesson.discovery.task': '센티널 셋이 모두 실행 중인 채로 서로를 찾지 못하게 만드세요. n1만 멈추면 될까요?',
  'lesson.discovery.hint': '센티널은 복제본에도 hello를 발행합니다. 어느 데이터 노드도 그것을 전달하지 못해야 합니다.',

  'lesson.quorum-and-majority.intro':
    '프라이머리(마스터) 하나, 복제본(레플리카) 둘, 그리고 쿼럼이 4인 센티널 다섯 대입니다. 쿼럼은 프라이머리가 다운되었다는 데 센티널 몇 대가 동의해야 하는지를 정합니다. 그중 하나가 프라이머리를 교체해도 되는지는 별개의 문제이고, 그것은 과반수가 정합니다.',
  'lesson.quorum-and-majority.step.two-die':
    '센티널 다섯 대 중 s4와 s5가 다운됩니다. Redis는 아무 일 없다는 듯 동작하고 클라이언트도 눈치채지 못합니다. 남은 세 대는 여전히 다섯의 과반수입니다.',
  'lesson.quorum-and-majority.step.primary-dies': '이제 프라이머리 n1도 다운됩니다. 여기서부터 쓰기가 실패합니다.',
  'lesson.quorum-and-majority.step.first-sdown':
    '첫 번째 센티널이 down-after-milliseconds, 즉 3초 동안 유효한 응답을 받지 못했습니다. 이 센티널에게 프라이머리는 주관적 다운(SDOWN)입니다. 혼자만의 판단이라 아무것도 결정되지 않습니다.',
  'lesson.quorum-and-majority.step.third-sdown':
    '세 번째 센티널도 같은 판단을 내립니다. 살아 있는 센티널은 모두 n1이 다운되었다고 보고 있고, 다섯 중 셋은 과반수입니다.',
  'lesson.quorum-and-majority.question':
    '센티널 다섯 대 중 세 대가 프라이머리를 다운으로 봅니다. 쿼럼은 4입니다. 다음에 무슨 일이 일어날까요?',
  'lesson.quorum-and-majority.option.failover': '과반수면 충분하다. 리더를 선출하고 복제본을 승격한다.',
  'lesson.quorum-and-majority.option.nothing':
    '아무 일도 없다. 객관적 다운이 되지 않으므로 아무도 투표를 요청하지 않는다.',
  'lesson.quorum-and-majority.option.refused': '한 대가 투표를 요청하지만 나머지가 거절한다.',
  'lesson.quorum-and-majority.reveal':
    '객관적 다운(ODOWN)이 되려면 쿼럼만큼의 동의가 필요합니다. 센티널 두 대가 다운되었으니 네 대가 모일 수 없고, 선거는 시작조차 되지 않습니다. 쿼럼을 과반수보다 높게 잡으면 승인이 아니라 감지가 먼저 무너집니다.',
  'lesson.quorum-and-majority.step.returns':
    '누군가 n1을 다시 띄우는 이 시점에야 중단이 끝납니다. 센티널은 아무 역할도 하지 못했습니다.',
  'lesson.quorum-and-majority.change': '같은 실행에서 쿼럼만 4에서 2로 바꿉니다.',
  'lesson.quorum-and-majority.variant': '쿼럼 2',
  'lesson.quorum-and-majority.a': '프라이머리가 없어 클라이언트는 오류를 받습니다.',
  'lesson.quorum-and-majority.b': 'n2가 프라이머리이고, 클라이언트는 OK를 받습니다.',
  'lesson.quorum-and-majority.conclusion':
    '쿼럼이 2면 두 대가 동의하는 즉시 객관적 다운이 되고, 다섯 대의 과반수 표를 얻은 리더가 선출됩니다. 쿼럼은 감지만 합니다. 승인은 알려진 전체 센티널의 과반수가 하며, 쿼럼을 아무리 낮춰도 이 조건은 낮아지지 않습니다.',
  'lesson.quorum-and-majority.task':
    '4초 뒤 n1이 강제 종료됩니다. 센티널이 n1의 다운에 합의하지 못하게 하세요. 최소 몇 개를 멈춰야 할까요?',
  'lesson.quorum-and-majority.hint': '쿼럼은 4이고 센티널은 다섯입니다. 넷보다 적게 남아야 합니다.',

  'lesson.two-sentinels.intro':
    '서버 두 대에 각각 Redis와 센티널이 하나씩 있습니다. 혹시 몰라 쿼럼을 1로 두었으므로 센티널 하나만 있어도 프라이머리 다운을 판정할 수 있습니다.',
  'lesson.two-sentinels.step.power': '서버 n1의 전원이 나갑니다. 프라이머리와 함께 그 옆의 센티널도 사라집니다.',
  'lesson.two-sentinels.step.sdown':
    '남은 센티널 n2-sentinel이 3초 동안 n1의 응답을 받지 못했습니다. 주관적 다운입니다.',
  'lesson.two-sentinels.step.odown': '쿼럼이 1이므로 자기 판단만으로 충분합니다. 객관적 다운이 됩니다.',
  'lesson.two-sentinels.question':
    '센티널 한 대가 남았고 쿼럼 1은 채워졌으며, 복제본 n2는 살아 있고 데이터도 있습니다. 이제 어떻게 될까요?',
  'lesson.two-sentinels.option.promotes': '쿼럼이 채워졌으니 n2를 승격한다.',
  'lesson.two-sentinels.option.not-elected': '투표를 요청하지만 선출되지 못한다. 둘 중 한 표는 과반수가 아니다.',
  'lesson.two-sentinels.option.waits': '다른 센티널이 돌아올 때까지 투표를 요청하지 않고 기다린다.',
  'lesson.two-sentinels.reveal':
    '리더가 되려면 다운된 것까지 포함해 알려진 모든 센티널의 과반수 표가 필요합니다. 둘의 과반수는 둘인데, 투표할 수 있는 센티널은 하나뿐입니다.',
  'lesson.two-sentinels.step.own-vote': '자기 자신에게 투표합니다. 요청에 답해 줄 다른 센티널은 없습니다.',
  'lesson.two-sentinels.step.not-elected':
    '10초 뒤 포기합니다: -failover-abort-not-elected. 나중에 다시 시도하겠지만 혼자인 한 소용없습니다.',
  'lesson.two-sentinels.step.boot':
    '전원이 나간 지 20초 만에 서버 n1이 부팅됩니다. 프라이머리가 돌아와서야 중단이 끝납니다. 마지막 쓰기 몇 개는 유실됩니다. 디스크에 기록되지 못했고, n2는 n1의 데이터를 다시 복사하기 때문입니다.',
  'lesson.two-sentinels.change': '같은 실행에서 쿼럼만 1에서 2로 바꿉니다.',
  'lesson.two-sentinels.variant': '쿼럼 2',
  'lesson.two-sentinels.a': 'n1은 객관적 다운이지만, 프라이머리는 없습니다.',
  'lesson.two-sentinels.b': 'n1은 주관적 다운에 그치고, 프라이머리는 없습니다.',
  'lesson.two-sentinels.conclusion':
    '쿼럼이 2면 객관적 다운 판정조차 나지 않고, 중단 시간은 똑같습니다. 부족했던 것은 세 번째 서버에 놓인 세 번째 센티널입니다. 어떤 쿼럼 값도 그것을 대신하지 못합니다.',
  'lesson.two-sentinels.task': '장애 하나로, 센티널이 n1의 다운을 선언하고도 당선되지 못하게 만드세요.',
  'lesson.two-sentinels.hint': '강제 종료는 Redis만 멈추므로 옆의 센티널은 여전히 투표합니다. 서버 전체를 없애 보세요.',

  'lesson.split-brain.intro':
    '프라이머리 하나, 복제본 둘, 그리고 3초를 기다린 뒤 다운으로 판정하는 센티널 세 대입니다. 클라이언트 C1은 프라이머리와 같은 네트워크에 있고 나머지는 모두 반대편에 있습니다.',
  'lesson.split-brain.step.cut':
    '네트워크가 갈라집니다. 한쪽에는 n1과 C1, 다른 쪽에는 복제본 둘과 센티널 전부, C2와 C3이 있습니다. 다운된 것은 아무것도 없습니다.',
  'lesson.split-brain.step.sdown':
    '한 센티널이 3초 동안 n1의 응답을 받지 못했습니다. 이쪽에서는 네트워크 단절인지 n1이 다운된 것인지 구별할 수 없습니다.',
  'lesson.split-brain.step.leader': '센티널 세 대가 모두 이쪽에 있으므로 리더가 바로 선출됩니다.',
  'lesson.split-brain.step.promoted':
    '복제본 하나가 프라이머리가 됩니다. 이제 프라이머리가 둘이고, 서로의 존재를 모릅니다. n1은 여전히 C1의 쓰기마다 OK로 응답합니다.',
  'lesson.split-brain.question':
    'C1은 계속 n1에 쓰고 매번 OK를 받습니다. 네트워크가 복구되면 이 쓰기들은 어떻게 될까요?',
  'lesson.split-brain.option.merged': '새 프라이머리가 받은 쓰기와 병합된다.',
  'lesson.split-brain.option.discarded': '버려진다. 단절 이후 n1이 받은 것 전부.',
  'lesson.split-brain.option.refused': '그런 쓰기는 없다. 복제본을 잃은 n1은 곧 쓰기를 거부한다.',
  'lesson.split-brain.reveal':
    'Redis에는 병합이 없습니다. 옛 프라이머리는 복제본이 되어 새 프라이머리의 스냅샷을 받고, 혼자만 가지고 있던 데이터는 사라집니다. 기본 설정에서는 복제본이 하나도 없어도 쓰기를 받습니다.',
  'lesson.split-brain.step.demoted':
    '센티널이 n1과 다시 연결되었고, n1이 자신을 프라이머리라고 하는 것을 충분히 오래 확인한 뒤 복제본으로 강등합니다. 네트워크가 복구되고 한참 지난 이 순간까지도 n1은 쓰기를 받았습니다.',
  'lesson.split-brain.step.overwritten':
    'n1이 후임의 스냅샷을 읽어 들였습니다. C1이 OK를 받았던 쓰기는 유실되었습니다.',
  'lesson.split-brain.change':
    '같은 실행에서 down-after-milliseconds만 3000에서 30000으로 바꿉니다. 단절보다 더 오래 기다리게 됩니다.',
  'lesson.split-brain.a': '프라이머리가 둘입니다. 나중에 유실될 쓰기를 계속 받습니다.',
  'lesson.split-brain.b': 'n1이 유일한 프라이머리이고, C2와 C3는 오류를 받습니다.',
  'lesson.split-brain.conclusion':
    '아무도 교체되지 않으니 유실도 없습니다. 하지만 반대편에 있는 쪽은 네트워크가 복구될 때까지 아무것도 쓸 수 없습니다. 센티널이 얼마나 기다릴지는 중단과 유실 중 무엇을 줄일지 정하는 일입니다.',
  'lesson.split-brain.task':
    '네트워크 단절만으로 OK로 응답한 쓰기를 잃어 보세요. 노드 메뉴의 더 보기에서 양쪽을 정할 수 있습니다.',
  'lesson.split-brain.hint': '클라이언트 하나는 n1 쪽에 남고, 센티널들과 복제본은 반대쪽에 있어야 합니다.',

  'lesson.min-replicas.intro':
    '서버 다섯 대에 각각 Redis와 센티널이 있고 쿼럼은 3입니다. 스플릿 브레인의 유실을 제한하려고 min-replicas-to-write를 1, min-replicas-max-lag를 5로 두었습니다. 5초 동안 어느 복제본의 응답도 받지 못한 프라이머리는 쓰기를 거부합니다.',
  'lesson.min-replicas.step.cut':
    '네트워크가 갈라집니다. 한쪽에는 프라이머리 n1과 그 복제본 n2, 그리고 C1과 C2. 다른 쪽에는 서버 세 대와 클라이언트 셋이 있습니다.',
  'lesson.min-replicas.step.promoted':
    '서버 세 대는 센티널의 과반수이므로 그중 한 복제본이 승격됩니다. 반대편의 n1은 n2를 거느린 채 여전히 프라이머리입니다.',
  'lesson.min-replicas.question': 'n1은 언제 C1과 C2의 쓰기를 거부하기 시작할까요?',
  'lesson.min-replicas.option.after-lag': '5초 뒤. 복제본 넷 중 셋이 응답하지 않으니까.',
  'lesson.min-replicas.option.goes-on': '단절된 동안은 거부하지 않는다. 정상 복제본 하나면 충분하고, 하나가 있다.',
  'lesson.min-replicas.option.at-once': '승격되는 순간. 센티널이 멈추라고 알려 준다.',
  'lesson.min-replicas.reveal':
    'n1에 필요한 것은 최근에 ACK를 보낸 복제본 하나이고, n2가 매초 ACK를 보냅니다. 둘 다 버려질 쪽에 있어서, 둘이 함께 가진 쓰기는 모두 버려집니다.',
  'lesson.min-replicas.step.demoted':
    '네트워크가 복구되고 10초 뒤, 센티널이 n1을 복제본으로 강등합니다. 단절 이후 두 클라이언트가 쓴 모든 것이 유실됩니다.',
  'lesson.min-replicas.change': '같은 실행에서 min-replicas-to-write만 1에서 2로 바꿉니다.',
  'lesson.min-replicas.a': '프라이머리가 둘입니다. 나중에 유실될 쓰기를 계속 받습니다.',
  'lesson.min-replicas.b': '프라이머리가 둘이지만, 클라이언트는 양쪽에서 오류를 받습니다.',
  'lesson.min-replicas.conclusion':
    '2로 두면 n1은 단절 후 약 5초 만에 멈추고 유실은 max-lag만큼으로 제한됩니다. 대가도 있습니다. 새 프라이머리에도 복제본 둘이 필요하므로, 복제본들이 따라올 때까지는 아무도 쓸 수 없습니다. 이 값은 프라이머리와 함께 고립될 수 있는 복제본 수보다 커야 합니다.',
  'lesson.min-replicas.task':
    'min-replicas-max-lag는 5초입니다. 그래도 15초 이상의 쓰기가 유실되도록 네트워크를 단절하세요. 노드 메뉴의 더 보기에서 양쪽을 정할 수 있습니다.',
  'lesson.min-replicas.hint':
    'n1은 혼자 남으면 5초 뒤 쓰기를 거부합니다. n1 쪽에 클라이언트와 복제본 하나를 남기고, 과반수는 반대쪽에 두세요.',

  'lesson.unpersisted-primary.intro':
    '프라이머리 하나와 복제본 둘 모두 스냅샷도 AOF도 쓰지 않고, 프로세스가 끝나면 슈퍼바이저가 다시 띄웁니다. 센티널 세 대는 3초를 기다린 뒤 다운으로 판정합니다.',
  'lesson.unpersisted-primary.step.full':
    '두 복제본이 n1을 따르고 클라이언트가 쓰기를 시작합니다. 모든 데이터의 사본이 셋이니 디스크 없이도 안전해 보입니다.',
  'lesson.unpersisted-primary.step.kill': 'n1의 프로세스가 다운됩니다. n2와 n3에 온전한 사본 둘이 남았습니다.',
  'lesson.unpersisted-primary.step.restart':
    '0.1초 뒤 슈퍼바이저가 같은 주소에서 n1을 다시 띄웠습니다. 디스크에 아무것도 없으니 데이터는 비어 있습니다. 그래도 모두 n1을 여전히 프라이머리로 알고 있습니다.',
  'lesson.unpersisted-primary.question':
    'n1은 비어서 돌아왔고 n2와 n3에는 모든 데이터가 있습니다. 데이터는 어떻게 될까요?',
  'lesson.unpersisted-primary.option.fills': 'n1이 복제본에서 데이터를 가져온다.',
  'lesson.unpersisted-primary.option.failover': '센티널이 빈 프라이머리를 알아보고 n2를 승격한다.',
  'lesson.unpersisted-primary.option.emptied': '복제본들이 n1과 동기화하면서 함께 비워진다.',
  'lesson.unpersisted-primary.reveal':
    '데이터는 프라이머리에서 복제본으로만 흐르고 거꾸로 흐르지 않습니다. n1의 replication ID가 바뀌었으므로 복제본은 이어서 받지 못하고, 가진 것을 버린 뒤 거의 비어 있는 n1의 스냅샷을 받습니다. 자리를 비운 시간이 3초가 안 되므로 센티널에게 n1은 다운된 적이 없습니다.',
  'lesson.unpersisted-primary.step.emptied':
    '한 복제본이 n1의 스냅샷을 읽어 들이면서 가지고 있던 사본이 사라졌습니다. 다른 복제본도 마찬가지입니다.',
  'lesson.unpersisted-primary.change': '같은 실행에서 데이터 노드에 appendonly yes만 추가합니다.',
  'lesson.unpersisted-primary.a': '세 노드 모두 이전 쓰기를 잃었습니다.',
  'lesson.unpersisted-primary.b': '세 노드 모두 이전 쓰기를 그대로 가지고 있습니다.',
  'lesson.unpersisted-primary.conclusion':
    'AOF가 있으면 n1은 데이터를 가지고 돌아오고 아무것도 유실되지 않습니다. 영속화하지 않는 프라이머리는 자동으로 재시작하면 안 됩니다.',
  'lesson.unpersisted-primary.task': '조작 한 번으로, 페일오버 없이 데이터 사본 세 개를 모두 지우세요.',
  'lesson.unpersisted-primary.hint':
    '데이터는 프라이머리에서만 흘러 나갑니다. 센티널이 알아채기 전인 3초 안에 프라이머리가 빈 채로 돌아와야 합니다.',

  'lesson.slow-command.intro':
    '프라이머리 하나, 복제본 둘, 센티널 세 대이고 down-after-milliseconds는 3000입니다. 모두 정상입니다.',
  'lesson.slow-command.step.sleep':
    '누군가 n1을 9초 동안 붙잡는 명령을 실행합니다(여기서는 DEBUG SLEEP이지만 데이터가 많을 때의 KEYS도 마찬가지입니다). Redis는 한 번에 한 가지 일만 하므로 PING을 포함해 누구에게도 답하지 않습니다.',
  'lesson.slow-command.step.sdown': '한 센티널이 3초 동안 유효한 응답을 받지 못했습니다. 주관적 다운입니다.',
  'lesson.slow-command.question': 'n1은 살아 있고 6초 안에 다시 답할 것입니다. 센티널은 어떻게 할까요?',
  'lesson.slow-command.option.waits': '기다린다. 연결이 열려 있으니 살아 있는 것이다.',
  'lesson.slow-command.option.replaced': '다운된 것처럼 복제본으로 교체한다.',
  'lesson.slow-command.option.killed': 'SCRIPT KILL을 보낸다.',
  'lesson.slow-command.reveal':
    '응답을 받지 못하는 센티널에게 바쁜 것과 다운된 것은 같습니다. 필요한 것은 두 대의 동의와 과반수이고, 둘 다 금방 모입니다.',
  'lesson.slow-command.step.odown': '두 대가 동의해 객관적 다운이 됩니다. 1초 안에 선거가 이어집니다.',
  'lesson.slow-command.step.promoted':
    'n1이 아직 명령을 실행하는 동안 복제본이 승격됩니다. 깨어난 n1은 자신을 프라이머리라고 부릅니다.',
  'lesson.slow-command.step.demoted':
    '센티널이 n1을 복제본으로 강등했습니다. 그동안 커널 버퍼에 쌓인 요청은 클라이언트가 포기한 뒤에 실행되었으므로 OK로 응답한 것은 없습니다.',
  'lesson.slow-command.change': '같은 실행에서 down-after-milliseconds만 3000에서 15000으로 바꿉니다.',
  'lesson.slow-command.a': '명령이 n1을 막고 있지만, 이제 n2가 프라이머리여서 클라이언트는 OK를 받습니다.',
  'lesson.slow-command.b': '명령이 n1을 막고 있어 클라이언트는 오류를 받습니다.',
  'lesson.slow-command.conclusion':
    '더 오래 기다리면 페일오버는 없지만, 명령이 끝날 때까지 서비스가 중단되어 페일오버보다 오래 걸립니다. 오래 기다리면 오탐은 막을 수 있지만 진짜 장애 때마다 그만큼 늦어집니다.',
  'lesson.slow-command.task': '장애 없이 페일오버를 일으키세요. n1의 메뉴에서 명령 실행을 고르고 DEBUG SLEEP을 쓰세요.',
  'lesson.slow-command.hint': 'DEBUG SLEEP에는 초를 지정합니다. 센티널이 기다리는 3초보다 충분히 길어야 합니다.',

  'lesson.failover-timeout.intro':
    '프라이머리 하나, 복제본 둘, 쿼럼이 2인 센티널 세 대입니다. 여기서 failover-timeout은 12초이고 기본값은 180초입니다.',
  'lesson.failover-timeout.step.kill': '프라이머리 n1이 다운됩니다.',
  'lesson.failover-timeout.step.vote':
    '3초 뒤 한 센티널이 객관적 다운을 판정하고 에포크를 올린 뒤 투표합니다. 센티널은 에포크마다 한 표만 던집니다.',
  'lesson.failover-timeout.step.leader-dies':
    '선거에서 이겨 이 센티널만 복제본을 승격할 수 있게 된 순간, 리더가 강제 종료됩니다. 남은 두 대는 셋의 과반수이고, 둘 다 n1이 다운된 것을 압니다.',
  'lesson.failover-timeout.question': '둘 중 하나는 언제 스스로 시도할까요?',
  'lesson.failover-timeout.option.at-once': '1초 안에. 리더가 다운된 것이 보이니까.',
  'lesson.failover-timeout.option.after-timeout': 'failover-timeout인 12초 뒤.',
  'lesson.failover-timeout.option.after-twice': 'failover-timeout의 두 배인 24초 뒤.',
  'lesson.failover-timeout.option.never': '시도하지 않는다. 이 에포크에는 이미 리더가 있다.',
  'lesson.failover-timeout.reveal':
    '다른 센티널에 투표한 센티널은 failover-timeout의 두 배 동안 그 프라이머리의 페일오버를 시작하지 않습니다. 두 리더가 동시에 작업하지 않게 하려는 것입니다. 리더가 살아 있는지는 아무도 확인하지 않습니다.',
  'lesson.failover-timeout.step.second-leader':
    '투표 후 failover-timeout의 두 배가 지났습니다. 둘 중 하나가 새 에포크에서 투표를 요청해 선출됩니다.',
  'lesson.failover-timeout.step.promoted':
    '1초도 안 되어 복제본을 승격합니다. 중단된 나머지 시간은 모두 기다린 시간입니다.',
  'lesson.failover-timeout.change': '같은 실행에서 failover-timeout만 12000에서 3000으로 바꿉니다.',
  'lesson.failover-timeout.a': '아직 프라이머리가 없어 클라이언트는 오류를 받습니다.',
  'lesson.failover-timeout.b': 'n2가 프라이머리이고, 클라이언트는 OK를 받습니다.',
  'lesson.failover-timeout.conclusion':
    '두 번째 시도가 24초가 아니라 6초 만에 이루어집니다. 기본값 180초라면 6분이 걸렸을 것입니다.',
  'lesson.failover-timeout.task': '방금 리더가 선출되었습니다. 조작 한 번으로 페일오버를 20초 넘게 늦추세요.',
  'lesson.failover-timeout.hint':
    '리더만 복제본을 승격할 수 있고, 나머지는 리더를 기다립니다. 조작한 뒤에도 나머지가 과반수여야 합니다.',

  'lesson.which-replica.intro':
    '프라이머리 하나와 복제본 셋입니다. n2와 n3의 replica-priority는 기본값 100이고 n4는 0입니다.',
  'lesson.which-replica.step.cut':
    'n1과 n3 사이의 링크가 끊겨 n3이 뒤처지기 시작합니다. n2와 n4에는 모든 데이터가 있습니다.',
  'lesson.which-replica.step.kill': '6초 뒤 프라이머리가 다운됩니다. n3에는 이 6초 동안의 쓰기가 없습니다.',
  'lesson.which-replica.step.leader':
    '센티널 하나가 선출되었습니다. 이제 n2(우선순위 100, 데이터 전부), n3(우선순위 100, 6초 뒤처짐), n4(우선순위 0, 데이터 전부) 중에서 고릅니다.',
  'lesson.which-replica.question': '리더는 어느 복제본을 승격할까요?',
  'lesson.which-replica.option.n2': 'n2',
  'lesson.which-replica.option.n3': 'n3',
  'lesson.which-replica.option.n4': 'n4',
  'lesson.which-replica.option.any': '아무거나. 무작위로 고른다.',
  'lesson.which-replica.reveal':
    '우선순위 0은 절대 승격되지 않습니다. 나머지 중에서는 우선순위 숫자가 가장 작은 것, 같으면 복제 오프셋이 더 큰 것, 그것도 같으면 run ID가 더 작은 것이 선택됩니다.',
  'lesson.which-replica.step.selected':
    'n2가 선택됩니다. 우선순위 100인 둘 중 프라이머리의 데이터를 더 많이 받았습니다.',
  'lesson.which-replica.step.promoted': 'n2가 OK로 응답한 쓰기를 모두 가지고 프라이머리가 됩니다. 유실은 없습니다.',
  'lesson.which-replica.change': '같은 실행에서 n3의 replica-priority만 10으로 바꿉니다.',
  'lesson.which-replica.a': 'n2가 프라이머리이고, 모든 쓰기를 가지고 있습니다.',
  'lesson.which-replica.b': 'n3가 프라이머리이고, 놓친 쓰기가 빠져 있습니다.',
  'lesson.which-replica.conclusion':
    '우선순위가 데이터보다 먼저입니다. 더 나은 사본이 둘이나 있는데도 6초 뒤처진 n3이 승격되고, 그 6초 동안의 쓰기는 유실됩니다.',
  'lesson.which-replica.task': 'n3은 n1과 단절되었고, n1은 6초 뒤 강제 종료됩니다. 센티널이 n3을 승격하게 만드세요.',
  'lesson.which-replica.hint':
    'n2는 오프셋에서 앞서고, n4는 선택되지 않습니다. n2를 없애거나, CONFIG SET으로 n3의 replica-priority를 더 작게 하세요.',

  'lesson.manual-failover.intro':
    '모든 것이 정상입니다. 클라이언트 셋이 각각 초당 열 번 쓰고 있습니다. 운영자가 점검을 위해 프라이머리를 옮기려고 센티널에 SENTINEL FAILOVER를 요청합니다.',
  'lesson.manual-failover.step.command': '운영자가 SENTINEL FAILOVER mymain을 보냅니다.',
  'lesson.manual-failover.step.leader': '그 센티널은 명령을 받았으므로 투표 없이 리더가 됩니다.',
  'lesson.manual-failover.step.promoted':
    '복제본 하나가 이제 프라이머리입니다. n1에는 묻지도 알리지도 않았고, 클라이언트는 아직 n1에 연결되어 있습니다.',
  'lesson.manual-failover.question':
    '아무도 다운되지 않았고 네트워크도 완벽합니다. OK로 응답한 쓰기가 얼마나 유실될까요?',
  'lesson.manual-failover.option.none': '없다. 계획된 페일오버에는 유실이 없다.',
  'lesson.manual-failover.option.few': '몇 건. 전환되는 순간 진행 중이던 것.',
  'lesson.manual-failover.option.seconds': 'n1이 강등될 때까지 10초 남짓의 쓰기 전부.',
  'lesson.manual-failover.reveal':
    'SENTINEL FAILOVER는 쓰기를 멈추지도, 복제본을 기다리지도 않습니다. 센티널이 n1의 잘못된 역할을 충분히 오래 볼 때까지 n1은 프라이머리로서 쓰기를 받습니다. Redis 자체의 FAILOVER와 CLUSTER FAILOVER는 쓰기를 멈춥니다.',
  'lesson.manual-failover.step.failover-end':
    '리더에게 페일오버는 끝났습니다. 다른 복제본이 새 프라이머리를 따릅니다. 새 주소는 구독하는 클라이언트에게 통지되지만 이 클라이언트들은 구독하지 않습니다.',
  'lesson.manual-failover.step.demoted':
    '여기서야 n1이 복제본이 되고 클라이언트가 프라이머리를 다시 찾습니다. 승격 이후 n1이 OK로 응답한 쓰기는 모두 버려집니다.',
  'lesson.manual-failover.change': '같은 실행에서 min-replicas-to-write만 0에서 1로 바꿉니다.',
  'lesson.manual-failover.a': '프라이머리가 둘입니다. 나중에 유실될 쓰기를 계속 받습니다.',
  'lesson.manual-failover.b': '프라이머리가 둘이지만, 클라이언트는 n2에 씁니다.',
  'lesson.manual-failover.conclusion':
    '이 설정이 있으면 복제본을 모두 잃은 프라이머리는 쓰기를 거부합니다. n1은 이를 알아채는 즉시 거부하고 클라이언트는 센티널에 다시 묻습니다. 유실은 10분의 1이 됩니다. 설정 하나로 이 실수의 피해가 크게 줄어듭니다.',
  'lesson.manual-failover.task':
    '장애 없이 쓰기를 잃어 보세요. 센티널의 메뉴에서 명령 실행을 고르세요. 프라이머리의 감시 이름은 mymain입니다.',
  'lesson.manual-failover.hint': '페일오버를 강제하는 명령은 SENTINEL로 시작하고 프라이머리의 이름으로 끝납니다.',
};
