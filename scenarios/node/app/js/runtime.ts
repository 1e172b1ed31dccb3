/** What simulated timers, sockets and randomness need of the process that uses them: an application, or a script's task. */
import type { AppHost } from '../../../../sim/app/appHost.ts';
import type { Realm } from './realm.ts';

export type RuntimeHost = Pick<AppHost, 'setTimer' | 'clearTimer' | 'entropy' | 'resolve' | 'connect'>;

export type RuntimeRealm = Pick<Realm, 'global' | 'waiting' | 'isUsers' | 'enter' | 'tick' | 'inContext'>;
