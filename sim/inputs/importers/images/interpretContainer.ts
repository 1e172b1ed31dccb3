/** Interprets the command of a Compose service or a pod's container, with its variables and mounted files. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { withServerProgram } from '../../../world/shell/programs.ts';
import type { ShellContainer } from '../../../world/shell/shellContainer.ts';
import type { ShellRunResult } from '../../../world/shell/shellRun.ts';
import { skippedProgram } from '../../../world/startup/scriptedStart.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import { omitted } from '../omitted.ts';
import { type LocatedText, type WrittenBy, resolveFromFile } from '../sourceLocation.ts';
import type { Repeatable } from '../shell/firstStart.ts';
import type { Template } from '../shell/recordedContainer.ts';
import { interpretStart } from '../shell/startScript.ts';
import { shellOf } from './images.ts';
import { type Mount, findMounted } from './mounts.ts';

/** The default program and directories of a container's image, and the reader for mounted files. */
export interface ImageFiles {
  /** The server that the image starts by default. */
  readonly program: string;
  hasDirectory(path: string): boolean;
  readonly read: ReadText;
}

/**
 * Returns the container's full command line. If the service sets an entrypoint, the image's default command is not
 * used.
 */
export const commandOf = ({ entrypoint, command }: ComposeService, program: string): readonly string[] =>
  entrypoint === null
    ? withServerProgram(command?.words ?? [], program)
    : [...entrypoint.words, ...(command?.words ?? [])];

const templateOf = (service: ComposeService, program: string): Template => {
  const ownName = (service.hostname ?? service.containerName)?.text ?? service.name;
  return {
    words: commandOf(service, program),
    variables: new Map([...service.environment].map(([name, { text }]) => [name, text])),
    ownName,
    fullName: service.fullName ?? ownName,
  };
};

/**
 * Whether a mount may contain files that the importer cannot list, because they come from the host, another Compose
 * service or an external Secret. A pod's own volumes are fully known; only their mounts have the `subPath` field.
 */
const isUnlisted = ({ hostPath, volume, subPath, target }: Mount): boolean =>
  hostPath !== null || (volume !== null && subPath === undefined && target !== '/data');

/**
 * Returns a function that maps a generated configuration line to the script line that wrote it. `at` is the command's
 * location.
 */
export const writerOf =
  (reader: ComposeReader, at: LocatedText, { writtenAt }: ShellRunResult): WrittenBy =>
  (text) => {
    const line = writtenAt.get(text.trim());
    return line === undefined ? undefined : { at: { file: reader.file, ...reader.locate(at) }, line };
  };

/** Warns about the constructs in a start script that the interpreter skipped. */
export const warnOfSkipped = (reader: ComposeReader, at: LocatedText, { skipped }: ShellRunResult): void => {
  for (const { construct, line } of skipped) reader.warnAt(at, omitted('script', skippedProgram(construct, line)));
};

/**
 * Interprets a container's start command, located at `at`. Throws `ScenarioError` and the errors of
 * `FirstStart.interpret`.
 */
export const interpretContainer = (
  reader: ComposeReader,
  service: ComposeService,
  { program, hasDirectory, read }: ImageFiles,
  at: LocatedText,
  isInit: boolean,
): Repeatable => {
  const { mounts, firstStart, inPod } = service;
  const { words, ...own } = templateOf(service, program);
  const isFile = ({ content, hostPath }: Mount): boolean => {
    try {
      return (
        content !== null || (hostPath !== null && typeof read(resolveFromFile(reader.file, hostPath)) === 'string')
      );
    } catch (error) {
      if (error instanceof ScenarioError) return false;
      throw error;
    }
  };
  const container: ShellContainer = {
    ...own,
    program,
    sh: shellOf(service.image.text),
    file: reader.locate(at).file ?? reader.file,
    key: at.key,
    find: (path) => {
      const found = findMounted(reader, mounts, path, read, { ...at, text: path }, true);
      if (found === null) return null;
      // The importer pads inline files with empty lines to keep line numbers. Remove them from a one-word file, such as
      // a password.
      const text = /^\n+\S+\n?$/.test(found.text) ? found.text.trimStart() : found.text;
      return { file: found.file, key: null, text, isRewritten: found.access !== 'directory' };
    },
    paths: () =>
      mounts.filter(({ content, hostPath }) => content !== null || hostPath !== null).map(({ target }) => target),
    unlisted: mounts.filter(isUnlisted).map(({ target }) => target),
    hasDirectory: (path) =>
      hasDirectory(path) ||
      mounts.some((mount) => (mount.target === path ? !isFile(mount) : mount.target.startsWith(`${path}/`))),
  };
  if (firstStart === undefined) return { ...interpretStart(words, container), again: () => container };
  return firstStart.interpret(words, container, {
    at,
    isInit,
    mounts,
    pod: inPod?.name ?? null,
    platformVariables: () => inPod?.variables() ?? new Map(),
    secrets: () => inPod?.secrets() ?? [],
    template: () => {
      const common = inPod?.template();
      // If the pod sets no entrypoint, use the one that the importer has filled in for a Bitnami image.
      return templateOf(
        common === undefined ? service : { ...common, entrypoint: common.entrypoint ?? service.entrypoint },
        program,
      );
    },
  });
};
