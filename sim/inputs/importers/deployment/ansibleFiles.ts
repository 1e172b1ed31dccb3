/**
 * Recognises Ansible's inventories, playbooks and templates. They describe how configuration files are generated, so
 * the error asks for those files.
 *
 * Source: Ansible, "How to build your inventory" and "Ansible playbooks".
 */
import type { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { locatedError } from '../sourceLocation.ts';
import type { DeploymentFile } from './deploymentFile.ts';

const ANSIBLE_PATTERNS: readonly RegExp[] = [
  // An INI inventory: a group with a host or variable below it, or a host with its connection.
  /^\[[\w.-]+(?::(?:vars|children))?\][ \t]*\r?\n\s{0,200}[\w[#;]/m,
  /^[\w.[\]:-]+[ \t][^\n#]{0,200}\bansible_(?:host|user|port|connection|ssh_\w+)=/m,
  // A YAML inventory, and a playbook.
  /^all:[ \t]*\r?\n[ \t]+(?:hosts|children|vars):/m,
  /^- (?:name:.*\r?\n {2})?hosts:/m,
];

export const isAnsible = ({ file, text }: DeploymentFile): boolean =>
  /\.j2$/i.test(file) || ANSIBLE_PATTERNS.some((sign) => sign.test(text));

export const refusalOfAnsible = ({ file }: DeploymentFile): ScenarioError =>
  locatedError(
    { line: 1, key: 'file' },
    file,
    said`Ansible inventories, playbooks and templates are not read; pass the redis.conf and sentinel.conf files that Ansible generates on each host`,
  );
