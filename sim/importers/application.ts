/** The container of a user's own program, as a deployment file describes it. What runs in it is not in the file. */
import { ScenarioError } from '../../engine/core/errors.ts';
import { oneOf, said } from '../../engine/core/said.ts';
import { nearest } from '../text/nearest.ts';
import type { RestartPolicy } from '../topology/topology.ts';

export interface DeployedApplication {
  readonly environment: Readonly<Record<string, string>>;
  /** The variables whose values come from Kubernetes Secrets; if missing: none. */
  readonly fromSecrets?: readonly string[];
  readonly replicas: number;
  readonly restart: RestartPolicy;
  /** The zone, or `null` if the file does not specify one. */
  readonly zone: string | null;
  /** The computer that it shares with other containers; null: the file does not say it. */
  readonly host: string | null;
}

/** The error for a service that is not in the file; `choices` are those that are. */
export const noService = (service: string, file: string, choices: readonly string[]): ScenarioError => {
  const near = nearest(service, choices);
  const missing = said`no service '${service}' in ${file}`;
  return new ScenarioError(
    near.length > 0
      ? said`${missing}; did you mean ${oneOf(near)}?`
      : choices.length === 0
        ? missing
        : said`${missing}; available services: ${choices.join(', ')}`,
  );
};
