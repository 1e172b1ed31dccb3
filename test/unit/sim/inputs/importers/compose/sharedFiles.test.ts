import { expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/index.ts';

test.each([
  ['data:/data', 'data:/data', '', ['storage']],
  ['./data:/data', './data/:/data', '', ['storage']],
  ['data:/data', 'data:/data', '--dbfilename copy.rdb', []],
  ['./a:/data', './b:/data', '', []],
  ['/data', '/data', '', []],
])(
  'a shared RDB file is reported as not modelled: the mounts %s and %s with the options "%s" give %j',
  (first, second, more, omitted) => {
    const text = `services:
  main: { image: 'redis:7.2', volumes: ['${first}'] }
  copy: { image: 'redis:7.2', volumes: ['${second}'], command: '--replicaof main 6379 ${more}' }
volumes: { data: {} }`;
    const { omissions = [] } = importDeployment([{ file: 'compose.yaml', text }], noOtherFiles);
    expect(omissions.map(({ name }) => name)).toEqual(omitted);
  },
);
