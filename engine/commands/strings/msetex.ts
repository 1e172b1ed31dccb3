/** MSETEX atomically sets several keys with the same TTL. Source: replies of Redis 8.8.0 and Valkey 9.1.0. */
import { type Bytes, bytes, detach } from '../../core/bytes.ts';
import { parseInt64 } from '../../core/integers.ts';
import { ErrorReply, type Reply, SYNTAX_ERROR, error } from '../../protocol/reply.ts';
import { isKeyword } from '../arguments.ts';
import { type CommandRow, type Handler, NO_KEYS } from '../command.ts';
import { type ExpiryForm, expiryForm, msText, readExpiry, storedMs } from '../keys/expireTime.ts';

const INVALID_COUNT = error('ERR invalid numkeys value');
const TOO_FEW = error('ERR wrong number of key-value pairs');
const KEYS_MAX = 0x7fffffffn;

const PXAT_WORD = bytes('PXAT');

interface Options {
  /** The condition for the write: with NX no key may exist, and with XX all keys must exist. */
  condition: 'nx' | 'xx' | null;
  keepsTtl: boolean;
  form: ExpiryForm | null;
  /** The index of the expiry time in argv. */
  at: number;
}

const readOptions = (argv: readonly Bytes[], from: number): Readonly<Options> | null => {
  const options: Options = { condition: null, keepsTtl: false, form: null, at: 0 };
  for (let at = from; at < argv.length; at++) {
    const form = expiryForm(argv[at] as Bytes);
    if (form !== undefined) {
      if (options.keepsTtl || (options.form !== null && options.form !== form) || ++at >= argv.length) return null;
      options.form = form;
      options.at = at;
    } else if (isKeyword(argv[at], 'nx') && options.condition !== 'xx') options.condition = 'nx';
    else if (isKeyword(argv[at], 'xx') && options.condition !== 'nx') options.condition = 'xx';
    else if (isKeyword(argv[at], 'keepttl') && options.form === null) options.keepsTtl = true;
    else return null;
  }
  return options;
};

const countOf = (argv: readonly Bytes[]): bigint | null => {
  const count = parseInt64(argv[1] as Bytes);
  return count === null || count < 1n || count > KEYS_MAX ? null : count;
};

const keysOf = (argv: readonly Bytes[]): readonly Bytes[] => {
  const count = Number(countOf(argv) ?? 0);
  return argv.length < 2 + count * 2 ? [] : Array.from({ length: count }, (_, index) => argv[2 + index * 2] as Bytes);
};

const msetex: Handler = (call, argv): Reply => {
  if (countOf(argv) === null) return INVALID_COUNT;
  const keys = keysOf(argv);
  if (keys.length === 0) return TOO_FEW;
  const options = readOptions(argv, 2 + keys.length * 2);
  if (options === null) return SYNTAX_ERROR;
  const { condition, keepsTtl, form, at } = options;
  const when = form === null ? null : readExpiry(call, argv[at] as Bytes, form, 'msetex');
  if (when instanceof ErrorReply) return when;
  if (condition !== null && keys.some((key) => (call.db.lookupWrite(key) === undefined) === (condition === 'xx')))
    return 0;
  for (const [index, key] of keys.entries()) {
    const entry = call.db.put(key, detach(argv[3 + index * 2] as Bytes), keepsTtl, call.db.lookupWrite(key));
    if (when !== null) {
      call.db.setExpiry(entry, storedMs(when));
      call.db.notify('g', 'expire', key);
    }
    call.db.notify('$', 'set', key);
  }
  call.changed(keys.length);
  if (when !== null && form?.isRelative === true)
    call.propagate(argv.map((word, index) => (index === at - 1 ? PXAT_WORD : index === at ? msText(when) : word)));
  return 1;
};

export const msetexCommands: readonly CommandRow[] = [
  {
    name: 'msetex',
    arity: -4,
    flags: ['write', 'denyoom', 'movablekeys'],
    keys: NO_KEYS,
    movableKeys: keysOf,
    since: '8.4.0',
    handler: msetex,
  },
];
