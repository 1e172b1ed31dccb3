/** Why service did not return, and the known defects of servers, in Korean. */
import type { PhraseCode } from '../../../sim/text/phrase.ts';

export const stallsKorean: Readonly<Record<Extract<PhraseCode, `${'stall.' | 'defect' | 'dead.'}${string}`>, string>> =
  {
    'stall.none': '멈춘 곳 없음',
    'stall.unproven': '{check}: {detail}, 불가피했다는 근거가 없음',
    'stall.excused': '{detail}, 예상된 중단: {why}',
    'stall.nobodyReplaces': '{why}, 센티널이 없어 아무도 교체하지 않음',
    'stall.follows': '{node:이} {primary:을} 따름: {why}',
    'stall.waitsFor': '{node:이} {primary:을} 기다림: {why}',
    'stall.failedSync':
      '{node}의 마지막 디스크 동기화가 실패함: 성공할 때까지 쓰기를 거부하고, 쓰기가 없는 동안에는 동기화도 하지 않음',
    'stall.clockBack': '{node}의 시계가 {at}초에 {seconds}초 뒤로 감: 그전부터 기다리던 일이 아직 끝나지 않음',
    'stall.newerSnapshots': '{node:은} 프라이머리 {primary}의 스냅샷을 읽지 못함(선언된 버전: {version}, {newer})',
    'stall.replicaOf': '{primary}의 복제본',
    'stall.aPrimary': '프라이머리',
    'stall.asConfigured':
      "{node:은} 시작할 때마다 설정대로 {role}임; 역할은 {at}초에 '{entry}'{:으로} 마지막으로 정해졌고, 여기서는 사람만 정함",
    'stall.asLeft':
      "{node:은} 사람이 정해 둔 대로 {role}임; 역할은 {at}초에 '{entry}'{:으로} 마지막으로 정해졌고, 여기서는 사람만 정함",
    'stall.fewPrimaries': '슬롯을 가진 프라이머리 {all,}개 중 {left}개만 남았고 {needed}개가 동의해야 함: {why}',
    'stall.slotsOf': '{node}의 슬롯을 가진 노드가 없음: {why}',
    'stall.noFailover': '{node:은} 선출될 수 없음: cluster-replica-no-failover가 yes임',
    'stall.oldData':
      '{node:은} 시작한 뒤 프라이머리와 동기화한 적이 없어 선출될 수 없음 (cluster-replica-validity-factor)',
    'stall.removedOwner': '운영자가 {node:을} 클러스터에서 제거하는 동안 이 노드가 슬롯을 넘겨받음',
    'stall.unclaimed':
      '슬롯 {slot:을} 자기 것이라고 하는 노드가 없음: {node:이} 넘기라는 명령을 받았을 때 {taker:은} 이미 더 새로운 에포크에 밀려 그 슬롯을 잃은 뒤였음. redis-cli --cluster fix가 필요함',
    'stall.importing':
      '{node:이} 아직 슬롯 {slot:을} 가져오는 중이어서 {owner:이} 새 소유자라는 것을 무시함. redis-cli --cluster fix가 필요함',
    'stall.outdatedWin':
      '{node:이} 이미 지난 에포크 {epoch}의 표로 승격되어 다른 노드들은 여전히 {owner:을} 슬롯 소유자로 봄: {why}',
    'stall.dividedEpoch':
      '{name}의 프라이머리를 {first:은} {firstPrimary:으로}, {second:은} {secondPrimary:으로} 앎, 설정 에포크가 둘 다 {epoch:이라} 헬로 메시지로는 어느 쪽도 바뀌지 않음',
    'stall.pointed': '{at}초에 DNS를 바꾼 뒤로 클라이언트가 복제본인 {node}에 연결함',
    'stall.withoutSlots': '{node:은} 슬롯이 없어 교체되지 않는 {primary:을} 복제함: {why}',
    'stall.resetAsLeader':
      'SENTINEL RESET으로 {node:이} 이끌던 페일오버가 중단되어, 새 에포크에 이전 프라이머리 주소({primary})가 남음',
    'stall.misled': '이름 {node:이} 한동안 {other:을} 가리켰고, 센티널은 응답하는 주소를 계속 사용함',
    'stall.slowSave': '계획 단계가 {node}의 rdb-key-save-delay 값을 {micros}(으)로 남겨 스냅샷이 느려짐',
    'stall.forcedSlot':
      '계획 단계가 마이그레이션 없이 CLUSTER SETSLOT으로 슬롯 {slot}의 소유자를 지정했고, 이런 슬롯에는 노드들이 합의하지 못할 수 있음',
    'stall.leftMigrating': '{at}초에 시작한 슬롯 이동이 실패해 슬롯이 열린 채로 남음',
    'stall.failedSave':
      '디스크 장애로 {node}에서 저장이 실패해, 저장이 성공할 때까지 쓰기를 거부함(stop-writes-on-bgsave-error)',
    'stall.isReplica': '센티널은 {node:을} 프라이머리로 알지만 실제로는 복제본임',
    'stall.fewSentinels': '센티널 {all,}개 중 {left}개만 투표할 수 있고 {needed}개가 필요함: {why}',
    'stall.tilt': '{node:이} TILT 상태임',
    'stall.noReplica': '복제본이 없음',
    'stall.noneEligible': '승격할 수 있는 복제본이 없음: {why}',
    'stall.outOfMemory': '{node}의 데이터가 maxmemory보다 크고 제거할 수 있는 키도 없어 쓰기를 거부함',
    'stall.notDemoted':
      '{node}의 메모리가 가득 참: Redis 7.4와 Valkey 8 이전에는 센티널이 MULTI로 보내는 강등 명령을 거부함',
    'stall.triedBefore':
      '센티널이 {at}초에 페일오버를 시도했으므로 {seconds}초(failover-timeout의 두 배) 동안은 새로 시작하지 않음',
    'stall.full': '{node}의 메모리가 가득 참: Redis 7.4와 Valkey 8 이전에는 센티널이 MULTI로 보내는 승격 명령을 거부함',
    'stall.priorityZero': '{node}의 replica-priority가 0임',
    'stall.staleReplica': '{node}의 연결은 센티널이 프라이머리를 잃기 훨씬 전인 {at}초에 끊김: 데이터가 너무 오래됨',
    'stall.unknownAddress': '복제본 목록에 {node}({address}) 항목이 있는 센티널이 없음',
    'stall.leftAlone': '{node:은} {primary}의 복제본이고, 센티널은 failover-timeout({seconds}초) 동안 그대로 둠',
    'stall.minReplicas': '{node:은} 복제본이 {needed}개보다 적으면 쓰기를 받지 않음: {why}',
    'stall.nobodyThere': '센티널이 {name}의 프라이머리로 아는 {place}에 아무도 없음',
    defect: '알려진 결함({issue}): {what}',
    'defect.relativeExpiry': 'TTL이 기간으로 복제되어, 늦게 받은 복제본에서는 키가 더 늦게 만료됨',
    'defect.renameNotSynced': '저장한 뒤 디렉터리를 동기화하지 않아, 정전 시 이전 파일로 돌아갈 수 있음',
    'defect.openTransaction': '트랜잭션 도중에 잘린 AOF가 그대로 남아, 다음 시작에서 이후의 쓰기가 모두 버려짐',
    'defect.lostSlotKept': '프라이머리는 잃은 슬롯의 키를 지우지만 복제본과 AOF에는 남음',
    'defect.entriesRead': 'XREADGROUP이 그룹의 entries-read 카운터를 복제하지 않음',
    'defect.migrationForgotten': '복제본이 슬롯 마이그레이션을 알지 못해 페일오버가 나면 중단됨',
    'defect.votesReused': '다시 복제본이 된 노드가 지난 선거의 표를 그대로 가지고 있음',
    'defect.oldAddress': '프라이머리의 새 주소를 다른 노드에게서 들은 복제본이 계속 이전 주소로 연결함',
    'defect.missedEpoch': '프라이머리의 마지막 에포크를 놓친 복제본은 어떤 표도 받지 못함',
    defectUnreported: '업스트림 보고 없음',
    'defect.dividedEpoch': '더 새로운 페일오버 소식을 들은 리더가 그 에포크로 자기 페일오버를 마칠 수 있음',
    'defect.failoverNeverEnds': '승격한 복제본이 다운되어 있는 동안 센티널이 페일오버를 끝내지 않음',
    'stall.failingOver': '{node:이} 그 노드를 승격한 페일오버를 아직 진행 중',
    'stall.denied': '{node:이} 에포크가 오래되어 표를 받지 못함',
    'stall.tooOld':
      '{node:이} 선거에서 이기기 전에 데이터가 너무 오래되어 선출될 수 없음(cluster-replica-validity-factor)',
    'stall.oldAddress': '{node:이} 프라이머리가 더는 없는 {place}에 계속 연결함',
    'stall.leaderForgot': '{sentinel:이} 선거에서 이겼지만 SENTINEL RESET으로 복제본을 모두 잊어 승격할 대상이 없었음',
    'stall.forgotten': 'SENTINEL RESET 이후로 {sentinel:이} {node:을} 알지 못함',
    'dead.byHand': '{node:은} 사람이 멈춘 뒤 아무도 다시 시작하지 않음',
    'dead.noRestart': "{node:이} 다운되었고 재시작 정책이 'no'임",
    'dead.withMachine': "{node:이} 서버와 함께 꺼졌고 재시작 정책이 'on-failure'임",
    'dead.endedWell': "{node:이} 상태 0으로 종료됐고 재시작 정책이 'on-failure'임",
    'dead.usedUp': '{node:이} 다시 종료됐고 재시작 정책의 한도 {count,}번을 다 씀',
    'dead.endsItself': '{node:이} 시작될 때마다 상태 {status:으로} 스스로 종료됨: {why}',
    'dead.newerSnapshot': '스냅샷을 더 새로운 서버가 만들어 {version:은} 읽을 수 없음',
    'dead.truncated': 'aof-load-truncated가 no인데 append-only 파일이 명령 중간에서 끝남',
    'dead.rotted': '파일의 비트 하나가 뒤집혔음',
    'dead.tore': '정전으로 파일이 온전히 쓰이지 않았음',
    'dead.lied': '디스크가 동기화를 거짓으로 알렸음',
    'dead.failedSync': '디스크 동기화가 실패했음',
  };
