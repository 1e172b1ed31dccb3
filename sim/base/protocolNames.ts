/**
 * Re-exports the protocol strings that contain "master" or "slave", for scenarios that query servers. This is separate
 * from `index.ts`, so that importing a scenario does not load the simulator.
 */
export {
  COMMAND_SLAVEOF,
  INFO_REPLICATION,
  INSTANCE_WORD,
  SENTINEL_COMMAND,
  SENTINEL_DIRECTIVE,
  SENTINEL_EVENT,
  SENTINEL_FIELD,
} from '../../engine/index.ts';
