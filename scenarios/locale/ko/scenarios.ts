/**
 * What scenarios are made of, in Korean: targets, checks, and what is wrong with a file. By the English of
 * `sim/validate`, `sim/fault` and `sim/check`.
 */
export const scenariosKorean: Readonly<Record<string, string>> = {
  // What is wrong with a file.
  '{0}: is there already; give the new scenario another name': '{0}: 이미 있습니다. 새 시나리오에 다른 이름을 쓰세요',
  'new: a scenario lies beside its deployment file; {0} is in another directory than {1}':
    'new: 시나리오는 배포 파일 옆에 있어야 합니다. {0:은} {1:과} 다른 디렉터리에 있습니다',
  '{0} is written, and runs as it is:': '{0:을} 만들었습니다. 그대로 실행할 수 있습니다:',
  'An editor explains its fields and completes names. The terminal has the names too:':
    '편집기가 필드를 설명하고 이름을 자동 완성합니다. 이름은 터미널에서도 볼 수 있습니다:',
  '--{0}: one list at a time': '--{0}: 목록은 한 번에 하나만 볼 수 있습니다',
  "'{0}' needs a target": "'{0}'에는 대상이 필요합니다",
  "'{0}' takes none: {1}": "'{0}'에는 쓸 수 없습니다: {1}",
  'must be {0}, not {1}': '{1:이} 아니라 {0:이어}야 합니다',
  'is missing: it must be {0}': '없습니다. {0:이어}야 합니다',
  'and {0} more problems': '그 밖에 문제 {0}건',
  'must be later than fromMs': 'fromMs보다 나중이어야 합니다',
  'must be before the end of the run, which lasts {0} ms': '실행이 끝나기 전이어야 합니다. 실행은 {0}ms입니다',
  field: '필드',
  'text of one-byte characters': '1바이트 문자로 된 텍스트',
  'a name of letters, digits, dots, dashes and underscores': '영문자, 숫자, 점, 하이픈, 밑줄로 된 이름',
  'host:port': 'host:port',
  'an IPv4 address': 'IPv4 주소',
  'a whole number from {0} to {1} ({2})': '{0}~{1}{2}의 정수',
  'a list of words of one-byte characters': '1바이트 문자로 된 단어 목록',
  'text of up to {0} characters, without control characters': '제어 문자 없는 {0}자 이하의 텍스트',
  '{0} or null': '{0} 또는 null',
  'a list': '목록',
  'an empty list': '빈 목록',
  'an object': '객체',
  'a number': '수',
  'what Faultline has written itself': 'Faultline이 직접 쓴 값',
  'is for sentinels without directives, and there is none': 'directives가 없는 센티널에 쓰는데, 그런 센티널이 없습니다',
  'is {0}, and its machine {1} stands in {2}': '{0:이}라고 되어 있는데, 서버 {1:은} {2}에 있습니다',
  '{0} is taken by another process than {1}': '{0:은} {1} 말고 다른 프로세스가 쓰고 있습니다',
  'other data node': '다른 데이터 노드',
  "'{0}' is given twice, or shares its machine with another node: then 'parts' must say who is what":
    "'{0}'{:이} 두 번 나오거나 다른 노드와 서버를 함께 씁니다. 함께 쓴다면 'parts'로 역할을 정해야 합니다",
  'is for a data node: a sentinel finds its primary by its directives':
    '데이터 노드에 씁니다. 센티널은 directives로 프라이머리를 찾습니다',
  'must have clients and probes where the deployment file was not read':
    '배포 파일을 읽지 않았으면 clients와 probes가 있어야 합니다',
  'is missing, and the deployment does not tell: {0}': '없고, 배포에서도 알 수 없습니다: {0}',

  // Targets.
  in: '있는 곳',
  'whom it means': '뜻하는 대상',
  'every world': '모든 배포',
  'a cluster': '클러스터',
  'the living data node in that role; of several the first by name':
    '그 역할을 하는 살아 있는 데이터 노드. 여럿이면 이름순으로 첫 번째',
  'the first living replica by name': '살아 있는 복제본 중 이름순으로 첫 번째',
  'the N-th living replica by name': '살아 있는 복제본 중 이름순으로 N번째',
  'the living replica with the greatest replication offset': '살아 있는 복제본 중 복제 오프셋이 가장 큰 것',
  'the living replica with the smallest replication offset': '살아 있는 복제본 중 복제 오프셋이 가장 작은 것',
  'whom a client, or a sentinel, holds to be the primary': '클라이언트나 센티널이 프라이머리로 아는 노드',
  'the first living sentinel by name': '살아 있는 센티널 중 이름순으로 첫 번째',
  'the N-th living sentinel by name': '살아 있는 센티널 중 이름순으로 N번째',
  'the living sentinel that was last elected': '마지막으로 선출된 살아 있는 센티널',
  'the first living sentinel that is not the leader': '리더가 아닌 살아 있는 첫 번째 센티널',
  'all living sentinels': '살아 있는 모든 센티널',
  'the largest number that is less than half of all that are deployed, as far as they live':
    '배포된 전체의 절반에 못 미치는 가장 큰 수만큼, 그중 살아 있는 것',
  'all the other sentinels, as far as they live': '나머지 센티널 중 살아 있는 것',
  'the node that owns the slot, if it lives': '슬롯을 가진 노드. 살아 있을 때만',
  "the node that owns the key's slot, if it lives": '키의 슬롯을 가진 노드. 살아 있을 때만',
  'the living replicas of the node that owns the slot, dead or alive':
    '슬롯을 가진 노드의 살아 있는 복제본. 그 노드는 죽었어도 됨',
  'the first of these': '그중 첫 번째',
  'all living primaries that own slots': '슬롯을 가진 살아 있는 모든 프라이머리',
  'the largest number that is less than half of all that own slots, as far as they live':
    '슬롯을 가진 전체의 절반에 못 미치는 가장 큰 수만큼, 그중 살아 있는 것',
  'all the other primaries, as far as they live': '나머지 프라이머리 중 살아 있는 것',
  'the machines of the deployment in that zone': '배포된 서버 중 그 존에 있는 것',
  'all clients and probes': '모든 클라이언트와 프로브',
  'the clients and probes in that zone': '그 존에 있는 클라이언트와 프로브',
  'the largest number that is less than half of all machines of the deployment, on or off':
    '켜졌든 꺼졌든 배포된 전체 서버의 절반에 못 미치는 가장 큰 수만큼',
  'all the other machines of the deployment': '배포된 나머지 서버',
  'the processes of the deployment that do not run': '배포된 프로세스 중 실행 중이 아닌 것',

  // Checks.
  'judged in': '검사하는 실행',
  'what it promises': '보장하는 것',
  'every run': '모든 실행',
  'named alone': '시나리오가 이름을 댈 때만',
  'Clients were served before the first fault; otherwise nothing was tested.':
    '첫 장애 전에 클라이언트가 서비스를 받았습니다. 아니라면 아무것도 시험되지 않은 것입니다.',
  'After the faults somebody takes writes for every key.': '장애가 끝나면 모든 키에 쓸 수 있습니다.',
  'Every acknowledged write that was lost has a cause that this configuration permits.':
    'OK로 응답했지만 유실된 쓰기마다 이 설정에서 허용되는 원인이 있습니다.',
  'What is read in the end is what the surviving writes have left.':
    '마지막에 읽은 값이 살아남은 쓰기의 결과와 같습니다.',
  'In the end all living nodes have the history and the data of their primary.':
    '마지막에 살아 있는 모든 노드의 이력과 데이터가 프라이머리와 같습니다.',
  'Replicas apply exactly what their primary has produced.': '복제본은 프라이머리가 만든 것을 그대로 적용합니다.',
  'Nodes at the same place of the same history have the same data.':
    '같은 이력의 같은 위치에 있는 노드는 데이터가 같습니다.',
  'Readers saw every write that had been acknowledged before they asked.':
    '읽기 전에 OK로 응답한 쓰기는 모두 보였습니다.',
  'A start loads an earlier state of that same node.': '시작할 때 그 노드 자신의 이전 상태를 읽어 들입니다.',
  'With appendfsync always no crash takes an acknowledged write from its disk.':
    'appendfsync always면 어떻게 죽어도 OK로 응답한 쓰기가 디스크에 남습니다.',
  'With appendfsync everysec a power loss takes only the writes of the last seconds.':
    'appendfsync everysec면 전원이 끊겨도 마지막 몇 초의 쓰기만 사라집니다.',
  'WAIT counts only replicas that have had the write.': 'WAIT는 쓰기를 받은 복제본만 셉니다.',
  'With min-replicas-to-write a primary with fewer replicas takes no writes.':
    'min-replicas-to-write보다 복제본이 적은 프라이머리는 쓰기를 받지 않습니다.',
  'A sentinel votes once in each epoch.': '센티널은 에포크마다 한 번만 투표합니다.',
  'At most one sentinel is elected in each epoch.': '에포크마다 센티널이 하나까지만 선출됩니다.',
  'No epoch of a sentinel goes back, restarts included.': '다시 시작해도 센티널의 에포크는 뒤로 가지 않습니다.',
  'A failover begins only with the quorum, and the votes of a majority.':
    '쿼럼과 과반수의 표가 있어야 페일오버를 시작합니다.',
  'A replica with priority 0 is never promoted.': '우선순위가 0인 복제본은 승격되지 않습니다.',
  'Only replicas that a primary has listed are promoted.': '프라이머리의 목록에 있던 복제본만 승격됩니다.',
  'In the end all sentinels name the same primary.': '마지막에 모든 센티널이 같은 프라이머리를 댑니다.',
  'In the end each name has exactly one primary, and all others follow it.':
    '마지막에 이름마다 프라이머리가 정확히 하나 있고 나머지가 그것을 복제합니다.',
  'In one configuration epoch at most one node claims a slot.':
    '한 설정 에포크에서 한 슬롯을 주장하는 노드는 하나까지입니다.',
  'A slot stays with the node that claimed it last.': '슬롯은 마지막에 주장한 노드에 남습니다.',
  'No node goes back to an older owner of a slot.': '어느 노드도 슬롯의 옛 소유자로 되돌아가지 않습니다.',
  'A primary votes once in each epoch.': '프라이머리는 에포크마다 한 번만 투표합니다.',
  'At most one replica is elected in each epoch.': '에포크마다 복제본이 하나까지만 선출됩니다.',
  'A replica is elected only with the votes of a majority of the primaries.':
    '프라이머리 과반수의 표가 있어야 복제본이 선출됩니다.',
  'A primary that reaches no majority stops taking writes.': '과반수와 연결이 끊긴 프라이머리는 쓰기를 멈춥니다.',
  'A replica with data that are too old asks for no votes.': '데이터가 너무 오래된 복제본은 표를 요청하지 않습니다.',
  'Clients find the right node after few redirections.': '클라이언트는 몇 번의 리디렉션으로 맞는 노드를 찾습니다.',
  'In the end all primaries have different configuration epochs.':
    '마지막에 모든 프라이머리의 설정 에포크가 서로 다릅니다.',
  'In the end all nodes have the same map of the slots, and each slot has an owner.':
    '마지막에 모든 노드의 슬롯 지도가 같고, 슬롯마다 소유자가 있습니다.',
  'Slots that moved have lost no key, and left none behind.': '옮긴 슬롯에서 키가 유실되지도, 뒤에 남지도 않았습니다.',
  'A deployment without service in the end could not have any, and it is proven why.':
    '마지막에 서비스가 없다면 있을 수 없었던 것이고, 그 이유가 증명됩니다.',
  'All that clients saw of a key could have happened in one order, one after the other.':
    '클라이언트가 본 한 키의 모든 일이 하나씩 차례로 일어난 것으로 설명됩니다.',
  'A client sees its own writes.': '클라이언트는 자신이 쓴 것을 봅니다.',
  'A client never sees an older value than before.': '클라이언트는 전에 본 것보다 오래된 값을 보지 않습니다.',
  'Writes of a client take effect in their order.': '한 클라이언트의 쓰기는 보낸 순서대로 적용됩니다.',
  'A write comes behind the values that its client had read.': '쓰기는 그 클라이언트가 읽은 값보다 뒤에 옵니다.',
  'No two clients hold a lock at once.': '두 클라이언트가 한 락을 동시에 갖지 않습니다.',
  'No acknowledged element of a queue is lost.': 'OK로 응답한 큐의 원소가 유실되지 않습니다.',
  'No element of a queue is delivered twice.': '큐의 원소가 두 번 전달되지 않습니다.',
  'A counter holds every acknowledged increment once.': '카운터에는 OK로 응답한 증가가 모두 한 번씩 들어 있습니다.',
};
