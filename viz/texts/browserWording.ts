/**
 * Rewords the messages that advise a flag of the command, for results that were made in the web UI. Each row has a
 * message's code, and its English and Korean templates there. `test/gate/page/checkWording.test.ts` finds the
 * messages that need a row.
 */
import type { Phrase, Wording } from '../../engine/core/message.ts';
import type { Language } from './language.ts';
import type { Localize } from './localizer.ts';

type Row = readonly [code: string, english: string, korean: string];

export const WITHOUT_FLAGS: readonly Row[] = [
  [
    'Persistence is switched off: if this is a cache, pass --cache.',
    'Persistence is switched off: if this is a cache, the loss may be acceptable.',
    '영속성이 꺼져 있습니다. 캐시라면 유실을 감수할 수도 있습니다.',
  ],
  [
    'assuming that nothing restarts a server that exits; if systemd or another supervisor does, add --supervised',
    'assuming that nothing, such as systemd, restarts a server that exits',
    '종료된 서버를 systemd 등이 재시작하지 않는다고 가정합니다',
  ],
  [
    '{0} was not read, although docker compose reads it; add it with -f',
    '{0} was not read, although docker compose reads it',
    'docker compose가 읽는 {0:을} 읽지 않았습니다',
  ],
  [
    '--fix cannot write this, so change it by hand: {0}.',
    'This cannot be written to your files, so change it manually: {0}.',
    '파일에 자동으로 적용할 수 없으므로 직접 바꾸세요: {0}.',
  ],
  [
    '{0} runs Redis, but only in the profile {1}: add --profile {2}',
    '{0} runs Redis, but only in the profile {1}: add a file .env with COMPOSE_PROFILES={2}',
    '{0:은} Redis를 실행하지만 {1} 프로필에서만 시작됩니다. COMPOSE_PROFILES={2} 줄이 있는 .env 파일을 함께 선택하세요',
  ],
  [
    'variable {0} is not set; add it to .env next to the file, pass --env {1}=VALUE, or give it a default: {2}',
    'variable {0} is not set; add a file .env that sets it, or give it a default: {2}',
    '변수 {0}에 값이 없습니다. 값을 지정한 .env 파일을 함께 선택하거나 기본값을 지정하세요: {2}',
  ],
  [
    'each container fails independently, and check also fails their shared Docker host unless you separate them with the labels faultline.machine and faultline.zone, --place or --spread',
    'each container fails independently, and so does their shared Docker host unless you separate them with the labels faultline.machine and faultline.zone',
    '컨테이너는 각각 따로 장애를 겪고, 컨테이너가 공유하는 Docker 호스트의 장애도 실행합니다. faultline.machine, faultline.zone 레이블로 나눠 배치할 수 있습니다',
  ],
  [
    '{0}: nothing keeps the pods of {1} apart; assuming one node per pod (check --place tests a shared node)',
    '{0}: nothing keeps the pods of {1} apart; assuming one node per pod',
    '{0}: {1}의 파드를 분산하는 설정이 없습니다. 파드마다 노드가 하나라고 가정합니다',
  ],
  [
    '{0}: only prefers a separate node for each pod of {1}; assuming one node per pod (check --place tests a shared node)',
    '{0}: only prefers a separate node for each pod of {1}; assuming one node per pod',
    '{0}: {1}의 파드를 서로 다른 노드에 두도록 선호만 합니다. 파드마다 노드가 하나라고 가정합니다',
  ],
  [
    'assuming that no HAProxy pod shares a node with a Redis pod (use check --place to test a shared node)',
    'assuming that no HAProxy pod shares a node with a Redis pod',
    'HAProxy 파드와 Redis 파드가 노드를 공유하지 않는다고 가정합니다',
  ],
  [
    'everything runs as {0}, the first version that fits the names and directives of the files; use --as to choose another',
    'everything runs as {0}, the first version that fits the names and directives of the files',
    '파일의 이름과 지시어에 맞는 첫 버전인 {0:으로} 모두 실행합니다',
  ],
  [
    'everything runs as {0}: no file specifies a version; use --as to choose one',
    'everything runs as {0}: no file specifies a version',
    '버전을 지정한 파일이 없어 모두 {0:으로} 실행합니다',
  ],
  [
    "is output of INFO, which does not describe the deployment; pass {0}, and add a data node's INFO with --info to use its size and write rate",
    'is output of INFO, which does not describe the deployment; choose {0}',
    'INFO의 출력이며 배포를 설명하지 않습니다. 다음 중 하나를 선택하세요: {0}',
  ],
  [
    '{0}: {1} are copies of one server, but none replicates another, so each holds different data; if that is intended, check one with --group {2}',
    '{0}: {1} are copies of one server, but none replicates another, so each holds different data; if that is intended, set the number of copies to 1 to check one',
    '{0}: {1:은} 한 서버의 사본이지만 서로 복제하지 않으므로 각각 다른 데이터를 가집니다. 의도한 구성이라면 사본 수를 1로 바꿔 검사하세요',
  ],
  [
    'contains no values for a supported chart; name the chart with --chart, or {0}',
    'contains no values for a supported chart; {0}',
    '지원하는 차트의 values가 없습니다. {0}',
  ],
  [
    'belongs to a chart that is not recognised; name the chart with --chart, or {0}',
    'belongs to a chart that is not recognised; {0}',
    '알 수 없는 차트의 키입니다. {0}',
  ],
  [
    '{0} ignores {1}, but cloudpirates/{2} does not; if that is your chart, pass --chart cloudpirates/{3}',
    '{0} ignores {1}, but cloudpirates/{2} does not; if that is your chart, check the output of helm template',
    '{1}: {0} 차트는 무시하지만 cloudpirates/{2} 차트는 사용하는 키입니다. 그 차트를 쓴다면 helm template의 출력을 검사하세요',
  ],
  [
    'a write rate of {0} cannot be sustained: the {1} speed of {2} allows {3}; set your own with --speeds {4}=RATE',
    'a write rate of {0} cannot be sustained: the {1} speed of {2} allows {3}',
    '쓰기 속도 {0}는 유지할 수 없습니다. {1} 속도 {2}로는 {3}까지 가능합니다',
  ],
  [
    "{0} deployments found in {1} ({2}); specify one as an argument, or under 'files' in faultline.yaml",
    '{0} deployments found in {1} ({2}); choose the files of one',
    '{1}에서 배포 {0}개를 찾았습니다({2}). 그중 하나의 파일을 선택하세요',
  ],
  [
    '{0}: a folder with an override file must be the last argument',
    'a folder with an override file cannot be checked together with other folders',
    '오버라이드 파일이 있는 폴더는 다른 폴더와 함께 검사할 수 없습니다',
  ],
  [
    'There were too many events: those before {0} were dropped. Use --since or --until to see others.',
    'There were too many events: those before {0} were dropped. Choose shorter logs to see others.',
    '이벤트가 너무 많아 {0} 이전 것은 버렸습니다. 다른 이벤트를 보려면 더 짧은 로그를 선택하세요.',
  ],
  [
    'There were too many events: those after {0} were dropped. Use --since or --until to see others.',
    'There were too many events: those after {0} were dropped. Choose shorter logs to see others.',
    '이벤트가 너무 많아 {0} 이후 것은 버렸습니다. 다른 이벤트를 보려면 더 짧은 로그를 선택하세요.',
  ],
  [
    'Only the last {0} of {1} failures of primaries are explained. Use --until to see earlier ones.',
    'Only the last {0} of {1} failures of primaries are explained. Choose shorter logs to see earlier ones.',
    '프라이머리 장애 {1}건 중 마지막 {0}건만 설명합니다. 이전 장애를 보려면 더 짧은 로그를 선택하세요.',
  ],
  [
    'scope',
    '{software}; {placement}; {rate,} {rate|operation|operations} per second on a tiny dataset',
    '{software}, {placement}, 아주 작은 데이터에 초당 연산 {rate,}회',
  ],
  ['scope.chartAssumed', 'chart {chart} {version} (assumed)', '{chart} {version} 차트(가정)'],
  [
    'summary.unmodelled',
    'Server behaviour not modelled (docs/reference/versions.md): {names}',
    '모델링하지 않은 서버 동작(docs/reference/versions.md): {names}',
  ],
  [
    'gate.slowDns',
    'If DNS takes {seconds} s to deny the name of a stopped container, sentinels do not fail over ({id}). The other results assume fast DNS.',
    '멈춘 컨테이너의 이름이 없다는 DNS 응답에 {seconds}초가 걸리면 센티널이 페일오버하지 않음({id}). 다른 결과는 DNS가 빠르다고 가정함.',
  ],
  [
    'gate.dnsUncached',
    'Pod names are assumed to change immediately, without a cache in CoreDNS.',
    '파드 이름은 CoreDNS의 캐시 없이 즉시 바뀐다고 가정함.',
  ],
  [
    'size.speeds',
    'Assumed speeds: network {network}, disk {disk}, save {save}, load {load}, write {write}, flush {flush}, fork {fork}. Times above 4 GB a server are extrapolated.',
    '가정한 속도: network {network}, disk {disk}, save {save}, load {load}, write {write}, flush {flush}, fork {fork}. 서버당 4 GB를 넘는 크기의 시간은 외삽한 값입니다.',
  ],
  // The web UI has no time budget, so runs are missing only if the user stopped the check.
  [
    'Time ran out, so the worst loss and downtime are not known.',
    'The check was stopped, so the worst loss and downtime are not known.',
    '검사를 중지했으므로 최악의 유실과 중단 시간은 알 수 없습니다.',
  ],
  [
    'not known, because time ran out before {0}',
    'not known, because the check was stopped before {0}',
    '{0} 전에 검사를 중지해 알 수 없음',
  ],
];

/** Returns a localiser that uses these wordings, also for the messages inside a message. */
export const withoutFlags = (localize: Localize, language: Language): Localize => {
  const templates = new Map(
    WITHOUT_FLAGS.map(([code, english, korean]) => [code, language === 'ko' ? korean : english]),
  );
  // A code that no table has is its own template.
  const reworded = ({ code, values }: Phrase): Phrase => ({
    code: templates.get(code) ?? code,
    values: Object.fromEntries(
      Object.entries(values).map(([name, value]) => [name, typeof value === 'object' ? reworded(value) : value]),
    ),
  });
  return (message: Wording) => localize(typeof message === 'string' ? message : reworded(message));
};
