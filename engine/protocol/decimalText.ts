/**
 * Formats doubles in two ways: like C's `%.17g`, which Redis 7.0 uses for scores and doubles, and in the shortest
 * round-trip form, which later versions use.
 * Source: the C standard's rules for `g`; addReplyDouble of Redis 7.0 for infinities; d2string of Redis 7.2 for
 * behaviour.
 */

const SIGNIFICANT_DIGITS = 17;
/** The number of digits examined to detect an exact rounding tie. */
const TIE_DIGITS = 100;

/** Formats a double like `%.17g`: up to 17 significant digits without trailing zeros, or `inf`, `-inf` or `nan`. */
export const doubleText = (value: number): string => {
  if (Number.isInteger(value) && Math.abs(value) < 1e15) return Object.is(value, -0) ? '-0' : String(value);
  // Fast path: small multiples of 1/8 have a short, exact decimal form.
  if (Number.isInteger(value * 8) && Math.abs(value) < 1e9) return String(value);
  if (Number.isNaN(value)) return 'nan';
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf';
  const scientific = scientificText(value);
  const mark = scientific.indexOf('e');
  const exponent = Number(scientific.slice(mark + 1));
  const negative = scientific.startsWith('-');
  const digits = scientific
    .slice(negative ? 1 : 0, mark)
    .replace('.', '')
    .replace(/0+$/, '');
  return (negative ? '-' : '') + layOut(digits === '' ? '0' : digits, exponent);
};

/** 17 significant digits in exponent form. Exact ties are rounded to the even digit; JavaScript would round them up. */
const scientificText = (value: number): string => {
  const text = value.toExponential(SIGNIFICANT_DIGITS - 1);
  const exact = value.toExponential(TIE_DIGITS - 1);
  const mark = exact.indexOf('e');
  const first = exact.startsWith('-') ? 1 : 0;
  const tail = exact.slice(first + SIGNIFICANT_DIGITS + 1, mark);
  const kept = exact.slice(0, first + SIGNIFICANT_DIGITS + 1);
  const isEven = (kept.charCodeAt(kept.length - 1) & 1) === 0;
  return isEven && /^50*$/.test(tail) ? kept + exact.slice(mark) : text;
};

const layOut = (digits: string, exponent: number): string => {
  if (exponent < -4 || exponent >= SIGNIFICANT_DIGITS) {
    const fraction = digits.length > 1 ? `.${digits.slice(1)}` : '';
    const size = String(Math.abs(exponent)).padStart(2, '0');
    return `${digits.charAt(0)}${fraction}e${exponent < 0 ? '-' : '+'}${size}`;
  }
  if (exponent < 0) return `0.${'0'.repeat(-exponent - 1)}${digits}`;
  if (digits.length <= exponent + 1) return digits.padEnd(exponent + 1, '0');
  return `${digits.slice(0, exponent + 1)}.${digits.slice(exponent + 1)}`;
};

/** Half of the largest 64-bit integer. Greater numbers are not written as integers. */
const INTEGER_MAX = 4611686018427387904;
/** The maximum number of zeros between the digits and the decimal point before exponent notation is used. */
const ZEROS_MAX = 6;
/** Fractions whose exponent is smaller than this in magnitude use fixed notation, however many digits they have. */
const SMALL_EXPONENT = 4;

export const shortDoubleText = (value: number): string =>
  Number.isInteger(value) && Math.abs(value) <= INTEGER_MAX && !Object.is(value, -0)
    ? BigInt(value).toString()
    : fewestDigits(value);

/** Formats a double with the fewest digits. Unlike `shortDoubleText`, it has no special case for whole numbers. */
export const fewestDigits = (value: number): string => {
  if (value === 0 || !Number.isFinite(value)) return doubleText(value);
  const [mantissa = '', power = ''] = Math.abs(value).toExponential().split('e');
  const digits = mantissa.replace('.', '');
  const exponent = Number(power);
  return (value < 0 ? '-' : '') + layOutShort(digits, exponent);
};

const layOutShort = (digits: string, exponent: number): string => {
  const last = exponent - digits.length + 1;
  if (last >= 0 && last <= ZEROS_MAX) return digits.padEnd(exponent + 1, '0');
  if (last < 0 && (last >= -ZEROS_MAX || Math.abs(exponent) < SMALL_EXPONENT)) {
    return exponent < 0
      ? `0.${'0'.repeat(-exponent - 1)}${digits}`
      : `${digits.slice(0, exponent + 1)}.${digits.slice(exponent + 1)}`;
  }
  return `${digits.charAt(0)}${digits.length > 1 ? `.${digits.slice(1)}` : ''}e${exponent < 0 ? '-' : '+'}${Math.abs(exponent)}`;
};
