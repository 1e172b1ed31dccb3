/** The meanings of log messages about starts, shutdowns, crashes and clients, in Korean. */

export const processMessagesKorean: Readonly<Record<string, string>> = {
  'Keep the log from BUG REPORT START on, and search the issues of Redis or Valkey for its stack trace. Upgrade the server and its modules to their latest patch releases.':
    'BUG REPORT START부터의 로그를 보관하고, Redis나 Valkey의 이슈에서 스택 트레이스를 검색하세요. 서버와 모듈을 최신 패치 릴리스로 업그레이드하세요.',
  'The host still has the default setting of its Linux distribution. Containers share this setting with their host.':
    '호스트가 Linux 배포판의 기본 설정을 그대로 쓰고 있습니다. 컨테이너는 이 설정을 호스트와 공유합니다.',
  'This server received {0}, which asks it to shut down cleanly. It is not a crash, and not the OOM killer of Linux, which sends SIGKILL.':
    '이 서버가 정상 종료를 요청하는 {0} 시그널을 받았습니다. 크래시가 아니며, SIGKILL을 보내는 Linux의 OOM killer도 아닙니다.',
  'A user pressed Ctrl+C in its terminal, or a process manager stopped it.':
    '사용자가 터미널에서 Ctrl+C를 눌렀거나 프로세스 관리자가 서버를 중지했습니다.',
  'Docker, systemd or Kubernetes stopped it, as for a deployment, a reboot, an eviction or a failed liveness probe.':
    '배포, 재부팅, 파드 축출, liveness 프로브 실패 등으로 Docker, systemd 또는 Kubernetes가 서버를 중지했습니다.',
  'To find the sender of the signal, look up its time in kubectl get events, docker events or journalctl.':
    '시그널을 보낸 쪽을 찾으려면 kubectl get events, docker events 또는 journalctl에서 그 시각을 확인하세요.',
  'This server began a clean shutdown. It logs these words after a signal too, so they do not show that a person asked for it.':
    '이 서버가 정상 종료를 시작했습니다. 시그널을 받았을 때도 같은 문구를 남기므로, 사람이 요청했다는 뜻은 아닙니다.',
  'A process manager sent SIGTERM, or a client sent SHUTDOWN.':
    '프로세스 관리자가 SIGTERM을 보냈거나 클라이언트가 SHUTDOWN을 보냈습니다.',
  'Look for a signal in the lines just before the shutdown. If there is none, look for SHUTDOWN in stop scripts and preStop hooks.':
    '종료 직전의 로그에 시그널이 있는지 확인하세요. 없다면 중지 스크립트와 preStop 훅에서 SHUTDOWN을 찾아보세요.',
  'This server cancelled its shutdown and kept running, because its data was not saved.':
    '이 서버는 데이터가 저장되지 않아 종료를 취소하고 계속 실행되었습니다.',
  'The disk is full, or the data directory is not writable. A server also refuses to exit while it writes its first AOF.':
    '디스크가 가득 찼거나 데이터 디렉터리에 쓸 수 없습니다. 첫 AOF를 쓰는 동안에도 서버는 종료를 거부합니다.',
  'Fix the error in the preceding lines, and send SHUTDOWN again. SHUTDOWN NOSAVE and SIGKILL lose the writes that are not on disk.':
    '앞선 로그의 오류를 해결한 뒤 SHUTDOWN을 다시 보내세요. SHUTDOWN NOSAVE나 SIGKILL로 종료하면 디스크에 없는 쓰기가 유실됩니다.',
  'The process that wrote this line crashed with signal {0}. A server does not save its data when it crashes.':
    '이 줄을 남긴 프로세스에서 시그널 {0}번으로 크래시가 발생했습니다. 크래시가 나면 서버는 데이터를 저장하지 않습니다.',
  'The server or a module was built for instructions that this CPU lacks.':
    '서버나 모듈이 이 CPU에 없는 명령어를 쓰도록 빌드되었습니다.',
  'The server or a module has a bug. Faulty RAM is less common.':
    '서버나 모듈에 버그가 있습니다. 드물게는 RAM 불량입니다.',
  'The process could not allocate memory, and aborted without saving.':
    '프로세스가 메모리를 할당하지 못해 저장 없이 비정상 종료했습니다.',
  'The process could not allocate {0} of memory, and aborted without saving.':
    '프로세스가 메모리 {0} 할당에 실패해 저장 없이 비정상 종료했습니다.',
  'The data or the client buffers outgrew the available memory. An impossibly large size points to corrupt data or a bug.':
    '데이터나 클라이언트 버퍼가 가용 메모리보다 커졌습니다. 크기가 터무니없이 크다면 데이터 손상이나 버그가 의심됩니다.',
  "Add memory, or set maxmemory well below the host's RAM. At maxmemory, the server evicts keys or rejects writes, depending on maxmemory-policy.":
    '메모리를 늘리거나 maxmemory를 호스트의 RAM보다 충분히 낮게 설정하세요. maxmemory에 도달하면 서버는 maxmemory-policy에 따라 키를 삭제하거나 쓰기를 거부합니다.',
  'This replica aborted on purpose: it received a write from {0} after its last snapshot or AOF write had failed.':
    '이 복제본은 마지막 스냅샷이나 AOF 쓰기가 실패한 상태에서 {0}의 쓰기를 받아 스스로 비정상 종료했습니다.',
  'Its disk is full or not writable, or a background save ran out of memory.':
    '디스크가 가득 찼거나 쓸 수 없는 상태이거나, 백그라운드 저장 중 메모리가 부족했습니다.',
  'Fix the save error that precedes the crash report. With replica-ignore-disk-write-errors yes, a replica keeps running, but its files fall behind.':
    '크래시 보고서 앞에 나온 저장 오류를 해결하세요. replica-ignore-disk-write-errors yes로 설정하면 복제본은 계속 실행되지만 파일은 뒤처집니다.',
  'An internal check failed, so the process aborted without saving.':
    '내부 검사가 실패해 프로세스가 저장 없이 비정상 종료했습니다.',
  'The server or a module has a bug, or the server has loaded corrupt data.':
    '서버나 모듈에 버그가 있거나, 서버가 손상된 데이터를 읽었습니다.',
  'This server could not listen on {0}, because another socket has that port. If it was starting, it exits.':
    '다른 소켓이 포트를 쓰고 있어 이 서버가 {0}에서 연결을 받을 수 없었습니다. 시작 중이었다면 종료합니다.',
  'Another Redis is already running, often as a system service, or the previous process has not exited yet.':
    '다른 Redis가 시스템 서비스 등으로 이미 실행 중이거나, 이전 프로세스가 아직 종료되지 않았습니다.',
  'This server could not listen on {0}, because no network interface of its host or container has that address.':
    '호스트나 컨테이너의 어느 네트워크 인터페이스에도 없는 주소여서, 이 서버가 {0}에서 연결을 받을 수 없었습니다.',
  "The bind setting names a client's address, a public address behind NAT, or an old address. At boot, the network may not be up yet.":
    'bind 설정에 클라이언트의 주소, NAT의 공인 주소 또는 예전 주소가 들어 있습니다. 부팅 중이라면 네트워크가 아직 준비되지 않았을 수 있습니다.',
  'Set bind to addresses that ip addr lists where the server runs.':
    '서버가 실행되는 곳에서 ip addr에 나오는 주소로 bind를 설정하세요.',
  'This server could not open port {0}, and exited during its start.':
    '이 서버가 {0} 포트를 열지 못해 시작 도중 종료했습니다.',
  'Another process has the port, or bind names an address that the host lacks.':
    '다른 프로세스가 포트를 쓰고 있거나, bind에 호스트에 없는 주소가 들어 있습니다.',
  'Read the reason in the preceding line. Look for port {0} in ss -ltnp, and compare bind with ip addr.':
    '바로 앞 줄에서 이유를 확인하세요. ss -ltnp에서 {0} 포트를 찾고, bind를 ip addr의 출력과 비교하세요.',
  'This server rejected a setting in its configuration file or on its command line, and did not start.':
    '이 서버가 설정 파일이나 명령줄의 설정을 거부해 시작하지 못했습니다.',
  'A directive is misspelled or needs a newer version, an empty variable left it without a value, or a path in it is not accessible.':
    '지시어에 오타가 있거나 더 새로운 버전이 필요합니다. 빈 변수 때문에 값이 빠졌거나 경로에 접근할 수 없는 경우도 있습니다.',
  'Read the lines after the configuration error. They give the reason, and usually quote the directive after >>>.':
    '설정 오류 다음의 줄들을 읽어 보세요. 이유가 나오며, 대개 >>> 뒤에 문제의 지시어가 표시됩니다.',
  'This server could not open its configuration file, or a file that it includes, and did not start.':
    '이 서버가 설정 파일이나 거기에 포함된 파일을 열지 못해 시작하지 못했습니다.',
  "The path or the volume mount is wrong, or the server's user may not read the file. A first argument without leading dashes is read as a file name.":
    '경로나 볼륨 마운트가 잘못되었거나 서버의 사용자에게 읽기 권한이 없습니다. 대시로 시작하지 않는 첫 인자는 파일 이름으로 해석됩니다.',
  "Run ls -l on the configuration file as the server's user, inside the container if there is one.":
    '서버의 사용자로 설정 파일에 ls -l을 실행해 보세요. 컨테이너를 쓴다면 그 안에서 실행하세요.',
  'This server could not write its current settings to its configuration file. A restart can undo changes, including a role that Sentinel gave it.':
    '이 서버가 현재 설정을 설정 파일에 쓰지 못했습니다. 재시작하면 센티널이 지정한 역할을 비롯한 변경 사항이 되돌아갈 수 있습니다.',
  'The file or its directory is not writable, as with a ConfigMap, or the file is mounted separately.':
    'ConfigMap처럼 파일이나 디렉터리에 쓸 수 없거나, 파일만 따로 마운트되어 있습니다.',
  'Keep the configuration file in a writable directory, and mount that directory instead of the file. Then send CONFIG REWRITE.':
    '설정 파일을 쓰기 가능한 디렉터리에 두고, 파일 대신 그 디렉터리를 마운트하세요. 그런 다음 CONFIG REWRITE를 보내세요.',
  'This server uses the default settings: periodic snapshots, no AOF and no password. This is not an error.':
    '이 서버는 기본 설정을 씁니다. 주기적으로 스냅샷을 저장하고, AOF와 비밀번호는 없습니다. 오류가 아닙니다.',
  'It was started without arguments. A server does not look for a configuration file automatically.':
    '인자 없이 시작되었습니다. 서버는 설정 파일을 자동으로 찾지 않습니다.',
  "If a configuration file should apply, pass its path as the server's first argument.":
    '설정 파일을 적용하려면 그 경로를 서버의 첫 인자로 넘기세요.',
  'When memory is short, Linux may refuse the fork for a snapshot, an AOF rewrite or a full sync. This is advice at startup, not a failure.':
    '메모리가 부족하면 Linux가 스냅샷, AOF 재작성, 전체 동기화에 필요한 fork를 거부할 수 있습니다. 시작할 때 나오는 권고이며 장애가 아닙니다.',
  'Run sysctl vm.overcommit_memory=1 on the host, and add the setting to /etc/sysctl.conf.':
    '호스트에서 sysctl vm.overcommit_memory=1을 실행하고, /etc/sysctl.conf에도 이 설정을 추가하세요.',
  'Huge pages can make writes slower and use more memory during a background save. This is advice at startup, not a failure.':
    'Huge page 때문에 백그라운드 저장 중 쓰기가 느려지고 메모리 사용량이 늘 수 있습니다. 시작할 때 나오는 권고이며 장애가 아닙니다.',
  "Write never to /sys/kernel/mm/transparent_hugepage/enabled on the host before the server's next start.":
    '서버를 다음에 시작하기 전에 호스트의 /sys/kernel/mm/transparent_hugepage/enabled에 never를 쓰세요.',
  'The kernel queues only {0} new connections for this server, instead of {1}. That matters only when connections arrive faster than it accepts them.':
    '커널이 이 서버의 새 연결을 {1}개가 아니라 {0}개까지만 대기시킵니다. 서버가 수락하는 속도보다 연결이 빨리 들어올 때만 문제가 됩니다.',
  'The kernel limit somaxconn is lower than tcp-backlog. Its default was 128 before Linux 5.4.':
    '커널의 somaxconn 한도가 tcp-backlog보다 낮습니다. Linux 5.4 이전의 기본값은 128입니다.',
  'If bursts of connections time out, raise net.core.somaxconn to {0} before the next start. A container usually has its own value.':
    '연결이 몰릴 때 타임아웃이 난다면 다음 시작 전에 net.core.somaxconn을 {0}까지 올리세요. 컨테이너는 대개 별도의 값을 가집니다.',
  'This server may open only {0} files, so it accepts at most {1} clients at a time.':
    '이 서버는 파일을 {0}개까지만 열 수 있어, 클라이언트를 동시에 최대 {1}개만 받습니다.',
  'Its limit on open files is below maxclients plus 32, and it is not allowed to raise the limit that far.':
    '열 수 있는 파일 수의 한도가 maxclients에 32를 더한 값보다 낮고, 한도를 그만큼 올릴 권한이 없습니다.',
  'If you need more connections, raise LimitNOFILE in systemd, --ulimit nofile in Docker, or ulimit -n in the shell.':
    '연결이 더 필요하면 systemd의 LimitNOFILE, Docker의 --ulimit nofile 또는 셸의 ulimit -n을 올리세요.',
  'This server received what looks like an HTTP request, and closed that connection. It logs this at most once a minute.':
    '이 서버가 HTTP 요청으로 보이는 데이터를 받고 그 연결을 닫았습니다. 이 로그는 1분에 최대 한 번만 남습니다.',
  'An HTTP health check, a metrics scraper or a browser uses the Redis port. A scanner or an attacker can also be the sender.':
    'HTTP 헬스 체크, 메트릭 수집기 또는 브라우저가 Redis 포트에 접속합니다. 스캐너나 공격자가 보냈을 수도 있습니다.',
  'Use redis-cli ping for health checks, and an exporter for metrics. Check that the port is closed to the internet, and that a password is set.':
    '헬스 체크에는 redis-cli ping을, 메트릭에는 exporter를 쓰세요. 포트가 인터넷에 열려 있지 않은지, 비밀번호가 설정되어 있는지 확인하세요.',
  'This server dropped the subscriber {0}, whose {1} of unsent messages reached client-output-buffer-limit pubsub. They are not sent again.':
    '보내지 못한 메시지가 {1} 쌓여 client-output-buffer-limit pubsub에 도달했으므로, 이 서버가 구독자 {0}의 연결을 끊었습니다. 이 메시지들은 다시 전송되지 않습니다.',
  'The subscriber hangs or reads too slowly, or a burst of large messages was published.':
    '구독자가 멈췄거나 너무 느리게 읽습니다. 큰 메시지가 한꺼번에 발행된 경우도 있습니다.',
  'Watch omem in CLIENT LIST TYPE pubsub. Speed up the subscriber, or raise client-output-buffer-limit pubsub, which is 32mb 8mb 60 by default.':
    'CLIENT LIST TYPE pubsub에서 omem을 지켜보세요. 구독자의 처리 속도를 높이거나 client-output-buffer-limit pubsub(기본값 32mb 8mb 60)을 올리세요.',
  'This server dropped the client {0}, which had {1} of unsent replies. Its commands may have run although it got no reply.':
    '보내지 못한 응답이 {1} 쌓여 이 서버가 클라이언트 {0}의 연결을 끊었습니다. 응답을 받지 못한 명령도 실행되었을 수 있습니다.',
  'A large reply, a long pipeline or MONITOR reached client-output-buffer-limit normal. Recent versions also limit clients that have not authenticated.':
    '큰 응답, 긴 파이프라인 또는 MONITOR 때문에 client-output-buffer-limit normal에 도달했습니다. 최근 버전은 인증하지 않은 클라이언트도 제한합니다.',
  'Read large values in parts, as with HSCAN, and shorten pipelines. Or raise client-output-buffer-limit normal, which is unlimited by default.':
    '큰 값은 HSCAN 등으로 나누어 읽고 파이프라인을 줄이세요. 또는 client-output-buffer-limit normal(기본값은 무제한)을 올리세요.',
  'This server dropped a client that had sent more unprocessed input than it allows. That input was not executed.':
    '처리되지 않은 입력이 허용량을 넘어 이 서버가 클라이언트의 연결을 끊었습니다. 그 입력은 실행되지 않았습니다.',
  'A value or a transaction is very large, or the client kept sending while it was blocked. Recent versions allow only 1 MB before authentication.':
    '값이나 트랜잭션이 매우 크거나, 클라이언트가 블로킹된 동안에도 계속 전송했습니다. 최근 버전은 인증 전에는 1 MB만 허용합니다.',
  'Send smaller values and batches, or raise client-query-buffer-limit, which is 1gb by default.':
    '값과 배치의 크기를 줄이거나 client-query-buffer-limit(기본값 1gb)을 올리세요.',
  'A script had blocked this server for {0} ms. Until the script ends, almost all commands get a BUSY error.':
    '스크립트가 이 서버를 {0}ms 동안 막고 있었습니다. 스크립트가 끝날 때까지 거의 모든 명령이 BUSY 오류를 받습니다.',
  'The script calls KEYS, works through a large collection, or loops forever.':
    '스크립트가 KEYS를 호출하거나, 큰 컬렉션을 순회하거나, 무한 루프에 빠졌습니다.',
  'This server exits at its start, because the locale that it should use is not installed.':
    '사용해야 할 로케일이 설치되어 있지 않아서 이 서버는 시작하다가 종료합니다.',
  'LANG, LC_ALL or locale-collate names a locale that the host or the image lacks.':
    'LANG, LC_ALL 또는 locale-collate가 호스트나 이미지에 없는 로케일을 가리킵니다.',
  'Compare LANG, LC_ALL and locale-collate with the output of locale -a. The locale C is always available.':
    'LANG, LC_ALL, locale-collate를 locale -a의 출력과 비교하세요. C 로케일은 항상 쓸 수 있습니다.',
  'This server exits at its start, because it could not create a thread.':
    '스레드를 만들지 못해서 이 서버는 시작하다가 종료합니다.',
  'The user or the container has reached its limit on processes or memory, or an old Docker forbids the system call clone3.':
    '사용자나 컨테이너가 프로세스 수나 메모리 한도에 도달했거나, 오래된 Docker가 clone3 시스템 콜을 막고 있습니다.',
  'Check ulimit -u, TasksMax in systemd, and pids.max of the container. Docker before 20.10.10 needs an upgrade.':
    'ulimit -u, systemd의 TasksMax, 컨테이너의 pids.max를 확인하세요. 20.10.10 이전의 Docker는 업그레이드해야 합니다.',
  'This server exits at its start, because it could not load its ACL file.':
    'ACL 파일을 읽어 들이지 못해서 이 서버는 시작하다가 종료합니다.',
  'The file that aclfile names is missing or not readable, or one of its lines is not a valid rule.':
    'aclfile이 가리키는 파일이 없거나 읽을 수 없거나, 올바른 규칙이 아닌 줄이 있습니다.',
  'Read the rest of this line in your log. It names the file, or the line that was rejected.':
    '로그에서 이 줄의 나머지를 읽어 보세요. 해당 파일이나 거부된 줄이 적혀 있습니다.',
  'Find the process on {0} with ss -ltnp. Use that server, or choose another port.':
    'ss -ltnp로 {0:을} 쓰는 프로세스를 찾으세요. 그 서버를 쓰거나 다른 포트를 고르세요.',
  'Split the script into shorter ones. SCRIPT KILL or FUNCTION KILL stops it unless it has written; then wait. SHUTDOWN NOSAVE NOW (before Redis 7, without NOW) loses unsaved writes, also on its replicas if it restarts as their primary.':
    '스크립트를 더 짧게 나누세요. 아직 쓰기를 하지 않았다면 SCRIPT KILL이나 FUNCTION KILL로 멈출 수 있고, 이미 썼다면 기다리세요. SHUTDOWN NOSAVE NOW(Redis 7 이전에는 NOW 없이)는 저장되지 않은 쓰기를 잃으며, 프라이머리로 재시작하면 복제본에서도 잃습니다.',
};
