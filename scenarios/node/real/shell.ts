/**
 * Runs system tools for namespaces, devices and disks. They run asynchronously, so that the switch keeps forwarding
 * frames.
 */
import { spawn } from 'node:child_process';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';

/** Runs a program with `input` on stdin and returns its stdout. Rejects with a one-line `ConfigError` on failure. */
export const run = (program: string, words: readonly string[], input: string = ''): Promise<string> =>
  new Promise((resolve, reject) => {
    const child = spawn(program, [...words], { stdio: ['pipe', 'pipe', 'pipe'] });
    let output = '';
    let complaint = '';
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString();
    });
    child.stderr.on('data', (chunk: Buffer) => {
      complaint += chunk.toString();
    });
    child.on('error', (error: NodeJS.ErrnoException) =>
      reject(
        new ConfigError(
          error.code === 'ENOENT'
            ? said`real runs require the program '${program}', which was not found`
            : `${program}: ${error.message}`,
        ),
      ),
    );
    child.on('close', (status) => {
      if (status === 0) resolve(output);
      else
        reject(
          new ConfigError(
            said`${program} ${words.join(' ')}: ${complaint.trim().split('\n')[0] ?? ''} (status ${status ?? 'none'})`,
          ),
        );
    });
    // Ignore write errors: if the program exits before reading all input, its exit status decides the result.
    child.stdin.on('error', () => undefined);
    child.stdin.end(input);
  });

/** Runs a batch of `ip` commands in the namespace. Rejects if any command fails. */
export const ip = async (namespace: string | null, commands: readonly string[]): Promise<void> => {
  if (commands.length === 0) return;
  await run('ip', [...(namespace === null ? [] : ['-n', namespace]), '-batch', '-'], `${commands.join('\n')}\n`);
};
