/** Tests that the error for an unsupported chart includes the `helm template` command that renders it. */
import { expect, test } from 'vitest';
import { type Texts, loadTexts } from '../../../../../support/deploymentTexts.ts';

const FILES: Texts = {
  'own/Chart.yaml': 'apiVersion: v2\nname: store\nversion: 1.0.0\n',
  'own/values.yaml': 'image: redis\n',
  'own/stages/live.yaml': 'memory: 1gb\n',
  'own/templates/pod.yaml': 'apiVersion: v1\nkind: Pod\n{{- if .Values.image }}\n',
  'my shop/Chart.yaml': 'apiVersion: v2\nname: shop\ndependencies: [{ name: common }]\n',
};

test.each([
  ['own/values.yaml', 'store ./own'],
  ['own/Chart.yaml', 'store ./own'],
  ['own/templates/pod.yaml', 'store ./own'],
  ['own/stages/live.yaml', 'store ./own -f own/stages/live.yaml'],
  ['my shop/Chart.yaml', "shop './my shop' --dependency-update"],
])('the error for %s suggests running helm template %s', (file, words) => {
  expect(() => loadTexts({ [file]: FILES[file] ?? '' }, FILES)).toThrow(`helm template ${words} | npx`);
});
