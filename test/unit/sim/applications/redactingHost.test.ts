import { expect, test } from 'vitest';
import { bytes } from '../../../../engine/index.ts';
import type { ClientSecrets } from '../../../../sim/applications/clientSecrets.ts';
import { restoringSecrets } from '../../../../sim/applications/redactingHost.ts';

const EARLIER = '+OK\r\n$6\r\n$1\r\nab\r\n:1\r\n';
const LATER = '$12\r\n[redacted-1]\r\n';

test.for(Array.from(EARLIER, (_, at) => at + 1))(
  'replies stay whole if the first secret is stored after %i of their bytes',
  (at) => {
    const secrets = { hasStored: false, restored: (data: string) => data.replace('[redacted-1]', 'hunter2') };
    const chunks: string[] = [];
    const onData = restoringSecrets((chunk) => chunks.push(chunk), secrets as unknown as ClientSecrets);
    onData(bytes(EARLIER.slice(0, at)));
    expect(chunks).toEqual([EARLIER.slice(0, at)]);
    secrets.hasStored = true;
    for (const byte of EARLIER.slice(at) + LATER) onData(bytes(byte));
    expect(chunks.join('')).toBe(`${EARLIER}$7\r\nhunter2\r\n`);
  },
);
