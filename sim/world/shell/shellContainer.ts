/** The container in which a start script is interpreted, and the files that its platform provides. */
import type { ImageShell } from '../../model/topology/startScript.ts';
import type { SignalTrial } from './processes/signalTrial.ts';
import type { ContainerFiles } from './shellFiles.ts';
import type { ScriptEnvironment } from './scriptEnvironment.ts';

export interface ShellContainer extends ContainerFiles {
  readonly variables: ReadonlyMap<string, string>;
  /** Returns whether the platform sets this environment variable at run time, so that its value is not known yet. */
  hasVariableLater?(name: string): boolean;
  readonly ownName: string;
  /** The host name with its domain, as `hostname -f` prints it. Absent if there is no domain. */
  readonly fullName?: string;
  /** The server that the image's own entrypoint starts. */
  readonly program: string;
  /** The image's `/bin/sh`. Absent if it is not known. */
  readonly sh?: ImageShell | undefined;
  /**
   * The network and clock that the script can use. If absent, other servers are assumed to be up, with unknown replies.
   */
  readonly environment?: ScriptEnvironment;
  /**
   * A test of how the script reacts to SIGTERM or a server crash. If present, interpretation continues after the server
   * starts.
   */
  readonly trial?: SignalTrial;
}

/** Returns the files from which a script can read its container's name, such as /etc/hostname and /etc/hosts. */
export const providedFiles = ({
  ownName,
  fullName = ownName,
  environment,
}: ShellContainer): ReadonlyMap<string, string> => {
  const [, namespace] = /\.([^.]+)\.svc\.cluster\.local$/.exec(fullName) ?? [];
  const names = [...new Set([fullName, ownName])].join('\t');
  return new Map(
    Object.entries({
      '/etc/hostname': `${ownName}\n`,
      '/proc/sys/kernel/hostname': `${ownName}\n`,
      ...(namespace === undefined ? {} : { '/var/run/secrets/kubernetes.io/serviceaccount/namespace': namespace }),
      ...(environment === undefined
        ? {}
        : { '/etc/hosts': `127.0.0.1\tlocalhost\n${environment.address}\t${names}\n` }),
    }),
  );
};
