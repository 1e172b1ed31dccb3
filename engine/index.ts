/**
 * The engine's public interface. `startServer(host, directives, options)` runs a server on a host. Clients on the same
 * host can use the encoder and decoder of the protocol.
 */
export * from './host.ts';
export * from './core/ballast.ts';
export * from './core/bytes.ts';
export * from './core/chunkList.ts';
export * from './core/errors.ts';
export * from './core/hash.ts';
export * from './core/marks.ts';
export * from './core/notes.ts';
export type { Obstacle, Unfitness } from './core/obstacles.ts';
export * from './core/random.ts';
export * from './core/said.ts';
export * from './core/units.ts';
export { type Directive, directiveError, formatDirective, parseConfigText } from './server/config/configFile.ts';
export { Config } from './server/config/config.ts';
export { parseMemory } from './server/config/configValues.ts';
export { SLOTS, type SlotRange, keySlot, rangesIn, slotsIn } from './cluster/slots.ts';
export { SlotTable, findSlot } from './cluster/slotTable.ts';
export { copiedBytes } from './server/memory/memoryUse.ts';
export type { MachineFigures } from './server/observe/machineInfo.ts';
export type { DataServerHandle, ServerHandle } from './server/serverHandle.ts';
export type { DataPreview, KeyPreview } from './keyspace/preview.ts';
export { startServer } from './server/server.ts';
export type { ServerStatus } from './server/observe/status.ts';
export type { ServerOptions } from './server/serverOptions.ts';
export { type SentinelOptions, sentinelConfig, startSentinel } from './server/sentinelServer.ts';
export { NO_SENTINEL_BUGS, type SentinelBugs } from './sentinel/sentinel.ts';
export { HARMLESS_SETTINGS, directiveProblem, unmodelledSettings } from './server/config/settingEffects.ts';
export { NO_BUGS, type PlantedBugs } from './replication/services.ts';
export { type ClusterBugs, NO_CLUSTER_BUGS } from './cluster/clusterState.ts';
export {
  type Circumstance,
  REDIS_VERSION,
  UNMODELLED,
  VERSION_NAMES,
  type VersionName,
  promotesWhenFull,
  protectsWhenBound,
  readsSnapshot,
  readsSnapshotsOf,
  replicatesAbsoluteExpiry,
  splitsAof,
  versionOf,
} from './versions.ts';
export { createLuaEngine } from './scripting/luaEngine.ts';
export type { CreateScriptEngine } from './scripting/scriptEngine.ts';
export type { KeyExpiry } from './keyspace/keyExpiry.ts';
export { sortKeys } from './commands/keys/sort.ts';
export { type KeySpec, factOf, placesOf } from './server/catalogue/commandMetadataReader.ts';
export { globMatch } from './commands/glob.ts';
export { encodeCommand, encodeReply } from './protocol/encode.ts';
export { ReplyDecoder } from './protocol/replyDecoder.ts';
export { RequestDecoder } from './protocol/requestDecoder.ts';
export * from './protocol/reply.ts';
export {
  INSTANCE_WORD,
  SENTINEL_COMMAND,
  SENTINEL_DIRECTIVE,
  SENTINEL_EVENT,
  SENTINEL_FIELD,
  SENTINEL_TEXT,
} from './protocol/sentinelNames.ts';
export { busText, splitBusMessages } from './cluster/busText.ts';
export {
  CLIENT_TYPE_PRIMARY,
  COMMAND_SLAVEOF,
  INFO_REPLICATION,
  configAlias,
  configName,
  roleOfWord,
  roleWord,
} from './protocol/wireNames.ts';
export { optionLines } from './server/config/optionLines.ts';
export { splitArguments } from './protocol/splitArguments.ts';
