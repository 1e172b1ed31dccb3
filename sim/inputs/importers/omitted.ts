/**
 * Omissions: importer warnings about a part of the deployment that is not simulated, although it can change the
 * outcome.
 */
import type { Wording } from '../../../engine/core/message.ts';
import { Said } from '../../../engine/core/said.ts';
import type { OmissionName } from '../../model/topology/topology.ts';

class Omitted extends Said {
  readonly #name: OmissionName;

  constructor(name: OmissionName, { code, values }: Said) {
    super(code, values);
    this.#name = name;
  }

  get name(): OmissionName {
    return this.#name;
  }
}

/**
 * Tags a message as reporting something that is not simulated. The tag is found even if the message is nested in
 * another.
 */
export const omitted = (name: OmissionName, message: Said): Said => new Omitted(name, message);

/** Returns the tag that `omitted` put on a warning or on a message nested in it, or null if there is none. */
export const omissionIn = (warning: Wording | number): OmissionName | null => {
  if (warning instanceof Omitted) return warning.name;
  return typeof warning === 'object'
    ? (Object.values(warning.values)
        .map(omissionIn)
        .find((name) => name !== null) ?? null)
    : null;
};
