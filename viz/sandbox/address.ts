/**
 * A sandbox session as a link. All of it is in the fragment, which no server sees:
 *
 *     sandbox.html#play=PACKED_SCRIPT&hash=TRACE_HASH&challenge=NAME
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { pack, unpack } from '../app/link.ts';
import { CHALLENGES, type Challenge } from '../model/sandbox/challenges.ts';

export interface SandboxLink {
  /** Not validated yet; null if the link has none. */
  readonly script: unknown;
  /** Of the run at the script's time. */
  readonly traceHash: string | null;
  readonly challenge: Challenge | null;
}

/** Rejects with `ScenarioError` if it is too long for a link. */
export const sandboxAddress = async ({ script, traceHash, challenge }: SandboxLink, base: string): Promise<string> => {
  const address = new URL(base);
  address.hash = new URLSearchParams({
    play: await pack(JSON.stringify(script)),
    ...(traceHash === null ? {} : { hash: traceHash }),
    ...(challenge === null ? {} : { challenge: challenge.name }),
  }).toString();
  return address.href;
};

/** Rejects with `ScenarioError`. */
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
