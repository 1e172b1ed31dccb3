/**
 * Makes changes in a Compose file: variables of Bitnami's images, the command of the official image, and keys of
 * Compose itself.
 */
import { isScalar } from 'yaml';
import { editResolver } from './editResolver.ts';
import { type Mend, PASSWORD_VARIABLE, memoryQuantity } from './mend.ts';
import { YamlEdit } from './yamlEdit.ts';

/** A `tool` is no server; it runs redis-cli once, for example to create a cluster. */
type ServiceKind = 'bitnami' | 'bitnami sentinel' | 'bitnami cluster' | 'official' | 'official sentinel' | 'tool';

interface Service {
  readonly name: string;
  readonly kind: ServiceKind;
  /** The image without registry and tag: `bitnami/redis`. */
  readonly image: string;
}

/** Compose refuses to start while the variable is not set. */
const PASSWORD = `\${${PASSWORD_VARIABLE}:?}`;

/** Null: the change is impossible in this file. */
export const editCompose = (text: string, mend: Mend): string | null => {
  const edit = new YamlEdit(text);
  if (mend.kind === 'resolver') return editResolver(edit, mend.services) ? edit.toString() : null;
  const services = servicesOf(edit);
  return services.length > 0 && new ComposeMender(edit, services).apply(mend) ? edit.toString() : null;
};

const servicesOf = (edit: YamlEdit): readonly Service[] =>
  (edit.map(['services'])?.items ?? []).flatMap(({ key }): readonly Service[] => {
    const name = isScalar(key) ? String(key.value) : '';
    const image =
      edit
        .scalar(['services', name, 'image'])
        ?.replace(/^[^/]*[.:][^/]*\//, '')
        .replace(/[:@].*$/, '') ?? '';
    const bitnami = /^bitnami(?:legacy)?\/(?:redis|valkey)(-sentinel|-cluster)?$/.exec(image);
    if (bitnami !== null) {
      const kind =
        bitnami[1] === '-sentinel' ? 'bitnami sentinel' : bitnami[1] === '-cluster' ? 'bitnami cluster' : 'bitnami';
      return [{ name, kind, image }];
    }
    if (!/^(?:library\/)?(?:redis|valkey\/valkey)$/.test(image)) return [];
    const command = [
      ...(edit.texts(['services', name, 'entrypoint']) ?? []),
      ...(edit.texts(['services', name, 'command']) ?? []),
    ].join(' ');
    const isTool =
      /\b(?:redis|valkey)-cli\b/.test(command) && !/\b(?:redis|valkey)-(?:server|sentinel)\b/.test(command);
    return [{ name, kind: isTool ? 'tool' : command.includes('sentinel') ? 'official sentinel' : 'official', image }];
  });

/** An option of a command line with its value. */
const optionIn = (name: string): RegExp => new RegExp(`--${name}\\s+("[^"]*"|'[^']*'|\\$\\{[^}]*\\}|\\S+)`);

/** The line may have the option already: with another value, or because services share it through an alias. */
const withOption = (line: string, words: readonly string[]): string => {
  const [known, option] = [optionIn(words[0] ?? ''), `--${words.join(' ')}`];
  if (`${line} `.includes(`${option} `)) return line;
  // Of an option with several values, such as an output limit, a later one overrides only what it names.
  return words.length === 2 && known.test(line)
    ? line.replace(known, () => option)
    : `${line.trimEnd()} ${option}`.trimStart();
};

class ComposeMender {
  private readonly edit: YamlEdit;
  private readonly services: readonly Service[];

  constructor(edit: YamlEdit, services: readonly Service[]) {
    this.edit = edit;
    this.services = services;
  }

  /** False: nothing in the file could be changed. */
  apply(mend: Exclude<Mend, { kind: 'resolver' }>): boolean {
    switch (mend.kind) {
      case 'directive':
        return this.each('data', (service) => this.addDirective(service, mend.words));
      case 'appendOnly':
        return this.each('data', (service) =>
          service.kind === 'official'
            ? this.addDirective(service, ['appendonly', 'yes'])
            : this.setVariable(service, 'AOF_ENABLED', 'yes'),
        );
      case 'quorum':
        return this.each('sentinel', (service) => this.setSentinel(service, 'QUORUM', String(mend.quorum)));
      case 'downAfter':
        return this.each('sentinel', (service) =>
          this.setSentinel(service, 'DOWN_AFTER_MILLISECONDS', String(mend.ms)),
        );
      case 'failoverTimeout':
        return this.each('sentinel', (service) => this.setSentinel(service, 'FAILOVER_TIMEOUT', String(mend.ms)));
      case 'sentinels':
        return this.setSentinels(mend.count, mend.quorum);
      case 'replicas':
        return this.setReplicas(mend.count);
      case 'restart':
        return this.each('all', ({ name }) =>
          this.edit.has(['services', name, 'deploy', 'restart_policy'])
            ? this.edit.set(['services', name, 'deploy', 'restart_policy', 'condition'], 'any')
            : this.edit.set(['services', name, 'restart'], 'unless-stopped'),
        );
      case 'volume':
        return this.addVolumes();
      case 'password':
        return this.each('all', (service) => this.setPassword(service, PASSWORD)) && this.setToolPasswords(PASSWORD);
      case 'masterauth':
        return this.each('data', (service) => this.addMasterauth(service));
      case 'memory':
        return this.each('data', ({ name }) => {
          const limit = ['services', name, 'deploy', 'resources', 'limits', 'memory'];
          const paths = [limit, ['services', name, 'mem_limit']].filter((path) => this.edit.has(path));
          return paths.every((path) => this.edit.set(path, memoryQuantity(mend.bytes).slice(0, -1)));
        });
      case 'grace':
        return this.each('data', ({ name }) =>
          this.edit.set(['services', name, 'stop_grace_period'], `${mend.seconds}s`),
        );
      case 'minReady':
      case 'apart':
      case 'budget':
      case 'liveness':
      case 'place':
        return false;
    }
  }

  /** True if there is at least one, and all of them could be changed. */
  private each(which: 'data' | 'sentinel' | 'all', change: (service: Service) => boolean): boolean {
    const chosen = this.services.filter(
      ({ kind }) => kind !== 'tool' && (which === 'all' || kind.endsWith('sentinel') === (which === 'sentinel')),
    );
    return chosen.length > 0 && chosen.every(change);
  }

  private addDirective(service: Service, words: readonly string[]): boolean {
    const [name = '', ...values] = words;
    if (service.kind === 'bitnami' || service.kind === 'bitnami cluster') {
      const path = this.environment(service);
      const flags = this.edit.variable(path, this.variable(service, 'EXTRA_FLAGS'));
      return this.edit.setVariable(path, this.variable(service, 'EXTRA_FLAGS'), withOption(flags ?? '', words));
    }
    const path = ['services', service.name, 'command'];
    const command = this.edit.texts(path);
    // Shell scripts and a user's own entrypoints are not changed.
    if (
      /^(?:\S*\/)?(?:ba|a)?sh\b/.test(command?.[0] ?? '') ||
      this.edit.texts(['services', service.name, 'entrypoint']) !== null
    )
      return false;
    const program = service.image.includes('valkey') ? 'valkey-server' : 'redis-server';
    if (command === null) return this.edit.set(path, [program, `--${name}`, ...values]);
    if (!this.edit.isList(path)) return this.edit.set(path, withOption(command[0] ?? program, words));
    const at = command.lastIndexOf(`--${name}`);
    if (` ${command.join(' ')} `.includes(` --${words.join(' ')} `)) return true;
    return at < 0 || values.length > 1
      ? [`--${name}`, ...values].every((word) => this.edit.append(path, word))
      : values.every((value, index) => this.edit.setItem(path, at + 1 + index, value));
  }

  /** Copies the password as it is written, which may be a variable. */
  private addMasterauth(service: Service): boolean {
    const path = ['services', service.name, 'command'];
    const command = this.edit.texts(path) ?? [];
    const valueOf = (name: string): string | undefined =>
      this.edit.isList(path) && command.includes(`--${name}`)
        ? command[command.lastIndexOf(`--${name}`) + 1]
        : optionIn(name).exec(command.join(' '))?.[1];
    const password = valueOf('requirepass');
    if (valueOf('masterauth') !== undefined) return true;
    return password !== undefined && this.addDirective(service, ['masterauth', password]);
  }

  private setSentinel(service: Service, name: string, value: string): boolean {
    return service.kind === 'bitnami sentinel' && this.setVariable(service, `SENTINEL_${name}`, value);
  }

  /** Changes the number of a service's containers, or adds a service beside Bitnami's nodes. */
  private setSentinels(count: number, quorum: number): boolean {
    const sentinels = this.services.filter(({ kind }) => kind.endsWith('sentinel'));
    const [first, ...others] = sentinels;
    if (first !== undefined) {
      return (
        others.length === 0 &&
        first.kind === 'bitnami sentinel' &&
        this.edit.set(['services', first.name, 'deploy', 'replicas'], count) &&
        this.setSentinel(first, 'QUORUM', String(quorum))
      );
    }
    const primary = this.services.find((service) => service.kind === 'bitnami' && this.modeOf(service) !== 'slave');
    if (primary === undefined) return false;
    const prefix = this.prefix(primary);
    const password = this.edit.variable(this.environment(primary), `${prefix}_PASSWORD`);
    return this.edit.set(['services', `${primary.name}-sentinel`], {
      image: `${primary.image}-sentinel:${this.edit.scalar(['services', primary.name, 'image'])?.split(':').slice(1).join(':') ?? 'latest'}`,
      deploy: { replicas: count },
      depends_on: [primary.name],
      environment: [
        `${prefix}_MASTER_HOST=${primary.name}`,
        `${prefix}_SENTINEL_QUORUM=${quorum}`,
        ...(password === null ? [] : [`${prefix}_MASTER_PASSWORD=${password}`]),
      ],
    });
  }

  private modeOf(service: Service): string {
    const said =
      this.edit.variable(this.environment(service), `${this.prefix(service)}_REPLICATION_MODE`)?.toLowerCase() ??
      'master';
    return /^(?:slave|replica|secondary)$/.test(said) ? 'slave' : 'master';
  }

  private setReplicas(count: number): boolean {
    const replicas = this.services.filter((service) => service.kind === 'bitnami' && this.modeOf(service) === 'slave');
    const [first, ...others] = replicas;
    return (
      first !== undefined && others.length === 0 && this.edit.set(['services', first.name, 'deploy', 'replicas'], count)
    );
  }

  /** A named volume for each service with one container; containers of one service cannot share a data directory. */
  private addVolumes(): boolean {
    const single = this.services.filter(
      ({ name, kind }) =>
        !kind.endsWith('sentinel') &&
        kind !== 'tool' &&
        Number(this.edit.scalar(['services', name, 'deploy', 'replicas']) ?? 1) === 1,
    );
    return (
      single.length > 0 &&
      single.every(({ name, image, kind }) => {
        const directory =
          kind === 'official' ? '/data' : image.includes('valkey') ? '/bitnami/valkey/data' : '/bitnami/redis/data';
        return (
          this.edit.append(['services', name, 'volumes'], `${name}-data:${directory}`) &&
          this.edit.set(['volumes', `${name}-data`], {})
        );
      })
    );
  }

  private setPassword(service: Service, password: string): boolean {
    // With this variable, redis-cli in a health check logs in.
    if (this.edit.has(['services', service.name, 'healthcheck']))
      this.edit.setVariable(this.environment(service), 'REDISCLI_AUTH', password);
    if (service.kind === 'official')
      return (
        this.addDirective(service, ['requirepass', password]) && this.addDirective(service, ['masterauth', password])
      );
    if (service.kind === 'official sentinel') return false;
    const prefix = this.prefix(service);
    const names =
      service.kind === 'bitnami sentinel'
        ? ['MASTER_PASSWORD']
        : service.kind === 'bitnami cluster'
          ? ['PASSWORD']
          : this.modeOf(service) === 'slave'
            ? ['PASSWORD', 'MASTER_PASSWORD']
            : ['PASSWORD'];
    const path = this.environment(service);
    return (
      this.edit.setVariable(path, 'ALLOW_EMPTY_PASSWORD', null) &&
      names.every((name) => this.edit.setVariable(path, `${prefix}_${name}`, password))
    );
  }

  /** The service that creates the cluster needs the password too. */
  private setToolPasswords(password: string): boolean {
    return this.services
      .filter(({ kind }) => kind === 'tool')
      .every(({ name }) => {
        const path = ['services', name, 'command'];
        const command = this.edit.texts(path);
        if (!/^(?:redis|valkey)-cli\b/.test(command?.[0] ?? '')) return false;
        return this.edit.isList(path)
          ? this.edit.append(path, '-a') && this.edit.append(path, password)
          : this.edit.set(path, `${command?.[0] ?? ''} -a ${password}`);
      });
  }

  private setVariable(service: Service, name: string, value: string): boolean {
    return this.edit.setVariable(this.environment(service), this.variable(service, name), value);
  }

  private environment({ name }: Service): readonly string[] {
    return ['services', name, 'environment'];
  }

  private prefix({ image }: Service): string {
    return image.includes('valkey') ? 'VALKEY' : 'REDIS';
  }

  private variable(service: Service, name: string): string {
    return `${this.prefix(service)}_${name}`;
  }
}
