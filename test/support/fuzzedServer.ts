/** Starts a Faultline server for the fuzzer, with memory and buffer limits, so that unbounded growth is a bug. */
import { readFileSync } from 'node:fs';
import { type ServerProcess, startServerProcess } from './redisServer.ts';

export interface FuzzedServer extends ServerProcess {
  readonly commands: readonly string[];
  /** Returns the server's resident memory in MB. Throws if it reaches `memoryMbMax`, or if the log reports a crash. */
  check(memoryMbMax?: number): number;
}

/** The maximum resident memory, far above what the data, buffers and engine need under `LIMITS`. */
const MEMORY_MB_MAX = 1500;
const LIMITS: readonly string[] = [
  '--maxmemory',
  '100mb',
  '--maxmemory-policy',
  'allkeys-random',
  '--client-query-buffer-limit',
  '16mb',
  '--proto-max-bulk-len',
  '16mb',
  '--client-output-buffer-limit',
  'normal 32mb 0 0',
  '--timeout',
  '5',
  '--busy-reply-threshold',
  '200',
];

export const startFuzzedServer = async (): Promise<FuzzedServer> => {
  const server = await startServerProcess('faultline', LIMITS);
  const commands = server.cli('COMMAND', 'LIST').split('\n');
  const check = (memoryMbMax = MEMORY_MB_MAX): number => {
    const log = server.log();
    const crash = /(?:Crashed:|unforeseen error|InvariantError)[^]{0,2000}/.exec(log);
    if (crash !== null) throw new Error(`the log speaks of a crash: ${crash[0]}`);
    const resident = /VmRSS:\s+([0-9]+) kB/.exec(readFileSync(`/proc/${server.pid}/status`, 'latin1'))?.[1];
    const memoryMb = Math.round(Number(resident) / 1024);
    if (!(memoryMb < memoryMbMax)) throw new Error(`it holds ${memoryMb} MB`);
    return memoryMb;
  };
  return { ...server, commands, check };
};
