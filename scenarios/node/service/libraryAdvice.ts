/** Says which options bound the waits of a service's client library. */

/** `libraries` are the names that the clients have announced, and `command` starts the service. */
export const libraryAdvice = (libraries: readonly string[], command: readonly string[]): readonly string[] => [
  `The client (${[...libraries, ...command].slice(0, 1).join()}) is not recognised. Look for its timeouts for connecting, reading and writing, and for the number of its retries.`,
];
