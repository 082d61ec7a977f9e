/**
 * Finds a record's neighbours for its map. The spatial index only suggests candidates: each outline comes from a proved
 * record through the view. So the map may lack a neighbour, but never shows a false or hidden one.
 */

import type { MappedRecord } from "@attestry/core/client";
import type { RecordState } from "@attestry/core/register";
import { boundingBoxOf, boxesIntersect, cellsIn, surroundingsOf } from "../fields/map-cells.ts";
import type { Shown } from "../model/viewer.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { RegisterView } from "./register-view.ts";

const maxNeighbours = 200;

/** Undefined if the viewer may not know of the record. Records that hold no land any more are left out. */
export async function findNeighbours(
  { reader }: ReadContext,
  view: RegisterView,
  record: RecordState,
): Promise<Shown<MappedRecord>[] | undefined> {
  const mappedRecord = await view.showMapSummary(record);
  const box = boundingBoxOf(mappedRecord?.outline);
  if (box === undefined) return mappedRecord && [];
  const searchBox = surroundingsOf(box);
  const { knownItems: candidates } = await reader.findOutlines(record.register, cellsIn(searchBox));
  const otherRecords = candidates.filter(({ number }) => number !== record.number);
  const mappedCandidates = await Promise.all(
    otherRecords.map((candidate) => view.showMapSummary(candidate).catch(skipMismatch(undefined))),
  );
  const { held: heldStates } = view.rules;
  const neighbours = mappedCandidates.flatMap((neighbour) => {
    const neighbourBox = boundingBoxOf(neighbour?.outline);
    if (neighbour === undefined || neighbourBox === undefined || !boxesIntersect(neighbourBox, searchBox)) return [];
    if (heldStates.length > 0 && neighbour.state !== "undisclosed" && !heldStates.includes(neighbour.state)) return [];
    const gaps = [
      neighbourBox.west - box.east,
      box.west - neighbourBox.east,
      neighbourBox.south - box.north,
      box.south - neighbourBox.north,
    ];
    return { neighbour, gap: Math.max(0, ...gaps) };
  });
  return neighbours
    .sort((a, b) => a.gap - b.gap)
    .slice(0, maxNeighbours)
    .map(({ neighbour }) => neighbour);
}
