/**
 * Handles signals: TERM and INT shut down like SHUTDOWN, a second INT exits immediately, HUP is ignored, and ABRT logs
 * a crash report before it terminates the process. Source: sigShutdownHandler in server.c and sigsegvHandler in debug.c
 * of Redis 7.0, for behaviour and messages.
 */
import { REDIS_VERSION, type ServerHandle } from '../index.ts';
import type { NodeHost } from './nodeHost.ts';

type ShutdownSignal = 'SIGTERM' | 'SIGINT';

/** The exit status after a second SIGINT, which exits without saving. */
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

/** Logs a crash report on SIGABRT, which an operator sends to see what the process was doing. */
export const reportAbort = (host: NodeHost): void => {
  process.once('SIGABRT', () => {
    const report = [
      '=== REDIS BUG REPORT START: Cut & paste starting from here ===',
      `Redis ${REDIS_VERSION} crashed by signal: ${SIGABRT}, si_code: 0`,
      `------ STACK TRACE ------\n${new Error('SIGABRT').stack ?? ''}`,
      '=== REDIS BUG REPORT END. Make sure to include from START to END. ===',
    ];
    for (const line of report) host.log('warning', line);
    // The handler has been removed, so this time the signal terminates the process.
    process.kill(process.pid, 'SIGABRT');
  });
};
