/** The target and flags of `faultline up`. */
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type ResolvedScenario, idleScenario } from '../../../sim/index.ts';
import { checkedPatterns } from '../../../sim/applications/progress.ts';
import { nearest, unknownName } from '../../../sim/base/text/nearest.ts';
import { parseAmount } from '../../../sim/model/topology/sizeFields.ts';
import { SHAPES, isShape, shapeTopology } from '../../authoring/shapes.ts';
import { withVersions } from '../../authoring/topologies.ts';
import type { UpOptions } from '../../node/live/upOptions.ts';
import { type DeploymentFlags, versionChoice } from '../options/deploymentFlags.ts';
import { withDelay } from '../options/delayFlag.ts';
import { type Input, loadInput, loadMergedFiles } from '../options/inputs.ts';
import { parseAccepted, parseSeed } from '../options/options.ts';
import { parsePort } from '../view/viewCommand.ts';
import { NO_CUSTOM_MODULES } from '../../node/replay/customModules.ts';
import { existsSync } from 'node:fs';

/** The raw flags of `up`, as parsed by commander. */
export interface UpFlags extends DeploymentFlags {
  readonly seed?: string;
  readonly client?: readonly string[];
  readonly port?: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly tlsCa?: string;
  readonly progress?: readonly string[];
  readonly require?: string;
  readonly accept?: readonly string[];
  readonly maxRecording?: string;
  readonly save?: string;
  readonly html?: string;
  readonly view?: boolean;
  readonly stopOnEof?: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly verbose?: boolean;
}

/** Returns the option `tls`, if its flags are given. Throws `ConfigError` if one is missing. */
export const parseTls = ({
  tlsCert: cert,
  tlsKey: key,
  tlsCa: ca,
}: Pick<UpFlags, 'tlsCert' | 'tlsKey' | 'tlsCa'>): Pick<UpOptions, 'tls'> => {
  if ((cert ?? key ?? ca) === undefined) return {};
  if (cert === undefined || key === undefined) throw new ConfigError(said`TLS requires both --tls-cert and --tls-key`);
  return { tls: { cert, key, ...(ca === undefined ? {} : { ca }) } };
};

/** Validates the flags of `up` and converts them to options. Throws a `ConfigError` that names the invalid flag. */
export const parseUpFlags = (flags: UpFlags): UpOptions => {
  const { seed, client, port, require, accept = [], maxRecording } = flags;
  const recordingBytesMax = maxRecording === undefined ? undefined : parseAmount(maxRecording, false);
  if (recordingBytesMax === null)
    throw new ConfigError(said`--max-recording: expected a size such as 512MB, got '${maxRecording ?? ''}'`);
  return {
    accept: parseAccepted(accept),
    progress: checkedPatterns(flags.progress ?? [], '--progress'),
    ...(seed === undefined ? {} : { seed: parseSeed(seed) }),
    ...(client === undefined ? {} : { clients: client }),
    ...(port === undefined ? {} : { port: parsePort(port) }),
    ...parseTls(flags),
    ...(require === undefined ? {} : { require }),
    ...(recordingBytesMax === undefined ? {} : { recordingBytesMax }),
  };
};

/**
 * Loads the target of `up` or `sweep`. A scenario keeps its plan and clients; a plain deployment has neither. Throws
 * `ScenarioError` or `ConfigError`.
 */
export const upScenario = (target: string | undefined, flags: DeploymentFlags, command = 'up'): ResolvedScenario => {
  const scenario = scenarioAt(target, flags, command);
  return flags.failoverDelay === undefined ? scenario : withDelay(scenario, flags.failoverDelay);
};

const scenarioAt = (target: string | undefined, flags: DeploymentFlags, command: string): ResolvedScenario => {
  const { file } = flags;
  if ((target === undefined) === (file === undefined))
    throw new ConfigError(
      said`${command}: specify one of ${SHAPES.join(', ')}, a scenario or a deployment file, or else use -f`,
    );
  const idle = ({ deployment, scenario }: Input): ResolvedScenario => idleScenario(deployment ?? scenario.topology);
  if (target === undefined) return idle(loadMergedFiles(file ?? [], NO_CUSTOM_MODULES, flags));
  if (isShape(target)) {
    const { as } = versionChoice(flags);
    return idleScenario(as === undefined ? shapeTopology(target) : withVersions(shapeTopology(target), as));
  }
  if (/^\w+$/.test(target) && !existsSync(target) && nearest(target, SHAPES).length > 0)
    throw new ScenarioError(unknownName(said`deployment`, target, SHAPES));
  const input = loadInput(target, NO_CUSTOM_MODULES, flags);
  return existsSync(target) && !/\.json$/i.test(target) ? idle(input) : input.scenario;
};
