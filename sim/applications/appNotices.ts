/**
 * What an application tells a run beside its socket operations: its output, and the calls to its client library. Each
 * notice is an arrival, so that a recording repeats it.
 */
import { type Bytes, bytes } from '../../engine/index.ts';
import type { AppNotice } from '../model/results/recordings.ts';
import type { AppHost, AppObserver, WatchedCall } from './appHost.ts';
import type { ClientSecrets } from './clientSecrets.ts';
import type { OutsideClient } from './outside/outsideClient.ts';
import { redactedLine } from './redactingHost.ts';

/** Returns the observer of one start of an application. Secrets are redacted before they enter the run. */
export const noticesTo = (client: OutsideClient, secrets: ClientSecrets): AppObserver => {
  const { redactor } = secrets;
  let count = 0;
  return {
    say: (line) => client.arrive([client.nextMicros, 'say', 0, redactedLine(line, secrets)]),
    subscribes: (channel, isWanted) =>
      client.arrive([client.nextMicros, isWanted ? 'subscribes' : 'unsubscribes', 0, bytes(redactor.text(channel))]),
    call: (command, role) => {
      const number = count++;
      const settled = (error: string | null): void =>
        client.arrive([client.nextMicros, 'settled', number, error === null ? '' : redactor.text(error)]);
      client.arrive([client.nextMicros, role ?? 'call', number, command]);
      return Object.assign(settled, {
        retried: (again: string) => client.arrive([client.nextMicros, 'retried', number, again]),
        written: () => client.arrive([client.nextMicros, 'written', number]),
        dropped: () => client.arrive([client.nextMicros, 'dropped', number]),
      });
    },
  };
};

/** Passes a notice to the host of an application's process. `calls` holds that process's calls by their numbers. */
export const deliverNotice = (host: AppHost, calls: Map<number, WatchedCall>, notice: AppNotice): void => {
  const [, what, number, text = ''] = notice;
  switch (what) {
    case 'say':
      return host.say(text);
    case 'subscribes':
    case 'unsubscribes':
      return host.subscribes(text as Bytes, what === 'subscribes');
    case 'call':
    case 'whole':
    case 'part':
      return void calls.set(number, host.call(text, what === 'call' ? undefined : what));
    case 'settled':
      return calls.get(number)?.(text === '' ? null : text);
    case 'retried':
      return calls.get(number)?.retried(text);
    default:
      return calls.get(number)?.[what]();
  }
};
