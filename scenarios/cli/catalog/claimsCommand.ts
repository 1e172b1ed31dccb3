/**
 * `faultline claims`: tests each common claim about Redis, and prints its verdict, the evidence and the command that
 * reproduces it. `--page` writes the results as a Markdown page, and `--check` compares such a page with the current
 * results.
 *
 * The exit status is 1 if a verdict differs from the expected verdict, or if `--check` finds a difference.
 */
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { builtProgram } from '../../../engine/node/packageRoot.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import type { ClaimResult } from '../../catalog/claims/claim.ts';
import { claims } from '../../catalog/claims/index.ts';
import { claimsPage, firstDifference } from './claimsPage.ts';
import { claimsText } from './claimsText.ts';
import { readTextFile } from '../../node/io/files.ts';
import { translate } from '../../node/io/language.ts';
import { WORKERS_MAX, parseCount } from '../options/options.ts';
import { Outputs, checkOutput } from '../../node/io/outputs.ts';
import { progressBar } from '../output/progress.ts';
import { styleFor } from '../../node/io/tables.ts';
import { WorkerPool } from '../../node/io/workerPool.ts';

export interface ClaimsFlags {
  readonly only?: string;
  readonly page?: string;
  readonly check?: string;
  readonly workers?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export const claimsCommand = async (flags: ClaimsFlags): Promise<number> => {
  const workers =
    flags.workers === undefined ? availableParallelism() : parseCount(flags.workers, '--workers', WORKERS_MAX);
  const numbers = flags.only === undefined ? claims.map(({ n }) => n) : parseNumbers(flags.only);
  if (flags.only !== undefined && (flags.page !== undefined || flags.check !== undefined)) {
    throw new ConfigError(said`--only: cannot be used with --page or --check, which cover all claims`);
  }
  if (flags.check !== undefined && !existsSync(flags.check))
    throw new ConfigError(said`${flags.check}: file not found; create it with --page`);
  checkOutput('--page', flags.page);
  const bar = progressBar(numbers.length, flags.quiet === true, 'claims');
  const results = await new WorkerPool<number, ClaimResult>({
    program: builtProgram('claimsWorker'),
    setup: null,
    workers,
  })
    .runAndClose(numbers, (done) => bar.update(done))
    .finally(() => bar.stop());
  const outputs = new Outputs();
  if (flags.page !== undefined) outputs.write(flags.page, () => claimsPage(results));
  const differs = flags.check === undefined ? null : firstDifference(readTextFile(flags.check), claimsPage(results));
  const asExpected = results.every(({ verdict, expected }) => verdict === expected);
  process.stdout.write(
    `${
      flags.json === true
        ? JSON.stringify(
            results.map(({ phrases: _phrases, ...result }) => result),
            null,
            2,
          )
        : claimsText(styleFor(process.stdout), results, flags.quiet === true)
    }\n`,
  );
  if (flags.check !== undefined && differs !== null) {
    process.stderr.write(
      [
        translate`${flags.check}: line ${differs.line} differs from the current results`,
        `  ${translate`file: ${differs.page}`}`,
        `  ${translate`run:  ${differs.run}`}`,
        translate`reproduce: ${`${FAULTLINE} claims --page ${quoteArgument(flags.check)}`}`,
        '',
      ].join('\n'),
    );
  }
  return outputs.finish(asExpected && differs === null ? 0 : 1);
};

/** Parses a comma-separated list of claim numbers, such as `3,11`. */
const parseNumbers = (text: string): readonly number[] => {
  const numbers = text.split(',').map((word) => (/^\d{1,3}$/.test(word.trim()) ? Number(word) : 0));
  const unknown = numbers.findIndex((number) => !claims.some(({ n }) => n === number));
  if (unknown >= 0)
    throw new ConfigError(
      said`--only: expected a claim number from 1 to ${claims.length}, got '${text.split(',')[unknown] ?? ''}'`,
    );
  return [...new Set(numbers)].sort((left, right) => left - right);
};
