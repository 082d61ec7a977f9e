/** Measures JSON without building it: parsing `{}` takes a hundred bytes of memory for two of text. */

export interface JsonShape {
  /** The number of objects and arrays. */
  readonly containerCount: number;
  /** The approximate number of members and items. */
  readonly valueCount: number;
  readonly depth: number;
}

const quote = 0x22;
const comma = 0x2c;
const backslash = 0x5c;
const openingBracket = 0x5b;
const closingBracket = 0x5d;
const openingBrace = 0x7b;
const closingBrace = 0x7d;

/** For text that is not JSON the result means nothing. */
export function measureJson(text: string): JsonShape {
  let containerCount = 0;
  let commas = 0;
  let level = 0;
  let depth = 0;
  for (let index = 0; index < text.length; index++) {
    const charCode = text.charCodeAt(index);
    if (charCode === quote) index = endOfString(text, index);
    else if (charCode === comma) commas++;
    else if (charCode === closingBrace || charCode === closingBracket) level--;
    else if (charCode === openingBrace || charCode === openingBracket) {
      containerCount++;
      depth = Math.max(depth, ++level);
    }
  }
  return { containerCount, valueCount: containerCount + commas, depth };
}

function endOfString(text: string, start: number): number {
  for (let index = text.indexOf('"', start + 1); index >= 0; index = text.indexOf('"', index + 1)) {
    let backslashes = 0;
    while (text.charCodeAt(index - 1 - backslashes) === backslash) backslashes++;
    if (backslashes % 2 === 0) return index;
  }
  return text.length;
}
