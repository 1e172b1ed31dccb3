/** `explain` must find no incident in the log of a real server's first start, despite this machine's warnings. */
import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { simulatedTest } from '../../support/machine/simulatedTest.ts';
import { machine } from '../../support/machine/testMachine.ts';
import { REAL_VERSIONS, requireVersions } from '../../support/versionPrograms.ts';
import { analysed, printed } from './collectors.ts';
import { ServerUnderTest } from './messages/processCases.ts';

const expectNoAlarm = async (server: ServerUnderTest): Promise<void> => {
  const log = await server.prints(/(^.*(?:Ready to accept|\+monitor).*\n)/s);
  expect(printed(analysed({ 'a.log': log }).report), log).toMatch(/^No incident/);
};

requireVersions(() =>
  describe.each(REAL_VERSIONS)('the first start of %s', (version) => {
    // Without arguments the server uses port 6379, so it runs in the simulation. That excludes Valkey 8.1, which is
    // started by a script.
    if (version !== 'valkey-8.1')
      simulatedTest('no incident is reported for a server started without arguments', async () => {
        const server = new ServerUnderTest(version, 6379);
        server.launch([]);
        await expectNoAlarm(server);
      });

    test.each([
      ['arguments only', null],
      ['an empty file', ''],
      ['a configuration file that sets AOF and a password', 'appendonly yes\nrequirepass example\nmaxmemory 100mb'],
      [
        'a Sentinel configuration file',
        'sentinel monitor orders 127.0.0.1 PORT 2\nsentinel down-after-milliseconds orders 999999',
      ],
    ])('no incident is reported for a server started with %s', async (_, file) => {
      const server = new ServerUnderTest(version, await machine().freePort());
      const path = `${server.directory}/server.conf`;
      const isSentinel = file?.startsWith('sentinel') === true;
      try {
        if (file !== null) writeFileSync(path, file.replace('PORT', String(await machine().freePort())));
        server.launch([...(file === null ? [] : [path]), ...(isSentinel ? ['--sentinel'] : []), ...server.words()]);
        await expectNoAlarm(server);
      } finally {
        await server.kill();
        machine().files.remove(server.directory);
      }
    });
  }),
);
