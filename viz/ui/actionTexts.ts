/**
 * The labels of the action menu. English labels come from the table of fault kinds, and this file has the Korean. A
 * label without a translation falls back to English, so a new fault kind is usable immediately.
 */
import { targetsKorean } from '../../scenarios/locale/ko/targets.ts';
import { targetPhrase } from '../../sim/fault/targetPhrase.ts';
import { renderMessage } from '../../sim/base/text/phrase.ts';
import type { PlanEntry } from '../../sim/model/scenario.ts';
import type { Action, ActionField } from '../model/actions.ts';
import { commandText } from '../../sim/base/schema/commandWords.ts';
import type { PlanValue } from '../../sim/base/schema/parameters.ts';
import { commandFaultOf } from '../../sim/fault/commandKind.ts';
import { STEP_NAMES } from '../texts/stepNames.ts';
import { TABLES, language, text, textOf } from '../texts/text.ts';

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

/** Returns the label of a fault or an action on the timeline. */
export const stepLabel = (kind: string): string => STEP_NAMES[language][kind] ?? kind;

/** Returns the name of a plan step. A fault at a command is named after what happens to the command. */
export const stepName = (entry: PlanEntry): string => stepLabel(commandFaultOf(entry) ?? entry.do);

/** Returns an action's menu label, with an ellipsis if it opens a form. */
export const actionText = ({ name, label, fields }: Action): string =>
  `${language === 'ko' ? (KOREAN_ACTIONS[name] ?? label) : label}${fields.length === 0 ? '' : '…'}`;

export const fieldText = ({ name, label }: ActionField): string =>
  language === 'ko' ? (KOREAN_FIELDS[name] ?? label) : label;

const roleText = (target: string): string => {
  const role = language === 'ko' ? targetPhrase(target) : null;
  return role === null ? target : renderMessage(role, targetsKorean);
};

const valueText = (value: PlanValue): string => {
  if (typeof value !== 'object') return typeof value === 'number' ? String(value) : roleText(String(value));
  if (!value.some((item) => Array.isArray(item))) return commandText(value);
  return value.map((side) => [side].flat().map(String).map(roleText).join(' + ')).join(' | ');
};

/** The parameters that the step's name already states, or that only serve a replay. */
const UNSHOWN: readonly string[] = ['fault', 'untilMicros'];

/** Describes a plan step's target and parameters. A parameter without a text `parameter.NAME` shows only its value. */
export const targetText = ({ target, with: parameters = {}, forMs }: PlanEntry): string =>
  [
    ...(target === undefined ? [] : [roleText(target)]),
    ...Object.entries(parameters)
      .filter(([name, value]) => value !== false && !UNSHOWN.includes(name))
      .map(([name, given]) => {
        const [key, value] = [`parameter.${name}`, valueText(given)];
        return Object.hasOwn(TABLES.en, key) ? textOf(key, { value }) : value;
      }),
    ...(forMs === undefined ? [] : [text('report.lasting', { seconds: forMs / 1000 })]),
  ].join(', ');
