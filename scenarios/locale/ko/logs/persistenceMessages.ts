/** The meanings of log messages about snapshots and the AOF, in Korean. */

export const persistenceMessagesKorean: Readonly<Record<string, string>> = {
  'By default, a failed background save to disk makes writes fail with MISCONF until a save succeeds.':
    '기본 설정에서는 디스크로의 백그라운드 저장이 실패하면, 저장에 성공할 때까지 쓰기가 MISCONF로 실패합니다.',
  'An existing AOF stays valid, but does not shrink until a rewrite succeeds.':
    '기존 AOF는 유효하지만, 재작성에 성공할 때까지 크기가 줄지 않습니다.',
  'The disk is full, a quota is used up, or the storage has failed.':
    '디스크가 가득 찼거나, 할당량을 다 썼거나, 스토리지에 장애가 났습니다.',
  'The directory or its files belong to another user, the volume is read-only, or dir points to the wrong place.':
    '디렉터리나 파일이 다른 사용자의 소유이거나, 볼륨이 읽기 전용이거나, dir이 잘못된 곳을 가리킵니다.',
  'The disk is full or not writable, or the child process crashed or was stopped.':
    '디스크가 가득 찼거나 쓸 수 없는 상태입니다. 자식 프로세스가 크래시했거나 중지된 경우도 있습니다.',
  'The OOM killer of Linux ended it. While the child runs, each changed memory page is copied, which can double the memory in use.':
    'Linux의 OOM killer가 종료시켰습니다. 자식 프로세스가 실행되는 동안 변경된 메모리 페이지가 복사되므로 메모리 사용량이 두 배까지 늘 수 있습니다.',
  'A newer version or another product wrote the snapshot. The formats of Redis and Valkey differ from Redis 7.4 on.':
    '더 새로운 버전이나 다른 제품이 만든 스냅샷입니다. Redis 7.4부터는 Redis와 Valkey의 형식이 다릅니다.',
  'A power loss, a kill or a full disk interrupted a write, or the file was copied while it was being written.':
    '정전, 강제 종료 또는 디스크 공간 부족으로 쓰기가 끊겼거나, 쓰는 중인 파일을 복사했습니다.',
  'Look for the kill in dmesg on the host. Give the host or the container more memory, or store less data.':
    '호스트의 dmesg에서 강제 종료 기록을 찾으세요. 호스트나 컨테이너의 메모리를 늘리거나 데이터를 줄이세요.',
  'Look for the reason in the preceding lines of the child process, which have a C after the process ID. Check the free disk space, permissions and memory.':
    '프로세스 ID 뒤에 C가 붙은 자식 프로세스의 앞선 로그에서 이유를 찾으세요. 디스크 여유 공간, 권한, 메모리를 확인하세요.',
  'Linux refuses to reserve memory for a copy of the process, because vm.overcommit_memory is not 1.':
    'vm.overcommit_memory가 1이 아니어서 Linux가 프로세스 사본에 필요한 메모리 예약을 거부합니다.',
  "Set vm.overcommit_memory to 1 on the server's host, or give it more memory.":
    '서버의 호스트에서 vm.overcommit_memory를 1로 설정하거나 메모리를 늘리세요.',
  'The user or the container has reached its limit on processes.':
    '사용자나 컨테이너가 프로세스 수 한도에 도달했습니다.',
  'Check ulimit -u, TasksMax in systemd, and pids.max of the container.':
    'ulimit -u, systemd의 TasksMax, 컨테이너의 pids.max를 확인하세요.',
  'This server could not start the child process for a snapshot or a full sync. {0}':
    '이 서버가 스냅샷이나 전체 동기화를 위한 자식 프로세스를 만들지 못했습니다. {0}',
  'This server tried to save a snapshot in {0}, which is a place for system settings, cron jobs or SSH keys.':
    '이 서버가 {0}에 스냅샷을 저장하려 했습니다. 시스템 설정, cron 작업 또는 SSH 키를 두는 곳입니다.',
  'An attacker reached the port, and changed dir with CONFIG SET to take over the host. Such attacks often delete all keys too.':
    '공격자가 포트에 접근해 호스트를 장악하려고 CONFIG SET으로 dir을 바꿨습니다. 이런 공격은 흔히 모든 키도 삭제합니다.',
  'This server is not allowed to create a snapshot in {0}. {1}': '이 서버는 {0}에 스냅샷을 만들 권한이 없습니다. {1}',
  "If {0} is the intended data directory, make it writable for the server's user, and send BGSAVE. Otherwise, find out who changed dir.":
    '{0} 경로가 의도한 데이터 디렉터리라면 서버의 사용자가 쓸 수 있게 한 뒤 BGSAVE를 보내세요. 아니라면 누가 dir을 바꿨는지 확인하세요.',
  'This server had no disk space for a snapshot. {0}': '이 서버에 스냅샷을 저장할 디스크 공간이 없었습니다. {0}',
  'The volume cannot hold the old and the new snapshot together, or logs and leftover temp-*.rdb files have filled it.':
    '볼륨에 기존 스냅샷과 새 스냅샷을 함께 둘 공간이 없거나, 로그와 남겨진 temp-*.rdb 파일이 볼륨을 채웠습니다.',
  'Check the data directory with df -h and df -i, free some space, and send BGSAVE. A restart before that loses the writes that are not on disk.':
    'df -h와 df -i로 데이터 디렉터리를 확인하고, 공간을 확보한 뒤 BGSAVE를 보내세요. 그 전에 재시작하면 디스크에 없는 쓰기가 유실됩니다.',
  'This server wrote a snapshot, but could not rename it to {0}. {1}':
    '이 서버가 스냅샷을 썼지만 {0} 파일로 이름을 바꾸지 못했습니다. {1}',
  'The file is mounted into the container separately, is a directory, or belongs to another user.':
    '파일만 따로 컨테이너에 마운트되어 있거나, 그 이름이 디렉터리이거나, 다른 사용자의 소유입니다.',
  'Check {0} with ls -ld, and mount the data directory instead of the file. Before a restart, copy the data out with redis-cli --rdb and repl-diskless-sync yes.':
    'ls -ld로 {0} 파일을 확인하고, 파일 대신 데이터 디렉터리를 마운트하세요. 재시작 전에 repl-diskless-sync yes 설정과 redis-cli --rdb로 데이터를 복사해 두세요.',
  'This server could not create or write a snapshot file. {0}': '이 서버가 스냅샷 파일을 만들거나 쓰지 못했습니다. {0}',
  'The data directory was deleted or unmounted while the server ran, or the storage has failed.':
    '서버 실행 중에 데이터 디렉터리가 삭제 또는 마운트 해제되었거나, 스토리지에 장애가 났습니다.',
  'Check the directory that CONFIG GET dir names, and dmesg. Before a restart, copy the data out with redis-cli --rdb and repl-diskless-sync yes.':
    'CONFIG GET dir이 가리키는 디렉터리와 dmesg를 확인하세요. 재시작 전에 repl-diskless-sync yes 설정과 redis-cli --rdb로 데이터를 복사해 두세요.',
  'The child process that was writing a snapshot was killed with SIGKILL. {0}':
    '스냅샷을 쓰던 자식 프로세스가 SIGKILL로 강제 종료되었습니다. {0}',
  'The child process that was writing a snapshot crashed ({0}). {1}':
    '스냅샷을 쓰던 자식 프로세스에서 크래시가 발생했습니다({0}). {1}',
  'The server or a module has a bug, or data in memory is corrupt.':
    '서버나 모듈에 버그가 있거나, 메모리의 데이터가 손상되었습니다.',
  "Look for the child's BUG REPORT earlier in the log, and try BGSAVE again. Once the data is saved, upgrade the server and its modules.":
    '로그 앞부분에서 자식 프로세스의 BUG REPORT를 찾고 BGSAVE를 다시 시도하세요. 데이터가 저장되면 서버와 모듈을 업그레이드하세요.',
  'The child process did not complete its snapshot. {0}': '자식 프로세스가 스냅샷을 완료하지 못했습니다. {0}',
  'This server could not start the child process for an AOF rewrite. {0}':
    '이 서버가 AOF 재작성을 위한 자식 프로세스를 만들지 못했습니다. {0}',
  'The child process that was rewriting the AOF was killed with SIGKILL. {0}':
    'AOF를 재작성하던 자식 프로세스가 SIGKILL로 강제 종료되었습니다. {0}',
  'The child process did not complete its AOF rewrite. {0}': '자식 프로세스가 AOF 재작성을 완료하지 못했습니다. {0}',
  'This server could not get recent writes into its AOF on disk. While that lasts, a primary rejects writes with MISCONF; with appendfsync always, it exits.':
    '이 서버가 최근 쓰기를 디스크의 AOF에 기록하지 못했습니다. 이 상태가 계속되는 동안 프라이머리는 쓰기를 MISCONF로 거부하며, appendfsync always이면 종료합니다.',
  'Check the data directory with df -h, and dmesg. A running server retries a failed write automatically; a restart before that loses the write.':
    'df -h로 데이터 디렉터리를 확인하고 dmesg도 살펴보세요. 실행 중인 서버는 실패한 쓰기를 자동으로 재시도합니다. 그 전에 재시작하면 그 쓰기는 유실됩니다.',
  'This server exited because it could not write or fsync its AOF. With appendfsync always, it must not acknowledge a write that is not on disk.':
    '이 서버가 AOF 쓰기나 fsync에 실패해 종료했습니다. appendfsync always에서는 디스크에 없는 쓰기에 OK로 응답할 수 없습니다.',
  'Check the data directory with df -h, and dmesg. Start the server when the disk accepts writes again.':
    'df -h로 데이터 디렉터리를 확인하고 dmesg도 살펴보세요. 디스크에 다시 쓸 수 있게 되면 서버를 시작하세요.',
  'This server put off an AOF write for about 2 s because an fsync was still running, and then wrote anyway. That write can block all clients until the disk catches up.':
    '이 서버는 fsync가 끝나지 않아 AOF 쓰기를 약 2초 미루다가 그대로 진행했습니다. 이 쓰기는 디스크가 따라잡을 때까지 모든 클라이언트를 멈추게 할 수 있습니다.',
  'A snapshot, an AOF rewrite or another process keeps the disk busy, or a network volume is slow or throttled.':
    '스냅샷, AOF 재작성 또는 다른 프로세스 때문에 디스크가 바쁘거나, 네트워크 볼륨이 느리거나 속도 제한에 걸렸습니다.',
  'Watch iostat -x, and aof_delayed_fsync in INFO. Use a faster disk, or set no-appendfsync-on-rewrite yes, which risks more writes in a power loss.':
    'iostat -x와 INFO의 aof_delayed_fsync를 지켜보세요. 더 빠른 디스크를 쓰거나 no-appendfsync-on-rewrite yes를 설정하세요. 이 설정을 쓰면 정전 때 더 많은 쓰기가 유실될 수 있습니다.',
  'The end of the AOF was incomplete or damaged. This server keeps the first {0} bytes of that file, and discards the rest.':
    'AOF의 끝부분이 불완전하거나 손상되었습니다. 이 서버는 그 파일의 앞 {0}바이트만 남기고 나머지는 버립니다.',
  'If the server then became ready, its AOF needs no repair. Check whether the last writes are present, and look in journalctl for why it had stopped.':
    '이후 서버가 정상적으로 시작되었다면 AOF를 복구할 필요는 없습니다. 마지막 쓰기가 남아 있는지 확인하고, 서버가 멈췄던 이유를 journalctl에서 찾아보세요.',
  'The AOF ends inside a command or a transaction, so this server cannot start. Either aof-load-truncated is no, or the file could not be shortened.':
    'AOF가 명령이나 트랜잭션 도중에 끝나 이 서버가 시작할 수 없습니다. aof-load-truncated가 no이거나 파일을 잘라내지 못했습니다.',
  'This server could not open its AOF or the directory for it. At startup it exits; later, the AOF rewrite fails.':
    '이 서버가 AOF나 그 디렉터리를 열지 못했습니다. 시작 중이면 종료하고, 실행 중이면 AOF 재작성이 실패합니다.',
  "Check the data directory with ls -l and df -h, and give it to the server's user with chown -R. In Kubernetes, set fsGroup in the pod's securityContext.":
    'ls -l과 df -h로 데이터 디렉터리를 확인하고, chown -R로 소유자를 서버의 사용자로 바꾸세요. Kubernetes에서는 파드의 securityContext에 fsGroup을 설정하세요.',
  'This server cannot start, because it cannot read RDB format {0} of its data file.':
    '이 서버는 데이터 파일의 RDB 형식(버전 {0})을 읽지 못해 시작할 수 없습니다.',
  'This replica cannot read RDB format {0}, so a full sync from {1} in that format fails at every retry. It may already have discarded its own data.':
    '이 복제본은 RDB 형식 버전 {0:을} 읽지 못하므로, {1}에서 이 형식으로 받는 전체 동기화는 재시도해도 실패합니다. 기존 데이터는 이미 버렸을 수 있습니다.',
  'Upgrade that replica to the product and version of its primary, and do not let it be promoted before it has synced.':
    '그 복제본을 프라이머리와 같은 제품과 버전으로 업그레이드하고, 동기화가 끝나기 전에는 승격되지 않게 하세요.',
  'This server cannot read a snapshot in RDB format {0}. At startup it exits; in a full sync, the sync fails.':
    '이 서버는 RDB 형식 버전 {0}의 스냅샷을 읽을 수 없습니다. 시작 중이면 종료하고, 전체 동기화 중이면 동기화가 실패합니다.',
  'The data does not begin like a snapshot that this server knows. At startup it exits; in a full sync, the sync fails.':
    '데이터의 시작 부분이 이 서버가 아는 스냅샷 형식이 아닙니다. 시작 중이면 종료하고, 전체 동기화 중이면 동기화가 실패합니다.',
  'The file is compressed, damaged or from Valkey 9 or later. In a sync, an attacker may be posing as the primary.':
    '파일이 압축 또는 손상되었거나 Valkey 9 이상에서 만들어졌습니다. 동기화 중이라면 공격자가 프라이머리를 가장하고 있을 수 있습니다.',
  'Run head -c 9 on the snapshot, which should begin with REDIS or VALKEY. On a replica, check that ROLE names a primary of yours.':
    '스냅샷에 head -c 9를 실행해 REDIS나 VALKEY로 시작하는지 확인하세요. 복제본에서는 ROLE에 나오는 프라이머리가 직접 운영하는 서버인지 확인하세요.',
  'The contents of a snapshot do not match its checksum, so this server refused to load it.':
    '스냅샷의 내용이 체크섬과 맞지 않아 이 서버가 로딩을 거부했습니다.',
  'The file was changed after it was written, or faulty storage or RAM damaged it.':
    '파일이 저장된 뒤에 변경되었거나, 스토리지나 RAM 불량으로 손상되었습니다.',
  'This server could not read a snapshot to its end. If that was a file, it exits; if the connection broke during a diskless load, it retries the sync.':
    '이 서버가 스냅샷을 끝까지 읽지 못했습니다. 파일을 읽던 중이면 종료하고, 디스크 없는 로딩 중에 연결이 끊긴 것이면 동기화를 재시도합니다.',
  'A copy or a transfer was cut short, or the storage damaged the file. A lack of memory is less common.':
    '복사나 전송이 도중에 끊겼거나, 스토리지에서 파일이 손상되었습니다. 드물게는 메모리 부족입니다.',
  'This server could not load its snapshot file, and exited during its start.':
    '이 서버가 스냅샷 파일을 읽지 못해 시작 도중 종료했습니다.',
  "The file is from a newer version or another product, the server's user may not read it, or it is damaged.":
    '더 새로운 버전이나 다른 제품이 만든 파일이거나, 서버의 사용자에게 읽기 권한이 없거나, 파일이 손상되었습니다.',
  'This server started from existing files, and took {0} s to load them. During a load, reads and writes wait or get a LOADING error.':
    '이 서버는 기존 파일로 시작했고 로딩에 {0}초가 걸렸습니다. 로딩 중에는 읽기와 쓰기가 대기하거나 LOADING 오류를 받습니다.',
  'Every start with saved data does this. The time grows with the data, and with the writes in an AOF since its last rewrite.':
    '저장된 데이터가 있으면 시작할 때마다 로딩합니다. 데이터가 클수록, 마지막 재작성 이후 AOF에 쌓인 쓰기가 많을수록 오래 걸립니다.',
  'If the restart was unexpected, read the earlier log, as with kubectl logs --previous. Let startup probes outlast the load, and shorten a long AOF with BGREWRITEAOF.':
    '예상하지 못한 재시작이라면 kubectl logs --previous 등으로 이전 로그를 확인하세요. startup 프로브는 로딩보다 오래 기다리게 하고, 긴 AOF는 BGREWRITEAOF로 줄이세요.',
  'Keep the file, run redis-check-rdb on it, and look for the newest intact copy in a replica or a backup. A primary that starts with older data, or none, overwrites that of its replicas.':
    '파일을 보관한 채 redis-check-rdb로 검사하고, 복제본이나 백업에서 손상되지 않은 가장 최신 사본을 찾으세요. 프라이머리가 오래된 데이터로 또는 데이터 없이 시작하면 복제본의 데이터를 덮어씁니다.',
  'Do not make {0} writable. If you did not choose it, close the port, set a password, and inspect the host. Copy the snapshot in the former directory, since the next save there replaces it.':
    '{0}에 쓰기 권한을 주지 마세요. 직접 고른 디렉터리가 아니라면 포트를 닫고, 비밀번호를 설정하고, 호스트를 조사하세요. 이전 디렉터리의 스냅샷은 그곳에 다시 저장할 때 교체되므로 복사해 두세요.',
  'Look for an intact replica first, because this server would overwrite its data when it starts. If there is none, copy all files of the AOF, and then run redis-check-aof --fix on its manifest (before Redis 7, on the file). That discards every write from the unreadable command on, and says how many bytes before it asks.':
    '이 서버는 시작할 때 복제본의 데이터를 덮어쓰므로, 먼저 온전한 복제본이 있는지 찾아보세요. 없다면 AOF의 모든 파일을 복사한 뒤, 매니페스트(Redis 7 이전에는 파일)에 redis-check-aof --fix를 실행하세요. 읽을 수 없는 명령부터 모든 쓰기가 버려지며, 확인을 받기 전에 몇 바이트인지 알려 줍니다.',
  'The AOF contains bytes that are not a command, so this server cannot start. The setting aof-load-truncated does not cover this.':
    'AOF에 명령이 아닌 바이트가 있어서 이 서버는 시작할 수 없습니다. aof-load-truncated 설정은 이 경우에 적용되지 않습니다.',
  'A power loss or a storage fault damaged the file, or two servers wrote to it.':
    '전원 상실이나 스토리지 장애로 파일이 손상되었거나, 두 서버가 같은 파일에 썼습니다.',
  'Return to the product and version that wrote the data file. To start without the data instead, move the snapshot and the whole AOF directory away; a primary that starts empty also empties its replicas.':
    '데이터 파일을 쓴 제품과 버전으로 되돌리세요. 데이터 없이 시작하려면 스냅샷과 AOF 디렉터리 전체를 다른 곳으로 옮기세요. 프라이머리가 빈 채로 시작하면 복제본도 비워집니다.',
  'Look for the reason in the preceding line, and check the snapshot with ls -l and redis-check-rdb. Keep the file: it may be the only copy of the data.':
    '바로 앞 줄에서 이유를 찾고, ls -l과 redis-check-rdb로 스냅샷을 확인하세요. 데이터의 유일한 사본일 수 있으므로 파일은 보관하세요.',
  'This server cannot start, because {0}, the snapshot with which its AOF begins, has no signature that it knows.':
    'AOF의 첫 부분인 스냅샷 {0}의 시그니처를 알지 못해서 이 서버는 시작할 수 없습니다.',
  'Valkey 9 or later wrote the file, which is then intact. Less often, its first bytes are damaged.':
    'Valkey 9 이상이 쓴 파일이며, 이 경우 파일은 손상되지 않았습니다. 드물게는 첫 바이트가 손상된 경우도 있습니다.',
  'Do not run the repair that this line suggests: it can empty the file. If head -c 6 on {0} prints VALKEY, start Valkey 9 or later on the unchanged files.':
    '이 줄이 권하는 복구는 파일을 비울 수 있으니 실행하지 마세요. {0}에 head -c 6을 실행해 VALKEY가 나오면, 파일을 그대로 두고 Valkey 9 이상으로 시작하세요.',
  'This server cannot start, because it could not load the snapshot with which its AOF begins.':
    'AOF의 첫 부분인 스냅샷을 읽어 들이지 못해서 이 서버는 시작할 수 없습니다.',
  'The file is from a newer version or another product, or it is damaged.':
    '더 새로운 버전이나 다른 제품의 파일이거나, 파일이 손상되었습니다.',
  'Look for the reason in the preceding line. Keep the files of the AOF together: the server does not start if one is missing.':
    '바로 앞 줄에서 이유를 찾으세요. 하나라도 없으면 서버가 시작하지 않으므로 AOF의 파일들은 함께 두세요.',
  'The manifest of the AOF lists {0}, which does not exist. A server that is starting exits.':
    'AOF의 매니페스트에 있는 {0:이} 존재하지 않습니다. 시작 중인 서버는 종료합니다.',
  'The file was moved or deleted alone, or the directory was copied during a rewrite.':
    '그 파일만 옮기거나 지웠거나, 재작성 도중에 디렉터리를 복사했습니다.',
  'Look for {0} where it was moved or backed up. The other files of the AOF hold only a part of the data.':
    '옮기거나 백업해 둔 곳에서 {0:을} 찾으세요. AOF의 나머지 파일에는 데이터의 일부만 있습니다.',
  'This server cannot start, because its AOF has the command {0}, which it does not know.':
    'AOF에 있는 {0} 명령을 알지 못해서 이 서버는 시작할 수 없습니다.',
  'A newer version or another product wrote the AOF, a module is not loaded, or rename-command has changed. The file is then intact.':
    '더 새로운 버전이나 다른 제품이 AOF를 썼거나, 모듈이 로드되지 않았거나, rename-command가 바뀌었습니다. 이 경우 파일은 손상되지 않았습니다.',
  'Start the product and version that wrote the AOF, with the same modules and rename-command settings.':
    'AOF를 쓴 제품과 버전을 같은 모듈과 rename-command 설정으로 시작하세요.',
};
