/**
 * Finds the secrets in an application's environment variables, and replaces them with placeholders in saved files. The
 * application itself gets the real values.
 */
import type { ExpandedScenario, ResolvedScenario } from '../../../sim/model/scenario.ts';
import { secretsInVariable } from '../../../sim/inputs/importers/secrets/findSecrets.ts';
import { isSecretName } from '../../../sim/model/secrets/secretNames.ts';
import { isPathValue, unrecognisedIn } from '../../../sim/model/secrets/secretValues.ts';
import { Placeholders, isPlaceholder, realPasswords } from '../../../sim/model/secrets/placeholders.ts';
import { Redactor, URL_PASSWORD, namesIn } from '../../../sim/model/secrets/redactor.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { AppSpec } from './spec.ts';

type Variables = Readonly<Record<string, string>>;

/**
 * An environment variable counts as secret if its value is part of a password and has at least this many characters.
 * Shorter matches are likely coincidences.
 */
const PART_LENGTH_MIN = 6;

/** Returns the secrets that a variable's name or text marks as such. A path only leads to a secret. */
const markedIn = (name: string, value: string): readonly string[] =>
  secretsInVariable(name, value).filter((secret) => !isPathValue(secret));

/** Returns the secrets in a variable: those that are marked, and all that is not recognised as harmless. */
const secretsIn = (name: string, value: string): readonly string[] => [
  ...markedIn(name, value),
  ...unrecognisedIn(value),
];

/** Returns the secrets that are both marked and unlike any ordinary word. */
export const certainSecretsOf = (env: Variables): readonly string[] =>
  Object.entries(env)
    .flatMap(([name, value]) => markedIn(name, String(value)))
    .filter((secret) => unrecognisedIn(secret).length > 0);

/**
 * Whether an environment variable holds a secret. It does if its name or value looks like a secret, or if the value
 * matches a password of one of the deployments in `topologies`.
 */
export const holdsSecret = (name: string, value: string, topologies: readonly Topology[]): boolean =>
  secretsIn(name, value).some((secret) => !isPlaceholder(secret)) ||
  topologies.some((topology) => {
    const passwords = [...realPasswords(topology).values()];
    const redactor = new Redactor(passwords, namesIn(topology));
    return (
      redactor.text(value) !== value ||
      passwords.some((password) => value === password || (value.length >= PART_LENGTH_MIN && password.includes(value)))
    );
  });

/**
 * Returns `apps` with `secretNames` extended by the environment variables that contain a password from `topologies`.
 */
export const withSecretNames = (apps: readonly AppSpec[], topologies: readonly Topology[]): readonly AppSpec[] =>
  apps.map((app) => {
    const names = Object.entries(app.env)
      .filter(([name, value]) => !isSecretOf(app, name) && holdsSecret(name, value, topologies))
      .map(([name]) => name);
    return names.length === 0 ? app : { ...app, secretNames: [...(app.secretNames ?? []), ...names] };
  });

/** Whether the value of this variable must not be shown. */
export const isSecretOf = ({ env, secretNames = [] }: AppSpec, name: string): boolean =>
  secretNames.includes(name) || holdsSecret(name, env[name] ?? '', []);

/**
 * Returns the secrets in an application's environment variables: the values that look like secrets or come from
 * Kubernetes Secrets. It does not search for the deployment's passwords.
 */
export const secretsOf = ({ env, service }: Pick<AppSpec, 'env' | 'service'>): readonly string[] =>
  Object.entries(env).flatMap(([name, value]) => [
    ...secretsIn(name, value),
    ...(service?.fromSecrets?.includes(name) === true ? [value] : []),
  ]);

/** Whether the steps of a recording, or what its clients have sent, have one of the redactor's secrets. */
export const revealsSecret = ({ plan, workload: { outside = [] } }: ExpandedScenario, redactor: Redactor): boolean => {
  const within = (value: unknown): readonly string[] =>
    typeof value === 'string' ? [value] : typeof value === 'object' ? Object.values(value ?? {}).flatMap(within) : [];
  return within([plan, outside]).some((text) => redactor.isRevealedBy(text));
};

/**
 * The text that replaces a password if the scenarios being saved use different placeholders for it. A saved scenario
 * accepts this text as the password: see `ClientSecrets`.
 */
const ANY_PASSWORD = 'redacted';

/**
 * Returns the application's environment with placeholders for secrets. The saved scenarios accept these placeholders in
 * place of the real passwords.
 */
export const redactedEnv = (app: AppSpec, scenarios: readonly ResolvedScenario[]): Variables => {
  const tables = scenarios.map((scenario) => Placeholders.of(scenario.topology, scenario));
  const placeholderFor = (secret: string): string => {
    const [first = ANY_PASSWORD, ...others] = new Set(tables.map((table) => table.for(secret)));
    return others.length === 0 ? first : ANY_PASSWORD;
  };
  const names = scenarios.flatMap(({ topology }) => namesIn(topology));
  const passwords = tables.flatMap(({ real }) => [...real.values()]);
  const [marked = app] = withSecretNames(
    [app],
    scenarios.map(({ topology }) => topology),
  );
  return Object.fromEntries(
    Object.entries(app.env).map(([name, value]) => {
      // Keep a value that equals a password only by coincidence, such as `redis` in REDIS_HOST. The application needs
      // the value.
      const isChance =
        !isSecretName(name) && passwords.includes(value) && new Redactor([value], names).text(value) === value;
      if (isChance || !isSecretOf(marked, name)) return [name, value];
      const inner = secretsIn(name, value);
      const redactor = new Redactor([...inner, ...passwords], names);
      const withUrls = value.replace(
        URL_PASSWORD,
        (_, start: string, password: string) =>
          `${start}${placeholderFor(secretsInVariable('', `url://:${password}@`).at(-1) ?? password)}`,
      );
      const replaced = redactor.text(redactor.everywhere(withUrls, placeholderFor));
      return [
        name,
        replaced === value || inner.includes(value) || passwords.includes(value) ? placeholderFor(value) : replaced,
      ];
    }),
  );
};
