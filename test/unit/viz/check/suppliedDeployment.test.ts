/** Tests how the web UI finds the files that a deployment refers to, and which files it reports as left out. */
import { expect, test } from 'vitest';
import { suppliedDeployment } from '../../../../viz/check/suppliedDeployment.ts';
import { readSuppliedFiles, selectedFiles } from '../../../../viz/check/suppliedFiles.ts';
import { messageText } from '../../../../viz/texts/text.ts';

const COMPOSE = `services:
  redis:
    image: redis:7.2
    command: redis-server /etc/redis.conf
    volumes: ["./conf/redis.conf:/etc/redis.conf"]
`;

const deploymentOf = (files: Readonly<Record<string, string>>): ReturnType<typeof suppliedDeployment> =>
  suppliedDeployment(Object.entries(files).map(([file, text]) => ({ file, text })));

test('a file without a folder is taken for a referenced file of that name, with a notice', () => {
  const { files, assumed, leftOut } = deploymentOf({ 'redis.conf': 'appendonly yes\n', 'compose.yaml': COMPOSE });
  expect(files.map(({ file }) => file)).toEqual(['compose.yaml']);
  expect(assumed.map((one) => messageText(one))).toEqual([expect.stringMatching(/conf\/redis\.conf: assumed to be/)]);
  expect(leftOut).toEqual([]);
});

test('a file in another folder is not taken for a referenced file', () => {
  const { loading } = deploymentOf({ 'shop/compose.yaml': COMPOSE, 'shop/old/redis.conf': 'appendonly yes\n' });
  expect(() => loading.read?.('shop/conf/redis.conf')).toThrow('file not found');
});

test('a folder that comes with a Compose file holds the files that it refers to', () => {
  const { files, leftOut } = deploymentOf({ 'compose.yaml': COMPOSE, 'conf/redis.conf': 'appendonly yes\n' });
  expect([files.map(({ file }) => file), leftOut]).toEqual([['compose.yaml'], []]);
});

test('no file is called unused if the import fails before it could read that file', () => {
  const replica = COMPOSE.replace('services:\n', '').replaceAll(/redis(?=:\n|\.conf:)/g, 'replica');
  const files = { 'compose.yaml': COMPOSE + replica, 'replica.conf': 'appendonly yes\n' };
  expect(deploymentOf({ ...files, 'redis.conf': 'include /etc/extra.conf\n' }).leftOut).toEqual([]);
});

test('faultline.yaml and a missing file of COMPOSE_FILE are reported as not read', () => {
  const { leftOut } = deploymentOf({
    'compose.yaml': 'services:\n  redis:\n    image: redis:7.2\n',
    'faultline.yaml': 'spread: true\n',
    '.env': 'COMPOSE_FILE=compose.yaml:prod.yaml\n',
  });
  expect(leftOut.map((one) => messageText(one)).join('\n')).toMatch(/reads it: prod\.yaml\.\n.*faultline\.yaml\.$/);
});

test('of too many files the shallowest are read, and the limit is reported', async () => {
  const file = (path: string, text: string): File =>
    Object.assign(new File([text], 'name'), { webkitRelativePath: path });
  const chosen = [
    ...Array.from({ length: 2100 }, (_, index) => file(`dist/src/${index}.ts`, '')),
    file('dist/compose.yaml', COMPOSE),
  ];
  const { files, leftOut } = suppliedDeployment(await readSuppliedFiles(selectedFiles(chosen)));
  expect(files).toEqual([{ file: 'dist/compose.yaml', text: COMPOSE }]);
  expect(leftOut.map(({ code }) => code)).toEqual(['test.skipped.count']);
});
