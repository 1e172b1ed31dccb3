/**
 * The labels of run metrics in the web UI. English labels come from the table of metrics, and this file has the Korean.
 * A label without a translation falls back to English.
 */
import { language } from './text.ts';

const KOREAN: Readonly<Record<string, string>> = {
  acknowledged: 'OK로 응답한 쓰기',
  lost: '그중 유실',
  bugs: '허용된 원인 없는 유실',
  unknown: '결과를 모름',
  unavailableMs: '쓰기 중단',
  downtimeMs: '중단 시간',
  failovers: '성공한 페일오버',
  failoverMs: '가장 긴 페일오버',
  fullSyncs: '전체 동기화',
  staleMs: '가장 오래된 읽기',
  violated: '위반된 검사',
  waitedLost: 'WAIT로 확인되고도 유실',
  refused: '거절된 계획 항목',
};

export const metricText = ({ name, what }: { readonly name: string; readonly what: string }): string =>
  language === 'ko' ? (KOREAN[name] ?? what) : what.replace(/ ms$/, '');
