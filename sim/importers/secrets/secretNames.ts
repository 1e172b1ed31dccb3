/** Which names of variables mean that their values are secrets, and what is shown in their place. */

const SECRET_NAME =
  /(?:pass(?:word|wd|phrase)s?|requirepass|secret|token|credentials?|apikey|(?:^|_)(?:pass|pw|(?:master|primary)?auth)|_pwd|_key|_key_base)(?:_?\d+|_(?:old|new|value|b64|base64))?$/i;
/** Switches, references to secrets, and names of Redis keys. */
const OTHER_NAME =
  /^(?:use|allow|existing)_|(?:^|_)(?:empty_password|(?:queue|lock|cache|stream|counter|list|set|hash|job|routing|partition|sort)_key)$/i;

/** Whether the name of a variable says that its value is a secret: `REDIS_PASSWORD`, `apiToken`, `PAYMENT_KEY`. */
export const isSecretName = (name: string): boolean => {
  const words = name.replace(/([a-z])([A-Z])/g, '$1_$2').replace(/[.-]/g, '_');
  return SECRET_NAME.test(words) && !OTHER_NAME.test(words);
};

export const REDACTED = '[redacted]';
