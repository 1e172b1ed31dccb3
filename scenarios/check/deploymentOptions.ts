/** Validates the arguments of `checkDeployment`, in Node.js and in a browser. */
import { PARTIAL_SIZE } from '../../sim/model/topology/sizeFields.ts';
import { ConfigError, ScenarioError } from '../../engine/core/errors.ts';
import { type Field, type FieldDescriptions, type SchemaFields } from '../../sim/base/schema/field.ts';
import { FREE_TEXT, listOf } from '../../sim/base/schema/stored.ts';
import { DNS } from '../../sim/model/topology/dns.ts';
import { VERSION_FIELD } from '../../sim/model/topology/topologyFields.ts';
import type { CheckDeploymentOptions } from './checkDeployment.ts';
import {
  FLAG,
  FUNCTION,
  VARIABLES,
  checkArgument,
  checkOptions,
  integer,
  isObject,
  predicateField,
} from '../authoring/checkOptions.ts';

export const isDeploymentText = (value: unknown): boolean =>
  isObject(value) && typeof value['file'] === 'string' && typeof value['text'] === 'string';

export const DEPLOYMENT_TEXT: Field = predicateField('{ file, text }', isDeploymentText);

export const DEPLOYMENT_OPTIONS: FieldDescriptions<Omit<CheckDeploymentOptions, 'apps' | 'services'>> = {
  accept: listOf(FREE_TEXT),
  acceptedFindings: listOf(FREE_TEXT),
  as: VERSION_FIELD,
  cache: FLAG,
  chart: FREE_TEXT,
  dns: DNS,
  finding: FREE_TEXT,
  findings: FLAG,
  firstSeed: integer(0),
  fix: FLAG,
  group: FREE_TEXT,
  headroom: FLAG,
  info: listOf(DEPLOYMENT_TEXT),
  inherited: listOf(FREE_TEXT),
  unreadFiles: listOf(FREE_TEXT),
  unreadOverride: FREE_TEXT,
  migrate: FLAG,
  only: FREE_TEXT,
  onProgress: FUNCTION,
  pairs: FLAG,
  pairSeeds: integer(0),
  place: DEPLOYMENT_TEXT,
  profiles: listOf(FREE_TEXT),
  read: FUNCTION,
  require: FREE_TEXT,
  runner: FUNCTION,
  seeds: integer(1),
  size: PARTIAL_SIZE,
  sizeNames: FUNCTION,
  spread: FLAG,
  supervised: FLAG,
  variables: VARIABLES,
  withinMs: integer(1),
};

/**
 * Validates the arguments of `checkDeployment`. Like that function, it throws `ScenarioError` for invalid files and
 * `ConfigError` for invalid options.
 */
export const checkDeploymentArguments = (files: unknown, file: Field, options: unknown, fields: SchemaFields): void => {
  checkArgument('checkDeployment', 'files', files, listOf(file));
  try {
    checkOptions('checkDeployment', options, fields);
  } catch (error) {
    throw error instanceof ScenarioError ? new ConfigError(error.said) : error;
  }
};
