/**
 * Start-up steps shared by servers and sentinels: the first log lines, TLS and ACL setup, and `dir`.
 * Source: redisAsciiArt in server.c and setConfigDirOption in config.c of Redis 7.0, for behaviour; the banner is our
 * own.
 */
import { type Host, HostFileError } from '../host.ts';
import type { Bytes } from '../core/bytes.ts';
import { REDIS_VERSION } from '../versions.ts';
import { loadAclAtStart } from './access/aclFile.ts';
import type { ListeningSockets } from './clients/listeningSockets.ts';
import type { Config } from './config/config.ts';
import { startTls } from './config/tls.ts';

/** Sets up TLS and ACL users before clients are accepted. On failure, exits the process and returns false. */
export const startAccess = (host: Host, config: Config): boolean =>
  startTls(host, config) && loadAclAtStart(host, config);

/** Logs one line, or with `always-show-logo` a banner. Tools read the process ID from the banner. */
export const logStart = (host: Host, config: Config, mode: 'standalone' | 'cluster' | 'sentinel'): void => {
  const port = config.number('port');
  if (!config.flag('always-show-logo')) {
    host.log('notice', `Running mode=${mode}, port=${port}.`);
    return;
  }
  host.log(
    'notice',
    `${BANNER_EDGE}\n` +
      ` Faultline, the engine of Redis ${REDIS_VERSION} (64 bit)\n\n Running in ${mode} mode\n Port: ${port}\n PID: ${host.pid}\n${BANNER_EDGE}\n`,
  );
};

/** Sets the process title, and updates it whenever the listening sockets or `proc-title-template` change. */
export const bindProcessTitle = (
  config: Config,
  listening: ListeningSockets,
  titled: ((config: Config) => void) | undefined,
): void => {
  if (titled === undefined) return;
  const title = (): void => titled(config);
  listening.reopened = title;
  config.onChange('proc-title-template', () => {
    title();
    return null;
  });
  title();
};

const BANNER_EDGE = '='.repeat(60);

/**
 * Makes `dir` show the working directory, and lets CONFIG SET change it. `directory` is the initial directory, or null
 * to show the configured value.
 */
export const bindWorkingDirectory = (host: Host, config: Config, directory: Bytes | null): void => {
  let present = directory;
  if (directory !== null) config.compute('dir', () => present as Bytes);
  const configured = config.text('dir');
  config.onChange('dir', () => {
    const wanted = config.text('dir');
    if (present === null && wanted === configured) return null;
    try {
      present = host.files.changeDirectory(wanted);
    } catch (failure) {
      if (failure instanceof HostFileError) return failure.message;
      throw failure;
    }
    return null;
  });
};
