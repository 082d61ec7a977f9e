/** Measures JSON without building it: parsing `{}` takes a hundred bytes of memory for two of text. */

export interface JsonShape {
  /** The number of objects and arrays. */
  readonly containers: number;
  /** The approximate number of members and items. */
  readonly values: number;
  readonly depth: number;
}

const [quote, comma, backslash] = [0x22, 0x2c, 0x5c];
const [openingBracket, closingBracket, openingBrace, closingBrace] = [0x5b, 0x5d, 0x7b, 0x7d];

/** For text that is not JSON the result means nothing. */
export function measureJson(text: string): JsonShape {
  let [containers, commas, level, depth] = [0, 0, 0, 0];
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit === quote) at = endOfString(text, at);
    else if (unit === comma) commas++;
    else if (unit === closingBrace || unit === closingBracket) level--;
    else if (unit === openingBrace || unit === openingBracket) {
      containers++;
      depth = Math.max(depth, ++level);
    }
  }
  return { containers, values: containers + commas, depth };
}

function endOfString(text: string, start: number): number {
  for (let at = text.indexOf('"', start + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let backslashes = 0;
    while (text.charCodeAt(at - 1 - backslashes) === backslash) backslashes++;
    if (backslashes % 2 === 0) return at;
  }
  return text.length;
}
