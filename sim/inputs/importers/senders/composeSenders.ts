/** Lists the scripts of a Compose project's services that run no server. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { ReadText, Topology } from '../../../model/topology/topology.ts';
import { contextOf, copiesOf, dockerfileOf, imageOf } from '../compose/composeBuild.ts';
import { readReplicas } from '../compose/composeDeploy.ts';
import { withExtended } from '../compose/composeExtends.ts';
import { readMounts } from '../compose/composeMounts.ts';
import { type ComposeProject, readProject } from '../compose/composeProject.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import { isStarted } from '../compose/composeService.ts';
import { type Mount, findMounted, textOrNull } from '../images/mounts.ts';
import { formatLocation, resolveFromFile } from '../sourceLocation.ts';
import { type YamlMap, type YamlValue, entryAt, flattenToText, itemsAt, textAt } from '../yamlTree.ts';
import type { SendingScript } from './sender.ts';

/** Matches the words of a command that may be the paths of scripts. The first word may be found through `PATH`. */
const PATH = /(?<![\w./-])(?:[\w.-]{0,200}\/[\w./-]{1,200}|[\w.-]{1,200}\.sh)(?![\w./-])|^[\w.-]{1,200}(?!\S)/g;
const SCRIPTS_MAX = 20;
const HOOKS: readonly string[] = ['pre_start', 'post_start', 'pre_stop'];
/** Matches a here-document of `COPY`, with its target and its text. */
const COPIED_TEXT = /^[ \t]*COPY\b.{0,200}<<-?["']?(\w{1,40})["']? +(\S{1,200}).*\n([^]{0,20000}?)^\s*\1\s*$/gim;

/** Returns what `read` returns, or `otherwise` if the files do not allow it. Other services need not be valid. */
const tolerantly = <Value>(read: () => Value, otherwise: Value): Value => {
  try {
    return read();
  } catch (error) {
    if (error instanceof ScenarioError) return otherwise;
    throw error;
  }
};

/** Returns a command as one line, or null if there is none, so that the image's applies. */
const lineOf = (value: YamlValue | undefined): string | null =>
  value === undefined || (value.kind === 'scalar' && value.value === null)
    ? null
    : (value.kind === 'list' ? value.items.map((item) => textAt(item)).join(' ') : textAt(value)).replaceAll('$$', '$');

/** Returns the text of a container's file, or null if it is not known. */
type FindFile = (path: string) => string | null;

/** Appends the scripts that a command line names, and the files of commands that those name in turn. */
const withScripts = (line: string, find: FindFile): string => {
  const named = (text: string): string =>
    [text, ...[...new Set(text.trim().match(PATH))].slice(0, SCRIPTS_MAX).map((path) => find(path) ?? '')].join('\n');
  return named(named(line));
};

/** Searches mounts, of which earlier ones hide later ones. A relative path may be in `directory` or in any of them. */
const findIn =
  (reader: ComposeReader, layers: readonly (readonly Mount[])[], directory: string, read: ReadText): FindFile =>
  (path) => {
    const end = `/${path.replace(/^\.\//, '')}`;
    for (const mounts of layers) {
      const places = [directory, ...mounts.map(({ target }) => target)];
      for (const text of path.startsWith('/')
        ? [path]
        : places.map((at) => (at.endsWith(end) ? at : at.replace(/\/$/, '') + end))) {
        const found = tolerantly(() => findMounted(reader, mounts, text, read, { line: 1, key: '', text }, true), null);
        if (found !== null) return found.text;
      }
    }
    return null;
  };

/** Returns a copied file with each target that it may have: a Dockerfile does not show what is a directory. */
const readingsOf = (copy: Mount): readonly Mount[] => {
  const [target, name] = [copy.target.replace(/(.)\/$/, '$1'), `/${copy.hostPath?.split('/').at(-1) ?? ''}`];
  return [copy, { ...copy, target: target.endsWith(name) ? target.slice(0, -name.length) : target + name }].filter(
    (one) => one.target !== '',
  );
};

/** Guesses a file that a build produces, as from another stage: a here-document, or its namesake in the context. */
const guessIn = (reader: ComposeReader, build: YamlValue, read: ReadText): FindFile => {
  const written = [...(dockerfileOf(reader, build, read) ?? '').replaceAll('$$', '$').matchAll(COPIED_TEXT)];
  return (path) => {
    const parts = path.split('/').filter((part) => !/^\.*$/.test(part));
    return (
      written.find(({ 2: target = '' }) => target.split('/').at(-1) === parts.at(-1))?.[3] ??
      parts
        .map((_, index) =>
          textOrNull(resolveFromFile(reader.file, [contextOf(build), ...parts.slice(index)].join('/')), read),
        )
        .find((text) => text !== null) ??
      null
    );
  };
};

/** Returns the script that a service's container runs at its start, and all that it and its hooks may run. */
const scriptsOf = (
  reader: ComposeReader,
  tree: YamlMap,
  map: YamlMap,
  key: string,
  read: ReadText,
): { readonly started: string; readonly possible: readonly string[] } => {
  const build = entryAt(map, 'build')?.value;
  const image = build === undefined ? null : tolerantly(() => imageOf(reader, build, key, read), null);
  const copies = build && image ? copiesOf({ image, line: build.line, context: contextOf(build) }, key) : [];
  const find = findIn(
    reader,
    [
      tolerantly(() => readMounts(reader, tree, map, key), []),
      ...copies
        .toReversed()
        .flatMap(readingsOf)
        .map((copy) => [copy]),
    ],
    textAt(map, 'working_dir') || (image?.workingDirectory ?? '/'),
    read,
  );
  const guess = build && guessIn(reader, build, read);
  const entrypoint = lineOf(entryAt(map, 'entrypoint')?.value);
  // A service's own entrypoint discards the image's command.
  const command = lineOf(entryAt(map, 'command')?.value) ?? (entrypoint === null ? image?.command?.join(' ') : null);
  const line = [entrypoint ?? image?.entrypoint?.join(' '), command].join(' ');
  const hooks = HOOKS.flatMap((name) => itemsAt(map, name)).map((hook) => lineOf(entryAt(hook, 'command')?.value));
  return {
    started: withScripts(line, find),
    possible: [line, hooks.join('\n')].map((one) => withScripts(one, (path) => find(path) ?? guess?.(path) ?? null)),
  };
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
    const runs = (): boolean =>
      isStarted({ profiles: reader.names(map, 'profiles', key) }, profiles) && readReplicas(reader, map, key) > 0;
    if (!tolerantly(runs, true) || topology.processes.some(({ origin }) => origin.endsWith(`: ${key}`))) return [];
    const origin = formatLocation(reader.locate({ line: entry.line, key }), reader.file);
    const environment = flattenToText(entryAt(map, 'environment')?.value);
    const { started, possible } = scriptsOf(reader, tree, map, key, read);
    return [...new Set([started, ...possible])].map((script) => ({
      name,
      origin,
      environment,
      script,
      isRepeated: script === started,
    }));
  });
};
