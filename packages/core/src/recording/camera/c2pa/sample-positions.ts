/**
 * Whether the positions of an MP4 file's samples follow from what is signed. Older signers leave the table of positions
 * out of the hash, since adding the credentials moves the samples (C2PA 1.2 §17.4). An attacker who edits that table
 * can make a player show other bytes, such as those of the credentials' own box.
 */
import { boxAt, boxesIn } from "../../../media/boxes.ts";
import { ifReadable } from "../../../media/media.ts";
import { readTableExtents } from "../../../media/mp4-samples.ts";
import type { Content } from "../../random-access-content.ts";
import { maxUnitBytes } from "../byte-stream.ts";
import type { BoxRange } from "./box-ranges.ts";

export const positionTablePattern: RegExp = /^\/moov\/trak\/mdia\/minf\/stbl\/(stco|co64)$/;

/** Whether each track's samples, whose sizes are signed, lie in their order and together fill the media data exactly. */
export async function doSamplesFillMediaData(content: Content, roots: readonly BoxRange[]): Promise<boolean> {
  const [movie, secondMovie] = roots.filter(({ type }) => type === "moov");
  if (movie === undefined || secondMovie !== undefined || movie.to - movie.from > maxUnitBytes) return false;
  const boxes = boxesIn(await content.read(movie.from + movie.headerLength, movie.to)).filter(
    ({ type }) => type === "trak",
  );
  const tracks = ifReadable(() =>
    boxes.map(({ body }) => [...readTableExtents(boxAt(body, "mdia/minf/stbl") ?? new Uint8Array())]),
  );
  if (tracks === undefined) return false;
  const nextSampleIndexes = tracks.map(() => 0);
  for (const { from, headerLength, to } of roots.filter(({ type }) => type === "mdat"))
    for (let offset = from + headerLength; offset !== to;) {
      const track = tracks.findIndex((samples, index) => samples[nextSampleIndexes[index] ?? 0]?.offset === offset);
      const sample = tracks[track]?.[nextSampleIndexes[track] ?? 0];
      if (sample === undefined || offset + sample.size > to) return false;
      nextSampleIndexes[track] = (nextSampleIndexes[track] ?? 0) + 1;
      offset += sample.size;
    }
  return tracks.every((samples, index) => samples.length === nextSampleIndexes[index]);
}
