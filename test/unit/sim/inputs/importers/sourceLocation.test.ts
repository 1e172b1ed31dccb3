/** Tests that a long message of an importer keeps its place and its advice. */
import { expect, test } from 'vitest';
import { Said } from '../../../../../engine/core/said.ts';
import { ScenarioError } from '../../../../../engine/core/errors.ts';
import { loadTexts } from '../../../../support/deploymentTexts.ts';

const errorOf = (file: string, image: string): ScenarioError => {
  try {
    loadTexts({ [file]: `services:\n  store:\n    image: ${image}\n` });
  } catch (error) {
    if (error instanceof ScenarioError) return error;
  }
  throw new Error('the image was accepted');
};

test.each([
  ['store.yaml', 64],
  ['store.yaml', 5000],
  [`${'folder/'.repeat(12)}store.yaml`, 64],
])('an error in %s shortens an image with a digest of %i digits, and nothing else', (file, digits) => {
  const registry = 'container-registry.eu-west.example.com/platform-team/production';
  const { message, said } = errorOf(file, `${registry}/redis-store:nightly@sha256:${'0'.repeat(digits)}`);
  expect(message).toContain(`${file}:3: services.store.image: unknown image 'container-registry.eu-west`);
  expect(message).toMatch(/…'; supported images .* check a copy of the file with that image$/);
  expect(message.length).toBeLessThanOrEqual(380);
  expect(said).toBeInstanceOf(Said);
});
