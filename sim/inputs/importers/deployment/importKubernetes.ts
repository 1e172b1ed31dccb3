/** Imports Kubernetes manifests as a topology. */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import type { DeploymentFile } from './deploymentFile.ts';
import type { ImageVersions } from '../imageVersions.ts';
import type { ReadText, Topology } from '../../../model/topology/topology.ts';
import { cannotCombineError } from '../sourceLocation.ts';
import { Warnings, withWarningsOnError } from '../warnings.ts';
import { importRelease } from '../kubernetes/importRelease.ts';
import { importOperatorResource } from '../kubernetes/importOperatorResource.ts';
import { importPods } from '../kubernetes/importPods.ts';
import { isKustomization, kustomized } from '../kubernetes/kustomize.ts';
import { isManifest, refuse } from '../kubernetes/manifests.ts';
import { objectsOf } from '../kubernetes/kubernetesObjects.ts';
import { releasesIn } from '../kubernetes/release.ts';
import { podSenders } from '../senders/podSenders.ts';
import { withSenders } from '../senders/sender.ts';
import { importRendered } from '../rendered/renderedChart.ts';
import { importRenderedOfficial } from '../rendered/renderedOfficial.ts';
import { withPodProxies } from '../kubernetes/podProxies.ts';

/**
 * Imports all the files as one deployment. See `importDeployment` for `applications`, and `findChart` for `chart`.
 * Throws `ScenarioError`.
 */
export const importKubernetes = (
  given: readonly DeploymentFile[],
  read: ReadText,
  applications: readonly string[],
  versions: ImageVersions,
  chart?: string,
): Topology => {
  const warnings = new Warnings();
  const warn = (warning: Sentence): void => warnings.add(warning);
  const own = given.filter((file) => isManifest(file) || isKustomization(file));
  const others = given.filter((file) => !own.includes(file));
  const { files, manifests } = kustomized(own, read, warn);
  const releases = releasesIn(manifests, { given: others, read }, warn);
  const unrelatedFile = others.find(({ file }) => !releases.some(({ valueFiles }) => valueFiles?.includes(file)));
  if (unrelatedFile !== undefined) throw cannotCombineError(unrelatedFile, own[0] ?? unrelatedFile);
  const withOthers = (servers: Topology): Topology =>
    withSenders(
      withPodProxies(servers, objectsOf(files, read, manifests), read, applications),
      podSenders([...manifests, ...releases.flatMap(({ values }) => values)], servers.chart !== undefined),
    );
  if (releases.length > 0) return withOthers(importRelease(releases, warnings.all, versions, chart));
  const [first] = manifests;
  if (first === undefined) throw refuse({ file: files[0]?.file ?? '', line: 1, key: 'file' }, said`is empty`);
  const objects = objectsOf(files, read, manifests);
  for (const warning of warnings.all) objects.reader.note(warning);
  return withOthers(
    withWarningsOnError(
      () => objects.reader.warnings,
      () =>
        importOperatorResource(objects, versions) ??
        importRendered(objects, versions) ??
        importRenderedOfficial(objects, versions) ??
        importPods(objects, read, applications, versions),
    ),
  );
};
