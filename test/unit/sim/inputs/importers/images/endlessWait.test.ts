import { expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';

test('a start script that loops forever alongside its server is imported with a warning', () => {
  const script = 'redis-server --appendonly yes & until redis-cli info | grep -q never; do sleep 10; done; wait';
  const text = `services:\n  r:\n    image: redis:7.0\n    command: [sh, -c, '${script}']\n`;
  const { processes, warnings } = importDeployment([{ file: 'c.yaml', text }], noOtherFiles);
  expect(processes[0]?.directives).toContainEqual(['appendonly', 'yes']);
  expect(warnings.join()).toContain('keeps running beside its server');
});
