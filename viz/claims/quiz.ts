/**
 * The statements of the "True or false?" quiz. Each is tested by some cases of one claim of `faultline claims`.
 *
 * Invariant: one rule grades them all. A statement is true if all its runs agree with it, and false otherwise.
 */
import type { ClaimResult } from '../../scenarios/catalog/claims/claim.ts';
import type { Language } from '../texts/language.ts';

export interface QuizStatement extends Readonly<Record<Language, string>> {
  /** The number of the claim whose runs test the statement. No two statements have the same claim. */
  readonly claim: number;
  /** The indexes of the claim's cases that apply. */
  readonly cases: readonly number[];
  /** Whether the statement says the opposite of these cases. */
  readonly isOpposite?: true;
}

export const QUIZ: readonly QuizStatement[] = [
  {
    claim: 4,
    cases: [0],
    isOpposite: true,
    en: 'If there are no sentinels and the primary dies, one of its replicas promotes itself.',
    ko: '센티널이 없을 때 프라이머리가 다운되면, 복제본 하나가 스스로 승격한다.',
  },
  {
    claim: 9,
    cases: [0],
    en: 'A primary replies OK to a write without waiting for its replicas.',
    ko: '프라이머리는 복제본을 기다리지 않고 쓰기에 OK로 응답한다.',
  },
  {
    claim: 8,
    cases: [0],
    en: 'A replica that was cut off can catch up without a new snapshot.',
    ko: '연결이 끊겼던 복제본은 새 스냅샷 없이도 따라잡을 수 있다.',
  },
  {
    claim: 2,
    cases: [0, 1],
    en: 'Once the primary has replied OK, its replicas return the new value.',
    ko: '프라이머리가 OK로 응답하고 나면, 복제본은 새 값을 반환한다.',
  },
  {
    claim: 6,
    cases: [0],
    en: 'A replica gets a new replication ID when it is promoted.',
    ko: '복제본은 승격되면 새 복제 ID를 받는다.',
  },
  {
    claim: 32,
    cases: [0],
    isOpposite: true,
    en: 'With snapshots enabled, acknowledged writes survive a power loss.',
    ko: '스냅샷을 켜 두면, OK로 응답한 쓰기는 정전에도 보존된다.',
  },
  {
    claim: 33,
    cases: [0],
    en: 'With an AOF on a healthy disk, acknowledged writes survive a crash of the Redis process.',
    ko: '정상적인 디스크에 AOF를 쓰면, OK로 응답한 쓰기는 Redis 프로세스가 크래시해도 보존된다.',
  },
  {
    claim: 34,
    cases: [0],
    en: 'A primary that restarts empty gets its data back from its replicas.',
    ko: '빈 채로 재시작한 프라이머리는 복제본에서 데이터를 되찾는다.',
  },
  {
    claim: 20,
    cases: [0],
    isOpposite: true,
    en: 'With quorum 2, one sentinel that cannot reach the primary starts a failover.',
    ko: '쿼럼이 2일 때, 프라이머리에 닿지 못하는 센티널이 하나만 있어도 페일오버가 시작된다.',
  },
  {
    claim: 16,
    cases: [1],
    isOpposite: true,
    en: "With one sentinel on each of two machines, the loss of the primary's machine leads to a failover.",
    ko: '서버 두 대에 센티널을 하나씩 두면, 프라이머리의 서버를 잃었을 때 페일오버가 일어난다.',
  },
  {
    claim: 12,
    cases: [0],
    en: 'After a failover, the sentinels point the other replicas at the new primary.',
    ko: '페일오버 뒤에는 센티널이 나머지 복제본을 새 프라이머리에 연결한다.',
  },
  {
    claim: 15,
    cases: [0],
    en: 'Sentinel never promotes a replica with `replica-priority 0`, even if it is the only one.',
    ko: '센티널은 `replica-priority 0`인 복제본을, 그것이 유일한 복제본이어도 승격하지 않는다.',
  },
  {
    claim: 30,
    cases: [0],
    isOpposite: true,
    en: 'A cluster node forwards a command to the node that owns its key.',
    ko: '클러스터 노드는 명령을 그 키를 소유한 노드로 전달한다.',
  },
  {
    claim: 27,
    cases: [0],
    en: 'A cluster keeps accepting writes while slots move to another node.',
    ko: '클러스터는 슬롯을 다른 노드로 옮기는 동안에도 쓰기를 받는다.',
  },
  {
    claim: 28,
    cases: [0],
    en: 'If two of three primaries die at once, the cluster stops, although both have a replica.',
    ko: '프라이머리 셋 중 둘이 동시에 다운되면, 둘 다 복제본이 있어도 클러스터가 멈춘다.',
  },
  {
    claim: 24,
    cases: [1],
    en: 'By default, the other shards of a cluster serve without interruption when one primary dies.',
    ko: '기본 설정에서는 프라이머리 하나가 다운되어도 클러스터의 다른 샤드는 중단 없이 동작한다.',
  },
];

/** Returns whether the runs of one of its claim's cases agree with a statement. */
export const agrees = ({ isOpposite }: QuizStatement, { cases }: ClaimResult, index: number): boolean =>
  cases[index]?.holds === (isOpposite !== true);

export const isTrue = (statement: QuizStatement, result: ClaimResult): boolean =>
  statement.cases.every((index) => agrees(statement, result, index));
