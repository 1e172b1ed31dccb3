/**
 * All Korean translations, keyed by message code. `test/unit/scenarios/locale/korean.test.ts` checks that none is
 * missing.
 */
import { type PhraseTable, prefixed } from '../../../engine/core/message.ts';
import { causeTable } from '../../../sim/base/text/causeWords.ts';
import { causesKorean } from './causes.ts';
import { checksKorean } from './checks.ts';
import { againstKorean, ciKorean } from './ci.ts';
import { claimsKorean } from './claims.ts';
import { deploymentsKorean } from './deployments.ts';
import { errorsKorean } from './errors.ts';
import { faultsKorean } from './faults.ts';
import { gateKorean } from './gate.ts';
import { helpKorean } from './help.ts';
import { kubernetesKorean } from './kubernetes.ts';
import { libraryKorean } from './library.ts';
import { marksKorean } from './marks.ts';
import { pagesKorean } from './pages.ts';
import { phrasesKorean } from './phrases.ts';
import { reportsKorean } from './reports.ts';
import { retiredKorean } from './retired.ts';
import { binariesKorean, runtimeKorean } from './runtime.ts';
import { scenariosKorean } from './scenarios.ts';
import { targetsKorean } from './targets.ts';
import { teachesKorean } from './teaches.ts';
import { wordsKorean } from './words.ts';
import { fixesKorean } from './fixes.ts';
import { platformsKorean } from './platforms.ts';
import { chartsKorean, operatorsKorean } from './charts.ts';
import { liveKorean } from './live.ts';
import { clusterMessagesKorean } from './logs/clusterMessages.ts';
import { persistenceMessagesKorean } from './logs/persistenceMessages.ts';
import { processMessagesKorean } from './logs/processMessages.ts';
import { replicationMessagesKorean } from './logs/replicationMessages.ts';
import { sentinelMessagesKorean } from './logs/sentinelMessages.ts';
import { logsKorean } from './logs/reports.ts';
import { sizesKorean } from './sizes.ts';

/**
 * The Korean tables for messages whose English is written directly in the source. Each is keyed by that English text.
 */
export const SENTENCES: readonly Readonly<Record<string, string>>[] = [
  wordsKorean,
  binariesKorean,
  targetsKorean,
  reportsKorean,
  checksKorean,
  fixesKorean,
  ciKorean,
  againstKorean,
  errorsKorean,
  runtimeKorean,
  deploymentsKorean,
  kubernetesKorean,
  libraryKorean,
  helpKorean,
  faultsKorean,
  scenariosKorean,
  claimsKorean,
  pagesKorean,
  platformsKorean,
  operatorsKorean,
  chartsKorean,
  sizesKorean,
  liveKorean,
  logsKorean,
  processMessagesKorean,
  persistenceMessagesKorean,
  replicationMessagesKorean,
  sentinelMessagesKorean,
  clusterMessagesKorean,
];

const sentences: Readonly<Record<string, string>> = Object.assign({}, ...SENTENCES);

export const korean: PhraseTable = {
  ...retiredKorean,
  ...phrasesKorean,
  ...gateKorean,
  ...causeTable(causesKorean),
  ...prefixed('teaches', teachesKorean),
  ...prefixed('mark', marksKorean),
  ...sentences,
};
