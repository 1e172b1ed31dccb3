/**
 * What `faultline view FILE` hands to the page: any file that a run can be made of. It is checked here, so that a wrong
 * one is told in the terminal; the page checks it again, as it checks whatever it opens (`viz/model/source.ts` knows
 * the same kinds).
 */
import { basename, dirname } from 'node:path';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { TRACE_VERSION } from '../../../sim/trace/traceEvent.ts';
import { importDeployment } from '../../../sim/importers/deployment/importDeployment.ts';
import { redactSecrets, redactTopology } from '../../../sim/secrets/placeholders.ts';
import { FAULTLINE } from '../../../sim/text/command.ts';
import { isSavedRun, readSavedRun, readScenario, scenarioFor } from '../../index.ts';
import { readTextFile, readerBeside, readerIn } from '../../node/io/files.ts';
import { parseJson } from '../../node/io/parseJson.ts';
import { otherBinaries, ownFor } from '../../node/runner/savedOwn.ts';
import { NOTHING_OWN } from '../../node/runner/ownModules.ts';

export interface OpenedFile {
  /** Without its directory; the ending says what it is. */
  readonly name: string;
  readonly text: string;
}

/** Traces are long: as much as the page reads. */
const OPENED_BYTES_MAX = 256 * 1024 * 1024;

/** Throws `ScenarioError` if the input is invalid. */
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
    // Both throw, and say which flags the run needs.
    otherBinaries(path, own, NOTHING_OWN);
    if ((own.workloads ?? []).length > 0) ownFor(path, own, NOTHING_OWN);
    return { name, text };
  }
  if (isReport(value)) return { name, text };
  // A deployment file that lies beside it is not beside the page.
  return { name, text: JSON.stringify(redactSecrets(readScenario(value, path, readerIn(dirname(path))))) };
};

/**
 * What lies beside a deployment file is not beside the page: with what it refers to it goes there as a scenario. So
 * does a file with passwords.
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
