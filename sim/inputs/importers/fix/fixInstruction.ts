/** A fix as an instruction to the reader of a report: `set min-replicas-to-write 1`. */
import { type Sentence, allOf, said } from '../../../../engine/core/said.ts';
import { type Fix, describeFix } from './fix.ts';

const NAMED_MAX = 3;

/**
 * Joins fixes into one instruction. If there are many fixes and the report shows a diff, the instruction names only the
 * first fix and refers to the diff for the rest.
 */
export const instructionOfFixes = (fixes: readonly Fix[], hasDiff: boolean = false): Sentence =>
  hasDiff && fixes.length > NAMED_MAX
    ? said`${allOf(fixes.slice(0, 1).map(instructionOf))}, and the settings in the diff`
    : fixes.map(instructionOf).reduce((first, second) => said`${first}; also ${second}`);

const instructionOf = (fix: Fix): Sentence => {
  switch (fix.kind) {
    case 'appendOnly':
      return said`run CONFIG SET appendonly yes, then set it in your files`;
    case 'sentinels':
      return said`run ${fix.count} sentinels with quorum ${fix.quorum}`;
    case 'replicas':
      return said`run ${fix.count} replicas`;
    case 'restart':
      return fix.isSupervisor
        ? said`run the servers under a supervisor, such as systemd with Restart=always`
        : said`set ${'restart: unless-stopped'}`;
    case 'volume':
      if (fix.value !== undefined) return said`set ${fix.value}`;
      if (fix.directory === '/') return instructionOfFixes([{ kind: 'volume' }, { kind: 'volume', mount: '/data' }]);
      return fix.mount === undefined
        ? said`mount a volume on the data directory`
        : fix.mount === '/data'
          ? said`set ${describeFix(fix)}`
          : said`set ${describeFix(fix)}, and let the server's user write there`;
    case 'resolver':
      return said`set ${'dns_opt ndots:1'} and no search domain`;
    case 'exec':
      return said`start the server with exec, in the foreground`;
    case 'apart':
      return said`require a separate node for each pod`;
    case 'place':
      return said`move the servers to other machines`;
    default:
      return said`set ${describeFix(fix)}`;
  }
};
