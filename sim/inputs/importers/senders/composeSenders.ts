/** Lists the scripts of a Compose project's services that run no server. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { ReadText, Topology } from '../../../model/topology/topology.ts';
import { buildOf, copiesOf, dockerfileOf } from '../compose/composeBuild.ts';
import { withExtended } from '../compose/composeExtends.ts';
import { readMounts } from '../compose/composeMounts.ts';
import { type ComposeProject, readProject } from '../compose/composeProject.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import { type Mount, findMounted } from '../images/mounts.ts';
import { formatLocation } from '../sourceLocation.ts';
import { type YamlMap, type YamlValue, entryAt, flattenToText, itemsAt, textAt } from '../yamlTree.ts';
import type { SendingScript } from './sender.ts';

/** Matches the words of a command that may be the paths of scripts. */
const PATH = /(?<![\w./-])(?:\.?\/[\w./-]{1,200}|[\w./-]{1,200}\.sh)(?![\w./-])/g;
const SCRIPTS_MAX = 20;

/** Returns what `read` returns, or `otherwise` if the files do not allow it. Other services need not be valid. */
const tolerantly = <Value>(read: () => Value, otherwise: Value): Value => {
  try {
    return read();
  } catch (error) {
    if (error instanceof ScenarioError) return otherwise;
    throw error;
  }
};

const lineOf = (value: YamlValue | undefined): string =>
  (value?.kind === 'list' ? value.items.map((item) => textAt(item)).join(' ') : textAt(value)).replaceAll('$$', '$');

/** Appends the mounted scripts that a command line names. A relative path may be in any mount. */
const withScripts = (reader: ComposeReader, line: string, mounts: readonly Mount[], read: ReadText): string => {
  const paths = [...new Set(line.match(PATH))].slice(0, SCRIPTS_MAX).flatMap((path) => {
    const end = `/${path.replace(/^\.\//, '')}`;
    return path.startsWith('/') ? path : mounts.map(({ target }) => (target.endsWith(end) ? target : target + end));
  });
  const textOf = (path: string): string =>
    findMounted(reader, mounts, path, read, { line: 1, key: '', text: path }, true)?.text ?? '';
  return [line, ...paths.map((path) => tolerantly(() => textOf(path), ''))].join('\n');
};

/** Returns the command that a service's Dockerfile starts, and the files that it copies. */
const builtPartsOf = (reader: ComposeReader, map: YamlMap, read: ReadText): readonly [string, readonly Mount[]] => {
  const build = entryAt(map, 'build')?.value;
  const lines = (build && dockerfileOf(reader, build, read))?.match(/(?<=^\s*(?:CMD|ENTRYPOINT)\s).*/gim) ?? [];
  const line = lines.map((text) => (text.trim().startsWith('[') ? text.replace(/[[\]",]/g, ' ') : text)).join(' ');
  const known = buildOf(reader, map, '', read);
  return [line, known === null ? [] : copiesOf(known, '')];
};

export const composeSenders = (
  project: ComposeProject,
  read: ReadText,
  topology: Topology,
): readonly SendingScript[] => {
  const whole = readProject(project, read);
  const [{ tree, profiles }, reader] = [whole, whole.reader.scratchReader()];
  const services = entryAt(tree, 'services')?.value;
  return [...(services?.kind === 'map' ? services.entries : [])].flatMap(([name, entry]): readonly SendingScript[] => {
    const [map, key] = [withExtended(reader, tree, reader.file, name, entry, read), `services.${name}`];
    const own = itemsAt(map, 'profiles').map((item) => textAt(item));
    const isStarted = own.length === 0 || profiles.some((profile) => profile === '*' || own.includes(profile));
    if (!isStarted || topology.processes.some(({ origin }) => origin.endsWith(`: ${key}`))) return [];
    const [built, copied] = tolerantly(() => builtPartsOf(reader, map, read), ['', []]);
    const mounts = [...copied, ...tolerantly(() => readMounts(reader, tree, map, key), [])];
    const given = ['entrypoint', 'command'].map((part) => lineOf(entryAt(map, part)?.value)).join(' ');
    const others = [...itemsAt(map, 'post_start'), ...itemsAt(map, 'pre_stop')].map((hook) =>
      lineOf(entryAt(hook, 'command')?.value),
    );
    const origin = formatLocation(reader.locate({ line: entry.line, key }), reader.file);
    const environment = flattenToText(entryAt(map, 'environment')?.value);
    return [given.trim() === '' ? built : given, others.join('\n')].map((line, index) => ({
      ...{ name, origin, environment },
      // A script may name a file of commands in turn.
      script: withScripts(reader, withScripts(reader, line, mounts, read), mounts, read),
      isRepeated: index === 0,
    }));
  });
};
