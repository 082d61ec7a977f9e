/** The byte ranges of an MP4 file's boxes, without their content. */

import { maxBoxHeaderLength, readBoxHeader } from "../../../media/boxes.ts";
import type { Content } from "../../random-access-content.ts";
import { malformedEvidence } from "./jumbf.ts";

export interface BoxRange {
  readonly type: string;
  readonly from: number;
  readonly to: number;
  /** Bytes of its header. */
  readonly headerLength: number;
}

/** The most boxes in a file. A day of one-second fragments has 260,000 boxes. */
export const maxBoxes = 300_000;

/** The boxes in a range of the file, in order, up to the first incomplete one. */
export async function readBoxRanges(
  content: Content,
  start: number = 0,
  end: number = content.size,
): Promise<BoxRange[]> {
  const ranges: BoxRange[] = [];
  for await (const range of walkBoxRanges(content, start, end)) {
    if (ranges.length === maxBoxes) throw malformedEvidence(`The file has more than ${maxBoxes} boxes.`);
    ranges.push(range);
  }
  return ranges;
}

/** Yields the boxes in a range of the file one by one, up to the first incomplete box. */
export async function* walkBoxRanges(content: Content, start: number, end: number): AsyncGenerator<BoxRange> {
  for (let from = start; from < end;) {
    const header = readBoxHeader(await content.read(from, Math.min(from + maxBoxHeaderLength, end)));
    const to = header && (header.length === 0 ? end : from + header.length);
    if (header === undefined || to === undefined || to > end) break;
    yield { type: header.type, from, to, headerLength: header.header };
    from = to;
  }
}
