/** The Korean narration of the lessons. Redis terms (SDOWN, WAIT, names of settings and events) are not translated. */
import { clusterKorean } from './lessons/clusterKorean.ts';
import { practiceKorean } from './lessons/practiceKorean.ts';
import { replicationKorean } from './lessons/replicationKorean.ts';
import { sentinelKorean } from './lessons/sentinelKorean.ts';

export const lessonsKorean: Readonly<Record<string, string>> = {
  ...replicationKorean,
  ...sentinelKorean,
  ...clusterKorean,
  ...practiceKorean,
};
