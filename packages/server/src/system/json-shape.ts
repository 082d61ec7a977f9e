/** Measures JSON without building it: parsing `{}` takes a hundred bytes of memory for two of text. */

export interface JsonShape {
  /** Objects and lists. */
  readonly containers: number;
  /** The approximate number of members and items. */
  readonly values: number;
  readonly depth: number;
}

/** For text that is not JSON the result means nothing. */
export function measureJson(text: string): JsonShape {
  let [containers, commas, level, depth] = [0, 0, 0, 0];
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (character === '"') at = endOfString(text, at);
    else if (character === ",") commas++;
    else if (character === "}" || character === "]") level--;
    else if (character === "{" || character === "[") {
      containers++;
      depth = Math.max(depth, ++level);
    }
  }
  return { containers, values: containers + commas, depth };
}

function endOfString(text: string, start: number): number {
  let at = start + 1;
  while (at < text.length && text[at] !== '"') at += text[at] === "\\" ? 2 : 1;
  return at;
}
