/**
 * Whether the positions of an MP4 file's samples follow from what is signed. Older signers leave the table of positions
 * out of the hash, since adding the credentials moves the samples (C2PA 1.2 §17.4). An attacker who edits that table
 * can make a player show other bytes, such as those of the credentials' own box.
 */
import { boxAt, boxesIn } from "../../../media/boxes.ts";
import { ifReadable } from "../../../media/media.ts";
import { tableExtents } from "../../../media/mp4-samples.ts";
import type { Content } from "../../content.ts";
import { mostBytes } from "../byte-stream.ts";
import type { BoxRange } from "./box-ranges.ts";

export const positionTable: RegExp = /^\/moov\/trak\/mdia\/minf\/stbl\/(stco|co64)$/;

/** Whether each track's samples, whose sizes are signed, lie in their order and together fill the media data exactly. */
export async function samplesFillData(content: Content, roots: readonly BoxRange[]): Promise<boolean> {
  const [movie, other] = roots.filter(({ type }) => type === "moov");
  if (movie === undefined || other !== undefined || movie.to - movie.from > mostBytes) return false;
  const boxes = boxesIn(await content.read(movie.from + movie.header, movie.to)).filter(({ type }) => type === "trak");
  const tracks = ifReadable(() =>
    boxes.map(({ body }) => [...tableExtents(boxAt(body, "mdia/minf/stbl") ?? new Uint8Array())]),
  );
  if (tracks === undefined) return false;
  const next = tracks.map(() => 0);
  for (const { from, header, to } of roots.filter(({ type }) => type === "mdat"))
    for (let at = from + header; at !== to; ) {
      const track = tracks.findIndex((samples, index) => samples[next[index] ?? 0]?.offset === at);
      const sample = tracks[track]?.[next[track] ?? 0];
      if (sample === undefined || at + sample.size > to) return false;
      next[track] = (next[track] ?? 0) + 1;
      at += sample.size;
    }
  return tracks.every((samples, index) => samples.length === next[index]);
}
