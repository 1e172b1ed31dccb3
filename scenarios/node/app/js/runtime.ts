/** The interfaces that simulated timers, sockets and randomness need from an application process or a script's task. */
import type { AppHost } from '../../../../sim/app/appHost.ts';
import type { Realm } from './realm.ts';

export type RuntimeHost = Pick<AppHost, 'setTimer' | 'clearTimer' | 'entropy' | 'resolve' | 'connect'>;

export type RuntimeRealm = Pick<Realm, 'global' | 'waiting' | 'isUsers' | 'enter' | 'tick' | 'inContext'>;
