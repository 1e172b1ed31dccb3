/**
 * Prints and writes the results of `check` for all its groups of servers.
 *
 * Invariant: the exit status, `ok` in the JSON and every report file cover all groups that were checked.
 */
import { said } from '../../../engine/core/said.ts';
import { statement } from '../../../sim/model/results/outcome.ts';
import { type CheckDocument, checkDocument } from '../../check/checkDocument.ts';
import { Outputs } from '../../node/io/outputs.ts';
import { styleFor } from '../../node/io/tables.ts';
import { type CheckedGroup, failedFirst, writeReports } from '../ci/checkReports.ts';
import { gateJson } from '../ci/gate.ts';
import { gateText } from '../ci/gateText.ts';
import type { CheckOptions } from '../options/checkOptions.ts';
import { printFailedGroups, printGroupHeading } from '../output/groupLines.ts';
import { withCheck } from '../output/singlePage.ts';
import { type Detail, checkJson, checkText } from './checkText.ts';

const detailOf = ({ quiet, verbose, asked: { finding } }: CheckOptions): Detail => {
  if (finding !== undefined) return { finding };
  return quiet ? 'quiet' : verbose ? 'verbose' : 'brief';
};

const documentOf = ({ printed, group }: CheckedGroup): CheckDocument => ({
  ...checkDocument(printed.topology, printed.report, printed.findings, printed.fixed?.report ?? null),
  opening: printed.opening,
  ...(group !== undefined && { group }),
});

/** The fields that say whether the check passed are those of all groups. The others describe the first. */
const jsonOf = (checked: readonly [CheckedGroup, ...CheckedGroup[]]): object => {
  const groups = checked.map(({ printed, gate, group }) => ({
    ...(group !== undefined && { group }),
    ...checkJson(printed),
    ...gateJson(printed, gate),
  }));
  const [first] = groups;
  if (first?.group === undefined) return { ...first };
  const gates = groups.map(({ gate }) => gate);
  return {
    ...first,
    opening: (groups.find(({ ok }) => !ok) ?? first).opening,
    required: groups.find(({ required }) => required?.ok === false)?.required ?? first.required,
    gate: {
      ...first.gate,
      failingFindings: [...new Set(gates.flatMap(({ failingFindings }) => failingFindings))],
      unusedAcceptances: gates.flatMap(({ unusedAcceptances }) => unusedAcceptances),
      reasons: groups.flatMap(({ group = '', gate }) =>
        gate.reasons.map(({ phrase }) => statement(said`${group}: ${phrase}`)),
      ),
    },
    ok: groups.every(({ ok }) => ok),
    groups,
  };
};

export class CheckOutput {
  private readonly options: CheckOptions;
  private readonly page: string | null;
  private readonly count: number;
  private readonly checked: CheckedGroup[] = [];
  /** The accepted findings that no group so far has shown, or null before the first. */
  private unused: ReadonlySet<string> | null = null;

  /** `page` is the web UI for `--html`, and `count` the number of groups. */
  constructor(options: CheckOptions, page: string | null, count: number) {
    this.options = options;
    this.page = page;
    this.count = count;
  }

  /** Call it before each group is checked. A check of one group has no name for it. */
  begin(group: string | undefined): void {
    if (group !== undefined && !this.options.json) printGroupHeading(group, this.checked.length === 0);
  }

  /** Prints a group's text. Only the last can say that an accepted finding is in none of them. */
  add(group: CheckedGroup): void {
    const { options, checked } = this;
    const unused = group.gate.unused.filter(({ id }) => this.unused?.has(id) ?? true);
    const gate = { ...group.gate, unused: checked.length + 1 === this.count ? unused : [] };
    this.unused = new Set(unused.map(({ id }) => id));
    checked.push({ ...group, gate });
    if (options.json) return;
    const style = styleFor(process.stdout);
    const parts = [checkText(style, group.printed, detailOf(options)), gateText(style, gate)];
    process.stdout.write(`${parts.filter((part) => part !== '').join(options.quiet ? '\n' : '\n\n')}\n`);
  }

  /** Writes the JSON, the files and the annotations, and returns the exit status. */
  finish(): number {
    const { options, page } = this;
    const checked = this.checked as [CheckedGroup, ...CheckedGroup[]];
    const outputs = new Outputs();
    if (options.html !== null && page !== null) {
      const [first, ...others] = failedFirst(checked).map(documentOf) as [CheckDocument, ...CheckDocument[]];
      outputs.write(options.html, () => withCheck(page, others.length === 0 ? first : { ...first, others }));
    }
    const annotations = writeReports(checked, options, outputs);
    if (options.json) process.stdout.write(`${JSON.stringify(jsonOf(checked), null, 2)}\n`);
    else printFailedGroups(checked.map(({ group, gate }) => ({ group, ok: gate.ok })));
    // With `--json`, print the GitHub annotations to stderr, so that stdout contains only JSON.
    for (const line of annotations) (options.json ? process.stderr : process.stdout).write(`${line}\n`);
    return outputs.finish(checked.every(({ gate }) => gate.ok) ? 0 : 1);
  }
}
