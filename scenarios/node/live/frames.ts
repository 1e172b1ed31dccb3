/** Parses RESP replies losslessly, so that parts can be changed while the rest stays byte-identical. */

/** A reply or an element of one. Aggregates have `items`; the keys and values of a map alternate. */
export interface RespFrame {
  readonly type: string;
  text: string;
  readonly items?: RespFrame[];
}

const CRLF = '\r\n';
const BULKS = '$=!';
const LISTS = '*~>';
const MAPS = '%|';
const ATTRIBUTE = '|';

/** Returns the number of elements after a RESP header. For an attribute, this includes the value that it describes. */
const countOf = (type: string, line: string): number => {
  if (LISTS.includes(type)) return Math.max(0, Number(line));
  return MAPS.includes(type) ? 2 * Number(line) + Number(type === ATTRIBUTE) : 0;
};

/** Finds where replies end, without keeping their contents. */
export class FrameScanner {
  /** The number of elements still needed to complete the current reply; 0 between replies. */
  private missing = 0;
  private bulkBytes = 0;
  private line = '';

  get isBetweenFrames(): boolean {
    return this.missing === 0;
  }

  /** Returns the index after the end of the current reply, or -1 if it continues beyond the chunk. */
  scan(chunk: string, from: number): number {
    this.missing ||= 1;
    for (let at = from; at < chunk.length;) {
      if (this.bulkBytes > 0) {
        const taken = Math.min(this.bulkBytes, chunk.length - at);
        at += taken;
        this.bulkBytes -= taken;
        if (this.bulkBytes === 0) this.missing--;
      } else {
        const end = chunk.indexOf('\n', at);
        if (end < 0) {
          this.line += chunk.slice(at);
          return -1;
        }
        this.header(this.line + chunk.slice(at, end));
        at = end + 1;
      }
      if (this.missing === 0) return at;
    }
    return -1;
  }

  private header(line: string): void {
    const [type, rest] = [line.charAt(0), line.slice(1, -1)];
    this.line = '';
    if (BULKS.includes(type) && Number(rest) >= 0) this.bulkBytes = Number(rest) + CRLF.length;
    else this.missing += countOf(type, rest) - 1;
  }
}

/** Parses one complete RESP reply. A RESP2 null gets its whole header, such as `$-1`, as its type. */
export const parseFrame = (text: string): RespFrame => {
  let at = 0;
  const next = (): RespFrame => {
    const end = text.indexOf(CRLF, at);
    const [type, line] = [text.charAt(at), text.slice(at + 1, end)];
    at = end + CRLF.length;
    if (line === '-1' && (BULKS + LISTS).includes(type)) return { type: `${type}-1`, text: '' };
    if ((LISTS + MAPS).includes(type))
      return { type, text: line, items: Array.from({ length: countOf(type, line) }, next) };
    if (!BULKS.includes(type)) return { type, text: line };
    const start = at;
    at += Number(line) + CRLF.length;
    return { type, text: text.slice(start, at - CRLF.length) };
  };
  return next();
};

export const encodeFrame = ({ type, text, items = [] }: RespFrame): string =>
  BULKS.includes(type)
    ? `${type}${text.length}${CRLF}${text}${CRLF}`
    : `${type}${text}${CRLF}${items.map(encodeFrame).join('')}`;
