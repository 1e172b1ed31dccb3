/** Makes the request of a sweep, or runs its set-up, and says what came back. */
import { get } from 'node:http';
import { codeOf } from '../io/files.ts';
import { PORT_MARK, type ServiceRequest } from './serviceOptions.ts';
import { UserProcess } from './userProcess.ts';

export interface ServiceAnswer {
  readonly got: 'result' | 'error' | 'nothing';
  /** Such as `HTTP 503`, `exit status 7`, `ECONNREFUSED` or `no answer`. */
  readonly status: string;
  readonly tookMs: number;
  /** The start of the response's body, or the last lines of a call's output. They may have secrets. */
  readonly lines: readonly string[];
}

type Outcome = Omit<ServiceAnswer, 'tookMs'>;

const NO_ANSWER: Outcome = { got: 'nothing', status: 'no answer', lines: [] };
const BODY_LENGTH_MAX = 4000;
const FIRST_ERROR_STATUS = 400;

/** It follows no redirection and uses no proxy, since either could lead away from this machine. */
const fetchOnce = (url: string, signal: AbortSignal): Promise<Outcome> =>
  new Promise((resolve) => {
    const fail = (error: Error): void =>
      resolve(signal.aborted ? NO_ANSWER : { got: 'error', status: codeOf(error) || error.message, lines: [] });
    get(url, { agent: false, signal }, (response) => {
      const { statusCode = 0 } = response;
      let body = '';
      response.setEncoding('utf8').on('error', fail);
      response.on('data', (chunk: string) => (body += chunk.slice(0, BODY_LENGTH_MAX - body.length)));
      response.on('end', () =>
        resolve({
          got: statusCode < FIRST_ERROR_STATUS ? 'result' : 'error',
          status: `HTTP ${statusCode}`,
          lines: body.trim() === '' ? [] : [body.replace(/\s+/g, ' ').trim()],
        }),
      );
    }).on('error', fail);
  });

const runOnce = async (line: string, variables: Variables, signal: AbortSignal): Promise<Outcome> => {
  const shell = new UserProcess(line, variables);
  const stop = (): void => void shell.stop();
  signal.addEventListener('abort', stop);
  const status = await shell.ended.finally(() => signal.removeEventListener('abort', stop));
  const lines = shell.output.map(({ text }) => text);
  if (signal.aborted) return { ...NO_ANSWER, lines };
  return { got: status === 0 ? 'result' : 'error', status: shell.ending ?? '', lines };
};

type Variables = Readonly<Record<string, string>> & { readonly PORT: string };

export const withPort = (text: string, port: string): string => text.replaceAll(PORT_MARK, port);

/** Resolves once no process of the call is left. `signal` gives the call up. */
export const callService = async (
  request: ServiceRequest,
  variables: Variables,
  signal: AbortSignal,
): Promise<ServiceAnswer> => {
  const fromMs = performance.now();
  if (signal.aborted) return { ...NO_ANSWER, tookMs: 0 };
  const outcome = await ('url' in request
    ? fetchOnce(withPort(request.url, variables.PORT), signal)
    : runOnce(withPort(request.call, variables.PORT), variables, signal));
  return { ...outcome, tookMs: performance.now() - fromMs };
};
