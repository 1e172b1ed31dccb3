/** Makes Docker's DNS server deny the name of a stopped container itself, for a service of a Compose file. */
import type { YamlEdit } from './yamlEdit.ts';

/** `at` gives a key of the service. False if the service has settings that this would change or contradict. */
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
