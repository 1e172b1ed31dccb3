/** Rewrites the RESP requests in a byte stream. Unchanged requests keep their original chunks. */
import { type Bytes, ProtocolError, RequestDecoder, bytes, encodeCommand } from '../../engine/index.ts';

/**
 * Returns a function that takes each chunk and returns the chunks to send. `rewrite` gets each complete request once.
 * Once the stream turns out not to be valid RESP, `rewriteOther` gets all remaining bytes instead.
 */
export const requestRewriter = (
  rewrite: (argv: readonly Bytes[]) => readonly Bytes[],
  rewriteOther: (text: string) => string,
): ((chunk: Bytes) => readonly Bytes[]) => {
  let decoder: RequestDecoder | null = new RequestDecoder();
  /** Chunks of a request that is not complete yet. */
  let held: Bytes[] = [];
  const translated = (requests: RequestDecoder): readonly Bytes[] => {
    const frames: Bytes[] = [];
    let isChanged = false;
    for (let argv = requests.next(); argv !== null; argv = requests.next()) {
      const given = argv;
      const sent = rewrite(given);
      const isSame = sent.length === given.length && sent.every((word, index) => word === given[index]);
      frames.push(isSame ? requests.takeFrame() : encodeCommand(sent));
      isChanged ||= !isSame;
    }
    const { buffered } = requests;
    if (frames.length === 0 && buffered > 0) return [];
    const chunks = held;
    held = buffered === 0 ? [] : [bytes(chunks.join('').slice(-buffered))];
    return isChanged || buffered > 0 ? [bytes(frames.join(''))] : chunks;
  };
  return (chunk) => {
    held.push(chunk);
    try {
      decoder?.push(chunk);
      if (decoder !== null) return translated(decoder);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      decoder = null;
    }
    // The input is not RESP, so the server will reject it.
    return [bytes(rewriteOther(held.splice(0).join('')))];
  };
};
