import { expect, test } from 'vitest';
import { createAppDirectory, linesOf } from '../../../../support/appRun.ts';

const { run } = createAppDirectory();

test("an application's process object reports constant resource usage in the format of Node.js", async () => {
  const report = await run(`
    const { cpuUsage, resourceUsage, memoryUsage, getuid, umask } = require('node:process');
    umask('077');
    console.log(JSON.stringify([cpuUsage(cpuUsage()), Object.keys(resourceUsage()), memoryUsage.rss(), getuid(), umask()]));
  `);
  expect(JSON.parse(linesOf(report)[0] ?? '')).toEqual([
    { user: 0, system: 0 },
    Object.keys(process.resourceUsage()),
    0,
    0,
    0o077,
  ]);
});
