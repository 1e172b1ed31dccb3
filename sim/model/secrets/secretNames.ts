/** Recognises the names of variables that hold secrets, and defines the text that replaces a secret. */

const SECRET_NAME =
  /(?:pass(?:word|wd|phrase)s?|requirepass|secret|token|credentials?|apikey|(?:^|_)(?:pass|pw|(?:master|primary)?auth)|_pwd|_key|_key_base)(?:_?\d+|_(?:old|new|value|b64|base64))?$/i;
/** Matches names that only look secret: switches, references to secrets, and names of Redis keys. */
const OTHER_NAME =
  /^(?:use|allow|existing)_|(?:^|_)(?:empty_password|(?:queue|lock|cache|stream|counter|list|set|hash|job|routing|partition|sort)_key)$/i;

/** Returns whether a variable's name suggests a secret value, such as `REDIS_PASSWORD`, `apiToken` or `PAYMENT_KEY`. */
export const isSecretName = (name: string): boolean => {
  const words = name.replace(/([a-z])([A-Z])/g, '$1_$2').replace(/[.-]/g, '_');
  return SECRET_NAME.test(words) && !OTHER_NAME.test(words);
};

/**
 * Returns whether a name suggests a password. The name is that of a key in a Kubernetes Secret, or of the file or
 * environment variable that gets the key's value.
 */
export const mayNamePassword = (name: string): boolean =>
  !/\.(?:conf|acl|sh|env)$|_FILE$|^ALLOW_/.test(name) && (isSecretName(name) || /pass|[^a-z]pwd/i.test(name));

export const REDACTED = '[redacted]';
