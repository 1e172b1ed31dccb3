/** Commands about the server: INFO, TIME, LOLWUT. Source: Redis 7.0, for behaviour. */
import { bytes } from '../core/bytes.ts';
import { type CommandRow, NO_KEYS } from '../commands/command.ts';
import { VerbatimReply } from '../protocol/reply.ts';
import { productName } from '../versions.ts';
import { type InfoDependencies, infoText } from './observe/info.ts';

export const adminCommands = (deps: InfoDependencies): readonly CommandRow[] => {
  const {
    host,
    config: { version },
  } = deps;
  return [
    {
      name: 'info',
      arity: -1,
      flags: ['loading', 'stale'],
      keys: NO_KEYS,
      since: '1.0.0',
      handler: (_call, argv) => new VerbatimReply('txt', infoText(deps, argv.slice(1))),
    },
    {
      name: 'time',
      arity: 1,
      flags: ['loading', 'stale', 'fast'],
      keys: NO_KEYS,
      since: '2.6.0',
      handler: () => {
        const micros = host.wallMicros();
        return [bytes(String(Math.floor(micros / 1000000))), bytes(String(micros % 1000000))];
      },
    },
    // LOLWUT prints only the version, as Redis does except in versions 5 and 6, which draw a picture.
    {
      name: 'lolwut',
      arity: -1,
      flags: ['readonly', 'fast'],
      keys: NO_KEYS,
      since: '5.0.0',
      handler: () => new VerbatimReply('txt', bytes(`${productName(version)} ver. ${version.number}\n`)),
    },
  ];
};
