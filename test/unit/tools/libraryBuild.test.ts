/** The library's build rewrites other programs' text, so it must fail when that text is no longer what it expects. */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';

const { default: config } = await import(pathToFileURL(resolve('bin/lib.config.ts')).href);
const pluginOf = (name: string) => config.plugins.find((plugin: { name: string }) => plugin.name === name);
const context = { getModuleInfo: () => null, error: (message: string) => expect.fail(message) };

test('the build fails if the bundler has written no export getter', () => {
  const chunk = { type: 'chunk', isEntry: false, name: 'other', code: 'exports.a = 1;' };
  expect(() => pluginOf('optimised').generateBundle.call(context, {}, { chunk })).toThrow('no export getter');
});

test('the build fails if string-width is not bundled, or has no emoji pattern', () => {
  const { buildEnd, transform } = pluginOf('emoji-on-demand');
  const file = resolve('node_modules/string-width/index.js').replaceAll('\\', '/');
  expect(() => buildEnd.call(context)).toThrow('did not find');
  expect(() => transform.call(context, 'export default 1;', file)).toThrow('no emoji pattern');
});
