/** The areas of `npm run nightly -- AREA`, each with the paths of its tests. A test can belong to several. */
export const AREAS = {
  engine:
    /^test\/(?:interop|property|binary|unit\/engine|realtime\/(?:cluster|sentinel|server|swap|operators|valkey|library))/,
  scenarios: /^test\/(?:simulation|golden|smoke|unit\/sim|gate\/(?:story|causes)|command\/why)/,
  scripts:
    /^test\/(?:scripts|interop\/(?:nodeTwin|commandFaults|postgres)|installed\/(?:assertions|runners|scripts|commonjs|databases|libraries|orms|services|tooling))/,
  check:
    /^test\/gate\/(?:[^/]+$|storage|shortcuts)|ordinary|processOne|serverArguments|cannotStart|brokenScripts|check|importers|Findings|rollout|shell|startScripts|publishedFiles|renderedFiles|haproxy/i,
  explain: /\blogs\b|explain/,
  apps: /\/apps?\b|\/app[A-Z]|Apps|\/live|outside|pytest|python|examples|watchdog|\/clients/,
  search: /explore|search|chaos|random|shrink|merge|planted|upstreamBugs|foundBugs|against|binaries/i,
  real: /^test\/(?:realtime|unit\/scenarios\/node\/real)/,
  command: /^test\/(?:command|smoke|unit\/scenarios)/,
  web: /^test\/browser|\/viz\/|singlePage|compat\/page/,
  package: /^test\/(?:installed|compat|unit\/(?:support|tools)|[^/]+$)/,
} as const;

export type Area = keyof typeof AREAS;

export const isArea = (name: string): name is Area => Object.hasOwn(AREAS, name);
