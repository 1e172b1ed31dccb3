/**
 * Formats a built-in client's operation as the Redis command that it sent. Reports and traces store the operation under
 * its workload's name, such as `setAdd` for SADD.
 */

const COMMANDS: Readonly<Record<string, string>> = {
  setAdd: 'SADD',
  register: 'SET',
  read: 'GET',
  write: 'SET',
  add: 'SADD',
};

/**
 * Formats an operation as a Redis command: `setAdd set:C1 C1:7` becomes `SADD set:C1 C1:7`. An application's numbered
 * request `1: set a b` becomes `SET a b`. Other text is unchanged, such as the read of a whole queue or set.
 */
export const operationText = (operation: string): string =>
  /^\d+: /.test(operation)
    ? operation.replace(/^\d+: (\S+)/, (_, name: string) => name.toUpperCase())
    : operation.replace(/^(?!read (?:queue|set):)\w+(?= )/, (name) =>
        Object.hasOwn(COMMANDS, name) ? (COMMANDS[name] ?? name) : name,
      );
