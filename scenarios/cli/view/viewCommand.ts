/**
 * `faultline view`: serves the web UI on 127.0.0.1, optionally with a file opened, until interrupted. Ctrl-C exits with
 * 0.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { translate } from '../../node/io/language.ts';
import { type OpenedFile, readOpened } from './openedFile.ts';
import { servePage } from './pageServer.ts';
import type { ReplayFlags } from '../options/replayInput.ts';
import { interrupted } from '../output/terminal.ts';

export interface ViewFlags extends ReplayFlags {
  readonly port?: string;
}

const PORT_MAX = 65_535;

/** Parses `--port`: an integer up to 65535, where 0 means any free port. */
export const parsePort = (text: string): number => {
  const port = /^\d{1,5}$/.test(text) ? Number(text) : -1;
  if (port < 0 || port > PORT_MAX)
    throw new ConfigError(said`--port: expected an integer from 0 to ${PORT_MAX}, got '${text}'`);
  return port;
};

/** Serves the web UI until SIGINT or SIGTERM. Invalid input throws before the server starts. */
export const viewCommand = async (path: string | undefined, flags: ViewFlags): Promise<number> => {
  const port = parsePort(flags.port ?? '0');
  const server = await servePage(port, path === undefined ? null : await open(path, flags));
  const ended = interrupted();
  process.stdout.write(`${server.address}\n`);
  if (process.stdout.isTTY) process.stderr.write(`${translate`Press Ctrl-C to stop`}\n`);
  await ended;
  await server.close();
  return 0;
};

const open = async (path: string, flags: ViewFlags): Promise<OpenedFile> =>
  (flags.binary ?? flags.binaryModule ?? flags.module ?? flags.property) === undefined
    ? readOpened(path)
    : (await import('./replayedFile.ts')).replayOpened(path, flags);
