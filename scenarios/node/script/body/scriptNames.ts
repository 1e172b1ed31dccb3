/** Learns the names that client libraries have for Lua scripts: from `defineCommand`, or from the option `scripts`. */

interface Client {
  /** The scripts of ioredis and iovalkey. */
  readonly scriptsSet?: Readonly<Record<string, { readonly sha?: unknown }>>;
  /** The options of node-redis. */
  readonly options?: { readonly scripts?: Readonly<Record<string, { readonly SHA1?: unknown }>> };
}

/** Captures a name without the version that BullMQ appends, which would outdate an entry of `accept`. */
const NAME = /^([\w$.-]{1,60})(?::\d.*)?$/;

export class ScriptNames {
  readonly byHash: Map<string, string> = new Map();
  /** The sources and hashes that have been sent. */
  readonly #seen: Set<unknown> = new Set();

  /** Call it with the words of each command that a client is given. */
  add(client: Client, [command, script]: readonly unknown[]): void {
    if (!/^eval/i.test(String(command)) || typeof script !== 'string' || this.#seen.has(script)) return;
    this.#seen.add(script);
    const scripts = [
      ...Object.entries(client.scriptsSet ?? {}).map(([name, one]) => [name, one.sha] as const),
      ...Object.entries(client.options?.scripts ?? {}).map(([name, one]) => [name, one.SHA1] as const),
    ];
    for (const [given, hash] of scripts) {
      const [, name] = NAME.exec(given) ?? [];
      if (name !== undefined && typeof hash === 'string') this.byHash.getOrInsert(hash, name);
    }
  }

  /** Replaces the shortened hash of each script in a text, as in `EVAL 5ab432… 1 stock`. */
  named(text: string): string {
    return text.replace(
      /(?<=\bEVAL\w* )([\da-f]{6})…/g,
      (whole, start: string) => this.byHash.entries().find(([hash]) => hash.startsWith(start))?.[1] ?? whole,
    );
  }
}
