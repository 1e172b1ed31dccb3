/** Sweeps a generated service, with `faultline sweep` or with `simulate`. */
import { execFile } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { SweepFault } from '../../../scenarios/api/test.ts';
import { PYTHON_BIN } from '../examples.ts';
import { COMMAND } from '../programs.ts';
import type { SweptService, Verdict } from '../sweptServices.ts';

const NODE_SERVICE = fileURLToPath(new URL('./service.mjs', import.meta.url));
const SIMULATED = fileURLToPath(new URL('./simulated.mjs', import.meta.url));
const PYTHON_SERVICE = join(import.meta.dirname, 'service.py');
const URL_TEMPLATE = 'http://127.0.0.1:{port}/order';

/** The sorted verdicts of each kind of fault that was tried. */
export type VerdictsByKind = Partial<Record<SweepFault, readonly Verdict[]>>;

interface SweepDocument {
  readonly ok: boolean;
  readonly faults: readonly { fault: SweepFault; result: string; verdicts: readonly Verdict[] }[];
  readonly failures: readonly { readonly verdict: Verdict }[];
}

export interface CommandSweep extends SweepDocument {
  readonly status: number;
  readonly verdicts: VerdictsByKind;
  /** The command line and its output, for the message of an assertion. */
  readonly account: string;
}

const quoted = (words: readonly string[]): string =>
  words.map((word) => (/^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`)).join(' ');

export const only = (kinds: readonly SweepFault[]): readonly string[] => kinds.flatMap((kind) => ['--only', kind]);

const argumentsOf = ({ on, plan, isCache, isCalled }: SweptService, flags: readonly string[]): readonly string[] => {
  const program =
    plan.library === 'redis-py' ? [join(PYTHON_BIN, 'python'), PYTHON_SERVICE] : [process.execPath, NODE_SERVICE];
  const service = [...program, JSON.stringify(plan)];
  const call = `http.get('${URL_TEMPLATE}', (response) => process.exit(response.statusCode < 400 ? 0 : 1))`;
  return [
    ...[COMMAND, 'sweep', on, '--json', ...flags],
    ...(isCalled ? ['--call', quoted([process.execPath, '-e', call])] : ['--url', URL_TEMPLATE]),
    ...(plan.needs === null ? [] : ['--set-up', quoted([...service, 'set-up'])]),
    ...(isCache ? ['--optional'] : []),
    ...['--', ...service],
  ];
};

/** Runs `faultline sweep`, and rejects if it prints no document. The signal interrupts it. */
export const sweepByCommand = async (
  service: SweptService,
  flags: readonly string[],
  signal: AbortSignal,
): Promise<CommandSweep> => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-swept-'));
  const words = argumentsOf(service, flags);
  const env = { ...process.env, FAULTLINE_URL: '', NO_COLOR: '1', PYTHONDONTWRITEBYTECODE: '1' };
  const options = { cwd: folder.path, env, signal, maxBuffer: Infinity };
  const { code, stdout, stderr } = await promisify(execFile)(process.execPath, words, options).then(
    (output) => ({ ...output, code: 0 }),
    (error: { code: number; stdout: string; stderr: string }) => error,
  );
  const account = `${quoted(['node', ...words])}\n${stderr}\n${stdout}`;
  if (code !== 0 && code !== 1) throw new Error(`the sweep ended with ${code}: ${account}`);
  const document = JSON.parse(stdout) as SweepDocument;
  const tried = document.faults.filter(({ result }) => result !== 'untried');
  const verdicts = Map.groupBy(tried, ({ fault }) => fault)
    .entries()
    .map(([kind, faults]) => [kind, [...new Set(faults.flatMap((one) => one.verdicts))].sort()]);
  return { ...document, status: code, verdicts: Object.fromEntries(verdicts), account };
};

/** Sweeps a Node.js service with `sim.start` and `sim.everyFault`. Each of the kinds must apply to it. */
export const sweepBySimulate = async (
  service: SweptService,
  kinds: readonly SweepFault[],
  signal: AbortSignal,
): Promise<VerdictsByKind> => {
  const words = [SIMULATED, JSON.stringify(service), ...kinds];
  return JSON.parse((await promisify(execFile)(process.execPath, words, { signal })).stdout) as VerdictsByKind;
};
