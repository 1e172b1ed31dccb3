/** The Korean narration of the lessons. Redis terms (SDOWN, WAIT, names of settings and events) are not translated. */
import type { lessonsEnglish } from './lessonsEnglish.ts';
import { clusterLessonsKorean } from './clusterLessonsKorean.ts';

export const lessonsKorean: Readonly<Record<keyof typeof lessonsEnglish, string>> = {
  'lesson.one-write.intro':
    '위쪽 카드는 Redis 서버 n1입니다. 이름, 역할, 데이터를 보여 주며, 아직 데이터는 없습니다. 아래쪽 카드는 여러분의 애플리케이션입니다.',
  'lesson.one-write.step.request':
    '앱이 SET x 5를 보냅니다. 요청이 아직 가는 중이므로 n1에는 데이터가 없고, 앱도 응답을 받지 못했습니다.',
  'lesson.one-write.step.write':
    'n1이 값을 저장했고, OK가 앱에 도착했습니다. 이제 카드에 x = 5가 보이고, 그 아래 띠에는 이 쓰기가 한 칸으로 표시됩니다.',
  'lesson.one-write.step.kill': 'Redis 프로세스가 크래시처럼 강제 종료됩니다. 2초 뒤에 재시작됩니다.',
  'lesson.one-write.question': 'n1은 OK로 응답했습니다. 지금 n1이 다운되었다가 재시작하면 x = 5는 어디에 있을까요?',
  'lesson.one-write.option.gone': '어디에도 없다. 메모리에만 있었다.',
  'lesson.one-write.option.kept': 'n1에 있다. Redis는 저장한 뒤에만 응답한다.',
  'lesson.one-write.option.resent': 'n1에 있다. 클라이언트가 다시 보낸다.',
  'lesson.one-write.reveal':
    'Redis는 데이터를 메모리에 두고, 이 서버에는 영속성 설정이 없습니다. 클라이언트는 이미 성공 응답을 받았으므로 재시도할 이유가 없습니다.',
  'lesson.one-write.step.restart':
    'n1이 돌아왔지만 비어 있습니다. 응답까지 받은 쓰기가 유실되었고, 어떤 클라이언트도 오류를 보지 못했습니다.',
  'lesson.one-write.change':
    '같은 실행에서 appendonly yes로 바꿉니다. n1은 모든 쓰기를 AOF(append-only file)에 기록합니다.',
  'lesson.one-write.task': 'n1이 쓰기에 OK로 응답했습니다. 그 쓰기를 잃게 만드세요.',
  'lesson.one-write.conclusion':
    'AOF가 있으면 x = 5는 재시작 후에도 남습니다. 원통은 디스크에 있다는 표시입니다. 다음 레슨에서는 Redis가 쓰는 또 다른 파일과 AOF를 비교합니다.',

  'lesson.rdb-and-aof.intro':
    'Redis는 두 가지 파일을 쓸 수 있습니다. 스냅샷(RDB)은 한 시점의 모든 키를 담고, AOF는 모든 쓰기를 차례로 기록합니다. n1은 둘 다 사용하며, 표는 각각의 내용을 보여 줍니다.',
  'lesson.rdb-and-aof.step.write':
    '앱이 x를 1로 설정합니다. n1은 응답하기 전에 이 명령을 AOF에 덧붙입니다. 스냅샷은 아직 없습니다.',
  'lesson.rdb-and-aof.step.count':
    '앱이 visits를 5,000번 증가시킵니다. 메모리에서는 키 하나지만, AOF에서는 명령 5,000개입니다.',
  'lesson.rdb-and-aof.step.snapshot':
    'n1이 스냅샷을 저장합니다. 여기서는 BGSAVE 명령을 썼고, save 설정을 쓰면 주기적으로 저장합니다. 키마다 한 번만 기록하므로 크기가 이 AOF의 수백 분의 일입니다.',
  'lesson.rdb-and-aof.step.later':
    '앱이 x를 2로 설정합니다. AOF에는 바로 기록되고, 약 1초 안에 fsync로 디스크에 확정되면 원통 표시가 붙습니다. 스냅샷은 다음 저장 때까지 x = 1입니다.',
  'lesson.rdb-and-aof.step.kill': 'n1이 강제 종료됩니다. 메모리의 내용은 사라지고 두 파일만 남습니다.',
  'lesson.rdb-and-aof.question': '두 파일의 x 값이 다릅니다. 지금 n1이 다운되면 무엇을 로드할까요?',
  'lesson.rdb-and-aof.option.snapshot': '더 빠른 스냅샷. x = 1이 된다.',
  'lesson.rdb-and-aof.option.aof': 'AOF 전체. x = 2가 된다.',
  'lesson.rdb-and-aof.option.both': '스냅샷을 로드한 뒤 AOF의 마지막 쓰기.',
  'lesson.rdb-and-aof.reveal': 'appendonly yes이면 Redis는 AOF만 로드하고 스냅샷은 무시합니다.',
  'lesson.rdb-and-aof.step.load':
    'n1이 AOF의 모든 명령을 다시 실행하고 x = 2로 돌아왔습니다. 걸린 시간은 표에 있습니다. 서버는 로드하는 동안 읽기와 쓰기를 거부합니다.',
  'lesson.rdb-and-aof.change': '같은 실행에서 appendonly no로 바꿉니다. n1에는 스냅샷만 있습니다.',
  'lesson.rdb-and-aof.task':
    'n1은 곧 재시작됩니다. 아무것도 잃지 않고 1,000바이트 미만만 로드하게 만드세요. n1의 메뉴에서 명령을 실행할 수 있습니다. BGSAVE와 BGREWRITEAOF 중 무엇이 필요할까요?',
  'lesson.rdb-and-aof.conclusion':
    '스냅샷은 더 작고 빨리 로드되지만 x = 2가 유실됩니다. AOF는 크래시에도 온전히 남습니다. 다만 기본값인 appendfsync everysec에서는 정전 때 마지막 1~2초를 잃을 수 있습니다. Redis는 메모리의 내용으로 AOF를 다시 써서 크기를 줄입니다.',

  'lesson.one-replica.intro':
    'n1은 쓰기를 받는 프라이머리이고, n2는 모든 쓰기의 사본을 받는 복제본(레플리카)입니다. 프로토콜에서는 INFO 출력에서처럼 master(마스터)와 slave(슬레이브)라고 부릅니다. 앱은 x를 차례로 1, 2, 3, 4, 5로 설정합니다.',
  'lesson.one-replica.step.request': '앱이 SET x 2를 보냅니다. 이 요청이 도착할 때까지는 둘 다 x = 1입니다.',
  'lesson.one-replica.step.reply': 'n1은 x = 2가 되었고, OK가 앱으로 가는 중입니다. n2는 아직 x = 1입니다.',
  'lesson.one-replica.step.copy':
    'n1은 쓰기마다 n2로 전달하며, 여기서는 1밀리초도 걸리지 않습니다. 이제 둘 다 x = 2입니다.',
  'lesson.one-replica.step.cut':
    'n1과 n2 사이의 네트워크가 끊깁니다. 이것이 네트워크 단절입니다. 두 서버 모두 살아 있지만 서로 닿지 않습니다.',
  'lesson.one-replica.question': '앱은 계속 쓰지만 n1은 복제본에 닿지 못합니다. 앱은 무엇을 받을까요?',
  'lesson.one-replica.option.waits': 'n2가 쓰기를 받을 때까지 응답이 없다.',
  'lesson.one-replica.option.error': '오류. 쓰기를 복제할 수 없다.',
  'lesson.one-replica.option.ok': '전과 똑같이 빠른 성공 응답.',
  'lesson.one-replica.reveal': '복제는 비동기입니다. 프라이머리는 어떤 복제본도 기다리지 않고 응답합니다.',
  'lesson.one-replica.step.behind':
    'n1은 x = 5이지만 n2는 아직 x = 2입니다. 응답한 쓰기 세 건이 n1에만 있으므로, 지금 n1이 다운되면 유실됩니다.',
  'lesson.one-replica.step.heals': '단절이 끝납니다. 빠진 쓰기는 아직 전달을 기다리고 있습니다.',
  'lesson.one-replica.step.caught-up': 'n2가 따라잡아 둘 다 x = 5입니다. 이번에는 아무것도 유실되지 않았습니다.',
  'lesson.one-replica.change':
    '같은 실행에서 min-replicas-to-write 1로 바꿉니다. 복제본이 2초 넘게 응답하지 않으면 n1은 쓰기를 거부합니다.',
  'lesson.one-replica.task': '서버를 멈추지 않고 n2가 쓰기 세 건 이상 뒤처지게 만드세요.',
  'lesson.one-replica.conclusion':
    '서버 하나에만 있는 쓰기는 줄지만, 대신 클라이언트가 오류를 받습니다. 그리고 n1이 다운되어도 n2는 복제본으로 남습니다. 누군가 승격해 주어야 합니다. 3장의 주제입니다.',

  'lesson.offsets.intro':
    '프라이머리는 쓰기를 하나의 바이트 스트림으로 복제본에 보냅니다. 복제 ID는 그 스트림의 이름이고, 오프셋은 지금까지의 바이트 수입니다. 백로그는 가장 최근 부분을 보관하며, 여기서는 최소 16KB입니다.',
  'lesson.offsets.step.write':
    '스트림은 SELECT 0과 SET x 1로 시작합니다. n1과 n2의 오프셋은 모두 50입니다. ID와 오프셋이 같으면 데이터도 같습니다.',
  'lesson.offsets.step.behind':
    '연결이 끊기고, 앱이 x를 2로 설정합니다. 이 명령은 27바이트이므로 n1의 오프셋은 77이 되고, n2는 50에 머뭅니다.',
  'lesson.offsets.step.asks':
    'n2가 다시 연결하고, 복제 ID와 다음에 필요한 바이트인 51을 PSYNC로 보냅니다. 이 바이트는 n1의 백로그에 있습니다.',
  'lesson.offsets.step.partial':
    'n1은 CONTINUE로 응답하고 빠진 27바이트만 보냅니다. 이것이 부분 재동기화입니다. n2의 오프셋은 77이 됩니다.',
  'lesson.offsets.step.overflow':
    '연결이 다시 끊기고, 앱이 60,000바이트짜리 사진을 저장합니다. n1의 백로그는 오래된 바이트를 버렸고, n2의 오프셋은 여전히 77입니다.',
  'lesson.offsets.question': 'n2는 78번째 바이트를 요청할 것입니다. n1은 무엇을 보낼까요?',
  'lesson.offsets.option.missing': 'n2에 없는 키만.',
  'lesson.offsets.option.backlog': '백로그에 남아 있는 부분.',
  'lesson.offsets.option.snapshot': '전체 데이터의 스냅샷.',
  'lesson.offsets.reveal':
    '스트림에는 빈틈이 있으면 안 되고, 프라이머리는 복제본에 어떤 키가 없는지 모릅니다. 그 바이트가 없으면 처음부터 다시 보낼 수밖에 없습니다.',
  'lesson.offsets.step.refused':
    '78번째 바이트가 백로그에 없으므로 n1은 FULLRESYNC로 응답하고 스냅샷을 보냅니다. 로드가 끝날 때까지 n2의 오프셋은 77입니다.',
  'lesson.offsets.step.full':
    'n2가 데이터를 통째로 교체했습니다. 이것이 전체 동기화입니다. 이제 n2의 오프셋도 60,111입니다. 데이터가 수 GB라면 몇 분이 걸릴 수 있습니다.',
  'lesson.offsets.change': '같은 실행에서 repl-backlog-size를 16kb 대신 기본값인 1mb로 바꿉니다.',
  'lesson.offsets.task':
    '네트워크 장애 없이 전체 동기화를 일으키세요. 복제 ID를 지켜보세요. n2는 첫 동기화 때 받은 스냅샷에 ID와 오프셋을 저장해 두었습니다.',
  'lesson.offsets.conclusion':
    '이제 백로그가 두 번의 단절을 모두 감당합니다. 예상되는 가장 긴 단절 동안 쓰는 양에 맞춰 크기를 정하세요. ID도 맞아야 합니다. 프라이머리는 재시작하거나 승격되면 새 ID를 받습니다. 승격된 뒤에는 이전 ID도 인정하므로 다른 복제본은 이어서 복제할 수 있습니다.',

  'lesson.wait-is-not-consensus.intro':
    '프라이머리 하나와 복제본 둘이 있고, 센티널 없이 운영자가 승격합니다. 클라이언트는 쓰기마다 WAIT 1을 보내고, 복제본 하나가 확인하면 안전하다고 여깁니다. 그림 아래의 줄들은 같은 실행을 시간순으로 보여 줍니다.',
  'lesson.wait-is-not-consensus.step.cut':
    'n1과 n3 사이의 링크가 끊깁니다. n2가 모든 쓰기를 확인해 WAIT 1은 계속 1로 답하므로 아무도 눈치채지 못합니다. n3은 뒤처집니다.',
  'lesson.wait-is-not-consensus.step.power':
    'n1과 n2의 전원이 동시에 나갑니다. 같은 랙이면 충분히 일어나는 일입니다. n3만 남았습니다. 이 8초 동안의 모든 쓰기에 대해 WAIT는 복제본 하나가 가지고 있다고 답했습니다.',
  'lesson.wait-is-not-consensus.question':
    '운영자는 n3을 승격할 것입니다. 링크가 끊긴 뒤 OK로 응답한 쓰기는 얼마나 남아 있을까요?',
  'lesson.wait-is-not-consensus.option.all-there': '전부. WAIT 1은 살아 있는 복제본에 있음을 보장한다.',
  'lesson.wait-is-not-consensus.option.half': '절반쯤. n2와 n3이 번갈아 확인했다.',
  'lesson.wait-is-not-consensus.option.all-gone': '하나도 없다. 확인한 것은 n2인데 프라이머리가 되는 것은 n3이다.',
  'lesson.wait-is-not-consensus.reveal':
    'WAIT는 사본의 수를 셉니다. 누구를 고르지도 않고, 다음 프라이머리를 그 사본에 묶어 두지도 않습니다. 합의 프로토콜이라면 OK로 응답한 쓰기를 모두 가진 노드만 리더가 될 수 있지만, Redis에는 그런 규칙이 없습니다.',
  'lesson.wait-is-not-consensus.step.promoted': 'n3이 8초 전의 데이터로 승격됩니다.',
  'lesson.wait-is-not-consensus.step.follows':
    'n1이 빈 상태로 돌아왔고, 운영자가 곧 n3의 복제본으로 만듭니다. 유실된 쓰기의 사본은 이제 어디에도 없습니다.',
  'lesson.wait-is-not-consensus.change': '같은 실행에서 min-replicas-to-write만 0에서 2로 바꿉니다(max-lag 2초).',
  'lesson.wait-is-not-consensus.task':
    '8초 뒤 n1과 n2의 전원이 나가고 n3이 승격됩니다. WAIT가 확인한 쓰기가 유실되게 만드세요.',
  'lesson.wait-is-not-consensus.conclusion':
    '복제본 둘을 요구하는 프라이머리는 n3이 max-lag만큼 조용해지면 쓰기를 거부합니다. 유실은 훨씬 줄지만, 그래도 유실된 쓰기는 WAIT가 확인해 준 것입니다. 게다가 승격된 n3도 혼자서는 쓰기를 받지 않으므로 중단이 길어집니다. 어느 설정도 합의를 만들어 주지 않습니다.',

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
  'lesson.one-failover.task': '센티널이 n2를 승격하게 만드세요.',
  'lesson.one-failover.conclusion':
    '중단 시간의 대부분은 타임아웃입니다. 짧게 하면 빨리 복구되지만, 짧은 멈춤도 장애로 오인합니다. 이어지는 레슨에서는 이 각 단계에서 무엇이 잘못될 수 있는지 봅니다.',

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
  'lesson.discovery.task': '센티널 셋이 모두 실행 중인 채로 서로를 찾지 못하게 만드세요. n1만 멈추면 될까요?',
  'lesson.discovery.conclusion':
    'Pub/Sub이 없으면 각 센티널은 혼자 남아 쿼럼을 채우지 못합니다. 프라이머리가 다운되기 전까지는 문제가 드러나지 않습니다. SENTINEL MASTER mymain의 num-other-sentinels를 확인하세요.',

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
  'lesson.quorum-and-majority.task':
    '4초 뒤 n1이 강제 종료됩니다. 센티널이 n1의 다운에 합의하지 못하게 하세요. 최소 몇 개를 멈춰야 할까요?',
  'lesson.quorum-and-majority.conclusion':
    '쿼럼이 2면 두 대가 동의하는 즉시 객관적 다운이 되고, 다섯 대의 과반수 표를 얻은 리더가 선출됩니다. 쿼럼은 감지만 합니다. 승인은 알려진 전체 센티널의 과반수가 하며, 쿼럼을 아무리 낮춰도 이 조건은 낮아지지 않습니다.',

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
    '전원이 나간 지 20초 만에 서버 n1이 부팅됩니다. 프라이머리가 돌아와서야 중단이 끝납니다.',
  'lesson.two-sentinels.change': '같은 실행에서 쿼럼만 1에서 2로 바꿉니다.',
  'lesson.two-sentinels.task': '장애 하나로, 센티널이 n1의 다운을 선언하고도 당선되지 못하게 만드세요.',
  'lesson.two-sentinels.conclusion':
    '쿼럼이 2면 객관적 다운 판정조차 나지 않고, 중단 시간은 똑같습니다. 부족했던 것은 세 번째 서버에 놓인 세 번째 센티널입니다. 어떤 쿼럼 값도 그것을 대신하지 못합니다.',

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
    'n1이 후임의 스냅샷을 읽어 들였습니다. C1이 OK를 받았던 쓰기는 유실되었습니다. 원장을 확인해 보세요.',
  'lesson.split-brain.change':
    '같은 실행에서 down-after-milliseconds만 3000에서 30000으로 바꿉니다. 단절보다 더 오래 기다리게 됩니다.',
  'lesson.split-brain.task':
    '네트워크 단절만으로 OK로 응답한 쓰기를 잃어 보세요. 노드 메뉴의 더 보기에서 양쪽을 정할 수 있습니다.',
  'lesson.split-brain.conclusion':
    '아무도 교체되지 않으니 유실도 없습니다. 하지만 반대편에 있는 쪽은 네트워크가 복구될 때까지 아무것도 쓸 수 없습니다. 센티널이 얼마나 기다릴지는 중단과 유실 중 무엇을 줄일지 정하는 일입니다.',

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
  'lesson.min-replicas.task':
    'min-replicas-max-lag는 5초입니다. 그래도 15초 이상의 쓰기가 유실되도록 네트워크를 단절하세요. 노드 메뉴의 더 보기에서 양쪽을 정할 수 있습니다.',
  'lesson.min-replicas.conclusion':
    '2로 두면 n1은 단절 후 약 5초 만에 멈추고 유실은 max-lag만큼으로 제한됩니다. 대가도 있습니다. 새 프라이머리에도 복제본 둘이 필요하므로, 복제본들이 따라올 때까지는 아무도 쓸 수 없습니다. 이 값은 프라이머리와 함께 고립될 수 있는 복제본 수보다 커야 합니다.',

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
  'lesson.unpersisted-primary.task': '조작 한 번으로, 페일오버 없이 데이터 사본 세 개를 모두 지우세요.',
  'lesson.unpersisted-primary.conclusion':
    'AOF가 있으면 n1은 데이터를 가지고 돌아오고 아무것도 유실되지 않습니다. 영속화하지 않는 프라이머리는 자동으로 재시작하면 안 됩니다.',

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
  'lesson.slow-command.task': '장애 없이 페일오버를 일으키세요. n1의 메뉴에서 명령 실행을 고르고 DEBUG SLEEP을 쓰세요.',
  'lesson.slow-command.conclusion':
    '더 오래 기다리면 페일오버는 없지만, 명령이 끝날 때까지 서비스가 중단되어 페일오버보다 오래 걸립니다. 오래 기다리면 오탐은 막을 수 있지만 진짜 장애 때마다 그만큼 늦어집니다.',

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
  'lesson.failover-timeout.task': '방금 리더가 선출되었습니다. 조작 한 번으로 페일오버를 20초 넘게 늦추세요.',
  'lesson.failover-timeout.conclusion':
    '두 번째 시도가 24초가 아니라 6초 만에 이루어집니다. 기본값 180초라면 6분이 걸렸을 것입니다.',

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
  'lesson.which-replica.task': 'n3은 n1과 단절되었고, n1은 6초 뒤 강제 종료됩니다. 센티널이 n3을 승격하게 만드세요.',
  'lesson.which-replica.conclusion':
    '우선순위가 데이터보다 먼저입니다. 더 나은 사본이 둘이나 있는데도 6초 뒤처진 n3이 승격되고, 그 6초 동안의 쓰기는 유실됩니다.',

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
  'lesson.manual-failover.task':
    '장애 없이 쓰기를 잃어 보세요. 센티널의 메뉴에서 명령 실행을 고르세요. 프라이머리의 감시 이름은 mymain입니다.',
  'lesson.manual-failover.conclusion':
    '이 설정이 있으면 복제본을 모두 잃은 프라이머리는 쓰기를 거부합니다. n1은 이를 알아채는 즉시 거부하고 클라이언트는 센티널에 다시 묻습니다. 유실은 10분의 1이 됩니다. 설정 하나로 이 실수의 피해가 크게 줄어듭니다.',

  'lesson.pods.intro':
    '파드 n1, n2, n3로 이루어진 StatefulSet입니다. 파드마다 Redis와 사이드카 센티널이 실행되며 쿼럼은 2입니다. 체크 표시는 쿠버네티스가 그 파드를 준비 상태로 본다는 뜻입니다.',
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
  'lesson.pods.step.rejoins': 'n1이 자기 볼륨과 함께 돌아왔고, 센티널이 n1을 복제본으로 만들었습니다.',
  'lesson.pods.change':
    '같은 실행에서 down-after-milliseconds를 3000 대신 Bitnami Helm 차트의 기본값인 60000으로 바꿉니다.',
  'lesson.pods.task': 'n1이 다운되었습니다. 장애를 하나만 더 일으켜 페일오버를 막으세요.',
  'lesson.pods.conclusion':
    '이 기본값에서는 페일오버가 일어나지 않아 n1이 돌아올 때까지 프라이머리가 없습니다. 어느 값이든 파드 셋은 하나의 장애만 견딥니다. 둘을 견디려면 파드 다섯 개와 쿼럼 3이 필요합니다.',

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
  'lesson.one-restart-at-a-time.task':
    '첫 페일오버가 아직 끝나지 않았습니다. 강제 종료 한 번으로 중단 시간이 30초를 넘게 만드세요.',
  'lesson.one-restart-at-a-time.conclusion':
    '두 번째 재시작 전에 첫 페일오버가 끝났습니다. 다음 서버를 재시작하기 전에, failover_in_progress를 표시하는 센티널이 없을 때까지 기다리세요.',

  ...clusterLessonsKorean,
};
