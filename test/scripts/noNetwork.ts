/**
 * Replaces Node.js's TCP and DNS bindings with a mock that records each attempt and throws. It is loaded before every
 * test in this folder, so a call that escapes the simulation fails the test and never reaches the network.
 */
const { binding } = process as unknown as { binding(name: string): Record<string, { prototype: object }> };
const [resolver, tcp] = [binding('cares_wrap'), binding('tcp_wrap')];

/** The names and addresses that have reached the mock. */
export const reached: string[] = [];

const mock = (_request: unknown, host: string): never => {
  reached.push(host);
  throw new Error(`the mock was reached with ${host}`);
};

for (const owner of [resolver, resolver['ChannelWrap']?.prototype ?? {}, tcp['TCP']?.prototype ?? {}])
  for (const name of Object.getOwnPropertyNames(owner))
    if (/^(?:getaddrinfo|getnameinfo|getHostByAddr|query|connect)/.test(name)) Reflect.set(owner, name, mock);
