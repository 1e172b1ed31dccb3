/** Groups the data nodes of a run by their initial primary. */
import { type Lane, byText } from '../lanes.ts';
import type { RunView } from '../runStore.ts';

/** Returns the lanes of each shard, with its initial primary first. */
export const shardsOf = ({
  lanes,
  beliefs,
  names,
}: Pick<RunView, 'lanes' | 'beliefs' | 'names'>): readonly (readonly Lane[])[] => {
  const nameOf = new Map(names);
  const servers = lanes.filter(({ kind }) => kind === 'data').sort((left, right) => byText(left.name, right.name));
  const links = beliefs
    .filter(({ believer }) => servers.some(({ name }) => name === believer))
    .flatMap(({ believer: replica, spans }) =>
      spans.map(({ from, primary }) => ({ from, replica, primary: nameOf.get(primary ?? '') ?? replica })),
    )
    .sort((left, right) => left.from - right.from);
  const primaryOf = new Map<string, string>();
  const rootOf = (name: string): string => (primaryOf.has(name) ? rootOf(primaryOf.get(name) as string) : name);
  for (const { replica, primary } of links)
    if (!primaryOf.has(replica) && rootOf(primary) !== replica) primaryOf.set(replica, primary);
  return [...new Set(servers.map(({ name }) => rootOf(name)))]
    .sort(byText)
    .map((root) =>
      servers
        .filter(({ name }) => rootOf(name) === root)
        .sort((left, right) => Number(right.name === root) - Number(left.name === root)),
    );
};
