/**
 * Finds a record's neighbours for its map. The spatial index only suggests candidates: each outline comes from a proved
 * record through the view. So the map may lack a neighbour, but never shows a false or hidden one.
 */
import type { MappedRecord } from "@attestry/core/client";
import type { RecordState } from "@attestry/core/register";
import { boxOf, cellsIn, meet, surroundingsOf } from "../fields/map-cells.ts";
import type { ReadContext } from "../state/context.ts";
import { skipMismatch } from "../state/mismatch.ts";
import type { Shown, View } from "./view.ts";

const mostShown = 200;

/** Undefined if the viewer may not know of the record. Records that hold no land any more are left out. */
export async function findNeighbours(
  { reader }: ReadContext,
  view: View,
  record: RecordState,
): Promise<Shown<MappedRecord>[] | undefined> {
  const own = await view.mapped(record);
  const box = boxOf(own?.outline);
  if (box === undefined) return own && [];
  const around = surroundingsOf(box);
  const { atLeast: candidates } = await reader.findOutlines(record.register, cellsIn(around));
  const others = candidates.filter(({ number }) => number !== record.number);
  const mapped = await Promise.all(others.map((other) => view.mapped(other).catch(skipMismatch(undefined))));
  const { held } = view.rules;
  const near = mapped.flatMap((one) => {
    const its = boxOf(one?.outline);
    if (one === undefined || its === undefined || !meet(its, around)) return [];
    if (held.length > 0 && one.state !== "undisclosed" && !held.includes(one.state)) return [];
    const gaps = [its.west - box.east, box.west - its.east, its.south - box.north, box.south - its.north];
    return { one, gap: Math.max(0, ...gaps) };
  });
  return near
    .sort((a, b) => a.gap - b.gap)
    .slice(0, mostShown)
    .map(({ one }) => one);
}
