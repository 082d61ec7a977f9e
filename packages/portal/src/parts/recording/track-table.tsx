/** The positions of a recording as a table. */

import { localeOf } from "@attestry/core/internal/format";
import type { Track } from "@attestry/core/internal/track";
import type { VNode } from "preact";
import { useShell } from "../../shell.ts";
import { downsample } from "../../track/projection.ts";
import { Time } from "../time.tsx";
import { formatTimecode, type RecordingWords } from "./positions.ts";

/** The maximum number of rows in the table. A longer track is shown with some positions left out. */
const maxRows = 300;

export function TrackTable({
  words,
  tracks,
}: {
  readonly words: RecordingWords["map"];
  readonly tracks: readonly Track[];
}): VNode {
  const { language } = useShell();
  const allPositions = tracks.flatMap(({ name, positions }) => positions.map((position) => ({ name, ...position })));
  const rows = downsample(allPositions, maxRows);
  const showsNames = tracks.length > 1;
  const formatDegrees = (value: number): string =>
    value.toLocaleString(localeOf(language), { minimumFractionDigits: 5, maximumFractionDigits: 5 });
  const formatShownAt = (ms: number | undefined): string =>
    ms === undefined ? "–" : formatTimecode(ms / 1000, language);
  return (
    <section aria-label={words.table}>
      {rows.length < allPositions.length && (
        <p>{words.downsampled(String(rows.length), String(allPositions.length))}</p>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard */}
      <div class="track-table" tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th scope="col">{words.time}</th>
              {showsNames && <th scope="col">{words.name}</th>}
              <th scope="col">{words.latitude}</th>
              <th scope="col">{words.longitude}</th>
            </tr>
          </thead>
          <tbody>
            {rows.map(({ name, offset, time, clock, shownAtMs, latitude, longitude }, index) => (
              <tr key={`${index}-${offset}`}>
                <td>{time === undefined ? (clock?.text ?? formatShownAt(shownAtMs)) : <Time at={time / 1000} />}</td>
                {showsNames && <td>{name}</td>}
                <td>{formatDegrees(latitude)}</td>
                <td>{formatDegrees(longitude)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}
