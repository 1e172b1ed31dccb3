/** The Korean narration of the lessons on standalone servers and replication. */
import type { replicationEnglish } from './replicationEnglish.ts';

export const replicationKorean: Readonly<Record<keyof typeof replicationEnglish, string>> = {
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
  'lesson.one-write.a': 'n1이 돌아왔지만 비어 있습니다.',
  'lesson.one-write.b': 'n1이 x = 5를 가지고 돌아왔습니다.',
  'lesson.one-write.conclusion':
    'AOF가 있으면 x = 5는 재시작 후에도 남습니다. 원통은 디스크에 있다는 표시입니다. 다음 레슨에서는 Redis가 쓰는 또 다른 파일과 AOF를 비교합니다.',
  'lesson.one-write.task': 'n1이 쓰기에 OK로 응답했습니다. 그 쓰기를 잃게 만드세요.',
  'lesson.one-write.hint': '이 쓰기는 프로세스의 메모리에만 있습니다. 어떤 조작이 프로세스를 끝낼까요?',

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
  'lesson.rdb-and-aof.a': 'n1이 x = 2를 가지고 돌아왔습니다.',
  'lesson.rdb-and-aof.b': 'n1이 x = 1을 가지고 돌아왔습니다.',
  'lesson.rdb-and-aof.conclusion':
    '스냅샷은 더 작고 빨리 로드되지만 x = 2가 유실됩니다. AOF는 크래시에도 온전히 남습니다. 다만 기본값인 appendfsync everysec에서는 정전 때 마지막 1~2초를 잃을 수 있습니다. Redis는 메모리의 내용으로 AOF를 다시 써서 크기를 줄입니다.',
  'lesson.rdb-and-aof.task':
    'n1은 곧 재시작됩니다. 아무것도 잃지 않고 1,000바이트 미만만 로드하게 만드세요. n1의 메뉴에서 명령을 실행할 수 있습니다. BGSAVE와 BGREWRITEAOF 중 무엇이 필요할까요?',
  'lesson.rdb-and-aof.hint': 'n1은 AOF만 로드하므로 새 스냅샷은 소용이 없습니다. AOF 자체를 줄이세요.',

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
  'lesson.one-replica.a': 'n1에는 x = 5, n2에는 아직 x = 2가 있습니다.',
  'lesson.one-replica.b': 'n1에는 x = 3이 있고, 앱은 NOREPLICAS를 받습니다.',
  'lesson.one-replica.conclusion':
    '서버 하나에만 있는 쓰기는 줄지만, 대신 클라이언트가 오류를 받습니다. 그리고 n1이 다운되어도 n2는 복제본으로 남습니다. 누군가 승격해 주어야 합니다. 3장의 주제입니다.',
  'lesson.one-replica.task': '서버를 멈추지 않고 n2가 쓰기 세 건 이상 뒤처지게 만드세요.',
  'lesson.one-replica.hint': '앱은 계속 n1에 닿아야 하고, 쓰기는 n2에 닿지 않아야 합니다.',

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
  'lesson.offsets.a': 'n2의 오프셋은 77입니다. 백로그가 오래된 바이트를 버렸으므로 전체 동기화가 이어집니다.',
  'lesson.offsets.b': 'n2의 오프셋은 77입니다. 백로그에 78번 바이트가 남아 있어 부분 재동기화로 충분합니다.',
  'lesson.offsets.conclusion':
    '이제 백로그가 두 번의 단절을 모두 감당합니다. 예상되는 가장 긴 단절 동안 쓰는 양에 맞춰 크기를 정하세요. ID도 맞아야 합니다. 프라이머리는 재시작하거나 승격되면 새 ID를 받습니다. 승격된 뒤에는 이전 ID도 인정하므로 다른 복제본은 이어서 복제할 수 있습니다.',
  'lesson.offsets.task':
    '네트워크 장애 없이 전체 동기화를 일으키세요. 복제 ID를 지켜보세요. n2는 첫 동기화 때 받은 스냅샷에 ID와 오프셋을 저장해 두었습니다.',
  'lesson.offsets.hint': '재시작한 복제본은 ID를 기억해서 이어 받습니다. 재시작하면 ID가 바뀌는 서버는 어느 쪽일까요?',

  'lesson.replica-reads.intro':
    'n2는 프라이머리 n1을 복제하고, n3는 n2를 복제합니다. 이런 체인에서는 프라이머리가 각 쓰기를 한 번만 보내므로 부담이 줄어듭니다. 센티널은 없습니다.',
  'lesson.replica-reads.step.chain':
    '앱이 n1에 x = 1을 씁니다. 이 쓰기는 n2를 거쳐 가고, 이제 n3에도 x = 1이 있습니다.',
  'lesson.replica-reads.step.read':
    '앱이 n3에 GET x를 보내 1을 읽습니다. 어느 복제본이든 읽기를 처리할 수 있어서 프라이머리의 부하를 덜어 줍니다.',
  'lesson.replica-reads.step.readonly':
    '앱이 n3에 쓰기도 시도하지만, n3는 READONLY로 응답합니다. 쓰기는 프라이머리에 보내야 합니다.',
  'lesson.replica-reads.step.behind':
    'n1과 n2 사이의 링크가 끊기고, 앱이 다시 씁니다. n1에는 x = 2가 있고, OK로 응답했습니다.',
  'lesson.replica-reads.question': 'n2는 링크가 끊긴 것을 알고 있습니다. 앱이 n2에 GET x를 보내면 무엇을 받을까요?',
  'lesson.replica-reads.option.new': '값 2: n2가 먼저 프라이머리에 물어본다.',
  'lesson.replica-reads.option.old': '값 1: n2가 가진 값을 준다.',
  'lesson.replica-reads.option.error': '오류: n2의 데이터가 오래되었기 때문이다.',
  'lesson.replica-reads.reveal':
    '복제본은 자기 메모리에 있는 값으로 응답하며, 기본 설정에서는 링크가 끊긴 동안에도 그렇습니다. 자기가 쓴 값을 반드시 읽어야 하는 클라이언트는 프라이머리에서 읽어야 합니다.',
  'lesson.replica-reads.step.stale':
    '앱은 2를 썼는데도 1을 읽습니다. 응답만으로는 오래된 값인지 알 수 없습니다. 체인의 뒤쪽도 뒤처져서, n3에도 x = 1이 있습니다.',
  'lesson.replica-reads.step.kill':
    '링크가 복구되어 n2에 x = 2가 도착했습니다. 그 뒤 n1이 강제 종료되고 5초가 지났지만, 아직 프라이머리는 없습니다. 복제본은 스스로 승격하지 않습니다.',
  'lesson.replica-reads.step.promoted':
    '운영자가 REPLICAOF NO ONE으로 n2를 승격합니다. 승격된 복제본에 없는 쓰기는 유실되므로, INFO replication의 오프셋이 가장 큰 복제본을 고르세요.',
  'lesson.replica-reads.step.follows':
    '이제 앱은 n2에 쓰고, n3에도 x = 3이 있습니다. 체인은 바꿀 필요가 없었습니다. n1을 직접 복제하던 복제본에는 새 주소로 REPLICAOF를 보내야 하고, n1도 클라이언트를 다시 받기 전에 그렇게 해야 합니다.',
  'lesson.replica-reads.change': 'replica-serve-stale-data no로 같은 실행을 반복합니다.',
  'lesson.replica-reads.a': 'n1에는 x = 2가 있지만, 앱은 방금 n2에서 1을 읽었습니다.',
  'lesson.replica-reads.b': 'n1에는 x = 2가 있고, 앱은 n2에서 MASTERDOWN을 받습니다.',
  'lesson.replica-reads.conclusion':
    '이제 링크가 끊긴 복제본은 읽기를 거부합니다. 그래도 여기의 n3처럼 링크가 살아 있는 복제본은 여전히 뒤처질 수 있습니다.',
  'lesson.replica-reads.task': 'n1은 다운되었고, 4초 뒤에 앱이 n2에 쓰기를 보냅니다. 그 쓰기가 성공하게 하세요.',
  'lesson.replica-reads.hint':
    'n2가 더는 복제본이 아니어야 합니다. n2의 메뉴에서 ‘명령 실행…’을 골라, 아무도 복제하지 말라고 하세요.',

  'lesson.wait-is-not-consensus.intro':
    '프라이머리 하나와 복제본 둘이 있고, 센티널 없이 운영자가 승격합니다. 클라이언트는 쓰기마다 WAIT 1을 보내고, 복제본 하나가 확인하면 안전하다고 여깁니다.',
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
  'lesson.wait-is-not-consensus.a': 'n3가 단절되었습니다. 나중에 유실될 쓰기를 계속 받습니다.',
  'lesson.wait-is-not-consensus.b': 'n3가 단절되어 클라이언트는 오류를 받습니다.',
  'lesson.wait-is-not-consensus.conclusion':
    '복제본 둘을 요구하는 프라이머리는 n3이 max-lag만큼 조용해지면 쓰기를 거부합니다. 유실은 훨씬 줄지만, 그래도 유실된 쓰기는 WAIT가 확인해 준 것입니다. 게다가 승격된 n3도 혼자서는 쓰기를 받지 않으므로 중단이 길어집니다. 어느 설정도 합의를 만들어 주지 않습니다.',
  'lesson.wait-is-not-consensus.task':
    '8초 뒤 n1과 n2의 전원이 나가고 n3이 승격됩니다. WAIT가 확인한 쓰기가 유실되게 만드세요.',
  'lesson.wait-is-not-consensus.hint': 'WAIT 1에는 복제본 하나면 됩니다. 승격될 복제본에만 쓰기가 가지 않게 하세요.',
};
