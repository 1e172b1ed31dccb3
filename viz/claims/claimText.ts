/** The texts of the "True or false?" page. The claims themselves are translated with the CLI's messages. */
import { type Phrase, renderMessage } from '../../sim/base/text/phrase.ts';
import { language } from '../texts/text.ts';

const english = {
  intro:
    'Here are {count} statements about Redis. Guess first; your browser then simulates the statement. One run that contradicts it makes it false.',
  all: 'All {count} claims that Faultline tests, with their conditions',
  simulate: 'Simulate',
  'guess.true': 'True',
  'guess.false': 'False',
  'verdict.holds': 'True',
  'verdict.holds if': 'Only under a condition',
  'verdict.refuted': 'False',
  condition: 'True if {condition}.',
  right: 'Your guess was right.',
  wrong: 'Your guess was “{guess}”.',
  score: '{right} of {judged} right, {left} to go',
  reset: 'Start again',
  waiting: 'Waiting for an earlier statement…',
  running: 'Simulating…',
  failed: 'The simulation failed. Reload the page to try again. {message}',
  counterexample: 'Counterexample:',
  tested: 'This run tests claim {n}',
  testedStatement: 'This run tests statement {n} of the quiz',
  otherRun: 'These figures are from the built-in scenario with seed {seed}. The run shown here may differ.',
  'link.run': 'Watch the run',
  'link.seed': 'Watch seed {seed}',
  'link.against': 'Watch the second run',
  'link.sentinels': 'Open the table for {sentinels} sentinels with quorum {quorum}',
  'link.primaries': 'Open the table for {primaries} primaries',
  'link.lesson': 'Lesson: {title}',
  'link.page': 'Open in “True or false?”',
};

const korean: typeof english = {
  intro:
    'Redis에 관한 문장 {count}개입니다. 먼저 답을 고르면 브라우저가 그 문장을 시뮬레이션합니다. 문장과 어긋나는 실행이 하나라도 있으면 거짓입니다.',
  all: 'Faultline이 검증하는 주장 {count}개와 그 조건',
  simulate: '시뮬레이션',
  'guess.true': '참',
  'guess.false': '거짓',
  'verdict.holds': '참',
  'verdict.holds if': '조건부로 참',
  'verdict.refuted': '거짓',
  condition: '조건: {condition}.',
  right: '정답입니다.',
  wrong: '고른 답은 “{guess}”입니다.',
  score: '{judged}개 중 {right}개 정답, {left}개 남음',
  reset: '다시 풀기',
  waiting: '앞의 시뮬레이션을 기다리는 중…',
  running: '시뮬레이션 중…',
  failed: '시뮬레이션에 실패했습니다. 페이지를 새로 고쳐 다시 시도하세요. {message}',
  counterexample: '반례:',
  tested: '이 실행은 {n}번 주장을 검증합니다',
  testedStatement: '이 실행은 퀴즈의 {n}번 문장을 검증합니다',
  otherRun: '기본 시나리오를 시드 {seed:으로} 실행해 측정한 값입니다. 지금 보는 실행과 다를 수 있습니다.',
  'link.run': '실행 보기',
  'link.seed': '시드 {seed} 보기',
  'link.against': '비교한 실행 보기',
  'link.sentinels': '센티널 {sentinels}개, 쿼럼 {quorum}의 표 열기',
  'link.primaries': '프라이머리 {primaries}개의 표 열기',
  'link.lesson': '레슨: {title}',
  'link.page': '“참? 거짓?”에서 보기',
};

export const claimText = (code: keyof typeof english, values: Phrase['values'] = {}): string =>
  renderMessage({ code, values }, language === 'ko' ? korean : english);
