/**
 * Reads and checks the configuration before anything else is done, as redis-server does.
 *
 * Invariant: an invalid configuration is reported before the log, a pidfile or a socket is touched. After loading, the
 * working directory is `dir`.
 * Source: loadServerConfigFromString in config.c and sentinelCheckConfigFile in sentinel.c of Redis 7.0, for behaviour.
 */
import { constants as access, accessSync, appendFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { ConfigError } from '../core/errors.ts';
import { Config, type Directive, sentinelConfig } from '../index.ts';
import { type VersionName, versionOf } from '../versions.ts';
import type { StartCommand } from './commandLine.ts';
import { type Configuration, UnreadableFile, readConfiguration } from './configReader.ts';
import { systemReason } from './nodeErrors.ts';

export interface LoadedConfiguration {
  readonly configuration: Configuration;
  readonly config: Config;
}

/** Reads and validates the configuration. Throws `ConfigError` if it is invalid. */
export const loadConfiguration = (command: StartCommand, version?: VersionName): LoadedConfiguration => {
  const workingDirectory = process.cwd();
  const configuration = readConfiguration(command);
  const config = command.sentinel
    ? sentinelConfig(configuration.directives, version)
    : serverConfig(configuration.directives, version);
  const logFile = Buffer.from(config.text('logfile'), 'latin1').toString();
  if (logFile !== '') checkLogFile(logFile);
  if (command.sentinel) checkSentinelFile(command.configFile, workingDirectory);
  return { configuration, config };
};

/** Formats a configuration error as the given server version prints it on standard error. */
export const configErrorText = ({ line, message }: ConfigError, name?: VersionName): string => {
  const { product, number } = versionOf(name);
  const said =
    line === null
      ? message
      : `Reading the configuration file, at line ${line.number}\n>>> '${line.text}'\n${line.reason}`;
  return `\n*** FATAL CONFIG FILE ERROR (${product === 'valkey' ? 'Version' : 'Redis'} ${number}) ***\n${said}\n`;
};

const serverConfig = (directives: readonly Directive[], version: VersionName | undefined): Config => {
  const config = new Config(undefined, versionOf(version));
  config.load(directives);
  return config;
};

const checkLogFile = (logFile: string): void => {
  try {
    appendFileSync(logFile, '');
  } catch (error) {
    throw new ConfigError(`Can't open the log file: ${systemReason(error)}`);
  }
};

/** Throws unless the sentinel has a writable configuration file. */
const checkSentinelFile = (configFile: string | null, workingDirectory: string): void => {
  if (configFile === null) throw new UnreadableFile('Sentinel needs config file on disk to save state. Exiting...');
  const file = resolve(workingDirectory, configFile);
  try {
    accessSync(file, access.W_OK);
  } catch (error) {
    throw new UnreadableFile(`Sentinel config file ${file} is not writable: ${systemReason(error)}. Exiting...`);
  }
};
