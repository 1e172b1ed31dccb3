/** The numbers of the claims that each lesson shows. */
export const LESSON_CLAIMS: Readonly<Record<string, readonly number[]>> = {
  'one-write': [1],
  'rdb-and-aof': [32, 33],
  'one-replica': [3, 9],
  offsets: [5, 6, 7, 8],
  discovery: [10, 17],
  'one-failover': [11, 12, 20],
  'quorum-and-majority': [13, 21, 22],
  'two-sentinels': [16],
  'split-brain': [18],
  'unpersisted-primary': [34],
  'which-replica': [15],
  slots: [30, 31],
  'cluster-failover': [24, 25, 26],
  resharding: [27],
  'lost-majority': [28],
  pods: [23, 35],
};
