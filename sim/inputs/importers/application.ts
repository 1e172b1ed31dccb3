/**
 * The container of a user's application, as a deployment file describes it. The file does not contain the application's
 * code.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { oneOf, said } from '../../../engine/core/said.ts';
import { nearest } from '../../base/text/nearest.ts';
import type { RestartPolicy } from '../../model/topology/topology.ts';

export interface DeployedApplication {
  readonly environment: Readonly<Record<string, string>>;
  /** The variables whose values come from Kubernetes Secrets. Default: none. */
  readonly fromSecrets?: readonly string[];
  readonly replicas: number;
  readonly restart: RestartPolicy;
  /** The zone, or `null` if the file does not specify one. */
  readonly zone: string | null;
  /** The host that the application shares with other containers, or null if the file does not specify one. */
  readonly host: string | null;
}

/** Returns the error for a service that is not in the file. `choices` lists the file's services. */
export const unknownServiceError = (service: string, file: string, choices: readonly string[]): ScenarioError => {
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
