/**
 * Guards against cross-protocol attacks. A web page can make a browser send HTTP to any port, and the lines of the body
 * would run as commands. A client that sends `POST` or `Host:` is therefore disconnected first.
 * Source: processCommand in server.c and securityWarningCommand in networking.c of Redis 7.0; the text of its log.
 */
import { type Bytes, lower } from '../../core/bytes.ts';
import type { Host } from '../../host.ts';

const HTTP_WORDS: readonly string[] = ['post', 'host:'];
const LETTER_O = 0x6f;
const LOWER_CASE = 0x20;
const LOG_PAUSE_MS = 60_000;

/**
 * Returns whether a command name is `POST` or `Host:`. This runs for every request, so it first checks for the second
 * letter `o`, which few commands have.
 */
export const isWebRequest = (word: Bytes): boolean =>
  (word.charCodeAt(1) | LOWER_CASE) === LETTER_O &&
  (word.length === 4 || word.length === 5) &&
  HTTP_WORDS.includes(lower(word));

/** Logs a security warning about HTTP requests, at most once a minute. */
export class WebRequestLog {
  private loggedMs = -Infinity;

  add(host: Host): void {
    if (host.wallMs() <= this.loggedMs + LOG_PAUSE_MS) return;
    this.loggedMs = host.wallMs();
    host.log(
      'warning',
      'Possible SECURITY ATTACK detected. It looks like somebody is sending POST or Host: commands to Redis. This is likely due to an ' +
        'attacker attempting to use Cross Protocol Scripting to compromise your Redis instance. Connection aborted.',
    );
  }
}
