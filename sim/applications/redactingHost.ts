/**
 * Redacts secrets at the boundary between the user's code and a run, so that none reaches a recording, trace or report.
 *
 * Invariant: requests without a secret keep their original chunks, so they cause the same events as without redaction.
 */
import { type Bytes, type Connection, type Host, bytes } from '../../engine/index.ts';
import { withoutAnsi } from '../base/text/withoutAnsi.ts';
import { connectionEndpointsOf } from './appHost.ts';
import type { ClientSecrets } from './clientSecrets.ts';
import { requestRewriter } from './requestRewriter.ts';

/**
 * Redacts secrets in a line of output. If ANSI colour codes hide a secret from the search, they are removed first. The
 * line is then padded or cut to the length that it had with the codes, because a different length would change the hash
 * of the run's trace.
 */
export const redactedLine = (line: string, { redactor }: ClientSecrets): string => {
  const text = redactor.text(line);
  const plain = withoutAnsi(text);
  const redacted = plain === text ? plain : redactor.text(plain);
  return redacted === plain ? text : redacted.padEnd(text.length).slice(0, text.length);
};

/** Wraps a custom workload's Host so that the real passwords it sends are replaced with placeholders. */
export const translatingHost = (host: Host, secrets: ClientSecrets): Host => {
  const connect: Host['connect'] = (address, port, options, handlers, opened) =>
    host.connect(address, port, options, handlers, (result) =>
      opened(typeof result === 'string' ? result : redactingConnection(result, secrets, false)),
    );
  return Object.assign(Object.create(host) as Host, { connect });
};

/**
 * Wraps a connection to redact passwords in requests. With `inData`, also redacts secrets in keys and values, if they
 * are too long or unusual to be ordinary words.
 */
export const redactingConnection = (connection: Connection, secrets: ClientSecrets, inData: boolean): Connection => {
  const chunksFor = requestRewriter(
    (argv) => secrets.command(argv, connection, inData),
    (text) => secrets.redactor.text(text),
  );
  return {
    ...connectionEndpointsOf(connection),
    write: (chunk) =>
      chunksFor(chunk)
        .map((one) => connection.write(one))
        .at(-1) ?? true,
    close: () => connection.close(),
    shutdown: () => connection.shutdown?.(),
    keepAlive: (...timing) => connection.keepAlive?.(...timing),
    reset: () => connection.reset(),
    pause: () => connection.pause(),
    resume: () => connection.resume(),
  };
};

const CRLF = '\r\n';

/**
 * Wraps `onData` to restore, in replies, the secrets that the application stored. Until it stores one, chunks pass
 * as they are. After that, a bulk string is buffered until it is complete, because its length may change.
 */
export const restoringSecrets = (onData: (chunk: Bytes) => void, secrets: ClientSecrets): ((chunk: Bytes) => void) => {
  let input = '';
  let needed = 0;
  /** How much of `input` has been passed on as it is. */
  let passed = 0;
  return (chunk) => {
    input += chunk;
    if (!secrets.hasStored) {
      passed = input.length;
      onData(chunk);
    }
    if (input.length < needed) return;
    let output = '';
    let at = 0;
    needed = 0;
    for (let end = input.indexOf(CRLF); end >= 0; end = input.indexOf(CRLF, at)) {
      const type = input.charAt(at);
      const start = end + CRLF.length;
      const length = type === '$' || type === '=' ? Number(input.slice(at + 1, end)) : -1;
      const next = length >= 0 ? start + length + CRLF.length : start;
      if (next > input.length) {
        needed = next - at;
        break;
      }
      if (at < passed) output += input.slice(passed, next);
      else {
        const data = secrets.restored(length >= 0 ? input.slice(start, start + length) : input.slice(at, end));
        output += length >= 0 ? `${type}${data.length}${CRLF}${data}${CRLF}` : `${data}${CRLF}`;
      }
      at = next;
    }
    [input, passed] = [input.slice(at), Math.max(0, passed - at)];
    if (output !== '') onData(bytes(output));
  };
};
