/**
 * Korean translations of each built-in scenario's `teaches` text, keyed by scenario name. See
 * `scenarios/node/io/language.ts`.
 */
export const teachesKorean: Readonly<Record<string, string>> = {
  'sentinel/helm-all-pods-down':
    '모든 파드의 전원이 한꺼번에 끊겨 물어볼 센티널이 없습니다. 각 파드는 자기 센티널의 설정 파일에서 프라이머리를 찾아 몇 초 안에 다시 동작합니다.',
  'sentinel/certificate-expires':
    '인증서가 만료돼도 이미 연결된 것은 끊기지 않습니다. 중단은 다음 재시작에서 시작되고, 페일오버로도 끝나지 않습니다.',
  'upgrade/replicas-first':
    '되는 순서는 하나입니다. 복제본을 모두 올리고, 그중 하나로 페일오버한 뒤, 옛 프라이머리를 마지막에 올립니다. 페일오버 자체의 유실은 그대로입니다.',
  'upgrade/failover-too-early':
    '처음 올린 노드로 너무 일찍 페일오버했습니다. 돌아온 옛 프라이머리는 읽지 못할 스냅샷을 받으려고 제 데이터를 비우고, 끝없이 다시 요청합니다.',
  'sentinel/coordinated-failover':
    'Valkey 9의 SENTINEL FAILOVER … COORDINATED: 프라이머리가 모든 데이터를 가진 복제본에 스스로 역할을 넘기므로 쓰기를 하나도 잃지 않습니다.',
  'upgrade/mixed-sentinels':
    'Redis 7.0, 8.2와 Valkey 9의 센티널은 서로에게 투표합니다. 어떤 순서로 업그레이드해도 되고, 그 사이의 페일오버도 다르지 않습니다.',
  'upgrade/slots-to-an-older-node':
    '슬롯은 옛 버전의 노드에서 새 버전의 노드로는 옮겨지지만 거꾸로는 안 됩니다. 옛 노드가 새 노드의 키를 거부해, 슬롯이 이동 도중 열린 채로 남습니다.',
  'upgrade/back-again':
    '파일을 둔 채로는 되돌릴 수 없습니다. 옛 버전은 새 버전이 저장한 스냅샷을 읽지 못하고 종료합니다.',
  'replication/primary-power-loss':
    '복제는 비동기입니다. 다운된 프라이머리가 아직 보내지 못한 쓰기는 유실되고, 승격은 사람이 직접 해야 합니다.',
  'replication/primary-isolated':
    '고립된 프라이머리는 계속 쓰기를 받습니다. 승격된 노드의 복제본이 되는 순간 그 쓰기는 버려집니다.',
  'replication/min-replicas':
    'min-replicas-to-write 1이면 고립된 프라이머리가 스스로 쓰기를 멈춥니다. 유실은 min-replicas-max-lag에 1~2초를 더한 만큼입니다.',
  'replication/wait-and-still-lost':
    'WAIT 1은 복제본 하나가 쓰기를 받았다는 뜻일 뿐, 승격될 복제본이 받았다는 뜻이 아닙니다. 그래서 유실될 수 있습니다.',
  'replication/primary-killed':
    '디스크에 저장하지 않는 프라이머리가 승격보다 먼저 재시작하면 복제본까지 비웁니다. 모든 데이터가 유실됩니다.',
  'replication/primary-paused':
    '프라이머리가 잠시 멈추면 유실이 아니라 중단입니다. 커널에서 기다리던 요청은 나중에 실행됩니다.',
  'replication/manual-failover':
    'FAILOVER는 쓰기를 하나도 잃지 않고 역할을 넘깁니다. 쓰기를 멈춘 채 복제본이 따라잡기를 기다립니다.',
  'replication/link-cut':
    '복제본은 repl-timeout보다 오래 끊겨도 같은 스트림을 이어받습니다. 복제 ID가 같으므로 오프셋 뒤의 빠진 바이트만 전송됩니다.',
  'replication/promotion-keeps-partial-sync':
    '승격하면 복제 ID가 바뀌고 이전 ID는 두 번째 ID로 남습니다. 그래서 다른 복제본은 스냅샷 없이 이어받습니다.',
  'replication/chained-subtree':
    '승격된 복제본에 딸린 복제본들은 새 이력으로 함께 넘어갑니다. 하위 트리 전체가 데이터와 위치를 유지합니다.',
  'replication/slow-replica-dropped':
    '출력 버퍼를 제때 비우지 못하는 느린 복제본은 연결이 끊깁니다. 백로그보다 많이 놓쳤으므로 스냅샷부터 다시 받습니다.',
  'replication/slow-replica-resumes':
    '똑같이 느린 복제본이지만 백로그가 놓친 양보다 큽니다. 역시 끊기지만 멈춘 곳에서 이어받습니다.',
  'replication/stale-replica-reads':
    '느린 링크 뒤의 복제본은 아무 경고 없이 오래된 데이터를 돌려줍니다. 링크가 느린 만큼 읽는 데이터도 오래됐습니다.',
  'replication/replica-power-loss':
    '복제본을 잃어도 데이터는 유실되지 않습니다. 프라이머리는 계속 동작하고, 돌아온 복제본은 데이터를 다시 받습니다.',
  'replication/one-node-is-linearizable':
    '노드가 하나뿐이면 클라이언트가 무엇을 요청하든 선형화 가능합니다. 타임아웃이 나면 결과를 모를 뿐, 틀린 결과가 나오지는 않습니다.',
  'replication/not-linearizable-reads':
    '복제본에서 읽으면 유실이 없어도 클라이언트들이 본 결과를 설명할 순서가 없습니다. 서버가 둘이면 시간이 거꾸로 흐르기도 합니다.',
  'persistence/power-loss-snapshots':
    '저장 지점(save)만 쓰면 마지막 스냅샷 이후를 모두 잃습니다. 몇 초가 아니라 몇 분 동안의 쓰기입니다.',
  'persistence/power-loss-everysec':
    'appendfsync everysec는 이미 OK로 응답한 쓰기라도 마지막 1~2초분을 잃을 수 있습니다.',
  'persistence/power-loss-always':
    'appendfsync always는 OK로 응답한 쓰기를 하나도 잃지 않습니다. 응답할 때마다 디스크를 기다립니다.',
  'persistence/unpersisted-restart':
    '디스크에 저장하지 않는 프라이머리가 스스로 재시작하면 빈 채로 돌아와 복제본까지 비웁니다.',
  'persistence/persisted-restart':
    'append-only 파일이 있으면 프라이머리는 데이터를 갖고 돌아옵니다. 파일에 쓴 내용은 프로세스가 강제 종료되어도 남습니다.',
  'persistence/full-disk-primary':
    '디스크가 가득 찬 프라이머리는 모든 쓰기와 PING에 MISCONF로 응답합니다. 다운된 노드도 유실도 없는 중단입니다.',
  'persistence/full-disk-replica':
    '디스크가 가득 찬 복제본은 저장하지 못할 쓰기를 적용하는 대신 스스로 종료합니다. 서비스에는 영향이 없습니다.',
  'persistence/slow-disk-primary':
    'fsync가 느리면 everysec는 쓰기를 2초까지 미루다가 막힙니다. 노드 전체가 디스크를 기다리며 멈춥니다.',
  'sentinel/primary-killed':
    '다운된 프라이머리는 센티널 과반수의 결정으로 몇 초 안에 교체됩니다. 돌아오면 복제본이 됩니다.',
  'sentinel/primary-power-loss':
    '센티널은 페일오버를 자동으로 해 줄 뿐, 유실까지 막아 주지는 않습니다. 다운된 프라이머리가 아직 보내지 못한 쓰기는 유실됩니다.',
  'sentinel/primary-paused':
    'down-after보다 오래 걸리는 명령 하나로 프라이머리가 역할을 잃습니다. 깨어났을 때는 아직 프라이머리지만 곧 강등됩니다.',
  'sentinel/primary-isolated':
    '네트워크가 단절되면 고립된 이전 프라이머리도 새 프라이머리와 동시에 쓰기를 받습니다. 그 쓰기는 모두 버려집니다.',
  'sentinel/minority-primary':
    '서버 두 대뿐인 소수 쪽의 프라이머리는 단절이 이어지는 내내 쓰기를 받습니다. 그 쓰기는 모두 유실됩니다.',
  'sentinel/minority-primary-min-replicas':
    'min-replicas-to-write 2이면 그 프라이머리는 max-lag 뒤에 쓰기를 멈춥니다. 1이면 같은 쪽에 있는 복제본 하나로 충분해서 멈추지 않습니다.',
  'sentinel/beside-each-redis':
    '서버 세 대의 Redis 옆에 센티널을 하나씩 두면 한 대를 잃어도 됩니다. 셋 중 둘은 과반수입니다.',
  'sentinel/two-sentinels':
    '센티널이 둘이면 하나만 남았을 때 쿼럼이 1이어도 리더를 뽑을 수 없습니다. 다른 하나가 돌아올 때까지 아무 일도 일어나지 않습니다.',
  'sentinel/quorum-against-majority':
    '쿼럼이 2인 센티널 다섯 중 셋이 다운되었습니다. 프라이머리가 다운된 것은 감지하지만, 교체를 승인할 과반수가 없습니다.',
  'sentinel/crash-of-the-leader':
    '선출된 리더가 다운되면 다른 센티널이 페일오버를 마치지만, failover-timeout의 두 배가 지난 뒤입니다.',
  'sentinel/replica-priorities':
    'replica-priority 값이 가장 작은 복제본이 승격되고, 0인 복제본은 절대 승격되지 않습니다. 0만 남으면 프라이머리 없이 그대로 둡니다.',
  'sentinel/stale-replica-refused':
    'down-after의 10배보다 오래 끊긴 복제본은 승격되지 않습니다. 큰 유실 대신 중단을 택합니다.',
  'sentinel/manual-failover-under-load':
    '모든 것이 정상이어도 SENTINEL FAILOVER는 쓰기를 잃습니다. 이전 프라이머리가 강등될 때까지 쓰기를 받기 때문입니다.',
  'sentinel/stubborn-client':
    '처음 받은 주소만 계속 쓰는 클라이언트는 이전 프라이머리에 쓴 데이터를 잃고, 그 뒤로는 아무 데도 쓰지 못합니다.',
  'sentinel/unpersisted-primary-reborn':
    '디스크에 저장하지 않는 프라이머리가 down-after 안에 재시작하면 복제본까지 비웁니다. 어떤 센티널도 장애를 감지하지 못합니다.',
  'sentinel/flapping-primary':
    '4초마다 2.5초씩 사라지는 프라이머리는 3초 동안 다운된 적이 없습니다. 그래서 페일오버 없이 중단만 이어집니다.',
  'sentinel/primary-disk-full':
    '디스크가 가득 찬 프라이머리는 PING에 MISCONF로 응답합니다. 센티널은 이를 다운으로 보고 복제본을 승격합니다.',
  'sentinel/haproxy-failover':
    'HAProxy는 역할을 검사해 페일오버를 따라갑니다. 검사 때문에 중단이 최대 몇 초 길어지고, HAProxy 자신이 다운되어 있는 동안에는 아무 요청도 처리되지 않습니다.',
  'sentinel/haproxy-two-primaries':
    '재시작한 옛 프라이머리는 센티널이 강등할 때까지 프라이머리라고 응답합니다. HAProxy는 새 연결을 두 프라이머리 모두에 보내고, 옛 프라이머리에 쓴 것은 유실됩니다.',
  'sentinel/clock-jump':
    '시계가 건너뛰면 센티널은 30초 동안 TILT 상태가 됩니다. 그사이 프라이머리가 다운되면 페일오버도 그만큼 늦어집니다.',
  'sentinel/lock-held-twice':
    'SET NX PX로 건 잠금은 프라이머리가 복제하기 전에 다운되면 함께 사라집니다. 두 클라이언트가 동시에 잠금을 갖게 됩니다.',
  'sentinel/queue-loses-jobs':
    '페일오버가 일어나면 방금 넣은 작업은 유실되고 방금 꺼낸 작업은 되살아납니다. 작업이 사라지기도, 두 번 실행되기도 합니다.',
  'sentinel/counter-goes-back':
    '페일오버가 일어나면 카운터 값이 되돌아갑니다. 더 큰 값을 응답받았던 바로 그 클라이언트가 이를 보게 됩니다.',
  'sentinel/register-not-linearizable':
    '네트워크가 단절되면 두 프라이머리가 같은 레지스터를 처리합니다. 클라이언트마다 자기 쓰기는 보이지만, 둘을 함께 설명할 순서는 없습니다.',
  'sentinel/helm-three-pods':
    '센티널을 하나씩 둔 파드 셋은 하나를 잃어도 됩니다. 다만 차트의 down-after가 60초라서 1분 동안 쓰지 못합니다.',
  'sentinel/helm-rolling-update':
    '롤링 업데이트는 파드가 끝나기 전에 프라이머리를 넘깁니다. 2초 동안 쓰지 못할 뿐, 잃는 것은 없습니다.',
  'sentinel/helm-primary-hangs':
    '멈춘 프라이머리는 센티널이 포기할 무렵인 1분쯤 뒤에 활성 프로브가 다시 시작합니다. 둘이 겹치면 쓰기를 잃습니다.',
  'operator/promotes-empty-pod':
    '센티널에 쿼럼이 없는 동안 spotahome의 오퍼레이터는 방금 빈 채로 재시작한 가장 오래된 파드를 승격합니다. 두 복제본은 데이터를 모두 버립니다.',
  'operator/reset-before-failure':
    '센티널 하나가 재시작하자 OT-CONTAINER-KIT의 오퍼레이터가 셋을 모두 재설정합니다. 센티널이 복제본을 다시 찾기 전에 프라이머리가 다운되어 페일오버가 일어나지 않습니다.',
  'managed/closes':
    '관리형 서비스의 이전 프라이머리가 연결을 닫습니다. 클라이언트는 엔드포인트가 옮겨진 뒤 처음 재연결할 때 복구됩니다.',
  'managed/silent':
    '관리형 서비스의 이전 프라이머리가 응답을 멈춥니다. 타임아웃이 없는 클라이언트는 엔드포인트가 옮겨진 뒤에도 계속 기다립니다.',
  'managed/readonly':
    '관리형 서비스의 이전 프라이머리가 복제본이 되고 연결을 유지합니다. 클라이언트는 재연결할 때까지 READONLY를 받습니다.',
  'managed/empty':
    '관리형 서비스의 모든 노드에 장애가 나고 프라이머리가 빈 채로 돌아옵니다. 클라이언트는 재연결하지만 데이터는 사라졌습니다.',
  'sentinel/helm-five-pods': '쿼럼이 3인 파드 다섯은 프라이머리를 포함해 둘을 한꺼번에 잃어도 됩니다.',
  'cluster/primary-killed':
    '프라이머리가 다운되면 다른 프라이머리 둘이 노드 타임아웃 동안 응답을 받지 못하고 그 복제본을 선출할 때까지, 그 슬롯은 응답하지 않습니다.',
  'cluster/interrupted-slot-move':
    '슬롯 이동 중에 원본 노드가 다운됩니다. Redis에서는 복제본이 이동을 몰라 이미 옮긴 키를 잃고, Valkey에서는 복제본이 그 키로 리디렉션합니다.',
  'cluster/second-failover':
    '승격된 복제본이 선출 직후 다운됩니다. Redis에서는 남은 복제본이 첫 선거 뒤 노드 타임아웃의 네 배를 기다리지만 Valkey에서는 기다리지 않습니다.',
  'cluster/three-primaries-at-once':
    '프라이머리 일곱 중 셋이 다운됩니다. Redis에서는 표가 갈려 노드 타임아웃의 네 배를 기다릴 수 있고, Valkey 8.1부터는 차례로 선거합니다.',
  'cluster/repeated-manual-failover':
    'CLUSTER FAILOVER를 9초 간격으로 세 번 실행합니다. Redis에서는 세 번째가 첫 선거를 재사용해 시간 초과되고, Valkey 8.1부터는 모두 성공합니다.',
  'cluster/two-primaries-at-once':
    '프라이머리 셋 중 둘이 한꺼번에 다운되면 복제본이 있어도 모든 슬롯이 멈춥니다. 선출하려면 프라이머리의 과반수가 살아 있어야 합니다.',
  'cluster/two-primaries-one-after-the-other':
    '프라이머리 셋 중 둘이 다운되어도, 첫 번째가 교체된 뒤에 두 번째가 다운되면 괜찮습니다. 새로 선출된 노드도 투표하기 때문입니다.',
  'cluster/all-primaries-in-one-zone':
    '복제본끼리는 서로를 선출할 수 없습니다. 모든 프라이머리가 한 존에 있으면 그 존의 정전으로 클러스터가 멈추고 1초쯤의 쓰기를 잃습니다.',
  'cluster/takeover-by-hand':
    'CLUSTER FAILOVER TAKEOVER에는 투표가 필요 없습니다. 프라이머리 과반수를 잃었을 때 복구하는 방법이며 유실도 없습니다.',
  'cluster/minority-partition':
    '과반수와 단절된 프라이머리는 노드 타임아웃 뒤에 쓰기를 멈춥니다. 그때까지 받은 쓰기는 유실됩니다.',
  'cluster/loading-primary-replaced':
    '프라이머리가 빨리 재시작해도 데이터를 읽어 들이는 시간이 cluster-node-timeout보다 길면 교체됩니다.',
  'cluster/moves-missed':
    '슬롯이 옮겨진 것을 놓친 노드도 나중에 새 소유자를 알게 되고, 그 소유자가 다운되면 그 복제본에 투표합니다.',
  'cluster/moved-replica-elected':
    '방금 다른 프라이머리로 옮긴 복제본은 그 데이터를 하나도 받지 못한 채 새 프라이머리로 선출될 수 있습니다.',
  'cluster/one-way-partition':
    '두 프라이머리가 서로 응답을 못 받는 것만으로는 장애로 판정되지 않습니다. 가십으로 다른 노드에 알려지고 과반수가 동의해야 합니다.',
  'cluster/partial-coverage':
    '전체 커버리지를 요구하지 않으면 다운된 프라이머리는 자기 슬롯만 멈춥니다. 나머지 슬롯은 계속 응답합니다.',
  'cluster/replica-migration':
    '복제본을 모두 잃은 프라이머리는 복제본이 둘인 프라이머리에게서 하나를 넘겨받습니다. 그래서 나중에 다운되어도 견딥니다.',
  'cluster/stale-replica-refused':
    '노드 타임아웃의 10배 동안 프라이머리와 연결되지 않은 복제본은 선출되지 않습니다. 큰 유실 대신 중단을 택합니다.',
  'cluster/manual-failover':
    'CLUSTER FAILOVER는 유실 없이 1초 안에 끝납니다. 복제본이 모두 따라잡을 때까지 프라이머리가 쓰기를 멈춥니다.',
  'cluster/epoch-collision':
    '같은 순간에 실행된 두 TAKEOVER가 같은 에포크를 차지합니다. ID가 작은 노드가 다른 에포크로 바꾸고, 둘 다 슬롯을 유지합니다.',
  'cluster/hundred-nodes':
    '노드가 100개인 클러스터도 6개일 때만큼 빨리 다운된 프라이머리를 교체합니다. 가십이 모든 노드에 알립니다.',
  'cluster/resharding':
    '트래픽이 있는 중에 슬롯을 옮겨도 유실이 없습니다. 이미 옮겨진 키는 ASK가, 이미 옮겨진 슬롯은 MOVED가 안내합니다.',
  'cluster/adding-a-node':
    '새로 들어온 노드는 슬롯을 받기 전까지 아무 요청도 처리하지 않습니다. 두 번째 노드는 그 복제본으로 들어옵니다.',
  'cluster/removing-a-node':
    '클러스터에서 빼는 노드는 먼저 슬롯을 넘깁니다. 그다음 나머지 노드에 CLUSTER FORGET을 보내면 다시 혼자가 됩니다.',
  'cluster/resharding-crash-source-importing':
    '슬롯을 가져오는 노드는 다른 노드의 말만으로 소유자를 바꾸지 않습니다. 원본이 교체되면 클러스터가 다운되었다고 봅니다.',
  'cluster/resharding-crash-source-migrating':
    '첫 키가 옮겨지기 전에 원본이 다운되면 이동 상태가 사라집니다. 가져오던 노드는 원본이 돌아올 때까지 다운 상태입니다.',
  'cluster/resharding-crash-source-keys':
    'MIGRATE 두 번 사이에 원본이 다운됩니다. 그 복제본은 이미 옮겨진 키 없이 슬롯을 맡고, fix는 포기합니다.',
  'cluster/resharding-crash-source-empty':
    '모든 키가 옮겨지면 대상에 먼저 알립니다. 그래서 원본이 다운되어도 슬롯은 계속 응답합니다.',
  'cluster/resharding-crash-source-target':
    '원본이 알기 전에 대상이 먼저 슬롯을 소유합니다. 대상의 새 에포크가 승격된 복제본의 옛 에포크를 이깁니다.',
  'cluster/resharding-crash-source-source':
    '원본과 대상이 모두 새 소유자를 압니다. 아직 모르는 나머지 노드에는 가십이 알립니다.',
  'cluster/resharding-crash-target-importing':
    '다운된 대상으로 보내는 MIGRATE는 실패하고 아무것도 지우지 않습니다. 키는 그대로 남고 fix가 슬롯을 닫습니다.',
  'cluster/resharding-crash-target-migrating':
    '양쪽이 슬롯을 연 뒤에 대상이 다운됩니다. 원본에 모든 키가 남아 있으므로 계속 응답합니다.',
  'cluster/resharding-crash-target-keys':
    'ASK는 계속 다운된 노드를 가리킵니다. 그 노드는 복제본으로 돌아와 클라이언트를 다시 원본으로 보내므로, fix를 실행할 때까지 요청이 맴돕니다.',
  'cluster/resharding-crash-target-empty':
    '모든 키는 대상의 승격된 복제본에 있는데 원본은 다운된 노드로 안내합니다. fix를 실행할 때까지 아무 노드도 슬롯을 맡지 않습니다.',
  'cluster/resharding-crash-target-target':
    '대상이 소유자가 된 뒤에 다운됩니다. 복제본이 그 슬롯까지 모두 물려받습니다.',
  'cluster/resharding-crash-target-source':
    '양쪽 모두 이동이 끝났습니다. 이때 대상이 다운되면 여느 페일오버와 같습니다.',
  'cluster/resharding-crash-mover-importing':
    'redis-cli가 다운되면 대상은 가져오는 중(importing)으로 남습니다. 서비스에는 영향이 없고 fix가 슬롯을 닫습니다.',
  'cluster/resharding-crash-mover-migrating':
    '첫 키가 옮겨지기 전에 redis-cli가 다운됩니다. fix는 보내는 노드와 받는 노드를 찾아 이동을 끝까지 마칩니다.',
  'cluster/resharding-crash-mover-keys':
    '키의 절반이 옮겨졌고 클라이언트는 양쪽 키를 모두 찾습니다. fix는 키를 도로 가져오기 전에 원본을 닫으므로, 그사이의 경합에서 질 수 있습니다.',
  'cluster/resharding-crash-mover-empty':
    '모든 키가 옮겨졌지만 어느 노드도 새 소유자를 모릅니다. fix가 대상을 소유자로 만들 때까지 ASK 덕분에 슬롯이 계속 응답합니다.',
  'cluster/resharding-crash-mover-target':
    '대상만 자신이 슬롯의 소유자임을 압니다. 대상의 에포크로 다른 노드들도 알게 되고, fix는 원본에 열려 있던 슬롯을 정리합니다.',
  'cluster/resharding-crash-mover-source': '원본과 대상이 모두 새 소유자를 압니다. redis-cli는 더 필요하지 않습니다.',
  'lessons/one-write': 'OK는 쓰기가 메모리에 있다는 뜻입니다. 영속성이 없으면 재시작할 때 사라집니다.',
  'lessons/rdb-and-aof':
    '스냅샷은 작고 빨리 로드되지만 그 뒤의 쓰기가 없습니다. AOF는 그 쓰기도 담고, 쓸 때마다 커집니다.',
  'lessons/replica-reads': '복제본은 오래된 값이라도 읽기를 처리하며, 명령을 받아야만 프라이머리가 됩니다.',
  'lessons/compose-file': 'Compose 파일의 서비스 셋이 컨테이너 여섯이 됩니다. INFO sentinel은 다운된 노드도 셉니다.',
  'lessons/lost-reply':
    '응답을 받지 못한 클라이언트는 명령이 실행되었는지 알 수 없으므로, 재시도하면 두 번 실행될 수 있습니다.',
  'lessons/offsets': '다시 연결한 복제본은, 백로그에 남아 있다면 빠진 바이트만 받습니다.',
  'lessons/discovery': '센티널은 데이터 노드의 Pub/Sub으로 서로를 찾고, 클라이언트는 센티널에 프라이머리를 묻습니다.',
  'lessons/slots': '키는 슬롯 16,384개 중 하나에 속합니다. 그 슬롯의 소유자가 아닌 노드는 MOVED로 응답합니다.',
  'lessons/cluster-failover':
    '응답 없는 프라이머리의 소식이 가십으로 퍼지고, 프라이머리의 과반수가 FAIL로 표시한 뒤 그 복제본을 선출합니다.',
  'lessons/resharding': '슬롯은 키 단위로 새 노드에 옮겨집니다. 그동안 ASK가 클라이언트를 옮겨진 키로 안내합니다.',
  'lessons/pods':
    '파드가 다운되면 Redis와 센티널이 함께 다운되므로, 파드 셋은 하나의 장애는 견디지만 둘은 견디지 못합니다.',
  'lessons/one-replica':
    '프라이머리는 복제본을 기다리지 않고 OK를 응답합니다. 단절되었던 복제본은 나중에 따라잡습니다.',
  'lessons/one-failover': '센티널은 프라이머리의 장애를 감지하고, 서로 동의하고, 리더를 선출한 뒤 복제본을 승격합니다.',
  'lessons/quorum-and-majority':
    '쿼럼이 살아 있는 센티널 수보다 큽니다. 센티널 다섯 중 셋이 프라이머리가 다운된 것을 보지만, 아무도 페일오버를 시작할 수 없습니다.',
  'lessons/two-sentinels': '센티널이 둘이면 하나만 남았을 때 투표를 요청해도 자기 표뿐입니다. 둘의 과반수는 둘입니다.',
  'lessons/split-brain':
    '고립된 프라이머리도 새 프라이머리와 동시에 계속 OK로 응답합니다. 그동안 받은 쓰기는 버려집니다.',
  'lessons/min-replicas': '복제본 하나가 프라이머리와 함께 고립되면 min-replicas-to-write 1은 아무것도 막지 못합니다.',
  'lessons/wait-is-not-consensus':
    'WAIT 1은 복제본 하나가 쓰기를 받았다는 뜻일 뿐, 승격될 복제본이 받았다는 뜻이 아닙니다.',
  'lessons/unpersisted-primary':
    '디스크에 저장하지 않는 프라이머리가 스스로 재시작하면 빈 채로 돌아오고, 복제본은 빈 데이터를 그대로 복제합니다.',
  'lessons/one-restart-at-a-time':
    '아직 복제본 하나를 기다리는 페일오버는 끝난 것이 아닙니다. 그동안 한 번 더 재시작하면 프라이머리가 아예 없어질 수 있습니다.',
  'lessons/slow-command': 'down-after-milliseconds보다 오래 걸리는 명령 하나로 프라이머리가 역할을 잃습니다.',
  'lessons/failover-timeout':
    '선출된 리더가 다운되면 그 리더에 투표한 센티널은 failover-timeout의 두 배를 기다린 뒤에야 직접 시도합니다.',
  'lessons/which-replica':
    'replica-priority가 같으면 데이터가 가장 앞선 복제본이 승격됩니다. 값이 더 작으면 데이터와 상관없이 먼저이고, 0은 절대 승격되지 않습니다.',
  'lessons/manual-failover':
    'SENTINEL FAILOVER는 클라이언트의 쓰기를 멈추지 않습니다. 이전 프라이머리는 강등될 때까지 쓰기를 받고, 그 쓰기는 유실됩니다.',
  'lessons/lost-majority':
    '첫 번째 프라이머리가 교체되기 전에 두 번째가 다운되면 과반수도 함께 사라집니다. 어떤 복제본도 선출될 수 없습니다.',
  'lessons/coverage-and-validity':
    '데이터가 너무 오래된 복제본은 선거에 나서지 않고, 소유자 없는 구간 하나가 모든 슬롯을 멈춥니다.',
  'claims/dying-full-coverage': '기본 설정에서는 프라이머리가 다운되면 그 복제본이 선출될 때까지 모든 슬롯이 멈춥니다.',
  'claims/dying-partial-coverage':
    '전체 커버리지를 요구하지 않으면 복제본이 선출될 때까지 다운된 프라이머리의 슬롯만 멈춥니다.',
  'claims/primary-comes-back-late': '슬롯을 넘겨준 프라이머리는 새 소유자의 복제본으로 돌아옵니다.',
  'claims/primary-comes-back-soon': '복제본이 선출되기 전에 돌아온 프라이머리는 그대로 프라이머리입니다.',
  'claims/cluster-info':
    '클러스터가 자신의 상태와 포트, 다른 노드가 맡은 키를 어떻게 알리는지, 그리고 슬롯이 사라지면 어떻게 응답하는지 봅니다.',
  'claims/loads-snapshot': '스냅샷에는 키마다 값이 하나만 있어서, 그만큼의 시간이면 모두 읽어 들입니다.',
  'claims/loads-log':
    'append-only 파일에는 마지막으로 다시 쓴(rewrite) 뒤의 모든 쓰기가 있고, 시작할 때 하나하나 다시 실행합니다.',
  'claims/log-and-snapshot':
    'append-only 파일은 같은 데이터의 스냅샷보다 커집니다. 다시 쓴(rewrite) 직후에는 스냅샷과 같습니다.',
  'claims/one-node-dies': '노드가 하나뿐이면 다운되었을 때 이어받을 노드도 없고, 저절로 되살아나지도 않습니다.',
  'claims/read-from-replicas':
    '쓰기는 복제본에 도착하는 즉시 거기서 읽힙니다. 연결이 끊긴 복제본은 갖고 있던 데이터로 응답합니다.',
  'claims/nobody-promotes':
    '센티널이 없으면 다운된 프라이머리를 아무도 대신하지 않습니다. 2분 뒤 운영자가 나설 때까지 어떤 복제본도 스스로 승격하지 않습니다.',
  'claims/offset-moves':
    '오프셋은 스트림의 바이트 수입니다. 쓸 때마다 늘고, 프라이머리가 재시작하면 처음부터 다시 셉니다.',
  'claims/sentinel-duties': '센티널은 프라이머리가 다운된 것을 감지하고, 교체하고, 알리고, 새 주소를 응답합니다.',
  'claims/second-level-unknown':
    '프라이머리에 직접 연결된 적이 없는, 복제본의 복제본은 센티널이 모릅니다. 그래서 승격되지 않습니다.',
  'claims/second-level-known':
    '프라이머리가 한 번이라도 목록에 올린 복제본은 후보로 남습니다. 다른 복제본 뒤로 옮겨도 승격됩니다.',
  'claims/sentinels-on-one-machine':
    '센티널 셋이 모두 프라이머리와 같은 서버에 있으면 함께 사라집니다. 페일오버할 센티널이 없습니다.',
  'claims/sentinels-meet':
    '센티널은 프라이머리에 발행(PUBLISH)한 메시지로 서로를 찾습니다. 합의하고 투표하려면 서로 연결되어야 합니다.',
  'claims/sentinels-without-pubsub':
    '데이터 노드에서 PUBLISH를 막으면 센티널은 서로를 찾지 못하고, 아무도 리더로 선출될 수 없습니다.',
  'claims/sdown-alone': '센티널 하나만 프라이머리에 연결하지 못해 다운으로 보면 아무 일도 일어나지 않습니다.',
  'claims/info-unanswered': 'INFO에 유효한 응답이 없다고 주관적 다운(SDOWN)이 되지는 않습니다. PING만 따집니다.',
  'incidents/redis-4561':
    '센티널은 LOADING으로 응답하는 프라이머리를 살아 있다고 봅니다. 데이터를 읽어 들이는 동안 서비스도, 교체도 없습니다.',
  'incidents/redis-9438':
    'master-reboot-down-after-period를 설정하면, 재시작한 뒤 오래 읽어 들이기만 하는 프라이머리는 다운된 것으로 보고 교체합니다.',
  'incidents/redis-13234':
    '프라이머리가 다운된 뒤에 시작한 복제본은 자기 데이터가 얼마나 오래됐는지 모릅니다. 그래서 끝내 선출되지 않습니다.',
  'incidents/redis-13234-any-age':
    'cluster-replica-validity-factor가 0이면 재시작한 복제본도 자기 파일에 있던 데이터로 선출됩니다.',
  'incidents/redis-9926':
    '메모리가 가득 찬 프라이머리는 복제본이 되기를 거부합니다. 페일오버 뒤에는 메모리를 늘려 줄 때까지 프라이머리가 둘입니다.',
  'incidents/redis-13533':
    '첫 스냅샷을 기다리는 복제본은 최신으로 간주됩니다. 빈 채로 승격되고 모든 데이터가 유실됩니다.',
  'incidents/redis-2087':
    '메모리에만 저장하는 프라이머리는 곧바로 재시작하면 비어 있습니다. 모든 데이터를 갖고 있던 복제본 둘이 빈 데이터를 그대로 복제합니다.',
  'incidents/redis-6434':
    '디스크를 거치는 동기화는 스냅샷을 남깁니다. 그래서 저장하지 않도록 설정한 프라이머리가 그 시점의 데이터로 돌아옵니다.',
  'incidents/redis-operator-97':
    'down-after가 지나기 전에 파드가 돌아오면 어떤 센티널도 장애로 보지 않습니다. 프라이머리는 비어 있고 로그에는 재부팅뿐입니다.',
  'incidents/kubeblocks-10753':
    '모든 노드에 appendonly를 켜도 프라이머리가 볼륨 없이 돌아오면 소용없습니다. 복제본이 자기 파일을 빈 파일로 바꿉니다.',
  'incidents/redis-6339':
    '슬롯을 옮기는 도중에 페일오버가 일어나면 이동 상태가 사라집니다. 이미 옮겨진 키에 OK로 응답한 쓰기가 유실됩니다.',
  'incidents/redis-6194':
    '새 ID로 같은 주소에 나타난 센티널은 이전 센티널을 대체합니다. 알려진 센티널은 셋이고, 그중 둘이 페일오버를 합니다.',
  'incidents/redis-7753':
    '새 ID와 새 주소로 한 번 돌아온 센티널은 둘로 셉니다. 그 센티널이 다운되면, 셋 중 남은 둘은 넷의 과반수가 아닙니다.',
  'incidents/redis-7753-reset': 'SENTINEL RESET을 실행하면 살아 있는 센티널만 셉니다. 셋 중 둘이 리더를 뽑습니다.',
  'incidents/jepsen-2013':
    '2013년의 네트워크 단절 실험입니다. 프라이머리가 동시에 둘이고, OK로 응답한 쓰기의 절반 이상이 유실됩니다.',
  'incidents/redis-2989':
    '프라이머리 셋 중 둘이 한꺼번에 다운됩니다. 투표가 필요 없는 TAKEOVER를 운영자가 실행할 때까지 어떤 복제본도 선출되지 않습니다.',
  'incidents/redis-3697':
    '두 번째 장소의 복제본 셋은 모든 데이터를 갖고도 아무도 선출하지 못합니다. 두 장소에 걸친 클러스터는 그중 한 곳만 잃어도 멈춥니다.',
  'incidents/redis-6771':
    '페일오버 한 번으로 프라이머리 셋 중 둘이 한 서버에 모입니다. 그 서버를 잃으면, 서버 셋 중 둘이 살아 있어도 클러스터가 멈춥니다.',
  'incidents/redis-6062':
    'SENTINEL FAILOVER는 클라이언트의 쓰기를 멈추지 않습니다. 카운터가 이전 프라이머리에서 10초 더 늘다가 되돌아갑니다.',
  'incidents/charts-5418':
    '새 주소와 프라이머리 설정으로 돌아온 파드는 두 번째 프라이머리가 되고, 어떤 센티널도 강등하지 않습니다.',
  'incidents/charts-5418-mended': '시작하기 전에 센티널에 물어보는 파드는 주소가 무엇이든 복제본으로 돌아옵니다.',
  'incidents/redis-5677':
    'down-after의 10배보다 오래 중단됐던 센티널들은 아무리 다시 시도해도 승격할 만한 복제본을 찾지 못합니다.',
  'incidents/redis-5677-in-time':
    '프라이머리가 다운된 뒤 down-after의 10배 안에 센티널들이 돌아오면 평소처럼 복제본을 승격합니다.',
  'incidents/charts-8224':
    '센티널은 복제본의 주소를 계속 기억합니다. 나중에 그 주소를 받은 노드는 복제본이 되어 자기 데이터를 모두 잃습니다.',
  'incidents/redis-6424':
    '슬롯이 없는 프라이머리는 투표할 수 없습니다. 슬롯을 가진 프라이머리가 다운된 것은 감지하지만 그 복제본은 끝내 선출되지 않습니다.',
  'incidents/redis-7145':
    '다음 노드는 페일오버가 끝난 뒤에 재시작하세요. 페일오버를 이끄는 센티널은 다른 센티널의 결정과 상관없이 그대로 진행합니다.',
  'incidents/redis-7145-remedy':
    'end-overtaken-failovers를 켜면 이전 리더가 물러나서, 두 번째 재시작도 첫 번째만큼만 중단됩니다.',
  'incidents/redis-12570':
    '새 프라이머리가 다운된 동안 시작한 이전 프라이머리가 오래된 데이터로 승격됩니다. 복제본이 그만큼 오래됐다면 거절되었을 것입니다.',
  'incidents/charts-9689':
    '2초 넘게 멈췄던 센티널은 30초 동안 자신을 믿지 않습니다(TILT). 그사이 프라이머리가 다운되면 페일오버도 늦어집니다.',
  'replication/random': '설정과 명령, 수동 페일오버가 어떻든 복제본은 결국 프라이머리와 같은 데이터를 가집니다.',
  'persistence/random': '설정과 명령이 어떻든 AOF를 쓰는 서버는 디스크에 동기화한 데이터를 가지고 다시 시작합니다.',
  'sentinel/random': '설정과 이름, 운영 작업이 어떻든 센티널은 제때 프라이머리를 복구하고 복제본 목록에 합의합니다.',
  'cluster/random':
    '샤드와 설정, 마이그레이션, 수동 페일오버가 어떻든 클러스터는 구성원에 합의하고 모든 슬롯을 다시 서비스합니다.',
  'replication/chaos':
    '센티널 없는 복제 구성에 어떤 장애가 닥치든 모든 유실에는 이유가 있고, 중단은 사람만이 끝냅니다.',
  'persistence/chaos':
    '어떤 장애가 닥치든 append-only 파일은 디스크에 저장한 내용을 지킵니다. 디스크가 거짓으로 응답하거나 손상된 경우만 예외입니다.',
  'size/resync-loop':
    '데이터 20 GB에 쓰기가 30 MB/s이면 전체 동기화마다 8초 만에 기본 출력 버퍼가 넘쳐 새 복제본이 데이터를 받지 못합니다.',
  'size/backlog-too-small':
    '30 MB/s에서 기본 백로그는 34 ms 분량의 쓰기만 담습니다. 1초만 끊겨도 전체 동기화가 필요하고, 그동안 쓸 수 있는 복제본이 없습니다.',
  'size/probe-kills-loading':
    'PONG을 요구하는 라이브니스 프로브는 20 GB를 로딩 중인 복제본을 재시작하고, 이를 매번 되풀이합니다.',
  'size/fork-exceeds-memory':
    '백그라운드 저장 중의 쓰기는 페이지를 복사합니다. 4 GB 데이터가 5 GB 컨테이너를 넘어 프라이머리가 OOM으로 종료되고, 전체 동기화 때마다 되풀이됩니다.',
  'sentinel/chaos':
    '어떤 장애가 닥치든 센티널은 한 에포크에 두 번 투표하지 않고, 과반수가 살아 있으면 프라이머리를 복구합니다.',
  'cluster/chaos':
    '어떤 장애가 닥치든 한 에포크에 소유자가 둘인 슬롯은 없고, 프라이머리 과반수가 살아 있으면 모든 슬롯을 복구합니다.',
};
