/**
 * Edits a Compose service so that Docker's DNS server rejects a stopped container's name instead of forwarding the
 * query.
 */
import type { YamlEdit } from './yamlEdit.ts';

/**
 * Sets `dns_opt: ndots:1` and clears the search domain. Returns false if existing settings conflict. `at` returns a
 * service key's editor.
 */
export const editResolver = (at: (key: string) => YamlEdit): boolean => {
  const [options, search] = [at('dns_opt'), at('dns_search')];
  const dots = options.texts()?.find((option) => option.startsWith('ndots:'));
  return (
    !at('network_mode').has() &&
    (search.texts() ?? []).every((domain) => domain === '.') &&
    (dots === undefined ? options.append([], 'ndots:1') : dots !== 'ndots:0') &&
    (search.texts()?.length === 1 || search.set([], '.'))
  );
};
