/** English templates for the results of a run with a declared dataset size. */
export const SIZE = {
  'scope.sized': '{software}; {placement}; {data} of data in {keys,} keys, written at {rate}',
  'size.speeds':
    'Assumed speeds (--speeds): network {network}, disk {disk}, save {save}, load {load}, write {write}, flush {flush}, fork {fork}. Times above 4 GB a server are extrapolated.',
  'size.unfilled':
    'the declared dataset was not stored before the plan began ({why}), so the results are not for that size',
  'size.tooEarly': 'no primary accepted it in time; let the first step wait for 15 s',
  'size.lost': '{extent}, which at this size is about {writes,} {writes|write|writes} ({amount})',
  'size.lostKeys': '{extent}, about {keys,} keys ({amount})',

  'size.summary': 'At this size: {facts}',
  'size.noWork': 'no full sync or loading was needed',
  'size.synced': 'the longest full sync took {time}',
  'size.loaded': 'the longest loading took {time}',
  'size.noneSynced': '{count} full {count|sync|syncs} began, and none was completed',
  'size.unfinished': '{nodes} had not finished loading or syncing at the end of the run',
  'size.loop': '{node} keeps loading or syncing and never recovers: {cause} ({attempts} attempts)',
  'size.attempts': '{cause} ({attempts} attempts)',
  'size.work.load': 'loading its data',
  'size.work.sync': 'its full sync',
  'size.work.service': 'recovering',
  'size.interrupted': '{node} was interrupted at {at}: {cause}',
  'size.outputBuffer': 'the writes during a full sync overflow client-output-buffer-limit',
  'size.timeout': 'repl-timeout expires during a full sync',
  'size.memory': 'a server exceeds its memory limit',
  'size.probe': 'a Kubernetes probe restarts the server',
  'size.grace': 'the grace period ends before the final save does',
  'size.capacity': 'the data do not fit, or the servers cannot keep up',

  'headroom.sync': 'replicas cannot resync',
  'headroom.save': 'background saves fail',
  'headroom.above': 'Headroom at {at}: {what} above {limit} ({cause}).',
  'headroom.always': 'Headroom at {at}: none; {what} even at {limit} ({cause}).',
  'headroom.none': 'Headroom at {at}: nothing broke up to {limit}, the most that was tried.',
  'headroom.unknown': 'Headroom was not measured: {why}.',
  'headroom.outOfTime': 'the time budget ran out',
  'headroom.noPrimary': 'the deployment has several independent primaries',

  'gate.killed': 'Servers are killed after {faults}: {cause}.',
  'gate.loops': 'Servers keep loading or syncing and never recover after {faults}: {cause}.',
  'gate.unfinishedSyncs': 'Servers were still loading or syncing at the time limit after {faults}.',
  'gate.marginal': 'Marginal, because the result changes at half or twice the assumed speeds: {faults}.',
} as const;
