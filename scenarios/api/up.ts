/** A deployment on real ports, for tests that use their own connections. */
import { existsSync } from 'node:fs';
import { said } from '../../engine/core/said.ts';
import {
  OMISSION_NAMES,
  type ResolvedScenario,
  type Scenario,
  type Topology,
  idleScenario,
  redactSecrets,
} from '../../sim/index.ts';
import { type FieldDescriptions, hasField, needed } from '../../sim/base/schema/field.ts';
import { FREE_TEXT, count, listOf, record } from '../../sim/base/schema/stored.ts';
import { FLAG, checkOptions, integer, isObject, oneOfNames } from '../authoring/checkOptions.ts';
import { SHAPES, type Shape, isShape, shapeTopology } from '../authoring/shapes.ts';
import { isDeploymentFile } from '../node/io/files.ts';
import { LiveDeployment } from '../node/live/liveDeployment.ts';
import type { UpOptions } from '../node/live/upOptions.ts';
import type { ScenarioFile } from '../../sim/run/validate/scenarioFile.ts';
import { PATTERNS } from './app.ts';
import { deployment } from './deployment.ts';
import { isPath, pathOf } from '../node/io/paths.ts';
import { type ScenarioSource, scenarioOf } from './scenarioOf.ts';
import { ScenarioError } from '../../engine/core/errors.ts';
import { unknownName } from '../../sim/base/text/nearest.ts';

/**
 * The deployment to start: a built-in layout (`standalone`, `replication`, `sentinel`, `cluster` or `managed`), a
 * topology, the path of a deployment file, or a scenario.
 */
export type UpTarget =
  | Shape
  | Topology
  | Extract<ScenarioFile['topology'], { readonly processes: unknown }>
  | ScenarioSource;

const PORT_MAX = 65_535;

const OPTIONS: FieldDescriptions<UpOptions> = {
  seed: integer(0),
  clients: listOf(FREE_TEXT),
  port: count(0, PORT_MAX),
  tls: record({}, { cert: needed(FREE_TEXT), key: needed(FREE_TEXT), ca: FREE_TEXT }),
  progress: PATTERNS,
  require: FREE_TEXT,
  accept: listOf(oneOfNames(said`omission`, OMISSION_NAMES)),
  recordingBytesMax: integer(1),
  holdsPlan: FLAG,
};

/**
 * Resolves the target of `up` or `simulate` to a scenario. `change` edits the topology, before the clients that measure
 * downtime (availability probes) are set up for it. Throws a `ScenarioError` that names `caller` or the file.
 */
export const scenarioAt = (
  caller: string,
  target: UpTarget,
  change: (topology: Topology) => Topology = (topology) => topology,
): ResolvedScenario => {
  if (typeof target === 'string' && isShape(target)) return idleScenario(change(shapeTopology(target)));
  if (typeof target === 'string' && /^\w+$/.test(target) && !existsSync(target))
    throw new ScenarioError(said`${caller}: ${unknownName(said`deployment`, target, SHAPES)}`);
  if (isPath(target) && isDeploymentFile(pathOf(target))) return scenarioAt(caller, deployment(target), change);
  if (isObject(target) && hasField(target, 'processes')) {
    const isComplete = hasField(target, 'machines') && hasField(target, 'warnings');
    const written = { name: 'deployment', topology: target, workload: { clients: [] } };
    const topology = isComplete ? target : scenarioOf(caller, written as unknown as Scenario).topology;
    return idleScenario(change(topology as Topology));
  }
  const scenario = scenarioOf(caller, target as ScenarioSource, false);
  return { ...scenario, topology: change(scenario.topology) };
};

/**
 * Starts a simulated deployment on free ports of 127.0.0.1, at the pace of the real clock, and resolves when it is
 * ready for a failover. It runs on this thread, so it serves clients only while the event loop is not blocked. End it
 * with `stop` or `close`. Rejects with `ScenarioError` or `ConfigError` if the input is invalid.
 *
 *     const redis = await up('sentinel');
 *     // connect with redis.env.REDIS_SENTINELS and redis.env.REDIS_SENTINEL_NAME
 *     await redis.kill('primary');
 *     await redis.wait('failover');
 *     const { report } = await redis.stop();
 */
export const up = async (target: UpTarget, options: UpOptions = {}): Promise<LiveDeployment> => {
  checkOptions('up', options, OPTIONS);
  return LiveDeployment.start(redactSecrets(scenarioAt('up', target)), options);
};
