/**
 * Warnings of importers that name a part of the deployment which the simulation leaves out, although it can change the
 * outcome.
 */
import type { Wording } from '../../engine/core/message.ts';
import { Said } from '../../engine/core/said.ts';
import type { OmissionName } from '../topology/topology.ts';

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

/** The same message, marked. It can be part of another one. */
export const omitted = (name: OmissionName, message: Said): Said => new Omitted(name, message);

/** The omission that a warning reports; null if it reports none. */
export const omissionIn = (warning: Wording | number): OmissionName | null => {
  if (warning instanceof Omitted) return warning.name;
  return typeof warning === 'object'
    ? (Object.values(warning.values)
        .map(omissionIn)
        .find((name) => name !== null) ?? null)
    : null;
};
