/**
 * The labels of the action menu. English labels come from the table of fault kinds, and this file has the Korean. A
 * label without a translation falls back to English, so a new fault kind is usable immediately.
 */
import { describeTarget } from '../../scenarios/authoring/describeTarget.ts';
import { targetsKorean } from '../../scenarios/locale/ko/targets.ts';
import { targetPhrase } from '../../sim/fault/targetPhrase.ts';
import { renderMessage } from '../../sim/base/text/phrase.ts';
import type { PlanEntry } from '../../sim/model/scenario.ts';
import type { Action, ActionField } from '../model/actions.ts';
import type { ActionName, CommandFault } from '../../sim/base/text/stepKindName.ts';
import { TABLES, language, text } from '../texts/text.ts';

const KOREAN_ACTIONS: Readonly<Record<string, string>> = {
  kill: '프로세스 강제 종료하기',
  terminate: '프로세스에 종료 요청하기 (SIGTERM)',
  deletePod: '파드로서 삭제하기 (Kubernetes)',
  rollingUpdate: '롤링 업데이트 (Kubernetes)',
  power: '전원 끊기',
  pause: '프로세스 멈추기',
  slow: '느리게 하기',
  start: '프로세스 시작',
  boot: '서버 부팅',
  isolate: '나머지 모두와 끊기',
  cut: '이 링크를 양방향으로 끊기',
  cutOneWay: '이 방향만 끊기',
  split: '두 편으로 네트워크 나누기',
  clog: '지연 넣기',
  jitter: '들쭉날쭉한 지연 넣기',
  lossy: '세그먼트 잃게 하기',
  reset: '연결 리셋',
  clockJump: '시계를 건너뛰게 하기',
  slowDisk: '느린 디스크',
  fullDisk: '가득 찬 디스크',
  promote: '수동 승격 (REPLICAOF NO ONE)',
  restart: '재시작',
  resume: '재개',
  repair: '장애를 끝내고 재시작',
  heal: '네트워크 단절과 링크 장애 풀기',
  bandwidth: '대역폭 좁히기',
  stuckDisk: '멈춘 디스크',
};

const KOREAN_FIELDS: Readonly<Record<string, string>> = {
  forMs: '지속 시간(ms, 선택)',
  delayMs: '지연(ms)',
  upToMs: '최대 지연(ms)',
  percent: '퍼센트',
  times: '배 느리게',
  byMs: '밀리초',
  to: '상대',
  side: '한쪽 편(나머지는 다른 편)',
  bytesPerSecond: '초당 바이트',
};

/** The short names of the plan steps that have no `trouble.KIND` text. English uses the names of the scenario files. */
const KOREAN_STEPS: Readonly<Record<ActionName | CommandFault | 'power' | 'kill' | 'pause' | 'partition', string>> = {
  power: '전원 차단',
  kill: '강제 종료',
  pause: '일시 정지',
  partition: '네트워크 단절',
  boot: '부팅',
  start: '시작',
  stop: '중지',
  upgrade: '업그레이드',
  command: '명령',
  promote: '승격',
  follow: '복제 시작',
  point: 'DNS 변경',
  heal: '네트워크 복구',
  repair: '복구',
  deletePod: '파드 삭제',
  rollingUpdate: '롤링 업데이트',
  drain: '드레인',
  scale: '파드 수 변경',
  moveSlots: '슬롯 이동',
  fixSlots: '슬롯 복구',
  addNode: '노드 추가',
  moveReplica: '복제본 이동',
  removeNode: '노드 제거',
  requestLost: '요청 유실',
  replyLost: '응답 유실',
  delayed: '지연',
  paused: '앱 일시 정지',
  killed: '앱 강제 종료',
  killedBefore: '전송 전 앱 강제 종료',
  primaryLost: '프라이머리 다운',
};

/** Returns the label of a fault or an action on the timeline. */
export const stepLabel = (kind: string): string => {
  if (language !== 'ko') return kind;
  const [steps, texts]: readonly Readonly<Record<string, string>>[] = [KOREAN_STEPS, TABLES.ko];
  return steps?.[kind] ?? texts?.[`trouble.${kind}`] ?? kind;
};

/** Returns an action's menu label, with an ellipsis if it opens a form. */
export const actionText = ({ name, label, fields }: Action): string =>
  `${language === 'ko' ? (KOREAN_ACTIONS[name] ?? label) : label}${fields.length === 0 ? '' : '…'}`;

export const fieldText = ({ name, label }: ActionField): string =>
  language === 'ko' ? (KOREAN_FIELDS[name] ?? label) : label;

/** Describes a plan step's target and parameters. */
export const targetText = (entry: PlanEntry): string =>
  describeTarget(
    entry,
    (seconds) => text('report.lasting', { seconds }),
    (target) => {
      const role = language === 'ko' ? targetPhrase(target) : null;
      return role === null ? target : renderMessage(role, targetsKorean);
    },
    (count) => text('report.groups', { count }),
  );
