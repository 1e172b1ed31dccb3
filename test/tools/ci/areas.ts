/** The areas of `.ci/run AREA` and `npm run nightly -- AREA`. A test file belongs to the first area that matches it. */
import { exitWithUsageError } from '../../support/flags.ts';

interface AreaRow {
  /** The sources after whose change the area should be run. */
  readonly sources: string;
  readonly tests: readonly RegExp[];
}

export const AREAS = {
  web: {
    sources: 'viz, scenarios/catalog/lessons',
    tests: [/^test\/(?:browser|gate\/page|compat\/page)/, /\/(?:viz\/|lessons?|singlePage)/],
  },
  explain: { sources: 'sim/inputs/logs, scenarios/cli/explain*', tests: [/\/(?:logs\/|explain)/] },
  scripts: {
    sources:
      'scenarios/node/{script,loop,sweep,errors,session,runtime,internals,postgres}, scenarios/api/{test,matchers}.ts',
    tests: [
      /^test\/(?:scripts\/|smoke\/simulate|interop\/(?:nodeTwin|commandFaults|outages|postgres))/,
      /^test\/installed\/(?:addOns|assertions|runners|modules|scripts|commonjs|databases|libraries|orms|services|tooling)/,
      /\/scenarios\/node\/(?:script|loop|sweep|errors|session|runtime|internals|postgres)/,
    ],
  },
  apps: {
    sources: 'scenarios/node/{app,live,service}, scenarios/integrations, scenarios/cli/{up,sweep}, sim/applications',
    tests: [
      /\/(?:apps?|applications|examples|live|outside|pytest|python|watchdog|serviceSweep|node\/service|cli\/sweep)|Apps/,
      /^test\/(?:gate|simulation)\/clients\b/,
    ],
  },
  check: {
    sources: 'scenarios/check, scenarios/cli/{check,ci}, sim/inputs/importers, sim/world/shell',
    tests: [
      /^test\/gate\/(?:[^/]+$|storage|shortcuts)/,
      /\/(?:check\/|checkInCi|cli\/ci|importers|imported|ordinary|rollouts?|shells?|haproxy|inputAccounting|yamlEdit|pullRequest)|[fF]indings/,
      /\/(?:(?:broken|start)Scripts|(?:deployment|published|rendered)Files|cannotStart|processOne|serverArguments)/,
    ],
  },
  search: {
    sources: 'sim/search, sim/fault/{random,generate}, scenarios/node/{binary,real}, scenarios/cli/{explore,compare}',
    tests: [
      /[eE]xplore|[sS]earch|[cC]haos|[sS]hrink|[pP]lanted|[bB]inaries/,
      /\/(?:against|drawn|foundBugs|merge|namedFailures|random(?:Generator)?\.|upstreamBugs|why\b)/,
      /^test\/(?:binary\/kernel|realtime\/(?:realWorld|silentNames))|\/node\/real\//,
    ],
  },
  engine: {
    sources: 'engine',
    tests: [
      /^test\/(?:binary|interop|realtime|unit\/engine)\//,
      /^test\/property\/(?:commands|protocol|rdb|replication|slotTable|snapshot)/,
    ],
  },
  package: {
    sources: 'bin, docs, package*.json, sim/stored, the rest of scenarios/{api,cli,node,authoring,locale}',
    tests: [
      /^test\/(?:command|compat|installed|unit\/(?:support|tools)|smoke\/commands|[^/]+$)/,
      /\/scenarios\/(?:api|cli|node|authoring|locale)/,
    ],
  },
  scenarios: {
    sources: 'the rest of sim and scenarios',
    tests: [/^test\/(?:simulation|gate\/story|golden|property|smoke|unit\/(?:sim|scenarios))\//],
  },
} satisfies Record<string, AreaRow>;

export type Area = keyof typeof AREAS;

export const AREA_NAMES = Object.keys(AREAS) as readonly Area[];

/** A match must not end inside a word: `live` matches `liveCommand`, but not `liveness`. */
const matchesWords = ({ source }: RegExp, file: string): boolean =>
  new RegExp(`(?:${source})(?:(?<![a-z])|(?![a-z]))`).test(file);

export const areaOf = (file: string): Area | undefined =>
  AREA_NAMES.find((area) => AREAS[area].tests.some((pattern) => matchesWords(pattern, file)));

/** The table of areas for `--help`. */
export const AREA_TABLE: string = AREA_NAMES.map((area) => `  ${area.padEnd(11)}${AREAS[area].sources}`).join('\n');

/** Returns the areas of a command line, where `all` stands for every area, or exits with an error. */
export const parseAreas = (names: readonly string[]): readonly Area[] => {
  const unknown = names.find((name) => name !== 'all' && !Object.hasOwn(AREAS, name));
  if (unknown !== undefined) exitWithUsageError(`unknown area '${unknown}'; choose ${AREA_NAMES.join(', ')} or all`);
  return AREA_NAMES.filter((area) => names.includes(area) || names.includes('all'));
};

export const filesOfAreas = (files: readonly string[], areas: readonly Area[]): readonly string[] =>
  files.filter((file) => areas.some((area) => areaOf(file) === area));
