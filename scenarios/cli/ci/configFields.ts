/**
 * Describes the keys of `faultline.yaml`. The description is used to validate that file and to generate
 * `faultline.schema.json`.
 */
import { VERSION_NAMES } from '../../../engine/index.ts';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { PATTERNS_MAX, patternProblem } from '../../../sim/applications/progress.ts';
import {
  type Field,
  type ObjectField,
  type ValidationContext,
  either,
  list,
  map,
  needed,
  object,
} from '../../../sim/base/schema/field.ts';
import { type Parameter, flag, name, text, whole } from '../../../sim/base/schema/parameters.ts';
import { unknownName } from '../../../sim/base/text/nearest.ts';
import { OMISSION_NAMES } from '../../../sim/model/topology/topology.ts';
import { PARTIAL_SIZE, type WrittenSize, readSize } from '../../../sim/model/topology/sizeFields.ts';
import { schemaOf } from '../../../sim/run/validate/jsonSchema.ts';
import { FINDING_RULES } from '../../check/findings/findingRules.ts';
import { parseRequirements } from '../../check/requirements.ts';
import { FAIL_ON, SEEDS_MAX, parseTime } from '../options/checkOptions.ts';
import { parseDnsTime } from '../options/dnsFlags.ts';
import { parseBudget } from '../options/exploreOptions.ts';

/** A finding that a team has decided to live with. */
export interface Acceptance {
  readonly id: string;
  readonly reason: string;
}

type Lists = Readonly<Record<string, readonly string[]>>;

interface Placement {
  readonly machines?: Lists;
  readonly zones?: Lists;
}

interface Accepted {
  readonly omissions?: readonly string[];
  readonly findings?: readonly Acceptance[];
}

/** The contents of `faultline.yaml`. Paths are relative to that file. */
export interface Config {
  readonly files?: readonly string[];
  readonly overrides?: readonly string[];
  readonly profiles?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly chart?: string;
  readonly as?: string;
  readonly placement?: string | Placement;
  readonly spread?: boolean;
  readonly supervised?: boolean;
  readonly size?: Partial<WrittenSize>;
  readonly info?: readonly string[];
  readonly slowDns?: string;
  readonly dnsTtl?: string;
  readonly cache?: boolean;
  readonly progress?: string | readonly string[];
  readonly require?: string | readonly string[];
  readonly failOn?: string;
  readonly accept?: Accepted;
  readonly baseline?: string;
  readonly seeds?: number;
  readonly pairs?: boolean;
  readonly within?: string;
  readonly budget?: string;
}

const ITEMS_MAX = 600;
const RULE_IDS: readonly string[] = FINDING_RULES.map(({ id }) => id).sort();

const filled = (says: string): Parameter => ({ ...text(says), min: 1 });

const REASON: Parameter = { ...text('Why the finding is acceptable. Reports show it.'), isFree: true };

const ACCEPTANCE = object<Acceptance>(
  'Acceptance',
  'A finding that does not fail the check.',
  { id: needed({ ...text('The id of the finding.', RULE_IDS), isLookedUp: true }), reason: needed(REASON) },
  ({ id, reason }, place) => {
    if (!RULE_IDS.includes(id)) place.reject('id', unknownName(said`finding`, id, RULE_IDS));
    if (reason.trim() === '') place.reject('reason', said`must not be empty`);
    return { id, reason: reason.trim() };
  },
);

const ACCEPTED = object<Accepted>(
  'Accepted',
  'What does not fail the check.',
  {
    omissions: list(
      'Parts of the deployment that are not modelled, and that the requirements may ignore (--accept).',
      ITEMS_MAX,
      text('The name of an omission.', OMISSION_NAMES),
    ),
    findings: list('Accepted findings, each with its reason.', ITEMS_MAX, ACCEPTANCE),
  },
  (accepted, place) => {
    accepted.findings?.forEach(({ id }, index, all) => {
      if (all.findIndex((other) => other.id === id) < index)
        place.reject(`findings[${index}].id`, said`is specified twice`);
    });
    return accepted;
  },
);

const namesBy = (says: string, item: string): Field => map(says, ITEMS_MAX, list(says, ITEMS_MAX, name(item)));

const PLACEMENT_FILE = filled('The path of a placement file.');
const PLACEMENT = object<Placement>('Placement', 'Machines and zones, as in a placement file.', {
  machines: namesBy('The processes on each machine.', 'The name of a process.'),
  zones: namesBy('The machines in each zone.', 'The name of a machine.'),
});

const REQUIREMENT = filled(
  'A requirement: survives=1machine, rpo<=1s, rto<=15s, lost<=0.1%, or an application metric such as lost-jobs<=0.',
);
const REQUIREMENTS = list('Requirements that must all be met.', ITEMS_MAX, REQUIREMENT, 1);

const PATTERN = filled("A command and a key pattern, such as 'SET order:*'.");
const PATTERNS = list('Several pieces of work.', PATTERNS_MAX, PATTERN, 1);

const isRefused = (parse: () => unknown): boolean => {
  try {
    parse();
    return false;
  } catch (error) {
    if (error instanceof ConfigError) return true;
    throw error;
  }
};

/** Validates the settings that share their syntax with a command-line flag, such as requirements and durations. */
const checkSyntax = (config: Config, place: ValidationContext): Config => {
  const { require = [], within, budget } = config;
  const parts = [require].flat();
  const wrong = parts.findIndex((_, index) => isRefused(() => parseRequirements(parts.slice(0, index + 1).join(','))));
  if (wrong >= 0)
    place.reject(
      typeof require === 'string' ? 'require' : `require[${wrong}]`,
      said`invalid or repeated requirement in '${parts[wrong] ?? ''}'; expected survives=1machine, rpo<=1s, lost<=0.1% or rto<=15s`,
    );
  for (const [index, pattern] of [config.progress ?? []].flat().entries()) {
    const problem = patternProblem(pattern);
    if (problem !== null)
      place.reject(typeof config.progress === 'string' ? 'progress' : `progress[${index}]`, problem);
  }
  if (config.size !== undefined)
    readSize({ data: '1TB', ...config.size }, (field, what) => place.reject(`size.${field}`, what));
  if (within !== undefined && isRefused(() => parseTime(within, 'within')))
    place.reject('within', said`must be a duration from 1s to 60m, such as 90s`);
  if (budget !== undefined && isRefused(() => parseBudget(budget)))
    place.reject('budget', said`must be a duration such as 60s, 5m or 1h`);
  for (const key of ['slowDns', 'dnsTtl'] as const) {
    if (isRefused(() => parseDnsTime(config[key] ?? '0s', key)))
      place.reject(key, said`must be a duration from 0s to 600s, such as 3s or 500ms`);
  }
  return config;
};

/** The schema of `faultline.yaml`. */
export const CONFIG: ObjectField = object<Config>(
  'Config',
  'the settings of a deployment check (faultline.yaml)',
  {
    files: list(
      'The deployment. Default: the one in the folder of this file.',
      ITEMS_MAX,
      filled('A file, a folder to search, or - for standard input.'),
      1,
    ),
    overrides: list('Files that override the earlier ones, in order (-f).', ITEMS_MAX, filled('A file.')),
    profiles: list('Compose profiles to start (--profile).', ITEMS_MAX, filled('The name of a profile.')),
    env: map(
      'Variables for the deployment files (--env). Keep passwords in the environment.',
      ITEMS_MAX,
      text('A value.'),
    ),
    chart: filled(
      'The Helm chart that the values are for, as NAME or NAME@VERSION (--chart). Default: from the files.',
    ),
    as: text('The version that all servers run as (--as). Default: from the images.', VERSION_NAMES),
    placement: either('Where the processes run (--place).', [PLACEMENT_FILE, PLACEMENT], (value) =>
      typeof value === 'string' ? PLACEMENT_FILE : PLACEMENT,
    ),
    supervised: flag('Whether a supervisor restarts the servers of configuration files (--supervised).'),
    spread: flag('Whether each container of a Compose project has its own host (--spread).'),
    size: { ...PARTIAL_SIZE, says: 'The dataset size and write rate (--data, --write-rate, --keys, --speeds).' },
    info: list('Saved output of INFO, from which the size is taken (--info).', ITEMS_MAX, filled('A file.')),
    slowDns: text('How long DNS takes to deny the name of a stopped container, such as 3s (--slow-dns).'),
    dnsTtl: text('How long the names of pods and containers are cached, such as 30s (--dns-ttl).'),
    cache: flag('Whether the data can be rebuilt, so that its loss raises no finding (--cache).'),
    progress: either('The work that decides the downtime of --app (--progress).', [PATTERN, PATTERNS], (value) =>
      Array.isArray(value) ? PATTERNS : PATTERN,
    ),
    require: either('What the deployment must meet (--require).', [REQUIREMENT, REQUIREMENTS], (value) =>
      Array.isArray(value) ? REQUIREMENTS : REQUIREMENT,
    ),
    failOn: text('The lowest severity of a finding that fails the check (--fail-on).', FAIL_ON),
    accept: ACCEPTED,
    baseline: filled('An earlier JSON report. Only regressions against it fail the check (--baseline).'),
    seeds: whole('', 'The number of seeds per fault (--seeds).', { min: 1, max: SEEDS_MAX }),
    pairs: flag('Whether every pair of faults is run too (--pairs).'),
    within: text('How long each fault lasts, such as 90s (--within).'),
    budget: text('The time limit of the check, such as 5m (--budget).'),
  },
  checkSyntax,
);

/** The text of `faultline.schema.json`. */
export const configSchemaText = (): string => {
  // Unlike strings in a scenario, the `reason` of an accepted finding may have any length and several lines.
  const withFreeReason = (key: string, value: unknown): unknown =>
    key === 'reason' ? { type: 'string', pattern: '\\S', description: REASON.says } : value;
  return `${JSON.stringify(schemaOf(CONFIG), withFreeReason, 1)}\n`;
};
