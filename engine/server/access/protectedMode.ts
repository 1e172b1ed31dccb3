/**
 * Protected mode: a server without a password refuses connections from other machines.
 * Source: networking.c of Redis 7.0 (clientAcceptHandler), for behaviour; its message, word for word.
 */
import type { Connection } from '../../host.ts';
import { type Bytes, bytes } from '../../core/bytes.ts';
import { isLocal } from '../catalogue/commandLookup.ts';
import type { AccessSettings } from './accessSettings.ts';

/** Returns the DENIED message if protected mode refuses the connection, or null if it is accepted. */
export const refusalByProtectedMode = (config: AccessSettings, connection: Connection): Bytes | null =>
  config.flag('protected-mode') &&
  (config.version.behaviour.protectsWhenBound || config.text('bind') === '') &&
  config.acl.defaultUser.needsNoPassword &&
  !isLocal(connection)
    ? REFUSAL
    : null;

const REFUSAL = bytes(
  '-DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default ' +
    'user. In this mode connections are only accepted from the loopback interface. If you want to connect from external computers to Redis ' +
    "you may adopt one of the following solutions: 1) Just disable protected mode sending the command 'CONFIG SET protected-mode no' from " +
    'the loopback interface by connecting to Redis from the same host the server is running, however MAKE SURE Redis is not publicly ' +
    'accessible from internet if you do so. Use CONFIG REWRITE to make this change permanent. 2) Alternatively you can just disable the ' +
    "protected mode by editing the Redis configuration file, and setting the protected mode option to 'no', and then restarting the server. " +
    "3) If you started the server manually just for testing, restart it with the '--protected-mode no' option. 4) Setup a an authentication " +
    'password for the default user. NOTE: You only need to do one of the above things in order for the server to start accepting ' +
    'connections from the outside.\r\n',
);
