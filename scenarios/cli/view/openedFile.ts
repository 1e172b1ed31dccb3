/**
 * Reads the file that `faultline view FILE` passes to the web UI. The file is validated here so that errors appear in
 * the terminal. The web UI validates it again; `viz/model/files/source.ts` accepts the same kinds of file.
 */
import { basename, dirname } from 'node:path';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { TRACE_VERSION } from '../../../sim/base/time/traceEvent.ts';
import { importDeployment } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { redactSecrets, redactTopology } from '../../../sim/model/secrets/placeholders.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import { isSavedRun, readSavedRun, readScenario, scenarioFor } from '../../index.ts';
import { readTextFile, readerBeside, readerIn } from '../../node/io/files.ts';
import { parseJson } from '../../node/io/parseJson.ts';
import { binaryMismatchWarning, modulesForSavedRun } from '../../node/replay/savedModules.ts';
import { NO_CUSTOM_MODULES } from '../../node/replay/customModules.ts';

export interface OpenedFile {
  /** The file name without its directory. The extension determines the kind of file. */
  readonly name: string;
  readonly text: string;
}

/** The maximum size of an opened file. It matches the web UI's limit, and is large because traces are long. */
const OPENED_BYTES_MAX = 256 * 1024 * 1024;

/** Reads and validates a file for the web UI. Throws `ScenarioError` if it is invalid. */
export const readOpened = (path: string): OpenedFile => {
  const text = readTextFile(path, OPENED_BYTES_MAX);
  const name = basename(path);
  if (text.startsWith('{"trace"')) {
    checkTrace(text, path);
    return { name, text };
  }
  if (/\.(?:ya?ml|conf)$/i.test(name)) return openedDeployment(path, name, text);
  const value = parseJson(text, path);
  if (isSavedRun(value)) {
    const { own = {} } = readSavedRun(value, path);
    // These calls throw if the run needs binaries or custom workloads, and name the flags to pass.
    binaryMismatchWarning(path, own, NO_CUSTOM_MODULES);
    if ((own.workloads ?? []).length > 0) modulesForSavedRun(path, own, NO_CUSTOM_MODULES);
    return { name, text };
  }
  if (isReport(value)) return { name, text };
  // Resolve the scenario here, because the browser cannot read the deployment file that it refers to.
  return { name, text: JSON.stringify(redactSecrets(readScenario(value, path, readerIn(dirname(path))))) };
};

/**
 * Prepares a deployment file for the web UI. If it has passwords, or refers to other files that the browser cannot
 * read, it is converted to a redacted JSON scenario.
 */
const openedDeployment = (path: string, name: string, text: string): OpenedFile => {
  const read = readerBeside(dirname(path));
  let refersToOthers = false;
  const topology = redactTopology(
    importDeployment([{ file: name, text }], (file) => {
      const found = read(file);
      refersToOthers = true;
      return found;
    }),
  );
  return refersToOthers || topology.redacted !== undefined
    ? { name: `${name}.json`, text: JSON.stringify(scenarioFor(topology)) }
    : { name, text };
};

const checkTrace = (text: string, path: string): void => {
  const end = text.indexOf('\n');
  const { trace, version } = parseJson(end < 0 ? text : text.slice(0, end), path) as {
    readonly trace?: unknown;
    readonly version?: unknown;
  };
  if (trace !== 'faultline' || version !== TRACE_VERSION) {
    throw new ScenarioError(
      said`${path}: not a version ${TRACE_VERSION} trace; create one with '${FAULTLINE} run --trace FILE'`,
    );
  }
};

const isReport = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && 'ledger' in value && 'traceHash' in value;
