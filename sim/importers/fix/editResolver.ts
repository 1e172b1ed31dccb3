/** Makes Docker's DNS server deny the name of a stopped container itself, for some services of a Compose file. */
import type { YamlEdit } from './yamlEdit.ts';

/** False if the file defines none of the services, or if one of them has settings that this would change or contradict. */
export const editResolver = (edit: YamlEdit, services: readonly string[]): boolean => {
  // An override file may mention a service too.
  const defined = services.filter((name) =>
    ['image', 'build', 'extends', '<<'].some((key) => edit.has(['services', name, key])),
  );
  return (
    defined.length > 0 &&
    defined.every((name) => {
      const [options, search] = [
        ['services', name, 'dns_opt'],
        ['services', name, 'dns_search'],
      ];
      const dots = edit.texts(options)?.find((option) => option.startsWith('ndots:'));
      return (
        !edit.has(['services', name, 'network_mode']) &&
        (edit.texts(search) ?? []).every((domain) => domain === '.') &&
        (dots === undefined ? edit.append(options, 'ndots:1') : dots !== 'ndots:0') &&
        edit.set(search, '.')
      );
    })
  );
};
