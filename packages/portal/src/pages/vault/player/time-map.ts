/**
 * Maps a player's time to the recording's. The player uses the stream's own clock, while the recorder may have timed
 * the data by its arrival. The two then differ: a stream's first seconds arrive in one burst, and its clock may stop
 * during a gap.
 */
import type { Content, SegmentMark } from "@attestry/core";
import { firstPictureTime } from "@attestry/core/internal/track";

/** The same moment in seconds of the player and of the recording. */
export type TimeAnchor = Readonly<Record<"player" | "recording", number>>;

/**
 * Converts a time on `sourceClock` to the other clock, by linear interpolation between anchors.
 * @param anchors in ascending order on both clocks
 */
export function mapTime(anchors: readonly TimeAnchor[], sourceClock: keyof TimeAnchor, time: number): number {
  const targetClock = sourceClock === "player" ? "recording" : "player";
  const nextIndex = anchors.findIndex((anchor) => anchor[sourceClock] > time);
  const before = anchors.at(nextIndex < 0 ? -1 : Math.max(0, nextIndex - 1));
  const after = anchors[nextIndex];
  if (before === undefined) return time;
  if (after === undefined || after === before) return before[targetClock];
  return (
    before[targetClock] +
    ((after[targetClock] - before[targetClock]) * (time - before[sourceClock])) /
      (after[sourceClock] - before[sourceClock])
  );
}

const maxAnchors = 64;
/** How many bytes are searched for the start of a picture. */
const probeBytes = 256 * 1024;
/** Seconds after which the time stamps of a transport stream wrap around to zero. */
const wrapSeconds = 2 ** 33 / 90_000;

/**
 * Reads the anchors of a transport stream from its first segments and from the segments next to gaps. There is no
 * anchor for the end of the stream.
 */
export async function findAnchors(segments: readonly SegmentMark[], read: Content["read"]): Promise<TimeAnchor[]> {
  const followsGap = (index: number): boolean => {
    const previous = segments[index - 1];
    const current = segments[index];
    return previous !== undefined && current !== undefined && current.from > previous.from + previous.duration;
  };
  const sampledSegments = segments
    .filter((_, index) => index < 4 || [index - 1, index, index + 1].some(followsGap))
    .slice(0, maxAnchors);
  const times = await Promise.all(
    sampledSegments.map(async ({ offset, length }) =>
      firstPictureTime(await read(offset, offset + Math.min(length, probeBytes))),
    ),
  );
  const anchors: TimeAnchor[] = [];
  const [origin] = times;
  for (const [index, segment] of sampledSegments.entries()) {
    const time = times[index];
    if (time === undefined || origin === undefined) continue;
    const player = (time - origin + wrapSeconds) % wrapSeconds;
    if (player > wrapSeconds / 2 || player <= (anchors.at(-1)?.player ?? -1)) continue;
    const lastAnchor = anchors.at(-1);
    const previous = sampledSegments[index - 1];
    // The segment before a gap plays to its own end, and is not stretched over the gap.
    if (lastAnchor !== undefined && previous !== undefined && followsGap(segments.indexOf(segment))) {
      const end = (previous.from + previous.duration) / 1000;
      anchors.push({ player: Math.min(player, lastAnchor.player + end - lastAnchor.recording), recording: end });
    }
    anchors.push({ player, recording: segment.from / 1000 });
  }
  return anchors;
}
