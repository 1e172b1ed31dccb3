/**
 * The last steps of a sentinel's start-up, after its configuration is read and its port is open: it generates an ID if
 * needed, and reports the primaries that it monitors.
 * Source: sentinelIsRunning, sentinelGenerateInitialMonitorEvents in sentinel.c of Redis 7.0.
 */
import { EMPTY } from '../core/bytes.ts';
import { announceMonitored } from './monitorCommands.ts';
import { ID_LENGTH, type Sentinel } from './sentinel.ts';

/** Returns false if the sentinel must not start; the reason is logged. */
export const prepareSentinel = (sentinel: Sentinel): boolean => {
  const { host, services } = sentinel;
  if (sentinel.id === EMPTY) {
    sentinel.id = services.random.hex(ID_LENGTH);
    // Other sentinels count votes by this ID, so it must be the same after a restart.
    if (!services.saveConfig()) {
      host.log('warning', 'Sentinel config file is not writable. Exiting...');
      host.exit(1);
      return false;
    }
  }
  host.log('warning', `Sentinel ID is ${sentinel.id}`);
  for (const primary of sentinel.primaries.values()) {
    sentinel.noteEpochs(primary);
    announceMonitored(sentinel, primary);
  }
  return true;
};
