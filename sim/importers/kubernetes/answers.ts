/**
 * What start scripts of pods hear from other servers when the deployment is new: its data nodes start one after
 * another, sentinels after them. Of those that are there, redis-cli tells role and primary; nobody else answers. And
 * what they ask later, when all are there.
 *
 * Source: Kubernetes, "Deployment and Scaling Guarantees" of StatefulSets; INFO replication and ROLE of Redis 7.0.
 */
import { type ComposeNode, isDataNode, portOf } from '../compose/composeNode.ts';
import { containersAt } from '../compose/composeReach.ts';
import type { Answer } from '../shell/shellRun.ts';

/** A question for the primary, as a script asks a sentinel. */
export interface Asked {
  readonly host: string;
  readonly port: number;
  readonly primaryName: string;
  readonly password: string | null;
}

const PORT = 6379;
const SILENCE = { status: 1, output: '' } as const;

const optionOf = (args: readonly string[], name: string): string | undefined =>
  args[args.indexOf(name) + 1 || args.length];

/**
 * `known`: the nodes that have started. `heard`: called for each question to another server; `isThere`: it has started.
 */
export const firstAnswers =
  (known: readonly ComposeNode[], ownName: string, heard: (host: string, isThere: boolean) => void): Answer =>
  (args) => {
    const host = optionOf(args, '-h');
    if (host === undefined || host === ownName || /^(?:127\.|localhost$|::1$)/.test(host)) return null;
    const node = known.find((one) => containersAt(one, host).length > 0);
    if (node === undefined || !isDataNode(node) || String(portOf(node)) !== (optionOf(args, '-p') ?? String(PORT))) {
      heard(host, false);
      return SILENCE;
    }
    heard(host, true);
    const text = args.join(' ').toLowerCase();
    const { role, primaryHost, primaryPort } = node.redis;
    if (text.endsWith(' ping')) return { status: 0, output: 'PONG\n' };
    if (/ info(?: replication)?$/.test(text)) {
      return {
        status: 0,
        output:
          role === 'primary'
            ? 'role:master\r\nconnected_slaves:1\r\n'
            : `role:slave\r\nmaster_host:${primaryHost?.text ?? ''}\r\nmaster_port:${primaryPort?.text ?? PORT}\r\nmaster_link_status:up\r\n`,
      };
    }
    return text.endsWith(' role')
      ? {
          status: 0,
          output:
            role === 'primary'
              ? 'master\n0\n'
              : `slave\n${primaryHost?.text ?? ''}\n${primaryPort?.text ?? PORT}\nconnected\n0\n`,
        }
      : null;
  };

/** Everybody answers, and sentinels name `primary`. `asked` gets their questions. */
export const laterAnswers =
  (primary: string, asked: (question: Asked) => void): Answer =>
  (args) => {
    const words = args.findIndex((word) => word.toLowerCase() === 'get-master-addr-by-name');
    const host = optionOf(args, '-h');
    if (words < 0 || host === undefined) return null;
    asked({
      host,
      port: Number(optionOf(args, '-p') ?? PORT),
      primaryName: args[words + 1] ?? '',
      password: optionOf(args, '-a') ?? null,
    });
    return { status: 0, output: `${primary}\n${PORT}\n` };
  };
