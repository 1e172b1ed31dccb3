/**
 * Handles signals: TERM and INT shut down like SHUTDOWN, a second INT exits at once, HUP is ignored, ABRT is reported
 * before it ends the process. Source: sigShutdownHandler in server.c and sigsegvHandler in debug.c of Redis 7.0, for
 * behaviour and messages.
 */
import { REDIS_VERSION, type ServerHandle } from '../index.ts';
import type { NodeHost } from './nodeHost.ts';

type ShutdownSignal = 'SIGTERM' | 'SIGINT';

/** Exit status after the second INT: nothing was saved. */
const NOT_CLEAN = 1;
const SIGABRT = 6;

export const listenToSignals = (host: NodeHost, handle: ServerHandle): void => {
  const shutDown = (signal: ShutdownSignal): void =>
    host.inTurn(() => {
      const phase = handle.phase();
      if (phase === 'ending' && signal === 'SIGINT') {
        host.logFromSignal('You insist... exiting now.');
        host.exit(NOT_CLEAN);
      } else {
        host.logFromSignal(
          phase === 'loading'
            ? 'Received shutdown signal during loading, scheduling shutdown.'
            : `Received ${signal} scheduling shutdown...`,
        );
        if (phase !== 'ending') handle.shutdown(signal);
      }
    });
  process.on('SIGTERM', () => shutDown('SIGTERM'));
  process.on('SIGINT', () => shutDown('SIGINT'));
  process.on('SIGHUP', () => {});
};

/** Somebody ends the process to see what it was doing. */
export const reportAbort = (host: NodeHost): void => {
  process.once('SIGABRT', () => {
    const report = [
      '=== REDIS BUG REPORT START: Cut & paste starting from here ===',
      `Redis ${REDIS_VERSION} crashed by signal: ${SIGABRT}, si_code: 0`,
      `------ STACK TRACE ------\n${new Error('SIGABRT').stack ?? ''}`,
      '=== REDIS BUG REPORT END. Make sure to include from START to END. ===',
    ];
    for (const line of report) host.log('warning', line);
    // Nobody listens any more, so now it ends the process.
    process.kill(process.pid, 'SIGABRT');
  });
};
