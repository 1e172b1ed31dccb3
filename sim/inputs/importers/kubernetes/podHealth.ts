/**
 * Reads the probes, preStop hook and termination grace period of a pod's container.
 *
 * Source: Kubernetes, "Pod Lifecycle".
 */
import type { ComposeReader } from '../compose/composeReader.ts';
import { SECONDS_MAX, readPreStop, readProbe } from '../customProbes.ts';
import type { HealthProbe, HealthProbes, PreStop } from '../../../model/topology/platform.ts';
import { type YamlMap, entryAt, textAt } from '../yamlTree.ts';
import { pathOf } from './podContainer.ts';

const GRACE_S = 30;

export const probesOf = (reader: ComposeReader, container: YamlMap): HealthProbes => {
  const [startup, liveness, readiness] = ['startupProbe', 'livenessProbe', 'readinessProbe'].map((name) =>
    probeAt(reader, container, name),
  );
  return {
    ...(startup === undefined ? {} : { startup }),
    ...(liveness === undefined ? {} : { liveness }),
    ...(readiness === undefined ? {} : { readiness }),
  };
};

const probeAt = (reader: ComposeReader, container: YamlMap, name: string): HealthProbe | undefined => {
  const entry = entryAt(container, name);
  return entry === null ? undefined : readProbe(reader, entry, `${pathOf(container)}.${name}`);
};

export const preStopOf = (reader: ComposeReader, container: YamlMap): PreStop | null => {
  const hook = entryAt(container, 'lifecycle', 'preStop');
  return hook === null ? null : readPreStop(reader, hook, `${pathOf(container)}.lifecycle.preStop`);
};

export const graceOf = (reader: ComposeReader, pod: YamlMap): number => {
  const entry = entryAt(pod, 'terminationGracePeriodSeconds');
  return entry === null
    ? GRACE_S * 1000
    : Math.min(
        reader.integer(
          {
            line: entry.line,
            key: 'terminationGracePeriodSeconds',
            text: textAt(pod, 'terminationGracePeriodSeconds'),
          },
          0,
          999_999,
        ),
        SECONDS_MAX,
      ) * 1000;
};
