/**
 * Detects the platform that deploys the checked files, and builds its deployment commands.
 *
 * Invariant: a command repeats every file, profile and variable that the check was given, and shows no secret.
 */
import { type Sentence, allOf, said } from '../../../engine/core/said.ts';
import { ComposeReader } from '../../../sim/inputs/importers/compose/composeReader.ts';
import {
  type DeploymentChoice,
  type DeploymentFile,
  projectsOf,
  noOtherFiles,
} from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { deploymentKind } from '../../../sim/inputs/importers/deployment/deploymentFile.ts';
import { isKustomization } from '../../../sim/inputs/importers/kubernetes/kustomize.ts';
import { type Manifest, isManifest, readManifests } from '../../../sim/inputs/importers/kubernetes/manifests.ts';
import type { Redactor } from '../../../sim/model/secrets/redactor.ts';
import { isSecretName } from '../../../sim/model/secrets/secretNames.ts';
import { quoteArgument } from '../../../sim/base/text/command.ts';
import { allProcesses } from '../../../sim/model/topology/proxies.ts';
import type { ProcessSpec, ReadText, Topology } from '../../../sim/model/topology/topology.ts';
import { isPod, serviceOf } from '../../../sim/inputs/importers/roles.ts';
import { isBuilt } from '../../../sim/inputs/importers/fix/composeServices.ts';

export interface Platform {
  /** The deployment tool. `helm` includes controllers that install charts; `manual` means plain configuration files. */
  readonly kind: 'compose' | 'swarm' | 'helm' | 'kubectl' | 'manual';
  /**
   * Returns the instruction that deploys the changed files to `processes`. If `isPart` is set, the command must leave
   * all other servers untouched.
   */
  readonly deploy: (processes: readonly ProcessSpec[], isPart: boolean) => Sentence;
}

/** The inputs of the check other than the deployment files. */
export interface CheckInvocation extends DeploymentChoice {
  /** The names of the `variables` that come from the environment. Their values are never printed. */
  readonly inherited?: readonly string[];
  readonly unreadOverride?: string | undefined;
  readonly read?: ReadText;
}

export const platformOf = (
  files: readonly DeploymentFile[],
  topology: Topology,
  invocation: CheckInvocation,
  redactor: Redactor,
): Platform => {
  const { processes } = topology;
  if (processes.some((process) => isPod(topology, process))) return kubernetesPlatform(files, topology);
  if (!files.some((file) => deploymentKind(file) === 'yaml')) return { kind: 'manual', deploy: restart };
  // Only Docker Swarm sets custom restart delays.
  const isSwarm = processes.some(({ restartDelays }) => restartDelays !== undefined);
  const projects = projectsOf(files, invocation);
  const deploy: Platform['deploy'] = (some, isPart) => {
    // Without names, `up` would also run a set-up service again. It leaves an unchanged container as it is.
    const named = isPart ? some : [...allProcesses(topology), ...some];
    const owned = projects.map(({ files: own }) => {
      const isOwn = ({ origin }: ProcessSpec): boolean =>
        projects.length === 1 || own.some(({ file }) => origin.startsWith(`${file}:`));
      return { own, services: some.filter(isOwn), names: new Set(named.filter(isOwn).map(serviceOf)) };
    });
    const commands = owned
      .filter(({ services }) => services.length > 0 || owned.every((other) => other.services.length === 0))
      .map(({ own, services, names }) =>
        [
          ...variablesIn(own, isSwarm ? withEnvFile(own, invocation) : invocation, redactor),
          ...(isSwarm
            ? ['docker stack deploy', ...fileFlags('-c', own), 'STACK']
            : [
                'docker compose',
                ...fileFlags('-f', own),
                ...(invocation.profiles ?? []).map((name) => `--profile ${quoteArgument(name)}`),
                isBuilt(own, services) ? 'up -d --build' : 'up -d',
                '--no-deps',
                ...names,
              ]),
        ].join(' '),
      );
    if (isSwarm) return said`Run ${allOf(commands)}, with the name of your stack.`;
    const { unreadOverride } = invocation;
    if (unreadOverride !== undefined)
      return said`Only if you deploy without ${unreadOverride}, run ${allOf(commands)}: it drops the settings of that file. Otherwise repeat the check with it.`;
    return projects.length === 1
      ? said`Run ${allOf(commands)}.`
      : said`On the host of each file, run ${allOf(commands)}.`;
  };
  return { kind: isSwarm ? 'swarm' : 'compose', deploy };
};

/**
 * Returns the instruction for a manual restart. All servers are stopped before any is started. Otherwise a restarted
 * replica would begin a full sync from a primary that is still stopping, and so delay its shutdown.
 */
const restart = (processes: readonly ProcessSpec[]): Sentence => {
  const text =
    processes.length === 1
      ? said`Restart ${namesOf(processes)} with the changed files.`
      : said`Stop ${namesOf(processes)}, then start them with the changed files.`;
  return processes.some(({ kind }) => kind === 'sentinel')
    ? said`${text} Edit a sentinel's file instead of overwriting it, since it holds the sentinel's ID.`
    : text;
};

/** Returns `flag FILE` for each file. Standard input, whose name is in angle brackets, becomes `-`. */
const fileFlags = (flag: string, files: readonly DeploymentFile[]): readonly string[] =>
  files.map(({ file }) => `${flag} ${/^<.*>$/.test(file) ? '-' : quoteArgument(file)}`);

/** `docker stack deploy` does not read `.env`, so its variables must come from the environment. */
const withEnvFile = (files: readonly DeploymentFile[], invocation: CheckInvocation): CheckInvocation => {
  const { variables = {}, inherited = [], read = noOtherFiles } = invocation;
  const ofFile = new ComposeReader([files[0]?.file ?? ''], read, {}).valueOf;
  const names = files
    .flatMap(({ text }) => [...text.matchAll(/\$\{?(\w+)/g)].map(([, name = '']) => name))
    .filter((name) => !Object.hasOwn(variables, name) && ofFile(name) !== undefined);
  return {
    variables: { ...variables, ...Object.fromEntries(names.map((name) => [name, ''])) },
    inherited: [...inherited, ...names],
  };
};

/** Environment variables that every shell sets, which printed commands therefore omit. */
const SHELL_VARIABLES: readonly string[] = ['PWD', 'HOME', 'USER', 'PATH', 'SHELL'];

/**
 * Returns the variable assignments that precede a printed command. A value that is secret or comes from the environment
 * is written as `${NAME:?}`, so the command fails early if that variable is unset.
 */
const variablesIn = (
  files: readonly DeploymentFile[],
  { variables = {}, inherited = [] }: CheckInvocation,
  redactor: Redactor,
): readonly string[] => {
  const words = new Set(files.flatMap(({ text }) => text.match(/\w+/g) ?? []));
  const isUsed = (name: string): boolean =>
    !inherited.includes(name) || name.startsWith('COMPOSE_') || (words.has(name) && !SHELL_VARIABLES.includes(name));
  return Object.entries(variables)
    .filter(([name]) => /^[A-Za-z_]\w*$/.test(name) && isUsed(name))
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .map(([name, value]) => {
      const isHidden = inherited.includes(name) || isSecretName(name) || redactor.text(value) !== value;
      return `${name}=${isHidden ? `"\${${name}:?}"` : quoteArgument(value)}`;
    });
};

const kubernetesPlatform = (files: readonly DeploymentFile[], topology: Topology): Platform => {
  const manifests = readManifests(files.filter((file) => !isKustomization(file)));
  const flux = manifests.find(({ kind }) => kind === 'HelmRelease');
  const argo = manifests.find(({ group, kind }) => group === 'argoproj.io' && kind.startsWith('Application'));
  const helm = (text: Sentence): Platform => ({ kind: 'helm', deploy: () => text });
  if (flux !== undefined) return helm(said`Commit and push the change: Flux then upgrades the release ${flux.name}.`);
  if (argo !== undefined) {
    const name = argo.kind === 'Application' ? quoteArgument(argo.name) : 'APPLICATION';
    return helm(
      said`Commit and push the change. Unless Argo CD syncs automatically, then run argocd app sync ${name}.`,
    );
  }
  const own = files.filter((file) => isManifest(file) || isKustomization(file));
  if (own.length === 0) {
    const version = topology.chartAssumed === undefined ? topology.chartVersion : undefined;
    const command = [
      'helm upgrade RELEASE CHART -n NAMESPACE --version',
      version ?? 'VERSION',
      ...fileFlags('-f', files),
    ].join(' ');
    return helm(
      said`Check that helm get values RELEASE -n NAMESPACE shows nothing but your files, since an upgrade drops any other values, such as those of --set. Run ${command}, with what helm list -A shows for your release: another version changes more.`,
    );
  }
  const plain = own.filter((file) => !isKustomization(file));
  const apply = allOf([
    ...own
      .filter(isKustomization)
      .map(({ file }) => `kubectl apply -k ${quoteArgument(file.replace(/[/\\]?[^/\\]*$/, '') || '.')}`),
    ...(plain.length === 0 ? [] : [['kubectl apply', ...fileFlags('-f', plain)].join(' ')]),
  ]);
  const deploy: Platform['deploy'] = (processes) => {
    const sets = topology.machines.filter(({ name }) => processes.some(({ machine }) => machine === name));
    const restarts = manifests
      .filter(
        ({ kind, name }) => /^(?:StatefulSet|Deployment)$/.test(kind) && sets.some(({ pod }) => pod?.set === name),
      )
      .map((set) =>
        ['kubectl rollout restart', `${set.kind.toLowerCase()}/${set.name}`, ...namespaceOf(set)].join(' '),
      );
    if (restarts.length > 0) return said`Run ${apply}. If that replaces no pod, run ${allOf(restarts)}.`;
    // An operator or Helm controller replaces its pods itself, so it needs no `kubectl rollout restart`.
    return sets.length === 0 || topology.operator !== undefined || topology.chart !== undefined
      ? said`Run ${apply}.`
      : said`Run ${apply}, then kubectl rollout restart for the pods that it did not replace.`;
  };
  return { kind: manifests.some(({ kind }) => kind === 'HelmChart') ? 'helm' : 'kubectl', deploy };
};

const namespaceOf = ({ namespace }: Manifest): readonly string[] =>
  namespace === '' ? [] : [`-n ${quoteArgument(namespace)}`];

export const namesOf = (processes: readonly ProcessSpec[]): string => processes.map(({ name }) => name).join(', ');
