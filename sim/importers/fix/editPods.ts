/**
 * Makes changes in what a StatefulSet or a Deployment says of its pods, and in the disruption budget beside it.
 */
import { stringify } from 'yaml';
import { entryAt, textAt } from '../yamlTree.ts';
import type { Manifest } from '../kubernetes/manifests.ts';
import { isSentinel, serversIn } from '../kubernetes/podServers.ts';
import { valuesBlock } from '../kubernetes/valuesBlock.ts';
import { isSelected, labelsIn } from '../kubernetes/workloads.ts';
import { type Mend, memoryQuantity } from './mend.ts';
import { YamlEdit } from './yamlEdit.ts';

/** A node for each of the pods with these labels. `path`: that of their description. */
export const setApart = (edit: YamlEdit, path: readonly string[], labels: Readonly<Record<string, string>>): boolean =>
  edit.set(
    [...path, 'affinity', 'podAntiAffinity', 'requiredDuringSchedulingIgnoredDuringExecution'],
    [{ labelSelector: { matchLabels: labels }, topologyKey: 'kubernetes.io/hostname' }],
  );

/** `all`: the manifests of all files. */
export const editPods = (text: string, manifest: Manifest, mend: Mend, all: readonly Manifest[]): string => {
  const pods = entryAt(manifest.tree, 'spec', 'template', 'spec')?.value;
  const servers = serversIn(pods);
  const labels = labelsOf(manifest);
  if (manifest.kind === 'PodDisruptionBudget') {
    const isOfSentinels = all.some((one) => isBudgetOf(manifest, one) && hasSentinels(one));
    return mend.kind === 'budget' && isOfSentinels
      ? editBelow(text, entryAt(manifest.tree, 'spec')?.line, (spec) => {
          spec.remove(['minAvailable']);
          return spec.set(['maxUnavailable'], mend.away);
        })
      : text;
  }
  if (servers.length === 0 || labels.size === 0) return text;
  const dataNodes = servers.filter((one) => !isSentinel(one));
  const inDataNodes = (key: string, path: readonly string[], value: unknown): string =>
    dataNodes.reduceRight(
      (before, container) => editBelow(before, entryAt(container, key)?.line, (edit) => edit.set(path, value)),
      text,
    );
  const inDataPods = (path: readonly string[], value: unknown): string =>
    dataNodes.length === 0
      ? text
      : editBelow(text, entryAt(manifest.tree, 'spec')?.line, (spec) => spec.set(path, value));
  switch (mend.kind) {
    case 'apart':
      return editBelow(text, entryAt(manifest.tree, 'spec')?.line, (spec) =>
        setApart(spec, ['template', 'spec'], Object.fromEntries(labels)),
      );
    case 'budget':
      return hasSentinels(manifest) && !all.some((one) => isBudgetOf(one, manifest))
        ? `${text.trimEnd()}\n---\n${budgetFor(manifest, mend.away)}`
        : text;
    case 'liveness':
      return inDataNodes(`${mend.probe ?? 'liveness'}Probe`, ['failureThreshold'], mend.failures);
    case 'memory':
      return inDataNodes('resources', ['limits', 'memory'], memoryQuantity(mend.bytes));
    case 'grace':
      return inDataPods(['template', 'spec', 'terminationGracePeriodSeconds'], mend.seconds);
    case 'minReady':
      return inDataPods(['minReadySeconds'], mend.seconds);
    default:
      return text;
  }
};

const labelsOf = ({ tree }: Manifest): ReadonlyMap<string, string> =>
  labelsIn(entryAt(tree, 'spec', 'template', 'metadata', 'labels')?.value);

const hasSentinels = ({ tree }: Manifest): boolean =>
  serversIn(entryAt(tree, 'spec', 'template', 'spec')?.value).some(isSentinel);

const isBudgetOf = (budget: Manifest, set: Manifest): boolean =>
  budget.kind === 'PodDisruptionBudget' && isSelected(entryAt(budget.tree, 'spec', 'selector')?.value, labelsOf(set));

const budgetFor = (set: Manifest, away: number): string => {
  const namespace = textAt(set.tree, 'metadata', 'namespace');
  return stringify({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: set.name, ...(namespace === '' ? {} : { namespace }) },
    spec: { maxUnavailable: away, selector: { matchLabels: Object.fromEntries(labelsOf(set)) } },
  });
};

/** What stands below the key on that line. */
const editBelow = (text: string, line: number | undefined, change: (edit: YamlEdit) => boolean): string => {
  const block = line === undefined ? null : valuesBlock(text, line);
  if (block === null) return text;
  const edit = new YamlEdit(block.text);
  return change(edit) ? block.withValues(edit.toString()) : text;
};
