/**
 * Encodes a sandbox session as a link. All data is in the URL fragment, which is never sent to a server:
 *
 *     sandbox.html#play=PACKED_SCRIPT&hash=TRACE_HASH&challenge=NAME
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { pack, unpack } from '../app/link.ts';
import { CHALLENGES, type Challenge } from '../model/sandbox/challenges.ts';

export interface SandboxLink {
  /** The sandbox session's deployment, faults and commands, not validated yet. Null if the link has none. */
  readonly script: unknown;
  /** The trace hash of the run at the script's current time. */
  readonly traceHash: string | null;
  readonly challenge: Challenge | null;
}

/** Returns the URL of a sandbox session. Rejects with `ScenarioError` if the session is too large for a link. */
export const sandboxAddress = async ({ script, traceHash, challenge }: SandboxLink, base: string): Promise<string> => {
  const address = new URL(base);
  address.hash = new URLSearchParams({
    play: await pack(JSON.stringify(script)),
    ...(traceHash === null ? {} : { hash: traceHash }),
    ...(challenge === null ? {} : { challenge: challenge.name }),
  }).toString();
  return address.href;
};

/** Parses a sandbox URL. Rejects with `ScenarioError` if it is invalid. */
export const sandboxLinkIn = async (href: string): Promise<SandboxLink> => {
  const fragment = new URLSearchParams(new URL(href).hash.slice(1));
  const [packed, traceHash] = [fragment.get('play'), fragment.get('hash')];
  if (traceHash !== null && !/^[0-9a-f]{16}$/.test(traceHash))
    throw new ScenarioError(said`the link has an invalid hash`);
  const challenge = CHALLENGES.find(({ name }) => name === fragment.get('challenge')) ?? null;
  const json = packed === null ? 'null' : await unpack(packed);
  try {
    return { script: JSON.parse(json), traceHash, challenge };
  } catch {
    throw new ScenarioError(said`the link is corrupt: part of it is missing or was changed`);
  }
};
