/** Where a recording's track must not be joined by a line. */
import type { TrackBreaks } from "@attestry/core/internal/track";
import type { RecordingReport } from "../verify/describe-recording.ts";

/** The longest time between the end of one segment and the start of the next that is not a gap, in seconds. */
const maxBreakSeconds = 0.002;

export function breaksOf(
  recording: Pick<RecordingReport, "isIntact" | "segmentLocations" | "gaps" | "parts">,
): TrackBreaks {
  const { isIntact, segmentLocations, gaps, parts = [] } = recording;
  if (!isIntact || (segmentLocations.length < 2 && parts.length > 1)) return "unknown";
  // In a recording that is measured in bytes, a gap has no length, so it must be looked up in the list of gaps.
  const afterGaps = new Set(gaps.map(({ at: gapPosition }) => gapPosition));
  return segmentLocations
    .filter(
      ({ from }, index) => from > (segmentLocations[index - 1]?.to ?? from) + maxBreakSeconds || afterGaps.has(from),
    )
    .map(({ fileOffset }) => fileOffset);
}
