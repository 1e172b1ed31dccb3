/** Collects a deployment's settings from configuration files and the output of INFO, CLUSTER NODES and SENTINEL. */
import { INSTANCE_WORD } from '../../../../engine/index.ts';
import { Redactor } from '../../../model/secrets/redactor.ts';
import { REDACTED } from '../../../model/secrets/secretNames.ts';
import { copyString } from './copyString.ts';

/** The location of a line in the input. */
export interface LogLocation {
  readonly file: string;
  /** The line number, starting at 1. */
  readonly line: number;
}

export interface GivenSetting extends LogLocation {
  readonly name: string;
  readonly value: string;
  /** The name of the monitored primary, for a Sentinel setting. Empty otherwise. */
  readonly monitored: string;
}

/** A row of CLUSTER NODES. */
export interface ClusterNodesRow {
  readonly id: string;
  readonly address: string;
  /** Whether the node owns slots. A replaced primary keeps its `master` flag, but has no slots. */
  readonly hasSlots: boolean;
}

/** Matches the settings to keep. It is an allow-list, so that no password is kept as a setting. */
const SETTING =
  /^[\s>-]{0,20}(?:sentinel (down-after-milliseconds|failover-timeout) (\S+)|(cluster-node-timeout|cluster-require-full-coverage|cluster-(?:replica|slave)-(?:validity-factor|no-failover)|(?:replica|slave)-priority|repl-timeout|min-(?:replicas|slaves)-(?:to-write|max-lag)|client-output-buffer-limit (?:replica|slave)|stop-writes-on-bgsave-error|appendfsync|appendonly|save(?= +"?\d+ \d))) +"?([\w ]{1,40}?)"?$/i;
const SECRET =
  /^[\s>-]{0,20}(?:requirepass|(?:master|primary)auth|sentinel (?:sentinel-pass|auth-pass \S+)) +(["']?)(.*?)\1$/i;
const KNOWN = /^sentinel known-sentinel (\S+) (\S+) (\d+) (\w{40})/;
const MEMBER = /^(\w{40}) ([^\s@,]+:\d+)\S* (\S+) /;
const INFO = /^((?:replica|slave)_priority|used_memory):(\d+)$/;
/** Matches the arguments that an error reply quotes. The rejected command can be AUTH, with a password. */
const QUOTED_ARGUMENTS = /(with args beginning with: ).*/;

const ITEMS_MAX = 2000;
const LINE_LENGTH_MAX = 2000;

export class GivenSettings {
  readonly settings: GivenSetting[] = [];
  readonly members: Map<string, ClusterNodesRow> = new Map();
  readonly secrets: Set<string> = new Set();

  /** Reads a setting, a password or a CLUSTER NODES row from a line. Returns whether the line was used. */
  read(text: string, place: LogLocation): boolean {
    if (text.length > LINE_LENGTH_MAX) return false;
    const keep = (name: string, value: string, monitored: string = ''): void => {
      const standard = name.toLowerCase().replaceAll(INSTANCE_WORD.replica, 'replica').replace('_p', '-p');
      if (this.settings.length < ITEMS_MAX)
        this.settings.push({
          ...place,
          name: copyString(standard),
          value: copyString(value),
          monitored: copyString(monitored),
        });
    };
    const [setting, secret, known, member, info] = [SETTING, SECRET, KNOWN, MEMBER, INFO].map((one) => one.exec(text));
    if (setting) keep(setting[1] ?? setting[3] ?? '', setting[4] ?? '', setting[2]);
    else if (info) keep(info[1] ?? '', info[2] ?? '');
    else if (known) keep('known-sentinel', known[4] ?? '', known[1]);
    else if (secret && this.secrets.size < ITEMS_MAX) this.secrets.add(copyString(secret[2] ?? ''));
    else if (member && this.members.size < ITEMS_MAX) {
      const [id = '', address = ''] = member.slice(1).map(copyString);
      this.members.set(id, { id, address, hasSlots: /connected \d/.test(text) });
    } else return false;
    return true;
  }

  /** Returns a function that removes the passwords from a message. */
  redactor(): (text: string) => string {
    const redactor = new Redactor(this.secrets);
    return (text) => redactor.text(text.replace(QUOTED_ARGUMENTS, `$1${REDACTED}`));
  }

  /** Returns every occurrence of the named setting in the input. */
  all(name: string, monitored: string = ''): readonly GivenSetting[] {
    return this.settings.filter(
      (setting) => setting.name === name && (monitored === '' || setting.monitored === monitored),
    );
  }

  /** Returns the named setting if all files that set it agree on its value, and null otherwise. */
  only(name: string, monitored: string = ''): GivenSetting | null {
    const last = [...new Map(this.all(name, monitored).map((setting) => [setting.file, setting])).values()];
    return last.every(({ value }) => value === last[0]?.value) ? (last[0] ?? null) : null;
  }
}
